//! The parts of the form that exist only once the seller asks for them.

use http::StatusCode;
use serde_json::json;

use super::super::browser::{Browser, PageResponse};
use super::super::sample_shop::sample_shop;
use super::{NEW_DROP, PLANNER, SIMPLE, created_drop, fill, submit, value_of};

const PLANNED: &str = "/studio/drops/drp_soon/edit";
const MARKET: [(&str, &str); 4] =
    [("place", "Market"), ("slot_day0", "2026-11-28"), ("slot_from0", "09:00"), ("slot_until0", "12:00")];

fn has_field(page: &PageResponse, name: &str) -> bool {
    page.text.contains(&format!(" name=\"{name}\""))
}

#[tokio::test]
async fn each_button_adds_its_fields_and_keeps_the_rest() {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let mut page = submit(&mut mira, NEW_DROP, &[&SIMPLE[..], &[("intent", "resume")]].concat()).await;
    for (intent, field) in [("columns", "item_limit0"), ("pickup-add", "slot_day0"), ("access-add", "code")] {
        assert!(!has_field(&page, field) && page.text.contains(&format!("value=\"{intent}\"")), "{}", page.text);
        page = fill(&mut mira, &page, PLANNER, &[("intent", intent)]).await;
        assert!(page.status == StatusCode::OK && has_field(&page, field), "{field} in {}", page.text);
    }
    assert!(has_field(&page, "item_shipping0") && has_field(&page, "cover_row"), "empty columns stay");
    assert_eq!(shop.count("POST /v1/drops"), 0);

    let rest = [("item_limit0", "1"), ("limit", "2"), ("code", "LANTERN"), ("starts", "2026-11-24T18:00")];
    let drop = created_drop(&shop, &fill(&mut mira, &page, PLANNER, &[&MARKET[..], &rest].concat()).await).await;
    assert_eq!(json!([drop["pickup"]["place"], drop["item_details"][0]["product_limit"]]), json!(["Market", 1]));
    let id = drop["id"].as_str().expect("it has an id");
    let copy = mira.get(&format!("{PLANNER}?from={id}")).await;
    let copied = ["item_limit0", "place", "access"].map(|name| value_of(&copy, PLANNER, name));
    assert_eq!(copied, ["1", "Market", "early"]);
}

#[tokio::test]
async fn a_removed_pickup_comes_back_as_it_was_typed_until_that_is_saved() {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let page = submit(&mut mira, PLANNED, &[("intent", "pickup-add")]).await;
    let page = fill(&mut mira, &page, PLANNED, &[&MARKET[..], &[("intent", "pickup-remove")]].concat()).await;
    let page = fill(&mut mira, &page, PLANNED, &[("intent", "pickup-add")]).await;
    fill(&mut mira, &page, PLANNED, &[]).await;
    assert_eq!(shop.get("", "/v1/drops/drp_soon").await["pickup"]["place"], "Market");

    let page = submit(&mut mira, PLANNED, &[("intent", "pickup-remove")]).await;
    assert_eq!(shop.count_requests("PATCH"), 1, "the button saves nothing");
    fill(&mut mira, &page, PLANNED, &[]).await;
    assert_eq!(shop.get("", "/v1/drops/drp_soon").await.get("pickup"), None);
}

#[tokio::test]
async fn the_currency_of_new_products_is_changed_on_request() {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let page = submit(&mut mira, "/studio/drops/new?items=on", &[("intent", "currency")]).await;
    assert!(page.text.contains("<option>CHF</option>"), "{}", page.text);
    let page = fill(&mut mira, &page, PLANNER, &[("currency", "CHF"), ("intent", "piece")]).await;
    assert!(!page.text.contains("<option>EUR</option>"), "{}", page.text);
    let mug = [("item_name0", "Mug"), ("item_price0", "48"), ("ships", "no")];
    let drop = created_drop(&shop, &fill(&mut mira, &page, PLANNER, &mug).await).await;
    assert_eq!(drop["product"]["price"], json!({"amount": 4_800, "currency": "CHF"}));
}
