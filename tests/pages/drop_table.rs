//! The table of a published drop, and buyers whose page has a price that was corrected since.

use http::StatusCode;
use livedrop_in_process_shop::{Shop, euros};
use serde_json::{Value, json};

use super::browser::{Browser, PageResponse};
use super::overview::assert_has;
use super::sample_shop::{add_drop, change_status, sample_shop};

const TABLE: &str = "/studio/drops/drp_kiln/items";
const SAVED: &str = "/studio/drops/drp_kiln?saved=1";

/// Five mugs for 48 euros, and a vase for 34.
async fn shop_with_kiln() -> Shop {
    let shop = sample_shop().await;
    let items = json!([
        {"sku": "mug", "stock": 5, "price": euros(4_800)},
        {"sku": "vase", "stock": 1, "price": euros(3_400)},
    ]);
    add_drop(&shop, "kiln", "Kiln", json!({"stock": null, "items": items, "cart": true, "per_customer_limit": 0}))
        .await;
    shop
}

/// Submits a form of a page that was loaded earlier.
async fn send(browser: &mut Browser, page: &PageResponse, action: &str, typed: &[(&str, &str)]) -> PageResponse {
    let hidden = page.form(action);
    let hidden = hidden.iter().map(|(name, value)| (name.as_str(), value.as_str()));
    browser.post(action, &hidden.chain(typed.iter().copied()).collect::<Vec<_>>()).await
}

/// The price and the stock of each item.
async fn items(shop: &Shop) -> Value {
    let drop = shop.get("", "/v1/drops/drp_kiln").await;
    let item = |index: usize| json!([drop["item_details"][index]["price"]["amount"], drop["items"][index]["stock"]]);
    (0..drop["items"].as_array().unwrap().len()).map(item).collect()
}

async fn reserve(shop: &Shop, sku: &str, quantity: u32) {
    shop.call("ada", "POST /v1/orders", json!({"drop_id": "drp_kiln", "sku": sku, "quantity": quantity})).await;
}

async fn correct(shop: &Shop, drop: &str, sku: &str, cents: u64) {
    let body = json!({"changes": [{"sku": sku, "price": euros(cents)}]});
    shop.call("mira", &format!("POST /v1/drops/{drop}/items"), body).await;
}

#[tokio::test]
async fn prices_quantities_and_new_items_are_saved_once_although_units_sold_meanwhile() {
    let shop = shop_with_kiln().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let typed = [("row_units0", "8"), ("row_price1", "340")];
    let page = mira.submit_form(TABLE, TABLE, &[typed[0], typed[1], ("intent", "piece")]).await;
    assert_has(&page.text, &["name=\"row_units0\" value=\"8\"", "name=\"row_price1\" value=\"340\""]);
    reserve(&shop, "mug", 2).await;
    let all = [typed[0], typed[1], ("item_name0", "Jar"), ("item_price0", "20"), ("item_units0", "3")];
    for _ in 0..2 {
        let saved = send(&mut mira, &page, TABLE, &all).await;
        assert_eq!(saved.location(), SAVED, "{}", saved.text);
        assert_eq!(items(&shop).await, json!([[4_800, 8], [34_000, 1], [2_000, 3]]));
    }
    assert_has(&mira.get(TABLE).await.text, &["6 available · 2 reserved"]);
}

#[tokio::test]
async fn a_row_that_cannot_be_saved_says_why_and_holds_back_the_others() {
    let shop = shop_with_kiln().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let page = mira.get(TABLE).await;
    reserve(&shop, "mug", 2).await;
    for (field, typed, reason) in [
        ("row_units0", "ten", "`ten` is not a whole number"),
        ("row_price0", "50", "Somebody has reserved this for €48"),
    ] {
        let refused = send(&mut mira, &page, TABLE, &[(field, typed), ("row_price1", "340")]).await;
        assert_eq!(refused.status, StatusCode::UNPROCESSABLE_ENTITY, "{typed}");
        assert_has(&refused.text, &[reason, &format!("name=\"{field}\" value=\"{typed}\""), "value=\"340\""]);
    }
    change_status(&shop, "drp_kiln", "end").await;
    assert_has(&send(&mut mira, &page, TABLE, &[("row_price1", "340")]).await.text, &["no longer on sale", "3 unsold"]);
    assert_eq!(items(&shop).await, json!([[4_800, 5], [3_400, 1]]));
}

#[tokio::test]
async fn a_second_tab_overwrites_a_change_only_after_showing_it() {
    let shop = shop_with_kiln().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let stale = mira.get(TABLE).await;
    correct(&shop, "drp_kiln", "vase", 34_000).await;
    assert_eq!(send(&mut mira, &stale, TABLE, &[("row_units0", "6"), ("row_price1", "34.00")]).await.location(), SAVED);
    let refused = send(&mut mira, &stale, TABLE, &[("row_price1", "300")]).await;
    assert_has(&refused.text, &["The price was changed to €340"]);
    assert_eq!(items(&shop).await, json!([[4_800, 6], [34_000, 1]]));
    assert_eq!(send(&mut mira, &refused, TABLE, &[("row_price1", "300")]).await.location(), SAVED);
    assert_eq!(items(&shop).await[1], json!([30_000, 1]));
}

#[tokio::test]
async fn an_item_of_a_timed_edition_goes_off_sale_and_back() {
    let shop = sample_shop().await;
    let terms = json!({"stock": null, "timed_edition": true, "low_stock_threshold": 0, "skus": ["A3", "A2"]});
    add_drop(&shop, "kiln", "Print", terms).await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let order = json!({"drop_id": "drp_kiln", "sku": "A2", "quantity": 1});
    for (ticked, status) in [(&[("row_units0", "1")][..], 409), (&[("row_units0", "1"), ("row_units1", "1")], 201)] {
        let page = mira.get(TABLE).await;
        assert_eq!(send(&mut mira, &page, TABLE, ticked).await.location(), SAVED);
        assert_eq!(shop.try_call("ada", "POST /v1/orders", order.clone()).await.0, status);
    }
    for page in ["/drops/drp_kiln", "/studio/drops/drp_kiln", TABLE] {
        assert!(!mira.get(page).await.text.contains("000,000"), "{page}");
    }
}

#[tokio::test]
async fn an_item_shows_what_it_sold_for_at_each_of_its_prices() {
    let shop = shop_with_kiln().await;
    for cents in [4_000, 5_000] {
        correct(&shop, "drp_kiln", "mug", cents).await;
        let order = json!({"drop_id": "drp_kiln", "sku": "mug", "quantity": 1});
        let order = shop.call("ada", "POST /v1/orders", order).await;
        shop.pay("ada", order["id"].as_str().unwrap()).await;
    }
    assert_has(&Browser::signed_in(&shop, "mira").await.get(TABLE).await.text, &["2 sold, €90"]);
}

#[tokio::test]
async fn a_buyer_is_shown_a_corrected_price_before_anything_is_reserved() {
    let shop = shop_with_kiln().await;
    let mut ben = Browser::signed_in(&shop, "ben").await;
    for (drop, form, sku, index) in [("drp_kiln", "cart", "vase", 1), ("drp_live", "buy", "default", 0)] {
        let action = format!("/drops/{drop}/{form}");
        let held = async || shop.get("", &format!("/v1/drops/{drop}")).await["items"][index]["held"].clone();
        let stale = ben.get(&format!("/drops/{drop}")).await;
        correct(&shop, drop, sku, 34_000).await;
        let refused = send(&mut ben, &stale, &action, &[("sku", sku)]).await;
        assert_eq!((refused.status, held().await), (StatusCode::CONFLICT, json!(0)), "{}", refused.text);
        assert_has(&refused.text, &["now costs €340"]);
        assert_eq!(send(&mut ben, &refused, &action, &[("sku", sku)]).await.status, StatusCode::SEE_OTHER);
        assert_eq!(held().await, json!(1));
    }
}

#[tokio::test]
async fn a_held_piece_goes_off_sale_or_loses_its_waitlist_and_both_are_undone() {
    let shop = shop_with_kiln().await;
    shop.call("ada", "POST /v1/orders", json!({"drop_id": "drp_kiln", "sku": "vase", "quantity": 1})).await;
    let close = json!({"changes": [{"sku": "vase", "waitlist_open": false}]});
    shop.call("mira", "POST /v1/drops/drp_kiln/items", close).await;
    let vase = json!({"sku": "vase", "quantity": 1});
    assert_eq!(
        shop.try_call("ada", "PUT /v1/drops/drp_kiln/waitlist", vase.clone()).await.1["code"],
        "waitlist_closed"
    );

    let mut mira = Browser::signed_in(&shop, "mira").await;
    for (button, field) in [
        ("Take off sale", ("on_sale", "false")),
        ("Keep selling it", ("on_sale", "true")),
        ("Open the waitlist", ("waitlist_open", "true")),
    ] {
        let page = mira.get("/studio/drops/drp_kiln").await;
        assert!(page.text.contains(button), "{button}");
        assert_eq!(send(&mut mira, &page, "/studio/drops/drp_kiln/blocked", &[field]).await.location(), SAVED);
    }
    assert_eq!(shop.get("mira", "/v1/drops/drp_kiln").await.get("blocked_items"), None);
    shop.call("ada", "PUT /v1/drops/drp_kiln/waitlist", vase).await;
}

#[tokio::test]
async fn a_closed_waitlist_is_not_offered() {
    let shop = sample_shop().await;
    let mut ben = Browser::signed_in(&shop, "ben").await;
    for is_open in [false, true] {
        let change = json!({"changes": [{"sku": "default", "waitlist_open": is_open}]});
        shop.call("mira", "POST /v1/drops/drp_live/items", change).await;

        let page = ben.get("/drops/drp_live").await;
        assert_eq!(page.text.contains("Join the waitlist"), is_open, "{}", page.text);
    }
}
