//! What buyers learn about the seller and the product before they pay, and how buyer and seller reach each other.

use http::StatusCode;
use livedrop_in_process_shop::{Shop, euros};
use livedrop_pages::{Branding, BrandingSources, Settings};
use serde_json::{Value, json};

use super::browser::{Browser, settings};
use super::sample_shop::{add_drop, add_drop_of, add_product, sample_shop};

const FORM: &str = "/studio/seller-details";

fn details(email: &str) -> Value {
    json!({"kind": "trader", "legal_name": "Mira <b>GmbH", "address": "Hafenweg 1\n20457 Hamburg", "email": email})
}

/// The sample shop with the drop `drp_new`, which Mira scheduled after she had entered her details.
async fn shop_with_seller(terms: Value) -> Shop {
    let shop = sample_shop().await;
    shop.call("mira", "PUT /v1/me/seller_details", details("shop@mira.example")).await;
    add_drop(&shop, "new", "Stoneware Vase", terms).await;
    shop
}

fn with_legal_pages() -> Settings {
    let pages = [("10-terms.md", "# Terms"), ("11-agb.md", "# AGB"), ("20-withdrawal.md", "# Right of withdrawal")];
    let pages = pages.map(|(file, markdown)| (file.to_owned(), markdown.to_owned())).into();
    let sources = BrandingSources { name: "Shop".into(), pages, ..BrandingSources::default() };
    Settings { branding: Branding::install(sources).expect("the pages have headings"), ..settings() }
}

/// The part of an order page between the means of payment and the pay button.
fn summary(page: &str) -> &str {
    let (_, rest) = page.split_once("class=\"summary\"").unwrap_or_else(|| panic!("no summary in {page}"));
    rest.split_once("</div>").expect("the summary ends").0
}

#[tokio::test]
async fn a_creator_enters_seller_details_once() {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    assert!(mira.get("/studio").await.text.contains("Add your seller details"));
    let typed = [("kind", "trader"), ("legal_name", "Mira GmbH"), ("email", "shop@mira.example")];
    let refused = mira.submit_form(FORM, FORM, &typed).await;
    assert_eq!(refused.status, StatusCode::UNPROCESSABLE_ENTITY);
    let page = refused.text;
    assert!(page.contains("required for traders.") && page.contains("value=\"Mira GmbH\""), "{page}");

    let saved = mira.submit_form(FORM, FORM, &[&typed[..], &[("address", "Hafenweg 1\r\nHamburg")]].concat()).await;
    let page = mira.get(saved.location()).await.text;
    assert!(page.contains("Saved.") && page.contains("Hafenweg 1\nHamburg</textarea>"), "{page}");
    assert!(!mira.get("/studio").await.text.contains("Add your seller details"));
}

#[tokio::test]
async fn the_summary_stands_directly_above_the_pay_button() {
    let ships_to = json!([{"country": "DE", "postage": euros(490)}]);
    let shop = shop_with_seller(json!({"ships_to": ships_to, "ships_by": "2026-12-14", "tax_percent": "19"})).await;
    let page = Browser::new(&shop).get("/drops/drp_new").await.text;
    assert!(page.contains(">Reserve</button>") && page.contains("Hafenweg 1, 20457 Hamburg"), "{page}");

    shop.reserve("ada", "ord_1", "drp_new", 1).await;
    let to = json!({"name": "Ada", "line1": "Weg 5", "postal_code": "01067", "city": "Dresden", "country": "DE"});
    shop.call("ada", "PUT /v1/orders/ord_1/address", to).await;
    let mut ada = Browser::with_settings(&shop, with_legal_pages()).sign_in("ada").await;
    let page = ada.get("/orders/ord_1").await.text;
    for part in [
        "Stoneware Vase",
        "Mira &#60;b&#62;GmbH",
        "shop@mira.example",
        "Business seller",
        "€4.90 (Germany)",
        "€53.90",
        "includes 19% tax",
        "14 December",
        "href=\"/pages/terms\"",
        "href=\"/pages/withdrawal\"",
        "href=\"/withdrawal\"",
    ] {
        assert!(summary(&page).contains(part), "{part} in {}", summary(&page));
    }
    let below = page.split_once(summary(&page)).expect("it is part of the page").1.trim_start_matches("</div>");
    let button = "<button id=\"pay\" class=\"big\" formaction=\"/orders/ord_1/pay\">Pay €53.90</button>";
    assert!(below.trim_start().starts_with(button), "{below}");
}

#[tokio::test]
async fn without_seller_details_the_summary_names_the_creator() {
    let shop = sample_shop().await;
    shop.reserve("greta", "ord_1", "drp_live", 1).await;
    let mut greta = Browser::with_settings(&shop, with_legal_pages()).sign_in("greta").await;
    let page = greta.get("/orders/ord_1").await.text;
    assert!(summary(&page).contains("Mira") && summary(&page).contains("href=\"/pages/agb\""), "{page}");
    assert!(!page.contains("mailto:"), "the email address of her account is private: {page}");
}

#[tokio::test]
async fn a_receipt_keeps_its_seller_and_the_contact_follows_the_creator() {
    let shop = shop_with_seller(json!({})).await;
    shop.buy("ada", "ord_1", "drp_new", 1).await;
    shop.call("mira", "PUT /v1/me/seller_details", details("new@mira.example")).await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    let receipt = ada.get("/orders/ord_1/receipt").await.text;
    assert!(receipt.contains("20457 Hamburg\nshop@mira.example"), "{receipt}");
    let page = ada.get("/orders/ord_1").await.text;
    assert!(page.contains("href=\"mailto:new@mira.example?subject="), "{page}");
}

#[tokio::test]
async fn a_creator_sees_the_email_address_of_a_paid_buyer_until_the_account_is_closed() {
    let shop = shop_with_seller(json!({})).await;
    let email = shop.get("ada", "/v1/me").await["email"].as_str().expect("an account has one").to_owned();
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let mut is_shown = async || {
        let list = shop.get("mira", "/v1/drops/drp_new/orders").await;
        let places = [
            shop.get("mira", "/v1/orders/ord_1").await["buyer_email"] == email,
            list["items"][0]["buyer_email"] == email,
            mira.get("/studio/orders/ord_1").await.text.contains(&format!("mailto:{email}")),
            mira.get("/studio/drops/drp_new/buyers.csv").await.text.contains(&email),
        ];
        assert!(places.iter().all(|shown| *shown == places[0]), "{places:?}");
        places[0]
    };
    shop.reserve("ada", "ord_1", "drp_new", 1).await;
    assert!(!is_shown().await);
    shop.pay("ada", "ord_1").await;
    assert!(is_shown().await);
    let mut ada = Browser::signed_in(&shop, "ada").await;
    ada.submit_form("/settings/close", "/settings/close", &[("sure", "on")]).await;
    assert!(!is_shown().await);
}

#[tokio::test]
async fn safety_information_is_on_the_pages_of_product_and_drop() {
    let shop = sample_shop().await;
    add_product(&shop, "toy", "Wooden Toy").await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let form = "/studio/products/prd_toy";
    let fields = [("name", "Wooden Toy"), ("price", "49"), ("currency", "EUR")];
    let typed = [&fields[..], &[("safety_information", "Made by Mira.\r\nNot for <3 years.")]].concat();
    assert_eq!(mira.submit_form(form, form, &typed).await.location(), format!("{form}?saved=1"));
    let stored = shop.get("mira", "/v1/products/prd_toy").await;
    assert_eq!(stored["safety_information"], "Made by Mira.\nNot for <3 years.");

    let mut visitor = Browser::new(&shop);
    assert!(visitor.get("/products/prd_toy").await.text.contains("Not for &#60;3 years."));
    add_drop_of(&shop, "toy", "prd_toy", json!({})).await;
    assert!(visitor.get("/drops/drp_toy").await.text.contains("Not for &#60;3 years."));
    assert!(!visitor.get("/drops/drp_live").await.text.contains("Manufacturer and safety"));
}
