//! Event streams, which resume at another node after a disconnect.

use std::pin::Pin;
use std::time::Duration;

use eventsource_stream::Eventsource;
use futures_util::{Stream, StreamExt, stream};
use livedrop_proto::rest::INDEX_HEADER;
use livedrop_proto::rest::events::LAST_EVENT_ID_HEADER;
use livedrop_proto::rest::operations as op;
use serde_json::Value;

use crate::request::Request;
use crate::{Client, Error, ids};

/// Nodes send something every 15 seconds. After a longer silence the connection is considered lost.
const SILENCE_TIMEOUT: Duration = Duration::from_secs(40);
/// The backoff between connection attempts.
const PAUSE_MAX: Duration = Duration::from_secs(5);
const PAUSE_MIN: Duration = Duration::from_millis(100);
/// The timeout of a whole stream, which has none in practice.
const UNLIMITED: Duration = Duration::from_secs(10 * 365 * 86_400);

/// An event.
#[derive(Debug, Clone, PartialEq)]
pub struct Event {
    /// The same on every node; `None` for stock samples, of which only the latest matters.
    pub id: Option<String>,
    /// As `drop.live`; `stock` for a sample; `reset` when missed events are no longer retained.
    pub kind: String,
    pub data: Value,
}

/// A stream of events, which reconnects as needed.
pub struct Events {
    client: Client,
    request: Request,
    /// The id of the last received event, or the position where the first connection started.
    after: Option<String>,
    connection: Option<Connection>,
    pause: Duration,
}

type Connection = Pin<Box<dyn Stream<Item = Option<eventsource_stream::Event>> + Send>>;

impl Client {
    /// The events of a drop and samples of its stock, starting after the event `after`.
    pub fn drop_events(&self, drop: &str, after: Option<String>) -> Events {
        Events::new(self, Request::of(&op::StreamDropEvents::new(drop)), after)
    }

    /// The events of this account: its orders, and the drops of creators that it follows.
    pub fn events(&self, after: Option<String>) -> Events {
        Events::new(self, Request::of(&op::StreamOwnEvents::new()), after)
    }
}

impl Events {
    fn new(client: &Client, request: Request, after: Option<String>) -> Self {
        Events { client: client.clone(), request, after, connection: None, pause: Duration::ZERO }
    }

    /// Connects, unless it is connected.
    ///
    /// Errors: permanent refusals, such as a missing token. Temporary errors are retried.
    pub async fn connect(&mut self) -> Result<(), Error> {
        while self.connection.is_none() {
            tokio::time::sleep(self.pause).await;
            self.pause = (self.pause * 2).clamp(PAUSE_MIN, PAUSE_MAX);
            match self.open().await {
                Ok(line) => self.connection = Some(line),
                Err(Error::Refused(refusal)) if !matches!(refusal.status, 429 | 500..) => {
                    return Err(Error::Refused(refusal));
                }
                Err(error) => self.pause = error.retry_after().map_or(self.pause, |delay| self.pause.max(delay)),
            }
        }
        Ok(())
    }

    /// The next event.
    ///
    /// Errors: as `connect`.
    pub async fn next(&mut self) -> Result<Event, Error> {
        loop {
            self.connect().await?;
            let next = match &mut self.connection {
                Some(line) => line.next().await.flatten(),
                None => None,
            };
            match next.and_then(|event| self.parse_event(event)) {
                Some(event) => return Ok(event),
                // The connection was lost, or the node has ended the stream.
                None => self.connection = None,
            }
        }
    }

    /// The id after which a new stream would resume.
    pub fn after(&self) -> Option<&str> {
        self.after.as_deref()
    }

    async fn open(&mut self) -> Result<Connection, Error> {
        let request_id = ids::random_id();
        let mut header = Vec::new();
        header.extend(self.after.clone().map(|after| (LAST_EVENT_ID_HEADER, after)));
        let response = self.client.open_stream(&self.request, &header, UNLIMITED, &request_id).await?;
        // Until the first event, the position is the log index at which the stream started.
        let index = response.headers().get(INDEX_HEADER).and_then(|index| index.to_str().ok()?.parse::<u64>().ok());
        self.after = self.after.take().or_else(|| index.map(|index| format!("{index}-{}", u32::MAX)));
        let chunks = stream::unfold(response, |mut response| async {
            let chunk = tokio::time::timeout(SILENCE_TIMEOUT, response.chunk()).await.ok()?.ok()??;
            Some((Ok::<_, std::convert::Infallible>(chunk), response))
        });
        // The `begin` event repeats that position.
        let is_more =
            |event: &Option<eventsource_stream::Event>| event.as_ref().is_none_or(|event| event.event != "begin");
        Ok(Box::pin(chunks.eventsource().map(Result::ok).filter(move |event| std::future::ready(is_more(event)))))
    }

    /// `None` for the final event of a stream, and for invalid events.
    fn parse_event(&mut self, event: eventsource_stream::Event) -> Option<Event> {
        self.pause = Duration::ZERO;
        if event.event == "bye" {
            return None;
        }
        let is_sample = event.event == "stock";
        let data = serde_json::from_str(&event.data).ok()?;
        let id = Some(event.id).filter(|id| !is_sample && !id.is_empty());
        if id.is_some() {
            self.after.clone_from(&id);
        }
        Some(Event { id, kind: event.event, data })
    }
}
