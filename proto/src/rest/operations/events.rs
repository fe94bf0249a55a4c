//! Event streams.

use super::Raw;
use crate::rest::events;

operations! {
    /// Follow the events of a drop.
    ///
    /// Includes samples of its stock (`event: stock`), at most five per second.
    ///
    /// Event ids are the same on every node. With `Last-Event-ID`, the stream resumes after that event, on any node,
    /// without gaps or duplicates. Without it, the stream starts with its current position (`event: begin`). If the id is
    /// too old, it starts with `event: reset`. A stream that is closed ends with `event: bye`; browsers get
    /// the same, with `retry`, instead of a 429 or 503 response.
    StreamDropEvents(id: "`drp_…`") {
        GET "/v1/drops/{id}/events",
        tag: "events",
        operation_id: "of_drop",
        query: events::FollowEvents,
        response: Raw as "text/event-stream",
        200: "The stream.",
    }

    /// Follow the events of the caller's account.
    ///
    /// Includes the caller's orders, and the drops of creators that the caller follows. Ends with the access token or the
    /// session; with an API key, within 15 minutes. Otherwise it works as `/v1/drops/{id}/events`.
    StreamOwnEvents {
        GET "/v1/events",
        tag: "events",
        operation_id: "own",
        query: events::FollowEvents,
        response: Raw as "text/event-stream",
        200: "The stream.",
    }
}
