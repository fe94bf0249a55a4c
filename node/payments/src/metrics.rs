//! Payment metrics, recorded by the leader.

use livedrop_domain::books::payments::{Command, Outcome, RefundOutcome};

/// Describes every metric of this module, once.
pub fn describe() {
    metrics::describe_gauge!("livedrop_payments_open", "On the leader: payments that still wait for the gateway.");
    metrics::describe_gauge!(
        "livedrop_payments_not_found",
        "On the leader: open payments that the gateway does not know, as after a change of its key."
    );
    metrics::describe_gauge!(
        "livedrop_payments_oldest_open_seconds",
        "On the leader: how long the oldest open payment or refund has waited, without those that the gateway does not \
         know; 0 without any."
    );
    metrics::describe_gauge!(
        "livedrop_payments_waiting_for_seller",
        "On the leader: open payments and refunds that wait for funds in a creator's Stripe account, or for access to \
         it. They do not count as the oldest open payment."
    );
    metrics::describe_counter!("livedrop_payment_results_total", "Payment results that were reported to the log.");
}

/// Records the number of open payments, how many of them the gateway does not know, and how many milliseconds the
/// oldest of the others has waited.
pub fn set_open(open: usize, not_found: usize, oldest_ms: Option<u64>) {
    metrics::gauge!("livedrop_payments_open").set(open as f64);
    metrics::gauge!("livedrop_payments_not_found").set(not_found as f64);
    metrics::gauge!("livedrop_payments_oldest_open_seconds").set(oldest_ms.unwrap_or_default() as f64 / 1e3);
}

pub fn set_waiting_for_seller(count: usize) {
    metrics::gauge!("livedrop_payments_waiting_for_seller").set(count as f64);
}

/// Counts a result that is reported to the log.
pub fn count_report(command: &Command) {
    let result = match command {
        Command::Report(report) => match report.result {
            Outcome::Created { .. } | Outcome::CreatedWithCard { .. } | Outcome::CreatedWithMethod { .. } => "created",
            Outcome::Succeeded => "succeeded",
            Outcome::Declined { .. } => "declined",
            Outcome::ActionRequired { .. } => "action_required",
            Outcome::Processing => "processing",
            Outcome::Unknown => "unknown",
            Outcome::Canceled => "canceled",
            Outcome::NotConfirmed => "not_confirmed",
            Outcome::Refused { .. } => "refused",
        },
        Command::ReportRefund(report) => match report.result {
            RefundOutcome::Done { .. } | RefundOutcome::DoneManually { .. } => "refunded",
            RefundOutcome::Failed { .. } => "refund_failed",
        },
        Command::ReportDispute(_) => "disputed",
        Command::ReportExternalRefunds(_) => "refunded_at_gateway",
        Command::ReportLeft(report) if report.is_charged => "approved_late",
        Command::ReportGateway(_)
        | Command::ReportLeft(_)
        | Command::ReportCapabilities(_)
        | Command::PayAnotherWay(_)
        | Command::Pay(_)
        | Command::PayAmount(_)
        | Command::PlaceAndPay(_)
        | Command::PlaceAndPayAmount(_)
        | Command::Cancel(_)
        | Command::CancelHold(_)
        | Command::ItemizedRefund(_)
        | Command::RecordOutsideRefund(_)
        | Command::RecordOutsidePayment(_)
        | Command::ExtendHold(_)
        | Command::ReportStall(_)
        | Command::RetryRefunds(_)
        | Command::Settle(_)
        | Command::Refund(_) => return,
    };
    metrics::counter!("livedrop_payment_results_total", "result" => result).increment(1);
}
