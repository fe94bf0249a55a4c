//! Concurrent compare-and-swap operations on registers, which are the names of products, changed with `If-Match`. Each
//! register is used for a short time.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use anyhow::{Context, Result};
use serde_json::json;
use tokio::task::JoinSet;

use crate::history::{CompareAndSwap, Record, SwapOutcome};
use crate::outcome::Outcome;
use crate::rng::SeededRng;
use crate::wait;
use crate::workload::shop::Shop;

/// Writers per register, and changes of each writer.
const WRITERS: usize = 4;
const CHANGES_PER_WRITER: usize = 8;

/// A running load.
pub struct Registers {
    stop: Arc<AtomicBool>,
    tasks: JoinSet<()>,
}

impl Registers {
    /// `between` is the pause between two changes of one writer.
    pub fn start(shop: &Shop, count: usize, between: Duration, mut rng: SeededRng) -> Self {
        let (stop, mut at_work) = (Arc::new(AtomicBool::new(false)), JoinSet::new());
        for _ in 0..count {
            let (shop, stop, mut rng) = (shop.clone(), stop.clone(), SeededRng::new(rng.next_u64()));
            at_work.spawn(async move {
                for node in (0..shop.urls.len()).cycle() {
                    if stop.load(Ordering::Relaxed) {
                        return;
                    }
                    // A register without an acknowledgement is never used.
                    let Ok(register) = shop.api.create_product(&shop.urls[node], &shop.creator).await else {
                        wait::delay(between).await;
                        continue;
                    };
                    let mut people = JoinSet::new();
                    for person in 0..WRITERS {
                        let (shop, register, rng) = (shop.clone(), register.clone(), SeededRng::new(rng.next_u64()));
                        people.spawn(async move { change(&shop, &register, person, between, rng).await });
                    }
                    people.join_all().await;
                }
            });
        }
        Registers { stop, tasks: at_work }
    }

    /// Waits for pending changes.
    pub async fn finish(self) {
        self.stop.store(true, Ordering::Relaxed);
        self.tasks.join_all().await;
    }
}

async fn change(shop: &Shop, register: &str, person: usize, between: Duration, mut rng: SeededRng) {
    for number in 0..CHANGES_PER_WRITER {
        // Read from one node and changed on another. After a failed read it tries again later.
        let (seen_at, node) = (rng.below(shop.urls.len() as u64) as usize, rng.below(shop.urls.len() as u64) as usize);
        if let Ok((expected, version)) = read_register(shop, register, seen_at).await {
            let (url, value) = (format!("{}/v1/products/{register}", shop.urls[node]), format!("{person}-{number}"));
            let invoked_ns = shop.recorder.now_ns();
            let answer = shop.api.patch_if(&url, &shop.creator, &version, json!({ "name": value })).await;
            let outcome = match answer {
                Ok(answer) if answer.status == 200 => SwapOutcome::Done,
                Ok(answer) if answer.status == 412 => SwapOutcome::Changed,
                Ok(answer) if Outcome::is_refusal(answer.status, answer.code()) => SwapOutcome::Refused,
                Ok(_) => SwapOutcome::Unknown,
                Err(error) if error.is_connect() => SwapOutcome::Refused,
                Err(_) => SwapOutcome::Unknown,
            };
            let (register, returned_ns) = (register.to_owned(), shop.recorder.now_ns());
            let node = node + 1;
            shop.recorder.push(Record::Swap(CompareAndSwap {
                register,
                node,
                invoked_ns,
                returned_ns,
                expected,
                value,
                outcome,
            }));
        }
        wait::delay(between).await;
    }
}

/// The name and the ETag of a product on a node, which may be stale.
async fn read_register(shop: &Shop, register: &str, node: usize) -> Result<(String, String)> {
    let answer = shop.api.get(&format!("{}/v1/products/{register}", shop.urls[node]), None).await?;
    let name = answer.body["name"].as_str().context("a product has a name")?.to_owned();
    Ok((name, answer.etag.context("a product has a version")?))
}
