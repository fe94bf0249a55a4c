//! Tests of the limits per mailbox and per card. The machine checks the invariants after every command.

mod cards;
mod networks;
mod places;
mod retention;

use super::{Checks, all_claims, checks};
use crate::Rejection;
use crate::checking::invariants::{self, Violation};
use crate::machine::state_machine::testing::{Machine, account, change_status, drop};
use crate::people::accounts::{self, Role};
use crate::selling::drops::{self, NewItem, NewTerms, Schedule};
use crate::selling::orders;
use crate::storage::keys;

fn protected(stock: u64, limit: u32) -> Schedule {
    let terms = NewTerms { verified_email: Some(true), per_card: Some(true), ..NewTerms::default() };
    let items = vec![NewItem { sku: "default".into(), stock }];
    Schedule { items, per_customer_limit: limit, terms: Some(terms), ..drop(1) }
}

/// Buyers 1 to 3 share a mailbox, and buyers 4 to 6 each have their own.
fn shop(version: u32, schedule: Schedule) -> Machine {
    let mut machine = Machine::at_version(version).and_product();
    for (n, name) in (1..).zip(["kim", "kim+2", "KIM+3", "lou", "max", "noa"]) {
        let account_id = machine.buyer(n);
        let email = format!("{name}@example.com");
        let register = accounts::Register { account_id, email, ..account(n, Role::Buyer) };
        machine.run(accounts::Command::Register(register)).expect("the address is free");
        machine.run(accounts::Command::VerifyEmail(accounts::VerifyEmail { account_id })).expect("it exists");
    }
    machine.run(drops::Command::Schedule(schedule)).expect("the creator is allowed");
    machine
}

fn mailbox_limit<T>(limit: u32) -> Result<T, Rejection> {
    Err(orders::Rejection::MailboxLimitReached { limit }.into())
}

fn change_email(machine: &mut Machine, buyer: u128, email: &str, verified: bool) {
    let change =
        accounts::ChangeEmail { account_id: machine.buyer(buyer), email: email.into(), verified, secret: [1; 16] };
    machine.run(accounts::Command::ChangeEmail(change)).expect("the address is free");
}

fn checks_of(machine: &Machine) -> Option<Checks> {
    let drop = drops::get(&machine.view, drop(1).drop_id).expect("in-memory reads do not fail").expect("it exists");
    checks(&machine.view, &drop).expect("in-memory reads do not fail")
}

fn claim_count(machine: &Machine) -> usize {
    all_claims(&machine.view).expect("in-memory reads do not fail").len()
}

#[test]
fn accounts_of_one_mailbox_share_the_limit() {
    let mut machine = shop(4, protected(9, 3));
    machine.place(1, 1, 2).expect("it is within the limit");
    assert_eq!(machine.place(2, 2, 2), mailbox_limit(3));
    machine.place(2, 2, 1).expect("one unit is left for the mailbox");
    assert_eq!(machine.place(3, 3, 1), mailbox_limit(3));
    machine.place(3, 4, 3).expect("it is another mailbox");
    assert_eq!(checks_of(&machine), Some(Checks { mailbox: true, card: true, is_partial: false }));
}

#[test]
fn cancelled_and_expired_orders_release_their_mailbox() {
    let mut machine = shop(4, protected(9, 1));
    machine.place(1, 1, 1).expect("it is within the limit");
    machine.cancel(1, 1).expect("it is reserved");
    machine.place(2, 1, 1).expect("the buyer may order another size");
    machine.now = machine.order(2).hold_expires_at;
    machine.tick();
    assert_eq!((claim_count(&machine), machine.order(2).claims), (0, None));
    machine.place(3, 2, 1).expect("the mailbox has no units");
}

#[test]
fn an_order_stays_with_its_mailbox_when_the_account_changes_or_is_closed() {
    let mut machine = shop(4, protected(9, 1));
    machine.place(1, 1, 1).expect("it is within the limit");
    change_email(&mut machine, 1, "lou+1@example.com", true);
    assert_eq!(machine.place(2, 2, 1), mailbox_limit(1));
    machine.paid(2, 4, 1);
    machine.cancel(1, 1).expect("it is reserved");
    machine.place(3, 2, 1).expect("the former mailbox was released");
    assert_eq!(machine.place(4, 1, 1), mailbox_limit(1), "the new mailbox was not");
    machine.run(accounts::Command::Close(accounts::Close { account_id: machine.buyer(4) })).expect("it exists");
    machine.settle(1_000);
    assert_eq!(machine.place(4, 1, 1), mailbox_limit(1));
}

#[test]
fn drops_without_a_limit_or_without_confirmed_addresses_write_no_claims() {
    for schedule in [protected(9, 0), Schedule { terms: None, ..protected(9, 1) }] {
        let mut machine = shop(4, schedule);
        machine.paid(1, 1, 1);
        assert_eq!(machine.paid(2, 2, 1).1.card_check, None);
        assert!(machine.view.0.keys().all(|key| !(keys::CLAIM..=keys::CLAIMS_DUE).contains(&key[0])));
        assert_eq!(checks_of(&machine), None);
    }
}

#[test]
fn a_drop_that_is_live_during_the_upgrade_counts_mailboxes_from_then_on() {
    let mut machine = shop(3, protected(9, 1));
    machine.place(1, 1, 1).expect("it is within the limit");
    assert_eq!((claim_count(&machine), checks_of(&machine)), (0, None));
    machine.activate_latest_version();
    let partial = Some(Checks { mailbox: true, card: false, is_partial: true });
    assert_eq!(checks_of(&machine), partial);
    machine.place(2, 2, 1).expect("the earlier order has no claim");
    machine.cancel(1, 1).expect("it is reserved");
    assert_eq!(machine.place(3, 3, 1), mailbox_limit(1), "the earlier order released nothing");
    assert_eq!(checks_of(&machine), partial);
}

#[test]
fn a_drop_that_ended_before_the_upgrade_names_no_checks() {
    let mut machine = shop(3, protected(9, 1));
    machine.place(1, 1, 1).expect("it is within the limit");
    machine.run(drops::Command::End(change_status())).expect("it is live");
    machine.activate_latest_version();
    assert_eq!(checks_of(&machine), None);
}

#[test]
fn a_repeated_request_gets_the_same_order_after_its_claims_were_released() {
    let mut machine = shop(4, protected(9, 1));
    let first = machine.place_keyed(1, 1, "key");
    machine.cancel(1, 1).expect("it is reserved");
    assert_eq!(machine.place_keyed(2, 1, "key"), first);
}

#[test]
fn the_invariants_find_a_claim_that_was_not_released() {
    let mut machine = shop(4, protected(9, 1));
    machine.place(1, 1, 1).expect("it is within the limit");
    let claim = machine.view.0.iter().find(|(key, _)| key[0] == keys::CLAIM).expect("the order has a claim");
    let claim = (claim.0.clone(), claim.1.clone());
    machine.cancel(1, 1).expect("it is reserved");
    machine.view.0.extend([claim]);
    assert!(matches!(invariants::check(&machine.view), Err(Violation::Claim { .. })));
}
