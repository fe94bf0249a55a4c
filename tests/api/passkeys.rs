//! Tests of passkeys, with a device of our own.

use std::sync::Arc;

use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use livedrop_domain::people::accounts::PASSKEYS_MAX;
use livedrop_fakes::authenticators::{Device, PRESENT, VERIFIED};
use livedrop_workers::links::Purpose;
use serde_json::{Value, json};

use crate::fixture::{Node, PASSWORD, PUBLIC_URL, TestResponse, caller_limits, with_mail};

impl Node {
    /// Begins to add a passkey to the account of a session.
    async fn new_passkey_challenge(&self, token: &str) -> Value {
        self.call("POST", "/v1/me/passkeys/challenge").token(token).send().await.expect(200).json()
    }

    /// Adds a passkey to the account of a session.
    pub async fn add_passkey(&self, token: &str) -> Device {
        let new = self.new_passkey_challenge(token).await;
        let text = |field: &str| new[field].as_str().expect("it is text");
        let device = Device::new(text("user_id"), PUBLIC_URL);
        let body = json!({"name": "Phone", "credential": device.register(text("challenge"))});
        let added = self.post("/v1/me/passkeys", body).token(token).send().await.expect(201);
        assert_eq!(added.text_at("id"), device.passkey_id());
        device
    }

    /// A challenge that is newer than those before.
    async fn passkey_challenge(&self) -> String {
        self.backend.advance(1);
        let new = self.call("POST", "/v1/passkey_challenges").send().await.expect(200);
        assert_eq!(new.text_at("rp_id"), "shop.example");
        new.text_at("challenge")
    }

    async fn sign_in_by_passkey(&self, answer: Value) -> TestResponse {
        self.post("/v1/sessions/by_passkey", answer).header("x-request-id", "the-same-request").send().await
    }
}

/// A node of an upgraded cluster, a session of Ada, and her phone.
async fn with_passkey() -> (Node, String, Device) {
    let node = Node::new();
    let ada = node.account("ada", "buyer").await;
    let device = node.add_passkey(&ada).await;
    (node, ada, device)
}

#[tokio::test]
async fn a_passkey_signs_in_on_every_node_until_it_is_removed() {
    let (node, ada, device) = with_passkey().await;
    let other_node = Node::with_backend(Arc::clone(&node.backend));
    let methods = async || node.get("/v1/me/sign_in_methods").token(&ada).send().await.expect(200).json();
    let unused = methods().await;
    assert_eq!((&unused["password"], &unused["second_factor"]), (&json!(true), &json!(false)));
    assert_eq!(unused["passkeys"][0]["name"], json!("Phone"));
    let answer = device.answer(&node.passkey_challenge().await);
    let session = other_node.sign_in_by_passkey(answer).await.expect(201).json();
    assert_eq!(session["account"]["email"], json!("ada@example.com"));
    let token = session["access_token"].as_str().expect("it is text");
    node.get("/v1/me").token(token).send().await.expect(200);
    assert!(unused["passkeys"][0].get("last_used_at").is_none());
    assert!(methods().await["passkeys"][0]["last_used_at"].is_string());

    let path = format!("/v1/me/passkeys/{}", device.passkey_id());
    node.call("DELETE", &path).token(&ada).send().await.expect(204);
    node.call("DELETE", &path).token(&ada).send().await.expect_problem(404, "not_found");
    let answer = device.answer(&node.passkey_challenge().await);
    node.sign_in_by_passkey(answer).await.expect_problem(401, "bad_credentials");
}

#[tokio::test]
async fn an_answer_opens_one_session_and_ends_those_before() {
    let (node, _, device) = with_passkey().await;
    let older = device.answer(&node.passkey_challenge().await);
    let answer = device.answer(&node.passkey_challenge().await);
    node.sign_in_by_passkey(answer.clone()).await.expect(201);
    for used in [answer, older] {
        node.sign_in_by_passkey(used).await.expect_problem(401, "bad_credentials");
    }
}

#[tokio::test]
async fn wrong_answers_are_all_refused_in_the_same_way() {
    let (node, ada, mut device) = with_passkey().await;
    let eve = node.account("eve", "buyer").await;
    device.sign_count = 7;
    node.sign_in_by_passkey(device.answer(&node.passkey_challenge().await)).await.expect(201);
    let mut refusals = Vec::new();
    let mut refuse = async |what: &str, answer: Value| {
        let text = node.sign_in_by_passkey(answer).await.expect(401).text;
        refusals.push((what.to_owned(), text));
    };

    device.sign_count = 6;
    refuse("a counter that went back", device.answer(&node.passkey_challenge().await)).await;
    device.sign_count = 8;
    device.flags = PRESENT;
    refuse("a user who was not checked", device.answer(&node.passkey_challenge().await)).await;
    device.flags = VERIFIED;
    device.origin = "https://shop.example.org";
    refuse("of another site", device.answer(&node.passkey_challenge().await)).await;
    device.origin = PUBLIC_URL;
    let other = node.new_passkey_challenge(&eve).await;
    device.user = other["user_id"].as_str().expect("it is text").to_owned();
    refuse("of another account", device.answer(&node.passkey_challenge().await)).await;
    let own = node.new_passkey_challenge(&ada).await;
    device.user = own["user_id"].as_str().expect("it is text").to_owned();
    let challenge = own["challenge"].as_str().expect("it is text");
    refuse("to a challenge for something else", device.answer(challenge)).await;
    refuse("to a challenge of its own", device.answer(&BASE64_URL_SAFE_NO_PAD.encode([7_u8; 40]))).await;
    let mut answer = device.answer(&node.passkey_challenge().await);
    answer["response"]["userHandle"] = Value::Null;
    refuse("without an owner", answer).await;
    let late = device.answer(&node.passkey_challenge().await);
    node.backend.advance(360_000);
    refuse("after six minutes", late).await;
    for (what, text) in &refusals {
        assert_eq!(*text, refusals[0].1, "{what}");
    }
    node.sign_in_by_passkey(device.answer(&node.passkey_challenge().await)).await.expect(201);
}

#[tokio::test]
async fn only_an_answer_to_its_own_challenge_adds_a_passkey() {
    let (node, ada, device) = with_passkey().await;
    let eve = node.account("eve", "buyer").await;
    let add = |name: &str, credential: Value| {
        node.post("/v1/me/passkeys", json!({"name": name, "credential": credential})).token(&ada).send()
    };
    let challenge = async |token: &str| {
        node.new_passkey_challenge(token).await["challenge"].as_str().expect("it is text").to_owned()
    };
    add("", device.register(&challenge(&ada).await)).await.expect_invalid_fields(&["/name"]);
    for foreign in [challenge(&eve).await, node.passkey_challenge().await] {
        let refused = add("Laptop", device.register(&foreign)).await.expect_problem(422, "invalid_request");
        assert_eq!(
            refused["errors"],
            json!([{"pointer": "/credential", "detail": "was created for another challenge"}])
        );
    }
    for _ in 1..PASSKEYS_MAX {
        node.add_passkey(&ada).await;
    }
    let full = node.call("POST", "/v1/me/passkeys/challenge").token(&ada).send().await;
    let detail = full.expect_problem(409, "too_many_keys")["detail"].clone();
    assert_eq!(detail, json!("An account has at most 10 passkeys. Remove one."));
}

#[tokio::test]
async fn a_node_that_falls_behind_adds_a_passkey_all_the_same() {
    let (node, ada, _) = with_passkey().await;
    node.falling_behind().add_passkey(&ada).await;
}

#[tokio::test]
async fn who_has_a_passkey_needs_no_password_and_one_way_in_stays() {
    let (node, ada, device) = with_passkey().await;
    let eve = node.account("eve", "buyer").await;
    let remove = |path: &str, token: &str| node.call("DELETE", path).token(token).send();
    let refused = remove("/v1/me/password", &eve).await.expect_problem(409, "wrong_status");
    let detail = "You could not sign in any more. Add a passkey or confirm your email address first.";
    assert_eq!(refused["detail"], json!(detail));
    remove("/v1/me/password", &ada).await.expect(204);
    let sign_in = json!({"email": "ada@example.com", "password": PASSWORD});
    node.post("/v1/sessions", sign_in).send().await.expect_problem(401, "bad_credentials");
    let path = format!("/v1/me/passkeys/{}", device.passkey_id());
    remove(&path, &ada).await.expect_problem(409, "wrong_status");
    node.sign_in_by_passkey(device.answer(&node.passkey_challenge().await)).await.expect(201);
}

#[tokio::test]
async fn a_password_by_mail_ends_what_a_stranger_has_added() {
    let (node, _outbox) = with_mail(caller_limits());
    // Opened with the address of another person.
    let stranger = node.account("ada", "buyer").await;
    let device = node.add_passkey(&stranger).await;
    let new_key = node.post("/v1/me/api_keys", json!({"name": "Books", "rights": ["read"]})).token(&stranger);
    let key = new_key.send().await.expect(201).text_at("key");
    node.get("/v1/me").token(&key).send().await.expect(200);
    node.post("/v1/password_resets", json!({"email": "ada@example.com"})).send().await.expect(202);
    let path = format!("/v1/password_resets/{}", node.link(Purpose::ResetPassword, "ada"));
    let reset = node.call("PUT", &path).json(json!({"new_password": "marble-heron-4-compass"}));
    reset.send().await.expect(204);
    let answer = device.answer(&node.passkey_challenge().await);
    node.sign_in_by_passkey(answer).await.expect_problem(401, "bad_credentials");
    node.get("/v1/me").token(&key).send().await.expect_problem(401, "unauthenticated");
}
