use super::*;
use crate::books::payments::{self, Outcome, Pay, PayAmount, PaymentTerms, PlaceAndPay, PlaceAndPayAmount};
use crate::machine::state_machine::testing::{Machine, account, change_status, drop, empty_edit, payment_terms};
use crate::people::accounts::{self, Role};
use crate::people::sellers::{Ground, Subject, TakeDown};
use crate::selling::drops::{Edit, NewItem, NewTerms, Schedule};
use crate::selling::orders::testing::{cart, charge, counts, fill, lines, set, shop};
use crate::selling::orders::{MovementKind, PlaceOrder, late_purchase, movements, stats};
use crate::{HOUR_MS, OrderId, ProductId};

fn refused<T>(why: Rejection) -> Result<T, crate::Rejection> {
    Err(why.into())
}

#[test]
fn lines_share_one_hold_and_one_payment() {
    let mut machine = shop(cart(3));
    let placed = fill(&mut machine, 1, 1, &["a"]);
    machine.now.0 += 1_000;
    let order = set(&mut machine, 1, "c", 2).expect("there are three");
    assert_eq!((lines(&order), order.amount().amount), (vec![("a", 1), ("c", 2)], 7_000));
    assert_eq!((order.held_until(), order.version), (placed.held_until(), machine.index));
    assert_eq!(machine.events.last(), Some(&Event::Changed(summary(&order)).into()));
    assert_eq!(summary(&order).quantity, 3);
    charge(&mut machine, 1, 1);
    assert_eq!(counts(&machine), [(2, 0, 1), (3, 0, 0), (1, 0, 2)]);
    let sold = stats(&machine.view, order.drop_id).expect("in-memory reads do not fail");
    assert_eq!((sold.confirmed_orders, sold.confirmed_units, sold.revenue), (1, 3, 7_000));
}

#[test]
fn refusal_leaves_the_other_lines_held() {
    let mut machine = shop(Schedule { per_customer_limit: 3, ..cart(1) });
    fill(&mut machine, 2, 2, &["b"]);
    let before = fill(&mut machine, 1, 1, &["a", "c"]);
    assert_eq!(set(&mut machine, 1, "b", 1), refused(Rejection::SoldOut));
    assert_eq!(set(&mut machine, 1, "a", 3), refused(Rejection::LimitReached { limit: 3 }));
    assert_eq!(set(&mut machine, 1, "x", 1), refused(Rejection::UnknownSku));
    assert_eq!(set(&mut machine, 1, "a", QUANTITY_MAX), refused(Rejection::CartFull));
    assert_eq!(set(&mut machine, 1, "a", QUANTITY_MAX + 1), refused(Rejection::BadQuantity));
    let foreign = SetLine { order_id: before.id, buyer_id: machine.buyer(2), sku: "a".into(), quantity: 0 };
    assert_eq!(machine.run(foreign), refused(Rejection::NotFound));
    assert_eq!((machine.order(1), counts(&machine)), (before, vec![(0, 1, 0); 3]));
}

#[test]
fn order_has_a_limited_number_of_lines() {
    let items = (0..LINES_MAX + 1).map(|n| NewItem { sku: n.to_string(), stock: 2 }).collect();
    let mut schedule = Schedule { items, ..drop(1) };
    schedule.options.cart = Some(true);
    let mut machine = shop(schedule);
    let order = fill(&mut machine, 1, 1, &["0"]);
    for n in 1..LINES_MAX {
        let line = SetLine { order_id: order.id, buyer_id: order.buyer_id, sku: n.to_string(), quantity: 1 };
        machine.run_unchecked(line).expect("there is room");
    }
    assert_eq!(set(&mut machine, 1, &LINES_MAX.to_string(), 1), refused(Rejection::CartFull));
    set(&mut machine, 1, "7", 2).expect("it is no new line");
}

#[test]
fn drop_without_a_cart_keeps_one_line() {
    let mut machine = shop(drop(1));
    machine.place(1, 1, 2).expect("there are five");
    for quantity in 0..4 {
        assert_eq!(set(&mut machine, 1, "default", quantity), refused(Rejection::NoCart));
    }
}

#[test]
fn two_tabs_neither_hold_twice_nor_pay_for_what_they_did_not_show() {
    let mut machine = shop(cart(3));
    let shown = fill(&mut machine, 1, 1, &["a"]);
    let changed = set(&mut machine, 1, "b", 1).expect("there are three");
    assert_eq!(set(&mut machine, 1, "b", 1), Ok(changed.clone()));
    assert_eq!(set(&mut machine, 1, "c", 0), Ok(changed));
    assert_eq!((counts(&machine)[1], machine.event_count("Changed")), ((2, 1, 0), 1));
    let pay = Pay { order_id: shown.id, buyer_id: shown.buyer_id, terms: payment_terms() };
    let stale = PayAmount { pay, amount: shown.amount().amount };
    assert_eq!(machine.run(stale), Err(payments::Rejection::AmountChanged.into()));
}

#[test]
fn lines_are_fixed_while_paying_and_change_again_after_a_decline() {
    let mut machine = shop(cart(3));
    let order = fill(&mut machine, 1, 1, &["a", "b"]);
    let terms = PaymentTerms { hold_on_decline: Some(true), ..payment_terms() };
    machine.run(Pay { order_id: order.id, buyer_id: order.buyer_id, terms }).expect("it is reserved");
    for (sku, quantity) in [("b", 0), ("c", 1)] {
        assert_eq!(set(&mut machine, 1, sku, quantity), refused(Rejection::WrongStatus { status: Status::Paying }));
    }
    machine.report(1, Outcome::Refused { code: "card_declined".into() }).expect("the attempt is current");
    set(&mut machine, 1, "b", 0).expect("it is reserved again");
    set(&mut machine, 1, "c", 1).expect("it is reserved again");
    charge(&mut machine, 1, 1);
    assert_eq!(machine.payment(1).amount.amount, 4_000);
}

#[test]
fn next_line_becomes_the_first_and_removing_the_last_one_cancels() {
    let mut machine = shop(cart(3));
    fill(&mut machine, 1, 1, &["a", "b"]);
    let order = set(&mut machine, 1, "a", 0).expect("it is reserved");
    assert_eq!((order.sku.as_str(), order.product_id, order.unit_price.amount), ("b", ProductId::from_u128(2), 2_000));
    for _ in 0..2 {
        let order = set(&mut machine, 1, "b", 0).expect("it can be repeated");
        assert_eq!((order.status, lines(&order)), (Status::Cancelled, vec![("b", 1)]));
    }
    assert_eq!((counts(&machine), machine.event_count("Cancelled")), (vec![(3, 0, 0); 3], 1));
    assert_eq!(set(&mut machine, 1, "b", 1), refused(Rejection::WrongStatus { status: Status::Cancelled }));
}

#[test]
fn all_lines_are_released_when_the_hold_ends() {
    let mut machine = shop(cart(1));
    machine.now = fill(&mut machine, 1, 1, &["a", "b"]).held_until();
    assert_eq!(set(&mut machine, 1, "c", 1), refused(Rejection::HoldOver));
    machine.tick();
    assert_eq!((machine.order(1).status, counts(&machine)), (Status::Expired, vec![(1, 0, 0); 3]));
}

#[test]
fn lines_can_only_be_lowered_while_the_drop_does_not_sell() {
    let mut machine = shop(cart(3));
    fill(&mut machine, 1, 1, &["a", "b", "c"]);
    machine.pause();
    assert_eq!(set(&mut machine, 1, "a", 2), refused(Rejection::Paused));
    set(&mut machine, 1, "b", 0).expect("it is reserved");
    machine.run(drops::Command::End(change_status())).expect("it is paused");
    assert_eq!(set(&mut machine, 1, "a", 2), refused(Rejection::Ended));
    assert_eq!(lines(&set(&mut machine, 1, "c", 0).expect("it is reserved")), [("a", 1)]);
}

#[test]
fn repeated_purchase_returns_the_order_as_it_was_placed() {
    let mut machine = shop(cart(3));
    let place = |machine: &mut Machine, order| {
        let command = machine.place_command(order, 1, Some("a"), 2);
        machine.run_keyed(1, "key", "two of a", command).expect("there are three")
    };
    let first = place(&mut machine, 1);
    for (sku, quantity) in [("b", 1), ("a", 1), ("a", 0), ("b", 3), ("a", 3)] {
        set(&mut machine, 1, sku, quantity).expect("there are three");
        assert_eq!(place(&mut machine, 2), first, "after {quantity} of {sku}");
    }
}

#[test]
fn items_cannot_be_hoarded_by_moving_them_from_cart_to_cart() {
    let (mut machine, hold_ms) = (shop(cart(1)), drop(1).hold_ms);
    fill(&mut machine, 1, 1, &["a", "b"]);
    machine.now.0 += hold_ms - 1;
    set(&mut machine, 1, "a", 0).expect("it is reserved");
    fill(&mut machine, 2, 1, &["a"]);
    set(&mut machine, 1, "b", 0).expect("it is reserved");
    set(&mut machine, 2, "b", 1).expect("one cart may lapse");
    machine.now.0 += hold_ms - 1;
    fill(&mut machine, 3, 1, &["c"]);
    set(&mut machine, 2, "a", 0).expect("it is reserved");
    // The removal counts now that the cart ends unpaid.
    machine.cancel(2, 1).expect("it is reserved");
    assert_eq!(set(&mut machine, 3, "a", 1), refused(Rejection::MustWait { wait_ms: hold_ms }));
    assert_eq!(machine.place_sku(4, 1, Some("a"), 1), refused(Rejection::MustWait { wait_ms: hold_ms }));
    fill(&mut machine, 5, 2, &["a"]);
}

#[test]
fn swapping_items_in_one_cart_needs_no_wait_and_gains_no_time() {
    let (mut machine, hold_ms) = (shop(cart(1)), drop(1).hold_ms);
    fill(&mut machine, 1, 1, &["a"]);
    machine.now.0 += hold_ms - 1;
    set(&mut machine, 1, "a", 0).expect("it is reserved");
    let placed = fill(&mut machine, 2, 1, &["b", "c"]);
    for _ in 0..3 {
        machine.now.0 += 1_000;
        set(&mut machine, 2, "c", 0).expect("it is reserved");
        let order = set(&mut machine, 2, "c", 1).expect("putting an item back is no offence");
        assert_eq!(order.held_until(), placed.held_until());
    }
    machine.now = placed.held_until();
    machine.tick();
    assert_eq!(machine.place_sku(3, 1, Some("c"), 1), refused(Rejection::MustWait { wait_ms: hold_ms }));
}

#[test]
fn buyer_is_not_offered_any_line_of_their_own_lapsed_cart() {
    for sku in ["a", "b"] {
        let mut machine = shop(cart(1));
        fill(&mut machine, 1, 1, &["a", "b"]);
        machine.join_sku(101, 1, Some(sku), 1).expect("it is sold out");
        machine.cancel(1, 1).expect("it is reserved");
        assert_eq!(counts(&machine), [(1, 0, 0); 3], "{sku}");
    }
}

#[test]
fn removed_line_is_offered_and_the_long_hold_of_an_offer_takes_no_other_items() {
    let mut schedule = cart(1);
    schedule.options.offer_ms = Some(HOUR_MS);
    let mut machine = shop(schedule);
    fill(&mut machine, 1, 1, &["a", "b"]);
    machine.join_sku(102, 2, Some("b"), 1).expect("it is sold out");
    set(&mut machine, 1, "b", 0).expect("it is reserved");
    let offer = machine.order(102);
    assert_eq!(set(&mut machine, 102, "c", 1), refused(Rejection::LongHold));
    assert_eq!(machine.order(102), offer);
    machine.now.0 += HOUR_MS - drop(1).hold_ms;
    set(&mut machine, 102, "c", 1).expect("a new order would be held as long");
}

#[test]
fn a_shortened_hold_keeps_carts_open() {
    let mut machine = shop(Schedule { hold_ms: 15 * drop(1).hold_ms, ..cart(3) });
    let before = fill(&mut machine, 1, 1, &["a"]);
    machine.run(Edit { hold_ms: Some(drop(1).hold_ms), ..empty_edit() }).expect("it can change while selling");
    let after = set(&mut machine, 1, "b", 1).expect("the cart is open");
    assert_eq!(lines(&after), [("a", 1), ("b", 1)]);
    assert_eq!(after.hold_expires_at, before.hold_expires_at);
}

#[test]
fn limit_per_mailbox_counts_all_lines() {
    let terms = Some(NewTerms { verified_email: Some(true), ..NewTerms::default() });
    let mut machine = shop(Schedule { per_customer_limit: 3, terms, ..cart(3) });
    for (n, email) in [(1, "kim@example.com"), (2, "kim+2@example.com")] {
        let (account_id, email) = (machine.buyer(n), email.to_owned());
        machine.run(accounts::Register { account_id, email, ..account(n, Role::Buyer) }).expect("the address is free");
        machine.run(accounts::VerifyEmail { account_id }).expect("it exists");
    }
    fill(&mut machine, 1, 1, &["a", "b"]);
    fill(&mut machine, 2, 2, &["a"]);
    assert_eq!(set(&mut machine, 2, "c", 1), refused(Rejection::MailboxLimitReached { limit: 3 }));
    set(&mut machine, 1, "b", 0).expect("it is reserved");
    set(&mut machine, 2, "c", 1).expect("the mailbox has two");
    machine.cancel(2, 2).expect("it is reserved");
    set(&mut machine, 1, "c", 2).expect("the mailbox has one");
}

#[test]
fn line_that_is_taken_down_has_to_be_removed_before_paying() {
    let mut machine = shop(cart(3));
    fill(&mut machine, 1, 1, &["a", "b"]);
    let subject = Subject::Product(ProductId::from_u128(2));
    machine.run(TakeDown { subject, ground: Ground::Terms, reason: "A copy".into() }).expect("it exists");
    assert_eq!(machine.pay(1, 1), refused(Rejection::ItemUnavailable));
    assert_eq!(set(&mut machine, 1, "b", 2), refused(Rejection::ItemUnavailable));
    set(&mut machine, 1, "b", 0).expect("it is reserved");
    assert_eq!(charge(&mut machine, 1, 1).amount().amount, 1_000);
}

#[test]
fn item_with_its_own_price_is_paid_at_once_only_with_that_price() {
    let mut machine = shop(cart(3));
    let (order_id, buyer_id) = (OrderId::from_u128(1), machine.buyer(1));
    let place = PlaceOrder {
        order_id,
        buyer_id,
        drop_id: drop(1).drop_id,
        sku: Some("b".into()),
        quantity: 2,
        sources: None,
        metadata: None,
    };
    let purchase = PlaceAndPay { place, terms: payment_terms() };
    let stating = |amount| PlaceAndPayAmount { purchase: purchase.clone(), amount };
    assert_eq!(machine.run(purchase.clone()), refused(Rejection::AmountRequired));
    assert_eq!(machine.run(stating(2_000)), Err(payments::Rejection::AmountChanged.into()));
    assert_eq!(counts(&machine), [(3, 0, 0); 3]);
    machine.run(stating(4_000)).expect("it costs that");
    assert_eq!(machine.order(1).status, Status::Paying);
}

#[test]
fn ledger_has_each_line_when_it_was_held() {
    let mut machine = shop(cart(2));
    let id = fill(&mut machine, 1, 1, &["a"]).drop_id;
    set(&mut machine, 1, "b", 2).expect("there are two");
    let added = Some((machine.index, machine.now));
    set(&mut machine, 1, "a", 0).expect("it is reserved");
    let (found, _) = movements(&machine.view, id, 0, 100).expect("in-memory reads do not fail");
    let found: Vec<_> = found.iter().skip(3).map(|it| (it.kind, it.item, it.quantity)).collect();
    assert_eq!(found, [(MovementKind::Held, 0, 1), (MovementKind::Held, 1, 2), (MovementKind::GivenBack, 0, 1)]);
    assert_eq!(late_purchase(&machine.view, id, 1, machine.index).expect("it is read").last, added);
}
