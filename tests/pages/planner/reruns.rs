//! Running a drop again: its units move once, and its dates are as shown.

use http::StatusCode;
use livedrop_in_process_shop::{Shop, euros};
use serde_json::{Value, json};

use super::super::browser::Browser;
use super::super::sample_shop::{add_drop, change_status, sample_shop};
use super::{PLANNER, created_drop, fill, send, stock_of, submit, value_of};

const LEFT: &str = "/studio/drops/new?from=drp_kiln";
const ROAST: &str = "/studio/drops/new?from=drp_roast";

/// A drop of three one-off pieces that is over. The first was sold.
async fn ended_kiln() -> Shop {
    let shop = sample_shop().await;
    let items = ["Ash", "Birch", "Cedar"].map(|sku| json!({"sku": sku, "stock": 1}));
    add_drop(&shop, "kiln", "Mug", json!({"stock": null, "items": items, "ends_at": null})).await;
    let placed = shop.call("ada", "POST /v1/orders", json!({"drop_id": "drp_kiln", "sku": "Ash", "quantity": 1})).await;
    shop.name("ord_ash", placed["id"].as_str().unwrap());
    shop.pay("ada", "ord_ash").await;
    change_status(&shop, "drp_kiln", "end").await;
    shop
}

fn id_of(drop: &Value) -> &str {
    drop["id"].as_str().unwrap()
}

#[tokio::test]
async fn a_second_tab_publishes_nothing_and_links_to_where_the_pieces_are() {
    let shop = ended_kiln().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let stale = mira.get(LEFT).await;
    assert!(stale.text.contains("so left out: <bdi>Ash</bdi>."), "{}", stale.text);
    let second = created_drop(&shop, &submit(&mut mira, LEFT, &[]).await).await;
    assert_eq!(stock_of(&second), json!([["Birch", 1], ["Cedar", 1]]));

    shop.name("drp_second", id_of(&second));
    let link = "href=\"/studio/drops/drp_second\"";
    let refused = send(&mut mira, &stale, PLANNER, &[("title", "Spring kiln")]).await;
    assert_eq!(refused.status, StatusCode::UNPROCESSABLE_ENTITY);
    assert!(refused.text.contains(link) && refused.text.contains("1 from another drop"), "{}", refused.text);
    assert_eq!(value_of(&refused, PLANNER, "title"), "Spring kiln");
    let products = mira.get("/studio/products?q=mug").await.text;
    assert!(products.contains("1 sold") && products.contains("2 on sale in") && products.contains(link), "{products}");
}

#[tokio::test]
async fn a_piece_that_was_put_into_another_drop_meanwhile_is_taken_over_only_after_saying_so() {
    let shop = ended_kiln().await;
    shop.advance(1_000);
    let by_hand = json!({"product_id": "prd_kiln", "items": [{"sku": "Birch", "stock": 1}]});
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let stale = mira.get(LEFT).await;
    shop.add_drop("mira", "drp_other", by_hand).await;

    let refused = send(&mut mira, &stale, PLANNER, &[]).await;
    assert_eq!(refused.status, StatusCode::UNPROCESSABLE_ENTITY);
    assert!(refused.text.contains("1 from another drop"), "{}", refused.text);
    let rerun = created_drop(&shop, &fill(&mut mira, &refused, PLANNER, &[]).await).await;
    assert_eq!(stock_of(&rerun), json!([["Birch", 1], ["Cedar", 1]]));
    assert_eq!(shop.get("mira", "/v1/drops/drp_other").await["items"][0]["available"], 0);
}

#[tokio::test]
async fn pieces_of_a_rerun_that_was_cancelled_are_found_again() {
    let shop = ended_kiln().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let second = created_drop(&shop, &submit(&mut mira, LEFT, &[]).await).await;
    change_status(&shop, id_of(&second), "cancel").await;
    let third = created_drop(&shop, &submit(&mut mira, LEFT, &[]).await).await;
    assert_eq!(stock_of(&third), stock_of(&second));
}

#[tokio::test]
async fn a_menu_keeps_its_cutoff_and_what_it_has_skipped() {
    let shop = sample_shop().await;
    let slots = json!([{"starts_at": "2026-11-28T09:00[Europe/Berlin]", "ends_at": "2026-11-28T11:00[Europe/Berlin]"}]);
    let menu = json!({
        "stock": null, "items": [{"sku": "Rye", "stock": 20}, {"sku": "Loaf", "stock": 30}],
        "starts_at": "2026-11-24T08:00[Europe/Berlin]", "ends_at": "2026-11-26T20:00[Europe/Berlin]",
        "pickup": {"place": "Market", "slots": slots},
    });
    add_drop(&shop, "menu", "Bread", menu).await;
    shop.call("mira", "PATCH /v1/products/prd_menu", json!({"fresh": true})).await;
    let mut mira = Browser::signed_in(&shop, "mira").await;

    let published = submit(&mut mira, "/studio/drops/new?from=drp_menu", &[("item_units0", "0")]).await;
    let copy = created_drop(&shop, &published).await;
    let dates = json!([copy["starts_at"], copy["ends_at"], copy["pickup"]["slots"][0]["starts_at"]]);
    assert_eq!(dates, json!(["2026-12-01T07:00:00.000Z", "2026-12-03T19:00:00.000Z", "2026-12-05T08:00:00.000Z"]));
    let next = mira.get(&format!("{PLANNER}?from={}", id_of(&copy))).await;
    assert_eq!(["item_variant0", "item_units0"].map(|name| value_of(&next, PLANNER, name)), ["Rye", "20"]);
}

#[tokio::test]
async fn a_main_drop_shows_the_units_that_are_in_its_early_access() {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let access = [("access", "early"), ("code", "LANTERN"), ("starts", "2026-11-24T18:00")];
    let main =
        created_drop(&shop, &submit(&mut mira, super::NEW_DROP, &[&super::SIMPLE[..], &access].concat()).await).await;
    let page = mira.get(&format!("/drops/{}", id_of(&main))).await.text;
    assert!(page.contains("Early access comes first") && !page.contains("Sold out"), "{page}");
}

#[tokio::test]
async fn a_returned_piece_whose_quantity_was_raised_is_still_one_piece() {
    let shop = sample_shop().await;
    add_drop(&shop, "coat", "Coat", json!({"stock": 1, "ends_at": null})).await;
    shop.buy("ada", "ord_coat", "drp_coat", 1).await;
    shop.call("mira", "POST /v1/orders/ord_coat/refunds", json!({"restock": false})).await;
    shop.finish_payments().await;
    shop.change_stock("mira", "drp_coat", "default", 1).await;

    change_status(&shop, "drp_coat", "end").await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let url = "/studio/drops/new?from=drp_coat";
    let rerun = created_drop(&shop, &submit(&mut mira, url, &[]).await).await;
    assert_eq!(stock_of(&rerun), json!([["default", 1]]));
    assert!(mira.get(url).await.text.contains("1 from another drop"));
    let (status, _) = shop.try_call("mira", "POST /v1/drops/drp_coat/duplicate", json!({})).await;
    assert_eq!(status, 409, "it has moved");
}

#[tokio::test]
async fn a_piece_that_was_added_to_an_older_drop_leaves_it_for_a_swap_and_is_not_run_again() {
    let shop = sample_shop().await;
    add_drop(&shop, "shelf", "Vase", json!({"ends_at": null})).await;
    shop.advance(1_000);
    let items = ["Ash", "Birch", "Cedar", "Elm"].map(|sku| json!({"sku": sku, "stock": 1}));
    add_drop(&shop, "kiln", "Mug", json!({"stock": null, "items": items, "ends_at": null})).await;
    let placed = shop.call("ada", "POST /v1/orders", json!({"drop_id": "drp_kiln", "sku": "Ash", "quantity": 1})).await;
    shop.name("ord_ash", placed["id"].as_str().unwrap());
    shop.pay("ada", "ord_ash").await;
    change_status(&shop, "drp_kiln", "end").await;
    let added = json!([{"sku": "mug", "stock": 1, "product_id": "prd_kiln", "variant": "Birch"}]);
    shop.call("mira", "POST /v1/drops/drp_shelf/items", json!({"items": added})).await;

    let swap = json!({"sku": "Ash", "new_sku": "Birch", "units": 1, "restock": false});
    shop.call("mira", "POST /v1/me/sales/ord_ash/swaps", swap).await;
    assert_eq!(shop.get("mira", "/v1/drops/drp_shelf").await["items"][1]["available"], 0);
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let rerun = created_drop(&shop, &submit(&mut mira, LEFT, &[]).await).await;
    assert_eq!(stock_of(&rerun), json!([["Cedar", 1], ["Elm", 1]]));
    let (status, _) = shop.try_call("mira", "POST /v1/drops/drp_kiln/duplicate", json!({"unsold_only": true})).await;
    assert_eq!(status, 409);
}

/// A drop that opens on 24 November, ships by the 27th, and is picked up on the 28th and the 29th.
async fn weekly_roast() -> Shop {
    let shop = sample_shop().await;
    let slots = ["28", "29"].map(
        |day| json!({"starts_at": format!("2026-11-{day}T09:00:00Z"), "ends_at": format!("2026-11-{day}T11:00:00Z")}),
    );
    let terms = json!({
        "starts_at": "2026-11-24T08:00:00Z", "ends_at": "2026-11-26T20:00:00Z", "ships_by": "2026-11-27",
        "ships_to": [{"country": "DE", "postage": euros(490)}], "pickup": {"place": "Market", "slots": slots},
    });
    add_drop(&shop, "roast", "Coffee", terms).await;
    shop
}

#[tokio::test]
async fn no_date_follows_another_one() {
    let shop = weekly_roast().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let typed = [("starts", "2026-12-02T08:00"), ("slot_day0", "2026-12-04")];
    let copy = created_drop(&shop, &submit(&mut mira, ROAST, &typed).await).await;

    let dates = json!([copy["starts_at"], copy["ends_at"], copy["pickup"]["slots"][1]["starts_at"]]);
    assert_eq!(dates, json!(["2026-12-02T08:00:00.000Z", "2026-12-03T20:00:00.000Z", "2026-12-06T09:00:00.000Z"]));
}

#[tokio::test]
async fn a_delay_is_not_carried_into_the_next_run() {
    let shop = sample_shop().await;
    let terms = json!({"ships_to": [{"country": "DE", "postage": euros(490)}], "ships_by": "2026-11-27"});
    add_drop(&shop, "roast", "Coffee", terms).await;
    shop.call("mira", "POST /v1/drops/drp_roast/delay", json!({"ships_by": "2026-12-04", "reason": "Burnt"})).await;
    let page = Browser::signed_in(&shop, "mira").await.get(ROAST).await;
    assert_eq!(value_of(&page, PLANNER, "ships_by"), "");
    assert!(page.text.contains("ship-by date is not copied"), "{}", page.text);
}

#[tokio::test]
async fn a_batch_that_keeps_starts_at_what_is_left() {
    let shop = sample_shop().await;
    add_drop(&shop, "roast", "Coffee", json!({"stock": 10, "per_customer_limit": 0})).await;
    shop.buy("ada", "ord_roast", "drp_roast", 3).await;
    change_status(&shop, "drp_roast", "end").await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    assert_eq!(value_of(&mira.get(ROAST).await, PLANNER, "item_units0"), "7");
}

#[tokio::test]
async fn a_swap_offers_units_of_a_later_drop() {
    let shop = ended_kiln().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    created_drop(&shop, &submit(&mut mira, LEFT, &[]).await).await;
    let page = mira.get("/studio/orders/ord_ash/swap?sku=Ash").await.text;
    assert!(page.contains("Birch") && page.contains("1 left"), "{page}");
}
