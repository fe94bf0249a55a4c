//! What has happened to an order, in words.

use livedrop_proto::rest::Time;
use livedrop_proto::rest::sales::{PickupMark, Sale, SaleEvent, SaleEventKind};
use livedrop_proto::rest::swaps::Swap;

use crate::render::format;
use crate::t;

pub struct Entry {
    pub title: &'static str,
    pub detail: String,
    pub at: Time,
}

/// Newest first.
pub fn entries(sale: &Sale) -> Vec<Entry> {
    let events = sale.timeline.iter().filter_map(|event| entry(sale, event));
    let mut entries: Vec<Entry> = events.chain(sale.swaps.iter().map(swap)).collect();
    entries.extend(sale.pickup_marks.iter().map(pickup_mark));
    if let Some(at) = sale.changed_by_buyer_at {
        entries.push(Entry { title: t("sales-event-changed-by-buyer"), detail: String::new(), at });
    }
    entries.sort_by_key(|entry| entry.at);
    entries.reverse();
    entries
}

fn swap(swap: &Swap) -> Entry {
    let words = if swap.sku == swap.new_sku { "swap-replaced" } else { "swap-made" };
    let items = crate::text(words).with("count", swap.units).with("old", &swap.name).with("new", &swap.new_name);
    Entry { title: t("swap-event"), detail: items.to_string(), at: swap.at }
}

fn pickup_mark(mark: &PickupMark) -> Entry {
    let title = match (mark.no_show, mark.undone) {
        (false, false) => "pickup-collected",
        (false, true) => "sales-event-collection-undone",
        (true, false) => "pickup-no-show",
        (true, true) => "sales-event-no-show-undone",
    };
    Entry { title: t(title), detail: mark.by.as_deref().map(done_by).unwrap_or_default(), at: mark.at }
}

fn done_by(name: &str) -> String {
    crate::text("sales-event-by").with("name", name).to_string()
}

fn entry(sale: &Sale, event: &SaleEvent) -> Option<Entry> {
    let title = match event.kind {
        SaleEventKind::Placed => "sales-event-placed",
        SaleEventKind::Paid if event.amount.as_ref().is_some_and(|money| money.amount == 0) => "sales-event-confirmed",
        SaleEventKind::Paid => "sales-event-paid",
        SaleEventKind::Shipped => "sales-event-shipped",
        SaleEventKind::ShipmentCorrected => "sales-event-shipment-corrected",
        SaleEventKind::ShipmentUndone => "sales-event-shipment-undone",
        SaleEventKind::AddressCorrected => "sales-event-address-corrected",
        SaleEventKind::RefundRequested => "sales-event-refund-started",
        SaleEventKind::Refunded if event.amount.as_ref().is_some_and(|money| money.amount == 0) => {
            "sales-event-removed"
        }
        SaleEventKind::Refunded if sale.payment_reference.is_some() => "sales-event-refund-recorded",
        SaleEventKind::Refunded => "sales-event-refunded",
        SaleEventKind::DisputeLost => "sales-event-dispute-lost",
        SaleEventKind::DisputeReversed => "sales-event-dispute-reversed",
        SaleEventKind::RefundCancelled => "sales-event-refund-cancelled",
        SaleEventKind::Withdrawn => "sales-event-withdrawn",
        _ => return None,
    };
    let amount = event.amount.as_ref().filter(|money| money.amount > 0).map(format::money);
    let units = event.units.map(|units| crate::text("sales-units").with("count", units).to_string());
    let by = event.by.as_deref().map(done_by);
    let parts: Vec<String> =
        [amount, units, event.carrier.clone(), event.number.clone(), by].into_iter().flatten().collect();
    Some(Entry { title: t(title), detail: parts.join(" · "), at: event.at })
}
