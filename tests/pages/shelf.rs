//! The shelf in the studio.

use http::StatusCode;
use livedrop_in_process_shop::{Shop, euros};
use serde_json::{Value, json};

use super::browser::{Browser, PageResponse};
use super::sample_shop::sample_shop;

const SHELF: &str = "/studio/products?q=jug";
const JUG: &str = "/studio/products/prd_jug";
const CHANGE: &str = "/studio/products/prd_jug/shelf";
const SOLD_ELSEWHERE: [(&str, &str); 1] = [("kind", "sold_elsewhere")];

async fn shop_with_one_jug() -> Shop {
    let shop = sample_shop().await;
    shop.add_product("mira", "prd_jug", json!({"name": "Celadon jug", "price": euros(9_600), "on_shelf": 1})).await;
    shop
}

async fn shop_with_a_held_jug() -> Shop {
    let shop = shop_with_one_jug().await;
    shop.add_drop("mira", "drp_jug", json!({"product_id": "prd_jug", "stock": 1, "from_shelf": 1})).await;
    shop.reserve("ada", "ord_jug", "drp_jug", 1).await;
    shop
}

async fn counts(shop: &Shop) -> Value {
    shop.get("mira", "/v1/me/shelves?product_ids=prd_jug").await["items"][0]["counts"].clone()
}

/// Sends the jug's first form on a page that was loaded earlier.
async fn press(browser: &mut Browser, page: &PageResponse, typed: &[(&str, &str)]) -> PageResponse {
    let hidden = page.form(CHANGE);
    let mut fields: Vec<(&str, &str)> = hidden.iter().map(|(name, value)| (name.as_str(), value.as_str())).collect();
    fields.extend_from_slice(typed);
    browser.post(CHANGE, &fields).await
}

#[tokio::test]
async fn the_last_unit_is_sold_elsewhere_once_and_can_come_back() {
    let shop = shop_with_one_jug().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let phone = mira.get(SHELF).await;
    let laptop = mira.get(SHELF).await;
    assert!(phone.text.contains("1 on the shelf") && !phone.text.contains("Came back"), "{}", phone.text);

    for _ in 0..2 {
        let sold = press(&mut mira, &phone, &SOLD_ELSEWHERE).await;
        assert_eq!(sold.location(), "/studio/products?q=jug&changed=prd_jug#prd_jug");
    }
    let refused = press(&mut mira, &laptop, &SOLD_ELSEWHERE).await;
    assert_eq!(refused.status, StatusCode::UNPROCESSABLE_ENTITY);
    assert!(refused.text.contains("None is left"), "{}", refused.text);

    let picker = mira.get("/studio/drops/new").await.text;
    assert!(picker.split_once("Sold pieces").is_some_and(|(_, sold)| sold.contains("Celadon jug")), "{picker}");
    assert!(!mira.get("/studio/products?place=shelf").await.text.contains("Celadon jug"));

    let after = mira.get("/studio/products?q=jug&changed=prd_jug").await;
    assert!(after.text.contains("Saved. 1 gone") && !after.text.contains("Sold elsewhere"), "{}", after.text);
    press(&mut mira, &after, &[("kind", "came_back")]).await;
    let count = &counts(&shop).await[0];
    assert_eq!([&count["made"], &count["on_shelf"]], [1, 1]);
}

#[tokio::test]
async fn a_piece_in_a_cart_offers_to_cancel_the_hold() {
    let shop = shop_with_a_held_jug().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let asked = mira.submit_form(SHELF, CHANGE, &SOLD_ELSEWHERE).await;
    assert!(asked.text.contains("Cancel the hold"), "{}", asked.text);
    assert_eq!(counts(&shop).await[0]["held"], 1);

    assert_eq!(press(&mut mira, &asked, &[]).await.status, StatusCode::SEE_OTHER);
    assert_eq!(shop.get("ada", "/v1/orders/ord_jug").await["status"], "cancelled");
    assert_eq!(counts(&shop).await[0]["gone"], 1);
}

#[tokio::test]
async fn a_buyer_who_has_begun_to_pay_meanwhile_keeps_the_piece() {
    let shop = shop_with_a_held_jug().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let asked = mira.submit_form(SHELF, CHANGE, &SOLD_ELSEWHERE).await;
    shop.hold_payments();
    shop.call("ada", "POST /v1/orders/ord_jug/pay", json!({"payment_method": "pm_card_ok"})).await;

    let refused = press(&mut mira, &asked, &[]).await.text;
    assert!(refused.contains("is paying for it right now") && !refused.contains("Cancel the hold"), "{refused}");
    shop.finish_payments().await;
    let count = &counts(&shop).await[0];
    assert_eq!([&count["sold"], &count["gone"]], [1, 0]);
}

#[tokio::test]
async fn a_count_is_set_for_one_variant_unless_it_has_changed() {
    let shop = sample_shop().await;
    let variants = json!([{"name": "Small", "on_shelf": 4}, {"name": "Large", "on_shelf": 2}]);
    shop.add_product("mira", "prd_jug", json!({"name": "Jug", "price": euros(9_600), "variants": variants})).await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let stale = mira.get(JUG).await;
    mira.submit_form(SHELF, CHANGE, &SOLD_ELSEWHERE).await;

    assert!(press(&mut mira, &stale, &[("units", "many")]).await.text.contains("Enter a whole number"));
    assert!(press(&mut mira, &stale, &[("units", "9")]).await.text.contains("has changed to 3"));
    assert_eq!(mira.submit_form(JUG, CHANGE, &[("units", "9")]).await.status, StatusCode::SEE_OTHER);
    let counts = counts(&shop).await;
    assert_eq!([&counts[0]["on_shelf"], &counts[1]["on_shelf"]], [9, 2]);
}

#[tokio::test]
async fn a_doubtful_count_is_shown_until_the_seller_has_checked_it() {
    let shop = shop_with_one_jug().await;
    for name in ["drp_jug", "drp_twin"] {
        shop.add_drop("mira", name, json!({"product_id": "prd_jug", "stock": 1})).await;
    }
    shop.call("mira", "POST /v1/drops/drp_jug/end", json!({})).await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    assert!(mira.get(SHELF).await.text.contains("place=check"));

    let list = mira.get("/studio/products?place=check").await;
    assert!(list.text.contains("Check this count"), "{}", list.text);
    press(&mut mira, &list, &[("units", "0")]).await;
    assert!(!mira.get(SHELF).await.text.contains("place=check"));
}

#[tokio::test]
async fn came_back_starts_at_the_only_variant_that_is_away_and_otherwise_asks() {
    let shop = sample_shop().await;
    let variants = json!([{"name": "Small", "on_shelf": 4}, {"name": "Large", "on_shelf": 2}]);
    shop.add_product("mira", "prd_jug", json!({"name": "Jug", "price": euros(9_600), "variants": variants})).await;
    let mut mira = Browser::signed_in(&shop, "mira").await;

    for (variant, first_choice) in [("Large", "<option value=\"Large\" selected>"), ("Small", "<option value=\"\">")] {
        let sale = json!({"kind": "sold_elsewhere", "variant": variant});
        shop.call("mira", "POST /v1/products/prd_jug/shelf", sale).await;
        let page = mira.get(SHELF).await.text;
        assert!(page.contains(first_choice), "{page}");
    }
}
