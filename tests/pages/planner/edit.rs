//! Editing drops that are planned or sell.

use http::StatusCode;
use serde_json::{Value, json};

use super::super::browser::Browser;
use super::super::sample_shop::{add_drop, sample_shop};
use super::{assert_error, fields_of, fill, submit, value_of};

const PLANNED: &str = "/studio/drops/drp_soon/edit";
const LIVE: &str = "/studio/drops/drp_live/edit";

#[tokio::test]
async fn only_what_was_changed_is_sent_and_only_once() {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let (page, saved) = (mira.get(PLANNED).await, "/studio/drops/drp_soon?saved=1");
    assert_eq!(fill(&mut mira, &page, PLANNED, &[]).await.location(), saved);
    assert_eq!(shop.count_requests("PATCH"), 0, "nothing has changed");
    let typed = [("item_units0", "40"), ("ships", "yes"), ("country0", "Germany"), ("postage0", "4.90"), ("tax", "7")];
    for _ in 0..2 {
        assert_eq!(fill(&mut mira, &page, PLANNED, &typed).await.location(), saved);
    }
    let sent = r#"PATCH /v1/drops/drp_soon {"items":[{"sku":"default","stock":40,"price":{"amount":4900,"currency":"EUR"}}],"this_drop_only":false,"ships_to":[{"country":"DE","postage":{"amount":490,"currency":"EUR"}}],"tax_percent":"7"}"#;
    assert_eq!((shop.count_requests(sent), shop.count_requests("PATCH")), (1, 1), "{:?}", shop.requests());

    let refused = submit(&mut mira, PLANNED, &[("item_units0", "100"), ("country0", "Atlantis")]).await;
    assert_error(&refused, "country0", "Choose a country");
    assert_eq!((value_of(&refused, PLANNED, "item_units0"), shop.count_requests("PATCH")), ("100".to_owned(), 1));
}

#[tokio::test]
async fn an_outdated_form_is_refused_once_and_keeps_its_input() {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let page = mira.get(PLANNED).await;
    shop.call("mira", "PATCH /v1/drops/drp_soon", json!({"hold_seconds": 120})).await;
    let refused = fill(&mut mira, &page, PLANNED, &[("limit", "3")]).await;
    assert!(refused.text.contains("changed while you were editing"), "{}", refused.text);
    assert_eq!(shop.get("", "/v1/drops/drp_soon").await["per_customer_limit"], 1);
    assert_eq!(fill(&mut mira, &refused, PLANNED, &[]).await.status, StatusCode::SEE_OTHER);
    assert_eq!(shop.get("", "/v1/drops/drp_soon").await["per_customer_limit"], 3);

    let page = mira.get(PLANNED).await;
    shop.advance_to("2026-11-23T13:30:00Z");
    let late = fill(&mut mira, &page, PLANNED, &[("item_units0", "7")]).await;
    assert!(
        late.status == StatusCode::UNPROCESSABLE_ENTITY && late.text.contains("has opened in the"),
        "{}",
        late.text
    );
}

#[tokio::test]
async fn an_edit_keeps_what_the_form_cannot_express_until_the_answer_is_changed() {
    let shop = sample_shop().await;
    let items = json!([{"sku": "S", "stock": 4}, {"sku": "M", "stock": 6}]);
    let options = json!({
        "items": items,
        "hold_seconds": 90,
        "offer_seconds": 700,
        "share_per_source": false,
        "seller": "No VAT ID",
        "verified_email": true,
        "followers_since": "2026-11-01T10:00:00Z",
    });
    shop.call("mira", "PATCH /v1/drops/drp_soon", options).await;
    let before = shop.get("", "/v1/drops/drp_soon").await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let saved = submit(&mut mira, PLANNED, &[("item_units0", "40"), ("title", "Clocks")]).await;
    assert_eq!(saved.status, StatusCode::SEE_OTHER, "{}", saved.text);
    let after = shop.get("", "/v1/drops/drp_soon").await;
    let rules = ["hold_seconds", "offer_seconds", "share_per_source", "per_customer_limit", "cart"];
    for name in rules.into_iter().chain(["seller", "verified_email", "checks", "access"]) {
        assert_eq!(after[name], before[name], "{name}");
    }
    for (answer, expected) in [("rush", json!([true, true])), ("steady", json!([null, null]))] {
        assert_eq!(submit(&mut mira, PLANNED, &[("demand", answer)]).await.status, StatusCode::SEE_OTHER);
        let drop = shop.get("", "/v1/drops/drp_soon").await;
        assert_eq!(json!([drop["protected"], drop["verified_email"]]), expected);
        assert_eq!(value_of(&mira.get(PLANNED).await, PLANNED, "demand"), answer);
    }
}

#[tokio::test]
async fn a_rescheduled_drop_keeps_its_time_zone() {
    let shop = sample_shop().await;
    add_drop(&shop, "june", "Sundial", json!({"starts_at": "2027-06-15T18:00[Europe/Berlin]", "ends_at": null})).await;
    let (mut mira, url) = (Browser::signed_in(&shop, "mira").await, "/studio/drops/drp_june/edit");
    assert_eq!(value_of(&mira.get(url).await, url, "starts"), "2027-06-15T18:00");
    assert_error(&submit(&mut mira, url, &[("starts", "")]).await, "starts", "Enter a date and time");
    submit(&mut mira, url, &[("starts", "2027-12-15T18:00")]).await;
    let sent = r#"PATCH /v1/drops/drp_june {"starts_at":"2027-12-15T17:00:00Z[Europe/Berlin]"}"#;
    assert_eq!((shop.count_requests(sent), shop.count_requests("PATCH")), (1, 1));
    submit(&mut mira, url, &[("start", "now")]).await;
    shop.advance(1_000);
    assert_eq!(shop.get("", "/v1/drops/drp_june").await["status"], "live");
}

#[tokio::test]
async fn a_drop_that_sells_offers_only_its_rules() {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    assert!(fields_of(&mira.get(LIVE).await, LIVE).iter().all(|(name, _)| name != "item_units0" && name != "ships"));
    let lowered = submit(&mut mira, LIVE, &[("limit", "0"), ("hold", "20")]).await;
    assert_error(&lowered, "limit", "while the drop sells");
    assert_eq!(value_of(&lowered, LIVE, "hold"), "20");
    assert_error(&submit(&mut mira, LIVE, &[("ends", "")]).await, "ends", "not removed");
    let saved = submit(&mut mira, LIVE, &[("limit", "4"), ("hold", "15"), ("ends", "2026-11-23T18:00")]).await;
    assert_eq!(saved.location(), "/studio/drops/drp_live?saved=1", "{}", saved.text);
    let sent =
        r#"PATCH /v1/drops/drp_live {"ends_at":"2026-11-23T18:00:00Z[UTC]","per_customer_limit":4,"hold_seconds":900}"#;
    assert_eq!(shop.count_requests(sent), 1, "{:?}", shop.requests());
    assert_eq!(mira.get("/studio/drops/drp_off/edit").await.location(), "/studio/drops/drp_off");
}

/// Entries are open for a day, and winners have another to pay.
fn draw_terms() -> Value {
    json!({
        "starts_at": "2026-11-24T08:00:00Z", "mode": "draw", "draw_at": "2026-11-25T08:00:00Z", "ends_at": null,
        "offer_seconds": 86_400,
    })
}

#[tokio::test]
async fn the_studio_explains_the_times_of_a_draw() {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    assert!(mira.get(super::NEW_DROP).await.text.contains("The draw takes place "));
    add_drop(&shop, "knife", "Knife", draw_terms()).await;
    let page = mira.get("/studio/drops/drp_knife").await.text;
    assert!(page.contains("Time for winners to pay") && page.contains("24 hours"), "{page}");
    let refused = submit(&mut mira, "/studio/drops/drp_knife/edit", &[("starts", "2026-11-26T08:00")]).await.text;
    assert!(refused.contains("The drop must open before entries close"), "{refused}");
}

#[tokio::test]
async fn an_edit_leaves_the_runners_up_of_a_draw_their_turn() {
    const EDITOR: &str = "/studio/drops/drp_knife/edit";
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    add_drop(&shop, "knife", "Knife", draw_terms()).await;
    let counted_from_closing = [("zone", "UTC"), ("ends", "2026-11-26T08:05")];
    assert_error(&submit(&mut mira, EDITOR, &counted_from_closing).await, "ends", "Winners have 24 hours to pay");
    let too_soon = [("ends", "2026-11-25T20:00")];
    assert_error(&submit(&mut mira, EDITOR, &too_soon).await, "ends", "Winners have 24 hours to pay");
    submit(&mut mira, EDITOR, &[too_soon[0], ("offer", "2")]).await;
    assert_eq!(shop.get("", "/v1/drops/drp_knife").await["offer_seconds"], 7_200);
    assert_error(&submit(&mut mira, EDITOR, &[("offer", "20")]).await, "ends", "Winners have 20 hours to pay");
}

#[tokio::test]
async fn the_closing_of_a_draw_moves_with_its_round_and_keeps_the_entrants() {
    let shop = sample_shop().await;
    let draw = json!({"product_id": "prd_live", "stock": 1, "mode": "draw", "draw_at": "2026-12-05T08:00:00Z"});
    shop.add_drop("mira", "drp_knife", draw).await;
    shop.call("ada", "PUT /v1/drops/drp_knife/entry", json!({"quantity": 1})).await;
    let stored = async || shop.get("", "/v1/drops/drp_knife").await["draw"].clone();
    let announced = stored().await;
    shop.advance_to("2026-11-24T08:00:00Z");

    let mut mira = Browser::signed_in(&shop, "mira").await;
    let url = "/studio/drops/drp_knife/edit";
    assert!(mira.get(url).await.text.contains("The 1 person who has entered stays in and is told."));
    for (typed, reason) in [("2026-11-15T08:00", "is in the past"), ("2026-11-24T08:59", "at least an hour from now")] {
        assert_error(&submit(&mut mira, url, &[("draws", typed)]).await, "draws", reason);
    }
    assert_eq!(stored().await, announced);

    let saved = submit(&mut mira, url, &[("draws", "2026-11-25T08:00")]).await;
    assert_eq!(saved.status, StatusCode::SEE_OTHER, "{}", saved.text);
    assert_eq!(stored().await["draw_at"], "2026-11-25T08:00:00.000Z");
    assert!(stored().await["round"].as_u64() < announced["round"].as_u64());

    shop.draw("drp_knife").await;
    assert_eq!(stored().await["status"], "drawn");
    let proof = serde_json::from_value(shop.get("", "/v1/drops/drp_knife/draw").await).expect("it is a proof");
    assert_eq!(livedrop_proto::proof::check_draw(&proof).expect("it is valid").len(), 1);
}
