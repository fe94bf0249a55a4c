//! A simulated payment gateway for tests and demos, which moves no money.
//!
//! It stands for an external system, so it calls no other module that has state, and only stores the order id that it is
//! given. Its ledger is part of the replicated state, so it is durable and survives a change of the leader.
//!
//! ```text
//!  create ──► requires confirmation ──confirm──► succeeded ──refund──► succeeded, partly or fully refunded
//!                │         │
//!                │         └──confirm──► declined
//!                │                          │
//!                └─────────cancel───────────┴──► canceled
//! ```
//!
//! A method with a redirect waits at the [bank] after its confirmation.
//!
//! The id of an intent or refund is a digest of the idempotency key of its request, so keys need no rows of their own.

mod bank;
mod direct;
mod intents;
mod messages;
mod table;
mod types;

pub use bank::{BANK_PREFIX, method_of};
pub use direct::{Account, Book, Direct, account};
pub use messages::{Cancel, Command, Confirm, Create, Decide, Rejection, Reply, RequestRefund, SetAccountStatus};
pub use table::{Position, all_intents, get, ledger};
pub use types::{Intent, IntentId, Kind, LedgerEntry, METHODS, Refund, RefundId, SHARED_CARD, Status};

use crate::foundation::transaction::Tx;
use crate::{ApplyError, Entry};

pub(crate) fn apply(tx: &mut Tx, entry: &Entry, command: Command) -> Result<Reply, ApplyError> {
    match command {
        Command::Create(command) => intents::create(tx, entry, command),
        Command::Confirm(command) => intents::confirm(tx, entry, command),
        Command::Cancel(command) => intents::cancel(tx, entry, command),
        Command::Decide(command) => bank::decide(tx, entry, command),
        Command::Refund(command) => intents::refund(tx, entry, command),
        Command::SetAccountStatus(command) => Ok(direct::set_status(tx, &command)?),
    }
}

#[cfg(test)]
mod testing;
