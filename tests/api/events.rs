//! Tests of event streams.

use std::sync::Arc;

use livedrop_api::event_streams;
use livedrop_consensus::backend::Backend;
use livedrop_domain::people::follows;
use livedrop_fakes::FakeBackend;
use serde_json::{Value, json};

use crate::fixture::{NOW, Node, OPERATOR_TOKEN};

/// A node with a drop of fifty units, the drop's id and its creator's token.
async fn with_drop() -> (Node, String, String) {
    let node = Node::new();
    let creator = node.account("cleo", "creator").await;
    let drop = node.drop(&creator, json!({"stock": 50})).await;
    (node, drop, creator)
}

impl Node {
    async fn change_status(&self, drop: &str, creator: &str, verb: &str) {
        self.post(&format!("/v1/drops/{drop}/{verb}"), json!({})).token(creator).send().await.expect(200);
    }

    /// Makes one account follow another, given by their tokens.
    pub async fn follow(&self, follower: &str, creator: &str) {
        let mut ids = Vec::new();
        for token in [follower, creator] {
            let id = self.get("/v1/me").token(token).send().await.expect(200).text_at("id");
            ids.push(id.parse().expect("the token belongs to an account"));
        }
        let follow = follows::Follow { follower_id: ids[0], creator_id: ids[1] };
        self.backend.execute(follows::Command::Follow(follow));
    }

    /// All public events.
    pub async fn list_events(&self) -> Vec<Value> {
        self.list_events_after("0-0").await
    }

    /// All public events after `after`, read in small pages.
    pub async fn list_events_after(&self, after: &str) -> Vec<Value> {
        let (mut events, mut after) = (Vec::new(), after.to_owned());
        loop {
            let path = format!("/v1/admin/events?limit=3&after={after}");
            let page = self.get(&path).token(OPERATOR_TOKEN).send().await.expect(200).json();
            events.extend(page["items"].as_array().expect("a page has items").clone());
            if page["has_more"] == json!(false) {
                return events;
            }
            after = page["next_after"].as_str().expect("it is text").to_owned();
        }
    }
}

#[tokio::test]
async fn a_drop_stream_has_the_events_of_its_drop() {
    let (node, drop, creator) = with_drop().await;
    let mut reader = node.get(&format!("/v1/drops/{drop}/events")).stream().await;
    node.change_status(&drop, &creator, "pause").await;
    node.change_status(&drop, &creator, "resume").await;
    let paused = reader.event().await;
    assert_eq!((&paused.kind[..], &paused.data["drop_id"]), ("drop.paused", &json!(drop)));
    assert_eq!(paused.data["id"], json!(paused.id));
    assert_eq!(reader.kinds(1).await, ["drop.live"]);
}

#[tokio::test]
async fn a_stream_resumes_on_any_node() {
    let (node, drop, creator) = with_drop().await;
    let mut reader = node.get(&format!("/v1/drops/{drop}/events")).stream().await;
    for verb in ["pause", "resume", "pause", "resume"] {
        node.change_status(&drop, &creator, verb).await;
    }
    let seen = reader.event().await.id.expect("events have ids");
    let other = Node::with_backend(node.backend.clone());
    node.change_status(&drop, &creator, "pause").await;
    let expected = ["drop.live", "drop.paused", "drop.live", "drop.paused"];
    for node in [&node, &other] {
        assert_eq!(node.resume(&drop, &seen).await.kinds(4).await, expected);
        let first = node.get(&format!("/v1/drops/{drop}/events?last_event_id={seen}")).stream().await.kinds(4).await;
        assert_eq!(first, expected, "a reader that cannot send a header the first time");
    }
}

#[tokio::test]
async fn a_stream_lost_before_its_first_event_resumes_without_a_gap() {
    let (node, drop, creator) = with_drop().await;
    let buyer = node.account("bob", "buyer").await;
    let of_drop = node.get(&format!("/v1/drops/{drop}/events")).stream().await.begins;
    let own = node.get("/v1/events").token(&buyer).stream().await.begins;
    let [of_drop, own] =
        [of_drop, own].map(|first| first.and_then(|first| first.id).expect("it sends its start position"));
    node.change_status(&drop, &creator, "pause").await;
    node.change_status(&drop, &creator, "resume").await;
    node.buy(&buyer, &drop, 1, "key").send().await.expect(201);
    let mut again = node.resume(&drop, &of_drop).await;
    assert_eq!((again.begins.take(), again.kinds(2).await), (None, vec!["drop.paused".into(), "drop.live".into()]));
    let mut again = node.get("/v1/events").token(&buyer).header("last-event-id", &own).stream().await;
    assert_eq!(again.event().await.kind, "order.reserved");
}

#[tokio::test]
async fn a_stream_starts_with_the_stock_and_updates_it() {
    let (node, drop, _) = with_drop().await;
    let buyer = node.account("bob", "buyer").await;
    let mut reader = node.get(&format!("/v1/drops/{drop}/events")).stream().await;
    assert_eq!(reader.available().await, 50);
    for (key, left) in [("one", 40), ("two", 30), ("three", 20), ("four", 10)] {
        node.buy(&buyer, &drop, 10, key).send().await.expect(201);
        let mut available = reader.available().await;
        while available > left {
            available = reader.available().await;
        }
        assert_eq!(available, left);
    }
}

#[tokio::test]
async fn an_account_stream_has_only_own_orders_and_followed_creators() {
    let (node, drop, creator) = with_drop().await;
    let (bob, eve) = (node.account("bob", "buyer").await, node.account("eve", "buyer").await);
    let mut stream = node.get("/v1/events").token(&bob).stream().await;
    node.buy(&eve, &drop, 1, "of-eve").send().await.expect(201);
    node.change_status(&drop, &creator, "pause").await;
    node.follow(&bob, &creator).await;
    node.change_status(&drop, &creator, "resume").await;
    let order = node.buy(&bob, &drop, 1, "of-bob").send().await.expect(201).text_at("id");
    assert_eq!(stream.event().await.kind, "drop.live", "events before the follow are not sent");
    let reserved = stream.event().await;
    assert_eq!((&reserved.kind[..], &reserved.data["order_id"]), ("order.reserved", &json!(order)));
    for node in [&node, &Node::with_backend(node.backend.clone())] {
        let mut again = node.get("/v1/events").token(&bob).header("last-event-id", "1-0").stream().await;
        assert_eq!(again.kinds(2).await, ["drop.live", "order.reserved"]);
    }
    node.get("/v1/events").send().await.expect_problem(401, "unauthenticated");
}

#[tokio::test]
async fn a_stream_closes_gracefully_with_its_session_token_or_node() {
    let (node, drop, _) = with_drop().await;
    let bob = node.account("bob", "buyer").await;
    let mut own = node.get("/v1/events").token(&bob).stream().await;
    let mut watching = node.get(&format!("/v1/drops/{drop}/events")).stream().await;
    node.call("DELETE", "/v1/sessions/current").token(&bob).send().await.expect(204);
    assert!(own.ends_with_bye().await);
    assert_eq!(watching.available().await, 50, "other streams continue");
    node.state.event_hub.close();
    assert!(watching.ends_with_bye().await);
    node.get(&format!("/v1/drops/{drop}/events")).send().await.expect_problem(503, "stopping");
    std::mem::drop(watching);
    std::mem::drop(own);
    assert_eq!(node.state.event_hub.open_streams(), 0);
}

#[tokio::test]
async fn malformed_and_future_event_ids_are_rejected() {
    let (node, drop, _) = with_drop().await;
    for id in ["soon", "7", "99999-0", "1-x"] {
        let request = node.get(&format!("/v1/drops/{drop}/events")).header("last-event-id", id);
        request.send().await.expect_problem(400, "bad_request");
    }
    node.get("/v1/drops/drp_01KAS0FJX0D2W8NMC0D3F5H7KA/events").send().await.expect_problem(404, "not_found");
}

#[tokio::test]
async fn a_reader_beyond_the_retention_gets_one_reset() {
    let (node, drop, creator) = with_drop().await;
    node.change_status(&drop, &creator, "pause").await;
    node.backend.truncate_event_log();
    node.backend.truncate_event_log();
    let late = Node::with_backend(node.backend.clone());
    let mut reader = late.resume(&drop, "1-0").await;
    let reset = reader.event().await;
    assert_eq!(reset.kind, "reset");
    node.change_status(&drop, &creator, "resume").await;
    let live = reader.event().await;
    assert_eq!(live.kind, "drop.live");
    let again = late.resume(&drop, &reset.id.expect("it sends the current position")).await.event().await;
    assert_eq!(again, live);
}

#[tokio::test]
async fn streams_are_limited_by_account_and_address() {
    let limits =
        event_streams::Settings { per_account_max: 1, per_address_max: 1, ..event_streams::Settings::default() };
    let node = Node::with_streams(Arc::new(FakeBackend::at(NOW)), limits);
    let creator = node.account("cleo", "creator").await;
    let drop = node.drop(&creator, json!({"stock": 50})).await;
    let path = format!("/v1/drops/{drop}/events");
    let watching = node.get(&path).stream().await;
    node.get(&path).send().await.expect_problem(429, "too_many_requests");
    // The address has reached its limit; account streams count towards the account.
    let own = node.get("/v1/events").token(&creator).stream().await;
    let refused = node.get("/v1/events").token(&creator).send().await;
    assert!(refused.has("retry-after"));
    refused.expect_problem(429, "too_many_requests");
    std::mem::drop((own, watching));
    node.get("/v1/events").token(&creator).stream().await;
    node.get(&path).stream().await;
}

#[tokio::test]
async fn browsers_get_a_retry_instead_of_an_error() {
    let limits = event_streams::Settings { per_address_max: 1, ..event_streams::Settings::default() };
    let node = Node::with_streams(Arc::new(FakeBackend::at(NOW)), limits);
    let creator = node.account("cleo", "creator").await;
    let drop = node.drop(&creator, json!({"stock": 50})).await;
    let path = format!("/v1/drops/{drop}/events");
    let _watching = node.get(&path).stream().await;
    let ask = async |path: &str, accept: &str| {
        node.get(path).header("accept", accept).header("user-agent", "Mozilla/5.0").send().await
    };
    // As `EventSource` sends it.
    let refused = ask(&path, "text/event-stream").await.expect(200);
    assert_eq!(refused.header("content-type"), "text/event-stream");
    assert!(refused.text.contains("\nevent: bye\ndata: {\"code\":\"too_many_requests\"}\n\n"), "{}", refused.text);
    let retry = refused.text.strip_prefix("retry: ").and_then(|rest| rest.lines().next()?.parse().ok());
    assert!(retry.is_some_and(|retry| (5_000..10_000).contains(&retry)), "{}", refused.text);

    ask(&path, "*/*").await.expect_problem(429, "too_many_requests");
    let program = node.get(&path).header("accept", "text/event-stream").header("user-agent", "eventsource/4");
    program.send().await.expect_problem(429, "too_many_requests");
    node.state.event_hub.close();
    assert!(ask(&path, "text/event-stream").await.expect(200).text.contains("\"stopping\""));
    assert!(ask("/live", "text/html, text/event-stream").await.expect(200).text.contains("\"stopping\""));
    ask("/v1/drops/drp_01KAS0FJX0D2W8NMC0D3F5H7KA/events", "text/event-stream").await.expect_problem(404, "not_found");
}

#[tokio::test]
async fn a_stalled_reader_is_disconnected_and_resumes_without_a_gap() {
    let (node, drop, creator) = with_drop().await;
    let mut slow = node.get(&format!("/v1/drops/{drop}/events")).stream().await;
    let before = node.list_events().await.last().expect("there is an event of the drop")["id"]
        .as_str()
        .expect("it is text")
        .to_owned();
    for _ in 0..200 {
        node.change_status(&drop, &creator, "pause").await;
        node.change_status(&drop, &creator, "resume").await;
    }
    while node.state.event_hub.routed_through().0 < node.backend.applied() {
        tokio::task::yield_now().await;
    }
    let (mut last, mut seen) = (before, Vec::new());
    while let Some(frame) = slow.frame().await {
        if let Some(id) = frame.id {
            last.clone_from(&id);
            seen.push(id);
        }
    }
    assert!(seen.len() < 400, "it is disconnected eventually");
    let mut again = node.resume(&drop, &last).await;
    while seen.len() < 400 {
        seen.extend(again.event().await.id);
    }
    let stream: Vec<_> =
        node.list_events().await.iter().map(|event| event["id"].as_str().expect("it is text").to_owned()).collect();
    assert_eq!(seen, stream[stream.len() - 400..]);
}

#[tokio::test]
async fn a_new_reader_gets_a_stock_sample() {
    let (node, drop, creator) = with_drop().await;
    let watch = async || node.get(&format!("/v1/drops/{drop}/events")).stream().await;
    assert_eq!(watch().await.available().await, 50);
    let mut first = watch().await;
    assert_eq!(first.available().await, 50);
    // This changes no count, so the sample scheduled for it is not sent.
    node.change_status(&drop, &creator, "pause").await;
    assert_eq!(first.event().await.kind, "drop.paused");
    assert_eq!(watch().await.available().await, 50);
}

#[tokio::test]
async fn a_new_session_opens_a_stream_at_a_node_that_does_not_know_it_yet() {
    let node = Node::new();
    node.account("ada", "buyer").await;
    node.backend.freeze_reads();
    let session = node.sign_in("ada").await;
    node.get("/v1/events").token(session["access_token"].as_str().expect("it is text")).stream().await;
}
