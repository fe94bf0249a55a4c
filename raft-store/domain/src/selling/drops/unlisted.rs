//! Drops that only those find who have their link. Since state version 9.
//!
//! The id of such a drop is all that protects it, so nothing that others can read may contain that id.

use super::{Drop, DropOptions, Rejection, table};
use crate::machine::error::ensure;
use crate::{AccountId, ApplyError, DropId, FatalError, View};

/// No further drops are read for a list once so many unlisted ones were passed over.
const SKIPPED_MAX: usize = 256;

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

/// The newest `limit` drops of a list that are not unlisted, so that many sales by link do not crowd out a public drop.
/// `fetch` returns at most so many drops before an id, newest first.
pub fn newest_listed(
    limit: usize,
    fetch: impl Fn(Option<DropId>, usize) -> Result<Vec<Drop>, FatalError>,
) -> Result<Vec<Drop>, FatalError> {
    let mut listed = Vec::new();
    let mut read = 0;
    let mut before = None;
    while listed.len() < limit && read - listed.len() < SKIPPED_MAX {
        let wanted = limit - listed.len();
        let found = fetch(before, wanted)?;
        let is_last = found.len() < wanted;

        read += found.len();
        before = found.last().map(|drop| drop.id);
        listed.extend(found.into_iter().filter(|drop| !drop.is_unlisted()));
        if is_last {
            break;
        }
    }
    Ok(listed)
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
