//! Who goes behind the others, and what a seller can do about offers that nobody pays.

use crate::machine::state_machine::testing::{Machine, drop, empty_edit};
use crate::notifying::updates::Reason;
use crate::selling::draws::testing::network;
use crate::selling::drops::{AddItems, Edit, ItemChange};
use crate::selling::orders::{self, PlaceOrder, SetLine, Status};
use crate::selling::waitlist::{Join, OFFER_MIN_MS, Rejection};
use crate::{MINUTE_MS, OrderId};

const HOLD_MS: u64 = 10 * MINUTE_MS;

fn pass(machine: &mut Machine, ms: u64) {
    machine.now = machine.now.after_ms(ms);
    machine.settle(1_000);
}

fn room(items: &[(&str, u64)]) -> Machine {
    let mut machine = Machine::with_room(items);
    machine.run(Edit { hold_ms: Some(HOLD_MS), ..empty_edit() }).expect("it has not opened");
    machine
}

/// The jug is sold. Returns the two entrants who wait for it, of whom the first is on network 1.
fn with_sold_jug() -> (Machine, [u128; 2]) {
    let mut machine = room(&[("jug", 1), ("mug", 1), ("card", 100)]);
    let ranked = machine.by_rank(3);
    for (buyer, number) in ranked.iter().zip(0..) {
        machine.choose(*buyer, &["jug"], Some(network(number))).expect("the room is open");
    }
    machine.open_room(1_000);
    machine.pay_in_full(100 + ranked[0], ranked[0]);
    pass(&mut machine, HOLD_MS);
    (machine, [ranked[1], ranked[2]])
}

/// Places an order on network 1, with the buyer's number.
fn order(machine: &mut Machine, buyer: u128, sku: &str) {
    let order = PlaceOrder {
        order_id: OrderId::from_u128(buyer),
        buyer_id: machine.buyer(buyer),
        drop_id: drop(1).drop_id,
        sku: Some(sku.into()),
        quantity: 1,
        sources: Some(Box::new(network(1))),
        metadata: None,
    };
    machine.run(order).expect("it is for sale");
}

fn set_line(machine: &mut Machine, buyer: u128, sku: &str, quantity: u32) {
    let line =
        SetLine { order_id: OrderId::from_u128(buyer), buyer_id: machine.buyer(buyer), sku: sku.into(), quantity };
    machine.run(line).expect("the order is reserved");
}

#[test]
fn putting_back_costs_a_network_no_place() {
    for (sku, held_ms) in [("mug", 0), ("mug", HOLD_MS / 2 - 1), ("card", HOLD_MS - 1)] {
        let (mut machine, [next, _]) = with_sold_jug();
        for stranger in 10..20 {
            order(&mut machine, stranger, sku);
            pass(&mut machine, held_ms);
            set_line(&mut machine, stranger, sku, 0);
        }
        machine.restock_item("jug", 1);
        assert_eq!(machine.held_by(next), "1 jug", "{sku} for {held_ms} ms");
    }
}

#[test]
fn whoever_goes_behind_is_told_once_and_sees_it_before_their_turn() {
    let (mut machine, [next, other]) = with_sold_jug();
    for stranger in 10..13 {
        assert_eq!(machine.position(next), Some(1));
        order(&mut machine, stranger, "mug");
        pass(&mut machine, HOLD_MS);
    }
    assert_eq!([next, other].map(|buyer| machine.position(buyer)), [Some(2), Some(1)]);

    let neighbour = Join {
        drop_id: drop(1).drop_id,
        account_id: machine.buyer(20),
        sku: Some("jug".into()),
        quantity: 1,
        order_id: OrderId::from_u128(120),
        sources: Some(Box::new(network(1))),
        is_unconfirmed: None,
        picks: None,
    };
    machine.run(neighbour).expect("it is sold out");
    machine.wait_for(21, &[("jug", 1)]);

    for buyer in [other, 21, next, 20] {
        assert_eq!(machine.position(buyer), Some(1));
        machine.restock_item("jug", 1);
        assert_eq!(machine.held_by(buyer), "1 jug");
    }
    assert_eq!(machine.told(next), [Reason::PicksGone, Reason::MovedBack]);
    assert_eq!(machine.told(20), []);
}

#[test]
fn keeping_others_waiting_adds_up_although_the_cart_stays() {
    let (mut machine, [next, _]) = with_sold_jug();
    for stranger in 10..15 {
        assert_eq!(machine.position(next), Some(1));
        order(&mut machine, stranger, "mug");
        set_line(&mut machine, stranger, "card", 1);
        machine.wait_for(stranger + 10, &[("mug", 1)]);
        pass(&mut machine, HOLD_MS / 2 - 1);
        set_line(&mut machine, stranger, "mug", 0);
        machine.cancel(stranger + 110, stranger + 10).expect("it was offered");
    }
    machine.settle(1_000);
    assert_eq!(machine.position(next), Some(2));
}

/// The time until all units are paid for, if the first 1,000 entrants share a network and never pay. They keep their offers
/// for each of `held_ms` in turn.
fn time_to_sell_out(units: u64, held_ms: &[u64]) -> u64 {
    let mut machine = room(&[("default", units)]);
    let mut reseller = machine.by_rank(1_000 + u128::from(units));
    let buyers = reseller.split_off(1_000);
    for (accounts, sources) in [(&reseller, Some(network(1))), (&buyers, None)] {
        for account in accounts {
            machine.run_unchecked(machine.choice_command(*account, &["default"], sources)).expect("the room is open");
        }
    }
    machine.open_room(1_000);
    let opened_at = machine.now;

    for held_ms in held_ms.iter().cycle().take(100) {
        for buyer in holders(&machine, &buyers) {
            machine.pay_in_full(100 + buyer, buyer);
        }
        if machine.counts() == (0, 0, units) {
            return machine.now.since_ms(opened_at);
        }

        let accounts = holders(&machine, &reseller);
        pass(&mut machine, *held_ms);
        for account in holders(&machine, &accounts) {
            machine.cancel(100 + account, account).expect("it is reserved");
        }
        machine.settle(1_000);
    }
    u64::MAX
}

fn holders(machine: &Machine, buyers: &[u128]) -> Vec<u128> {
    let holds = |buyer: &u128| {
        let order = orders::get(&machine.view, OrderId::from_u128(100 + buyer)).expect("in-memory reads do not fail");
        order.is_some_and(|order| order.status == Status::Reserved)
    };
    buyers.iter().copied().filter(holds).collect()
}

#[test]
fn a_reseller_with_1000_accounts_delays_a_sell_out_by_at_most_three_holds() {
    let early = HOLD_MS / 2 - 1;
    for units in [1, 10] {
        for held_ms in [&[HOLD_MS][..], &[early], &[HOLD_MS / 10], &[early, HOLD_MS, HOLD_MS, HOLD_MS]] {
            let delay_ms = time_to_sell_out(units, held_ms);
            assert!(delay_ms <= 3 * HOLD_MS, "{delay_ms} ms for {units} units that are held for {held_ms:?}");
        }
    }
}

/// Buyers 1 to 8 have joined the waitlist of the only unit, which is offered to the first.
fn with_offered_piece() -> Machine {
    let mut machine = Machine::sold_out(1);
    for buyer in 1..=8 {
        machine.join(100 + buyer, buyer, 1).expect("it is sold out");
    }
    machine.cancel(1, 9).expect("it is reserved");
    machine
}

fn change(machine: &mut Machine, change: ItemChange) {
    let command = AddItems {
        drop_id: drop(1).drop_id,
        creator_id: drop(1).creator_id,
        items: Vec::new(),
        terms: Vec::new(),
        seller_terms: None,
        changes: Some(vec![ItemChange { sku: "default".into(), ..change }]),
        shelf: None,
    };
    machine.run(command).expect("it is live");
}

#[test]
fn the_seller_is_told_of_the_third_unpaid_offer_and_at_most_once_a_day() {
    let mut machine = with_offered_piece();
    for alerts in [0, 0, 1, 1, 1, 1, 1] {
        pass(&mut machine, OFFER_MIN_MS);
        assert_eq!(machine.event_count("ForCreator"), alerts);
    }
    pass(&mut machine, crate::DAY_MS);
    assert_eq!(machine.event_count("ForCreator"), 2);
}

#[test]
fn unpaid_offers_between_sales_are_no_news() {
    let mut machine = with_offered_piece();
    for buyer in [3, 6] {
        pass(&mut machine, OFFER_MIN_MS);
        pass(&mut machine, OFFER_MIN_MS);
        machine.pay_in_full(100 + buyer, buyer);
        machine.restock(1);
    }
    assert_eq!(machine.event_count("ForCreator"), 0);
}

#[test]
fn a_piece_that_is_off_sale_is_set_aside_when_its_offer_ends() {
    for by_restock in [true, false] {
        let mut machine = with_offered_piece();
        change(&mut machine, ItemChange { on_sale: Some(false), ..ItemChange::default() });
        assert_eq!(machine.held_by(1), "1 default");
        pass(&mut machine, OFFER_MIN_MS);
        assert_eq!(machine.counts(), (0, 0, 0));
        assert_eq!(machine.told(2), [Reason::PicksGone]);

        if by_restock {
            machine.restock(1);
        } else {
            change(&mut machine, ItemChange { stock: Some(1), ..ItemChange::default() });
        }
        pass(&mut machine, OFFER_MIN_MS);
        assert_eq!(machine.held_by(3), "1 default", "it is back on sale, and all have kept their places");
    }
}

#[test]
fn a_closed_waitlist_tells_its_waiters_and_leaves_the_piece_to_general_sale() {
    for is_reviewed in [true, false] {
        let mut machine = with_offered_piece();
        change(&mut machine, ItemChange { waitlist_open: Some(false), ..ItemChange::default() });
        assert_eq!(machine.join(120, 20, 1), Err(Rejection::Closed.into()));
        if is_reviewed {
            machine.settle(2);
            assert!(machine.waiting().is_empty());
        }

        machine.cancel(101, 1).expect("the offer has stayed");
        machine.place(2, 21, 1).expect("it is for sale");
        assert!((2..=8).all(|buyer| machine.told(buyer) == [Reason::WaitlistClosed]));

        change(&mut machine, ItemChange { waitlist_open: Some(true), ..ItemChange::default() });
        machine.join(120, 20, 1).expect("it is open again");
    }
}
