//! A search for ways around the three promises about one client, which `docs/sellers/fairness.md` states.
//!
//! Each seed plays one story: a script with its own habits meets a drop with the usual defaults, and honest buyers come
//! by. `PROPTEST_CASES` sets the number of stories, and `PROPTEST_RNG_SEED` where their seeds begin.

mod promises;
mod script;
pub(crate) mod shop;

use std::collections::{BTreeMap, BTreeSet};

use proptest::test_runner::{Config, RngSeed};

use self::promises::Promise;
use self::script::{Dice, Script};
use self::shop::{Demand, PAYMENT_HOLD_MS, Shop};
use crate::MINUTE_MS;
use crate::storage::state_version::LATEST;

/// A story has up to 200 commands and some hours of ticks, so the usual number of cases is divided by this.
const CASES_PER_STORY: u32 = 4;

const DEMANDS: [Demand; 6] = [
    Demand::Steady,
    Demand::RequiredFields { sends_mail: false },
    Demand::RequiredFields { sends_mail: true },
    Demand::Protected,
    Demand::Room,
    Demand::ProtectedRoom,
];

struct Story {
    broken: Option<(Promise, String)>,
    units: u64,
    networks: u8,
    payment_hold_ms: u64,
    /// What the script has bought within the first hold time.
    bought: u32,
    longest_delay_ms: u64,
}

fn play(version: u32, seed: u64) -> Story {
    let mut dice = Dice::new(seed);
    let demand = dice.choose(&DEMANDS);
    let stocks = dice.choose::<&[u64]>(&[&[1], &[1], &[2], &[1, 1], &[1, 12], &[5], &[30], &[30], &[500]]);

    // The promises must not depend on the time that an operator gives to payments.
    let payment_hold_ms = dice.choose(&[PAYMENT_HOLD_MS, PAYMENT_HOLD_MS, PAYMENT_HOLD_MS, 4 * PAYMENT_HOLD_MS]);

    let mut shop = Shop::new(version, demand, stocks);
    shop.payment_hold_ms = payment_hold_ms;
    let mut script = Script::new(dice, shop);
    let broken = script.play().err();
    Story {
        broken: broken.map(|(promise, text)| (promise, format!("seed {seed}, {demand:?} with {stocks:?}: {text}"))),
        units: stocks.iter().sum(),
        networks: script.networks,
        payment_hold_ms,
        bought: script.watch.bought_in_first_hold,
        longest_delay_ms: script.watch.longest_delay_ms,
    }
}

#[test]
fn no_script_gets_around_the_promises() {
    let config = Config::default();
    let first_seed = if let RngSeed::Fixed(seed) = config.rng_seed { seed } else { 0 };
    let stories = u64::from(config.cases / CASES_PER_STORY);

    let mut best = BTreeMap::<_, u32>::new();
    let mut longest_delay_ms = 0;
    for seed in first_seed..first_seed + stories {
        let story = play(LATEST, seed);
        assert_eq!(story.broken, None);

        let bought = best.entry((story.units, story.networks)).or_default();
        *bought = story.bought.max(*bought);
        longest_delay_ms = story.longest_delay_ms.max(longest_delay_ms);
    }

    println!("{stories} stories from seed {first_seed}; the longest delay was {} s", longest_delay_ms / 1_000);
    for ((units, networks), bought) in best.into_iter().filter(|((units, _), _)| *units >= 30) {
        println!("with {networks} networks, the best script bought {bought} of {units} in the first hold time");
    }
}

#[test]
fn the_search_breaks_each_promise_in_state_version_8() {
    let mut broken = BTreeSet::new();
    for seed in 0..1_000 {
        if let Some((promise, text)) = play(8, seed).broken
            && broken.insert(promise)
        {
            println!("{promise:?}: {text}");
        }
        if broken.len() == Promise::ALL.len() {
            return;
        }
    }
    panic!("only {broken:?} were broken");
}

#[test]
fn the_search_finds_a_delay_of_65_minutes_in_state_version_9() {
    // Such a script is among a few thousand, so the search begins shortly before the first.
    for seed in 5_750..20_000 {
        let story = play(9, seed);
        if story.payment_hold_ms == PAYMENT_HOLD_MS && story.longest_delay_ms >= 65 * MINUTE_MS {
            let (promise, text) = story.broken.expect("that is more than an hour");
            println!("{promise:?}: {text}");
            return;
        }
    }
    panic!("no script with the default terms of payment has delayed a buyer that long");
}
