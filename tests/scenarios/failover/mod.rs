//! Measures the time without purchases after a leader failure: under constant load the leader is killed, paused or shut
//! down.

pub mod beside_etcd;

use std::time::Instant;

use anyhow::{Result, ensure};
use livedrop_harness::cluster::{Cluster, STATE_TIMEOUT};
use livedrop_harness::history::Fault;
use livedrop_harness::rng::SeededRng;
use livedrop_harness::workload::probe::{self, Probe};
use livedrop_harness::workload::shop::Shop;

use super::{Report, conclude, sell_out};

const BUYERS: usize = 50;

/// How the leader fails.
#[derive(Debug, Clone, Copy, PartialEq, Eq, clap::ValueEnum)]
pub enum FailureMode {
    /// SIGKILL.
    Kill,
    /// SIGSTOP, and SIGCONT after a new election: it continues as a stale leader.
    Pause,
    /// SIGTERM: it transfers its leadership before it exits.
    Stop,
}

/// Makes the leader fail `times` times, each time waiting for new purchases and for the node's return.
pub async fn run(cluster: &mut Cluster, seed: &SeededRng, how: FailureMode, times: usize) -> Result<Report> {
    let every = probe::PURCHASE_INTERVAL.as_millis();
    let mut report = Report::new(&format!("{how:?} of the leader {times} times, a new purchase every {every} ms"));
    let mut shop = Shop::open(cluster, seed.seed(), BUYERS).await?;
    let drop_id = shop.open_drop(1_000_000, 0).await?;
    let probe = Probe::start(&shop, &drop_id, &seed.seed().to_string());
    let (mut faults, mut back) = (Vec::new(), Vec::new());
    for _ in 0..times {
        let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
        wait_new_sales(&shop).await?;
        let at_ns = shop.recorder.fault(&format!("{how:?}"), leader);
        match how {
            FailureMode::Kill => cluster.kill(leader)?,
            FailureMode::Pause => cluster.pause(leader).await?,
            FailureMode::Stop => cluster.stop(leader).await?,
        }
        faults.push(Fault { what: format!("{how:?}"), node: leader, at_ns });
        cluster.wait_leader(STATE_TIMEOUT).await?;
        wait_new_sales(&shop).await?;
        let restarted = Instant::now();
        match how {
            FailureMode::Pause => cluster.resume(leader)?,
            FailureMode::Kill | FailureMode::Stop => cluster.start(leader)?,
        }
        cluster.wait_ready(STATE_TIMEOUT).await?;
        back.push(restarted.elapsed());
    }
    let undecided = probe.finish().await?;
    ensure!(undecided == 0, "{undecided} purchases were never decided");
    let outages = sell_out::outages(&shop.recorder.history(), &faults)?;
    report.add_durations("from the failure to the next acknowledged purchase", &outages);
    report.add_durations("from its return to all ready", &back);
    conclude(cluster, &mut shop, &mut report).await?;
    Ok(report)
}

/// Waits for new acknowledged purchases.
async fn wait_new_sales(shop: &Shop) -> Result<()> {
    shop.recorder.wait_acknowledged(shop.recorder.acknowledged() + 20, STATE_TIMEOUT).await
}
