//! Leftovers are thrown away when their product turns out to be fresh, but only those that are still on the shelf. A drop
//! that is over can list more than that, for example after its variant has been renamed.

use super::types::{Tally, Units};
use super::{Good, table};
use crate::foundation::transaction::Tx;
use crate::{AccountId, FatalError, Feature};

/// What a change of a drop does to its leftovers of one good.
#[derive(Default)]
pub(super) struct Spoilage {
    /// They are fresh now, and leave the shelf.
    thrown_away: u64,
    /// They are fresh now, but had left the shelf before.
    taken_before: u64,
    /// They were fresh, and are now said to keep.
    kept: u64,
}

impl Spoilage {
    /// Must be called before the tally follows the drop.
    pub(super) fn between(tx: &Tx, good: &Good, old: &Units, new: &Units) -> Result<Spoilage, FatalError> {
        if !tx.has(Feature::StatedCounts) || old.perished == new.perished {
            return Ok(Spoilage::default());
        }

        let spoiled = old.left.saturating_sub(new.left).min(new.perished.saturating_sub(old.perished));
        let kept = new.left.saturating_sub(old.left).min(old.perished.saturating_sub(new.perished));
        let on_shelf = table::tally(tx, &table::current(tx, good)?)?.on_shelf();
        let thrown_away = spoiled.min(on_shelf);
        Ok(Spoilage { thrown_away, taken_before: spoiled - thrown_away, kept })
    }

    /// Corrects a tally that has followed the drop, so that no unit is counted both there and where it has gone.
    pub(super) fn settle(&self, tally: &mut Tally) {
        let taken = tally.taken_leftovers.unwrap_or_default() + self.taken_before;
        let still_away = self.kept.min(taken);
        tally.loose -= still_away as i64;

        let taken = (taken - still_away).min(tally.in_drops.perished);
        tally.taken_leftovers = if taken == 0 { None } else { Some(taken) };
    }

    /// A renamed variant has handed its leftovers on, so they leave the shelf of its present name.
    pub(super) fn clear_renamed_shelf(&self, tx: &mut Tx, creator: AccountId, good: &Good) -> Result<(), FatalError> {
        if self.thrown_away == 0 {
            return Ok(());
        }

        let present = table::current(tx, good)?;
        if present != *good {
            table::change_tally(tx, creator, &present, |tally| tally.loose -= self.thrown_away as i64)?;
        }
        Ok(())
    }
}
