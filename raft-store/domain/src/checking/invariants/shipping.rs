//! Addresses match their index and belong to orders with a country or a slot, their keys still exist, and orders know
//! whether they were sent, and which units.

use std::collections::{BTreeMap, BTreeSet};

use super::Violation;
use crate::selling::{drops, orders, shipping};
use crate::{OrderId, View};

pub(super) fn check(view: &dyn View) -> Result<(), Violation> {
    let first_day = shipping::first_key_day(view)?;
    let mut by_day: BTreeSet<_> = shipping::all_days(view)?.into_iter().collect();
    for (buyer, id, stored) in shipping::all_addresses(view)? {
        let order = orders::get(view, id)?.filter(|order| order.buyer_id == buyer);
        let has_slot = order.as_ref().is_some_and(|order| order.slot().is_some());
        // A cart that has lost its last physical item keeps its address until the key ends.
        let drop = order.as_ref().map(|order| drops::get(view, order.drop_id)).transpose()?.flatten();
        let may_be_left_over = drop.is_some_and(|drop| drop.item_terms().iter().any(|item| !item.needs_shipping()));
        let has_country = order.and_then(|order| order.shipping).is_some_and(|parcel| parcel.country.is_some());
        let what = match () {
            () if !by_day.remove(&(stored.address.day, buyer, id)) => "has an address that is not in the index",
            () if stored.address.day < first_day => "has an address whose key was destroyed",
            () if !has_country && !has_slot && !may_be_left_over => "has an address, but no country",
            () => continue,
        };
        return Err(Violation::Shipping { order: id, what });
    }
    if let Some((_, _, order)) = by_day.pop_first() {
        return Err(Violation::Shipping { order, what: "has no address, but is in the index" });
    }
    for (order, steps) in shipping::all_steps(view)? {
        let of_pickup = steps.iter().filter(|step| step.is_of_pickup()).count();
        if steps.is_empty() || of_pickup > shipping::PICKUP_STEPS_MAX || orders::get(view, order)?.is_none() {
            return Err(Violation::Shipping {
                order,
                what: "has no steps or too many in their row, or does not exist",
            });
        }
    }
    let mut sent: BTreeMap<OrderId, _> = shipping::all_shipments(view)?.into_iter().collect();
    for order in orders::all(view)? {
        if order.shipping.is_some() && order.pickup.is_some() {
            return Err(Violation::Shipping { order: order.id, what: "is both shipped and picked up" });
        }
        let shipments = sent.remove(&order.id).unwrap_or_default();
        if order.is_shipped() == shipments.is_empty() {
            return Err(Violation::Shipping { order: order.id, what: "was sent, or not, unlike its shipments" });
        }
        if order.lines().any(|line| line.delivered_units > line.quantity) {
            return Err(Violation::Shipping { order: order.id, what: "has more units delivered than ordered" });
        }
        let named = shipments.iter().flat_map(shipping::Shipment::delivered_lines);
        let in_shipments: u32 = named.map(|line| line.units).sum();
        let delivered: u32 = order.lines().map(|line| line.delivered_units).sum();
        // A swap takes delivered units back, and their shipment stays. A swapped order has its placed line.
        let is_right = delivered == in_shipments || delivered < in_shipments && order.placed_line.is_some();
        if !is_right && order.collected_at().is_none() && shipments.iter().all(|shipment| shipment.lines.is_some()) {
            return Err(Violation::Shipping { order: order.id, what: "has other units delivered than its shipments" });
        }
    }
    match sent.pop_first() {
        Some((order, _)) => Err(Violation::Shipping { order, what: "has shipments, but no order" }),
        None => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::machine::state_machine::testing::{Machine, drop};
    use crate::selling::shipping::{Command, NewParcel, Ship};
    use crate::storage::keys;

    /// Sends the parcel of order 1, corrupts the state and checks it.
    fn violation_after(bug: impl FnOnce(&mut Machine)) -> Option<&'static str> {
        let mut machine = Machine::with_parcels(5);
        let (order, _) = machine.paid_parcel(1, 1, 1);
        let parcel = NewParcel::new(order.id, "DHL", None);
        let ship = Ship { creator_id: drop(1).creator_id, parcels: vec![parcel] };
        machine.run(Command::Ship(ship)).expect("it is confirmed");
        bug(&mut machine);
        match check(&machine.view) {
            Ok(()) => None,
            Err(Violation::Shipping { what, .. }) => Some(what),
            other => panic!("another violation: {other:?}"),
        }
    }

    #[test]
    fn missing_row_of_an_address_or_a_shipment_is_detected() {
        assert_eq!(violation_after(|_| ()), None);
        let without = |prefix: u8| violation_after(|machine| machine.view.0.retain(|key, _| key[0] != prefix));
        assert_eq!(without(keys::ADDRESS_BY_DAY), Some("has an address that is not in the index"));
        assert_eq!(without(keys::ADDRESS), Some("has no address, but is in the index"));
        assert_eq!(without(keys::SHIPMENTS), Some("was sent, or not, unlike its shipments"));
        assert_eq!(without(keys::ORDER), Some("has an address, but no country"));
    }

    #[test]
    fn address_under_a_destroyed_key_is_detected() {
        let destroyed = violation_after(|machine| {
            // The row that is written once keys end on day 30.
            machine.view.0.insert(vec![keys::FIRST_ADDRESS_KEY_DAY], vec![0x81, 0x18, 31]);
        });
        assert_eq!(destroyed, Some("has an address whose key was destroyed"));
    }
}
