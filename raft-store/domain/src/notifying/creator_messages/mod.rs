//! What creators write to their followers, or to the buyers of a drop or a pickup time.
//!
//! ```text
//!  send ──► waiting ──tick──► collecting ──ticks──► started ──90 days──► deleted
//!              └──────────────────┴────────────────────┴──► withdrawn, taken down, restored, outdated, reported
//! ```
//!
//! A message waits, so that a mistake can be stopped before anybody has it. Followers then get it with one event,
//! whatever their number. Buyers are collected from the paid orders first, each with a row, so that several orders give
//! one message. Emails and pushes are a broadcast, which the leader creates when the message has started. The emails
//! of buyers who wait for goods take the mail queue instead.

mod audience;
mod complaints;
mod deliver;
mod limits;
mod messages;
mod send;
mod table;
#[cfg(test)]
mod tests;
mod types;

pub use audience::{BuyersPage, buyers, recipient, recipients};
pub use complaints::is_news_stopped;
pub(crate) use complaints::{are_too_many_complaints, count_complaint, count_sent, resume_news};
pub(crate) use deliver::{continue_first, count_queued, forget, rewind, stop_if_obstructed};
pub use deliver::{is_readable, obstacle};
pub use limits::{
    Allowance, BuyerLimit, PER_AUDIENCE_AND_DAY, PER_BUYER_AND_DAY, PER_DAY, TO_FOLLOWERS_PER_WEEK, allowance,
};
pub use messages::{Command, Rejection, Reply, SendMessage, StopMessage};
pub use table::{content, get, of_creator};
pub(crate) use table::{expected_index_keys, first_due};
pub use types::{
    Audience, Bookings, Content, DELAY_MAX_MS, Message, QueuedMails, Recipient, SENDING_MS, SUBJECT_MAX, Status,
    TEXT_MAX,
};

use crate::foundation::transaction::Tx;
use crate::{ApplyError, Entry};

pub(crate) fn apply(tx: &mut Tx, entry: &Entry, command: Command) -> Result<Reply, ApplyError> {
    match command {
        Command::Send(command) => send::send(tx, entry, command),
        Command::Stop(command) => send::stop(tx, &command),
    }
}
