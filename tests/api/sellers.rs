//! Tests of approval, takedowns and private followers.

use std::sync::Arc;

use livedrop_api::event_streams;
use livedrop_api::{AllowedSellers, Parts, SellerPolicy};
use livedrop_domain::books::payments::Gateway;
use livedrop_fakes::FakeBackend;
use serde_json::{Value, json};

use crate::fixture::{NOW, Node, OPERATOR_TOKEN, PASSWORD, TestResponse, caller_limits, items, photo};

const OPEN: SellerPolicy =
    SellerPolicy { requires_approval: false, hides_followers: false, outside_payments: AllowedSellers::NONE };
const STRICT: SellerPolicy =
    SellerPolicy { requires_approval: true, hides_followers: true, outside_payments: AllowedSellers::NONE };

fn shop(sellers: SellerPolicy) -> Node {
    let backend = Arc::new(FakeBackend::at(NOW));
    backend.execute(livedrop_domain::notifying::messaging::AddKeys(livedrop_workers::push::generate_keys()));
    let parts =
        Node::parts(&backend, event_streams::Settings::default(), caller_limits(), (Gateway::Sandbox, None), None);
    Node::with_parts(backend, Parts { sellers, ..parts })
}

async fn own_id(node: &Node, token: &str) -> String {
    node.get("/v1/me").token(token).send().await.expect(200).text_at("id")
}

async fn put(node: &Node, token: &str, path: &str, body: Value) -> TestResponse {
    node.call("PUT", path).json(body).token(token).send().await
}

async fn take_down(node: &Node, id: &str) -> TestResponse {
    let body = json!({"ground": "illegal", "reason": "A copy.\r\nDesign 1234. "});
    put(node, OPERATOR_TOKEN, &format!("/v1/admin/takedowns/{id}"), body).await
}

async fn sign_up(node: &Node, name: &str) -> TestResponse {
    let account = json!({"email": "new@example.com", "password": PASSWORD, "display_name": name, "role": "creator"});
    node.post("/v1/accounts", account).send().await
}

#[tokio::test]
async fn what_is_taken_down_exists_only_for_its_creator_and_operators() {
    let node = shop(OPEN);
    let (cora, bo) = (node.account("cora", "creator").await, node.account("bo", "buyer").await);
    let picture = node.upload(&cora, photo(20, 10)).await.expect(201).text_at("id");
    let product = json!({"name": "Poster", "price": {"amount": 999, "currency": "EUR"}, "pictures": [picture]});
    let product = node.post("/v1/products", product).token(&cora).send().await.expect(201).text_at("id");
    let drop = node.post("/v1/drops", json!({"product_id": product, "stock": 5})).token(&cora);
    let (drop, creator) = (drop.send().await.expect(201).text_at("id"), own_id(&node, &cora).await);
    let order = node.buy(&bo, &drop, 1, "first").send().await.expect(201).text_at("id");
    let paths = [
        format!("/v1/drops/{drop}"),
        format!("/v1/products/{product}"),
        format!("/pictures/{picture}/160"),
        format!("/v1/creators/{creator}"),
        format!("/v1/creators/{creator}/followers"),
    ];
    for (subject, hidden) in [(&drop, 1), (&product, 3), (&creator, 5)] {
        assert_eq!(take_down(&node, subject).await.expect(200).json()["reason"], "A copy.\nDesign 1234.");
        for path in &paths[..hidden] {
            node.get(path).send().await.expect_problem(404, "not_found");
            node.get(path).token(&bo).send().await.expect(404);
            for insider in [cora.as_str(), OPERATOR_TOKEN] {
                assert_eq!(node.get(path).token(insider).send().await.expect(200).header("cache-control"), "no-store");
            }
        }
        for path in &paths[hidden..] {
            node.get(path).send().await.expect(200);
        }
        for path in [format!("/v1/drops/{drop}.ics"), format!("/v1/drops/{drop}/events")] {
            node.get(&path).send().await.expect(404);
        }
        let own_drops = format!("/v1/drops?creator_id={creator}");
        for list in ["/v1/drops", own_drops.as_str()] {
            assert_eq!(items(&node.get(list).send().await.expect(200).json(), "id").len(), 0, "{list}");
        }
        assert_eq!(items(&node.get("/v1/products").send().await.json(), "id").len(), usize::from(hidden == 1));
        let own = node.get(&own_drops).token(&cora).send().await.expect(200);
        assert_eq!((&own.json()["items"][0]["taken_down"], own.header("cache-control")), (&json!(true), "no-store"));
        let notices = node.get("/v1/me/takedowns").token(&cora).send().await.expect(200).json();
        assert_eq!(items(&notices, "subject_id"), [subject.as_str()]);

        let pay = node.post(&format!("/v1/orders/{order}/pay"), json!({"payment_method": "pm_card_ok"}));
        pay.token(&bo).header("idempotency-key", subject).send().await.expect_problem(409, "taken_down");
        node.call("POST", &format!("/v1/drops/{drop}/resume"))
            .token(&cora)
            .send()
            .await
            .expect_problem(409, "taken_down");
        node.get(&format!("/v1/orders/{order}")).token(&bo).send().await.expect(200);
        node.call("DELETE", &format!("/v1/admin/takedowns/{subject}")).token(OPERATOR_TOKEN).send().await.expect(204);
        assert_eq!(node.get(&paths[0]).send().await.expect(200).json()["status"], "live");
    }
    take_down(&node, &creator).await.expect(200);
    let data = node.get("/v1/me/data").token(&cora).send().await.expect(200).json();
    assert_eq!((&data["drops"][0]["id"], &data["takedowns"][0]["subject_id"]), (&json!(drop), &json!(creator)));
    node.call("POST", &format!("/v1/drops/{drop}/end")).token(OPERATOR_TOKEN).send().await.expect(200);
    node.get(&format!("/v1/drops/{drop}/ledger")).send().await.expect(200);
    let trail = node.get("/v1/admin/audit?limit=100").token(OPERATOR_TOKEN).send().await.expect(200).json();
    assert_eq!(items(&trail, "action").iter().filter(|action| action.starts_with("takedown.")).count(), 7);
}

#[tokio::test]
async fn a_takedown_closes_the_streams_of_the_drop() {
    let node = shop(OPEN);
    let cora = node.account("cora", "creator").await;
    let (drop, other) = (node.drop(&cora, json!({"stock": 5})).await, node.drop(&cora, json!({"stock": 5})).await);
    let mut stream = node.get(&format!("/v1/drops/{drop}/events")).stream().await;
    let mut other_stream = node.get(&format!("/v1/drops/{other}/events")).stream().await;

    take_down(&node, &drop).await.expect(200);
    assert!(stream.ends_with_bye().await);
    node.call("POST", &format!("/v1/drops/{other}/pause")).token(&cora).send().await.expect(200);
    while other_stream.event().await.kind != "drop.paused" {}
}

#[tokio::test]
async fn pages_of_lists_stay_full_around_hidden_entries() {
    let node = shop(OPEN);
    let cora = node.account("cora", "creator").await;
    let mut visible = Vec::new();
    for number in 0..9 {
        let id = node.product(&cora).await.text_at("id");
        if number % 3 == 1 {
            visible.push(id);
        } else {
            take_down(&node, &id).await.expect(200);
        }
    }
    let first = node.get("/v1/products?limit=2").send().await.expect(200);
    let second = node.get(&format!("/v1/products?limit=2&cursor={}", first.text_at("next_cursor"))).send().await.json();
    let mut listed = items(&first.json(), "id");
    assert_eq!((listed.len(), &second["has_more"]), (2, &json!(false)));
    listed.extend(items(&second, "id"));
    listed.sort();
    visible.sort();
    assert_eq!(listed, visible);
    let all = node.get("/v1/admin/takedowns?limit=4").token(OPERATOR_TOKEN).send().await.expect(200);
    let rest = node.get(&format!("/v1/admin/takedowns?cursor={}", all.text_at("next_cursor"))).token(OPERATOR_TOKEN);
    assert_eq!(items(&rest.send().await.expect(200).json(), "subject_id").len(), 2);
}

#[tokio::test]
async fn an_operator_stops_any_drop_under_its_own_name() {
    let node = shop(OPEN);
    let (cora, olga) = (node.account("cora", "creator").await, node.account("olga", "operator").await);
    let drop = node.drop(&cora, json!({"stock": 5})).await;
    for action in ["pause", "end", "cancel"] {
        node.call("POST", &format!("/v1/drops/{drop}/{action}")).token(&olga).send().await.expect(200);
    }
    let trail = node.get("/v1/admin/audit?limit=100").token(&olga).send().await.expect(200).json();
    let operator = own_id(&node, &olga).await;
    let records = items(&trail, "action").into_iter().zip(items(&trail, "actor"));
    let mut actions: Vec<_> =
        records.filter(|(action, by)| action.starts_with("drop.") && *by == operator).map(|it| it.0).collect();
    actions.sort();
    assert_eq!(actions, ["drop.cancelled", "drop.ended", "drop.paused"]);
    let empty = json!({"ground": "terms", "reason": " "});
    put(&node, &olga, &format!("/v1/admin/takedowns/{drop}"), empty).await.expect_invalid_fields(&["/reason"]);
    let found = node.get("/v1/admin/accounts?email=CORA%40example.com").token(&olga).send().await.expect(200).json();
    assert_eq!(items(&found, "display_name"), ["cora"]);
}

#[tokio::test]
async fn a_new_creator_is_hidden_and_cannot_sell_until_approved() {
    let node = shop(STRICT);
    let id = sign_up(&node, "Nell").await.expect(201).text_at("id");
    let nell = node.sign_in("new").await["access_token"].as_str().expect("it is text").to_owned();
    let product = node.product(&nell).await.text_at("id");
    let schedule = || node.post("/v1/drops", json!({"product_id": product, "stock": 5})).token(&nell).send();
    schedule().await.expect_problem(403, "seller_not_approved");
    node.get(&format!("/v1/products/{product}")).send().await.expect(404);
    let waiting = async || node.get("/v1/admin/seller_applications").token(OPERATOR_TOKEN).send().await.json();
    assert_eq!(items(&waiting().await, "account_id"), [id.as_str()]);

    let decision = format!("/v1/admin/seller_applications/{id}/decision");
    put(&node, OPERATOR_TOKEN, &decision, json!({"approved": false})).await.expect_invalid_fields(&["/reason"]);
    put(&node, OPERATOR_TOKEN, &decision, json!({"approved": false, "reason": "Who are you?"})).await.expect(200);
    assert_eq!(items(&waiting().await, "account_id").len(), 0);
    let again =
        put(&node, &nell, "/v1/me/seller_application", json!({"message": "nell.example"})).await.expect(200).json();
    assert_eq!((&again["status"], &again["reason"]), (&json!("pending"), &json!("Who are you?")));
    put(&node, OPERATOR_TOKEN, &decision, json!({"approved": true})).await.expect(200);
    schedule().await.expect(201);
    node.get(&format!("/v1/products/{product}")).send().await.expect(200);
}

#[tokio::test]
async fn a_new_seller_is_told_the_quota_and_an_approval_raises_it() {
    for policy in [OPEN, STRICT] {
        let node = shop(policy);
        let id = sign_up(&node, "Nell").await.expect(201).text_at("id");
        let nell = node.sign_in("new").await["access_token"].as_str().expect("it is text").to_owned();
        let large =
            json!({"name": "Mug", "price": {"amount": 100, "currency": "EUR"}, "description": "🫖".repeat(20_000)});
        let batch = json!({"items": vec![json!({"create": large}); 12]});
        let mut done = Value::Null;
        for _ in 0..18 {
            done = node.post("/v1/me/product_batches", batch.clone()).token(&nell).send().await.expect(200).json();
        }
        assert!(done["failed"][0]["detail"].as_str().is_some_and(|detail| detail.contains("of 16 MiB")), "{done}");

        let refused = node.post("/v1/products", large.clone()).token(&nell).send().await;
        let detail = refused.expect_problem(409, "quota_reached")["detail"].to_string();
        assert!(detail.contains("Delete products") && detail.contains("approves you"), "{detail}");

        let decision = format!("/v1/admin/seller_applications/{id}/decision");
        put(&node, OPERATOR_TOKEN, &decision, json!({"approved": true})).await.expect(200);
        node.post("/v1/products", large).token(&nell).send().await.expect(201);
    }
}

#[tokio::test]
async fn no_creator_takes_the_name_of_another_or_of_the_shop() {
    let node = shop(STRICT);
    let (_, cora, bo) = (
        node.account("nora", "creator").await,
        node.account("cora", "creator").await,
        node.account("bo", "buyer").await,
    );
    for name in ["N O R A", "Nоrа", "LiveDrops"] {
        let body = json!({"display_name": name});
        sign_up(&node, name).await.expect_invalid_fields(&["/display_name"]);
        node.call("PATCH", "/v1/me")
            .json(body.clone())
            .token(&cora)
            .send()
            .await
            .expect_invalid_fields(&["/display_name"]);
        put(&node, &bo, "/v1/me/seller_application", body).await.expect_invalid_fields(&["/display_name"]);
    }
    for (token, name) in [(&cora, "CORA"), (&bo, "Nora")] {
        node.call("PATCH", "/v1/me").json(json!({"display_name": name})).token(token).send().await.expect(200);
    }
}

#[tokio::test]
async fn a_buyer_becomes_a_creator_without_signing_in_again() {
    for (policy, status) in [(OPEN, "approved"), (STRICT, "pending")] {
        let node = shop(policy);
        node.account("bo", "buyer").await;
        let session = node.sign_in("bo").await;
        let token = session["access_token"].as_str().expect("it is text");
        assert_eq!(
            put(&node, token, "/v1/me/seller_application", json!({})).await.expect(200).json()["status"],
            status
        );
        let refreshed =
            node.post("/v1/sessions/refresh", json!({"refresh_token": session["refresh_token"]})).send().await;
        node.product(&refreshed.text_at("access_token")).await.expect(201);
    }
}

#[tokio::test]
async fn private_followers_are_listed_for_their_creator_only() {
    let node = shop(STRICT);
    let (cora, bo) = (node.account("cora", "creator").await, node.account("bo", "buyer").await);
    let id = own_id(&node, &cora).await;
    node.call("PUT", &format!("/v1/me/following/{id}")).token(&bo).send().await.expect(204);
    let path = format!("/v1/creators/{id}/followers");
    node.get(&path).send().await.expect_problem(403, "forbidden");
    node.get(&path).token(&bo).send().await.expect(403);
    assert_eq!(items(&node.get(&path).token(&cora).send().await.expect(200).json(), "display_name"), ["bo"]);
    assert_eq!(node.get(&format!("/v1/creators/{id}")).send().await.json()["follower_count"], 1);
}

#[tokio::test]
async fn a_creator_who_is_taken_down_can_wind_up_but_neither_reach_buyers_nor_start_again() {
    let node = shop(OPEN);
    let cora = node.account("cora", "creator").await;
    let (drop, creator) = (node.drop(&cora, json!({"stock": 5})).await, own_id(&node, &cora).await);
    take_down(&node, &creator).await.expect(200);
    let delay = json!({"ships_by": "2099-01-01", "reason": "Pay again."});
    let product = json!({"name": "Watch", "price": {"amount": 999, "currency": "EUR"}});
    for (method, path, body) in [
        ("POST", format!("/v1/drops/{drop}/delay"), delay),
        ("POST", "/v1/products".to_owned(), product),
        ("POST", "/v1/me/shipments".to_owned(), json!({"parcels": []})),
        ("PUT", "/v1/me/email".to_owned(), json!({"email": "other@example.com"})),
        ("PATCH", "/v1/me".to_owned(), json!({"display_name": "Somebody Else"})),
    ] {
        node.call(method, &path).json(body).token(&cora).send().await.expect_problem(409, "taken_down");
    }
    for path in ["/v1/me/shipments.csv".to_owned(), format!("/v1/drops/{drop}/shipments.csv")] {
        node.get(&path).token(&cora).send().await.expect_problem(409, "taken_down");
    }
    node.get("/v1/me/earnings").token(&cora).send().await.expect(200);
    node.call("POST", &format!("/v1/drops/{drop}/cancel")).token(&cora).send().await.expect(200);
    node.call("DELETE", "/v1/me").token(&cora).send().await.expect_problem(409, "taken_down");

    node.call("DELETE", &format!("/v1/admin/takedowns/{creator}")).token(OPERATOR_TOKEN).send().await.expect(204);
    node.call("DELETE", "/v1/me").token(&cora).send().await.expect(204);
}

#[tokio::test]
async fn by_default_new_sellers_wait_and_followers_are_private_but_earlier_sellers_go_on() {
    let open = shop(OPEN);
    let cora = open.account("cora", "creator").await;
    let earlier = open.drop(&cora, json!({"stock": 5})).await;

    let streams = event_streams::Settings::default();
    let mut parts = Node::parts(&open.backend, streams, caller_limits(), (Gateway::Sandbox, None), None);
    parts.sellers = SellerPolicy::from(&crate::fixture::config().sellers);
    let node = Node::with_parts(open.backend.clone(), parts);
    let cora = node.sign_in("cora").await["access_token"].as_str().expect("it is text").to_owned();
    let later = node.drop(&cora, json!({"stock": 5})).await;
    let bo = node.account("bo", "buyer").await;
    for drop in [earlier, later] {
        node.buy(&bo, &drop, 1, &drop).send().await.expect(201);
    }
    let followers = format!("/v1/creators/{}/followers", own_id(&node, &cora).await);
    node.get(&followers).token(&bo).send().await.expect(403);

    sign_up(&node, "Nell").await.expect(201);
    let nell = node.sign_in("new").await["access_token"].as_str().expect("it is text").to_owned();
    let terms = json!({"product_id": node.product(&nell).await.text_at("id"), "stock": 1});
    node.post("/v1/drops", terms).token(&nell).send().await.expect_problem(403, "seller_not_approved");
}
