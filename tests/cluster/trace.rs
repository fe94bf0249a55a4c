//! One id leads from what a buyer or a seller saw to its cause, also when the leader that met it is gone.

use anyhow::{Context, Result, ensure};
use livedrop_harness::api::{Account, Api};
use livedrop_harness::cluster::{Cluster, Options, STATE_TIMEOUT};
use livedrop_harness::gateway::fault_plan::{Fault, Operation};
use livedrop_harness::gateway::{self, Gateway};
use livedrop_harness::relay::{self, Relay, Step, Upstream};
use livedrop_harness::telemetry_sinks::TraceCollector;
use livedrop_harness::wait;
use livedrop_harness::workload::shop::Shop;
use livedrop_proto::rest::order_reference::order_reference;
use livedrop_scenarios::mail;
use serde_json::{Value, json};

const STRIPE_CAUSE: &str = "parameter_unknown";
const RELAY_CAUSE: &str = "550 5.1.1 No such mailbox";
const TRACE_ID: &str = "4bf92f3577b34da6a3ce929d0e0e4736";
const COPY_ROUNDS: &str = "livedrop_trace_copy_rounds_total";

/// An id that somebody saw, and a part of the trace to which it must lead.
struct Seen {
    id: String,
    cause: &'static str,
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_refused_payment_a_rejected_email_and_a_failing_webhook_are_found_on_any_node() {
    let gateway = Gateway::start().await.unwrap();
    let relay = Relay::start(Upstream::Store).unwrap();
    let collector = TraceCollector::start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let options = gateway::with_gateway(mail::options(Options::three(), &relay), &gateway.url(), folder.path())
        .unwrap()
        .set("payments", "hold_seconds", 600)
        .set("payments", "call_timeout_ms", 30_000)
        .set("webhooks", "allow_private", true)
        .set_text("telemetry", "otlp", collector.url());
    let test = async |cluster: &mut Cluster| {
        let shop = Shop::open(cluster, 1, 2).await?;
        let drop_id = shop.open_short_drop(5, 600).await?;
        let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
        let follower = cluster.running().into_iter().find(|id| *id != leader).context("there is a follower")?;
        // The Stripe double stands for the seller's server too: it answers 401 to whoever has no key.
        let endpoint = json!({ "url": format!("{}/hook", gateway.url()), "events": ["order.confirmed"] });
        let webhooks = format!("{}/v1/webhook_endpoints", cluster.url(follower));
        let webhook = shop.api.post(&webhooks, Some(&shop.creator), endpoint).await?.expect_status(201, "a webhook")?;

        // One request goes to a follower, and one to the leader, which is killed later.
        gateway.plan(|plan| plan.next(Operation::Create, Fault::Refuse(STRIPE_CAUSE)));
        let refused = buy(cluster.url(follower), &shop.buyers[0], &drop_id, "refused-at-follower").await?;
        wait_for(cluster, follower, "refused-at-follower", "gateway_error").await?;
        gateway.plan(|plan| plan.next(Operation::Confirm, Fault::Refuse(STRIPE_CAUSE)));
        buy(cluster.url(leader), &shop.buyers[1], &drop_id, "refused-at-leader").await?;
        wait_for_log(cluster, leader, "refused-at-leader", STRIPE_CAUSE).await?;
        wait_for_log(cluster, follower, "refused-at-follower", STRIPE_CAUSE).await?;
        wait::until("the cause to be exported in the trace of its request", STATE_TIMEOUT, async || {
            let spans = collector.trace(TRACE_ID);
            let mut own = spans.iter().filter(|span| span.attributes["livedrop.request_id"] == "refused-at-follower");
            let has_cause = own.any(|span| span.attributes.get("cause").is_some_and(|it| it.contains(STRIPE_CAUSE)));
            ensure!(has_cause, "{spans:?}");
            Ok(())
        })
        .await?;

        relay.plan(|plan| plan.always(Step::Recipient, relay::Fault::Reply(RELAY_CAUSE)));
        let paid = buy(cluster.url(follower), &shop.buyers[0], &drop_id, "paid-at-follower").await?;
        let sign_in = json!({ "email": livedrop_harness::api::email_of("ada") });
        shop.api.register(cluster.url(leader), "ada", "buyer").await?;
        post(&format!("{}/v1/password_resets", cluster.url(leader)), None, "reset-at-leader", sign_in).await?;
        wait_for_log(cluster, leader, "reset-at-leader", RELAY_CAUSE).await?;
        let deliveries = format!("{webhooks}/{}/deliveries", webhook.body["id"].as_str().context("it has an id")?);
        let event = wait::until("the seller to see a failed delivery", STATE_TIMEOUT, async || {
            let listed = shop.api.list(&deliveries, Some(&shop.creator)).await?;
            let failed = listed.iter().find(|delivery| delivery["tries"][0]["status"] == 401);
            Ok(failed.and_then(|delivery| delivery["id"].as_str()).context("there is none")?.to_owned())
        })
        .await?;

        let seen = [
            Seen { id: "refused-at-follower".to_owned(), cause: STRIPE_CAUSE },
            Seen { id: "refused-at-leader".to_owned(), cause: STRIPE_CAUSE },
            Seen { id: order_reference(&refused), cause: STRIPE_CAUSE },
            Seen { id: refused, cause: STRIPE_CAUSE },
            Seen { id: "reset-at-leader".to_owned(), cause: RELAY_CAUSE },
            Seen { id: "paid-at-follower".to_owned(), cause: RELAY_CAUSE },
            Seen { id: order_reference(&paid), cause: RELAY_CAUSE },
            Seen { id: paid, cause: "stored webhook" },
            Seen { id: event, cause: "\"status\":\"401\"" },
        ];
        find_everywhere(cluster, &seen).await?;
        wait_for_copies(cluster).await?;
        cluster.kill(leader)?;
        cluster.wait_leader(STATE_TIMEOUT).await?;
        find_everywhere(cluster, &seen).await?;
        // It has forgotten what it met itself.
        cluster.start(leader)?;
        cluster.wait_ready(STATE_TIMEOUT).await?;
        find_everywhere(cluster, &seen).await?;

        let shown = cluster.operate(&["trace", "refused-at-leader"])?;
        ensure!(shown.matches("\"Stripe refused a request\"").count() == 1, "copies are shown once: {shown}");
        Ok(())
    };
    Cluster::with(options, test).await.unwrap();
}

/// Places and pays an order, and returns its id.
async fn buy(node: &str, buyer: &Account, drop_id: &str, id: &str) -> Result<String> {
    let body = json!({ "drop_id": drop_id, "quantity": 1, "payment_method": "pm_card_visa" });
    let order: Value = serde_json::from_str(&post(&format!("{node}/v1/orders"), Some(buyer), id, body).await?)?;
    Ok(order["id"].as_str().context("an order has an id")?.to_owned())
}

/// Sends a traced request with this correlation id.
async fn post(url: &str, who: Option<&Account>, id: &str, body: Value) -> Result<String> {
    let mut request = reqwest::Client::builder().no_proxy().build()?.post(url).json(&body);
    if let Some(who) = who {
        request = request.bearer_auth(&who.token).header("Idempotency-Key", id);
    }
    let parent = format!("00-{TRACE_ID}-00f067aa0ba902b7-01");
    let response = request.header("X-Correlation-Id", id).header("traceparent", parent).send().await?;
    for name in ["x-request-id", "x-correlation-id"] {
        ensure!(response.headers().get(name).is_some_and(|echoed| echoed == id), "{response:?}");
    }
    let is_success = response.status().is_success();
    let text = response.text().await?;
    ensure!(is_success, "{text}");
    Ok(text)
}

async fn find_everywhere(cluster: &Cluster, seen: &[Seen]) -> Result<()> {
    for node in cluster.running() {
        for Seen { id, cause } in seen {
            wait_for(cluster, node, id, cause).await?;
        }
    }
    Ok(())
}

async fn wait_for(cluster: &Cluster, node: usize, id: &str, part: &str) -> Result<()> {
    let api = Api::new()?;
    let url = format!("{}/v1/admin/errors/{id}", cluster.url(node));
    wait::until(&format!("{part} in the trace of {id} on node {node}"), STATE_TIMEOUT, async || {
        let trace = api.get(&url, Some(&cluster.operator(node)?)).await?.body.to_string();
        ensure!(trace.contains(part), "{trace}");
        Ok(())
    })
    .await
}

async fn wait_for_log(cluster: &Cluster, node: usize, id: &str, cause: &str) -> Result<()> {
    wait::until(&format!("node {node} to log {id} with its cause"), STATE_TIMEOUT, async || {
        ensure!(cluster.log_text(node)?.lines().any(|line| line.contains(id) && line.contains(cause)), "it has not");
        Ok(())
    })
    .await
}

/// Waits until each node has begun and ended a round of copying.
async fn wait_for_copies(cluster: &Cluster) -> Result<()> {
    for node in cluster.running() {
        let before = cluster.metric(node, COPY_ROUNDS).await?;
        wait::until(&format!("node {node} to copy"), STATE_TIMEOUT, async || {
            ensure!(cluster.metric(node, COPY_ROUNDS).await? >= before + 2.0, "it has not");
            Ok(())
        })
        .await?;
    }
    Ok(())
}
