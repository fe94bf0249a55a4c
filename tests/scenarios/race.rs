//! Concurrent purchases of one unit by many buyers, and of one buyer with a limit: each round has exactly the allowed
//! number of orders, and only definite rejections otherwise.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use anyhow::{Result, ensure};
use livedrop_harness::cluster::Cluster;
use livedrop_harness::rng::SeededRng;
use livedrop_harness::workload::race::{self, OutcomeCounts};
use livedrop_harness::workload::shop::Shop;

use super::{Report, conclude};

/// Tokens are valid for fifteen minutes.
const ROUNDS_PER_SIGN_IN: usize = 200;
/// A buyer may have unpaid orders in this many drops of a creator that have a limit.
const ROUNDS_PER_BUYER: usize = 5;

/// The kind of race.
#[derive(Debug, Clone, Copy)]
pub enum RaceKind {
    /// Many buyers for one unit.
    OneUnit,
    /// One buyer with a limit of two, and enough stock.
    OneBuyer,
}

/// Runs `rounds` rounds of `rivals` concurrent requests through all nodes.
pub async fn run(
    cluster: &mut Cluster,
    seed: &SeededRng,
    kind: RaceKind,
    rounds: usize,
    rivals: usize,
) -> Result<Report> {
    let mut report = Report::new(&format!("{rounds} rounds of {rivals} parallel requests: {kind:?}"));
    let mut shop = Shop::open(cluster, seed.seed(), rivals.max(rounds.div_ceil(ROUNDS_PER_BUYER))).await?;
    let (stock, limit, orders, code) = match kind {
        RaceKind::OneUnit => (1, 0, 1, "409 sold_out"),
        RaceKind::OneBuyer => (u64::try_from(rivals)?, 2, 2, "409 limit_reached"),
    };
    let refused = u64::try_from(rivals)? - orders;
    let expected =
        OutcomeCounts { acknowledged: orders, rejected: BTreeMap::from([(code.to_owned(), refused)]), undecided: 0 };
    let mut took: Vec<Duration> = Vec::new();
    for round in 0..rounds {
        if round > 0 && round % ROUNDS_PER_SIGN_IN == 0 {
            shop.sign_in_again().await?;
        }
        let drop_id = shop.open_drop(stock, limit).await?;
        let one_buyer = matches!(kind, RaceKind::OneBuyer).then_some(round / ROUNDS_PER_BUYER);
        let began = Instant::now();
        let counts = race::run(&shop, &drop_id, &format!("{round}"), rivals, one_buyer).await?;
        took.push(began.elapsed());
        ensure!(counts == expected, "round {round}: expected {expected:?}, got {counts:?}");
    }
    report.add_line(format!("every round: {orders} x 201 and {refused} x {code}"));
    report.add_durations("a round took", &took);
    conclude(cluster, &mut shop, &mut report).await?;
    Ok(report)
}
