//! A random test of the whole shop, as its users see it. docs/developers/testing.md says how to run and extend it.
//!
//! ```text
//!  generator ──► step ──► actors ──► site (API, pages, emails, clock) ──► view ──► rules ──► findings
//!      ▲                     └──► memory ───────────────────────────────────────────┘           │
//!      └──────────── view                                       known faults, or shrink ◄───────┘
//! ```

mod actors;
mod bill;
mod changes;
mod codes;
mod generator;
mod known_faults;
mod limits;
mod loans;
mod memory;
mod paper;
mod people;
mod plan;
mod postage;
mod rng;
mod rules;
mod run;
mod search;
mod shrink;
mod site;
mod steps;
mod view;
mod wishes;
mod workshop;

use std::env;
use std::ops::Range;
use std::time::{Duration, Instant};

use known_faults::{KNOWN_FAULTS, MENDED_FAULTS};
use run::{play_seed, play_steps};
use search::Search;

/// The seeds of every test run. New ones belong to `make random-test`, so that this test cannot fail by chance.
const SEEDS: Range<u64> = 1..13;

fn setting(name: &str) -> Option<String> {
    env::var(name).ok().filter(|value| !value.is_empty())
}

fn number(name: &str) -> Option<u64> {
    setting(name).map(|value| value.parse().unwrap_or_else(|_| panic!("{name} is not a number")))
}

#[test]
fn random_stories_meet_all_expectations() {
    let mut search = Search::new(setting("RANDOM_TEST_KNOWN_FAULTS"));
    match (number("RANDOM_TEST_SEED"), number("RANDOM_TEST_MINUTES")) {
        (first, Some(minutes)) => {
            let end = Instant::now() + Duration::from_secs(60 * minutes);
            (first.unwrap_or(SEEDS.end)..)
                .take_while(|_| Instant::now() < end)
                .for_each(|seed| _ = search.try_seed(seed));
        }
        (Some(seed), None) => println!("{}", search::numbered(&search.try_seed(seed).sentences)),
        (None, None) => SEEDS.for_each(|seed| _ = search.try_seed(seed)),
    }
    search.finish();
}

#[test]
fn a_seed_repeats_exactly() {
    let seed = number("RANDOM_TEST_SEED").unwrap_or(1);
    let first = play_seed(seed);
    for again in [play_seed(seed), play_steps(seed, &first.steps)] {
        assert_eq!(first.sentences, again.sentences, "seed {seed}");
        assert_eq!(first.faults, again.faults, "seed {seed}");
        assert_eq!(first.last_view, again.last_view, "seed {seed}: ids, times and log indexes are the same too");
    }
}

#[test]
fn no_mended_fault_occurs_again() {
    let mut complaints = Vec::new();
    for story in MENDED_FAULTS {
        let run = play_steps(1, &story());
        if let Some(fault) = run.faults.iter().find(|fault| fault.known_as.is_none()) {
            complaints.push(format!("{}\n{:?}", search::numbered(&run.sentences), fault.finding));
        }
    }
    assert!(complaints.is_empty(), "{}", complaints.join("\n\n"));
}

#[test]
fn every_known_fault_still_occurs() {
    let mut complaints = Vec::new();
    for known in KNOWN_FAULTS {
        let run = play_steps(1, &(known.story)());
        let story = search::numbered(&run.sentences);
        let behaviour = known.behaviour;
        if let Some(other) = run.faults.iter().find(|fault| fault.known_as.is_none()) {
            complaints.push(format!("The story of \"{behaviour}\" shows {:?}\n{story}", other.finding));
        } else if !run.faults.iter().any(|fault| fault.known_as == Some(behaviour)) {
            complaints.push(format!("If it is mended, remove \"{behaviour}\" from the known faults.\n{story}"));
        }
    }
    assert!(complaints.is_empty(), "{}", complaints.join("\n\n"));
}
