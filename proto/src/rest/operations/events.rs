//! Event streams.

use super::Raw;
use crate::rest::events;

operations! {
    /// Follow the events of a drop.
    StreamDropEvents(id) {
        GET "/v1/drops/{id}/events",
        query: events::FollowEvents,
        response: Raw,
    }

    /// Follow the events of the caller's account.
    StreamOwnEvents {
        GET "/v1/events",
        query: events::FollowEvents,
        response: Raw,
    }
}
