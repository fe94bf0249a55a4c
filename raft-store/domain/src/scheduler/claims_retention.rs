//! Deletes the digests of mailboxes and cards when the retention of their drop has ended.

use crate::transaction::Tx;
use crate::{Entry, FatalError, claims, orders};

/// Does at most `limit` operations for the first drop that is due. Returns their number, 0 if none is due.
pub(super) fn advance(tx: &mut Tx, entry: &Entry, limit: usize) -> Result<usize, FatalError> {
    let Some(due) = claims::first_due(tx, entry.now)? else { return Ok(0) };
    let Some(deletion) = claims::begin_step(tx, entry, due)? else { return Ok(1) };
    // Places are deleted before the first order, so that later steps do not scan their tombstones.
    if deletion.before.is_none() {
        let places = claims::delete_places(tx, &deletion, limit)?;
        if places > 0 {
            return Ok(places);
        }
    }
    let page = orders::of_drop(tx, deletion.drop, deletion.before, limit)?;
    let done = page.len();
    let last = page.last().map(|(position, _)| *position).filter(|_| done == limit);
    for (_, order) in page {
        orders::forget_claims(tx, order)?;
        tx.flush();
    }
    claims::advance(tx, deletion, last);
    Ok(done.max(1))
}
