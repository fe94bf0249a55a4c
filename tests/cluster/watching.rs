//! The pages *Now* and *Errors* on real nodes, while nodes and other services fail.

use anyhow::{Context, Result, ensure};
use futures_util::future::try_join_all;
use livedrop_harness::api::{PASSWORD, email_of};
use livedrop_harness::cluster::{Cluster, Options, Ports, STATE_TIMEOUT};
use livedrop_harness::gateway::fault_plan::{Fault, Operation};
use livedrop_harness::gateway::{self, Gateway};
use livedrop_harness::relay::{self, Relay, Step, Upstream};
use livedrop_harness::workload::shop::Shop;
use livedrop_harness::{photos, wait};
use livedrop_scenarios::mail;
use serde_json::{Value, json};

use crate::browser::Browser;

async fn create_operator(cluster: &Cluster) -> Result<()> {
    let new = json!({ "email": email_of("olga"), "password": PASSWORD, "display_name": "Olga", "role": "operator" });
    let url = format!("{}/v1/admin/accounts", cluster.url(1));
    cluster.api().post(&url, Some(&cluster.operator(1)?), new).await?.expect_status(201, "creating an operator")?;
    Ok(())
}

async fn read(cluster: &Cluster, node: usize, path: &str) -> Result<Value> {
    let response = cluster.api().get(&format!("{}{path}", cluster.url(node)), Some(&cluster.operator(node)?)).await?;
    Ok(response.expect_status(200, path)?.body)
}

async fn wait_for_now(cluster: &Cluster, node: usize, what: &str, holds: impl Fn(&Value) -> bool) -> Result<Value> {
    wait::until(what, STATE_TIMEOUT, async || {
        let now = read(cluster, node, "/v1/admin/now").await?;
        ensure!(holds(&now), "{} {} {} {}", now["status"], now["totals"], now["events"], now["drops"]);
        Ok(now)
    })
    .await
}

fn has_event(now: &Value, text: &str) -> bool {
    now["events"].as_array().is_some_and(|events| events.iter().any(|event| event["text"] == text))
}

async fn buy(shop: &Shop, node: &str, buyer: usize, drop_id: &str, card: &str) -> Result<String> {
    let body = json!({ "drop_id": drop_id, "quantity": 1, "payment_method": card });
    let placed = shop.api.post_keyed(&format!("{node}/v1/orders"), &shop.buyers[buyer], "watched", body).await?;
    Ok(placed.expect_status(201, "buying")?.body["id"].as_str().context("the order has no id")?.to_owned())
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn now_keeps_the_sales_of_a_dead_leader_and_opens_without_a_majority() {
    let test = async |cluster: &mut Cluster| {
        create_operator(cluster).await?;
        let shop = Shop::open(cluster, 1, 3).await?;
        let drop_id = shop.open_short_drop(5, 600).await?;
        let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
        let [watcher, other] = cluster.ids().into_iter().filter(|id| *id != leader).collect::<Vec<_>>()[..] else {
            anyhow::bail!("there are two followers");
        };
        let mut browser = Browser::signed_in(cluster.url(watcher), &email_of("olga"), PASSWORD).await?;
        wait_for_now(cluster, watcher, "all nodes to report", |now| {
            (0..3).all(|index| now["nodes"][index]["cpu_history"][119].is_number())
        })
        .await?;

        let mut orders = Vec::new();
        for buyer in 0..3 {
            orders.push(buy(&shop, cluster.url(leader), buyer, &drop_id, "pm_card_ok").await?);
        }
        cluster.kill(leader)?;
        let successor = cluster.wait_leader(STATE_TIMEOUT).await?;
        let has_all_sales = |now: &Value| now["totals"]["reserved"] == 3 && now["totals"]["paid"] == 3;
        let now = wait_for_now(cluster, watcher, "the loss and the election", |now| {
            let is_noticed =
                has_event(now, &format!("Node {leader} lost")) && has_event(now, &format!("Node {successor} leads"));
            let is_drawn = now["nodes"][leader - 1]["cpu_history"][119].is_null();
            is_noticed && is_drawn && has_all_sales(now) && now["status"]["headline"] == "Selling, with one node down"
        })
        .await?;
        let dead = &now["nodes"][leader - 1];
        ensure!(dead["state"] == "silent" && dead["visitors"].is_null(), "{dead}");
        ensure!(dead["cpu_history"].as_array().is_some_and(|curve| curve.iter().any(Value::is_number)), "{dead}");

        // A restarted node reads the sales from its log.
        cluster.start(leader)?;
        cluster.wait_ready(STATE_TIMEOUT).await?;
        wait_for_now(cluster, leader, "the restarted node to count the sales", has_all_sales).await?;

        cluster.kill(leader)?;
        cluster.pause(other).await?;
        browser.expire_access_token()?;
        wait::until("the page to say that the majority is lost", STATE_TIMEOUT, async || {
            let (status, page) = browser.get("/ops").await?;
            ensure!(
                status == 200 && page.contains("Not selling here: 2 of 3 voters do not respond"),
                "{status} {page}"
            );
            Ok(())
        })
        .await?;
        for path in ["/ops/errors", "/ops/cluster"] {
            ensure!(browser.get(path).await?.0 == 200, "{path} does not open");
        }
        let (status, page) = browser.get(&format!("/ops/find?q={}", orders[0])).await?;
        ensure!(status == 303, "the search does not lead to the trace: {status} {page}");
        cluster.kill(other)
    };
    Cluster::with(Options::three(), test).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn after_a_rush_and_a_restart_of_all_nodes_totals_are_exact_or_marked() {
    const BUYERS: usize = 60;

    let test = async |cluster: &mut Cluster| {
        let shop = Shop::open(cluster, 1, BUYERS).await?;
        let drop_id = shop.open_short_drop(BUYERS as u64, 600).await?;
        let rush = (0..BUYERS).map(|buyer| buy(&shop, &shop.urls[buyer % 3], buyer, &drop_id, "pm_card_ok"));
        try_join_all(rush).await?;
        wait_for_now(cluster, 1, "all payments", |now| now["totals"]["paid"] == BUYERS).await?;

        let orders =
            shop.api.list(&format!("{}/v1/drops/{drop_id}/orders", cluster.url(1)), Some(&shop.creator)).await?;
        let paid = orders.iter().filter(|order| order["status"] == "confirmed").count();
        let audited = json!([orders.len(), paid]);

        for node in cluster.ids() {
            cluster.kill(node)?;
        }
        for node in cluster.ids() {
            cluster.start(node)?;
        }

        // The first totals that a node does not mark must already be right.
        let nodes = &*cluster;
        let first_unmarked = async |node: usize| {
            wait::until("totals that are not marked", STATE_TIMEOUT, async || {
                let now = read(nodes, node, "/v1/admin/now?range=1h").await?;
                ensure!(now["incomplete"]["orders"] == false, "{}", now["incomplete"]);
                Ok(now)
            })
            .await
        };
        for now in try_join_all(nodes.ids().into_iter().map(&first_unmarked)).await? {
            let totals = &now["totals"];
            ensure!(json!([totals["reserved"], totals["paid"]]) == audited, "node {}: {totals}", now["node_id"]);
        }
        Ok(())
    };
    Cluster::with(Options::three(), test).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn each_broken_service_is_listed_with_its_cause_and_an_id_on_every_node() {
    let gateway = Gateway::start().await.unwrap();
    let relay = Relay::start(Upstream::Store).unwrap();
    let folder = tempfile::tempdir().unwrap();
    let bucket_keys = folder.path().join("bucket-keys");
    std::fs::write(&bucket_keys, "some-key\nsome-secret\n").unwrap();
    let closed = Ports::reserve(1).unwrap();

    // The Stripe double stands for the bucket and the seller's server too: it refuses their requests.
    let options = gateway::with_gateway(mail::options(Options::three(), &relay), &gateway.url(), folder.path())
        .unwrap()
        .set("payments", "hold_seconds", 600)
        .set("webhooks", "allow_private", true)
        .set_text("pictures", "store", "s3")
        .set_text("pictures", "s3_url", gateway.url())
        .set_text("pictures", "s3_bucket", "photos")
        .set_text("pictures", "s3_keys_file", bucket_keys.display())
        .set_text("cdn", "provider", "generic")
        .set_text("cdn", "base_url", format!("http://127.0.0.1:{}", closed.port(0)));

    let test = async |cluster: &mut Cluster| {
        let shop = Shop::open(cluster, 1, 2).await?;
        let drop_id = shop.open_short_drop(5, 600).await?;
        let endpoint = json!({ "url": format!("{}/hook", gateway.url()), "events": ["order.confirmed"] });
        let webhooks = format!("{}/v1/webhook_endpoints", cluster.url(1));
        shop.api.post(&webhooks, Some(&shop.creator), endpoint).await?.expect_status(201, "a webhook")?;

        let upload = shop.api.upload(cluster.url(1), &shop.creator, photos::photo(1, 300, 200).into()).await?;
        ensure!(upload.code() == "storage_unavailable", "{}", upload.body);
        relay.plan(|plan| plan.always(Step::Recipient, relay::Fault::Reply("451 4.3.0 Try later")));
        let paid = buy(&shop, cluster.url(2), 0, &drop_id, "pm_card_visa").await?;
        wait_for_now(cluster, 2, "the first payment", |now| now["totals"]["paid"] == 1).await?;
        gateway.plan(|plan| plan.each(Operation::Create, Fault::ErrorBefore(503)));
        buy(&shop, cluster.url(3), 1, &drop_id, "pm_card_visa").await?;

        for node in cluster.ids() {
            for (component, message, reason) in [
                ("products", "bucket", "status 4"),
                ("products", "CDN", "refused"),
                ("notifications", "mail relay", "451 4.3.0"),
                ("notifications", "webhook", "status 401"),
                ("payments", "Stripe", "503"),
            ] {
                let id = wait_for_cause(cluster, node, component, message, reason).await?;
                let trace = read(cluster, node, &format!("/v1/admin/errors/{id}")).await?.to_string();
                ensure!(
                    trace.contains(message),
                    "the trace of {id} on node {node} does not name the {message}: {trace}"
                );
            }
        }

        let report = read(cluster, 2, "/v1/admin/doctor?wait=true&max_age_seconds=2").await?;
        let findings = report["findings"].as_array().context("the report has no findings")?;
        ensure!(findings.iter().any(|it| it["check"] == "bucket" && it["status"] == "error"), "{report}");

        let trace = read(cluster, 3, &format!("/v1/admin/errors/{paid}")).await?;
        let moments = trace["moments"].as_array().context("the trace has no moments")?;
        let position = |name: &str| moments.iter().position(|moment| moment["name"] == name);
        let steps = ["the request arrived", "order placed", "payment started", "stored payment"].map(position);
        ensure!(steps[0].is_some() && steps.is_sorted(), "{trace}");
        ensure!(steps[3].is_some_and(|last| moments[last]["took_micros"].is_u64()), "{trace}");
        Ok(())
    };
    Cluster::with(options, test).await.unwrap();
}

/// Returns the newest correlation id of the cause.
async fn wait_for_cause(
    cluster: &Cluster,
    node: usize,
    component: &str,
    message: &str,
    reason: &str,
) -> Result<String> {
    wait::until(&format!("node {node} to list the {message}"), STATE_TIMEOUT, async || {
        let errors = read(cluster, node, "/v1/admin/errors").await?;
        let has = |text: &Value, part: &str| text.as_str().is_some_and(|text| text.contains(part));
        let causes = errors["causes"].as_array().into_iter().flatten();
        let mut causes = causes.filter(|cause| cause["component"] == component && has(&cause["message"], message));
        let cause = causes.find(|cause| has(&cause["reason"], reason)).with_context(|| errors.to_string())?;
        Ok(cause["correlation_ids"][0].as_str().context("the cause has no id")?.to_owned())
    })
    .await
}
