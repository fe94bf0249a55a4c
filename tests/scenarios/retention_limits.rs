//! The log and the event feed stay within their size limits automatically.

use std::time::Instant;

use anyhow::{Context, Result, ensure};
use livedrop_harness::cluster::{Cluster, Options, STATE_TIMEOUT};
use livedrop_harness::history::{History, Record};
use livedrop_harness::rng::SeededRng;
use livedrop_harness::wait;
use livedrop_harness::workload::sale::Sale;
use livedrop_harness::workload::shop::Shop;
use livedrop_jepsen::checker::replica_hash;

use super::Report;

const MIB: u64 = 1 << 20;
const BUYERS: usize = 64;
/// Purchases that are started whenever none are waiting.
const PURCHASES_PER_ROUND: usize = 2_000;
/// The allowed excess of the log: growth between two checks, and entries after the last snapshot.
const OVERSHOOT_MAX: u64 = 24 * MIB;

/// The lowest allowed limits.
pub fn options(options: Options) -> Options {
    let options = options.set("raft", "keep_bytes", MIB).set("events", "keep_bytes", MIB);
    options.set("storage", "write_buffer_bytes", MIB)
}

/// Needs a cluster with these [`options`]. Sells until every node has purged some of both.
pub async fn run(cluster: &mut Cluster, seed: &SeededRng) -> Result<Report> {
    let mut report = Report::new("a log and a feed of 1 MiB each");
    let shop = Shop::open(cluster, seed.seed(), BUYERS).await?;
    let drop_id = shop.open_drop(100_000_000, 0).await?;
    let sale = Sale::start(&shop, &drop_id, "bounded", usize::MAX / 4, BUYERS);
    let began = Instant::now();
    let (logs, feed) = wait::until("every node to purge log and feed", 3 * STATE_TIMEOUT, async || {
        if sale.waiting() == 0 {
            sale.admit(PURCHASES_PER_ROUND);
        }
        let mut logs = Vec::new();
        for id in cluster.ids() {
            let purged = cluster.metric(id, "livedrop_raft_purged_index").await?;
            ensure!(purged > 0.0, "node {id} has all of its log");
            logs.push(cluster.metric(id, "livedrop_log_disk_bytes").await? as u64);
        }
        let feed = oldest_index(cluster, &shop).await?;
        ensure!(feed > 1, "all of the feed is there");
        Ok((logs, feed))
    })
    .await?;
    let (served, _) = sale.close().await?;
    let index = cluster.applied_index(1).await?;
    report.add_line(format!(
        "{} purchases, {index} entries in {:.1} s: logs of {:?} MiB, and the feed begins at {feed}",
        served.acknowledged,
        began.elapsed().as_secs_f32(),
        logs.iter().map(|bytes| bytes >> 20).collect::<Vec<_>>(),
    ));
    wait::until("the logs to be within their limits", STATE_TIMEOUT, async || {
        for id in cluster.ids() {
            let bytes = cluster.metric(id, "livedrop_log_disk_bytes").await? as u64;
            ensure!(bytes <= MIB + OVERSHOOT_MAX, "the log of node {id} has {bytes} bytes");
        }
        Ok(())
    })
    .await?;
    let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
    let index = cluster.applied_index(leader).await?;
    cluster.wait_applied(index, STATE_TIMEOUT).await?;
    let mut history = History::default();
    cluster.hashes().await?.into_iter().for_each(|read| history.push(Record::Hash(read)));
    report.add_line(format!("replica hash: {}", replica_hash::check(&history)));
    ensure!(replica_hash::check(&history).holds(), "the nodes differ");
    Ok(report)
}

/// The first log index of the feed.
async fn oldest_index(cluster: &Cluster, shop: &Shop) -> Result<u64> {
    let url = format!("{}/v1/admin/events?limit=1", cluster.url(1));
    let page = shop.api.get(&url, Some(&cluster.operator(1)?)).await?.expect_status(200, "the feed")?;
    page.body["oldest_index"].as_str().context("the feed says where it begins")?.parse().context("an index")
}
