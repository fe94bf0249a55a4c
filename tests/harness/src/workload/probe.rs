//! An open-loop load: a new purchase starts every few milliseconds, regardless of the earlier ones, so that outages are
//! measured as new buyers would see them.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use anyhow::Result;
use tokio::task::{JoinHandle, JoinSet};

use crate::history::{Fault, History};
use crate::outcome::Outcome;
use crate::wait;
use crate::workload::buyer::Purchase;
use crate::workload::shop::Shop;

/// The interval of new purchases.
pub const PURCHASE_INTERVAL: Duration = Duration::from_millis(20);

const PURCHASE_TIMEOUT: Duration = Duration::from_secs(60);

/// A running load.
pub struct Probe {
    stopped: Arc<AtomicBool>,
    task: JoinHandle<u64>,
}

impl Probe {
    /// Starts to buy single units, on alternating nodes.
    pub fn start(shop: &Shop, drop_id: &str, mark: &str) -> Self {
        let over = Arc::new(AtomicBool::new(false));
        let (shop, drop_id, mark, stop) = (shop.clone(), drop_id.to_owned(), mark.to_owned(), over.clone());
        let task = tokio::spawn(async move {
            let mut purchases = JoinSet::new();
            let mut undecided = 0;
            for number in 0.. {
                if stop.load(Ordering::Relaxed) {
                    break;
                }
                let (shop, drop_id, key) = (shop.clone(), drop_id.clone(), format!("{mark}-{number}"));
                purchases.spawn(async move {
                    let purchase = Purchase { drop_id, buyer: number % shop.buyers.len(), key, quantity: 1 };
                    shop.buy(&purchase, shop.node_for(number), PURCHASE_TIMEOUT).await.is_decided()
                });
                while let Some(done) = purchases.try_join_next() {
                    undecided += u64::from(!matches!(done, Ok(true)));
                }
                wait::delay(PURCHASE_INTERVAL).await;
            }
            while let Some(done) = purchases.join_next().await {
                undecided += u64::from(!matches!(done, Ok(true)));
            }
            undecided
        });
        Self { stopped: over, task }
    }

    /// Starts no new purchases, waits for the pending ones, and returns how many were never decided.
    pub async fn finish(self) -> Result<u64> {
        self.stopped.store(true, Ordering::Relaxed);
        Ok(self.task.await?)
    }
}

/// The time from a fault to the first acknowledgement of a later request, in nanoseconds.
pub fn outage_ns(history: &History, fault: &Fault) -> Option<u64> {
    let after = history.attempts().filter(|attempt| attempt.invoked_ns >= fault.at_ns);
    let acknowledged = after.filter(|attempt| matches!(attempt.outcome, Outcome::Ok { replayed: false, .. }));
    acknowledged.map(|attempt| attempt.returned_ns - fault.at_ns).min()
}
