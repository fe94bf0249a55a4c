//! Tests of API keys: what each right allows, whose keys are accepted, and their limits.

use std::sync::Arc;

use http_body_util::BodyExt;
use livedrop_api::auth::ApiKeyToken;
use livedrop_api::testing::{alternative_right, needed_right};
use livedrop_consensus::raft::OperatorAuth;
use livedrop_domain::books::payments::{Command, Outcome, Report};
use livedrop_domain::people::accounts::Right;
use livedrop_domain::{AccountId, DAY_MS};
use serde_json::{Value, json};

use crate::fixture::{Node, caller_limits, with_mail};
use tonic::Code;

/// Routes that must never get a scope, besides those of operators. A new route is closed without being listed.
const CLOSED: &[&str] = &[
    "PATCH /v1/me",
    "DELETE /v1/me",
    "GET /v1/me/data",
    "PUT /v1/me/seller_application",
    "PUT /v1/me/email",
    "PUT /v1/me/unconfirmed_email",
    "POST /v1/me/email/verify",
    "PUT /v1/me/password",
    "DELETE /v1/me/password",
    "GET /v1/me/sign_in_methods",
    "POST /v1/me/passkeys/challenge",
    "POST /v1/me/passkeys",
    "DELETE /v1/me/passkeys/{id}",
    "POST /v1/me/authenticator_app",
    "PUT /v1/me/authenticator_app",
    "PUT /v1/me/second_factor",
    "DELETE /v1/me/second_factor",
    "GET /v1/sessions",
    "DELETE /v1/sessions",
    "DELETE /v1/sessions/{id}",
    "DELETE /v1/sessions/current",
    "GET /v1/me/api_keys",
    "POST /v1/me/api_keys",
    "DELETE /v1/me/api_keys/{id}",
    "GET /v1/me/sites",
    "PUT /v1/me/sites",
    "GET /v1/me/profile",
    "PUT /v1/me/profile",
    "GET /v1/me/look",
    "PATCH /v1/me/look",
    "GET /v1/me/seller/payments",
    "POST /v1/me/seller/payments/refresh",
    "POST /v1/me/seller/onboarding",
    "PUT /v1/me/seller/sandbox_account",
    "GET /v1/me/handle",
    "PUT /v1/me/handle",
    "GET /v1/me/seller_details",
    "PUT /v1/me/seller_details",
    "GET /v1/me/channels",
    "GET /v1/me/email_status",
    "PUT /v1/me/channels",
    "GET /v1/me/seller/alerts",
    "PUT /v1/me/seller/alerts",
    "GET /v1/me/push_subscriptions",
    "PUT /v1/me/push_subscriptions",
    "DELETE /v1/me/push_subscriptions",
    "POST /v1/me/push_subscriptions/test",
    "POST /v1/me/invitations",
    "PUT /v1/me/following/{creator_id}",
    "DELETE /v1/me/following/{creator_id}",
    "GET /v1/me/email_shares",
    "PUT /v1/me/email_shares/{creator_id}",
    "DELETE /v1/me/email_shares/{creator_id}",
    "POST /v1/me/notifications/read",
    "GET /v1/me/notifications/preferences",
    "PUT /v1/me/notifications/preferences",
];

const RIGHTS: [&str; 4] = ["read", "buy", "sell", "fulfil"];

/// Creates an API key.
async fn create(node: &Node, owner: &str, body: Value) -> Value {
    node.post("/v1/me/api_keys", body).token(owner).send().await.expect(201).json()
}

fn text(key: &Value, field: &str) -> String {
    key[field].as_str().expect("it is text").to_owned()
}

/// All routes that need a token.
async fn guarded_routes(node: &Node) -> Vec<String> {
    let document = node.get("/openapi.json").send().await.expect(200).json();
    let paths = document["paths"].as_object().expect("there are paths").iter();
    let routes = paths.flat_map(|(path, item)| {
        let operations = item.as_object().expect("a path has methods").iter();
        let guarded = operations.filter(|(_, operation)| operation["security"] != json!([]));
        guarded.map(move |(method, _)| format!("{} {path}", method.to_uppercase()))
    });
    routes.collect()
}

/// The scope of a route such as `POST /v1/drops`.
fn needed(route: &str) -> Option<Right> {
    let (method, template) = route.split_once(' ').expect("a method and a path");
    needed_right(&method.parse().expect("a method"), template)
}

#[tokio::test]
async fn routes_for_people_stay_closed_to_keys() {
    let routes = guarded_routes(&Node::new()).await;
    let of_operators = routes.iter().map(String::as_str).filter(|route| route.contains(" /v1/admin/"));
    let of_operators = of_operators.filter(|route| needed(route) != Some(Right::Customers));
    for route in of_operators.chain(CLOSED.iter().copied()) {
        assert!(routes.iter().any(|guarded| guarded == route), "{route} needs a token");
        assert_eq!(needed(route), None, "{route}");
    }
}

/// Why a key may not use a route; `None` if it may.
async fn refusal(node: &Node, key: &str, route: &str) -> Option<String> {
    let (method, path) = route.split_once(' ').expect("a method and a path");
    let parts = path.split('/').map(|part| if part.starts_with('{') { "x" } else { part });
    let path = parts.collect::<Vec<_>>().join("/");
    // Some answers are endless.
    let response = node.call(method, &path).token(key).send_streaming().await;
    if response.status() != 403 {
        return None;
    }
    let body = response.into_body().collect().await.expect("it is in memory").to_bytes();
    let problem: Value = serde_json::from_slice(&body).expect("a problem is JSON");
    (problem["code"] == json!("missing_right")).then(|| text(&problem, "detail"))
}

#[tokio::test]
async fn each_right_opens_its_routes_and_no_other_is_open() {
    let node = Node::new();
    let creator = node.account("cora", "creator").await;
    let routes = guarded_routes(&node).await;
    for held in RIGHTS {
        let key = text(&create(&node, &creator, json!({"name": held, "rights": [held]})).await, "key");
        for route in &routes {
            let (method, template) = route.split_once(' ').expect("a method and a path");
            let other = alternative_right(&method.parse().expect("a method"), template);
            let expected = match needed(route) {
                _ if other.is_some_and(|right| right.name() == held) => None,
                None => Some("No key can do this. Sign in.".to_owned()),
                Some(right) if right.name() == held => None,
                Some(right) => Some(format!("This key lacks the scope `{}`.", right.name())),
            };
            assert_eq!(refusal(&node, &key, route).await, expected, "{route} with `{held}`");
        }
        let head = refusal(&node, &key, "HEAD /v1/me").await;
        assert_eq!(head.is_none(), held == "read", "HEAD is GET without a body");
    }
}

#[tokio::test]
async fn a_key_for_customers_opens_one_route() {
    let node = Node::new();
    let key = node.customers_key().await;
    for route in guarded_routes(&node).await {
        let is_open = refusal(&node, &key, &route).await.is_none();
        assert_eq!(is_open, route == "POST /v1/admin/customer_sessions", "{route}");
    }
}

#[tokio::test]
async fn operators_commands_take_no_key() {
    let node = Node::new();
    let operator = node.account("olga", "operator").await;
    let key = text(&create(&node, &operator, json!({"name": "Backup", "rights": RIGHTS})).await, "key");
    let refused = OperatorAuth::authenticate(&node.state, &key).await.err();
    assert_eq!(refused.map(|status| status.code()), Some(Code::PermissionDenied));
    assert!(OperatorAuth::authenticate(&node.state, &operator).await.is_ok());
}

#[tokio::test]
async fn the_key_of_an_operator_sees_no_orders_of_others() {
    let node = Node::new();
    let (cora, bo) = (node.account("cora", "creator").await, node.account("bo", "buyer").await);
    let operator = node.account("olga", "operator").await;
    let drop = node.drop(&cora, json!({"stock": 5})).await;
    let order = node.buy(&bo, &drop, 1, "order").send().await.expect(201).text_at("id");
    let key = text(&create(&node, &operator, json!({"name": "Support", "rights": RIGHTS})).await, "key");
    let path = format!("/v1/orders/{order}");
    node.get(&path).token(&operator).send().await.expect(200);
    node.get(&path).token(&key).send().await.expect_problem(404, "not_found");
    let refund = node.post(&format!("{path}/refunds"), json!({})).token(&key).header("idempotency-key", "refund");
    refund.send().await.expect_problem(403, "forbidden");
}

#[tokio::test]
async fn invalid_and_expired_keys_are_refused() {
    let node = Node::new();
    let ada = node.account("ada", "buyer").await;
    let made = create(&node, &ada, json!({"name": "Books", "rights": ["read"], "expires_in_days": 1})).await;
    let key = text(&made, "key");
    let ask = async |key: &str| node.get("/v1/me").token(key).send().await;
    ask(&key).await.expect(200);
    let ApiKeyToken { account_id, key_id, .. } = ApiKeyToken::parse(&key).expect("it was just made");
    let wrong = [
        key[..key.len() - 1].to_owned(),
        ApiKeyToken::generate(account_id, key_id).encode(),
        ApiKeyToken::generate(AccountId::from_u128(1), key_id).encode(),
    ];
    for wrong in &wrong {
        ask(wrong).await.expect_problem(401, "unauthenticated");
    }
    node.backend.advance(DAY_MS);
    ask(&key).await.expect_problem(401, "unauthenticated");
}

#[tokio::test]
async fn a_revoked_key_ends_on_every_node_with_its_streams() {
    let node = Node::new();
    let ada = node.account("ada", "buyer").await;
    let made = create(&node, &ada, json!({"name": "Books", "rights": ["read"]})).await;
    let (id, key) = (text(&made, "id"), text(&made, "key"));
    let other_node = Node::with_backend(Arc::clone(&node.backend));
    for node in [&node, &other_node] {
        node.get("/v1/me").token(&key).send().await.expect(200);
    }
    let mut stream = other_node.get("/v1/events").token(&key).stream().await;
    node.backend.take_events();
    let revoke = || node.call("DELETE", &format!("/v1/me/api_keys/{id}")).token(&ada);
    revoke().send().await.expect(204);
    other_node.apply_events(&node.backend.take_events());
    for node in [&node, &other_node] {
        node.get("/v1/me").token(&key).send().await.expect_problem(401, "unauthenticated");
        node.get("/v1/me").token(&ada).send().await.expect(200);
    }
    assert!(stream.ends_with_bye().await);
    revoke().send().await.expect_problem(404, "not_found");
}

#[tokio::test]
async fn keys_are_listed_without_their_secrets_and_with_their_last_use() {
    let node = Node::new();
    let ada = node.account("ada", "buyer").await;
    let mut made = create(&node, &ada, json!({"name": "Books", "rights": ["buy", "read"], "per_minute": 60})).await;
    let key = text(&made, "key");
    made.as_object_mut().expect("a key is an object").remove("key");
    let listed = async || node.get("/v1/me/api_keys").token(&ada).send().await.expect(200).json()["items"].clone();
    assert_eq!(listed().await, json!([made]));
    assert_eq!((&made["rights"], &made["per_minute"]), (&json!(["read", "buy"]), &json!(60)));
    node.get("/v1/me").token(&key).send().await.expect(200);
    while listed().await[0]["last_used_at"].is_null() {
        tokio::task::yield_now().await;
    }
}

#[tokio::test]
async fn creating_a_key_needs_a_recent_sign_in() {
    let node = Node::new();
    node.account("ada", "buyer").await;
    let session = node.sign_in("ada").await;
    node.backend.advance(3_600_000);
    let refreshed = node.post("/v1/sessions/refresh", json!({"refresh_token": session["refresh_token"]}));
    let refreshed = refreshed.send().await.expect(200).text_at("access_token");
    let body = json!({"name": "Books", "rights": ["read"]});
    let create_with = |token: &str| node.post("/v1/me/api_keys", body.clone()).token(token);
    create_with(&refreshed).send().await.expect_problem(403, "sign_in_again");
    create_with(&text(&node.sign_in("ada").await, "access_token")).send().await.expect(201);
}

#[tokio::test]
async fn invalid_fields_of_a_key_are_named() {
    let node = Node::new();
    let ada = node.account("ada", "buyer").await;
    let create_with = |body: Value| node.post("/v1/me/api_keys", body).token(&ada);
    let wrong = json!({"name": "a\nb", "rights": [], "expires_in_days": 0, "per_minute": 4_000_000_000_u32});
    let pointers = ["/rights", "/name", "/expires_in_days", "/per_minute"];
    create_with(wrong).send().await.expect_invalid_fields(&pointers);
    create_with(json!({"rights": ["read"]})).send().await.expect_invalid_fields(&["/name"]);
    let site = json!({"creator_id": AccountId::from_u128(7).to_string(), "origin": "https://cora.example"});
    create_with(json!({"rights": ["buy"], "site": site})).send().await.expect_invalid_fields(&["/site"]);
}

#[tokio::test]
async fn the_key_of_a_site_only_orders_and_queues_for_its_creator() {
    let (node, _outbox) = with_mail(caller_limits());
    let (cora, oz) = (node.account("cora", "creator").await, node.account("oz", "creator").await);
    let bo = node.account("bo", "buyer").await;
    let (of_cora, of_oz) = (node.drop(&cora, json!({"stock": 5})).await, node.drop(&oz, json!({"stock": 5})).await);
    let origin = "https://cora.example";
    let sites = json!({"origins": ["https://Cora.example/"]});
    let set = node.call("PUT", "/v1/me/sites").json(sites).token(&cora).send().await.expect(200);
    assert_eq!(set.json(), json!({"origins": [origin]}));
    assert_eq!(node.get("/v1/me/sites").token(&cora).send().await.expect(200).json(), set.json());
    let cora_id = node.get("/v1/me").token(&cora).send().await.expect(200).text_at("id");
    let body = |rights: &[&str]| json!({"rights": rights, "site": {"creator_id": cora_id, "origin": origin}});
    let too_much = node.post("/v1/me/api_keys", body(&["buy", "read"])).token(&bo);
    too_much.send().await.expect_invalid_fields(&["/rights"]);
    let made = create(&node, &bo, body(&["buy"])).await;
    assert_eq!((&made["name"], &made["creator_id"]), (&json!(origin), &json!(cora_id)));
    let key = text(&made, "key");
    let order = node.buy(&key, &of_cora, 1, "of-cora").send().await.expect(201).text_at("id");
    let refusal = json!("This key acts only in the drops of one creator, and only up to the checkout.");
    let elsewhere = node.buy(&key, &of_oz, 1, "of-oz").send().await.expect_problem(403, "missing_right");
    assert_eq!(elsewhere["detail"], refusal);
    let pay = node.post(&format!("/v1/orders/{order}/pay"), json!({"payment_method": "pm_card_ok"})).token(&key);
    assert_eq!(
        pay.header("idempotency-key", "pay").send().await.expect_problem(403, "missing_right")["detail"],
        refusal
    );

    let sold_out = node.drop(&cora, json!({"stock": 1})).await;
    node.buy(&oz, &sold_out, 1, "the-last").send().await.expect(201);
    let waitlist = format!("/v1/drops/{sold_out}/waitlist");
    let picks = json!({"picks": [{"quantity": 1}]});
    node.call("PUT", &waitlist).json(picks.clone()).token(&key).send().await.expect(200);
    assert_eq!(node.get(&waitlist).token(&key).send().await.expect(200).json()["position"], json!(1));
    node.call("DELETE", &waitlist).token(&key).send().await.expect(204);
    node.get(&format!("/v1/drops/{of_cora}/entry")).token(&key).send().await.expect(404);
    for list in ["entry", "waitlist"] {
        let path = format!("/v1/drops/{of_oz}/{list}");
        for request in [node.call("PUT", &path).json(picks.clone()), node.get(&path), node.call("DELETE", &path)] {
            assert_eq!(request.token(&key).send().await.expect_problem(403, "missing_right")["detail"], refusal);
        }
    }
}

#[tokio::test]
async fn sites_are_different_origins() {
    let node = Node::new();
    let cora = node.account("cora", "creator").await;
    let set = |origins: Value| node.call("PUT", "/v1/me/sites").json(json!({"origins": origins})).token(&cora);
    let wrong = json!(["https://cora.example", "http://cora.example", "https://CORA.example"]);
    set(wrong).send().await.expect_invalid_fields(&["/origins/1", "/origins/2"]);
    let many: Vec<_> = (0..6).map(|site| format!("https://{site}.example")).collect();
    set(json!(many)).send().await.expect_invalid_fields(&["/origins"]);
    set(json!([])).send().await.expect(200);
}

#[tokio::test]
async fn a_key_has_a_limit_of_its_own() {
    let node = Node::new();
    let ada = node.account("ada", "buyer").await;
    let key = text(&create(&node, &ada, json!({"name": "Books", "rights": ["read"], "per_minute": 6})).await, "key");
    let ask = async |token: &str| node.get("/v1/me").token(token).send().await;
    // The first request with a token counts towards its address only.
    ask(&key).await.expect(200);
    for left in (0..10).rev() {
        let answer = ask(&key).await.expect(200);
        assert_eq!(answer.header("ratelimit-policy"), "\"key\";q=10;w=100");
        assert!(answer.header("ratelimit").starts_with(&format!("\"key\";r={left};")));
    }
    assert_eq!(ask(&key).await.expect_problem(429, "rate_limited")["violated-policies"], json!(["key"]));
    ask(&ada).await.expect(200);
}

#[tokio::test]
async fn a_key_that_cannot_sell_sees_no_credential_in_a_webhook_url() {
    let node = Node::new();
    let cora = node.account("cora", "creator").await;
    let url = "https://chat.example/api/webhooks/1/Tok3n";
    let endpoint = node.post("/v1/webhook_endpoints", json!({"url": url, "format": "discord"}));
    let path = endpoint.token(&cora).send().await.expect(201).header("location").to_owned();
    let reader = text(&create(&node, &cora, json!({"name": "Books", "rights": ["read"]})).await, "key");
    let seller = text(&create(&node, &cora, json!({"name": "Till", "rights": ["read", "sell"]})).await, "key");
    let masked = "https://chat.example/…";
    for (token, shown) in [(&reader, masked), (&seller, url), (&cora, url)] {
        assert_eq!(node.get(&path).token(token).send().await.expect(200).text_at("url"), shown);
        let list = node.get("/v1/webhook_endpoints").token(token).send().await.expect(200).json();
        assert_eq!(list["items"][0]["url"], shown);
    }
    node.call("PATCH", &path).json(json!({"url": masked})).token(&cora).send().await.expect_invalid_fields(&["/url"]);
}

#[tokio::test]
async fn a_key_that_cannot_buy_cannot_continue_a_payment() {
    let shop = crate::fixture::Shop::selling(Node::new(), json!({"stock": 1})).await;
    let id = shop.buy("challenged", Some("pm_card_ok")).await.text_at("id");
    let challenge = Outcome::ActionRequired { url: "pi_1_secret_2".to_owned() };
    for (attempt, result) in [(1, Outcome::Created { intent_id: "pi_1".to_owned() }), (2, challenge)] {
        shop.node.backend.execute(Command::Report(Report { order_id: id.parse().expect("an id"), attempt, result }));
    }
    for (rights, is_shown) in [(json!(["read"]), false), (json!(["read", "buy"]), true)] {
        let key = text(&create(&shop.node, &shop.buyer, json!({"name": "App", "rights": rights})).await, "key");
        for path in [format!("/v1/orders/{id}"), "/v1/orders?idempotency_key=challenged".to_owned()] {
            let payment = shop.node.get(&path).token(&key).send().await.expect(200).json()["payment"].take();
            assert_eq!(payment["status"], "requires_action");
            assert_eq!(payment["client_secret"].is_string(), is_shown, "{path}");
        }
    }
}
