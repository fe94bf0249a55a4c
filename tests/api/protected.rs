//! Tests of protected drops, with the payment worker and the sandbox gateway.

use std::collections::BTreeSet;

use base64::Engine;
use base64::engine::general_purpose::{STANDARD_NO_PAD, URL_SAFE_NO_PAD};
use livedrop_consensus::backend::read_state;
use livedrop_domain::selling::orders;
use livedrop_proto::proof;
use livedrop_serializers::format;
use serde_json::{Value, json};
use tempfile::TempDir;

use crate::fixture::{NOW, OPERATOR_TOKEN, Shop, TestResponse, caller_limits, with_mail};

async fn selling(mut terms: Value) -> (Shop, TempDir) {
    let (node, outbox) = with_mail(caller_limits());
    (terms["stock"], terms["per_customer_limit"], terms["protected"]) = (json!(5), json!(1), json!(true));
    (Shop::selling(node, terms).await, outbox)
}

impl Shop {
    async fn confirmed(&self, name: &str) -> String {
        let token = self.node.account(name, "buyer").await;
        self.node.verify_email(name).await;
        token
    }

    async fn reserve_as(&self, buyer: &str, key: &str) -> TestResponse {
        self.node.buy(buyer, &self.drop, 1, key).send().await
    }

    /// Pays, keeping the hold after a decline, and returns the order afterwards.
    async fn pay_as(&self, buyer: &str, order: &str, card: &str) -> Value {
        let path = format!("/v1/orders/{order}/pay?hold_on_decline=true");
        self.post_with_key(&path, buyer, card, json!({"payment_method": card})).await.expect(202);
        self.process_payment(order).await;
        self.node.get(&format!("/v1/orders/{order}")).token(buyer).send().await.expect(200).json()
    }
}

#[tokio::test]
async fn a_mailbox_and_a_card_each_get_one_share() {
    let (shop, _outbox) = selling(json!({})).await;
    let (kim, kim_again, lou) =
        (shop.confirmed("kim").await, shop.confirmed("kim+2").await, shop.confirmed("lou").await);
    shop.reserve_as(&shop.buyer, "key").await.expect_problem(409, "email_not_verified");
    let first = shop.reserve_as(&kim, "key").await.expect(201).text_at("id");
    let refused = shop.reserve_as(&kim_again, "key").await.expect_problem(409, "mailbox_limit_reached");
    assert!(!refused.to_string().contains("kim"), "{refused}");
    assert_eq!(shop.pay_as(&kim, &first, "pm_card_shared").await["status"], "confirmed");

    let second = shop.reserve_as(&lou, "key").await.expect(201).text_at("id");
    let declined = shop.pay_as(&lou, &second, "pm_card_shared").await;
    assert_eq!(
        (&declined["status"], &declined["payment"]["declined"]),
        (&json!("reserved"), &json!("card_limit_reached"))
    );
    let paid = shop.pay_as(&lou, &second, "pm_card_ok").await;
    assert_eq!((&paid["status"], paid.get("card_unchecked")), (&json!("confirmed"), None));
}

#[tokio::test]
async fn no_response_or_export_has_the_digest_of_a_mailbox_or_card() {
    let (shop, _outbox) = selling(json!({})).await;
    let kim = shop.confirmed("kim").await;
    let order = shop.reserve_as(&kim, "key").await.expect(201).text_at("id");
    assert_eq!(shop.pay_as(&kim, &order, "pm_card_shared").await["status"], "confirmed");
    let stored = read_state(&*shop.node.backend, |view| orders::get(view, order.parse().unwrap()));
    let stored = stored.unwrap().value.unwrap();
    let claims = stored.claims.as_ref().unwrap();
    let spellings = [claims.mailbox.unwrap().0, claims.card.unwrap().0].map(|digest| {
        let hex: String = digest.iter().map(|byte| format!("{byte:02x}")).collect();
        [hex, STANDARD_NO_PAD.encode(digest), URL_SAFE_NO_PAD.encode(digest), json!(digest).to_string()]
    });

    let document = shop.node.get("/openapi.json").send().await.json();
    let routes = document["paths"].as_object().unwrap().iter().filter(|(_, methods)| methods["get"].is_object());
    let routes = routes.filter(|(_, methods)| !methods["get"].to_string().contains("text/event-stream"));
    let ids = [shop.drop.clone(), order.clone(), stored.buyer_id.to_string()];
    let paths: BTreeSet<String> = routes.flat_map(|(path, _)| ids.iter().map(|id| path.replace("{id}", id))).collect();
    let mut mentions = 0;
    for path in paths.iter().filter(|path| !path.contains('{')) {
        for token in [kim.as_str(), shop.creator.as_str(), OPERATOR_TOKEN] {
            let body = shop.node.get(path).token(token).send().await.text;
            mentions += usize::from(body.contains(&order));
            for spelling in spellings.as_flattened() {
                assert!(!body.contains(spelling), "{path}: {body}");
            }
        }
    }
    assert!(mentions >= 5, "only {mentions} responses were about the order");
}

#[tokio::test]
async fn an_account_that_does_not_pay_is_told_how_long_to_wait() {
    let (node, _outbox) = with_mail(caller_limits());
    let shop = Shop::selling(node, json!({"stock": 1, "hold_seconds": 600})).await;
    for key in ["first", "second"] {
        let order = shop.reserve_as(&shop.buyer, key).await.expect(201).text_at("id");
        // Only what is kept into the second half of the hold counts.
        shop.node.backend.advance(301_000);
        shop.node.post(&format!("/v1/orders/{order}/cancel"), json!({})).token(&shop.buyer).send().await.expect(200);
    }
    let refused = shop.reserve_as(&shop.buyer, "third").await.expect_problem(409, "too_many_unpaid_holds");
    assert!(refused.to_string().contains("again in 10 minutes"), "{refused}");
}

#[tokio::test]
async fn an_account_with_ten_declines_cannot_pay() {
    let (node, _outbox) = with_mail(caller_limits());
    let shop = Shop::selling(node, json!({"stock": 5})).await;
    for number in 0..10 {
        let order = shop.buy(&format!("key-{number}"), Some("pm_card_declined")).await.expect(201).text_at("id");
        shop.process_payment(&order).await;
    }
    shop.buy("more", Some("pm_card_ok")).await.expect_problem(409, "too_many_declines");
    let order = shop.buy("hold", None).await.expect(201).text_at("id");
    let (path, card) = (format!("/v1/orders/{order}/pay"), json!({"payment_method": "pm_card_ok"}));
    shop.post_with_key(&path, &shop.buyer, "pay", card).await.expect_problem(409, "too_many_declines");
}

#[tokio::test]
async fn two_people_at_one_address_get_theirs_also_after_cancelling_once() {
    let ships_to = json!([{"country": "DE", "postage": {"amount": 490, "currency": "EUR"}}]);
    let (shop, _outbox) = selling(json!({"ships_to": ships_to})).await;
    for name in ["kim", "lou"] {
        let buyer = shop.confirmed(name).await;
        let first = shop.reserve_as(&buyer, "first").await.expect(201).text_at("id");
        shop.node.post(&format!("/v1/orders/{first}/cancel"), json!({})).token(&buyer).send().await.expect(200);
        let order = shop.reserve_as(&buyer, "second").await.expect(201).text_at("id");
        let home =
            json!({"name": name, "line1": "Hauptstraße 5", "postal_code": "01067", "city": "Dresden", "country": "DE"});
        shop.node.call("PUT", &format!("/v1/orders/{order}/address")).json(home).token(&buyer).send().await.expect(200);
        assert_eq!(shop.pay_as(&buyer, &order, "pm_card_ok").await["status"], "confirmed", "{name}");
    }
}

#[tokio::test]
async fn protection_is_validated_and_can_change_before_the_start() {
    let (shop, _outbox) = selling(json!({"starts_at": format::time(NOW.after_ms(60_000))})).await;
    let path = format!("/v1/drops/{}", shop.drop);
    let edit = |body: Value| shop.node.call("PATCH", &path).json(body).token(&shop.creator).send();
    let choice = async |body: Value| {
        let drop = edit(body).await.expect(200).json();
        json!([drop["protected"], drop["verified_email"], drop["checks"]])
    };
    let only_cards = json!([null, null, {"mailbox": false, "card": true}]);
    assert_eq!(choice(json!({"protected": false})).await, only_cards);
    assert_eq!(choice(json!({"protected": true})).await, json!([true, true, {"mailbox": true, "card": true}]));
    assert_eq!(choice(json!({"verified_email": false, "limit_per_card": false})).await, json!([null, null, null]));
    assert_eq!(choice(json!({"verified_email": true})).await, json!([null, true, {"mailbox": true, "card": false}]));
    edit(json!({"protected": true, "verified_email": false})).await.expect_invalid_fields(&["/verified_email"]);
    edit(json!({"protected": true, "per_customer_limit": 0})).await.expect_invalid_fields(&["/per_customer_limit"]);
    let product_id = shop.node.product(&shop.creator).await.text_at("id");
    let terms = json!({"product_id": product_id, "stock": 1, "protected": true, "per_customer_limit": 0});
    let unlimited = shop.node.post("/v1/drops", terms);
    unlimited.token(&shop.creator).send().await.expect_invalid_fields(&["/per_customer_limit"]);
    shop.node.backend.advance(60_000);
    edit(json!({"protected": true})).await.expect_problem(409, "wrong_status");
}

#[tokio::test]
async fn public_files_name_the_checks_and_released_verifiers_accept_them() {
    let (shop, _outbox) = selling(json!({"mode": "draw", "draw_at": format::time(NOW.after_ms(60_000))})).await;
    let (node, path) = (&shop.node, format!("/v1/drops/{}", shop.drop));
    let enter = |token: &str| node.call("PUT", &format!("{path}/entry")).json(json!({})).token(token).send();
    enter(&shop.confirmed("kim").await).await.expect(200);
    enter(&shop.confirmed("kim+2").await).await.expect_problem(409, "mailbox_limit_reached");
    node.backend.advance(60_000);
    node.backend.advance(1);
    node.post(&format!("{path}/end"), json!({})).token(&shop.creator).send().await.expect(200);
    let draw = node.get(&format!("{path}/draw")).send().await.expect(200);
    let ledger = node.get(&format!("{path}/ledger")).send().await.expect(200);
    for file in [&draw, &ledger] {
        assert_eq!(file.json()["checks"], json!({"mailbox": true, "card": true}));
    }
    assert!(proof::check_draw(&serde_json::from_str(&draw.text).expect("it is valid")).is_ok());
    assert_eq!(proof::check_ledger(&serde_json::from_str(&ledger.text).expect("it is valid")), Ok(()));
}
