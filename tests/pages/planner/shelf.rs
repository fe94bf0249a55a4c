//! Units from the shelf and new ones, in the planner and in the table of a published drop.

use http::StatusCode;
use livedrop_in_process_shop::{Shop, euros};
use serde_json::{Value, json};

use super::super::browser::Browser;
use super::super::overview::assert_has;
use super::super::sample_shop::{add_drop_of, sample_shop};
use super::{PLANNER, assert_error, created_drop, fill, made_more, send, stock_of, submit, value_of};

pub const PLAN: &str = "/studio/drops/new?product=prd_vase&ships=no";
pub const TABLE: &str = "/studio/drops/drp_kiln/items";
pub const ITEM: &str = "/studio/drops/drp_kiln/items?sku=default";
const EDITOR: &str = "/studio/drops/drp_kiln/edit";
pub const SAVED: &str = "/studio/drops/drp_kiln?saved=1";
pub const LATER: &str = "2026-11-23T13:30:00Z";

pub async fn shop_with_vases(on_shelf: u64) -> (Shop, Browser) {
    let shop = sample_shop().await;
    shop.add_product("mira", "prd_vase", json!({"name": "Vase", "price": euros(3_400), "on_shelf": on_shelf})).await;
    let mira = Browser::signed_in(&shop, "mira").await;
    (shop, mira)
}

pub async fn add_kiln(shop: &Shop, stock: u64, starts_at: Option<&str>) {
    add_drop_of(
        shop,
        "kiln",
        "prd_vase",
        json!({"title": "Kiln", "stock": stock, "from_shelf": 0, "starts_at": starts_at}),
    )
    .await;
}

pub async fn made_and_on_shelf(shop: &Shop) -> Value {
    let shelves = shop.get("mira", "/v1/me/shelves?product_ids=prd_vase").await;
    let count = &shelves["items"][0]["counts"][0];
    json!([count["made"], count["on_shelf"]])
}

async fn change_shelf(shop: &Shop, kind: &str) {
    shop.call("mira", "POST /v1/products/prd_vase/shelf", json!({"kind": kind})).await;
}

#[tokio::test]
async fn the_shelf_is_filled_in_and_taken_once_however_often_the_form_is_sent() {
    let (shop, mut mira) = shop_with_vases(6).await;
    assert_eq!(value_of(&mira.get(PLAN).await, PLANNER, "item_units0"), "6");
    let page = submit(&mut mira, PLAN, &[("item_units0", "10"), ("intent", "resume")]).await;
    assert_has(&page.text, &["6 from your shelf, 4 new"]);

    let asked = send(&mut mira, &page, PLANNER, &[]).await;
    let yes = made_more(&asked).unwrap();
    for _ in 0..2 {
        created_drop(&shop, &send(&mut mira, &asked, PLANNER, &[("made_more", &yes)]).await).await;
        assert_eq!(made_and_on_shelf(&shop).await, json!([10, 0]));
    }
}

#[tokio::test]
async fn units_that_left_the_shelf_under_an_open_form_or_a_draft_never_become_new_ones() {
    for pressed in [&[][..], &[("intent", "resume")]] {
        let (shop, mut mira) = shop_with_vases(6).await;
        let stale = mira.get(PLAN).await;
        change_shelf(&shop, "sold_elsewhere").await;

        let page = fill(&mut mira, &stale, PLANNER, pressed).await;
        assert_has(&page.text, &["the quantity was lowered to 5"]);
        created_drop(&shop, &fill(&mut mira, &page, PLANNER, &[]).await).await;
        assert_eq!(made_and_on_shelf(&shop).await, json!([6, 0]));
    }
}

#[tokio::test]
async fn units_that_reached_the_shelf_meanwhile_are_used_after_saying_so() {
    let (shop, mut mira) = shop_with_vases(2).await;
    let stale = mira.get(PLAN).await;
    change_shelf(&shop, "made_more").await;

    let page = fill(&mut mira, &stale, PLANNER, &[("item_units0", "3")]).await;
    assert_error(&page, "item_units0", "You have 3");
    created_drop(&shop, &fill(&mut mira, &page, PLANNER, &[]).await).await;
    assert_eq!(made_and_on_shelf(&shop).await, json!([3, 0]));
}

#[tokio::test]
async fn more_than_she_has_takes_one_question_which_holds_for_those_numbers_only() {
    let (shop, mut mira) = shop_with_vases(17).await;
    let page = mira.get(PLAN).await;
    let asked = send(&mut mira, &page, PLANNER, &[("item_units0", "20")]).await;
    assert_has(&asked.text, &["you have 17. Have you made 3 more?"]);
    assert_eq!(made_and_on_shelf(&shop).await, json!([17, 17]));

    let value = made_more(&asked).unwrap();
    let yes = ("made_more", value.as_str());
    let mistyped = send(&mut mira, &asked, PLANNER, &[("item_units0", "200"), yes]).await;
    assert_has(&mistyped.text, &["Have you made 183 more?"]);
    created_drop(&shop, &send(&mut mira, &asked, PLANNER, &[yes]).await).await;
    assert_eq!(made_and_on_shelf(&shop).await, json!([20, 0]));
}

#[tokio::test]
async fn a_new_drop_takes_over_what_is_free_in_an_open_one_even_if_that_sells_meanwhile() {
    let (shop, mut mira) = shop_with_vases(2).await;
    add_kiln(&shop, 15, None).await;
    let stale = mira.get(PLAN).await;
    assert_has(&stale.text, &["2 from your shelf, 15 from another drop", "keep selling in <bdi>Kiln</bdi>"]);
    shop.buy("ada", "ord_1", "drp_kiln", 1).await;

    let page = send(&mut mira, &stale, PLANNER, &[]).await;
    assert_has(&page.text, &["the quantity was lowered to 16"]);
    let next = created_drop(&shop, &fill(&mut mira, &page, PLANNER, &[]).await).await;
    assert_eq!(stock_of(&next), json!([["default", 16]]));
    assert_eq!(shop.get("mira", "/v1/drops/drp_kiln").await["items"][0]["available"], 0);
    assert_eq!(made_and_on_shelf(&shop).await, json!([17, 0]));
}

#[tokio::test]
async fn a_sold_piece_is_only_offered_as_a_new_one() {
    let (shop, mut mira) = shop_with_vases(0).await;
    add_kiln(&shop, 1, None).await;
    shop.buy("ada", "ord_1", "drp_kiln", 1).await;

    let finder = submit(&mut mira, "/studio/drops/new?items=on", &[("intent", "find-")]).await.text;
    let (unsold, sold) = finder.split_once("<summary>Sold</summary>").expect("sold pieces are apart");
    assert!(sold.contains("prd_vase") && !unsold.contains("prd_vase"), "{finder}");
    for (url, action, field) in [(TABLE, TABLE, "row_units0"), (PLAN, PLANNER, "item_units0")] {
        let page = mira.get(url).await;
        assert_has(&send(&mut mira, &page, action, &[(field, "1")]).await.text, &["Have you made 1 more?"]);
        assert_eq!(made_and_on_shelf(&shop).await, json!([1, 0]));
    }
}

#[tokio::test]
async fn a_corrected_spelling_keeps_its_count() {
    let (shop, mut mira) = shop_with_vases(0).await;
    let items = json!([{"sku": "Shrot", "stock": 2}, {"sku": "Tall", "stock": 3}]);
    add_drop_of(&shop, "kiln", "prd_vase", json!({"stock": null, "items": items})).await;
    shop.call("mira", "POST /v1/drops/drp_kiln/end", Value::Null).await;

    let page = mira.get(PLAN).await;
    created_drop(&shop, &send(&mut mira, &page, PLANNER, &[("item_variant0", "Short")]).await).await;
    let shelves = shop.get("mira", "/v1/me/shelves?product_ids=prd_vase").await;
    let counts = shelves["items"][0]["counts"].as_array().unwrap().iter();
    let made: Value = counts.map(|count| json!([count["variant"], count["made"], count["on_shelf"]])).collect();
    assert_eq!(made, json!([["Short", 2, 0], ["Tall", 3, 0]]));
}

#[tokio::test]
async fn early_access_takes_no_second_share_of_the_shelf() {
    let (shop, mut mira) = shop_with_vases(6).await;
    let typed = [("item_units0", "2"), ("access", "early"), ("code", "LANTERN"), ("starts", "2026-11-24T18:00")];
    let main = created_drop(&shop, &submit(&mut mira, PLAN, &typed).await).await;
    assert_eq!(made_and_on_shelf(&shop).await, json!([6, 4]));

    shop.name("drp_kiln", main["id"].as_str().unwrap());
    assert_eq!(submit(&mut mira, EDITOR, &[("item_units0", "1")]).await.location(), SAVED);
    assert_eq!(made_and_on_shelf(&shop).await, json!([6, 5]));
}

#[tokio::test]
async fn a_published_drop_is_restocked_from_the_shelf() {
    for (starts_at, url, field) in [(None, TABLE, "row_units0"), (Some(LATER), EDITOR, "item_units0")] {
        let (shop, mut mira) = shop_with_vases(3).await;
        add_kiln(&shop, 2, starts_at).await;
        let stale = mira.get(url).await;
        change_shelf(&shop, "sold_elsewhere").await;

        let page = send(&mut mira, &stale, url, &[(field, "6")]).await;
        assert_error(&page, field, "the quantity was lowered to 5");
        assert_has(&page.text, &["2 from your shelf, 1 new"]);
        let yes = made_more(&page).unwrap();
        for _ in 0..2 {
            assert_eq!(send(&mut mira, &page, url, &[("made_more", &yes)]).await.location(), SAVED);
            assert_eq!(made_and_on_shelf(&shop).await, json!([6, 0]), "{url}");
        }
    }
}

#[tokio::test]
async fn a_live_item_asks_how_many_are_left_and_the_rest_is_gone_unless_she_keeps_it() {
    let (shop, mut mira) = shop_with_vases(0).await;
    add_kiln(&shop, 5, None).await;
    shop.buy("ada", "ord_1", "drp_kiln", 1).await;
    assert_eq!(value_of(&mira.get(TABLE).await, TABLE, "row_units0"), "4");

    submit(&mut mira, TABLE, &[("row_units0", "3")]).await;
    assert_eq!(made_and_on_shelf(&shop).await, json!([5, 0]));
    submit(&mut mira, TABLE, &[("row_units0", "1"), ("to_shelf", "on")]).await;
    assert_eq!(made_and_on_shelf(&shop).await, json!([5, 2]));
}

#[tokio::test]
async fn sizes_that_were_typed_into_a_drop_come_back_from_the_shelf() {
    let (shop, mut mira) = shop_with_vases(0).await;
    let items = json!([{"sku": "Short", "stock": 2}, {"sku": "Tall", "stock": 3}]);
    add_drop_of(&shop, "kiln", "prd_vase", json!({"stock": null, "items": items})).await;
    shop.call("mira", "POST /v1/drops/drp_kiln/end", Value::Null).await;

    let table = "/studio/drops/drp_live/items";
    let page = submit(&mut mira, table, &[("pick", "prd_vase")]).await;
    assert_eq!(["item_variant1", "item_units1"].map(|name| value_of(&page, table, name)), ["Tall", "3"]);
    assert_eq!(fill(&mut mira, &page, table, &[]).await.status, StatusCode::SEE_OTHER);
    assert!(!mira.get(PLAN).await.text.contains("from your shelf"));
}

#[tokio::test]
async fn a_whole_shelf_is_published_without_typing_a_quantity() {
    let shop = sample_shop().await;
    shop.add_account("noor", "creator").await;
    for number in 1..=150_u64 {
        let product = json!({"name": format!("Dahlia {number}"), "price": euros(900), "on_shelf": number});
        shop.call("noor", "POST /v1/products", product).await;
    }

    let mut noor = Browser::signed_in(&shop, "noor").await;
    let drop = created_drop(&shop, &submit(&mut noor, "/studio/drops/new?shelf=all", &[("ships", "no")]).await).await;
    let items = drop["items"].as_array().unwrap();
    assert_eq!(items.len(), 150);
    assert!(items.iter().all(|item| item["sku"] == format!("Dahlia {}", item["stock"])), "{drop}");
    assert_eq!(shop.get("noor", "/v1/me/products?place=on_shelf").await["items"], json!([]));
}

#[tokio::test]
async fn a_typed_price_reaches_the_product_unless_it_is_for_this_drop_only() {
    for (url, field) in [(PLAN, "item_price0"), (EDITOR, "item_price0"), (TABLE, "row_price0")] {
        let (shop, mut mira) = shop_with_vases(0).await;
        add_kiln(&shop, 2, Some(LATER)).await;
        let units = if url == PLAN { &[("item_units0", "2")][..] } else { &[] };

        for (typed, price) in [(&[(field, "30"), ("this_drop_only", "on")][..], "34"), (&[(field, "340")], "340")] {
            let saved = submit(&mut mira, url, &[typed, units].concat()).await;
            assert_eq!(saved.status, StatusCode::SEE_OTHER, "{}", saved.text);
            assert_eq!(value_of(&mira.get(PLAN).await, PLANNER, "item_price0"), price, "{url}");
        }
    }
}

#[tokio::test]
async fn an_item_on_the_board_is_sold_elsewhere_and_leads_to_its_orders() {
    let (shop, mut mira) = shop_with_vases(0).await;
    add_kiln(&shop, 2, None).await;
    shop.buy("ada", "ord_1", "drp_kiln", 1).await;
    assert_has(&mira.get("/studio/drops/drp_kiln?show=available").await.text, &[ITEM, "1 left"]);
    assert_has(&mira.get(ITEM).await.text, &["/studio/orders?drop=drp_kiln&#38;sku=default", "Refund for all"]);

    let sold = mira.submit_form(ITEM, ITEM, &[("kind", "sold_elsewhere")]).await;
    assert_eq!(sold.location(), SAVED, "{}", sold.text);
    assert!(!mira.get("/studio/drops/drp_kiln?show=available").await.text.contains(ITEM));
    assert!(!mira.get(ITEM).await.text.contains("Sold elsewhere"));
}
