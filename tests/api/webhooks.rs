//! Tests of webhook endpoints.

use livedrop_consensus::backend::{Backend, read_state};
use livedrop_domain::books::payments::{Dispute, ReportDispute};
use livedrop_domain::notifying::webhooks::{self, Command, Enqueue, NewDelivery, RecordAttempt};
use livedrop_workers::webhooks::{Progress, collect_deliveries};
use serde_json::{Value, json};

use crate::customer_sessions::member;
use crate::fixture::{Node, OPERATOR_TOKEN, PUBLIC_URL, euros, items, lanterns};

#[tokio::test]
async fn an_endpoint_is_private_and_shows_its_secret_once() {
    let node = Node::new();
    let (creator, other) = (node.account("ada", "creator").await, node.account("bob", "creator").await);
    let buyer = node.account("eve", "buyer").await;
    let body = json!({"url": "https://shop.example/hooks", "events": ["order.confirmed"]});
    node.post("/v1/webhook_endpoints", body.clone()).token(&buyer).send().await.expect_problem(403, "forbidden");
    let created = node.post("/v1/webhook_endpoints", body).token(&creator).send().await.expect(201);
    let secret = created.text_at("secret");
    assert!(secret.starts_with("whsec_"), "{secret}");
    let path = created.header("location").to_owned();
    let read_back = node.get(&path).token(&creator).send().await.expect(200);
    assert!(read_back.json()["secret"].is_null(), "{}", read_back.text);
    node.get(&path).token(&other).send().await.expect_problem(404, "not_found");
    let rotated = node.post(&format!("{path}/rotate"), json!({})).token(&creator).send().await.expect(200);
    assert_ne!(rotated.text_at("secret"), secret);
    let off = node.call("PATCH", &path).json(json!({"enabled": false})).token(&creator).send().await.expect(200);
    assert_eq!((&off.json()["enabled"], &off.json()["url"]), (&json!(false), &json!("https://shop.example/hooks")));
    let list = async |who: &str| node.get("/v1/webhook_endpoints").token(who).send().await.expect(200).json();
    assert_eq!((items(&list(&creator).await, "id").len(), items(&list(&other).await, "id").len()), (1, 0));
    node.call("DELETE", &path).token(&other).send().await.expect_problem(404, "not_found");
    node.call("DELETE", &path).token(&creator).send().await.expect(204);
    node.get(&path).token(&creator).send().await.expect_problem(404, "not_found");
}

#[tokio::test]
async fn endpoints_need_a_public_address_and_known_events() {
    let node = Node::new();
    let creator = node.account("ada", "creator").await;
    for url in ["http://shop.example/", "https://127.0.0.1/", "https://[::1]/", "https://10.1.2.3/", "nonsense"] {
        let refused = node.post("/v1/webhook_endpoints", json!({"url": url})).token(&creator).send().await;
        refused.expect_invalid_fields(&["/url"]);
    }
    let body = json!({"url": "https://shop.example/", "events": ["order.sold"]});
    node.post("/v1/webhook_endpoints", body).token(&creator).send().await.expect_invalid_fields(&["/events"]);
    for _ in 0..16 {
        let body = json!({"url": "https://shop.example/"});
        node.post("/v1/webhook_endpoints", body).token(&creator).send().await.expect(201);
    }
    let more = node.post("/v1/webhook_endpoints", json!({"url": "https://shop.example/"})).token(&creator);
    more.send().await.expect_problem(409, "too_many_endpoints");
}

#[tokio::test]
async fn the_host_of_an_endpoint_may_have_letters_beyond_ascii() {
    let node = Node::new();
    let creator = node.account("ada", "creator").await;
    let body = json!({"url": "https://müller.example/hook"});
    let created = node.post("/v1/webhook_endpoints", body).token(&creator).send().await.expect(201);
    assert_eq!(created.text_at("url"), "https://xn--mller-kva.example/hook");
    let edit = node.call("PATCH", created.header("location")).json(json!({"url": "https://käse.example/"}));
    assert_eq!(edit.token(&creator).send().await.expect(200).text_at("url"), "https://xn--kse-qla.example/");
}

#[tokio::test]
async fn an_endpoint_can_be_a_channel_of_discord() {
    let node = Node::new();
    let creator = node.account("ada", "creator").await;
    let create = || {
        let body = json!({"url": "https://discord.example/api/webhooks/1/a", "format": "discord"});
        node.post("/v1/webhook_endpoints", body).token(&creator).send()
    };
    assert_eq!(create().await.expect(201).text_at("format"), "discord");
}

#[tokio::test]
async fn stripe_webhooks_are_rejected_without_stripe() {
    let node = Node::new();
    node.post("/v1/webhooks/stripe", json!({"id": "evt_1"})).send().await.expect_problem(404, "not_found");
}

/// Enqueues the deliveries for the next page of the event log. Returns them, whether events were missed, and the new
/// cursor.
fn enqueue(node: &Node, seen: u64) -> (Vec<Enqueue>, bool, u64) {
    let collected =
        collect_deliveries(&*node.backend, Progress::after(seen), PUBLIC_URL).expect("the fake backend does not fail");
    let mut created = Vec::new();
    for command in collected.commands {
        let Command::Enqueue(enqueue) = command.clone() else { panic!("{command:?} is not an Enqueue command") };
        node.backend.execute(command);
        created.push(enqueue);
    }
    (created, collected.missed.is_some(), collected.progress.through)
}

/// Enqueues all deliveries that are due, and returns the bodies of those to an endpoint.
fn hear(node: &Node, endpoint: &str) -> Vec<Value> {
    let (created, ..) = enqueue(node, 0);
    let deliveries = created.iter().flat_map(|enqueue| &enqueue.deliveries);
    let own = deliveries.filter(|delivery| delivery.endpoint_id.to_string() == endpoint);
    own.map(|delivery| serde_json::from_slice(&delivery.body).unwrap()).collect()
}

async fn add_endpoint(node: &Node, owner: &str, events: &[&str]) -> String {
    let body = json!({"url": "https://shop.example/hooks", "events": events});
    node.post("/v1/webhook_endpoints", body).token(owner).send().await.expect(201).text_at("id")
}

async fn account_id(node: &Node, token: &str) -> String {
    node.get("/v1/me").token(token).send().await.expect(200).text_at("id")
}

#[tokio::test]
async fn an_order_has_the_sku_the_customer_and_the_payment_of_its_receiver() {
    let node = Node::new();
    let ada = node.account("ada", "creator").await;
    let endpoint = add_endpoint(&node, &ada, &["order.confirmed", "order.refunded"]).await;
    let product = json!({"name": "Jacket", "sku": "DJ-S", "price": euros(4_999)});
    let product = node.post("/v1/products", product).token(&ada).send().await.expect(201).text_at("id");
    let drop = json!({"product_id": product, "stock": 5, "checkout_url": "https://ada.example/pay"});
    let drop = node.post("/v1/drops", drop).token(&ada).send().await.expect(201).text_at("id");
    let eve = node.vouch(&node.customers_key().await, member("eve")).await.expect(201).text_at("access_token");
    let order = node.buy(&eve, &drop, 1, "one").send().await.expect(201).text_at("id");

    let payment = json!({"method": "Invoice", "reference": "A-1"});
    for (action, body, kind) in
        [("outside_payment", payment, "order.confirmed"), ("refunds", json!({}), "order.refunded")]
    {
        let request = node.post(&format!("/v1/orders/{order}/{action}"), body).header("idempotency-key", action);
        assert!(request.token(&ada).send().await.status < 300, "{action}");
        let heard = hear(&node, &endpoint).pop().unwrap();
        let order = &heard["data"]["order"];
        let facts = json!([
            heard["type"],
            order["lines"][0]["product_sku"],
            order["external_id"],
            order["payment"]["reference"]
        ]);
        assert_eq!(facts, json!([kind, "DJ-S", "id-eve", "A-1"]));
    }
}

#[tokio::test]
async fn a_warehouse_hears_when_a_dispute_holds_an_order_and_when_it_may_ship() {
    let outcomes = [(Dispute::Won, None, "order.dispute_won"), (Dispute::Lost, Some(100), "order.dispute_lost")];
    for (outcome, amount, kind) in outcomes {
        let shop = lanterns().await;
        let endpoint = add_endpoint(&shop.node, &shop.creator, &livedrop_serializers::event_schema::KINDS).await;
        let order_id = shop.paid_parcel("one").await.parse().unwrap();
        let confirmed = hear(&shop.node, &endpoint).pop().unwrap();
        assert_eq!((&confirmed["type"], confirmed["data"].get("shipping_hold")), (&json!("order.confirmed"), None));

        let report = |from, to, amount| {
            shop.node.backend.execute(ReportDispute { order_id, from, to, amount, still_lost: None });
            let summary =
                |body: &Value| json!([body["type"], body["data"]["shipping_hold"], body["data"]["order"]["status"]]);
            hear(&shop.node, &endpoint).iter().map(summary).collect::<Vec<_>>()
        };
        assert_eq!(report(None, Dispute::Open, None), [json!(["order.dispute_opened", "dispute", "confirmed"])]);
        assert!(report(None, Dispute::Open, None).is_empty(), "the same report is no news");
        assert_eq!(report(Some(Dispute::Open), outcome, amount), [json!([kind, null, "confirmed"])]);
    }
}

#[tokio::test]
async fn a_webhook_has_the_external_id_of_the_buyer() {
    let node = Node::new();
    let ada = node.account("ada", "creator").await;
    let endpoint = add_endpoint(&node, &ada, &["order.reserved"]).await;
    let drop = node.drop(&ada, json!({"stock": 5})).await;
    let kim = node.vouch(OPERATOR_TOKEN, crate::customer_sessions::member("kim")).await.expect(201);
    node.buy(&kim.text_at("access_token"), &drop, 1, "one").send().await.expect(201);
    assert_eq!(hear(&node, &endpoint)[0]["data"]["order"]["external_id"], "id-kim");
}

#[tokio::test]
async fn the_endpoint_of_an_operator_gets_the_events_of_all_sellers() {
    let node = Node::new();
    let olga = node.account("olga", "operator").await;
    let ada = node.account("ada", "creator").await;
    let bob = node.account("bob", "creator").await;
    let body = json!({"url": "https://shop.example/hooks"});
    node.post("/v1/webhook_endpoints", body).token(OPERATOR_TOKEN).send().await.expect_problem(403, "forbidden");
    let endpoint = add_endpoint(&node, &olga, &["drop.live", "order.reserved"]).await;
    let path = format!("/v1/webhook_endpoints/{endpoint}");
    assert_eq!(node.get(&path).token(&olga).send().await.expect(200).json()["all_sellers"], true);
    node.get(&path).token(&ada).send().await.expect_problem(404, "not_found");

    let mut expected = Vec::new();
    for (seller, key) in [(&ada, "one"), (&bob, "two")] {
        let drop = node.drop(seller, json!({"stock": 5})).await;
        node.buy(&olga, &drop, 1, key).send().await.expect(201);
        let id = account_id(&node, seller).await;
        expected.extend([json!(["drop.live", id]), json!(["order.reserved", id])]);
    }
    let heard = hear(&node, &endpoint);
    assert_eq!(
        heard.iter().map(|body| json!([body["type"], body["data"]["creator_id"]])).collect::<Vec<_>>(),
        expected
    );
    let stored = node.get(&format!("{path}/deliveries")).token(&olga).send().await.expect(200).json();
    assert_eq!(items(&stored, "id").len(), 4);
    assert!(node.get("/v1/admin/audit").token(&olga).send().await.expect(200).text.contains("all_sellers=true"));
}

#[tokio::test]
async fn the_endpoint_of_an_operator_ends_with_the_role_or_the_account() {
    for (method, change, body) in [("PUT", "role", json!({"role": "creator"})), ("POST", "disable", json!({}))] {
        let node = Node::new();
        let olga = node.account("olga", "operator").await;
        let ada = node.account("ada", "creator").await;
        let endpoint = add_endpoint(&node, &olga, &[]).await;
        node.drop(&ada, json!({"stock": 5})).await;
        assert!(!hear(&node, &endpoint).is_empty());

        let id = account_id(&node, &olga).await;
        let request = node.call(method, &format!("/v1/admin/accounts/{id}/{change}")).json(body);
        request.token(OPERATOR_TOKEN).send().await.expect(200);
        node.drop(&ada, json!({"stock": 5})).await;
        assert!(hear(&node, &endpoint).is_empty());
        let due = read_state(&*node.backend, |view| webhooks::due(view, node.backend.now(), 9)).unwrap().value;
        assert!(due.is_empty(), "what was pending is not sent either");

        let audit = node.get("/v1/admin/audit").token(OPERATOR_TOKEN).send().await.expect(200).json();
        let is_deletion = |record: &Value| record["subject"] == endpoint && record["detail"] == format!("account={id}");
        assert!(audit["items"].as_array().unwrap().iter().any(is_deletion), "{audit}");
    }
}

#[tokio::test]
async fn truncated_events_are_reported_as_missed() {
    let node = Node::new();
    let creator = node.account("ada", "creator").await;
    let body = json!({"url": "https://shop.example/", "events": ["order.confirmed"]});
    let created = node.post("/v1/webhook_endpoints", body.clone()).token(&creator).send().await.expect(201);
    let deliveries = format!("{}/deliveries", created.header("location"));
    node.drop(&creator, json!({"stock": 1})).await;
    node.backend.advance(60_000);
    node.backend.truncate_event_log();
    node.backend.truncate_event_log();
    let late = node.post("/v1/webhook_endpoints", body).token(&creator).send().await.expect(201);
    let (created, missed, through) = enqueue(&node, 0);
    let deliveries_made: Vec<_> = created.iter().flat_map(|enqueue| &enqueue.deliveries).collect();
    assert_eq!((deliveries_made.len(), missed), (1, true), "a later endpoint has missed nothing: {deliveries_made:?}");
    let payload: Value = serde_json::from_slice(&deliveries_made[0].body).expect("it is JSON");
    assert_eq!(
        (&payload["type"], &payload["data"]["from_log_index"], &payload["data"]["through_log_index"]),
        (&json!("deliveries.missed"), &json!("1"), &json!(through.to_string()))
    );
    let list = node.get(&deliveries).token(&creator).send().await.expect(200).json();
    assert_eq!(items(&list, "type"), [json!("deliveries.missed")], "{list}");
    let of_late = format!("{}/deliveries", late.header("location"));
    let list = node.get(&of_late).token(&creator).send().await.expect(200).json();
    assert_eq!(items(&list, "id").len(), 0);
    let cursor = read_state(&*node.backend, webhooks::cursor).expect("the fake backend does not fail").value;
    assert_eq!(cursor, through);
    let (created, missed, _) = enqueue(&node, through);
    let deliveries: usize = created.iter().map(|enqueue| enqueue.deliveries.len()).sum();
    assert_eq!((deliveries, missed), (0, false), "it goes on after them");
}

#[tokio::test]
async fn a_node_that_lags_reports_no_error_for_a_delivery_that_is_sent_again() {
    let node = Node::new();
    let creator = node.account("ada", "creator").await;
    let body = json!({"url": "https://shop.example/"});
    let created = node.post("/v1/webhook_endpoints", body).token(&creator).send().await.expect(201);
    let deliveries = format!("{}/deliveries", created.header("location"));
    node.drop(&creator, json!({"stock": 1})).await;
    let (created, ..) = enqueue(&node, 0);
    for NewDelivery { endpoint_id, creator_id, index, ordinal, .. } in created.into_iter().flat_map(|it| it.deliveries)
    {
        node.backend.execute(Command::RecordAttempt(RecordAttempt {
            endpoint_id,
            creator_id,
            index,
            ordinal,
            attempt: 1,
            status: Some(200),
            error: None,
            duration_ms: 5,
            retry_in_ms: 0,
            gone: false,
        }));
    }
    let list = node.get(&deliveries).token(&creator).send().await.expect(200).json();
    assert_eq!(list["items"][0]["state"], json!("delivered"), "{list}");
    let resend = format!("{deliveries}/{}/resend", items(&list, "id")[0]);
    node.backend.freeze_reads_for_good();
    let sent = node.post(&resend, json!({})).token(&creator).send().await.expect(202).json();
    assert_eq!((&sent["state"], &sent["tries"][0]["status"]), (&json!("pending"), &json!(200)), "{sent}");
    assert!(sent["next_try_at"].is_string(), "{sent}");
}
