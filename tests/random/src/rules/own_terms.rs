//! A seller's new terms change no receipt.

use livedrop_proto::rest::models::Receipt;

use super::{Expectation, Finding, Moment, Rule};
use crate::site::seconds_of;
use crate::steps::{Manage, Step, Subject};

pub const RECEIPT_KEEPS_TERMS: Expectation = Expectation("A receipt keeps the terms under which it was paid");

pub const RULES: &[Rule] = &[receipts_keep_terms];

fn receipts_keep_terms(moment: &Moment, findings: &mut Vec<Finding>) {
    let Step::Manage { drop, action: Manage::Rebrand } = moment.step else { return };
    let seller = moment.before.drops[drop].seller;
    if moment.act.refusal.is_some() || moment.memory.taken_down.contains(&Subject::Seller(seller)) {
        return;
    }

    let Some(versions) = moment.memory.own_terms.get(&seller) else { return };
    for sale in moment.after.sales.get(&seller).into_iter().flatten() {
        let Some(order) = moment.after.order(&sale.id) else { continue };
        let receipt: Receipt = moment.site.get(seller, &format!("/v1/orders/{}/receipt", sale.id));

        let is_right = match &receipt.own_terms {
            Some(terms) => versions.get(&terms.version).map(|(text, _)| text) == terms.text.as_ref(),
            // The shop has shown its buyer no terms.
            None if moment.memory.paid_outside.contains_key(&sale.id) => true,
            None => versions.values().all(|(_, written_at)| *written_at >= seconds_of(order.created_at)),
        };
        if !is_right {
            let text = format!("{} has the terms {:?}", moment.name_of(&sale.id), receipt.own_terms);
            findings.push(RECEIPT_KEEPS_TERMS.broken(text));
        }
    }
}
