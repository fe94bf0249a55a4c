//! Checks that every change of a cached response purges one of its tags.

use livedrop_serializers::format;
use livedrop_workers::cdn::{PurgeRequest, PurgeSet};
use serde_json::{Value, json};

use crate::fixture::{NOW, Node, TestResponse};

const STARTS_IN_MS: u64 = 60_000;

/// The tags purged since the last call.
fn purged_tags(node: &Node) -> Vec<String> {
    let mut news = PurgeSet::default();
    node.backend.take_events().iter().for_each(|event| news.add_event(event));
    let tags = |call| match call {
        PurgeRequest::Purge(tags) | PurgeRequest::Invalidate(tags) => tags,
        PurgeRequest::PurgeEverything => panic!("every event has tags"),
    };
    news.requests().into_iter().flat_map(tags).collect()
}

async fn read(node: &Node, path: &str) -> TestResponse {
    node.get(path).send().await.expect(200)
}

/// The body without the server time.
fn visible_body(response: &TestResponse) -> Value {
    let mut body = response.json();
    body["server_time"] = Value::Null;
    body
}

#[tokio::test]
async fn every_change_purges_every_cached_response_it_affects() {
    let node = Node::new();
    let creator = node.account("ada", "creator").await;
    let product = node.product(&creator).await;
    let (id, etag) = (product.text_at("id"), product.header("etag").to_owned());
    let starts_at = format::time(NOW.after_ms(STARTS_IN_MS));
    let drop = json!({"product_id": id, "stock": 2, "starts_at": starts_at, "low_stock_threshold": 1});
    let drop = node.post("/v1/drops", drop).token(&creator).send().await.expect(201).text_at("id");
    let paths = [
        format!("/v1/products/{id}"),
        format!("/v1/drops/{drop}"),
        format!("/v1/creators/{}", product.text_at("creator_id")),
    ];
    let steer = |verb: &str| node.post(&format!("/v1/drops/{drop}/{verb}"), json!({})).token(&creator);
    let mut changed = 0;
    for step in 0..10 {
        let mut before = Vec::new();
        for path in &paths {
            before.push(read(&node, path).await);
        }
        purged_tags(&node);
        let name = |name: &str| node.call("PATCH", &paths[0]).json(json!({ "name": name })).token(&creator);
        match step {
            0 => drop_edit(&node, &paths[1], &creator).await,
            1 => name("Print").header("if-match", &etag).send().await.expect(200),
            2 => opened(&node, &paths[1]).await,
            3 => node.buy(&creator, &drop, 2, "all-of-them").send().await.expect(201),
            4 => node.set_stock(&creator, &drop, "default", 5).send().await.expect(200),
            5 => steer("pause").send().await.expect(200),
            6 => steer("resume").send().await.expect(200),
            7 => steer("end").send().await.expect(200),
            8 => steer("cancel").send().await,
            _ => node.call("DELETE", &paths[0]).token(&creator).send().await,
        };
        let purged = purged_tags(&node);
        for (path, before) in paths.iter().zip(before) {
            if visible_body(&read(&node, path).await) != visible_body(&before) {
                let tags = before.header("cache-tag").split(',').map(str::to_owned).collect::<Vec<_>>();
                assert_eq!(tags.join(" "), before.header("surrogate-key"));
                assert!(
                    tags.iter().any(|tag| purged.contains(tag)),
                    "step {step}: {path} is {tags:?}, purged: {purged:?}"
                );
                changed += 1;
            }
        }
    }
    assert!(changed >= 8, "only {changed} responses changed");
}

async fn drop_edit(node: &Node, path: &str, creator: &str) -> TestResponse {
    node.call("PATCH", path).json(json!({"per_customer_limit": 2})).token(creator).send().await.expect(200)
}

/// The drop after its start.
async fn opened(node: &Node, path: &str) -> TestResponse {
    node.backend.advance(STARTS_IN_MS);
    read(node, path).await
}
