//! A hold outlasts each kind of outage, and ends on time without one.

use std::time::Duration;

use anyhow::{Context, Result, ensure};
use livedrop_harness::cluster::{Cluster, Options, STATE_TIMEOUT};
use livedrop_harness::wait;
use livedrop_harness::workload::shop::Shop;

/// Every outage here lasts as long as the whole hold.
const HOLD: Duration = Duration::from_secs(12);

async fn hold_the_only_unit(cluster: &Cluster) -> Result<(Shop, String)> {
    let shop = Shop::open(cluster, 1, 1).await?;
    let drop_id = shop.open_short_drop(1, HOLD.as_secs()).await?;
    let order = shop.order(&drop_id, 0, "hold", None).await?.context("the unit is free")?;
    Ok((shop, order))
}

async fn pay_after(options: Options, outage: impl AsyncFnOnce(&mut Cluster) -> Result<()>) {
    let run = async |cluster: &mut Cluster| {
        let (shop, order) = hold_the_only_unit(cluster).await?;
        outage(cluster).await?;
        ensure!(shop.pay(&order, 0, "pay", "pm_card_ok").await?, "the outage has used up the hold");
        Ok(())
    };
    Cluster::with(options, run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_hold_outlasts_the_reboot_of_an_only_node() {
    pay_after(Options::of(1), async |cluster| {
        cluster.kill(1)?;
        wait::delay(HOLD).await;
        cluster.start(1)
    })
    .await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_hold_outlasts_a_frozen_process() {
    pay_after(Options::of(1), async |cluster| {
        cluster.pause(1).await?;
        wait::delay(HOLD).await;
        cluster.resume(1)
    })
    .await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_hold_outlasts_a_stalled_disk() {
    pay_after(Options::of(1).with_slow_disks(), async |cluster| {
        cluster.set_sync_delay(1, HOLD)?;
        wait::delay(HOLD).await;
        cluster.set_sync_delay(1, Duration::ZERO)
    })
    .await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_hold_outlasts_a_leader_without_a_majority() {
    pay_after(Options::three(), async |cluster| {
        let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
        let followers: Vec<usize> = cluster.ids().into_iter().filter(|id| *id != leader).collect();
        for id in &followers {
            cluster.pause(*id).await?;
        }
        wait::delay(HOLD).await;
        followers.into_iter().try_for_each(|id| cluster.resume(id))
    })
    .await;
}

/// If silence alone counted as an outage, the tick at the hold's end would renew it, again and again.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_hold_ends_in_a_quiet_shop() {
    let run = async |cluster: &mut Cluster| {
        let (shop, order) = hold_the_only_unit(cluster).await?;
        wait::until_every(wait::PROGRAM_INTERVAL, "the hold to end", HOLD + STATE_TIMEOUT, async || {
            let seen = shop.order_status(&order, 0).await?;
            ensure!(seen["status"] == "expired", "{seen}");
            Ok(())
        })
        .await
    };
    Cluster::with(Options::of(1), run).await.unwrap();
}
