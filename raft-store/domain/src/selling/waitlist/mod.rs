//! Who gets units next: the picks of entrants and waiters, served in rounds.
//!
//! ```text
//!  pick ──► waiting ──units are free──► offered: in the buyer's open order, or a new one
//!            │   ▲
//!            │   └──► parked, while a share, a limit or a wait forbids it
//!            └──the buyer leaves, has enough or gives the item back; the drop is over──► ended
//! ```
//!
//! A buyer has one list of picks in a drop (`picks`), and each item has its own waitlist. While that has waiters who are not
//! parked, no other buyer gets units of the item: purchases are rejected with `SoldOut`. So polling for released units is
//! useless. A `turn` serves one pick, and moves the buyer's other picks behind the other waiters.
//!
//! The entrants of a draw are put into the waitlists at the places that it gives them, before anything is offered. Those
//! of a waiting room are put there when they enter, and the drop learns of them when it opens. The waiters of `early` access
//! move to its main drop.
//!
//! Before state version 6 a waiter gets one offer and is removed. `version_5` keeps those rules, so that released logs
//! replay. Each operation checks the version once, at its top.
//!
//! **Freed units are offered by the log entry that frees them.** The state machine calls [`offer_freed_units`] after
//! each command, and ticks after each operation. An offer is a normal order: it is paid, cancelled or expires, and then
//! its units go to the next waiter. The number of offers per command is bounded; ticks make the others, and until then
//! the units stay reserved.

mod change;
mod close;
mod early;
mod entrants;
mod exceptions;
mod guests;
mod join;
mod lists;
mod long_offers;
mod losses;
mod messages;
mod offer;
mod parked;
mod picks;
mod places;
mod review;
mod setbacks;
mod table;
mod turn;
mod types;
mod version_5;
mod version_6;
mod wanted;

pub use early::keeps_waiters;
pub(crate) use entrants::{RankedEntrant, add_entrants, expire_head_start};
pub use exceptions::is_exception;
pub use guests::drops_of_guest;
pub(crate) use guests::{all_guest_places, forget_offer};
pub(crate) use join::{leave_next, remove_waiter};
pub use long_offers::LONG_WAIT_MS;
pub(crate) use losses::tell_if_lost;
pub use messages::{Command, Event, Join, Leave, Rejection, Reply, TakeOverPlace, Turn};
pub(crate) use offer::{can_offer, has_offers_to_make, needs_closing, offer_freed_units, process_due};
pub(crate) use parked::all_parked;
pub use parked::{Parked, parked_waiters, was_passed_over};
pub use picks::{Pick, PickList, Rank, list_of};
pub(crate) use places::is_of_entrant;
pub use places::{FIRST_AFTER_DRAW, FIRST_BEHIND};
pub(crate) use review::{is_review_due, queue_due_review, rewind};
pub use table::{
    accounts, confirmed_offer, further_places, get, is_offering, is_waiting, offer_of, standing, status,
    status_of_item, waiters, waitlists,
};
pub(crate) use table::{all_entries, all_waiters, all_waitlists, due};
pub use types::{
    COUNTED_MAX, OFFERS_PER_COMMAND, PICKS_MAX, PickStanding, Position, QUANTITY_MAX, Sequence, WAITLIST_MAX, Waiter,
    Waitlist, WaitlistEntry, WaitlistStatus,
};
pub use wanted::{PickRequest, RequestedPick, Wanted};

pub use crate::selling::drops::OFFER_MIN_MS;

use self::types::Spot;
use crate::foundation::transaction::Tx;
use crate::{ApplyError, Entry};

pub(crate) fn apply(tx: &mut Tx, entry: &Entry, command: Command) -> Result<Reply, ApplyError> {
    match command {
        Command::Join(command) => join::join(tx, entry, command),
        Command::Leave(command) => join::leave(tx, entry, command),
        Command::TakeOver(command) => guests::take_over(tx, entry, command),
    }
}

#[cfg(test)]
mod testing;
