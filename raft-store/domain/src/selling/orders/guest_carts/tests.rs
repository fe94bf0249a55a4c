use super::*;
use crate::books::payments::{Pay, PlaceAndPay};
use crate::machine::state_machine::testing::{Machine, drop, payment_terms};
use crate::people::accounts::{RegisterGuest, SignIn, guest_id};
use crate::selling::claims::{Digest, Sources};
use crate::selling::discounts::{self, Benefit, CodeTerms, CreateCode};
use crate::selling::drops::{NewTerms, Schedule};
use crate::selling::orders::testing::{WORD, cart, charge, code_terms, counts, fill, give_code, lines, set, shop};
use crate::selling::orders::{Unlock, movements};
use crate::selling::waitlist;
use crate::{DAY_MS, DiscountId, OrderId, Rejection as AnyRejection, SessionId, TypedCommand};

fn guest(n: u128) -> AccountId {
    guest_id(AccountId::from_u128(n))
}

/// A tap of a browser, which would make guest `n` and order `n`. All browsers are on one network.
fn tap_command(browser: u8, n: u128, sku: &str) -> PlaceAsGuest {
    let sign_in = SignIn {
        session_id: SessionId::from_u128(browser.into()),
        account_id: guest(n),
        refresh_hash: [browser; 32],
        lifetime_ms: DAY_MS,
        session_epoch: None,
        device: None,
    };
    let place = PlaceOrder {
        order_id: OrderId::from_u128(n),
        buyer_id: guest(n),
        drop_id: drop(1).drop_id,
        sku: Some(sku.into()),
        quantity: 1,
        sources: Some(Box::new(Sources { network: Some(Digest([1; 16])), ..Sources::default() })),
        metadata: None,
    };
    PlaceAsGuest { guest: RegisterGuest { email: String::new(), language: None, sign_in }, place }
}

fn tap(machine: &mut Machine, browser: u8, n: u128, sku: &str) -> Result<GuestHold, AnyRejection> {
    Ok(PlaceAsGuest::typed_reply(machine.run(tap_command(browser, n, sku))?).unwrap())
}

/// Buyer 1 takes order `n` from guest `n`. Returns the released units.
fn sign_in(machine: &mut Machine, n: u128) -> Result<u32, AnyRejection> {
    let command =
        TakeOver { order_id: OrderId::from_u128(n), guest_id: guest(n), account_id: machine.buyer(1), kind: None };
    Ok(TakeOver::typed_reply(machine.run(command)?).unwrap())
}

fn with_limit(stock: u64, per_customer_limit: u32) -> Machine {
    shop(Schedule { per_customer_limit, ..cart(stock) })
}

#[test]
fn a_cart_takes_the_last_use_of_its_code_along_to_another_browser() {
    let mut machine = with_limit(9, 3);
    let terms = CodeTerms { max_uses: Some(1), ..code_terms(Benefit::Percent(10_000)) };
    machine.run(CreateCode { id: DiscountId::from_u128(1), creator_id: drop(1).creator_id, terms }).unwrap();
    tap(&mut machine, 1, 1, "a").unwrap();
    give_code(&mut machine, 1, Some(WORD)).unwrap();

    let account_id = machine.buyer(1);
    let kind = Some(TakeOverKind::BareCart);
    machine.run(TakeOver { order_id: OrderId::from_u128(1), guest_id: guest(1), account_id, kind }).unwrap();
    assert_eq!((machine.order(1).buyer_id, machine.order(1).amount().amount), (account_id, 900));

    fill(&mut machine, 2, 1, &["a"]);
    assert_eq!(give_code(&mut machine, 2, Some(WORD)), Err(discounts::Rejection::InOtherOrder.into()));
}

#[test]
fn a_guest_comes_with_its_hold_or_not_at_all_and_once_per_browser() {
    let mut machine = with_limit(1, 3);
    let first = tap(&mut machine, 1, 1, "a").unwrap();
    assert_eq!(tap(&mut machine, 2, 2, "a"), Err(Rejection::SoldOut.into()));
    assert_eq!(tap(&mut machine, 1, 3, "a"), Ok(first.clone()));
    assert_eq!(tap(&mut machine, 1, 4, "b"), Ok(GuestHold { order_id: None, ..first }));

    assert_eq!(counts(&machine), [(0, 1, 0), (1, 0, 0), (1, 0, 0)]);
    for n in 2..=4 {
        assert_eq!(accounts::get(&machine.view, guest(n)).unwrap(), None);
    }
}

#[test]
fn an_access_code_moves_with_the_cart_or_the_place() {
    const CODE: [u8; 16] = [7; 16];
    let drop_id = drop(1).drop_id;
    let mut machine = shop(Schedule { terms: Some(NewTerms { code: Some(CODE), ..NewTerms::default() }), ..cart(1) });
    for browser in [1, 2] {
        let command = tap_command(browser, browser.into(), "a");
        machine.run(command.guest).unwrap();
        machine.run(Unlock { drop_id, account_id: command.place.buyer_id, code: CODE }).unwrap();
    }

    machine.run(tap_command(1, 1, "a").place).unwrap();
    sign_in(&mut machine, 1).unwrap();
    set(&mut machine, 1, "b", 1).unwrap();

    let crate::Command::Waitlist(waitlist::Command::Join(join)) = machine.join_command(2, 2, Some("a"), 1) else {
        panic!("it is a command to join");
    };
    machine.run(waitlist::Join { account_id: guest(2), ..join }).unwrap();
    let account_id = machine.buyer(2);
    machine.run(waitlist::TakeOverPlace { drop_id, guest_id: guest(2), account_id }).unwrap();
    let drop = drops::get(&machine.view, drop_id).unwrap().unwrap();
    assert!(access::has_access(&machine.view, &drop, account_id).unwrap());
}

#[test]
fn the_cart_keeps_its_deadline_and_its_lines_in_the_ledger() {
    let mut machine = with_limit(1, 3);
    tap(&mut machine, 1, 1, "a").unwrap();
    let before = set(&mut machine, 1, "b", 1).unwrap();
    let ledger = movements(&machine.view, before.drop_id, 0, 100).unwrap();

    machine.now.0 += 100;
    assert_eq!(sign_in(&mut machine, 1), Ok(0));
    assert_eq!(machine.order(1).held_until(), before.held_until());
    assert_eq!(movements(&machine.view, before.drop_id, 0, 100).unwrap(), ledger);
    assert_eq!(sign_in(&mut machine, 1), Err(Rejection::NotFound.into()));
    assert_eq!(lines(&charge(&mut machine, 1, 1)), [("a", 1), ("b", 1)]);
}

#[test]
fn an_account_keeps_its_own_cart_and_as_much_as_its_limit_allows() {
    let mut machine = with_limit(20, 3);
    fill(&mut machine, 9, 1, &["c"]);
    tap(&mut machine, 1, 1, "a").unwrap();
    set(&mut machine, 1, "b", 2).unwrap();
    assert_eq!(sign_in(&mut machine, 1), Ok(1));
    assert_eq!(lines(&machine.order(1)), [("a", 1), ("b", 1)]);

    tap(&mut machine, 2, 2, "a").unwrap();
    assert_eq!(sign_in(&mut machine, 2), Ok(1));
    assert_eq!(machine.order(2).status, Status::Cancelled);
    assert_eq!(counts(&machine), [(19, 1, 0); 3]);
}

#[test]
fn only_the_order_of_a_guest_changes_its_owner() {
    let mut machine = with_limit(5, 3);
    let order = fill(&mut machine, 9, 2, &["a"]);
    tap(&mut machine, 1, 1, "a").unwrap();
    for guest_id in [order.buyer_id, guest(1)] {
        let command = TakeOver { order_id: order.id, guest_id, account_id: machine.buyer(1), kind: None };
        assert_eq!(machine.run(command), Err(Rejection::NotFound.into()));
    }
}

#[test]
fn a_network_without_addresses_holds_no_more_and_no_longer_than_with_invented_ones() {
    let mut invented = with_limit(20, 2);
    let mut nameless = with_limit(20, 2);
    for n in 1..=20 {
        let PlaceAsGuest { guest, place } = tap_command(n, n.into(), "a");
        invented.run(RegisterGuest { email: format!("kim{n}@example.com"), ..guest }).unwrap();
        assert_eq!(tap(&mut nameless, n, n.into(), "a").err(), invented.run(place).err());
    }
    assert_eq!(counts(&nameless)[0], (14, 6, 0), "a tenth of the drop");

    // Signing in frees no share, and the payment that would extend a hold needs an address.
    sign_in(&mut nameless, 1).unwrap();
    assert_eq!(tap(&mut nameless, 21, 21, "a"), Err(Rejection::ShareReached.into()));
    let pay = Pay { order_id: OrderId::from_u128(2), buyer_id: guest(2), terms: payment_terms() };
    assert_eq!(nameless.run(pay), Err(Rejection::EmailMissing.into()));
    let at_once = PlaceAndPay { place: tap_command(2, 2, "b").place, terms: payment_terms() };
    assert_eq!(nameless.run(at_once), Err(Rejection::EmailMissing.into()));

    nameless.now = invented.order(6).held_until();
    nameless.tick();
    assert_eq!(counts(&nameless)[0], (20, 0, 0));
}
