//! The orders of a drop together with those of its early access.

use std::cmp::Reverse;

use livedrop_domain::selling::drops;
use livedrop_domain::selling::orders::{self, Order, Position};
use livedrop_domain::{DropId, FatalError, View};

/// Added to the ordinals of early orders. Each drop numbers its orders in a log entry from 0, and a cursor has to tell
/// them apart.
const EARLY_OFFSET: u32 = 1 << 31;

/// Like [`orders::of_drop`], including the orders of the drop's early access.
pub fn all_orders(
    view: &dyn View,
    drop: DropId,
    before: Option<Position>,
    limit: usize,
) -> Result<Vec<(Position, Order)>, FatalError> {
    let mut found = orders::of_drop(view, drop, before, limit)?;
    let Some(early_id) = drops::get(view, drop)?.and_then(|drop| drop.early_drop_id) else { return Ok(found) };
    let before = before.map(|(index, ordinal)| (index, ordinal.saturating_sub(EARLY_OFFSET)));
    let early = orders::of_drop(view, early_id, before, limit)?;
    found.extend(early.into_iter().map(|((index, ordinal), order)| ((index, ordinal + EARLY_OFFSET), order)));
    found.sort_by_key(|(position, _)| Reverse(*position));
    found.truncate(limit);
    Ok(found)
}
