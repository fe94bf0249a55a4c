use std::collections::BTreeMap;

use super::{NewParcel, PARCELS_MAX, Rejection, Reply, SHIPMENTS_MAX, Ship, ShipResult, Shipment, TRACKING_MAX, table};
use crate::error::ensure;
use crate::orders::{self, LINES_MAX, LineUnits, Order, Status};
use crate::transaction::Tx;
use crate::{AccountId, ApplyError, Entry, FatalError, Feature, View, drops, length};

/// Records parcels that were sent. Each has its own result, and the same parcel is recorded once, so that a list can be
/// imported again. A new link replaces the recorded one.
///
/// Rejects: `BadField`. Emits `orders::Shipped` for each recorded parcel.
pub(super) fn ship(tx: &mut Tx, entry: &Entry, command: Ship) -> Result<Reply, ApplyError> {
    let Ship { creator_id, parcels } = command;
    ensure((1..=PARCELS_MAX).contains(&parcels.len()), Rejection::BadField)?;
    for parcel in &parcels {
        ensure(is_well_formed(tx, parcel)?, Rejection::BadField)?;
        // Older programs do not know the field.
        let has_bad_count = parcel.lines.as_ref().is_some_and(|lines| !(1..=LINES_MAX).contains(&lines.len()));
        ensure(!has_bad_count || !Feature::ShipmentLines.is_active(tx)?, Rejection::BadField)?;
    }
    // No rejections from here on.
    let results: Result<_, FatalError> =
        parcels.into_iter().map(|parcel| record(tx, entry, creator_id, parcel)).collect();
    Ok(Reply::Shipped(results?))
}

/// Texts that are neither empty nor too long.
pub(super) fn is_well_formed(view: &dyn View, parcel: &NewParcel) -> Result<bool, FatalError> {
    let texts = || [Some(&parcel.carrier), parcel.number.as_ref(), parcel.link.as_ref()].into_iter().flatten();
    Ok(!texts().any(|text| text.is_empty()) && length::each_at_most(view, TRACKING_MAX, texts().map(String::as_str))?)
}

fn record(tx: &mut Tx, entry: &Entry, creator: AccountId, mut parcel: NewParcel) -> Result<ShipResult, FatalError> {
    let Some(mut order) = orders::get(tx, parcel.order_id)? else { return Ok(ShipResult::NotFound) };
    if drops::get_cached(tx, order.drop_id)?.is_none_or(|drop| drop.creator_id != creator) {
        return Ok(ShipResult::NotFound);
    }
    let has_lines = Feature::ShipmentLines.is_active(tx)?;
    if !has_lines {
        parcel.lines = None;
        parcel.after = None;
    }
    let mut shipments = table::shipments(tx, order.id)?;
    if let Some(known) = find_known(&mut shipments, &order, &parcel) {
        if !has_same_lines(known, &parcel) {
            return Ok(ShipResult::NumberTaken);
        }
        if parcel.link.is_some() && known.link != parcel.link {
            known.link = parcel.link;
            tx.sale_changed(order.id);
            table::put_shipments(tx, order.id, shipments);
        }
        return Ok(ShipResult::Known);
    }
    if let Some(refusal) = refusal(&order, &shipments, &parcel) {
        return Ok(refusal);
    }
    let NewParcel { carrier, number, link, lines, .. } = parcel;
    let lines = has_lines.then(|| lines.unwrap_or_else(|| order.lines_to_deliver()));
    order.add_delivered(lines.as_deref().unwrap_or_default());
    shipments.push(Shipment { carrier, number, link, sent_at: entry.now, lines });
    table::put_shipments(tx, order.id, shipments);
    orders::mark_shipped(tx, entry, order);
    Ok(ShipResult::Recorded)
}

/// The recorded shipment that a parcel repeats. A tracking number identifies it. An order can have several shipments by one
/// carrier without a number, so these are told apart by their units, and by `after`.
fn find_known<'a>(shipments: &'a mut [Shipment], order: &Order, parcel: &NewParcel) -> Option<&'a mut Shipment> {
    let is_same = |sent: &Shipment| sent.carrier == parcel.carrier && sent.number == parcel.number;
    if parcel.number.is_some() {
        return shipments.iter_mut().find(|sent| is_same(sent));
    }
    // If the rest had been recorded, nothing would be left.
    if parcel.lines.is_none() && order.units_to_deliver() > 0 {
        return None;
    }
    let earlier = parcel.after.unwrap_or_default() as usize;
    shipments.iter_mut().skip(earlier).find(|sent| is_same(sent) && has_same_lines(sent, parcel))
}

/// A parcel that names no lines matches any.
fn has_same_lines(sent: &Shipment, parcel: &NewParcel) -> bool {
    let (Some(sent), Some(named)) = (&sent.lines, &parcel.lines) else { return true };
    sent.len() == named.len() && sent.iter().all(|line| named.contains(line))
}

fn refusal(order: &Order, shipments: &[Shipment], parcel: &NewParcel) -> Option<ShipResult> {
    if order.shipping.is_none() {
        Some(ShipResult::NeedsNoParcel)
    } else if order.status != Status::Confirmed || !order.is_shipped() && !order.awaits_parcel() {
        Some(ShipResult::WrongStatus)
    } else if shipments.len() >= SHIPMENTS_MAX {
        Some(ShipResult::TooMany)
    } else if let Some(lines) = &parcel.lines {
        refusal_of_lines(order, lines, shipments.len())
    } else {
        None
    }
}

fn refusal_of_lines(order: &Order, lines: &[LineUnits], earlier_shipments: usize) -> Option<ShipResult> {
    let mut unnamed: BTreeMap<&str, u32> = order.lines().map(|line| (line.sku, line.units_to_deliver())).collect();
    for named in lines {
        if !unnamed.remove(named.sku.as_str()).is_some_and(|open| (1..=open).contains(&named.units)) {
            return Some(ShipResult::BadLines);
        }
    }
    // The last shipment that an order can have must take the rest, which could not be shipped otherwise.
    let leaves_units = lines.iter().map(|named| named.units).sum::<u32>() < order.units_to_deliver();
    (leaves_units && earlier_shipments + 1 == SHIPMENTS_MAX).then_some(ShipResult::TooMany)
}

#[cfg(test)]
mod line_tests;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::payments::{Command as PaymentCommand, RequestRefund};
    use crate::shipping::{Command, shipments};
    use crate::state_machine::testing::{Machine, drop};
    use crate::{OrderId, Rejection as AnyRejection, Reply as AnyReply};

    fn parcel(order: u128, number: &str) -> NewParcel {
        let link = Some("https://example.com/1".into());
        NewParcel { link, ..NewParcel::new(OrderId::from_u128(order), "DHL", Some(number.into())) }
    }

    fn ship(machine: &mut Machine, parcels: Vec<NewParcel>) -> Result<Vec<ShipResult>, AnyRejection> {
        let creator_id = drop(1).creator_id;
        machine.run(Command::Ship(Ship { creator_id, parcels })).map(|reply| match reply {
            AnyReply::Shipping(Reply::Shipped(results)) => results,
            other => panic!("nothing was sent: {other:?}"),
        })
    }

    #[test]
    fn list_of_parcels_can_be_imported_again() {
        let mut machine = Machine::with_parcels(9);
        machine.paid_parcel(1, 1, 1);
        machine.place(2, 2, 1).expect("there are nine");
        let list = || vec![parcel(1, "A1"), parcel(2, "A2"), parcel(3, "A3"), parcel(1, "A4")];
        use ShipResult::*;
        assert_eq!(ship(&mut machine, list()), Ok(vec![Recorded, WrongStatus, NotFound, Recorded]));
        let sent_at = machine.now;
        machine.now.0 += 1;
        assert_eq!(ship(&mut machine, list()), Ok(vec![Known, WrongStatus, NotFound, Known]));
        let order = machine.order(1);
        assert_eq!(order.shipping.as_ref().and_then(|shipping| shipping.shipped_at), Some(sent_at));
        assert!(!order.awaits_parcel());
        assert_eq!(shipments(&machine.view, order.id).map(|shipments| shipments.len()).ok(), Some(2));
        assert_eq!(machine.event_count("Shipped"), 2, "one for each parcel");
        assert_eq!(machine.set_address(1, 1, "DE"), Err(Rejection::AlreadySent.into()));
    }

    #[test]
    fn link_of_a_parcel_can_be_corrected() {
        let mut machine = Machine::with_parcels(9);
        machine.paid_parcel(1, 1, 1);
        let with_link = |link: Option<&str>| NewParcel { link: link.map(str::to_owned), ..parcel(1, "A1") };
        for (given, shown) in [
            (None, None),
            (Some("https://example.com/typo"), Some("https://example.com/typo")),
            (Some("https://example.com/1"), Some("https://example.com/1")),
            (None, Some("https://example.com/1")),
        ] {
            ship(&mut machine, vec![with_link(given)]).expect("it is confirmed");
            let sent = shipments(&machine.view, OrderId::from_u128(1)).expect("in-memory reads do not fail");
            assert_eq!(sent.iter().map(|sent| sent.link.as_deref()).collect::<Vec<_>>(), [shown]);
        }
        assert_eq!(machine.event_count("Shipped"), 1);
    }

    #[test]
    fn only_confirmed_orders_of_the_creator_are_sent() {
        let mut machine = Machine::with_parcels(9);
        machine.paid_parcel(1, 1, 1);
        let foreign = Ship { creator_id: AccountId::from_u128(9), parcels: vec![parcel(1, "A1")] };
        let reply = Reply::Shipped(vec![ShipResult::NotFound]);
        assert_eq!(machine.run(Command::Ship(foreign)), Ok(reply.into()));
        let (order_id, requested_by) = (OrderId::from_u128(1), drop(1).creator_id);
        let refund =
            RequestRefund { order_id, requested_by, is_operator: false, amount: None, restock: true, units: None };
        machine.run(PaymentCommand::Refund(refund)).expect("it is confirmed");
        assert_eq!(ship(&mut machine, vec![parcel(1, "A1")]), Ok(vec![ShipResult::WrongStatus]));
        let mut machine = Machine::with_drop(1);
        machine.paid(1, 1, 1);
        assert_eq!(ship(&mut machine, vec![parcel(1, "A1")]), Ok(vec![ShipResult::NeedsNoParcel]));
    }

    #[test]
    fn shipments_of_an_order_and_parcels_of_a_command_are_limited() {
        let mut machine = Machine::with_parcels(1);
        machine.paid_parcel(1, 1, 1);
        let list = |count: usize| (0..count).map(|n| parcel(1, &format!("A{n}"))).collect::<Vec<_>>();
        let results = ship(&mut machine, list(SHIPMENTS_MAX + 1)).expect("there are few");
        assert_eq!(results.last(), Some(&ShipResult::TooMany));
        assert_eq!(results.iter().filter(|result| **result == ShipResult::Recorded).count(), SHIPMENTS_MAX);
        let too_long = NewParcel { link: Some("é".repeat(TRACKING_MAX + 1)), ..parcel(1, "A1") };
        for invalid in [vec![], list(PARCELS_MAX + 1), vec![parcel(1, "")], vec![too_long]] {
            assert_eq!(ship(&mut machine, invalid), Err(Rejection::BadField.into()));
        }
    }
}
