//! Tests of writes with an optional idempotency key.

use std::sync::Arc;

use livedrop_domain::AccountId;
use serde_json::{Value, json};

use crate::fixture::{Node, OPERATOR_TOKEN, PASSWORD, TestResponse, items};

/// Sends a write twice with the same key, the second time to another node. Returns the first response.
async fn post_twice(node: &Node, token: &str, path: &str, body: Value) -> TestResponse {
    let other_node = Node::with_backend(Arc::clone(&node.backend));
    let send =
        async |node: &Node| node.post(path, body.clone()).token(token).header("idempotency-key", path).send().await;
    let (first, again) = (send(node).await, send(&other_node).await);
    assert!(first.status < 300 && !first.has("idempotent-replayed"), "{path}: {}", first.text);
    assert_eq!(again.header("idempotent-replayed"), "true", "{path}");
    assert_eq!((again.status, &again.text), (first.status, &first.text), "{path}");
    first
}

#[tokio::test]
async fn retried_creator_writes_are_applied_once() {
    let node = Node::new();
    let ada = node.account("ada", "creator").await;
    let price = json!({"amount": 4_999, "currency": "EUR"});
    let product = post_twice(&node, &ada, "/v1/products", json!({"name": "Poster", "price": price})).await;
    let body = json!({"product_id": product.json()["id"], "stock": 5});
    let drop = post_twice(&node, &ada, "/v1/drops", body).await.text_at("id");
    let changes = json!({"changes": [{"sku": "default", "stock": 15}]});
    let more = post_twice(&node, &ada, &format!("/v1/drops/{drop}/items"), changes).await;
    assert_eq!(more.json()["items"][0]["stock"], json!(15));
    for verb in ["pause", "resume", "end"] {
        post_twice(&node, &ada, &format!("/v1/drops/{drop}/{verb}"), json!({})).await;
    }
    let endpoint = post_twice(&node, &ada, "/v1/webhook_endpoints", json!({"url": "https://shop.example/"})).await;
    let rotate = format!("{}/rotate", endpoint.header("location"));
    let rotated = post_twice(&node, &ada, &rotate, json!({})).await;
    assert_ne!(rotated.text_at("secret"), endpoint.text_at("secret"));
    for list in ["/v1/products", "/v1/drops?status=ended", "/v1/webhook_endpoints"] {
        let all = node.get(list).token(&ada).send().await.expect(200).json();
        assert_eq!(items(&all, "id").len(), 1, "{list}");
    }
}

#[tokio::test]
async fn retried_operator_writes_are_applied_once() {
    let node = Node::new();
    node.account("ada", "creator").await;
    let creator = node.sign_in("ada").await["account"]["id"].clone();
    let olga = node.account("olga", "operator").await;
    for (id, who, name) in [(901, olga.as_str(), "eve"), (902, OPERATOR_TOKEN, "mia")] {
        let (id, email) = (AccountId::from_u128(id).to_string(), format!("{name}@käse.example"));
        let account = json!({"id": id, "email": email, "display_name": name, "role": "buyer"});
        let brought = post_twice(&node, who, "/v1/admin/accounts/import", json!({"accounts": [account]})).await;
        assert_eq!(brought.json(), json!({"added": 1, "taken": 0}));
        let followed = json!({"creator_id": creator, "followers": [id]});
        let followers = post_twice(&node, who, "/v1/admin/followers", followed).await;
        assert_eq!(followers.json()["added"], json!(1));
        post_twice(&node, who, "/v1/admin/keys", json!({})).await;
    }
    let keys = node.get("/v1/admin/keys").token(OPERATOR_TOKEN).send().await.expect(200).json();
    assert_eq!(keys["keys"].as_array().map(Vec::len), Some(3));
}

#[tokio::test]
async fn a_retried_registration_needs_the_same_password() {
    let node = Node::new();
    let open = async |key: &str, email: &str, password: &str| {
        let body = json!({"email": email, "password": password, "display_name": "Ada", "role": "buyer"});
        node.post("/v1/accounts", body).header("idempotency-key", key).send().await
    };
    for email in ["ada@example.com", "kim@käse.example", "jürgen@example.com"] {
        let first = open("key", email, PASSWORD).await.expect(201);
        let again = open("key", email, PASSWORD).await.expect(201);
        assert_eq!((again.header("idempotent-replayed"), &again.text), ("true", &first.text), "{email}");
    }
    open("key", "ada@example.com", "another-otter-7-lamp").await.expect_problem(422, "idempotency_key_reused");
    open("another", "ada@example.com", PASSWORD).await.expect_problem(409, "email_taken");
    open("key", "bob@example.com", PASSWORD).await.expect(201);
    let by_operator =
        json!({"email": "eve@example.com", "password": PASSWORD, "display_name": "Eve", "role": "creator"});
    post_twice(&node, OPERATOR_TOKEN, "/v1/admin/accounts", by_operator).await;
}

#[tokio::test]
async fn rejections_are_replayed_and_keys_belong_to_one_request() {
    let node = Node::new();
    let ada = node.account("ada", "creator").await;
    let drop = node.drop(&ada, json!({"stock": 5})).await;
    let steer = |verb: &str, key: &str| {
        let call = node.post(&format!("/v1/drops/{drop}/{verb}"), json!({})).token(&ada);
        call.header("idempotency-key", key)
    };
    steer("resume", "a").send().await.expect_problem(409, "wrong_status");
    steer("pause", "a").send().await.expect_problem(422, "idempotency_key_reused");
    steer("pause", "b").send().await.expect(200);
    let again = steer("resume", "a").send().await;
    assert_eq!(again.header("idempotent-replayed"), "true");
    again.expect_problem(409, "wrong_status");
    steer("resume", "a b").send().await.expect_problem(400, "bad_request");
    steer("resume", "c").send().await.expect(200);
}
