//! A drop's own price, timed editions and the message after payment, from the planner to the buyer.

use livedrop_in_process_shop::euros;
use serde_json::json;

use super::super::browser::Browser;
use super::super::sample_shop::{change_status, sample_shop};
use super::{NEW_DROP, PLANNER, assert_error, created_drop, submit, value_of};

const PLANNED: &str = "/studio/drops/drp_soon/edit";
const LIVE: &str = "/studio/drops/drp_live/edit";

#[tokio::test]
async fn a_corrected_price_reaches_those_who_watch_the_countdown_and_a_duplicate() {
    let shop = sample_shop().await;
    let (mut mira, mut stranger) = (Browser::signed_in(&shop, "mira").await, Browser::new(&shop));
    assert!(stranger.get("/drops/drp_soon").await.text.contains("€49"));
    let mut updates = stranger.connect("/live?drops=drp_soon").await;
    updates.read_until("€49").await;
    assert_error(&submit(&mut mira, PLANNED, &[("item_price0", "")]).await, "item_price0", "Enter a price");
    assert_eq!(
        submit(&mut mira, PLANNED, &[("item_price0", "490")]).await.location(),
        "/studio/drops/drp_soon?saved=1"
    );
    updates.read_until("€490").await;
    assert!(mira.get("/drops/drp_soon").await.text.contains("€490"));

    for (drop, product, note) in [("drp_soon", "prd_soon", "Last time €490"), ("drp_live", "prd_live", "Last time €")]
    {
        shop.call("mira", &format!("PATCH /v1/products/{product}"), json!({"price": euros(5_500)})).await;
        let repeat = mira.get(&format!("{PLANNER}?from={drop}")).await;
        assert_eq!(value_of(&repeat, PLANNER, "item_price0"), "55");
        assert!(repeat.text.contains(note), "{}", repeat.text);
    }
}

#[tokio::test]
async fn a_timed_edition_shows_what_is_sold_and_never_a_quantity() {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let typed = [("edition", "on"), ("ships", "no"), ("limit", "0"), ("ends", "2026-11-30T18:00")];
    assert_error(&submit(&mut mira, NEW_DROP, &typed[..3]).await, "ends", "needs an end date");
    let drop = created_drop(&shop, &submit(&mut mira, NEW_DROP, &typed).await).await;
    assert_eq!((&drop["timed_edition"], drop.get("own_price")), (&json!(true), None));
    let id = drop["id"].as_str().expect("it has an id");
    shop.buy("ada", "ord_print", id, 3).await;
    for (url, words) in [
        (format!("/drops/{id}"), "<strong>3</strong> sold"),
        (format!("/drops/{id}"), "7 days"),
        (format!("/drops/{id}/ledger"), "<strong>3</strong> sold"),
        (format!("/studio/drops/{id}"), "Timed edition"),
        (format!("/studio/drops/{id}/end"), "End"),
        (format!("{PLANNER}?from={id}&intent=more"), "name=\"edition\" value=\"on\" checked"),
        ("/studio/drops".to_owned(), "3 sold"),
        ("/search?q=moon".to_owned(), "Moon"),
    ] {
        let page = mira.get(&url).await.text;
        assert!(page.contains(words), "{words} at {url}: {page}");
        for quantity in ["000,000", "999,99", "1000000000", "/restock"] {
            assert!(!page.contains(quantity), "{quantity} at {url}: {page}");
        }
    }
}

#[tokio::test]
async fn a_planned_drop_becomes_a_timed_edition_and_gets_a_quantity_again() {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    submit(&mut mira, PLANNED, &[("edition", "on")]).await;
    assert_eq!(shop.get("", "/v1/drops/drp_soon").await["timed_edition"], true);
    assert_error(&submit(&mut mira, PLANNED, &[("edition", "")]).await, "item_units0", "Enter the quantity");
    submit(&mut mira, PLANNED, &[("edition", ""), ("item_units0", "30")]).await;
    let drop = shop.get("", "/v1/drops/drp_soon").await;
    assert_eq!((drop.get("timed_edition"), &drop["items"][0]["stock"]), (None, &json!(30)));
}

#[tokio::test]
async fn the_message_is_on_the_page_and_in_the_receipt_of_a_paid_order() {
    let shop = sample_shop().await;
    let (mut mira, mut ada) = (Browser::signed_in(&shop, "mira").await, Browser::signed_in(&shop, "ada").await);
    let _worker = shop.run_mail_worker().await;
    let message = "14 Orchard Lane <b>\nhttps://mira.example/map";
    submit(&mut mira, LIVE, &[("message", message)]).await;
    assert_eq!(value_of(&mira.get(LIVE).await, LIVE, "message"), message);
    shop.reserve("ada", "ord_lamp", "drp_live", 1).await;
    for url in ["/drops/drp_live", "/orders/ord_lamp"] {
        assert!(!ada.get(url).await.text.contains("Orchard"), "{url}");
    }
    shop.pay("ada", "ord_lamp").await;
    let page = ada.get("/orders/ord_lamp").await.text;
    assert!(page.contains("Orchard Lane &#60;b&#62;<br><a href=\"https://mira.example/map\""), "{page}");
    shop.expect_mail(&["The seller has this message", "> 14 Orchard Lane"]).await;

    change_status(&shop, "drp_live", "end").await;
    let saved = submit(&mut mira, LIVE, &[("message", "Mill Road")]).await;
    assert_eq!(saved.location(), "/studio/drops/drp_live?saved=1");
    assert!(ada.get("/orders/ord_lamp").await.text.contains("Mill Road"));
    shop.call("mira", "POST /v1/orders/ord_lamp/refunds", json!({})).await;
    assert!(!ada.get("/orders/ord_lamp").await.text.contains("Mill Road"));
}

#[tokio::test]
async fn a_message_for_one_product_reaches_only_its_buyers() {
    const EDIT: &str = "/studio/drops/drp_yarn/edit";
    let shop = sample_shop().await;
    shop.add_product("mira", "prd_skein", json!({"name": "Skein", "price": euros(2_000)})).await;
    shop.add_product("mira", "prd_pattern", json!({"name": "Pattern", "price": euros(600)})).await;
    let items = json!([{"sku": "skein", "stock": 5}, {"sku": "pattern", "stock": 5, "product_id": "prd_pattern"}]);
    shop.add_drop("mira", "drp_yarn", json!({"product_id": "prd_skein", "items": items, "cart": true})).await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    assert!(mira.get(EDIT).await.text.contains(">Pattern</option>"));
    submit(&mut mira, EDIT, &[("message", "The link"), ("message_product", "prd_pattern")]).await;

    let cart = shop.call("ada", "POST /v1/orders", json!({"drop_id": "drp_yarn", "sku": "skein", "quantity": 1})).await;
    shop.name("ord_yarn", cart["id"].as_str().expect("it has an id"));
    shop.call("ada", "PUT /v1/orders/ord_yarn/lines/pattern", json!({"quantity": 1})).await;
    shop.pay("ada", "ord_yarn").await;
    assert_eq!(shop.get("ada", "/v1/orders/ord_yarn").await["message_after_payment"], "The link");

    shop.call("mira", "POST /v1/orders/ord_yarn/refunds", json!({"lines": [{"sku": "pattern", "units": 1}]})).await;
    assert_eq!(shop.get("ada", "/v1/orders/ord_yarn").await.get("message_after_payment"), None);

    change_status(&shop, "drp_yarn", "end").await;
    submit(&mut mira, EDIT, &[("message_product", "")]).await;
    assert_eq!(shop.get("ada", "/v1/orders/ord_yarn").await["message_after_payment"], "The link");
}
