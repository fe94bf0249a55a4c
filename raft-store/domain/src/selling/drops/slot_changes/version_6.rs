//! The released rule for an edit that names no ids, which has to work out what became of each time.

use super::{LATE_MS, SlotChange};
use crate::Timestamp;
use crate::selling::drops::{Drop, Slot};

/// The times of `before` whose orders have to move. A time is replaced by a new one with the same start. If as many
/// others were added as removed, they replace them in their order.
pub(super) fn between(before: &Drop, drop: &Drop, now: Timestamp) -> Vec<SlotChange> {
    let Some((old, new)) = before.pickup().zip(drop.pickup()) else { return Vec::new() };
    let mut added: Vec<Slot> = new.open_slots(now).filter(|slot| !before.offers_slot(*slot)).collect();
    let is_recent = |slot: &Slot| slot.ends_at.after_ms(LATE_MS) > now;
    let mut changes = Vec::new();
    let mut removed = Vec::new();
    for from in old.slots.iter().copied().filter(|slot| is_recent(slot) && !drop.offers_slot(*slot)) {
        match added.iter().position(|slot| slot.starts_at == from.starts_at) {
            Some(index) => changes.push(SlotChange { from, to: Some(added.remove(index)) }),
            None => removed.push(from),
        }
    }
    // A time that is over was only tidied away, unless the edit adds one for it.
    if added.len() <= removed.iter().filter(|slot| slot.ends_at > now).count() {
        removed.retain(|slot| slot.ends_at > now);
    }
    let has_pairs = added.len() == removed.len();
    for (index, from) in removed.into_iter().enumerate() {
        changes.push(SlotChange { from, to: added.get(index).copied().filter(|_| has_pairs) });
    }
    changes
}
