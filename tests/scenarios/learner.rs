//! Clients can use a learner like any other node: it serves reads, streams and searches, and forwards writes to the
//! leader. It never votes, and its failure has no effect on the cluster.

use std::time::Duration;

use anyhow::{Context, Result, bail, ensure};
use livedrop_harness::api::ApiResponse;
use livedrop_harness::cluster::{Cluster, STATE_TIMEOUT};
use livedrop_harness::rng::SeededRng;
use livedrop_harness::wait;
use livedrop_harness::workload::event_stream::{EventStream, StreamMessage};
use livedrop_harness::workload::shop::Shop;
use serde_json::{Value, json};

use super::Report;
use super::membership_change::MembershipChange;

pub async fn run(cluster: &mut Cluster, seed: &mut SeededRng) -> Result<Report> {
    let mut report = Report::new("a learner under every kind of question");
    let mut shop = Shop::open(cluster, seed.seed(), 4).await?;
    let drop_id = shop.open_drop(100, 0).await?;
    shop.urls = cluster.all_urls().into();
    let change = MembershipChange::add(cluster, true);
    change.run(cluster, &shop, seed, None).await?;
    let learner = change.subject;
    let url = cluster.url(learner).to_owned();

    // Opened before the purchase, so that it has an event to send.
    let mut stream = EventStream::open(
        &reqwest::Client::builder().no_proxy().build()?,
        &format!("{url}/v1/events"),
        Some(&shop.buyers[0]),
        None,
    )
    .await?;
    let order = buy(&shop, &url, &drop_id, 0, "learner-1").await?;
    let id = order.body["id"].as_str().context("an order has an id")?;
    let event_name = tokio::time::timeout(STATE_TIMEOUT, next_event_name(&mut stream))
        .await
        .context("the stream has no events")??;
    report.add_line(format!("bought on the learner, whose stream reported {event_name}"));

    let elsewhere = buy(&shop, &shop.urls[0], &drop_id, 1, "learner-2").await?;
    ensure!(elsewhere.status == 201, "{elsewhere:?}");
    // Without a consistency parameter: reads of a drop are linearizable by default.
    let seen = shop.api.get(&format!("{url}/v1/drops/{drop_id}"), None).await?.expect_status(200, "a drop")?;
    ensure!(seen.body["items"][0]["held"] == 2, "it has seen both purchases: {}", seen.body);
    let index = elsewhere.index.context("an answer has an index")?;
    let listed = shop.api.get_since(&format!("{url}/v1/drops?status=live"), index).await?;
    ensure!(listed.body["items"].as_array().is_some_and(|drops| drops.len() == 1), "{}", listed.body);
    let own =
        shop.api.get(&format!("{url}/v1/orders/{id}"), Some(&shop.buyers[0])).await?.expect_status(200, "an order")?;
    ensure!(own.body["status"] == "reserved", "{}", own.body);
    let found = wait::until("the learner to find the product", STATE_TIMEOUT, async || {
        let found =
            shop.api.get(&format!("{url}/v1/search?q=copper+lantern"), None).await?.expect_status(200, "a search")?;
        let items = found.body["items"].as_array().map_or(0, Vec::len);
        ensure!(items == 1, "{}", found.body);
        Ok(items)
    });
    report
        .add_line(format!("reads of a drop, lists, an order and {} found product match the other nodes", found.await?));

    let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
    cluster.kill(leader)?;
    let after = wait::until("the learner to find the new leader", STATE_TIMEOUT, async || {
        buy(&shop, &url, &drop_id, 2, "learner-3").await
    });
    ensure!(after.await?.status == 201, "it forwards writes to the new leader");
    let again = buy(&shop, &url, &drop_id, 0, "learner-1").await?;
    ensure!(again.replayed && again.body["id"] == *id, "a key has one order: {}", again.body);
    cluster.start(leader)?;
    cluster.wait_ready(STATE_TIMEOUT).await?;

    cluster.kill(learner)?;
    let healthy = "the voters to be healthy without the learner";
    let summary = wait::until_every(wait::PROGRAM_INTERVAL, healthy, Duration::from_secs(20), async || {
        // A stopped learner is reported, but does not make the cluster unhealthy.
        let status: Value = serde_json::from_str(&cluster.operate(&["status"])?)?;
        let summary = status["summary"].as_str().unwrap_or_default().to_owned();
        let is_healthy =
            summary.contains("3 of 3 voters and 0 of 1 learners") && summary.contains("survives 1 failure");
        ensure!(is_healthy, "{status}");
        Ok(summary)
    })
    .await?;
    report.add_line(format!("without it: {summary}"));
    Ok(report)
}

async fn buy(shop: &Shop, url: &str, drop_id: &str, buyer: usize, key: &str) -> Result<ApiResponse> {
    let body = json!({ "drop_id": drop_id, "quantity": 1 });
    shop.api
        .post_keyed(&format!("{url}/v1/orders"), &shop.buyers[buyer], key, body)
        .await?
        .expect_status(201, "a purchase")
}

/// The name of the next event.
async fn next_event_name(stream: &mut EventStream) -> Result<String> {
    while let Some(messages) = stream.next().await? {
        if let Some(name) = messages.into_iter().find_map(|messages| match messages {
            StreamMessage::Event(_, name) => Some(name),
            _ => None,
        }) {
            return Ok(name);
        }
    }
    bail!("it ended")
}
