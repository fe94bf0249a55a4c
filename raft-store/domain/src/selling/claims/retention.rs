//! When the digests of a drop are deleted. A drop with digests is checked daily until it is over, so that none of the
//! ways in which a drop can end has to know about claims.

use super::{DropClaims, RETENTION_MS, table};
use crate::foundation::transaction::Tx;
use crate::selling::drops::{self, Stage};
use crate::storage::{keys, rows};
use crate::{DAY_MS, DropId, Entry, FatalError, Timestamp, View};

const CHECK_INTERVAL_MS: u64 = DAY_MS;

/// A drop whose digests are being deleted.
pub(crate) struct Deletion {
    pub drop: DropId,
    /// The position of the last order that is done. Orders are processed newest first.
    pub before: Option<(u64, u32)>,
    due_at: Timestamp,
}

pub(super) fn schedule_check(tx: &mut Tx, entry: &Entry, drop: DropId) {
    tx.put(table::due_key(entry.now.after_ms(CHECK_INTERVAL_MS), drop), &None::<(u64, u32)>);
}

/// Processes a drop that is due. Returns the deletion if its retention has ended, and schedules the next step otherwise.
pub(crate) fn begin_step(
    tx: &mut Tx,
    entry: &Entry,
    (due_at, drop): (Timestamp, DropId),
) -> Result<Option<Deletion>, FatalError> {
    let row = table::of_drop(tx, drop)?.ok_or_else(|| missing(drop))?;
    let due_key = table::due_key(due_at, drop);
    if row.over_at.is_some() {
        if row.key.is_some() {
            table::put_drop(tx, drop, &DropClaims { key: None, ..row });
        }
        let before = rows::read_row(tx, &due_key, "the progress of deleting claims")?;
        return Ok(Some(Deletion { drop, before: before.flatten(), due_at }));
    }
    tx.delete(due_key);
    if is_over(tx, drop)? {
        table::put_drop(tx, drop, &DropClaims { over_at: Some(entry.now), ..row });
        tx.put(table::due_key(entry.now.after_ms(RETENTION_MS), drop), &None::<(u64, u32)>);
    } else {
        schedule_check(tx, entry, drop);
    }
    Ok(None)
}

/// Deletes at most `limit` places, and returns how many.
pub(crate) fn delete_places(tx: &mut Tx, deletion: &Deletion, limit: usize) -> Result<usize, FatalError> {
    tx.delete_rows(&keys::of_id(keys::MAILBOX_PLACE, deletion.drop.bytes()), limit)
}

/// Stores the position of the last order that is done, or ends the deletion if there is none.
pub(crate) fn advance(tx: &mut Tx, deletion: Deletion, last: Option<(u64, u32)>) {
    let due_key = table::due_key(deletion.due_at, deletion.drop);
    match last {
        Some(_) => tx.put(due_key, &last),
        None => tx.delete(due_key),
    }
}

/// Whether the drop and the drop whose limit applies have both ended.
fn is_over(view: &dyn View, id: DropId) -> Result<bool, FatalError> {
    let read = |id| drops::get(view, id)?.ok_or_else(|| missing(id));
    let drop = read(id)?;
    Ok(drop.stage() == Stage::Ended && read(drop.limit_drop_id())?.stage() == Stage::Ended)
}

fn missing(drop: DropId) -> FatalError {
    FatalError::new("deleting claims", format!("a row of {drop} does not exist"))
}
