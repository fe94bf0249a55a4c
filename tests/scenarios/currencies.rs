//! Sales and refunds in twenty currencies. The totals of the gateway's ledger, of the orders and of each drop must
//! match exactly.
//!
//! Stripe's rules for each currency (<https://docs.stripe.com/currencies>) are repeated here, to verify the shop's own
//! table independently.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use futures_util::future::try_join_all;
use livedrop_harness::gateway::ledger::{PaymentLedger, Sum};
use livedrop_harness::rng::SeededRng;
use livedrop_harness::workload::payments::{OrderReport, SETTLE_TIMEOUT};
use livedrop_harness::workload::shop::Shop;
use serde_json::Value;

use super::Report;

/// The duration of a hold. An order that is not paid in time expires, which fails the run.
const HOLD_SECONDS: u64 = 30;

/// A price.
#[derive(Debug, Clone, Copy)]
pub struct Price {
    pub currency: &'static str,
    /// The price set by the creator, in the minor unit of ISO 4217.
    asked: u64,
    /// How many of the gateway's units are one minor unit.
    gateway_units: u64,
    /// The smallest amount that the gateway accepts, in minor units.
    part: u64,
}

pub const PRICES: [Price; 20] = [
    // No decimals.
    usual("JPY", 4_999),
    usual("KRW", 49_999),
    usual("VND", 1_234_567),
    usual("CLP", 45_677),
    // Two decimals.
    usual("EUR", 4_999),
    usual("USD", 3_333),
    usual("GBP", 2_501),
    usual("CHF", 7_777),
    usual("SEK", 49_901),
    usual("PLN", 19_903),
    usual("BRL", 27_551),
    // Two decimals for charges; only payouts to the shop are rounded to whole amounts.
    usual("HUF", 1_749_999),
    usual("TWD", 149_951),
    // Three decimals, of which the last must be 0.
    thousandths("KWD", 18_605),
    thousandths("BHD", 17_777),
    thousandths("JOD", 33_339),
    thousandths("TND", 99_991),
    thousandths("OMR", 12_345),
    // No decimals, but the gateway's amounts are in hundredths.
    in_hundredths("ISK", 5_001),
    in_hundredths("UGX", 150_003),
];

const fn usual(currency: &'static str, asked: u64) -> Price {
    Price { currency, asked, gateway_units: 1, part: 1 }
}

const fn thousandths(currency: &'static str, asked: u64) -> Price {
    Price { part: 10, ..usual(currency, asked) }
}

const fn in_hundredths(currency: &'static str, asked: u64) -> Price {
    Price { gateway_units: 100, ..usual(currency, asked) }
}

impl Price {
    /// The amount charged, rounded down to what the gateway accepts.
    fn paid(&self) -> u64 {
        self.asked - self.asked % self.part
    }

    /// The currency in the gateway's ledger.
    fn currency_there(&self) -> String {
        self.currency.to_ascii_lowercase()
    }
}

/// A drop with its price.
pub struct Listing {
    pub drop_id: String,
    pub price: Price,
}

/// A paid order.
pub struct Paid {
    pub order_id: String,
    /// A place in [`Shop::buyers`].
    pub buyer: usize,
    pub price: Price,
    /// The time from placing the order until it was seen as paid.
    pub took: Duration,
}

/// Opens a drop in each currency.
pub async fn open(shop: &Shop, stock: u64) -> Result<Vec<Listing>> {
    let mut listings = Vec::new();
    for price in PRICES {
        let product = shop.api.product_at(&shop.urls[0], &shop.creator, price.asked, price.currency).await;
        let product = product.with_context(|| format!("a price in {}", price.currency))?;
        let drop_id = shop.open_short_drop_of(&product, stock, HOLD_SECONDS).await?;
        listings.push(Listing { drop_id, price });
    }
    Ok(listings)
}

/// Places and pays `orders` orders, in all currencies in turn, with one pending order per buyer. Fails when one is not
/// paid before its hold expires. The idempotency keys begin with `mark`.
pub async fn sell(shop: &Shop, listings: &[Listing], mark: &str, orders: usize) -> Result<Vec<Paid>> {
    let buyers = (0..shop.buyers.len()).map(|buyer| buy_in_turn(shop, listings, mark, orders, buyer));
    Ok(try_join_all(buyers).await?.into_iter().flatten().collect())
}

async fn buy_in_turn(shop: &Shop, listings: &[Listing], mark: &str, orders: usize, buyer: usize) -> Result<Vec<Paid>> {
    let mut paid = Vec::new();
    for number in (buyer..orders).step_by(shop.buyers.len()) {
        let Listing { drop_id, price } = &listings[number % listings.len()];
        let began = Instant::now();
        let order = shop.order(drop_id, buyer, &format!("{mark}-{number}"), Some("pm_card_visa")).await?;
        let order_id = order.context("there are units")?;
        let seen = shop.wait_settled(&order_id, buyer, SETTLE_TIMEOUT).await?;
        ensure!(seen.status == "confirmed", "{order_id} is {}, and should be paid by now", seen.status);
        let (costs, should) = (seen.amount, price.paid());
        ensure!(costs == should, "{order_id} costs {costs} {}, and should cost {should}", price.currency);
        paid.push(Paid { order_id, buyer, price: *price, took: began.elapsed() });
    }
    Ok(paid)
}

/// The refunds to request for an order.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct RefundPlan {
    /// A partial refund, in the minor unit of ISO 4217.
    part: Option<u64>,
    /// Whether the remaining amount is refunded too.
    rest: bool,
}

impl RefundPlan {
    /// A full refund, a partial one, or a partial one followed by the rest.
    fn draw(price: &Price, seed: &mut SeededRng) -> Self {
        let parts = price.paid() / price.part;
        let part = Some(price.part * (1 + seed.below(parts - 1)));
        match seed.below(3) {
            0 => RefundPlan { part: None, rest: true },
            1 => RefundPlan { part, rest: false },
            _ => RefundPlan { part, rest: true },
        }
    }

    pub fn is_for_all_at_once(self) -> bool {
        self.part.is_none()
    }

    /// The number of refunds.
    pub fn refunds(self) -> usize {
        usize::from(self.part.is_some()) + usize::from(self.rest)
    }
}

/// Requests random refunds of all orders. Returns the plans, in the order of `orders`.
pub async fn ask_back(shop: &Shop, orders: &[Paid], seed: &mut SeededRng) -> Result<Vec<RefundPlan>> {
    let plans: Vec<RefundPlan> = orders.iter().map(|order| RefundPlan::draw(&order.price, seed)).collect();
    let at_once = shop.buyers.len();
    let asked = (0..at_once).map(|first| {
        let mine = orders.iter().zip(&plans).skip(first).step_by(at_once);
        async move {
            for (Paid { order_id, .. }, plan) in mine {
                if plan.part.is_some() {
                    let asked = shop.refund(order_id, &format!("part-{order_id}"), plan.part, false).await?;
                    ensure!(asked, "{order_id}: the shop does not refund {:?}", plan.part);
                }
                if plan.rest {
                    let asked = shop.refund(order_id, &format!("rest-{order_id}"), None, true).await?;
                    ensure!(asked, "{order_id}: the shop does not refund the rest");
                }
            }
            Ok::<_, anyhow::Error>(())
        }
    });
    try_join_all(asked).await?;
    Ok(plans)
}

/// Waits until every order has a final status, and returns them with amounts in the gateway's units.
pub async fn ends(shop: &Shop, orders: &[Paid]) -> Result<Vec<OrderReport>> {
    let mut ended = Vec::new();
    for Paid { order_id, buyer, price, .. } in orders {
        let mut seen = shop.wait_settled(order_id, *buyer, SETTLE_TIMEOUT).await?;
        seen.amount *= price.gateway_units;
        seen.refunded *= price.gateway_units;
        ended.push(seen);
    }
    Ok(ended)
}

/// Fails unless the totals of the gateway's ledger, of the orders and of each drop match. `seen` is the result of
/// [`ends`] for `orders`.
pub async fn compare(
    shop: &Shop,
    listings: &[Listing],
    orders: &[Paid],
    seen: &[OrderReport],
    ledger: &PaymentLedger,
    report: &mut Report,
) -> Result<()> {
    let mut of_orders: BTreeMap<String, Sum> = BTreeMap::new();
    for (order, seen) in orders.iter().zip(seen) {
        let sum = of_orders.entry(order.price.currency_there()).or_default();
        sum.charged += seen.amount;
        sum.refunded += seen.refunded;
    }
    let in_ledger = ledger.sums();
    ensure!(in_ledger.len() == listings.len(), "the gateway took money in {:?}", in_ledger.keys());
    for Listing { drop_id, price } in listings {
        let currency = price.currency_there();
        let there = in_ledger.get(currency.as_str()).copied().unwrap_or_default();
        let of_orders = of_orders.get(&currency).copied().unwrap_or_default();
        let of_drop = sum_of_drop(shop, drop_id, price).await?;
        ensure!(
            there == of_orders && there == of_drop,
            "{currency}: the gateway has {there:?}, the orders {of_orders:?}, the drop {of_drop:?}"
        );
        let Sum { charged, refunded } = there;
        report
            .add_line(format!("{}: {charged} charged and {refunded} refunded, in the gateway's units", price.currency));
    }
    Ok(())
}

/// The revenue and the refunds of a drop by its own statistics, in the gateway's units.
async fn sum_of_drop(shop: &Shop, drop_id: &str, price: &Price) -> Result<Sum> {
    let url = format!("{}/v1/drops/{drop_id}/stats?consistency=linearizable", shop.urls[0]);
    let stats = shop.api.get(&url, Some(&shop.creator)).await?.expect_status(200, "the statistics of a drop")?.body;
    let amount = |money: &Value| {
        let amount = money[0]["amount"].as_u64().filter(|_| money[0]["currency"] == price.currency);
        amount.map(|amount| amount * price.gateway_units).with_context(|| format!("{money} in {}", price.currency))
    };
    Ok(Sum { charged: amount(&stats["revenue"])?, refunded: amount(&stats["refunded"])? })
}
