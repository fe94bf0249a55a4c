//! Tests of signing in while many others do.

use std::pin::pin;

use futures_util::poll;
use serde_json::json;

use crate::fixture::{Node, PASSWORD, RequestBuilder};

fn sign_in(node: &Node) -> RequestBuilder<'_> {
    node.post("/v1/sessions", json!({"email": "ada@example.com", "password": PASSWORD}))
}

#[tokio::test]
async fn a_sign_in_waits_as_long_as_it_asks_to() {
    let node = Node::new();
    // Before any password was hashed, which would take longer on a busy machine.
    let permit = node.take_permit().await;
    let refused = sign_in(&node).header("prefer", "wait=0").send().await;
    assert_eq!(refused.header("retry-after"), "1");
    refused.expect_problem(503, "overloaded");
    drop(permit);
    node.account("ada", "buyer").await;
    let permit = node.take_permit().await;
    let mut waits = pin!(sign_in(&node).header("prefer", "wait=60").send());
    assert!(poll!(&mut waits).is_pending());
    assert_eq!(node.state.auth.passwords.waiting(), 1);
    drop(permit);
    waits.await.expect(201);
}

#[tokio::test]
async fn leaving_the_queue_is_not_a_guess() {
    let node = Node::new();
    node.account("ada", "buyer").await;
    let permit = node.take_permit().await;
    for _ in 0..10 {
        sign_in(&node).header("prefer", "wait=0").send().await.expect_problem(503, "overloaded");
        {
            let mut disconnects = pin!(sign_in(&node).send());
            assert!(poll!(&mut disconnects).is_pending());
        }
        // The attempt is taken back by a task.
        tokio::task::yield_now().await;
    }
    assert_eq!(node.state.auth.passwords.waiting(), 0);
    drop(permit);
    sign_in(&node).send().await.expect(201);
}

async fn register(node: &Node) {
    let account = json!({"email": "ada@example.com", "password": PASSWORD, "display_name": "Ada", "role": "buyer"});
    node.post("/v1/accounts", account).send().await.expect(201);
}

#[tokio::test]
async fn the_first_sign_in_after_a_registration_needs_no_permit() {
    let node = Node::new();
    register(&node).await;
    let _permit = node.take_permit().await;
    sign_in(&node).send().await.expect(201);
    sign_in(&node).header("prefer", "wait=0").send().await.expect_problem(503, "overloaded");
}

/// Guesses that are given up do not count, so their answers must not differ.
#[tokio::test]
async fn a_new_password_cannot_be_guessed_without_a_permit() {
    let node = Node::new();
    register(&node).await;
    let _permit = node.take_permit().await;
    let wrong = json!({"email": "ada@example.com", "password": "another"});
    node.post("/v1/sessions", wrong).header("prefer", "wait=0").send().await.expect_problem(503, "overloaded");
    sign_in(&node).header("prefer", "wait=0").send().await.expect_problem(503, "overloaded");
}
