//! Tests of discount codes. The random test checks their amounts.

use livedrop_api::limits::{Options as CallerOptions, Rate};
use serde_json::{Value, json};

use crate::fixture::{Shop, TestResponse, caller_limits, euros, items, with_mail};

/// The address of many people.
const CROWD: &str = "192.0.2.7";

async fn create(shop: &Shop, code: Value) -> TestResponse {
    shop.node.post("/v1/me/discount_codes", code).token(&shop.creator).send().await
}

async fn quote(shop: &Shop, code: Value) -> TestResponse {
    shop.node.post("/v1/me/discount_codes/quote", code).token(&shop.creator).send().await
}

/// A new buyer reserves a unit, and asks the order to keep a code. Returns the buyer's token and the order's path.
async fn want(shop: &Shop, name: &str, code: &str) -> (String, String) {
    let buyer = shop.node.account(name, "buyer").await;
    let order_id = shop.node.buy(&buyer, &shop.drop, 1, name).send().await.expect(201).text_at("id");
    let path = format!("/v1/orders/{order_id}");
    let typed = json!({"code": code, "keep": true});
    shop.node.call("PUT", &format!("{path}/discount_code")).json(typed).token(&buyer).send().await.expect(200);
    (buyer, path)
}

async fn read(shop: &Shop, token: &str, path: &str) -> Value {
    shop.node.get(path).token(token).send().await.expect(200).json()
}

async fn pay(shop: &Shop, token: &str, order: &str, amount: u64) -> TestResponse {
    let path = format!("{order}/pay?expected_amount={amount}");
    shop.post_with_key(&path, token, &format!("pay-{amount}"), json!({"payment_method": "pm_card_ok"})).await
}

async fn apply(shop: &Shop, order_id: &str, code: &str) -> TestResponse {
    let path = format!("/v1/orders/{order_id}/discount_code");
    shop.node.call("PUT", &path).json(json!({"code": code})).token(&shop.buyer).send().await
}

#[tokio::test]
async fn codes_that_cannot_work_are_refused_with_their_field() {
    let shop = Shop::new().await.with_drop(json!({"stock": 9})).await;
    create(&shop, json!({"code": "TAKEN", "percent_off": "10"})).await.expect(201);

    let dollars = json!({"amount": 500, "currency": "USD"});
    for (code, pointer) in [
        (json!({"code": "ta ken", "percent_off": "5"}), "/code"),
        (json!({"code": " x ", "percent_off": "5"}), "/code"),
        (json!({"code": "X".repeat(41), "percent_off": "5"}), "/code"),
        (json!({"code": "NEW"}), "/percent_off"),
        (json!({"code": "NEW", "percent_off": "5", "free_shipping": true}), "/percent_off"),
        (json!({"code": "NEW", "percent_off": "0"}), "/percent_off"),
        (json!({"code": "NEW", "percent_off": "100.5"}), "/percent_off"),
        (json!({"code": "NEW", "amount_off": euros(0)}), "/amount_off"),
        (json!({"code": "NEW", "percent_off": "5", "max_uses": 0}), "/max_uses"),
        (json!({"code": "NEW", "percent_off": "5", "ends_at": "2020-01-01T00:00:00Z"}), "/ends_at"),
        (json!({"code": "NEW", "percent_off": "5", "drop_id": "mugs"}), "/drop_id"),
        (json!({"code": "NEW", "amount_off": dollars, "drop_id": shop.drop}), "/drop_id"),
    ] {
        quote(&shop, code.clone()).await.expect_invalid_fields(&[pointer]);
        create(&shop, code).await.expect_invalid_fields(&[pointer]);
    }
}

#[tokio::test]
async fn the_bill_adds_up_with_the_fields_that_released_clients_know() {
    let shop = Shop::new().await.with_drop(json!({"stock": 9})).await;
    create(&shop, json!({"code": "TEN", "percent_off": "10"})).await.expect(201);
    let order_id = shop.buy("key", None).await.expect(201).text_at("id");

    let order = apply(&shop, &order_id, "ten").await.expect(200).json();
    let bill = &order["bill"];
    assert_eq!(
        json!([bill["subtotal"], bill["reduction"], bill["total"], order["amount"]]),
        json!([euros(4_999), euros(500), euros(4_499), euros(4_499)])
    );
    assert_eq!(apply(&shop, &order_id, "TEN").await.expect(200).json(), order, "repeating it changes nothing");
}

#[tokio::test]
async fn guesses_are_limited_and_a_right_code_does_not_reset_them() {
    let shop = Shop::with_mail().await.with_drop(json!({"stock": 9})).await;
    create(&shop, json!({"code": "TEN", "percent_off": "10"})).await.expect(201);
    let order_id = shop.buy("key", None).await.expect(201).text_at("id");

    for guess in 0..20 {
        let response = apply(&shop, &order_id, &format!("GUESS{guess}")).await;
        if response.status == 429 {
            assert!(guess >= 3, "a typing error or two must not lock anybody out");
            let seconds = response.header("retry-after").to_owned();
            assert!(response.text_at("detail").contains(&format!("in {seconds} second")), "{}", response.json());

            // The code that the order has is no guess.
            apply(&shop, &order_id, "ten").await.expect(200);
            return;
        }
        response.expect(422);
        apply(&shop, &order_id, "TEN").await;
    }
    panic!("twenty guesses were answered");
}

#[tokio::test]
async fn wrong_codes_keep_nobody_on_their_network_from_signing_in() {
    let failures_per_address = Rate { per_minute: 1, burst: 5 };
    let (node, _outbox) = with_mail(CallerOptions { failures_per_address, ..caller_limits() });
    let shop = Shop::selling(node, json!({"stock": 999})).await;
    let sign_in = async || {
        let wrong = json!({"email": "nobody@example.com", "password": "not the password"});
        shop.node.post("/v1/sessions", wrong).with_peer(CROWD).send().await
    };

    for guesser in 0..10 {
        let name = format!("guesser{guesser}");
        let buyer = shop.node.account(&name, "buyer").await;
        let order_id = shop.node.buy(&buyer, &shop.drop, 1, &name).send().await.expect(201).text_at("id");
        let path = format!("/v1/orders/{order_id}/discount_code");

        for _ in 0..2 {
            let guess = shop.node.call("PUT", &path).json(json!({"code": "GUESS"})).token(&buyer).with_peer(CROWD);
            let response = guess.send().await;
            if response.status == 429 {
                response.expect_problem(429, "too_many_requests");
                sign_in().await.expect_problem(401, "bad_credentials");
                return;
            }
        }
    }
    panic!("a network has guessed without a limit");
}

#[tokio::test]
async fn a_kept_code_waits_for_a_use_and_its_bill_says_why() {
    let shop = Shop::new().await.with_drop(json!({"stock": 9})).await;
    create(&shop, json!({"code": "FIRST", "percent_off": "10", "max_uses": 1})).await.expect(201);
    let (early, abandoned) = want(&shop, "early", "FIRST").await;
    let (late, order) = want(&shop, "late", "FIRST").await;

    let bill = read(&shop, &late, &format!("{order}/bill")).await;
    assert_eq!(json!([bill["total"], bill["discount"]["reason"]]), json!([euros(4_999), "in_carts"]));
    assert!(bill["discount"]["explanation"].as_str().is_some_and(|words| words.contains("check again")), "{bill}");
    assert_eq!(items(&read(&shop, &shop.creator, "/v1/me/discount_codes").await, "status"), ["in_carts"]);

    shop.node.call("POST", &format!("{abandoned}/cancel")).token(&early).send().await.expect(200);
    assert_eq!(read(&shop, &late, &format!("{order}/bill")).await["total"], euros(4_499));

    // A client that reads only the order learns the new total too.
    pay(&shop, &late, &order, 4_999).await.expect_problem(409, "amount_changed");
    assert_eq!(read(&shop, &late, &order).await["amount"], euros(4_499));
    pay(&shop, &late, &order, 4_499).await.expect(202);
}

#[tokio::test]
async fn an_ended_code_keeps_its_field_and_charges_only_the_total_of_the_bill() {
    let shop = Shop::new().await.with_drop(json!({"stock": 9})).await;
    let id = create(&shop, json!({"code": "TEN", "percent_off": "10"})).await.expect(201).text_at("id");
    let (buyer, order) = want(&shop, "early", "TEN").await;
    shop.node.call("POST", &format!("/v1/me/discount_codes/{id}/end")).token(&shop.creator).send().await.expect(200);

    pay(&shop, &buyer, &order, 4_499).await.expect_problem(409, "discount_code_unavailable");
    let bill = read(&shop, &buyer, &format!("{order}/bill")).await;
    assert_eq!(
        json!([bill["total"], bill["discount"]["reason"], bill["takes_discount_code"]]),
        json!([euros(4_999), "ended", true])
    );
    pay(&shop, &buyer, &order, 4_999).await.expect(202);
}

#[tokio::test]
async fn a_code_is_found_without_its_accents_and_punctuation_at_the_checkout_and_among_the_sales() {
    let shop = Shop::new().await.with_drop(json!({"stock": 9})).await;
    for code in ["ÉTÉ10", "SPRING-15", "SPRING.15", "BLACKFRIDAY"] {
        create(&shop, json!({"code": code, "percent_off": "10"})).await.expect(201);
    }

    let order_id = shop.buy("key", None).await.expect(201).text_at("id");
    for (typed, meant) in [("ete10", "ÉTÉ10"), ("spring-15", "SPRING-15"), ("black_friday", "BLACKFRIDAY")] {
        assert_eq!(apply(&shop, &order_id, typed).await.expect(200).text_at("discount_code"), meant);
    }
    apply(&shop, &order_id, "ete1").await.expect_problem(422, "discount_code_unknown");

    pay(&shop, &shop.buyer, &format!("/v1/orders/{order_id}"), 4_499).await.expect(202);
    shop.process_payment(&order_id).await;
    for (query, count) in [("blackfriday", 1), ("Black%20Friday", 1), ("ete10", 0)] {
        let found = read(&shop, &shop.creator, &format!("/v1/me/sales?q={query}")).await;
        assert_eq!(items(&found, "id").len(), count, "{query}");
    }
}

#[tokio::test]
async fn one_network_holds_only_its_share_of_the_uses() {
    let shop = Shop::with_mail().await.with_drop(json!({"stock": 99, "share_per_source": true})).await;
    create(&shop, json!({"code": "FIRST20", "percent_off": "20", "max_uses": 20})).await.expect(201);

    for (name, peer, status) in [("a", CROWD, 200), ("b", CROWD, 200), ("c", CROWD, 409), ("d", "192.0.2.8", 200)] {
        let buyer = shop.node.account(&format!("buyer-{name}"), "buyer").await;
        let order_id = shop.node.buy(&buyer, &shop.drop, 1, name).send().await.expect(201).text_at("id");
        let typing = shop.node.call("PUT", &format!("/v1/orders/{order_id}/discount_code"));
        typing.json(json!({"code": "FIRST20"})).token(&buyer).with_peer(peer).send().await.expect(status);
    }
}
