//! The status of an order, as badges.

use livedrop_proto::rest::lines::OrderLine;
use livedrop_proto::rest::orders::{Dispute, OrderStatus};
use livedrop_proto::rest::sales::{Fulfillment, Sale};

use super::order::open_withdrawal;
use crate::orders::lines::is_partly_withdrawn;
use crate::t;

pub struct Badge {
    pub label: &'static str,
    pub tone: &'static str,
}

impl Badge {
    fn new(id: &'static str, tone: &'static str) -> Self {
        Badge { label: t(id), tone }
    }

    /// Nearly every order is paid, so lists do not say it.
    pub fn is_notable(&self) -> bool {
        self.label != t("sales-status-paid")
    }

    fn test_payment() -> Self {
        Badge::new("sales-status-test", "bad")
    }

    fn withdrawn(lines: &[OrderLine]) -> Self {
        Badge::new(
            if is_partly_withdrawn(lines) { "sales-status-partly-withdrawn" } else { "sales-status-withdrawn" },
            "bad",
        )
    }
}

/// The state of the payment, of the shipment or the pickup, and a withdrawal.
pub fn badges(sale: &Sale) -> Vec<Badge> {
    let fulfillment = match sale.fulfillment {
        _ if sale.shipping_hold.is_some() => Some(Badge::new("sales-on-hold", "warning")),
        Fulfillment::ToShip if !sale.shipments.is_empty() => Some(Badge::new("sales-status-partly-shipped", "warning")),
        Fulfillment::ToShip => Some(Badge::new("sales-status-to-ship", "warning")),
        Fulfillment::Shipped => Some(Badge::new("sales-status-shipped", "good")),
        _ => sale.pickup.as_ref().and_then(|pickup| match pickup.collected_at {
            Some(_) => Some(Badge::new("pickup-collected", "good")),
            None if pickup.no_show_at.is_some() => Some(Badge::new("pickup-no-show", "")),
            None => (!pickup.lines.is_empty()).then(|| Badge::new("pickup-to-collect", "warning")),
        }),
    };
    let is_withdrawn = open_withdrawal(sale).is_some();
    [payment(sale)].into_iter().chain(fulfillment).chain(is_withdrawn.then(|| Badge::withdrawn(&sale.lines))).collect()
}

/// The same without an ordinary payment or refund, for a helper.
pub fn delivery_badges(sale: &Sale) -> Vec<Badge> {
    let mut all = badges(sale);
    if sale.status == OrderStatus::Confirmed && all[0].tone != "bad" {
        all.remove(0);
    }
    all
}

fn payment(sale: &Sale) -> Badge {
    let has_refund = sale.totals.refunds > 0 || sale.pending_refunds.amount > 0;
    match (sale.status, sale.dispute) {
        (_, Some(Dispute::Open)) => Badge::new("sales-status-disputed", "bad"),
        _ if sale.undeliverable_refund.is_some() => Badge::new("sales-status-refund-failed", "bad"),
        (_, Some(Dispute::Lost)) => Badge::new("sales-status-dispute-lost", "bad"),
        (OrderStatus::Confirmed, _) if sale.rehearsal => Badge::test_payment(),
        (OrderStatus::Confirmed, _) if has_refund => Badge::new("sales-status-partly-refunded", ""),
        (OrderStatus::Confirmed, _) if sale.amount.amount == 0 => Badge::new("sales-status-free", ""),
        (OrderStatus::Confirmed, _) => Badge::new("sales-status-paid", ""),
        (OrderStatus::Refunding, _) => Badge::new("sales-status-refunding", ""),
        (OrderStatus::Refunded, _) => Badge::new("sales-status-refunded", ""),
        (OrderStatus::Reserved, _) => Badge::new("sales-status-unpaid", "warning"),
        (OrderStatus::Paying, _) => Badge::new("sales-status-paying", "warning"),
        (OrderStatus::Failed, _) => Badge::new("sales-status-failed", ""),
        (OrderStatus::Expired, _) => Badge::new("sales-status-expired", ""),
        (OrderStatus::Cancelled, _) => Badge::new("sales-status-cancelled", ""),
    }
}
