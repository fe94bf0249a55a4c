//! The order's part in a swap: units move from one line to another.

use super::{Order, StoredLine};
use crate::ProductId;

/// Units that leave a line for the line of another item, at the price that was paid for them.
pub(crate) struct LineSwap<'a> {
    pub sku: &'a str,
    pub new_sku: &'a str,
    pub new_product_id: ProductId,
    pub new_product_sku: Option<&'a str>,
    pub units: u32,
    /// Those of them that were delivered, and have come back.
    pub returned_units: u32,
    /// Units of the new item that were refunded after their delivery. They stop counting as delivered, or they would stand
    /// for the new units, which would then never be shipped.
    pub returned_earlier: u32,
}

impl Order {
    /// The order after a swap. A line that has no units left is replaced or removed.
    pub(crate) fn with_swap(&self, swap: &LineSwap) -> Order {
        let mut order = self.clone();
        let mut lines = self.stored_lines();
        // The stock ledger finds the first units of an order by the line that it was placed with.
        order.placed_line.get_or_insert_with(|| Box::new(lines[0].clone()));
        if self.is_handed_over() {
            for (stored, line) in lines.iter_mut().zip(self.lines()) {
                stored.delivered_units = Some(line.delivered_units);
            }
        }
        let Some(old) = lines.iter().position(|line| line.sku == swap.sku) else { return order };
        lines[old].quantity -= swap.units;
        lines[old].delivered_units = lines[old].delivered_units.map(|units| units - swap.returned_units);

        let new = lines.iter().position(|line| line.sku == swap.new_sku).unwrap_or_else(|| {
            let line = StoredLine {
                product_id: swap.new_product_id,
                sku: swap.new_sku.to_owned(),
                product_sku: swap.new_product_sku.map(str::to_owned),
                quantity: 0,
                refunded_units: None,
                restocked_units: None,
                withdrawn_units: None,
                delivered_units: lines[old].delivered_units.map(|_| 0),
                ..lines[old].clone()
            };
            lines.insert(old + 1, line);
            old + 1
        });
        lines[new].quantity += swap.units;
        lines[new].delivered_units = lines[new].delivered_units.map(|units| units - swap.returned_earlier);
        // A collected order has no further pickup, so its units change hands at the counter.
        if self.collected_at().is_some() {
            *lines[new].delivered_units.get_or_insert_default() += swap.returned_units;
        }
        lines.retain(|line| line.quantity > 0);
        order.set_lines(lines);
        order
    }
}
