//! Tells from a read that a purchase is too late, so that a node can say so without a command.

use crate::Timestamp;
use crate::selling::drops::{Drop, Phase, Stock};

/// The index of an item that is on sale, but of which no purchase can get a unit. `None` in every other case, for which
/// only a command gives the outcome.
pub fn gone_item(drop: &Drop, stock: &Stock, sku: Option<&str>, now: Timestamp) -> Option<usize> {
    if drop.phase != Phase::Live || drop.ends_at <= now || drop.awaits_draw() {
        return None;
    }

    let item = stock.index_of(sku)?;
    if drop.takedown.is_some() || drop.is_item_marked(item) {
        return None;
    }

    (drop.unclaimed_units(item, stock.0[item].available) == 0).then_some(item)
}
