//! Notifications of accounts, to be read at any time later.
//!
//! A notification is written once, for the creator of a drop, for the buyer of an order, or for the parcels of a drop,
//! and merged into inboxes when they are read (fan-out on read). So a drop that goes live costs one row, regardless of
//! the number of followers.
//!
//! ```text
//!  event ──record──► of a creator ──┐
//!          ├───────► of an account ─┼─query──► inbox      expires after 90 days
//!          └───────► of a drop ─────┘
//! ```
//!
//! Notifications are derived from the events of an entry at its end, and are part of its hash: there is no command for
//! them.
//!
//! When a buyer's place, hold or pickup ends or moves without their doing, they get one [`Event::ForBuyer`] with a
//! [`Reason`], from which their email follows too. Ticks emit these for the many waiters of a drop, a bounded number each.

mod announce;
mod expire;
mod inbox;
mod inbox_query;
mod messages;
mod record;
mod sell_outs;
mod table;
mod types;
mod unread;

pub use crate::notifying::updates::Reason;
pub(crate) use announce::continue_announcement;
pub(crate) use expire::{expire, forget, split_keys};
pub use inbox_query::{InboxQuery, Page};
pub use messages::{Command, Event, MarkRead, Rejection, Reply, SetPreferences};
pub(crate) use record::record;
pub(crate) use sell_outs::announce_sell_outs;
pub(crate) use table::{all, all_expiries, all_inboxes, first_expired, list_until};
pub use table::{inbox, wants};
pub use types::{Inbox, KINDS, Kind, MUTED_MAX, Notification, Position, RETENTION_MS};
pub use unread::UnreadCheck;

use crate::foundation::transaction::Tx;
use crate::{ApplyError, Entry};

pub(crate) fn apply(tx: &mut Tx, entry: &Entry, command: Command) -> Result<Reply, ApplyError> {
    match command {
        Command::MarkRead(command) => inbox::mark_read(tx, entry, &command),
        Command::SetPreferences(command) => inbox::set_preferences(tx, command),
    }
}
