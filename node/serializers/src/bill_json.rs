//! The JSON of an order's bill.

use livedrop_domain::books::payments::{self, Payment};
use livedrop_domain::selling::discounts::{Benefit, Obstacle};
use livedrop_domain::selling::orders::{Bill, Charge, Order, RateSum};
use livedrop_domain::{Currency, Money};
use livedrop_proto::input::format_percent;
use livedrop_proto::rest::bills as api;
use livedrop_proto::rest::destinations::AddedTax;
use livedrop_proto::rest::discounts::Discount;

use crate::format;

pub fn bill_shape(order: &Order, bill: &Bill) -> api::Bill {
    let currency = order.unit_price.currency;
    let money = |amount| format::money(Money { amount, currency });
    let if_any = |amount: u64| (amount > 0).then(|| money(amount));
    let charge_shape = |charge: &Charge| {
        api::BillCharge::builder()
            .amount(money(charge.amount))
            .maybe_tax_percent(bill.states_tax().then(|| format_percent(charge.rate)))
            .tax(money(charge.tax))
            .build()
    };

    api::Bill::builder()
        .lines(bill.lines.iter().map(|line| charge_shape(&line.charge)).collect())
        .subtotal(format::money(order.subtotal()))
        .maybe_shipping(order.location().map(|_| money(bill.postage())))
        .shipping_parts(bill.shipping.iter().map(charge_shape).collect())
        .maybe_reduction(if_any(bill.reduction()))
        .maybe_discount(discount_shape(order))
        .maybe_overpaid(if_any(bill.overpaid))
        .tax_added(bill.terms.adds_tax)
        .taxes(if bill.states_tax() { taxes_shape(&bill.rates(), currency) } else { Vec::new() })
        .net(money(bill.total() - bill.tax()))
        .tax(money(bill.tax()))
        .total(money(bill.total()))
        .maybe_ships_with(order.ships_with().map(|first| first.to_string()))
        .build()
}

pub fn discount_shape(order: &Order) -> Option<Discount> {
    let terms = &order.discount.as_ref()?.terms;
    let money = |amount| format::money(Money { amount, ..order.unit_price });
    let obstacle = order.code_obstacle();
    let is_below_minimum = obstacle == Some(Obstacle::BelowMinimum);
    let missing = is_below_minimum.then(|| terms.missing_for_minimum(order.subtotal().amount));

    let discount = Discount::builder()
        .code(terms.word.as_str())
        .amount(money(order.discount_amount()))
        .free_shipping(terms.benefit == Benefit::FreeShipping)
        .maybe_missing_for_minimum(missing.map(money))
        .maybe_reason(obstacle.map(reason));
    Some(discount.build())
}

fn reason(obstacle: Obstacle) -> &'static str {
    match obstacle {
        Obstacle::Ended => "ended",
        Obstacle::OtherDrop => "other_drop",
        Obstacle::OtherCurrency => "other_currency",
        Obstacle::UsedUp => "used_up",
        Obstacle::AlreadyUsed => "already_used",
        Obstacle::NothingToReduce => "nothing_to_reduce",
        Obstacle::BelowMinimum => "below_minimum",
        Obstacle::InCarts => "in_carts",
        Obstacle::InOtherOrder => "in_other_order",
        Obstacle::NetworkShare => "network_share",
        Obstacle::Paused => "paused",
    }
}

pub fn taxes_shape(rates: &[RateSum], currency: Currency) -> Vec<api::TaxAtRate> {
    let money = |amount| format::money(Money { amount, currency });
    let shape = |sum: &RateSum| {
        api::TaxAtRate::builder().percent(format_percent(sum.rate)).net(money(sum.net)).tax(money(sum.tax)).build()
    };
    rates.iter().map(shape).collect()
}

/// What completed refunds have left at each rate. `None` if the seller states no tax.
pub fn kept_taxes(bill: &Bill, payment: &Payment) -> Option<Vec<api::TaxAtRate>> {
    if !bill.states_tax() {
        return None;
    }

    let completed = payment.refunds.iter().filter(|refund| refund.done_at.is_some());
    Some(taxes_shape(&payments::kept_rates(bill, completed), payment.amount.currency))
}

/// The tax that was added to a paid order, also at a rate of 0.
pub fn added_tax_shape(order: &Order, bill: &Bill) -> Option<AddedTax> {
    match order.added_tax_rate {
        Some(rate) => Some(added_tax_at(order, rate)),
        None if bill.terms.adds_tax && bill.states_tax() => Some(added_tax_at(order, 0)),
        None => None,
    }
}

pub(crate) fn added_tax_at(order: &Order, rate: u32) -> AddedTax {
    let amount = format::money(Money { amount: order.added_tax(), ..order.unit_price });
    AddedTax::builder().percent(format_percent(rate)).amount(amount).build()
}
