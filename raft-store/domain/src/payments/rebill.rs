//! A new bill for a paid order, when the seller moves it to another place or swaps its units. Since state version 7.
//!
//! The charge cannot change, so the new bill has the same total: what the seller bears is a reduction, and what the buyer
//! has paid too much is an overpayment. Earlier refunds are restated at the new rates.

use super::quote::require;
use super::refund::next_refund;
use super::refund_rates::{assign_rates, record_rates};
use super::{Event, Payment, REFUNDS_MAX, Refund, Rejection, table};
use crate::drops::Drop;
use crate::orders::{self, Bill, BillTerms, Order, ParcelShare};
use crate::transaction::Tx;
use crate::{Entry, FatalError, Feature, Location};

/// A paid order as it would be at another place.
#[derive(Debug, Clone)]
pub struct Move {
    pub order: Order,
    pub payment: Payment,
    /// What the units and the shipping that were not refunded cost more there, in minor units. The seller bears a positive
    /// difference, and can refund a negative one.
    pub difference: i64,
    /// The amount that goes back to the buyer.
    refund: u64,
}

impl Move {
    /// Uses the drop's current rates for the place. The postage stays as it was paid, unless the difference is refunded.
    pub fn new(
        drop: &Drop,
        order: &Order,
        payment: &Payment,
        location: Location,
        parcel: &ParcelShare,
        refunds_difference: bool,
    ) -> Move {
        if order.location() == Some(location) {
            return Move { order: order.clone(), payment: payment.clone(), difference: 0, refund: 0 };
        }

        let mut moved = order.clone();
        if let Some(shipping) = &mut moved.shipping {
            shipping.country = Some(location.country);
            shipping.region = location.region;
        }

        let paid = order.bill(drop);
        let goods = order.goods_on(&paid);
        let currency = order.unit_price.currency;
        // The prices were agreed either with or without tax, whatever the drop says today.
        let terms = BillTerms { adds_tax: paid.terms.adds_tax, ..BillTerms::of(drop, Some(location)) };
        let postage = terms.postage.map_or(paid.postage(), |rates| rates.in_parcel(&goods, drop, parcel));
        let due = Bill::new(terms, currency, &goods, postage);

        let difference = if due.total() <= paid.total() - returned_overpayment(payment) {
            let (rebilled, restated) = rebill(order, moved.clone(), payment, due);
            let refund = overpayment_left(&rebilled, &restated);
            if refunds_difference {
                return Move { order: rebilled, payment: restated, difference: -(refund as i64), refund };
            }
            -(refund as i64)
        } else {
            let at_full_price = Order { stored_bill: Some(Box::new(due)), ..moved.clone() };
            shortfall(order, &at_full_price, payment) as i64
        };

        let (order, payment) = rebill(order, moved, payment, Bill::new(terms, currency, &goods, paid.postage()));
        Move { order, payment, difference, refund: 0 }
    }

    /// Rejects, in this order and only if money goes back: `Disputed`, `TooManyRefunds`.
    pub fn check(&self) -> Result<(), Rejection> {
        if self.refund == 0 {
            return Ok(());
        }
        require(!self.payment.is_disputed(), Rejection::Disputed)?;
        require(self.payment.refunds.len() < REFUNDS_MAX, Rejection::TooManyRefunds)
    }

    /// Stores the payment, with the refund of the difference. The caller stores the order. Emits `Due` for a refund.
    pub(crate) fn apply(self, tx: &mut Tx, entry: &Entry) -> Result<Order, FatalError> {
        let Move { order, mut payment, refund, .. } = self;
        let before = table::get_existing(tx, &order)?;
        if let Some(unmoved) = orders::get(tx, order.id)?
            && unmoved.location() != order.location()
        {
            orders::keep_as_paid(tx, &unmoved)?;
        }

        if refund > 0 {
            let difference = Refund { overpaid: Some(refund), ..next_refund(entry, &payment, refund) };
            payment.refunds.push(difference);
            tx.emit(Event::Due { order_id: order.id });
        }
        record_rates(tx, &order, &mut payment, before.refunds.len())?;
        table::put(tx, entry, payment, Some(&before));
        Ok(order)
    }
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

    // Units and shipping that were refunded at a higher price have taken their part of the overpayment with them.
    let mut overpaid_left = overpayment_left(&order, payment);
    let mut shipping_left = order.shipping_cost();
    let mut payment = payment.clone();
    for refund in &mut payment.refunds {
        let cost_before = refund.cost(before);
        let cost = order.cost_of(&refund.named_units(&order));
        let for_units = refund.units_part().min(cost_before).saturating_sub(cost).min(overpaid_left);
        let for_shipping = refund.shipping_part().saturating_sub(shipping_left).min(overpaid_left - for_units);
        overpaid_left -= for_units + for_shipping;

        let shipping = refund.shipping_part() - for_shipping;
        shipping_left = shipping_left.saturating_sub(shipping);
        refund.overpaid = Some(refund.overpaid_part() + for_units + for_shipping);
        refund.shipping = if shipping > 0 { Some(shipping) } else { None };
        if refund.units.is_some() {
            refund.units_cost = Some(cost_before - for_units);
        }
    }

    assign_rates(&order, &bill, &mut payment.refunds, 0);
    (order, payment)
}

fn returned_overpayment(payment: &Payment) -> u64 {
    payment.refunds.iter().map(Refund::overpaid_part).sum()
}

pub(super) fn overpayment_left(order: &Order, payment: &Payment) -> u64 {
    let overpaid = order.stored_bill.as_ref().map_or(0, |bill| bill.overpaid);
    overpaid.saturating_sub(returned_overpayment(payment))
}

/// What the buyer would have to pay more for what they keep of `order`, if it had the bill of `at_full_price`.
fn shortfall(order: &Order, at_full_price: &Order, payment: &Payment) -> u64 {
    let refunded: Vec<_> = payment.refunds.iter().map(|refund| refund.named_units(order)).collect();
    let refunded_cost = |order: &Order| refunded.iter().map(|units| order.cost_of(units)).sum::<u64>();

    let due = at_full_price.amount().amount.saturating_sub(refunded_cost(at_full_price));
    let paid = order.amount().amount.saturating_sub(returned_overpayment(payment) + refunded_cost(order));
    due.saturating_sub(paid)
}
