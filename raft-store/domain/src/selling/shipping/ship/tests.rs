use super::*;
use crate::books::payments::{Command as PaymentCommand, RequestRefund};
use crate::machine::state_machine::testing::{Machine, drop, terms};
use crate::selling::drops::Schedule;
use crate::selling::orders::testing::{cart, charge, fill, set, shop};
use crate::selling::shipping::{Command, UndoShipment, shipments};
use crate::{OrderId, Rejection as AnyRejection, Reply as AnyReply, TypedCommand};

const ORDER: OrderId = OrderId::from_u128(1);

/// A paid order of `units` of item `a`, one of `b`, and one of `c`, which needs no shipping.
fn with_paid_cart(units: u32) -> Machine {
    let mut schedule = Schedule { terms: Some(terms()), ..cart(30) };
    schedule.options.item_terms.as_mut().expect("the cart has item terms")[2].no_shipping =
        Some(crate::Unshipped::PickedUp);
    let mut machine = shop(schedule);
    fill(&mut machine, 1, 1, &["a", "b", "c"]);
    set(&mut machine, 1, "a", units).expect("there are thirty");
    machine.set_address(1, 1, "DE").expect("it is reserved");
    charge(&mut machine, 1, 1);
    machine
}

/// Without a number if that is empty, and with all that is left if it names no lines.
fn parcel(number: &str, lines: &[(&str, u32)]) -> NewParcel {
    let named = lines.iter().map(|(sku, units)| LineUnits { sku: (*sku).into(), units: *units });
    let lines = (!lines.is_empty()).then(|| named.collect());
    NewParcel { lines, ..NewParcel::new(ORDER, "DHL", (!number.is_empty()).then(|| number.into())) }
}

fn ship(machine: &mut Machine, parcel: NewParcel) -> ShipResult {
    let reply = machine.run(Ship { creator_id: drop(1).creator_id, parcels: vec![parcel] }).expect("it is well formed");
    Ship::typed_reply(reply).expect("it is the reply of the command")[0]
}

fn undo(machine: &mut Machine, shipment_id: u32) {
    machine.run(UndoShipment { creator_id: drop(1).creator_id, order_id: ORDER, shipment_id }).expect("it exists");
}

fn to_deliver(machine: &Machine) -> Vec<u32> {
    machine.order(1).lines().map(|line| line.units_to_deliver()).collect()
}

#[test]
fn order_awaits_a_parcel_until_its_last_unit_is_shipped() {
    let mut machine = with_paid_cart(3);
    assert_eq!(ship(&mut machine, parcel("1", &[("a", 2)])), ShipResult::Recorded);
    assert_eq!(to_deliver(&machine), [1, 1, 0]);
    assert!(machine.order(1).awaits_parcel() && machine.order(1).is_shipped());
    machine.set_address(1, 1, "DE").expect("the rest can go elsewhere");
    assert_eq!(ship(&mut machine, parcel("2", &[])), ShipResult::Recorded);
    assert!(!machine.order(1).awaits_parcel());
    assert_eq!(machine.set_address(1, 1, "DE"), Err(Rejection::AlreadySent.into()));
    undo(&mut machine, 1);
    assert_eq!(to_deliver(&machine), [2, 0, 0]);
    undo(&mut machine, 2);
    assert_eq!(to_deliver(&machine), [3, 1, 0]);
    assert!(!machine.order(1).is_shipped());
}

#[test]
fn only_units_that_are_to_be_shipped_can_be_named() {
    let mut machine = with_paid_cart(3);
    ship(&mut machine, parcel("1", &[("a", 2)]));
    for lines in [vec![("a", 2)], vec![("a", 0)], vec![("b", 1), ("b", 1)], vec![("c", 1)], vec![("x", 1)]] {
        assert_eq!(ship(&mut machine, parcel("2", &lines)), ShipResult::BadLines, "{lines:?}");
    }
    assert_eq!(ship(&mut machine, parcel("1", &[("b", 1)])), ShipResult::NumberTaken);
    assert_eq!(ship(&mut machine, parcel("1", &[("a", 2)])), ShipResult::Known);
    assert_eq!(ship(&mut machine, parcel("1", &[])), ShipResult::Known);
    assert_eq!(to_deliver(&machine), [1, 1, 0]);
}

#[test]
fn parcels_without_a_number_are_recorded_once_each() {
    let mut machine = with_paid_cart(3);
    let one_unit = || parcel("", &[("a", 1)]);
    for parcel in [one_unit(), NewParcel { after: Some(1), ..one_unit() }, parcel("", &[])] {
        assert_eq!(ship(&mut machine, parcel.clone()), ShipResult::Recorded, "{parcel:?}");
        assert_eq!(ship(&mut machine, parcel.clone()), ShipResult::Known, "{parcel:?}");
    }
    assert_eq!(to_deliver(&machine), [0, 0, 0]);
}

#[test]
fn order_stays_shipped_when_a_second_tracking_number_replaces_the_first() {
    let mut machine = with_paid_cart(3);
    for number in ["wrong", "right"] {
        assert_eq!(ship(&mut machine, parcel(number, &[])), ShipResult::Recorded);
    }
    undo(&mut machine, 1);
    assert_eq!(to_deliver(&machine), [0, 0, 0]);
    let sent = shipments(&machine.view, ORDER).expect("in-memory reads do not fail");
    assert_eq!(sent[0].lines, parcel("", &[("a", 3), ("b", 1)]).lines);
}

#[test]
fn last_possible_shipment_must_take_the_rest() {
    let mut machine = with_paid_cart(25);
    let one_unit = |number: usize| parcel(&number.to_string(), &[("a", 1)]);
    for number in 1..SHIPMENTS_MAX {
        assert_eq!(ship(&mut machine, one_unit(number)), ShipResult::Recorded);
    }
    assert_eq!(ship(&mut machine, one_unit(SHIPMENTS_MAX)), ShipResult::TooMany);
    assert_eq!(ship(&mut machine, parcel("rest", &[])), ShipResult::Recorded);
}

fn tracked(order: u128, number: &str) -> NewParcel {
    let link = Some("https://example.com/1".into());
    NewParcel { link, ..NewParcel::new(OrderId::from_u128(order), "DHL", Some(number.into())) }
}

fn ship_all(machine: &mut Machine, parcels: Vec<NewParcel>) -> Result<Vec<ShipResult>, AnyRejection> {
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
    let list = || vec![tracked(1, "A1"), tracked(2, "A2"), tracked(3, "A3"), tracked(1, "A4")];
    use ShipResult::*;
    assert_eq!(ship_all(&mut machine, list()), Ok(vec![Recorded, WrongStatus, NotFound, Recorded]));
    let sent_at = machine.now;
    machine.now.0 += 1;
    assert_eq!(ship_all(&mut machine, list()), Ok(vec![Known, WrongStatus, NotFound, Known]));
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
    let with_link = |link: Option<&str>| NewParcel { link: link.map(str::to_owned), ..tracked(1, "A1") };
    for (given, shown) in [
        (None, None),
        (Some("https://example.com/typo"), Some("https://example.com/typo")),
        (Some("https://example.com/1"), Some("https://example.com/1")),
        (None, Some("https://example.com/1")),
    ] {
        ship_all(&mut machine, vec![with_link(given)]).expect("it is confirmed");
        let sent = shipments(&machine.view, OrderId::from_u128(1)).expect("in-memory reads do not fail");
        assert_eq!(sent.iter().map(|sent| sent.link.as_deref()).collect::<Vec<_>>(), [shown]);
    }
    assert_eq!(machine.event_count("Shipped"), 1);
}

#[test]
fn only_confirmed_orders_of_the_creator_are_sent() {
    let mut machine = Machine::with_parcels(9);
    machine.paid_parcel(1, 1, 1);
    let foreign = Ship { creator_id: AccountId::from_u128(9), parcels: vec![tracked(1, "A1")] };
    let reply = Reply::Shipped(vec![ShipResult::NotFound]);
    assert_eq!(machine.run(Command::Ship(foreign)), Ok(reply.into()));
    let (order_id, requested_by) = (OrderId::from_u128(1), drop(1).creator_id);
    let refund = RequestRefund { order_id, requested_by, is_operator: false, amount: None, restock: true, units: None };
    machine.run(PaymentCommand::Refund(refund)).expect("it is confirmed");
    assert_eq!(ship_all(&mut machine, vec![tracked(1, "A1")]), Ok(vec![ShipResult::WrongStatus]));
    let mut machine = Machine::with_drop(1);
    machine.paid(1, 1, 1);
    assert_eq!(ship_all(&mut machine, vec![tracked(1, "A1")]), Ok(vec![ShipResult::NeedsNoParcel]));
}

#[test]
fn shipments_of_an_order_and_parcels_of_a_command_are_limited() {
    let mut machine = Machine::with_parcels(1);
    machine.paid_parcel(1, 1, 1);
    let list = |count: usize| (0..count).map(|n| tracked(1, &format!("A{n}"))).collect::<Vec<_>>();
    let results = ship_all(&mut machine, list(SHIPMENTS_MAX + 1)).expect("there are few");
    assert_eq!(results.last(), Some(&ShipResult::TooMany));
    assert_eq!(results.iter().filter(|result| **result == ShipResult::Recorded).count(), SHIPMENTS_MAX);
    let too_long = NewParcel { link: Some("é".repeat(TRACKING_MAX + 1)), ..tracked(1, "A1") };
    for invalid in [vec![], list(PARCELS_MAX + 1), vec![tracked(1, "")], vec![too_long]] {
        assert_eq!(ship_all(&mut machine, invalid), Err(Rejection::BadField.into()));
    }
}
