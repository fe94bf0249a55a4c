//! Tests of guests and of correcting an email address.

use livedrop_api::limits::{Options as CallerOptions, Rate};
use livedrop_domain::notifying::messaging::{self, Kind};
use livedrop_domain::people::accounts::GUEST_NAME;
use serde_json::{Value, json};
use tempfile::TempDir;

use crate::fixture::{Node, OPERATOR_TOKEN, PASSWORD, TestResponse, caller_limits, with_mail};
use crate::messaging::newest_mails;

const KEY: &str = "0b9c7f0e-5d1a-4c52-9a63-2f1de0c4a7b8";

fn shop(limits: CallerOptions) -> (Node, TempDir) {
    let (node, outbox) = with_mail(limits);
    (node, outbox)
}

async fn create(node: &Node, name: &str, key: &str) -> TestResponse {
    node.post("/v1/guests", json!({"email": format!("{name}@example.com")})).header("idempotency-key", key).send().await
}

fn token(session: &Value) -> &str {
    session["access_token"].as_str().expect("a session has a token")
}

#[tokio::test]
async fn only_the_same_secret_key_gets_the_session_again() {
    let (node, _outbox) = shop(caller_limits());
    let first = create(&node, "kim", KEY).await.expect(201).json();
    assert_eq!(
        [GUEST_NAME, livedrop_proto::rest::guests::GUEST_NAME],
        [&first["account"]["display_name"]; 2].map(|name| name.as_str().unwrap())
    );
    let again = create(&node, "Kim", KEY).await.expect(201).json();
    assert_eq!((&again["refresh_token"], &again["account"]), (&first["refresh_token"], &first["account"]));
    node.get("/v1/me").token(token(&again)).send().await.expect(200);
    create(&node, "kim", &KEY.replace('0', "1")).await.expect_problem(409, "email_taken");
    create(&node, "lou", "order-1").await.expect_problem(400, "bad_request");
    node.post("/v1/guests", json!({"email": "lou"})).send().await.expect_invalid_fields(&["/email"]);
    node.post("/v1/sessions/refresh", json!({"refresh_token": again["refresh_token"]})).send().await.expect(200);
    create(&node, "kim", KEY).await.expect_problem(409, "email_taken");
    assert_eq!(newest_mails(&node), []);
}

#[tokio::test]
async fn a_guest_gets_nothing_that_would_outlast_its_session() {
    let (node, _outbox) = shop(caller_limits());
    let guest = create(&node, "kim", KEY).await.expect(201).json();
    let password = json!({"current_password": "", "new_password": PASSWORD});
    for (method, path, body) in [
        ("POST", "/v1/me/api_keys", json!({"name": "Till", "rights": ["read"]})),
        ("PUT", "/v1/me/seller_application", json!({"display_name": "Kim", "message": "Lamps"})),
        ("PUT", "/v1/me/email", json!({"email": "other@example.com"})),
        ("PUT", "/v1/me/password", password.clone()),
    ] {
        node.call(method, path).json(body).token(token(&guest)).send().await.expect_problem(403, "sign_in_again");
    }
    node.post("/v1/sign_in_codes", json!({"email": "kim@example.com"})).send().await.expect(202);
    let owner = node.sign_in_by_code("kim", &node.code("kim")).await.expect(201).json();
    node.get("/v1/me").token(token(&guest)).send().await.expect(401);
    let set_password = || node.call("PUT", "/v1/me/password").json(password.clone()).token(token(&owner));
    set_password().send().await.expect(204);
    set_password().send().await.expect_problem(401, "bad_credentials");
}

#[tokio::test]
async fn guests_are_limited_per_address() {
    let (node, _outbox) = shop(CallerOptions { guests: Rate { per_minute: 1, burst: 3 }, ..caller_limits() });
    for name in ["a", "b", "c"] {
        create(&node, name, KEY).await.expect(201);
    }
    create(&node, "d", KEY).await.expect_problem(429, "too_many_requests");
    node.account("ada", "buyer").await;
}

#[tokio::test]
async fn a_code_is_sent_before_earlier_mails() {
    let (node, _outbox) = shop(caller_limits());
    let guest = create(&node, "kim", KEY).await.expect(201).json();
    node.call("POST", "/v1/me/email/verify").token(token(&guest)).send().await.expect(202);
    node.backend.advance(1_000);
    node.post("/v1/sign_in_codes", json!({"email": "kim@example.com"})).send().await.expect(202);
    let due = livedrop_consensus::backend::read_state(&*node.backend, |view| {
        messaging::due_mails(view, crate::fixture::NOW.after_ms(2_000), 10)
    });
    let kinds: Vec<_> = due.unwrap().value.iter().map(|mail| mail.kind).collect();
    assert_eq!(kinds, [Kind::SignInCode, Kind::VerifyEmail]);
    assert!(Kind::VerifyEmail.urgency() < Kind::Receipt.urgency());
}

#[tokio::test]
async fn an_operator_corrects_an_address_until_it_is_confirmed() {
    let (node, _outbox) = shop(caller_limits());
    let guest = create(&node, "kmi", KEY).await.expect(201).json();
    create(&node, "lou", KEY).await.expect(201);
    let path = format!("/v1/admin/accounts/{}/unconfirmed_email", guest["account"]["id"].as_str().unwrap());
    let correct = |email: &str| node.call("PUT", &path).json(json!({"email": email})).token(OPERATOR_TOKEN).send();
    correct("kim").await.expect_invalid_fields(&["/email"]);
    correct("lou@example.com").await.expect_problem(409, "email_taken");
    assert_eq!(correct("kim@example.com").await.expect(200).text_at("email"), "kim@example.com");
    node.get("/v1/me").token(token(&guest)).send().await.expect(401);

    node.post("/v1/sign_in_codes", json!({"email": "kim@example.com"})).send().await.expect(202);
    let owner = node.sign_in_by_code("kim", &node.code("kim")).await.expect(201).json();
    assert_eq!(owner["account"]["id"], guest["account"]["id"]);
    correct("other@example.com").await.expect_problem(409, "wrong_status");
}
