//! Drops that only those find who have their link. Since state version 9.
//!
//! The id of such a drop is all that protects it, so nothing that others can read may contain that id.

use super::{Drop, DropOptions, Rejection, table};
use crate::foundation::error::ensure;
use crate::{AccountId, ApplyError, DropId, FatalError, View};

impl Drop {
    /// Whether it is left out of all lists, searches and news for the public or for followers.
    pub fn is_unlisted(&self) -> bool {
        self.options.unlisted == Some(true)
    }
}

/// Whether there is an unlisted drop with this id.
pub fn is_unlisted(view: &dyn View, id: DropId) -> Result<bool, FatalError> {
    Ok(table::get(view, id)?.is_some_and(|drop| drop.is_unlisted()))
}

/// Makes a new drop unlisted exactly if the drop is that it belongs to, as early access or as a further run. Each of them
/// names the other in public. Rejects: `mismatch`, if the command says otherwise.
pub(super) fn inherit(
    view: &dyn View,
    options: &mut DropOptions,
    creator: AccountId,
    original_id: DropId,
    mismatch: Rejection,
) -> Result<(), ApplyError> {
    let original = table::get(view, original_id)?.filter(|original| original.creator_id == creator);
    let Some(original) = original else { return Ok(()) };

    ensure(options.unlisted.is_none_or(|is_unlisted| is_unlisted == original.is_unlisted()), mismatch)?;
    options.unlisted = original.options.unlisted;
    Ok(())
}
