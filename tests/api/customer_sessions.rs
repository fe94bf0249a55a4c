//! Tests of the sign-in that the operator's own site vouches for.

use livedrop_api::limits::{Options as CallerOptions, Rate};
use livedrop_domain::people::accounts::SIGN_IN_LINK_MS;
use livedrop_workers::links::Purpose;
use serde_json::{Value, json};

use crate::fixture::{Node, OPERATOR_TOKEN, PASSWORD, Shop, TestResponse, caller_limits, items, with_mail};
use crate::messaging::newest_mails;

const SERVER: &str = "198.51.100.1";

impl Node {
    /// A key of the new operator Olga.
    pub async fn customers_key(&self) -> String {
        let olga = self.account("olga", "operator").await;
        let key = self.post("/v1/me/api_keys", json!({"name": "Our site", "rights": ["customers"]}));
        key.token(&olga).send().await.expect(201).text_at("key")
    }

    pub async fn vouch(&self, key: &str, body: Value) -> TestResponse {
        self.post("/v1/admin/customer_sessions", body).token(key).with_peer(SERVER).send().await
    }

    async fn use_link(&self, token: &str) -> TestResponse {
        self.call("POST", &format!("/v1/sign_in_links/{token}/session")).send().await
    }

    /// Skips the cache of tokens, which only a real node updates by itself.
    async fn me_afresh(&self, token: &str) -> TestResponse {
        self.state.auth.invalidate_all();
        self.get("/v1/me").token(token).send().await
    }

    async fn try_password(&self, email: &str) -> TestResponse {
        self.post("/v1/sessions", json!({"email": email, "password": PASSWORD})).send().await
    }

    async fn operate_on(&self, method: &str, session: &Value, action: &str, body: Value) {
        let path = format!("/v1/admin/accounts/{}{action}", text(&session["account"], "id"));
        let response = self.call(method, &path).json(body).token(OPERATOR_TOKEN).send().await;
        assert!(response.status < 300, "{path}: {}", response.status);
    }
}

pub fn member(name: &str) -> Value {
    json!({"external_id": format!("id-{name}"), "email": format!("{name}@example.com"), "display_name": name})
}

fn member_with(name: &str, field: &str, value: &str) -> Value {
    let mut body = member(name);
    body[field] = json!(value);
    body
}

fn text<'a>(value: &'a Value, field: &str) -> &'a str {
    value[field].as_str().expect("it is text")
}

fn token(session: &Value) -> &str {
    text(session, "access_token")
}

pub fn link_token(session: &Value) -> &str {
    let (_, rest) = text(session, "url").split_once("/sign-in/link/").expect("it is the address of that page");
    rest.split_once("?next=").expect("it names the next page").0
}

#[tokio::test]
async fn a_customer_is_found_by_the_external_id_and_the_address_follows() {
    let (node, _outbox) = with_mail(caller_limits());
    let key = node.customers_key().await;
    let mails = newest_mails(&node).len();
    let first = node.vouch(&key, member_with("kim", "language", "de")).await.expect(201).json();
    let me = node.me_afresh(token(&first)).await.expect(200).json();
    assert_eq!(me, first["account"]);
    assert_eq!([&me["external_id"], &me["role"], &me["language"]], ["id-kim", "buyer", "de"]);
    assert!(me["email_verified_at"].is_string());

    assert_eq!(node.vouch(&key, member("kim")).await.expect(201).json()["account"], me);
    node.me_afresh(token(&first)).await.expect(200);

    let moved = node.vouch(&key, member_with("kim", "email", "kim@example.org")).await.expect(201).json();
    assert_eq!([&moved["account"]["id"], &moved["account"]["email"]], [text(&me, "id"), "kim@example.org"]);
    node.me_afresh(token(&first)).await.expect(401);
    node.post("/v1/sessions/refresh", json!({"refresh_token": moved["refresh_token"]})).send().await.expect(200);

    let heir = node.vouch(&key, member_with("lou", "email", "kim@example.com")).await.expect(201).json();
    assert_ne!(heir["account"]["id"], me["id"]);
    assert_eq!(newest_mails(&node).len(), mails);
}

#[tokio::test]
async fn a_link_signs_in_once_and_only_unaltered_and_in_time() {
    let node = Node::new();
    let key = node.customers_key().await;
    let session = node.vouch(&key, member_with("kim", "next", "/orders?a=b")).await.expect(201).json();
    let link = link_token(&session);

    let read = node.get(&format!("/v1/sign_in_links/{link}")).send().await.expect(200).json();
    assert_eq!(read, json!({"account": session["account"], "next": "/orders?a=b"}));
    let altered = format!("{}{}", &link[..link.len() - 1], if link.ends_with('A') { 'B' } else { 'A' });
    let of_refresh_token = text(&session, "refresh_token").replacen("rt_", "sl_", 1);
    for wrong in [&altered[..], &link[..20], &of_refresh_token] {
        node.use_link(wrong).await.expect_problem(404, "not_found");
    }
    let refresh = json!({"refresh_token": link.replacen("sl_", "rt_", 1)});
    node.post("/v1/sessions/refresh", refresh).send().await.expect(401);

    let browser = node.use_link(link).await.expect(201).json();
    assert_eq!(node.me_afresh(token(&browser)).await.expect(200).json(), session["account"]);
    let twice = node.use_link(link).await.expect_problem(404, "not_found");
    assert!(text(&twice, "detail").contains("was used already"), "{twice}");

    let late = node.vouch(&key, member("kim")).await.expect(201).json();
    node.backend.advance(SIGN_IN_LINK_MS);
    node.use_link(link_token(&late)).await.expect_problem(404, "not_found");
}

#[tokio::test]
async fn bad_fields_are_named() {
    let node = Node::new();
    let key = node.customers_key().await;
    let long = "/x".repeat(1_001);
    for (field, values) in [
        ("next", &["https://evil.example", "//evil.example", "/\\evil.example", "/\t/evil.example", "", &long][..]),
        ("external_id", &["", " ", "a\nb", &long]),
        ("email", &["kim"]),
        ("display_name", &[""]),
        ("language", &["xx"]),
        ("ip_address", &["203.0.113.7:80", "203.0.113.0/24", "0.0.0.0", ""]),
    ] {
        for value in values {
            node.vouch(&key, member_with("kim", field, value)).await.expect_invalid_fields(&[&format!("/{field}")]);
        }
    }
}

#[tokio::test]
async fn only_an_operator_has_the_key_and_only_while_she_operates() {
    let node = Node::new();
    let cora = node.account("cora", "creator").await;
    let otto = node.account("otto", "operator").await;
    let create = async |owner: &str, body: Value| node.post("/v1/me/api_keys", body).token(owner).send().await;
    create(&cora, json!({"name": "Site", "rights": ["customers"]})).await.expect_problem(403, "forbidden");
    create(&otto, json!({"name": "Site", "rights": ["customers", "read"]})).await.expect_invalid_fields(&["/rights"]);
    let slow = json!({"name": "Site", "rights": ["customers"], "per_minute": 5});
    create(&otto, slow).await.expect_invalid_fields(&["/per_minute"]);
    let other = create(&otto, json!({"name": "Site", "rights": ["read", "buy", "sell"]})).await.expect(201);
    node.vouch(&other.text_at("key"), member("kim")).await.expect_problem(403, "missing_right");

    let key = node.customers_key().await;
    node.vouch(&key, member("kim")).await.expect(201);
    node.operate_on("PUT", &node.sign_in("olga").await, "/role", json!({"role": "creator"})).await;
    node.vouch(&key, member("kim")).await.expect_problem(403, "forbidden");
}

#[tokio::test]
async fn protected_accounts_stay_closed_and_every_call_is_audited() {
    let node = Node::new();
    let key = node.customers_key().await;
    node.account("cora", "creator").await;
    node.add_app(&node.account("una", "buyer").await).await;
    for name in ["cora", "olga", "una"] {
        node.vouch(&key, member(name)).await.expect_problem(409, "own_sign_in_required");
    }

    let kim = node.vouch(&key, member("kim")).await.expect(201).json();
    node.vouch(&key, member_with("lou", "email", "KIM@example.com")).await.expect_problem(409, "email_taken");
    node.vouch(&key, member_with("kim", "email", "cora@example.com")).await.expect_problem(409, "email_taken");
    node.operate_on("POST", &kim, "/disable", json!({})).await;
    node.vouch(&key, member("kim")).await.expect_problem(403, "account_disabled");
    node.use_link(link_token(&kim)).await.expect(404);

    let trail = node.get("/v1/admin/audit?limit=100").token(OPERATOR_TOKEN).send().await.expect(200).json();
    let count = |action: &str| items(&trail, "action").iter().filter(|found| *found == action).count();
    assert_eq!([count("session.vouched"), count("session.vouch_refused")], [1, 6]);
    assert!(!trail.to_string().contains("id-kim"), "the trail outlasts the account");
}

#[tokio::test]
async fn whoever_took_the_address_first_is_locked_out_unless_it_was_confirmed() {
    let (node, _outbox) = with_mail(caller_limits());
    let key = node.customers_key().await;

    let squatter = node.account("kim", "buyer").await;
    let planted = node.post("/v1/me/api_keys", json!({"name": "Mine", "rights": ["read"]})).token(&squatter);
    let planted = planted.send().await.expect(201).text_at("key");
    node.add_passkey(&squatter).await;
    let kim = node.vouch(&key, member("kim")).await.expect(201).json();
    node.me_afresh(&squatter).await.expect(401);
    node.me_afresh(&planted).await.expect(401);
    node.try_password("kim@example.com").await.expect(401);
    let methods = node.get("/v1/me/sign_in_methods").token(token(&kim)).send().await.expect(200).json();
    assert_eq!(methods["passkeys"], json!([]));

    let guest = node.post("/v1/guests", json!({"email": "gus@example.com"})).send().await.expect(201).json();
    let gus = node.vouch(&key, member("gus")).await.expect(201).json();
    assert_eq!([&gus["account"]["id"], &gus["account"]["display_name"]], [text(&guest["account"], "id"), "gus"]);
    node.me_afresh(token(&guest)).await.expect(401);

    let ada = node.account("ada", "buyer").await;
    node.verify_email("ada").await;
    node.vouch(&key, member("ada")).await.expect(201);
    assert_eq!(node.me_afresh(&ada).await.expect(200).json()["external_id"], "id-ada");
    node.try_password("ada@example.com").await.expect(201);
    node.change_email(&ada, "victim@example.com").await.expect_problem(409, "wrong_status");

    node.vouch(&key, member_with("ada", "email", "ada@example.org")).await.expect(201);
    node.try_password("ada@example.org").await.expect(401);
}

#[tokio::test]
async fn undoing_a_thiefs_change_of_address_also_removes_his_external_id() {
    let (node, _outbox) = with_mail(caller_limits());
    let key = node.customers_key().await;
    let stolen = node.account("ada", "buyer").await;
    node.verify_email("ada").await;
    node.change_email(&stolen, "thief@example.com").await.expect(202);
    node.call("PUT", &node.email_link(Purpose::NewEmail, "ada")).send().await.expect(204);
    let first = node.vouch(&key, member("thief")).await.expect(201).json();

    node.call("DELETE", &node.email_link(Purpose::FormerEmail, "ada")).send().await.expect(204);
    node.me_afresh(token(&first)).await.expect(401);
    let again = node.vouch(&key, member("thief")).await.expect(201).json();
    assert_ne!(again["account"]["id"], first["account"]["id"]);
}

#[tokio::test]
async fn a_vouched_session_never_reaches_more_than_a_buyer() {
    let (node, _outbox) = with_mail(caller_limits());
    let key = node.customers_key().await;
    let kim = node.vouch(&key, member("kim")).await.expect(201).json();
    let browser = node.use_link(link_token(&kim)).await.expect(201).json();
    for session in [&kim, &browser] {
        for (method, path, body) in [
            ("PUT", "/v1/me/seller_application", json!({})),
            ("PUT", "/v1/me/password", json!({"current_password": "", "new_password": PASSWORD})),
            ("POST", "/v1/me/api_keys", json!({"name": "Later", "rights": ["sell"]})),
            ("POST", "/v1/me/passkeys/challenge", json!({})),
        ] {
            node.call(method, path).json(body).token(token(session)).send().await.expect_problem(403, "sign_in_again");
        }
    }

    for name in ["ada", "bo"] {
        let own = node.account(name, "buyer").await;
        node.verify_email(name).await;
        let vouched = node.vouch(&key, member(name)).await.expect(201).json();
        if name == "ada" {
            node.add_app(&own).await;
        } else {
            node.call("PUT", "/v1/me/seller_application").json(json!({})).token(&own).send().await.expect(200);
        }

        node.me_afresh(token(&vouched)).await.expect(401);
        node.post("/v1/sessions/refresh", json!({"refresh_token": vouched["refresh_token"]})).send().await.expect(401);
        node.use_link(link_token(&vouched)).await.expect(404);
        node.vouch(&key, member(name)).await.expect_problem(409, "own_sign_in_required");
    }
}

#[tokio::test]
async fn a_password_reset_changes_nothing_for_the_site_and_closing_frees_the_id() {
    let (node, _outbox) = with_mail(caller_limits());
    let key = node.customers_key().await;
    let first = node.vouch(&key, member("kim")).await.expect(201).json();
    node.post("/v1/password_resets", json!({"email": "kim@example.com"})).send().await.expect(202);
    let reset = format!("/v1/password_resets/{}", node.link(Purpose::ResetPassword, "kim"));
    node.call("PUT", &reset).json(json!({"new_password": PASSWORD})).send().await.expect(204);
    assert_eq!(node.vouch(&key, member("kim")).await.expect(201).json()["account"], first["account"]);

    let own = node.try_password("kim@example.com").await.expect(201).json();
    let data = node.get("/v1/me/data").token(token(&own)).send().await.expect(200).json();
    assert_eq!(data["account"]["external_id"], "id-kim");
    node.call("DELETE", "/v1/me").token(token(&own)).send().await.expect(204);
    let new = node.vouch(&key, member("kim")).await.expect(201).json();
    assert_ne!(new["account"]["id"], first["account"]["id"]);
}

#[tokio::test]
async fn orders_and_sales_carry_the_external_id() {
    let shop = Shop::selling(Node::new(), json!({"stock": 5})).await;
    let node = &shop.node;
    let key = shop.node.customers_key().await;
    let kim = node.vouch(&key, member("kim")).await.expect(201).json();
    let purchase = json!({"drop_id": shop.drop, "quantity": 1, "payment_method": "pm_card_ok"});
    let placed = shop.post_with_key("/v1/orders", token(&kim), "first", purchase).await.expect(201).json();
    assert_eq!(placed["external_id"], "id-kim");
    let id = text(&placed, "id");
    shop.process_payment(id).await;

    for (reader, path, pointer) in [
        (token(&kim), format!("/v1/orders/{id}"), "/external_id"),
        (token(&kim), "/v1/me/orders".to_owned(), "/items/0/external_id"),
        (&shop.creator, format!("/v1/orders/{id}"), "/external_id"),
        (&shop.creator, format!("/v1/drops/{}/orders", shop.drop), "/items/0/external_id"),
        (&shop.creator, format!("/v1/me/sales/{id}"), "/external_id"),
    ] {
        let read = node.get(&path).token(reader).send().await.expect(200).json();
        assert_eq!(read.pointer(pointer), Some(&json!("id-kim")), "{path}");
    }
    assert_eq!(shop.buy("plain", None).await.expect(201).json().get("external_id"), None);
}

#[tokio::test]
async fn shares_count_the_named_address_for_tokens_and_the_browsers_own_for_a_link() {
    let terms = json!({"stock": 10, "per_customer_limit": 1, "share_per_source": true});
    let (node, _outbox) = with_mail(caller_limits());
    let shop = Shop::selling(node, terms).await;
    let node = &shop.node;
    let key = shop.node.customers_key().await;
    let vouch = async |name: &str, address: &str| {
        node.vouch(&key, member_with(name, "ip_address", address)).await.expect(201).json()
    };
    let buy = async |session: &Value, peer: &str, key: &str| {
        node.buy(token(session), &shop.drop, 1, key).with_peer(peer).send().await
    };

    for name in ["ann", "ben"] {
        buy(&vouch(name, "192.0.2.1").await, SERVER, name).await.expect(201);
    }
    buy(&vouch("dee", "192.0.2.2").await, SERVER, "dee").await.expect(201);

    let cal = vouch("cal", "192.0.2.1").await;
    let refresh = node.post("/v1/sessions/refresh", json!({"refresh_token": cal["refresh_token"]}));
    let refreshed = refresh.send().await.expect(200).json();
    assert_eq!(buy(&refreshed, "203.0.113.9", "cal").await.json()["code"], "share_reached");

    let browser = node.use_link(link_token(&vouch("eli", "192.0.2.3").await)).await.expect(201).json();
    assert_eq!(buy(&browser, "192.0.2.1", "campus").await.json()["code"], "share_reached");
    buy(&browser, "192.0.2.4", "home").await.expect(201);
}

#[tokio::test]
async fn one_key_signs_in_a_crowd_at_the_default_limits() {
    let account = Rate { per_minute: 600, burst: 600 };
    let address = Rate { per_minute: 30_000, burst: 15_000 };
    let (node, _outbox) = with_mail(CallerOptions { account, address, ..caller_limits() });
    let key = node.customers_key().await;
    for number in 0..700 {
        node.vouch(&key, member(&format!("fan-{number}"))).await.expect(201);
    }
}
