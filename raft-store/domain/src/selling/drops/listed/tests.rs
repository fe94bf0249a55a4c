//! The machine compares the indexes with the drops after every command.

use super::*;
use crate::machine::scheduler::{self, Tick};
use crate::machine::state_machine::testing::{Machine, drop};
use crate::selling::drops::{ChangeStatus, DropOptions, End, Onward, Schedule};

const CREATOR: AccountId = AccountId::from_u128(1);
const PRODUCT: ProductId = ProductId::from_u128(1);
const SCOPES: [Filter; 3] = [
    Filter { stage: None, creator: None, product: None },
    Filter { stage: None, creator: Some(CREATOR), product: None },
    Filter { stage: None, creator: None, product: Some(PRODUCT) },
];

fn schedule(machine: &mut Machine, n: u128, opens_in_ms: Option<u64>, is_unlisted: bool) {
    let starts_at = opens_in_ms.map(|ms| machine.now.after_ms(ms));
    let options = DropOptions::default().unlisted(is_unlisted.then_some(true));
    machine.run_unchecked(Schedule { starts_at, options, ..drop(n) }).unwrap();
}

fn end(machine: &mut Machine, n: u128) {
    machine.run(End(ChangeStatus { drop_id: DropId::from_u128(n), creator_id: CREATOR })).unwrap();
}

/// Drop 1 has ended, 2 and 3 are live, and 5 opens before 4. All are older than 300 unlisted ones.
fn crowded(version: u32) -> Machine {
    let mut machine = Machine::at_version(version).and_product();
    for (n, opens_in_ms) in [(1, None), (2, None), (3, None), (4, Some(9_000)), (5, Some(8_000))] {
        schedule(&mut machine, n, opens_in_ms, false);
    }
    for n in 100..400 {
        schedule(&mut machine, n, (n % 10 == 0).then_some(7_000), true);
    }
    end(&mut machine, 1);
    machine
}

fn numbers(drops: Result<Vec<Drop>, FatalError>) -> Vec<u128> {
    drops.unwrap().iter().map(|drop| u128::from_be_bytes(drop.id.bytes())).collect()
}

#[track_caller]
fn assert_lists(view: &dyn View, all: &[u128], live: &[u128], next: &[u128]) {
    for scope in SCOPES {
        assert_eq!(numbers(listed(view, scope, None, 9)), all);
        assert_eq!(numbers(listed(view, scope, Some(DropId::from_u128(all[0])), 2)), all[1..3]);
        assert_eq!(numbers(listed(view, Filter { stage: Some(Stage::Live), ..scope }, None, 9)), live);
        assert_eq!(numbers(next_to_open(view, scope, 9)), next);
    }
}

#[test]
fn public_lists_read_no_row_of_an_unlisted_drop() {
    let machine = crowded(10);
    let scanned = machine.rows_scanned_by(|view| assert_lists(view, &[5, 4, 3, 2, 1], &[3, 2], &[5, 4]));
    assert_eq!(scanned, SCOPES.len() * (5 + 4 + 2 + 2));

    let of_another = Filter { stage: None, creator: Some(AccountId::from_u128(9)), product: Some(PRODUCT) };
    assert!(listed(&machine.view, of_another, None, 9).unwrap().is_empty());
}

#[test]
fn lists_are_complete_before_during_and_after_the_backfill() {
    for budget in [1, 100] {
        let mut machine = crowded(9);
        assert_lists(&machine.view, &[5, 4, 3, 2, 1], &[3, 2], &[5, 4]);
        assert!(machine.view.0.keys().all(|key| key[0] != keys::LISTED_DROP[0]), "older programs write no such row");
        while scheduler::needs_backfill(&machine.view).unwrap() {
            machine.run_unchecked(Tick::new(1_000).with_backfill()).unwrap();
        }

        machine.activate_latest_version();
        machine.run(Tick::new(budget).with_backfill()).unwrap();
        assert!(needs_backfill(&machine.view).unwrap());

        end(&mut machine, 3);
        schedule(&mut machine, 6, Some(20_000), false);
        machine.now = machine.now.after_ms(8_000);
        machine.run(Tick::new(1_000)).unwrap();
        assert_lists(&machine.view, &[6, 5, 4, 3, 2, 1], &[5, 2], &[4, 6]);

        while scheduler::needs_backfill(&machine.view).unwrap() {
            machine.run_unchecked(Tick::new(budget).with_backfill()).unwrap();
        }
        assert_eq!(wrong_index_key(&machine.view).unwrap(), None);
        let scanned = machine.rows_scanned_by(|view| assert_lists(view, &[6, 5, 4, 3, 2, 1], &[5, 2], &[4, 6]));
        assert!(scanned < 60, "{scanned} rows were scanned");
    }
}

#[test]
fn an_ended_drop_leads_to_the_open_one_behind_sales_by_link() {
    let machine = crowded(10);
    let ended = table::get(&machine.view, DropId::from_u128(1)).unwrap().unwrap();
    let onward = Onward::of(&machine.view, &ended, &[]).unwrap();
    assert_eq!(onward.drop.map(|drop| drop.id), Some(DropId::from_u128(3)));
}
