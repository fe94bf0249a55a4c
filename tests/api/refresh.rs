//! Tests of repeated refreshes, after a lost response or with two nodes at the same time.

use std::sync::Arc;

use serde_json::{Value, json};

use crate::fixture::{Node, TestResponse};

async fn exchange(node: &Node, token: &Value, key: &str) -> TestResponse {
    let call = node.post("/v1/sessions/refresh", json!({"refresh_token": token}));
    call.header("idempotency-key", key).send().await
}

/// Two nodes on one backend, and a refresh token.
async fn two_nodes() -> (Node, Node, Value) {
    let node = Node::new();
    node.account("ada", "buyer").await;
    let token = node.sign_in("ada").await["refresh_token"].clone();
    let other_node = Node::with_backend(Arc::clone(&node.backend));
    (node, other_node, token)
}

#[tokio::test]
async fn a_refresh_retried_on_another_node_returns_the_same_token() {
    let (node, other_node, token) = two_nodes().await;
    let first = exchange(&node, &token, "a").await.expect(200);
    assert!(!first.has("idempotent-replayed"));
    node.backend.advance(59_000);
    let again = exchange(&other_node, &token, "a").await.expect(200);
    assert_eq!(again.header("idempotent-replayed"), "true");
    assert_eq!(again.json()["refresh_token"], first.json()["refresh_token"]);
    for answer in [&first, &again] {
        other_node.get("/v1/me").token(&answer.text_at("access_token")).send().await.expect(200);
    }
    let next = exchange(&node, &first.json()["refresh_token"], "b").await.expect(200);
    assert_ne!(next.json()["refresh_token"], first.json()["refresh_token"]);
}

#[tokio::test]
async fn a_refresh_on_a_node_that_lags_can_be_retried() {
    let node = Node::new();
    node.account("ada", "buyer").await;
    let before = node.backend.fork();
    let token = node.sign_in("ada").await["refresh_token"].clone();
    let other_node = Node::with_backend(Arc::clone(&node.backend));
    node.backend.freeze_reads_at(&before);
    let first = exchange(&other_node, &token, "a").await.expect(200);
    let again = exchange(&node, &token, "a").await.expect(200);
    assert_eq!(again.json()["refresh_token"], first.json()["refresh_token"]);
}

#[tokio::test]
async fn a_reused_token_without_its_key_or_after_the_window_ends_the_session() {
    for (key, after_ms) in [("b", 0), ("a", 60_000)] {
        let (node, other_node, token) = two_nodes().await;
        let first = exchange(&node, &token, "a").await.expect(200);
        node.backend.advance(after_ms);
        exchange(&other_node, &token, key).await.expect_problem(401, "unauthenticated");
        exchange(&node, &first.json()["refresh_token"], "c").await.expect_problem(401, "unauthenticated");
    }
}

#[tokio::test]
async fn a_refresh_key_belongs_to_one_token_and_session() {
    let (node, other_node, token) = two_nodes().await;
    let first = exchange(&node, &token, "a").await.expect(200);
    exchange(&other_node, &first.json()["refresh_token"], "a").await.expect_problem(422, "idempotency_key_reused");
    node.call("DELETE", "/v1/sessions/current").token(&first.text_at("access_token")).send().await.expect(204);
    exchange(&other_node, &token, "a").await.expect_problem(401, "unauthenticated");
    exchange(&node, &token, "a b").await.expect_problem(400, "bad_request");
}
