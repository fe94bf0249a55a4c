//! States, exclusions and added tax, from the planner to the receipt.

use livedrop_in_process_shop::Shop;
use serde_json::json;

use super::super::browser::{Browser, PageResponse};
use super::super::sample_shop::sample_shop;
use super::{NEW_DROP, PLANNER, assert_error, created_drop, submit, value_of};

const NURSERY: [(&str, &str); 10] = [
    ("item_units0", "9"),
    ("ships", "yes"),
    ("country0", "U.S."),
    ("postage0", "8"),
    ("country1", "Calif."),
    ("postage1", "8"),
    ("tax1", "7.25"),
    ("country2", "Hawaii"),
    ("postage2", "not shipped"),
    ("tax_added", "on"),
];

async fn plan(mira: &mut Browser, changes: &[(&str, &str)]) -> PageResponse {
    let kept = NURSERY.into_iter().filter(|(name, _)| changes.iter().all(|(changed, _)| changed != name));
    submit(mira, NEW_DROP, &kept.chain(changes.iter().copied()).collect::<Vec<_>>()).await
}

/// The drop `drp_ferns`, of which Ada holds a unit in `ord_fern`.
async fn nursery() -> Shop {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let drop = created_drop(&shop, &plan(&mut mira, &[("item_price0", "40")]).await).await;
    shop.name("drp_ferns", &shop.with_ids(drop["id"].as_str().expect("it has an id")));
    shop.reserve("ada", "ord_fern", "drp_ferns", 1).await;
    shop
}

async fn pay(ada: &mut Browser, state: &str, postal_code: &str, total: &str) -> PageResponse {
    let shown = ada.get("/orders/ord_fern").await.form("/orders/ord_fern/address");
    let hidden = shown.iter().filter(|(name, _)| ["form_token", "key"].contains(&name.as_str()));
    let mut fields = vec![("payment_method", "pm_card_ok"), ("total", total), ("country", "US"), ("region", state)];
    fields.extend([("name", "Ada"), ("line1", "1 Elm Street"), ("city", "Salem"), ("postal_code", postal_code)]);
    fields.extend(hidden.map(|(name, value)| (name.as_str(), value.as_str())));
    ada.post("/orders/ord_fern/pay", &fields).await
}

#[track_caller]
fn assert_has(page: &PageResponse, words: &[&str]) {
    for word in words {
        assert!(page.text.contains(word), "{word} in {}", page.text);
    }
}

#[tokio::test]
async fn rows_that_are_unclear_get_a_message_and_stay_as_typed() {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let twice = plan(&mut mira, &[("country2", "US-CA"), ("postage2", "9")]).await;
    assert_has(&twice, &["“US-CA” in row 3 is the same place as “Calif.” in row 2."]);
    assert_eq!(value_of(&twice, PLANNER, "country2"), "US-CA");
    assert_has(&plan(&mut mira, &[("country1", "CA")]).await, &["“Canada” or “California, United States”"]);
    assert_has(&plan(&mut mira, &[("postage2", "")]).await, &["0 for free shipping, or “Not shipped”"]);
    assert_has(&plan(&mut mira, &[("tax", "7.25")]).await, &["Enter the tax rate for this place"]);
    let slot = [("slot_day0", "2026-11-28"), ("slot_from0", "09:00"), ("slot_until0", "12:00")];
    let pickup = [&[("pickup", "on"), ("place", "Nursery")][..], &slot].concat();
    assert_error(&plan(&mut mira, &pickup).await, "tax", "tax rate for pickups");
}

#[tokio::test]
async fn the_next_form_has_the_rows_of_the_first() {
    let shop = nursery().await;
    let form = Browser::signed_in(&shop, "mira").await.get(NEW_DROP).await;
    let values = ["country1", "tax1", "country2", "postage2"].map(|name| value_of(&form, PLANNER, name));
    assert_eq!(values, ["California, United States", "7.25", "Hawaii, United States", "Not shipped"]);
    assert_eq!(shop.get("mira", "/v1/me/drop_defaults").await["tax_added"], json!(true));
}

#[tokio::test]
async fn a_buyer_sees_the_tax_of_their_state_before_it_is_charged() {
    let shop = nursery().await;
    let _worker = shop.run_mail_worker().await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    let terms = "plus €8 shipping (United States) · not shipped to Hawaii · plus tax";
    assert_has(&ada.get("/drops/drp_ferns").await, &[terms]);
    assert_has(&ada.get("/orders/ord_fern").await, &["Pay €48", "plus tax"]);
    assert_error(&pay(&mut ada, "HI", "96813", "4800").await, "region", "cannot be shipped to Hawaii");
    assert_error(&pay(&mut ada, "OR", "96813", "4800").await, "region", "is in Hawaii");
    assert_has(&pay(&mut ada, "CA", "94607", "4800").await, &["Tax (7.25%)", "€3.48", "Pay €51.48"]);
    assert_eq!(shop.get("ada", "/v1/orders/ord_fern").await["status"], "reserved");
    assert_eq!(pay(&mut ada, "CA", "94607", "5148").await.location(), "/orders/ord_fern");
    shop.finish_payments().await;
    let receipt = ada.get("/orders/ord_fern/receipt").await;
    assert_has(&receipt, &["Tax (7.25%)", "€3.48", "€51.48"]);
    assert!(!receipt.text.contains("Included tax"), "{}", receipt.text);
    shop.expect_mail(&["Tax (7.25%)", "€3.48"]).await;
}
