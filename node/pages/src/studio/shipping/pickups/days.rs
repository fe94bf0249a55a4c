//! What to make for a day that has several pickup times.

use std::collections::BTreeMap;

use jiff::civil::Date;
use jiff::tz::TimeZone;
use livedrop_proto::input::find_time_zone;
use livedrop_proto::rest::pickup::SlotTotals;

use crate::render::format;
use crate::serving::request_context::RequestContext;
use crate::studio::orders::row::product_with_variant;

pub struct Day {
    pub name: String,
    pub orders: u64,
    /// Names and units.
    pub items: Vec<(String, u64)>,
}

/// If more slots follow on another page, the last day may be incomplete, and is left out.
pub fn totals(context: &RequestContext, slots: &[SlotTotals], has_more: bool) -> Vec<Day> {
    let mut by_date: BTreeMap<Date, Vec<&SlotTotals>> = BTreeMap::new();
    for slot in slots {
        let Some(start) = format::parse_time(&slot.slot.starts_at) else { continue };
        let zone = find_time_zone(&slot.time_zone).unwrap_or(TimeZone::UTC);
        by_date.entry(zone.to_datetime(start).date()).or_default().push(slot);
    }
    if has_more {
        by_date.pop_last();
    }

    let mut days = Vec::new();
    for slots in by_date.into_values().filter(|slots| slots.len() > 1) {
        let Some(start) = slots[0].slot.start() else { continue };
        let mut units: BTreeMap<(String, &str), u64> = BTreeMap::new();
        for item in slots.iter().flat_map(|slot| &slot.items) {
            let name = product_with_variant(&item.product, item.variant.as_deref().unwrap_or_default());
            *units.entry((name, &item.product_id)).or_default() += item.units;
        }
        days.push(Day {
            name: context.clock().with_dates().date_in(&start, &slots[0].time_zone),
            orders: slots.iter().map(|slot| slot.orders).sum(),
            items: units.into_iter().map(|((name, _), units)| (name, units)).collect(),
        });
    }
    days
}
