//! Webhook endpoints of creators and operators, and deliveries to them.
//!
//! A node reads the events after the cursor, enqueues deliveries for the endpoints that subscribe to them, and sends
//! what is due. This module has the state that the next leader needs to continue. Delivery is at least once: two
//! leaders may both send it.
//!
//! ```text
//!                            2xx
//!  enqueue ──► pending ──────────────► delivered
//!               │ ▲  ▲                     │
//!      otherwise│ │  └───────resend────────┤
//!        retry  └─┘                        │
//!                 └──12 attempts, gone───► failed
//! ```
//!
//! An endpoint that is gone, or has been failing for days, is disabled. Pending deliveries of a disabled endpoint fail,
//! and all deliveries of a deleted one are deleted, by ticks of bounded work. Deliveries expire after a week.

mod cleanup;
mod deliveries;
mod endpoints;
mod messages;
mod table;
mod types;

pub(crate) use cleanup::{expire_delivery, purge, split_delivery_keys};
pub use deliveries::body_max;
pub(crate) use endpoints::{follow_account, forget, is_operator};
pub use messages::{
    Command, Create, Delete, Edit, Enqueue, Event, NewDelivery, RecordAttempt, Rejection, Reply, Resend, Rotate,
};
pub(crate) use table::{all_deliveries, all_due, endpoints_for_all_sellers, first_expired, pending_cleanups, rewind};
pub use table::{
    all_endpoints, any_endpoint, cursor, deliveries, delivery, due, due_from, endpoint, endpoints, receivers,
};
pub use types::{
    ATTEMPTS_KEPT, ATTEMPTS_MAX, Attempt, BODY_MAX, Delivery, DueDelivery, ENDPOINTS_MAX, ENQUEUE_MAX, ERROR_MAX,
    EVENT_NAME_MAX, EVENTS_MAX, Endpoint, FAILING_MAX_MS, Position, RETENTION_MS, SECRET_LENGTHS, SECRETS_MAX,
    SMALL_BODY_MAX, Secret, SecretBytes, State, URL_MAX,
};

use crate::foundation::transaction::Tx;
use crate::{ApplyError, Entry};

pub(crate) fn apply(tx: &mut Tx, entry: &Entry, command: Command) -> Result<Reply, ApplyError> {
    match command {
        Command::Create(command) => endpoints::create(tx, entry, command),
        Command::Edit(command) => endpoints::edit(tx, entry, command),
        Command::Delete(command) => endpoints::delete(tx, command),
        Command::Rotate(command) => endpoints::rotate(tx, entry, command),
        Command::Enqueue(command) => deliveries::enqueue(tx, entry, command),
        Command::RecordAttempt(command) => deliveries::record_attempt(tx, entry, command),
        Command::Resend(command) => deliveries::resend(tx, entry, command),
    }
}

#[cfg(test)]
mod testing;
