//! Drafts, the list of products, the picker and the product form.

use http::StatusCode;
use livedrop_in_process_shop::euros;
use serde_json::json;

use super::super::browser::Browser;
use super::super::sample_shop::{add_product, sample_shop};
use super::{PLANNER, SIMPLE, assert_error, created_drop, fill, submit, value_of};

const NEW_PRODUCT: &str = "/studio/products/new";
const LAMP: &str = "/studio/products/prd_live";

#[tokio::test]
async fn a_draft_is_on_no_public_page_until_its_drop_is_published() {
    let shop = sample_shop().await;
    let (mut mira, mut ada) = (Browser::signed_in(&shop, "mira").await, Browser::signed_in(&shop, "ada").await);
    let planner = submit(&mut mira, NEW_PRODUCT, &[("name", "Heron Tee"), ("price", "30"), ("tags", "birds")]).await;
    let id = planner.location().strip_prefix("/studio/drops/new?product=").expect("it leads on").to_owned();
    let mut shows_it = async || {
        let mut seen = Vec::new();
        for url in
            [&format!("/products/{id}"), "/@mira/heron-tee", "/creators/usr_mira", "/search", "/search?q=tee", "/"]
        {
            let mut page = ada.get(url).await;
            if page.status.is_redirection() {
                page = ada.get(page.location()).await;
            }
            seen.push(page.text.contains("Heron") || page.text.contains("birds"));
        }
        seen
    };
    assert_eq!(shows_it().await, [false; 6]);
    let form = format!("/studio/products/{id}");
    for (status, is_public) in [("published", true), ("draft", false)] {
        assert_eq!(submit(&mut mira, &form, &[("status", status)]).await.status, StatusCode::SEE_OTHER);
        // The creator's page and the home page list only drops.
        assert_eq!(shows_it().await, [is_public, is_public, false, is_public, is_public, false], "{status}");
    }
    assert!(mira.get(planner.location()).await.text.contains("Makes its products public"));
    created_drop(&shop, &submit(&mut mira, planner.location(), &SIMPLE).await).await;
    assert_eq!(shows_it().await, [true; 6]);
    let page = mira.get(&form).await.text;
    assert!(page.contains("become a draft again") && !page.contains("name=\"status\""), "{page}");
}

#[tokio::test]
async fn the_list_and_the_picker_reach_every_product() {
    let shop = sample_shop().await;
    for number in 0..80 {
        let name = format!("Print {number} {}", "of a long series ".repeat(10));
        let product = json!({"name": name, "price": euros(900), "draft": number % 4 == 0});
        shop.add_product("mira", &format!("prd_print{number}"), product).await;
    }
    let mut mira = Browser::signed_in(&shop, "mira").await;
    for (first, expected) in [
        ("/studio/products", 87),
        ("/studio/products?status=draft", 20),
        ("/studio/products?status=published&q=PRIN+long", 60),
        ("/studio/products?q=otter", 0),
        (PLANNER, 87),
        ("/studio/drops/new?q=moon", 1),
    ] {
        let (mut next, mut found) = (Some(first.to_owned()), std::collections::BTreeSet::new());
        while let Some(url) = next.take() {
            let page = mira.get(&url).await;
            assert_eq!(page.status, StatusCode::OK, "{url}");
            for link in page.text.split("href=\"").skip(1).filter_map(|rest| rest.split('"').next()) {
                if link.contains("cursor=") {
                    next = Some(link.replace("&#38;", "&"));
                } else if link.contains("prd_") {
                    assert!(found.insert(link.to_owned()), "{link} is listed twice");
                }
            }
        }
        assert_eq!(found.len(), expected, "{first}");
    }
}

#[tokio::test]
async fn the_picker_is_skipped_if_there_is_no_choice() {
    let shop = sample_shop().await;
    shop.add_account("noor", "creator").await;
    let mut noor = Browser::signed_in(&shop, "noor").await;
    assert!(noor.get("/studio").await.text.contains(">Create drop</a>"), "it needs no product");
    assert_eq!(noor.get(PLANNER).await.location(), "/studio/drops/new?items=on");
    shop.add_product("noor", "prd_only", json!({"name": "Map", "price": euros(900)})).await;
    assert_eq!(noor.get(PLANNER).await.location(), "/studio/drops/new?product=prd_only");
    for url in ["/studio/drops/new?product=prd_live", "/studio/drops/new?from=drp_live", "/studio/drops/drp_soon/edit"]
    {
        assert_eq!(noor.get(url).await.status, StatusCode::NOT_FOUND, "{url}");
    }
}

#[tokio::test]
async fn editing_one_field_sends_only_that_field_once() {
    let shop = sample_shop().await;
    // A currency that the form does not offer.
    shop.call("mira", "PATCH /v1/products/prd_live", json!({"price": {"amount": 18_600, "currency": "KWD"}})).await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let page = mira.get(LAMP).await;
    assert_eq!(["price", "currency"].map(|name| value_of(&page, LAMP, name)), ["18.600", "KWD"]);
    for _ in 0..2 {
        let saved = fill(&mut mira, &page, LAMP, &[("description", "Thrown by hand.\r\nGlazed twice.")]).await;
        assert_eq!(saved.location(), "/studio/products/prd_live?saved=1");
    }
    let sent = r#"PATCH /v1/products/prd_live {"description":"Thrown by hand.\nGlazed twice."}"#;
    assert_eq!((shop.count_requests(sent), shop.count_requests("PATCH")), (1, 1));

    let outdated = fill(&mut mira, &page, LAMP, &[("name", "Moon Lamp")]).await;
    assert!(outdated.text.contains("changed while you were editing"), "{}", outdated.text);
    fill(&mut mira, &outdated, LAMP, &[]).await;
    assert_eq!(shop.get("", "/v1/products/prd_live").await["name"], "Moon Lamp");
}

#[tokio::test]
async fn invalid_input_is_refused_at_its_field() {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    for (price, other, field, reason) in [
        ("1,234", ("currency", "EUR"), "price", "may be 1234 or 1.234"),
        ("$20", ("currency", "EUR"), "price", "is not in EUR"),
        ("", ("currency", "EUR"), "price", "There is no amount"),
        ("20", ("currency", ""), "price", "Choose the currency"),
        ("20", ("image_url", "ftp://a.example/b"), "image_url", "https://"),
    ] {
        let page = submit(&mut mira, NEW_PRODUCT, &[("name", "Mug"), ("price", price), other]).await;
        assert_error(&page, field, reason);
        assert_eq!(value_of(&page, NEW_PRODUCT, "name"), "Mug");
    }
    assert_eq!(shop.get("mira", "/v1/me/products?q=mug&status=draft").await["items"], json!([]));
}

#[tokio::test]
async fn a_product_names_the_drops_that_keep_its_price_and_go_on_after_it_is_deleted() {
    let shop = sample_shop().await;
    add_product(&shop, "idle", "Map").await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let page = mira.get("/studio/products/prd_soon").await.text;
    let link = "<a href=\"/studio/drops/drp_soon\" dir=\"auto\">Tide Clock</a> · €49";
    assert!(page.matches(link).count() == 2 && page.contains("keep selling unless you cancel"), "{page}");
    for url in ["/studio/products/prd_over", "/studio/products/prd_idle", NEW_PRODUCT] {
        let page = mira.get(url).await.text;
        assert!(!page.contains("keep theirs") && !page.contains("keep selling"), "{url}: {page}");
    }
    let deleted = mira.submit_form("/studio/products/prd_idle", "/studio/products/prd_idle/retire", &[]).await;
    let list = mira.get(deleted.location()).await.text;
    assert!(list.contains("Product deleted.") && !list.contains("prd_idle"), "{list}");
    assert!(mira.get("/studio/products/prd_idle").await.text.contains("This product was deleted."));
}

#[tokio::test]
async fn the_form_shows_variants_and_images_and_an_edit_keeps_them() {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let lists = [("variants", "A4, A3\r\nA1 = 145"), ("more_image_urls", "https://a.example/2\r\n")];
    assert_eq!(submit(&mut mira, LAMP, &lists).await.status, StatusCode::SEE_OTHER);
    let page = mira.get(LAMP).await;
    assert_eq!(value_of(&page, LAMP, "variants"), "A4\nA3\nA1 = 145.00");
    assert_error(&fill(&mut mira, &page, LAMP, &[("variants", "A1 = much")]).await, "variants", "much");

    let saved = fill(&mut mira, &page, LAMP, &[("name", "Print"), ("price", "30"), ("currency", "CHF")]).await;
    assert_eq!(saved.status, StatusCode::SEE_OTHER);
    let product = shop.get("", "/v1/products/prd_live").await;
    assert_eq!(product["variants"][2], json!({"name": "A1", "price": {"amount": 14_500, "currency": "CHF"}}));
    assert_eq!(product["more_image_urls"], json!(["https://a.example/2"]));
}

#[tokio::test]
async fn a_link_with_a_price_leaves_variants_their_own() {
    let shop = sample_shop().await;
    let variants =
        json!([{"name": "A4", "price": euros(3_000)}, {"name": "A1", "price": euros(14_500)}, {"name": "A5"}]);
    shop.add_product("mira", "prd_print", json!({"name": "Print", "price": euros(3_000), "variants": variants})).await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let page = mira.get("/studio/drops/new?product=prd_print").await;
    assert_eq!(["item_price0", "item_price1"].map(|name| value_of(&page, PLANNER, name)), ["30", "145"]);
    let typed = [("item_units0", "5"), ("ships", "no")];
    let drop = created_drop(&shop, &fill(&mut mira, &page, PLANNER, &typed).await).await;
    assert_eq!((&drop["items"][0]["sku"], drop["items"].get(1)), (&json!("A4"), None));

    shop.call("mira", "PATCH /v1/products/prd_print", json!({"price": euros(14_500)})).await;
    let copy = mira.get(&format!("{PLANNER}?from={}", drop["id"].as_str().expect("it has an id"))).await;
    let values = ["item_variant0", "item_price0", "item_units0"].map(|name| value_of(&copy, PLANNER, name));
    assert_eq!(values, ["A4", "30", "5"], "a duplicate has the variant's price, not the product's new one");
}
