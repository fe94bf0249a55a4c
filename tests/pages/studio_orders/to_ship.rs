//! Overview, shipping list, slips, label file, API and reminders agree on what to ship.

use std::collections::BTreeSet;

use livedrop_domain::DAY_MS;
use livedrop_domain::books::payments::{
    Dispute, Gateway, GatewayMode, Outcome, Pay, PaymentTerms, Report, ReportDispute, ReportGateway, SettingSource,
};
use livedrop_domain::operating::members::Register;
use livedrop_domain::selling::orders;
use livedrop_in_process_shop::{email, text_at};

use super::super::sample_shop::add_product;
use super::*;

const SLOT: &str = "2026-11-24T09:00:00Z";

fn report_dispute(shop: &Shop, order: &str, from: Option<Dispute>, to: Dispute) {
    let order_id = shop.with_ids(order).parse().expect("an id");
    shop.backend().execute(ReportDispute { order_id, from, to, amount: None, still_lost: None });
}

/// Without `lines`, from the whole order.
async fn withdraw(shop: &Shop, order: &str, lines: Value) {
    let notice = json!({"name": "Kim", "order_id": order, "email": email("ada"), "lines": lines});
    shop.call("ada", "POST /v1/withdrawal_notices", notice).await;
}

async fn refund(shop: &Shop, order: &str, what: Value) {
    shop.advance(10);
    shop.call("mira", &format!("POST /v1/orders/{order}/refunds"), what).await;
}

/// Pays as the worker does in a shop that uses Stripe.
fn pay_with_real_money(shop: &Shop, order: &str) {
    let order_id = shop.with_ids(order).parse().expect("an id");
    let buyer_id = shop.read(|view| orders::get(view, order_id)).expect("it was placed").buyer_id;
    let (gateway, method) = (Gateway::Stripe, "pm_1".to_owned());
    let terms = PaymentTerms {
        gateway,
        method,
        hold_ms: 60_000,
        give_up_ms: 60_000,
        hold_on_decline: None,
        return_url: None,
        listed: None,
        filters_list: None,
        accepted_terms: None,
    };
    shop.backend().execute(Pay { order_id, buyer_id, terms });
    for (attempt, result) in [(1, Outcome::Created { intent_id: format!("pi_{order_id}") }), (2, Outcome::Succeeded)] {
        shop.backend().execute(Report { order_id, attempt, result });
    }
    shop.advance(10);
}

/// Buys two mugs of `drp_kiln`, and with `is_cart` a bowl. Orders to the same name share a parcel.
async fn buy_pottery(shop: &Shop, order: &str, name: &str, is_cart: bool) {
    let placed = shop.call("ada", "POST /v1/orders", json!({"drop_id": "drp_kiln", "sku": "mug", "quantity": 2})).await;
    shop.name(order, placed["id"].as_str().expect("an id"));
    if is_cart {
        shop.call("ada", &format!("PUT /v1/orders/{order}/lines/bowl"), json!({"quantity": 1})).await;
    }
    match name {
        "" => {
            shop.call("ada", &format!("PUT /v1/orders/{order}/pickup"), json!({"name": "Kim", "starts_at": SLOT})).await
        }
        _ => shop.call("ada", &format!("PUT /v1/orders/{order}/address"), address(name)).await,
    };
    pay_with_real_money(shop, order);
}

/// The orders that are to be shipped, and those that are on hold.
const DUE: [&str; 7] = ["ord_plain", "ord_cart", "ord_won", "ord_settled", "ord_less", "ord_joined", "ord_goodwill"];
const HELD: [&str; 6] = ["ord_test", "ord_disputed", "ord_withdrawn", "ord_half", "ord_line", "ord_first"];
const OTHERS: [&str; 4] = ["ord_lost", "ord_refunded", "ord_shipped", "ord_pickup"];

async fn shop_with_orders_in_every_state() -> Shop {
    let (shop, _) = shop_that_ships().await;
    buy(&shop, "ada", "ord_test", "drp_mug", 1, address("Tess")).await;
    add_product(&shop, "bowl", "Deep Bowl").await;
    let item = |sku: &str| json!({"sku": sku, "stock": 99, "product_id": format!("prd_{sku}"), "price": euros(2_000)});
    let terms = json!({
        "title": "Kiln", "cart": true, "stock": null, "items": [item("mug"), item("bowl")], "per_customer_limit": 0,
        "ships_to": [{"country": "DE", "postage": euros(490)}],
        "pickup": {"place": "Market hall", "slots": [{"starts_at": SLOT, "ends_at": "2026-11-24T10:00:00Z"}]},
    });
    add_drop_of(&shop, "kiln", "prd_mug", terms).await;
    // The shop has no worker for Stripe, so refunds stay pending from here on.
    shop.hold_payments();
    shop.backend().execute(Register { node_id: 9, incarnation: [9; 16], secret: None });
    shop.backend().execute(ReportGateway { node_id: 9, mode: GatewayMode::StripeLive, source: SettingSource::Named });

    let is_plain = |order: &&str| !["ord_test", "ord_first", "ord_joined", "ord_pickup"].contains(order);
    for order in DUE.into_iter().chain(HELD).chain(OTHERS).filter(is_plain) {
        let is_cart = ["ord_cart", "ord_line", "ord_settled"].contains(&order);
        buy_pottery(&shop, order, &order.replace("ord_", "Kim "), is_cart).await;
    }
    for (order, name) in [("ord_first", "Bo"), ("ord_joined", "Bo"), ("ord_pickup", "")] {
        buy_pottery(&shop, order, name, false).await;
    }
    assert_eq!(shop.get("mira", "/v1/me/sales/ord_joined").await["same_parcel"], json!([shop.with_ids("ord_first")]));

    for order in ["ord_disputed", "ord_won", "ord_lost", "ord_first"] {
        report_dispute(&shop, order, None, Dispute::Open);
    }
    report_dispute(&shop, "ord_won", Some(Dispute::Open), Dispute::Won);
    report_dispute(&shop, "ord_lost", Some(Dispute::Open), Dispute::Lost);
    let bowl = json!([{"sku": "bowl", "units": 1}]);
    for (order, lines) in
        [("ord_withdrawn", &Value::Null), ("ord_half", &Value::Null), ("ord_line", &bowl), ("ord_settled", &bowl)]
    {
        withdraw(&shop, order, lines.clone()).await;
    }
    for (order, what) in [
        ("ord_settled", json!({"lines": bowl})),
        ("ord_half", json!({"units": 1})),
        ("ord_less", json!({"units": 1})),
        ("ord_goodwill", json!({"amount": 500})),
        ("ord_refunded", json!({})),
    ] {
        refund(&shop, order, what).await;
    }
    ship(&shop, "ord_shipped", "001").await;
    shop
}

/// The orders whose id or reference is in a text.
fn named_in(shop: &Shop, text: &str) -> BTreeSet<&'static str> {
    let text = shop.with_ids(text);
    let is_named = |order: &&str| text.contains(&shop.with_ids(order)) || text.contains(&reference(shop, order));
    DUE.into_iter().chain(HELD).chain(OTHERS).filter(is_named).collect()
}

/// The orders of a list of the API, read in pages of two.
async fn paged(shop: &Shop, list: &str, field: &str) -> BTreeSet<&'static str> {
    let (mut ids, mut cursor) = (String::new(), String::new());
    loop {
        let page = shop.get("mira", &format!("{list}limit=2{cursor}")).await;
        ids.extend(page["items"].as_array().expect("a list").iter().map(|item| text_at(item, field) + " "));
        match page["next_cursor"].as_str() {
            Some(next) => cursor = format!("&cursor={next}"),
            None => return named_in(shop, &ids),
        }
    }
}

#[tokio::test]
async fn every_list_file_and_count_has_the_same_orders_to_ship() {
    let shop = shop_with_orders_in_every_state().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    for path in [
        "shipping",
        "shipping?drop=drp_kiln",
        "orders?status=to_ship",
        "orders?status=to_ship&q=ada",
        "orders/export?status=to_ship",
        "shipping/ship?all=on",
        "shipping/slips?all=on",
        "shipping/slips?slips=page",
        "shipping/slips?slips=run",
        "shipping/slips?drop=drp_kiln&slips=page",
        "shipping/export",
        "shipping/export?drop=drp_kiln",
    ] {
        assert_eq!(named_in(&shop, &mira.get(&format!("/studio/{path}")).await.text), DUE.into(), "{path}");
    }
    assert_eq!(paged(&shop, "/v1/me/sales?status=to_ship&", "id").await, DUE.into());
    assert_eq!(paged(&shop, "/v1/drops/drp_kiln/shipments?", "order_id").await, DUE.into());
    assert_eq!(paged(&shop, "/v1/me/sales?status=on_hold&", "id").await, HELD.into());
    for order in DUE.into_iter().chain(HELD).chain(OTHERS) {
        let sale = shop.get("mira", &format!("/v1/me/sales/{order}")).await;
        let found = (sale["fulfillment"] == "to_ship", sale["shipping_hold"].is_string());
        assert_eq!(found, (DUE.contains(&order), HELD.contains(&order)), "{order}");
    }

    assert_page(&mira.get("/studio").await, 200, &["7 orders to ship", "2 open disputes", "3 withdrawals"]);
    let list = mira.get("/studio/shipping").await;
    assert_page(&list, 200, &["To ship 7"]);
    let on_hold = link(&list, "6 orders are on hold because of disputes, withdrawals or test payments");
    assert_eq!(named_in(&shop, &mira.get(&on_hold).await.text), HELD.into());

    // Two mugs for each order, one more bowl, and one mug less.
    let slips = mira.get("/studio/shipping/slips?slips=page").await.text;
    let units = ["2 × Heron Mug", "1 × Heron Mug", "1 × Deep Bowl"].map(|line| slips.matches(line).count());
    assert_eq!(units, [6, 1, 1], "{slips}");
    let file = mira.get("/studio/shipping/export").await.text;
    let quantities = file.lines().skip(1).map(|row| row.split('\t').nth(12).unwrap().parse::<u32>().unwrap());
    assert_eq!(quantities.sum::<u32>(), 14, "{file}");

    // A worker looks for due shipments as soon as it starts, unless it is the shop's first.
    drop(shop.run_mail_worker().await);
    shop.advance(4 * DAY_MS);
    let _worker = shop.run_mail_worker().await;
    shop.expect_mail(&["mira@", "Kiln", "7 orders"]).await;
}

#[tokio::test]
async fn a_dispute_stops_a_shipment_that_is_being_prepared_and_the_seller_is_told() {
    let (shop, mut mira) = shop_that_ships().await;
    buy(&shop, "ada", "ord_1", "drp_mug", 1, address("Kim Vogel")).await;
    let _worker = shop.run_mail_worker().await;
    let form = mira.get("/studio/shipping/ship?all=on").await;
    let page = shop.with_ids("/studio/orders/ord_1");

    report_dispute(&shop, "ord_1", None, Dispute::Open);
    let refused = submit(&mut mira, &form, "/studio/shipping/ship", &[("carrier", "DHL"), ("ord_1", "1")]).await;
    assert_page(&refused, 409, &["put on hold"]);
    assert_page(&mira.get("/studio/orders/ord_1").await, 200, &["On hold", "Mark as shipped anyway"]);
    shop.expect_mail(&["mira@", "is disputed", "Do not ship this order", &page]).await;

    report_dispute(&shop, "ord_1", Some(Dispute::Open), Dispute::Won);
    shop.expect_mail(&["mira@", "in your favor", "in your shipping list", &page]).await;
    assert_eq!(listed(&mira.get("/studio/shipping").await), ["ord_1"]);
}

#[tokio::test]
async fn the_refund_of_what_came_back_ends_a_withdrawal() {
    let (shop, mut mira) = shop_that_ships().await;
    buy(&shop, "ada", "ord_1", "drp_mug", 2, address("Kim Vogel")).await;
    ship(&shop, "ord_1", "001").await;
    refund(&shop, "ord_1", json!({"amount": 100})).await;
    shop.advance(10);
    withdraw(&shop, "ord_1", Value::Null).await;
    let mut is_task = async || mira.get("/studio").await.text.contains("1 withdrawal");
    assert!(is_task().await, "an earlier refund does not answer it");
    refund(&shop, "ord_1", json!({"units": 0, "shipping": true})).await;
    assert!(is_task().await, "nor does that of the shipping cost");
    refund(&shop, "ord_1", json!({"units": 1})).await;
    assert!(!is_task().await);
}
