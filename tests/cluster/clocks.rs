//! Wrong clocks open no drop early and delete nothing, and a long stop still ends in the promised deletions.

use std::time::Duration;

use anyhow::{Context, Result, ensure};
use livedrop_harness::cluster::{Cluster, Options, STATE_TIMEOUT};
use livedrop_harness::gateway::since_epoch;
use livedrop_harness::wait;
use livedrop_harness::workload::shop::Shop;
use serde_json::json;

use crate::seed;

const HOUR: i64 = 3_600;
const DAY: i64 = 24 * HOUR;

/// A paid order with an address.
async fn sell_parcel(shop: &Shop) -> Result<String> {
    let ships_to = json!([{ "country": "DE", "postage": { "amount": 490, "currency": "EUR" } }]);
    let drop_id =
        shop.open_drop_with(json!({ "product_id": shop.product(), "stock": 1, "ships_to": ships_to })).await?;
    shop.buy_parcel(&drop_id, 0, "parcel", "Ada").await
}

async fn schedule(shop: &Shop, after: Duration) -> Result<String> {
    let starts_at = jiff::Timestamp::UNIX_EPOCH + since_epoch() + after;
    let starts_at = starts_at.round(jiff::Unit::Second)?.to_string();
    shop.open_drop_with(json!({ "product_id": shop.product(), "stock": 100, "starts_at": starts_at })).await
}

async fn address_status(shop: &Shop, order: &str) -> Result<u16> {
    Ok(shop.api.get(&format!("{}/v1/orders/{order}/address", shop.urls[0]), Some(&shop.creator)).await?.status)
}

/// Waits until every node reports a wrong clock for exactly these nodes.
async fn wait_alarms(cluster: &Cluster, expected: &[usize]) -> Result<()> {
    wait::until("the alarms about clocks", STATE_TIMEOUT, async || {
        for id in cluster.ids() {
            let health = cluster.api().get(&format!("{}/v1/cluster/health", cluster.url(id)), None).await?.body;
            let nodes = health["nodes"].as_array().context("the health lists nodes")?;
            let wrong = (1..).zip(nodes).filter(|(_, node)| node["alarms"].to_string().contains("clock: it is"));
            ensure!(wrong.map(|(id, _)| id).collect::<Vec<usize>>() == expected, "node {id}: {health}");
        }
        Ok(())
    })
    .await
}

async fn jump(cluster: &mut Cluster, shop: &Shop, later: &str, nodes: &[usize], by: i64, at_boot: bool) -> Result<()> {
    for id in nodes {
        if at_boot {
            cluster.stop(*id).await?;
        }
        cluster.move_clock(*id, by)?;
        if at_boot {
            cluster.start(*id)?;
        }
    }
    cluster.wait_ready(STATE_TIMEOUT).await?;
    wait_alarms(cluster, nodes).await?;
    if let [wrong] = nodes {
        wait::until("another node to lead", STATE_TIMEOUT, async || {
            ensure!(cluster.leader_now().await.is_some_and(|leader| leader != *wrong), "node {wrong} may still lead");
            Ok(())
        })
        .await?;
    }
    let case = format!("nodes-{}-by-{by}-boot-{at_boot}", nodes.len());
    ensure!(shop.order(later, 0, &case, None).await?.is_none(), "the drop has opened early: {case}");
    nodes.iter().try_for_each(|id| cluster.move_clock(*id, 0))?;
    wait_alarms(cluster, &[]).await
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn wrong_clocks_open_no_drop_early_and_scheduling_works_afterwards() {
    let seed = seed("wrong_clocks_open_no_drop_early_and_scheduling_works_afterwards");
    let run = async |cluster: &mut Cluster| {
        ensure!(cluster.has_own_clocks(), "moving clocks needs a C compiler");
        let shop = Shop::open(cluster, seed.seed(), 1).await?;
        let order = sell_parcel(&shop).await?;
        let later = schedule(&shop, Duration::from_secs(50 * 60)).await?;
        for by in [HOUR, -DAY, 400 * DAY] {
            let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
            jump(cluster, &shop, &later, &[leader], by, false).await?;
            jump(cluster, &shop, &later, &[1, 2, 3], by, false).await?;
        }
        for by in [400 * DAY, -400 * DAY] {
            jump(cluster, &shop, &later, &[2], by, true).await?;
        }
        ensure!(address_status(&shop, &order).await? == 200, "the address is gone");

        let later = schedule(&shop, Duration::from_secs(30 * 60)).await?;
        ensure!(shop.order(&later, 0, "afterwards", None).await?.is_none(), "a new drop has opened early");
        let soon = schedule(&shop, Duration::from_secs(2)).await?;
        wait::until("a new drop to open", STATE_TIMEOUT, async || {
            let drop = shop.api.get(&format!("{}/v1/drops/{soon}", shop.urls[0]), None).await?.body;
            ensure!(drop["status"] == "live", "{drop}");
            Ok(())
        })
        .await
    };
    Cluster::with(Options::three().with_guarded_clocks(), run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_stop_of_400_days_ends_in_the_promised_deletions() {
    let seed = seed("a_stop_of_400_days_ends_in_the_promised_deletions");
    let run = async |cluster: &mut Cluster| {
        ensure!(cluster.has_own_clocks(), "moving clocks needs a C compiler");
        let mut shop = Shop::open(cluster, seed.seed(), 1).await?;
        let order = sell_parcel(&shop).await?;
        for id in cluster.ids() {
            cluster.stop(id).await?;
        }
        for id in cluster.ids() {
            cluster.move_clock(id, 400 * DAY)?;
            cluster.start(id)?;
        }
        cluster.wait_ready(STATE_TIMEOUT).await?;
        shop.sign_in_again().await?;
        wait::until("the address to be deleted", STATE_TIMEOUT, async || {
            let status = address_status(&shop, &order).await?;
            ensure!(status == 404, "it is read with {status}");
            Ok(())
        })
        .await
    };
    let options = Options::three().with_guarded_clocks().set("clock", "deletion_delay_ms", 3_000);
    Cluster::with(options, run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn one_command_sets_back_a_cluster_that_has_followed_wrong_clocks() {
    let seed = seed("one_command_sets_back_a_cluster_that_has_followed_wrong_clocks");
    let restart = async |cluster: &mut Cluster, by: i64| {
        for id in cluster.ids() {
            cluster.stop(id).await?;
        }
        for id in cluster.ids() {
            cluster.move_clock(id, by)?;
            cluster.start(id)?;
        }
        cluster.wait_ready(STATE_TIMEOUT).await.map(drop)
    };
    let run = async |cluster: &mut Cluster| {
        ensure!(cluster.has_own_clocks(), "moving clocks needs a C compiler");
        let mut shop = Shop::open(cluster, seed.seed(), 1).await?;
        let parcel = sell_parcel(&shop).await?;
        let right_time = || (jiff::Timestamp::UNIX_EPOCH + since_epoch()).to_string();
        restart(cluster, 400 * DAY).await?;
        shop.sign_in_again().await?;
        let refused = cluster.operate(&["--yes", "clock", "confirm", &right_time()]).err();
        ensure!(format!("{refused:?}").contains("correct the nodes' clocks"), "{refused:?}");

        restart(cluster, 0).await?;
        cluster.operate(&["--yes", "clock", "confirm", &right_time()])?;
        wait::until("the alarm to end", STATE_TIMEOUT, async || {
            let health = cluster.api().get(&format!("{}/v1/cluster/health", cluster.url(1)), None).await?.body;
            ensure!(!health.to_string().contains("clock: "), "{health}");
            Ok(())
        })
        .await?;
        shop.sign_in_again().await?;
        ensure!(address_status(&shop, &parcel).await? == 200, "the address is gone");
        let later = schedule(&shop, Duration::from_secs(30 * 60)).await?;
        ensure!(shop.order(&later, 0, "early", None).await?.is_none(), "a new drop has opened early");
        let brief = shop.open_short_drop(1, 1).await?;
        let order = shop.order(&brief, 0, "unpaid", None).await?.context("there is a unit")?;
        let settled = shop.wait_settled(&order, 0, STATE_TIMEOUT).await?;
        ensure!(settled.status == "expired", "{settled:?}");
        Ok(())
    };
    Cluster::with(Options::three().with_guarded_clocks(), run).await.unwrap();
}
