//! The uses of each discount code are its orders.

use std::collections::BTreeMap;

use super::Violation;
use crate::books::payments;
use crate::selling::orders::Status;
use crate::selling::{discounts, orders};
use crate::{DiscountId, View};

#[derive(Default, PartialEq)]
struct Uses {
    held: u32,
    paid: u32,
}

pub(super) fn check(view: &dyn View) -> Result<(), Violation> {
    let mut summed = BTreeMap::<DiscountId, Uses>::new();
    for order in orders::all(view)? {
        let Some(applied) = &order.discount else { continue };
        if order.status != Status::Paying && !applied.customers.is_empty() {
            return Err(Violation::Discount { id: applied.id, what: "has a customer whose payment has ended" });
        }

        let is_late = payments::get(view, order.id)?.is_some_and(|payment| payment.cancel_reason.is_some());
        let uses = summed.entry(applied.id).or_default();
        if matches!(order.status, Status::Reserved | Status::Paying) {
            uses.held += 1;
        } else if order.status.is_paid() && !is_late {
            uses.paid += 1;
        }
    }

    for code in discounts::all(view)? {
        if summed.remove(&code.id).unwrap_or_default() != (Uses { held: code.held_uses, paid: code.paid_uses }) {
            return Err(Violation::Discount { id: code.id, what: "counts other uses than its orders have" });
        }
        if code.terms.max_uses.is_some_and(|most| code.held_uses + code.paid_uses > most) {
            return Err(Violation::Discount { id: code.id, what: "has more uses than it allows" });
        }
    }
    Ok(())
}
