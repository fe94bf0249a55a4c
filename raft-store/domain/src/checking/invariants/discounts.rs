//! The uses of each discount code are its live orders, and no order costs more for having one.

use std::collections::BTreeMap;

use super::Violation;
use crate::books::payments;
use crate::selling::claims::Digest;
use crate::selling::orders::Status;
use crate::selling::{discounts, orders};
use crate::{DiscountId, View};

#[derive(Default, PartialEq)]
struct Uses {
    held: u32,
    paid: u32,
    holders: BTreeMap<Digest, u64>,
}

pub(super) fn check(view: &dyn View) -> Result<(), Violation> {
    let mut summed = BTreeMap::<DiscountId, Uses>::new();
    let mut counted_again = BTreeMap::<DiscountId, u32>::new();
    for order in orders::all(view)? {
        let Some(applied) = &order.discount else { continue };
        let violation = |what| Err(Violation::Discount { id: applied.id, what });

        let is_late = payments::get(view, order.id)?.is_some_and(|payment| payment.cancel_reason.is_some());
        let is_held = applied.has_use() && matches!(order.status, Status::Reserved | Status::Paying);
        let is_paid = applied.has_use() && order.status.is_paid() && !is_late;
        let holders = applied.standing.iter().flat_map(|standing| &standing.holders);

        let has_payment = is_paid || is_held && order.status == Status::Paying;
        let is_returned = applied.is_returned == Some(true);
        if !has_payment && !is_returned && !applied.customers.is_empty() {
            return violation("has a customer whose payment has ended");
        }
        if !is_held && holders.clone().next().is_some() {
            return violation("has a holder without an unpaid use");
        }
        if applied.obstacle().is_some() && order.has_discount() {
            return violation("takes something off without a use");
        }
        if is_returned && !matches!(order.status, Status::Refunding | Status::Refunded) {
            return violation("has got back the use of an order that is not refunded");
        }
        if order.status == Status::Reserved && orders::costs_more_with_code(view, &order)? {
            return violation("makes an order cost more");
        }

        *counted_again.entry(applied.id).or_default() += u32::from(applied.is_returned == Some(false));
        let uses = summed.entry(applied.id).or_default();
        uses.held += u32::from(is_held);
        uses.paid += u32::from(is_paid);
        for holder in holders {
            *uses.holders.entry(*holder).or_default() += 1;
        }
    }

    let mut all_holders = discounts::all_holders(view)?;
    for code in discounts::all(view)? {
        let holders = all_holders.remove(&code.id).unwrap_or_default();
        if summed.remove(&code.id).unwrap_or_default() != (Uses { held: code.held_uses, paid: code.paid_uses, holders })
        {
            return Err(Violation::Discount { id: code.id, what: "counts other uses than its orders have" });
        }

        // A refund can be reversed after another order has taken the use that it had returned.
        let uses = code.held_uses + code.paid_uses - counted_again.get(&code.id).copied().unwrap_or(0);
        if code.terms.max_uses.is_some_and(|most| uses > most) {
            return Err(Violation::Discount { id: code.id, what: "has more uses than it allows" });
        }
    }
    Ok(())
}
