use super::*;
use crate::books::payments::{self, ItemizedRefund, Outcome, RefundItems};
use crate::machine::state_machine::testing::{Machine, drop, empty_edit, terms};
use crate::selling::drops::{DropOptions, Edit, NewItem, NewTerms, PickupTerms, SLOTS_MAX, Schedule};
use crate::selling::sales::{self, Filter, Scope};
use crate::selling::shipping::{NewParcel, Ship, ShipResult, latest_address};
use crate::storage::view::ScanOrder;
use crate::{AccountId, DropId, Rejection as AnyRejection};

mod changes;
mod withdrawals;
mod without_shipping;

const fn slot(starts_at: u64, ends_at: u64) -> Slot {
    Slot { starts_at: Timestamp(starts_at), ends_at: Timestamp(ends_at), id: None }
}

/// The machine starts at 1,000,000.
const FIRST: Slot = slot(1_000_100, 1_000_200);
const SECOND: Slot = slot(5_000_000, 6_000_000);
const THIRD: Slot = slot(7_000_000, 8_000_000);

fn at(place: &str, slots: &[Slot]) -> DropOptions {
    DropOptions::default().pickup(Some(Box::new(PickupTerms {
        place: place.into(),
        slots: slots.to_vec(),
        capacities: None,
    })))
}

fn change(place: &str, slots: &[Slot]) -> Edit {
    Edit { options: at(place, slots), ..empty_edit() }
}

fn menu() -> Schedule {
    let items = vec![NewItem { sku: "default".into(), stock: 9 }];
    Schedule { items, ends_at: None, options: at("Market", &[FIRST, SECOND]), ..drop(1) }
}

fn shop(schedule: Schedule) -> Machine {
    let mut machine = Machine::with_product();
    machine.run(schedule).expect("the creator may sell");
    machine
}

fn stored(machine: &Machine, n: u128) -> drops::Drop {
    drops::get(&machine.view, DropId::from_u128(n)).expect("reads succeed").expect("it exists")
}

/// Each order has the buyer of its number.
fn choose(machine: &mut Machine, order: u128, slot: Slot) -> Result<Order, AnyRejection> {
    let name = SealedAddress { day: 30, key_id: [3; 8], sealed: vec![4; 40] };
    let (order_id, buyer_id) = (OrderId::from_u128(order), machine.buyer(order));
    machine.run(SetPickup { order_id, buyer_id, starts_at: slot.starts_at, name })?;
    Ok(machine.order(order))
}

fn sell(machine: &mut Machine, order: u128, slot: Slot) {
    machine.place(order, order, 1).expect("there are nine");
    choose(machine, order, slot).expect("it is offered");
    machine.pay(order, order).expect("it has a slot");
    machine.report(order, Outcome::Created { intent_id: format!("pi_{order}") }).expect("the attempt is current");
    machine.report(order, Outcome::Succeeded).expect("the attempt is current");
}

fn collect(machine: &mut Machine, order: u128, is_collected: bool) -> Result<Option<Timestamp>, AnyRejection> {
    machine.run(SetCollected { creator_id: drop(1).creator_id, order_id: OrderId::from_u128(order), is_collected })?;
    Ok(machine.order(order).collected_at())
}

fn by_slot(machine: &Machine) -> Vec<OrderId> {
    let all = (Timestamp(0), OrderId::from_u128(0))..(Timestamp::NEVER, OrderId::from_u128(0));
    let found = sales::pickups(&machine.view, Scope::Creator(drop(1).creator_id), all, ScanOrder::Forward, 9);
    found.expect("reads succeed").into_iter().map(|(_, id)| id).collect()
}

#[test]
fn order_is_paid_only_with_a_slot_that_is_still_offered() {
    let mut machine = shop(menu());
    let required = Some(AnyRejection::from(payments::Rejection::SlotRequired));
    let placed = machine.place(1, 1, 1).expect("there are nine");
    assert!(placed.pickup.is_some() && placed.shipping.is_none());
    assert_eq!(machine.pay(1, 1).err(), required);
    assert_eq!(machine.set_address(1, 1, "DE"), Err(Rejection::NeedsNoParcel.into()));
    assert_eq!(choose(&mut machine, 1, THIRD), Err(Rejection::SlotNotOffered.into()));
    choose(&mut machine, 1, FIRST).expect("it is offered");
    machine.now = FIRST.ends_at;
    assert_eq!(machine.pay(1, 1).err(), required, "it is over");
    assert_eq!(choose(&mut machine, 1, FIRST), Err(Rejection::SlotNotOffered.into()));
    choose(&mut machine, 1, SECOND).expect("it is offered");
    machine.run(change("Market", &[THIRD])).expect("slots can change");
    assert_eq!(machine.pay(1, 1).err(), required, "it was removed");
    choose(&mut machine, 1, THIRD).expect("it is offered");
    machine.pay(1, 1).expect("it has a slot");
    assert_eq!(choose(&mut machine, 1, THIRD), Err(Rejection::WrongStatus { status: Status::Paying }.into()));
}

#[test]
fn buyer_switches_between_shipping_and_pickup_until_paying() {
    let mut machine = shop(Schedule { terms: Some(terms()), ..menu() });
    let placed = machine.place_keyed(1, 1, "key").expect("there are nine");
    assert_eq!(machine.set_address(1, 1, "DE").map(|order| order.amount().amount), Ok(4_999 + 490));
    let order = choose(&mut machine, 1, SECOND).expect("it is reserved");
    assert_eq!((order.amount().amount, order.awaits_parcel()), (4_999, false));
    assert_eq!(latest_address(&machine.view, machine.buyer(1)).ok(), Some(None), "a name is no address");
    assert_eq!(machine.place_keyed(2, 1, "key"), Ok(placed));
    let order = machine.set_address(1, 1, "DE").expect("it is reserved");
    assert_eq!((order.amount().amount, order.pickup), (4_999 + 490, None));
    sell(&mut machine, 3, SECOND);
    assert_eq!(machine.set_address(3, 3, "DE"), Err(Rejection::NeedsNoParcel.into()));
}

#[test]
fn paid_orders_are_listed_by_slot_and_are_no_parcels() {
    let mut machine = shop(Schedule { terms: Some(terms()), ..menu() });
    sell(&mut machine, 1, SECOND);
    sell(&mut machine, 2, FIRST);
    machine.paid_parcel(3, 3, 1);
    machine.place(4, 4, 1).expect("there are nine");
    choose(&mut machine, 4, FIRST).expect("it is offered");
    assert_eq!(by_slot(&machine), [2, 1].map(OrderId::from_u128));
    let creator_id = drop(1).creator_id;
    let counts = sales::counts(&machine.view, Scope::Creator(creator_id)).expect("reads succeed");
    assert_eq!(counts.of(Filter::ToShip), 1);
    let parcels = vec![NewParcel::new(OrderId::from_u128(1), "DHL", None)];
    assert_eq!(machine.run(Ship { creator_id, parcels }), Ok(Reply::Shipped(vec![ShipResult::NeedsNoParcel]).into()));
    assert_eq!(collect(&mut machine, 3, true), Err(Rejection::NoPickup.into()));
    assert_eq!(collect(&mut machine, 4, true), Err(Rejection::WrongStatus { status: Status::Reserved }.into()));
}

#[test]
fn collected_order_is_not_restocked_until_that_is_undone() {
    let mut machine = shop(menu());
    sell(&mut machine, 1, SECOND);
    let (order_id, first) = (OrderId::from_u128(1), machine.now);
    let foreign = SetCollected { creator_id: AccountId::from_u128(9), order_id, is_collected: true };
    assert_eq!(machine.run(foreign), Err(Rejection::NotFound.into()));
    assert_eq!(collect(&mut machine, 1, true), Ok(Some(first)));
    machine.now.0 += 1;
    assert_eq!(collect(&mut machine, 1, true), Ok(Some(first)));
    let refund = || {
        let (creator_id, items) = (
            Some(drop(1).creator_id),
            RefundItems { units: Some(1), shipping: false, amount: None, ..RefundItems::default() },
        );
        ItemizedRefund {
            order_id,
            creator_id,
            items,
            restock: true,
            expected_refundable: None,
            lines: None,
            expected_amount: None,
        }
    };
    assert_eq!(machine.run(refund()), Err(payments::Rejection::RestockShipped.into()));
    let requested_by = drop(1).creator_id;
    let older = payments::RequestRefund {
        order_id,
        requested_by,
        is_operator: false,
        amount: None,
        restock: true,
        units: None,
    };
    assert_eq!(machine.run(older), Err(payments::Rejection::RestockShipped.into()));
    assert_eq!(collect(&mut machine, 1, false), Ok(None));
    machine.run(refund()).expect("it was not collected");
    assert!(by_slot(&machine).is_empty());
    assert_eq!(collect(&mut machine, 1, true), Err(Rejection::WrongStatus { status: Status::Refunding }.into()));
    assert_eq!(machine.event_count("Shipped"), 0);
}

#[test]
fn sale_without_shipping_ends_with_its_last_slot() {
    let mut machine = shop(menu());
    assert_eq!(stored(&machine, 1).ends_at, SECOND.ends_at);
    machine.run(change("Market", &[SECOND, THIRD])).expect("slots can change");
    assert_eq!(stored(&machine, 1).ends_at, THIRD.ends_at);
    let ending = |at| Edit { ends_at: Some(Timestamp(at)), ..empty_edit() };
    assert_eq!(machine.run(ending(9_000_000)), Err(drops::Rejection::BadPickup.into()));
    machine.run(ending(2_000_000)).expect("orders may close earlier");
    machine.run(change("Market", &[SECOND])).expect("slots can change");
    assert_eq!(stored(&machine, 1).ends_at, Timestamp(2_000_000));
    let past = Schedule { options: at("Market", &[slot(1, 2)]), terms: Some(terms()), ..drop(2) };
    assert_eq!(machine.run(past), Err(drops::Rejection::BadPickup.into()));
    assert_eq!(stored(&shop(Schedule { terms: Some(terms()), ..menu() }), 1).ends_at, Timestamp::NEVER);
}

#[test]
fn place_is_fixed_once_the_drop_has_opened() {
    let mut machine = shop(menu());
    for other in [change("Harbour", &[SECOND]), change("", &[])] {
        assert_eq!(machine.run(other), Err(drops::Rejection::PickupFixed.into()));
    }
    let many: Vec<Slot> = (0..=SLOTS_MAX as u64).map(|n| slot(n, 9_000_000)).collect();
    for slots in [&[][..], &[SECOND, FIRST], &[FIRST, FIRST], &[slot(5, 5)], &many] {
        assert_eq!(machine.run(change("Market", slots)), Err(drops::Rejection::BadField.into()));
    }
    let mut machine = Machine::with_parcels(1);
    assert_eq!(machine.run(change("Market", &[SECOND])), Err(drops::Rejection::PickupFixed.into()));
}

#[test]
fn early_access_has_the_pickup_of_its_main_drop() {
    let mut machine = shop(Schedule { starts_at: Some(Timestamp(2_000_000)), ..menu() });
    let early = |options| {
        let terms = Some(NewTerms { code: Some([7; 16]), ..NewTerms::default() });
        Schedule { terms, options, main_drop_id: Some(drop(1).drop_id), ..drop(2) }
    };
    assert_eq!(machine.run(early(at("Harbour", &[SECOND]))), Err(drops::Rejection::PickupFixed.into()));
    machine.run(early(DropOptions::default())).expect("they fit");
    machine.run(change("Market", &[THIRD])).expect("slots can change");
    assert_eq!(stored(&machine, 2).pickup().map(|pickup| pickup.slots.clone()), Some(vec![THIRD]));
    assert_eq!(stored(&machine, 2).ends_at, Timestamp(2_000_000));
    assert_eq!(machine.run(change("Harbour", &[THIRD])), Err(drops::Rejection::PickupFixed.into()));
}

#[test]
fn pickup_waits_for_its_state_version() {
    let mut machine = Machine::at_version(4).and_product();
    machine.run(menu()).expect("the option is ignored");
    assert_eq!(machine.place(1, 1, 1).map(|order| order.pickup), Ok(None));
}
