//! A product with more open drops than a command reads of its ended ones.

use super::*;
use crate::selling::drops::DropOptions;

const LINKS: u128 = DROPS_MAX as u128 + 8;

fn link(n: u128) -> Schedule {
    Schedule { options: DropOptions::default().unlisted(Some(true)), ..plain(n, 1) }
}

fn behind_links(version: u32, first: Schedule) -> Machine {
    let mut machine = Machine::at_version(version).and_product();
    machine.run(first).unwrap();
    for n in 0..LINKS {
        machine.run_unchecked(link(100 + n)).unwrap();
    }
    machine
}

#[test]
fn sales_of_the_oldest_open_drop_are_counted() {
    let mut machine = behind_links(9, plain(1, 5));
    machine.paid(1, 1, 1);
    assert_eq!(counts(&machine), "45 available", "old logs must replay to their replies");

    machine.activate_latest_version();
    assert_eq!(counts(&machine), "44 available, 1 sold");
}

#[test]
fn any_number_of_links_take_their_units_from_the_open_drop() {
    let mut machine = shop(plain(1, 50));
    for n in 0..LINKS {
        let takeover_skus = Some(vec!["default".into()]);
        let shelf = Some(Box::new(ShelfUse { from_shelf: units(1), takeover_skus, ..ShelfUse::default() }));
        machine.run_unchecked(Schedule { shelf, ..link(100 + n) }).unwrap();
    }
    assert_eq!(drops::stock(&machine.view, FIRST).unwrap().available(), 10);

    adjust(&mut machine, Change::SoldElsewhere { units: 45, cancels_holds: false }).unwrap();
    assert_eq!(counts(&machine), "5 available, 45 gone");
}

#[test]
fn a_product_that_becomes_fresh_is_so_in_its_oldest_open_drop() {
    let mut machine = behind_links(10, plain(1, 5));
    let shelf = Some(Box::new(ShelfUse { fresh_products: Some(vec![PRODUCT]), ..ShelfUse::default() }));
    machine.run(Schedule { shelf, starts_at: LATER, ..plain(500, 1) }).unwrap();
    assert!(drops::get(&machine.view, FIRST).unwrap().unwrap().is_fresh(PRODUCT));

    // The batch in hand is that of the drop that opened first.
    adjust(&mut machine, Change::SoldElsewhere { units: 3, cancels_holds: false }).unwrap();
    assert_eq!(drops::stock(&machine.view, FIRST).unwrap().available(), 2);
}
