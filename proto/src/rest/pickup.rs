//! Orders that are picked up in a time slot instead of shipped.

use bon::Builder;
use serde::{Deserialize, Serialize};
use serde_with::skip_serializing_none;
use utoipa::{IntoParams, ToSchema};

use super::Time;
use super::lines::LineUnits;
use crate::input::find_time_zone;

/// Where and when the orders of a drop can be picked up. All of it is public.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct Pickup {
    /// Such as a district or a market. A private address belongs in `message_after_payment`.
    #[schema(max_length = 100)]
    pub place: String,
    /// No two start at the same time. Responses have the earliest first, including those that are over.
    #[schema(max_items = 50)]
    pub slots: Vec<PickupSlot>,
}

impl Pickup {
    pub const SLOTS_MAX: usize = 50;
    /// In characters.
    pub const PLACE_MAX: usize = 100;
    /// The largest capacity of a slot.
    pub const CAPACITY_MAX: u32 = 1_000;
}

/// A period in which orders can be picked up.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct PickupSlot {
    /// `slt_…`, which stays the same when the slot moves. Send it back when you edit the drop, and its paid orders follow
    /// it. A slot without an id of this drop continues the one with its start, or else is new.
    pub id: Option<String>,
    /// Unique within its drop.
    #[schema(format = DateTime)]
    pub starts_at: String,
    #[schema(format = DateTime)]
    pub ends_at: String,
    /// How many held and paid orders it takes, with those of early access; any number when absent. Orders that it has
    /// stay if this is lowered. The slot of an order does not repeat it. A full slot still takes further orders of its
    /// buyers, and a waitlist's offer that finds all slots full.
    #[schema(minimum = 1, maximum = 1000)]
    pub capacity: Option<u32>,
    /// In a drop that has not ended, `true` if it has all the orders that it takes, and absent otherwise. In
    /// `GET /v1/orders/{id}/pickup/slots`, whether it has no room for that order.
    #[schema(read_only)]
    pub full: Option<bool>,
}

impl PickupSlot {
    /// The start. It is `None` only in an invalid request; [`Time`] says why the field is text.
    pub fn start(&self) -> Option<Time> {
        self.starts_at.parse().ok()
    }

    /// The end, as [`PickupSlot::start`].
    pub fn end(&self) -> Option<Time> {
        self.ends_at.parse().ok()
    }

    /// Whether goods that are delayed until the day `ships_by` may not be ready for it. Days are those of the drop's time
    /// zone.
    pub fn is_too_early_for(&self, ships_by: &str, time_zone: &str) -> bool {
        let Some(starts_at) = self.start() else { return false };
        let Ok(ships_by) = ships_by.parse::<jiff::civil::Date>() else { return false };
        let zone = find_time_zone(time_zone).unwrap_or(jiff::tz::TimeZone::UTC);
        starts_at.timestamp().to_zoned_datetime(zone).date() <= ships_by
    }
}

/// Who picks up an order, and when.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct PickupChoice {
    /// It is encrypted and deleted like a shipping address.
    #[schema(min_length = 1, max_length = 100)]
    pub name: String,
    /// The start of one of the drop's slots.
    #[schema(format = DateTime)]
    pub starts_at: String,
    /// The buyer's note to the seller, kept like the name. When absent, an earlier one stays; `""` removes it.
    #[schema(max_length = 200, example = "My sister collects it")]
    pub note: Option<String>,
}

/// The pickup of an order.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct OrderPickup {
    /// Absent until the buyer has chosen one. A paid order moves to another one if the drop no longer offers it.
    pub slot: Option<PickupSlot>,
    /// When the seller marked the order as collected.
    #[schema(value_type = Option<String>, format = DateTime)]
    pub collected_at: Option<Time>,
    /// When the seller closed the order because the buyer had not come.
    #[schema(value_type = Option<String>, format = DateTime)]
    pub no_show_at: Option<Time>,
}

/// The pickup of a paid order, as its seller sees it.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct SalePickup {
    pub place: String,
    pub slot: PickupSlot,
    /// That of the drop, or `UTC`.
    pub time_zone: String,
    /// Who picks it up. Absent after its retention, and if the account was closed and waits for nothing. An API key needs
    /// the scope `fulfil`.
    pub name: Option<String>,
    #[schema(value_type = Option<String>, format = DateTime)]
    pub collected_at: Option<Time>,
    /// When the seller closed the order because the buyer had not come.
    #[schema(value_type = Option<String>, format = DateTime)]
    pub no_show_at: Option<Time>,
    /// What is or was handed over, without units that were refunded or withdrawn from. Empty for a no-show.
    #[serde(default)]
    #[builder(default)]
    pub lines: Vec<LineUnits>,
}

/// Which slots are wanted.
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams, Builder)]
#[builder(on(String, into))]
#[into_params(parameter_in = Query)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct PickupsQuery {
    /// A drop, with its early access; all drops when absent.
    pub drop_id: Option<String>,
    /// Slots that start at this time or later; all when absent.
    #[param(example = "2026-11-28T00:00:00Z")]
    pub from: Option<String>,
    /// Slots that start before this time.
    #[param(example = "2026-11-29T00:00:00Z")]
    pub before: Option<String>,
    /// Slots that end after this time, which also finds those of several days that have begun.
    #[param(example = "2026-11-28T00:00:00Z")]
    pub ends_after: Option<String>,
    /// `true` counts only orders that are neither collected nor closed, and leaves out slots without any.
    pub uncollected: Option<bool>,
}

/// Slots that have orders, earliest first.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct Pickups {
    pub slots: Vec<SlotTotals>,
    /// What to send as `from` for the next slots; absent if there are none.
    #[schema(value_type = Option<String>, format = DateTime)]
    pub next_from: Option<Time>,
}

/// The confirmed orders of the slots that start at one time in one place, across drops. Orders that were withdrawn
/// from are not counted.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct SlotTotals {
    /// With the latest end, if they differ.
    pub slot: PickupSlot,
    #[serde(default)]
    #[builder(default)]
    pub place: String,
    /// That of the first order's drop, or `UTC`.
    pub time_zone: String,
    /// Including the collected ones.
    pub orders: u64,
    pub collected_orders: u64,
    /// Orders that were closed because the buyer had not come. They are in no other count.
    #[serde(default)]
    #[builder(default)]
    pub no_show_orders: u64,
    /// By product name and variant.
    pub items: Vec<ItemTotals>,
}

/// The units of one variant in a slot, without those that were refunded or withdrawn from.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct ItemTotals {
    pub product_id: String,
    /// Its name in the first of these orders.
    pub product: String,
    pub sku: String,
    /// The size or other variant, to show after `product`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub variant: Option<String>,
    /// Including the collected ones.
    pub units: u64,
    pub collected_units: u64,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn delay_is_compared_with_the_local_day_of_a_pickup() {
        let slot = PickupSlot::builder().starts_at("2027-03-15T01:00:00Z").ends_at("2027-03-15T02:00:00Z").build();
        assert!(slot.is_too_early_for("2027-03-14", "America/Chicago"));
        assert!(!slot.is_too_early_for("2027-03-14", "Europe/Berlin"));
        assert!(slot.is_too_early_for("2027-03-15", "Europe/Berlin"));
    }
}
