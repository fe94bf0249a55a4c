//! What the expected demand sets in the planner and the editor, and the waiting room on the drop's page in the studio.

use http::StatusCode;
use livedrop_in_process_shop::Shop;
use livedrop_pages::Settings;
use serde_json::{Value, json};

use super::super::browser::{Browser, PageResponse, settings};
use super::super::sample_shop::{add_drop, sample_shop};
use super::{NEW_DROP, PLANNER, SIMPLE, created_drop, fill, submit, value_of};

type Fields = &'static [(&'static str, &'static str)];

const LATER: Fields = &[("starts", "2026-11-23T13:30")];
const PAGE: &str = "/studio/drops/drp_room";
const EDITOR: &str = "/studio/drops/drp_room/edit";

/// Whether it has a waiting room, and its `share_per_source`.
fn rules_of(drop: &Value) -> Value {
    json!([drop["waiting_room"].is_object(), drop["share_per_source"]])
}

fn skus_of(drop: &Value) -> Vec<&str> {
    drop["items"].as_array().expect("it has items").iter().filter_map(|item| item["sku"].as_str()).collect()
}

/// `drp_room` has one each of S and M. Ada waits for M, and Ben for M or else S.
async fn shop_with_entrants() -> Shop {
    let shop = sample_shop().await;
    let items = json!([{"sku": "S", "stock": 1}, {"sku": "M", "stock": 1}]);
    let terms = json!({"stock": null, "items": items, "starts_at": "2026-11-23T13:30:00Z", "waiting_room": true});
    add_drop(&shop, "room", "Heron Tee", terms).await;
    shop.call("ada", "PUT /v1/drops/drp_room/entry", json!({"choices": ["M"]})).await;
    shop.call("ben", "PUT /v1/drops/drp_room/entry", json!({"choices": ["M", "S"]})).await;
    shop
}

/// Saves `drp_room` with a new size in the first row, where the script can move it.
async fn add_size_in_front(mira: &mut Browser, typed: &[(&str, &str)]) -> PageResponse {
    let page = submit(mira, EDITOR, &[("intent", "variant")]).await;
    let [small, medium, added] = ["item0", "item1", "item2"].map(|name| value_of(&page, EDITOR, name));
    let rows = [("item0", added.as_str()), ("item1", small.as_str()), ("item2", medium.as_str())];
    let sizes = [("item_variant0", "XS"), ("item_variant1", "S"), ("item_variant2", "M")];
    fill(mira, &page, EDITOR, &[&rows[..], &sizes, typed].concat()).await
}

#[tokio::test]
async fn the_answer_about_demand_sets_turns_protection_and_limit() {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let rush: Fields = &[("demand", "rush")];
    let cases: [(Fields, Fields, Value); 7] = [
        (LATER, &[], json!([false, false, null, 15])),
        (LATER, &[("limit", "0")], json!([false, false, null, 0])),
        (LATER, rush, json!([true, false, true, 1])),
        (LATER, &[("demand", "rush"), ("limit", "2")], json!([true, false, true, 2])),
        (
            LATER,
            &[("demand", "rush"), ("edition", "on"), ("ends", "2026-11-24T18:00")],
            json!([false, false, true, 10]),
        ),
        (&[], rush, json!([false, false, true, 1])),
        (&[], &[("demand", "draw"), ("draws", "2026-11-24T18:00")], json!([false, true, true, 1])),
    ];
    for (start, answer, expected) in cases {
        let typed = [&[("item_units0", "60"), ("ships", "no")][..], start, answer].concat();
        let summary = submit(&mut mira, NEW_DROP, &[&typed[..], &[("intent", "summary")]].concat()).await.text;
        assert_eq!(expected[0], summary.contains("Waiting room"), "{typed:?}");
        let drop = created_drop(&shop, &submit(&mut mira, NEW_DROP, &typed).await).await;
        let [has_room, has_draw] = ["waiting_room", "draw"].map(|name| drop[name].is_object());
        assert_eq!(json!([has_room, has_draw, drop["protected"], drop["per_customer_limit"]]), expected, "{typed:?}");
    }
}

#[tokio::test]
async fn a_shop_without_email_sets_the_rest_of_an_answer() {
    let shop = sample_shop().await;
    let mut mira = Browser::with_settings(&shop, Settings { mail: false, ..settings() }).sign_in("mira").await;
    assert!(!mira.get(NEW_DROP).await.text.contains("confirm their email address"));
    let created = submit(&mut mira, NEW_DROP, &[&SIMPLE[..], LATER, &[("demand", "rush")]].concat()).await;
    let drop = created_drop(&shop, &created).await;
    assert_eq!((rules_of(&drop), drop.get("protected")), (json!([true, true]), None));
}

#[tokio::test]
async fn the_limit_of_an_open_drop_and_of_its_early_access_applies_per_card() {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let early: Fields = &[("access", "early"), ("code", "LANTERN")];
    let typed = [&SIMPLE[..], LATER, early].concat();
    let main = created_drop(&shop, &submit(&mut mira, NEW_DROP, &typed).await).await;
    let early = shop.get("mira", &format!("/v1/drops/{}", main["early_drop_id"].as_str().unwrap())).await;
    for drop in [&main, &early] {
        assert_eq!((&drop["checks"], drop.get("protected")), (&json!({"mailbox": false, "card": true}), None));
    }
    let page = Browser::new(&shop).get(&format!("/drops/{}", main["id"].as_str().unwrap())).await.text;
    assert!(page.contains("The limit applies per account and per payment card."), "{page}");
}

#[tokio::test]
async fn early_access_has_shares_but_no_room_and_a_duplicate_keeps_the_choice() {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let typed = [&SIMPLE[..], LATER, &[("access", "early"), ("demand", "rush"), ("code", "LANTERN")]].concat();
    let main = created_drop(&shop, &submit(&mut mira, NEW_DROP, &typed).await).await;
    let early = shop.get("mira", &format!("/v1/drops/{}", main["early_drop_id"].as_str().unwrap())).await;
    assert_eq!([rules_of(&main), rules_of(&early)], [json!([true, true]), json!([false, true])]);

    add_drop(&shop, "room", "Vase", json!({"starts_at": "2026-11-23T13:30:00Z", "waiting_room": true})).await;
    let planned = main["id"].as_str().unwrap();
    for (id, expected) in [(planned, "rush"), ("drp_room", "room-open"), ("drp_soon", "steady")] {
        assert_eq!(value_of(&mira.get(&format!("{PLANNER}?from={id}")).await, PLANNER, "demand"), expected);
    }
}

#[tokio::test]
async fn the_choice_is_edited_until_the_opening_and_shares_also_while_selling() {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    for (id, typed, expected) in [
        ("drp_soon", ("demand", "rush"), json!([true, true])),
        ("drp_soon", ("demand", "steady"), json!([false, true])),
        ("drp_live", ("venue", "on"), json!([false, false])),
        ("drp_live", ("hold", "15"), json!([false, false])),
        ("drp_live", ("venue", ""), json!([false, true])),
    ] {
        let saved = submit(&mut mira, &format!("/studio/drops/{id}/edit"), &[typed]).await;
        assert_eq!(saved.status, StatusCode::SEE_OTHER, "{}", saved.text);
        assert_eq!(rules_of(&shop.get("", &format!("/v1/drops/{id}")).await), expected, "{typed:?}");
    }
}

#[tokio::test]
async fn an_edit_keeps_the_entrants_or_says_why_it_cannot() {
    let shop = shop_with_entrants().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    for typed in [("demand", "steady"), ("demand", "rush")] {
        let refused = submit(&mut mira, EDITOR, &[typed, ("item_price1", "55")]).await;
        assert!(refused.text.contains("people have joined the waiting room"), "{typed:?}: {}", refused.text);
        assert_eq!([typed.0, "item_price1"].map(|name| value_of(&refused, EDITOR, name)), [typed.1, "55"]);
    }
    let typed = [("item_price1", "55"), ("item_units2", "4"), ("starts", "2026-11-23T13:40")];
    let saved = add_size_in_front(&mut mira, &typed).await;
    assert_eq!(saved.status, StatusCode::SEE_OTHER, "{}", saved.text);
    let drop = shop.get("", "/v1/drops/drp_room").await;
    assert_eq!((skus_of(&drop), &drop["waiting_room"]["entrants"]), (vec!["S", "M", "XS"], &json!(2)));

    // Opening now serves them.
    submit(&mut mira, EDITOR, &[("start", "now")]).await;
    shop.advance(1_000);
    let inbox = Browser::signed_in(&shop, "ada").await.get("/inbox").await.text;
    assert!(inbox.contains("your turn: <b dir=\"auto\">Heron Tee") && !inbox.contains("won the draw"), "{inbox}");
}

#[tokio::test]
async fn the_creator_sees_who_waits_for_each_item_and_adds_stock() {
    let shop = shop_with_entrants().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let page = mira.get(PAGE).await.text;
    let [short, enough] = ["2 waiting · 1 available", "1 waiting · 1 available"].map(|words| page.find(words));
    assert!(short.is_some() && short < enough && page.contains("In the waiting room"), "{page}");
    assert!(mira.get(&format!("{PAGE}/items")).await.text.contains("2 waiting"));
    let added = submit(&mut mira, &format!("{PAGE}/items"), &[("row_units1", "5")]).await;
    assert_eq!(added.status, StatusCode::SEE_OTHER, "{}", added.text);
    assert!(mira.get(PAGE).await.text.contains("2 waiting · 5 available"));
}

#[tokio::test]
async fn a_variant_can_be_added_after_all_entrants_have_left() {
    let shop = shop_with_entrants().await;
    for buyer in ["ada", "ben"] {
        shop.call(buyer, "DELETE /v1/drops/drp_room/entry", Value::Null).await;
    }
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let saved = add_size_in_front(&mut mira, &[]).await;
    assert_eq!(saved.status, StatusCode::SEE_OTHER, "{}", saved.text);
    assert_eq!(skus_of(&shop.get("", "/v1/drops/drp_room").await), ["S", "M", "XS"]);
}
