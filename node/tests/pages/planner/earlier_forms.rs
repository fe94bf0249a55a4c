//! Links, open forms and saved drafts of earlier releases.

use livedrop_test_shop::euros;
use serde_json::json;

use super::super::browser::Browser;
use super::super::sample_shop::sample_shop;
use super::{NEW_DROP, PLANNER, created_drop, fill, stock_of, submit, value_of};

#[tokio::test]
async fn links_and_forms_of_the_released_planner_still_work() {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let link = "/studio/drops/new?step=3&product=prd_live&sizes=S+40%2C+M+60&ships_to=CH+9%2C+other+24.90";
    assert_eq!(value_of(&mira.get(link).await, PLANNER, "demand"), "steady");
    let from_link = submit(&mut mira, link, &[]).await;
    let token = mira.get(NEW_DROP).await.hidden(PLANNER, "form_token");
    let old = [("product", "prd_live"), ("sizes", "S 40, M 60"), ("ships_to", "CH 9, other 24.90"), ("start", "now")];
    let from_form = mira.post(PLANNER, &[&old[..], &[("form_token", &token)]].concat()).await;
    for response in [from_link, from_form] {
        let drop = created_drop(&shop, &response).await;
        assert_eq!(stock_of(&drop), json!([["S", 40], ["M", 60]]));
        assert_eq!(drop["ships_to"][1], json!({"country": "ZZ", "postage": euros(2_490)}));
    }
}

#[tokio::test]
async fn a_saved_draft_keeps_what_the_form_no_longer_asks_for() {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let token = mira.get(NEW_DROP).await.hidden(PLANNER, "form_token");
    let product = [("form_token", token.as_str()), ("intent", "resume"), ("product", "prd_live"), ("price", "45")];
    let sizes = [("other_sizes", ""), ("has_sizes", "on"), ("size0", "S"), ("units0", "5"), ("early0", "2")];
    let more_sizes = [("size1", "M"), ("units1", "8"), ("size2", "L"), ("units2", "")];
    let sale = [("ships", "no"), ("limit", "1"), ("start", "later"), ("starts", "2026-11-24T18:00")];
    let rules = [("mode", "room"), ("protection", "open"), ("hold", "15"), ("offer", "2"), ("venue", "on")];
    let access = [("access", "early"), ("since", "2026-11-01"), ("seller", "No VAT ID")];
    let page = mira.post(PLANNER, &[&product[..], &sizes, &more_sizes, &sale, &rules, &access].concat()).await;
    assert!(page.text.contains("Keep it as it is") && !page.text.contains("Time to pay"), "{}", page.text);

    let drop = created_drop(&shop, &fill(&mut mira, &page, PLANNER, &[]).await).await;
    let names = ["hold_seconds", "offer_seconds", "share_per_source", "seller", "protected", "per_customer_limit"];
    assert_eq!(json!(names.map(|name| &drop[name])), json!([900, 7_200, false, "No VAT ID", null, 1]));
    assert!(drop["waiting_room"].is_object() && drop["product"]["price"] == euros(4_500), "{drop}");
    let early = shop.get("mira", &format!("/v1/drops/{}", drop["early_drop_id"].as_str().unwrap())).await;
    assert_eq!([stock_of(&drop), stock_of(&early)], [json!([["S", 3], ["M", 8]]), json!([["S", 2]])]);
    assert!(early["access"]["followers_since"].is_string());
}
