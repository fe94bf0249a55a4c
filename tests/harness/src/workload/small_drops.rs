//! Small drops with a few buyers each, who buy and read in sequence: histories short enough for a complete
//! linearizability check.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use tokio::task::JoinSet;

use crate::history::{LiveStockRead, Record};
use crate::rng::SeededRng;
use crate::wait;
use crate::workload::buyer::Purchase;
use crate::workload::shop::Shop;

const STOCK: u64 = 6;
const LIMIT: u64 = 2;
/// Buyers per drop, and steps of each buyer.
const BUYERS_PER_DROP: usize = 5;
const STEPS_PER_BUYER: usize = 6;
/// Nobody pays, and a buyer may have unpaid orders in this many drops of a creator that have a limit.
const DROPS_PER_CREATOR: usize = 5;

/// A running load of several concurrent drops, each replaced by a new one when it is done.
pub struct SmallDropLoad {
    stop: Arc<AtomicBool>,
    tasks: JoinSet<()>,
}

impl SmallDropLoad {
    /// `between` is the pause between two steps of one buyer.
    pub fn start(shop: &Shop, counters: usize, between: Duration, mark: &str, mut rng: SeededRng) -> Self {
        let (stop, mut at_work) = (Arc::new(AtomicBool::new(false)), JoinSet::new());
        for counter in 0..counters {
            let (mut shop, stop, mut rng) = (shop.clone(), stop.clone(), SeededRng::new(rng.next_u64()));
            let mark = format!("{mark}-{counter}");
            at_work.spawn(async move {
                let name = format!("{}-{mark}", shop.creator.name);
                for round in 0_usize.. {
                    if round > 0 && round.is_multiple_of(DROPS_PER_CREATOR) {
                        let Some(next) = next_creator(&shop, &format!("{name}-{round}"), between, &stop).await else {
                            return;
                        };
                        shop = next;
                    }
                    let Some(drop_id) = shop.open_drop_anywhere(STOCK, LIMIT, &stop).await else { return };
                    let mut buyers = JoinSet::new();
                    for place in 0..BUYERS_PER_DROP {
                        let buyer = (counter * BUYERS_PER_DROP + place) % shop.buyers.len();
                        let key = format!("{mark}-{round}-{place}");
                        buyers.spawn(buy_and_read(
                            shop.clone(),
                            drop_id.clone(),
                            buyer,
                            key,
                            between,
                            SeededRng::new(rng.next_u64()),
                        ));
                    }
                    buyers.join_all().await;
                    if stop.load(Ordering::Relaxed) {
                        return;
                    }
                }
            });
        }
        SmallDropLoad { stop, tasks: at_work }
    }

    /// Waits for pending steps.
    pub async fn finish(self) {
        self.stop.store(true, Ordering::Relaxed);
        self.tasks.join_all().await;
    }
}

/// The shop with a new creator, made on any available node. None if `stop` is set first.
async fn next_creator(shop: &Shop, name: &str, between: Duration, stop: &AtomicBool) -> Option<Shop> {
    for (attempt, url) in shop.urls.iter().cycle().enumerate() {
        // An attempt without an acknowledgement may have taken its name.
        if let Ok(next) = shop.with_new_creator_at(url, &format!("{name}-{attempt}")).await {
            return Some(next);
        }
        if stop.load(Ordering::Relaxed) {
            break;
        }
        wait::delay(between).await;
    }
    None
}

async fn buy_and_read(shop: Shop, drop_id: String, buyer: usize, key: String, between: Duration, mut rng: SeededRng) {
    for step in 0..STEPS_PER_BUYER {
        let node = rng.below(shop.urls.len() as u64) as usize + 1;
        if rng.below(2) == 0 {
            shop.read_live_stock(&drop_id, node, true).await;
        } else {
            let (drop_id, key, quantity) = (drop_id.clone(), format!("{key}-{step}"), 1 + rng.below(2));
            shop.ask_until_decided(&Purchase { drop_id, buyer, key, quantity }, node).await;
        }
        wait::delay(between).await;
    }
}

impl Shop {
    /// Reads the stock of a drop once, and records a successful response.
    pub async fn read_live_stock(&self, drop_id: &str, node: usize, linearizable: bool) {
        let how = if linearizable { "linearizable" } else { "local" };
        let url = format!("{}/v1/drops/{drop_id}?consistency={how}", self.urls[node - 1]);
        let invoked_ns = self.recorder.now_ns();
        let Ok(answer) = self.api.get(&url, None).await else { return };
        let returned_ns = self.recorder.now_ns();
        let item = &answer.body["items"][0];
        let count = |name: &str| item[name].as_u64();
        // A node that lags may not know the drop yet, and one without a quorum does not answer.
        let Some((((available, held), sold), index)) =
            count("available").zip(count("held")).zip(count("sold")).zip(answer.index)
        else {
            return;
        };
        self.recorder.push(Record::LiveStock(LiveStockRead {
            drop_id: drop_id.to_owned(),
            node,
            invoked_ns,
            returned_ns,
            linearizable,
            index,
            available,
            taken: held + sold,
        }));
    }
}
