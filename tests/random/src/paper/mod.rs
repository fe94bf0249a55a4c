//! A seller keeps her own count on paper, and tells the studio's forms what she does. After each step, the shop must
//! offer no more than she has, and everything that she has put on sale.

mod ledger;
mod steps;
mod studio;

use std::collections::BTreeSet;
use std::ops::Range;
use std::thread;
use std::time::{Duration, Instant};

use livedrop_in_process_shop::Options;

use crate::rng::Rng;
use crate::run::STACK_BYTES;
use crate::site::Site;
use crate::{number, search};
use ledger::{Fault, Mismatch};
use steps::Story;

const SEEDS: Range<u64> = 1..7;
const STORY_STEPS: usize = 50;
/// The first state version with sales by link.
const LINKS_VERSION: u32 = 9;
/// The first one with *Already paid*.
const PAID_SALES_VERSION: u32 = 10;

/// Returns the first mismatch, with the story that leads to it.
fn play(seed: u64, options: Options) -> Option<(Mismatch, String)> {
    let play = move || {
        let state_version = options.state_version;
        let site = Site::open_with(seed, options);
        let mut story = Story::begin(&site, Rng::new(seed), state_version);
        for _ in 0..STORY_STEPS {
            if let Err(mismatch) = story.take_step() {
                return Some((mismatch, search::numbered(&story.sentences)));
            }
        }
        None
    };
    thread::scope(|scope| {
        let thread = thread::Builder::new().stack_size(STACK_BYTES).spawn_scoped(scope, play);
        thread.expect("a thread can be started").join().unwrap_or_else(|reason| {
            panic!("The story of seed {seed} breaks off: {:?}", reason.downcast_ref::<String>())
        })
    })
}

fn check_seed(seed: u64) {
    println!("seed {seed}");
    if let Some((mismatch, story)) = play(seed, Options::default()) {
        panic!("RANDOM_TEST_SEED={seed}: {mismatch:?}\n{story}");
    }
}

#[test]
fn counts_match_the_sellers_paper() {
    match (number("RANDOM_TEST_SEED"), number("RANDOM_TEST_MINUTES")) {
        (first, Some(minutes)) => {
            let end = Instant::now() + Duration::from_secs(60 * minutes);
            (first.unwrap_or(SEEDS.end)..).take_while(|_| Instant::now() < end).for_each(check_seed);
        }
        (Some(seed), None) => check_seed(seed),
        (None, None) => SEEDS.for_each(check_seed),
    }
}

#[test]
fn counts_of_state_version_8_differ_from_the_paper_both_ways() {
    let mut faults = BTreeSet::new();
    for seed in 1..40 {
        let options = Options { state_version: 8, ..Options::default() };
        faults.extend(play(seed, options).map(|(mismatch, _)| mismatch.fault));
        if faults == BTreeSet::from([Fault::OffersMore, Fault::KeepsFromSale]) {
            return;
        }
    }
    panic!("The stories find only {faults:?}");
}
