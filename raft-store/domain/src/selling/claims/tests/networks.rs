//! What honest buyers keep of the rules against one client. `checking::one_client` searches for ways around them.

use crate::books::payments::{Cancel, Outcome, Report};
use crate::checking::invariants;
use crate::checking::one_client::shop::{Buyer, Demand, HOLD_MS, Payment, Proof, Shop};
use crate::people::accounts::VerifyEmail;
use crate::selling::drops::{self, Restock};
use crate::selling::orders::{Order, Rejection, Status};
use crate::storage::state_version::LATEST;
use crate::{DAY_MS, HOUR_MS, MINUTE_MS};

fn guest(shop: &mut Shop, name: &str, network: u8) -> Buyer {
    shop.new_buyer(Proof::Guest, &format!("{name}@example.org"), network).unwrap()
}

fn buy(shop: &mut Shop, buyer: Buyer, quantity: u32, payment: Payment) {
    let order = shop.hold(buyer, 0, quantity).unwrap();
    assert_eq!(shop.pay(&order, payment), Ok(true));
}

fn duration_ms(offer: &Order) -> u64 {
    offer.held_until().since_ms(offer.created_at)
}

#[test]
fn paid_units_count_for_one_hold_time_and_then_go_to_the_waiters_of_their_network() {
    let mut shop = Shop::new(LATEST, Demand::Steady, &[30]);
    let first = guest(&mut shop, "first", 1);
    buy(&mut shop, first, 7, Payment::PayPal);

    let second = guest(&mut shop, "second", 1);
    assert_eq!(shop.hold(second, 0, 2), Err(Rejection::ShareReached.into()));
    let third = guest(&mut shop, "third", 1);
    buy(&mut shop, third, 1, Payment::PayPal);
    shop.join(second, 0, 2).unwrap();
    invariants::check(&shop.machine.view).unwrap();

    shop.pass(HOLD_MS - 1);
    assert_eq!(shop.order_of(second), None);
    shop.pass(1);
    assert_eq!(shop.order_of(second).map(|offer| offer.units()), Some(2));
    invariants::check(&shop.machine.view).unwrap();
}

/// Returns what 60 of 300 buyers get of 100 units, who share a network. One of ten buyers lets the hold lapse.
fn bought_on_campus(version: u32, demand: Demand) -> usize {
    let mut shop = Shop::new(version, demand, &[100]);
    let mut buyers = Vec::new();
    for number in 0..300_u32 {
        let network = if number % 5 == 0 { 0 } else { (number - number / 5) as u8 };
        let buyer = shop.new_buyer(Proof::Confirmed, &format!("{number}@example.org"), network).unwrap();
        if shop.hold(buyer, 0, 1).is_err() {
            shop.join(buyer, 0, 1).unwrap();
        }
        buyers.push(buyer);
    }

    let mut bought = 0;
    for _ in 0..60 {
        shop.pass(MINUTE_MS);
        for order in shop.open_orders() {
            let number = buyers.iter().position(|buyer| buyer.id == order.buyer_id).unwrap();
            if number % 11 != 0 && shop.pay(&order, Payment::Card(number as u32)) == Ok(true) {
                bought += usize::from(buyers[number].network == 0);
            }
        }
    }
    assert_eq!(shop.item(0).sold, 100);
    bought
}

#[test]
fn a_campus_that_pays_with_its_own_cards_gets_no_fewer_units_than_in_state_version_8() {
    for demand in [Demand::Steady, Demand::ProtectedRoom] {
        let before = bought_on_campus(8, demand);
        let now = bought_on_campus(LATEST, demand);
        assert!(now >= before && before > 10, "{demand:?}: {now} units, and {before} before");
    }
}

#[test]
fn a_network_that_has_paid_keeps_its_places_and_its_time_at_the_bank() {
    for has_paid in [false, true] {
        let mut shop = Shop::new(LATEST, Demand::Steady, &[1, 5]);
        let [holder, neighbour, payer] = ["holder", "neighbour", "payer"].map(|name| guest(&mut shop, name, 1));
        let stranger = guest(&mut shop, "stranger", 2);
        if has_paid {
            let order = shop.hold(payer, 1, 1).unwrap();
            shop.pay(&order, Payment::Card(1)).unwrap();
        }
        let order = shop.hold(holder, 0, 1).unwrap();
        shop.join(neighbour, 0, 1).unwrap();
        shop.join(stranger, 0, 1).unwrap();

        shop.pass(5 * MINUTE_MS);
        shop.pay(&order, Payment::Unapproved).unwrap();
        let minutes = if has_paid { 20 } else { 14 };
        assert_eq!(duration_ms(&shop.order(order.id)), minutes * MINUTE_MS);

        shop.pass((minutes - 5) * MINUTE_MS);
        assert!(shop.order_of(if has_paid { neighbour } else { stranger }).is_some(), "has paid: {has_paid}");
    }
}

#[test]
fn a_payment_at_the_last_moment_gets_only_what_is_left_of_the_allowance() {
    for (version, minutes) in [(9, 16), (LATEST, 14)] {
        let mut shop = Shop::new(version, Demand::Steady, &[1]);
        let [first, second] = ["first", "second"].map(|name| guest(&mut shop, name, 1));
        let stranger = guest(&mut shop, "stranger", 2);
        let order = shop.hold(first, 0, 1).unwrap();
        shop.join(second, 0, 1).unwrap();
        shop.join(stranger, 0, 1).unwrap();

        shop.pass(2 * MINUTE_MS);
        shop.run(Cancel { order_id: order.id, buyer_id: first.id }).unwrap();
        shop.pass(9 * MINUTE_MS);
        let offer = shop.order_of(second).unwrap();
        shop.pay(&offer, Payment::UnconfirmedCard(1)).unwrap();

        assert_eq!(shop.order(offer.id).held_until(), order.created_at.after_ms(minutes * MINUTE_MS));
    }
}

#[test]
fn a_payment_that_began_before_anybody_waited_keeps_to_the_allowance_too() {
    for payment in [Payment::Unapproved, Payment::UnconfirmedCard(1)] {
        let mut shop = Shop::new(LATEST, Demand::Steady, &[1]);
        shop.payment_hold_ms = HOUR_MS;
        let holder = guest(&mut shop, "holder", 1);
        let stranger = guest(&mut shop, "stranger", 2);
        let order = shop.hold(holder, 0, 1).unwrap();
        shop.pass(9 * MINUTE_MS);
        shop.pay(&order, payment).unwrap();

        shop.join(stranger, 0, 1).unwrap();
        shop.pass(14 * MINUTE_MS - 1);
        assert_eq!(shop.order_of(stranger), None);
        shop.pass(1);
        assert!(shop.order_of(stranger).is_some(), "{payment:?}");
    }
}

#[test]
fn a_charge_that_comes_after_the_allowance_buys_the_piece_or_is_refunded() {
    for (late_ms, status) in [(4_999, Status::Confirmed), (5_000, Status::Refunding)] {
        let mut shop = Shop::new(LATEST, Demand::Steady, &[1]);
        shop.does_gateway_cancel = false;
        let holder = guest(&mut shop, "holder", 1);
        let stranger = guest(&mut shop, "stranger", 2);
        let order = shop.hold(holder, 0, 1).unwrap();
        shop.join(stranger, 0, 1).unwrap();
        shop.pass(HOLD_MS - 1);
        shop.pay(&order, Payment::UnconfirmedCard(1)).unwrap();

        shop.pass(4 * MINUTE_MS + 1);
        shop.pass(late_ms);
        let stored = |shop: &Shop| crate::books::payments::get(&shop.machine.view, order.id).unwrap().unwrap();
        let attempt = stored(&shop).attempt;
        shop.run(Report { order_id: order.id, attempt, result: Outcome::Succeeded }).unwrap();

        let is_late = status == Status::Refunding;
        assert_eq!(shop.order(order.id).status, status);
        assert_eq!(shop.order_of(stranger).is_some(), is_late);
        assert_eq!(stored(&shop).refund_requested(), if is_late { order.amount().amount } else { 0 });
        invariants::check(&shop.machine.view).unwrap();
    }
}

#[test]
fn long_offers_are_for_those_who_have_waited_an_hour_and_a_mailbox_lets_only_one_go() {
    let mut shop = Shop::new(LATEST, Demand::Steady, &[1]);
    let owner = guest(&mut shop, "owner", 1);
    buy(&mut shop, owner, 1, Payment::Card(1));
    let restock = |shop: &mut Shop, quantity| {
        let creator_id = drops::get(&shop.machine.view, Shop::DROP).unwrap().unwrap().creator_id;
        shop.run(Restock { drop_id: Shop::DROP, creator_id, sku: shop.skus[0].clone(), quantity }).unwrap();
    };

    let patient = shop.new_buyer(Proof::Confirmed, "pat@example.org", 2).unwrap();
    shop.join(patient, 0, 1).unwrap();
    let tagged = shop.new_buyer(Proof::Password, "pat+2@example.org", 3).unwrap();
    shop.join(tagged, 0, 1).unwrap();
    shop.run(VerifyEmail { account_id: tagged.id }).unwrap();
    shop.pass(HOUR_MS);
    let newcomer = shop.new_buyer(Proof::Confirmed, "new@example.org", 4).unwrap();
    shop.join(newcomer, 0, 1).unwrap();

    restock(&mut shop, 3);
    let durations = [patient, tagged, newcomer].map(|buyer| duration_ms(&shop.order_of(buyer).unwrap()));
    assert_eq!(durations, [DAY_MS, HOLD_MS, HOLD_MS]);
}

#[test]
fn what_a_stranger_pays_under_an_address_counts_only_until_its_owner_proves_it() {
    let mut shop = Shop::new(LATEST, Demand::Steady, &[30]);
    let stranger = guest(&mut shop, "kim+1", 1);
    buy(&mut shop, stranger, 7, Payment::PayPal);

    let kim = guest(&mut shop, "kim", 2);
    let order = shop.hold(kim, 0, 7).unwrap();
    assert_eq!(shop.pay(&order, Payment::Card(2)), Err(Rejection::MailboxLimitReached { limit: 7 }.into()));
    shop.run(VerifyEmail { account_id: kim.id }).unwrap();
    assert_eq!(shop.pay(&order, Payment::Card(2)), Ok(true));
    invariants::check(&shop.machine.view).unwrap();
}
