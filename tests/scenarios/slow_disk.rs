//! The leader's disk becomes slow: it raises an alarm, and goes on leading and selling. An operator's transfers do not
//! bring leadership back to it.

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
    wait::until("the alarm", STATE_TIMEOUT, async || {
        ensure!(cluster.metric(slow, "livedrop_disk_slow").await? > 0.0, "node {slow} raises none");
        Ok(())
    })
    .await?;
    report.add_line(format!("node {slow} raised the alarm after {:.1} s", began.elapsed().as_secs_f32()));
    let status = cluster.operate(&["status"])?;
    ensure!(status.contains("disk_slow: "), "the status does not report it: {status}");
    shop.recorder.wait_acknowledged(shop.recorder.acknowledged() + 50, STATE_TIMEOUT).await?;
    ensure!(cluster.wait_leader(STATE_TIMEOUT).await? == slow, "node {slow} has handed over");

    // The other nodes learn of the alarm by their next poll.
    wait::until("all nodes to know of the alarm", STATE_TIMEOUT, async || {
        for id in cluster.ids() {
            let url = format!("{}/v1/admin/nodes", cluster.url(id));
            let nodes = shop.api.get(&url, Some(&cluster.operator(id)?)).await?.body;
            ensure!(nodes.to_string().contains(r#""disk_slow":true"#), "node {id} knows only {nodes}");
        }
        Ok(())
    })
    .await?;
    for _ in 0..2 {
        cluster.operate(&["leader", "transfer"])?;
        ensure!(cluster.wait_leader(STATE_TIMEOUT).await? != slow, "leadership went to the slow node");
        shop.recorder.wait_acknowledged(shop.recorder.acknowledged() + 50, STATE_TIMEOUT).await?;
    }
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
