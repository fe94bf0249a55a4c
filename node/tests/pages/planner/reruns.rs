//! Running a drop again: its units move once, and its dates together.

use http::StatusCode;
use livedrop_test_shop::{Shop, euros};
use serde_json::{Value, json};

use super::super::browser::Browser;
use super::super::sample_shop::{add_drop, change_status, sample_shop};
use super::{PLANNER, assert_error, created_drop, fill, stock_of, submit, value_of};

const LEFT: &str = "/studio/drops/new?from=drp_kiln&unsold=1";
const SAME: &str = "/studio/drops/new?from=drp_kiln";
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
async fn a_second_tab_and_a_second_press_link_to_where_the_pieces_are() {
    let shop = ended_kiln().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let stale = mira.get(SAME).await;
    assert!(stale.text.contains("so left out: <bdi>Ash</bdi>."), "{}", stale.text);
    let second = created_drop(&shop, &submit(&mut mira, LEFT, &[]).await).await;
    assert_eq!(stock_of(&second), json!([["Birch", 1], ["Cedar", 1]]));

    shop.name("drp_second", id_of(&second));
    let link = "href=\"/studio/drops/drp_second\"";
    let refused = fill(&mut mira, &stale, PLANNER, &[("title", "Spring kiln")]).await;
    assert_eq!(refused.status, StatusCode::UNPROCESSABLE_ENTITY);
    assert!(refused.text.contains("Nothing was published") && refused.text.contains(link), "{}", refused.text);
    assert_eq!(value_of(&refused, PLANNER, "title"), "Spring kiln");
    for url in [LEFT, SAME] {
        let page = mira.get(url).await.text;
        assert!(page.contains(link) && !page.contains("value=\"Birch\""), "{page}");
    }
    let products = mira.get("/studio/products?q=mug").await.text;
    assert!(products.contains("1 sold") && products.contains("2 on sale in") && products.contains(link), "{products}");
}

#[tokio::test]
async fn a_piece_that_was_put_into_a_new_drop_by_hand_is_no_longer_left() {
    let shop = ended_kiln().await;
    shop.advance(1_000);
    let product_id = shop.get("mira", "/v1/drops/drp_kiln").await["product"]["id"].clone();
    let by_hand = json!({"product_id": product_id, "items": [{"sku": "Birch", "stock": 1}]});
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let stale = mira.get(LEFT).await;
    shop.add_drop("mira", "drp_by_hand", by_hand).await;
    let refused = fill(&mut mira, &stale, PLANNER, &[]).await;
    assert_error(&refused, "item_units0", "shelf");
    assert_eq!(value_of(&refused, PLANNER, "item_units0"), "0");
    let page = mira.get(LEFT).await.text;
    assert!(page.contains("so left out: <bdi>Ash, Birch</bdi>."), "{page}");
    let rerun = created_drop(&shop, &submit(&mut mira, LEFT, &[]).await).await;
    assert_eq!(stock_of(&rerun), json!([["Cedar", 1]]));
}

#[tokio::test]
async fn pieces_of_a_rerun_that_was_cancelled_are_found_again() {
    let shop = ended_kiln().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let second = created_drop(&shop, &submit(&mut mira, LEFT, &[]).await).await;
    let while_selling = mira.get(&format!("{PLANNER}?from={}&unsold=1", id_of(&second))).await.text;
    assert!(while_selling.contains("End it first") && !while_selling.contains("value=\"Birch\""), "{while_selling}");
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
    let mut mira = Browser::signed_in(&shop, "mira").await;
    // The last two weeks are in summer time.
    for (typed, expected) in [
        (("item_units0", "0"), ["2026-12-01T07", "2026-12-03T19", "2026-12-05T08"]),
        (("slot_day0", "2027-04-03"), ["2027-03-30T06", "2027-04-01T18", "2027-04-03T07"]),
        (("starts", "2027-04-06T10:00"), ["2027-04-06T08", "2027-04-08T18", "2027-04-10T07"]),
    ] {
        let published = submit(&mut mira, "/studio/drops/new?from=drp_menu", &[typed, ("item_units0", "0")]).await;
        let copy = created_drop(&shop, &published).await;
        let dates = json!([copy["starts_at"], copy["ends_at"], copy["pickup"]["slots"][0]["starts_at"]]);
        assert_eq!(dates, json!(expected.map(|hour| format!("{hour}:00:00.000Z"))), "{typed:?}");
        let next = mira.get(&format!("{PLANNER}?from={}", id_of(&copy))).await;
        assert_eq!(["item_variant0", "item_units0"].map(|name| value_of(&next, PLANNER, name)), ["Rye", "0"]);
    }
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
    shop.call("mira", "POST /v1/orders/ord_coat/refund", json!({"restock": false})).await;
    shop.finish_payments().await;
    shop.call("mira", "POST /v1/drops/drp_coat/restock", json!({"sku": "default", "quantity": 1})).await;

    change_status(&shop, "drp_coat", "end").await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let url = "/studio/drops/new?from=drp_coat";
    let rerun = created_drop(&shop, &submit(&mut mira, url, &[]).await).await;
    assert_eq!(stock_of(&rerun), json!([["default", 1]]));
    assert!(mira.get(url).await.text.contains("so left out: <bdi>Coat</bdi>."));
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
async fn typed_dates_stay_when_the_opening_changes_after_a_refusal() {
    let shop = weekly_roast().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let dates = [("ships_by", "2027-01-26"), ("slot_day0", "2027-01-27"), ("slot_day1", "2027-01-29")];
    let mistakes = [("starts", "2027-01-16T08:00"), ("item_units0", "many")];
    let refused = submit(&mut mira, ROAST, &[&dates[..], &mistakes].concat()).await;
    assert_eq!(value_of(&refused, PLANNER, "ends"), "2027-01-25T20:00");

    let again = fill(&mut mira, &refused, PLANNER, &[("starts", "2027-01-23T08:00")]).await;
    for (name, typed) in dates {
        assert_eq!(value_of(&again, PLANNER, name), typed);
    }
    assert_eq!(value_of(&again, PLANNER, "ends"), "2027-01-25T20:00", "it belongs to the pickup");

    let later = fill(&mut mira, &again, PLANNER, &[("slot_day0", "2027-01-28")]).await;
    let shown = ["starts", "ends", "ships_by", "slot_day1"].map(|name| value_of(&later, PLANNER, name));
    assert_eq!(shown, ["2027-01-23T08:00", "2027-01-26T20:00", "2027-01-26", "2027-01-29"]);
}

#[tokio::test]
async fn an_earlier_pickup_does_not_pull_the_opening_into_the_past() {
    let shop = weekly_roast().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let page = submit(&mut mira, ROAST, &[("slot_day0", "2026-11-26"), ("item_units0", "many")]).await;
    assert_eq!(value_of(&page, PLANNER, "starts"), "2026-12-01T08:00");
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
async fn the_same_quantities_say_how_many_units_are_not_left_over() {
    let shop = sample_shop().await;
    add_drop(&shop, "roast", "Coffee", json!({"stock": 10, "per_customer_limit": 0})).await;
    shop.buy("ada", "ord_roast", "drp_roast", 3).await;
    change_status(&shop, "drp_roast", "end").await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let same = mira.get(ROAST).await.text;
    assert!(same.contains("7 from your shelf, 3 new") && same.contains("Only what is left"), "{same}");
    assert_eq!(value_of(&mira.get(&format!("{ROAST}&unsold=1")).await, PLANNER, "item_units0"), "7");
}

#[tokio::test]
async fn a_swap_offers_units_of_a_later_drop() {
    let shop = ended_kiln().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    created_drop(&shop, &submit(&mut mira, LEFT, &[]).await).await;
    let page = mira.get("/studio/orders/ord_ash/swap?sku=Ash").await.text;
    assert!(page.contains("Birch") && page.contains("1 left"), "{page}");
}
