//! What a buyer approves at a bank pays for an order or comes back, and leaving the bank costs nothing.

use livedrop_proto::rest::orders::OrderStatus;
use livedrop_proto::rest::payment_methods::{PaymentReturn, ReturnResult};

use super::{Expectation, Finding, Moment, Rule, books};
use crate::people::Person;
use crate::site::seconds_of;
use crate::steps::{AtBank, Operate, Step};

pub const APPROVAL_IS_SETTLED: Expectation =
    Expectation("The way back from a bank shows that an approval has paid its order or was refunded");
const HOLD_STAYS: Expectation = Expectation("A buyer who leaves the bank without paying keeps the hold");
const HOLD_IS_BOUNDED: Expectation = Expectation("Redirects add at most fifteen minutes to a hold");

pub const RULES: &[Rule] = &[decisions_are_settled, hold_stays, hold_is_bounded];

const REDIRECT_SECONDS: i64 = 15 * 60;

fn decisions_are_settled(moment: &Moment, findings: &mut Vec<Finding>) {
    let may_have_news = matches!(moment.step, Step::Bank { .. } | Step::Operate(Operate::ResumeGateway));
    if !may_have_news || moment.memory.is_gateway_stalled {
        return;
    }

    for page in &moment.memory.bank_pages {
        let Some(decision) = &page.decision else { continue };
        let returned: PaymentReturn = moment.site.get(Person::Stranger, &format!("/v1{}", decision.return_path));
        let is_settled = match returned.result {
            ReturnResult::Paid => decision.is_approved && moment.after.sale(&page.order_id).is_some(),
            ReturnResult::Refunded => decision.is_approved,
            ReturnResult::NotPaid | ReturnResult::Replaced => !decision.is_approved,
            _ => false,
        };
        if !is_settled {
            let text = format!("A payment for {} is {:?}", moment.name_of(&page.order_id), returned.result);
            findings.push(APPROVAL_IS_SETTLED.broken(text).for_order(&page.order_id));
        }
    }

    // A late charge changes no sale, which is what otherwise has the gateway's books read.
    books::compare_with_gateway(moment, findings);
}

fn hold_stays(moment: &Moment, findings: &mut Vec<Finding>) {
    let Step::Bank { action: AtBank::GiveUp | AtBank::PayAnotherWay, .. } = moment.step else { return };
    let Some(before) = moment.order_before().filter(|order| order.is_held()) else { return };
    let Some(after) = moment.after.order(&before.id) else { return };
    if moment.memory.is_gateway_stalled || seconds_of(before.hold_expires_at) <= moment.after.now {
        return;
    }

    if after.status != OrderStatus::Reserved || after.hold_expires_at != before.hold_expires_at {
        let text = format!("{after} is {:?} until {}", after.status, after.hold_expires_at);
        findings.push(HOLD_STAYS.broken(text).for_order(&after.id));
    }
}

fn hold_is_bounded(moment: &Moment, findings: &mut Vec<Finding>) {
    for page in &moment.memory.bank_pages {
        let Some(order) = moment.after.order(&page.order_id).filter(|order| order.is_held()) else { continue };
        let added = seconds_of(order.hold_expires_at).max(moment.after.now) - moment.memory.first_deadlines[&order.id];
        if added > REDIRECT_SECONDS {
            findings
                .push(HOLD_IS_BOUNDED.broken(format!("{order} is held {added} seconds longer")).for_order(&order.id));
        }
    }
}
