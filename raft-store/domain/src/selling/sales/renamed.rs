//! Marks the orders of a drop as changed when it gets another title or pickup place, which they show. The entry that does
//! so marks the newest ones, and ticks mark the others.

use super::buyers::ORDERS_AT_ONCE;
use crate::foundation::transaction::Tx;
use crate::selling::orders;
use crate::storage::view::ScanOrder;
use crate::storage::{codec, keys};
use crate::{DropId, FatalError, Feature, OrderId, View};

/// Returns the newest paid orders of a drop, and leaves the others to ticks.
pub(super) fn begin(tx: &mut Tx, drop: DropId) -> Result<Vec<OrderId>, FatalError> {
    if !Feature::CompleteSaleChanges.is_active(tx)? {
        return Ok(Vec::new());
    }
    Ok(step(tx, drop, None, ORDERS_AT_ONCE)?.paid)
}

pub(crate) fn has_renamed_drops(view: &dyn View) -> Result<bool, FatalError> {
    Ok(first(view)?.is_some())
}

/// Reads more orders of a drop, within a budget of at least 1. Returns the cost, or 0 if no drop waits.
pub(crate) fn continue_with_drop(tx: &mut Tx, budget: usize) -> Result<usize, FatalError> {
    let Some((drop, before)) = first(tx)? else { return Ok(0) };
    let Step { cost, paid } = step(tx, drop, Some(before), budget)?;
    paid.into_iter().for_each(|id| tx.sale_changed(id));
    Ok(cost.max(1))
}

struct Step {
    cost: usize,
    /// The paid ones of the orders that were read.
    paid: Vec<OrderId>,
}

fn step(tx: &mut Tx, drop: DropId, before: Option<orders::Position>, budget: usize) -> Result<Step, FatalError> {
    let mut paid = Vec::new();
    let swept = orders::sweep_drop(tx, drop, before, budget, |_, order| {
        if order.status.is_paid() {
            paid.push(order.id);
        }
        Ok(())
    })?;
    let key = keys::of_id(keys::RENAMED_DROP, drop.bytes());
    match swept.stopped_at {
        Some(last) => tx.put(key, &last),
        None if before.is_some() => tx.delete(key),
        None => {}
    }
    Ok(Step { cost: swept.cost, paid })
}

fn first(view: &dyn View) -> Result<Option<(DropId, orders::Position)>, FatalError> {
    let found = view.scan(&[keys::RENAMED_DROP], &[keys::RENAMED_DROP + 1], ScanOrder::Forward, 1)?.pop();
    let Some((row, value)) = found else { return Ok(None) };
    let drop = keys::id_at(&row, 1).ok_or_else(|| FatalError::new("reading renamed drops", "a key without an id"))?;
    Ok(Some((DropId::from_bytes(drop), codec::decode(&value, "the progress of a renamed drop")?)))
}
