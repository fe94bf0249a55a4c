//! Reruns take units only from a drop that is over, and no more than have left it.

use super::Violation;
use crate::View;
use crate::selling::drops;
use crate::selling::drops::Stage;

pub(super) fn check(view: &dyn View) -> Result<(), Violation> {
    for (drop, stock) in drops::all(view)? {
        let Some(moved) = &drop.moved_items else { continue };
        let violation = |what| Err(Violation::Items { drop: drop.id, what });
        if drop.stage() != Stage::Ended || drop.main_drop_id.is_some() {
            return violation("has given units to a rerun, and is not a main drop that is over");
        }
        if !moved.is_sorted_by(|one, next| one.item < next.item) {
            return violation("lists moved items out of order");
        }
        if moved.iter().map(|moved| moved.units).sum::<u64>() > drop.moved_units.unwrap_or_default() {
            return violation("has given more units to reruns than have left it");
        }
        for moved in moved {
            let is_own = drops::get(view, moved.drop_id)?.is_some_and(|rerun| rerun.creator_id == drop.creator_id);
            if !is_own || usize::from(moved.item) >= stock.0.len() {
                return violation("has moved an unknown item, or to an unknown drop");
            }
        }
    }
    Ok(())
}
