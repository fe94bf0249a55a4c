//! The leader's disk becomes slow: leadership moves to another node with little effect on buyers, and not back to the
//! slow one.

use std::time::{Duration, Instant};

use anyhow::{Result, ensure};
use livedrop_harness::cluster::{Cluster, Options, STATE_TIMEOUT};
use livedrop_harness::rng::SeededRng;
use livedrop_harness::wait;
use livedrop_harness::workload::probe::Probe;
use livedrop_harness::workload::shop::Shop;

use super::{Report, conclude};

const BUYERS: usize = 20;
/// The limit for a sync, and its duration on the slow disk.
const SYNC_LIMIT_MS: u64 = 60;
const SLOW_SYNC: Duration = Duration::from_millis(120);

pub fn options(options: Options) -> Options {
    options.with_slow_disks().set("storage", "slow_sync_ms", SYNC_LIMIT_MS)
}

/// Needs a cluster with these [`options`]. `until_cleared` also waits half a minute until the alarm clears.
pub async fn run(cluster: &mut Cluster, seed: &SeededRng, until_cleared: bool) -> Result<Report> {
    let mut report = Report::new("the leader's disk becomes slow");
    let mut shop = Shop::open(cluster, seed.seed(), BUYERS).await?;
    let drop_id = shop.open_drop(1_000_000, 0).await?;
    let probe = Probe::start(&shop, &drop_id, &seed.seed().to_string());
    shop.recorder.wait_acknowledged(20, STATE_TIMEOUT).await?;
    let slow = cluster.wait_leader(STATE_TIMEOUT).await?;
    cluster.set_sync_delay(slow, SLOW_SYNC)?;
    let began = Instant::now();
    let leader = wait::until("another leader", STATE_TIMEOUT, async || {
        let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
        ensure!(leader != slow, "the slow node leads");
        Ok(leader)
    })
    .await?;
    report.add_line(format!("node {leader} leads instead of {slow} after {:.1} s", began.elapsed().as_secs_f32()));
    ensure!(cluster.metric(slow, "livedrop_disk_slow").await? > 0.0, "node {slow} raises no alarm");
    ensure!(cluster.metric(leader, "livedrop_disk_slow").await? == 0.0, "node {leader} is not slow");
    let status = cluster.operate(&["status"])?;
    ensure!(status.contains("disk_slow: "), "the status does not report it: {status}");
    shop.recorder.wait_acknowledged(shop.recorder.acknowledged() + 50, STATE_TIMEOUT).await?;
    let healthy = cluster.ids().into_iter().filter(|id| *id != slow);
    let expected: Vec<String> = healthy.map(|id| format!("node {id} is the leader")).collect();
    let output = cluster.operate(&["leader", "transfer"])?;
    ensure!(expected.iter().any(|text| output.contains(text)), "leadership went back to the slow node: {output}");
    shop.recorder.wait_acknowledged(shop.recorder.acknowledged() + 50, STATE_TIMEOUT).await?;
    cluster.set_sync_delay(slow, Duration::ZERO)?;
    if until_cleared {
        let began = Instant::now();
        wait::until("the alarm to clear", 2 * STATE_TIMEOUT, async || {
            ensure!(cluster.metric(slow, "livedrop_disk_slow").await? == 0.0, "it is still raised");
            Ok(())
        })
        .await?;
        report.add_line(format!("the alarm cleared after {:.1} s", began.elapsed().as_secs_f32()));
    }
    let undecided = probe.finish().await?;
    ensure!(undecided == 0, "{undecided} purchases were never decided");
    conclude(cluster, &mut shop, &mut report).await?;
    Ok(report)
}
