//! Goods that leave outside the shop, and goods that a planned drop waits for.

use http::StatusCode;
use livedrop_in_process_shop::{Shop, text_at};
use serde_json::{Value, json};

use super::super::overview::assert_has;
use super::super::sample_shop::{add_drop_of, change_status};
use super::shelf::{ITEM, LATER, PLAN, SAVED, TABLE, add_kiln, made_and_on_shelf, shop_with_vases};
use super::{PLANNER, created_drop, send, stock_of, submit, value_of};

const TOMORROW: [(&str, &str); 2] = [("start", "later"), ("starts", "2026-11-24T18:00")];

async fn available(shop: &Shop, drop_id: &str) -> Value {
    shop.get("mira", &format!("/v1/drops/{drop_id}")).await["items"][0]["available"].clone()
}

#[tokio::test]
async fn a_planned_drop_gets_what_is_left_when_it_opens() {
    for (sold, left) in [(2, 15), (17, 0)] {
        let (shop, mut mira) = shop_with_vases(0).await;
        add_kiln(&shop, 17, None).await;
        let next = created_drop(&shop, &submit(&mut mira, PLAN, &TOMORROW).await).await;
        let id = text_at(&next, "id");
        assert_eq!(available(&shop, "drp_kiln").await, 17);
        assert_has(&mira.get(&format!("/drops/{id}")).await.text, &["Up to 17"]);

        // With a cart, the page has a tile for the item.
        shop.call("mira", &format!("PATCH /v1/drops/{id}"), json!({"cart": true})).await;
        assert!(!mira.get(&format!("/drops/{id}")).await.text.contains("17 available"));

        let typed = [("kind", "sold_elsewhere"), ("units", &sold.to_string())];
        assert_eq!(mira.submit_form(ITEM, ITEM, &typed).await.location(), SAVED);
        shop.advance_to(&text_at(&next, "starts_at"));

        assert_eq!([available(&shop, "drp_kiln").await, available(&shop, &id).await], [0, left]);
        assert_eq!(made_and_on_shelf(&shop).await, json!([17, 0]));
        let page = mira.get(&format!("/studio/drops/{id}")).await.text;
        assert!(!page.contains("Set aside") && !page.contains("Up to"), "{page}");
    }
}

#[tokio::test]
async fn a_second_plan_for_the_same_goods_is_told_of_the_first_and_cancelling_changes_nothing() {
    let (shop, mut mira) = shop_with_vases(0).await;
    add_kiln(&shop, 17, None).await;
    let typed = [&TOMORROW[..], &[("title", "Spring")]].concat();
    let first = created_drop(&shop, &submit(&mut mira, PLAN, &typed).await).await;
    assert_has(&mira.get(PLAN).await.text, &["planned the same units for <bdi>Spring</bdi>"]);
    let second = created_drop(&shop, &submit(&mut mira, PLAN, &TOMORROW).await).await;

    for drop in [first, second] {
        change_status(&shop, &text_at(&drop, "id"), "cancel").await;
        assert_eq!(available(&shop, "drp_kiln").await, 17);
        assert_eq!(made_and_on_shelf(&shop).await, json!([17, 0]));
    }
}

#[tokio::test]
async fn the_planner_asks_before_early_access_takes_units_at_once() {
    let (shop, mut mira) = shop_with_vases(0).await;
    add_kiln(&shop, 17, None).await;
    let typed = [&TOMORROW[..], &[("access", "early"), ("code", "LANTERN")]].concat();
    let page = mira.get(PLAN).await;
    let asked = send(&mut mira, &page, PLANNER, &typed).await;
    assert_eq!(asked.status, StatusCode::UNPROCESSABLE_ENTITY);
    assert_has(&asked.text, &["Yes, move them now"]);
    assert_eq!(available(&shop, "drp_kiln").await, 17);

    created_drop(&shop, &send(&mut mira, &asked, PLANNER, &[("move_now", "on")]).await).await;
    assert_eq!(available(&shop, "drp_kiln").await, 0);
    assert_eq!(made_and_on_shelf(&shop).await, json!([17, 0]));
}

#[tokio::test]
async fn running_an_open_drop_again_at_once_asks_before_it_takes_the_units() {
    let (shop, mut mira) = shop_with_vases(0).await;
    add_kiln(&shop, 17, None).await;
    let page = mira.get(&format!("{PLANNER}?from=drp_kiln")).await;
    assert_has(&page.text, &["stop selling in <bdi>Kiln</bdi>"]);

    let asked = send(&mut mira, &page, PLANNER, &[]).await;
    assert_has(&asked.text, &["This drop opens at once", "Yes, move them now"]);
    assert_eq!(available(&shop, "drp_kiln").await, 17);

    created_drop(&shop, &send(&mut mira, &asked, PLANNER, &[("move_now", "on")]).await).await;
    assert_eq!(available(&shop, "drp_kiln").await, 0);
}

#[tokio::test]
async fn save_records_a_typed_sale_elsewhere_and_no_button_loses_what_was_typed() {
    let (shop, mut mira) = shop_with_vases(0).await;
    add_kiln(&shop, 9, None).await;
    for (typed, left) in [(&[][..], 9), (&[("units", "2")], 7), (&[("kind", "sold_elsewhere")], 6)] {
        let page = mira.get(ITEM).await;
        assert_eq!(send(&mut mira, &page, ITEM, typed).await.location(), SAVED);
        assert_eq!(available(&shop, "drp_kiln").await, left);
    }

    let page = mira.get(ITEM).await;
    let refused = send(&mut mira, &page, ITEM, &[("units", "2"), ("row_units0", "4")]).await;
    assert_has(&refused.text, &["Nothing was saved."]);
    assert_eq!(value_of(&refused, ITEM, "units"), "2");
    assert_eq!(available(&shop, "drp_kiln").await, 6);
}

#[tokio::test]
async fn a_download_needs_no_count() {
    let (shop, mut mira) = shop_with_vases(0).await;
    let page = submit(&mut mira, "/studio/drops/new?items=on", &[("intent", "piece")]).await;
    let typed = [("item_name0", "Pattern"), ("item_price0", "4"), ("item_units0", ""), ("item_shipping0", "none")];
    let terms = [("title", "Patterns"), ("ships", "no")];
    let drop = created_drop(&shop, &send(&mut mira, &page, PLANNER, &[&typed[..], &terms].concat()).await).await;

    let id = text_at(&drop, "id");
    let again = format!("{PLANNER}?from={id}");
    for url in [&format!("/drops/{id}"), &format!("/studio/drops/{id}"), "/studio", "/studio/products", &again] {
        let page = mira.get(url).await.text;
        assert!(!page.contains("000,000") && !page.contains(">1000000000"), "{url}: {page}");
    }
    assert_eq!(value_of(&mira.get(&again).await, PLANNER, "item_units0"), "");
    assert_eq!(stock_of(&created_drop(&shop, &submit(&mut mira, &again, &[]).await).await), stock_of(&drop));
}

#[tokio::test]
async fn a_long_drop_has_a_filter() {
    let (shop, mut mira) = shop_with_vases(0).await;
    let items: Vec<Value> = (1..=150).map(|number| json!({"sku": format!("Dahlia {number}"), "stock": 1})).collect();
    add_drop_of(&shop, "kiln", "prd_vase", json!({"stock": null, "items": items})).await;
    assert_has(&mira.get("/studio/drops/drp_kiln").await.text, &["type=\"search\" name=\"q\""]);

    let found = mira.get(&format!("{TABLE}?q=dahlia+149")).await.text;
    assert!(found.contains("Dahlia 149") && !found.contains("Dahlia 148"), "{found}");
}

#[tokio::test]
async fn today_shows_the_pickups_of_tomorrow() {
    let (shop, mut mira) = shop_with_vases(0).await;
    let slot = json!({"starts_at": "2026-11-24T09:00:00Z", "ends_at": "2026-11-24T11:00:00Z"});
    let terms = json!({"ends_at": LATER, "pickup": {"place": "Market", "slots": [slot]}});
    add_drop_of(&shop, "kiln", "prd_vase", terms).await;
    shop.reserve("ada", "ord_1", "drp_kiln", 1).await;
    shop.call("ada", "PUT /v1/orders/ord_1/pickup", json!({"name": "Ada", "starts_at": slot["starts_at"]})).await;
    shop.pay("ada", "ord_1").await;

    assert_has(&mira.get("/studio").await.text, &["1 order will be picked up tomorrow"]);
}
