//! The Stripe double as a server, for tests that run a shop outside the harness.

use anyhow::Result;
use livedrop_harness::gateway::webhooks::DeliveryBehavior;
use livedrop_harness::gateway::{self, Gateway};
use livedrop_harness::rng::SeededRng;

/// Prints the double's URL and its signing secret, then each webhook delivery, until the process is ended.
pub async fn serve(shop: String, seed: &SeededRng) -> Result<()> {
    let double = Gateway::start().await?;
    gateway::send_webhooks_with(&double, &[shop], &[DeliveryBehavior::Normal], seed);
    println!("url {}\nsecret {}", double.url(), gateway::WEBHOOK_SECRET);
    let (mut printed, mut interval) = (0, tokio::time::interval(std::time::Duration::from_millis(200)));
    loop {
        interval.tick().await;
        for delivery in double.deliveries().iter().skip(printed) {
            println!("webhook {} {}", delivery.kind, delivery.status.unwrap_or_default());
            printed += 1;
        }
    }
}
