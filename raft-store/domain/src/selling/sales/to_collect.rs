//! What a seller has to get ready for a pickup. Every list, count and reminder asks here.

use crate::books::payments::{self, Payment, Rehearsals};
use crate::selling::orders::{LineUnits, Order, Status};
use crate::{FatalError, View};

/// The units that the buyer of a confirmed order picks up or has picked up. Those that were given up or withdrawn from
/// are left out, and so are downloads and all units of a no-show.
pub fn pickup_units(order: &Order, payment: Option<&Payment>) -> Vec<LineUnits> {
    if order.status != Status::Confirmed || order.slot().is_none() || order.no_show_at().is_some() {
        return Vec::new();
    }
    let is_collected = order.collected_at().is_some();
    let has_notice = order.withdrawn_at.is_some() && !is_collected;
    let withdrawn = match payments::unrefunded_withdrawal(order, payment) {
        _ if !has_notice => Vec::new(),
        Some(lines) => lines,
        // The notice is for the whole order.
        None => return Vec::new(),
    };
    let kept = order.lines().filter(|line| line.needs_shipping).map(|line| {
        let withdrawn = withdrawn.iter().find(|named| named.sku == line.sku).map_or(0, |named| named.units);
        let left_out = if is_collected { line.units_to_deliver() } else { withdrawn };
        LineUnits { sku: line.sku.to_owned(), units: line.units_left().saturating_sub(left_out) }
    });
    kept.filter(|line| line.units > 0).collect()
}

/// Whether the buyer has yet to come for some units. Nobody comes for a test order in a shop that takes real money.
pub fn is_expected_for_pickup(view: &dyn View, order: &Order) -> Result<bool, FatalError> {
    let payment = payments::get(view, order.id)?;
    Ok(order.collected_at().is_none()
        && !pickup_units(order, payment.as_ref()).is_empty()
        && !Rehearsals::read(view)?.has_order(view, order.id)?)
}
