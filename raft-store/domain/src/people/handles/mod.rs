//! Readable links: the handle of a creator and the slug of a product, as in `/@nora/heron-tee`.
//!
//! A creator gets a handle from its name once it may sell, and can choose another. A product's slug follows its name.
//! Since state version 6 a drop with a title has a slug too, which follows that title.
//! Former handles and slugs keep leading to their owner, and a handle is never given to anybody else, not even after its
//! account is closed. Only a product that never had a drop can lose a slug. Nothing here knows what is hidden:
//! readers check that.

mod backfill;
mod creators;
mod follow;
mod messages;
mod slug;
mod table;
#[cfg(test)]
mod tests;
mod types;

pub(crate) use backfill::{backfill, needs_backfill};
pub(crate) use creators::assign_handle;
pub use creators::is_handle;
pub(crate) use follow::{follow_drop, follow_product};
pub use messages::{Command, Rejection, Reply, Set};
pub use slug::slugify;
pub(crate) use table::check;
pub use table::{creator_with, handles, slug, slug_owner};
pub use types::{HANDLE_MAX, HANDLE_MIN, HANDLES_MAX, Handles, SlugOwner};

use crate::foundation::transaction::Tx;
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
