//! Tests of ending sessions on all nodes: by signing out, or by a change of password, role or account status.

use std::sync::Arc;

use livedrop_consensus::backend::read_state;
use livedrop_domain::AccountId;
use livedrop_domain::operating::audit;
use livedrop_domain::operating::audit::Head;
use serde_json::{Value, json};

use crate::fixture::{Node, OPERATOR_TOKEN, PASSWORD, RequestBuilder};

const OTHER_PASSWORD: &str = "marble-heron-4-compass";

fn access_token(session: &Value) -> String {
    session["access_token"].as_str().expect("it is text").to_owned()
}

fn refresh<'a>(node: &'a Node, session: &Value) -> RequestBuilder<'a> {
    node.post("/v1/sessions/refresh", json!({"refresh_token": session["refresh_token"]}))
}

fn sign_in<'a>(node: &'a Node, name: &str, password: &str) -> RequestBuilder<'a> {
    node.post("/v1/sessions", json!({"email": format!("{name}@example.com"), "password": password}))
}

/// Two nodes on one backend. Both have cached the tokens of two sessions of ada and one of bob.
async fn two_nodes() -> (Node, Node, [Value; 2], String) {
    let node = Node::new();
    let (_, bob) = (node.account("ada", "buyer").await, node.account("bob", "buyer").await);
    let sessions = [node.sign_in("ada").await, node.sign_in("ada").await];
    let other_node = Node::with_backend(Arc::clone(&node.backend));
    for session in &sessions {
        for node in [&node, &other_node] {
            node.get("/v1/me").token(&access_token(session)).send().await.expect(200);
        }
    }
    other_node.get("/v1/me").token(&bob).send().await.expect(200);
    node.backend.take_events();
    (node, other_node, sessions, bob)
}

async fn id(node: &Node, token: &str) -> String {
    node.get("/v1/me").token(token).send().await.expect(200).text_at("id")
}

#[tokio::test]
async fn signing_out_everywhere_ends_every_session_on_every_node() {
    let (node, other_node, sessions, bob) = two_nodes().await;
    node.call("DELETE", "/v1/sessions").token(&access_token(&sessions[0])).send().await.expect(204);
    other_node.apply_events(&node.backend.take_events());
    for session in &sessions {
        for node in [&node, &other_node] {
            node.get("/v1/me").token(&access_token(session)).send().await.expect_problem(401, "unauthenticated");
            refresh(node, session).send().await.expect_problem(401, "unauthenticated");
        }
    }
    other_node.get("/v1/me").token(&bob).send().await.expect(200);
    let again = sign_in(&other_node, "ada", PASSWORD).send().await.expect(201).json();
    node.get("/v1/me").token(&access_token(&again)).send().await.expect(200);
    refresh(&node, &again).send().await.expect(200);
}

#[tokio::test]
async fn a_password_change_ends_all_other_sessions() {
    let (node, other_node, sessions, _) = two_nodes().await;
    let change = |current: &str, new: &str| {
        let body = json!({"current_password": current, "new_password": new});
        node.call("PUT", "/v1/me/password").json(body).token(&access_token(&sessions[0]))
    };
    change("wrong", OTHER_PASSWORD).send().await.expect_problem(401, "bad_credentials");
    change(PASSWORD, "short").send().await.expect_invalid_fields(&["/new_password"]);
    change(PASSWORD, "ada@example.com").send().await.expect_problem(422, "weak_password");
    change(PASSWORD, OTHER_PASSWORD).send().await.expect(204);
    other_node.apply_events(&node.backend.take_events());
    for node in [&node, &other_node] {
        node.get("/v1/me").token(&access_token(&sessions[0])).send().await.expect(200);
        node.get("/v1/me").token(&access_token(&sessions[1])).send().await.expect_problem(401, "unauthenticated");
        sign_in(node, "ada", PASSWORD).send().await.expect_problem(401, "bad_credentials");
    }
    refresh(&node, &sessions[1]).send().await.expect_problem(401, "unauthenticated");
    refresh(&node, &sessions[0]).send().await.expect(200);
    sign_in(&other_node, "ada", OTHER_PASSWORD).send().await.expect(201);
}

#[tokio::test]
async fn wrong_current_passwords_are_throttled_like_logins() {
    let node = Node::new();
    let ada = node.account("ada", "buyer").await;
    let change = |current: &str| {
        let body = json!({"current_password": current, "new_password": OTHER_PASSWORD});
        node.call("PUT", "/v1/me/password").json(body).token(&ada)
    };
    for _ in 0..3 {
        change("wrong").send().await.expect_problem(401, "bad_credentials");
    }
    change(PASSWORD).send().await.expect_problem(429, "too_many_requests");
    sign_in(&node, "ada", PASSWORD).send().await.expect_problem(429, "too_many_requests");
}

#[tokio::test]
async fn a_disabled_account_is_rejected_and_its_data_stays() {
    let node = Node::new();
    let creator = node.account("ada", "creator").await;
    let buyer = node.account("eve", "buyer").await;
    let session = node.sign_in("ada").await;
    let drop = node.drop(&creator, json!({"stock": 5})).await;
    let path = format!("/v1/admin/accounts/{}", id(&node, &creator).await);
    let other_node = Node::with_backend(Arc::clone(&node.backend));
    other_node.get("/v1/me").token(&creator).send().await.expect(200);
    node.backend.take_events();
    let operator = |verb: &str| node.call("POST", &format!("{path}/{verb}")).token(OPERATOR_TOKEN);
    let disabled = operator("disable").send().await.expect(200);
    assert!(disabled.json()["disabled_at"].is_string(), "{}", disabled.text);
    assert_eq!(operator("disable").send().await.expect(200).json(), disabled.json(), "since then, and not since now");
    other_node.apply_events(&node.backend.take_events());
    for node in [&node, &other_node] {
        node.get("/v1/me").token(&creator).send().await.expect_problem(401, "unauthenticated");
        sign_in(node, "ada", PASSWORD).send().await.expect_problem(403, "account_disabled");
        sign_in(node, "ada", "wrong").send().await.expect_problem(401, "bad_credentials");
    }
    refresh(&node, &session).send().await.expect_problem(401, "unauthenticated");
    node.buy(&buyer, &drop, 1, "key").send().await.expect_problem(409, "drop_paused");
    operator("enable").send().await.expect(200);
    node.get("/v1/me").token(&creator).send().await.expect_problem(401, "unauthenticated");
    sign_in(&node, "ada", PASSWORD).send().await.expect(201);
}

#[tokio::test]
async fn a_role_change_ends_existing_sessions() {
    let node = Node::new();
    let olga = node.account("olga", "operator").await;
    let path = format!("/v1/admin/accounts/{}", id(&node, &olga).await);
    let role = |role: &str| node.call("PUT", &format!("{path}/role")).json(json!({"role": role})).token(OPERATOR_TOKEN);
    role("operator").send().await.expect(200);
    node.get("/v1/admin/status").token(&olga).send().await.expect(200);
    assert_eq!(role("buyer").send().await.expect(200).text_at("role"), "buyer");
    node.get("/v1/admin/status").token(&olga).send().await.expect_problem(401, "unauthenticated");
    let now = access_token(&node.sign_in("olga").await);
    node.get("/v1/admin/status").token(&now).send().await.expect_problem(403, "forbidden");
    role("queen").send().await.expect_invalid_fields(&["/role"]);
}

#[tokio::test]
async fn an_operator_password_reset_ends_sessions() {
    let (node, _, sessions, _) = two_nodes().await;
    let path = format!("/v1/admin/accounts/{}", id(&node, &access_token(&sessions[0])).await);
    for _ in 0..4 {
        sign_in(&node, "ada", "wrong").send().await;
    }
    let password =
        |new: &str| node.call("PUT", &format!("{path}/password")).json(json!({"password": new})).token(OPERATOR_TOKEN);
    password("short").send().await.expect_invalid_fields(&["/password"]);
    password("password").send().await.expect_problem(422, "weak_password");
    password(OTHER_PASSWORD).send().await.expect(204);
    node.get("/v1/me").token(&access_token(&sessions[0])).send().await.expect_problem(401, "unauthenticated");
    let session = sign_in(&node, "ada", OTHER_PASSWORD).send().await.expect(201).json();
    node.call("DELETE", &format!("{path}/sessions")).token(OPERATOR_TOKEN).send().await.expect(204);
    refresh(&node, &session).send().await.expect_problem(401, "unauthenticated");
    let missing_account = format!("/v1/admin/accounts/{}", AccountId::from_u128(9));
    for (method, verb) in [("DELETE", "/sessions"), ("POST", "/disable"), ("POST", "/enable"), ("GET", "")] {
        node.call(method, &format!("{missing_account}{verb}"))
            .token(OPERATOR_TOKEN)
            .send()
            .await
            .expect_problem(404, "not_found");
    }
}

#[tokio::test]
async fn listed_accounts_have_no_password_hashes() {
    let node = Node::new();
    for name in ["ada", "bob", "eve"] {
        node.account(name, "buyer").await;
    }
    let list = async |query: &str| {
        let response = node.get(&format!("/v1/admin/accounts?limit=2{query}")).token(OPERATOR_TOKEN).send().await;
        assert!(!response.text.contains("argon2"), "{}", response.text);
        response.expect(200).json()
    };
    let first = list("").await;
    let second = list(&format!("&cursor={}", first["next_cursor"].as_str().expect("there is more"))).await;
    let mut emails = crate::fixture::items(&first, "email");
    emails.extend(crate::fixture::items(&second, "email"));
    emails.sort();
    assert_eq!(emails, ["ada@example.com", "bob@example.com", "eve@example.com"]);
    assert_eq!((&first["has_more"], &second["has_more"]), (&json!(true), &json!(false)));
}

/// Presents one token to two nodes at the same time, a thousand times.
#[tokio::test]
async fn a_refresh_token_is_exchanged_by_one_node_only() {
    let node = Node::new();
    node.account("ada", "buyer").await;
    let other_node = Node::with_backend(Arc::clone(&node.backend));
    for race in 0..1_000 {
        let session = node.sign_in("ada").await;
        let (one, other) = match race % 2 {
            0 => tokio::join!(refresh(&node, &session).send(), refresh(&other_node, &session).send()),
            _ => tokio::join!(refresh(&other_node, &session).send(), refresh(&node, &session).send()),
        };
        let mut statuses = [one.status, other.status];
        statuses.sort();
        assert_eq!(statuses, [200, 401], "race {race}");
        let winner = if one.status == 200 { one } else { other };
        // The token was copied, and the server cannot tell which of the two users is the thief.
        refresh(&node, &winner.json()).send().await.expect_problem(401, "unauthenticated");
    }
    let trail = read_state(&*node.backend, |view| Ok((audit::after(view, 0, usize::MAX)?, audit::head(view)?)));
    let (records, head) = trail.expect("the fake backend does not fail").value;
    assert_eq!(audit::verify(Head::default(), &records), Ok(head));
}
