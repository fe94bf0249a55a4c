//! Readable links: the handle of a creator and the slug of a product, as in `/@nora/heron-tee`. Since state version 4.
//!
//! A creator gets a handle from its name once it may sell, and can choose another. A product's slug follows its name.
//! Former handles and slugs keep leading to their owner, and a handle is never given to anybody else, not even after its
//! account is closed. Only a product that never had a drop can lose a slug. Nothing here knows what is hidden:
//! readers check that.

mod creators;
mod messages;
mod products;
mod slug;
mod table;
#[cfg(test)]
mod tests;
mod types;

pub(crate) use creators::assign_handle;
pub use creators::is_handle;
pub use messages::{Command, Rejection, Reply, Set};
pub(crate) use products::{backfill, follow_product, needs_backfill};
pub use slug::slugify;
pub(crate) use table::check;
pub use table::{creator_with, handles, product_with, slug};
pub use types::{HANDLE_MAX, HANDLE_MIN, HANDLES_MAX, Handles};

use crate::transaction::Tx;
use crate::{AccountId, ApplyError, Entry, FatalError};

pub(crate) fn apply(tx: &mut Tx, command: Command) -> Result<Reply, ApplyError> {
    let Command::Set(command) = command;
    creators::set(tx, command).map(Reply::Set)
}

/// Deletes the handles and slugs of a closed account in at most `limit` steps, and returns their number. The digests of
/// its handles stay, without the account.
pub(crate) fn forget(tx: &mut Tx, _entry: &Entry, account: AccountId, limit: usize) -> Result<usize, FatalError> {
    let mut done = table::delete_slugs(tx, account, limit)?;
    if done < limit
        && let Some(handles) = handles(tx, account)?
    {
        table::retire_handles(tx, account, &handles);
        done += 1;
    }
    tx.flush();
    Ok(done)
}
