//! Webhooks: signed, at-least-once delivery of events to the creators' servers, with retries.
//!
//! ```text
//!  event log ─► enqueue: subscribed endpoints ─► log: deliveries ─► dispatcher (leader) ─► endpoint ─► log: results
//! ```

pub mod address;
mod chat;
mod dispatcher;
mod enqueue;
pub mod payload;
pub(crate) mod resolver;
mod scheduler;
pub mod send;
pub mod sign;

use livedrop_domain::notifying::webhooks::Position;

use livedrop_serializers::event_schema;

pub use self::dispatcher::Dispatcher;

/// The message id of an event: the same for every attempt and every endpoint.
pub fn message_id(position: Position) -> String {
    format!("evt_{}", event_schema::id(position))
}

/// Parses a [`message_id`].
pub fn parse_message_id(text: &str) -> Option<Position> {
    event_schema::parse_id(text.strip_prefix("evt_")?)
}

pub use self::enqueue::{Progress, collect_deliveries};

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn message_ids_can_be_parsed() {
        assert_eq!(parse_message_id("evt_1284-3"), Some((1_284, 3)));
        for wrong in ["evt_1284", "evt_01-3", "evt_-3", "1284-3", "evt_1-+3"] {
            assert_eq!(parse_message_id(wrong), None, "{wrong}");
        }
    }
}
