//! The seller's choice of ways to pay.

use livedrop_in_process_shop::{Shop, text_at};
use serde_json::json;

use super::super::browser::Browser;
use super::super::sample_shop::{add_drop, change_status, sample_shop};
use super::{NEW_DROP, PLANNER, SIMPLE, created_drop, fields_of, fill, submit, value_of};

const IN_EUROS: [&str; 5] = ["card", "ideal", "bancontact", "klarna", "paypal"];

async fn offered(shop: &Shop, drop_id: &str) -> Vec<String> {
    let list = shop.get("", &format!("/v1/drops/{drop_id}/payment_methods")).await;
    list["items"].as_array().unwrap().iter().map(|method| text_at(method, "type")).collect()
}

#[tokio::test]
async fn a_new_drop_offers_all_methods_and_still_limits_cards() {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let drop = created_drop(&shop, &submit(&mut mira, NEW_DROP, &SIMPLE).await).await;
    assert_eq!(offered(&shop, &text_at(&drop, "id")).await, IN_EUROS);
    assert_eq!(drop["checks"]["card"], true);
}

#[tokio::test]
async fn a_protected_drop_takes_only_cards_until_the_seller_allows_more() {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let choice = submit(&mut mira, NEW_DROP, &[("demand", "rush"), ("intent", "methods")]).await;
    assert!(choice.text.contains("can then buy more than the limit"), "{}", choice.text);
    let id = text_at(&created_drop(&shop, &fill(&mut mira, &choice, PLANNER, &SIMPLE).await).await, "id");
    assert_eq!(offered(&shop, &id).await, ["card"]);

    let editor = shop.with_names(&format!("/studio/drops/{id}/edit"));
    submit(&mut mira, &editor, &[("despite_limit", "on")]).await;
    assert_eq!(offered(&shop, &id).await, IN_EUROS);
}

#[tokio::test]
async fn a_typed_limit_takes_only_cards_until_the_seller_allows_more() {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    // The automatic limit would be the same.
    let typed = [&SIMPLE[..], &[("limit", "2")]].concat();
    let id = text_at(&created_drop(&shop, &submit(&mut mira, NEW_DROP, &typed).await).await, "id");
    assert_eq!(offered(&shop, &id).await, ["card"]);

    let copy = mira.get(&format!("{PLANNER}?from={id}")).await;
    assert_eq!(value_of(&copy, PLANNER, "limit"), "2");

    let editor = shop.with_names(&format!("/studio/drops/{id}/edit"));
    for (change, expected) in [
        (("limit", "3"), &IN_EUROS[..1]),
        (("despite_limit", "on"), &IN_EUROS[..]),
        (("title", "Lamps"), &IN_EUROS[..]),
        (("limit", "4"), &IN_EUROS[..]),
    ] {
        submit(&mut mira, &editor, &[change]).await;
        assert_eq!(offered(&shop, &id).await, expected, "{change:?}");
    }
}

#[tokio::test]
async fn lowering_the_automatic_limit_leaves_only_cards() {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let typed = [&SIMPLE[..], &[("starts", "2026-11-23T13:30")]].concat();
    let id = text_at(&created_drop(&shop, &submit(&mut mira, NEW_DROP, &typed).await).await, "id");

    submit(&mut mira, &shop.with_names(&format!("/studio/drops/{id}/edit")), &[("limit", "1")]).await;
    assert_eq!(offered(&shop, &id).await, ["card"]);
}

/// Stores `drp_tee` without payment methods, which no request can do, but stored data can have.
fn add_drop_without_a_choice(shop: &Shop) {
    let mut schedule = livedrop_fakes::drop(77);
    schedule.creator_id = shop.with_ids("usr_mira").parse().expect("it is an id");
    schedule.product_id = shop.with_ids("prd_live").parse().expect("it is an id");
    shop.name("drp_tee", &schedule.drop_id.to_string());
    shop.backend().execute(schedule);
}

#[tokio::test]
async fn an_existing_drop_stays_with_cards_until_a_method_is_chosen() {
    let shop = sample_shop().await;
    add_drop_without_a_choice(&shop);
    let mut mira = Browser::signed_in(&shop, "mira").await;
    submit(&mut mira, "/studio/drops/drp_tee/edit", &[("title", "Lamps")]).await;
    assert_eq!(offered(&shop, "drp_tee").await, ["card"]);

    submit(&mut mira, "/studio/drops/drp_tee/edit", &[("method_ideal", "on")]).await;
    assert_eq!(offered(&shop, "drp_tee").await, ["card", "ideal"]);

    let debit = json!({"payment_methods": ["ideal", "sepa_debit"]});
    let (status, problem) = shop.try_call("mira", "PATCH /v1/drops/drp_live", debit).await;
    assert_eq!((status, &problem["errors"][0]["pointer"]), (422, &json!("/payment_methods/1")));
}

#[tokio::test]
async fn a_method_that_is_off_in_the_defaults_is_off_in_new_drops() {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let shown = fields_of(&mira.get("/studio/defaults").await, "/studio/defaults");
    let kept = shown.iter().filter(|(name, _)| name != "method_klarna");
    let kept: Vec<_> = kept.map(|(name, value)| (name.as_str(), value.as_str())).collect();
    mira.post("/studio/defaults", &kept).await;

    let drop = created_drop(&shop, &submit(&mut mira, NEW_DROP, &SIMPLE).await).await;
    assert_eq!(offered(&shop, &text_at(&drop, "id")).await, ["card", "ideal", "bancontact", "paypal"]);
}

#[tokio::test]
async fn a_rerun_offers_all_methods_unless_only_cards_were_chosen() {
    for (has_chosen, expected) in [(false, &IN_EUROS[..]), (true, &IN_EUROS[..1])] {
        let shop = sample_shop().await;
        if has_chosen {
            add_drop(&shop, "tee", "Heron Tee", json!({"payment_methods": ["card"]})).await;
        } else {
            add_drop_without_a_choice(&shop);
        }
        change_status(&shop, "drp_tee", "end").await;
        let mut mira = Browser::signed_in(&shop, "mira").await;

        let page = mira.get("/studio/drops/new?from=drp_tee").await;
        assert_eq!(page.text.contains("Card, iDEAL"), expected.len() > 1, "{}", page.text);
        let rerun = created_drop(&shop, &fill(&mut mira, &page, PLANNER, &[]).await).await;
        assert_eq!(offered(&shop, &text_at(&rerun, "id")).await, expected);
    }
}
