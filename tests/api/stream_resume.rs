//! Readers that disconnect and resume at random, on nodes with ring buffers of different sizes, must see every event
//! once and in order.

use std::sync::Arc;

use livedrop_api::event_streams;
use livedrop_fakes::FakeBackend;
use serde_json::{Value, json};

use crate::fixture::{NOW, Node};

/// A deterministic random number generator (xorshift by Marsaglia).
struct Random(u64);

impl Random {
    fn below(&mut self, end: usize) -> usize {
        self.0 ^= self.0 << 13;
        self.0 ^= self.0 >> 7;
        self.0 ^= self.0 << 17;
        (self.0 % end as u64) as usize
    }
}

/// Three nodes on one backend: with a large, a small and a tiny ring buffer.
fn nodes() -> Vec<Node> {
    let backend = Arc::new(FakeBackend::at(NOW));
    let node = |buffer_bytes| {
        let settings =
            event_streams::Settings { buffer_bytes, per_address_max: 100, ..event_streams::Settings::default() };
        Node::with_streams(backend.clone(), settings)
    };
    [64 << 20, 8 << 10, 0].map(node).into()
}

async fn random_event(node: &Node, random: &mut Random, drop: &str, creator: &str, buyer: &str) {
    let verb = ["pause", "resume", "restock", "buy"][random.below(4)];
    let call = match verb {
        "buy" => node.buy(buyer, drop, 1, &format!("key-{}", random.below(usize::MAX))),
        "restock" => node.set_stock(creator, drop, "default", 21 + random.below(20) as u64),
        verb => node.post(&format!("/v1/drops/{drop}/{verb}"), json!({})).token(creator),
    };
    // Some are rejected, such as pausing a paused drop, and cause no event.
    call.send().await;
}

async fn readers_see_every_event(seed: u64) {
    let (nodes, mut random) = (nodes(), Random(seed));
    let creator = nodes[0].account("cleo", "creator").await;
    let buyer = nodes[0].account("bob", "buyer").await;
    nodes[0].follow(&buyer, &creator).await;
    let mut drops = Vec::new();
    for _ in 0..2 {
        drops.push(nodes[0].drop(&creator, json!({"stock": 20})).await);
    }
    let start = nodes[0].list_events().await.last().expect("there are events of the drops")["id"].clone();
    let start = start.as_str().expect("it is text").to_owned();
    // The streams of each drop and that of the buyer, with the ids that each has seen.
    let mut seen: Vec<Vec<String>> = vec![vec![start.clone()]; 3];
    let mut readers: Vec<Option<crate::sse_reader::SseReader>> = vec![None, None, None];
    for _ in 0..150 {
        let which = random.below(2);
        random_event(&nodes[random.below(3)], &mut random, &drops[which], &creator, &buyer).await;
        let stream = random.below(3);
        let wanted = events_for(
            &nodes[0].list_events_after(seen[stream].last().expect("it began somewhere")).await,
            stream,
            &drops,
        );
        if readers[stream].is_none() || random.below(3) == 0 {
            let node = &nodes[random.below(3)];
            let after = seen[stream].last().expect("it began somewhere");
            let call = match stream {
                2 => node.get("/v1/events").token(&buyer),
                stream => node.get(&format!("/v1/drops/{}/events", drops[stream])),
            };
            readers[stream] = Some(call.header("last-event-id", after).stream().await);
        }
        let reader = readers[stream].as_mut().expect("it was begun");
        for expected in wanted.iter().take(random.below(wanted.len() + 1)) {
            let event = reader.event().await;
            assert_eq!(&event.data, expected, "seed {seed}");
            seen[stream].extend(event.id);
        }
    }
}

/// The events of a stream's topic.
fn events_for(events: &[Value], stream: usize, drops: &[String]) -> Vec<Value> {
    let concerns = |event: &&Value| {
        let kind = event["type"].as_str().expect("it has a name");
        stream == 2 || (kind.starts_with("drop.") && event["drop_id"] == json!(drops[stream]))
    };
    events.iter().filter(concerns).cloned().collect()
}

#[tokio::test]
async fn readers_that_resume_anywhere_see_every_event_once_in_order() {
    for seed in [0x5eed_0001, 0x5eed_0002, 0x5eed_0003] {
        readers_see_every_event(seed).await;
    }
}
