//! A series: its repeat on one screen, its one address, and the links of its ended drops.

use http::StatusCode;
use livedrop_in_process_shop::Shop;
use serde_json::{Value, json};

use super::super::browser::Browser;
use super::super::sample_shop::{add_drop, change_status, sample_shop};
use super::{PLANNER, assert_error, created_drop, fill, stock_of, submit, value_of};

const REPEAT: &str = "/studio/drops/new?from=drp_menu";
const REPEAT_SECOND: &str = "/studio/drops/new?from=drp_second";
const QUESTION: &str = "Is something made fresh";
const DAY_MS: u64 = 86_400_000;

/// A menu that opens on Tuesday, 24 November, closes on Thursday, and is picked up on Saturday.
async fn bakery() -> Shop {
    let shop = sample_shop().await;
    let slots = json!([{"starts_at": "2026-11-28T09:00:00Z", "ends_at": "2026-11-28T11:00:00Z"}]);
    let menu = json!({
        "title": "Saturday bake", "stock": null, "items": [{"sku": "Rye", "stock": 20}, {"sku": "Loaf", "stock": 30}],
        "starts_at": "2026-11-24T08:00:00Z", "ends_at": "2026-11-26T20:00:00Z",
        "pickup": {"place": "Market", "slots": slots},
    });
    add_drop(&shop, "menu", "Bread", menu).await;
    shop
}

/// The same, of a baker who has said that her bread is fresh.
async fn fresh_bakery() -> Shop {
    let shop = bakery().await;
    shop.call("mira", "PATCH /v1/products/prd_menu", json!({"fresh": true})).await;
    shop
}

/// The name of the last checkbox that calls a product fresh.
async fn last_fresh_box(shop: &Shop) -> String {
    let page = Browser::signed_in(shop, "mira").await.get(REPEAT).await.text;
    let (_, last_box) = page.rsplit_once("is_fresh_").expect("each product that keeps has a checkbox");
    format!("is_fresh_{}", last_box.split('"').next().unwrap_or_default())
}

async fn publish_second(shop: &Shop, mira: &mut Browser, typed: &[(&str, &str)]) -> Value {
    // Ids say which drop is the newer one, and are random within a millisecond.
    shop.advance(1);
    let second = created_drop(shop, &submit(mira, REPEAT, typed).await).await;
    shop.name("drp_second", second["id"].as_str().unwrap());
    second
}

#[tokio::test]
async fn a_menu_that_is_a_day_late_keeps_its_saturday_and_the_next_one_its_opening() {
    let shop = fresh_bakery().await;
    shop.advance(9 * DAY_MS);
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let page = mira.get(REPEAT).await.text;
    assert!(page.contains("Orders open <b>now</b>"), "{page}");
    let tonight = submit(&mut mira, REPEAT, &[("starts", "2026-12-02T20:00"), ("intent", "more")]).await;
    assert_eq!(value_of(&tonight, PLANNER, "slot_day0"), "2026-12-05");

    let second = publish_second(&shop, &mut mira, &[]).await;
    assert_eq!(second["status"], "live");
    assert_eq!(second["pickup"]["slots"][0]["starts_at"], "2026-12-05T09:00:00.000Z");
    assert_eq!(value_of(&mira.get(REPEAT_SECOND).await, PLANNER, "starts"), "2026-12-08T08:00");
}

#[tokio::test]
async fn a_repeat_that_is_published_twice_makes_one_drop() {
    let shop = fresh_bakery().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let phone = mira.get(REPEAT).await;
    let laptop = mira.get(REPEAT).await;
    let first = fill(&mut mira, &phone, PLANNER, &[]).await;
    let again = fill(&mut mira, &phone, PLANNER, &[]).await;
    assert_eq!(first.location(), again.location());

    let refused = fill(&mut mira, &laptop, PLANNER, &[("starts", "")]).await;
    assert_eq!(refused.status, StatusCode::UNPROCESSABLE_ENTITY);
    assert!(refused.text.contains("already have a drop") && refused.text.contains("run-exists"), "{}", refused.text);
    let copy = json!({"shift_dates": true, "once": true});
    assert_eq!(shop.try_call("mira", "POST /v1/drops/drp_menu/duplicate", copy).await.1["code"], "run_exists");

    let series = shop.get("", "/v1/drops/drp_menu/series").await;
    assert_eq!(series["later_runs"].as_array().unwrap().len(), 1);
}

#[tokio::test]
async fn a_product_is_called_fresh_once_and_can_be_called_back() {
    let shop = bakery().await;
    change_status(&shop, "drp_menu", "cancel").await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let bread = last_fresh_box(&shop).await;
    publish_second(&shop, &mut mira, &[(bread.as_str(), "on"), ("starts", ""), ("item_units0", "12")]).await;
    change_status(&shop, "drp_second", "end").await;

    let fresh = mira.get(REPEAT_SECOND).await;
    assert!(!fresh.text.contains(QUESTION) && !fresh.text.contains("12 from your shelf"), "{}", fresh.text);
    assert_eq!(value_of(&fresh, PLANNER, "item_units0"), "12");
    assert_eq!(shop.get("mira", "/v1/me/shelves?drop_id=drp_second").await["drop_items"][0]["on_shelf"], 0);

    shop.call("mira", "PATCH /v1/products/prd_menu", json!({"fresh": false})).await;
    let page = mira.get(REPEAT_SECOND).await.text;
    assert!(page.contains(QUESTION) && page.contains("12 from your shelf"), "{page}");
}

/// Adds a third item to the menu, and returns the name of the checkbox that calls it fresh.
async fn add_cakes(shop: &Shop, stock: u64) -> String {
    shop.add_product("mira", "prd_cake", json!({"name": "Cake", "price": livedrop_in_process_shop::euros(3_000)}))
        .await;
    let items = json!({"items": [{"sku": "Cake", "stock": stock, "product_id": "prd_cake"}]});
    shop.call("mira", "POST /v1/drops/drp_menu/items", items).await;
    last_fresh_box(shop).await
}

async fn on_shelf(shop: &Shop) -> [Value; 3] {
    let shelves = shop.get("mira", "/v1/me/shelves?drop_id=drp_menu").await;
    [0_usize, 1, 2].map(|index| shelves["drop_items"][index]["on_shelf"].clone())
}

#[tokio::test]
async fn only_the_products_that_are_fresh_are_written_off() {
    let shop = bakery().await;
    let cake = add_cakes(&shop, 5).await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    publish_second(&shop, &mut mira, &[(cake.as_str(), "on")]).await;
    change_status(&shop, "drp_menu", "cancel").await;
    assert_eq!(on_shelf(&shop).await, [20, 30, 0], "what keeps waits there for the second menu");

    assert!(!mira.get(REPEAT_SECOND).await.text.contains(&cake));
    change_status(&shop, "drp_second", "cancel").await;
    assert_eq!(on_shelf(&shop).await, [20, 30, 0]);

    let change = "PATCH /v1/drops/drp_second/series";
    let (_, refused) = shop.try_call("mira", change, json!({"fresh": false, "fresh_products": ["cake"]})).await;
    assert!(refused.to_string().contains("/fresh_products"), "{refused}");
    shop.call("mira", change, json!({"fresh": false})).await;
    assert_eq!(on_shelf(&shop).await, [20, 30, 5]);
}

#[tokio::test]
async fn a_repeat_takes_only_what_keeps_from_the_shelf() {
    let shop = bakery().await;
    let cake = add_cakes(&shop, 5).await;
    change_status(&shop, "drp_menu", "cancel").await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let typed = [(cake.as_str(), "on"), ("item_units0", "12"), ("item_units2", "2")];
    publish_second(&shop, &mut mira, &typed).await;
    assert_eq!(on_shelf(&shop).await, [8, 0, 0]);

    // A cake that is asked for by name comes from the shelf, and not from those that were written off.
    shop.call("mira", "POST /v1/products/prd_cake/shelf", json!({"kind": "made_more"})).await;
    let items = ["Rye", "Cake"].map(|sku| json!({"sku": sku, "stock": 1, "from_shelf": 1}));
    shop.call("mira", "POST /v1/drops/drp_second/duplicate", json!({"shift_dates": true, "items": items})).await;
    assert_eq!(on_shelf(&shop).await, [7, 0, 0]);
}

#[tokio::test]
async fn the_only_cake_returns_to_a_menu_once_it_is_called_fresh() {
    let shop = fresh_bakery().await;
    let cake = add_cakes(&shop, 1).await;
    shop.call("mira", "POST /v1/products/prd_cake/shelf", json!({"kind": "sold_elsewhere"})).await;

    let mut mira = Browser::signed_in(&shop, "mira").await;
    let restored = submit(&mut mira, REPEAT, &[(cake.as_str(), "on")]).await;
    let second = created_drop(&shop, &fill(&mut mira, &restored, PLANNER, &[]).await).await;
    assert_eq!(stock_of(&second), json!([["Rye", 20], ["Loaf", 30], ["Cake", 1]]));
}

#[tokio::test]
async fn a_repeat_can_get_the_cart_that_its_original_lacked() {
    let shop = fresh_bakery().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    assert!(mira.get(REPEAT).await.text.contains("Add a cart"));

    let second = publish_second(&shop, &mut mira, &[("cart", "on")]).await;
    assert_eq!(second["cart"], true);

    let next = mira.get(REPEAT_SECOND).await;
    assert!(!next.text.contains("Add a cart"), "{}", next.text);
    assert_eq!(value_of(&next, PLANNER, "cart"), "on");
}

#[tokio::test]
async fn a_typo_stays_on_the_screen_and_what_was_typed_reaches_the_planner() {
    let shop = fresh_bakery().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let refused = submit(&mut mira, REPEAT, &[("item_units0", "many"), ("item_price1", "9")]).await;
    assert_error(&refused, "item_units0", "whole number");
    assert!(refused.text.contains("Change more"), "{}", refused.text);

    let planner = fill(&mut mira, &refused, PLANNER, &[("intent", "more")]).await;
    assert!(!planner.text.contains("Change more"), "{}", planner.text);
    assert_eq!(["item_price1", "place"].map(|name| value_of(&planner, PLANNER, name)), ["9", "Market"]);
}

#[tokio::test]
async fn the_posted_link_leads_to_the_current_run_unless_that_is_taken_down() {
    let shop = sample_shop().await;
    let items = json!([{"sku": "Mug", "stock": 1}, {"sku": "Vase", "stock": 1, "product_id": "prd_vase"}]);
    shop.add_product("mira", "prd_vase", json!({"name": "Vase", "price": livedrop_in_process_shop::euros(3_000)}))
        .await;
    add_drop(&shop, "menu", "Mug", json!({"title": "Kiln", "stock": null, "items": items, "ends_at": null})).await;
    change_status(&shop, "drp_menu", "end").await;
    let mut visitor = Browser::new(&shop);
    assert!(!visitor.get("/@mira/kiln").await.text.contains("id=\"next-run\""));

    let mut mira = Browser::signed_in(&shop, "mira").await;
    publish_second(&shop, &mut mira, &[("title", "Spring kiln"), ("item_units0", "0")]).await;
    assert!(mira.get("/studio/drops/drp_second/share").await.text.contains("/@mira/kiln/current"));
    for address in ["/@mira/kiln/current", "/drops/drp_menu/current"] {
        assert_eq!(visitor.get(address).await.location(), "/@mira/spring-kiln");
    }
    let page = visitor.get("/@mira/kiln").await.text;
    assert!(page.split("<h1").next().unwrap().contains("href=\"/drops/drp_second\""), "{page}");
    assert!(page.contains("/drops/drp_second?sku=Vase") && !page.contains("/drops/drp_second?sku=Mug"), "{page}");

    shop.call("ops", "PUT /v1/admin/takedowns/drp_second", json!({"ground": "terms", "reason": "A copy."})).await;
    assert!(!visitor.get("/@mira/kiln").await.text.contains("drp_second"));
    assert_eq!(visitor.get("/@mira/kiln/current").await.location(), "/@mira/kiln");
    assert_eq!(visitor.get("/drops/drp_second/current").await.status, StatusCode::NOT_FOUND);
}

#[tokio::test]
async fn a_sale_of_several_days_keeps_its_closing_hour() {
    let shop = sample_shop().await;
    add_drop(&shop, "menu", "Mug", json!({"ends_at": "2026-11-26T20:00:00Z"})).await;
    shop.advance_to("2026-11-30T09:17:00Z");
    let page = Browser::signed_in(&shop, "mira").await.get(REPEAT).await;
    assert_eq!(value_of(&page, PLANNER, "ends"), "2026-12-03T20:00");
}
