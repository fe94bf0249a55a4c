//! Changes of the payment gateway, and what happens at Stripe without the shop.

use anyhow::{Context, Result, ensure};
use livedrop_harness::cluster::{Cluster, Options, STATE_TIMEOUT};
use livedrop_harness::gateway::webhooks::{DeliveryBehavior, WebhookTargets};
use livedrop_harness::gateway::{self, Gateway};
use livedrop_harness::wait;
use livedrop_harness::workload::shop::Shop;
use serde_json::json;

use crate::seed;

/// Restarts a node with these lines added to its configuration file.
async fn restart_with(cluster: &mut Cluster, id: usize, lines: &str) -> Result<()> {
    let path = cluster.folder().join("cluster.toml");
    let shared = std::fs::read_to_string(&path)?;
    cluster.stop(id).await?;
    std::fs::write(&path, format!("{shared}\n{lines}"))?;
    cluster.start(id)?;
    cluster.wait_ready(STATE_TIMEOUT).await?;
    Ok(std::fs::write(&path, shared)?)
}

async fn buy(shop: &Shop, drop_id: &str, key: &str) -> Result<String> {
    let order = shop.order(drop_id, 0, key, Some("pm_card_visa")).await?.context("there are units")?;
    wait_refunded(shop, &order, "confirmed", 0).await?;
    Ok(order)
}

async fn wait_refunded(shop: &Shop, order: &str, status: &str, refunded: u64) -> Result<()> {
    wait::until("the order to agree with the gateway", STATE_TIMEOUT, async || {
        let seen = shop.wait_settled(order, 0, STATE_TIMEOUT).await?;
        ensure!(seen.status == status && seen.refunded == refunded, "{seen:?}");
        Ok(())
    })
    .await
}

/// Waits until a node rejects the sandbox's card, or accepts it.
async fn wait_sandbox(shop: &Shop, node: usize, drop_id: &str, step: &str, is_accepted: bool) -> Result<()> {
    let (url, mut attempt) = (format!("{}/v1/orders", shop.urls[node - 1]), 0);
    wait::until(&format!("the response to a sandbox card: {step}"), STATE_TIMEOUT, async || {
        attempt += 1;
        let body = json!({ "drop_id": drop_id, "quantity": 1, "payment_method": "pm_card_ok" });
        let key = format!("{step} {attempt}").replace(' ', "-");
        let response = shop.api.post_keyed(&url, &shop.buyers[0], &key, body).await?;
        let is_expected =
            if is_accepted { response.status == 201 } else { response.body["code"] == "gateway_unavailable" };
        ensure!(is_expected, "{}", response.body);
        Ok(())
    })
    .await
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_gateway_changes_node_by_node_and_a_node_without_the_settings_charges_nothing() {
    let gateway = Gateway::start().await.unwrap();
    let run = async |cluster: &mut Cluster| {
        let shop = Shop::open(cluster, 1, 1).await?;
        let drop_id = shop.open_short_drop(100_000, 600).await?;
        let key = cluster.folder().join("stripe.key");
        std::fs::write(&key, "sk_live_double\n")?;
        let (url, key) = (gateway.url(), key.display());
        let stripe = format!("[payments]\ngateway = \"stripe\"\nstripe_url = \"{url}\"\nstripe_key_file = \"{key}\"\n");

        restart_with(cluster, 1, &stripe).await?;
        wait_sandbox(&shop, 2, &drop_id, "one node has Stripe", false).await?;
        // Another node leads since the restart, and cannot charge.
        let order = buy(&shop, &drop_id, "real").await?;
        ensure!(gateway.statuses(&order) == ["succeeded"], "Stripe has charged it");

        restart_with(cluster, 2, &stripe).await?;
        restart_with(cluster, 1, "").await?;
        wait_sandbox(&shop, 1, &drop_id, "another node still has Stripe", false).await?;
        let complaints =
            |cluster: &Cluster| anyhow::Ok(cluster.log_text(2)?.matches("charges no new payments").count());
        let before = complaints(cluster)?;
        restart_with(cluster, 2, "").await?;
        wait::until("node 2 to report its setting", STATE_TIMEOUT, async || {
            ensure!(complaints(cluster)? > before, "it has not");
            Ok(())
        })
        .await?;
        wait_sandbox(&shop, 2, &drop_id, "every node has lost its settings", false).await?;
        restart_with(cluster, 2, "[payments]\ngateway = \"sandbox\"\n").await?;
        wait_sandbox(&shop, 3, &drop_id, "a node names the sandbox", true).await
    };
    Cluster::with(Options::three(), run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn refunds_in_the_dashboard_are_recorded_by_polling_and_by_webhook() {
    let seed = seed("refunds_in_the_dashboard_are_recorded_by_polling_and_by_webhook");
    let (gateway, folder) = (Gateway::start().await.unwrap(), tempfile::tempdir().unwrap());
    let options = gateway::with_gateway(Options::of(1), &gateway.url(), folder.path()).unwrap();
    let run = async |cluster: &mut Cluster| {
        let shop = Shop::open(cluster, 1, 1).await?;
        let drop_id = shop.open_short_drop(1, 600).await?;
        let order = buy(&shop, &drop_id, "one").await?;
        let amount = shop.wait_settled(&order, 0, STATE_TIMEOUT).await?.amount;

        gateway.refund_in_dashboard(&order, Some(100))?;
        // A new leader polls at once.
        restart_with(cluster, 1, "").await?;
        wait_refunded(&shop, &order, "confirmed", 100).await?;

        let urls = vec![format!("{}/v1/webhooks/stripe", shop.urls[0])];
        let (secret, behaviors) = (gateway::WEBHOOK_SECRET.to_owned(), vec![DeliveryBehavior::Twice]);
        gateway.send_webhooks_to(WebhookTargets { urls, secret, behaviors, seed: seed.clone() });
        gateway.refund_in_dashboard(&order, None)?;
        wait_refunded(&shop, &order, "refunded", amount).await?;

        gateway.fail_refund(&gateway.refunds_of(&order)[1])?;
        wait::until("the shop to repeat the refund", STATE_TIMEOUT, async || {
            ensure!(gateway.refunds_done() == 2, "one has failed");
            Ok(())
        })
        .await?;
        wait_refunded(&shop, &order, "refunded", amount).await?;
        ensure!(gateway.ledger().sums().values().all(|sum| sum.refunded == amount), "{:?}", gateway.ledger());

        gateway.return_refund_of_closed_card(&gateway.refunds_of(&order)[1])?;
        wait::until("the shop to give the refund up", STATE_TIMEOUT, async || {
            let seen = shop.order_status(&order, 0).await?;
            ensure!(seen["status"] == "refunding" && seen["undeliverable_refund"]["amount"] == amount - 100, "{seen}");
            Ok(())
        })
        .await?;
        ensure!(gateway.refunds_done() == 1, "it is not sent again");
        Ok(())
    };
    Cluster::with(options, run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_wrong_security_code_is_named_and_a_token_of_another_account_is_no_decline() {
    let (gateway, folder) = (Gateway::start().await.unwrap(), tempfile::tempdir().unwrap());
    let options = gateway::with_gateway(Options::of(1), &gateway.url(), folder.path()).unwrap();
    let run = async |cluster: &mut Cluster| {
        let shop = Shop::open(cluster, 1, 1).await?;
        for (method, code) in
            [("pm_card_chargeDeclinedIncorrectCvc", "incorrect_cvc"), ("ctoken_other", "gateway_error")]
        {
            let drop_id = shop.open_short_drop(1, 600).await?;
            let order = shop.order(&drop_id, 0, code, Some(method)).await?.context("there is a unit")?;
            wait_refunded(&shop, &order, "failed", 0).await?;
            let seen = shop.order_status(&order, 0).await?;
            ensure!(seen["payment"]["declined"] == code, "{seen}");
        }
        Ok(())
    };
    Cluster::with(options, run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn stripe_learns_what_a_payment_is_for() {
    let (gateway, folder) = (Gateway::start().await.unwrap(), tempfile::tempdir().unwrap());
    let options = gateway::with_gateway(Options::of(1), &gateway.url(), folder.path()).unwrap();
    let run = async |cluster: &mut Cluster| {
        let shop = Shop::open(cluster, 1, 1).await?;
        let drop_id = shop.open_short_drop(1, 600).await?;
        let metadata = gateway.metadata(&buy(&shop, &drop_id, "one").await?)?;
        ensure!(metadata["drop_id"] == drop_id && metadata["items"].starts_with("1 × "), "{metadata:?}");
        Ok(())
    };
    Cluster::with(options, run).await.unwrap();
}
