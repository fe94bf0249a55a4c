//! An order as lines. Its own fields hold the first one, so an order with one line is stored as before state version 5.

use minicbor::{Decode, Encode};

use super::Order;
use crate::{Money, ProductId};

/// The maximum number of lines of an order.
pub const LINES_MAX: usize = 100;

/// Units of one item in an order.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Line<'a> {
    pub product_id: ProductId,
    pub sku: &'a str,
    pub quantity: u32,
    pub unit_price: Money,
    /// Units that were refunded while the order stayed confirmed.
    pub refunded_units: u32,
    /// Those of them that are for sale again.
    pub restocked_units: u32,
    /// The units that a withdrawal notice names; 0 if it is for the whole order.
    pub withdrawn_units: u32,
}

impl Line<'_> {
    /// The price of all its units.
    pub fn amount(&self) -> Money {
        self.unit_price.checked_mul(self.quantity).expect("a price and a quantity within their limits have a product")
    }

    /// The units that were not refunded.
    pub fn units_left(&self) -> u32 {
        self.quantity - self.refunded_units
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
}

/// Some units of one line, in a refund or a withdrawal notice.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct LineUnits {
    #[n(0)]
    pub sku: String,
    #[n(1)]
    pub units: u32,
}

/// The fields that [`Order`] and [`StoredLine`] have in common, as a [`Line`].
macro_rules! line {
    ($stored:expr) => {
        Line {
            product_id: $stored.product_id,
            sku: &$stored.sku,
            quantity: $stored.quantity,
            unit_price: $stored.unit_price,
            refunded_units: $stored.refunded_units.unwrap_or_default(),
            restocked_units: $stored.restocked_units.unwrap_or_default(),
            withdrawn_units: $stored.withdrawn_units.unwrap_or_default(),
        }
    };
}

impl Order {
    /// At least one, in the order in which they were added. Each sku occurs once.
    pub fn lines(&self) -> impl Iterator<Item = Line<'_>> + Clone {
        std::iter::once(line!(self)).chain(self.more_lines.iter().flatten().map(|stored| line!(stored)))
    }

    pub fn line(&self, sku: &str) -> Option<Line<'_>> {
        self.lines().find(|line| line.sku == sku)
    }

    /// The line that it was placed with, which may have been changed or removed since.
    pub fn as_first_held(&self) -> Line<'_> {
        match &self.placed_line {
            Some(placed) => line!(placed),
            None => line!(self),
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

    /// The price of all units, without postage.
    pub fn subtotal(&self) -> Money {
        Money { amount: self.lines().map(|line| line.amount().amount).sum(), ..self.unit_price }
    }

    /// A copy of all lines, to be changed and given to [`set_lines`](Self::set_lines).
    pub(super) fn stored_lines(&self) -> Vec<StoredLine> {
        let first = StoredLine {
            product_id: self.product_id,
            sku: self.sku.clone(),
            quantity: self.quantity,
            unit_price: self.unit_price,
            refunded_units: self.refunded_units,
            restocked_units: self.restocked_units,
            withdrawn_units: self.withdrawn_units,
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
            quantity: self.quantity,
            unit_price: self.unit_price,
            refunded_units: self.refunded_units,
            restocked_units: self.restocked_units,
            withdrawn_units: self.withdrawn_units,
        } = lines.remove(0);
        self.more_lines = Some(lines).filter(|lines| !lines.is_empty());
    }
}
