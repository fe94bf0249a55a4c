//! The waiting room and shares per source in the planner, the editor and on the drop's page in the studio.

use http::StatusCode;
use livedrop_test_shop::{Options, Shop};
use serde_json::{Value, json};

use super::super::browser::Browser;
use super::super::sample_shop::{add_drop, sample_shop, shop_with_options};
use super::{NEW_DROP, PLANNER, SIMPLE, created_drop, fields_of, fill, submit, value_of};

type Fields = &'static [(&'static str, &'static str)];

const LATER: Fields = &[("start", "later"), ("starts", "2026-11-23T13:30")];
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

#[tokio::test]
async fn a_scheduled_drop_has_a_waiting_room_and_shares_by_default() {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let cases: [(Fields, Fields, Value); 9] = [
        (LATER, &[], json!([true, true])),
        (LATER, &[("limit", "0")], json!([true, true])),
        (LATER, &[("venue", "on")], json!([true, false])),
        (LATER, &[("mode", "first")], json!([false, true])),
        // As the released form sent it.
        (LATER, &[("mode", "")], json!([false, true])),
        (LATER, &[("mode", "draw"), ("draws", "2026-11-24T18:00")], json!([false, true])),
        (LATER, &[("edition", "on"), ("ends", "2026-11-24T18:00")], json!([false, true])),
        (&[], &[], json!([false, true])),
        (&[], &[("limit", "0")], json!([false, null])),
    ];
    for (start, typed, expected) in cases {
        let typed = [&SIMPLE[..], start, typed].concat();
        let summary = submit(&mut mira, NEW_DROP, &[&typed[..], &[("intent", "summary")]].concat()).await.text;
        assert_eq!(expected[0], summary.contains("Waiting room"), "{typed:?}");
        let drop = created_drop(&shop, &submit(&mut mira, NEW_DROP, &typed).await).await;
        assert_eq!(rules_of(&drop), expected, "{typed:?}");
    }
}

#[tokio::test]
async fn the_limit_of_an_open_drop_and_of_its_early_access_applies_per_card() {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let early: Fields = &[("access", "early"), ("early", "2"), ("code", "LANTERN")];
    let typed = [&SIMPLE[..], LATER, early, &[("protection", "open")]].concat();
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
    let typed = [&SIMPLE[..], LATER, &[("access", "early"), ("early", "2"), ("code", "LANTERN")]].concat();
    let main = created_drop(&shop, &submit(&mut mira, NEW_DROP, &typed).await).await;
    let early = shop.get("mira", &format!("/v1/drops/{}", main["early_drop_id"].as_str().unwrap())).await;
    assert_eq!([rules_of(&main), rules_of(&early)], [json!([true, true]), json!([false, true])]);

    add_drop(&shop, "room", "Vase", json!({"starts_at": "2026-11-23T13:30:00Z", "waiting_room": true})).await;
    for (id, expected) in [("drp_room", ["room", "later"]), ("drp_soon", ["first", "now"])] {
        let copy = mira.get(&format!("{PLANNER}?from={id}")).await;
        assert_eq!(["mode", "start"].map(|name| value_of(&copy, PLANNER, name)), expected);
    }
}

#[tokio::test]
async fn neither_is_offered_or_sent_before_state_version_5() {
    let shop = shop_with_options(Options { state_version: 4, ..Options::default() }).await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let page = mira.get(NEW_DROP).await;
    assert_eq!(value_of(&page, PLANNER, "mode"), "first");
    assert!(!page.text.contains("Waiting room") && fields_of(&page, PLANNER).iter().all(|(name, _)| name != "venue"));
    let created = fill(&mut mira, &page, PLANNER, &[&SIMPLE[..], LATER, &[("mode", "room")]].concat()).await;
    assert_eq!(rules_of(&created_drop(&shop, &created).await), json!([false, null]));
}

#[tokio::test]
async fn the_choice_is_edited_until_the_opening_and_shares_also_while_selling() {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    for (id, typed, expected) in [
        ("drp_soon", ("mode", "room"), json!([true, true])),
        ("drp_soon", ("mode", "first"), json!([false, true])),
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
    for typed in [("mode", "first"), ("units0", "0"), ("protection", "protected")] {
        let refused = submit(&mut mira, EDITOR, &[typed, ("price", "55")]).await;
        assert!(refused.text.contains("people have joined the waiting room"), "{typed:?}: {}", refused.text);
        assert_eq!([typed.0, "price"].map(|name| value_of(&refused, EDITOR, name)), [typed.1, "55"]);
    }
    // A new size in the first row.
    let sizes = [("size0", "XS"), ("size1", "S"), ("units1", "3"), ("size2", "M"), ("units2", "4")];
    let typed = [&sizes[..], &[("price", "55"), ("starts", "2026-11-23T13:40")]].concat();
    let saved = submit(&mut mira, EDITOR, &typed).await;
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
    let restock = format!("{PAGE}/restock?sku=M");
    assert!(page.contains(&restock), "{page}");
    let added = submit(&mut mira, &restock, &[("sku", "M"), ("quantity", "4")]).await;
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
    let sizes = [("size0", "XS"), ("size1", "S"), ("units1", "3"), ("size2", "M"), ("units2", "4")];
    let saved = submit(&mut mira, EDITOR, &sizes).await;
    assert_eq!(saved.status, StatusCode::SEE_OTHER, "{}", saved.text);
    assert_eq!(skus_of(&shop.get("", "/v1/drops/drp_room").await), ["S", "M", "XS"]);
}
