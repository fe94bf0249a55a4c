//! The shelves that the data of each release gets.
//!
//! `shelves.txt` has the counts of each good beside those of its items, from which a reader can work them out.

use std::collections::BTreeMap;

use expect_test::expect_file;
use livedrop_domain::members::ActivateVersion;
use livedrop_domain::scheduler::{self, Tick};
use livedrop_domain::shelf::{self, Counts, Good};
use livedrop_domain::state_machine::testing::Machine;
use livedrop_domain::view::ScanOrder;
use livedrop_domain::{Command, MemView, View, drops, event_log, invariants, keys, products, state_version};

use super::{open, release_archives, unpack, values};
use crate::common::directory;

#[tokio::test]
async fn data_of_every_release_gets_the_right_shelves() {
    let mut releases = release_archives();
    releases.sort();

    let mut text = String::new();
    for release in releases {
        let written = directory();
        unpack(&release, written.path());
        let whose = livedrop_store::read_identity(written.path()).expect("it is readable").expect("it has an owner");
        let store = open(written.path(), &whose);
        let upgraded = store.reader.read(|view| upgrade(view)).expect("no fault");
        text += &format!("# {}\n{}\n", release.display(), describe(&upgraded));
    }
    expect_file!["shelves.txt"].assert_eq(&text);
}

/// Activates the latest state version in a copy, and runs the backfills. The clock stands still, so that no drop ends.
fn upgrade(view: &dyn View) -> MemView {
    let meta = event_log::meta(view).expect("no fault");
    let mut machine = Machine { now: meta.clock, index: meta.index, ..Machine::default() };
    for table in 1..u8::MAX {
        machine.view.0.extend(view.scan(&[table], &[table + 1], ScanOrder::Forward, usize::MAX).expect("no fault"));
    }

    machine.run_unchecked(ActivateVersion { version: state_version::LATEST }).expect("it is supported");
    while scheduler::needs_backfill(&machine.view).expect("no fault") {
        machine.run_unchecked(Command::Scheduler(Tick::new(50).with_backfill())).expect("a tick is never rejected");
    }
    invariants::check(&machine.view).expect("every invariant holds");
    machine.view
}

/// One line for the goods that have the same items and counts.
fn describe(view: &MemView) -> String {
    let mut items: BTreeMap<Good, Vec<String>> = BTreeMap::new();
    for drop in values::<drops::Drop>(view, keys::DROP) {
        let goods = shelf::goods(view, &drop).expect("no fault");
        for (good, item) in goods.into_iter().zip(drops::stock(view, drop.id).expect("no fault").0) {
            let early = if drop.main_drop_id.is_some() { " early" } else { "" };
            items
                .entry(good)
                .or_default()
                .push(format!("{:?}{early} {}/{}/{}", drop.phase, item.available, item.held, item.sold));
        }
    }

    let mut shelves = shelf::Reader::new(view);
    let mut names: BTreeMap<String, Vec<String>> = BTreeMap::new();
    for (good, items) in items {
        let Counts { made, on_shelf, available, held, sold, needs_check, .. } =
            shelves.counts(&good).expect("no fault");
        let check = if needs_check { ", to check" } else { "" };
        let line = format!("{} => made {made}, shelf {on_shelf}, {available}/{held}/{sold}{check}", items.join(", "));
        let product = products::get(view, good.product_id).expect("no fault").expect("products are never deleted");
        names.entry(line).or_default().push(format!("{} {}", product.name, good.variant));
    }

    let mut text = "# Three numbers are available/held/sold.\n".to_owned();
    for (line, names) in names {
        text += &format!("{} like {}: {line}\n", names.len(), names[0].trim());
    }
    text
}
