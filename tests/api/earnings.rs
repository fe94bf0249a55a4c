//! Tests of earnings and payouts, with the payment worker and the sandbox gateway.

use livedrop_domain::books::payments::{self, Gateway, GatewayMode, Outcome, PaymentTerms, SettingSource};
use livedrop_domain::operating::members;
use serde_json::{Value, json};

use crate::fixture::{OPERATOR_TOKEN, Shop, TestResponse, items, lanterns};

/// A shop with a paid order of 49.99 and 4.90 shipping. Returns the order and the path of the creator for operators.
async fn shop_with_a_sale() -> (Shop, String, String) {
    let shop = lanterns().await;
    let order = shop.paid_parcel("first").await;
    let creator = shop.read("/v1/me", &shop.creator).await["id"].as_str().map(|id| format!("/v1/admin/creators/{id}"));
    (shop, order, creator.expect("an account has an id"))
}

fn transfer(amount: u64, reference: &str) -> Value {
    json!({"amount": {"amount": amount, "currency": "EUR"}, "reference": reference})
}

impl Shop {
    async fn read(&self, path: &str, who: &str) -> Value {
        self.node.get(path).token(who).send().await.expect(200).json()
    }

    async fn record_payout(&self, creator: &str, version: u64, key: &str, body: Value) -> TestResponse {
        let request = self.node.post(&format!("{creator}/payouts"), body).token(OPERATOR_TOKEN);
        request.header("if-match", &format!("\"{version}\"")).header("idempotency-key", key).send().await
    }

    async fn owed(&self, creator: &str) -> Value {
        self.read(&format!("{creator}/earnings"), OPERATOR_TOKEN).await["balances"][0]["owed"].clone()
    }
}

#[tokio::test]
async fn a_refund_in_a_later_month_leaves_the_month_of_the_sale_unchanged() {
    let (shop, order, creator) = shop_with_a_sale().await;
    let first = shop.read("/v1/me/earnings", &shop.creator).await;
    let totals = json!([{
        "currency": "EUR", "livemode": false, "orders": 1, "sales": 4_999, "shipping": 490, "refunds": 0, "disputes": 0,
        "fee": 0, "net": 5_489, "tax": 359, "paid_directly": 0, "revenue": 4_672, "shipping_revenue": 458,
    }]);
    assert_eq!(first["totals"], totals);
    let refund = format!("/v1/orders/{order}/refunds");
    shop.post_with_key(&refund, &shop.creator, "refund", json!({"amount": 1_000})).await.expect(202);
    shop.node.backend.advance(93 * 86_400_000);
    shop.process_payment(&order).await;

    let month = first["period"].as_str().expect("it is text");
    let past = shop.read(&format!("{creator}/earnings?month={month}"), OPERATOR_TOKEN).await;
    assert_eq!((&past["totals"], &past["balances"][0]["owed"]), (&totals, &json!(4_489)));
    let quarter = &shop.read("/v1/admin/earnings", OPERATOR_TOKEN).await["items"][0];
    assert_eq!((&quarter["totals"][0]["net"], &quarter["months"][1]), (&json!(-1_000), &json!(month)));
    for path in [format!("{creator}/earnings.csv"), "/v1/admin/earnings.csv".to_owned()] {
        let table = shop.node.get(&path).token(OPERATOR_TOKEN).send().await.expect(200).text;
        assert_eq!(table.lines().count(), 2, "{table}");
        assert!(table.ends_with(",EUR,false,0,0.00,0.00,10.00,0.00,0.00,-10.00,-0.65,0.00,-9.35\r\n"), "{table}");
    }
    let wrong = shop.node.get("/v1/admin/earnings?quarter=2026-11").token(OPERATOR_TOKEN).send().await;
    wrong.expect_invalid_fields(&["quarter"]);
}

#[tokio::test]
async fn creators_are_listed_in_pages() {
    let (shop, ..) = shop_with_a_sale().await;
    let other = shop.node.account("oz", "creator").await;
    shop.node.drop(&other, json!({"stock": 1})).await;
    shop.node.account("idle", "creator").await;
    let first = shop.read("/v1/admin/earnings?limit=1", OPERATOR_TOKEN).await;
    let cursor = first["next_cursor"].as_str().expect("there is another one");
    let second = shop.read(&format!("/v1/admin/earnings?limit=1&cursor={cursor}"), OPERATOR_TOKEN).await;
    assert_ne!(items(&first, "creator_id"), items(&second, "creator_id"));
    assert_eq!((items(&second, "creator_id").len(), &second["has_more"]), (1, &json!(false)));
}

#[tokio::test]
async fn a_payout_is_recorded_once_however_it_is_repeated() {
    let (shop, _, creator) = shop_with_a_sale().await;
    let blind = shop.node.post(&format!("{creator}/payouts"), transfer(5_489, "TX-1")).token(OPERATOR_TOKEN);
    blind.send().await.expect_problem(428, "if_match_required");
    shop.record_payout(&creator, 0, "a", transfer(5_490, "TX-1")).await.expect_invalid_fields(&["/amount"]);
    let empty = shop.record_payout(&creator, 0, "b", transfer(0, " ")).await;
    empty.expect_invalid_fields(&["/amount/amount", "/reference"]);

    let recorded = shop.record_payout(&creator, 0, "c", transfer(2_000, "TX-1")).await.expect(201).json();
    assert_eq!(shop.record_payout(&creator, 0, "c", transfer(2_000, "TX-1")).await.expect(201).json(), recorded);
    shop.record_payout(&creator, 0, "d", transfer(2_000, "TX-2")).await.expect_problem(412, "changed_since");
    shop.record_payout(&creator, 1, "e", transfer(2_000, "TX-1")).await.expect_invalid_fields(&["/reference"]);
    assert_eq!(shop.read("/v1/me/payouts", &shop.creator).await["items"], json!([recorded]));
    assert_eq!(shop.owed(&creator).await, json!(3_489));

    let mut advance = transfer(10_000, "TX-3");
    advance["allow_overpayment"] = json!(true);
    shop.record_payout(&creator, 1, "f", advance).await.expect(201);
    assert_eq!(shop.owed(&creator).await, json!(-6_511));
    for _ in 0..2 {
        let void = shop.node.call("POST", &format!("{creator}/payouts/2/void")).token(OPERATOR_TOKEN).send().await;
        assert!(void.expect(200).json()["voided_at"].is_string());
    }
    assert_eq!(shop.owed(&creator).await, json!(3_489));
    let actions = items(&shop.read("/v1/admin/audit?limit=100", OPERATOR_TOKEN).await, "action");
    let count = |action: &str| actions.iter().filter(|other| *other == action).count();
    assert_eq!((count("payout.recorded"), count("payout.voided")), (2, 1));
}

#[tokio::test]
async fn only_an_operator_closes_an_account_that_is_owed_real_money() {
    let shop = Shop::selling(crate::fixture::Node::new(), json!({"stock": 5})).await;
    let backend = &shop.node.backend;
    backend.execute(members::Register { node_id: 1, incarnation: [1; 16], secret: None });
    backend.execute(payments::ReportGateway {
        node_id: 1,
        mode: GatewayMode::StripeLive,
        source: SettingSource::Named,
    });
    let order = shop.buy("first", None).await.expect(201);
    let (order_id, buyer_id) = (order.text_at("id").parse().unwrap(), order.text_at("buyer_id").parse().unwrap());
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
    backend.execute(payments::Pay { order_id, buyer_id, terms });
    for (attempt, result) in [(1, Outcome::Created { intent_id: "pi_1".into() }), (2, Outcome::Succeeded)] {
        backend.execute(payments::Report { order_id, attempt, result });
    }
    shop.node.call("POST", &format!("/v1/drops/{}/end", shop.drop)).token(&shop.creator).send().await.expect(200);

    let id = shop.node.get("/v1/me").token(&shop.creator).send().await.expect(200).text_at("id");
    let refusal =
        shop.node.call("DELETE", "/v1/me").token(&shop.creator).send().await.expect_problem(409, "wrong_status");
    assert!(refusal["detail"].as_str().is_some_and(|detail| detail.contains("owes you 49.99 EUR")), "{refusal}");
    shop.node.call("DELETE", &format!("/v1/admin/accounts/{id}")).token(OPERATOR_TOKEN).send().await.expect(204);
    let creator = format!("/v1/admin/creators/{id}");
    assert_eq!(shop.read("/v1/admin/earnings", OPERATOR_TOKEN).await["items"][0]["account_closed"], json!(true));
    let payout = shop.record_payout(&creator, 0, "last", transfer(4_999, "TX-1")).await.expect(201).json();
    assert_eq!((&payout["livemode"], shop.owed(&creator).await), (&json!(true), json!(0)));
}
