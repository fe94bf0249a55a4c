//! What the takedown of a product does to its items in a drop with item terms.
//!
//! They are marked in the drop's row, and the other items stay on sale. Once all are marked, the drop is taken down too.

use std::collections::BTreeSet;

use super::takedown::{self, Fence};
use super::{Drop, ItemTerms, table, waitlist_link};
use crate::foundation::transaction::Tx;
use crate::notifying::updates::Reason;
use crate::{Entry, FatalError, ProductId, View};

impl Drop {
    /// Whether the item at this index in the stock is marked as taken down.
    pub fn is_item_marked(&self, item: usize) -> bool {
        self.item_terms().get(item).is_some_and(ItemTerms::is_taken_down)
    }
}

pub(super) fn is_down(view: &dyn View, terms: &ItemTerms) -> Result<bool, FatalError> {
    Ok(terms.is_taken_down() || takedown::has_fence(view, Fence::Product(terms.product_id))?)
}

/// Whether the item at this index in the stock is taken down with its own product. It says nothing about the drop as a
/// whole: see [`is_taken_down`](super::is_taken_down).
pub fn is_item_taken_down(view: &dyn View, drop: &Drop, item: usize) -> Result<bool, FatalError> {
    drop.item_terms().get(item).map_or(Ok(false), |terms| is_down(view, terms))
}

/// [`is_item_taken_down`] for purchases: it reads no row unless there are fences.
#[inline]
pub(crate) fn is_item_stopped_at(tx: &Tx, drop: &Drop, item: usize) -> Result<bool, FatalError> {
    if tx.may_have_fences { is_item_taken_down(tx, drop, item) } else { Ok(drop.is_item_marked(item)) }
}

/// [`is_item_stopped_at`] for the line of an order.
pub(crate) fn is_item_stopped(tx: &Tx, drop: &Drop, sku: &str) -> Result<bool, FatalError> {
    let item = drop.item_terms().iter().position(|terms| terms.sku == sku);
    item.map_or(Ok(false), |item| is_item_stopped_at(tx, drop, item))
}

/// Marks the items of the products for which `is_down` holds, and no others. Returns the drop if that changes it.
///
/// Emits `Edited` then, but neither `SoldOut` nor `Restocked`: followers are not told of a takedown.
pub(crate) fn set_items_taken_down(
    tx: &mut Tx,
    entry: &Entry,
    before: &Drop,
    is_down: fn(&dyn View, &ItemTerms) -> Result<bool, FatalError>,
) -> Result<Option<Drop>, FatalError> {
    let (mut seen, mut down) = (BTreeSet::<ProductId>::new(), BTreeSet::new());
    for terms in before.item_terms() {
        if seen.insert(terms.product_id) && is_down(tx, terms)? {
            down.insert(terms.product_id);
        }
    }
    if before.item_terms().iter().all(|terms| terms.is_taken_down() == down.contains(&terms.product_id)) {
        return Ok(None);
    }
    let stock = table::stock(tx, before.id)?;
    let mut drop = Drop { version: entry.index, ..before.clone() };
    let (mut stops_holds, mut frees_units) = (false, false);
    for (terms, item) in drop.options.item_terms.iter_mut().flatten().zip(&stock.0) {
        let is_down = down.contains(&terms.product_id);
        stops_holds |= is_down && !terms.is_taken_down() && item.held > 0;
        frees_units |= !is_down && terms.is_taken_down();
        terms.taken_down = is_down.then_some(true);
    }
    let left = drop.for_sale(&stock);
    drop.sold_out = left == 0;
    drop.low_stock_notified &= left <= drop.low_stock_threshold;
    table::put(tx, &drop, Some(before));
    if !down.is_empty() {
        super::announcements::to_waiters(tx, &drop, Reason::PicksGone)?;
    }
    if stops_holds {
        takedown::begin_cancelling_payments(tx, drop.id);
    }
    if frees_units {
        waitlist_link::notify_units_freed(tx, &drop);
    }
    super::early::emit_edited(tx, &drop, None);
    Ok(Some(drop))
}
