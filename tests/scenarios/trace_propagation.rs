//! Traces of a forwarded purchase: one trace across both nodes when it succeeds, and records of both nodes under one id
//! when it fails.

use anyhow::{Context, Result, ensure};
use livedrop_harness::api::Account;
use livedrop_harness::cluster::{Cluster, STATE_TIMEOUT, binary};
use livedrop_harness::rng::SeededRng;
use livedrop_harness::telemetry_sinks::{ReceivedSpan, TraceCollector};
use livedrop_harness::wait;
use livedrop_harness::workload::shop::Shop;
use serde_json::{Value, json};

use super::Report;

/// The spans of a forwarded purchase, each nested in the one before, except the last two, which are both in `entry`.
const SPANS: [&str; 7] = ["POST /v1/orders", "propose", "forward", "lead", "entry", "replicate", "apply"];

/// Buys through a follower, with and without success, and checks the traces.
pub async fn run(cluster: &mut Cluster, collector: &TraceCollector, seed: &SeededRng) -> Result<Report> {
    let mut report = Report::new("what an operator sees of a forwarded purchase");
    let shop = Shop::open(cluster, seed.seed(), 2).await?;
    let drop_id = shop.open_drop(1, 0).await?;
    let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
    let follower = cluster.running().into_iter().find(|id| *id != leader).context("there is a follower")?;
    let node = cluster.url(follower).to_owned();

    let trace = format!("{:032x}", u128::from(seed.seed()) | 1 << 120);
    let parent = format!("00-{trace}-00f067aa0ba902b7-01");
    let bought = buy(&node, &shop.buyers[0], &drop_id, "watched-bought-1", Some(&parent)).await?;
    ensure!(bought.0 == 201, "the first unit is sold: {bought:?}");
    let spans = wait::until("the whole trace to be collected", STATE_TIMEOUT, async || {
        let spans = collector.trace(&trace);
        let missing: Vec<_> = SPANS.iter().filter(|name| !spans.iter().any(|span| span.name == **name)).collect();
        ensure!(missing.is_empty(), "{missing:?} are missing of {spans:?}");
        Ok(spans)
    })
    .await?;
    check_nesting(&spans, follower, leader)?;
    report.add_line(format!("one trace of {} spans over nodes {follower} and {leader}", spans.len()));

    let refused = buy(&node, &shop.buyers[1], &drop_id, "watched-refused-1", None).await?;
    ensure!(refused.0 == 409 && refused.1["code"] == "sold_out", "the second one is not: {refused:?}");
    check_trace_of_failure(cluster, &node, follower, leader, &refused.1).await?;
    report.add_line("a rejected order is recorded by both nodes under one id");

    // The leader is paused with the command in progress, so the outcome is unknown.
    let keyless = format!("{node}/v1/products");
    cluster.pause(leader).await?;
    let body = json!({ "name": "x", "description": "", "image_url": "https://example.com/x.jpg",
        "price": { "amount": 1, "currency": "EUR" }, "tags": [] });
    let lost = post(&keyless, &shop.creator, None, body, "watched-lost-0001", None).await;
    cluster.resume(leader)?;
    let lost = lost?;
    ensure!(lost.0 == 503 && lost.1["request_id"] == "watched-lost-0001", "it has no answer: {lost:?}");
    cluster.wait_leader(STATE_TIMEOUT).await?;
    let records = trace_of(cluster, "watched-lost-0001").await?;
    let own = records.iter().filter(|moment| is_from_node(moment, follower));
    let kinds: Vec<&str> = own.filter_map(|moment| moment["kind"].as_str()).collect();
    ensure!(kinds.contains(&"span") && kinds.contains(&"line"), "spans and log lines: {records:?}");
    report.add_line("one lost with its leader is recorded by the node that received it, with its log line");
    Ok(report)
}

/// Each span is nested in the one before, by time and by parent id, and belongs to the right node.
fn check_nesting(spans: &[ReceivedSpan], follower: usize, leader: usize) -> Result<()> {
    let named = |name: &str| spans.iter().find(|span| span.name == name).expect("it is complete");
    for (place, pair) in SPANS.windows(2).enumerate() {
        let (outer, inner) = (named(if place < 4 { pair[0] } else { "entry" }), named(pair[1]));
        ensure!(inner.parent == outer.span, "{} is not nested in {}: {spans:?}", inner.name, outer.name);
        let here = if place < 2 { follower } else { leader };
        ensure!(inner.node == here.to_string(), "{} happened on node {}", inner.name, inner.node);
    }
    let first = named(SPANS[0]);
    ensure!(
        first.parent == "00f067aa0ba902b7" && first.node == follower.to_string(),
        "it does not continue the client's trace: {first:?}"
    );
    ensure!(first.attributes["livedrop.request_id"] == "watched-bought-1", "{first:?}");
    ensure!(spans.iter().all(|span| span.nanos.start <= span.nanos.end), "time goes on: {spans:?}");
    Ok(())
}

/// `livedropctl trace` shows the records of both nodes for a failed request.
async fn check_trace_of_failure(
    cluster: &Cluster,
    node: &str,
    follower: usize,
    leader: usize,
    problem: &Value,
) -> Result<()> {
    let id = problem["request_id"].as_str().context("an error names its request")?;
    let records = trace_of(cluster, id).await?;
    for (node, name) in [(follower, "POST /v1/orders"), (follower, "propose"), (leader, "lead")] {
        let shown = records.iter().any(|moment| is_from_node(moment, node) && moment["name"] == name);
        ensure!(shown, "node {node} has no record of {name}: {records:?}");
    }
    let at: Vec<&str> = records.iter().filter_map(|moment| moment["at"].as_str()).collect();
    ensure!(at.is_sorted(), "the records are not in order: {at:?}");
    let why = records.iter().find(|moment| moment["name"] == "lead").map(|lead| &lead["details"]["rejection"]);
    ensure!(why.is_some_and(|why| why.as_str().is_some_and(|why| why.contains("SoldOut"))), "at {node}: {why:?}");
    Ok(())
}

fn is_from_node(moment: &Value, node: usize) -> bool {
    moment["node"].as_str().is_some_and(|name| name == node.to_string())
}

/// The output of `livedropctl trace`.
async fn trace_of(cluster: &Cluster, id: &str) -> Result<Vec<Value>> {
    let tokens: Vec<String> = cluster
        .ids()
        .iter()
        .map(|id| cluster.data_directory(*id).join("operator.token"))
        .map(|path| path.display().to_string())
        .collect();
    let mut ask = tokio::process::Command::new(binary::find("livedropctl")?);
    ask.args(["--endpoints", &cluster.urls().join(","), "-o", "json", "--token-file", &tokens.join(","), "trace", id]);
    let output = ask.output().await.context("running livedropctl trace")?;
    let output_text = String::from_utf8_lossy(&output.stdout);
    let shown: Value =
        serde_json::from_str(&output_text).with_context(|| String::from_utf8_lossy(&output.stderr).into_owned())?;
    shown["moments"].as_array().cloned().context("it shows moments")
}

async fn buy(node: &str, buyer: &Account, drop_id: &str, id: &str, parent: Option<&str>) -> Result<(u16, Value)> {
    let body = json!({ "drop_id": drop_id, "quantity": 1 });
    post(&format!("{node}/v1/orders"), buyer, Some(id), body, id, parent).await
}

async fn post(
    url: &str,
    who: &Account,
    key: Option<&str>,
    body: Value,
    id: &str,
    parent: Option<&str>,
) -> Result<(u16, Value)> {
    let mut request = reqwest::Client::builder().no_proxy().build()?.post(url).bearer_auth(&who.token).json(&body);
    for (name, value) in [("Idempotency-Key", key), ("X-Request-Id", Some(id)), ("traceparent", parent)] {
        request = value.into_iter().fold(request, |request, value| request.header(name, value));
    }
    let answer = request.send().await?;
    let (status, echoed) = (answer.status().as_u16(), answer.headers().get("x-request-id").cloned());
    ensure!(echoed.is_some_and(|echoed| echoed == id), "the answer carries the request's id");
    Ok((status, answer.json().await?))
}
