//! What has happened to an order, in words.

use livedrop_proto::rest::sales::{SaleEvent, SaleEventKind};

use super::row::shortened;
use crate::{format, t};

/// The most entries that are shown. An order can have a hundred refunds.
const ENTRIES_MAX: usize = 30;
const DETAIL_BYTES: usize = 80;

pub struct Timeline {
    /// Newest first.
    pub entries: Vec<Entry>,
    /// The number of older events that are left out.
    pub left_out: usize,
}

pub struct Entry {
    pub title: &'static str,
    pub detail: String,
    pub at: String,
}

impl Timeline {
    pub fn new(events: &[SaleEvent]) -> Self {
        let mut entries: Vec<Entry> = events.iter().rev().filter_map(entry).collect();
        let left_out = entries.len().saturating_sub(ENTRIES_MAX);
        entries.truncate(ENTRIES_MAX);
        Timeline { entries, left_out }
    }
}

fn entry(event: &SaleEvent) -> Option<Entry> {
    let title = match event.kind {
        SaleEventKind::Placed => "sales-event-placed",
        SaleEventKind::Paid if event.amount.as_ref().is_some_and(|money| money.amount == 0) => "sales-event-confirmed",
        SaleEventKind::Paid => "sales-event-paid",
        SaleEventKind::Shipped => "sales-event-shipped",
        SaleEventKind::ShipmentCorrected => "sales-event-shipment-corrected",
        SaleEventKind::ShipmentUndone => "sales-event-shipment-undone",
        SaleEventKind::AddressCorrected => "sales-event-address-corrected",
        SaleEventKind::RefundRequested => "sales-event-refund-started",
        SaleEventKind::Refunded => "sales-event-refunded",
        SaleEventKind::DisputeLost => "sales-event-dispute-lost",
        SaleEventKind::Withdrawn => "sales-event-withdrawn",
        _ => return None,
    };
    let amount = event.amount.as_ref().filter(|money| money.amount > 0).map(format::money);
    let units = event.units.map(|units| crate::text("sales-units").with("count", units).to_string());
    let parts: Vec<String> =
        [amount, units, event.carrier.clone(), event.number.clone()].into_iter().flatten().collect();
    Some(Entry { title: t(title), detail: shortened(&parts.join(" · "), DETAIL_BYTES), at: event.at.clone() })
}
