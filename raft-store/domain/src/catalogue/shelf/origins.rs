//! Where gone units were taken from, so that one which comes back returns there.

use super::types::Origin;
use super::{DROPS_MAX, Good, table};
use crate::foundation::transaction::Tx;
use crate::{AccountId, FatalError, Feature};

/// Remembers the place of units that count as gone from now on.
pub(super) fn note(tx: &mut Tx, creator: AccountId, good: &Good, origin: Origin) -> Result<(), FatalError> {
    if origin.units == 0 || !tx.has(Feature::StatedReturns) {
        return Ok(());
    }

    table::change_tally(tx, creator, good, |tally| {
        // A unit without an origin returns to the shelf anyway.
        if origin.drop_id.is_none() && tally.origins.is_none() {
            return;
        }

        let origins = tally.origins.get_or_insert_default();
        match origins.last_mut() {
            Some(last) if last.drop_id == origin.drop_id => last.units += origin.units,
            _ => origins.push(origin),
        }
        if origins.len() > DROPS_MAX {
            origins.remove(0);
        }
    })
}

/// Forgets and returns the origins of the `units` that left last, as far as they are known.
pub(super) fn take_latest(tx: &mut Tx, creator: AccountId, good: &Good, units: u64) -> Result<Vec<Origin>, FatalError> {
    let Some(mut origins) = table::tally(tx, good)?.origins else { return Ok(Vec::new()) };

    let mut taken = Vec::new();
    let mut missing = units;
    while missing > 0
        && let Some(last) = origins.pop()
    {
        let units = last.units.min(missing);
        missing -= units;
        taken.push(Origin { units, ..last });
        if units < last.units {
            origins.push(Origin { units: last.units - units, ..last });
        }
    }

    let rest = if origins.is_empty() { None } else { Some(origins) };
    table::change_tally(tx, creator, good, |tally| tally.origins = rest)?;
    Ok(taken)
}
