//! Tests of accounts, sessions and roles.

use std::net::Ipv4Addr;
use std::sync::Arc;

use livedrop_api::auth::WaitLimit;
use livedrop_domain::AccountId;
use livedrop_domain::people::accounts::{Command, Register, Role};
use serde_json::{Value, json};

use crate::fixture::{Node, OPERATOR_TOKEN, PASSWORD};

fn account(email: &str, password: &str) -> Value {
    json!({"email": email, "password": password, "display_name": "Ada", "role": "creator"})
}

#[tokio::test]
async fn an_email_has_one_account_and_passwords_are_never_returned() {
    let node = Node::new();
    let opened = node.post("/v1/accounts", account("ada@example.com", PASSWORD)).send().await.expect(201);
    assert_eq!((opened.text_at("email"), opened.text_at("role")), ("ada@example.com".into(), "creator".into()));
    let fields: Vec<_> = opened.json().as_object().expect("a valid value").keys().cloned().collect();
    assert_eq!(fields, ["created_at", "display_name", "email", "id", "role"]);
    let again = node.post("/v1/accounts", account("Ada@Example.com", PASSWORD)).send().await;
    again.expect_problem(409, "email_taken");
}

#[tokio::test]
async fn a_password_that_is_easy_to_guess_is_refused() {
    let node = Node::new();
    for easy in ["password", "12345678", "ada@example.com"] {
        node.post("/v1/accounts", account("ada@example.com", easy)).send().await.expect_problem(422, "weak_password");
    }
    for wrong in ["short", &"x".repeat(1_025)] {
        node.post("/v1/accounts", account("ada@example.com", wrong)).send().await.expect_invalid_fields(&["/password"]);
    }
}

#[tokio::test]
async fn every_byte_of_a_long_password_counts() {
    let node = Node::new();
    let longest: String = PASSWORD.chars().cycle().take(1_024).collect();
    node.post("/v1/accounts", account("ada@example.com", &longest)).send().await.expect(201);
    let sign_in = |password: &str| node.post("/v1/sessions", json!({"email": "ada@example.com", "password": password}));
    sign_in(&longest[..1_023]).send().await.expect_problem(401, "bad_credentials");
    sign_in(&longest).send().await.expect(201);
}

#[tokio::test]
async fn wrong_passwords_and_missing_accounts_are_indistinguishable() {
    let node = Node::new();
    node.account("ada", "buyer").await;
    let try_in = async |name: &str| {
        let body = json!({"email": format!("{name}@example.com"), "password": "wrong"});
        node.post("/v1/sessions", body).header("x-request-id", "same-request").send().await
    };
    let (known, unknown) = (try_in("ada").await, try_in("nobody").await);
    assert_eq!(known.text, unknown.text);
    known.expect_problem(401, "bad_credentials");
    unknown.expect_problem(401, "bad_credentials");
}

#[tokio::test]
async fn repeated_wrong_passwords_are_throttled() {
    let node = Node::new();
    node.account("ada", "buyer").await;
    let try_in = |password: &str| {
        let body = json!({"email": "ada@example.com", "password": password});
        node.post("/v1/sessions", body)
    };
    for _ in 0..3 {
        try_in("wrong").send().await.expect_problem(401, "bad_credentials");
    }
    let refused = try_in(PASSWORD).send().await;
    assert_eq!(refused.header("retry-after"), "4");
    refused.expect_problem(429, "too_many_requests");
    node.state.limits.as_ref().expect("the stream is open").advance(4_000);
    try_in(PASSWORD).send().await.expect(201);
    node.backend.advance(1);
    try_in("wrong").send().await.expect_problem(401, "bad_credentials");
}

#[tokio::test]
async fn a_token_is_valid_on_every_node_until_it_expires() {
    let node = Node::new();
    let token = node.account("ada", "buyer").await;
    assert_eq!(node.get("/v1/me").token(&token).send().await.expect(200).text_at("email"), "ada@example.com");
    let other_node = Node::with_backend(Arc::clone(&node.backend));
    other_node.get("/v1/me").token(&token).send().await.expect(200);
    node.get("/v1/me").header("authorization", &format!("bearer {token}")).send().await.expect(200);
    for wrong in ["", "Bearer", "Bearer ", "Basic YTpi", "Bearer x.y.z", &format!("Bearer {token}x")] {
        let refused = node.get("/v1/me").header("authorization", wrong).send().await;
        assert_eq!(refused.header("www-authenticate"), "Bearer realm=\"livedrop\"");
        refused.expect_problem(401, "unauthenticated");
    }
    node.backend.advance(15 * 60_000);
    node.get("/v1/me").token(&token).send().await.expect_problem(401, "unauthenticated");
    other_node.get("/v1/me").token(&token).send().await.expect_problem(401, "unauthenticated");
}

#[tokio::test]
async fn signing_out_ends_a_session_on_every_node() {
    let node = Node::new();
    let (token, other) = (node.account("ada", "buyer").await, node.account("bob", "buyer").await);
    let other_node = Node::with_backend(Arc::clone(&node.backend));
    other_node.get("/v1/me").token(&token).send().await.expect(200);
    node.call("DELETE", "/v1/sessions/current").token(&token).send().await.expect(204);
    node.get("/v1/me").token(&token).send().await.expect_problem(401, "unauthenticated");
    for event in node.backend.take_events() {
        other_node.state.auth.apply_event(&event);
    }
    other_node.get("/v1/me").token(&token).send().await.expect_problem(401, "unauthenticated");
    other_node.get("/v1/me").token(&other).send().await.expect(200);
}

#[tokio::test]
async fn reusing_a_refresh_token_ends_the_session() {
    let node = Node::new();
    node.account("ada", "buyer").await;
    let first = node.sign_in("ada").await;
    let refresh = |token: &Value| node.post("/v1/sessions/refresh", json!({"refresh_token": token}));
    let second = refresh(&first["refresh_token"]).send().await.expect(200).json();
    assert_ne!(second["refresh_token"], first["refresh_token"]);
    let access = second["access_token"].as_str().expect("it is text").to_owned();
    node.get("/v1/me").token(&access).send().await.expect(200);
    refresh(&first["refresh_token"]).send().await.expect_problem(401, "unauthenticated");
    refresh(&second["refresh_token"]).send().await.expect_problem(401, "unauthenticated");
    node.get("/v1/me").token(&access).send().await.expect_problem(401, "unauthenticated");
    for wrong in [json!("rt_nonsense"), json!(""), second["access_token"].clone()] {
        refresh(&wrong).send().await.expect_problem(401, "unauthenticated");
    }
}

#[tokio::test]
async fn a_lagging_node_catches_up_before_it_rejects_a_session() {
    let node = Node::new();
    let lagging = Node::with_backend(Arc::clone(&node.backend));
    lagging.backend.freeze_reads();
    let token = node.account("ada", "buyer").await;
    node.backend.freeze_reads();
    lagging.get("/v1/me").token(&token).send().await.expect(200);
}

#[tokio::test]
async fn only_public_signing_keys_are_published() {
    let node = Node::new();
    let jwks = node.get("/.well-known/jwks.json").send().await.expect(200);
    let keys = jwks.json()["keys"].as_array().expect("a list").clone();
    assert_eq!(keys.len(), 1);
    assert_eq!(
        (&keys[0]["kty"], &keys[0]["crv"], &keys[0]["alg"]),
        (&json!("OKP"), &json!("Ed25519"), &json!("EdDSA"))
    );
    assert!(keys[0].get("d").is_none());
    let other_node = Node::with_backend(Arc::clone(&node.backend));
    assert_eq!(other_node.get("/.well-known/jwks.json").send().await.expect(200).text, jwks.text);
}

#[tokio::test]
async fn operator_routes_need_the_operator_role() {
    let node = Node::new();
    let (buyer, creator) = (node.account("ada", "buyer").await, node.account("bob", "creator").await);
    let operator = node.account("olga", "operator").await;
    for path in ["/v1/admin/status", "/v1/admin/hash"] {
        node.get(path).send().await.expect_problem(401, "unauthenticated");
        node.get(path).token("op_of_another").send().await.expect_problem(401, "unauthenticated");
        node.get(path).token(&buyer).send().await.expect_problem(403, "forbidden");
        node.get(path).token(&creator).send().await.expect_problem(403, "forbidden");
        node.get(path).token(&operator).send().await.expect(200);
        node.get(path).token(OPERATOR_TOKEN).send().await.expect(200);
    }
    let body = json!({"email": "eve@example.com", "password": PASSWORD, "display_name": "Eve", "role": "operator"});
    node.post("/v1/admin/accounts", body.clone()).token(&creator).send().await.expect_problem(403, "forbidden");
    let opened = node.post("/v1/admin/accounts", body).token(&operator).send().await.expect(201);
    assert_eq!(opened.text_at("role"), "operator");
}

#[tokio::test]
async fn the_state_hash_is_returned_or_waited_for() {
    let node = Node::new();
    let operator = node.account("olga", "operator").await;
    let hash = |query: &str| node.get(&format!("/v1/admin/hash{query}")).token(&operator);
    let now = hash("").send().await.expect(200);
    assert_eq!(now.text_at("hash").len(), 64);
    let index = now.text_at("index");
    assert_eq!(hash(&format!("?index={index}")).send().await.expect(200).text, now.text);
    assert_ne!(hash("?index=1").send().await.expect(200).text_at("hash"), now.text_at("hash"));
    hash("?index=999999").send().await.expect_problem(503, "behind");
}

#[tokio::test]
async fn lengths_are_counted_in_characters() {
    let node = Node::new();
    let open = |name: &str, password: &str| {
        let body = json!({"email": "som@example.com", "password": password, "display_name": name, "role": "buyer"});
        node.post("/v1/accounts", body).send()
    };
    // Twelve bytes, but only four characters.
    open("สมชาย", "รหัส").await.expect_invalid_fields(&["/password"]);
    open(&"ส".repeat(201), PASSWORD).await.expect_invalid_fields(&["/display_name"]);
    open(&"ส".repeat(200), PASSWORD).await.expect(201);
}

#[tokio::test]
async fn email_spellings_share_one_account() {
    let node = Node::new();
    let sign_in = |email: &str| node.post("/v1/sessions", json!({"email": email, "password": PASSWORD})).send();
    for forms in [
        ["Kim+Drops@Example.com", "kim+drops@example.com", " kim+drops@EXAMPLE.com ", "kim+drops@example.com\u{200b}"],
        ["kim@käse.example", "kim@xn--kse-qla.example", "KIM@KÄSE.example", "kim@ka\u{308}se.example"],
        ["jürgen@example.com", "ju\u{308}rgen@example.com", "JÜRGEN@example.com", "jürgen@example.com."],
    ] {
        let opened = node.post("/v1/accounts", account(forms[0], PASSWORD)).send().await.expect(201);
        for form in forms {
            let session = sign_in(form).await.expect(201).json();
            assert_eq!(session["account"]["id"], opened.json()["id"], "{form}");
            node.post("/v1/accounts", account(form, PASSWORD)).send().await.expect_problem(409, "email_taken");
        }
    }
}

/// Creates an account as early releases did, which stored addresses as typed.
async fn create_legacy_account(node: &Node, number: u128, email: &str) {
    let passwords = &node.state.auth.passwords;
    let permit =
        passwords.acquire(WaitLimit::default_for(Ipv4Addr::LOCALHOST.into())).await.expect("the queue is empty");
    let password_hash = passwords.hash(permit, PASSWORD.into(), vec![]).await.expect("the password is strong");
    let (account_id, display_name) = (AccountId::from_u128(number), "Kim".to_owned());
    let (email, role, language) = (email.to_owned(), Role::Buyer, None);
    let register = Register { account_id, email, display_name, role, password_hash, language };
    node.backend.execute(Command::Register(register));
}

#[tokio::test]
async fn legacy_email_spellings_are_found_and_not_registered_again() {
    let node = Node::new();
    create_legacy_account(&node, 1, "kim@käse.example").await;
    create_legacy_account(&node, 2, "ju\u{308}rgen@example.com").await;
    let forms = [("kim@käse.example", 1), ("kim@xn--kse-qla.example", 1), ("jürgen@example.com", 2)];
    for (form, number) in forms {
        let session = node.post("/v1/sessions", json!({"email": form, "password": PASSWORD})).send().await.expect(201);
        assert_eq!(session.json()["account"]["id"], json!(AccountId::from_u128(number).to_string()), "{form}");
        node.post("/v1/accounts", account(form, PASSWORD)).send().await.expect_problem(409, "email_taken");
    }
    let list = forms.map(|(email, _)| json!({"email": email, "display_name": "Kim", "role": "buyer"}));
    let import = node.post("/v1/admin/accounts/import", json!({"accounts": list})).token(OPERATOR_TOKEN);
    assert_eq!(import.send().await.expect(200).json(), json!({"added": 0, "taken": 3}));
}
