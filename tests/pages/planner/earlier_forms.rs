//! Saved drafts with options that the form no longer asks for.

use livedrop_in_process_shop::euros;
use serde_json::json;

use super::super::browser::Browser;
use super::super::sample_shop::sample_shop;
use super::{NEW_DROP, PLANNER, created_drop, fill, stock_of};

#[tokio::test]
async fn a_saved_draft_keeps_what_the_form_no_longer_asks_for() {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let token = mira.get(NEW_DROP).await.hidden(PLANNER, "form_token");
    let product = [("form_token", token.as_str()), ("intent", "resume"), ("items", "on"), ("currency", "EUR")];
    let small = [("item0", "prd_live"), ("item_variant0", "S"), ("item_units0", "5")];
    let medium = [("item1", "prd_live"), ("item_variant1", "M"), ("item_units1", "8")];
    let prices = [("item_price0", "45"), ("item_price1", "45")];
    let sale = [("ships", "no"), ("limit", "1"), ("start", "later"), ("starts", "2026-11-24T18:00")];
    let rules = [("mode", "room"), ("protection", "open"), ("hold", "15"), ("offer", "2"), ("venue", "on")];
    let access = [("access", "early"), ("since", "2026-11-01"), ("seller", "No VAT ID")];
    let page = mira.post(PLANNER, &[&product[..], &small, &medium, &prices, &sale, &rules, &access].concat()).await;
    assert!(page.text.contains("Keep it as it is") && !page.text.contains("Time to pay"), "{}", page.text);

    let drop = created_drop(&shop, &fill(&mut mira, &page, PLANNER, &[]).await).await;
    let names = ["hold_seconds", "offer_seconds", "share_per_source", "seller", "protected", "per_customer_limit"];
    assert_eq!(json!(names.map(|name| &drop[name])), json!([900, 7_200, false, "No VAT ID", null, 1]));
    assert!(drop["waiting_room"].is_object() && drop["product"]["price"] == euros(4_500), "{drop}");
    let early = shop.get("mira", &format!("/v1/drops/{}", drop["early_drop_id"].as_str().unwrap())).await;
    assert_eq!(stock_of(&early), json!([["S", 5], ["M", 8]]));
    assert!(early["access"]["followers_since"].is_string());
}
