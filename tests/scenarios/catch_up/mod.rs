//! A node that was down until its log entries were purged catches up by snapshot, while the others continue to sell.

pub mod large_shop;

use std::time::Instant;

use anyhow::{Result, ensure};
use livedrop_harness::cluster::{Cluster, STATE_TIMEOUT};
use livedrop_harness::rng::SeededRng;
use livedrop_harness::wait;
use livedrop_harness::workload::sale::Sale;
use livedrop_harness::workload::shop::Shop;

use super::{Report, conclude};

const CONCURRENCY: usize = 16;
const PURCHASES_MAX: usize = 1_000_000;

/// The node is away for `missed` log entries, which must be more than can be in flight: at least 100.
/// Needs a cluster with a short log, [`livedrop_harness::cluster::Options::with_a_short_log`].
pub async fn run(cluster: &mut Cluster, seed: &SeededRng, missed: u64) -> Result<Report> {
    let mut report = Report::new("a node that was away for longer than the kept log");
    let mut shop = Shop::open(cluster, seed.seed(), CONCURRENCY).await?;
    let drop_id = shop.open_drop(u64::try_from(PURCHASES_MAX)?, 0).await?;
    let sale = Sale::start(&shop, &drop_id, &seed.seed().to_string(), PURCHASES_MAX, CONCURRENCY);
    sale.admit(PURCHASES_MAX);

    let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
    let away = cluster.ids().into_iter().find(|id| *id != leader).expect("three nodes");
    shop.recorder.wait_acknowledged(100, STATE_TIMEOUT).await?;
    let applied = cluster.applied_index(away).await?;
    shop.recorder.fault("kill", away);
    cluster.kill(away)?;
    let beyond = cluster.applied_index(leader).await? + missed;
    // That many entries take as long as the machine needs for them.
    let timeout = wait::stretched(STATE_TIMEOUT);
    let purged = wait::until("the leader to purge entries that the stopped node needs", timeout, async || {
        let purged = cluster.purged_index(leader).await?;
        ensure!(purged > beyond, "the log is purged up to {purged}, the node was at {applied}");
        Ok(purged)
    })
    .await?;
    report
        .add_line(format!("node {away} was killed at index {applied}; the leader's log is purged up to {purged} now"));

    let began = Instant::now();
    cluster.start(away)?;
    cluster.wait_ready(STATE_TIMEOUT).await?;
    report.add_line(format!("ready {} ms after its start, under load", began.elapsed().as_millis()));
    let target = cluster.applied_index(leader).await?;
    cluster.wait_applied(target, STATE_TIMEOUT).await?;
    report.add_line(format!("at index {target} after {} ms", began.elapsed().as_millis()));
    let (served, _) = sale.close().await?;
    report.add_line(format!("{served:?}"));
    conclude(cluster, &mut shop, &mut report).await?;
    Ok(report)
}
