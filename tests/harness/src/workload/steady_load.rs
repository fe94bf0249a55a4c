//! Purchases at a constant rate on all nodes, regardless of the earlier ones.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use anyhow::{Result, ensure};
use tokio::sync::watch;
use tokio::task::{JoinHandle, JoinSet};

use crate::cluster::STATE_TIMEOUT;
use crate::outcome::Outcome;
use crate::wait;
use crate::workload::shop::Shop;

/// The interval of bursts.
const BURST_INTERVAL: Duration = Duration::from_millis(100);

/// The outcomes of purchases by buyers who are not on the waitlist.
#[derive(Debug, Default, Clone, Copy)]
pub struct LoadResult {
    pub attempts: u64,
    pub sold_out: u64,
    pub bought: u64,
    /// Refused or unknown, because nodes crash.
    pub other: u64,
}

/// A running load.
pub struct SteadyLoad {
    stopped: Arc<AtomicBool>,
    started: watch::Receiver<u64>,
    task: JoinHandle<LoadResult>,
}

impl SteadyLoad {
    /// Starts `rate` purchases of one unit per second, by the buyers from `first` on, on alternating nodes.
    pub fn start(shop: &Shop, drop_id: &str, mark: &str, first: usize, rate: usize) -> Self {
        let (over, begun) = (Arc::new(AtomicBool::new(false)), watch::Sender::new(0));
        let (shop, drop_id, mark, stop) = (shop.clone(), drop_id.to_owned(), mark.to_owned(), over.clone());
        let seen = begun.subscribe();
        let task = tokio::spawn(async move {
            let (mut purchases, mut stormed, mut number) = (JoinSet::new(), LoadResult::default(), 0);
            let mut tick = tokio::time::interval(BURST_INTERVAL);
            while !stop.load(Ordering::Relaxed) {
                tick.tick().await;
                for _ in 0..rate / 10 {
                    let (shop, drop_id, key) = (shop.clone(), drop_id.clone(), format!("{mark}-{number}"));
                    purchases.spawn(async move {
                        let buyer = &shop.buyers[first + number % (shop.buyers.len() - first)];
                        shop.api.buy(&shop.urls[number % shop.urls.len()], buyer, &key, &drop_id, 1).await
                    });
                    number += 1;
                }
                begun.send_replace(number as u64);
                while let Some(outcome) = purchases.try_join_next() {
                    stormed.count(outcome.ok());
                }
            }
            while let Some(outcome) = purchases.join_next().await {
                stormed.count(outcome.ok());
            }
            stormed
        });
        Self { stopped: over, started: seen, task }
    }

    /// Waits for `more` further purchases to start, then for all pending ones.
    pub async fn finish(mut self, more: u64) -> Result<LoadResult> {
        let enough = *self.started.borrow() + more;
        wait::until("more purchases to start", STATE_TIMEOUT, async || {
            let begun = *self.started.borrow_and_update();
            ensure!(begun >= enough, "{begun} of {enough} have begun");
            Ok(())
        })
        .await?;
        self.stopped.store(true, Ordering::Relaxed);
        Ok(self.task.await?)
    }
}

impl LoadResult {
    fn count(&mut self, outcome: Option<Outcome>) {
        self.attempts += 1;
        match outcome {
            Some(Outcome::Ok { .. }) => self.bought += 1,
            Some(Outcome::Rejected { code, .. }) if code == "sold_out" => self.sold_out += 1,
            _ => self.other += 1,
        }
    }
}
