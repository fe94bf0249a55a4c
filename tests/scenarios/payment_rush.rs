//! All buyers pay at once, at Stripe's rate limits, with declines and 3-D Secure. Each must soon see what the bank has
//! decided, and no hold may end while its payment waits in the shop's queue.

use std::collections::BTreeMap;
use std::path::Path;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use futures_util::future::try_join_all;
use futures_util::{StreamExt, TryStreamExt, stream};
use livedrop_harness::cluster::{Cluster, Options};
use livedrop_harness::gateway::fault_plan::Fault;
use livedrop_harness::gateway::webhooks::DeliveryBehavior;
use livedrop_harness::gateway::{self, Gateway};
use livedrop_harness::rng::SeededRng;
use livedrop_harness::wait;
use livedrop_harness::workload::payments::SETTLE_TIMEOUT;
use livedrop_harness::workload::shop::Shop;
use tokio::sync::oneshot;

use super::{Report, payments};

/// Stripe's limit for all requests of a live account (<https://docs.stripe.com/rate-limits>).
const CALLS_PER_SECOND: u32 = 100;
const GATEWAY_LATENCY: Duration = Duration::from_millis(500);
const HOLD: Duration = Duration::from_secs(300);
const RESULT_TARGET: Duration = Duration::from_secs(10);
/// Stripe must refuse fewer calls than this for every 4,000 buyers.
const REFUSALS_TARGET: usize = 189;
const REQUESTS_AT_ONCE: usize = 64;
const BANK_POLL_INTERVAL: Duration = Duration::from_millis(50);

#[derive(Debug, Clone, Copy)]
pub struct Parameters {
    pub buyers: usize,
    /// How long a buyer takes for 3-D Secure.
    pub at_the_bank: Duration,
}

/// A live key, with the default limits and times.
pub fn options(options: Options, gateway: &Gateway, folder: &Path) -> Result<Options> {
    let key = folder.join("live.key");
    std::fs::write(&key, "sk_live_double")?;
    Ok(gateway::with_gateway(options, &gateway.url(), folder)?
        .set_text("payments", "stripe_key_file", key.display())
        .set_text("payments", "stripe_publishable_key", "pk_live_double")
        .set("payments", "hold_seconds", HOLD.as_secs())
        .set("payments", "give_up_seconds", 900)
        .set("payments", "call_timeout_ms", 10_000)
        .set("payments", "retry_max_ms", 15_000)
        .set("payments", "calls_per_second", 25))
}

/// Of twenty buyers two are declined at once, and the others are asked by their bank, where one fails.
fn method(buyer: usize) -> &'static str {
    if buyer % 20 < 2 { "pm_card_chargeCustomerFail" } else { "pm_card_authenticationRequired" }
}

fn succeeds(buyer: usize) -> bool {
    buyer % 20 > 2
}

pub async fn run(cluster: &mut Cluster, gateway: &Gateway, seed: &SeededRng, size: Parameters) -> Result<Report> {
    let mut report = Report::new(&format!("{} buyers pay at once, with declines and 3-D Secure", size.buyers));
    let shop = &Shop::open(cluster, seed.seed(), size.buyers).await?;
    let drop_id = &shop.open_short_drop(u64::try_from(size.buyers)?, 600).await?;
    gateway::send_webhooks_with(gateway, &shop.urls, &[DeliveryBehavior::Normal], seed);
    gateway.limit(CALLS_PER_SECOND);
    gateway.plan(|plan| plan.randomly(seed.clone(), 1_000, &[Fault::Slow(GATEWAY_LATENCY)]));
    let reserve = async |buyer| shop.order(drop_id, buyer, "order", None).await?.context("there is a unit for each");
    let orders: Vec<String> =
        stream::iter(0..size.buyers).map(reserve).buffered(REQUESTS_AT_ONCE).try_collect().await?;

    let mut undecided = BTreeMap::new();
    let mut watching = Vec::new();
    for (buyer, order) in orders.iter().enumerate() {
        let (decided, decision) = oneshot::channel::<Instant>();
        undecided.insert(order.as_str(), Undecided { succeeds: succeeds(buyer), asked_at: None, decided });
        watching.push(async move {
            let decided_at = decision.await?;
            let seen = shop.wait_settled(order, buyer, SETTLE_TIMEOUT).await?;
            ensure!(seen.status == if succeeds(buyer) { "confirmed" } else { "failed" }, "buyer {buyer}: {seen:?}");
            Ok((seen, decided_at.elapsed()))
        });
    }
    let began = Instant::now();
    let pay = async |(buyer, order): (usize, &String)| {
        ensure!(shop.pay(order, buyer, "pay", method(buyer)).await?, "{order} cannot be paid");
        Ok(())
    };
    let paying =
        stream::iter(orders.iter().enumerate()).map(pay).buffer_unordered(REQUESTS_AT_ONCE).try_collect::<()>();
    let ((), (), results) =
        tokio::try_join!(paying, decide(gateway, undecided, size.at_the_bank), try_join_all(watching))?;

    let (seen, waits): (Vec<_>, Vec<Duration>) = results.into_iter().unzip();
    let refused = gateway.throttled();
    report.add_line(format!("all were decided in {:.0?}; Stripe refused {refused} calls", began.elapsed()));
    report.check_target(4_000 * refused < REFUSALS_TARGET * size.buyers, format!("Stripe refused {refused} calls"));
    report.add_percentiles("from the bank's decision to the result", &waits);
    let late = waits.iter().filter(|wait| **wait > RESULT_TARGET).count();
    report.check_target(100 * late <= waits.len(), format!("{late} buyers waited over {RESULT_TARGET:?}"));
    payments::check(cluster, gateway, shop, &[drop_id], &seen, &mut report).await?;
    Ok(report)
}

/// An order whose bank has not decided.
struct Undecided {
    succeeds: bool,
    asked_at: Option<Instant>,
    decided: oneshot::Sender<Instant>,
}

/// Completes each authentication after `delay`, and reports when each payment was charged or declined.
async fn decide(gateway: &Gateway, mut undecided: BTreeMap<&str, Undecided>, delay: Duration) -> Result<()> {
    let began = Instant::now();
    while !undecided.is_empty() {
        ensure!(began.elapsed() < 2 * HOLD, "{} payments have not reached the bank", undecided.len());
        for payment in gateway.confirmed_payments() {
            let Some(order) = undecided.get_mut(payment.order_id.as_str()) else { continue };
            if payment.requires_action {
                if order.asked_at.get_or_insert_with(Instant::now).elapsed() < delay {
                    continue;
                }
                gateway.authenticate(&payment.intent_id, order.succeeds)?;
            }
            if let Some(order) = undecided.remove(payment.order_id.as_str()) {
                // Its buyer is gone only after another failure.
                let _ = order.decided.send(Instant::now());
            }
        }
        wait::delay(BANK_POLL_INTERVAL).await;
    }
    Ok(())
}
