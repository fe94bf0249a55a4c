//! Random orders are paid, cancelled, expired and refunded, with gateway faults and leader crashes: at the end the
//! shop's payments must match the gateway's ledger.

use std::time::{Duration, Instant};

use anyhow::{Result, ensure};
use futures_util::future::try_join_all;
use livedrop_harness::cluster::{Cluster, STATE_TIMEOUT};
use livedrop_harness::gateway::{Connectivity, Gateway, add_random_faults, send_webhooks};
use livedrop_harness::rng::SeededRng;
use livedrop_harness::wait;
use livedrop_harness::workload::carts::{ItemCounts, counts_of};
use livedrop_harness::workload::payments::{OrderReport, SETTLE_TIMEOUT};
use livedrop_harness::workload::shop::Shop;
use livedrop_jepsen::checker::{Verdict, charged_once};

use super::Report;

/// The parameters.
#[derive(Debug, Clone, Copy)]
pub struct Parameters {
    pub orders: usize,
    pub concurrency: usize,
    /// Number of leader crashes.
    pub leader_kills: usize,
    /// The duration of the gateway outage.
    pub outage: Duration,
}

pub async fn run(cluster: &mut Cluster, gateway: &Gateway, seed: &SeededRng, size: Parameters) -> Result<Report> {
    let Parameters { orders, concurrency: at_once, leader_kills: kills, outage } = size;
    let mut report = Report::new(&format!(
        "{orders} orders with money, leader killed {kills} times, a bad gateway that is gone for {} s",
        outage.as_secs()
    ));
    let shop = Shop::open(cluster, seed.seed(), at_once).await?;
    let drop_id = shop.open_short_drop(u64::try_from(orders)?, 5).await?;
    send_webhooks(gateway, &shop, seed, true);
    add_random_faults(gateway, seed);
    let buyers = (0..at_once).map(|worker| buyer(&shop, &drop_id, worker, orders.div_ceil(at_once), seed));
    let began = Instant::now();
    let faults = async { tokio::join!(kill_leaders(cluster, seed, kills), interrupt_gateway(gateway, outage)).0 };
    let (made, killed) = tokio::join!(try_join_all(buyers), faults);
    killed?;
    let made: Vec<_> = made?.into_iter().flatten().collect();
    gateway.plan(|plan| plan.clear());
    let healed = Instant::now();
    let mut seen = Vec::new();
    for (order, buyer) in &made {
        seen.push(shop.wait_settled(order, *buyer, SETTLE_TIMEOUT).await?);
    }
    let took = (healed - began).as_secs_f32();
    report.add_line(format!(
        "{} orders in {took:.1} s, the last one completed {:.1} s later",
        seen.len(),
        healed.elapsed().as_secs_f32()
    ));
    check(cluster, gateway, &shop, &[&drop_id], &seen, &mut report).await?;
    Ok(report)
}

/// A buyer who places one order after another. Returns the orders with their buyer.
async fn buyer(
    shop: &Shop,
    drop_id: &str,
    buyer: usize,
    orders: usize,
    seed: &SeededRng,
) -> Result<Vec<(String, usize)>> {
    let mut seed = SeededRng::new(seed.seed() ^ ((buyer as u64 + 1) << 32));
    let mut made = Vec::new();
    for number in 0..orders {
        made.extend(shop.random_order_lifecycle(drop_id, buyer, &format!("{buyer}-{number}"), &mut seed).await?);
    }
    Ok(made)
}

/// A gateway outage shortly after the start.
async fn interrupt_gateway(gateway: &Gateway, outage: Duration) {
    wait::delay(Duration::from_secs(1)).await;
    gateway.set_connectivity(Connectivity::Refusing).await;
    wait::delay(outage).await;
    gateway.set_connectivity(Connectivity::Up).await;
}

async fn kill_leaders(cluster: &mut Cluster, seed: &SeededRng, kills: usize) -> Result<()> {
    let mut seed = seed.clone();
    for _ in 0..kills {
        wait::delay(Duration::from_millis(500 + seed.below(1_500))).await;
        let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
        cluster.kill(leader)?;
        wait::delay(Duration::from_millis(500)).await;
        cluster.start(leader)?;
        cluster.wait_ready(STATE_TIMEOUT).await?;
    }
    Ok(())
}

/// Fails unless the gateway's ledger, the orders, the stock counts and the state of all nodes match.
pub async fn check(
    cluster: &mut Cluster,
    gateway: &Gateway,
    shop: &Shop,
    drops: &[&str],
    seen: &[OrderReport],
    report: &mut Report,
) -> Result<()> {
    let verdict = charged_once::check(&gateway.ledger(), seen);
    report.add_line(format!("charged once: {verdict}"));
    ensure!(matches!(verdict, Verdict::Holds { .. }), "the payments do not reconcile: {verdict}");
    ensure!(gateway.calls_without_key() == 0, "{} requests had no idempotency key", gateway.calls_without_key());
    let ends = seen.iter().fold(std::collections::BTreeMap::<&str, usize>::new(), |mut ends, order| {
        *ends.entry(&order.status).or_default() += 1;
        ends
    });
    report.add_line(format!("they are {ends:?}"));
    for url in shop.urls.iter() {
        for drop_id in drops {
            let drop = shop.api.get(&format!("{url}/v1/drops/{drop_id}"), None).await?.body;
            for (sku, ItemCounts { stock, available, held, sold }) in counts_of(&drop)? {
                ensure!(stock == available + held + sold, "{url}: {stock} is not {available} + {held} + {sold}");
                ensure!(held == 0, "{url}: {held} units of {sku} are still held");
            }
        }
    }
    let hashes = cluster.hashes().await?;
    ensure!(hashes.iter().all(|read| read.hash == hashes[0].hash), "the states differ: {hashes:?}");
    report.add_line(format!("{} nodes have the same state at index {}", hashes.len(), hashes[0].index));
    Ok(())
}
