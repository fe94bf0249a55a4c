//! All nodes crash at the same time under load, and restart.

use std::time::Instant;

use anyhow::Result;
use livedrop_harness::cluster::{Cluster, STATE_TIMEOUT};
use livedrop_harness::rng::SeededRng;
use livedrop_harness::workload::sale::Sale;
use livedrop_harness::workload::shop::Shop;

use super::{Report, conclude};

const CONCURRENCY: usize = 64;

/// Kills all nodes when half of `units` are sold; the sale continues after the restart.
pub async fn run(cluster: &mut Cluster, seed: &SeededRng, units: usize) -> Result<Report> {
    let mut report = Report::new(&format!("all {} nodes killed at once, {units} units", cluster.urls().len()));
    let mut shop = Shop::open(cluster, seed.seed(), CONCURRENCY).await?;
    let drop_id = shop.open_drop(u64::try_from(units)?, 0).await?;
    let sale = Sale::start(&shop, &drop_id, &seed.seed().to_string(), units, CONCURRENCY);
    sale.admit(units);
    shop.recorder.wait_acknowledged(u64::try_from(units / 2)?, STATE_TIMEOUT).await?;
    let waiting = sale.waiting();
    for id in cluster.ids() {
        shop.recorder.fault("kill", id);
        cluster.kill(id)?;
    }
    report.add_line(format!("{} acknowledged before, {waiting} remaining", shop.recorder.acknowledged()));
    let began = Instant::now();
    for id in cluster.ids() {
        cluster.start(id)?;
    }
    cluster.wait_ready(STATE_TIMEOUT).await?;
    report.add_line(format!("all ready {} ms after the restart", began.elapsed().as_millis()));
    let (served, _) = sale.finish().await?;
    report.add_line(format!("{served:?}"));
    conclude(cluster, &mut shop, &mut report).await?;
    Ok(report)
}
