//! A client for event streams.

use std::time::Duration;

use axum::body::Body;
use http_body_util::BodyExt;
use serde_json::{Value, json};
use tokio::time::timeout;

use crate::fixture::{Node, RequestBuilder};

/// Longer than any test takes, even on a busy machine.
const TIMEOUT: Duration = Duration::from_secs(60);

/// A frame that is not a comment.
#[derive(Debug, Clone, PartialEq)]
pub struct Frame {
    pub id: Option<String>,
    pub kind: String,
    pub data: Value,
}

impl Frame {
    /// Returns `None` for a block without data. It must not have an id either, because common readers drop it.
    fn parse(block: &str) -> Option<Self> {
        let field = |name: &str| block.lines().find_map(|line| line.strip_prefix(name)).map(str::to_owned);
        let Some(data) = field("data: ") else {
            assert_eq!(field("id: "), None, "{block}");
            return None;
        };
        let data = serde_json::from_str(&data).expect("data is JSON");
        Some(Frame { id: field("id: "), kind: field("event: ").expect("everything has a name"), data })
    }
}

pub struct SseReader {
    body: Body,
    read: String,
    /// The start position, sent to readers without one.
    pub begins: Option<Frame>,
}

impl RequestBuilder<'_> {
    /// Opens a stream and checks its retry delay.
    pub async fn stream(self) -> SseReader {
        let response = self.header("accept", "text/event-stream").send_streaming().await;
        assert_eq!(response.status(), 200);
        assert_eq!(response.headers()["content-type"], "text/event-stream");
        assert_eq!(response.headers()["cache-control"], "no-store");
        assert_eq!(response.headers()["x-accel-buffering"], "no");
        let mut reader = SseReader { body: response.into_body(), read: String::new(), begins: None };
        let first = reader.block().await.expect("it begins at once");
        assert!(first.starts_with("retry: 2000"), "it sends a retry delay: {first}");
        reader.begins = Frame::parse(&first);
        reader
    }
}

impl Node {
    /// Opens the stream of a drop after an event.
    pub async fn resume(&self, drop: &str, after: &str) -> SseReader {
        self.get(&format!("/v1/drops/{drop}/events")).header("last-event-id", after).stream().await
    }
}

impl SseReader {
    /// The next block, up to an empty line; `None` at the end of the stream or after a disconnect.
    async fn block(&mut self) -> Option<String> {
        loop {
            if let Some((block, rest)) = self.read.split_once("\n\n") {
                let block = block.to_owned();
                self.read = rest.to_owned();
                return Some(block);
            }
            let frame = timeout(TIMEOUT, self.body.frame()).await.expect("a block arrives in time");
            let data = frame?.ok()?.into_data().expect("a stream has no trailers");
            self.read.push_str(std::str::from_utf8(&data).expect("streams are text"));
        }
    }

    /// The next frame; `None` at the end.
    pub async fn frame(&mut self) -> Option<Frame> {
        loop {
            if let Some(frame) = Frame::parse(&self.block().await?) {
                return Some(frame);
            }
        }
    }

    /// The next frame that is not a stock sample.
    pub async fn event(&mut self) -> Frame {
        loop {
            let frame = self.frame().await.expect("the stream goes on");
            if frame.kind != "stock" {
                return frame;
            }
        }
    }

    /// The types of the next events.
    pub async fn kinds(&mut self, count: usize) -> Vec<String> {
        let mut kinds = Vec::new();
        while kinds.len() < count {
            kinds.push(self.event().await.kind);
        }
        kinds
    }

    /// The available units of the first variant in the next stock sample.
    pub async fn available(&mut self) -> u64 {
        loop {
            let frame = self.frame().await.expect("the stream goes on");
            if frame.kind == "stock" {
                assert_eq!(frame.id, None, "a sample has no id");
                return frame.data["items"][0]["available"].as_u64().expect("it is a number");
            }
        }
    }

    /// Reads to the end of the stream, and returns whether it ended with `bye`.
    pub async fn ends_with_bye(&mut self) -> bool {
        let mut last = None;
        while let Some(frame) = self.frame().await {
            last = Some(frame);
        }
        last == Some(Frame { id: None, kind: "bye".into(), data: json!({}) })
    }
}
