//! The leader is killed at each step of a payment, before or after the gateway has executed the operation and before
//! the response arrives. The next leader must complete the order.

use std::time::Duration;

use anyhow::{Context, Result, ensure};
use livedrop_harness::cluster::{Cluster, STATE_TIMEOUT};
use livedrop_harness::gateway::fault_plan::{Barrier, Fault, Operation};
use livedrop_harness::gateway::{Connectivity, Gateway, send_webhooks};
use livedrop_harness::rng::SeededRng;
use livedrop_harness::wait;
use livedrop_harness::workload::payments::{OrderReport, SETTLE_TIMEOUT};
use livedrop_harness::workload::shop::Shop;

use super::Report;
use super::payments::check;

/// When the leader is killed, and the expected final status of the order.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum CrashPoint {
    Reserved,
    BeforeCreate,
    AfterCreate,
    BeforeConfirm,
    AfterConfirm,
    AfterDecline,
    BeforeCancel,
    AfterCancel,
    Abandoned,
    BeforeRefund,
    AfterRefund,
}

const CRASH_POINTS: [CrashPoint; 11] = [
    CrashPoint::Reserved,
    CrashPoint::BeforeCreate,
    CrashPoint::AfterCreate,
    CrashPoint::BeforeConfirm,
    CrashPoint::AfterConfirm,
    CrashPoint::AfterDecline,
    CrashPoint::BeforeCancel,
    CrashPoint::AfterCancel,
    CrashPoint::Abandoned,
    CrashPoint::BeforeRefund,
    CrashPoint::AfterRefund,
];

impl CrashPoint {
    fn method(self) -> Option<&'static str> {
        match self {
            CrashPoint::Reserved => None,
            CrashPoint::AfterDecline => Some("pm_card_chargeCustomerFail"),
            CrashPoint::BeforeCancel | CrashPoint::AfterCancel => Some("pm_card_authenticationRequired"),
            _ => Some("pm_card_visa"),
        }
    }

    /// The operation during which the leader is killed, and whether the gateway has executed it by then.
    fn call(self) -> Option<(Operation, bool)> {
        match self {
            CrashPoint::Reserved | CrashPoint::Abandoned => None,
            CrashPoint::BeforeCreate => Some((Operation::Create, false)),
            CrashPoint::AfterCreate => Some((Operation::Create, true)),
            CrashPoint::BeforeConfirm => Some((Operation::Confirm, false)),
            CrashPoint::AfterConfirm | CrashPoint::AfterDecline => Some((Operation::Confirm, true)),
            CrashPoint::BeforeCancel => Some((Operation::Cancel, false)),
            CrashPoint::AfterCancel => Some((Operation::Cancel, true)),
            CrashPoint::BeforeRefund => Some((Operation::Refund, false)),
            CrashPoint::AfterRefund => Some((Operation::Refund, true)),
        }
    }

    fn expected_status(self) -> &'static str {
        match self {
            CrashPoint::Reserved => "expired",
            CrashPoint::AfterDecline => "failed",
            CrashPoint::BeforeCancel | CrashPoint::AfterCancel => "cancelled",
            // The units had been released when the charge was noticed.
            CrashPoint::Abandoned | CrashPoint::BeforeRefund | CrashPoint::AfterRefund => "refunded",
            CrashPoint::BeforeCreate
            | CrashPoint::AfterCreate
            | CrashPoint::BeforeConfirm
            | CrashPoint::AfterConfirm => "confirmed",
        }
    }
}

/// Kills the leader `times` times at each point.
pub async fn run(cluster: &mut Cluster, gateway: &Gateway, seed: &SeededRng, times: usize) -> Result<Report> {
    let mut report =
        Report::new(&format!("the leader killed {times} times after each of {} steps", CRASH_POINTS.len()));
    let shop = Shop::open(cluster, seed.seed(), 1).await?;
    let drop_id = shop.open_short_drop(1_000, 5).await?;
    let mut seen = Vec::new();
    for step in CRASH_POINTS {
        // A webhook would report too early what the cluster must not know yet.
        send_webhooks(gateway, &shop, seed, step != CrashPoint::Abandoned);
        let mut ends = Vec::new();
        for time in 0..times {
            let began = std::time::Instant::now();
            let order = run_one(cluster, gateway, &shop, &drop_id, step, time).await;
            seen.push(order.with_context(|| format!("killed at {step:?}, time {time}"))?);
            ends.push(began.elapsed());
        }
        report.add_durations(&format!("{step:?}: each ended {}", step.expected_status()), &ends);
    }
    check(cluster, gateway, &shop, &[&drop_id], &seen, &mut report).await?;
    Ok(report)
}

async fn run_one(
    cluster: &mut Cluster,
    gateway: &Gateway,
    shop: &Shop,
    drop_id: &str,
    step: CrashPoint,
    time: usize,
) -> Result<OrderReport> {
    let key = format!("{step:?}-{time}");
    let barrier = Barrier::default();
    if let Some((operation, done)) = step.call() {
        let fault = if done { Fault::BarrierAfter(barrier.clone()) } else { Fault::BarrierBefore(barrier.clone()) };
        gateway.plan(|plan| plan.next(operation, fault));
    }
    if step == CrashPoint::Abandoned {
        gateway.plan(|plan| plan.next(Operation::Confirm, Fault::TimeoutAfter));
    }
    let order = shop.order(drop_id, 0, &key, step.method()).await?.context("there are units")?;
    match step {
        CrashPoint::Reserved => {}
        CrashPoint::BeforeCancel | CrashPoint::AfterCancel => {
            wait_requires_action(shop, &order).await?;
            shop.cancel(&order, 0).await?;
            barrier.wait_arrival(STATE_TIMEOUT).await?;
        }
        CrashPoint::BeforeRefund | CrashPoint::AfterRefund => {
            shop.wait_settled(&order, 0, SETTLE_TIMEOUT).await?;
            shop.refund(&order, &key, None, true).await?;
            barrier.wait_arrival(STATE_TIMEOUT).await?;
        }
        CrashPoint::Abandoned => wait_abandoned(gateway, shop, &order).await?,
        _ => barrier.wait_arrival(STATE_TIMEOUT).await?,
    }
    let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
    cluster.kill(leader)?;
    // The gateway completes the dead leader's request, too late for its response.
    barrier.release();
    gateway.set_connectivity(Connectivity::Up).await;
    let end = shop.wait_settled(&order, 0, SETTLE_TIMEOUT).await;
    cluster.start(leader)?;
    cluster.wait_ready(STATE_TIMEOUT).await?;
    let seen = end?;
    ensure!(
        seen.status == step.expected_status(),
        "{order} is {}, and should be {}",
        seen.status,
        step.expected_status()
    );
    Ok(seen)
}

async fn wait_requires_action(shop: &Shop, order: &str) -> Result<()> {
    wait::until("the buyer to have to authenticate", STATE_TIMEOUT, async || {
        let seen = shop.order_status(order, 0).await?;
        ensure!(seen["payment"]["status"] == "requires_action", "it is {}", seen["payment"]);
        Ok(())
    })
    .await
}

/// The charge succeeds without a response, and the gateway is unavailable until the units are released.
async fn wait_abandoned(gateway: &Gateway, shop: &Shop, order: &str) -> Result<()> {
    wait::until("the charge to succeed", STATE_TIMEOUT, async || {
        ensure!(gateway.statuses(order).contains(&"succeeded"), "it is {:?}", gateway.statuses(order));
        Ok(())
    })
    .await?;
    gateway.set_connectivity(Connectivity::Refusing).await;
    wait::until("the units to be released", STATE_TIMEOUT + Duration::from_secs(10), async || {
        let seen = shop.order_status(order, 0).await?;
        ensure!(seen["status"] == "expired", "it is {}", seen["status"]);
        Ok(())
    })
    .await
}
