//! Draws: who gets the first places in the waitlists of a drop is decided by a random number that comes later.
//!
//! ```text
//!  enter, leave ──► open ──closes_at──► sealing ──root──► sealed ──beacon──► placing ──► drawn
//!                     │                    │                 ├──too early──► late
//!                     └─────beacon─────────┴──► late         └──a day passes──► no beacon
//!                                                               each of them: the drop is over ──► ended
//! ```
//!
//! Units, offers and payments are those of any drop; nothing is sold before the draw. Three things make it fair:
//!
//! - **The list is fixed before the number can be known.** One log entry emits the root of a Merkle tree over all entrants.
//!   If that does not happen before the announced round of the beacon, there is no draw.
//! - **No one chooses the number.** A public beacon signs it, each round has one valid signature, and the round is
//!   announced with the drop. Nodes check the signature; here it is only stored.
//! - **The places follow from both** ([`seed`], [`place`]). Anybody can compute them from the published list.
//!
//! Once every unit is offered, ticks notify the entrants who are still waiting (since state version 4).
//!
//! An entrant is called by an alias there, a keyed hash of drop and account, which also sorts the list.
//!
//! A waiting room has the same entrants, but its number is a secret key that exists from the beginning. So each entrant is
//! put into the waitlists at once, and the room's [`Draw`] only counts them.

mod enter;
mod messages;
mod order;
mod results;
mod steps;
mod table;
mod types;

pub use messages::{Command, Enter, Event, HandIn, Leave, Rejection, Reply};
pub use order::{place, randomness, room_key, room_key_hash, seed};
pub(crate) use steps::{advance, close};
pub(crate) use table::{all, all_due, all_entrants, due, rewind};
pub use table::{awaiting_beacon, entrant, entrants, get};
pub use types::{CHOICES_MAX, Draw, ENTRANTS_MAX, Entrant, EntrantPicks, EntrantStatus, PATIENCE_MS, Stage};

use crate::foundation::transaction::Tx;
use crate::{ApplyError, Entry};

pub(crate) fn apply(tx: &mut Tx, entry: &Entry, command: Command) -> Result<Reply, ApplyError> {
    match command {
        Command::Enter(command) => enter::enter(tx, entry, command),
        Command::Leave(command) => enter::leave(tx, entry, command),
        Command::HandIn(command) => steps::hand_in(tx, entry, command),
    }
}

#[cfg(test)]
pub(crate) mod testing;
#[cfg(test)]
mod tests;
