//! What a refund would be: the units that are given up, and the money that goes back.

use super::line_amounts::{already_refunded, has_kept_money};
use super::line_units::{check_lines, keeps_only_free_units};
use super::reductions::Reductions;
use super::refund::{refundable, units_as_lines};
use super::{Dispute, Payment, REFUNDS_MAX, RefundItems, Rejection, version_5};
use crate::selling::orders::{Line, LineUnits, Order, Status};
use crate::values::money::{amount_step, rounded_share};
use crate::{FatalError, Feature, OrderId, View};

mod parcel;
#[cfg(test)]
mod tests;
mod version_6;

/// What a refund would be. Amounts are in minor units, with added tax.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct RefundQuote {
    pub amount: u64,
    /// The units that would be given up.
    pub units: u32,
    /// The lines of `units`, unless it is of all that is left.
    pub lines: Vec<LineUnits>,
    /// The units whose price would be reduced, and which the buyer keeps.
    pub reduced_lines: Vec<LineUnits>,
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
    /// Whether the seller has recorded the return of the units before, if the request says so.
    pub came_back: Option<bool>,
}

/// The part of an order's shipping cost that can still be refunded.
pub fn refundable_shipping(order: &Order, payment: &Payment) -> u64 {
    let refunded = payment.refunds.iter().map(|refund| refund.shipping_part()).sum();
    order.shipping_cost().saturating_sub(refunded).min(refundable(payment))
}

/// The postage of a paid order for which no refund was requested, without added tax. Later charges and refunds in its
/// parcel follow from it, so it is rounded to what the gateway can move.
pub fn kept_postage(order: &Order, payment: &Payment) -> u64 {
    let step = amount_step(payment.amount.currency);
    step * rounded_share(order.billed_postage() / step, refundable_shipping(order, payment), order.shipping_cost())
}

/// An order with all that the amounts of its refunds depend on.
#[derive(Debug, Clone)]
pub struct Refundable {
    pub order: Order,
    pub payment: Payment,
    rules: Rules,
}

/// The rules of the active state version, with what they need to know of the order's parcel.
#[derive(Debug, Clone)]
enum Rules {
    Version5,
    Version6(version_6::Parcel),
    Current(parcel::Parcel),
}

/// What a request asks to refund.
enum Request {
    /// Units for what they have cost, with some shipping cost.
    Units(Vec<LineUnits>, ShippingPart),
    /// Units for an amount that the seller has chosen.
    UnitsForAmount(Vec<LineUnits>, u64),
    /// An amount off the price of units that the buyer keeps.
    Reduction(Vec<LineUnits>, u64),
    Amount(u64),
    Shipping(ShippingPart),
    Everything,
}

/// How much of the shipping cost a request names.
#[derive(Clone, Copy, PartialEq, Eq)]
enum ShippingPart {
    /// None, unless no parcel will be sent any more.
    Unnamed,
    /// What shipping costs less without the units.
    ShareOfUnits,
    Amount(u64),
    All,
}

impl Refundable {
    pub fn read(view: &dyn View, order: Order, payment: Payment) -> Result<Self, FatalError> {
        let rules = if Feature::Bills.is_active(view)? {
            Rules::Current(parcel::Parcel::read(view, &order)?)
        } else if Feature::GivenUpUnits.is_active(view)? {
            Rules::Version6(version_6::Parcel::read(view, &order)?)
        } else {
            Rules::Version5
        };
        Ok(Refundable { order, payment, rules })
    }

    /// Keeps no shipping cost for orders that are refunded together with this one.
    pub fn together_with(mut self, is_refunded: impl Fn(OrderId) -> bool) -> Self {
        match &mut self.rules {
            Rules::Version5 => {}
            Rules::Version6(parcel) => parcel.others.retain(|other| !is_refunded(other.id)),
            Rules::Current(parcel) => parcel.others.retain(|other| !is_refunded(other.id)),
        }
        self
    }

    /// Computes a refund. An amount alone gives up no units, unless it is all the money that is left and the buyer
    /// keeps units that were paid for.
    ///
    /// Rejects, in this order: `WrongStatus`, `Disputed`, `BadUnits` or `BadLine`, `LinesRequired`, `NoShippingLeft`,
    /// `BadAmount`, `TooManyRefunds`. After a lost dispute, only a refund with money is `Disputed`.
    pub fn quote(&self, items: RefundItems, lines: &[LineUnits]) -> Result<RefundQuote, Rejection> {
        let Refundable { order, payment, .. } = self;
        if matches!(self.rules, Rules::Version5) {
            return version_5::quote(order, payment, items, lines);
        }

        require(order.status == Status::Confirmed, Rejection::WrongStatus { status: order.status })?;
        require(payment.dispute != Some(Dispute::Open), Rejection::Disputed)?;

        let mut quote = match self.parse(items, lines)? {
            Request::Units(lines, shipping) => self.of_units(lines, shipping),
            Request::UnitsForAmount(lines, amount) => {
                RefundQuote { amount, units: total_units(&lines), lines, ..RefundQuote::default() }
            }
            Request::Reduction(lines, amount) => self.of_reduction(lines, amount)?,
            Request::Amount(amount) => self.of_amount(amount)?,
            Request::Shipping(part) => self.of_shipping(part)?,
            Request::Everything if self.needed_shipping() > 0 => {
                self.of_units(units_as_lines(order, order.units_left())?, ShippingPart::Unnamed)
            }
            Request::Everything => self.of_everything(),
        };

        let left = refundable(payment);
        require(quote.amount == 0 || !payment.is_disputed(), Rejection::Disputed)?;
        require(quote.amount <= left, Rejection::BadAmount { left })?;
        require(payment.refunds.len() < REFUNDS_MAX, Rejection::TooManyRefunds)?;

        quote.refundable = left;
        quote.ends_order = quote.amount == left && quote.units == order.units_left();
        if quote.ends_order {
            quote.shipping = refundable_shipping(order, payment);
            quote.lines.clear();
        }
        let given_up = |line: &Line| if quote.ends_order { line.units_left() } else { line.units_in(&quote.lines) };
        quote.can_restock = quote.units > 0 && order.lines().all(|line| given_up(&line) <= line.undelivered_units());
        Ok(quote)
    }

    /// Rejects, in this order: `BadUnits` or `BadLine`, `LinesRequired`, and for a part of the shipping cost
    /// `NoShippingLeft` and `BadAmount`.
    fn parse(&self, items: RefundItems, lines: &[LineUnits]) -> Result<Request, Rejection> {
        let Refundable { order, payment, rules } = self;
        let bad_units = Rejection::BadUnits { left: order.units_left() };

        let mut shipping = ShippingPart::Unnamed;
        if items.shipping {
            shipping = ShippingPart::All;
        } else if items.shipping_share == Some(true) {
            shipping = ShippingPart::ShareOfUnits;
        }
        // Older programs do not know the field.
        if let (Some(amount), Rules::Current(_)) = (items.shipping_amount, rules) {
            require(shipping == ShippingPart::Unnamed, bad_units.clone())?;
            shipping = ShippingPart::Amount(amount);
        }

        require(items.units.is_none() || lines.is_empty(), bad_units.clone())?;
        require(items.amount.is_none() || shipping == ShippingPart::Unnamed, bad_units.clone())?;
        check_lines(order, lines).map_err(Rejection::BadLine)?;
        let lines = match items.units {
            Some(units) => units_as_lines(order, units)?,
            None => lines.to_vec(),
        };

        if let ShippingPart::Amount(amount) = shipping {
            let left = refundable_shipping(order, payment);
            require(left > 0, Rejection::NoShippingLeft)?;
            require((1..=left).contains(&amount), Rejection::BadAmount { left })?;
        }

        let has_units = !lines.is_empty();
        if items.keeps_units == Some(true) && matches!(rules, Rules::Current(_)) {
            return match items.amount {
                Some(amount) if has_units => Ok(Request::Reduction(lines, amount)),
                _ => Err(bad_units),
            };
        }

        Ok(match (items.amount, has_units) {
            (Some(amount), true) => Request::UnitsForAmount(lines, amount),
            (Some(amount), false) => Request::Amount(amount),
            (None, true) => Request::Units(lines, shipping),
            (None, false) if shipping == ShippingPart::Unnamed => Request::Everything,
            (None, false) => Request::Shipping(shipping),
        })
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

    fn of_amount(&self, amount: u64) -> Result<RefundQuote, Rejection> {
        let left = refundable(&self.payment);
        if self.leaves_free_units(amount) {
            let shipping = refundable_shipping(&self.order, &self.payment);
            return Ok(RefundQuote { amount, shipping, ..RefundQuote::default() });
        }
        if amount == left {
            return Ok(self.of_everything());
        }

        require(amount > 0, Rejection::BadAmount { left })?;
        Ok(RefundQuote { amount, ..RefundQuote::default() })
    }

    fn of_reduction(&self, reduced_lines: Vec<LineUnits>, amount: u64) -> Result<RefundQuote, Rejection> {
        let reductions = Reductions::after(&self.order, &self.payment.refunds);
        let left = reductions.limit(&reduced_lines).min(refundable(&self.payment));
        require((1..=left).contains(&amount), Rejection::BadAmount { left })?;
        Ok(RefundQuote { amount, reduced_lines, ..RefundQuote::default() })
    }

    fn of_shipping(&self, part: ShippingPart) -> Result<RefundQuote, Rejection> {
        let shipping = match part {
            ShippingPart::All => refundable_shipping(&self.order, &self.payment),
            ShippingPart::Amount(amount) => amount,
            ShippingPart::Unnamed | ShippingPart::ShareOfUnits => 0,
        };
        require(shipping > 0, Rejection::NoShippingLeft)?;
        Ok(RefundQuote { amount: shipping, shipping, ..RefundQuote::default() })
    }

    /// Units return their price, less what has gone back for them as an amount, and at most what is left beside the
    /// shipping cost. The last ones return all of that, so that rounding loses nothing.
    fn of_units(&self, lines: Vec<LineUnits>, part: ShippingPart) -> RefundQuote {
        let Refundable { order, payment, .. } = self;
        let units = total_units(&lines);
        let shipping_left = refundable_shipping(order, payment);
        let left_for_units = refundable(payment) - shipping_left;
        let cost = order.cost_of(&lines);
        let is_last = units == order.units_left();
        let for_units = if is_last && !has_kept_money(order, payment) {
            left_for_units
        } else {
            let reduction = Reductions::after(order, &payment.refunds).of_units(&lines);
            left_for_units.min(cost.saturating_sub(reduction + already_refunded(order, payment, &lines)))
        };

        let unused_shipping = if !order.is_shipped() && (is_last || self.empties_parcel(&lines)) {
            shipping_left
        } else if part == ShippingPart::ShareOfUnits {
            self.shipping_share(&lines).min(shipping_left)
        } else {
            0
        };
        let spare_shipping = shipping_left - self.needed_shipping();
        let shipping = match part {
            ShippingPart::All => shipping_left,
            ShippingPart::Amount(amount) => amount,
            ShippingPart::Unnamed | ShippingPart::ShareOfUnits => unused_shipping.min(spare_shipping),
        };

        // Without a refund of a mere amount, a difference is the rounding of added tax.
        let has_amounts = payment.refunds.iter().any(|refund| refund.units.is_none() && refund.units_part() > 0);
        RefundQuote {
            amount: for_units + shipping,
            units,
            lines,
            shipping,
            already_refunded: if has_amounts { cost.saturating_sub(for_units) } else { 0 },
            kept_shipping: unused_shipping.saturating_sub(shipping.max(spare_shipping)),
            ..RefundQuote::default()
        }
    }

    fn empties_parcel(&self, lines: &[LineUnits]) -> bool {
        matches!(self.rules, Rules::Current(_)) && parcel::empties_parcel(&self.order, lines)
    }

    fn shipping_share(&self, lines: &[LineUnits]) -> u64 {
        match &self.rules {
            Rules::Version5 => 0,
            Rules::Version6(parcel) => parcel.share_of(&self.order, lines),
            Rules::Current(parcel) => parcel.share_of(&self.order, lines),
        }
    }

    /// The part of the refundable shipping cost that other orders in the parcel need.
    fn needed_shipping(&self) -> u64 {
        let needed = match &self.rules {
            Rules::Version5 => 0,
            Rules::Version6(parcel) => parcel.needed_by_others(&self.order),
            Rules::Current(parcel) => parcel.needed_by_others(&self.order),
        };
        needed.min(refundable_shipping(&self.order, &self.payment))
    }
}

/// Whether an order is paid or being paid, and its buyer still wants some of its units shipped.
fn needs_parcel(order: &Order) -> bool {
    let is_wholly_withdrawn = order.withdrawn_at.is_some() && order.lines().all(|line| line.withdrawn_units == 0);
    order.status != Status::Reserved && order.awaits_parcel() && !is_wholly_withdrawn
}

fn total_units(lines: &[LineUnits]) -> u32 {
    lines.iter().map(|named| named.units).sum()
}

pub(super) fn require(holds: bool, rejection: Rejection) -> Result<(), Rejection> {
    if holds { Ok(()) } else { Err(rejection) }
}
