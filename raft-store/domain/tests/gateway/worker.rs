//! The payment worker: makes the calls that a payment requires, and reports the results.
//!
//! A call may be executed late, twice or never, and so may its report: the leader that made it may have been replaced
//! without knowing.

use livedrop_domain::OrderId;
use livedrop_domain::books::payments::{
    Command, Outcome, Payment, RefundOutcome, Report, ReportLeft, ReportRefund, Stage,
};

use crate::gateway::fake_gateway::{Card, Gateway};
use crate::gateway::shop::Shop;

/// A call of the gateway for an attempt.
#[derive(Debug, Clone)]
pub struct Call {
    order: OrderId,
    attempt: u32,
    operation: Operation,
}

#[derive(Debug, Clone)]
enum Operation {
    Create { amount: u64 },
    Confirm { intent: String },
    Get { intent: String },
    Cancel { intent: String },
    Watch { intent: String },
    Refund { number: u32, amount: u64 },
}

/// The calls that a payment and its cancelled redirects require.
pub fn next_calls(payment: &Payment) -> Vec<Call> {
    let mut calls = calls_of_intent(payment);
    for left in payment.left() {
        calls.extend(calls_of_intent(&left.payment));
        if left.is_watched {
            let operation = Operation::Watch { intent: left.payment.intent_id.clone().expect("it was created") };
            calls.push(Call { order: payment.order_id, attempt: left.payment.attempt, operation });
        }
    }
    calls
}

/// One call for its stage, or one per open refund.
fn calls_of_intent(payment: &Payment) -> Vec<Call> {
    let (order, attempt) = (payment.order_id, payment.attempt);
    let intent = || payment.intent_id.clone().expect("it is stored before the intent is confirmed");
    let operation = match payment.stage {
        Stage::Creating => Operation::Create { amount: payment.amount.amount },
        Stage::Confirming => Operation::Confirm { intent: intent() },
        Stage::RequiresAction | Stage::Unknown => Operation::Get { intent: intent() },
        Stage::Cancelling | Stage::Abandoned => Operation::Cancel { intent: intent() },
        Stage::Charged | Stage::Closed | Stage::Declined => {
            let refunds = payment.open_refunds().map(|refund| {
                let operation = Operation::Refund { number: refund.number, amount: refund.amount };
                Call { order, attempt: refund.attempt, operation }
            });
            return refunds.collect();
        }
    };
    vec![Call { order, attempt, operation }]
}

/// Executes a call and returns the report.
pub fn execute(call: &Call, gateway: &mut Gateway, card: Card) -> Command {
    let result = match &call.operation {
        Operation::Create { amount } => gateway.create(call.order, *amount, card),
        Operation::Confirm { intent } => gateway.confirm(intent, card),
        Operation::Get { intent } => gateway.get(intent),
        Operation::Cancel { intent } => gateway.cancel(intent),
        Operation::Watch { intent } => {
            let is_charged = gateway.get(intent) == Outcome::Succeeded;
            return Command::ReportLeft(ReportLeft { order_id: call.order, attempt: call.attempt, is_charged });
        }
        Operation::Refund { number, amount } => {
            let result = gateway.refund((call.order, *number, call.attempt), *amount, card);
            return refund_report(call, *number, result);
        }
    };
    intent_report(call, result)
}

/// The report of a timeout. `None` for a refund or a watch, which is retried.
pub fn timed_out(call: &Call) -> Option<Command> {
    let is_retried = matches!(call.operation, Operation::Watch { .. } | Operation::Refund { .. });
    (!is_retried).then(|| intent_report(call, Outcome::Unknown))
}

/// Commits a report; it may be stale.
pub fn report(shop: &mut Shop, command: Command) {
    shop.machine.run(command).ok();
}

fn intent_report(call: &Call, result: Outcome) -> Command {
    Command::Report(Report { order_id: call.order, attempt: call.attempt, result })
}

fn refund_report(call: &Call, number: u32, result: RefundOutcome) -> Command {
    Command::ReportRefund(ReportRefund { order_id: call.order, number, attempt: call.attempt, result })
}
