//! A new bill for a paid order, when the seller moves it to another place or to corrected rates, or swaps its units.
//!
//! The charge cannot change, so the new bill has the same total: what the seller bears is a reduction, and what the buyer
//! has paid too much is an overpayment. Earlier refunds are restated at the new rates.

use super::quote::require;
use super::refund::{complete_refund, next_refund, refundable};
use super::refund_rates::assign_rates;
use super::{Event, Payment, REFUNDS_MAX, Refund, Rejection, kept_postage, outside, refundable_shipping, table};
use crate::foundation::transaction::Tx;
use crate::selling::drops::Drop;
use crate::selling::orders::{self, Bill, BillTerms, Goods, LineUnits, Order};
use crate::values::money::rounded_share;
use crate::{Entry, FatalError, Feature, Location, Money};

/// A paid order as it would be at another place, or at corrected rates.
#[derive(Debug, Clone)]
pub struct Move {
    pub order: Order,
    pub payment: Payment,
    /// What the units and the shipping that were not refunded cost more there, in minor units. The seller bears a positive
    /// difference, and can refund a negative one.
    pub difference: i64,
    /// Whether the last refund of `payment` is the new one, of the difference.
    has_refund: bool,
}

/// What a new bill is made of.
struct Target {
    /// The order at its new place, with its old bill.
    moved: Order,
    terms: BillTerms,
    goods: Vec<Goods>,
    /// Without what was refunded before.
    postage: u64,
}

impl Move {
    /// Uses the drop's current rates for the place, and leaves the buyer paying `postage`.
    pub fn new(
        drop: &Drop,
        order: &Order,
        payment: &Payment,
        location: Location,
        postage: u64,
        refunds_difference: bool,
    ) -> Move {
        if order.location() == Some(location) {
            return Move { order: order.clone(), payment: payment.clone(), difference: 0, has_refund: false };
        }

        let mut moved = order.clone();
        if let Some(shipping) = &mut moved.shipping {
            shipping.country = Some(location.country);
            shipping.region = location.region;
        }

        let terms = current_terms(drop, order, Some(location));
        let goods = order.goods_on(&order.bill(drop));
        Move::with_target(drop, order, payment, Target { moved, terms, goods, postage }, refunds_difference)
    }

    /// Uses the drop's current rates and tax classes at the order's own place, and leaves the buyer paying `postage`.
    /// `None` if neither its tax nor its postage would change.
    pub(crate) fn at_current_rates(
        drop: &Drop,
        order: &Order,
        payment: &Payment,
        postage: u64,
        refunds_difference: bool,
    ) -> Option<Move> {
        let paid = order.bill(drop);
        let terms = current_terms(drop, order, order.location());
        let goods = order.goods_in(drop);

        let currency = order.unit_price.currency;
        let old = Bill::new(paid.terms, currency, &order.goods_on(&paid), paid.postage());
        let new = Bill::new(terms, currency, &goods, paid.postage());
        let has_same_lines =
            new.lines.iter().zip(&old.lines).all(|(new, old)| new.charge.amount == 0 || new.charge == old.charge);
        if has_same_lines && new.shipping == old.shipping && postage == kept_postage(order, payment) {
            return None;
        }

        let target = Target { moved: order.clone(), terms, goods, postage };
        Some(Move::with_target(drop, order, payment, target, refunds_difference))
    }

    fn with_target(drop: &Drop, order: &Order, payment: &Payment, target: Target, refunds_difference: bool) -> Move {
        let Target { moved, terms, goods, postage } = target;
        let paid = order.bill(drop);
        let currency = order.unit_price.currency;
        let bill_with = |postage: u64| Bill::new(terms, currency, &goods, postage);
        let refunded = refunded_postage(order, payment);
        let at_full_price = Order { stored_bill: Some(Box::new(bill_with(refunded + postage))), ..moved.clone() };
        let rise = rise_for_the_rest(order, &at_full_price, payment);

        let (rebilled, restated) = rebill(order, moved.clone(), payment, bill_with(paid.postage()));
        let unrefunded = Move { order: rebilled, payment: restated, difference: rise.max(0), has_refund: false };

        // Refunded units stay on the bill, where a higher tax on them must not use up the postage that is saved.
        let saved_postage = paid.postage().saturating_sub(refunded + postage);
        let have_refunded_units_risen =
            cost_of_refunded_units(&at_full_price, payment) > cost_of_refunded_units(order, payment);
        if rise < 0 && saved_postage > 0 && have_refunded_units_risen {
            return unrefunded.lowered_by(drop, rise.unsigned_abs(), refunds_difference);
        }

        // Neither must a higher tax on refunded postage, so less of that stays on the bill.
        let returned = order.cost_of_postage(refunded);
        let cost_there = at_full_price.cost_of_postage(refunded);
        let has_refunded_postage_risen = cost_there > returned;
        let due = if has_refunded_postage_risen {
            bill_with(order.in_whole_steps(rounded_share(refunded, returned, cost_there)) + postage)
        } else {
            bill_with(refunded + postage)
        };
        if due.total() > paid.total() - returned_overpayment(payment) {
            return unrefunded;
        }

        let (rebilled, restated) = rebill(order, moved, payment, due);
        let refund = overpayment_left(&rebilled, &restated);
        if refund == 0 {
            return unrefunded;
        }
        let difference = -(refund as i64);
        if !refunds_difference {
            return Move { difference, ..unrefunded };
        }

        // Where postage and added tax change in opposite directions, one pays for the other.
        let has_tax_risen = has_refunded_postage_risen || unrefunded.order.bill(drop).borne_tax() > 0;
        if refunded + postage > paid.postage() || has_tax_risen {
            return Move { order: rebilled, payment: restated, difference, has_refund: false }.with_refund(drop, 0);
        }

        // Otherwise postage goes back like any shipping cost, so that its credit note has its tax.
        let for_postage = refund.saturating_sub(overpayment_left(&unrefunded.order, &unrefunded.payment));
        let shipping = for_postage.min(refundable_shipping(&unrefunded.order, &unrefunded.payment));
        Move { difference, ..unrefunded }.with_refund(drop, shipping)
    }

    /// Makes the order cost this much less, as far as its overpayment and its shipping cost go.
    fn lowered_by(self, drop: &Drop, amount: u64, refunds_difference: bool) -> Move {
        let overpaid = overpayment_left(&self.order, &self.payment);
        let available = overpaid + refundable_shipping(&self.order, &self.payment);
        let amount = self.order.in_whole_steps(amount.min(available).min(refundable(&self.payment)));

        let lowered = Move { difference: -(amount as i64), ..self };
        if !refunds_difference || amount == 0 {
            return lowered;
        }
        lowered.with_refund(drop, amount.saturating_sub(overpaid))
    }

    /// Adds the refund of the difference. What is not `shipping` returns the overpayment.
    fn with_refund(mut self, drop: &Drop, shipping: u64) -> Move {
        let amount = self.difference.unsigned_abs();
        // It gets its time when the move is applied.
        let mut refund = next_refund(self.payment.started_at, &self.payment, amount);
        refund.shipping = if shipping > 0 { Some(shipping) } else { None };
        refund.overpaid = Some(overpayment_left(&self.order, &self.payment).min(amount - shipping));

        let known = self.payment.refunds.len();
        self.payment.refunds.push(refund);
        assign_rates(&self.order, &self.order.bill(drop), &mut self.payment.refunds, known);
        Move { has_refund: true, ..self }
    }

    /// Rejects, in this order and only if money goes back: `Disputed`, `TooManyRefunds`.
    pub fn check(&self) -> Result<(), Rejection> {
        if !self.has_refund {
            return Ok(());
        }
        require(!self.payment.is_disputed(), Rejection::Disputed)?;
        require(self.payment.refunds.len() <= REFUNDS_MAX, Rejection::TooManyRefunds)
    }

    /// Stores the payment, with the refund of the difference. The caller stores the order. Emits `Due` for a refund.
    pub(crate) fn apply(self, tx: &mut Tx, entry: &Entry) -> Result<Order, FatalError> {
        let Move { order, mut payment, has_refund, .. } = self;
        let before = table::get_existing(tx, &order)?;
        if let Some(unmoved) = orders::get(tx, order.id)?
            && (unmoved.location() != order.location() || unmoved.stored_bill != order.stored_bill)
        {
            orders::keep_as_paid(tx, &unmoved)?;
        }

        if has_refund && let Some(refund) = payment.refunds.last_mut() {
            refund.requested_at = entry.now;
            if before.is_outside() {
                outside::record_refund(tx, entry, &order, refund)?;
            } else {
                tx.emit(Event::Due { order_id: order.id });
            }
        }
        orders::set_postage_paid(tx, &order, kept_postage(&order, &payment))?;
        let payment = table::put(tx, entry, payment, Some(&before));

        // An order that only pays for the parcel of others ends if that costs nothing any more.
        if has_refund && order.units_left() == 0 && refundable(&payment) == 0 {
            if payment.is_outside() {
                return complete_refund(tx, entry, order, &payment);
            }
            return orders::begin_refund(tx, entry, order);
        }

        if has_refund && let Some(done) = payment.refunds.last().filter(|refund| refund.done_at.is_some()) {
            orders::report_partial_refund(tx, &order, Money { amount: done.amount, ..payment.amount }, None);
        }
        Ok(order)
    }
}

/// The prices were agreed either with or without tax, whatever the drop says today.
fn current_terms(drop: &Drop, order: &Order, location: Option<Location>) -> BillTerms {
    BillTerms { adds_tax: order.bill(drop).terms.adds_tax, ..BillTerms::of(drop, location) }
}

fn refunded_postage(order: &Order, payment: &Payment) -> u64 {
    order.billed_postage() - kept_postage(order, payment)
}

/// Gives the bill of `order` the lines that it has after a swap. `None` if the buyer would have paid another total for
/// them, because tax is added and the new item has another rate. The caller stores the order.
pub(crate) fn swap_bill(
    tx: &mut Tx,
    entry: &Entry,
    drop: &Drop,
    order: &Order,
    swapped: Order,
) -> Result<Option<Order>, FatalError> {
    if !tx.has(Feature::Bills) {
        return Ok(Some(swapped));
    }
    // Orders that were confirmed before payments existed have none.
    let Some(before) = table::get(tx, order.id)? else { return Ok(Some(swapped)) };

    let paid = order.bill(drop);
    let mut goods = swapped.goods_after(order, &paid, drop);
    // If the seller has corrected the class of both items since the payment, the swap itself changes no tax.
    let quantity_after = |sku: &str| swapped.line(sku).map_or(0, |line| line.quantity);
    let given_back = order.lines().zip(&paid.lines).find(|(line, _)| quantity_after(line.sku) < line.quantity);
    let new_line = swapped.lines().position(|line| order.line(line.sku).is_none());
    if let (Some((old, billed)), Some(new)) = (given_back, new_line)
        && goods[new].tax_class == drop.tax_class(old.sku)
    {
        goods[new].tax_class = billed.tax_class;
    }

    let currency = order.unit_price.currency;
    let due = Bill::new(paid.terms, currency, &goods, paid.postage());
    let due_before = Bill::new(paid.terms, currency, &order.goods_on(&paid), paid.postage());
    if due.total() != due_before.total() {
        return Ok(None);
    }

    orders::keep_as_paid(tx, order)?;
    let (swapped, payment) = rebill(order, swapped, &before, due);
    if swapped.bill(drop).rates() != paid.rates() || paid.reduction() > 0 {
        table::put(tx, entry, payment, Some(&before));
    }
    Ok(Some(swapped))
}

/// Fits a new bill to what was charged for the order as it was `before`, and restates the refunds.
fn rebill(before: &Order, mut order: Order, payment: &Payment, mut bill: Bill) -> (Order, Payment) {
    let charged = before.amount().amount;
    let paid = charged - returned_overpayment(payment);
    if bill.total() > paid {
        bill.bear_tax(order.unit_price.currency, bill.total() - paid);
    }
    bill.overpaid = charged - bill.total();
    order.stored_bill = Some(Box::new(bill.clone()));

    // Each refund has taken its part of the overpayment with it: the added tax in it that is no longer due.
    let mut overpaid_left = overpayment_left(&order, payment);
    let mut take_excess = |amount: u64, cost: u64, cost_before: u64| {
        let excess = rounded_share(amount, cost_before.saturating_sub(cost), cost_before);
        let excess = order.in_whole_steps(excess.min(overpaid_left));
        overpaid_left -= excess;
        excess
    };

    let postage = refunded_postage(before, payment);
    let mut payment = payment.clone();
    for refund in &mut payment.refunds {
        let cost_before = refund.cost(before);
        let cost = order.cost_of(&refund.named_units(&order));
        let paid_back = refund.units_part().min(cost_before);
        let of_units = take_excess(paid_back, cost, cost_before);
        let of_amount = match &refund.reduced_lines {
            // A swap can have taken the reduced units out of the order.
            Some(lines) if order.price_of(lines) > 0 => {
                take_excess(refund.units_part(), order.cost_of(lines), before.cost_of(lines))
            }
            _ => take_excess(refund.units_part() - paid_back, cost_left(&order), cost_left(before)),
        };
        let of_shipping =
            take_excess(refund.shipping_part(), order.cost_of_postage(postage), before.cost_of_postage(postage));

        let shipping = refund.shipping_part() - of_shipping;
        refund.overpaid = Some(refund.overpaid_part() + of_units + of_amount + of_shipping);
        refund.shipping = if shipping > 0 { Some(shipping) } else { None };
        if refund.units.is_some() {
            refund.units_cost = Some(cost.min(cost_before).max(paid_back - of_units));
        }
    }

    assign_rates(&order, &bill, &mut payment.refunds, 0);
    (order, payment)
}

/// What the units cost that were not refunded.
fn cost_left(order: &Order) -> u64 {
    let left: Vec<_> =
        order.lines().map(|line| LineUnits { sku: line.sku.to_owned(), units: line.units_left() }).collect();
    order.cost_of(&left)
}

fn returned_overpayment(payment: &Payment) -> u64 {
    payment.refunds.iter().map(Refund::overpaid_part).sum()
}

pub(super) fn overpayment_left(order: &Order, payment: &Payment) -> u64 {
    let overpaid = order.stored_bill.as_ref().map_or(0, |bill| bill.overpaid);
    overpaid.saturating_sub(returned_overpayment(payment))
}

fn cost_of_refunded_units(order: &Order, payment: &Payment) -> u64 {
    payment.refunds.iter().map(|refund| order.cost_of(&refund.named_units(order))).sum()
}

/// What the buyer would have to pay more for what they keep of `order`, if it had the bill of `at_full_price`.
fn rise_for_the_rest(order: &Order, at_full_price: &Order, payment: &Payment) -> i64 {
    let postage = refunded_postage(order, payment);
    let refunded_cost = |order: &Order| cost_of_refunded_units(order, payment) + order.cost_of_postage(postage);

    let due = at_full_price.amount().amount.saturating_sub(refunded_cost(at_full_price));
    let paid = order.amount().amount.saturating_sub(returned_overpayment(payment) + refunded_cost(order));
    due as i64 - paid as i64
}
