//! The gateway rejects all refunds, in twenty currencies, while new orders must still be paid. Then it accepts refunds
//! again, disputes are decided, and some refunds fail after they were completed. At the end the gateway's ledger and
//! the shop's orders must match in each currency.

use std::path::Path;
use std::time::{Duration, Instant};

use anyhow::{Result, ensure};
use livedrop_harness::cluster::{Cluster, Options};
use livedrop_harness::gateway::fault_plan::{Fault, Operation};
use livedrop_harness::gateway::webhooks::{DeliveryBehavior, WebhookTargets};
use livedrop_harness::gateway::{self, Gateway};
use livedrop_harness::rng::SeededRng;
use livedrop_harness::wait;
use livedrop_harness::workload::payments::SETTLE_TIMEOUT;
use livedrop_harness::workload::shop::Shop;

use super::currencies::{self, Listing, Paid, RefundPlan};
use super::{Report, payments};

/// Orders per sign-in, so that no token expires.
const ORDERS_PER_SIGN_IN: usize = 2_000;
/// The minimum number of new orders during the refunds: two in each currency.
const NEW_ORDERS_MIN: usize = 2 * currencies::PRICES.len();
/// The minimum number of disputed charges, and of refunds that fail after they were completed.
const LATE_FAILURES_MIN: usize = 2;

/// How big.
#[derive(Debug, Clone, Copy)]
pub struct Size {
    /// Orders with rejected refunds. A tenth as many are placed in addition during the refunds.
    pub orders: usize,
    pub at_once: usize,
    /// The gateway's rate limit, which the shop is configured for. Each webhook also causes a query.
    pub calls_per_second: u32,
}

/// A cluster that uses the mock gateway at `url`; its secrets are written into `folder`.
pub fn options(url: &str, folder: &Path, size: Size) -> Result<Options> {
    Ok(gateway::options(url, folder)?.set("payments", "calls_per_second", size.calls_per_second))
}

pub async fn run(cluster: &mut Cluster, gateway: &Gateway, seed: &SeededRng, size: Size) -> Result<Report> {
    let Size { orders, at_once, calls_per_second } = size;
    let mut seed = seed.clone();
    let mut report = Report::new(&format!(
        "refused refunds of {orders} orders in {} currencies, beside new orders",
        currencies::PRICES.len()
    ));
    let mut shop = Shop::open(cluster, seed.seed(), at_once).await?;
    let listings = currencies::open(&shop, 2 * orders.max(NEW_ORDERS_MIN) as u64).await?;
    send_webhooks(gateway, &shop, &seed);
    gateway.limit(calls_per_second);
    gateway.plan(|plan| plan.each(Operation::Refund, Fault::Refuse("balance_insufficient")));

    let began = Instant::now();
    let (mut paid, mut plans) = (Vec::new(), Vec::new());
    for first in (0..orders).step_by(ORDERS_PER_SIGN_IN) {
        shop.sign_in_again().await?;
        let more = ORDERS_PER_SIGN_IN.min(orders - first);
        let more = currencies::sell(&shop, &listings, &format!("refunded-{first}"), more).await?;
        plans.extend(currencies::ask_back(&shop, &more, &mut seed).await?);
        paid.extend(more);
    }
    report_durations(&mut report, "paid while refunds became more", &paid);
    let beside = sell_more(&mut shop, &listings, (orders / 10).max(NEW_ORDERS_MIN)).await?;
    report_durations(&mut report, "paid beside all refunds", &beside);
    wait::until("every refund to be refused", SETTLE_TIMEOUT + 2 * began.elapsed(), async || {
        let refused = gateway.payments_refused();
        ensure!(refused == orders, "those of {refused} payments were");
        Ok(())
    })
    .await?;
    let lasted = began.elapsed();
    report.add_line(format!("refunds of {orders} payments were refused, for {:.1} s", lasted.as_secs_f32()));

    let healed = Instant::now();
    // The retry delay of a refund is at most the sum of its earlier delays; processing the due ones takes some time
    // too.
    let timeout = SETTLE_TIMEOUT + 3 * lasted;
    refund_all(gateway, &mut shop, &paid, &plans, timeout).await?;
    report.add_line(format!("all were done {:.1} s after the gateway refunded again", healed.elapsed().as_secs_f32()));
    report.add_line(format!("{} calls were beyond the limit of {calls_per_second} a second", gateway.throttled()));

    paid.extend(beside);
    let mut seen = Vec::new();
    for some in paid.chunks(ORDERS_PER_SIGN_IN) {
        shop.sign_in_again().await?;
        seen.extend(currencies::ends(&shop, some).await?);
    }
    let drops: Vec<&str> = listings.iter().map(|listing| listing.drop_id.as_str()).collect();
    payments::check(cluster, gateway, &shop, &drops, &seen, &mut report).await?;
    currencies::compare(&shop, &listings, &paid, &seen, &gateway.ledger(), &mut report).await?;
    report.operations = seen.len() as u64;
    Ok(report)
}

/// Sends webhooks to one address of the shop, as Stripe does, with occasional duplicates.
fn send_webhooks(gateway: &Gateway, shop: &Shop, seed: &SeededRng) {
    let urls = vec![format!("{}/v1/webhooks/stripe", shop.urls[0])];
    let behaviors = vec![DeliveryBehavior::Normal, DeliveryBehavior::Normal, DeliveryBehavior::Twice];
    gateway.send_webhooks_to(WebhookTargets {
        urls,
        secret: gateway::WEBHOOK_SECRET.to_owned(),
        behaviors,
        seed: seed.clone(),
    });
}

async fn sell_more(shop: &mut Shop, listings: &[Listing], orders: usize) -> Result<Vec<Paid>> {
    shop.sign_in_again().await?;
    currencies::sell(shop, listings, "beside", orders).await
}

fn report_durations(report: &mut Report, what: &str, orders: &[Paid]) {
    let durations: Vec<Duration> = orders.iter().map(|order| order.took).collect();
    report.add_percentiles(what, &durations);
}

/// Accepts refunds again, except for disputed charges. After the others are completed, the disputes are decided and
/// some refunds fail. Returns when all refunds that the shop owes are completed.
async fn refund_all(
    gateway: &Gateway,
    shop: &mut Shop,
    orders: &[Paid],
    plans: &[RefundPlan],
    timeout: Duration,
) -> Result<()> {
    let later = (orders.len() / 200).max(LATE_FAILURES_MIN);
    // These have no other refunds, so a dispute won by the buyer settles them.
    let whole = orders.iter().zip(plans).filter(|(_, plan)| plan.is_for_all_at_once()).map(|(order, _)| order);
    let whole: Vec<&Paid> = whole.take(3 * later).collect();
    ensure!(whole.len() == 3 * later, "only {} orders are to be refunded at once", whole.len());
    let (won, others) = whole.split_at(later);
    let (lost, failing) = others.split_at(later);
    let requested: usize = plans.iter().map(|plan| plan.refunds()).sum();

    for order in won.iter().chain(lost) {
        gateway.open_dispute(&order.order_id)?;
    }
    gateway.plan(|plan| plan.clear());
    done(gateway, requested - won.len() - lost.len(), timeout).await?;
    shop.sign_in_again().await?;
    for order in won.iter().chain(lost) {
        wait::until("the shop to know of a dispute", timeout, async || {
            let seen = shop.order_status(&order.order_id, order.buyer).await?;
            ensure!(seen["payment"]["dispute"] == "open", "it shows {}", seen["payment"]);
            Ok(())
        })
        .await?;
    }
    won.iter().try_for_each(|order| gateway.close_dispute(&order.order_id, true))?;
    lost.iter().try_for_each(|order| gateway.close_dispute(&order.order_id, false))?;
    for order in failing {
        // If it fails before the shop has recorded its success, only the leader's periodic check notices that, minutes
        // later.
        shop.wait_settled(&order.order_id, order.buyer, SETTLE_TIMEOUT).await?;
        gateway.refunds_of(&order.order_id).iter().try_for_each(|refund| gateway.fail_refund(refund))?;
    }
    done(gateway, requested - lost.len(), timeout).await
}

/// Waits for this number of successful refunds, without those that failed later.
async fn done(gateway: &Gateway, refunds: usize, timeout: Duration) -> Result<()> {
    wait::until("the refunds", timeout, async || {
        let done = gateway.refunds_done();
        ensure!(done == refunds, "{done} of {refunds} are done");
        Ok(())
    })
    .await
}
