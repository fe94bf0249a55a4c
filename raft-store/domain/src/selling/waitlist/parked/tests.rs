//! Shares per source, and the other limits on unpaid holds.

use crate::books::payments::Outcome;
use crate::machine::state_machine::testing::{Machine, change_status, drop, empty_edit};
use crate::people::sellers::{Ground, Subject, TakeDown};
use crate::selling::claims::{self, Digest, Sources};
use crate::selling::draws::testing::network;
use crate::selling::drops::{self, DropOptions, Edit, NewItem, Schedule, Shares};
use crate::selling::orders::{PlaceOrder, Rejection, SetLine, Status, testing};
use crate::selling::waitlist::{self, Join, OFFER_MIN_MS, WaitlistStatus};
use crate::{DAY_MS, OrderId, ProductId};

fn shop(stock: u64) -> Machine {
    let mut machine = Machine::with_product();
    let options = DropOptions::default().shares(Some(Shares::Everybody)).cart(Some(true)).offer_ms(Some(DAY_MS));
    let items = vec![NewItem { sku: "default".into(), stock }];
    machine.run(Schedule { items, options, ..drop(1) }).expect("the creator is allowed");
    machine
}

fn place_in(machine: &Machine, number: u128, buyer: u128) -> PlaceOrder {
    let (order_id, buyer_id) = (OrderId::from_u128(100 + buyer), machine.buyer(buyer));
    PlaceOrder {
        order_id,
        buyer_id,
        drop_id: drop(number).drop_id,
        sku: None,
        quantity: 1,
        sources: None,
        metadata: None,
    }
}

fn buy(machine: &mut Machine, buyer: u128, sources: Sources) -> Result<(), crate::Rejection> {
    machine.run(PlaceOrder { sources: Some(Box::new(sources)), ..place_in(machine, 1, buyer) }).map(|_| ())
}

fn join(machine: &Machine, buyer: u128, sources: Sources) -> Join {
    let PlaceOrder { order_id, buyer_id: account_id, drop_id, .. } = place_in(machine, 1, buyer);
    Join {
        drop_id,
        account_id,
        sku: None,
        quantity: 1,
        order_id,
        sources: Some(Box::new(sources)),
        is_unconfirmed: None,
        picks: None,
    }
}

fn pay(machine: &mut Machine, buyer: u128) {
    machine.pay(100 + buyer, buyer).expect("it is reserved");
    machine.report(100 + buyer, Outcome::Created { intent_id: format!("pi_{buyer}") }).expect("it is current");
    machine.report(100 + buyer, Outcome::Succeeded).expect("it is current");
}

fn is_passed_over(machine: &Machine, buyer: u128) -> bool {
    let status = waitlist::status(&machine.view, drop(1).drop_id, machine.buyer(buyer)).expect("it is read");
    matches!(status, Some(WaitlistStatus::Waiting { is_passed_over: true, .. }))
}

fn holders(machine: &Machine, buyers: &[u128]) -> Vec<u128> {
    let holds = |buyer: &u128| machine.won(*buyer).is_some() && machine.order(100 + buyer).status == Status::Reserved;
    buyers.iter().copied().filter(holds).collect()
}

/// A room of 30 units. The first `resellers` by rank share a network, and 30 others follow.
fn opened(resellers: usize) -> (Machine, Vec<u128>, Vec<u128>) {
    let mut machine = Machine::with_room(&[("default", 30)]);
    // Without a cart the entrants have no head start, so that latecomers are served at once.
    machine.run(Edit { options: DropOptions::default().cart(Some(false)), ..empty_edit() }).expect("it is scheduled");
    let mut first = machine.by_rank(resellers as u128 + 30);
    let others = first.split_off(resellers);
    let entrants = first.iter().map(|buyer| (*buyer, Some(network(1)))).chain(others.iter().map(|it| (*it, None)));
    for (buyer, sources) in entrants {
        machine.run_unchecked(machine.choice_command(buyer, &["default"], sources)).expect("the room is open");
    }
    machine.open_room(1_000);
    (machine, first, others)
}

#[test]
fn source_holds_a_tenth_but_always_two_orders() {
    for (stock, share) in [(40, 4), (5, 2)] {
        let mut machine = shop(stock);
        for buyer in 1..=share {
            buy(&mut machine, buyer, network(1)).expect("the share has room");
        }
        assert_eq!(buy(&mut machine, 10, network(1)), Err(Rejection::ShareReached.into()));
        buy(&mut machine, 11, network(2)).expect("it is another source");
        pay(&mut machine, 1);
        buy(&mut machine, 10, network(1)).expect("paid units do not count");
    }
}

#[test]
fn domain_counts_across_networks() {
    let mut machine = shop(10);
    let at_domain = |n| Sources { domain: Some(Digest([99; 16])), ..network(n) };
    for buyer in 1..=2 {
        buy(&mut machine, buyer.into(), at_domain(buyer)).expect("two orders are always allowed");
    }
    assert_eq!(buy(&mut machine, 3, at_domain(3)), Err(Rejection::ShareReached.into()));
}

#[test]
fn lines_of_a_cart_count() {
    let mut machine = shop(40);
    for buyer in 1..=3 {
        buy(&mut machine, buyer, network(1)).expect("the share has room");
    }
    let (order_id, buyer_id) = (OrderId::from_u128(101), machine.buyer(1));
    let set = |quantity| SetLine { order_id, buyer_id, sku: "default".into(), quantity };
    machine.run(set(2)).expect("it is the fourth unit");
    assert_eq!(machine.run(set(3)), Err(Rejection::ShareReached.into()));
    machine.run(join(&machine, 4, network(1))).expect("the share is full");
    machine.run(set(1)).expect("it is reserved");
    assert!(machine.won(4).is_some());
}

#[test]
fn buyer_over_the_share_waits_without_blocking_the_sale() {
    let mut machine = shop(10);
    let too_early = machine.run(join(&machine, 3, network(1)));
    assert_eq!(too_early, Err(waitlist::Rejection::UnitsAvailable.into()));
    for buyer in 1..=2 {
        buy(&mut machine, buyer, network(1)).expect("the share has room");
    }
    for buyer in 3..=5 {
        machine.run(join(&machine, buyer, network(1))).expect("the share is full");
    }
    assert!(is_passed_over(&machine, 3));
    assert_eq!(machine.position(5), Some(3), "those who are parked ahead may return");
    buy(&mut machine, 9, network(2)).expect("the units are for sale");
    machine.leave(3);
    pay(&mut machine, 1);
    assert_eq!(holders(&machine, &[2, 3, 4, 5]), [2, 4]);
    assert_eq!(machine.event_count("Restocked"), 0);
}

#[test]
fn passed_over_entrants_keep_their_rank() {
    let (mut machine, campus, others) = opened(8);
    assert_eq!((holders(&machine, &campus), holders(&machine, &others)), (campus[..3].to_vec(), others[..27].to_vec()));
    let was_passed_over = |buyer| waitlist::was_passed_over(&machine.view, drop(1).drop_id, machine.buyer(buyer)).ok();
    assert_eq!([campus[3], others[29]].map(was_passed_over), [Some(true), Some(false)]);
    machine.cancel(100 + others[0], others[0]).expect("it is reserved");
    assert!(machine.won(others[27]).is_some(), "the campus still holds its share");
    for buyer in &campus[..2] {
        pay(&mut machine, *buyer);
    }
    // The first who is brought back leaves, and the next takes the place.
    machine.leave(campus[3]);
    machine.restock(3);
    assert_eq!(holders(&machine, &campus), [campus[2], campus[4], campus[5]]);
    assert_eq!((machine.won(others[28]).is_some(), machine.won(others[29])), (true, None));
}

#[test]
fn source_that_lets_holds_lapse_goes_behind_even_latecomers() {
    let (mut machine, reseller, others) = opened(10);
    machine.run(join(&machine, 500, network(2))).expect("it is sold out");
    for _ in 0..5 {
        let buyer = holders(&machine, &reseller)[0];
        machine.now = machine.order(100 + buyer).created_at.after_ms(drop(1).hold_ms / 2);
        machine.cancel(100 + buyer, buyer).expect("it is reserved");
    }
    assert_eq!((holders(&machine, &reseller).len(), holders(&machine, &others).len()), (0, 30));
    machine.run(join(&machine, 501, network(3))).expect("it is sold out");
    assert_eq!(machine.waiting(), [&[500, 501], &reseller[5..]].concat());
    assert_eq!(machine.position(reseller[5]), Some(3));
    machine.restock(3);
    assert_eq!(holders(&machine, &reseller), [reseller[5]], "units that nobody else wants are still offered");
}

#[test]
fn entrants_are_passed_over_once_and_not_for_each_offer() {
    let scanned = |resellers| {
        let (machine, reseller, others) = opened(resellers);
        machine.rows_scanned([others[0], reseller[0]].map(|buyer| machine.cancel_command(100 + buyer, buyer)).into())
    };
    assert_eq!(scanned(20), scanned(600));
}

#[test]
fn creator_switches_shares_off() {
    let mut machine = shop(10);
    let options = DropOptions::default().shares(Some(Shares::Nobody));
    machine.run(Edit { options, ..empty_edit() }).expect("it can change while selling");
    for buyer in 1..=10 {
        buy(&mut machine, buyer, network(1)).expect("sources are not counted");
    }
}

#[test]
fn parked_waiters_are_served_when_the_share_grows() {
    let (drop_id, creator_id) = (change_status().drop_id, change_status().creator_id);
    let restock = drops::Restock { drop_id, creator_id, sku: "default".into(), quantity: 30 };
    let switch_off = Edit { options: DropOptions::default().shares(Some(Shares::Nobody)), ..empty_edit() };
    for (change, served) in [(crate::Command::from(restock), vec![3, 4]), (switch_off.into(), vec![3, 4, 5])] {
        let mut machine = shop(10);
        for buyer in 1..=2 {
            buy(&mut machine, buyer, network(1)).expect("two orders are always allowed");
        }
        for buyer in 3..=5 {
            machine.run(join(&machine, buyer, network(1))).expect("the source holds its share");
        }
        machine.run(change).expect("it is live");
        assert_eq!(holders(&machine, &[3, 4, 5]), served);
    }
}

#[test]
fn sources_and_parked_waiters_are_deleted_when_the_drop_is_over() {
    let (mut machine, reseller, _) = opened(8);
    machine.run(drops::Command::End(change_status())).expect("it is live");
    machine.settle(2);
    assert_eq!(claims::all_sources(&machine.view).ok(), Some(Vec::new()));
    assert_eq!(waitlist::all_parked(&machine.view).ok(), Some(Vec::new()));
    pay(&mut machine, reseller[0]);
    assert_eq!(machine.order(100 + reseller[0]).unpaid, None);
}

#[test]
fn unconfirmed_waiter_gets_a_short_offer() {
    let mut machine = shop(1);
    buy(&mut machine, 1, network(1)).expect("there is one");
    machine.run(Join { is_unconfirmed: Some(true), ..join(&machine, 2, network(2)) }).expect("it is sold out");
    machine.cancel(101, 1).expect("it is reserved");
    assert_eq!(machine.order(102).hold_expires_at, machine.now.after_ms(drop(1).hold_ms.max(OFFER_MIN_MS)));
}

#[test]
fn buyer_holds_in_five_drops_of_a_creator_since_version_5() {
    for version in [4, 5] {
        let mut machine = Machine::at_version(version).and_product();
        for number in 1..=6 {
            machine.run(Schedule { per_customer_limit: 2, ..drop(number) }).expect("the creator is allowed");
        }
        let place = |machine: &mut Machine, order, number| {
            let order_id = OrderId::from_u128(order);
            machine.run(PlaceOrder { order_id, ..place_in(machine, number, 1) }).map(|_| ())
        };
        for number in 1..=5 {
            place(&mut machine, number, number).expect("it is one of five");
        }
        place(&mut machine, 6, 1).expect("the drop's own limit applies");
        machine.cancel(1, 1).expect("it is reserved");
        let expected = if version == 4 { Ok(()) } else { Err(Rejection::TooManyUnpaid { limit: 5 }.into()) };
        assert_eq!(place(&mut machine, 7, 6), expected);
        machine.cancel(6, 1).expect("it is reserved");
        place(&mut machine, 8, 6).expect("a drop has no unpaid order any more");
    }
}

#[test]
fn waiter_with_unpaid_orders_in_five_drops_still_gets_an_offer() {
    let mut machine = Machine::with_product();
    for number in 1..=6 {
        let items = vec![NewItem { sku: "default".into(), stock: 1 }];
        machine.run(Schedule { per_customer_limit: 1, items, ..drop(number) }).expect("the creator is allowed");
        let place = place_in(&machine, number, if number == 1 { 2 } else { 1 });
        machine.run(PlaceOrder { order_id: OrderId::from_u128(number), ..place }).expect("there is one");
    }
    machine.run(join(&machine, 1, network(1))).expect("it is sold out");
    machine.cancel(1, 2).expect("it is reserved");
    assert_eq!(holders(&machine, &[1]), [1]);
    machine.cancel(101, 1).expect("it is reserved");
}

#[test]
fn changing_picks_brings_no_offer_of_an_item_that_is_being_taken_down() {
    let mut room = Schedule { starts_at: Some(Machine::with_product().now.after_ms(1_000)), ..testing::cart(5) };
    room.options.waiting_room = Some(true);
    let mut machine = testing::shop(room);
    // A takedown marks the newest drops at once, and leaves the oldest to ticks.
    for n in 2..40 {
        machine.run_unchecked(Schedule { drop_id: drop(n).drop_id, ..testing::cart(5) }).expect("the products exist");
    }
    let entrants = machine.by_rank(3);
    for buyer in &entrants {
        machine.choose(*buyer, &["b", "a"], None).expect("the room is open");
    }
    machine.now = machine.stored_drop().starts_at;
    machine.tick_with(1);
    let subject = Subject::Product(ProductId::from_u128(2));
    machine.run(TakeDown { subject, ground: Ground::Terms, reason: "A copy".into() }).expect("operators can");
    let picks = vec![waitlist::RequestedPick { sku: Some("b".into()), quantity: 1 }];
    let picks = Some(Box::new(waitlist::PickRequest { picks, up_to: None, version: None }));
    machine.run(Join { picks, ..join(&machine, entrants[2], network(1)) }).expect("the list has that item");
    assert_eq!(machine.won(entrants[2]), None);
}

#[test]
fn further_item_is_refused_while_picks_that_wait_for_their_rest_fill_the_limit() {
    let mut machine = Machine::with_product();
    let items = [("a", 1), ("b", 1), ("c", 1)].map(|(sku, stock)| NewItem { sku: sku.into(), stock }).into();
    let options = DropOptions::default().cart(Some(true));
    machine.run(Schedule { items, options, per_customer_limit: 2, ..drop(1) }).expect("the creator is allowed");
    for (holder, sku) in [(7, "a"), (8, "b"), (9, "c")] {
        machine.place_sku(holder, holder, Some(sku), 1).expect("there is one");
    }
    for sku in ["a", "b"] {
        machine.join_sku(101, 1, Some(sku), 2).expect("it is sold out");
    }
    for holder in [7, 8] {
        machine.cancel(holder, holder).expect("it is reserved");
    }
    assert_eq!(machine.join_sku(102, 1, Some("c"), 1), Err(waitlist::Rejection::LimitReached { limit: 2 }.into()));
}
