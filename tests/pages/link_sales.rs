//! The form *Sell by link*, and the page that its link opens.

use livedrop_in_process_shop::{Shop, euros};
use serde_json::{Value, json};

use super::browser::{Browser, PageResponse};
use super::sample_shop::{add_drop, sample_shop};

const FORM: &str = "/studio/sell";
const DAY_MS: u64 = 86_400_000;

#[track_caller]
fn assert_page(page: &PageResponse, status: u16, parts: &[&str]) {
    assert_eq!(page.status.as_u16(), status, "{}", page.text);
    for part in parts {
        assert!(page.text.contains(part), "{part} in\n{}", page.text);
    }
}

/// Sends the form of a page with these fields. Its last day is a week after that of the sample shop.
async fn submit(browser: &mut Browser, page: &PageResponse, action: &str, typed: &[(&str, &str)]) -> PageResponse {
    let hidden = page.form(action);
    let hidden = hidden.iter().map(|(name, value)| (name.as_str(), value.as_str()));
    let fields: Vec<_> = typed.iter().copied().chain(hidden).chain([("until", "2026-11-30")]).collect();
    browser.post(action, &fields).await
}

/// Creates a link, whose drop is then called `drp_link`.
async fn sell(shop: &Shop, mira: &mut Browser, typed: &[(&str, &str)]) {
    shop.advance(1);
    let page = mira.get(FORM).await;
    let created = submit(mira, &page, FORM, typed).await;
    assert_page(&created, 303, &[]);
    assert_eq!(submit(mira, &page, FORM, typed).await.location(), created.location(), "a second tap makes no sale");
    shop.name("drp_link", &shop.with_ids(created.location().split('/').nth(3).unwrap()));
}

async fn available(shop: &Shop, drop: &str) -> Value {
    shop.get("", &format!("/v1/drops/{drop}")).await["items"][0]["available"].clone()
}

async fn own_products(shop: &Shop) -> usize {
    shop.get("mira", "/v1/me/products").await["items"].as_array().unwrap().len()
}

#[tokio::test]
async fn a_stranger_reaches_the_checkout_of_a_commission_with_one_button() {
    let shop = sample_shop().await;
    let rates = json!({"ships_to": [{"country": "DE", "postage": euros(490)}], "tax_percent": "19"});
    shop.call("mira", "PUT /v1/me/drop_defaults", rates).await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    assert_page(&mira.get("/studio").await, 200, &[FORM]);
    assert_page(&mira.get(FORM).await, 200, &["2026-11-30", "€4.90"]);

    sell(&shop, &mut mira, &[("name", "Teapot for Ada"), ("price", "120"), ("delivery", "shipped")]).await;
    let link = "/drops/drp_link/checkout";
    assert_page(&mira.get("/studio/drops/drp_link/share").await, 200, &[link]);
    let drop = shop.get("", "/v1/drops/drp_link").await;
    assert_eq!((&drop["unlisted"], &drop["tax_percent"]), (&json!(true), &json!("19")));
    assert_eq!(drop["ships_to"][0]["postage"], euros(490));

    let mut stranger = Browser::new(&shop);
    stranger.offers_guests = true;
    let page = stranger.get(link).await;
    assert_page(&page, 200, &["Teapot for Ada", "€120", "noindex", "og:title"]);
    assert_eq!(available(&shop, "drp_link").await, 1, "a preview holds nothing");

    let mut second_tap = stranger.window();
    let checkout = submit(&mut stranger, &page, link, &[]).await;
    assert!(checkout.location().starts_with("/orders/"), "{}", checkout.location());
    assert_eq!(submit(&mut second_tap, &page, link, &[]).await.location(), checkout.location());
    assert_eq!(stranger.get(link).await.location(), checkout.location());

    // In another browser, the link leads to her own reservation.
    let mut other = Browser::new(&shop);
    other.offers_guests = true;
    assert_eq!(other.get(link).await.location(), "/drops/drp_link");
    let offer = other.get("/drops/drp_link").await;
    assert_page(&offer, 200, &["open in another browser", "Teapot for Ada", "noindex"]);
    let here = format!("{}/here", checkout.location());
    assert_eq!(submit(&mut other, &offer, &here, &[]).await.location(), checkout.location());
    assert_page(&other.get(checkout.location()).await, 200, &["id=\"checkout\""]);
}

#[tokio::test]
async fn goods_from_two_drops_make_one_order_and_go_back_at_the_end() {
    let shop = sample_shop().await;
    for drop in ["drp_live", "drp_low"] {
        shop.call("mira", &format!("PATCH /v1/drops/{drop}"), json!({"ends_at": "2026-12-24T12:00:00Z"})).await;
    }
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let typed =
        [("units:prd_live:", "2"), ("price:prd_live:", "40"), ("units:prd_low:", "3"), ("price:prd_low:", "10")];
    sell(&shop, &mut mira, &typed).await;
    assert_eq!([available(&shop, "drp_live").await, available(&shop, "drp_low").await], [35, 0]);

    let mut ada = Browser::signed_in(&shop, "ada").await;
    let link = "/drops/drp_link/checkout";
    let checkout = ada.submit_form(link, link, &[]).await;
    assert_page(&ada.get(checkout.location()).await, 200, &["2 × Ceramic Moon Lamp", "3 × Night Ferry", "€110"]);

    shop.advance(8 * DAY_MS);
    assert_eq!([available(&shop, "drp_live").await, available(&shop, "drp_low").await], [37, 3]);
    assert_eq!(shop.get("", "/v1/drops/drp_low").await["status"], "live");
}

#[tokio::test]
async fn a_refused_form_says_why_and_leaves_nothing_behind() {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let products = own_products(&shop).await;

    let too_many =
        [("name", "Lid"), ("price", "9"), ("units:prd_low:", "4"), ("price:prd_low:", "10"), ("seen", "5 4900")];
    for (typed, message) in [
        (&[][..], "Enter a name and a price"),
        (&[("name", "Lid")], "Enter a price."),
        (&[("price", "9")], "Enter a name"),
        (&[("name", "Lid"), ("price", "nine")], "field-price-error"),
        (&[("name", &"x".repeat(201)), ("price", "9")], "field-name-error"),
        (&[("name", "Lid"), ("price", "9"), ("until", "2026-11-22")], "in the past"),
        (&[("units:prd_low:", "1.5"), ("price:prd_low:", "10")], "class=\"error\""),
        (&too_many, "sold or in a cart by now"),
    ] {
        let page = mira.get(FORM).await;
        assert_page(&submit(&mut mira, &page, FORM, typed).await, 422, &[message]);
    }
    assert_eq!(own_products(&shop).await, products);
    assert_eq!(available(&shop, "drp_low").await, 3);
}

#[tokio::test]
async fn swap_leads_to_a_link_for_the_difference() {
    let shop = sample_shop().await;
    let items =
        json!([{"sku": "M", "stock": 5, "price": euros(4_000)}, {"sku": "XL", "stock": 5, "price": euros(4_550)}]);
    add_drop(&shop, "tee", "Heron Tee", json!({"stock": null, "items": items})).await;
    let placed = shop.call("ada", "POST /v1/orders", json!({"drop_id": "drp_tee", "sku": "M", "quantity": 1})).await;
    shop.name("ord_tee", placed["id"].as_str().unwrap());
    shop.pay("ada", "ord_tee").await;

    let mut mira = Browser::signed_in(&shop, "mira").await;
    let swap = mira.get("/studio/orders/ord_tee/swap?sku=M").await;
    assert_page(&swap, 200, &["€5.50 more"]);
    let url = swap.text.split('"').find(|part| part.starts_with("/studio/sell?")).unwrap().replace("&#38;", "&");
    assert_page(&mira.get(&url).await, 200, &["pays the difference", "value=\"5.50\"", "XL"]);
}

#[tokio::test]
async fn a_name_without_a_price_labels_kept_goods_and_the_link_later_leads_to_the_order() {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    sell(&shop, &mut mira, &[("name", "Lamp for Ada"), ("units:prd_live:", "1"), ("price:prd_live:", "40")]).await;
    let shared = mira.get("/studio/drops/drp_link/share").await;
    assert_page(&shared, 200, &["Lamp for Ada", "1 × Ceramic Moon Lamp", "€40"]);
    assert_eq!(Browser::new(&shop).get("/@mira/lamp-for-ada").await.status, 404, "a title is easy to guess");

    let mut ada = Browser::signed_in(&shop, "ada").await;
    let link = "/drops/drp_link/checkout";
    let checkout = ada.submit_form(link, link, &[]).await;
    let order = checkout.location().trim_start_matches("/orders/");
    shop.pay("ada", order).await;
    assert_eq!(shop.get("ada", &format!("/v1/orders/{order}")).await["amount"], euros(4_000));
    assert_eq!(ada.get(link).await.location(), checkout.location());
}

#[tokio::test]
async fn a_seller_who_taxes_her_parcels_says_what_an_order_without_one_carries() {
    let shop = sample_shop().await;
    let defaults = json!({"ships_to": [{"country": "DE", "postage": euros(490), "tax_percent": "19"}]});
    shop.call("mira", "PUT /v1/me/drop_defaults", defaults).await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let typed = [("name", "Lid"), ("price", "9"), ("delivery", "none")];

    let page = mira.get(FORM).await;
    assert_page(
        &submit(&mut mira, &page, FORM, &typed).await,
        422,
        &["Enter the tax rate for orders that need no shipping"],
    );

    sell(&shop, &mut mira, &[&typed[..], &[("tax", "0")]].concat()).await;
    sell(&shop, &mut mira, &[&typed[..], &[("tax", "7,5 %")]].concat()).await;
    assert_eq!(shop.get("", "/v1/drops/drp_link").await["tax_percent"], "7.5");
}

#[tokio::test]
async fn a_name_and_a_price_beside_chosen_goods_show_the_sum_before_the_link_exists() {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let typed = |price| [("name", "Two lamps"), ("price", price), ("units:prd_live:", "2"), ("price:prd_live:", "38")];

    let page = mira.get(FORM).await;
    let asked = submit(&mut mira, &page, FORM, &typed("70")).await;
    assert_page(&asked, 422, &["3 items for €146"]);
    let asked = submit(&mut mira, &asked, FORM, &typed("7")).await;
    assert_page(&asked, 422, &["3 items for €83"]);
    assert_eq!(available(&shop, "drp_live").await, 37);

    assert_page(&submit(&mut mira, &asked, FORM, &typed("7")).await, 303, &[]);
    assert_eq!(available(&shop, "drp_live").await, 35);
}

#[tokio::test]
async fn fresh_goods_of_an_open_drop_are_offered_and_leave_it() {
    let shop = sample_shop().await;
    shop.call("mira", "PATCH /v1/products/prd_live", json!({"fresh": true})).await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    assert_page(&mira.get(FORM).await, 200, &["name=\"units:prd_live:\"", "37 in"]);

    sell(&shop, &mut mira, &[("units:prd_live:", "2"), ("price:prd_live:", "40")]).await;
    assert_eq!(available(&shop, "drp_live").await, 35);
}
