//! Asks each node at a fixed interval whether it is ready, and tries to buy from it, to give it a shipping address and to
//! read a checkout. The other buyers move on to the next node and slow down during a fault, so they cannot show which node
//! is able to sell.

use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, Result};
use livedrop_harness::history::{NodeProbe, Record};
use livedrop_harness::wait;
use livedrop_harness::workload::delivery::address;
use livedrop_harness::workload::shop::Shop;
use tokio::sync::oneshot;
use tokio::task::{JoinHandle, JoinSet};
use tokio::time::{MissedTickBehavior, interval, timeout};

use crate::checker::progress::rules::PROBE_INTERVAL;

/// A node that takes longer counts as unready, as it does for a balancer.
const READY_TIMEOUT: Duration = Duration::from_secs(1);

pub struct Probes {
    stop: oneshot::Sender<()>,
    task: JoinHandle<()>,
}

/// What the probes ask for.
struct Targets {
    drop_id: String,
    /// An unpaid order of the first buyer for each node.
    checkouts: Vec<String>,
}

impl Probes {
    pub async fn start(shop: &Shop) -> Result<Self> {
        let drop_id = shop.api.open_drop(&shop.urls[0], &shop.creator, shop.product(), 1_000_000, 0).await?;

        let parcels = shop.open_parcel_drop().await?;
        let mut checkouts = Vec::new();
        for node in 1..=shop.urls.len() {
            let order = shop.order(&parcels, 0, &format!("probed-checkout-{node}"), None).await?;
            checkouts.push(order.context("the order for a probe was rejected")?);
        }

        let targets = Arc::new(Targets { drop_id, checkouts });
        let (stop, stopped) = oneshot::channel();
        Ok(Probes { stop, task: tokio::spawn(probe_all(shop.clone(), targets, stopped)) })
    }

    /// Sends no new probes, and waits for the pending ones.
    pub async fn finish(self) -> Result<()> {
        drop(self.stop);
        Ok(self.task.await?)
    }
}

async fn probe_all(shop: Shop, targets: Arc<Targets>, mut stopped: oneshot::Receiver<()>) {
    let mut ticks = interval(Duration::from_nanos(PROBE_INTERVAL));
    ticks.set_missed_tick_behavior(MissedTickBehavior::Skip);

    let mut pending = JoinSet::new();
    for turn in 0.. {
        tokio::select! {
            _ = ticks.tick() => {}
            _ = &mut stopped => break,
        }
        for node in 1..=shop.urls.len() {
            pending.spawn(probe(shop.clone(), targets.clone(), node, turn));
        }
    }
    pending.join_all().await;
}

async fn probe(shop: Shop, targets: Arc<Targets>, node: usize, turn: usize) {
    let url = &shop.urls[node - 1];
    let ask = async {
        let readyz = format!("{url}/readyz");
        let response = timeout(wait::stretched(READY_TIMEOUT), shop.api.get(&readyz, None)).await;
        matches!(response, Ok(Ok(response)) if response.status == 200)
    };
    let buy = async {
        let buyer = &shop.buyers[turn % shop.buyers.len()];
        let outcome = shop.api.buy(url, buyer, &format!("probe-{node}-{turn}"), &targets.drop_id, 1).await;
        outcome.is_ok().then(|| shop.recorder.now_ns())
    };

    let checkout = format!("{url}/v1/orders/{}", targets.checkouts[node - 1]);
    let give_address = async {
        let home = address(&format!("Probe {turn}"), "DE");
        let response = shop.api.put_once(&format!("{checkout}/address"), &shop.buyers[0], home).await;
        response.is_ok_and(|response| response.status == 200).then(|| shop.recorder.now_ns())
    };
    let read_checkout = async {
        let response = shop.api.get(&checkout, Some(&shop.buyers[0])).await;
        response.is_ok_and(|response| response.status == 200).then(|| shop.recorder.now_ns())
    };

    let sent_ns = shop.recorder.now_ns();
    let (is_ready, sold_ns, addressed_ns, shown_ns) = tokio::join!(ask, buy, give_address, read_checkout);
    shop.recorder.push(Record::Probe(NodeProbe { node, sent_ns, is_ready, sold_ns, addressed_ns, shown_ns }));
}
