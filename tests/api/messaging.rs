//! Tests of mails that people ask for, their links and codes, and the channels of an account.

use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use livedrop_api::limits::{Options as CallerOptions, Rate};
use livedrop_consensus::backend::{Backend, read_state};
use livedrop_domain::notifying::messaging::{self, Channels, Command, Enqueue, Keys, Kind, Mail, NewBroadcast};
use livedrop_domain::people::accounts;
use livedrop_domain::{AccountId, DropId, FatalError, InvitationId, View};
use livedrop_workers::links::{self, Purpose};
use serde_json::{Value, json};

use crate::fixture::{Node, OPERATOR_TOKEN, PASSWORD, TestResponse, caller_limits, items, with_mail};

const NEW_PASSWORD: &str = "marble-heron-4-compass";

fn read<T>(node: &Node, get: impl FnOnce(&dyn View) -> Result<T, FatalError>) -> T {
    read_state(&*node.backend, get).expect("the fake backend does not fail").value
}

pub fn newest_mails(node: &Node) -> Vec<Mail> {
    read(node, |view| messaging::mails(view, None, 1_000))
}

fn keys(node: &Node) -> Keys {
    read(node, messaging::keys).expect("they were added")
}

pub fn invitation_id(node: &Node, creator_id: &str, email: &str) -> InvitationId {
    links::invitation_id(&keys(node), creator_id.parse().ok(), email)
}

/// A subscription as a browser has it.
pub fn subscription(endpoint: &str) -> Value {
    let (point, auth) = (BASE64_URL_SAFE_NO_PAD.encode([4_u8; 65]), BASE64_URL_SAFE_NO_PAD.encode([5_u8; 16]));
    json!({"endpoint": endpoint, "expirationTime": null, "keys": {"p256dh": point, "auth": auth}})
}

impl Node {
    /// Confirms the address of an account by the link in its mail.
    pub async fn verify_email(&self, name: &str) {
        let path = format!("/v1/email_verifications/{}", self.link(Purpose::VerifyEmail, name));
        self.call("PUT", &path).send().await.expect(204);
    }

    fn account_id(&self, name: &str) -> AccountId {
        let email = format!("{name}@example.com");
        read(self, |view| accounts::by_email(view, &email)).expect("there is an account").id
    }

    async fn ask(&self, path: &str, name: &str) -> TestResponse {
        self.post(path, json!({"email": format!("{name}@example.com")})).send().await
    }

    /// The code in the newest mail to an account.
    pub fn code(&self, name: &str) -> String {
        let account_id = self.account_id(name);
        let requests = read(self, |view| messaging::requests(view, account_id, Kind::SignInCode));
        format!("{:06}", requests.expect("a code was asked for").code())
    }

    pub async fn sign_in_by_code(&self, name: &str, code: &str) -> TestResponse {
        let body = json!({"email": format!("{name}@example.com"), "code": code});
        self.post("/v1/sessions/by_code", body).header("x-request-id", "the-same-request").send().await
    }

    fn channels(&self, name: &str) -> Channels {
        let account_id = self.account_id(name);
        read(self, |view| messaging::channels(view, account_id))
    }
}

#[tokio::test]
async fn an_address_is_confirmed_by_the_link_in_a_mail() {
    let (node, _outbox) = with_mail(caller_limits());
    let ada = node.account("ada", "buyer").await;
    let account = async || node.get("/v1/me").token(&ada).send().await.expect(200).json();
    assert_eq!(account().await.get("email_verified_at"), None);
    node.call("POST", "/v1/me/email/verify").token(&ada).send().await.expect(202);
    assert_eq!(newest_mails(&node)[0].kind, Kind::VerifyEmail);
    let of_another_mail = format!("/v1/email_verifications/{}", node.link(Purpose::Unsubscribe, "ada"));
    let refused = node.call("PUT", &of_another_mail).send().await.expect_problem(404, "not_found");
    assert_eq!(refused["detail"], json!("This link has expired. Request a new one."));
    node.verify_email("ada").await;
    assert!(account().await["email_verified_at"].is_string());
}

#[tokio::test]
async fn a_new_password_is_set_by_a_link_that_is_good_once() {
    let (node, _outbox) = with_mail(caller_limits());
    let session = node.account("ada", "buyer").await;
    node.ask("/v1/password_resets", "Ada").await.expect(202);
    let path = format!("/v1/password_resets/{}", node.link(Purpose::ResetPassword, "ada"));
    let set = |password: &str| node.call("PUT", &path).json(json!({"new_password": password}));
    set("short").send().await.expect_invalid_fields(&["/new_password"]);
    set("password").send().await.expect_problem(422, "weak_password");
    set(NEW_PASSWORD).send().await.expect(204);
    set(PASSWORD).send().await.expect_problem(404, "not_found");
    node.get("/v1/me").token(&session).send().await.expect_problem(401, "unauthenticated");
    let sign_in = json!({"email": "ada@example.com", "password": NEW_PASSWORD});
    let session = node.post("/v1/sessions", sign_in).send().await.expect(201).json();
    assert!(session["account"]["email_verified_at"].is_string(), "the mail was read");
}

#[tokio::test]
async fn a_link_ends_with_its_hour() {
    let (node, _outbox) = with_mail(caller_limits());
    node.account("ada", "buyer").await;
    node.ask("/v1/password_resets", "ada").await.expect(202);
    let path = format!("/v1/password_resets/{}", node.link(Purpose::ResetPassword, "ada"));
    node.backend.advance(3_600_001);
    let late = node.call("PUT", &path).json(json!({"new_password": NEW_PASSWORD}));
    late.send().await.expect_problem(404, "not_found");
}

#[tokio::test]
async fn a_code_signs_in_once() {
    let (node, _outbox) = with_mail(caller_limits());
    node.account("ada", "buyer").await;
    node.ask("/v1/sign_in_codes", "ada").await.expect(202);
    let code = node.code("ada");
    node.sign_in_by_code("ada", "12345").await.expect_invalid_fields(&["/code"]);
    let session = node.sign_in_by_code("ada", &format!(" {} {}", &code[..3], &code[3..])).await.expect(201).json();
    assert!(session["account"]["email_verified_at"].is_string());
    let token = session["access_token"].as_str().expect("it is text");
    node.get("/v1/me").token(token).send().await.expect(200);
    node.sign_in_by_code("ada", &code).await.expect_problem(401, "bad_credentials");
}

#[tokio::test]
async fn a_node_that_falls_behind_uses_up_no_code_for_nothing() {
    let (node, _outbox) = with_mail(caller_limits());
    node.account("ada", "buyer").await;
    node.ask("/v1/sign_in_codes", "ada").await.expect(202);
    let session = node.falling_behind().sign_in_by_code("ada", &node.code("ada")).await.expect(201).json();
    assert!(session["account"]["email_verified_at"].is_string(), "{session}");
}

/// Whether a password, a session and an API key still open an account.
async fn opened_by(node: &Node, session: &str, key: &str) -> [bool; 3] {
    let sign_in = node.post("/v1/sessions", json!({"email": "ada@example.com", "password": PASSWORD})).send().await;
    let [session, key] = [session, key].map(|token| node.get("/v1/me").token(token).send());
    [sign_in.status == 201, session.await.status == 200, key.await.status == 200]
}

#[tokio::test]
async fn the_first_mail_that_is_read_keeps_a_stranger_out() {
    for (is_confirmed, by_code, left) in
        [(false, true, [false; 3]), (true, true, [true; 3]), (false, false, [false; 3])]
    {
        let (node, _outbox) = with_mail(caller_limits());
        // Opened with the address of another person, unless she has confirmed it.
        let session = node.account("ada", "buyer").await;
        let new_key = node.post("/v1/me/api_keys", json!({"name": "Books", "rights": ["read"]})).token(&session);
        let key = new_key.send().await.expect(201).text_at("key");
        let link = format!("/v1/email_verifications/{}", node.link(Purpose::VerifyEmail, "ada"));
        if is_confirmed {
            node.verify_email("ada").await;
        }
        assert_eq!(opened_by(&node, &session, &key).await, [true; 3]);
        if by_code {
            node.ask("/v1/sign_in_codes", "ada").await.expect(202);
            let own = node.sign_in_by_code("ada", &node.code("ada")).await.expect(201).text_at("access_token");
            let methods = node.get("/v1/me/sign_in_methods").token(&own).send().await.expect(200).json();
            assert_eq!(methods["password"], json!(is_confirmed));
            node.call("DELETE", &link).send().await.expect_problem(404, "not_found");
        } else {
            let account = node.get(&link).send().await.expect(200).json();
            assert_eq!((&account["display_name"], account.get("email_verified_at")), (&json!("ada"), None));
            node.call("DELETE", &link).send().await.expect(204);
            assert_eq!(node.get(&link).send().await.expect(200).json(), account, "nothing is confirmed");
        }
        assert_eq!(opened_by(&node, &session, &key).await, left, "confirmed: {is_confirmed}, by a code: {by_code}");
    }
}

#[tokio::test]
async fn known_and_unknown_addresses_have_the_same_answers_and_log_entries() {
    let (node, _outbox) = with_mail(caller_limits());
    node.account("ada", "buyer").await;
    let mut answers = Vec::new();
    for name in ["ada", "eve"] {
        let before = node.backend.applied();
        let wrong = node.sign_in_by_code(name, "000000").await.expect(401).text;
        let code = node.ask("/v1/sign_in_codes", name).await.expect(202).text;
        let reset = node.ask("/v1/password_resets", name).await.expect(202).text;
        answers.push((wrong, code, reset, node.backend.applied() - before));
    }
    assert_eq!(answers[0], answers[1]);
    assert_eq!(newest_mails(&node).len(), 2, "both to the one who has an account");
}

#[tokio::test]
async fn an_address_that_is_asked_for_again_and_again_gets_few_mails() {
    let guests = Rate { per_minute: 1, burst: 20 };
    let (node, _outbox) = with_mail(CallerOptions { guests, ..caller_limits() });
    node.account("ada", "buyer").await;
    let ask = |client: &'static str| {
        let body = json!({"email": "ada@example.com"});
        node.post("/v1/password_resets", body).with_peer(client).send()
    };
    for n in 0..100 {
        let answer = ask("192.0.2.1").await;
        if n < 20 {
            answer.expect(202);
        } else {
            answer.expect_problem(429, "too_many_requests");
        }
    }
    ask("192.0.2.2").await.expect(202);
    assert_eq!(newest_mails(&node).len(), 1, "the others came too soon after it");
    node.backend.advance(60_000);
    ask("192.0.2.2").await.expect(202);
    assert_eq!(newest_mails(&node).len(), 2);
}

#[tokio::test]
async fn requests_for_mails_have_a_limit_of_their_own() {
    let rate = |burst| Rate { per_minute: 1, burst };
    let (node, _outbox) =
        with_mail(CallerOptions { failures_per_address: rate(2), guests: rate(5), ..caller_limits() });
    let ada = node.account("ada", "buyer").await;
    for _ in 0..5 {
        node.ask("/v1/sign_in_codes", "ada").await.expect(202);
    }
    node.ask("/v1/sign_in_codes", "ada").await.expect_problem(429, "too_many_requests");
    node.call("POST", "/v1/me/email/verify").token(&ada).send().await.expect_problem(429, "too_many_requests");
    node.sign_in_by_code("ada", &node.code("ada")).await.expect(201);
}

#[tokio::test]
async fn a_code_ends_after_five_wrong_guesses() {
    let (node, _outbox) = with_mail(caller_limits());
    node.account("ada", "buyer").await;
    // More mails give no more guesses: they have the same code.
    for pause_ms in [0, 60_000, 120_000] {
        node.backend.advance(pause_ms);
        node.ask("/v1/sign_in_codes", "ada").await.expect(202);
    }
    assert_eq!(newest_mails(&node).len(), 3);
    let guess = async |code: &str| {
        // Each wrong one makes the next wait, as with passwords.
        node.state.limits.as_ref().expect("there are limits").advance(60_000);
        node.sign_in_by_code("ada", code).await
    };
    let right = node.code("ada");
    let wrong = if right == "000000" { "000001" } else { "000000" };
    for code in [wrong, wrong, wrong, wrong, wrong, right.as_str()] {
        guess(code).await.expect_problem(401, "bad_credentials");
    }
    node.backend.advance(600_000);
    node.ask("/v1/sign_in_codes", "ada").await.expect(202);
    guess(&node.code("ada")).await.expect(201);
}

#[tokio::test]
async fn a_strangers_wrong_codes_do_not_make_the_owner_wait() {
    let (node, _outbox) = with_mail(caller_limits());
    node.account("ada", "buyer").await;
    node.ask("/v1/sign_in_codes", "ada").await.expect(202);
    let right = node.code("ada");
    let wrong = if right == "000000" { "000001" } else { "000000" };

    let body = json!({"email": "ada@example.com", "code": wrong});
    let guess = || node.post("/v1/sessions/by_code", body.clone()).with_peer("198.51.100.7").send();
    for _ in 0..3 {
        guess().await.expect_problem(401, "bad_credentials");
    }
    guess().await.expect_problem(429, "too_many_requests");

    node.post("/v1/sessions", json!({"email": "ada@example.com", "password": PASSWORD})).send().await.expect(201);
    node.sign_in_by_code("ada", &right).await.expect(201);
}

#[tokio::test]
async fn without_mail_nothing_is_promised() {
    let node = Node::new();
    let ada = node.account("ada", "buyer").await;
    let refused = node.ask("/v1/password_resets", "ada").await.expect_problem(409, "wrong_status");
    assert!(refused["detail"].as_str().is_some_and(|detail| detail.contains("no email")), "{refused}");
    node.call("POST", "/v1/me/email/verify").token(&ada).send().await.expect_problem(409, "wrong_status");
    node.get("/v1/outbox").send().await.expect_problem(404, "not_found");
    node.get("/v1/push_key").send().await.expect_problem(404, "not_found");
}

#[tokio::test]
async fn an_account_chooses_what_it_hears_of() {
    let (node, _outbox) = with_mail(caller_limits());
    let ada = node.account("ada", "buyer").await;
    let orders = ["waitlist_offer", "receipt", "shipped", "refunded"];
    let mail = [&orders[..], &["opening", "reminder", "draw"][..]].concat();
    let all = json!({"mail": mail, "push": ["opening", "reminder", "sold_out"]});
    let chosen = async || node.get("/v1/me/channels").token(&ada).send().await.expect(200).json();
    let choose = |body: Value| node.call("PUT", "/v1/me/channels").json(body).token(&ada).send();
    assert_eq!(chosen().await, all);
    let fewer = json!({"mail": ["receipt"], "push": []});
    assert_eq!((choose(fewer.clone()).await.expect(200).json(), chosen().await), (fewer.clone(), fewer));
    choose(json!({"mail": ["sold_out"], "push": ["receipt"]})).await.expect_invalid_fields(&["/mail/0", "/push/0"]);
    choose(all.clone()).await.expect(200);
    // As mail programs do it, without a session.
    let leave = node.call("POST", &format!("/v1/unsubscribe/{}", node.link(Purpose::Unsubscribe, "ada")));
    let leave = leave.header("content-type", "application/x-www-form-urlencoded").body("List-Unsubscribe=One-Click");
    leave.send().await.expect(204);
    assert_eq!(chosen().await, json!({"mail": orders, "push": all["push"]}));
}

#[tokio::test]
async fn alerts_go_to_browsers_at_public_push_services() {
    let (node, _outbox) = with_mail(caller_limits());
    let ada = node.account("ada", "buyer").await;
    assert!(!node.get("/v1/push_key").send().await.expect(200).text_at("key").is_empty());
    let add = |body: Value| node.call("PUT", "/v1/me/push_subscriptions").json(body).token(&ada).send();
    for private in ["http://push.example/1", "https://127.0.0.1/1", "https://10.1.2.3/1", "https://push.local/1"] {
        add(subscription(private)).await.expect_invalid_fields(&["/endpoint"]);
    }
    for (key, value) in [("auth", "AA"), ("p256dh", "AA"), ("p256dh", "not base64")] {
        let mut wrong = subscription("https://push.example/1");
        wrong["keys"][key] = json!(value);
        add(wrong).await.expect_invalid_fields(&["/keys"]);
    }
    for endpoint in ["https://push.example/1", "https://push.example/1", "https://push.example/2"] {
        add(subscription(endpoint)).await.expect(204);
    }
    assert_eq!(node.channels("ada").devices.len(), 2);
    let listed = node.get("/v1/me/push_subscriptions").token(&ada).send().await.expect(200).json();
    assert_eq!(listed["items"][1]["endpoint"], "https://push.example/2");
    node.call("DELETE", "/v1/me/push_subscriptions").token(&ada).send().await.expect(204);
    assert!(node.channels("ada").devices.is_empty());
}

#[tokio::test]
async fn a_creator_sees_how_many_followers_heard_of_a_drop() {
    let (node, _outbox) = with_mail(caller_limits());
    let ada = node.account("ada", "creator").await;
    let drop = node.drop(&ada, json!({"stock": 1})).await;
    let path = format!("/v1/drops/{drop}/alerts");
    assert_eq!(node.get(&path).token(&ada).send().await.expect(200).json()["items"], json!([]));
    let (drop_id, creator_id): (DropId, AccountId) = (drop.parse().expect("it is an id"), node.account_id("ada"));
    let broadcasts = vec![NewBroadcast { drop_id, creator_id, kind: Kind::Opening, by_mail: true, starts_after: None }];
    node.backend.execute(Command::Enqueue(Enqueue { from: None, through: 1, mails: vec![], broadcasts }));
    let counts = node.get(&path).token(&ada).send().await.expect(200).json();
    assert_eq!(items(&counts, "type"), ["opening", "opening"]);
    assert_eq!(items(&counts, "channel"), ["mail", "push"]);
    assert_eq!((&counts["items"][0]["sent"], &counts["items"][0]["done"]), (&json!(0), &json!(false)));

    let path = format!("/v1/me/followers/reach?drop_id={drop}");
    assert_eq!(node.get(&path).token(&ada).send().await.expect(200).json(), json!({"followers": 0, "seconds": 0}));
    node.get(&path).token(&node.account("eve", "creator").await).send().await.expect(404);
    node.get("/v1/me/followers/reach?starts_at=soon").token(&ada).send().await.expect(422);
}

#[tokio::test]
async fn operators_see_mails_without_their_texts() {
    let (node, _outbox) = with_mail(caller_limits());
    node.account("ada", "buyer").await;
    node.ask("/v1/password_resets", "ada").await.expect(202);
    node.backend.advance(1);
    node.ask("/v1/sign_in_codes", "ada").await.expect(202);
    let list = async |query: &str| {
        let page = node.get(&format!("/v1/admin/mail{query}")).token(OPERATOR_TOKEN).send().await;
        page.expect(200).json()
    };
    let all = list("").await;
    assert_eq!(items(&all, "type"), ["sign_in_code", "reset_password"]);
    assert_eq!(items(&all, "to"), ["ada@example.com"; 2]);
    assert_eq!(items(&list("?state=pending").await, "id"), items(&all, "id"));
    assert!(items(&list("?state=sent").await, "id").is_empty());
    let first = list("?limit=1").await;
    let next = format!("?limit=1&cursor={}", first["next_cursor"].as_str().expect("there is a next page"));
    assert_eq!(items(&list(&next).await, "type"), ["reset_password"]);
    let resend = format!("/v1/admin/mail/{}/resend", items(&all, "id")[0]);
    node.call("POST", &resend).token(OPERATOR_TOKEN).send().await.expect(202);
    let test = |to: &str| node.post("/v1/admin/mail/test", json!({"to": to})).token(OPERATOR_TOKEN).send();
    test("nowhere").await.expect_invalid_fields(&["/to"]);
    assert_eq!(test("ada@example.com").await.expect(200).json()["accepted"], json!(true));
    let outbox = node.get("/v1/outbox").send().await.expect(200).json();
    assert_eq!(items(&outbox, "to"), ["ada@example.com"]);
}

#[tokio::test]
async fn undelivered_emails_are_counted_and_resent_by_cause() {
    use livedrop_domain::notifying::messaging::{MailResult, MailState, RecordMail};

    let (node, _outbox) = with_mail(caller_limits());
    for name in ["ada", "ben", "cem", "dora"] {
        node.account(name, "buyer").await;
        node.ask("/v1/password_resets", name).await.expect(202);
    }
    let all = node.get("/v1/admin/mail").token(OPERATOR_TOKEN).send().await.expect(200).json();
    let results = [
        (MailState::Pending, "451 4.3.0 Lookup 17 has failed"),
        (MailState::Failed, "451 4.3.0 Lookup 18 has failed"),
        (MailState::Failed, "550 5.1.1 … unknown"),
        (MailState::Sent, "250 2.0.0 Done"),
    ];
    for (id, (state, answer)) in items(&all, "id").iter().zip(results) {
        let id = id.parse().expect("it is an id");
        let result = MailResult { id, try_number: 1, state, retry_in_ms: 60_000, answer: Some(answer.to_owned()) };
        node.backend.execute(RecordMail { results: vec![], begin: vec![id] });
        node.backend.execute(RecordMail { results: vec![result], begin: vec![] });
    }

    let causes = async || {
        let read = node.get("/v1/admin/mail/undelivered").token(OPERATOR_TOKEN).send().await.expect(200).json();
        let summary = |cause: &serde_json::Value| json!([cause["id"], cause["count"], cause["failed"]]);
        json!(read["causes"].as_array().expect("it is a list").iter().map(summary).collect::<Vec<_>>())
    };
    assert_eq!(causes().await, json!([["451-4.3.0", 2, 1], ["wrong_address", 1, 1]]));

    for count in [2, 0] {
        let resent = node.call("POST", "/v1/admin/mail/undelivered/451-4.3.0/resend").token(OPERATOR_TOKEN);
        assert_eq!(resent.send().await.expect(202).json(), json!({ "count": count }));
    }
    assert_eq!(causes().await, json!([["wrong_address", 1, 1], ["queued", 2, 0]]));

    let sent = format!("/v1/admin/mail/{}/resend", items(&all, "id")[3]);
    node.call("POST", &sent).token(OPERATOR_TOKEN).send().await.expect_problem(409, "wrong_status");
}

#[tokio::test]
async fn a_demo_shows_an_email_as_html_that_can_run_no_script() {
    let (node, _outbox) = with_mail(caller_limits());
    node.post("/v1/admin/mail/test", json!({"to": "ada@example.com"})).token(OPERATOR_TOKEN).send().await.expect(200);
    let outbox = node.get("/v1/outbox").send().await.expect(200).json();
    let path = format!("/v1/outbox/{}", items(&outbox, "id")[0]);

    let shown = node.get(&path).send().await.expect(200);
    assert!(shown.text.contains("<html"), "{}", shown.text);
    assert_eq!(shown.header("content-type"), "text/html; charset=utf-8");
    assert!(shown.header("content-security-policy").starts_with("default-src 'none';"));

    Node::new().get(&path).send().await.expect_problem(404, "not_found");
}

#[tokio::test]
async fn imported_addresses_can_be_known_to_be_right() {
    let (node, _outbox) = with_mail(caller_limits());
    for (name, query, is_verified) in
        [("ada", "", false), ("bob", "?verified=false", false), ("eve", "?verified=true", true)]
    {
        let account = json!({"email": format!("{name}@example.com"), "display_name": name, "role": "buyer"});
        let import = node.post(&format!("/v1/admin/accounts/import{query}"), json!({"accounts": [account]}));
        import.token(OPERATOR_TOKEN).send().await.expect(200);
        let account_id = node.account_id(name);
        assert_eq!(read(&node, |view| accounts::is_email_verified(view, account_id)), is_verified, "{name}");
    }
}

#[tokio::test]
async fn a_drop_can_be_for_confirmed_addresses_only() {
    let (node, _outbox) = with_mail(caller_limits());
    let (ada, eve) = (node.account("ada", "creator").await, node.account("eve", "buyer").await);
    let drop = node.drop(&ada, json!({"stock": 1, "verified_email": true})).await;
    let seen = node.get(&format!("/v1/drops/{drop}")).send().await.expect(200).json();
    assert_eq!(
        (&seen["verified_email"], &seen["offer_seconds"]),
        (&json!(true), &json!(86_400)),
        "people read mail daily"
    );
    node.buy(&eve, &drop, 1, "early").send().await.expect_problem(409, "email_not_verified");
    node.verify_email("eve").await;
    node.buy(&eve, &drop, 1, "confirmed").send().await.expect(201);
    let wait = node.call("PUT", &format!("/v1/drops/{drop}/waitlist")).json(json!({}));
    wait.token(&ada).send().await.expect_problem(409, "email_not_verified");
    let edit = |body: Value| node.call("PATCH", &format!("/v1/drops/{drop}")).json(body).token(&ada).send();
    assert_eq!(edit(json!({"offer_seconds": 3_600})).await.expect(200).json()["offer_seconds"], json!(3_600));
    edit(json!({"offer_seconds": 599})).await.expect_invalid_fields(&["/offer_seconds"]);
    edit(json!({"verified_email": false})).await.expect_problem(409, "wrong_status");
}
