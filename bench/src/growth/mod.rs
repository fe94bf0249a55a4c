//! Times every feature through pages, the API and `livedropctl`, in a small shop and in one with ten times the data.
//!
//! Each shop is one node, and they are asked in turn, so that a change of the machine's speed affects both.
//!
//! Before each sample one of the seller's sales changes. That outdates all that is cached for one log entry, such as
//! pages, and what is remembered of her sales. Each search has new words. What is cached by a version that a sale does
//! not change, such as a product's JSON, stays cached, as it does in a shop that sells.

mod features;
mod report;
mod seed;
mod shop;
mod timing;

use std::time::Duration;

use anyhow::ensure;
use clap::Args;

use crate::{RunArgs, interrupt};
use features::Feature;
use report::{Report, Row};
use seed::Size;
use shop::Shop;
use timing::Cost;

/// How many times as much the large shop has.
const FACTOR: u32 = 10;
/// Two of these pass before each sample, since the page cache serves a page that is in great demand for 100 ms, even if
/// it is outdated.
const PAUSE: Duration = Duration::from_millis(50);
/// The nodes are idle if together they use less than this share of a CPU.
const IDLE_SHARE: f64 = 0.15;

#[derive(Debug, Args)]
#[command(mut_arg("seconds", |seconds| seconds.hide(true)), mut_arg("rounds", |rounds| rounds.default_value("5")))]
pub struct GrowthArgs {
    #[command(flatten)]
    run: RunArgs,
    /// Products in the small shop; each hundred come with 40 orders and followers, and 10 drops
    #[arg(long, default_value_t = 1_000, value_parser = clap::value_parser!(u32).range(20..=10_000))]
    products: u32,
}

pub fn run(args: &GrowthArgs) -> anyhow::Result<()> {
    let mut features = features::all();
    features.retain(|feature| args.run.is_selected(&feature.name()));
    ensure!(!features.is_empty(), "--only leaves nothing to measure");

    let mut small = Shop::open(&args.run, Size::with_products(args.products))?;
    let mut large = Shop::open(&args.run, small.size.times(FACTOR))?;
    // The nodes still index products and send emails, which would count towards the first requests.
    ensure!(wait_until_idle([&small, &large], Duration::from_secs(1), 600)?, "the nodes do not become idle");

    // A feature that fails does not lose the figures of the others.
    let mut rows = Vec::new();
    let mut failures = Vec::new();
    for (number, feature) in features.iter().enumerate() {
        eprintln!("{} of {}: {}", number + 1, features.len(), feature.name());
        match measure(feature, &mut small, &mut large, args.run.rounds) {
            Ok(row) => rows.push(row),
            Err(error) => failures.push(format!("{}: {error:#}", feature.name())),
        }
        interrupt::check()?;
    }

    Report::new(&args.run, small.size, large.size, rows).publish(&args.run.to)?;
    ensure!(failures.is_empty(), "{} features failed:\n{}", failures.len(), failures.join("\n"));
    Ok(())
}

fn measure(feature: &Feature, small: &mut Shop, large: &mut Shop, rounds: u32) -> anyhow::Result<Row> {
    // The first request pays for what a process does only once.
    timing::prepare(feature, small)?.take(small)?;
    timing::prepare(feature, large)?.take(large)?;

    let mut in_small = Vec::new();
    let mut in_large = Vec::new();
    for _ in 0..rounds {
        interrupt::check()?;
        let for_small = timing::prepare(feature, small)?;
        let for_large = timing::prepare(feature, large)?;
        std::thread::sleep(PAUSE);
        // The median leaves out a sample for which this gives up.
        wait_until_idle([small, large], PAUSE, 10)?;

        in_small.push(for_small.take(small)?);
        in_large.push(for_large.take(large)?);
    }
    Ok(Row::new(feature, Cost::median(&in_small), Cost::median(&in_large)))
}

/// Returns whether both nodes were idle during one of so many intervals.
fn wait_until_idle(shops: [&Shop; 2], interval: Duration, tries: u32) -> anyhow::Result<bool> {
    let cpu_time = || shops.iter().map(|shop| shop.cpu_time()).sum::<anyhow::Result<Duration>>();
    for _ in 0..tries {
        interrupt::check()?;
        let before = cpu_time()?;
        std::thread::sleep(interval);
        if cpu_time()? - before < interval.mul_f64(IDLE_SHARE) {
            return Ok(true);
        }
    }
    Ok(false)
}
