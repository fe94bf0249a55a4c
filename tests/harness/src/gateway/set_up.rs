//! Connects a cluster to the mock gateway, and configures the usual faults.

use std::path::Path;
use std::time::Duration;

use anyhow::Result;

use super::Gateway;
use super::fault_plan::Fault;
use super::webhooks::{DeliveryBehavior, WebhookTargets};
use crate::cluster::Options;
use crate::rng::SeededRng;
use crate::workload::shop::Shop;

/// Signs the mock gateway's webhooks.
pub const WEBHOOK_SECRET: &str = "whsec_of_this_run";
/// Signs the webhooks of connected accounts.
pub const CONNECT_WEBHOOK_SECRET: &str = "whsec_connect_of_this_run";

/// A cluster that uses the mock gateway at `url`; its secrets are written into `folder`.
pub fn options(url: &str, folder: &Path) -> Result<Options> {
    with_gateway(Options::three(), url, folder)
}

/// The same for any options.
pub fn with_gateway(options: Options, url: &str, folder: &Path) -> Result<Options> {
    let (key, secrets) = (folder.join("stripe.key"), folder.join("stripe.secrets"));
    std::fs::write(&key, "sk_test_double\n")?;
    std::fs::write(&secrets, format!("{WEBHOOK_SECRET}\nwhsec_of_before\n"))?;
    Ok(options
        .set_text("payments", "gateway", "stripe")
        .set_text("payments", "stripe_url", url)
        .set_text("payments", "stripe_key_file", key.display())
        .set_text("payments", "stripe_publishable_key", "pk_test_double")
        .set_text("payments", "stripe_webhook_secrets_file", secrets.display())
        .set("payments", "hold_seconds", 5)
        .set("payments", "give_up_seconds", 5)
        .set("payments", "call_timeout_ms", 1_000)
        .set("payments", "retry_max_ms", 1_000)
        .set("payments", "calls_per_second", 10_000))
}

/// As [`with_gateway`], with direct charges on the accounts of creators in Germany, Japan and the United States.
pub fn with_connect(options: Options, url: &str, folder: &Path) -> Result<Options> {
    let secrets = folder.join("stripe-connect.secrets");
    std::fs::write(&secrets, format!("{CONNECT_WEBHOOK_SECRET}\n"))?;
    Ok(with_gateway(options, url, folder)?
        .set_text("payments", "stripe_connect_webhook_secrets_file", secrets.display())
        .set_text("sellers", "payment", "connect")
        .set("sellers", "countries", r#"["DE", "JP", "US"]"#))
}

/// Sends webhooks to all nodes with all delivery problems, or none at all.
pub fn send_webhooks(gateway: &Gateway, shop: &Shop, seed: &SeededRng, enabled: bool) {
    let late = DeliveryBehavior::Delayed(Duration::from_secs(3));
    let behaviors = vec![
        DeliveryBehavior::Normal,
        DeliveryBehavior::Twice,
        DeliveryBehavior::Reordered,
        late,
        DeliveryBehavior::Forged,
        DeliveryBehavior::OldTimestamp,
    ];
    send_webhooks_with(gateway, if enabled { shop.urls.as_slice() } else { &[] }, &behaviors, seed);
}

/// Sends the webhooks of the platform's account and of connected accounts to these nodes.
pub fn send_webhooks_with(gateway: &Gateway, nodes: &[String], behaviors: &[DeliveryBehavior], seed: &SeededRng) {
    let targets = |path: &str, secret: &str| WebhookTargets {
        urls: nodes.iter().map(|node| format!("{node}{path}")).collect(),
        secret: secret.to_owned(),
        behaviors: behaviors.to_vec(),
        seed: seed.clone(),
    };
    gateway.send_webhooks_to(targets("/v1/webhooks/stripe", WEBHOOK_SECRET));
    gateway.send_connect_webhooks_to(targets("/v1/webhooks/stripe/connect", CONNECT_WEBHOOK_SECRET));
}

/// Makes one in ten gateway requests fail, in all possible ways.
pub fn add_random_faults(gateway: &Gateway, seed: &SeededRng) {
    let faults = [
        Fault::TimeoutAfter,
        Fault::ErrorAfter(500),
        Fault::ErrorBefore(503),
        Fault::Slow(Duration::from_millis(300)),
        Fault::Decline("generic_decline"),
    ];
    gateway.plan(|plan| plan.randomly(seed.clone(), 100, &faults));
}
