//! Tests of a creator's orders across drops.

mod books;
mod carts;
mod search;
mod swaps;

use livedrop_domain::books::payments::{self as domain_payments, Gateway, Outcome, PaymentTerms};
use livedrop_domain::checking::sample_shop;
use livedrop_domain::people::accounts::{Register, Role};
use livedrop_domain::selling::{orders, shipping};
use livedrop_domain::{AccountId, OrderId};
use livedrop_proto::rest::order_reference::order_reference;
use serde_json::{Value, json};

use crate::fixture::{ADDRESS_KEYS, Node, OPERATOR_TOKEN, TestResponse, items};

/// A creator whose buyers order by commands, which is much faster than by requests.
struct Seller {
    node: Node,
    token: String,
    orders: u128,
}

fn address(name: &str, country: &str) -> Value {
    json!({"name": name, "line1": "Lindenweg 4", "postal_code": "04109", "city": "Leipzig", "country": country})
}

impl Seller {
    async fn new() -> Self {
        let node = Node::new();
        Seller { token: node.account("ada", "creator").await, node, orders: 0 }
    }

    /// A drop for 49.99, with 4.90 shipping and 7 % tax in Germany, and 14.90 and 19 % elsewhere.
    async fn shipping_drop(&self) -> String {
        let euros = |amount| json!({"amount": amount, "currency": "EUR"});
        let ships_to = json!([
            {"country": "ZZ", "postage": euros(1_490), "tax_percent": "19"},
            {"country": "DE", "postage": euros(490), "tax_percent": "7"},
        ]);
        self.node.drop(&self.token, json!({"stock": 10_000, "ships_to": ships_to, "tax_percent": "19"})).await
    }

    fn buyer(&self, number: u128, name: &str, email: &str) -> AccountId {
        let register =
            Register { display_name: name.into(), email: email.into(), ..sample_shop::account(number, Role::Buyer) };
        let id = register.account_id;
        self.node.backend.execute(register);
        id
    }

    /// Places and pays an order, a millisecond after the last one.
    async fn sell(&mut self, drop: &str, buyer_id: AccountId, quantity: u32, to: Option<Value>) -> String {
        self.orders += 1;
        let (backend, order_id) = (&self.node.backend, OrderId::from_u128(self.orders << 64 | self.orders));
        backend.advance(1);
        let drop_id = drop.parse().expect("it is an id");
        backend.execute(orders::PlaceOrder {
            order_id,
            buyer_id,
            drop_id,
            sku: None,
            quantity,
            sources: None,
            metadata: None,
        });
        if let Some(to) = to {
            let country = to["country"].as_str().and_then(|code| code.parse().ok()).expect("it is a country");
            let sealed = ADDRESS_KEYS.seal(order_id.bytes(), 99_999, to.to_string().as_bytes()).await;
            backend.execute(shipping::SetAddress {
                order_id,
                buyer_id,
                country,
                address: sealed.expect("a key"),
                ships_with: None,
                region: None,
                others: None,
            });
        }
        let (gateway, method) = (Gateway::Sandbox, "pm_card_ok".to_owned());
        let terms = PaymentTerms {
            gateway,
            method,
            hold_ms: 1_000,
            give_up_ms: 1_000,
            hold_on_decline: None,
            return_url: None,
            listed: None,
            filters_list: None,
            accepted_terms: None,
        };
        backend.execute(domain_payments::Pay { order_id, buyer_id, terms });
        for (attempt, result) in [(1, Outcome::Created { intent_id: "pi_1".into() }), (2, Outcome::Succeeded)] {
            backend.execute(domain_payments::Report { order_id, attempt, result });
        }
        order_id.to_string()
    }

    async fn send(&self, method: &str, path: &str, body: Value) -> TestResponse {
        let request = self.node.call(method, path).token(&self.token);
        if body.is_null() { request.send().await } else { request.json(body).send().await }
    }

    async fn get(&self, path: &str) -> Value {
        self.send("GET", path, Value::Null).await.expect(200).json()
    }

    async fn refund(&self, order: &str, key: &str, body: Value) -> TestResponse {
        let request = self.node.post(&format!("/v1/orders/{order}/refunds"), body).token(&self.token);
        request.header("idempotency-key", key).send().await
    }

    /// All pages of the list.
    async fn list(&self, query: &str) -> Vec<Value> {
        let (mut all, mut cursor) = (Vec::new(), String::new());
        loop {
            let page = self.get(&format!("/v1/me/sales?{query}{cursor}")).await;
            all.extend(page["items"].as_array().expect("a page has items").iter().cloned());
            let Some(next) = page["next_cursor"].as_str() else { return all };
            cursor = format!("&cursor={next}");
        }
    }

    async fn ids(&self, query: &str) -> Vec<String> {
        items(&json!({"items": self.list(query).await}), "id")
    }

    /// The orders that have changed since the cursor, which is moved on.
    async fn changed(&self, cursor: &mut String) -> Vec<String> {
        let page = self.get(&format!("/v1/me/sales/changes?limit=100{cursor}")).await;
        *cursor = format!("&cursor={}", page["next_cursor"].as_str().expect("there always is one"));
        items(&page, "id")
    }
}

/// Adds a drop of a creator with an order that is shipped, and returns the order.
pub async fn shipped_order(node: &Node, creator: &str) -> String {
    let mut seller = Seller { node: Node::with_backend(node.backend.clone()), token: creator.to_owned(), orders: 0 };
    let (drop, kim) = (seller.shipping_drop().await, seller.buyer(7, "Kim", "kim@example.com"));
    let order = seller.sell(&drop, kim, 1, Some(address("Kim Vogel", "DE"))).await;
    seller.send("POST", &format!("/v1/orders/{order}/shipments"), json!({"carrier": "UPS"})).await.expect(200);
    order
}

/// Two orders of Kim in two drops: two units to ship, and then one that needs no shipping.
async fn two_orders() -> (Seller, String, String) {
    let mut seller = Seller::new().await;
    let drops = [seller.shipping_drop().await, seller.node.drop(&seller.token, json!({"stock": 9})).await];
    let kim = seller.buyer(7, "kv", "kim@example.com");
    let first = seller.sell(&drops[0], kim, 2, Some(address("Kim Vogel", "DE"))).await;
    let second = seller.sell(&drops[1], kim, 1, None).await;
    (seller, first, second)
}

#[tokio::test]
async fn orders_of_all_drops_are_listed_and_filtered() {
    let (seller, first, second) = two_orders().await;
    let sale = seller.get(&format!("/v1/me/sales/{first}")).await;
    let row = ["reference", "product", "buyer_name", "buyer_email", "fulfillment"].map(|field| sale[field].clone());
    assert_eq!(json!(row), json!([order_reference(&first), "Poster", "kv", "kim@example.com", "to_ship"]));
    let (day, drop) = (&sale["paid_at"].as_str().expect("text")[..10], sale["drop_id"].as_str().expect("text"));
    for (query, expected) in [
        ("limit=1".to_owned(), vec![&second[..], &first[..]]),
        (format!("from={day}&to={day}&status=confirmed"), vec![&second[..], &first[..]]),
        (format!("drop_id={drop}"), vec![&first[..]]),
        ("status=to_ship".to_owned(), vec![&first[..]]),
        ("status=refunded".to_owned(), vec![]),
        ("to=2020-01-01".to_owned(), vec![]),
    ] {
        assert_eq!(seller.ids(&query).await, expected, "{query}");
    }
    let wrong = seller.send("GET", "/v1/me/sales?from=2027-01-02&to=2027-01-01", Value::Null).await;
    wrong.expect_invalid_fields(&["to"]);

    let other = seller.node.account("oz", "creator").await;
    for path in [format!("/v1/me/sales/{first}"), format!("/v1/me/sales?drop_id={drop}")] {
        seller.node.get(&path).token(&other).send().await.expect_problem(404, "not_found");
    }
    let foreign = seller.node.get(&format!("/v1/me/sales?q={first}")).token(&other).send().await;
    assert_eq!(foreign.expect(200).json()["items"], json!([]));
    let by_reference = format!("/v1/admin/orders?reference={}", order_reference(&first).replace('0', "o"));
    assert_eq!(items(&seller.node.get(&by_reference).token(OPERATOR_TOKEN).send().await.json(), "id"), [first]);
}

#[tokio::test]
async fn a_key_that_only_reads_neither_sees_nor_searches_addresses() {
    let (seller, first, _) = two_orders().await;
    let key = seller.send("POST", "/v1/me/api_keys", json!({"name": "Books", "rights": ["read"]})).await;
    let key = key.expect(201).text_at("key");
    let read = async |path: &str| seller.node.get(path).token(&key).send().await.expect(200).text;
    for path in ["/v1/me/sales", "/v1/me/sales.csv", "/v1/me/sales/changes"] {
        let text = read(path).await;
        assert!(text.contains(&first) && !text.contains("Vogel") && !text.contains("kim@"), "{text}");
    }
    assert!(!read("/v1/me/sales?q=vogel").await.contains(&first));
    assert!(read(&format!("/v1/me/sales?q={}", order_reference(&first))).await.contains(&first));
}

#[tokio::test]
async fn the_cursor_sees_each_correction_once_and_no_repeat() {
    let (seller, first, second) = two_orders().await;
    let (sale, mut cursor) = (format!("/v1/me/sales/{first}"), String::new());
    assert_eq!(seller.changed(&mut cursor).await, [&first[..], &second[..]]);
    let (shipment, to) = (format!("{sale}/shipments/1"), format!("{sale}/address"));
    seller.send("PUT", &to, address("Kim Vogel", "FR")).await.expect_invalid_fields(&["/country"]);
    let parcels = json!({"parcels": [{"order_id": first, "carrier": "UPS", "number": "1Z1"}]});
    for (method, path, body, fulfillment) in [
        ("PUT", &to[..], address("Kim Fuchs", "DE"), "to_ship"),
        ("POST", "/v1/me/shipments", parcels, "shipped"),
        ("PUT", &shipment[..], json!({"carrier": "UPS", "number": "1Z2"}), "shipped"),
        ("DELETE", &shipment[..], Value::Null, "to_ship"),
    ] {
        for expected in [vec![&first[..]], vec![]] {
            seller.node.backend.advance(1);
            seller.send(method, path, body.clone()).await.expect(200);
            assert_eq!(seller.changed(&mut cursor).await, expected, "{method} {path}");
        }
        assert_eq!(seller.get(&sale).await["fulfillment"], fulfillment);
    }
    let timeline = json!({"items": seller.get(&sale).await["timeline"]});
    let kinds = ["placed", "paid", "address_corrected", "shipped", "shipment_corrected", "shipment_undone"];
    assert_eq!(items(&timeline, "kind"), kinds);
    let to_ship = seller.send("GET", "/v1/me/shipments.csv", Value::Null).await.expect(200).text;
    assert!(to_ship.lines().count() == 2 && to_ship.contains("Kim Fuchs"), "{to_ship}");

    let shipments = format!("/v1/orders/{first}/shipments");
    let sent = seller.send("POST", &shipments, json!({"carrier": "ups", "number": "1Z3"})).await.expect(200).json();
    assert_eq!(items(&sent, "link"), ["https://www.ups.com/track?tracknum=1Z3"]);
    seller.send("PUT", &shipment, json!({"carrier": "DHL"})).await.expect_problem(404, "not_found");
    seller.send("PUT", &to, address("Kim Vogel", "DE")).await.expect_problem(409, "wrong_status");
}

#[tokio::test]
async fn a_refund_is_what_its_quote_said_and_acts_once() {
    let (seller, order, _) = two_orders().await;
    let quote = seller.get(&format!("/v1/orders/{order}/refund_quote?units=1&shipping=true")).await;
    assert_eq!((&quote["amount"]["amount"], &quote["can_restock"]), (&json!(5_489), &json!(true)));
    let refund = json!({"units": 1, "shipping": true, "expected_refundable": quote["refundable"]["amount"]});
    for _ in 0..2 {
        seller.refund(&order, "first", refund.clone()).await.expect(202);
    }
    assert_eq!(seller.get(&format!("/v1/me/sales/{order}")).await["pending_refunds"], quote["amount"]);
    let stale = json!({"amount": 1, "expected_refundable": quote["refundable"]["amount"]});
    seller.refund(&order, "stale", stale).await.expect_problem(409, "wrong_status");
    seller.send("POST", &format!("/v1/orders/{order}/shipments"), json!({"carrier": "DHL"})).await.expect(200);
    for (body, field) in [
        (json!({"shipping": true}), "/shipping"),
        (json!({"units": 0, "shipping": false}), "/units"),
        (json!({"units": 2}), "/units"),
        (json!({"shipping": true, "amount": 1}), "/amount"),
        (json!({"amount": 5_000}), "/amount"),
        (json!({"units": 1, "restock": true}), "/restock"),
    ] {
        let key = body.to_string().replace(|letter: char| !letter.is_alphanumeric(), "");
        seller.refund(&order, &key, body).await.expect_invalid_fields(&[field]);
    }
    seller.refund(&order, "rest", json!({})).await.expect(202);
    let found = seller.list("status=refunded&q=kim%40example.com").await;
    assert_eq!((&found[0]["id"], &found[0]["buyer_email"]), (&json!(order), &Value::Null));
}

#[tokio::test]
async fn no_list_is_shown_before_older_orders_are_indexed() {
    let mut seller = Seller::new().await;
    seller.node.backend.activate_version(3);
    let (drop, buyer) = (seller.shipping_drop().await, seller.buyer(7, "Kim", "kim@example.com"));
    let order = seller.sell(&drop, buyer, 1, Some(address("Kim", "DE"))).await;
    seller.node.backend.activate_latest_version();
    seller.send("GET", "/v1/me/sales", Value::Null).await.expect_problem(409, "wrong_status");
    seller.send("GET", "/v1/me/earnings", Value::Null).await.expect_problem(409, "wrong_status");
    seller.node.backend.execute(livedrop_domain::machine::scheduler::Tick::new(1_000).with_backfill());
    assert_eq!(seller.ids("status=to_ship").await, vec![order]);
    let earned = seller.get("/v1/me/earnings").await["totals"][0]["net"].take();
    assert_eq!(earned, seller.list("status=to_ship").await[0]["amount"]["amount"]);
}

#[tokio::test]
async fn earnings_are_shown_while_the_journal_lacks_older_orders() {
    let mut seller = Seller::new().await;
    seller.node.backend.activate_version(6);
    let drop = seller.shipping_drop().await;
    let buyer = seller.buyer(7, "Kim", "kim@example.com");
    seller.sell(&drop, buyer, 1, Some(address("Kim", "DE"))).await;
    let before = seller.get("/v1/me/earnings").await;
    assert_eq!((&before["totals"][0]["orders"], &before["taxes"]), (&json!(1), &Value::Null));

    seller.node.backend.activate_latest_version();
    assert_eq!(seller.get("/v1/me/earnings").await, before);
    for path in ["/v1/me/journal", "/v1/me/journal.csv", "/v1/me/taxes.csv"] {
        seller.send("GET", path, Value::Null).await.expect_problem(409, "wrong_status");
    }

    seller.node.backend.execute(livedrop_domain::machine::scheduler::Tick::new(1_000).with_backfill());
    let after = seller.get("/v1/me/earnings").await;
    assert_eq!((&after["totals"], &after["taxes"][0]["tax"]), (&before["totals"], &before["totals"][0]["tax"]));
}
