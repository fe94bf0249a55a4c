//! The discount codes that sellers have made, and what each takes off an order, worked out without the shop's code.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use livedrop_proto::rest::orders::OrderStatus;

use crate::actors::Act;
use crate::bill::Line;
use crate::people::Person;
use crate::steps::{Benefit, Card, Checkout, CodePlan, Label, Step};
use crate::view::{DropView, OrderView, View};

/// The least that the gateway charges, in cents.
pub const CHARGE_MIN: i64 = 50;

pub struct Code {
    pub id: String,
    pub seller: Person,
    pub plan: CodePlan,
    /// The main drop that it is for. Absent if it is for all.
    pub family: Option<Label>,
    /// In seconds since 1970.
    pub ends_at: Option<i64>,
}

#[derive(Default)]
pub struct Codes {
    /// Oldest first. A word can be used again after its code has ended.
    pub all: Vec<Code>,
    /// The id of the code that each order has got last.
    of_orders: BTreeMap<String, String>,
    /// The orders that were confirmed, and not refunded in full before their delivery. A charge that comes too late is
    /// refunded, and uses no code.
    confirmed: BTreeSet<String>,
    /// The orders whose use was ever returned. A reversed refund counts it again, even beyond the code's number.
    pub returned: BTreeSet<String>,
    /// The orders whose last payment was begun with the card that all buyers have.
    pub with_shared_card: BTreeSet<String>,
}

impl Code {
    pub fn has_ended(&self, now: i64) -> bool {
        self.ends_at.is_some_and(|end| end <= now)
    }

    /// What it gives an order with these lines at their full prices. That is nothing below its minimum.
    pub fn benefit_for(&self, lines: &[Line]) -> Option<Benefit> {
        let subtotal: u64 = lines.iter().map(|(.., cents)| cents).sum();
        (subtotal >= self.plan.minimum.unwrap_or(0)).then_some(self.plan.benefit)
    }
}

impl Codes {
    /// The code that a buyer in this drop means by a word.
    pub fn with_word(&self, drop: &DropView, word: &str) -> Option<&Code> {
        self.all.iter().rfind(|code| code.seller == drop.seller && code.plan.word == word)
    }

    pub fn of(&self, order: &OrderView) -> Option<&Code> {
        order.discount_code.as_ref()?;
        let id = self.of_orders.get(&order.id)?;
        self.all.iter().find(|code| code.id == *id)
    }

    /// The orders that have a use of a code, because it applies, and they are held or were paid.
    pub fn users<'a>(&self, view: &'a View, code: &Code) -> Vec<&'a OrderView> {
        let has_code =
            |order: &OrderView| order.has_applied_code() && self.of(order).is_some_and(|own| own.id == code.id);
        view.orders()
            .filter(|order| (order.is_held() || self.confirmed.contains(&order.id)) && has_code(order))
            .collect()
    }

    pub fn follow(&mut self, before: &View, after: &View, step: &Step, act: &Act) {
        let confirmed = after.orders().filter(|order| order.status == OrderStatus::Confirmed);
        self.confirmed.extend(confirmed.map(|order| order.id.clone()));
        for earlier in before.orders().filter(|order| order.status == OrderStatus::Confirmed) {
            let is_ended = |order: &OrderView| order.status != OrderStatus::Confirmed && !order.is_delivered();
            if after.order(&earlier.id).is_some_and(is_ended) {
                self.confirmed.remove(&earlier.id);
                self.returned.insert(earlier.id.clone());
            }
        }

        let Step::Checkout { order: which, action } = step else { return };
        let Some(order_id) = act.order_id.clone() else { return };
        if act.refusal.is_some() {
            return;
        }

        match action {
            Checkout::TypeCode { word } => {
                if let Some(code) = self.with_word(&before.drops[&which.drop], word) {
                    self.of_orders.insert(order_id, code.id.clone());
                }
            }
            Checkout::Pay { card: Card::Shared, .. } => {
                self.with_shared_card.insert(order_id);
            }
            Checkout::Pay { .. } => {
                self.with_shared_card.remove(&order_id);
            }
            _ => {}
        }
    }
}

/// The lines after a benefit. It is shared by their prices, and odd cents go to the largest remainders, first lines first.
pub fn reduce<'a>(lines: &[Line<'a>], benefit: Option<Benefit>) -> Vec<Line<'a>> {
    let subtotal: u64 = lines.iter().map(|(.., cents)| cents).sum();
    let discount = match benefit {
        Some(Benefit::Percent(percent)) => (subtotal * percent + 50) / 100,
        Some(Benefit::Cents(cents)) => cents.min(subtotal),
        Some(Benefit::FreeShipping) | None => 0,
    };
    if discount == 0 {
        return lines.to_vec();
    }

    let mut shares: Vec<u64> = lines.iter().map(|(.., cents)| discount * cents / subtotal).collect();
    let odd_cents = discount - shares.iter().sum::<u64>();
    let mut by_remainder: Vec<usize> = (0..lines.len()).collect();
    by_remainder.sort_by_key(|index| Reverse(discount * lines[*index].2 % subtotal));
    for index in by_remainder.into_iter().take(odd_cents as usize) {
        shares[index] += 1;
    }

    lines.iter().zip(shares).map(|((sku, units, cents), share)| (*sku, *units, cents - share)).collect()
}
