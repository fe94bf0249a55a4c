//! The memory that nodes need to cancel a drop with many items and many full carts.

use std::time::Instant;

use anyhow::{Context, Result, ensure};
use futures_util::future::try_join_all;
use livedrop_harness::cluster::{Cluster, STATE_TIMEOUT};
use livedrop_harness::rng::SeededRng;
use livedrop_harness::wait;
use livedrop_harness::workload::carts::{self, Piece};
use livedrop_harness::workload::shop::Shop;
use serde_json::json;

use super::{CONNECTIONS, HOLD_SECONDS, STOCK};
use crate::Report;

#[derive(Debug, Clone, Copy)]
pub struct Parameters {
    pub items: usize,
    pub carts: usize,
}

/// The most lines that a cart can have.
const LINES_MAX: usize = 100;
const GROWTH_MAX_MB: u64 = 200;
/// The buyers sign in again after so many carts each, before their tokens expire.
const CARTS_PER_SESSION: usize = 8;

pub async fn measure(cluster: &mut Cluster, seed: &SeededRng, size: Parameters) -> Result<Report> {
    let lines = size.items.min(LINES_MAX);
    let title = format!("cancelling a drop of {} items with {} carts of {lines} lines", size.items, size.carts);
    let mut report = Report::new(&title);
    let mut shop = Shop::open(cluster, seed.seed(), CONNECTIONS).await?;
    let pieces = shop.create_pieces(size.items, "EUR").await?;
    let drop_id = shop.open_drop_with(carts::cart_drop(&pieces, STOCK, HOLD_SECONDS)).await?;
    for first in (0..size.carts).step_by(CONNECTIONS) {
        if first > 0 && first.is_multiple_of(CONNECTIONS * CARTS_PER_SESSION) {
            shop.sign_in_again().await?;
        }
        let numbers = first..size.carts.min(first + CONNECTIONS);
        try_join_all(numbers.map(|number| fill_cart(&shop, &drop_id, &pieces, number))).await?;
    }
    let held = held_units(&shop, &drop_id).await?;
    ensure!(held == (size.carts * lines) as u64, "the carts hold {held} units");
    wait_for_all_nodes(cluster).await?;
    let nodes = cluster.ids();
    let before = nodes.iter().map(|id| cluster.resident_bytes(*id)).collect::<Result<Vec<u64>>>()?;

    let began = Instant::now();
    let path = format!("/v1/drops/{drop_id}/cancel");
    shop.post_until_decided(&path, &shop.creator, "cancel", json!({})).await?.expect_status(200, "cancelling")?;
    wait::until("all carts to be released", STATE_TIMEOUT, async || {
        let held = held_units(&shop, &drop_id).await?;
        ensure!(held == 0, "{held} units are held");
        Ok(())
    })
    .await?;
    wait_for_all_nodes(cluster).await?;
    report.add_line(format!("all nodes have released all carts after {} ms", began.elapsed().as_millis()));

    for (id, before) in nodes.into_iter().zip(before) {
        // The peak may be from filling the carts, so the growth is an upper bound.
        let growth_mb = cluster.peak_resident_bytes(id)?.saturating_sub(before) / 1_000_000;
        report.add_line(format!("node {id}: {} MB before, and {growth_mb} MB more at its peak", before / 1_000_000));
        let miss = format!("node {id} has grown by {growth_mb} MB, and at most {GROWTH_MAX_MB} MB are allowed");
        report.check_target(growth_mb <= GROWTH_MAX_MB, miss);
    }
    report.operations = size.carts as u64;
    Ok(report)
}

/// Fills a cart with one unit each of the pieces after those of the cart before.
async fn fill_cart(shop: &Shop, drop_id: &str, pieces: &[Piece], number: usize) -> Result<()> {
    let buyer = number % CONNECTIONS;
    let lines = pieces.len().min(LINES_MAX);
    let sku = |line: usize| pieces[(number * lines + line) % pieces.len()].sku.as_str();
    let placed = shop.start_cart(drop_id, buyer, &format!("cart-{number}"), sku(0)).await?;
    let order = placed.expect_status(201, "starting a cart")?.body;
    let order_id = order["id"].as_str().context("an order has an id")?;
    for line in 1..lines {
        let (response, _) = shop.set_line(order_id, buyer, sku(line), 1).await?;
        response.expect_status(200, "adding a line")?;
    }
    Ok(())
}

async fn held_units(shop: &Shop, drop_id: &str) -> Result<u64> {
    let response = shop.api.get(&format!("{}/v1/drops/{drop_id}", shop.urls[0]), Some(&shop.creator)).await?;
    let counts = carts::counts_of(&response.expect_status(200, "reading the drop")?.body)?;
    Ok(counts.values().map(|item| item.held).sum())
}

/// Waits until all nodes have applied what the first one has.
async fn wait_for_all_nodes(cluster: &mut Cluster) -> Result<()> {
    let index = cluster.applied_index(1).await?;
    cluster.wait_applied(index, STATE_TIMEOUT).await
}
