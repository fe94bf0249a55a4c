//! Tests of orders with several lines, and of orders that share a parcel.

use livedrop_domain::books::payments::{Dispute, ReportDispute};
use serde_json::{Value, json};

use crate::fixture::{Shop, TestResponse, euros};

fn item(sku: &str, stock: u64, price: u64) -> Value {
    json!({"sku": sku, "stock": stock, "price": euros(price)})
}

fn home() -> Value {
    json!({"name": "Eve Adams", "line1": "Birkenweg 4", "postal_code": "20457", "city": "Hamburg", "country": "DE"})
}

/// Sku and quantity of each line.
fn lines(order: &Value) -> Value {
    let lines = order["lines"].as_array().expect("an order has lines");
    lines.iter().map(|line| json!([line["sku"], line["quantity"]])).collect()
}

impl Shop {
    async fn selling_lines(terms: Value) -> Self {
        Shop::new().await.with_drop(terms).await
    }

    /// A cart for one mug, one bowl and five cups. Shipping costs 9 euros, and 2 for each further unit.
    async fn pottery() -> Self {
        let items = [item("mug", 1, 6_000), item("bowl", 1, 4_000), item("cup", 5, 1_000)];
        let ships_to = [json!({"country": "DE", "postage": euros(900), "additional_postage": euros(200)})];
        Shop::selling_lines(json!({"cart": true, "items": items, "ships_to": ships_to})).await
    }

    async fn place(&self, who: &str, sku: &str, key: &str) -> TestResponse {
        let body = json!({"drop_id": self.drop, "sku": sku, "quantity": 1});
        self.post_with_key("/v1/orders", who, key, body).await
    }

    async fn cart(&self, sku: &str, key: &str) -> String {
        self.place(&self.buyer, sku, key).await.expect(201).text_at("id")
    }

    async fn put(&self, path: String, body: Value) -> TestResponse {
        self.node.call("PUT", &path).json(body).token(&self.buyer).send().await
    }

    async fn set(&self, order: &str, sku: &str, quantity: u32) -> TestResponse {
        self.put(format!("/v1/orders/{order}/lines/{sku}"), json!({"quantity": quantity})).await
    }

    async fn address(&self, order: &str, address: Value) -> TestResponse {
        self.put(format!("/v1/orders/{order}/address"), address).await
    }

    async fn pay(&self, order: &str, amount: u64) -> TestResponse {
        let (path, key) = (format!("/v1/orders/{order}/pay?expected_amount={amount}"), format!("{order}-{amount}"));
        self.post_with_key(&path, &self.buyer, &key, json!({"payment_method": "pm_card_ok"})).await
    }

    async fn paid_mug(&self) -> String {
        let id = self.cart("mug", "first").await;
        self.address(&id, home()).await.expect(200);
        self.pay(&id, 6_900).await.expect(202);
        self.process_payment(&id).await;
        id
    }
}

#[tokio::test]
async fn refused_line_leaves_the_others_to_be_paid_at_once() {
    let shop = Shop::pottery().await;
    let rival = shop.node.account("lee", "buyer").await;
    shop.place(&rival, "bowl", "rival").await.expect(201);
    let id = shop.cart("mug", "key").await;
    shop.address(&id, home()).await.expect(200);
    shop.set(&id, "cup", 2).await.expect(200);
    shop.set(&id, "bowl", 1).await.expect_problem(409, "sold_out");
    shop.set(&id, "cup", 1_000).await.expect_problem(409, "cart_full");
    shop.set(&id, "cup", 1_001).await.expect_invalid_fields(&["/quantity"]);
    shop.set(&id, "vase", 1).await.expect_invalid_fields(&["/sku"]);
    shop.pay(&id, 8_000 + 1_300).await.expect(202);
    shop.process_payment(&id).await;
    let order = shop.order(&id).await;
    assert_eq!((&order["status"], lines(&order)), (&json!("confirmed"), json!([["mug", 1], ["cup", 2]])));
    assert_eq!((&order["sku"], &order["quantity"]), (&json!("mug"), &json!(1)));
}

#[tokio::test]
async fn second_tab_holds_nothing_twice_and_cannot_change_what_is_being_paid() {
    let shop = Shop::pottery().await;
    let id = shop.cart("mug", "key").await;
    shop.address(&id, home()).await.expect(200);
    let first = shop.set(&id, "cup", 1).await.expect(200).json();
    assert_eq!(shop.set(&id, "cup", 1).await.expect(200).json(), first);
    shop.pay(&id, 6_900).await.expect_problem(409, "amount_changed");
    shop.pay(&id, 8_100).await.expect(202);
    let problem = shop.set(&id, "cup", 0).await.expect_problem(409, "wrong_status");
    assert_eq!(problem["detail"], "The order is being paid, so its items cannot be changed now.");
}

#[tokio::test]
async fn repeated_purchase_gets_its_first_response_after_the_lines_have_changed() {
    let shop = Shop::pottery().await;
    let first = shop.place(&shop.buyer, "mug", "key").await.expect(201);
    let id = first.text_at("id");
    shop.set(&id, "cup", 2).await.expect(200);
    assert_eq!(shop.set(&id, "mug", 0).await.expect(200).text_at("sku"), "cup");
    assert_eq!(shop.place(&shop.buyer, "mug", "key").await.expect(201).json(), first.json());
    assert_eq!(shop.counts().await, json!([1, 0, 0]), "the mug is not held again");
}

#[tokio::test]
async fn emptying_carts_of_a_sold_out_item_makes_the_buyer_wait() {
    let shop = Shop::pottery().await;
    for key in ["a", "b"] {
        let id = shop.cart("cup", key).await;
        shop.set(&id, "mug", 1).await.expect(200);
        // Only what is kept into the second half of the hold counts.
        shop.node.backend.advance(301_000);
        shop.set(&id, "mug", 0).await.expect(200);
        assert_eq!(shop.set(&id, "cup", 0).await.expect(200).text_at("status"), "cancelled");
    }
    assert_eq!(shop.place(&shop.buyer, "mug", "c").await.json()["code"], "too_many_unpaid_holds");
}

#[tokio::test]
async fn sku_can_be_any_text() {
    let items = [item("a", 1, 100), item("Grün / M", 1, 100), item("../", 1, 100)];
    let shop = Shop::selling_lines(json!({"cart": true, "items": items})).await;
    let id = shop.cart("a", "key").await;
    shop.set(&id, "Gr%C3%BCn%20%2F%20M", 1).await.expect(200);
    let order = shop.set(&id, "%2E%2E%2F", 1).await.expect(200).json();
    assert_eq!(lines(&order), json!([["a", 1], ["Grün / M", 1], ["../", 1]]));
}

#[tokio::test]
async fn withdrawal_and_refund_can_name_the_most_lines_by_escaped_skus() {
    let skus: Vec<String> = ('🌀'..).take(100).map(|sign| sign.to_string().repeat(64)).collect();
    let items: Vec<Value> = skus.iter().map(|sku| item(sku, 1, 100)).collect();
    let shop = Shop::selling_lines(json!({"cart": true, "items": items})).await;
    let id = shop.cart(&skus[0], "key").await;
    for sku in &skus[1..] {
        let in_path: String = url::form_urlencoded::byte_serialize(sku.as_bytes()).collect();
        shop.set(&id, &in_path, 1).await.expect(200);
    }
    shop.pay(&id, 10_000).await.expect(202);
    shop.process_payment(&id).await;
    let named: Vec<Value> = skus.iter().map(|sku| json!({"sku": sku, "units": 1})).collect();
    // Python's `json.dumps` writes all other characters than ASCII like this.
    let escape = |unit: u16| match u8::try_from(unit) {
        Ok(byte) => char::from(byte).to_string(),
        Err(_) => format!("\\u{unit:04x}"),
    };
    let post = |path: &str, body: Value| {
        let escaped: String = body.to_string().encode_utf16().map(escape).collect();
        shop.node.post(path, Value::Null).body(escaped)
    };
    let notice = json!({"name": "Eve", "email": "eve@example.com", "order_id": id, "lines": named});
    post("/v1/withdrawal_notices", notice).token(&shop.buyer).send().await.expect(202);
    let refund = post(&format!("/v1/orders/{id}/refunds"), json!({"lines": named}));
    refund.token(&shop.creator).header("idempotency-key", "refund").send().await.expect(202);
}

#[tokio::test]
async fn free_item_is_confirmed_at_once_unless_it_starts_a_cart() {
    let items = [item("sticker", 5, 0), item("print", 5, 2_000)];
    let shop = Shop::selling_lines(json!({"items": items})).await;
    assert_eq!(shop.place(&shop.buyer, "sticker", "a").await.expect(201).text_at("status"), "confirmed");
    let id = shop.cart("print", "b").await;
    shop.set(&id, "sticker", 1).await.expect_problem(409, "no_cart");

    let shop = Shop::selling_lines(json!({"cart": true, "items": items})).await;
    let id = shop.cart("sticker", "a").await;
    assert_eq!(shop.set(&id, "sticker", 2).await.expect(200).text_at("status"), "reserved");
    let (pay, free) = (format!("/v1/orders/{id}/pay"), json!({"payment_method": "free"}));
    assert_eq!(shop.post_with_key(&pay, &shop.buyer, "pay", free).await.expect(202).text_at("status"), "confirmed");
}

#[tokio::test]
async fn item_with_its_own_price_is_paid_at_once_only_with_that_price() {
    let shop = Shop::selling_lines(json!({"items": [item("large", 5, 9_000), item("small", 5, 4_999)]})).await;
    let buy = async |sku: &str, query: &str| {
        let body = json!({"drop_id": shop.drop, "sku": sku, "quantity": 1, "payment_method": "pm_card_ok"});
        shop.post_with_key(&format!("/v1/orders{query}"), &shop.buyer, &format!("{sku}{query}"), body).await
    };
    buy("large", "").await.expect_problem(409, "amount_changed");
    buy("large", "?expected_amount=4999").await.expect_problem(409, "amount_changed");
    assert_eq!(shop.counts().await, json!([5, 0, 0]));
    assert_eq!(buy("large", "?expected_amount=9000").await.expect(201).text_at("status"), "paying");
    buy("small", "").await.expect(201);
}

#[tokio::test]
async fn later_order_to_the_same_address_joins_the_parcel() {
    let shop = Shop::pottery().await;
    let (first, later) = (shop.paid_mug().await, shop.cart("bowl", "later").await);
    let (mut elsewhere, mut retyped) = (home(), home());
    elsewhere["line1"] = json!("Birkenweg 5");
    retyped["name"] = json!("eve  adams");
    let order = shop.address(&later, elsewhere.clone()).await.expect(200).json();
    assert_eq!((&order["amount"], &order["ships_with"]), (&euros(4_900), &Value::Null));
    let order = shop.address(&later, retyped).await.expect(200).json();
    assert_eq!((&order["amount"], &order["ships_with"]), (&euros(4_200), &json!(first)));
    shop.pay(&later, 4_200).await.expect(202);
    for id in [first, later] {
        shop.address(&id, elsewhere.clone()).await.expect_problem(409, "shared_parcel");
    }
}

#[tokio::test]
async fn later_order_does_not_join_a_parcel_that_is_on_hold() {
    let shop = Shop::pottery().await;
    let (first, later) = (shop.paid_mug().await, shop.cart("bowl", "later").await);
    let order_id = first.parse().expect("it is an id");
    shop.node.backend.execute(ReportDispute {
        order_id,
        from: None,
        to: Dispute::Open,
        amount: None,
        still_lost: None,
    });
    let order = shop.address(&later, home()).await.expect(200).json();
    assert_eq!((&order["amount"], &order["ships_with"]), (&euros(4_900), &Value::Null));
}

#[tokio::test]
async fn order_whose_parcel_has_left_shows_the_full_rate_before_it_is_charged() {
    let shop = Shop::pottery().await;
    let (first, later) = (shop.paid_mug().await, shop.cart("bowl", "later").await);
    shop.address(&later, home()).await.expect(200);
    shop.ship(&first, json!({"carrier": "DHL"})).await.expect(200);
    shop.pay(&later, 4_200).await.expect_problem(409, "amount_changed");
    let order = shop.order(&later).await;
    assert_eq!((&order["amount"], &order["ships_with"]), (&euros(4_900), &Value::Null));
    shop.pay(&later, 4_900).await.expect(202);
}
