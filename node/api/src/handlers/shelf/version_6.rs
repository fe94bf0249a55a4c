//! One-off pieces in a shop that has no counts yet: at state version 6, and during the backfill.

use std::collections::{BTreeMap, BTreeSet};

use livedrop_domain::selling::drops::Drop;
use livedrop_domain::selling::sales;
use livedrop_domain::{FatalError, View};
use livedrop_proto::rest::moves::is_single_unit;

use super::items::ItemUnits;

/// An item is a piece if the drop has a single unit of each variant of its product.
pub fn mark_pieces(view: &dyn View, drop: &Drop, items: &mut [ItemUnits]) -> Result<(), FatalError> {
    let sales = sales::by_item(view, drop.id)?.unwrap_or_default();
    let kept_units: BTreeMap<String, u64> = sales.into_iter().map(|item| (item.sku, item.units)).collect();

    let mut made_in_batches = BTreeSet::new();
    for item in &*items {
        let refunded = item.sold.saturating_sub(kept_units.get(&item.sku).copied().unwrap_or_default());
        if !is_single_unit(item.offered, refunded) {
            made_in_batches.insert(item.good.product_id);
        }
    }

    for item in items {
        item.is_one_off = item.offered > 0 && !made_in_batches.contains(&item.good.product_id);
    }
    Ok(())
}
