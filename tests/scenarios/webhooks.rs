//! Webhooks deliver every order to a creator's server, signed and at least once, despite failures of that server and
//! leader crashes.

use std::collections::BTreeSet;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use livedrop_harness::cluster::{Cluster, STATE_TIMEOUT};
use livedrop_harness::rng::SeededRng;
use livedrop_harness::wait;
use livedrop_harness::workload::shop::Shop;
use livedrop_harness::workload::webhook_receiver::WebhookReceiver;
use serde_json::json;

use super::Report;

/// Places and pays `orders` orders, kills the leader halfway, and waits until all of them were delivered.
pub async fn run(cluster: &mut Cluster, seed: &SeededRng, orders: usize) -> Result<Report> {
    let mut report = Report::new(&format!("webhooks for {orders} orders, the leader killed once"));
    let shop = Shop::open(cluster, seed.seed(), 4).await?;
    let drop_id = shop.open_drop(u64::try_from(orders)?, 0).await?;
    let receiver = WebhookReceiver::start().await?;
    let new = json!({ "url": receiver.url(), "events": ["order.confirmed"] });
    let made = shop.api.post(&format!("{}/v1/webhook_endpoints", shop.urls[0]), Some(&shop.creator), new).await?;
    ensure!(made.status == 201, "adding an endpoint: {} {}", made.status, made.body);
    receiver.set_secret(made.body["secret"].as_str().context("the secret is shown once")?)?;
    receiver.fail_next(2);
    let mut expected = BTreeSet::new();
    let mut first = None;
    for number in 0..orders {
        if number == orders / 2 {
            let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
            cluster.kill(leader)?;
            first = Some(leader);
        }
        let order = shop.order(&drop_id, number % 4, &format!("order-{number}"), Some("pm_card_ok")).await?;
        expected.insert(order.context("there are units")?);
    }
    cluster.start(first.context("a leader was killed")?)?;
    cluster.wait_ready(STATE_TIMEOUT).await?;
    let began = Instant::now();
    wait::until("all orders to be delivered", STATE_TIMEOUT + Duration::from_secs(10), async || {
        let taken = receiver.accepted();
        let known = taken.iter().filter_map(|body| body["data"]["order"]["id"].as_str());
        let known: BTreeSet<String> = known.map(str::to_owned).collect();
        let missing = expected.difference(&known).count();
        ensure!(missing == 0, "{missing} of {} are not known", expected.len());
        Ok(())
    })
    .await?;
    let kinds: BTreeSet<_> = receiver.accepted().iter().map(|body| body["type"].to_string()).collect();
    ensure!(kinds.len() == 1, "only subscribed events are sent: {kinds:?}");
    ensure!(receiver.rejected().is_empty(), "{:?}", receiver.rejected());
    report.add_line(format!("all delivered {:.1} s after the last order", began.elapsed().as_secs_f32()));
    let forged =
        shop.api.post_keyed(&receiver.url(), &shop.creator, "forged", json!({ "type": "order.confirmed" })).await?;
    ensure!(forged.status == 400 && receiver.rejected().len() == 1, "unsigned requests are rejected");
    report.add_line("unsigned requests were rejected");
    Ok(report)
}
