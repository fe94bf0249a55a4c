use std::cell::Cell;

use super::*;
use crate::MemView;
use crate::catalogue::products::{Command, Create, Retire};
use crate::foundation::commands;
use crate::machine::scheduler::{Tick, needs_backfill};
use crate::machine::state_machine::testing::{Machine, product};
use crate::storage::view::Row;

const CREATOR: AccountId = AccountId::from_u128(1);

fn add(machine: &mut Machine, n: u128, name: &str, is_draft: bool) {
    let create = Create { name: name.into(), draft: Some(is_draft), ..product(n, 1) };
    machine.run_unchecked(Command::Create(create)).expect("the creator is allowed");
}

fn backfill(machine: &mut Machine, budget: u32) {
    while needs_backfill(&machine.view).expect("in-memory reads do not fail") {
        machine.run(commands::Command::Scheduler(Tick::new(budget).with_backfill())).expect("ticks are not rejected");
    }
}

/// The names on all pages.
fn names(view: &dyn View, text: &str, is_draft: Option<bool>, limit: usize) -> Vec<String> {
    let (mut names, mut after) = (Vec::new(), None);
    loop {
        let query = CatalogQuery { creator: CREATOR, is_draft, text };
        let (found, next) = catalog(view, query, after.as_ref(), limit).expect("in-memory reads do not fail");
        assert!(found.len() <= limit);
        names.extend(found.into_iter().map(|product| product.name));
        if next.is_none() {
            return names;
        }
        after = next;
    }
}

#[test]
fn search_finds_the_same_products_before_and_after_the_backfill() {
    let mut machine = Machine::at_version(1).and_creator();
    for (n, name) in [(1, "Heron tee"), (2, "Tea teapot"), (3, "Heron mug"), (4, "Old tee")] {
        add(&mut machine, n, name, false);
    }
    let check = |machine: &Machine, text: &str, is_draft, expected: &[&str]| {
        for limit in [1, 2, 10] {
            let mut found = names(&machine.view, text, is_draft, limit);
            found.sort();
            assert_eq!(found, expected, "{text:?} in pages of {limit}");
        }
    };
    check(&machine, "TE", None, &["Heron tee", "Old tee", "Tea teapot"]);
    assert!(!machine.view.0.keys().any(|key| key[0] == keys::PRODUCT_BY_WORD), "not before state version 4");
    machine.activate_latest_version();
    add(&mut machine, 5, "Héron poster", true);
    let retire = Retire { product_id: ProductId::from_u128(4), creator_id: CREATOR };
    machine.run(Command::Retire(retire)).expect("it exists");
    for _ in 0..2 {
        check(&machine, "te", None, &["Heron tee", "Tea teapot"]);
        check(&machine, "mu heron", None, &["Heron mug"]);
        check(&machine, "heron", Some(true), &["Héron poster"]);
        check(&machine, "heron", Some(false), &["Heron mug", "Heron tee"]);
        check(&machine, "eron", None, &[]);
        check(&machine, "?!", None, &[]);
        backfill(&mut machine, 2);
    }
    assert_eq!(names(&machine.view, "", None, 3), ["Héron poster", "Heron mug", "Tea teapot", "Heron tee"]);
}

/// Counts the rows that are read.
struct Counting<'a>(&'a MemView, Cell<usize>);

impl View for Counting<'_> {
    fn get(&self, key: &[u8]) -> Result<Option<Vec<u8>>, FatalError> {
        self.1.set(self.1.get() + 1);
        self.0.get(key)
    }

    fn scan(&self, from: &[u8], to: &[u8], order: ScanOrder, limit: usize) -> Result<Vec<Row>, FatalError> {
        self.0.scan(from, to, order, limit).inspect(|rows| self.1.set(self.1.get() + rows.len()))
    }
}

#[test]
fn a_page_of_5_000_products_reads_at_most_twice_the_rows_of_500() {
    let mut machine = Machine::with_creator();
    backfill(&mut machine, 100);
    let mut rows_after = |numbers: std::ops::RangeInclusive<u128>| {
        for n in numbers {
            add(&mut machine, n, &format!("Heron print {n:04}"), n % 5 == 0);
        }
        [("", None), ("", Some(true)), ("heron", None), ("print 0123", None), ("otter", None)].map(
            |(text, is_draft)| {
                let view = Counting(&machine.view, Cell::new(0));
                catalog(&view, CatalogQuery { creator: CREATOR, is_draft, text }, None, 20).expect("it is in memory");
                view.1.get()
            },
        )
    };
    let (few, many) = (rows_after(1..=500), rows_after(501..=5_000));
    assert!(few.iter().zip(many).all(|(few, many)| many <= 2 * few), "{few:?} and {many:?}");
    assert_eq!(names(&machine.view, "print heron", None, 100).len(), 5_000);
}
