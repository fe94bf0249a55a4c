//! A purchase with retries: the same key is sent to one node after another until there is a decision.

use std::time::{Duration, Instant};

use crate::api::Account;
use crate::history::Attempt;
use crate::outcome::Outcome;
use crate::wait;
use crate::workload::shop::Shop;

/// The delay before a retry. Shorter than the server's `Retry-After`, to measure the end of an outage precisely.
const RETRY_DELAY: Duration = Duration::from_millis(25);
/// How long [`Shop::buy_beside_load`] repeats a purchase on a shared machine.
const STALL_MAX: Duration = Duration::from_secs(60);

/// A purchase with its idempotency key.
#[derive(Debug, Clone)]
pub struct Purchase {
    pub drop_id: String,
    /// An index into [`Shop::buyers`].
    pub buyer: usize,
    pub key: String,
    pub quantity: u64,
}

impl Shop {
    /// Sends one request to one node, and records it.
    pub async fn attempt(&self, purchase: &Purchase, node: usize) -> Outcome {
        let buyer = &self.buyers[purchase.buyer];
        let invoked_ns = self.recorder.now_ns();
        let url = &self.urls[node - 1];
        let outcome = self.api.buy(url, buyer, &purchase.key, &purchase.drop_id, purchase.quantity).await;
        self.recorder.attempt(Attempt {
            drop_id: purchase.drop_id.clone(),
            account: buyer.id.clone(),
            key: purchase.key.clone(),
            quantity: purchase.quantity,
            node,
            invoked_ns,
            returned_ns: self.recorder.now_ns(),
            outcome: outcome.clone(),
        });
        outcome
    }

    /// Buys one unit from the node at `url`, without recording it. A measurement gets one attempt. On a shared machine an
    /// undecided purchase is repeated, because other tests can delay it beyond the node's deadline.
    pub(super) async fn buy_beside_load(&self, url: &str, buyer: &Account, key: &str, drop_id: &str) -> Outcome {
        let began = Instant::now();
        loop {
            let outcome = self.api.buy(url, buyer, key, drop_id, 1).await;
            if outcome.is_decided() || !wait::is_machine_shared() || began.elapsed() >= STALL_MAX {
                return outcome;
            }
            wait::delay(RETRY_DELAY).await;
        }
    }

    /// Sends the request to one node after another, starting with `first`, until it is decided or the timeout is over.
    /// Returns the last outcome.
    pub async fn buy(&self, purchase: &Purchase, first: usize, timeout: Duration) -> Outcome {
        let began = Instant::now();
        let mut node = first;
        loop {
            let outcome = self.attempt(purchase, node).await;
            if outcome.is_decided() || began.elapsed() >= timeout {
                return outcome;
            }
            node = self.node_after(node);
            wait::delay(RETRY_DELAY).await;
        }
    }
}
