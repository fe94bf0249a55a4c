//! Messages of creators to followers and buyers.

use crate::rest::list::Page;
use crate::rest::{List, creator_messages};

operations! {
    /// Write to followers, or to the buyers of a drop or a pickup time.
    ///
    /// After its delay, each recipient gets it once in the inbox and the event stream, and by email and push unless they
    /// have unsubscribed. Buyers who still wait for goods always get the email. A creator can send two messages a week to
    /// followers, three a day to the buyers of one drop or pickup time, and 30 a day in all, including tests. The same words
    /// to the same people within an hour return the first message. One buyer gets at most six messages a day from a creator.
    SendMessage {
        POST "/v1/me/messages",
        tag: "notifications",
        body: creator_messages::NewMessage,
        response: creator_messages::CreatorMessage,
        202: "The message, which waits for its start.",
    }

    /// List the caller's messages, newest first.
    ///
    /// Tests are left out, so a page may have fewer than `limit` entries although there is a next one.
    ListMessages {
        GET "/v1/me/messages",
        tag: "notifications",
        query: Page,
        response: List<creator_messages::CreatorMessage>,
        200: "A page.",
    }

    /// Read a message of the caller, and how far it has come.
    ReadMessage(id: "`cms_…`") {
        GET "/v1/me/messages/{id}",
        tag: "notifications",
        response: creator_messages::CreatorMessage,
        200: "The message.",
    }

    /// Stop a message, and take it out of all inboxes.
    ///
    /// Emails and pushes that were sent cannot be recalled. A message that is stopped before its start counts only towards
    /// the 30 of a day.
    StopMessage(id: "`cms_…`") {
        POST "/v1/me/messages/{id}/stop",
        tag: "notifications",
        response: creator_messages::CreatorMessage,
        200: "The message.",
    }

    /// Count the people whom a message would reach.
    ReadMessageReach {
        GET "/v1/me/message_reach",
        tag: "notifications",
        query: creator_messages::MessageAudience,
        response: creator_messages::MessageReach,
        200: "The recipients and the limit.",
    }
}
