//! Tests of authorization: every route, requested by every role, for existing and missing resources.

mod requests;
pub mod table;

use std::sync::Arc;

use livedrop_workers::links::Purpose;
use serde_json::{Value, json};
use tempfile::TempDir;

use crate::customer_sessions::{link_token, member};
use crate::fixture::{Node, PASSWORD, TestResponse, caller_limits, items, photo, with_mail};
use crate::messaging::{invitation_id, newest_mails};
use requests::Request;
use table::{NOT_ASKED, Row, TABLE};

/// The roles, in the order of the table's columns.
const ROLES: [&str; 5] = ["anonymous", "buyer", "creator", "other creator", "operator"];

/// A node with one resource of each kind: the creator's product, picture, drop, webhook endpoint and invitation, the
/// buyer's order, which has an address, session, API key and passkey, and the links of mails.
pub struct Fixture {
    node: Node,
    outbox: TempDir,
    /// One for each of [`ROLES`].
    tokens: [Option<String>; 5],
    pub product: String,
    pub product_version: String,
    pub picture: String,
    pub drop: String,
    pub order: String,
    /// Of another drop and another buyer.
    pub shipped_order: String,
    pub endpoint: String,
    pub creator: String,
    pub buyer: String,
    pub key: String,
    pub invitation: String,
    pub mail: String,
    pub message: String,
    pub discount_code: String,
    pub report: String,
    /// The last part of each link.
    pub verification: String,
    pub reset: String,
    pub leave: String,
    pub new_email: String,
    pub former_email: String,
    pub lost_factor: String,
    pub sign_in_link: String,
    pub session: String,
    pub api_key: String,
    pub passkey: String,
}

impl Fixture {
    async fn new() -> Self {
        let (node, outbox) = with_mail(caller_limits());
        let mut tokens = [const { None }; 5];
        let accounts = [("bo", "buyer"), ("cora", "creator"), ("oz", "creator"), ("olga", "operator")];
        for ((name, role), token) in accounts.into_iter().zip(&mut tokens[1..]) {
            *token = Some(node.account(name, role).await);
        }
        let [_, Some(buyer), Some(creator), _, Some(operator)] = &tokens else { panic!("four of them sign in") };
        let product = node.product(creator).await;
        let ships_to = json!([{"country": "DE", "postage": {"amount": 490, "currency": "EUR"}}]);
        let body = json!({"product_id": product.text_at("id"), "stock": 5, "starts_at": null, "ships_to": ships_to});
        let drop = node.post("/v1/drops", body).token(creator).send().await.expect(201).text_at("id");
        let order = node.buy(buyer, &drop, 1, "first-order").send().await.expect(201).text_at("id");
        let address = node.call("PUT", &format!("/v1/orders/{order}/address")).json(requests::address());
        address.token(buyer).send().await.expect(200);
        let endpoint = node.post("/v1/webhook_endpoints", json!({"url": "https://shop.example/hooks"}));
        let endpoint = endpoint.token(creator).send().await.expect(201).text_at("id");
        let id = async |token: &str| node.get("/v1/me").token(token).send().await.expect(200).text_at("id");
        let (buyer_id, creator_id) = (id(buyer).await, id(creator).await);
        let fan = "fan@example.com";
        node.verify_email("cora").await;
        let invited = node.post("/v1/me/invitations", json!({"people": [fan]})).token(creator).send().await;
        assert_eq!(invited.expect(200).json()["invited"], json!(1));
        node.post("/v1/password_resets", json!({"email": "bo@example.com"})).send().await.expect(202);
        node.change_email(buyer, "bo@example.org").await.expect(202);
        // Another account has changed its address already, so that it can be brought back.
        let una = node.account("una", "buyer").await;
        node.change_email(&una, "una@example.org").await.expect(202);
        node.call("PUT", &node.email_link(Purpose::NewEmail, "una")).send().await.expect(204);
        node.add_app(&una).await;
        node.lose(&node.ticket("una", PASSWORD).await).await.expect(202);
        let sessions = node.get("/v1/sessions").token(buyer).send().await.expect(200).json();
        let api_key = node.post("/v1/me/api_keys", json!({"name": "Till", "rights": ["read"]})).token(buyer);
        let invitation = invitation_id(&node, &creator_id, fan).to_string();
        let keys = node.get("/v1/admin/keys").token(operator).send().await.expect(200).json();
        let message = node.post("/v1/me/messages", requests::message()).token(creator).send().await;
        let discount_code = node.post("/v1/me/discount_codes", json!({"code": "TEN", "percent_off": "10"}));
        Fixture {
            message: message.expect(202).text_at("id"),
            discount_code: discount_code.token(creator).send().await.expect(201).text_at("id"),
            product: product.text_at("id"),
            product_version: product.header("etag").to_owned(),
            picture: node.upload(creator, photo(20, 10)).await.expect(201).text_at("id"),
            shipped_order: crate::sales::shipped_order(&node, creator).await,
            drop,
            order,
            endpoint,
            creator: creator_id,
            buyer: buyer_id,
            key: keys["keys"][0]["id"].as_str().expect("it is text").to_owned(),
            invitation,
            mail: newest_mails(&node)[0].id.to_string(),
            report: node.post("/v1/abuse_reports", requests::abuse_report()).send().await.expect(201).text_at("id"),
            verification: node.link(Purpose::VerifyEmail, "bo"),
            reset: node.link(Purpose::ResetPassword, "bo"),
            leave: node.link(Purpose::Unsubscribe, "bo"),
            new_email: node.link(Purpose::NewEmail, "bo"),
            former_email: node.link(Purpose::FormerEmail, "una"),
            lost_factor: node.link(Purpose::LostFactor, "una"),
            sign_in_link: link_token(&node.vouch(operator, member("max")).await.expect(201).json()).to_owned(),
            session: items(&sessions, "id").remove(0),
            api_key: api_key.send().await.expect(201).text_at("id"),
            passkey: node.add_passkey(buyer).await.passkey_id(),
            node,
            outbox,
            tokens,
        }
    }

    /// Sends the request to a new node, so that earlier requests have no effect.
    async fn ask(&self, role: usize, Request { method, path, body, if_match }: Request) -> TestResponse {
        let node = Node::with_outbox(Arc::new(self.node.backend.fork()), caller_limits(), self.outbox.path());
        let mut call = node.call(&method, &path).header("x-request-id", "the-same-request");
        if method != "GET" {
            call = call.header("idempotency-key", "the-same-key-for-every-role");
        }
        if let Some(token) = &self.tokens[role] {
            call = call.token(token);
        }
        if let Some(version) = if_match {
            call = call.header("if-match", &version);
        }
        match body {
            _ if path == "/v1/pictures" => call.body(photo(20, 10)).send().await,
            Value::Null => call.send().await,
            body => call.json(body).send().await,
        }
    }

    async fn statuses(&self, request: impl Fn(&Fixture) -> Request) -> [u16; 5] {
        let mut statuses = [0; 5];
        for (role, status) in statuses.iter_mut().enumerate() {
            *status = self.ask(role, request(self)).await.status;
        }
        statuses
    }
}

/// Parses `401 200 …`.
fn expected(columns: &str) -> [u16; 5] {
    let statuses: Vec<u16> = columns.split_whitespace().map(|status| status.parse().expect("a status")).collect();
    statuses.try_into().expect("a status for each role")
}

#[tokio::test]
async fn every_route_of_the_description_has_a_row() {
    let document = Node::new().get("/openapi.json").send().await.expect(200).json();
    for (path, item) in document["paths"].as_object().expect("there are paths") {
        for method in item.as_object().expect("a path has methods").keys() {
            let route = format!("{} {path}", method.to_uppercase());
            assert!(
                TABLE.iter().any(|row| row.route == route) || NOT_ASKED.contains(&&route[..]),
                "{route} has no row in tests/api/roles/table.rs: add one that says what each role is answered, and in \
                 requests.rs the body that it needs"
            );
        }
    }
}

#[tokio::test]
async fn every_role_gets_the_expected_status() {
    let fixture = Fixture::new().await;
    let mut wrong = Vec::new();
    for Row { route, there, absent } in TABLE {
        let found = fixture.statuses(|fixture| requests::request_for_existing(route, fixture)).await;
        let missing = match absent.is_empty() {
            true => None,
            false => Some(fixture.statuses(|_| requests::request_for_missing(route, &fixture)).await),
        };
        let as_said = found == expected(there) && missing.is_none_or(|missing| missing == expected(absent));
        if !as_said {
            let show = |statuses: [u16; 5]| statuses.map(|status| status.to_string()).join(" ");
            wrong.push(format!(
                "{route}\n    there:  {}\n    absent: {}",
                show(found),
                missing.map_or("".into(), show)
            ));
        }
    }
    assert!(wrong.is_empty(), "unexpected responses for {ROLES:?}:\n{}", wrong.join("\n"));
}

/// Responses do not reveal which ids exist.
#[tokio::test]
async fn foreign_and_missing_resources_are_indistinguishable() {
    let fixture = Fixture::new().await;
    let mut compared = 0;
    for Row { route, there, absent } in TABLE.iter().filter(|row| !row.absent.is_empty()) {
        for (role, (there, absent)) in expected(there).into_iter().zip(expected(absent)).enumerate() {
            if (there, absent) != (404, 404) {
                continue;
            }
            let theirs = fixture.ask(role, requests::request_for_existing(route, &fixture)).await;
            let nothing = fixture.ask(role, requests::request_for_missing(route, &fixture)).await;
            assert_eq!(theirs.text, nothing.text, "{route} to {}", ROLES[role]);
            compared += 1;
        }
    }
    assert!(compared > 20, "only {compared} responses were compared");
}
