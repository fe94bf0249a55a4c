//! Waitlists for variants that are sold out.
//!
//! ```text
//!  join ──► waiting ──units freed──► offered: an order is reserved
//!              │
//!              ├──leave, or the account is closed──► removed
//!              ├──the per-customer limit is reached──► removed
//!              └──the drop is over──► removed
//! ```
//!
//! Each variant of a drop has its own waitlist, served in the order of joining. While it has waiters who are not parked, no
//! other buyer gets units of the variant: purchases are rejected with `SoldOut`. So polling for released units is useless.
//!
//! The entrants of a draw are put into the waitlists at the places that it gives them, before anything is offered. Those
//! of a waiting room are put there when they enter, and the drop learns of them when it opens. An entrant with several
//! choices is in the waitlist of each. Waiters whose source holds its share are passed over: see `parked`.
//!
//! **Freed units are offered by the log entry that frees them.** The state machine calls [`offer_freed_units`] after
//! each command, and ticks after each operation. An offer is a normal order: it is paid, cancelled or expires, and then
//! its units go to the next waiter. The number of offers per command is bounded; ticks make the others, and until then
//! the units stay reserved.

mod close;
mod draw;
mod join;
mod lists;
mod messages;
mod offer;
mod parked;
mod table;
mod types;

pub(crate) use draw::add_entrants;
pub use draw::{FIRST_AFTER_DRAW, FIRST_BEHIND};
pub(crate) use join::{leave_next, remove_waiter};
pub use messages::{Command, Event, Join, Leave, Rejection, Reply};
pub(crate) use offer::{needs_closing, offer_freed_units, process_due};
pub(crate) use parked::all_parked;
pub use parked::{Parked, parked_waiters, was_passed_over};
pub use table::{
    accounts, awaited_order, confirmed_offer, get, is_offering, is_waiting, offer_of, status, waiters, waitlists,
};
pub(crate) use table::{all_entries, all_waiters, all_waitlists, due};
pub use types::{
    COUNTED_MAX, OFFER_MIN_MS, OFFERS_PER_COMMAND, Position, QUANTITY_MAX, Sequence, WAITLIST_MAX, Waiter, Waitlist,
    WaitlistEntry, WaitlistStatus,
};

use crate::transaction::Tx;
use crate::{ApplyError, Entry};

pub(crate) fn apply(tx: &mut Tx, entry: &Entry, command: Command) -> Result<Reply, ApplyError> {
    match command {
        Command::Join(command) => join::join(tx, entry, command),
        Command::Leave(command) => join::leave(tx, entry, command),
    }
}

#[cfg(test)]
mod testing;
