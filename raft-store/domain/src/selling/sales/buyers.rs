//! Marks the orders of a buyer as changed when the buyer's name or email address changes, or the account is closed. The
//! entry that does so marks the newest ones, and ticks mark the others. Those of a closed account lose their metadata.

use crate::foundation::transaction::Tx;
use crate::selling::orders;
use crate::storage::view::ScanOrder;
use crate::storage::{codec, keys};
use crate::{AccountId, Entry, FatalError, OrderId, View};

/// The budget for the orders of a buyer in the entry that changes the account.
pub(super) const ORDERS_AT_ONCE: usize = 50;

/// Returns the newest paid orders of a buyer, and leaves the others to ticks.
pub(super) fn begin(tx: &mut Tx, entry: &Entry, buyer: AccountId) -> Result<Vec<OrderId>, FatalError> {
    Ok(step(tx, entry, buyer, None, ORDERS_AT_ONCE)?.paid)
}

pub(crate) fn has_changed_buyers(view: &dyn View) -> Result<bool, FatalError> {
    Ok(first(view)?.is_some())
}

/// Reads more orders of a buyer, within a budget of at least 1. Returns the cost, or 0 if no buyer waits.
pub(crate) fn continue_with_buyer(tx: &mut Tx, entry: &Entry, budget: usize) -> Result<usize, FatalError> {
    let Some((buyer, before)) = first(tx)? else { return Ok(0) };
    let Step { cost, paid } = step(tx, entry, buyer, Some(before), budget)?;
    paid.into_iter().for_each(|id| tx.sale_changed(id));
    Ok(cost.max(1))
}

struct Step {
    cost: usize,
    /// The paid ones of the orders that were read.
    paid: Vec<OrderId>,
}

fn step(
    tx: &mut Tx,
    entry: &Entry,
    buyer: AccountId,
    before: Option<OrderId>,
    budget: usize,
) -> Result<Step, FatalError> {
    let mut paid = Vec::new();
    let swept = orders::sweep_buyer(tx, buyer, before, budget, |tx, order| {
        if order.status.is_paid() {
            paid.push(order.id);
        }
        orders::forget_metadata(tx, entry, order)
    })?;
    let key = keys::of_id(keys::CHANGED_BUYER, buyer.bytes());
    match swept.stopped_at {
        Some(last) => tx.put(key, &last),
        None if before.is_some() => tx.delete(key),
        None => {}
    }
    Ok(Step { cost: swept.cost, paid })
}

fn first(view: &dyn View) -> Result<Option<(AccountId, OrderId)>, FatalError> {
    let found = view.scan(&[keys::CHANGED_BUYER], &[keys::CHANGED_BUYER + 1], ScanOrder::Forward, 1)?.pop();
    let Some((row, value)) = found else { return Ok(None) };
    let buyer = keys::id_at(&row, 1).ok_or_else(|| FatalError::new("reading changed buyers", "a key without an id"))?;
    Ok(Some((AccountId::from_bytes(buyer), codec::decode(&value, "the progress of a changed buyer")?)))
}
