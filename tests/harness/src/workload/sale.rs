//! A sale under full load: concurrent purchases of single units through all nodes, until all are decided.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::{Duration, Instant};

use anyhow::{Result, ensure};
use tokio::sync::Semaphore;
use tokio::task::JoinSet;

use crate::outcome::Outcome;
use crate::workload::buyer::Purchase;
use crate::workload::shop::Shop;

/// One purchase in so many is sent to two nodes at the same time, as by a double click.
const DUPLICATE_EVERY: usize = 8;

/// A purchase that is undecided for longer fails the run: the cluster did not recover.
const PURCHASE_TIMEOUT: Duration = Duration::from_secs(90);

/// A running sale.
pub struct Sale {
    workers: JoinSet<SaleCounts>,
    permits: Arc<Semaphore>,
    next: Arc<AtomicUsize>,
    started_at: Instant,
}

/// The outcomes of one worker, or of all.
#[derive(Debug, Default, Clone, Copy)]
pub struct SaleCounts {
    pub acknowledged: u64,
    pub rejected: u64,
    pub undecided: u64,
}

impl Sale {
    /// Prepares `purchases` orders of one unit, at most `at_once` of them concurrent. None starts before
    /// [`Sale::admit`]. Keys begin with `mark`.
    pub fn start(shop: &Shop, drop_id: &str, mark: &str, purchases: usize, at_once: usize) -> Self {
        let turnstile = Arc::new(Semaphore::new(0));
        let next = Arc::new(AtomicUsize::new(0));
        let mut workers = JoinSet::new();
        for _ in 0..at_once {
            let (shop, drop_id, mark) = (shop.clone(), drop_id.to_owned(), mark.to_owned());
            let (turnstile, next) = (turnstile.clone(), next.clone());
            workers.spawn(async move {
                let mut served = SaleCounts::default();
                loop {
                    turnstile.acquire().await.expect("the semaphore is never closed").forget();
                    let number = next.fetch_add(1, Ordering::Relaxed);
                    if number >= purchases {
                        return served;
                    }
                    let purchase = Purchase {
                        drop_id: drop_id.clone(),
                        buyer: number % shop.buyers.len(),
                        key: format!("{mark}-{number}"),
                        quantity: 1,
                    };
                    match buy_once(&shop, &purchase, number).await {
                        Outcome::Ok { .. } => served.acknowledged += 1,
                        Outcome::Rejected { .. } => served.rejected += 1,
                        Outcome::Refused { .. } | Outcome::Unknown { .. } => served.undecided += 1,
                    }
                }
            });
        }
        Self { workers, permits: turnstile, next, started_at: Instant::now() }
    }

    /// Lets `count` more purchases start.
    pub fn admit(&self, count: usize) {
        self.permits.add_permits(count);
    }

    /// How many may start and have not.
    pub fn waiting(&self) -> usize {
        self.permits.available_permits()
    }

    /// Cancels purchases that have not started, and waits for the others.
    pub async fn close(self) -> Result<(SaleCounts, Duration)> {
        self.next.store(usize::MAX / 2, Ordering::Relaxed);
        self.finish().await
    }

    /// Lets all purchases start, waits for them, and returns the outcomes and the duration. Fails when one stays
    /// undecided.
    pub async fn finish(mut self) -> Result<(SaleCounts, Duration)> {
        self.permits.add_permits(Semaphore::MAX_PERMITS / 2);
        let mut all = SaleCounts::default();
        while let Some(worker) = self.workers.join_next().await {
            let served = worker?;
            all.acknowledged += served.acknowledged;
            all.rejected += served.rejected;
            all.undecided += served.undecided;
        }
        ensure!(all.undecided == 0, "{} purchases were never decided: {all:?}", all.undecided);
        Ok((all, self.started_at.elapsed()))
    }
}

/// Buys on one node, or on two at the same time; the checkers compare both responses.
async fn buy_once(shop: &Shop, purchase: &Purchase, number: usize) -> Outcome {
    let nodes = shop.urls.len();
    let first = shop.buy(purchase, number % nodes + 1, PURCHASE_TIMEOUT);
    if !number.is_multiple_of(DUPLICATE_EVERY) {
        return first.await;
    }
    let second = shop.buy(purchase, (number + 1) % nodes + 1, PURCHASE_TIMEOUT);
    let (outcome, _) = tokio::join!(first, second);
    outcome
}
