//! Orders with several tax rates are moved, swapped, refunded and disputed, while their drops are corrected and leaders
//! are killed. Receipts, journal, earnings and the gateway agree to the cent, and numbers have no gap or repeat.
//!
//! A run goes on after a disagreement, and fails at its end with all of them.

mod audit;
mod order;
mod tariff;

use std::collections::BTreeMap;
use std::fmt::Debug;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::{Duration, Instant};

use anyhow::{Result, ensure};
use futures_util::future::join_all;
use livedrop_harness::cluster::Cluster;
use livedrop_harness::gateway::{self, Gateway};
use livedrop_harness::rng::SeededRng;
use livedrop_harness::workload::shop::Shop;

pub use super::after_sales::Parameters;
use super::{Creator, MARKETS, WEBHOOKS};
use crate::{Report, payments, sale};
use order::{Order, Seller, Step};

/// Passwords are slow to check, so buyers sign in again only when half of the life of their tokens is over.
const SIGN_IN_INTERVAL: Duration = Duration::from_secs(450);

#[derive(Default)]
struct Disagreements(Vec<String>);

impl Disagreements {
    fn compare<T: PartialEq + Debug>(&mut self, what: &str, shown: T, expected: T) {
        if shown != expected {
            self.0.push(format!("{what}: {shown:?}, not {expected:?}"));
        }
    }

    fn note<T>(&mut self, result: Result<T>) -> Option<T> {
        result.inspect_err(|error| self.0.push(format!("{error:#}"))).ok()
    }
}

/// Needs a cluster with the [`options`](super::options) of the mode.
pub async fn run(cluster: &mut Cluster, gateway: &Gateway, seed: &SeededRng, size: Parameters) -> Result<Report> {
    let mut report = Report::new(&format!("bills and journals of {} orders, {:?} mode", size.orders, size.mode));
    let mut shop = Shop::open(cluster, seed.seed(), size.concurrency).await?;
    let mut signed_in_at = Instant::now();
    let mut rng = seed.clone();
    gateway::send_webhooks_with(gateway, &shop.urls, &WEBHOOKS, seed);

    let mut found = Disagreements::default();
    let mut steps = BTreeMap::<Step, usize>::new();
    let mut drop_ids = Vec::new();
    let mut seen = Vec::new();
    for index in 0..size.drops {
        if signed_in_at.elapsed() > SIGN_IN_INTERVAL {
            shop.sign_in_again().await?;
            signed_in_at = Instant::now();
        }
        let creator = Creator::open(cluster, gateway, &shop, size.mode, index).await?;
        let seller = Seller::open(gateway, creator, MARKETS[index % MARKETS.len()].0, index % 2 == 1).await?;

        gateway::add_random_faults(gateway, &SeededRng::new(rng.next_u64()));
        let results = sell(cluster, &seller, index, size, &mut rng).await?;
        let orders: Vec<Order> = results.into_iter().filter_map(|result| found.note(result)).collect();
        gateway.plan(|plan| plan.clear());
        // A new leader reads the events whose webhooks were lost.
        super::replace_leader(cluster).await?;

        seen.extend(audit::settle(&seller, &orders, &mut found).await);
        let summary = audit::check(&seller, &orders, &mut found).await;
        if let Some(summary) = found.note(summary) {
            report.add_line(summary);
        }
        for step in orders.iter().flat_map(|order| &order.steps) {
            *steps.entry(*step).or_default() += 1;
        }
        drop_ids.push(seller.drop_id);
    }

    report.operations = size.orders as u64;
    report.faults = (size.drops * (size.leader_kills + 1)) as u64;
    report.add_line(format!("{} leaders were killed, and the orders had {steps:?}", report.faults));
    let untried: Vec<&Step> = order::STEPS.iter().chain(&order::ENDS).filter(|it| !steps.contains_key(*it)).collect();
    found.compare("steps that were never taken", untried, Vec::new());

    let drop_ids: Vec<&str> = drop_ids.iter().map(String::as_str).collect();
    found.note(payments::check(cluster, gateway, &shop, &drop_ids, &seen, &mut report).await);
    ensure!(found.0.is_empty(), "{} disagreements:\n{}", found.0.len(), found.0.join("\n"));
    Ok(report)
}

/// Takes the orders of one drop from their cart to their last step, while leaders are killed.
async fn sell(
    cluster: &mut Cluster,
    seller: &Seller<'_>,
    index: usize,
    size: Parameters,
    rng: &mut SeededRng,
) -> Result<Vec<Result<Order>>> {
    let numbers = index * size.orders / size.drops..(index + 1) * size.orders / size.drops;
    let done = AtomicUsize::new(0);
    let buy = async |buyer: usize, mut rng: SeededRng| {
        let mut own = Vec::new();
        for number in numbers.clone().skip(buyer).step_by(size.concurrency) {
            own.push(seller.serve(buyer, number, &mut rng).await);
            done.fetch_add(1, Ordering::Relaxed);
        }
        own
    };

    let buyers = join_all((0..size.concurrency).map(|buyer| buy(buyer, SeededRng::new(rng.next_u64()))));
    let (all, kills) = tokio::join!(buyers, sale::kill_leaders(cluster, &done, numbers.len(), size.leader_kills));
    kills?;
    Ok(all.into_iter().flatten().collect())
}
