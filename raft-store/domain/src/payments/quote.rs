//! What a refund would be: the units that are given up, and the money that goes back.

use super::line_amounts::{already_refunded, cost_of, has_kept_money};
use super::line_units::{check_lines, keeps_only_free_units};
use super::refund::{refundable, units_as_lines};
use super::{Dispute, Payment, REFUNDS_MAX, RefundItems, Rejection, version_5};
use crate::drops::{self, Drop, ItemUnits};
use crate::orders::{self, Line, LineUnits, Order, PostageRates, Status};
use crate::{FatalError, Feature, OrderId, View};

#[cfg(test)]
mod tests;

/// What a refund would be. Amounts are in minor units, with added tax.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct RefundQuote {
    pub amount: u64,
    /// The units that would be given up.
    pub units: u32,
    /// The lines of `units`, unless it is of all that is left.
    pub lines: Vec<LineUnits>,
    /// The part of `amount` that is shipping cost.
    pub shipping: u64,
    /// What has no completed or pending refund yet.
    pub refundable: u64,
    /// The part of the price of the units that is left out because earlier refunds have returned it.
    pub already_refunded: u64,
    /// The shipping cost that is left out because other orders in the parcel need it.
    pub kept_shipping: u64,
    pub ends_order: bool,
    /// Units that have left the seller are not restocked.
    pub can_restock: bool,
}

/// The part of an order's shipping cost that can still be refunded.
pub fn refundable_shipping(order: &Order, payment: &Payment) -> u64 {
    let refunded = payment.refunds.iter().map(|refund| refund.shipping_part()).sum();
    order.with_added_tax(postage_of(order)).saturating_sub(refunded).min(refundable(payment))
}

fn postage_of(order: &Order) -> u64 {
    order.shipping.as_ref().map_or(0, |shipping| shipping.postage)
}

/// An order with all that the amounts of its refunds depend on.
#[derive(Debug, Clone)]
pub struct Refundable {
    pub order: Order,
    pub payment: Payment,
    /// Whether [`Feature::GivenUpUnits`] is active.
    gives_up_units: bool,
    /// Present if the order is shipped, since only the shipping rates are needed.
    drop: Option<Drop>,
    /// The other orders that wait for the same parcel.
    same_parcel: Vec<Order>,
}

impl Refundable {
    pub fn read(view: &dyn View, order: Order, payment: Payment) -> Result<Self, FatalError> {
        let gives_up_units = Feature::GivenUpUnits.is_active(view)?;
        let needs_rates = order.awaits_parcel();
        let mut drop = if needs_rates { drops::get(view, order.drop_id)? } else { None };
        let mut same_parcel = if needs_rates { orders::same_parcel(view, &order)? } else { Vec::new() };
        same_parcel.retain(needs_parcel);
        // Orders of the main drop have joined at its rates, and may have items that its early access does not know.
        if let Some(main_id) = drop.as_ref().and_then(|drop| drop.main_drop_id)
            && same_parcel.iter().any(|other| other.drop_id == main_id)
        {
            drop = drops::get(view, main_id)?;
        }
        Ok(Refundable { order, payment, gives_up_units, drop, same_parcel })
    }

    /// Keeps no shipping cost for orders that are refunded together with this one.
    pub fn together_with(mut self, is_refunded: impl Fn(OrderId) -> bool) -> Self {
        self.same_parcel.retain(|other| !is_refunded(other.id));
        self
    }

    /// Computes a refund. An amount alone gives up no units, unless it is all the money that is left and the buyer
    /// keeps units that were paid for.
    ///
    /// Rejects, in this order: `WrongStatus`, `Disputed`, `BadUnits` or `BadLine`, `LinesRequired`, `NoShippingLeft`,
    /// `BadAmount`, `TooManyRefunds`. After a lost dispute, only a refund with money is `Disputed`.
    pub fn quote(&self, items: RefundItems, lines: &[LineUnits]) -> Result<RefundQuote, Rejection> {
        let Refundable { order, payment, .. } = self;
        if !self.gives_up_units {
            return version_5::quote(order, payment, items, lines);
        }

        require(order.status == Status::Confirmed, Rejection::WrongStatus { status: order.status })?;
        require(payment.dispute != Some(Dispute::Open), Rejection::Disputed)?;
        let bad_units = Rejection::BadUnits { left: order.units_left() };
        let has_shipping = items.shipping || items.shipping_share == Some(true);
        require(items.units.is_none() || lines.is_empty(), bad_units.clone())?;
        require(items.amount.is_none() || !has_shipping, bad_units)?;
        check_lines(order, lines).map_err(Rejection::BadLine)?;
        let lines = items.units.map_or_else(|| Ok(lines.to_vec()), |units| units_as_lines(order, units))?;
        let left = refundable(payment);
        let mut quote = match items.amount {
            _ if !lines.is_empty() => self.of_units(items, lines),
            Some(amount) if self.leaves_free_units(amount) => {
                RefundQuote { amount, shipping: refundable_shipping(order, payment), ..RefundQuote::default() }
            }
            Some(amount) if amount == left => self.of_everything(),
            Some(amount) => {
                require(amount > 0, Rejection::BadAmount { left })?;
                RefundQuote { amount, ..RefundQuote::default() }
            }
            None if has_shipping => {
                let shipping = if items.shipping { refundable_shipping(order, payment) } else { 0 };
                require(shipping > 0, Rejection::NoShippingLeft)?;
                RefundQuote { amount: shipping, shipping, ..RefundQuote::default() }
            }
            None if self.needed_shipping() > 0 => self.of_units(items, units_as_lines(order, order.units_left())?),
            None => self.of_everything(),
        };
        require(quote.amount == 0 || !payment.is_disputed(), Rejection::Disputed)?;
        require(quote.amount <= left, Rejection::BadAmount { left })?;
        require(payment.refunds.len() < REFUNDS_MAX, Rejection::TooManyRefunds)?;
        quote.refundable = left;
        quote.ends_order = quote.amount == left && quote.units == order.units_left();
        if quote.ends_order {
            quote.shipping = refundable_shipping(order, payment);
            quote.lines.clear();
        }
        let given_up = |line: &Line| if quote.ends_order { line.units_left() } else { units_in(&quote.lines, line) };
        quote.can_restock = quote.units > 0 && order.lines().all(|line| given_up(&line) <= line.undelivered_units());
        Ok(quote)
    }

    /// The items of a refund that restocks. All the money then stands for everything, also for free units.
    pub(super) fn with_restock(&self, items: RefundItems, lines: &[LineUnits]) -> RefundItems {
        let is_mere_amount = items.units.is_none() && lines.is_empty();
        let amount = items.amount.filter(|amount| !(is_mere_amount && self.leaves_free_units(*amount)));
        RefundItems { amount, ..items }
    }

    fn leaves_free_units(&self, amount: u64) -> bool {
        amount > 0 && amount == refundable(&self.payment) && keeps_only_free_units(&self.order, &self.payment)
    }

    fn of_everything(&self) -> RefundQuote {
        RefundQuote { amount: refundable(&self.payment), units: self.order.units_left(), ..RefundQuote::default() }
    }

    /// Units return their price, less what has gone back for them as an amount, and at most what is left beside the
    /// shipping cost. The last ones return all of that, so that rounding loses nothing.
    fn of_units(&self, items: RefundItems, lines: Vec<LineUnits>) -> RefundQuote {
        let Refundable { order, payment, .. } = self;
        let units = lines.iter().map(|named| named.units).sum();
        if let Some(amount) = items.amount {
            return RefundQuote { amount, units, lines, ..RefundQuote::default() };
        }
        let shipping_left = refundable_shipping(order, payment);
        let left_for_units = refundable(payment) - shipping_left;
        let cost = cost_of(order, &lines);
        let is_last = units == order.units_left();
        let for_units = if is_last && !has_kept_money(order, payment) {
            left_for_units
        } else {
            left_for_units.min(cost - already_refunded(order, payment, &lines))
        };
        let unused_shipping = if is_last && !order.is_shipped() {
            shipping_left
        } else if items.shipping_share == Some(true) {
            self.shipping_share(&lines).min(shipping_left)
        } else {
            0
        };
        let spare_shipping = shipping_left - self.needed_shipping();
        let shipping = if items.shipping { shipping_left } else { unused_shipping.min(spare_shipping) };
        // Without a refund of a mere amount, a difference is the rounding of added tax.
        let has_amounts = payment.refunds.iter().any(|refund| refund.units.is_none() && refund.units_part() > 0);
        RefundQuote {
            amount: for_units + shipping,
            units,
            lines,
            shipping,
            already_refunded: if has_amounts { cost.saturating_sub(for_units) } else { 0 },
            kept_shipping: unused_shipping.saturating_sub(shipping),
            ..RefundQuote::default()
        }
    }

    /// What shipping costs less without those of these units that were not shipped.
    fn shipping_share(&self, lines: &[LineUnits]) -> u64 {
        let order = &self.order;
        let Some(rates) = self.rates() else { return 0 };
        let postage_without = |lines: &[LineUnits]| {
            let own = order.lines().map(|line| {
                let owed = line.units_to_deliver().saturating_sub(units_in(lines, &line));
                ItemUnits { sku: line.sku, quantity: line.delivered_units + owed }
            });
            rates.for_units(&own.chain(self.same_parcel.iter().flat_map(units_to_deliver)).collect::<Vec<_>>())
        };
        order.with_added_tax(postage_without(&[]).saturating_sub(postage_without(lines)))
    }

    /// The part of the refundable shipping cost that the other orders have saved by joining the parcel of this one. A
    /// parcel that was sent has used it up.
    fn needed_shipping(&self) -> u64 {
        let order = &self.order;
        let has_paid_for_others = !self.same_parcel.is_empty() && order.ships_with().is_none() && !order.is_shipped();
        let Some(rates) = self.rates().filter(|_| has_paid_for_others) else { return 0 };
        let own = || units_to_deliver(order);
        let others = || self.same_parcel.iter().flat_map(units_to_deliver);
        let apart = rates.for_units(&own().collect::<Vec<_>>()) + rates.for_units(&others().collect::<Vec<_>>());
        let together = rates.for_units(&own().chain(others()).collect::<Vec<_>>());
        order.with_added_tax(apart.saturating_sub(together)).min(refundable_shipping(order, &self.payment))
    }

    fn rates(&self) -> Option<PostageRates<'_>> {
        PostageRates::new(self.drop.as_ref()?, self.order.location()?)
    }
}

fn units_to_deliver(order: &Order) -> impl Iterator<Item = ItemUnits<'_>> {
    order.lines().map(|line| ItemUnits { sku: line.sku, quantity: line.units_to_deliver() })
}

/// Whether an order is paid or being paid, and its buyer still wants some of its units shipped.
fn needs_parcel(order: &Order) -> bool {
    let is_wholly_withdrawn = order.withdrawn_at.is_some() && order.lines().all(|line| line.withdrawn_units == 0);
    order.status != Status::Reserved && order.awaits_parcel() && !is_wholly_withdrawn
}

fn units_in(lines: &[LineUnits], line: &Line) -> u32 {
    lines.iter().find(|named| named.sku == line.sku).map_or(0, |named| named.units)
}

pub(super) fn require(holds: bool, rejection: Rejection) -> Result<(), Rejection> {
    if holds { Ok(()) } else { Err(rejection) }
}
