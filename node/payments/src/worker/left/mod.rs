//! Polls cancelled redirects for a late approval, and refunds it. They hold no units, so they are visited one at a time,
//! and ever more rarely.

use std::collections::HashMap;
use std::time::Duration;

use livedrop_domain::books::payments::{
    self, Command, LeftPayment, Obstacle, Payment, RefundOutcome, ReportLeft, ReportRefund,
};
use livedrop_domain::{HOUR_MS, OrderId, Timestamp};
use tokio::task::yield_now;
use tokio::time::{Instant, sleep};

use super::{PaymentWorker, SCAN_PAGE, SCAN_REST_FACTOR, stalls};
use crate::gateway::GatewayError;
use crate::redirect;
use crate::steps::{self, Step};

const PASS_INTERVAL: Duration = Duration::from_secs(1);
const DELAY_MIN_MS: u64 = 2_000;
const POLL_DELAY_MAX_MS: u64 = 6 * HOUR_MS;
const REFUND_DELAY_MAX_MS: u64 = HOUR_MS;

/// What the cancelled redirects of an order wait for.
#[derive(Clone, Copy, PartialEq, Eq)]
struct Wait {
    /// The time of the latest cancellation or late charge.
    since: Timestamp,
    owes_refund: bool,
}

impl Wait {
    fn of(payment: &Payment) -> Self {
        let changed_at =
            |left: &LeftPayment| left.payment.refunds.first().map_or(left.left_at, |refund| refund.requested_at);
        Wait {
            since: payment.left().iter().map(changed_at).max().unwrap_or_default(),
            owes_refund: payment.has_late_refund(),
        }
    }
}

/// The latest visit of an order.
#[derive(Clone, Copy)]
struct Visit {
    at: Timestamp,
    wait: Wait,
}

impl Visit {
    fn is_recent(self, wait: Wait, now: Timestamp) -> bool {
        let longest_ms = if wait.owes_refund { REFUND_DELAY_MAX_MS } else { POLL_DELAY_MAX_MS };
        let delay_ms = (self.at.0.abs_diff(wait.since.0) / 2).clamp(DELAY_MIN_MS, longest_ms);
        self.wait == wait && now.0.abs_diff(self.at.0) < delay_ms
    }
}

impl PaymentWorker {
    pub(super) async fn watch_left(&self) {
        let mut visits = HashMap::new();
        loop {
            let reading = self.visit_watched(&mut visits).await;
            sleep(PASS_INTERVAL.max(reading * SCAN_REST_FACTOR)).await;
        }
    }

    /// Checks the orders that are due. Returns the time that it took to find them.
    async fn visit_watched(&self, visits: &mut HashMap<OrderId, Visit>) -> Duration {
        let earlier = std::mem::take(visits);
        let mut reading = Duration::ZERO;
        let mut after = None;
        loop {
            let began = Instant::now();
            let page = self.read(|view| payments::watched(view, after, SCAN_PAGE));
            reading += began.elapsed();
            let Some(last) = page.last() else { return reading };
            after = Some(last.order_id);

            for payment in &page {
                let mut visit = Visit { at: self.backend.now(), wait: Wait::of(payment) };
                match earlier.get(&payment.order_id) {
                    Some(before) if before.is_recent(visit.wait, visit.at) => visit = *before,
                    _ => self.check_left(payment.order_id).await,
                }
                visits.insert(payment.order_id, visit);
            }
            yield_now().await;
        }
    }

    /// Polls the cancelled redirects of an order once, and makes one attempt at each refund that they need.
    pub async fn check_left(&self, order_id: OrderId) {
        let Some(payment) = self.read_payment(order_id) else { return };
        if payment.gateway == payments::Gateway::Stripe && self.has_test_key_in_live_shop() {
            return;
        }
        for left in payment.left() {
            if left.is_watched {
                self.poll_left(left).await;
            }
        }

        // A new leader may not know yet that a refund was paid in another way.
        let owes_refund = self.read_payment(order_id).is_some_and(|payment| payment.has_late_refund());
        if !owes_refund || self.backend.linearizable().await.is_err() {
            return;
        }
        let Some(payment) = self.read_payment(order_id) else { return };
        for left in payment.left() {
            self.refund_late_charge(&left.payment).await;
        }
    }

    async fn poll_left(&self, left: &LeftPayment) {
        let Payment { order_id, attempt, .. } = left.payment;
        let Some(gateway) = self.gateways.for_payment(&left.payment) else { return };
        let is_last = left.is_old(self.backend.now());

        let command = match redirect::late_approval(&*gateway, &left.payment).await {
            Ok(Some(charged)) => charged,
            Err(error @ (GatewayError::Unavailable(_) | GatewayError::Unknown(_))) => {
                steps::log_no_result(&left.payment, "retrieve", &error);
                return;
            }
            _ if is_last => Command::ReportLeft(ReportLeft { order_id, attempt, is_charged: false }),
            _ => return,
        };
        drop(self.report(order_id, command).await);
    }

    async fn refund_late_charge(&self, late: &Payment) {
        let order_id = late.order_id;
        let Some(refund) = late.due_refunds().next() else { return };
        let Some(gateway) = self.gateways.for_payment(late) else {
            self.report_stall(late, Obstacle::NoAnswer).await;
            return;
        };

        let step = steps::next_step(&*gateway, late, false).await;
        if let (Step::AccountRefused, Some(account_id)) = (&step, late.account()) {
            self.suspect(account_id);
        }
        if let Some(obstacle) = stalls::obstacle_of(&step) {
            self.report_stall(late, obstacle).await;
        }

        let command = match step {
            // The dispute is not about the order's own charge. As a refusal, it reaches a person after a day.
            Step::Report(Command::ReportDispute(_)) => {
                let result = RefundOutcome::Failed { code: "charge_disputed".to_owned() };
                Command::ReportRefund(ReportRefund { order_id, number: refund.number, attempt: refund.attempt, result })
            }
            Step::Report(command) | Step::ReportAndWait(command, _) => command,
            _ => return,
        };
        drop(self.report(order_id, command).await);
    }
}

#[cfg(test)]
mod tests;
