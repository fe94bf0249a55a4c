//! The sales of a drop by item.

use minicbor::{Decode, Encode};

use super::backfill;
use crate::books::payments::{self, Payment};
use crate::selling::orders::{Order, Status};
use crate::storage::codec;
use crate::storage::keys::{self, key};
use crate::storage::view::ScanOrder;
use crate::{DropId, FatalError, View};

/// What was sold of an item and not refunded, in one order or in all.
#[derive(Debug, Clone, Default, PartialEq, Eq, Encode, Decode)]
pub struct ItemSales {
    #[n(0)]
    pub sku: String,
    #[n(1)]
    pub units: u64,
    /// In minor units, without shipping and added tax.
    #[n(2)]
    pub amount: u64,
}

impl ItemSales {
    /// Adds the sales of an order, or subtracts them if `sign` is -1. Wrapping, so that subtracting undoes adding even
    /// for the huge sales that anybody can make up with test money.
    pub(super) fn add(&mut self, other: &ItemSales, sign: i64) {
        self.sku.clone_from(&other.sku);
        self.units = self.units.wrapping_add(other.units.wrapping_mul(sign as u64));
        self.amount = self.amount.wrapping_add(other.amount.wrapping_mul(sign as u64));
    }

    pub(super) fn is_empty(&self) -> bool {
        self.units == 0 && self.amount == 0
    }
}

pub(super) fn item_key(drop: DropId, sku: &str) -> Vec<u8> {
    key(keys::SALE_ITEM, &[&drop.bytes(), sku.as_bytes()])
}

/// What the lines of a paid order add to the sales of their items.
pub(super) fn of_order(order: &Order, payment: &Payment) -> Vec<ItemSales> {
    if order.status != Status::Confirmed {
        return Vec::new();
    }
    let lines = order.lines().zip(payments::kept_by_line(order, payment));
    lines
        .map(|(line, amount)| ItemSales { sku: line.sku.to_owned(), units: line.units_left().into(), amount })
        .collect()
}

/// The items of a drop and its early access that have sales, ordered by sku. `None` until older orders are counted.
pub fn by_item(view: &dyn View, drop: DropId) -> Result<Option<Vec<ItemSales>>, FatalError> {
    if !backfill::has_items(view)? {
        return Ok(None);
    }
    let prefix = item_key(drop, "");
    let rows = view.scan(&prefix, &keys::prefix_end(&prefix), ScanOrder::Forward, usize::MAX)?;
    rows.iter().map(|(_, value)| codec::decode(value, "the sales of an item")).collect::<Result<_, _>>().map(Some)
}
