//! A checkout whose order expires or grows while it is open.

use http::StatusCode;
use livedrop_in_process_shop::{Shop, euros};
use serde_json::{Value, json};

use super::browser::{Browser, PageResponse, Updates};
use super::guests::go_on;
use super::sample_shop::{add_drop_of, add_product, change_status, sample_shop};

const PAGE: &str = "/orders/ord_1";
const FORM: &str = "/orders/ord_1/address";
const AGAIN: &str = "/orders/ord_1/again";
const AFTER_THE_HOLD_MS: u64 = 601_000;
/// An address that is not complete yet.
const TYPED: [(&str, &str); 3] = [("country", "DE"), ("name", "Kim Vogel"), ("line1", "Lindenw")];

/// `drp_kiln` has three mugs and three bowls for €20 each, and shipping is €5. Ada has two mugs in `ord_1`.
async fn checkout_with(terms: Value) -> (Shop, Browser) {
    let shop = sample_shop().await;
    let mut items = Vec::new();
    for (sku, name) in [("mug", "Speckled Mug"), ("bowl", "Deep Bowl")] {
        add_product(&shop, sku, name).await;
        items.push(json!({"sku": sku, "stock": 3, "product_id": format!("prd_{sku}"), "price": euros(2_000)}));
    }
    let mut all = json!({
        "title": "Kiln", "cart": true, "stock": null, "items": items, "per_customer_limit": 0, "low_stock_threshold": 0,
        "ships_to": [{"country": "DE", "postage": euros(500)}],
    });
    all.as_object_mut().unwrap().extend(terms.as_object().unwrap().clone());
    add_drop_of(&shop, "kiln", "prd_mug", all).await;
    let order = reserve(&shop, "ada", "mug", 2).await;
    shop.name("ord_1", order["id"].as_str().unwrap());
    let ada = Browser::signed_in(&shop, "ada").await;
    (shop, ada)
}

/// Ada's two mugs and her bowl have expired, and she sees that on the returned page.
async fn expired_cart() -> (Shop, Browser, PageResponse) {
    let (shop, mut ada) = checkout_with(json!({})).await;
    add_bowl(&shop).await;
    shop.advance(AFTER_THE_HOLD_MS);
    let page = ada.get(PAGE).await;
    (shop, ada, page)
}

async fn reserve(shop: &Shop, buyer: &str, sku: &str, quantity: u32) -> Value {
    shop.call(buyer, "POST /v1/orders", json!({"drop_id": "drp_kiln", "sku": sku, "quantity": quantity})).await
}

async fn add_bowl(shop: &Shop) {
    shop.call("ada", "PUT /v1/orders/ord_1/lines/bowl", json!({"quantity": 1})).await;
}

/// Presses the button of the checkout that posts to `action`.
async fn press(browser: &mut Browser, page: &PageResponse, action: &str, typed: &[(&str, &str)]) -> PageResponse {
    let hidden = page.form(FORM);
    let hidden = hidden.iter().map(|(name, value)| (name.as_str(), value.as_str()));
    browser.post(action, &hidden.chain(typed.iter().copied()).collect::<Vec<_>>()).await
}

/// The units of each line, for each of Ada's reserved orders.
async fn reserved(shop: &Shop) -> Value {
    let orders = shop.get("ada", "/v1/me/orders").await;
    let mut reserved = Vec::new();
    for order in orders["items"].as_array().unwrap().iter().filter(|order| order["status"] == "reserved") {
        let lines = order["lines"].as_array().unwrap().iter();
        let units = lines.map(|line| (line["sku"].as_str().unwrap().to_owned(), line["quantity"].clone()));
        reserved.push(Value::Object(units.collect()));
    }
    Value::Array(reserved)
}

async fn watch(browser: &Browser, page: &PageResponse) -> Updates {
    let (_, address) = page.text.split_once("hx-sse:connect=\"").expect("the page is live");
    browser.connect(&address.split('"').next().unwrap().replace("&amp;", "&")).await
}

#[track_caller]
fn assert_has(page: &PageResponse, parts: &[&str]) {
    for part in parts {
        assert!(page.text.contains(part), "{part} in\n{}", page.text);
    }
}

#[tokio::test]
async fn without_javascript_a_late_payment_leads_to_one_button_that_keeps_what_was_typed() {
    let (shop, mut ada) = checkout_with(json!({})).await;
    add_bowl(&shop).await;
    let shown = ada.get(PAGE).await;
    shop.advance(AFTER_THE_HOLD_MS);
    let with_card = [&TYPED[..], &[("payment_method", "pm_card_ok")]].concat();
    let expired = press(&mut ada, &shown, "/orders/ord_1/pay", &with_card).await;
    assert_has(&expired, &["Order expired", ">Reserve again</button>", "value=\"Lindenw\""]);
    for gone in ["id=\"pay\"", "name=\"payment_method\"", "<time role=\"timer\"", "name=\"quantity\""] {
        assert!(!expired.text.contains(gone), "{gone} in\n{}", expired.text);
    }

    let again = press(&mut ada, &expired, AGAIN, &TYPED).await;
    assert_eq!(again.status, StatusCode::OK, "{}", again.text);
    assert_has(&again, &["Reserved for you", "value=\"Kim Vogel\"", "value=\"Lindenw\"", "Pay €65"]);
    assert_eq!(reserved(&shop).await, json!([{"mug": 2, "bowl": 1}]));
}

#[tokio::test]
async fn what_others_have_taken_is_named() {
    let (shop, mut ada, page) = expired_cart().await;
    reserve(&shop, "ben", "mug", 2).await;
    reserve(&shop, "fan", "bowl", 3).await;
    let again = press(&mut ada, &page, AGAIN, &TYPED).await;
    assert_has(&again, &["Speckled Mug: only 1 of 2", "Deep Bowl could not be reserved again.", "Pay €25"]);
    assert_eq!(reserved(&shop).await, json!([{"mug": 1}]));
}

#[tokio::test]
async fn if_nothing_is_free_the_form_stays_for_another_try() {
    let (shop, mut ada, page) = expired_cart().await;
    let mugs = reserve(&shop, "ben", "mug", 3).await;
    reserve(&shop, "fan", "bowl", 3).await;
    let refused = press(&mut ada, &page, AGAIN, &TYPED).await;
    assert_has(&refused, &["Nothing could be reserved again. There are none left right now.</p>", "value=\"Lindenw\""]);
    assert_has(&refused, &["href=\"/drops/drp_kiln\">Join the waitlist or see"]);
    assert_eq!(reserved(&shop).await, json!([]));

    shop.call("ben", &format!("POST /v1/orders/{}/cancel", mugs["id"].as_str().unwrap()), Value::Null).await;
    press(&mut ada, &refused, AGAIN, &TYPED).await;
    assert_eq!(reserved(&shop).await, json!([{"mug": 2}]));
}

#[tokio::test]
async fn repeated_presses_make_one_order() {
    for has_cart in [true, false] {
        let (shop, mut ada) = checkout_with(json!({"cart": has_cart})).await;
        shop.advance(AFTER_THE_HOLD_MS);
        reserve(&shop, "ben", "mug", 2).await;
        let page = ada.get(PAGE).await;
        let mut other = ada.window();
        let other_page = other.get(PAGE).await;
        let (first, second) =
            tokio::join!(press(&mut ada, &page, AGAIN, &TYPED), press(&mut other, &page, AGAIN, &TYPED));
        let third = press(&mut other, &other_page, AGAIN, &TYPED).await;
        for response in [first, second, third] {
            assert_has(&response, &["only 1 of 2", "Pay €25"]);
        }
        assert_eq!(reserved(&shop).await, json!([{"mug": 1}]));
    }
}

#[tokio::test]
async fn the_lines_join_a_cart_that_was_begun_since() {
    let (shop, mut ada) = checkout_with(json!({})).await;
    shop.advance(AFTER_THE_HOLD_MS);
    reserve(&shop, "ada", "bowl", 1).await;
    let page = ada.get(PAGE).await;
    press(&mut ada, &page, AGAIN, &TYPED).await;
    assert_eq!(reserved(&shop).await, json!([{"bowl": 1, "mug": 2}]));
}

#[tokio::test]
async fn the_choice_of_a_pickup_is_kept() {
    let slot = json!({"starts_at": "2026-11-24T09:00:00Z", "ends_at": "2026-11-24T10:00:00Z"});
    let (shop, mut ada) = checkout_with(json!({"pickup": {"place": "Market hall", "slots": [slot]}})).await;
    shop.advance(AFTER_THE_HOLD_MS);
    let page = ada.get("/orders/ord_1?delivery=pickup").await;
    let again = press(&mut ada, &page, AGAIN, &[("pickup_name", "Kim"), ("slot", "2026-11-24T09:00:00.000Z")]).await;
    assert_has(&again, &["Reserved for you", "id=\"pickup\"", "value=\"Kim\"", "Pay €40"]);
}

#[tokio::test]
async fn a_paused_drop_says_so_and_an_ended_one_has_no_button() {
    let (shop, mut ada, page) = expired_cart().await;
    change_status(&shop, "drp_kiln", "pause").await;
    let refused = press(&mut ada, &page, AGAIN, &TYPED).await;
    assert_has(&refused, &["Nothing could be reserved again.", "paused"]);
    change_status(&shop, "drp_kiln", "end").await;
    assert_eq!(press(&mut ada, &refused, AGAIN, &TYPED).await.location(), PAGE);
    assert!(!ada.get(PAGE).await.text.contains("id=\"again\""));
}

#[tokio::test]
async fn nobody_else_reserves_an_order_again() {
    let (shop, _, _) = expired_cart().await;
    for name in ["ben", "mira"] {
        let mut other = Browser::signed_in(&shop, name).await;
        let token = other.get("/orders").await.hidden("/sign-out", "form_token");
        let refused = other.post(AGAIN, &[("form_token", &token), ("key", "one")]).await;
        assert_eq!(refused.status, StatusCode::NOT_FOUND, "{}", refused.text);
    }
}

#[tokio::test]
async fn a_new_line_and_the_expiry_reach_the_page_without_replacing_its_form() {
    let (shop, mut ada) = checkout_with(json!({})).await;
    let shown = ada.get(PAGE).await;
    let mut updates = watch(&ada, &shown).await;
    let update = [&TYPED[..], &[("preview", "")]].concat();
    add_bowl(&shop).await;
    assert!(!updates.read_until("event: checkout-changed").await.contains("#order"));
    let grown = go_on(&mut ada, &shown, FORM, &update).await;
    assert_has(&grown, &["Deep Bowl", "New total: €65", "Pay €65", "value=\"Lindenw\""]);

    shop.advance(AFTER_THE_HOLD_MS);
    assert!(!updates.read_until("event: checkout-changed").await.contains("#order"));
    assert_has(&go_on(&mut ada, &grown, FORM, &update).await, &["id=\"again\"", "value=\"Lindenw\""]);
}
