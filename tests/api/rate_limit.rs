//! Tests of rate limits and their headers.

use std::sync::Arc;
use std::time::Instant;

use livedrop_api::limits::{AUDITED_ACTIONS, Options as CallerOptions, Policy, Rate, Subject};
use livedrop_domain::AccountId;
use livedrop_fakes::FakeBackend;
use serde_json::json;

use crate::fixture::{NOW, Node, PASSWORD, caller_limits};

fn limited(account: u32, address: u32) -> Node {
    let rate = |burst| Rate { per_minute: 60, burst };
    let limits = CallerOptions { account: rate(account), address: rate(address), ..caller_limits() };
    Node::with_limits(Arc::new(FakeBackend::at(NOW)), limits)
}

#[tokio::test]
async fn a_rate_limited_account_gets_retry_after() {
    let node = limited(3, 1_000);
    let token = Node::with_backend(Arc::clone(&node.backend)).account("ada", "buyer").await;
    // The first request with the token of another node counts towards its address only.
    let first = node.get("/v1/me").token(&token).send().await.expect(200);
    assert_eq!(first.header("ratelimit-policy"), "\"address\";q=1000;w=1000");
    for left in (0..3).rev() {
        let response = node.get("/v1/me").token(&token).send().await.expect(200);
        assert_eq!(response.header("ratelimit-policy"), "\"account\";q=3;w=3");
        // There is no wait until the last request is used.
        assert_eq!(response.header("ratelimit"), format!("\"account\";r={left};t={}", u32::from(left == 0)));
    }
    let refused = node.get("/v1/me").token(&token).send().await;
    assert_eq!(refused.header("retry-after"), "1");
    assert_eq!(refused.header("ratelimit"), "\"account\";r=0;t=1", "as Retry-After says");
    assert_eq!(refused.json()["violated-policies"], json!(["account"]));
    refused.expect_problem(429, "rate_limited");
    node.state.limits.as_ref().expect("the stream is open").advance(1_000);
    node.get("/v1/me").token(&token).send().await.expect(200);
}

#[tokio::test]
async fn two_buyers_behind_one_address_both_buy() {
    let node = limited(5, 1_000);
    let creator = node.account("eve", "creator").await;
    let drop = node.drop(&creator, json!({"stock": 10})).await;
    for buyer in ["ada", "bob"] {
        let token = node.account(buyer, "buyer").await;
        for order in 0..3 {
            node.buy(&token, &drop, 1, &format!("{buyer}-{order}")).send().await.expect(201);
        }
    }
}

#[tokio::test]
async fn an_address_has_a_limit_of_its_own_and_a_network_of_ipv6_is_one_address() {
    let node = limited(1_000, 3);
    for _ in 0..3 {
        node.get("/v1/products").with_peer("2001:db8::1").send().await.expect(200);
    }
    let refused = node.get("/v1/products").with_peer("2001:db8::ffff").send().await;
    assert_eq!(refused.json()["violated-policies"], json!(["address"]));
    refused.expect_problem(429, "rate_limited");
    node.get("/v1/products").with_peer("2001:db8:0:1::1").send().await.expect(200);
    node.get("/livez").with_peer("2001:db8::1").send().await.expect(200);
    // A page has counted for its pictures.
    node.get("/pictures/pic_1/160").with_peer("2001:db8::1").send().await.expect_problem(404, "not_found");
}

#[tokio::test]
async fn forms_that_are_refused_by_a_page_count_too() {
    let node = limited(1_000, 3);
    let send = || {
        let form = node.call("POST", "/settings/name").header("accept", "text/html");
        form.header("content-length", "99999999").send()
    };
    for _ in 0..3 {
        assert!(send().await.expect(413).text.starts_with("<!doctype html>"));
    }
    send().await.expect_problem(429, "rate_limited");
}

#[tokio::test]
async fn wrong_passwords_are_throttled_by_address() {
    let failures_per_address = Rate { per_minute: 60, burst: 5 };
    let node =
        Node::with_limits(Arc::new(FakeBackend::at(NOW)), CallerOptions { failures_per_address, ..caller_limits() });
    let try_in = |name: usize, from: &'static str| {
        let body = json!({"email": format!("user{name}@example.com"), "password": "wrong"});
        node.post("/v1/sessions", body).with_peer(from)
    };
    for name in 0..5 {
        try_in(name, "192.0.2.1").send().await.expect_problem(401, "bad_credentials");
    }
    try_in(9, "192.0.2.1").send().await.expect_problem(429, "too_many_requests");
    try_in(9, "192.0.2.2").send().await.expect_problem(401, "bad_credentials");
}

async fn account_id(node: &Node, token: &str) -> AccountId {
    node.get("/v1/me").token(token).send().await.expect(200).json()["id"].as_str().unwrap().parse().unwrap()
}

/// Empties a bucket of an account, as thousands of requests would.
async fn use_up(node: &Node, token: &str, policy: Policy) {
    let subject = Subject { policy, name: u128::from_be_bytes(account_id(node, token).await.bytes()) };
    let limits = node.state.limits.as_ref().unwrap();
    for _ in 0..AUDITED_ACTIONS.burst {
        limits.check(subject, Instant::now()).await;
    }
}

#[tokio::test]
async fn an_account_that_has_used_up_its_changes_can_still_buy_unfollow_and_sign_in() {
    let node = Node::with_limits(Arc::new(FakeBackend::at(NOW)), caller_limits());
    let creator = node.account("eve", "creator").await;
    let drop = node.drop(&creator, json!({"stock": 10})).await;
    let following = format!("/v1/me/following/{}", account_id(&node, &creator).await);
    let ada = node.account("ada", "buyer").await;
    let rename = |token: &str| node.call("PATCH", "/v1/me").token(token).json(json!({"display_name": "Another"}));
    assert!(node.call("PUT", &following).token(&ada).send().await.status < 300);

    use_up(&node, &ada, Policy::Changes).await;
    let refused = rename(&ada).send().await;
    assert_eq!(refused.json()["violated-policies"], json!(["changes"]));
    assert!(refused.has("retry-after"));
    refused.expect_problem(429, "rate_limited");
    node.call("DELETE", &following).token(&ada).send().await.expect(204);
    node.call("PUT", &following).token(&ada).send().await.expect_problem(429, "rate_limited");
    node.buy(&ada, &drop, 1, "first").send().await.expect(201);
    node.sign_in("ada").await;

    node.state.limits.as_ref().unwrap().advance(6_000);
    rename(&ada).send().await.expect(200);

    // A seller is exempt once it has the full quota.
    use_up(&node, &creator, Policy::Changes).await;
    rename(&creator).send().await.expect_problem(429, "rate_limited");
    let restock = node.set_stock(&creator, &drop, "default", 1_000);
    restock.header("idempotency-key", "more").send().await.expect_problem(429, "rate_limited");
    node.post(&format!("/v1/drops/{drop}/end"), json!({})).token(&creator).send().await.expect(200);
    let account_id = node.get("/v1/me").token(&creator).send().await.text_at("id").parse().unwrap();
    node.backend.execute(livedrop_domain::people::accounts::VerifyEmail { account_id });
    rename(&creator).send().await.expect(200);
}

#[tokio::test]
async fn an_account_that_has_used_up_its_sign_ins_opens_no_session_but_can_sign_out() {
    let node = Node::with_limits(Arc::new(FakeBackend::at(NOW)), caller_limits());
    let ada = node.account("ada", "buyer").await;

    use_up(&node, &ada, Policy::SignIns).await;
    let refused = node.post("/v1/sessions", json!({"email": "ada@example.com", "password": PASSWORD})).send().await;
    assert_eq!(refused.json()["violated-policies"], json!(["sign_ins"]));
    refused.expect_problem(429, "rate_limited");
    node.call("DELETE", "/v1/sessions").token(&ada).send().await.expect(204);
    node.account("bob", "buyer").await;
}
