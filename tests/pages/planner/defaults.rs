//! The terms that new drops start from.

use livedrop_in_process_shop::euros;
use serde_json::json;

use super::super::browser::Browser;
use super::super::sample_shop::sample_shop;
use super::{NEW_DROP, PLANNER, assert_error, created_drop, fields_of, fill, submit, value_of};

const DEFAULTS: &str = "/studio/defaults";

#[tokio::test]
async fn the_first_drop_saves_its_terms_and_the_next_one_still_asks_whether_it_is_shipped() {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let answers = [("item_units0", "5"), ("ships", "yes")];
    let terms = [("country0", "European Union"), ("postage0", "9"), ("tax", "19"), ("seller", "No VAT ID")];
    let first = created_drop(&shop, &submit(&mut mira, NEW_DROP, &[&answers[..], &terms].concat()).await).await;

    let page = mira.get(NEW_DROP).await;
    assert!(
        fields_of(&page, PLANNER).iter().all(|(name, _)| !["ships", "save_defaults", "country1"].contains(&&**name))
    );
    let second = created_drop(&shop, &fill(&mut mira, &page, PLANNER, &answers).await).await;
    for name in ["ships_to", "tax_percent", "seller"] {
        assert!(!first[name].is_null() && first[name] == second[name], "{name}");
    }
    let pickup =
        created_drop(&shop, &submit(&mut mira, NEW_DROP, &[("item_units0", "5"), ("ships", "no")]).await).await;
    assert!(pickup["ships_to"].is_null());

    shop.call("mira", "PATCH /v1/products/prd_live", json!({"price": {"amount": 5_000, "currency": "JPY"}})).await;
    let page = mira.get(NEW_DROP).await;
    assert_eq!(["country0", "postage0"].map(|name| value_of(&page, PLANNER, name)), ["European Union", ""]);
}

#[tokio::test]
async fn defaults_are_set_corrected_and_removed() {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let page =
        submit(&mut mira, DEFAULTS, &[("country0", "Schweiz"), ("postage0", "9"), ("intent", "rates-add")]).await;
    let refused = fill(&mut mira, &page, DEFAULTS, &[("tax0", "0"), ("country1", "CH"), ("postage1", "24.90")]).await;
    assert_error(&refused, "country1", "is the same place as");
    let saved = fill(&mut mira, &refused, DEFAULTS, &[("country1", "Rest of world")]).await;
    assert!(mira.get(saved.location()).await.text.contains("Defaults saved."));
    let ships_to = json!([{"country": "CH", "postage": euros(900), "tax_percent": "0"}, {"country": "ZZ", "postage": euros(2_490)}]);
    assert_eq!(shop.get("mira", "/v1/me/drop_defaults").await, json!({"ships_to": ships_to}));

    let cleared = ["country0", "postage0", "tax0", "country1", "postage1"].map(|name| (name, ""));
    submit(&mut mira, DEFAULTS, &cleared).await;
    assert_eq!(shop.get("mira", "/v1/me/drop_defaults").await, json!({"ships_to": []}));
}
