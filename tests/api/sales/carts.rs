//! Orders with several lines, as their seller and their receipt have them.

use serde_json::{Value, json};

use super::{TestResponse, address, items};
use crate::fixture::Shop;

impl Shop {
    /// Sells mugs for 60 euros and cups for 10. Shipping costs 9, and 2 for each further unit.
    async fn winter_kiln() -> Self {
        Shop::new().await.with_winter_kiln().await
    }

    async fn with_winter_kiln(self) -> Self {
        let euros = |euros: u64| json!({"amount": euros * 100, "currency": "EUR"});
        let item = |sku, price| json!({"sku": sku, "stock": 9, "price": euros(price)});
        let ships_to = [json!({"country": "DE", "postage": euros(9), "additional_postage": euros(2)})];
        let items = [item("mug", 60), item("cup", 10)];
        let terms = json!({"title": "Winter kiln", "cart": true, "items": items, "ships_to": ships_to});
        self.with_drop(terms).await
    }

    /// Pays for a mug and some cups, always to the same address.
    async fn sell_cart(&self, cups: u32) -> String {
        let Shop { node, buyer, drop, .. } = self;
        let (key, first) = (format!("cups-{cups}"), json!({"drop_id": drop, "sku": "mug", "quantity": 1}));
        let id = self.post_with_key("/v1/orders", buyer, &key, first).await.expect(201).text_at("id");
        for (path, body) in [("lines/cup", json!({"quantity": cups})), ("address", address("Eve", "DE"))] {
            node.call("PUT", &format!("/v1/orders/{id}/{path}")).json(body).token(buyer).send().await.expect(200);
        }
        let path = format!("/v1/orders/{id}/pay?expected_amount={}", self.order(&id).await["amount"]["amount"]);
        self.post_with_key(&path, buyer, &id, json!({"payment_method": "pm_card_ok"})).await.expect(202);
        self.process_payment(&id).await;
        id
    }

    async fn get_as_creator(&self, path: &str) -> TestResponse {
        self.node.get(path).token(&self.creator).send().await
    }

    async fn json(&self, path: &str) -> Value {
        self.get_as_creator(path).await.expect(200).json()
    }

    async fn refund(&self, order: &str, key: &str, body: Value) -> TestResponse {
        self.post_with_key(&format!("/v1/orders/{order}/refunds"), &self.creator, key, body).await
    }

    /// These columns of each row. No cell may have a comma.
    async fn table(&self, path: &str, columns: &[&str]) -> Vec<String> {
        let text = self.get_as_creator(path).await.expect(200).text;
        let rows: Vec<Vec<&str>> = text.lines().map(|row| row.split(',').collect()).collect();
        let index = |name: &&str| rows[0].iter().position(|column| column == name).expect("it has the column");
        let cells = |row: &Vec<&str>| columns.iter().map(|name| row[index(name)]).collect::<Vec<_>>().join(" ");
        rows[1..].iter().map(cells).collect()
    }
}

fn cups(units: u32) -> Value {
    json!([{"sku": "cup", "units": units}])
}

#[tokio::test]
async fn quote_refund_receipt_and_exports_agree_by_line() {
    let shop = Shop::winter_kiln().await;
    let id = shop.sell_cart(3).await;
    let quote = format!("/v1/orders/{id}/refund_quote?line_units=");
    assert_eq!(shop.json(&format!("{quote}0,2")).await["amount"]["amount"], 2_000);
    for unfit in ["2", "0,4", "0,x"] {
        shop.get_as_creator(&format!("{quote}{unfit}")).await.expect(422);
    }
    for (body, field) in [
        (json!({"units": 1}), "/units"),
        (json!({"lines": []}), "/lines"),
        (json!({"lines": null}), "/lines"),
        (json!({"amount": null}), "/amount"),
        (json!({"units": null, "restock": true}), "/units"),
        (json!({"lines": cups(4)}), "/lines/0/units"),
        (json!({"lines": [{"sku": "vase", "units": 1}]}), "/lines/0/sku"),
        (json!({"lines": cups(1), "shipping": true, "amount": 1}), "/amount"),
    ] {
        shop.refund(&id, field, body).await.expect_invalid_fields(&[field]);
    }
    shop.refund(&id, "two", json!({"lines": cups(2), "restock": true})).await.expect(202);
    shop.process_payment(&id).await;

    let receipt = shop.json(&format!("/v1/orders/{id}/receipt")).await;
    assert_eq!([&receipt["amount"]["amount"], &receipt["refunded"]["amount"]], [10_500, 2_000]);
    assert_eq!((&receipt["drop_title"], &receipt["lines"][1]["refunded_units"]), (&json!("Winter kiln"), &json!(2)));
    let columns = ["line", "sku", "quantity", "refunded_units", "unit_price", "total", "sales", "shipping", "refunds"];
    for path in ["/v1/me/sales.csv".to_owned(), format!("/v1/drops/{}/orders.csv", shop.drop)] {
        let expected = [r#"1 "mug" 1 0 60.00 105.00 90.00 15.00 20.00"#, r#"2 "cup" 3 2 10.00 0.00 0.00 0.00 0.00"#];
        assert_eq!(shop.table(&path, &columns).await, expected, "{path}");
    }
}

#[tokio::test]
async fn exports_and_sales_by_item_follow_units_that_are_given_up() {
    let shop = Shop::new().await.with_winter_kiln().await;
    let id = shop.sell_cart(3).await;
    let quote = shop.json(&format!("/v1/orders/{id}/refund_quote?line_units=0,1&shipping_share=true")).await;
    assert_eq!([&quote["amount"]["amount"], &quote["shipping"]["amount"]], [1_200, 200]);
    for (body, field) in [
        (json!({"shipping_share": true}), "/shipping_share"),
        (json!({"lines": cups(1), "amount": 1, "shipping_share": true}), "/amount"),
    ] {
        shop.refund(&id, field, body).await.expect_invalid_fields(&[field]);
    }
    shop.refund(&id, "nothing", json!({"shipping_share": false})).await.expect(422);
    shop.refund(&id, "share", json!({"lines": cups(1), "shipping_share": true})).await.expect(202);
    shop.refund(&id, "less", json!({"lines": cups(1), "amount": 400})).await.expect(202);

    assert_eq!(shop.order(&id).await["lines"][1]["owed_units"], 1);
    for path in ["/v1/me/sales.csv".to_owned(), format!("/v1/drops/{}/orders.csv", shop.drop)] {
        assert_eq!(shop.table(&path, &["line_amount", "line_refunds"]).await, ["60.00 0.00", "30.00 14.00"], "{path}");
    }
    let summary = shop.json(&format!("/v1/me/sales/summary?drop_id={}", shop.drop)).await;
    let sold = |sku, cents| json!({"sku": sku, "units": 1, "amount": {"amount": cents, "currency": "EUR"}});
    assert_eq!(summary["items"], json!([sold("cup", 1_600), sold("mug", 6_000)]));
}

#[tokio::test]
async fn a_bulk_refund_keeps_shipping_only_for_orders_that_it_leaves_out() {
    let shop = Shop::new().await.with_winter_kiln().await;
    let first = shop.sell_cart(1).await;
    let later = shop.sell_cart(2).await;
    for (ids, cents) in [(vec![&first], 8_100 - 700), (vec![&first, &later], 8_100 + 8_600)] {
        let dry_run = shop.node.post("/v1/me/refunds", json!({"order_ids": ids, "dry_run": true}));
        assert_eq!(dry_run.token(&shop.creator).send().await.expect(200).json()["amount"]["amount"], cents);
    }
}

#[tokio::test]
async fn a_bulk_refund_of_an_item_returns_what_it_added_to_the_shipping() {
    let euros = |euros: u64| json!({"amount": euros * 100, "currency": "EUR"});
    let ships_to = [json!({"country": "DE", "postage": euros(9), "additional_postage": euros(2)})];
    let items = json!([{"sku": "mug", "stock": 9, "price": euros(60)}, {"sku": "cup", "stock": 9, "price": euros(10)}]);
    let shop = Shop::new().await.with_drop(json!({"cart": true, "items": items, "ships_to": ships_to})).await;
    let ids = [shop.sell_cart(1).await, shop.sell_cart(2).await];

    let request = json!({"order_ids": ids, "sku": "cup", "max_amount": euros(3 * (10 + 2))});
    let refunds = shop.node.post("/v1/me/refunds", request).token(&shop.creator).send().await.expect(202);
    assert_eq!(refunds.json()["amount"], euros(3 * (10 + 2)));
}

#[tokio::test]
async fn a_bulk_refund_that_empties_a_parcel_returns_all_its_shipping() {
    let euros = |euros: u64| json!({"amount": euros * 100, "currency": "EUR"});
    let ships_to = [json!({"country": "DE", "postage": euros(9), "additional_postage": euros(2)})];
    let items = json!([
        {"sku": "mug", "stock": 9, "price": euros(60)},
        {"sku": "cup", "stock": 9, "price": euros(10), "no_shipping": true},
    ]);
    let shop = Shop::new().await.with_drop(json!({"cart": true, "items": items, "ships_to": ships_to})).await;
    let ids = [shop.sell_cart(1).await, shop.sell_cart(2).await];

    let request = json!({"order_ids": ids, "sku": "mug", "max_amount": euros(131)});
    let refunds = shop.node.post("/v1/me/refunds", request).token(&shop.creator).send().await.expect(202);
    assert_eq!(refunds.json()["amount"], euros(131));
}

#[tokio::test]
async fn only_the_buyer_withdraws_lines_and_their_refund_settles_it() {
    let shop = Shop::winter_kiln().await;
    let id = shop.sell_cart(3).await;
    let notice = json!({"name": "Eve", "order_id": id, "email": "eve@example.com", "lines": cups(1)});
    let send = || shop.node.post("/v1/withdrawal_notices", notice.clone());
    send().send().await.expect(401);
    send().token(&shop.creator).send().await.expect(404);
    send().token(&shop.buyer).send().await.expect(202);
    let to_do = "/v1/me/sales?status=withdrawn";
    assert_eq!(shop.json(to_do).await["items"][0]["withdrawn_lines"], cups(1));
    shop.refund(&id, "one", json!({"lines": cups(1)})).await.expect(202);
    assert_eq!(shop.json(to_do).await["items"], json!([]));
    let parcels = shop.json(&format!("/v1/drops/{}/shipments", shop.drop)).await;
    assert_eq!((items(&parcels, "order_id"), parcels["items"][0].get("withdrawn_at")), (vec![id], None));
}

#[tokio::test]
async fn a_shared_parcel_has_one_address_and_one_label() {
    let shop = Shop::winter_kiln().await;
    let (first, later) = (shop.sell_cart(1).await, shop.sell_cart(2).await);
    assert_eq!(shop.json(&format!("/v1/me/sales/{first}")).await["same_parcel"], json!([later]));
    assert_eq!(shop.json("/v1/me/shared_addresses").await["items"], json!([]));
    let correct = shop.node.call("PUT", &format!("/v1/me/sales/{later}/address")).token(&shop.creator);
    correct.json(address("Eva", "DE")).send().await.expect(200);
    assert_eq!(shop.json(&format!("/v1/me/sales/{first}")).await["address"]["name"], "Eva");

    let labels = shop.get_as_creator("/v1/me/shipments.csv").await.expect(200).text;
    assert!(labels.lines().count() == 2 && labels.contains(r#","mug, cup, mug, cup",5,"#), "{labels}");
    assert_eq!(shop.get_as_creator(&format!("/v1/drops/{}/shipments.csv", shop.drop)).await.expect(200).text, labels);
    let import = shop.node.call("POST", "/v1/me/shipments").token(&shop.creator).header("content-type", "text/csv");
    let result = import.body(labels.replace(",,,,,,", ",DHL,123,,,,")).send().await.expect(200).json();
    assert_eq!((&result["shipped"], &result["failed"]), (&json!(2), &json!([])));
}

#[tokio::test]
async fn a_buyer_corrects_the_address_of_a_whole_parcel_which_outdates_its_label() {
    let shop = Shop::winter_kiln().await;
    let first = shop.sell_cart(1).await;
    let later = shop.sell_cart(2).await;
    let labels = shop.get_as_creator("/v1/me/shipments.csv").await.expect(200).text;

    for (corrected, name) in [(&first, "Eva"), (&later, "Evi")] {
        let correction = shop.node.call("PUT", &format!("/v1/orders/{corrected}/address")).token(&shop.buyer);
        correction.json(address(name, "DE")).send().await.expect(200);
        for (id, other) in [(&first, &later), (&later, &first)] {
            let sale = shop.json(&format!("/v1/me/sales/{id}")).await;
            assert_eq!(sale["address"]["name"], name);
            assert_eq!(sale["same_parcel"], json!([other]));
        }
    }

    let import = shop.node.call("POST", "/v1/me/shipments").token(&shop.creator).header("content-type", "text/csv");
    let result = import.body(labels.replace(",,,,,,", ",DHL,123,,,,")).send().await.expect(200).json();
    assert_eq!(result["shipped"], 0);
}

#[tokio::test]
async fn orders_with_different_notes_share_a_parcel_and_keep_them() {
    let shop = Shop::new().await.with_winter_kiln().await;
    let first = shop.sell_cart(1).await;
    let mut with_note = address("Eve", "DE");
    with_note["note"] = json!("Leave it next door");
    let own = format!("/v1/orders/{first}/address");
    shop.node.call("PUT", &own).json(with_note).token(&shop.buyer).send().await.expect(200);
    let later = shop.sell_cart(2).await;
    let correction = shop.node.call("PUT", &format!("/v1/me/sales/{later}/address")).token(&shop.creator);
    assert_eq!(correction.json(address("Eva", "DE")).send().await.expect(200).json()["same_parcel"], json!([first]));

    let sale = shop.json(&format!("/v1/me/sales/{first}")).await;
    assert_eq!((&sale["note"], &sale["address"]), (&json!("Leave it next door"), &address("Eva", "DE")));
    assert_eq!(shop.json(&own).await["note"], sale["note"]);
    let parcels = shop.get_as_creator(&format!("/v1/drops/{}/shipments.csv", shop.drop)).await.expect(200).text;
    assert_eq!(parcels.matches("Leave it next door").count(), 1, "{parcels}");
}

#[tokio::test]
async fn a_parcel_goes_to_any_place_once_the_difference_is_accepted_and_its_old_label_is_refused() {
    let shop = Shop::winter_kiln().await;
    let first = shop.sell_cart(1).await;
    let later = shop.sell_cart(2).await;
    let old_labels = shop.get_as_creator("/v1/me/shipments.csv").await.expect(200).text;

    let path = format!("/v1/me/sales/{later}/address");
    let quote = shop.node.post(&format!("{path}_quote"), address("Eve", "NZ")).token(&shop.creator);
    let quote = quote.send().await.expect(200).json();
    assert_eq!(quote["changes_bill"], true);
    let accepted = format!("?difference={}&refund=true", quote["difference"]);
    for (query, status) in [("", 422), ("?difference=7", 409), (accepted.as_str(), 200), (accepted.as_str(), 200)] {
        let change = shop.node.call("PUT", &format!("{path}{query}")).token(&shop.creator);
        change.json(address("Eve", "NZ")).send().await.expect(status);
    }
    let sale = shop.json(&format!("/v1/me/sales/{first}")).await;
    assert_eq!((&sale["country"], &sale["revision"]), (&json!("NZ"), &json!(1)));

    let new_labels = shop.get_as_creator("/v1/me/shipments.csv").await.expect(200).text;
    for (labels, shipped) in [(old_labels, 0), (new_labels, 2)] {
        let import = shop.node.call("POST", "/v1/me/shipments").token(&shop.creator).header("content-type", "text/csv");
        let result = import.body(labels.replace(",,,,,,", ",DHL,123,,,,")).send().await.expect(200);
        assert_eq!(result.text.contains("download the list again"), shipped == 0);
        assert_eq!(result.json()["shipped"], shipped);
    }
}

#[tokio::test]
async fn a_return_does_not_cancel_a_unit_that_is_still_to_be_sent() {
    let shop = Shop::winter_kiln().await;
    let id = shop.sell_cart(2).await;
    let ship = async |number: &str| {
        let parcel = json!({"carrier": "DHL", "number": number, "lines": cups(1)});
        shop.node.post(&format!("/v1/orders/{id}/shipments"), parcel).token(&shop.creator).send().await.expect(200);
    };
    let came_back = json!({"lines": cups(1), "returned": true});

    ship("001").await;
    shop.refund(&id, "early", came_back.clone()).await.expect_invalid_fields(&["/returned"]);
    ship("002").await;
    shop.refund(&id, "back", came_back.clone()).await.expect(202);
    assert_eq!(shop.refund(&id, "back", came_back).await.expect(202).header("idempotent-replayed"), "true");
}
