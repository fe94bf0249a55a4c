//! A client for server-sent events (WHATWG HTML, section 9.2), which resumes on any node with the last event id, as a
//! browser's `EventSource` does.

use anyhow::{Context, Result, bail};
use futures_util::StreamExt;
use reqwest::{Client, Response};

use crate::api::Account;

/// Log index and ordinal.
pub type Position = (u64, u32);

/// A message of a stream.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum StreamMessage {
    /// The current position: only later events will be sent.
    Started(Position),
    /// An event with its id and name.
    Event(Position, String),
    /// Earlier events are no longer available; the stream continues from here. With the oldest available log index.
    Reset(Position, u64),
    /// A stock sample.
    Sample,
    /// The node closes the stream gracefully.
    Closing,
}

/// An open stream.
pub struct EventStream {
    response: std::pin::Pin<Box<dyn futures_util::Stream<Item = reqwest::Result<axum::body::Bytes>> + Send>>,
    parser: SseParser,
}

impl EventStream {
    /// Opens the stream at `url`, after the last received event, if there was one.
    pub async fn open(client: &Client, url: &str, who: Option<&Account>, after: Option<Position>) -> Result<Self> {
        let mut request = client.get(url).header("Accept", "text/event-stream");
        if let Some(account) = who {
            request = request.bearer_auth(&account.token);
        }
        if let Some((index, ordinal)) = after {
            request = request.header("Last-Event-ID", format!("{index}-{ordinal}"));
        }
        let response: Response = request.send().await?;
        if response.status() != 200 {
            bail!("{url}: {} {}", response.status(), response.text().await.unwrap_or_default());
        }
        Ok(EventStream { response: Box::pin(response.bytes_stream()), parser: SseParser::default() })
    }

    /// The next messages; none at the end of the stream.
    pub async fn next(&mut self) -> Result<Option<Vec<StreamMessage>>> {
        match self.response.next().await {
            Some(bytes) => self.parser.push(&bytes?).map(Some),
            None => Ok(None),
        }
    }
}

/// Parses messages from chunks of bytes.
#[derive(Debug, Default)]
struct SseParser {
    rest: Vec<u8>,
    id: Option<Position>,
    event: String,
    data: Option<String>,
}

impl SseParser {
    fn push(&mut self, bytes: &[u8]) -> Result<Vec<StreamMessage>> {
        self.rest.extend_from_slice(bytes);
        let mut messages = Vec::new();
        while let Some(end) = self.rest.iter().position(|byte| *byte == b'\n') {
            let line: Vec<u8> = self.rest.drain(..=end).collect();
            let line = std::str::from_utf8(&line[..end]).context("a stream is UTF-8")?;
            match line.split_once(':').unwrap_or((line, "")) {
                ("", _) if line.is_empty() => messages.extend(self.block()?),
                ("id", id) => self.id = Some(parse_position(id.trim_start())?),
                ("event", event) => self.event = event.trim_start().to_owned(),
                ("data", data) => self.data = Some(data.trim_start().to_owned()),
                // A comment, or the retry time.
                _ => {}
            }
        }
        Ok(messages)
    }

    fn block(&mut self) -> Result<Option<StreamMessage>> {
        let (id, event) = (self.id.take(), std::mem::take(&mut self.event));
        let Some(data) = self.data.take() else {
            if let Some(id) = id {
                bail!("{id:?} has no data, so browsers would ignore it");
            }
            return Ok(None);
        };
        Ok(match (event.as_str(), id) {
            ("stock", None) => Some(StreamMessage::Sample),
            ("bye", None) => Some(StreamMessage::Closing),
            ("begin", Some(id)) => Some(StreamMessage::Started(id)),
            ("reset", Some(id)) => {
                let data: serde_json::Value = serde_json::from_str(&data)?;
                let oldest = data["oldest_index"].as_str().context("a reset has the beginning of the feed")?;
                Some(StreamMessage::Reset(id, oldest.parse()?))
            }
            (_, Some(id)) => Some(StreamMessage::Event(id, event)),
            (_, None) => bail!("an event {event} without an id"),
        })
    }
}

/// Parses `<index>-<ordinal>`.
pub fn parse_position(id: &str) -> Result<Position> {
    let (index, ordinal) = id.split_once('-').with_context(|| format!("{id} is not an event id"))?;
    Ok((index.parse()?, ordinal.parse()?))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn messages_are_parsed_from_chunks_of_any_size() {
        let text = "retry: 2000\nid: 7-1\nevent: begin\ndata: {\"id\":\"7-1\"}\n\n:\n\nid: 8-0\nevent: drop.live\ndata: {}\n\nevent: stock\ndata: {}\n\n\
                    id: 9-2\nevent: reset\ndata: {\"oldest_index\":\"4\"}\n\nevent: bye\ndata: {}\n\n";
        let expected = [
            StreamMessage::Started((7, 1)),
            StreamMessage::Event((8, 0), "drop.live".into()),
            StreamMessage::Sample,
            StreamMessage::Reset((9, 2), 4),
            StreamMessage::Closing,
        ];
        for size in [1, 3, 7, text.len()] {
            let mut parser = SseParser::default();
            let messages: Vec<_> =
                text.as_bytes().chunks(size).flat_map(|piece| parser.push(piece).expect("it is a stream")).collect();
            assert_eq!(messages, expected, "in pieces of {size}");
        }
    }

    #[test]
    fn an_event_without_an_id_is_rejected() {
        assert!(SseParser::default().push(b"event: drop.live\ndata: {}\n\n").is_err());
    }
}
