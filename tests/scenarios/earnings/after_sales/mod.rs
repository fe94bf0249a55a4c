//! Orders with added or included tax and with items that have their own shipping are shipped in parts, swapped, and
//! refunded by line and by amount, while leaders are killed. Receipts, exports, earnings and the gateway's books agree
//! with what the scenario has calculated.

mod documents;
mod order;
mod prices;

use std::collections::BTreeMap;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Instant;

use anyhow::{Result, ensure};
use futures_util::future::try_join_all;
use livedrop_harness::cluster::Cluster;
use livedrop_harness::gateway::{self, Gateway};
use livedrop_harness::rng::SeededRng;
use livedrop_harness::workload::shop::Shop;

use super::orders::{self, Fate, Placed};
use super::payouts::Payouts;
use super::{Books, Creator, Listing, MARKETS, Mode, WEBHOOKS};
use crate::{Report, payments, sale};
use order::{Order, STEPS, Seller, Step};

#[derive(Debug, Clone, Copy)]
pub struct Parameters {
    pub mode: Mode,
    /// In all drops together.
    pub orders: usize,
    pub concurrency: usize,
    /// Each has its own creator. Currencies and fees alternate, and every second drop adds the tax.
    pub drops: usize,
    /// During each drop. One more follows the last.
    pub leader_kills: usize,
}

/// Needs a cluster with the [`options`](super::options) of the mode.
pub async fn run(cluster: &mut Cluster, gateway: &Gateway, seed: &SeededRng, size: Parameters) -> Result<Report> {
    let mode = size.mode;
    let mut report =
        Report::new(&format!("{} orders with tax, swaps, parcels and refunds, {mode:?} mode", size.orders));
    let mut shop = Shop::open(cluster, seed.seed(), size.concurrency).await?;
    let mut rng = seed.clone();
    gateway::send_webhooks_with(gateway, &shop.urls, &WEBHOOKS, seed);
    let began = Instant::now();
    let mut creators = Vec::new();
    let mut all = Vec::new();
    for index in 0..size.drops {
        let mut creator = Creator::open(cluster, gateway, &shop, mode, index).await?;
        let adds_tax = index % 2 == 1;
        open_drop(&mut creator, MARKETS[index % MARKETS.len()].0, adds_tax).await?;
        gateway::add_random_faults(gateway, &SeededRng::new(rng.next_u64()));
        let seller = Seller { gateway, creator: &creator, index, adds_tax };
        all.extend(sell(cluster, &seller, size, &mut rng).await?);
        gateway.plan(|plan| plan.clear());
        creators.push(creator);
        super::sign_in_again(&mut shop, &mut creators).await?;
    }
    // Refunds are still pending, and a new leader reads the events of all accounts.
    super::replace_leader(cluster).await?;
    report.operations = all.len() as u64;
    report.faults = (size.drops * size.leader_kills + 1) as u64;
    let took = began.elapsed().as_secs();
    report.add_line(format!("{} orders and {} leader kills in {took} s", all.len(), report.faults));
    describe(&all, &mut report)?;

    let placed: Vec<Placed> = all.iter().map(|order| order.placed.clone()).collect();
    let books = Books { mode, placed: &placed, payouts: Payouts::default() };
    let expected = books.check(cluster, gateway, &mut shop, &mut creators, &mut report).await?;
    let seen = orders::final_reports(&shop, &placed).await?;
    let drop_ids: Vec<&str> = creators.iter().map(|creator| creator.listings[0].drop_id.as_str()).collect();
    payments::check(cluster, gateway, &shop, &drop_ids, &seen, &mut report).await?;
    for (index, creator) in creators.iter().enumerate() {
        let is_own = |order: &&Order| order.placed.fate != Fate::NotSold && order.placed.creator == index;
        let sold: Vec<&Order> = all.iter().filter(is_own).collect();
        let totals = expected.get(&(index, creator.listings[0].currency)).copied().unwrap_or_default();
        documents::check_receipts(&creator.shop, &sold).await?;
        documents::check_exports(creator, &sold, &totals).await?;
    }
    report.add_line("each receipt and both exports of orders have the expected lines, refunds and tax");
    Ok(report)
}

async fn open_drop(creator: &mut Creator, currency: &'static str, adds_tax: bool) -> Result<()> {
    let shop = &creator.shop;
    let price = prices::ITEMS[0].price;
    let product_id = shop.api.product_at(&shop.urls[0], &shop.creator, price, currency).await?;
    let drop_id = shop.open_drop_with(prices::new_drop(&product_id, currency, adds_tax)).await?;
    creator.listings.push(Listing { drop_id, currency, price, shipping: None });
    Ok(())
}

/// Takes the orders of one drop from their cart to their last refund, while leaders are killed.
async fn sell(cluster: &mut Cluster, seller: &Seller<'_>, size: Parameters, rng: &mut SeededRng) -> Result<Vec<Order>> {
    let numbers = seller.index * size.orders / size.drops..(seller.index + 1) * size.orders / size.drops;
    let done = AtomicUsize::new(0);
    let buy = async |buyer: usize, mut rng: SeededRng| {
        let mut own = Vec::new();
        for number in numbers.clone().skip(buyer).step_by(size.concurrency) {
            own.push(seller.serve(buyer, number, &mut rng).await?);
            done.fetch_add(1, Ordering::Relaxed);
        }
        anyhow::Ok(own)
    };
    let buyers = try_join_all((0..size.concurrency).map(|buyer| buy(buyer, SeededRng::new(rng.next_u64()))));
    let (all, ()) = tokio::try_join!(buyers, sale::kill_leaders(cluster, &done, numbers.len(), size.leader_kills))?;
    Ok(all.into_iter().flatten().collect())
}

/// Reports how often each step was taken. Fails if one never was, since the run then proves nothing about it.
fn describe(all: &[Order], report: &mut Report) -> Result<()> {
    let mut counts = BTreeMap::<Step, usize>::new();
    for step in all.iter().flat_map(|order| &order.steps) {
        *counts.entry(*step).or_default() += 1;
    }
    let sold = all.iter().filter(|order| order.placed.fate != Fate::NotSold).count();
    report.add_line(format!("{sold} were sold, and then had {counts:?}"));
    ensure!(STEPS.iter().all(|step| counts.contains_key(step)), "unproven: there were only {counts:?}");
    Ok(())
}
