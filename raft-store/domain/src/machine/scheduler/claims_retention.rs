//! Deletes the digests of mailboxes and cards when the retention of their drop has ended.

use crate::foundation::transaction::Tx;
use crate::selling::{claims, orders};
use crate::{Entry, FatalError};

/// Works on the first drop that is due, within a budget of `limit`. Returns the cost, 0 if none is due.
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
    let swept = orders::sweep_drop(tx, deletion.drop, deletion.before, limit, orders::forget_claims)?;
    claims::advance(tx, deletion, swept.stopped_at);
    Ok(swept.cost.max(1))
}
