//! Reports why a refund makes no progress, so that the state machine can end its wait.

use std::collections::HashSet;
use std::sync::{MutexGuard, PoisonError};
use std::time::Duration;

use livedrop_domain::OrderId;
use livedrop_domain::books::payments::{self, Command, Obstacle, Payment, ReportStall};

use super::{PaymentWorker, waits_since};
use crate::steps::Step;

/// The longest delay for a payment that has waited for long.
const POLL_INTERVAL_MAX: Duration = Duration::from_secs(3_600);
/// Failed calls are repeated at the usual pace for this long, so that payments continue soon after an outage.
const OUTAGE_MAX: Duration = Duration::from_secs(3_600);

/// What a step without a result means for a refund. A refusal is a result, which is reported as such.
pub(super) fn obstacle_of(step: &Step) -> Option<Obstacle> {
    match step {
        Step::RefundPending => Some(Obstacle::Pending),
        Step::Retry | Step::RetryAfter(_) | Step::NotFound(_) | Step::AccountRefused => Some(Obstacle::NoAnswer),
        Step::Report(_) | Step::ReportAndWait(..) | Step::Done => None,
    }
}

impl PaymentWorker {
    /// Reports an obstacle of the next refund, if there is one and the report changes anything.
    pub(super) async fn report_stall(&self, payment: &Payment, obstacle: Obstacle) {
        // The sandbox is part of the cluster, and always answers in the end.
        if payment.gateway == payments::Gateway::Sandbox {
            return;
        }
        let Some(refund) = payment.next_due_refund() else { return };

        let now = self.backend.now();
        if self.read(|view| payments::is_stall_news(view, payment, obstacle, now)) {
            let order_id = payment.order_id;
            let stall = ReportStall { order_id, number: refund.number, attempt: refund.attempt, obstacle };
            // After a failure it is reported again at the next poll.
            drop(self.report(order_id, Command::ReportStall(stall)).await);
        }
    }

    /// The least delay after an obstacle. It grows with the time that the payment has waited.
    pub(super) fn stall_delay(&self, payment: &Payment, obstacle: Obstacle) -> Duration {
        let since = match payment.stall {
            Some(stall) => Some(stall.since),
            // Banks take weeks anyway.
            None if payment.dispute == Some(payments::Dispute::Open) => Some(payment.started_at),
            // A refund that is retried, or that follows a dispute, was requested long ago.
            None if obstacle == Obstacle::NoAnswer && payment.due_refunds().next().is_some() => None,
            None => waits_since(payment).or(payment.next_due_refund().and_then(|refund| refund.pending_since)),
        };
        let waited = Duration::from_millis(since.map_or(0, |since| self.backend.now().since_ms(since)));

        // A restart may have brought a new key, and the wall clock may be wrong.
        if obstacle == Obstacle::NoAnswer && waited.min(self.started.elapsed()) < OUTAGE_MAX {
            return Duration::ZERO;
        }
        (waited / 4).min(POLL_INTERVAL_MAX)
    }

    /// Whether a stalled refund has newly run out of time or lost its account. Its next poll may be hours away.
    pub(super) fn must_hurry(&self, payment: &Payment) -> bool {
        let is_urgent = payment.stall.is_some_and(|stall| {
            stall.has_run_out(self.backend.now()) || self.read(|view| payments::is_disconnected(view, payment))
        });
        if !is_urgent {
            self.hurried().remove(&payment.order_id);
            return false;
        }
        self.hurried().insert(payment.order_id)
    }

    pub(super) fn hurried(&self) -> MutexGuard<'_, HashSet<OrderId>> {
        self.hurried.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
