//! Pictures that creators upload: what is stored of each, and for how long. The state has no content; that is a file on
//! every node, or in a bucket.
//!
//! ```text
//!  add ──► pending ──confirm──► ready ──due: nothing shows it for a day──► removing ──► deleted
//!             └───────────────── due: not confirmed in an hour ───────────────▲
//! ```
//!
//! The row exists before the first byte is stored and until the last one is deleted, so nothing is stored that no row
//! names. A new leader deletes the pictures again that the previous one may not have deleted.

mod clean;
mod messages;
mod table;
mod types;
mod upload;
mod uses;

pub use messages::{Add, Clean, Command, Confirm, Rejection, Reply};
pub(crate) use table::{all_bytes, all_due};
pub use table::{due, get, list, used_bytes};
pub use types::{BATCH_MAX, PENDING_MS, Picture, PictureFile, PictureState, REMOVING_MS, SMALL_QUOTA_BYTES, UNUSED_MS};
pub(crate) use uses::change_uses;

use crate::foundation::transaction::Tx;
use crate::{ApplyError, Entry};

pub(crate) fn apply(tx: &mut Tx, entry: &Entry, command: Command) -> Result<Reply, ApplyError> {
    match command {
        Command::Add(command) => upload::add(tx, entry, &command),
        Command::Confirm(command) => upload::confirm(tx, entry, &command),
        Command::Clean(command) => clean::clean(tx, entry, command),
    }
}

#[cfg(test)]
mod testing;
