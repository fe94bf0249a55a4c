//! A few buyers who fill, change, abandon and pay one cart after another.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use futures_util::future::try_join_all;
use serde_json::json;
use tokio::task::JoinHandle;

use crate::api::Api;
use crate::cluster::Cluster;
use crate::rng::SeededRng;
use crate::wait;
use crate::workload::carts::{self, ItemCounts, Lines, NOT_HELD, NOT_RESERVED, Piece};
use crate::workload::payments::{OrderReport, SETTLE_TIMEOUT};
use crate::workload::shop::Shop;

const ITEMS: usize = 6;
/// The first item sells out, so that lines are refused. The others last.
const SCARCE_STOCK: u64 = 5;
const STOCK: u64 = 1_000_000;
const HOLD_SECONDS: u64 = 5;

/// A cart after its order has reached a final status.
#[derive(Debug, Clone)]
pub struct FinalCart {
    pub report: OrderReport,
    pub lines: Lines,
    /// The lines by the responses to its buyer; `None` if a change had an unknown outcome.
    pub acknowledged: Option<Lines>,
}

/// One node's counts of the drop, by sku.
pub type NodeCounts = (usize, BTreeMap<String, ItemCounts>);

struct Cart {
    order_id: String,
    buyer: usize,
    acknowledged: Option<Lines>,
}

/// A running load.
pub struct CartLoad {
    pub drop_id: String,
    stop: Arc<AtomicBool>,
    tasks: JoinHandle<Result<Vec<Vec<Cart>>>>,
}

impl CartLoad {
    /// Opens a drop for the first `count` buyers of the shop; `between` is the pause between two carts of one buyer.
    pub async fn start(shop: &Shop, count: usize, between: Duration, mut rng: SeededRng) -> Result<Self> {
        let pieces = shop.create_pieces(ITEMS, "EUR").await?;
        let mut new = carts::cart_drop(&pieces, STOCK, HOLD_SECONDS);
        new["items"][0]["stock"] = json!(SCARCE_STOCK);
        let (drop_id, stop) = (shop.open_drop_with(new).await?, Arc::new(AtomicBool::new(false)));
        let (mut shop, id, is_over) = (shop.clone(), drop_id.clone(), stop.clone());
        // On a thread with its own runtime, because the futures are not `Send`.
        let tasks = tokio::task::spawn_blocking(move || {
            shop.api = Api::new()?;
            let buy = async |buyer: usize, mut rng: SeededRng| {
                let (mut carts, mut number) = (Vec::new(), 0);
                while !is_over.load(Ordering::Relaxed) {
                    number += 1;
                    let key = format!("cart-{buyer}-{number}");
                    carts.extend(fill_and_leave(&shop, &id, &pieces, buyer, &key, &mut rng).await?);
                    wait::delay(between).await;
                }
                anyhow::Ok(carts)
            };
            let buyers = (0..count).map(|buyer| buy(buyer, SeededRng::new(rng.next_u64())));
            tokio::runtime::Builder::new_current_thread().enable_all().build()?.block_on(try_join_all(buyers))
        });
        Ok(CartLoad { drop_id, stop, tasks })
    }

    /// Waits until every order has a final status, and returns the carts.
    pub async fn finish(self, shop: &Shop) -> Result<Vec<FinalCart>> {
        self.stop.store(true, Ordering::Relaxed);
        let mut finished = Vec::new();
        for Cart { order_id, buyer, acknowledged } in self.tasks.await??.into_iter().flatten() {
            let report = shop.wait_settled(&order_id, buyer, SETTLE_TIMEOUT).await?;
            let lines = carts::lines_of(&shop.order_status(&order_id, buyer).await?)?;
            finished.push(FinalCart { report, lines, acknowledged });
        }
        Ok(finished)
    }
}

/// The counts of a drop in the local state of each running node.
pub async fn counts_on_all_nodes(cluster: &Cluster, drop_id: &str) -> Result<Vec<NodeCounts>> {
    let mut counts = Vec::new();
    for node in cluster.running() {
        let url = format!("{}/v1/drops/{drop_id}?consistency=local", cluster.url(node));
        let drop = cluster.api().get(&url, None).await?.expect_status(200, "reading a drop")?;
        counts.push((node, carts::counts_of(&drop.body)?));
    }
    Ok(counts)
}

/// Changes a new cart a few times, and then pays, cancels or abandons it. None if its first line was refused.
async fn fill_and_leave(
    shop: &Shop,
    drop_id: &str,
    pieces: &[Piece],
    buyer: usize,
    key: &str,
    rng: &mut SeededRng,
) -> Result<Option<Cart>> {
    let any_sku = |rng: &mut SeededRng| pieces[rng.below(pieces.len() as u64) as usize].sku.clone();
    let first = any_sku(rng);
    let placed = shop.start_cart(drop_id, buyer, key, &first).await?;
    if NOT_HELD.contains(&placed.code()) {
        return Ok(None);
    }
    let order = placed.expect_status(201, "starting a cart")?.body;
    let order_id = order["id"].as_str().context("an order has an id")?.to_owned();
    let (mut lines, mut is_known) = (Lines::from([(first, 1)]), true);
    for _ in 0..=rng.below(4) {
        let (sku, quantity) = (any_sku(rng), rng.below(3));
        let (response, was_repeated) = shop.set_line(&order_id, buyer, &sku, quantity).await?;
        is_known &= !was_repeated;
        let is_refused = NOT_HELD.contains(&response.code()) || NOT_RESERVED.contains(&response.code());
        ensure!(response.status == 200 || is_refused, "setting a line: {} {}", response.status, response.body);
        if is_refused {
            continue;
        }
        if quantity > 0 {
            lines.insert(sku, quantity);
        } else if lines.len() > 1 {
            // Removing the last line cancels the order, which keeps that line.
            lines.remove(&sku);
        }
    }
    match rng.below(4) {
        0 => {}
        1 => drop(shop.cancel(&order_id, buyer).await?),
        _ => drop(shop.pay(&order_id, buyer, &format!("pay-{key}"), "pm_card_visa").await?),
    }
    Ok(Some(Cart { order_id, buyer, acknowledged: is_known.then_some(lines) }))
}
