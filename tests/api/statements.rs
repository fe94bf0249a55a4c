//! Tests of statements, of the stock ledger, and of drops that are not open to all.

use livedrop_proto::proof;
use livedrop_proto::rest::draws::{LatePurchase, Signed, StatementKind, StockLedger};
use livedrop_serializers::format;
use livedrop_workers::links::Purpose;
use serde_json::{Value, json};

use crate::fixture::{NOW, Node, OPERATOR_TOKEN, RequestBuilder, caller_limits, with_mail};

fn ask<'a>(node: &'a Node, token: &str, body: Value, key: &str) -> RequestBuilder<'a> {
    node.post("/v1/statements", body).token(token).header("idempotency-key", key)
}

async fn late_purchase(node: &Node, drop: &str, statement: &str) -> LatePurchase {
    let late = node.get(&format!("/v1/drops/{drop}/line?statement={statement}")).send().await.expect(200);
    serde_json::from_str(&late.text).expect("the answer has its type")
}

#[tokio::test]
async fn only_who_came_too_late_gets_a_statement() {
    let (node, _outbox) = with_mail(caller_limits());
    let (ada, bo) = (node.account("ada", "creator").await, node.account("bo", "buyer").await);
    let drop = node.drop(&ada, json!({"stock": 1})).await;
    let purchase = json!({"drop_id": drop, "quantity": 1});
    let placed = node.buy(&ada, &drop, 1, "first").send().await.expect(201);
    let refused = node.buy(&bo, &drop, 1, "late").send().await;
    let refused_at = refused.header("livedrop-index").to_owned();
    refused.expect_problem(409, "sold_out");
    for (token, body, key) in [
        (&bo, json!({"drop_id": drop, "quantity": 2}), "late"),
        (&bo, purchase.clone(), "another"),
        (&ada, purchase.clone(), "late"),
        (&ada, purchase.clone(), "first"),
    ] {
        ask(&node, token, body, key).send().await.expect_problem(404, "not_found");
    }
    let signed = ask(&node, &bo, purchase, "late").send().await.expect(200);
    let Signed { token, statement } = serde_json::from_str(&signed.text).expect("the answer has its type");
    assert_eq!((statement.kind, statement.log_index.to_string()), (StatementKind::SoldOut, refused_at));
    assert_eq!((&statement.iss[..], statement.sku.as_deref()), (crate::fixture::PUBLIC_URL, Some("default")));
    assert!(statement.at.is_some() && statement.alias.is_some_and(|alias| alias.starts_with("als_")));

    let late = late_purchase(&node, &drop, &token).await;
    let last = late.last.expect("the first order got the unit");
    assert_eq!(last.log_index.to_string(), placed.header("livedrop-index"));
    assert_eq!((late.given_back, late.offered, late.has_more), (0, 0, false));
    let cancel = format!("{}/cancel", placed.header("location"));
    node.post(&cancel, json!({})).token(&ada).send().await.expect(200);
    assert_eq!(late_purchase(&node, &drop, &token).await.given_back, 1);
    let another = node.drop(&ada, json!({"stock": 1})).await;
    let elsewhere = node.get(&format!("/v1/drops/{another}/line?statement={token}"));
    elsewhere.send().await.expect_invalid_fields(&["statement"]);
}

#[tokio::test]
async fn a_statement_with_another_character_is_none() {
    let (node, _outbox) = with_mail(caller_limits());
    let (ada, bo) = (node.account("ada", "creator").await, node.account("bo", "buyer").await);
    let drop = node.drop(&ada, json!({"stock": 1})).await;
    node.buy(&ada, &drop, 1, "first").send().await.expect(201);
    node.buy(&bo, &drop, 1, "late").send().await.expect_problem(409, "sold_out");
    let signed = ask(&node, &bo, json!({"drop_id": drop, "quantity": 1}), "late").send().await.expect(200);
    let (token, key) = (signed.text_at("token"), node.state.statement_key().expect("the cluster has its keys"));
    assert_eq!(key.open(&token).map(|claims| json!(claims)), Some(signed.json()["statement"].clone()));
    for (at, letter) in token.char_indices() {
        let another = if letter == 'A' { "B" } else { "A" };
        let changed = [&token[..at], another, &token[at + 1..]].concat();
        assert_eq!(key.open(&changed), None, "{at}");
    }
    // A session is no statement, and a statement opens no session.
    assert_eq!(key.open(&bo), None);
    node.get("/v1/me").token(&token).send().await.expect_problem(401, "unauthenticated");
    let published = node.get("/v1/statement_key").send().await.expect(200).json();
    assert_eq!(published, json!(key.public()));
    let of_sessions = node.get("/.well-known/jwks.json").send().await.expect(200).text;
    assert!(!of_sessions.contains(&key.public().x));
}

#[tokio::test]
async fn a_revoked_statement_key_proves_nothing_and_aliases_stay() {
    let (node, _outbox) = with_mail(caller_limits());
    let ada = node.account("ada", "creator").await;
    let bo = node.account("bo", "buyer").await;
    let drop = node.drop(&ada, json!({"stock": 1})).await;
    node.buy(&ada, &drop, 1, "first").send().await.expect(201);
    node.buy(&bo, &drop, 1, "late").send().await.expect_problem(409, "sold_out");

    let purchase = json!({"drop_id": drop, "quantity": 1});
    let before = ask(&node, &bo, purchase.clone(), "late").send().await.expect(200);
    let confirmation = node.link(Purpose::VerifyEmail, "bo");
    let unsubscribe = node.link(Purpose::Unsubscribe, "bo");

    node.call("DELETE", "/v1/admin/keys/statements").token(OPERATOR_TOKEN).send().await.expect(204);

    let with_old_key = format!("/v1/drops/{drop}/line?statement={}", before.text_at("token"));
    node.get(&with_old_key).send().await.expect_invalid_fields(&["statement"]);
    let after = ask(&node, &bo, purchase, "late").send().await.expect(200);
    assert_eq!(after.json()["statement"], before.json()["statement"]);
    late_purchase(&node, &drop, &after.text_at("token")).await;

    assert_ne!(node.get(&format!("/v1/email_verifications/{confirmation}")).send().await.status, 200);
    node.get(&format!("/v1/email_verifications/{}", node.link(Purpose::VerifyEmail, "bo"))).send().await.expect(200);
    assert_eq!(node.link(Purpose::Unsubscribe, "bo"), unsubscribe);
}

#[tokio::test]
async fn the_ledger_of_a_drop_says_where_each_unit_went() {
    let (node, _outbox) = with_mail(caller_limits());
    let (ada, bo) = (node.account("ada", "creator").await, node.account("bo", "buyer").await);
    let items = json!([{"sku": "\"lines\":[", "stock": 5}, {"sku": "L", "stock": 1}]);
    let drop = node.drop(&ada, json!({"items": items})).await;
    for stock in [4, 2] {
        node.set_stock(&ada, &drop, "L", stock).send().await.expect(200);
    }
    let purchase = json!({"drop_id": drop, "sku": "L", "quantity": 2});
    let buy = node.post("/v1/orders", purchase).token(&bo).header("idempotency-key", "key");
    let order = buy.send().await.expect(201).text_at("id");
    node.post(&format!("/v1/orders/{order}/cancel"), json!({})).token(&bo).send().await.expect(200);
    let path = format!("/v1/drops/{drop}/ledger");
    node.get(&path).send().await.expect_problem(409, "wrong_status");
    node.post(&format!("/v1/drops/{drop}/end"), json!({})).token(&ada).send().await.expect(200);
    let file = node.get(&path).send().await.expect(200);
    assert!(!file.text.contains("usr_"), "no account is named in public");
    let ledger: StockLedger = serde_json::from_str(&file.text).expect("the file has its type");
    assert_eq!(proof::check_ledger(&ledger), Ok(()));
    assert_eq!((ledger.through.to_string().as_str(), ledger.set_aside), (file.header("livedrop-index"), 2));
    let changes: Vec<String> = ledger.lines.iter().map(|line| line.split(' ').skip(2).take(3).collect()).collect();
    assert_eq!(changes, ["stocked05", "stocked11", "restocked13", "set_aside12", "held12", "given_back12"]);
    let key = node.state.statement_key().expect("the cluster has its keys");
    let claims = key.open(&ledger.statement).expect("the shop has signed it");
    assert_eq!((claims.kind, claims.root), (StatementKind::Ledger, Some(ledger.root)));
}

#[tokio::test]
async fn a_drop_from_before_has_no_ledger() {
    let node = Node::new();
    node.backend.activate_version(2);
    let ada = node.account("ada", "creator").await;
    let drop = node.drop(&ada, json!({"stock": 1})).await;
    node.backend.activate_latest_version();
    node.post(&format!("/v1/drops/{drop}/end"), json!({})).token(&ada).send().await.expect(200);
    node.get(&format!("/v1/drops/{drop}/ledger")).send().await.expect_problem(404, "not_found");
    node.get("/v1/statement_key").send().await.expect_problem(503, "overloaded");
}

#[tokio::test]
async fn early_access_is_for_a_code_or_for_old_followers() {
    let (node, _outbox) = with_mail(caller_limits());
    let ada = node.account("ada", "creator").await;
    let since = format::time(NOW.after_ms(1_000));
    let drop = node.drop(&ada, json!({"stock": 5, "access_code": "Early-Bird", "followers_since": since})).await;
    let seen = node.get(&format!("/v1/drops/{drop}")).send().await.expect(200);
    assert_eq!(seen.json()["access"], json!({"code": true, "followers_since": since}));
    assert!(!seen.text.to_lowercase().contains("early-bird"));
    let (bo, eve) = (node.account("bo", "buyer").await, node.account("eve", "buyer").await);
    let follow = node.call("PUT", &format!("/v1/me/following/{}", seen.text_at("creator_id")));
    follow.token(&eve).send().await.expect(204);
    node.buy(&eve, &drop, 1, "follower").send().await.expect(201);
    node.buy(&bo, &drop, 1, "stranger").send().await.expect_problem(409, "access_needed");
    let unlock = |code: &str| {
        node.call("PUT", &format!("/v1/drops/{drop}/access")).json(json!({"code": code})).token(&bo).send()
    };
    for _ in 0..3 {
        unlock("early").await.expect_invalid_fields(&["/code"]);
    }
    unlock("early-bird").await.expect_problem(429, "too_many_requests");
    node.state.limits.as_ref().expect("there are limits").advance(4_000);
    for _ in 0..2 {
        unlock(" EARLY-bird ").await.expect(204);
    }
    node.buy(&bo, &drop, 1, "unlocked").send().await.expect(201);
    let edit = node.call("PATCH", &format!("/v1/drops/{drop}")).json(json!({"access_code": "12345"}));
    edit.token(&ada).send().await.expect_invalid_fields(&["/access_code"]);
}
