//! The operator's own site signs in buyers and nobody else, and recognizes them in what they buy.

use super::{Expectation, Finding, Moment, Rule};
use crate::people::{BUYERS, Person};
use crate::steps::Step;

pub const ONLY_BUYERS_ARE_VOUCHED_FOR: Expectation =
    Expectation("The operator's site signs in every buyer who is not disabled, and nobody else");
pub const EXTERNAL_ID_IS_SHOWN: Expectation = Expectation("Orders and sales have the external id of their buyer");

pub const RULES: &[Rule] = &[only_buyers_are_vouched_for, external_id_is_shown];

fn only_buyers_are_vouched_for(moment: &Moment, findings: &mut Vec<Finding>) {
    let Step::Vouch { who, .. } = moment.step else { return };
    let expected = if !BUYERS.contains(who) {
        Some("own_sign_in_required")
    } else if moment.memory.disabled.contains(who) {
        Some("account_disabled")
    } else {
        None
    };

    if moment.act.refusal.as_deref() != expected {
        let text = format!("The refusal for {who} is {:?}, and not {expected:?}", moment.act.refusal);
        findings.push(ONLY_BUYERS_ARE_VOUCHED_FOR.broken(text));
    }
}

fn external_id_is_shown(moment: &Moment, findings: &mut Vec<Finding>) {
    let is_member = |who: &Person| moment.memory.members.contains(who) && !moment.memory.closed.contains(who);
    for order in moment.after.orders() {
        let expected = is_member(&order.buyer).then(|| order.buyer.external_id());
        let of_sale = moment.after.sale(&order.id).map(|sale| &sale.external_id);
        if order.external_id != expected || of_sale.is_some_and(|shown| *shown != expected) {
            let text = format!("{order} has {:?}, and its sale {of_sale:?}", order.external_id);
            findings.push(EXTERNAL_ID_IS_SHOWN.broken(text).for_order(&order.id));
        }
    }
}
