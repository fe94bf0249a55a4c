//! A cluster sells out after its backup and is lost. The restored one must not sell those units again, and its audit
//! must name exactly the charges at the gateway that it has no order for.

use std::collections::BTreeSet;
use std::path::Path;

use anyhow::{Context, Result, ensure};
use futures_util::future::try_join_all;
use livedrop_harness::cluster::{Cluster, Options, STATE_TIMEOUT};
use livedrop_harness::gateway::ledger::MovementKind;
use livedrop_harness::gateway::{self, Gateway, now_s};
use livedrop_harness::wait;
use livedrop_harness::workload::payments::SETTLE_TIMEOUT;
use livedrop_harness::workload::shop::Shop;
use serde_json::{Value, json};

use super::Report;

const BUYERS: usize = 8;
const CARD: &str = "pm_card_visa";
/// When the drops start that are scheduled in the backup, in seconds from then.
const SOON_S: u64 = 10;
const LATER_S: u64 = 86_400;

/// A cluster with the mock gateway, whose payments do not time out during the restore.
pub fn options(options: Options, gateway: &Gateway, folder: &Path) -> Result<Options> {
    let options = gateway::with_gateway(options, &gateway.url(), folder)?;
    Ok(options.set("payments", "hold_seconds", 900).set("payments", "call_timeout_ms", 10_000))
}

/// Sells `stock` units, and makes the backup during the second third of them.
pub async fn run(cluster: &mut Cluster, gateway: &Gateway, mark: u64, stock: usize) -> Result<Report> {
    let mut report = Report::new(&format!("a restore from the middle of a sale of {stock} paid units"));
    let mut shop = Shop::open(cluster, mark, BUYERS).await?;
    let drop_id = shop.open_short_drop(stock as u64, 900).await?;
    let third = stock / 3;
    ensure!(third > 0, "the sale needs at least three units");
    let first = buy(&shop, &drop_id, "first", third).await?;
    let (soon, later) = (schedule(&shop, SOON_S).await?, schedule(&shop, LATER_S).await?);
    let file = cluster.folder().join("backup");
    let file = file.to_str().context("the path is text")?;
    let selling = {
        let (shop, drop_id) = (shop.clone(), drop_id.clone());
        // On a thread of its own, because the future is not `Send`.
        let runtime = tokio::runtime::Handle::current();
        tokio::task::spawn_blocking(move || runtime.block_on(buy(&shop, &drop_id, "second", third)))
    };
    // The backup is made by a follower, which must have the scheduled drops.
    let scheduled_at = cluster.applied_index(1).await?;
    cluster.wait_applied(scheduled_at, STATE_TIMEOUT).await?;
    tokio::task::block_in_place(|| cluster.operate(&["backup", file]))?;
    let sold = first.len() + selling.await??.len() + buy(&shop, &drop_id, "third", stock - 2 * third).await?.len();
    ensure!(sold == stock, "{sold} of {stock} units were sold");
    wait_for_status(&shop, &soon, "live").await?;
    ensure!(buy(&shop, &soon, "soon", 1).await?.len() == 1, "the scheduled drop sells its unit");
    ensure!(unmatched_orders(cluster).await?.is_empty(), "the audit of the old cluster finds something");

    for id in cluster.ids() {
        cluster.stop(id).await?;
        std::fs::remove_dir_all(cluster.data_directory(id))?;
    }
    cluster.rename("restored")?;
    for id in cluster.ids() {
        cluster.run_livedropd(id, &["restore", "--from", file])?;
    }
    for id in cluster.ids() {
        cluster.start(id)?;
    }
    cluster.wait_ready(STATE_TIMEOUT).await?;
    shop.sign_in_again().await?;
    wait_for_status(&shop, &later, "upcoming").await?;
    for paused in [&drop_id, &soon] {
        wait_for_status(&shop, paused, "paused").await?;
        ensure!(shop.order(paused, 0, &format!("early-{paused}"), Some(CARD)).await?.is_none(), "{paused} sells");
    }
    report.add_line("the live drop and the one that opened after the backup are paused; a later one is upcoming");

    let kept = settled_orders(cluster).await?;
    let mut lost: BTreeSet<String> = charged_orders(gateway).into_iter().collect();
    lost.retain(|order| !kept.contains(order));
    let named = unmatched_orders(cluster).await?;
    ensure!(lost.len() > third && named == lost, "the audit names {named:?}, and lost are {lost:?}");
    report.add_line(format!("{} orders were restored; the audit names the other {} charges", kept.len(), lost.len()));

    // The creator serves the buyers of the lost orders, and adds two units to show that the drop sells again.
    let lowered = stock - (lost.len() - 1);
    let with_stock = |stock: usize| json!({ "changes": [{ "sku": "default", "stock": stock }] });
    for (key, route, body) in [
        ("lower", "items", with_stock(lowered)),
        ("raise", "items", with_stock(lowered + 2)),
        ("resume", "resume", json!({})),
    ] {
        let path = format!("/v1/drops/{drop_id}/{route}");
        shop.post_until_decided(&path, &shop.creator, key, body).await?.expect_status(200, key)?;
    }
    let again = buy(&shop, &drop_id, "again", BUYERS).await?.len();
    let charged = charged_orders(gateway);
    ensure!(again == 2 && charged.len() == stock + 3, "{again} more were sold, and {} charged", charged.len());
    ensure!(BTreeSet::from_iter(&charged).len() == charged.len(), "an order was charged twice");
    let hashes = cluster.hashes().await?;
    ensure!(hashes.iter().all(|read| read.hash == hashes[0].hash), "the states differ: {hashes:?}");
    report.add_line(format!("after resuming: {} charges for as many units, and equal hashes", charged.len()));
    Ok(report)
}

/// Schedules a drop of one unit.
async fn schedule(shop: &Shop, starts_in_s: u64) -> Result<String> {
    let starts_at = jiff::Timestamp::from_second(i64::try_from(now_s() + starts_in_s)?)?.to_string();
    shop.open_drop_with(json!({ "product_id": shop.product(), "stock": 1, "starts_at": starts_at })).await
}

/// Tries to buy `count` units, and returns the orders that were placed. All of them are confirmed.
async fn buy(shop: &Shop, drop_id: &str, name: &str, count: usize) -> Result<Vec<String>> {
    let of_buyer = |buyer: usize| async move {
        let mut orders = Vec::new();
        for number in (buyer..count).step_by(BUYERS) {
            let key = format!("{name}-{number}");
            let Some(order) = shop.order(drop_id, buyer, &key, Some(CARD)).await? else { continue };
            let status = shop.wait_settled(&order, buyer, SETTLE_TIMEOUT).await?.status;
            ensure!(status == "confirmed", "{order} is {status}");
            orders.push(order);
        }
        Ok(orders)
    };
    Ok(try_join_all((0..BUYERS).map(of_buyer)).await?.concat())
}

async fn wait_for_status(shop: &Shop, drop_id: &str, status: &str) -> Result<()> {
    wait::until(&format!("{drop_id} to be {status}"), STATE_TIMEOUT, async || {
        let shown = shop.api.get(&format!("{}/v1/drops/{drop_id}", shop.urls[0]), None).await?.body;
        ensure!(shown["status"] == status, "it is {}", shown["status"]);
        Ok(())
    })
    .await
}

/// The order of each charge in the gateway's ledger.
fn charged_orders(gateway: &Gateway) -> Vec<String> {
    let charges = gateway.ledger().movements.into_iter().filter(|movement| movement.kind == MovementKind::Charge);
    charges.map(|movement| movement.order_id).collect()
}

/// All orders, once the payments that were under way in the backup are confirmed.
async fn settled_orders(cluster: &Cluster) -> Result<BTreeSet<String>> {
    let (api, url) = (livedrop_harness::api::Api::new()?, format!("{}/v1/admin/payments", cluster.url(1)));
    let operator = cluster.operator(1)?;
    wait::until("the restored payments to be confirmed", SETTLE_TIMEOUT, async || {
        let lines = api.list(&url, Some(&operator)).await?;
        ensure!(lines.iter().all(|line| line["order_status"] == "confirmed"), "some are not");
        order_ids(&lines)
    })
    .await
}

/// The orders of the charges that `payments audit` cannot match. It must fail exactly if there are any.
async fn unmatched_orders(cluster: &Cluster) -> Result<BTreeSet<String>> {
    let mut has_failed = false;
    let allow = |_: &Value| {
        has_failed = true;
        true
    };
    let audit = cluster.run_livedropctl_allowing(&["payments", "audit"].map(str::to_owned), allow).await?;
    let unmatched = audit["unmatched_charges"].as_array().context("the audit lists charges")?;
    ensure!(audit["charges_since"].is_string() && has_failed != unmatched.is_empty(), "the audit: {audit}");
    order_ids(unmatched)
}

fn order_ids(items: &[Value]) -> Result<BTreeSet<String>> {
    items.iter().map(|item| item["order_id"].as_str().map(str::to_owned).context("an order id")).collect()
}
