//! Follows an item into orders. Lists, messages and refunds all ask this filter, so they agree on who has bought it.

use super::{Line, LineUnits, Order};
use crate::ProductId;

/// Selects the lines that match all its fields. It reads lines as swaps have left them.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct ItemFilter {
    pub sku: Option<String>,
    pub product_id: Option<ProductId>,
}

impl ItemFilter {
    /// Whether it has any field. Without one it selects every line.
    pub fn is_set(&self) -> bool {
        self.sku.is_some() || self.product_id.is_some()
    }

    /// Whether the order has the item, also if that was refunded.
    pub fn is_in(&self, order: &Order) -> bool {
        order.lines().any(|line| self.matches(&line))
    }

    /// Whether the order would have no units left without the item.
    pub fn is_all_of(&self, order: &Order) -> bool {
        order.lines().all(|line| self.matches(&line) || line.units_left() == 0)
    }

    /// Whether the order waits for a parcel, and would need none without the item.
    pub fn is_all_to_ship(&self, order: &Order) -> bool {
        order.awaits_parcel() && order.lines().all(|line| self.matches(&line) || line.units_to_deliver() == 0)
    }

    /// The units of the item that were not refunded. The status of the order is not considered.
    pub fn units_left(&self, order: &Order) -> Vec<LineUnits> {
        let open = order.lines().filter(|line| self.matches(line) && line.units_left() > 0);
        open.map(|line| LineUnits { sku: line.sku.to_owned(), units: line.units_left() }).collect()
    }

    fn matches(&self, line: &Line) -> bool {
        self.sku.as_deref().is_none_or(|sku| sku == line.sku) && self.product_id.is_none_or(|id| id == line.product_id)
    }
}
