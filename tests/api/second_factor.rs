//! Tests of the second step of signing in: by an app, by a passkey, and without what was lost.

use livedrop_consensus::backend::Backend;
use livedrop_domain::DAY_MS;
use livedrop_fakes::authenticators::{App, PRESENT};
use livedrop_workers::links::Purpose;
use serde_json::{Value, json};

use crate::fixture::{Node, OPERATOR_TOKEN, PASSWORD, TestResponse, caller_limits, with_mail};

const NEW_PASSWORD: &str = "marble-heron-4-compass";

impl Node {
    /// Adds an authenticator app to the account of a session.
    pub async fn add_app(&self, token: &str) -> App {
        let new = self.call("POST", "/v1/me/authenticator_app").token(token).send().await.expect(200);
        let secret = new.text_at("secret");
        let app = App::new(&secret);
        let body = json!({"secret": secret, "code": app.code(self.backend.now())});
        self.call("PUT", "/v1/me/authenticator_app").json(body).token(token).send().await.expect(204);
        app
    }

    async fn first_step(&self, name: &str, password: &str) -> TestResponse {
        self.post("/v1/sessions", json!({"email": format!("{name}@example.com"), "password": password})).send().await
    }

    /// What the right password gives.
    pub async fn ticket(&self, name: &str, password: &str) -> String {
        ticket(self.first_step(name, password).await)
    }

    async fn second_step(&self, ticket: &str, field: &str, proof: Value) -> TestResponse {
        self.post("/v1/sessions/by_second_factor", json!({"ticket": ticket, field: proof})).send().await
    }

    /// Asks for a mail that switches the second step off.
    pub async fn lose(&self, ticket: &str) -> TestResponse {
        self.post("/v1/second_factor_resets", json!({"ticket": ticket})).send().await
    }
}

#[track_caller]
fn ticket(refused: TestResponse) -> String {
    let problem = refused.expect_problem(401, "second_factor_required");
    problem["ticket"].as_str().expect("there is a ticket").to_owned()
}

#[tokio::test]
async fn each_code_of_an_app_signs_in_once() {
    let node = Node::new();
    let ada = node.account("ada", "buyer").await;
    let wrong = json!({"secret": "A".repeat(32), "code": "12345"});
    let confirm = node.call("PUT", "/v1/me/authenticator_app").json(wrong).token(&ada);
    confirm.send().await.expect_invalid_fields(&["/code"]);
    let app = node.add_app(&ada).await;
    let methods = node.get("/v1/me/sign_in_methods").token(&ada).send().await.expect(200).json();
    assert_eq!(methods, json!({"password": true, "passkeys": [], "app": true, "second_factor": true}));

    let code = async |code: &str| {
        let ticket = node.ticket("ada", PASSWORD).await;
        node.second_step(&ticket, "code", json!(code)).await
    };
    let first = app.code(node.backend.now());
    code(&first).await.expect_problem(401, "bad_credentials");
    node.backend.advance(30_000);
    let next = app.code(node.backend.now());
    let session = code(&format!("{} {}", &next[..3], &next[3..])).await.expect(201).json();
    assert_eq!(session["account"]["email"], json!("ada@example.com"));
    code(&next).await.expect_problem(401, "bad_credentials");

    node.call("DELETE", "/v1/me/second_factor").token(&ada).send().await.expect(204);
    node.first_step("ada", PASSWORD).await.expect(201);
}

#[tokio::test]
async fn a_replaced_app_opens_nothing_on_a_lagging_node() {
    let node = Node::new();
    let ada = node.account("ada", "buyer").await;
    let old = node.add_app(&ada).await;
    let ticket = node.ticket("ada", PASSWORD).await;
    let before = node.backend.fork();
    node.add_app(&ada).await;
    node.backend.advance(30_000);
    node.backend.freeze_reads_at(&before);
    let code = old.code(node.backend.now());
    node.second_step(&ticket, "code", json!(code)).await.expect_problem(401, "bad_credentials");
}

#[tokio::test]
async fn a_right_password_gives_no_more_guesses_of_codes() {
    let node = Node::new();
    let ada = node.account("ada", "buyer").await;
    let app = node.add_app(&ada).await;
    node.backend.advance(30_000);
    let right = app.code(node.backend.now());
    // A ticket of others counts nothing, or anybody could make Ada wait.
    for _ in 0..5 {
        node.second_step("AAAA", "code", json!("000000")).await.expect_problem(401, "unauthenticated");
    }
    // The last digit is another one.
    let wrong = format!("{}{}", &right[..5], if right.ends_with('0') { 1 } else { 0 });
    for _ in 0..3 {
        let ticket = node.ticket("ada", PASSWORD).await;
        node.second_step(&ticket, "code", json!(wrong)).await.expect_problem(401, "bad_credentials");
    }
    let ticket = node.ticket("ada", PASSWORD).await;
    node.second_step(&ticket, "code", json!(right)).await.expect_problem(429, "too_many_requests");
}

#[tokio::test]
async fn strangers_cannot_make_a_creator_wait_before_the_second_step() {
    let node = Node::new();
    let ada = node.account("ada", "creator").await;
    let app = node.add_app(&ada).await;
    node.backend.advance(30_000);
    // It is on all her drops.
    let id = node.get("/v1/me").token(&ada).send().await.expect(200).text_at("id");
    for _ in 0..3 {
        let guess = node.post("/v1/sessions", json!({"email": id, "password": PASSWORD}));
        guess.send().await.expect_problem(401, "bad_credentials");
    }
    let ticket = node.ticket("ada", PASSWORD).await;
    node.second_step(&ticket, "code", json!(app.code(node.backend.now()))).await.expect(201);
}

#[tokio::test]
async fn a_passkey_is_a_second_step_without_a_check_of_its_owner() {
    let node = Node::new();
    let ada = node.account("ada", "buyer").await;
    let require = || node.call("PUT", "/v1/me/second_factor").token(&ada).send();
    require().await.expect_problem(409, "wrong_status");
    let mut device = node.add_passkey(&ada).await;
    node.first_step("ada", PASSWORD).await.expect(201);
    require().await.expect(204);
    device.flags = PRESENT;
    node.backend.advance(1);
    let (ticket, other) = (node.ticket("ada", PASSWORD).await, node.ticket("ada", PASSWORD).await);
    let of_other = node.second_step(&ticket, "passkey", device.answer(&other)).await;
    of_other.expect_problem(401, "bad_credentials");
    for expected in [201, 401] {
        node.second_step(&ticket, "passkey", device.answer(&ticket)).await.expect(expected);
    }
    let both = json!({"ticket": ticket, "code": "123456", "passkey": device.answer(&ticket)});
    node.post("/v1/sessions/by_second_factor", both).send().await.expect_invalid_fields(&["/code"]);
    // Without the last passkey there is nothing to ask for.
    let remove = node.call("DELETE", &format!("/v1/me/passkeys/{}", device.passkey_id())).token(&ada);
    remove.send().await.expect(204);
    node.first_step("ada", PASSWORD).await.expect(201);
}

#[tokio::test]
async fn a_ticket_ends_after_five_minutes_and_with_the_password() {
    let node = Node::new();
    let ada = node.account("ada", "buyer").await;
    let app = node.add_app(&ada).await;
    let ended = async |ticket: &str| {
        let code = json!(app.code(node.backend.now()));
        node.second_step(ticket, "code", code).await.expect_problem(401, "unauthenticated");
    };
    let old = node.ticket("ada", PASSWORD).await;
    node.backend.advance(300_001);
    ended(&old).await;
    let before = node.ticket("ada", PASSWORD).await;
    let change = json!({"current_password": PASSWORD, "new_password": NEW_PASSWORD});
    node.call("PUT", "/v1/me/password").json(change).token(&ada).send().await.expect(204);
    ended(&before).await;
    let after = node.ticket("ada", NEW_PASSWORD).await;
    node.second_step(&after, "code", json!(app.code(node.backend.now()))).await.expect(201);
}

#[tokio::test]
async fn password_and_mailbox_together_switch_a_lost_second_step_off() {
    let (node, _outbox) = with_mail(caller_limits());
    let ada = node.account("ada", "buyer").await;
    node.add_app(&ada).await;
    node.lose(&node.ticket("ada", PASSWORD).await).await.expect(202);
    let path = format!("/v1/second_factor_resets/{}", node.link(Purpose::LostFactor, "ada"));
    node.call("DELETE", &path).send().await.expect(204);
    node.call("DELETE", &format!("{path}A")).send().await.expect_problem(404, "not_found");
    node.first_step("ada", PASSWORD).await.expect(201);
}

#[tokio::test]
async fn the_mailbox_alone_opens_no_account_with_a_second_step() {
    let (node, _outbox) = with_mail(caller_limits());
    let ada = node.account("ada", "buyer").await;
    node.verify_email("ada").await;
    let app = node.add_app(&ada).await;
    let ask = |path: &str| node.post(path, json!({"email": "ada@example.com"})).send();

    ask("/v1/sign_in_codes").await.expect(202);
    let code = node.code("ada");
    let by_mail = ticket(node.sign_in_by_code("ada", &code).await);
    let refused = node.lose(&by_mail).await.expect_problem(409, "wrong_status");
    let detail = "Sign in with your password first. Email alone cannot turn off two-factor authentication.";
    assert_eq!(refused["detail"], json!(detail));

    ask("/v1/password_resets").await.expect(202);
    let reset = format!("/v1/password_resets/{}", node.link(Purpose::ResetPassword, "ada"));
    node.call("PUT", &reset).json(json!({"new_password": NEW_PASSWORD})).send().await.expect(204);
    let refused = node.lose(&node.ticket("ada", NEW_PASSWORD).await).await.expect_problem(409, "wrong_status");
    let detail = "The password was reset by email on 18 November. This works from 21 November on.";
    assert_eq!(refused["detail"], json!(detail));
    node.backend.advance(3 * DAY_MS);
    node.lose(&node.ticket("ada", NEW_PASSWORD).await).await.expect(202);

    // With the app, a mailed code is as good as a password.
    ask("/v1/sign_in_codes").await.expect(202);
    let by_mail = ticket(node.sign_in_by_code("ada", &node.code("ada")).await);
    node.second_step(&by_mail, "code", json!(app.code(node.backend.now()))).await.expect(201);
}

#[tokio::test]
async fn an_operator_switches_a_lost_second_step_off() {
    let node = Node::new();
    let ada = node.account("ada", "buyer").await;
    node.add_app(&ada).await;
    node.lose(&node.ticket("ada", PASSWORD).await).await.expect_problem(409, "wrong_status");
    let id = node.get("/v1/me").token(&ada).send().await.expect(200).text_at("id");
    let path = format!("/v1/admin/accounts/{id}/second_factor");
    node.call("DELETE", &path).token(OPERATOR_TOKEN).send().await.expect(204);
    node.first_step("ada", PASSWORD).await.expect(201);
}

#[tokio::test]
async fn a_session_of_more_than_an_hour_cannot_change_how_an_account_is_entered() {
    let node = Node::new();
    let ada = node.account("ada", "buyer").await;
    let device = node.add_passkey(&ada).await;
    let session = node.sign_in("ada").await;
    node.backend.advance(3_600_000);
    let refresh = node.post("/v1/sessions/refresh", json!({"refresh_token": session["refresh_token"]}));
    let old = refresh.send().await.expect(200).text_at("access_token");
    let passkey = json!({"id": "AA", "response": {"clientDataJSON": "AA", "attestationObject": "AA"}});
    for (method, path, body) in [
        ("POST", "/v1/me/passkeys/challenge", Value::Null),
        ("POST", "/v1/me/passkeys", json!({"name": "Laptop", "credential": passkey})),
        ("DELETE", &format!("/v1/me/passkeys/{}", device.passkey_id())[..], Value::Null),
        ("POST", "/v1/me/authenticator_app", Value::Null),
        ("PUT", "/v1/me/authenticator_app", json!({"secret": "A".repeat(32), "code": "123456"})),
        ("PUT", "/v1/me/second_factor", Value::Null),
        ("DELETE", "/v1/me/second_factor", Value::Null),
        ("DELETE", "/v1/me/password", Value::Null),
    ] {
        let answer = node.call(method, path).json(body).token(&old).send().await;
        answer.expect_problem(403, "sign_in_again");
    }
}
