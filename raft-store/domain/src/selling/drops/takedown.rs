//! What a takedown does to a drop. The `sellers` module decides which drops are taken down.
//!
//! A drop that is taken down is marked in its own row and paused, so a purchase reads nothing else. A creator or a
//! product may have more drops than one entry can mark. Until ticks have marked them all, a [`Fence`] stops them.
//! Purchases look for fences only while there are any, which the row of the state version says.

use super::{Drop, Event, ItemTerms, Phase, Stock, TakedownMark, cache, change_status, direct, item_takedown, table};
use crate::foundation::activation;
use crate::foundation::transaction::Tx;
use crate::notifying::updates::Reason;
use crate::storage::view::ScanOrder;
use crate::storage::{keys, rows};
use crate::{AccountId, DropId, Entry, FatalError, ProductId, View};

/// Stops all drops of a creator, or all items of a product.
#[derive(Debug, Clone, Copy)]
pub(crate) enum Fence {
    Creator(AccountId),
    Product(ProductId),
}

/// The log index and the ordinal of the order that was looked at last.
type Position = (u64, u32);

fn fence_key(fence: Fence) -> Vec<u8> {
    let (kind, id) = match fence {
        Fence::Creator(id) => (0, id.bytes()),
        Fence::Product(id) => (1, id.bytes()),
    };
    [&keys::TAKEDOWN_FENCE[..], &[kind], &id].concat()
}

fn payments_key(id: DropId) -> Vec<u8> {
    [&keys::TAKEDOWN_PAYMENTS[..], &id.bytes()].concat()
}

/// Raises or lowers a fence. Writes nothing if nothing changes.
pub(crate) fn set_fence(tx: &mut Tx, fence: Fence, is_raised: bool) -> Result<(), FatalError> {
    if has_fence(tx, fence)? == is_raised {
        return Ok(());
    }
    if is_raised {
        tx.put_empty(fence_key(fence));
    } else {
        tx.delete(fence_key(fence));
    }
    let has_fences = any_fence(tx)?;
    activation::set_has_fences(tx, has_fences)
}

pub(crate) fn any_fence(view: &dyn View) -> Result<bool, FatalError> {
    let end = keys::prefix_end(&keys::TAKEDOWN_FENCE);
    Ok(!view.scan(&keys::TAKEDOWN_FENCE, &end, ScanOrder::Forward, 1)?.is_empty())
}

pub(super) fn has_fence(view: &dyn View, fence: Fence) -> Result<bool, FatalError> {
    Ok(view.get(&fence_key(fence))?.is_some())
}

/// Whether the drop is taken down: itself, or with its creator or the products of all its items.
pub fn is_taken_down(view: &dyn View, drop: &Drop) -> Result<bool, FatalError> {
    if drop.takedown.is_some() || has_fence(view, Fence::Creator(drop.creator_id))? {
        return Ok(true);
    }
    for terms in drop.item_terms() {
        if !item_takedown::is_down(view, terms)? {
            return Ok(false);
        }
    }
    Ok(!drop.item_terms().is_empty() || has_fence(view, Fence::Product(drop.product_id))?)
}

/// [`is_taken_down`] for purchases and payments: it reads no row unless there are fences.
#[inline]
pub(crate) fn is_stopped(tx: &Tx, drop: &Drop) -> Result<bool, FatalError> {
    if tx.may_have_fences { is_taken_down(tx, drop) } else { Ok(drop.takedown.is_some()) }
}

/// Marks a drop or its items behind a fence now, before it would open or make an offer.
pub(crate) fn stop_if_fenced(tx: &mut Tx, entry: &Entry, id: DropId) -> Result<(), FatalError> {
    if tx.may_have_fences
        && let Some(drop) = cache::get(tx, id)?
    {
        let marked = item_takedown::set_items_taken_down(tx, entry, &drop, item_takedown::is_down)?;
        let drop = marked.as_ref().unwrap_or(&*drop);
        if is_taken_down(tx, drop)? {
            set_taken_down(tx, entry, drop, true)?;
        }
    }
    Ok(())
}

/// Marks a drop as taken down, or removes the mark. A live drop is paused, and resumes when the mark is removed.
///
/// Emits `Paused` or `Live` if its phase changes.
pub(crate) fn set_taken_down(tx: &mut Tx, entry: &Entry, before: &Drop, is_down: bool) -> Result<(), FatalError> {
    if before.takedown.is_some() == is_down {
        return Ok(());
    }
    let stock = table::stock(tx, before.id)?;
    let mut drop = Drop { version: entry.index, ..before.clone() };
    if is_down {
        stop(tx, &mut drop, &stock);
        super::announcements::to_waiters(tx, &drop, Reason::DropTakenDown)?;
    } else {
        if !drop.item_terms().iter().any(ItemTerms::is_taken_down) {
            tx.delete(payments_key(drop.id));
        }
        let resumes = drop.takedown.take().is_some_and(|mark| mark.resumes) && drop.set_aside_at_restore.is_none();
        if resumes && drop.phase == Phase::Paused && drop.ends_at > entry.now && direct::is_payable(tx, &drop)? {
            change_status::reopen(tx, entry, &mut drop, &stock);
        }
    }
    table::put(tx, &drop, Some(before));
    Ok(())
}

fn stop(tx: &mut Tx, drop: &mut Drop, stock: &Stock) {
    match drop.phase {
        Phase::Live => pause(tx, drop),
        _ => drop.takedown = Some(TakedownMark { resumes: false }),
    }
    if stock.0.iter().any(|item| item.held > 0) {
        begin_cancelling_payments(tx, drop.id);
    }
}

pub(super) fn begin_cancelling_payments(tx: &mut Tx, id: DropId) {
    tx.put(payments_key(id), &None::<Position>);
}

/// Pauses a drop that would be live without its takedown. Emits `Paused`.
pub(super) fn pause(tx: &mut Tx, drop: &mut Drop) {
    drop.phase = Phase::Paused;
    drop.takedown = Some(TakedownMark { resumes: true });
    tx.emit(Event::Paused { drop_id: drop.id, creator_id: drop.creator_id });
}

/// The next drop that may have payments in progress for what is taken down, and how far its orders were searched.
pub(crate) fn next_with_payments(view: &dyn View) -> Result<Option<(DropId, Option<Position>)>, FatalError> {
    let Some((row, _)) = rows::rows_before(view, &keys::TAKEDOWN_PAYMENTS, None, 1)?.pop() else {
        return Ok(None);
    };
    let id = keys::id_at(&row, keys::TAKEDOWN_PAYMENTS.len()).map(DropId::from_bytes);
    let id = id.ok_or_else(|| FatalError::new("reading taken-down drops", "a key without a drop id"))?;
    let position: Option<Option<Position>> = rows::read_row(view, &row, "the progress of a takedown")?;
    Ok(Some((id, position.flatten())))
}

/// Saves how far the orders were searched; `None` when the search is complete.
pub(crate) fn save_payments_progress(tx: &mut Tx, id: DropId, position: Option<Position>) {
    match position {
        Some(_) => tx.put(payments_key(id), &position),
        None => tx.delete(payments_key(id)),
    }
}
