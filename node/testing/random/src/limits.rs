//! How much a buyer may still order, by the limits that a drop announces.
//!
//! A refunded unit counts here although it may have been restocked, so the shop allows at least this much.

use crate::people::Person;
use crate::view::{DropView, OrderView, View};

/// A buyer in a drop and its early access, which share their limits.
pub struct Allowance<'a> {
    pub view: &'a View,
    pub drop: &'a DropView,
    pub buyer: Person,
}

impl Allowance<'_> {
    /// Whether all limits allow so many further units of an item.
    pub fn allows(&self, sku: &str, units: u32) -> bool {
        self.account_allows(units) && self.mailbox_allows(units) && self.product_allows(sku, units)
    }

    pub fn account_allows(&self, units: u32) -> bool {
        let own = self.counted_orders().filter(|order| order.buyer == self.buyer);
        self.is_within_limit(units + own.map(OrderView::units).sum::<u32>())
    }

    pub fn mailbox_allows(&self, units: u32) -> bool {
        let shared = self.counted_orders().filter(|order| order.buyer.mailbox_owner() == self.buyer.mailbox_owner());
        self.drop.protected != Some(true) || self.is_within_limit(units + shared.map(OrderView::units).sum::<u32>())
    }

    pub fn product_allows(&self, sku: &str, units: u32) -> bool {
        let Some(limit) = self.drop.details(sku).and_then(|details| details.product_limit) else { return true };
        let lines = self.counted_orders().filter(|order| order.buyer == self.buyer).flat_map(|order| &order.lines);
        let of_product = lines.filter(|line| line.product_id == self.drop.product_of(sku));
        units + of_product.map(|line| line.quantity).sum::<u32>() <= limit
    }

    /// Whether the buyer's network may hold its share of the drop unpaid, so that the buyer has to wait for it.
    pub fn may_have_full_source(&self) -> bool {
        let has_shares = self.drop.share_per_source.unwrap_or_else(|| {
            self.drop.waiting_room.is_some() || self.buyer.is_guest() && self.drop.per_customer_limit > 0
        });
        let held: Vec<_> = self.drop.orders_of_network(self.buyer).filter(|order| order.is_held()).collect();
        // A share is larger than one order of the buyer's own.
        has_shares && (held.len() > 1 || held.iter().any(|order| order.buyer != self.buyer))
    }

    fn is_within_limit(&self, units: u32) -> bool {
        self.drop.per_customer_limit == 0 || units <= self.drop.per_customer_limit
    }

    fn counted_orders(&self) -> impl Iterator<Item = &OrderView> {
        self.view.family(self.drop).flat_map(|drop| &drop.orders).filter(|order| !order.has_ended_unpaid())
    }
}
