//! Tests of approval, names and takedowns. The machine checks the invariants after every command.

use super::sweep::DROPS_AT_ONCE;
use super::*;
use crate::catalogue::products;
use crate::machine::scheduler::{self, Tick};
use crate::machine::state_machine::testing::{Machine, account, change_status, drop, product};
use crate::people::accounts::{self, Role};
use crate::selling::drops::{self, Phase};
use crate::selling::{orders, waitlist};
use crate::storage::state_version;
use crate::{AccountId, DropId, OrderId, ProductId};

const CREATOR: AccountId = AccountId::from_u128(1);
const DROP: DropId = DropId::from_u128(1);
const SUBJECTS: [Subject; 3] =
    [Subject::Drop(DROP), Subject::Product(ProductId::from_u128(1)), Subject::Creator(CREATOR)];

type Outcome = Result<crate::Reply, crate::Rejection>;

fn selling(stock: u64) -> Machine {
    Machine::with_drop(stock)
}

fn take(machine: &mut Machine, subject: Subject) {
    machine.run(TakeDown { subject, ground: Ground::Terms, reason: "A copy".into() }).expect("it exists");
}

fn lift(machine: &mut Machine, subject: Subject) {
    machine.run(Restore { subject }).expect("it exists");
}

fn phase(machine: &Machine) -> Phase {
    drops::get(&machine.view, DROP).expect("reads succeed").expect("it exists").phase
}

fn add_drops(machine: &mut Machine, count: usize) {
    for n in 0..count {
        machine.run(drop(2 + n as u128)).expect("the creator may sell");
    }
}

fn backfill_all(machine: &mut Machine) {
    while scheduler::needs_backfill(&machine.view).expect("reads succeed") {
        machine.run(Tick::new(2).with_backfill()).expect("ticks succeed");
    }
}

fn sign_up(machine: &mut Machine, n: u128, key: u64) -> Outcome {
    machine.run(Register { account: account(n, Role::Creator), name_keys: [key; 2] })
}

fn name(n: u128, key: u64) -> CreatorName {
    CreatorName { account_id: AccountId::from_u128(n), name: format!("Account {n}"), keys: [key; 2] }
}

fn decide(machine: &mut Machine, n: u128, key: u64, is_approved: bool) -> Outcome {
    machine.run(Decide { applicant: name(n, key), is_approved, reason: "Why".into() })
}

#[test]
fn a_takedown_is_a_pause_that_only_restoring_lifts() {
    for subject in SUBJECTS {
        let mut machine = selling(5);
        machine.place(1, 11, 1).expect("it is live");
        take(&mut machine, subject);
        assert_eq!(machine.place(2, 12, 1), Err(orders::Rejection::Paused.into()));
        assert_eq!(machine.pay(1, 11), Err(drops::Rejection::TakenDown.into()));
        assert_eq!(machine.run(drops::Resume(change_status())), Err(drops::Rejection::TakenDown.into()));
        assert_eq!(machine.run(drop(2)).is_ok(), subject == SUBJECTS[0]);
        machine.tick();
        lift(&mut machine, subject);
        machine.pay(1, 11).expect("the hold has stayed");
        machine.place(2, 12, 1).expect("it is live again");
    }
}

#[test]
fn restoring_leaves_what_is_paused_or_taken_down_for_another_reason() {
    let mut machine = selling(5);
    take(&mut machine, SUBJECTS[0]);
    take(&mut machine, SUBJECTS[2]);
    lift(&mut machine, SUBJECTS[2]);
    assert_eq!(phase(&machine), Phase::Paused);
    lift(&mut machine, SUBJECTS[0]);
    assert_eq!(phase(&machine), Phase::Live);
    machine.run(drops::Pause(change_status())).expect("it is live");
    take(&mut machine, SUBJECTS[1]);
    lift(&mut machine, SUBJECTS[1]);
    assert_eq!(phase(&machine), Phase::Paused);
}

#[test]
fn drops_that_ticks_have_not_reached_neither_sell_nor_make_offers() {
    for subject in [SUBJECTS[1], SUBJECTS[2]] {
        let mut machine = selling(1);
        add_drops(&mut machine, 2 * DROPS_AT_ONCE);
        machine.place(1, 11, 1).expect("it is live");
        let (account_id, order_id) = (machine.buyer(12), OrderId::from_u128(2));
        machine
            .run(waitlist::Join {
                drop_id: DROP,
                account_id,
                sku: None,
                quantity: 1,
                order_id,
                is_unconfirmed: None,
                sources: None,
                picks: None,
            })
            .expect("sold out");
        take(&mut machine, subject);
        assert_eq!(phase(&machine), Phase::Live, "the oldest drop waits for a tick");
        assert_eq!(machine.place(3, 13, 1), Err(orders::Rejection::Paused.into()));
        assert_eq!(machine.pay(1, 11), Err(drops::Rejection::TakenDown.into()));
        machine.cancel(1, 11).expect("it is reserved");
        assert_eq!(machine.counts(), (1, 0, 0), "the unit was not offered");
        machine.tick();
        assert!(!state_version::read(&machine.view).expect("reads succeed").has_fences());
        lift(&mut machine, subject);
        machine.tick();
        assert_eq!(machine.order(2).buyer_id, account_id, "the waiter has kept the place");
    }
}

#[test]
fn a_scheduled_drop_does_not_open_until_it_is_restored() {
    let mut machine = Machine::with_product();
    let starts_at = machine.now.after_ms(1_000);
    machine.run(drops::Schedule { starts_at: Some(starts_at), ..drop(1) }).expect("the product exists");
    take(&mut machine, SUBJECTS[0]);
    machine.now = starts_at;
    assert_eq!(machine.place(1, 11, 1), Err(orders::Rejection::Paused.into()));
    machine.tick();
    assert_eq!((phase(&machine), machine.event_count("Live")), (Phase::Paused, 0));
    lift(&mut machine, SUBJECTS[0]);
    assert_eq!(phase(&machine), Phase::Live);
}

#[test]
fn payments_in_progress_are_cancelled_and_an_ended_drop_can_be_refunded() {
    let mut machine = selling(5);
    machine.paid(1, 11, 1);
    machine.place(2, 12, 1).expect("it is live");
    machine.pay(2, 12).expect("it is reserved");
    machine.run(drops::End(change_status())).expect("it is live");
    take(&mut machine, SUBJECTS[0]);
    machine.tick();
    assert_eq!([1, 2].map(|n| machine.order(n).status), [orders::Status::Confirmed, orders::Status::Cancelled]);
    machine.run(CancelDrop { drop_id: DROP }).expect("operators can");
    machine.tick();
    assert_eq!(machine.order(1).status, orders::Status::Refunding);
}

#[test]
fn disabling_a_creator_or_removing_its_role_takes_it_down_until_that_is_undone() {
    let role = |role| accounts::Command::SetRole(accounts::SetRole { account_id: CREATOR, role });
    let disable = accounts::Command::Disable(accounts::Disable { account_id: CREATOR });
    let enable = accounts::Command::Enable(accounts::Enable { account_id: CREATOR });
    for (stop, undo) in [(disable, enable), (role(Role::Buyer), role(Role::Creator))] {
        let mut machine = selling(5);
        machine.run(stop).expect("it exists");
        assert_eq!(machine.place(1, 11, 1), Err(orders::Rejection::Paused.into()));
        let (display_name, message) = ("Ada".to_owned(), String::new());
        let apply = Apply { account_id: CREATOR, display_name, message, name_keys: None, keep: None };
        assert!(machine.run(apply).is_err(), "applying must not undo it");
        machine.run(undo).expect("it exists");
        machine.place(1, 11, 1).expect("it is live again");
    }
}

#[test]
fn the_upgrade_approves_existing_creators_and_stops_disabled_ones() {
    let mut machine = Machine::at_version(1).and_drop(5);
    machine.run(account(2, Role::Creator)).expect("the address is free");
    machine.run(accounts::Disable { account_id: CREATOR }).expect("it exists");
    let command = TakeDown { subject: SUBJECTS[0], ground: Ground::Terms, reason: "A copy".into() };
    assert_eq!(machine.run(command), Err(Rejection::BadField.into()));
    assert_eq!((phase(&machine), all_sellers(&machine.view).expect("reads succeed")), (Phase::Live, vec![]));
    machine.activate_latest_version();
    backfill_all(&mut machine);
    assert_eq!(phase(&machine), Phase::Paused);
    assert!(!is_creator_hidden(&machine.view, AccountId::from_u128(2)).expect("reads succeed"));
    assert_eq!(unindexed_creators(&machine.view, 9).expect("reads succeed").len(), 2);
}

#[test]
fn an_applicant_prepares_products_and_sells_after_approval() {
    let mut machine = Machine::default();
    sign_up(&mut machine, 1, 7).expect("the name is free");
    machine.run(products::Command::Create(product(1, 1))).expect("applicants may");
    assert_eq!(machine.run(drop(1)), Err(Rejection::NotApproved.into()));
    decide(&mut machine, 1, 7, false).expect("it is pending");
    assert_eq!(machine.run(drop(1)), Err(Rejection::NotApproved.into()));
    decide(&mut machine, 1, 7, true).expect("a decline can be corrected");
    machine.run(drop(1)).expect("it is approved");
    assert_eq!(decide(&mut machine, 1, 7, false), Err(Rejection::AlreadyApproved.into()));
}

#[test]
fn only_approved_creators_hold_a_name() {
    let mut machine = Machine::with_creator();
    backfill_all(&mut machine);
    machine.run(IndexNames { names: vec![name(1, 7)] }).expect("the keys are valid");
    let taken = Err(Rejection::NameTaken.into());
    assert_eq!(sign_up(&mut machine, 2, 7), taken);
    for n in [2, 3] {
        sign_up(&mut machine, n, 8).expect("no approved creator has the name");
    }
    decide(&mut machine, 2, 8, true).expect("it is the first");
    assert_eq!(decide(&mut machine, 3, 8, true), taken);
    let edit = accounts::Edit { account_id: CREATOR, display_name: Some("New".into()), language: None };
    assert_eq!(machine.run(Rename { edit: edit.clone(), name_keys: [9, 8] }), taken);
    machine.run(Rename { edit, name_keys: [9, 9] }).expect("the name is free");
    sign_up(&mut machine, 4, 7).expect("the former name is free again");
}

#[test]
fn before_state_version_10_an_applicant_has_a_number_of_products() {
    let (mut machine, most) = (Machine::at_version(1), u128::from(approval::APPLICANT_PRODUCTS_MAX));
    machine.run(crate::operating::members::ActivateVersion { version: 4 }).expect("the version is supported");
    sign_up(&mut machine, 2, 7).expect("the name is free");
    for n in 0..=most {
        machine.run(product(1_000 + n, 2)).expect("there is no quota yet");
    }
    machine.run(crate::operating::members::ActivateVersion { version: 9 }).expect("the version is supported");
    machine.run(products::Create { name: String::new(), ..product(1, 2) }).expect_err("it has no name");
    for n in 1..=most {
        machine.run(product(n, 2)).expect("it is within the quota");
    }
    let products::Create { product_id, creator_id, .. } = product(1, 2);
    machine.run(products::Retire { product_id, creator_id }).expect("it exists");
    assert_eq!(machine.run(product(most + 1, 2)), Err(Rejection::NotApproved.into()));
    decide(&mut machine, 2, 7, false).expect("it is pending");
    assert_eq!(machine.run(product(most + 1, 2)), Err(Rejection::NotApproved.into()));
    decide(&mut machine, 2, 7, true).expect("a decline can be reversed");
    machine.run(product(most + 1, 2)).expect("the creator is approved");
}
