//! Shops that began before state version 7.

use super::*;
use crate::machine::scheduler::Tick;

fn old_shop(stock: u64) -> Machine {
    let mut machine = Machine::at_version(6).and_product();
    machine.run(plain(1, stock)).unwrap();
    machine
}

fn step(machine: &mut Machine) {
    machine.run(crate::Command::Scheduler(Tick::new(1).with_backfill())).unwrap();
}

fn upgrade(machine: &mut Machine) {
    machine.activate_latest_version();
    while !is_ready(&machine.view).unwrap() {
        step(machine);
    }
}

#[test]
fn moved_leftovers_are_certain() {
    let mut machine = old_shop(7);
    machine.paid(1, 1, 1);
    end(&mut machine, 1);
    machine.run(rerun(2, 4)).unwrap();
    upgrade(&mut machine);
    assert_eq!(counts(&machine), "2 on the shelf, 4 available, 1 sold");
}

#[test]
fn retyped_leftovers_get_the_lower_count_until_the_seller_checks() {
    let mut machine = old_shop(6);
    end(&mut machine, 1);
    machine.run(plain(2, 4)).unwrap();
    upgrade(&mut machine);
    assert_eq!(counts(&machine), "2 on the shelf, 4 available, to check");
    assert_eq!(machine.counts(), (6, 0, 0));
    assert_eq!(to_check(&machine.view, CREATOR, 9).unwrap(), [PRODUCT]);
    assert!(machine.run(rerun(3, 6)).is_err());

    adjust(&mut machine, Change::Counted { units: 6, expected: Some(2) }).unwrap();
    machine.run(rerun(3, 6)).unwrap();
    assert_eq!(counts(&machine), "10 available");
}

#[test]
fn older_leftovers_enter_the_index_of_stocked_goods() {
    let mut machine = Machine::at_version(9).and_product();
    machine.run(plain(1, 1)).unwrap();
    end(&mut machine, 1);

    machine.activate_latest_version();
    while !has_stocked_index(&machine.view).unwrap() {
        step(&mut machine);
    }
    assert_eq!(stocked_ids(&machine, Stocked::OnShelf), [PRODUCT]);
    assert_eq!(stocked_ids(&machine, Stocked::InOpenDrop), []);

    adjust(&mut machine, SELL_ONE).unwrap();
    assert_eq!(stocked_ids(&machine, Stocked::OnShelf), []);
}

#[test]
fn older_open_drops_enter_the_index_of_stocked_goods() {
    let mut machine = Machine::at_version(9).and_product();
    machine.run(plain(1, 1)).unwrap();

    machine.activate_latest_version();
    while !has_stocked_index(&machine.view).unwrap() {
        step(&mut machine);
    }
    assert_eq!(stocked_ids(&machine, Stocked::InOpenDrop), [PRODUCT]);

    end(&mut machine, 1);
    assert_eq!(stocked_ids(&machine, Stocked::InOpenDrop), []);
}

fn stocked_ids(machine: &Machine, list: Stocked) -> Vec<ProductId> {
    stocked_products(&machine.view, CREATOR, list, None, 9).unwrap().iter().map(|product| product.id).collect()
}

#[test]
fn piece_in_two_drops_is_counted_once() {
    for ended in [1, 2] {
        let mut machine = old_shop(1);
        machine.run(plain(2, 1)).unwrap();
        end(&mut machine, ended);
        upgrade(&mut machine);
        assert_eq!(counts(&machine), "1 available, to check");
    }
}

#[test]
fn piece_that_was_refunded_and_added_again_is_counted_once() {
    let mut machine = old_shop(1);
    machine.paid(1, 1, 1);
    refund(&mut machine, 1, false);
    restock(&mut machine, 1);
    upgrade(&mut machine);
    assert_eq!(counts(&machine), "1 available");
}

#[test]
fn counted_drop_can_change_during_the_backfill() {
    let mut machine = old_shop(5);
    machine.activate_latest_version();
    while counts(&machine).is_empty() {
        step(&mut machine);
    }
    assert_eq!(adjust(&mut machine, SELL_ONE), Err(Rejection::NotReady.into()));

    machine.paid(1, 1, 1);
    restock(&mut machine, 2);
    end(&mut machine, 1);
    machine.run(rerun(2, 6)).unwrap();
    upgrade(&mut machine);
    assert_eq!(counts(&machine), "6 available, 1 sold");
}
