//! Tests of rotating and revoking signing keys.

use std::sync::Arc;

use serde_json::Value;

use crate::fixture::{Node, OPERATOR_TOKEN};

fn access_token(session: &Value) -> String {
    session["access_token"].as_str().expect("it is text").to_owned()
}

async fn rotate(node: &Node) -> String {
    node.call("POST", "/v1/admin/keys").token(OPERATOR_TOKEN).send().await.expect(201).text_at("id")
}

async fn keys(node: &Node) -> Vec<(String, bool)> {
    let keys = node.get("/v1/admin/keys").token(OPERATOR_TOKEN).send().await.expect(200).json();
    let keys = keys["keys"].as_array().expect("a list").iter();
    keys.map(|key| (key["id"].as_str().expect("it is text").to_owned(), key["signs"] == true)).collect()
}

async fn published(node: &Node) -> Vec<String> {
    let keys = node.get("/.well-known/jwks.json").send().await.expect(200).json();
    let mut ids: Vec<_> = keys["keys"].as_array().expect("a list").iter().map(|key| key["kid"].to_string()).collect();
    ids.sort();
    ids
}

#[tokio::test]
async fn tokens_of_old_and_new_keys_verify_on_every_node_during_rotation() {
    let node = Node::new();
    node.account("ada", "buyer").await;
    let other_node = Node::with_backend(Arc::clone(&node.backend));
    let mut tokens = Vec::new();
    for _ in 0..5 {
        // The other node gets no events and has to find the new key by itself.
        tokens.push(access_token(&node.sign_in("ada").await));
        rotate(&node).await;
        tokens.push(access_token(&node.sign_in("ada").await));
        for token in &tokens {
            for node in [&node, &other_node] {
                node.get("/v1/me").token(token).send().await.expect(200);
            }
        }
    }
    let all = keys(&node).await;
    assert_eq!((all.len(), all.iter().filter(|(_, signs)| *signs).count()), (6, 1));
    assert_eq!(published(&node).await.len(), 6);
}

#[tokio::test]
async fn a_lagging_node_catches_up_before_it_rejects_an_unknown_key() {
    let node = Node::new();
    node.account("ada", "buyer").await;
    let lagging = Node::with_backend(Arc::clone(&node.backend));
    let before = node.backend.fork();
    rotate(&node).await;
    let token = access_token(&node.sign_in("ada").await);
    node.backend.freeze_reads_at(&before);
    lagging.get("/v1/me").token(&token).send().await.expect(200);
    node.backend.freeze_reads_at(&before);
    let of_another_cluster = Node::new();
    let forged = of_another_cluster.account("ada", "operator").await;
    lagging.get("/v1/me").token(&forged).send().await.expect_problem(401, "unauthenticated");
}

#[tokio::test]
async fn a_retired_key_is_removed_after_its_last_token_expires() {
    let node = Node::new();
    node.account("ada", "buyer").await;
    let [(old, true)] = &keys(&node).await[..] else { panic!("one key signs") };
    let new = rotate(&node).await;
    let token = access_token(&node.sign_in("ada").await);
    node.backend.advance(15 * 60_000 - 1);
    assert_eq!(keys(&node).await.len(), 2);
    node.get("/v1/me").token(&token).send().await.expect(200);
    node.backend.advance(5 * 60_000 + 1);
    assert_eq!(keys(&node).await, [(new, true)]);
    node.apply_events(&node.backend.take_events());
    assert!(!published(&node).await.contains(&format!("{old:?}")));
}

#[tokio::test]
async fn revoking_a_key_invalidates_its_tokens_on_every_node() {
    let node = Node::new();
    let other_node = Node::with_backend(Arc::clone(&node.backend));
    node.account("ada", "buyer").await;
    let session = node.sign_in("ada").await;
    let by_first = access_token(&session);
    let [(first, true)] = &keys(&node).await[..] else { panic!("one key signs") };
    rotate(&node).await;
    let by_second = access_token(&node.sign_in("ada").await);
    for token in [&by_first, &by_second] {
        other_node.get("/v1/me").token(token).send().await.expect(200);
    }
    node.backend.take_events();
    let revoke = |id: &str| node.call("DELETE", &format!("/v1/admin/keys/{id}")).token(OPERATOR_TOKEN);
    revoke(first).send().await.expect(204);
    other_node.apply_events(&node.backend.take_events());
    for node in [&node, &other_node] {
        node.get("/v1/me").token(&by_first).send().await.expect_problem(401, "unauthenticated");
        node.get("/v1/me").token(&by_second).send().await.expect(200);
    }
    revoke(first).send().await.expect_problem(404, "not_found");
    let [(second, true)] = &keys(&node).await[..] else { panic!("one key signs") };
    revoke(second).send().await.expect(204);
    other_node.apply_events(&node.backend.take_events());
    for node in [&node, &other_node] {
        node.get("/v1/me").token(&by_second).send().await.expect_problem(401, "unauthenticated");
    }
    let [(third, true)] = &keys(&node).await[..] else { panic!("replaced the signing key") };
    assert!(third != first && third != second);
    // The session is still valid; only its access tokens are not.
    let refreshed = node.post("/v1/sessions/refresh", serde_json::json!({"refresh_token": session["refresh_token"]}));
    let fresh = refreshed.send().await.expect(200).json();
    other_node.get("/v1/me").token(&access_token(&fresh)).send().await.expect(200);
}
