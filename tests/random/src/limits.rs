//! How much a buyer may still order, by the limits that a drop announces.
//!
//! A refunded unit counts here although it may have been restocked, so the shop allows at least this much.

use livedrop_proto::rest::orders::OrderStatus;
use livedrop_proto::rest::sales::Sale;

use crate::people::Person;
use crate::site::seconds_of;
use crate::view::{DropView, OrderView, View};

/// A source keeps its places until this many of its holds have ended unpaid.
const LAPSES_TOLERATED: usize = 3;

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
        self.drop.protected != Some(true) || self.mailbox_can_pay(units)
    }

    /// An open drop may count the mailbox too, but only when an order is paid.
    pub fn mailbox_can_pay(&self, units: u32) -> bool {
        let shared = self.counted_orders().filter(|order| order.buyer.mailbox_owner() == self.buyer.mailbox_owner());
        self.is_within_limit(units + shared.map(OrderView::units).sum::<u32>())
    }

    pub fn product_allows(&self, sku: &str, units: u32) -> bool {
        let Some(limit) = self.drop.details(sku).and_then(|details| details.product_limit) else { return true };
        let lines = self.counted_orders().filter(|order| order.buyer == self.buyer).flat_map(|order| &order.lines);
        let of_product = lines.filter(|line| line.product_id == self.drop.product_of(sku));
        units + of_product.map(|line| line.quantity).sum::<u32>() <= limit
    }

    /// Whether so many further units may be more than the buyer's source can hold. A tenth of the stock may allow more.
    pub fn may_exceed_share(&self, units: u32) -> bool {
        let counted = self.orders_of_source().filter(|order| order.is_held() || self.may_count_although_paid(order));
        let held: u32 = counted.map(OrderView::units).sum();
        self.has_shares() && held + units > self.drop.per_customer_limit.max(1) + 1
    }

    /// Paid units count against a network for one more hold time, unless a card that is new to the drop has paid them.
    fn may_count_although_paid(&self, order: &OrderView) -> bool {
        let Some(sale) = self.view.sale(&order.id) else { return false };

        // The seller may have shortened the holds since.
        let own_hold = seconds_of(order.hold_expires_at) - seconds_of(order.created_at);
        let hold = own_hold.max(self.drop.hold_seconds.into());
        self.view.now <= seconds_of(sale.paid_at) + hold && !self.has_surely_new_card(order, sale)
    }

    /// Each buyer has one card of their own.
    fn has_surely_new_card(&self, order: &OrderView, sale: &Sale) -> bool {
        let is_by_card = sale.payment_method.as_ref().is_some_and(|method| method.kind == "card");
        let mut of_buyer = self.drop.orders_of(order.buyer).filter(|other| other.id != order.id);
        let has_paid_before =
            of_buyer.any(|other| self.view.sale(&other.id).is_some_and(|it| it.paid_at <= sale.paid_at));
        is_by_card && !has_paid_before && !order.has_tried_shared_card
    }

    /// Whether the buyer's source may have let so many holds lapse that its waiters go behind all others.
    pub fn may_be_behind_everybody(&self) -> bool {
        let lapsed = self.orders_of_source().filter(|order| !order.is_held() && order.status != OrderStatus::Confirmed);
        // Without a limit per mailbox, one hold can be enough for a network that had not paid yet.
        let tolerated = if self.drop.protected == Some(true) { LAPSES_TOLERATED } else { 1 };
        self.has_shares() && lapsed.count() >= tolerated
    }

    fn has_shares(&self) -> bool {
        self.drop.share_per_source.unwrap_or_else(|| {
            self.drop.waiting_room.is_some() || self.buyer.is_guest() && self.drop.per_customer_limit > 0
        })
    }

    fn orders_of_source(&self) -> impl Iterator<Item = &OrderView> {
        let shares_source = |other: Person| other.may_share_source_with(self.buyer);
        self.drop.orders.iter().filter(move |order| shares_source(order.buyer) || shares_source(order.placed_by))
    }

    fn is_within_limit(&self, units: u32) -> bool {
        self.drop.per_customer_limit == 0 || units <= self.drop.per_customer_limit
    }

    fn counted_orders(&self) -> impl Iterator<Item = &OrderView> {
        self.view.family(self.drop).flat_map(|drop| &drop.orders).filter(|order| !order.has_ended_unpaid())
    }
}
