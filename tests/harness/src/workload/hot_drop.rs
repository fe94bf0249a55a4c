//! The main load: large drops are sold one after another through all nodes, at a constant rate, to buyers who retry
//! with the same key until there is a decision.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use tokio::sync::{Semaphore, mpsc};
use tokio::task::JoinSet;

use crate::history::{Offer, Record};
use crate::outcome::Outcome;
use crate::rng::SeededRng;
use crate::wait;
use crate::workload::buyer::Purchase;
use crate::workload::shop::Shop;

/// The interval of bursts.
const BURST_INTERVAL: Duration = Duration::from_millis(10);
/// The maximum number of concurrent purchases; no new ones are started beyond it.
const CONCURRENCY_MAX: usize = 2_000;
/// The retry delay doubles from the first value to the second.
const RETRY_DELAYS: (Duration, Duration) = (Duration::from_millis(40), Duration::from_millis(640));
/// After this time a buyer gives up, and the key remains undecided.
const PURCHASE_TIMEOUT: Duration = Duration::from_secs(60);
/// One purchase in so many is sent to two nodes at the same time, as by a double click.
const DUPLICATE_EVERY: u64 = 8;
/// One purchase in so many is followed by a stock read.
const READ_EVERY: u64 = 10;

/// Size and rate.
#[derive(Debug, Clone, Copy)]
pub struct Pace {
    pub purchases_per_second: usize,
    /// Units of each drop. There are purchases for ten per cent more.
    pub stock: u64,
}

/// A running load.
pub struct HotDropLoad {
    stop: Arc<AtomicBool>,
    tasks: JoinSet<()>,
}

impl HotDropLoad {
    pub fn start(shop: &Shop, pace: Pace, mark: &str, rng: SeededRng) -> Self {
        let (stop, mut at_work) = (Arc::new(AtomicBool::new(false)), JoinSet::new());
        let (ready, drops) = mpsc::channel(1);
        let (creator, over) = (shop.clone(), stop.clone());
        at_work.spawn(async move {
            // The next drop is opened before the last one is sold out.
            while !over.load(Ordering::Relaxed)
                && ready.send(creator.open_drop_anywhere(pace.stock, 0, &over).await).await.is_ok()
            {}
        });
        at_work.spawn(sell(shop.clone(), pace, mark.to_owned(), rng, drops, stop.clone()));
        HotDropLoad { stop, tasks: at_work }
    }

    /// Starts no new purchases, and waits for the pending ones.
    pub async fn finish(self) {
        self.stop.store(true, Ordering::Relaxed);
        self.tasks.join_all().await;
    }
}

async fn sell(
    shop: Shop,
    pace: Pace,
    mark: String,
    mut rng: SeededRng,
    mut drops: mpsc::Receiver<Option<String>>,
    stop: Arc<AtomicBool>,
) {
    let (places, mut buyers) = (Arc::new(Semaphore::new(CONCURRENCY_MAX)), JoinSet::new());
    let Some(Some(mut drop_id)) = drops.recv().await else { return };
    let (mut started, mut number, began) = (0, 0_usize, Instant::now());
    let mut burst = tokio::time::interval(BURST_INTERVAL);
    while !stop.load(Ordering::Relaxed) {
        burst.tick().await;
        let due = (began.elapsed().as_secs_f64() * pace.purchases_per_second as f64) as usize;
        while number < due {
            number += 1;
            let Ok(place) = places.clone().try_acquire_owned() else { continue };
            if started > pace.stock + pace.stock / 10
                && let Ok(Some(next)) = drops.try_recv()
            {
                (drop_id, started) = (next, 0);
            }
            started += 1;
            let buyer = rng.below(shop.buyers.len() as u64) as usize;
            let purchase = Purchase { drop_id: drop_id.clone(), buyer, key: format!("{mark}-{number}"), quantity: 1 };
            let (node, other) = (rng.below(shop.urls.len() as u64) as usize + 1, number % shop.urls.len() + 1);
            let (twice, looks) = (rng.below(DUPLICATE_EVERY) == 0, rng.below(READ_EVERY) == 0);
            let shop = shop.clone();
            buyers.spawn(async move {
                let _place = place;
                if looks {
                    shop.read_live_stock(&purchase.drop_id, other, is_linearizable_read(number)).await;
                }
                match twice {
                    true => drop(tokio::join!(
                        shop.ask_until_decided(&purchase, node),
                        shop.ask_until_decided(&purchase, other)
                    )),
                    false => drop(shop.ask_until_decided(&purchase, node).await),
                }
            });
        }
        while let Some(ended) = buyers.try_join_next() {
            ended.expect("a buyer does not panic");
        }
    }
    buyers.join_all().await;
}

/// Half of the reads are linearizable.
fn is_linearizable_read(number: usize) -> bool {
    number.is_multiple_of(2)
}

impl Shop {
    /// Sends the request to one node after another, starting with `first`, until it is decided or the buyer gives up.
    pub async fn ask_until_decided(&self, purchase: &Purchase, first: usize) -> Outcome {
        let (began, mut node, mut pause) = (Instant::now(), first, RETRY_DELAYS.0);
        loop {
            let outcome = self.attempt(purchase, node).await;
            if outcome.is_decided() || began.elapsed() >= PURCHASE_TIMEOUT {
                return outcome;
            }
            node = node % self.urls.len() + 1;
            wait::delay(pause).await;
            pause = (2 * pause).min(RETRY_DELAYS.1);
        }
    }

    /// Opens a drop on any available node, and records it. None if `over` is set first.
    pub async fn open_drop_anywhere(&self, stock: u64, limit: u64, over: &AtomicBool) -> Option<String> {
        for url in self.urls.iter().cycle() {
            // A drop without an acknowledgement is never used.
            if let Ok(drop_id) = self.api.open_drop(url, &self.creator, self.product(), stock, limit).await {
                let offer = Offer { drop_id: drop_id.clone(), stock, per_customer_limit: limit };
                self.recorder.push(Record::Offer(offer));
                return Some(drop_id);
            }
            if over.load(Ordering::Relaxed) {
                return None;
            }
            wait::delay(RETRY_DELAYS.0).await;
        }
        None
    }
}
