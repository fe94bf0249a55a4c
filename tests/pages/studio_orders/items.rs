//! Following an item to its orders, and refunding it for all.

use livedrop_in_process_shop::Fault;

use super::super::sample_shop::add_product;
use super::*;

const ORDERS: &str = "/studio/orders?drop=drp_farm&sku=D-17";
const PREVIEW: &str = "/studio/orders/refund?drop=drp_farm&sku=D-17";
const ACTION: &str = "/studio/orders/refund";

/// Sells Moonglow (`D-17`) and Red Fox (`D-18`) for €10. Ada has bought both, Ben Moonglow, and Greta Red Fox.
async fn farm() -> (Shop, Browser) {
    let (shop, mira) = shop_that_ships().await;
    add_product(&shop, "moon", "Moonglow").await;
    add_product(&shop, "fox", "Red Fox").await;
    let item =
        |sku: &str, product: &str| json!({"sku": sku, "stock": 300, "product_id": product, "price": euros(1_000)});
    let terms = json!({
        "title": "Tubers", "cart": true, "stock": null, "items": [item("D-17", "prd_moon"), item("D-18", "prd_fox")],
        "per_customer_limit": 0, "ships_to": [{"country": "DE", "postage": euros(490)}],
    });
    add_drop_of(&shop, "farm", "prd_moon", terms).await;

    buy_tubers(&shop, "ada", "ord_ada", "Ada", &["D-18", "D-17"]).await;
    buy_tubers(&shop, "ben", "ord_ben", "Ben", &["D-17"]).await;
    buy_tubers(&shop, "greta", "ord_greta", "Greta", &["D-18"]).await;
    (shop, mira)
}

/// Orders of one buyer to the same name share a parcel.
async fn buy_tubers(shop: &Shop, buyer: &str, order: &str, name: &str, skus: &[&str]) {
    let placed =
        shop.call(buyer, "POST /v1/orders", json!({"drop_id": "drp_farm", "sku": skus[0], "quantity": 1})).await;
    shop.name(order, placed["id"].as_str().expect("an id"));
    for sku in &skus[1..] {
        shop.call(buyer, &format!("PUT /v1/orders/{order}/lines/{sku}"), json!({"quantity": 1})).await;
    }
    shop.call(buyer, &format!("PUT /v1/orders/{order}/address"), address(name)).await;
    shop.pay(buyer, order).await;
    shop.advance(10);
}

async fn refunded(shop: &Shop, orders: &[&str]) -> Vec<u64> {
    shop.finish_payments().await;
    let mut amounts = Vec::new();
    for order in orders {
        let sale = shop.get("mira", &format!("/v1/me/sales/{order}")).await;
        amounts.push(sale["totals"]["refunds"].as_u64().expect("an amount"));
    }
    amounts
}

async fn available(shop: &Shop) -> Value {
    shop.get("mira", "/v1/drops/drp_farm").await["items"][0]["available"].clone()
}

#[tokio::test]
async fn orders_are_found_by_their_items_as_swaps_have_left_them() {
    let (shop, mut mira) = farm().await;
    let queries = ["drop=drp_farm&sku=D-17", "product=prd_moon", "q=moongl", "q=d-17", "status=to_ship&q=Moonglow"];
    for query in queries {
        assert_eq!(listed(&mira.get(&format!("/studio/orders?{query}")).await), ["ord_ben", "ord_ada"], "{query}");
    }
    assert!(listed(&mira.get("/studio/orders?q=red+moonglow").await).is_empty(), "the words are of two lines");

    shop.call("mira", "POST /v1/me/sales/ord_ben/swaps", json!({"sku": "D-17", "new_sku": "D-18", "units": 1})).await;
    shop.call("mira", "POST /v1/me/sales/ord_greta/swaps", json!({"sku": "D-18", "new_sku": "D-17", "units": 1})).await;
    for query in queries {
        assert_eq!(listed(&mira.get(&format!("/studio/orders?{query}")).await), ["ord_greta", "ord_ada"], "{query}");
    }
    let page = mira.get(ORDERS).await;
    assert_page(&mira.get(&link(&page, "Write to buyers")).await, 200, &["<bdi>Moonglow</bdi>", "Send to 2 people"]);

    shop.add_account("otto", "creator").await;
    let mut otto = Browser::signed_in(&shop, "otto").await;
    for url in [ORDERS, PREVIEW, "/studio/orders?product=prd_moon"] {
        assert_eq!(otto.get(url).await.status, 404, "{url}");
    }
}

#[tokio::test]
async fn an_item_is_refunded_once_to_the_buyers_of_the_preview() {
    let (shop, mut mira) = farm().await;
    assert_eq!(link(&mira.get(ORDERS).await, "Refund for all"), PREVIEW);
    let preview = mira.get(PREVIEW).await;
    assert_page(&preview, 200, &["Refund €24.90?", "Still on sale", "name=\"restock\" value=\"on\">"]);
    assert_eq!(refunded(&shop, &["ord_ada", "ord_ben"]).await, [0, 0]);

    buy_tubers(&shop, "greta", "ord_late", "Lou", &["D-17"]).await;
    shop.inject(Fault::ApplyThenRefuse(503, "unavailable").on("POST /v1/me/refunds").times(1));
    assert_eq!(submit(&mut mira, &preview, ACTION, &[]).await.status, 503);
    for _ in 0..2 {
        let done = submit(&mut mira, &preview, ACTION, &[]).await;
        let rest = mira.get(done.location()).await;
        assert_page(&rest, 200, &["not refunded yet", "Refund €14.90?"]);
        assert_eq!(listed(&rest), ["ord_late"]);
    }
    assert_eq!(refunded(&shop, &["ord_ada", "ord_ben", "ord_greta", "ord_late"]).await, [1_000, 1_490, 0, 0]);
    assert_eq!(available(&shop).await, 297);
}

#[tokio::test]
async fn shipped_units_can_be_left_out_and_are_never_restocked() {
    let (shop, mut mira) = farm().await;
    ship(&shop, "ord_ben", "001").await;
    let preview = mira.get(PREVIEW).await;
    assert_eq!(listed(&mira.get(&link(&preview, "Still waiting for it")).await), ["ord_ada"]);

    let done = submit(&mut mira, &preview, ACTION, &[("restock", "on")]).await;
    assert_page(&mira.get(done.location()).await, 200, &["Refunds started.", "Write to buyers"]);
    assert_eq!(refunded(&shop, &["ord_ada", "ord_ben"]).await, [1_000, 1_000]);
    assert_eq!(available(&shop).await, 299);
}

#[tokio::test]
async fn a_parcel_that_loses_all_its_orders_returns_its_shipping() {
    let (shop, mut mira) = farm().await;
    buy_tubers(&shop, "ben", "ord_joined", "Ben", &["D-17"]).await;
    let preview = mira.get(PREVIEW).await;
    submit(&mut mira, &preview, ACTION, &[]).await;
    assert_eq!(refunded(&shop, &["ord_ben", "ord_joined"]).await, [1_490, 1_000]);
}

#[tokio::test]
async fn more_orders_than_one_request_takes_are_refunded_after_an_interruption() {
    let (shop, mut mira) = farm().await;
    for index in 0..200 {
        buy_tubers(&shop, "ada", &format!("ord_{index}"), &format!("Kim {index}"), &["D-17"]).await;
    }
    assert_eq!(listed(&mira.get("/studio/orders?q=red+fox").await), ["ord_greta", "ord_ada"]);
    let preview = mira.get(PREVIEW).await;
    assert_page(&preview, 200, &["Refund €3,004.90?"]);

    shop.inject(Fault::ApplyThenRefuse(503, "unavailable").on("POST /v1/me/refunds").times(1));
    assert_eq!(submit(&mut mira, &preview, ACTION, &[]).await.status, 503);
    assert_eq!(listed(&mira.get(PREVIEW).await), ["ord_ben", "ord_ada"]);
    submit(&mut mira, &preview, ACTION, &[]).await;
    assert_eq!(refunded(&shop, &["ord_ada", "ord_ben", "ord_0", "ord_199"]).await, [1_000, 1_490, 1_490, 1_490]);
}

#[tokio::test]
async fn a_wrong_item_or_a_higher_sum_refunds_nothing() {
    let (shop, _) = farm().await;
    for (field, value, most, status) in [
        ("sku", "", 9_000, 422),
        ("product_id", "moon", 9_000, 422),
        ("sku", "D-17", 1_489, 409),
        ("sku", "D-18", 9_000, 202),
    ] {
        let mut body = json!({"order_ids": ["ord_ben"], "max_amount": euros(most)});
        body[field] = json!(value);
        assert_eq!(shop.try_call("mira", "POST /v1/me/refunds", body).await.0, status, "{field} {value}");
    }
    assert_eq!(refunded(&shop, &["ord_ben"]).await, [0]);
}

#[tokio::test]
async fn a_refund_for_all_ends_the_sale_of_the_item_unless_it_is_restocked() {
    for (url, restock, left) in
        [(PREVIEW, "", 0), ("/studio/orders/refund?product=prd_moon", "", 0), (PREVIEW, "on", 300)]
    {
        let (shop, mut mira) = farm().await;
        let preview = mira.get(url).await;
        assert_page(&preview, 200, &["name=\"off_sale\" value=\"on\" checked"]);

        submit(&mut mira, &preview, ACTION, &[("off_sale", "on"), ("restock", restock)]).await;
        assert_eq!(refunded(&shop, &["ord_ada", "ord_ben"]).await, [1_000, 1_490]);
        assert_eq!(available(&shop).await, left, "{url}");
        assert_eq!(shop.get("mira", "/v1/drops/drp_farm").await["items"][1]["available"], 298);
    }
}

#[tokio::test]
async fn the_buyer_of_a_shared_parcel_is_told_that_a_new_address_is_for_all_its_orders() {
    let (shop, _) = farm().await;
    let mut ben = Browser::signed_in(&shop, "ben").await;
    assert_page(&ben.get("/orders/ord_ben").await, 200, &["Change address"]);

    buy_tubers(&shop, "ben", "ord_later", "Ben", &["D-18"]).await;
    for url in ["/orders/ord_ben", "/orders/ord_later"] {
        assert_page(&ben.get(url).await, 200, &["Change address", "also changes for the other orders"]);
    }
}

#[tokio::test]
async fn the_preview_of_labels_counts_what_will_be_added_and_names_a_buyer_who_has_moved() {
    let (shop, mut mira) = farm().await;
    let row = |order: &str| format!("{order},DHL,001,{}/0\r\n", super::reference(&shop, order));
    let rows = ["ord_ada", "ord_ben", "ord_greta"].map(row).concat();
    let table = format!("order_id,carrier,tracking_number,packing_list\r\n{rows}");
    ship(&shop, "ord_greta", "001").await;
    shop.call("ada", "PUT /v1/orders/ord_ada/address", address("Ada")).await;
    shop.call("ben", "PUT /v1/orders/ord_ben/address", address("Benno")).await;

    let url = "/studio/shipping/import";
    let named = format!("{} Ben", super::reference(&shop, "ord_ben"));
    for (step, count) in [("preview", "Ready to import: 1"), ("import", "1 shipment added.")] {
        let page = mira.submit_form(url, url, &[("table", table.as_str()), ("step", step)]).await;
        assert_page(&page, 200, &[count, "Already imported: 1.", named.as_str(), "check the parcel"]);
        assert!(!page.text.contains("· DHL · 001"), "rows that are left out look ready: {}", page.text);
    }
    assert_page(&mira.get("/studio/orders/ord_ben").await, 200, &["Check your label", "changed by the customer"]);
}

#[tokio::test]
async fn a_cheaper_address_shows_the_tax_with_and_without_the_refund() {
    let (shop, mut mira) = shop_that_ships().await;
    add_product(&shop, "tea", "Tea").await;
    let to = |country: &str, cents| json!({"country": country, "postage": euros(cents), "tax_percent": "25"});
    add_drop_of(&shop, "tea", "prd_tea", json!({"ships_to": [to("DE", 1_000), to("CH", 500)]})).await;
    super::buy(&shop, "ada", "ord_1", "drp_tea", 1, address("Ada")).await;

    let url = "/studio/orders/ord_1/address";
    let typed = [("country", "CH"), ("name", "Ada"), ("line1", "Seeweg 2"), ("postal_code", "3011"), ("city", "Bern")];
    assert_page(&mira.submit_form(url, url, &typed).await, 200, &["−€1 with the refund, +€0 without it."]);
}
