//! A crowd fills, changes, abandons and pays carts of one-off pieces while leaders are killed. Refunds of lines and
//! disputes follow. Each piece is sold at most once, and receipts, exports and earnings agree with the gateway's books.

mod buyer;
mod documents;

use std::collections::BTreeMap;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Instant;

use anyhow::{Result, ensure};
use futures_util::{StreamExt, TryStreamExt, stream};
use livedrop_harness::cluster::Cluster;
use livedrop_harness::gateway::{self, Gateway};
use livedrop_harness::rng::SeededRng;
use livedrop_harness::workload::cart_load::counts_on_all_nodes;
use livedrop_harness::workload::carts::{self, ItemCounts, Piece};
use livedrop_harness::workload::shop::Shop;
use serde_json::json;

use super::orders::{self, Fate, Placed};
use super::payouts::Payouts;
use super::{Creator, Listing, MARKETS, Mode, TAX_PERCENT, WEBHOOKS};
use crate::{Report, payments, sale};
use buyer::Sale;

#[derive(Debug, Clone, Copy)]
pub struct Parameters {
    pub mode: Mode,
    /// All of them visit each drop.
    pub buyers: usize,
    /// In each drop.
    pub pieces: usize,
    pub concurrency: usize,
    /// Each has its own creator. Currencies and fees alternate.
    pub drops: usize,
    /// During each drop. One more follows the refunds.
    pub leader_kills: usize,
}

const FIRST_POSTAGE: u64 = 690;
const ADDITIONAL_POSTAGE: u64 = 155;
const HOLD_SECONDS: u64 = 5;

/// What happens to sold carts in turn, and how many of their lines are refunded.
const FATES: [(Fate, usize); 8] = [
    (Fate::RefundedInShop, 1),
    (Fate::DisputeLost, 0),
    (Fate::RefundedInShop, usize::MAX),
    (Fate::Kept, 0),
    (Fate::DisputeOpen, 0),
    (Fate::RefundedInShop, 2),
    (Fate::RefundedInDashboard, 0),
    (Fate::DisputeWon, 0),
];

/// An order, by what its buyer and its seller asked for.
#[derive(Debug)]
struct Cart {
    order: Placed,
    lines: Vec<Line>,
    /// Whether it joins the parcel of an earlier order.
    is_joined: bool,
}

#[derive(Debug)]
struct Line {
    piece: Piece,
    is_refunded: bool,
    is_restocked: bool,
}

impl Cart {
    fn is_sold(&self) -> bool {
        self.order.fate != Fate::NotSold
    }
}

/// Needs a cluster with the [`options`](super::options) of the mode.
pub async fn run(cluster: &mut Cluster, gateway: &Gateway, seed: &SeededRng, size: Parameters) -> Result<Report> {
    let Parameters { mode, buyers, pieces, drops, .. } = size;
    let mut report = Report::new(&format!("carts of {buyers} buyers in {drops} × {pieces} pieces, {mode:?} mode"));
    let (mut shop, mut rng) = (Shop::open(cluster, seed.seed(), buyers).await?, seed.clone());
    gateway::send_webhooks_with(gateway, &shop.urls, &WEBHOOKS, seed);
    let (began, mut creators, mut carts) = (Instant::now(), Vec::new(), Vec::new());
    for number in 0..drops {
        gateway.plan(|plan| plan.clear());
        let mut creator = Creator::open(cluster, gateway, &shop, mode, number).await?;
        let pieces = open_drop(&mut creator, MARKETS[number % MARKETS.len()].0, pieces).await?;
        gateway::add_random_faults(gateway, &SeededRng::new(rng.next_u64()));
        let sale = Sale::new(gateway, &creator, number, &pieces);
        carts.extend(sell(cluster, &sale, size, &mut rng).await?);
        creators.push(creator);
    }
    // The largest first, so that a small run refunds a part of a cart too.
    carts.sort_by_key(|cart| std::cmp::Reverse(cart.lines.len()));
    for (cart, fate) in carts.iter_mut().filter(|cart| cart.is_sold()).zip(FATES.into_iter().cycle()) {
        refund_or_dispute(gateway, &creators[cart.order.creator].shop, cart, fate, &mut rng).await?;
    }
    gateway.plan(|plan| plan.clear());
    // Refunds are still pending, and a new leader reads the events of all accounts.
    super::replace_leader(cluster).await?;
    (report.operations, report.faults) = (carts.len() as u64, (drops * size.leader_kills + 1) as u64);
    let took = began.elapsed().as_secs();
    report.add_line(format!("{} carts and {} leader kills in {took} s", carts.len(), report.faults));
    describe(&carts, &mut report)?;

    let placed: Vec<Placed> = carts.iter().map(|cart| cart.order.clone()).collect();
    let books = super::Books { mode, placed: &placed, payouts: Payouts::default() };
    let expected = books.check(cluster, gateway, &mut shop, &mut creators, &mut report).await?;
    let seen = orders::final_reports(&shop, &placed).await?;
    let drop_ids: Vec<&str> = creators.iter().map(|creator| creator.listings[0].drop_id.as_str()).collect();
    payments::check(cluster, gateway, &shop, &drop_ids, &seen, &mut report).await?;
    for (index, creator) in creators.iter().enumerate() {
        let sold: Vec<&Cart> = carts.iter().filter(|cart| cart.is_sold() && cart.order.creator == index).collect();
        check_pieces(cluster, drop_ids[index], &sold).await?;
        let totals = expected.get(&(index, creator.listings[0].currency)).copied().unwrap_or_default();
        documents::check_receipts(&creator.shop, &sold).await?;
        documents::check_exports(creator, &sold, &totals).await?;
    }
    report
        .add_line("no piece was sold twice; stock, receipts and both exports of orders have the lines that were paid");
    Ok(report)
}

async fn open_drop(creator: &mut Creator, currency: &'static str, count: usize) -> Result<Vec<Piece>> {
    let pieces = creator.shop.create_pieces(count, currency).await?;
    let mut new = carts::cart_drop(&pieces, 1, HOLD_SECONDS);
    new["ships_to"] = carts::ships_to_germany(FIRST_POSTAGE, ADDITIONAL_POSTAGE, currency);
    new["tax_percent"] = json!(TAX_PERCENT.to_string());
    let drop_id = creator.shop.open_drop_with(new).await?;
    creator.listings.push(Listing { drop_id, currency, price: pieces[0].price, shipping: Some(FIRST_POSTAGE) });
    Ok(pieces)
}

/// Lets every buyer visit the drop, while leaders are killed.
async fn sell(cluster: &mut Cluster, sale: &Sale<'_>, size: Parameters, rng: &mut SeededRng) -> Result<Vec<Cart>> {
    let done = AtomicUsize::new(0);
    let visit = async |buyer: usize, mut rng: SeededRng| {
        let carts = sale.visit(buyer, &mut rng).await?;
        done.fetch_add(1, Ordering::Relaxed);
        anyhow::Ok(carts)
    };
    let visits = (0..size.buyers).map(|buyer| visit(buyer, SeededRng::new(rng.next_u64())));
    let visits = stream::iter(visits).buffer_unordered(size.concurrency).try_concat();
    let (carts, ()) = tokio::try_join!(visits, sale::kill_leaders(cluster, &done, size.buyers, size.leader_kills))?;
    Ok(carts)
}

async fn refund_or_dispute(
    gateway: &Gateway,
    shop: &Shop,
    cart: &mut Cart,
    (fate, refunded_lines): (Fate, usize),
    rng: &mut SeededRng,
) -> Result<()> {
    let (order, count) = (&mut cart.order, cart.lines.len());
    order.fate = fate;
    match fate {
        Fate::DisputeOpen => gateway.open_dispute(&order.order_id)?,
        Fate::DisputeWon | Fate::DisputeLost => {
            gateway.open_dispute(&order.order_id)?;
            gateway.close_dispute(&order.order_id, fate == Fate::DisputeWon)?;
        }
        Fate::RefundedInDashboard => {
            order.refunded = 1 + rng.below(order.amount - 1);
            gateway.refund_in_dashboard(&order.order_id, Some(order.refunded))?;
        }
        _ => {}
    }
    let (path, first) = (format!("/v1/orders/{}/refunds", order.order_id), rng.below(count as u64) as usize);
    for step in 0..refunded_lines.min(count) {
        let line = &mut cart.lines[(first + step) % count];
        (line.is_refunded, line.is_restocked) = (true, rng.below(2) == 0);
        // Unasked, the last line would leave out the shipping cost that other orders of its parcel need.
        let is_last = step + 1 == count;
        let lines = json!([{ "sku": line.piece.sku, "units": 1 }]);
        let refund = json!({ "lines": lines, "shipping": is_last, "restock": line.is_restocked });
        let key = format!("refund-{}-{step}", order.order_id);
        shop.post_until_decided(&path, &shop.creator, &key, refund).await?.expect_status(202, "refunding a line")?;
        order.refunded = if is_last { order.amount } else { order.refunded + line.piece.price };
    }
    Ok(())
}

/// Reports what became of the carts. Fails if the run has too few of some kind to prove anything.
fn describe(carts: &[Cart], report: &mut Report) -> Result<()> {
    let count = |is_counted: fn(&Cart) -> bool| carts.iter().filter(|cart| is_counted(cart)).count();
    let (sold, joined) = (count(Cart::is_sold), count(|cart| cart.is_sold() && cart.is_joined));
    let pieces: usize = carts.iter().filter(|cart| cart.is_sold()).map(|cart| cart.lines.len()).sum();
    let released = count(|cart| !cart.is_sold() && cart.lines.len() > 1);
    let in_part = count(|cart| cart.order.fate == Fate::RefundedInShop && cart.order.refunded < cart.order.amount);
    let disputed = count(|cart| matches!(cart.order.fate, Fate::DisputeWon | Fate::DisputeLost | Fate::DisputeOpen));
    report.add_line(format!(
        "{sold} carts with {pieces} pieces were sold: {joined} joined an earlier parcel, {in_part} had some lines \
         refunded, {disputed} were disputed; {released} with several lines ended unpaid"
    ));
    ensure!(released > 0 && in_part > 0 && disputed > 0, "unproven: a kind of cart is missing");
    Ok(())
}

/// No piece is in two sold carts, and every node counts exactly those as sold that were not restocked.
async fn check_pieces(cluster: &Cluster, drop_id: &str, sold: &[&Cart]) -> Result<()> {
    let mut lines = BTreeMap::new();
    for line in sold.iter().flat_map(|cart| &cart.lines) {
        ensure!(lines.insert(&line.piece.sku, line).is_none(), "{} of {drop_id} was sold twice", line.piece.sku);
    }
    for (node, items) in counts_on_all_nodes(cluster, drop_id).await? {
        for (sku, counts) in items {
            let sold = u64::from(lines.get(&sku).is_some_and(|line| !line.is_restocked));
            let expected = ItemCounts { stock: 1, available: 1 - sold, held: 0, sold };
            ensure!(counts == expected, "node {node}: {sku} of {drop_id} has {counts:?}, not {expected:?}");
        }
    }
    Ok(())
}
