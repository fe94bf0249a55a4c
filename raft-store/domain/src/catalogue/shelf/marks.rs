//! Keeps a drop's [`ShelfMarks`] in step with a command that changes its items.

use super::types::Lot;
use crate::foundation::transaction::Tx;
use crate::selling::drops::{self, Drop, ShelfMarks};
use crate::{FatalError, Unshipped};

/// `main` has its new items and its former marks, and `predecessors` has what each item was before. Returns whether the
/// marks have changed.
pub(super) fn follow_items(tx: &mut Tx, main: &Drop, predecessors: &[Option<&Lot>]) -> Result<bool, FatalError> {
    let mut marks = ShelfMarks::default();
    if main.is_timed_edition() {
        return drops::set_shelf_marks(tx, main.id, marks);
    }

    let stock = drops::stock_with_early_access(tx, main)?;
    for (index, (item, old)) in stock.0.into_iter().zip(predecessors).enumerate() {
        let is_download = main.item_terms().get(index).is_some_and(|it| it.no_shipping == Some(Unshipped::Download));
        // Its sales were never counted, so a limit that it gets later starts no count.
        let has_uncounted_sales = item.held + item.sold > 0 && old.is_some_and(|old| main.is_uncounted(&old.sku));
        if has_uncounted_sales || (is_download && item.stock >= drops::STOCK_MAX) {
            marks.uncounted.insert(item.sku);
        } else if let Some(old) = old {
            // A lower quantity strikes out new units first, then awaited ones, and last those from the shelf.
            let units = main.awaited_units(&old.sku).min(item.available.saturating_sub(old.from_shelf));
            marks.awaited.insert(item.sku, units);
        }
    }
    drops::set_shelf_marks(tx, main.id, marks)
}
