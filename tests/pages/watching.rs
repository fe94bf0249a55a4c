//! The page on which a creator watches a drop, its forms, and the alerts about it.

use http::{StatusCode, header};
use livedrop_in_process_shop::{Fault, Shop};
use serde_json::{Value, json};

use super::browser::Browser;
use super::overview::{assert_has, buy_with_shipping, shipping_terms, wait_days};
use super::sample_shop::{add_drop, change_status, sample_shop, shop_with_terms};

const PAGE: &str = "/studio/drops/drp_live";

/// The label of the one dark button in the heading.
async fn primary_action(browser: &mut Browser, drop: &str) -> String {
    let page = browser.get(&format!("/studio/drops/{drop}")).await.text;
    let (_, heading) = page.split_once("id=\"heading\"").expect("the page has a heading");
    let (_, after_menu) = heading.split_once("</details>").expect("it has a menu");
    let (label, _) = after_menu.split_once("</").expect("a button follows");
    label.rsplit('>').next().unwrap_or_default().to_owned()
}

/// The types of the creator's alerts about a drop, oldest first.
async fn alerts(shop: &Shop, drop: &str) -> Vec<String> {
    let inbox = shop.get("mira", "/v1/me/notifications?limit=100").await;
    let about_drop =
        inbox["items"].as_array().into_iter().flatten().filter(|item| item["drop_id"] == shop.with_ids(drop));
    about_drop.rev().filter_map(|item| item["type"].as_str().map(str::to_owned)).collect()
}

#[tokio::test]
async fn each_state_has_its_own_primary_action() {
    let shop = sample_shop().await;
    let mut terms = shipping_terms();
    terms["stock"] = json!(1);
    add_drop(&shop, "parcel", "Vase", terms).await;
    buy_with_shipping(&shop, "ada", "ord_1", "drp_parcel").await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    for (drop, action) in [
        ("drp_soon", "Share"),
        ("drp_live", "Share"),
        ("drp_paused", "Resume"),
        ("drp_gone", "Items and prices"),
        ("drp_parcel", "Ship orders"),
        ("drp_over", "Run again"),
        ("drp_off", "Run again"),
    ] {
        assert_eq!(primary_action(&mut mira, drop).await, action, "{drop}");
    }
    assert_eq!(mira.submit_form(PAGE, &format!("{PAGE}/pause"), &[]).await.location(), PAGE);
    assert_eq!(primary_action(&mut mira, "drp_live").await, "Resume");
    assert_has(&mira.get(PAGE).await.text, &["/studio/drops/new?from=drp_live", "/studio/drops/drp_live/edit"]);
}

#[tokio::test]
async fn resuming_after_a_restore_is_confirmed_first() {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let resume = format!("{PAGE}/resume");
    shop.backend().recover();

    let mut ops = Browser::signed_in(&shop, "ops").await;
    assert_has(&ops.get("/ops/takedowns/drp_live").await.text, &["Resume with the stock as it is?"]);

    assert_has(&mira.get(PAGE).await.text, &[&format!("href=\"{resume}\"")]);
    assert_has(&mira.get(&resume).await.text, &["Resume with the stock as it is?", "which units were sold since"]);
    assert_eq!(shop.get("", "/v1/drops/drp_live").await["status"], "paused");

    assert_eq!(mira.submit_form(&resume, &resume, &[]).await.location(), PAGE);
    assert_eq!(shop.get("", "/v1/drops/drp_live").await["status"], "live");
    assert_eq!(mira.get(&resume).await.location(), PAGE);
}

#[tokio::test]
async fn ending_and_cancelling_say_what_will_happen_and_for_how_much() {
    let shop = shop_with_terms(shipping_terms()).await;
    for order in ["ord_1", "ord_2"] {
        buy_with_shipping(&shop, "ada", order, "drp_live").await;
    }
    shop.call("mira", "POST /v1/orders/ord_2/refunds", json!({"amount": 1_000})).await;
    shop.finish_payments().await;
    shop.call("mira", "POST /v1/orders/ord_1/shipments", json!({"carrier": "DHL"})).await;
    shop.reserve("ben", "ord_3", "drp_live", 3).await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let (end, cancel) = (format!("{PAGE}/end"), format!("{PAGE}/cancel"));
    assert_has(&mira.get(&end).await.text, &["32 units stay unsold", "3 reserved units can still be paid for"]);
    let confirmation = mira.get(&cancel).await;
    assert_has(
        &confirmation.text,
        &["2 orders are refunded in full: €97.80", "1 order that you have already shipped", "refund €97.80</button>"],
    );
    assert_eq!(shop.get("", "/v1/drops/drp_live").await["status"], "live");

    let form = confirmation.form(&cancel);
    let form: Vec<(&str, &str)> = form.iter().map(|(name, value)| (name.as_str(), value.as_str())).collect();
    for _ in 0..2 {
        assert_eq!(mira.post(&cancel, &form).await.location(), PAGE);
    }
    shop.advance(1);
    shop.finish_payments().await;
    let stats = shop.get("mira", "/v1/drops/drp_live/stats").await;
    assert_eq!(stats["refunded"][0]["amount"], 9_780 + 1_000);
    assert_eq!(mira.get(&cancel).await.location(), PAGE);
}

#[tokio::test]
async fn refused_forms_keep_their_input_and_have_the_error_at_its_field() {
    let mut terms = shipping_terms();
    terms["ships_by"] = json!("2026-12-14");
    let shop = shop_with_terms(terms).await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    for (form, typed, field, error) in [
        ("delay", [("reason", "20 are broken"), ("ships_by", "later")], "ships_by", "`later` is not a day"),
        ("delay", [("reason", "20 are broken"), ("ships_by", "2026-12-01")], "ships_by", ""),
    ] {
        let url = format!("{PAGE}/{form}");
        let refused = mira.submit_form(&url, &url, &typed).await;
        assert_eq!(refused.status, StatusCode::UNPROCESSABLE_ENTITY, "{typed:?}");
        let kept = format!(">{}<", typed[0].1);
        assert_has(&refused.text, &[&format!("id=\"field-{field}-error\">{error}"), &kept]);
    }
    let url = format!("{PAGE}/delay");
    let last_year = [("ships_by", "2025-12-24"), ("reason", "The glass arrived broken.")];
    assert_has(&mira.submit_form(&url, &url, &last_year).await.text, &["This date is in the past."]);
    let typed = [("ships_by", "2026-12-24"), ("reason", "The glass arrived broken.")];
    assert_eq!(mira.submit_form(&url, &url, &typed).await.location(), format!("{PAGE}?saved=1"));
    assert_has(&mira.get(&format!("{PAGE}?saved=1")).await.text, &["Changes saved", "24 December"]);
}

#[tokio::test]
async fn a_drop_is_shared_by_link_qr_code_and_embed_code() {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let link = "data-copy=\"https://shop.example/@mira/ceramic-moon-lamp\"";
    assert_has(&mira.get(PAGE).await.text, &[link]);
    assert_has(&mira.get(&format!("{PAGE}/share")).await.text, &[link, "data-drop=\"drp_live\"", "qr.png\" download"]);
    for (file, media_type) in [("qr.svg", "image/svg+xml"), ("qr.png", "image/png")] {
        assert_eq!(mira.get(&format!("{PAGE}/{file}")).await.header(header::CONTENT_TYPE), media_type);
    }
    shop.add_account("olga", "creator").await;
    let mut olga = Browser::signed_in(&shop, "olga").await;
    for page in ["share", "qr.svg", "qr.png", "items", "restock", "delay", "end", "cancel", "unchecked"] {
        assert_eq!(olga.get(&format!("{PAGE}/{page}")).await.status, StatusCode::NOT_FOUND, "{page}");
    }
}

#[tokio::test]
async fn orders_whose_card_could_not_be_checked_are_pointed_out() {
    let shop = shop_with_terms(json!({"protected": true})).await;
    shop.buy("ada", "ord_1", "drp_live", 1).await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    assert!(!mira.get(PAGE).await.text.contains("could not be checked"));
    shop.inject(Fault::Replace(r#""status":"confirmed""#, r#""card_unchecked":true,"status":"confirmed""#));
    assert_has(&mira.get(PAGE).await.text, &["1 recent order was paid with a card that could not be checked"]);
    assert_has(&mira.get(&format!("{PAGE}/unchecked")).await.text, &["/studio/orders/ord_1", "Found: 1."]);
}

#[tokio::test]
async fn long_names_are_shown_in_full() {
    let shop = sample_shop().await;
    let sku = |number: u32| format!("{number:064}");
    let items: Vec<Value> = (0..100).map(|number| json!({"sku": sku(number), "stock": 1_000_000})).collect();
    let terms = json!({"stock": null, "items": items, "per_customer_limit": 0, "ends_at": null});
    add_drop(&shop, "big", &"Ü".repeat(200), terms).await;
    for minute in 0..12 {
        let order = json!({"drop_id": "drp_big", "sku": sku(minute), "quantity": 999});
        let order = shop.call("ada", "POST /v1/orders", order).await;
        shop.pay("ada", order["id"].as_str().expect("an id")).await;
        shop.advance(60_000);
    }
    let mut mira = Browser::signed_in(&shop, "mira").await;
    for url in ["/studio", "/studio/drops/drp_big", "/studio/drops/drp_big/items"] {
        let page = mira.get(url).await;
        assert_has(&page.text, &[&"Ü".repeat(200)]);
    }
}

#[tokio::test]
async fn a_creator_is_told_once_of_the_first_sale_and_of_selling_out() {
    let shop = sample_shop().await;
    let _worker = shop.run_mail_worker().await;
    add_drop(&shop, "two", "Vase", json!({"stock": 2, "per_customer_limit": 0})).await;
    // Reserving everything is no sell-out, and a drop that sold before has no first sale.
    shop.reserve("ben", "ord_held", "drp_two", 2).await;
    shop.call("ben", "POST /v1/orders/ord_held/cancel", Value::Null).await;
    shop.buy("ben", "ord_late", "drp_low", 1).await;
    shop.buy("ada", "ord_1", "drp_two", 1).await;
    shop.expect_mail(&["mira@", "First sale: Vase", "/studio/drops/"]).await;
    assert_eq!(alerts(&shop, "drp_two").await, ["seller.first_sale"]);
    shop.buy("ada", "ord_2", "drp_two", 1).await;
    shop.expect_mail(&["Sold out: Vase", "You sold all 2 units."]).await;

    shop.change_stock("mira", "drp_two", "default", 1).await;
    shop.buy("ada", "ord_3", "drp_two", 1).await;
    // Events are handled in order, so this one comes after any further alert about the other drops.
    shop.buy("ada", "ord_4", "drp_live", 1).await;
    shop.expect_mail(&["First sale: Ceramic Moon Lamp"]).await;
    assert_eq!(alerts(&shop, "drp_two").await, ["seller.first_sale", "seller.all_sold"]);
    assert_eq!(alerts(&shop, "drp_low").await, [""; 0]);
    let inbox = Browser::signed_in(&shop, "mira").await.get("/inbox").await.text;
    assert_has(&inbox, &["href=\"/studio/drops/drp_two\"", "Vase</b> has its first sale", "You sold out of"]);
}

#[tokio::test]
async fn a_creator_chooses_which_alerts_come_by_email() {
    let shop = sample_shop().await;
    let _worker = shop.run_mail_worker().await;
    let (mut mira, settings) = (Browser::signed_in(&shop, "mira").await, "/studio/notifications");
    let saved = mira.submit_form(settings, settings, &[("mail", "all_sold"), ("push", "first_sale")]).await;
    assert_eq!(saved.location(), "/studio/notifications?saved=1");
    shop.call("mira", "PUT /v1/me/channels", json!({"mail": [], "push": []})).await;
    assert_eq!(shop.get("mira", "/v1/me/seller/alerts").await, json!({"mail": ["all_sold"], "push": ["first_sale"]}));
    let unknown = json!({"mail": ["receipt"], "push": []});
    assert_eq!(shop.try_call("mira", "PUT /v1/me/seller/alerts", unknown).await.0, 422);

    add_drop(&shop, "one", "Vase", json!({"stock": 1})).await;
    shop.buy("ada", "ord_1", "drp_one", 1).await;
    shop.expect_mail(&["Sold out: Vase"]).await;
    assert!(!json!(shop.send_mails().await).to_string().contains("First sale"));
    assert_eq!(alerts(&shop, "drp_one").await, ["seller.first_sale", "seller.all_sold"]);
}

#[tokio::test]
async fn a_creator_is_reminded_of_shipments_when_they_are_due() {
    let shop = shop_with_terms(shipping_terms()).await;
    for (id, name, ships_by) in
        [("promised", "Vase", "2026-11-29"), ("later", "Bowl", "2026-11-30"), ("sent", "Cup", "2026-11-29")]
    {
        let mut terms = shipping_terms();
        terms["ships_by"] = json!(ships_by);
        add_drop(&shop, id, name, terms).await;
        buy_with_shipping(&shop, "ada", &format!("ord_{id}"), &format!("drp_{id}")).await;
    }
    shop.call("mira", "POST /v1/orders/ord_sent/shipments", json!({"carrier": "DHL"})).await;
    buy_with_shipping(&shop, "ada", "ord_1", "drp_live").await;
    add_drop(&shop, "fresh", "Jug", shipping_terms()).await;
    change_status(&shop, "drp_promised", "end").await;
    wait_days(&shop, 4, &["mira", "ada"]).await;
    buy_with_shipping(&shop, "ada", "ord_fresh", "drp_fresh").await;

    let _worker = shop.run_mail_worker().await;
    shop.expect_mail(&["Time to ship: Vase", "1 order is not marked as shipped yet.", "/studio/shipping?drop="]).await;
    shop.expect_mail(&["Time to ship: Ceramic Moon Lamp"]).await;
    for drop in ["drp_later", "drp_sent", "drp_fresh"] {
        assert_eq!(alerts(&shop, drop).await, [""; 0], "{drop}");
    }
}
