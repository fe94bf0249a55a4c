//! Payments and refunds that will not end without a person.

use livedrop_consensus::backend::{Backend, read_state};
use livedrop_domain::books::payments::{self, Dispute, Payment, Stage};
use livedrop_domain::{DAY_MS, FatalError, Timestamp, View};
use livedrop_proto::rest::doctor::Finding;

use super::finding::Check;

const CHECK: Check = Check::Payments;
/// How many of the oldest payments are looked at. This check runs every few seconds, also in a rush.
const READ_MAX: usize = 200;
/// How many orders are named for each reason. Each has its own advice, so that operators are emailed about a new one.
const NAMED_MAX: usize = 10;

pub(super) fn check(backend: &dyn Backend) -> Vec<Finding> {
    let now = backend.now();
    match read_state(backend, |view| findings(view, now)) {
        Ok(read) => read.value,
        Err(_) => vec![CHECK.unknown("The open payments could not be read.", "Look at the node's log.")],
    }
}

fn findings(view: &dyn View, now: Timestamp) -> Result<Vec<Finding>, FatalError> {
    let undeliverable = payments::with_undeliverable_refund(view, None, READ_MAX)?;
    let mut pending = payments::with_late_refund(view, None, READ_MAX)?;
    pending.retain(|payment| payment.overdue() > 0 && !payment.needs_gateway());
    let mut unknown = Vec::new();
    let open = payments::open(view, None, READ_MAX)?;
    let has_more = open.len() == READ_MAX;
    for payment in open {
        let is_lost = payments::is_disconnected(view, &payment)?;
        let is_old = now.since_ms(payment.started_at) >= DAY_MS;
        let has_unknown_charge = payment.stage == Stage::Abandoned && (is_lost || is_old);
        let has_unknown_dispute = payment.dispute == Some(Dispute::Open) && is_lost;

        if payment.overdue() > 0 {
            pending.push(payment);
        } else if has_unknown_charge || has_unknown_dispute {
            unknown.push(payment);
        }
    }

    let mut findings = name_each(
        &undeliverable,
        "has a refund that was given up and is still owed",
        "Try it again, or have the buyer paid in another way and record that",
    );
    findings.extend(name_each(
        &pending,
        "has a refund that has been pending at Stripe for over a day",
        "Look for the reason in Stripe's dashboard, such as a low balance, and do not pay it in another way",
    ));
    findings.extend(name_each(
        &unknown,
        "has a charge or a dispute whose result the shop cannot get from Stripe",
        "Find it out in Stripe's dashboard or from the seller, and record it with `livedropctl payments settle`",
    ));
    if findings.is_empty() && has_more {
        findings.push(CHECK.ok(format!("None of the {READ_MAX} oldest open payments waits for a person.")));
    } else if findings.is_empty() {
        findings.push(CHECK.ok("No payment or refund waits for a person."));
    }
    Ok(findings)
}

/// A warning for each of the newest orders, and one for all others.
fn name_each(payments: &[Payment], problem: &str, advice: &str) -> Vec<Finding> {
    let mut findings = Vec::new();
    for Payment { order_id, .. } in payments.iter().rev().take(NAMED_MAX) {
        let message = format!("Order {order_id} {problem}.");
        findings.push(CHECK.warning(message, format!("{advice}. The order is at /ops/orders/{order_id}.")));
    }
    if payments.len() > NAMED_MAX {
        let message = format!("The same applies to at least {} more.", payments.len() - NAMED_MAX);
        findings.push(CHECK.warning(message, "`livedropctl payments open` lists them all."));
    }
    findings
}

#[cfg(test)]
mod tests {
    use livedrop_domain::books::payments::{
        Gateway, Obstacle, Outcome, PaymentTerms, PlaceAndPay, Report, ReportStall, RequestRefund,
    };
    use livedrop_domain::selling::orders::PlaceOrder;
    use livedrop_domain::{AccountId, DropId, OrderId};
    use livedrop_fakes::{CREATOR, FakeBackend};

    use super::*;

    #[test]
    fn a_refund_is_named_after_a_day_without_progress() {
        let backend = FakeBackend::at(Timestamp(1_795_000_000_000));
        let order_id = OrderId::from_u128(1);
        let buyer_id = AccountId::from_u128(2);
        let drop_id = DropId::from_u128(1);
        backend.add_product();
        backend.add_drop(drop_id, 1);

        let place = PlaceOrder { order_id, buyer_id, drop_id, sku: None, quantity: 1, sources: None, metadata: None };
        let method = "pm_card".to_owned();
        let terms = PaymentTerms {
            gateway: Gateway::Stripe,
            method,
            hold_ms: 1,
            give_up_ms: 1,
            hold_on_decline: None,
            return_url: None,
            listed: None,
            filters_list: None,
            accepted_terms: None,
        };
        backend.execute(PlaceAndPay { place, terms });
        backend.execute(Report { order_id, attempt: 1, result: Outcome::Created { intent_id: "pi_1".to_owned() } });
        backend.execute(Report { order_id, attempt: 2, result: Outcome::Succeeded });
        backend.execute(RequestRefund {
            order_id,
            requested_by: CREATOR,
            is_operator: false,
            amount: None,
            restock: false,
            units: None,
        });

        for (obstacle, words) in [
            (Obstacle::Pending, "No payment"),
            (Obstacle::Pending, "pending at Stripe"),
            (Obstacle::NoAnswer, "pending at Stripe"),
            (Obstacle::NoAnswer, "was given up"),
        ] {
            backend.execute(ReportStall { order_id, number: 1, attempt: 1, obstacle });
            let findings = check(&backend);
            assert!(findings.len() == 1 && findings[0].message.contains(words), "{findings:?}");
            backend.advance(DAY_MS);
        }
    }
}
