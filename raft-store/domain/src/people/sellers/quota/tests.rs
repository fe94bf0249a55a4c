use super::*;
use crate::catalogue::products::{self, Create, Retire, Settings};
use crate::foundation::commands::{Command, Idempotency};
use crate::machine::state_machine::testing::{Machine, account, change_status, drop, empty_edit, product};
use crate::people::accounts::Role;
use crate::people::sellers::{CreatorName, Decide, Register};
use crate::selling::drops;
use crate::{DAY_MS, ProductId};

const CREATOR: AccountId = AccountId::from_u128(1);

fn used(machine: &Machine) -> u64 {
    stored_bytes(&machine.view, CREATOR).expect("reads succeed")
}

/// A product of 80 kB.
fn large(n: u128) -> Create {
    Create { description: "🫖".repeat(products::DESCRIPTION_MAX), ..product(n, 1) }
}

fn retire(n: u128) -> Retire {
    Retire { product_id: ProductId::from_u128(n), creator_id: CREATOR }
}

fn is_over_quota(result: &Result<crate::Reply, crate::Rejection>) -> bool {
    matches!(result, Err(crate::Rejection::Sellers(Rejection::OverQuota { quota_bytes: SMALL_QUOTA_BYTES, .. })))
}

/// Creates products from number 100 on until not even a small one fits, and returns the number of large ones.
fn fill(machine: &mut Machine) -> u128 {
    let count = (0..1_000).find(|n| is_over_quota(&machine.run_unchecked(large(100 + n)))).expect("there is a limit");
    (2_000..4_000).find(|n| is_over_quota(&machine.run_unchecked(product(*n, 1)))).expect("there is a limit");
    count
}

fn approve(machine: &mut Machine) {
    let applicant = CreatorName { account_id: CREATOR, name: "Account 1".into(), keys: [7; 2] };
    machine.run(Decide { applicant, is_approved: true, reason: String::new() }).expect("it is a creator");
}

#[test]
fn a_full_catalogue_takes_nothing_new_until_a_deletion_frees_it() {
    let mut machine = Machine::with_drop(5);
    assert!((200..210).contains(&fill(&mut machine)));
    let full = used(&machine);
    assert!(full <= SMALL_QUOTA_BYTES);

    assert!(is_over_quota(&machine.run(large(999))));
    assert!(is_over_quota(&machine.run(drop(2))));
    assert_eq!(products::get(&machine.view, ProductId::from_u128(999)).expect("reads succeed"), None);
    assert_eq!(used(&machine), full);

    machine.run(retire(100)).expect("it exists");
    machine.run(retire(101)).expect("it exists");
    machine.run(large(999)).expect("there is room again");
    machine.run(drop(2)).expect("there is room again");
}

#[test]
fn a_full_catalogue_stops_no_sale() {
    let mut machine = Machine::with_drop(5);
    fill(&mut machine);

    machine.paid(1, 1, 1);
    let options = drops::DropOptions::default().description(Some("a".repeat(2_000)));
    machine.run(drops::Edit { options, ..empty_edit() }).expect("a correction has room");
    assert!(used(&machine) > SMALL_QUOTA_BYTES);
    machine.run(drops::Command::End(change_status())).expect("it sells");
}

#[test]
fn a_confirmed_address_or_an_approval_gives_the_full_quota() {
    let confirm = |machine: &mut Machine| {
        machine.run(accounts::VerifyEmail { account_id: CREATOR }).expect("it exists");
    };
    for raise in [confirm, approve] {
        let mut machine = Machine::with_creator();
        fill(&mut machine);
        raise(&mut machine);
        machine.run(large(999)).expect("the quota is larger");
    }

    let mut machine = Machine::default();
    machine.run(Register { account: account(1, Role::Creator), name_keys: [7; 2] }).expect("the name is free");
    confirm(&mut machine);
    fill(&mut machine);
    approve(&mut machine);
    machine.run(large(999)).expect("the quota is larger");
}

#[test]
fn a_deleted_product_keeps_only_its_name_unless_a_drop_shows_it() {
    let mut machine = Machine::with_creator();
    machine.run(large(1)).expect("there is room");
    machine.run(drop(1)).expect("there is room");
    let before = used(&machine);

    machine.run(large(2)).expect("there is room");
    machine.run(retire(2)).expect("it exists");
    assert!((1..400).contains(&(used(&machine) - before)), "what stays of it still counts");

    machine.run(retire(1)).expect("it exists");
    let sold = products::get(&machine.view, ProductId::from_u128(1)).expect("reads succeed").expect("it stays");
    assert_eq!(sold.description, large(1).description);
}

#[test]
fn an_abandoned_draft_frees_its_bytes() {
    let mut machine = Machine::with_creator();
    let settings = Some(Settings { provisional: Some(true), ..Settings::default() });
    machine.run(Create { draft: Some(true), settings, ..large(1) }).expect("there is room");
    assert!(used(&machine) > 80_000);

    machine.now.0 += 61 * DAY_MS;
    machine.tick();
    assert!(used(&machine) < 400, "{}", used(&machine));
}

#[test]
fn responses_count_while_they_are_kept_for_idempotency_keys() {
    let mut machine = Machine::with_creator();
    let is_refused = |n: &u128| {
        let key = Idempotency { account: CREATOR, key_hash: n.to_be_bytes(), body_hash: [0; 16] };
        let result = machine.run_with_key(key, Command::from(large(*n)));
        let _ = machine.run_unchecked(retire(*n));
        is_over_quota(&result)
    };
    (1..300).find(is_refused).expect("creating and deleting has a limit too");

    machine.now.0 += DAY_MS + 1;
    machine.tick_with(10_000);
    assert!(used(&machine) < 100_000, "{}", used(&machine));
}

#[test]
fn what_was_stored_before_the_upgrade_does_not_count() {
    let mut machine = Machine::at_version(9).and_creator();
    for n in 1..=250 {
        machine.run_unchecked(large(n)).expect("there is no quota yet");
    }
    machine.activate_latest_version();

    machine.run(drop(1)).expect("the seller goes on selling");
    machine.run(retire(2)).expect("it exists");
    assert_eq!(used(&machine), 0);
}

#[test]
fn a_new_seller_has_room_for_thousands_of_sales_by_link() {
    let mut machine = Machine::with_product();
    for n in 1..=1_000 {
        let options = drops::DropOptions::default().unlisted(Some(true));
        machine.run_unchecked(drops::Schedule { options, ..drop(n) }).expect("there is room");
    }
    assert!(used(&machine) < SMALL_QUOTA_BYTES / 10, "{}", used(&machine));
}
