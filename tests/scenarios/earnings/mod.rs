//! Many creators sell in three currencies, with refunds, disputes, gateway faults and leader crashes. At the end each
//! cent is with a buyer, a creator or the operator, and the earnings in all formats agree with the gateway's books.

pub mod after_sales;
pub mod bills;
mod books;
pub mod carts;
mod orders;
mod payouts;
mod statements;

use std::path::Path;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::{Duration, Instant};

use anyhow::{Result, ensure};
use futures_util::future::try_join_all;
use livedrop_harness::cluster::{Cluster, Options, STATE_TIMEOUT};
use livedrop_harness::gateway::webhooks::DeliveryBehavior;
use livedrop_harness::gateway::{self, Gateway};
use livedrop_harness::rng::SeededRng;
use livedrop_harness::wait;
use livedrop_harness::workload::shop::Shop;
use serde_json::json;

use super::{Report, payments};
use books::Expected;
use orders::Placed;
use payouts::Payouts;

#[derive(Debug, Clone, Copy)]
pub struct Parameters {
    pub mode: Mode,
    pub creators: usize,
    pub orders: usize,
    pub concurrency: usize,
    /// The orders are placed in this many rounds, and the leader is killed in the middle of each.
    pub rounds: usize,
}

/// Whose account buyers pay into.
#[derive(Debug, Clone, Copy, PartialEq, Eq, clap::ValueEnum)]
pub enum Mode {
    /// The creator's own.
    Connect,
    /// The operator's, who records payouts.
    Shop,
}

const FEE_PERCENT: u64 = 5;
/// The fee rates that the operator sets for the creators in turn, in basis points.
const OWN_FEES: [Option<u64>; 4] = [None, Some(1_275), None, Some(0)];
/// Each creator has a drop in each currency, and lives in one of the countries.
const MARKETS: [(&str, &str); 3] = [("EUR", "DE"), ("USD", "US"), ("JPY", "JP")];
const TAX_PERCENT: u64 = 19;
/// For anything that waits for many payments.
const PROGRESS_TIMEOUT: Duration = Duration::from_secs(600);
/// Forged webhooks are rejected, so only the leader's reconciliation finds their events.
const WEBHOOKS: [DeliveryBehavior; 5] = [
    DeliveryBehavior::Normal,
    DeliveryBehavior::Twice,
    DeliveryBehavior::Reordered,
    DeliveryBehavior::Delayed(Duration::from_secs(2)),
    DeliveryBehavior::Forged,
];

struct Creator {
    /// The shop as this creator uses it.
    shop: Shop,
    /// `None` if the operator collects the money.
    account: Option<String>,
    fee_basis_points: u64,
    listings: Vec<Listing>,
}

/// A drop. Amounts are in minor units.
struct Listing {
    drop_id: String,
    currency: &'static str,
    price: u64,
    shipping: Option<u64>,
}

pub fn options(options: Options, mode: Mode, gateway: &Gateway, folder: &Path) -> Result<Options> {
    let options = match mode {
        Mode::Connect => gateway::with_connect(options, &gateway.url(), folder)?,
        Mode::Shop => gateway::with_gateway(options, &gateway.url(), folder)?,
    };
    Ok(options.set("sellers", "fee_percent", FEE_PERCENT).set("payments", "hold_seconds", 30).set(
        "payments",
        "call_timeout_ms",
        2_000,
    ))
}

pub async fn run(cluster: &mut Cluster, gateway: &Gateway, seed: &SeededRng, size: Parameters) -> Result<Report> {
    let Parameters { mode, orders, rounds, .. } = size;
    let mut report =
        Report::new(&format!("earnings of {} creators from {orders} orders, {mode:?} mode", size.creators));
    let (mut shop, mut rng) = (Shop::open(cluster, seed.seed(), size.concurrency).await?, seed.clone());
    let mut creators = Vec::new();
    for number in 0..size.creators {
        let mut creator = Creator::open(cluster, gateway, &shop, mode, number).await?;
        creator.open_listings(3 * orders, &mut rng).await?;
        creators.push(creator);
    }

    gateway::add_random_faults(gateway, seed);
    let (began, mut placed, mut payouts) = (Instant::now(), Vec::new(), Payouts::default());
    for round in 0..rounds {
        let node = &shop.urls[round % shop.urls.len()];
        gateway::send_webhooks_with(gateway, std::slice::from_ref(node), &WEBHOOKS, &SeededRng::new(rng.next_u64()));
        let numbers = round * orders / rounds..(round + 1) * orders / rounds;
        placed.extend(sell(cluster, gateway, &creators, numbers, &mut rng).await?);
        sign_in_again(&mut shop, &mut creators).await?;
        if mode == Mode::Shop {
            // Half, because the shop may not know of the latest refunds yet.
            payouts.pay(cluster, &creators, |available| available / 2).await?;
        }
    }
    gateway.plan(|plan| plan.clear());
    // A new leader reads the events of all accounts.
    replace_leader(cluster).await?;
    (report.operations, report.faults) = (placed.len() as u64, rounds as u64 + 1);
    report.add_line(format!(
        "{} orders and {} leader kills in {} s",
        placed.len(),
        rounds + 1,
        began.elapsed().as_secs()
    ));
    orders::describe(&placed, &mut report)?;

    Books { mode, placed: &placed, payouts }.check(cluster, gateway, &mut shop, &mut creators, &mut report).await?;

    let drops: Vec<&str> =
        creators.iter().flat_map(|creator| &creator.listings).map(|it| it.drop_id.as_str()).collect();
    let seen = orders::final_reports(&shop, &placed).await?;
    payments::check(cluster, gateway, &shop, &drops, &seen, &mut report).await?;
    Ok(report)
}

/// What was sold and paid out in a run.
struct Books<'a> {
    mode: Mode,
    placed: &'a [Placed],
    payouts: Payouts,
}

impl Books<'_> {
    /// Waits until the earnings agree with the gateway, checks them in all formats, and returns them.
    async fn check(
        self,
        cluster: &Cluster,
        gateway: &Gateway,
        shop: &mut Shop,
        creators: &mut [Creator],
        report: &mut Report,
    ) -> Result<Expected> {
        let Books { mode, placed, mut payouts } = self;
        let settled = async || {
            let expected = books::expected_earnings(gateway, creators, placed)?;
            statements::check_json(creators, &expected).await?;
            Ok(expected)
        };
        let what = "the earnings to agree with the gateway";
        let expected = wait::until_every(wait::PROGRAM_INTERVAL, what, PROGRESS_TIMEOUT, settled).await?;
        sign_in_again(shop, creators).await?;
        statements::check_exports(cluster, creators, &expected).await?;
        report.add_line(format!("{} totals agree in JSON, CSV and the operator's lists", expected.len()));
        if mode == Mode::Shop {
            payouts.pay(cluster, creators, |available| available).await?;
            report.add_line(format!("{} payouts were recorded once each, and rejected when repeated", payouts.count));
        }
        payouts.check_balances(creators, &expected).await?;
        books::check_every_cent(gateway, creators, &expected, &payouts, report)?;
        Ok(expected)
    }
}

impl Creator {
    async fn open(cluster: &Cluster, gateway: &Gateway, shop: &Shop, mode: Mode, number: usize) -> Result<Self> {
        let shop = shop.with_new_creator(&format!("seller-{number}")).await?;
        let account = match mode {
            Mode::Connect => Some(shop.connect(gateway, MARKETS[number % MARKETS.len()].1).await?),
            Mode::Shop => None,
        };
        let own_fee = OWN_FEES[number % OWN_FEES.len()];
        if own_fee.is_some() {
            let url = format!("{}/v1/admin/creators/{}/fee", cluster.url(1), shop.creator.id);
            let response = shop.api.put(&url, &cluster.operator(1)?, json!({ "fee_basis_points": own_fee })).await?;
            response.expect_status(200, "setting a fee")?;
        }
        Ok(Creator { shop, account, fee_basis_points: own_fee.unwrap_or(FEE_PERCENT * 100), listings: Vec::new() })
    }

    async fn open_listings(&mut self, stock: usize, rng: &mut SeededRng) -> Result<()> {
        let Creator { shop, listings, .. } = self;
        for (currency, _) in MARKETS {
            let (price, shipping) = (500 + rng.below(9_500), (rng.below(3) == 0).then(|| 1 + rng.below(999)));
            let product = shop.api.product_at(&shop.urls[0], &shop.creator, price, currency).await?;
            let mut new = json!({ "product_id": product, "stock": stock, "hold_seconds": 600 });
            if let Some(amount) = shipping {
                new["ships_to"] = json!([{ "country": "DE", "postage": { "amount": amount, "currency": currency } }]);
                new["tax_percent"] = json!(TAX_PERCENT.to_string());
            }
            listings.push(Listing { drop_id: shop.open_drop_with(new).await?, currency, price, shipping });
        }
        Ok(())
    }
}

/// Places the orders with these numbers, and kills the leader when half of them are done.
async fn sell(
    cluster: &mut Cluster,
    gateway: &Gateway,
    creators: &[Creator],
    numbers: std::ops::Range<usize>,
    rng: &mut SeededRng,
) -> Result<Vec<Placed>> {
    let (done, concurrency) = (AtomicUsize::new(0), creators[0].shop.buyers.len());
    let buyers = (0..concurrency).map(|buyer| {
        let (done, numbers, mut rng) = (&done, numbers.clone(), SeededRng::new(rng.next_u64()));
        async move {
            let mut placed = Vec::new();
            for number in numbers.skip(buyer).step_by(concurrency) {
                placed.push(orders::place(gateway, creators, buyer, number, &mut rng).await?);
                done.fetch_add(1, Ordering::Relaxed);
            }
            anyhow::Ok(placed)
        }
    });
    let crash = async {
        wait::until("half of the orders", PROGRESS_TIMEOUT, async || {
            ensure!(2 * done.load(Ordering::Relaxed) >= numbers.len(), "{done:?} are done");
            Ok(())
        })
        .await?;
        replace_leader(cluster).await
    };
    let (placed, ()) = tokio::try_join!(try_join_all(buyers), crash)?;
    Ok(placed.into_iter().flatten().collect())
}

async fn replace_leader(cluster: &mut Cluster) -> Result<()> {
    let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
    cluster.kill(leader)?;
    cluster.wait_leader(STATE_TIMEOUT).await?;
    cluster.start(leader)?;
    cluster.wait_ready(STATE_TIMEOUT).await
}

/// A run can last longer than an access token.
async fn sign_in_again(shop: &mut Shop, creators: &mut [Creator]) -> Result<()> {
    shop.sign_in_again().await?;
    for Creator { shop: own, .. } in creators {
        own.buyers = shop.buyers.clone();
        let sign_in = async || shop.api.sign_in(&shop.urls[0], &own.creator.name).await;
        own.creator = wait::until("a creator to sign in", STATE_TIMEOUT, sign_in).await?;
    }
    Ok(())
}
