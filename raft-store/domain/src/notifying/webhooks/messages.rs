//! The messages of this module: commands, replies, rejections and events.

use minicbor::{Decode, Encode};

use super::{Endpoint, SecretBytes, State};
use crate::foundation::typed::replies;
use crate::{AccountId, Timestamp, WebhookId};

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Command {
    #[n(0)]
    Create(#[n(0)] Create),
    #[n(1)]
    Edit(#[n(0)] Edit),
    #[n(2)]
    Delete(#[n(0)] Delete),
    #[n(3)]
    Rotate(#[n(0)] Rotate),
    #[n(4)]
    Enqueue(#[n(0)] Enqueue),
    #[n(5)]
    RecordAttempt(#[n(0)] RecordAttempt),
    #[n(6)]
    Resend(#[n(0)] Resend),
}

/// Creates an endpoint. The URL is validated by the node that takes the request, and again before each delivery.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Create {
    #[n(0)]
    pub endpoint_id: WebhookId,
    #[n(1)]
    pub creator_id: AccountId,
    #[n(2)]
    pub url: String,
    /// The names of the events to deliver; all if empty.
    #[n(3)]
    pub events: Vec<String>,
    #[n(4)]
    pub secret: SecretBytes,
    /// Whether the body is a message in Discord's form.
    #[n(5)]
    pub discord: Option<bool>,
}

/// Edits an endpoint. Absent fields do not change.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Edit {
    #[n(0)]
    pub endpoint_id: WebhookId,
    #[n(1)]
    pub creator_id: AccountId,
    #[n(2)]
    pub url: Option<String>,
    #[n(3)]
    pub events: Option<Vec<String>>,
    #[n(4)]
    pub enabled: Option<bool>,
}

/// Deletes an endpoint and its deliveries.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Delete {
    #[n(0)]
    pub endpoint_id: WebhookId,
    #[n(1)]
    pub creator_id: AccountId,
}

/// Signs with a new secret from now on, and with the older ones for a while.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Rotate {
    #[n(0)]
    pub endpoint_id: WebhookId,
    #[n(1)]
    pub creator_id: AccountId,
    #[n(2)]
    pub secret: SecretBytes,
    /// How long the older secrets stay valid at most.
    #[n(3)]
    pub old_valid_for_ms: u64,
}

/// Enqueues deliveries for the events after the cursor, and advances it. Too many for one command are split into
/// several, of which all but the last have `through` equal to `from`.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Enqueue {
    /// The cursor that the caller read.
    #[n(0)]
    pub from: u64,
    /// The new cursor: the log index up to which all events are enqueued.
    #[n(1)]
    pub through: u64,
    #[n(2)]
    pub deliveries: Vec<NewDelivery>,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct NewDelivery {
    #[n(0)]
    pub creator_id: AccountId,
    #[n(1)]
    pub endpoint_id: WebhookId,
    /// The log index of the event.
    #[n(2)]
    pub index: u64,
    #[n(3)]
    pub ordinal: u32,
    /// The name of the event.
    #[n(4)]
    pub kind: String,
    #[cbor(n(5), with = "minicbor::bytes")]
    pub body: Vec<u8>,
}

/// Reports the result of a delivery attempt.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct RecordAttempt {
    #[n(0)]
    pub endpoint_id: WebhookId,
    #[n(1)]
    pub creator_id: AccountId,
    #[n(2)]
    pub index: u64,
    #[n(3)]
    pub ordinal: u32,
    /// The attempt that it belongs to.
    #[n(4)]
    pub attempt: u32,
    /// The HTTP status, if there was a response.
    #[n(5)]
    pub status: Option<u16>,
    #[n(6)]
    pub error: Option<String>,
    #[n(7)]
    pub duration_ms: u64,
    /// The delay until the next attempt, if there will be one. Chosen by the caller, since it is randomized.
    #[n(8)]
    pub retry_in_ms: u64,
    /// The endpoint is gone for good.
    #[n(9)]
    pub gone: bool,
}

/// Sends a delivery again, at once.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Resend {
    #[n(0)]
    pub endpoint_id: WebhookId,
    #[n(1)]
    pub creator_id: AccountId,
    #[n(2)]
    pub index: u64,
    #[n(3)]
    pub ordinal: u32,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Reply {
    #[n(0)]
    Created(#[n(0)] Endpoint),
    #[n(1)]
    Edited(#[n(0)] Endpoint),
    #[n(2)]
    Deleted,
    #[n(3)]
    Rotated(#[n(0)] Endpoint),
    /// The number of created deliveries, and the new cursor.
    #[n(4)]
    Enqueued {
        #[n(0)]
        deliveries: u32,
        #[n(1)]
        cursor: u64,
    },
    /// The delivery after the attempt.
    #[n(5)]
    AttemptRecorded {
        #[n(0)]
        state: State,
        #[n(1)]
        attempt: u32,
        #[n(2)]
        due_at: Option<Timestamp>,
    },
    /// The delivery is due with this attempt.
    #[n(6)]
    Resent {
        #[n(0)]
        attempt: u32,
    },
}

replies! {
    Webhooks:
    Create(Create) -> Endpoint { Reply::Created(endpoint) => endpoint }
    Edit(Edit) -> Endpoint { Reply::Edited(endpoint) => endpoint }
    Delete(Delete) -> () { Reply::Deleted => () }
    Rotate(Rotate) -> Endpoint { Reply::Rotated(endpoint) => endpoint }
    Enqueue(Enqueue) -> () { Reply::Enqueued { .. } => () }
    RecordAttempt(RecordAttempt) -> () { Reply::AttemptRecorded { .. } => () }
    Resend(Resend) -> () { Reply::Resent { .. } => () }
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Rejection {
    /// No such endpoint or delivery, or it belongs to another creator.
    #[n(0)]
    NotFound,
    /// Empty, too long or too many.
    #[n(1)]
    BadField,
    /// The id belongs to another endpoint.
    #[n(2)]
    IdTaken,
    #[n(3)]
    TooManyEndpoints,
    /// The cursor was advanced since the caller read it.
    #[n(4)]
    Stale {
        #[n(0)]
        cursor: u64,
    },
    /// Another attempt is current, or none is due.
    #[n(5)]
    StaleAttempt {
        #[n(0)]
        attempt: u32,
    },
    /// The endpoint is disabled.
    #[n(6)]
    Disabled,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Event {
    /// Deliveries are due. Emitted once per entry, without details.
    #[n(0)]
    Due,
}
