//! Test helpers of this module.

use super::{Command, Create, Delete, Delivery, Edit, Endpoint, Enqueue, NewDelivery, RecordAttempt, SecretBytes};
use super::{Reply, cursor, deliveries, delivery, due, endpoint};
use crate::foundation::commands;
use crate::machine::state_machine::testing::Machine;
use crate::{AccountId, Rejection, WebhookId};

pub(super) const CREATOR: AccountId = AccountId::from_u128(1);
pub(super) const ENDPOINT: WebhookId = WebhookId::from_u128(1);
pub(super) const RETRY_MS: u64 = 1_000;

pub(super) fn create(n: u128) -> Create {
    Create {
        endpoint_id: WebhookId::from_u128(n),
        creator_id: CREATOR,
        url: format!("https://example.com/{n}"),
        events: vec![],
        secret: SecretBytes(vec![n as u8; 32]),
        discord: None,
    }
}

/// An edit of endpoint 1 without changes.
pub(super) fn edit() -> Edit {
    Edit { endpoint_id: ENDPOINT, creator_id: CREATOR, url: None, events: None, enabled: None }
}

/// A delivery to endpoint 1 for the event with this log index.
pub(super) fn new_delivery(index: u64) -> NewDelivery {
    NewDelivery {
        creator_id: CREATOR,
        endpoint_id: ENDPOINT,
        index,
        ordinal: 0,
        kind: "order.confirmed".into(),
        body: b"{}".to_vec(),
    }
}

/// The result of the first attempt at the delivery with this log index to endpoint 1: a response with `status`.
pub(super) fn new_attempt(index: u64, status: u16) -> RecordAttempt {
    RecordAttempt {
        endpoint_id: ENDPOINT,
        creator_id: CREATOR,
        index,
        ordinal: 0,
        attempt: 1,
        status: Some(status),
        error: None,
        duration_ms: 20,
        retry_in_ms: RETRY_MS,
        gone: false,
    }
}

impl Machine {
    /// With endpoint 1.
    pub(super) fn with_endpoint() -> Self {
        Machine::default().and_endpoint()
    }

    pub(super) fn and_endpoint(mut self) -> Self {
        self.webhooks(Command::Create(create(1))).expect("there is none");
        self
    }

    /// With endpoint 1 and its deliveries of the events 1 to `events`.
    pub(super) fn with_deliveries(events: u64) -> Self {
        let mut machine = Machine::with_endpoint();
        machine.enqueue((1..=events).map(new_delivery).collect()).expect("the cursor is current");
        machine
    }

    pub(super) fn webhooks(&mut self, command: Command) -> Result<Reply, Rejection> {
        self.run(command).map(|reply| match reply {
            commands::Reply::Webhooks(reply) => reply,
            other => panic!("not a reply of this module: {other:?}"),
        })
    }

    /// Enqueues deliveries and advances the cursor to the last event.
    pub(super) fn enqueue(&mut self, deliveries: Vec<NewDelivery>) -> Result<Reply, Rejection> {
        let from = cursor(&self.view).expect("in-memory reads do not fail");
        let through = deliveries.iter().map(|new| new.index).max().unwrap_or(from);
        self.webhooks(Command::Enqueue(Enqueue { from, through, deliveries }))
    }

    /// Enables or disables endpoint 1.
    pub(super) fn set_enabled(&mut self, enabled: bool) {
        self.webhooks(Command::Edit(Edit { enabled: Some(enabled), ..edit() })).expect("it exists");
    }

    pub(super) fn delete_endpoint(&mut self) {
        let delete = Delete { endpoint_id: ENDPOINT, creator_id: CREATOR };
        self.webhooks(Command::Delete(delete)).expect("it exists");
    }

    pub(super) fn endpoint(&self) -> Endpoint {
        endpoint(&self.view, CREATOR, ENDPOINT).expect("in-memory reads do not fail").expect("it exists")
    }

    pub(super) fn delivery(&self, index: u64) -> Delivery {
        delivery(&self.view, ENDPOINT, (index, 0)).expect("in-memory reads do not fail").expect("it exists")
    }

    /// The log indices of all deliveries to endpoint 1, newest first.
    pub(super) fn delivery_indices(&self) -> Vec<u64> {
        let all = deliveries(&self.view, ENDPOINT, None, 100).expect("in-memory reads do not fail");
        all.into_iter().map(|((index, _), _)| index).collect()
    }

    /// The log indices of due deliveries.
    pub(super) fn due_indices(&self) -> Vec<u64> {
        let due = due(&self.view, self.now, 100).expect("in-memory reads do not fail");
        due.into_iter().map(|delivery| delivery.index).collect()
    }
}
