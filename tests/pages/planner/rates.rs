//! Tax classes, free shipping, and correcting the rates of a drop that sells.

use http::StatusCode;
use livedrop_in_process_shop::Shop;
use serde_json::json;

use super::super::browser::Browser;
use super::super::sample_shop::{change_status, sample_shop};
use super::{NEW_DROP, PLANNER, SIMPLE, assert_error, created_drop, submit, value_of};

const EDITOR: &str = "/studio/drops/drp_honey/edit";
const AT_HOME: [(&str, &str); 4] = [("item_units0", "9"), ("ships", "yes"), ("country0", "DE"), ("postage0", "39.50")];

fn at_home<'a>(more: &[(&'a str, &'a str)]) -> Vec<(&'a str, &'a str)> {
    [&AT_HOME[..], more].concat()
}

/// The drop `drp_honey`, and its seller.
async fn publish(more: &[(&str, &str)]) -> (Shop, Browser) {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let drop = created_drop(&shop, &submit(&mut mira, NEW_DROP, &at_home(more)).await).await;
    shop.name("drp_honey", &shop.with_ids(drop["id"].as_str().expect("it has an id")));
    (shop, mira)
}

async fn save(mira: &mut Browser, typed: &[(&str, &str)]) {
    let saved = submit(mira, EDITOR, typed).await;
    assert_eq!(saved.status, StatusCode::SEE_OTHER, "{}", saved.text);
}

#[tokio::test]
async fn further_rates_appear_only_on_request() {
    let (_shop, mut mira) = publish(&[("tax", "19")]).await;
    let optional = ["item_tax0", "free0", "reduced0", "untaxed0", "reduced_tax"];
    for (intent, expected) in [("columns", 0), ("free-shipping", 1), ("more-tax", 4)] {
        let page = submit(&mut mira, NEW_DROP, &[("intent", intent)]).await;
        let shown = optional.iter().filter(|name| page.text.contains(&format!(" name=\"{name}\"")));
        assert_eq!(shown.count(), expected, "{intent}");
    }
}

#[tokio::test]
async fn a_missing_tax_rate_is_asked_for() {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    for (typed, field, reason) in [
        (at_home(&[("tax", "19"), ("tax0", "19"), ("country1", "CH"), ("postage1", "9")]), "tax1", "for this place"),
        (at_home(&[("tax0", "19"), ("item_shipping0", "None")]), "tax", "need no shipping"),
        (at_home(&[("tax0", "19"), ("item_tax0", "reduced")]), "reduced0", "reduced rate"),
        (at_home(&[("tax", "19"), ("item_tax0", "reduced")]), "reduced_tax", "reduced rate"),
    ] {
        assert_error(&submit(&mut mira, NEW_DROP, &typed).await, field, reason);
    }
}

#[tokio::test]
async fn the_next_drop_starts_with_the_class_and_the_rates() {
    let typed = [("tax", "19"), ("reduced_tax", "7"), ("item_tax0", "reduced"), ("free0", "50"), ("untaxed0", "on")];
    let (_shop, mut mira) = publish(&typed).await;

    let page = mira.get("/drops/drp_honey").await;
    assert!(page.text.contains("free shipping from €50 · includes 7% tax"), "{}", page.text);
    for url in [NEW_DROP, "/studio/drops/new?from=drp_honey"] {
        let form = mira.get(url).await;
        for (name, value) in typed {
            assert_eq!(value_of(&form, PLANNER, name), value, "{name} in {url}");
        }
    }
}

#[tokio::test]
async fn rates_and_items_are_corrected_while_the_drop_sells() {
    let (shop, mut mira) = publish(&[("tax", "91"), ("item_shipping0", "15")]).await;
    assert_error(&submit(&mut mira, EDITOR, &[("tax_class0", "reduced")]).await, "reduced_tax", "reduced rate");

    save(&mut mira, &[("postage0", "3.95"), ("tax", "19"), ("reduced_tax", "7"), ("tax_class0", "reduced")]).await;
    save(&mut mira, &[("own_postage0", "")]).await;

    let drop = shop.get("", "/v1/drops/drp_honey").await;
    let rates = json!([drop["ships_to"][0]["postage"]["amount"], drop["tax_percent"], drop["reduced_tax_percent"]]);
    assert_eq!(rates, json!([395, "19", "7"]));
    let item = &drop["item_details"][0];
    assert_eq!(json!([item["tax_class"], item["postage"]]), json!(["reduced", null]));
    assert_eq!(shop.get("", "/v1/products/prd_live").await["tax_class"], "reduced");
}

#[tokio::test]
async fn a_postal_code_of_another_state_is_refused() {
    let (shop, _) = publish(&[("country1", "United States"), ("postage1", "9")]).await;
    shop.reserve("ada", "ord_jar", "drp_honey", 1).await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    let token = ada.get("/orders/ord_jar").await.hidden("/orders/ord_jar/address", "form_token");

    let mut typed = vec![("form_token", token.as_str()), ("name", "Ada"), ("line1", "1 Elm Street"), ("country", "US")];
    typed.extend([("city", "Phoenix"), ("region", "NV"), ("postal_code", "85004")]);
    assert_error(&ada.post("/orders/ord_jar/address", &typed).await, "region", "is in Arizona");
}

#[tokio::test]
async fn a_correction_reaches_the_defaults_unless_that_is_unticked() {
    let (_shop, mut mira) = publish(&[("tax0", "91")]).await;
    save(&mut mira, &[("postage0", "3.95"), ("tax0", "19")]).await;
    save(&mut mira, &[("postage0", "0"), ("corrects_defaults", "off")]).await;
    save(&mut mira, &[("postage0", "1")]).await;

    let next = mira.get(NEW_DROP).await;
    assert_eq!(["postage0", "tax0"].map(|name| value_of(&next, PLANNER, name)), ["3.95", "19"]);
}

#[tokio::test]
async fn a_seller_who_taxes_parcels_is_asked_about_a_download() {
    let (_shop, mut mira) = publish(&[("tax0", "19")]).await;
    assert_error(&submit(&mut mira, NEW_DROP, &SIMPLE).await, "tax", "need no shipping");
}

#[tokio::test]
async fn a_class_is_corrected_after_the_end_and_in_the_next_drops_but_the_defaults_stay() {
    let (shop, mut mira) = publish(&[("tax", "19"), ("reduced_tax", "7")]).await;
    change_status(&shop, "drp_honey", "end").await;
    let mut terms = json!({"product_id": "prd_live", "stock": 3, "title": "One rate", "tax_percent": "19"});
    shop.add_drop("mira", "drp_single", terms.clone()).await;
    terms["reduced_tax_percent"] = json!("7");
    shop.add_drop("mira", "drp_next", terms).await;

    let typed = [("tax_class0", "reduced"), ("postage0", "1")];
    let refused = submit(&mut mira, EDITOR, &typed).await;
    assert!(refused.text.contains("Nothing was saved: “One rate”"), "{}", refused.text);
    assert_ne!(shop.get("", "/v1/drops/drp_honey").await["item_details"][0]["tax_class"], "reduced");

    shop.call("mira", "PATCH /v1/drops/drp_single", json!({"reduced_tax_percent": "7"})).await;
    assert_eq!(submit(&mut mira, EDITOR, &typed).await.status, StatusCode::SEE_OTHER);
    for id in ["drp_honey", "drp_next", "drp_single"] {
        assert_eq!(shop.get("", &format!("/v1/drops/{id}")).await["item_details"][0]["tax_class"], "reduced", "{id}");
    }
    assert_eq!(value_of(&mira.get(NEW_DROP).await, PLANNER, "postage0"), "39.50");
}
