//! Background activity for the event streams: purchases and payments, and a creator who pauses and resumes drops.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use anyhow::Result;
use serde_json::json;
use tokio::task::JoinSet;

use crate::wait;
use crate::workload::shop::Shop;

/// The frequency of events.
#[derive(Debug, Clone, Copy)]
pub struct Pace {
    /// The interval of one buyer's purchases.
    pub purchase_interval: Duration,
    /// The interval at which the creator changes the status of a drop.
    pub status_change_interval: Duration,
    /// Whether every second purchase is paid, with a test card.
    pub pays: bool,
}

/// A running activity.
pub struct BackgroundActivity {
    stop: Arc<AtomicBool>,
    tasks: JoinSet<()>,
}

impl BackgroundActivity {
    /// Starts purchases by all buyers, each from one of the drops.
    pub fn start(shop: &Shop, drops: &[String], pace: Pace) -> Self {
        let (stop, mut at_work) = (Arc::new(AtomicBool::new(false)), JoinSet::new());
        for buyer in 0..shop.buyers.len() {
            let (shop, stop, drop) = (shop.clone(), stop.clone(), drops[buyer % drops.len()].clone());
            at_work.spawn(async move {
                for number in 0_usize.. {
                    if stop.load(Ordering::Relaxed) {
                        break;
                    }
                    let mut order = json!({ "drop_id": drop, "quantity": 1 });
                    if pace.pays && number % 2 == 0 {
                        order["payment_method"] = json!("pm_card_ok");
                    }
                    // The outcome does not matter here: the feed has all orders.
                    let url = format!("{}/v1/orders", shop.urls[(buyer + number) % shop.urls.len()]);
                    let key = format!("life-{buyer}-{number}");
                    let _bought = shop.api.post_keyed(&url, &shop.buyers[buyer], &key, order).await;
                    wait::delay(pace.purchase_interval).await;
                }
            });
        }
        for (number, drop) in drops.iter().cloned().enumerate() {
            let (shop, stop) = (shop.clone(), stop.clone());
            at_work.spawn(async move {
                for verb in ["pause", "resume"].iter().cycle() {
                    if stop.load(Ordering::Relaxed) {
                        break;
                    }
                    // Failures do not matter: another node will accept the next change.
                    let url = format!("{}/v1/drops/{drop}/{verb}", shop.urls[number % shop.urls.len()]);
                    let _steered = shop.api.post_once(&url, Some(&shop.creator), json!({})).await;
                    wait::delay(pace.status_change_interval).await;
                }
            });
        }
        BackgroundActivity { stop, tasks: at_work }
    }

    pub async fn finish(mut self) -> Result<()> {
        self.stop.store(true, Ordering::Relaxed);
        while let Some(ended) = self.tasks.join_next().await {
            ended?;
        }
        Ok(())
    }
}
