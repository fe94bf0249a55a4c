//! An order as lines. Its own fields hold the first one, so an order with one line is stored as before state version 5.

use minicbor::{Decode, Encode};

use super::Order;
use crate::{Money, ProductId, Unshipped};

/// The maximum number of lines of an order.
pub const LINES_MAX: usize = 100;

/// Units of one item in an order.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Line<'a> {
    pub product_id: ProductId,
    pub sku: &'a str,
    /// The SKU that its variant or its product had when the line was added. `sku` is the key of the drop's item.
    pub product_sku: Option<&'a str>,
    pub quantity: u32,
    pub unit_price: Money,
    /// Units that were refunded while the order stayed confirmed.
    pub refunded_units: u32,
    /// Those of them that are for sale again.
    pub restocked_units: u32,
    /// The units that a withdrawal notice names; 0 if it is for the whole order.
    pub withdrawn_units: u32,
    /// The units that were shipped or collected, also if they were refunded or restocked afterwards.
    pub delivered_units: u32,
    /// Whether its units are shipped or picked up. It is false for an item such as a download in a drop without
    /// pickup, and in a drop without shipping and pickup.
    pub needs_shipping: bool,
}

impl Line<'_> {
    /// The price of all its units.
    pub fn amount(&self) -> Money {
        self.unit_price.checked_mul(self.quantity).expect("a price and a quantity within their limits have a product")
    }

    /// How many of its units are named in a list.
    pub(crate) fn units_in(&self, lines: &[LineUnits]) -> u32 {
        lines.iter().find(|named| named.sku == self.sku).map_or(0, |named| named.units)
    }

    /// The units that were not refunded.
    pub fn units_left(&self) -> u32 {
        self.quantity - self.refunded_units
    }

    /// The units that were neither delivered nor refunded. Refunds count against undelivered units first.
    pub fn undelivered_units(&self) -> u32 {
        self.units_left().saturating_sub(self.delivered_units)
    }

    /// The units that are still to be shipped or collected. The status of the order is not considered.
    pub fn units_to_deliver(&self) -> u32 {
        if self.needs_shipping { self.undelivered_units() } else { 0 }
    }
}

/// A line after the first. The fields are those of [`Line`], with 0 left out.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct StoredLine {
    #[n(0)]
    pub product_id: ProductId,
    #[n(1)]
    pub sku: String,
    #[n(2)]
    pub quantity: u32,
    #[n(3)]
    pub unit_price: Money,
    #[n(4)]
    pub refunded_units: Option<u32>,
    #[n(5)]
    pub restocked_units: Option<u32>,
    #[n(6)]
    pub withdrawn_units: Option<u32>,
    #[n(7)]
    pub delivered_units: Option<u32>,
    /// Whether its item needs no shipping. Absent for `false`.
    #[n(8)]
    pub no_shipping: Option<Unshipped>,
    #[n(9)]
    pub product_sku: Option<String>,
}

/// Some units of one line, in a shipment, a refund or a withdrawal notice.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct LineUnits {
    #[n(0)]
    pub sku: String,
    #[n(1)]
    pub units: u32,
}

/// What the lines of an order have in common.
#[derive(Clone, Copy)]
struct Delivery {
    is_shipped: bool,
    is_picked_up: bool,
    /// Whether it was handed over before state version 6, when that was recorded only for whole orders.
    is_whole: bool,
}

/// The fields that [`Order`] and [`StoredLine`] have in common, as a [`Line`].
macro_rules! line {
    ($stored:expr, $delivery:expr) => {
        Line {
            product_id: $stored.product_id,
            sku: &$stored.sku,
            product_sku: $stored.product_sku.as_deref(),
            quantity: $stored.quantity,
            unit_price: $stored.unit_price,
            refunded_units: $stored.refunded_units.unwrap_or_default(),
            restocked_units: $stored.restocked_units.unwrap_or_default(),
            withdrawn_units: $stored.withdrawn_units.unwrap_or_default(),
            delivered_units: if $delivery.is_whole && $stored.no_shipping.is_none() {
                $stored.quantity.saturating_sub($stored.restocked_units.unwrap_or_default())
            } else {
                $stored.delivered_units.unwrap_or_default()
            },
            needs_shipping: match $stored.no_shipping {
                None => $delivery.is_picked_up || $delivery.is_shipped,
                Some(Unshipped::PickedUp) => $delivery.is_picked_up,
                Some(Unshipped::Download) => false,
            },
        }
    };
}

impl Order {
    /// At least one, in the order in which they were added. Each sku occurs once.
    pub fn lines(&self) -> impl Iterator<Item = Line<'_>> + Clone {
        let delivery = self.delivery();
        let further = self.more_lines.iter().flatten().map(move |stored| line!(stored, delivery));
        std::iter::once(line!(self, delivery)).chain(further)
    }

    fn delivery(&self) -> Delivery {
        Delivery {
            is_shipped: self.shipping.is_some(),
            is_picked_up: self.pickup.is_some(),
            is_whole: self.is_handed_over() && !self.counts_delivered_units(),
        }
    }

    /// Whether any line stores its delivered units.
    pub(crate) fn counts_delivered_units(&self) -> bool {
        self.delivered_units.is_some() || self.more_lines.iter().flatten().any(|line| line.delivered_units.is_some())
    }

    pub fn line(&self, sku: &str) -> Option<Line<'_>> {
        self.lines().find(|line| line.sku == sku)
    }

    /// The line that it was placed with, which may have been changed or removed since.
    pub fn as_first_held(&self) -> Line<'_> {
        let delivery = self.delivery();
        match &self.placed_line {
            Some(placed) => line!(placed, delivery),
            None => line!(self, delivery),
        }
    }

    pub fn has_several_lines(&self) -> bool {
        self.more_lines.is_some()
    }

    /// The units of all lines.
    pub fn units(&self) -> u32 {
        self.lines().map(|line| line.quantity).sum()
    }

    /// The units of all lines that were not refunded.
    pub fn units_left(&self) -> u32 {
        self.lines().map(|line| line.units_left()).sum()
    }

    /// The units of all lines that are still to be shipped or collected. Its status is not considered.
    pub fn units_to_deliver(&self) -> u32 {
        self.lines().map(|line| line.units_to_deliver()).sum()
    }

    /// The units of each line that are still to be shipped or collected, without lines that have none.
    pub fn lines_to_deliver(&self) -> Vec<LineUnits> {
        let open = self.lines().filter(|line| line.units_to_deliver() > 0);
        open.map(|line| LineUnits { sku: line.sku.to_owned(), units: line.units_to_deliver() }).collect()
    }

    /// Whether any of its items needs shipping, in a drop that offers that.
    pub fn has_physical_items(&self) -> bool {
        self.no_shipping.is_none() || self.more_lines.iter().flatten().any(|line| line.no_shipping.is_none())
    }

    /// Whether any of its items is marked as needing no shipping.
    pub fn has_item_without_shipping(&self) -> bool {
        self.no_shipping.is_some() || self.more_lines.iter().flatten().any(|line| line.no_shipping.is_some())
    }

    /// For each line, why it is not shipped, if it is not.
    pub fn unshipped(&self) -> impl Iterator<Item = Option<Unshipped>> {
        std::iter::once(self.no_shipping).chain(self.more_lines.iter().flatten().map(|line| line.no_shipping))
    }

    /// Counts these units as delivered.
    pub(crate) fn add_delivered(&mut self, lines: &[LineUnits]) {
        self.change_delivered(lines, u32::saturating_add);
    }

    /// Counts these units as not delivered after all.
    pub(crate) fn remove_delivered(&mut self, lines: &[LineUnits]) {
        self.change_delivered(lines, u32::saturating_sub);
    }

    /// Counts no unit as delivered.
    pub(crate) fn clear_delivered(&mut self) {
        self.delivered_units = None;
        for line in self.more_lines.iter_mut().flatten() {
            line.delivered_units = None;
        }
    }

    fn change_delivered(&mut self, lines: &[LineUnits], change: fn(u32, u32) -> u32) {
        let mut stored = self.stored_lines();
        for line in &mut stored {
            if let Some(named) = lines.iter().find(|named| named.sku == line.sku) {
                // A count of 0 stays, or an order with other shipments could be taken for one that was delivered whole.
                line.delivered_units = Some(change(line.delivered_units.unwrap_or_default(), named.units));
            }
        }
        self.set_lines(stored);
    }

    /// The price of all units, without postage.
    pub fn subtotal(&self) -> Money {
        Money { amount: self.lines().map(|line| line.amount().amount).sum(), ..self.unit_price }
    }

    /// A copy of all lines, to be changed and given to [`set_lines`](Self::set_lines).
    pub(super) fn stored_lines(&self) -> Vec<StoredLine> {
        let first = StoredLine {
            product_id: self.product_id,
            sku: self.sku.clone(),
            product_sku: self.product_sku.clone(),
            quantity: self.quantity,
            unit_price: self.unit_price,
            refunded_units: self.refunded_units,
            restocked_units: self.restocked_units,
            withdrawn_units: self.withdrawn_units,
            delivered_units: self.delivered_units,
            no_shipping: self.no_shipping,
        };
        std::iter::once(first).chain(self.more_lines.iter().flatten().cloned()).collect()
    }

    /// # Panics
    ///
    /// Without a line.
    pub(super) fn set_lines(&mut self, mut lines: Vec<StoredLine>) {
        StoredLine {
            product_id: self.product_id,
            sku: self.sku,
            product_sku: self.product_sku,
            quantity: self.quantity,
            unit_price: self.unit_price,
            refunded_units: self.refunded_units,
            restocked_units: self.restocked_units,
            withdrawn_units: self.withdrawn_units,
            delivered_units: self.delivered_units,
            no_shipping: self.no_shipping,
        } = lines.remove(0);
        self.more_lines = Some(lines).filter(|lines| !lines.is_empty());
    }
}
