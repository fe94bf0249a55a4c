//! The units that refunds and withdrawal notices name, line by line.

use std::collections::BTreeMap;

use super::{BadLine, Payment, Refund};
use crate::selling::orders::{LineUnits, Order, Status};

#[cfg(test)]
mod tests;

/// Checks that each entry names another line of the order, and some of the units that it has left.
pub(crate) fn check_lines(order: &Order, lines: &[LineUnits]) -> Result<(), BadLine> {
    let mut unnamed: BTreeMap<&str, u32> = order.lines().map(|line| (line.sku, line.units_left())).collect();
    for (index, named) in (0..).zip(lines) {
        let left = unnamed.remove(named.sku.as_str());
        if !left.is_some_and(|left| (1..=left).contains(&named.units)) {
            return Err(BadLine { index, left });
        }
    }
    Ok(())
}

impl Refund {
    /// The units of a line of its order for which it was requested. 0 if it is of an amount, or of all that was left.
    pub fn units_of(&self, order: &Order, sku: &str) -> u32 {
        match &self.lines {
            Some(lines) => lines.iter().find(|named| named.sku == sku).map_or(0, |named| named.units),
            // The order had one line then. A swap may have added others after it.
            None => self.units.filter(|_| sku == order.sku).unwrap_or_default(),
        }
    }
}

/// The units that a withdrawal notice names and that were not refunded since. `None` without a notice, and if it is for
/// the whole order.
///
/// Earlier refunds do not count: they were for other units.
pub fn unrefunded_withdrawal(order: &Order, payment: Option<&Payment>) -> Option<Vec<LineUnits>> {
    let at = order.withdrawn_at.filter(|_| order.lines().any(|line| line.withdrawn_units > 0))?;
    let refunds = payment.into_iter().flat_map(|payment| &payment.refunds);
    let since: Vec<&Refund> = refunds.filter(|refund| refund.requested_at >= at).collect();
    let open = order.lines().filter(|line| line.withdrawn_units > 0).filter_map(|line| {
        let refunded = since.iter().map(|refund| refund.units_of(order, line.sku)).sum();
        let units = line.withdrawn_units.saturating_sub(refunded).min(line.units_left());
        (units > 0).then(|| LineUnits { sku: line.sku.to_owned(), units })
    });
    Some(open.collect())
}

/// Whether the seller has yet to refund what a withdrawal notice is for. Units that cost nothing have no refund to wait
/// for.
pub fn is_withdrawal_open(order: &Order, payment: &Payment) -> bool {
    order.status == Status::Confirmed
        && order.withdrawn_at.is_some()
        && unrefunded_withdrawal(order, Some(payment)).is_none_or(|open| order.price_of(&open) > 0)
}

/// Whether the buyer still waits for some units, and all that they have not withdrawn from cost nothing. The money was
/// never for those, so an amount that is all of it does not end the order.
pub(super) fn keeps_only_free_units(order: &Order, payment: &Payment) -> bool {
    let withdrawn = match unrefunded_withdrawal(order, Some(payment)) {
        Some(lines) => lines,
        None if order.withdrawn_at.is_some() => return false,
        None => Vec::new(),
    };
    let withdrawn_units = |sku: &str| withdrawn.iter().find(|named| named.sku == sku).map_or(0, |named| named.units);
    let kept = || order.lines().filter(|line| line.units_left() > withdrawn_units(line.sku));
    kept().all(|line| order.price_in_line(&line, line.quantity) == 0) && kept().any(|line| line.units_to_deliver() > 0)
}
