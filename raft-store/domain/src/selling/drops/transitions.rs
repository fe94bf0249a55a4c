use super::{Drop, Event, Phase, table, waitlist_link};
use crate::foundation::transaction::Tx;
use crate::{DropId, Entry, FatalError};

/// Opens or ends a drop according to its schedule. Emits `Live`, `Ended`, or both.
pub(crate) fn apply_schedule(tx: &mut Tx, entry: &Entry, id: DropId) -> Result<(), FatalError> {
    super::stop_if_fenced(tx, entry, id)?;
    let before = table::get(tx, id)?
        .ok_or_else(|| FatalError::new("applying the schedule of a drop", format!("{id} does not exist")))?;
    let mut drop = before.clone();
    if drop.phase == Phase::Scheduled && drop.starts_at <= entry.now && drop.awaits_early_check.is_some() {
        super::direct::pause(tx, entry, &mut drop);
    }
    if drop.phase == Phase::Scheduled && drop.starts_at <= entry.now && drop.takedown.is_some() {
        drop.version = entry.index;
        super::takedown::pause(tx, &mut drop);
    }
    if drop.phase == Phase::Scheduled && drop.starts_at <= entry.now {
        match super::direct::is_payable(tx, &drop)? {
            true => open(tx, entry, &mut drop),
            false => super::direct::pause(tx, entry, &mut drop),
        }
    }
    if matches!(drop.phase, Phase::Live | Phase::Paused) && drop.ends_at <= entry.now {
        end(tx, entry, &mut drop);
    }
    table::put(tx, &drop, Some(&before));
    super::early::hand_over(tx, entry, &drop)
}

pub(super) fn open(tx: &mut Tx, entry: &Entry, drop: &mut Drop) {
    drop.phase = Phase::Live;
    drop.version = entry.index;
    if drop.awaits_room() {
        drop.room_closed_at = Some(entry.now);
        drop.head_start = super::head_start::begin(tx, entry, drop);
        waitlist_link::queue_waitlists(tx, drop.id);
    }
    waitlist_link::notify_sale_begun(tx, drop);
    tx.emit(Event::Live { drop_id: drop.id, creator_id: drop.creator_id });
}

pub(super) fn end(tx: &mut Tx, entry: &Entry, drop: &mut Drop) {
    drop.phase = Phase::Ended;
    drop.version = entry.index;
    waitlist_link::notify_drop_over(tx, drop);
    super::announcements::after_end(tx, drop);
    tx.emit(Event::Ended { drop_id: drop.id, creator_id: drop.creator_id });
}
