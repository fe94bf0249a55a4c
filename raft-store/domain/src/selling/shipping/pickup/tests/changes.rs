//! Moves, capacities, reminders and no-shows.

use super::*;
use crate::machine::state_machine::testing::change_status;
use crate::notifying::notifications;
use crate::{DAY_MS, Event};

const NEXT_WEEK: Slot = slot(7 * DAY_MS, 7 * DAY_MS + 1_000);
const DAY_AFTER: Slot = slot(8 * DAY_MS, 8 * DAY_MS + 1_000);

fn limited(slots: &[(Slot, Option<u32>)]) -> DropOptions {
    let (slots, capacities) = slots.iter().copied().unzip();
    DropOptions::default().pickup(Some(Box::new(PickupTerms {
        place: "Market".into(),
        slots,
        capacities: Some(capacities),
    })))
}

fn told(machine: &Machine, order: u128) -> Vec<Reason> {
    let reason = |event: &Event| match event {
        Event::Notifications(notifications::Event::ForBuyer { reason, order_id, .. }) => {
            (*order_id == Some(OrderId::from_u128(order))).then_some(*reason)
        }
        _ => None,
    };
    machine.events.iter().filter_map(reason).collect()
}

fn move_as_seller(machine: &mut Machine, order: u128, slot: Slot) -> Result<(), AnyRejection> {
    let name = SealedAddress { day: 30, key_id: [3; 8], sealed: vec![4; 40] };
    let order_id = OrderId::from_u128(order);
    machine.run(CorrectPickup { creator_id: drop(1).creator_id, order_id, starts_at: slot.starts_at, name }).map(|_| ())
}

fn no_show(machine: &mut Machine, order: u128, is_no_show: bool) -> Result<bool, AnyRejection> {
    machine.run(SetNoShow { creator_id: drop(1).creator_id, order_id: OrderId::from_u128(order), is_no_show })?;
    Ok(machine.order(order).no_show_at().is_some())
}

fn refund_all(machine: &mut Machine, order: u128) {
    let refund = payments::RequestRefund {
        order_id: OrderId::from_u128(order),
        requested_by: drop(1).creator_id,
        is_operator: false,
        amount: None,
        restock: false,
        units: None,
    };
    machine.run(refund).expect("it is confirmed");
}

#[test]
fn buyer_moves_until_the_drop_ends_and_the_seller_until_it_is_collected() {
    let mut machine =
        shop(Schedule { ends_at: Some(Timestamp(2_000_000)), options: at("Market", &[SECOND, THIRD]), ..menu() });
    sell(&mut machine, 1, SECOND);
    assert_eq!(choose(&mut machine, 1, THIRD).map(|order| order.slot()), Ok(Some(THIRD)));
    assert_eq!(told(&machine, 1), []);
    machine.now = Timestamp(2_000_000);
    assert_eq!(choose(&mut machine, 1, SECOND), Err(Rejection::SellerMoves.into()));
    choose(&mut machine, 1, THIRD).expect("the name can still change");
    move_as_seller(&mut machine, 1, SECOND).expect("it is offered");
    move_as_seller(&mut machine, 1, SECOND).expect("it can be repeated");
    assert_eq!(told(&machine, 1), [Reason::PickupMoved]);
    let is_move =
        |event: &&crate::Event| matches!(event, crate::Event::Orders(crate::selling::orders::Event::PickupMoved(_)));
    assert_eq!(machine.events.iter().filter(is_move).count(), 2, "the buyer and the seller have moved it once each");
    collect(&mut machine, 1, true).expect("it is confirmed");
    assert_eq!(move_as_seller(&mut machine, 1, THIRD), Err(Rejection::AlreadyCollected.into()));
}

#[test]
fn full_slot_takes_another_order_once_one_has_left() {
    let leavings: [fn(&mut Machine); 5] = [
        |machine| assert!(machine.cancel(1, 1).is_ok()),
        |machine| assert!(machine.set_address(1, 1, "DE").is_ok()),
        |machine| assert!(choose(machine, 1, THIRD).is_ok()),
        |machine| {
            machine.now = machine.order(1).held_until();
            machine.tick();
        },
        |machine| {
            machine.pay(1, 1).expect("it has a slot");
            machine.report(1, Outcome::Created { intent_id: "pi_1".into() }).expect("the attempt is current");
            machine.report(1, Outcome::Succeeded).expect("the attempt is current");
            refund_all(machine, 1);
        },
    ];
    for leave in leavings {
        let options = limited(&[(SECOND, Some(1)), (THIRD, None)]);
        let mut machine = shop(Schedule { terms: Some(terms()), options, ..menu() });
        machine.place(1, 1, 1).expect("there are nine");
        choose(&mut machine, 1, SECOND).expect("it has room");
        choose(&mut machine, 1, SECOND).expect("an order keeps its own place");
        machine.now.0 += 1;
        machine.place(2, 2, 1).expect("there are nine");
        assert_eq!(choose(&mut machine, 2, SECOND), Err(Rejection::SlotFull.into()));
        leave(&mut machine);
        choose(&mut machine, 2, SECOND).expect("it has room again");
    }
}

/// Chooses a slot for an order of any buyer.
fn choose_as_its_buyer(machine: &mut Machine, order: u128, slot: Slot) -> Result<(), AnyRejection> {
    let name = SealedAddress { day: 30, key_id: [3; 8], sealed: vec![4; 40] };
    let Order { id: order_id, buyer_id, .. } = machine.order(order);
    machine.run(SetPickup { order_id, buyer_id, starts_at: slot.starts_at, name }).map(|_| ())
}

#[test]
fn full_slot_takes_further_orders_of_its_own_buyers() {
    let mut machine = shop(Schedule { options: limited(&[(SECOND, Some(1)), (THIRD, Some(1))]), ..menu() });
    sell(&mut machine, 1, SECOND);
    machine.place(2, 2, 1).expect("there are nine");
    choose(&mut machine, 2, THIRD).expect("it has room");
    machine.place(3, 1, 1).expect("there are nine");
    assert_eq!(choose_as_its_buyer(&mut machine, 3, THIRD), Err(Rejection::SlotFull.into()));
    choose_as_its_buyer(&mut machine, 3, SECOND).expect("the buyer comes then anyway");

    machine.cancel(2, 2).expect("it is reserved");
    sell(&mut machine, 4, THIRD);
    machine.place(5, 2, 1).expect("there are nine");
    assert_eq!(choose_as_its_buyer(&mut machine, 5, THIRD), Err(Rejection::SlotFull.into()), "the place was given up");
}

#[test]
fn orders_of_one_buyer_stay_together_when_their_slot_is_removed() {
    let mut machine = shop(Schedule { options: at("Market", &[SECOND, THIRD, NEXT_WEEK]), ..menu() });
    sell(&mut machine, 1, SECOND);
    machine.place(2, 1, 1).expect("there are nine");
    choose_as_its_buyer(&mut machine, 2, SECOND).expect("it is offered");
    orders::testing::charge(&mut machine, 2, 1);
    machine.run(Edit { options: limited(&[(THIRD, Some(1)), (NEXT_WEEK, None)]), ..empty_edit() }).expect("it sells");
    machine.settle(2);
    assert_eq!([1, 2].map(|order| machine.order(order).slot()), [Some(THIRD); 2]);
}

#[test]
fn offer_gets_a_full_slot_only_if_all_are_full() {
    let items = vec![NewItem { sku: "default".into(), stock: 4 }];
    let mut machine = shop(Schedule { items, options: limited(&[(SECOND, Some(1)), (THIRD, Some(1))]), ..menu() });
    sell(&mut machine, 1, SECOND);
    for order in 2..=4 {
        machine.place(order, order, 1).expect("there are four");
    }
    machine.join(105, 5, 1).expect("it is sold out");
    machine.cancel(4, 4).expect("it is reserved");
    assert_eq!(choose_as_its_buyer(&mut machine, 105, SECOND), Err(Rejection::SlotFull.into()));
    choose(&mut machine, 2, THIRD).expect("it has room");
    assert_eq!(choose(&mut machine, 3, SECOND), Err(Rejection::SlotFull.into()), "it is no offer");

    machine.run(drops::Command::End(change_status())).expect("it is live");
    machine.settle(2);
    choose_as_its_buyer(&mut machine, 105, SECOND).expect("all are full");
    assert_eq!(orders::testing::charge(&mut machine, 105, 5).status, Status::Confirmed);
}

#[test]
fn capacity_below_the_bookings_keeps_them() {
    let mut machine = shop(menu());
    sell(&mut machine, 1, SECOND);
    sell(&mut machine, 2, SECOND);
    sell(&mut machine, 3, FIRST);
    machine.run(Edit { options: limited(&[(FIRST, None), (SECOND, Some(1))]), ..empty_edit() }).expect("it sells");
    machine.settle(2);
    assert_eq!([1, 2].map(|order| machine.order(order).slot()), [Some(SECOND); 2]);
    assert_eq!(told(&machine, 1), []);
    assert_eq!(move_as_seller(&mut machine, 3, SECOND), Err(Rejection::SlotFull.into()));
}

#[test]
fn orders_follow_their_slot_or_get_the_nearest_with_room() {
    let longer = slot(SECOND.starts_at.0, SECOND.ends_at.0 + 1);
    let earlier = slot(3_000_000, 4_000_000);
    for (slots, expected) in [
        (vec![(longer, None), (THIRD, None)], [longer, longer]),
        (vec![(THIRD, None), (NEXT_WEEK, Some(1))], [NEXT_WEEK, NEXT_WEEK]),
        (vec![(THIRD, Some(1))], [THIRD, THIRD]),
        (vec![(earlier, None), (THIRD, Some(1)), (NEXT_WEEK, None)], [NEXT_WEEK, THIRD]),
    ] {
        let mut machine = shop(Schedule { options: at("Market", &[SECOND, THIRD]), ..menu() });
        for order in 1..=3 {
            sell(&mut machine, order, SECOND);
        }
        collect(&mut machine, 3, true).expect("it is confirmed");
        machine.run(Edit { options: limited(&slots), ..empty_edit() }).expect("slots can change");
        machine.settle(2);
        assert_eq!([1, 2].map(|order| machine.order(order).slot()), expected.map(Some));
        assert_eq!(told(&machine, 1), [Reason::PickupMoved]);
        assert_eq!(told(&machine, 3), []);
        collect(&mut machine, 3, false).expect("it can be undone");
        assert_eq!(told(&machine, 3), [Reason::PickupMoved]);
    }
}

/// The hours of `to` for the slot `from`.
fn moved(from: Slot, to: Slot) -> Slot {
    Slot { id: Some(from.id()), ..to }
}

#[test]
fn orders_follow_the_id_of_their_slot_also_when_another_gets_its_hours() {
    let mut machine = shop(Schedule { options: at("Market", &[SECOND, THIRD]), ..menu() });
    sell(&mut machine, 1, SECOND);
    sell(&mut machine, 2, THIRD);

    // The new slot has the start that the id of another stems from.
    let later = [SECOND, moved(SECOND, THIRD), moved(THIRD, NEXT_WEEK)];
    machine.run(change("Market", &later)).expect("it sells");
    machine.settle(2);
    assert_eq!([1, 2].map(|order| machine.order(order).slot()), [Some(later[1]), Some(later[2])]);

    machine.run(change("Market", &[SECOND, THIRD, NEXT_WEEK])).expect("a client may know no ids");
    machine.settle(2);
    assert_eq!([1, 2].map(|order| told(&machine, order)), [[Reason::PickupMoved]; 2]);

    machine.run(change("Market", &[moved(SECOND, SECOND), moved(THIRD, THIRD)])).expect("it can be undone");
    machine.settle(2);
    assert_eq!([1, 2].map(|order| machine.order(order).slot()), [Some(SECOND), Some(THIRD)]);
}

#[test]
fn orders_follow_a_slot_that_moves_again_before_all_have_moved() {
    let mut machine = shop(Schedule { options: at("Market", &[SECOND]), ..menu() });
    for order in 1..=4 {
        sell(&mut machine, order, SECOND);
    }

    machine.run(change("Market", &[moved(SECOND, THIRD)])).expect("it sells");
    machine.tick_with(1);
    machine.run(change("Market", &[THIRD, moved(SECOND, NEXT_WEEK)])).expect("it sells");
    machine.settle(2);
    assert_eq!([1, 2, 3, 4].map(|order| machine.order(order).slot()), [Some(moved(SECOND, NEXT_WEEK)); 4]);
}

#[test]
fn copy_of_a_slot_takes_none_of_its_orders() {
    let mut machine = shop(Schedule { options: at("Market", &[THIRD]), ..menu() });
    sell(&mut machine, 1, THIRD);
    machine.run(change("Market", &[moved(THIRD, SECOND), moved(THIRD, THIRD)])).expect("it sells");
    machine.settle(2);
    assert_eq!(stored(&machine, 1).options, at("Market", &[SECOND, THIRD]));
    assert_eq!(told(&machine, 1), []);
}

#[test]
fn drop_is_fully_booked_while_it_has_slots_and_none_has_room() {
    let mut machine = shop(Schedule { options: limited(&[(SECOND, Some(1)), (THIRD, Some(1))]), ..menu() });
    sell(&mut machine, 1, THIRD);
    let is_booked = |now| drops::is_fully_booked(&machine.view, &stored(&machine, 1), now).expect("reads succeed");
    assert_eq!([machine.now, SECOND.ends_at, THIRD.ends_at].map(is_booked), [false, true, false]);
}

#[test]
fn late_seller_replaces_a_time_after_the_drop_has_ended() {
    let mut machine = shop(menu());
    sell(&mut machine, 1, SECOND);
    machine.run(drops::Command::End(change_status())).expect("it is live");
    machine.now = FIRST.ends_at;
    assert_eq!(machine.run(change("Market", &[FIRST])), Err(drops::Rejection::NoSlotLeft.into()));
    assert_eq!(machine.run(change("Harbour", &[THIRD])), Err(drops::Rejection::PickupFixed.into()));
    machine.now = SECOND.ends_at;
    machine.run(change("Market", &[FIRST, THIRD])).expect("times change after the end");
    machine.settle(2);
    assert_eq!(machine.order(1).slot(), Some(THIRD));
    assert_eq!(told(&machine, 1), [Reason::PickupMoved]);
    assert_eq!(stored(&machine, 1).phase, drops::Phase::Ended);
}

#[test]
fn buyer_is_reminded_once_of_the_time_that_the_order_has() {
    let mut machine = shop(Schedule { options: at("Market", &[NEXT_WEEK, DAY_AFTER]), ..menu() });
    for order in 1..=3 {
        sell(&mut machine, order, NEXT_WEEK);
    }
    choose(&mut machine, 2, DAY_AFTER).expect("the drop sells");
    refund_all(&mut machine, 3);
    for (day, expected) in [(5, [0, 0, 0]), (6, [1, 0, 0]), (7, [1, 1, 0]), (8, [1, 1, 0])] {
        machine.now = Timestamp(day * DAY_MS);
        machine.settle(50);
        assert_eq!([1, 2, 3].map(|order| told(&machine, order).len()), expected, "day {day}");
    }
}

#[test]
fn no_show_keeps_its_units_and_can_be_undone() {
    let mut machine = shop(Schedule { options: at("Market", &[SECOND, THIRD]), ..menu() });
    sell(&mut machine, 1, SECOND);
    assert_eq!(no_show(&mut machine, 1, true), Err(Rejection::SlotNotBegun.into()));
    machine.now = SECOND.starts_at;
    assert_eq!(no_show(&mut machine, 1, true), Ok(true));
    assert_eq!(sales::pickup_units(&machine.order(1), None), []);
    assert_eq!(drops::stock(&machine.view, drop(1).drop_id).expect("it exists").0[0].sold, 1);
    assert_eq!(choose(&mut machine, 1, THIRD), Err(Rejection::SellerMoves.into()));
    assert_eq!(no_show(&mut machine, 1, false), Ok(false));
    assert_eq!(no_show(&mut machine, 1, true), Ok(true));
    collect(&mut machine, 1, true).expect("the buyer has come after all");
    assert_eq!(machine.order(1).no_show_at(), None);
}

#[test]
fn holds_and_offers_end_with_the_last_slot() {
    let items = vec![NewItem { sku: "default".into(), stock: 1 }];
    let mut machine = shop(Schedule { items, options: at("Market", &[FIRST]), ..menu() });
    assert_eq!(machine.place(1, 1, 1).map(|order| order.held_until()), Ok(FIRST.ends_at));
    machine.join(102, 2, 1).expect("it is sold out");
    machine.cancel(1, 1).expect("it is reserved");
    assert_eq!(machine.order(102).held_until(), FIRST.ends_at);
}
