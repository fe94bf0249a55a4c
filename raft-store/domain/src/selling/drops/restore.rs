//! Pauses drops when a backup is restored or a survivor is recovered. The old cluster may have sold their units since.
//!
//! A restore must write the same rows on every node, so it reads no clock and also pauses scheduled drops. The first
//! ticks of the new cluster have a time: they schedule those again whose start is still ahead, and announce the others
//! as paused. A main drop whose early access stays paused would get the units of that, so it opens paused unless the
//! creator has dealt with the early access by then.

use minicbor::{Decode, Encode};

use super::{Drop, Event, Phase, table};
use crate::foundation::transaction::Tx;
use crate::storage::codec;
use crate::storage::keys::{self, key};
use crate::storage::view::ScanOrder;
use crate::{DropId, Entry, FatalError, Feature, View};

/// The number of drops that are read at a time.
const PAGE_SIZE: usize = 1_000;
/// The rows follow the restore marker.
const ROW_PREFIX: [u8; 2] = [keys::META, 2];

/// The numbers of drops that a restore has paused, by their phase in the backup.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct PausedDrops {
    pub live: usize,
    pub scheduled: usize,
}

/// The row of a drop that a restore has paused, until a tick has processed it.
#[derive(Debug, Encode, Decode)]
struct PausedByRestore {
    #[n(0)]
    drop_id: DropId,
    #[n(1)]
    was_scheduled: bool,
    /// The version that the restore gave the drop.
    #[n(2)]
    version: u64,
}

fn row_key(id: DropId) -> Vec<u8> {
    key(keys::META, &[&ROW_PREFIX[1..], &id.bytes()])
}

/// Pauses all live and scheduled drops as of log index `version`. Emits nothing: a restore is no log entry.
pub(crate) fn pause_for_restore(tx: &mut Tx, version: u64) -> Result<PausedDrops, FatalError> {
    let has_marks = Feature::RestoreMarks.is_active(tx)?;
    let (mut paused, mut after) = (PausedDrops::default(), None);
    loop {
        let page = table::list_after(tx, after, PAGE_SIZE)?;
        let Some(last) = page.last() else { return Ok(paused) };
        after = Some(last.id);
        for before in page {
            let mut drop = before.clone();
            if has_marks && drop.set_aside_at_restore.is_none() {
                drop.set_aside_at_restore = Some(drop.set_aside.unwrap_or_default());
            }

            match before.phase {
                Phase::Live => paused.live += 1,
                Phase::Scheduled => paused.scheduled += 1,
                // The old cluster may have resumed it.
                Phase::Paused if has_marks => {
                    table::put(tx, &drop, Some(&before));
                    tx.flush();
                    continue;
                }
                Phase::Paused | Phase::Ended | Phase::Cancelled => continue,
            }
            table::put(tx, &Drop { phase: Phase::Paused, version, ..drop }, Some(&before));
            let (drop_id, was_scheduled) = (before.id, before.phase == Phase::Scheduled);
            tx.put(row_key(drop_id), &PausedByRestore { drop_id, was_scheduled, version });
            tx.flush();
        }
    }
}

/// At most `limit` rows that wait for a tick. They wait for state version 4.
fn pending(view: &dyn View, limit: usize) -> Result<Vec<PausedByRestore>, FatalError> {
    let from = row_key(DropId::from_u128(0));
    let rows = view.scan(&from, &keys::prefix_end(&ROW_PREFIX), ScanOrder::Forward, limit)?;
    if rows.is_empty() || !Feature::RestoreEvents.is_active(view)? {
        return Ok(Vec::new());
    }
    rows.iter().map(|(_, bytes)| codec::decode(bytes, "a drop that a restore has paused")).collect()
}

/// Whether [`finish_restore`] has work.
pub(crate) fn is_restore_unfinished(view: &dyn View) -> Result<bool, FatalError> {
    Ok(!pending(view, 1)?.is_empty())
}

/// Processes at most `limit` drops that a restore has paused, and returns their number. Emits `Edited` for a drop that
/// is scheduled again and `Paused` for the others, unless the creator has changed the drop meanwhile. Earlier writes are
/// flushed: only for ticks.
pub(crate) fn finish_restore(tx: &mut Tx, entry: &Entry, limit: usize) -> Result<usize, FatalError> {
    let rows = pending(tx, limit)?;
    for &PausedByRestore { drop_id, was_scheduled, version } in &rows {
        tx.delete(row_key(drop_id));
        if let Some(before) = table::get(tx, drop_id)?.filter(|drop| drop.version == version) {
            let creator_id = before.creator_id;
            // A drop makes no offers when it opens, so it must have no waiters before.
            if was_scheduled && before.starts_at > entry.now && before.waitlisted_items.is_none() {
                let awaits_early_check = has_paused_early_access(tx, entry, &before)?.then_some(true);
                let set_aside_at_restore = awaits_early_check.and(before.set_aside_at_restore);
                let drop = Drop {
                    phase: Phase::Scheduled,
                    version: entry.index,
                    awaits_early_check,
                    set_aside_at_restore,
                    ..before.clone()
                };
                table::put(tx, &drop, Some(&before));
                super::early::emit_edited(tx, &drop, None);
            } else {
                tx.emit(Event::Paused { drop_id, creator_id });
            }
        }
        tx.flush();
    }
    Ok(rows.len())
}

/// Whether the drop's early access is paused after its start.
fn has_paused_early_access(view: &dyn View, entry: &Entry, drop: &Drop) -> Result<bool, FatalError> {
    let Some(early_id) = drop.early_drop_id else { return Ok(false) };
    let early = super::early::get_linked(view, early_id)?;
    Ok(early.phase == Phase::Paused && early.starts_at <= entry.now && Feature::MovedUnits.is_active(view)?)
}

/// Lets a main drop open by itself again, after its paused early access was resumed, ended or cancelled.
pub(super) fn after_early_check(tx: &mut Tx, entry: &Entry, early: &Drop) -> Result<(), FatalError> {
    let Some(main_id) = early.main_drop_id else { return Ok(()) };
    let before = super::early::get_linked(tx, main_id)?;
    if before.awaits_early_check.is_some() {
        let set_aside_at_restore = before.set_aside_at_restore.filter(|_| before.phase == Phase::Paused);
        let main = Drop { awaits_early_check: None, set_aside_at_restore, version: entry.index, ..before.clone() };
        table::put(tx, &main, Some(&before));
    }
    Ok(())
}
