//! What buyers are told of a drop that has nothing for sale. Its status is then `SoldOut`, but they read "sold out" only
//! once all units are paid for. Until then it is "all in carts".

use super::{Drop, Status, Stock, cache, expected_stock, table};
use crate::foundation::transaction::Tx;
use crate::{FatalError, View};

/// Whether nothing is for sale, but some units are only held, or wait for their offer to the waitlist.
pub fn is_all_in_carts(view: &dyn View, drop: &Drop) -> Result<bool, FatalError> {
    if drop.status() != Status::SoldOut {
        return Ok(false);
    }
    Ok(has_unsold_units(drop, &expected_stock(view, drop)?))
}

/// The number of units of a drop and its early access, if all are paid for. A drop whose units were all set aside has not
/// sold out, and neither has one that gave units to a later drop.
pub fn units_if_sold_out(view: &dyn View, drop: &Drop) -> Result<Option<u64>, FatalError> {
    let stock = expected_stock(view, drop)?;
    if drop.moved_items.is_some() || has_unsold_units(drop, &stock) {
        return Ok(None);
    }

    let mut sold = sold_units(&stock);
    if let Some(early_id) = drop.early_drop_id {
        sold += sold_units(&table::stock(view, early_id)?);
    }
    Ok(if sold > 0 { Some(sold) } else { None })
}

/// Whether a drop has nothing to offer and has sold nothing, as when all that it awaited was sold elsewhere first.
pub fn has_no_units(view: &dyn View, drop: &Drop) -> Result<bool, FatalError> {
    Ok(expected_stock(view, drop)?.0.iter().all(|item| item.stock == 0))
}

/// Whether a drop cannot be sold out because of its own stock, which is taken from the cache.
pub(crate) fn has_own_unsold_units(tx: &mut Tx, drop: &Drop) -> Result<bool, FatalError> {
    Ok(has_unsold_units(drop, cache::stock(tx, drop.id)?))
}

/// Items that are taken down do not count, since nobody can buy them.
fn has_unsold_units(drop: &Drop, stock: &Stock) -> bool {
    stock.0.iter().enumerate().any(|(index, item)| !item.is_gone() && !drop.is_item_marked(index))
}

fn sold_units(stock: &Stock) -> u64 {
    stock.0.iter().map(|item| item.sold).sum()
}
