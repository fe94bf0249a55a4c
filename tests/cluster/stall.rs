//! Slow disks: an election, a restart and a backup on them, and recovery from a stall that outlasts the deadline of requests.

use std::time::Duration;

use anyhow::{Context, ensure};
use livedrop_harness::cluster::{Cluster, Options, STATE_TIMEOUT};
use livedrop_harness::wait;
use livedrop_harness::workload::shop::Shop;
use livedrop_harness::workload::steady_load::SteadyLoad;
use serde_json::Value;

use crate::seed;

const STALLED_SYNC: Duration = Duration::from_secs(3);
/// Longer than the time between two bursts of the load, and far below the deadline.
const SLOW_SYNC: Duration = Duration::from_millis(150);
const PURCHASES_PER_SECOND: usize = 60;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn every_node_sells_again_after_a_stall_under_steady_load() {
    let seed = seed("every_node_sells_again_after_a_stall_under_steady_load");
    let run = async |cluster: &mut Cluster| {
        let shop = Shop::open(cluster, seed.seed(), 10).await?;
        let drop_id = shop.open_drop(1_000_000, 0).await?;
        let load = SteadyLoad::start(&shop, &drop_id, "load", 1, PURCHASES_PER_SECOND);
        let mut number = 0;
        let mut buy = async |url: &str| {
            number += 1;
            shop.api.buy(url, &shop.buyers[0], &format!("probe-{number}"), &drop_id, 1).await
        };

        cluster.ids().into_iter().try_for_each(|id| cluster.set_sync_delay(id, STALLED_SYNC))?;
        wait::until("a purchase to time out", STATE_TIMEOUT, async || {
            ensure!(!buy(&shop.urls[0]).await.is_decided(), "it was decided");
            Ok(())
        })
        .await?;
        cluster.ids().into_iter().try_for_each(|id| cluster.set_sync_delay(id, SLOW_SYNC))?;
        wait::until("all nodes to sell", STATE_TIMEOUT, async || {
            for url in shop.urls.iter() {
                let outcome = buy(url).await;
                ensure!(outcome.is_ok(), "{url} responds {outcome:?}");
            }
            Ok(())
        })
        .await?;
        load.finish(0).await
    };
    Cluster::with(Options::three().with_slow_disks(), run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn nodes_with_slow_disks_elect_a_leader_and_sell() {
    let seed = seed("nodes_with_slow_disks_elect_a_leader_and_sell");
    let run = async |cluster: &mut Cluster| {
        let shop = Shop::open(cluster, seed.seed(), 1).await?;
        let drop_id = shop.open_drop(10, 0).await?;
        let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
        cluster.ids().into_iter().try_for_each(|id| cluster.set_sync_delay(id, Duration::from_millis(400)))?;
        cluster.kill(leader)?;

        wait::until("a sale", STATE_TIMEOUT, async || {
            let outcome = shop.api.buy(cluster.url(leader % 3 + 1), &shop.buyers[0], "only-one", &drop_id, 1).await;
            ensure!(outcome.is_ok(), "{outcome:?}");
            Ok(())
        })
        .await
    };
    Cluster::with(Options::three().with_slow_disks(), run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_node_that_restarts_during_a_sale_on_slow_disks_becomes_ready() {
    let seed = seed("a_node_that_restarts_during_a_sale_on_slow_disks_becomes_ready");
    let run = async |cluster: &mut Cluster| {
        let shop = Shop::open(cluster, seed.seed(), 10).await?;
        let drop_id = shop.open_drop(1_000_000, 0).await?;
        let follower = cluster.wait_leader(STATE_TIMEOUT).await? % 3 + 1;

        // New entries come faster than a sync ends, so the end of the log is never committed.
        cluster.ids().into_iter().try_for_each(|id| cluster.set_sync_delay(id, Duration::from_millis(400)))?;
        let load = SteadyLoad::start(&shop, &drop_id, "load", 1, PURCHASES_PER_SECOND);

        cluster.kill(follower)?;
        cluster.start(follower)?;
        cluster.wait_ready(2 * STATE_TIMEOUT).await?;
        load.finish(0).await
    };
    Cluster::with(Options::three().with_slow_disks(), run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_backup_comes_from_a_slow_disk_only_if_there_is_no_other() {
    let seed = seed("a_backup_comes_from_a_slow_disk_only_if_there_is_no_other");
    let run = async |cluster: &mut Cluster| {
        let shop = Shop::open(cluster, seed.seed(), 10).await?;
        let drop_id = shop.open_drop(1_000_000, 0).await?;
        let load = SteadyLoad::start(&shop, &drop_id, "load", 1, PURCHASES_PER_SECOND);

        cluster.set_sync_delay(1, Duration::from_millis(600))?;
        wait::until("the alarm", STATE_TIMEOUT, async || {
            ensure!(cluster.metric(1, "livedrop_disk_slow").await? > 0.0, "node 1 raises none");
            Ok(())
        })
        .await?;

        let view = shop.api.get(&format!("{}/v1/cluster", cluster.url(1)), None).await?.body;
        let nodes = view["nodes"].as_array().into_iter().flatten();
        let peers: Vec<&str> = nodes.filter_map(|node| node["peer"].as_str()).collect();
        let source_among = |peers: &[&str]| {
            let file = cluster.folder().join(format!("backup-{}", peers.len())).display().to_string();
            let printed =
                tokio::task::block_in_place(|| cluster.operate(&["backup", &file, "--peer", &peers.join(",")]))?;
            let manifest: Value = serde_json::from_str(&printed)?;
            manifest["node_id"].as_u64().with_context(|| format!("{manifest} names no node"))
        };

        ensure!(source_among(&peers)? != 1, "the slow node was chosen");
        ensure!(source_among(&peers[..1])? == 1, "the named node was not chosen");
        load.finish(0).await
    };
    Cluster::with(Options::three().with_slow_disks(), run).await.unwrap();
}
