//! Which items of a drop can still be bought, and what they cost. Lists, search and messages advertise only these.

use super::{Drop, Stage, Stock};
use crate::{Money, ProductId};

/// The lowest and the highest price of some items.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct PriceRange {
    pub lowest: Money,
    pub highest: Money,
}

impl Drop {
    /// The units of the item at this index that can be bought, now or once the drop opens or resumes.
    pub fn units_on_sale(&self, stock: &Stock, item: usize) -> u64 {
        if self.stage() == Stage::Ended || self.is_item_marked(item) {
            return 0;
        }
        stock.0.get(item).map_or(0, |counts| self.unclaimed_units(item, counts.available))
    }

    /// The indices of the items that stand for the drop, or for one of its products: those that can still be bought. If
    /// there are none, those that are not taken down, or else all.
    ///
    /// Pass the [`expected_stock`](super::expected_stock), so that the units in its early access count.
    pub fn advertised_items(&self, stock: &Stock, product: Option<ProductId>) -> Vec<usize> {
        let is_wanted = |item: &usize| product.is_none_or(|product| self.product_and_price(*item).0 == product);
        let all = || (0..stock.0.len()).filter(is_wanted);
        let on_sale: Vec<usize> = all().filter(|item| self.units_on_sale(stock, *item) > 0).collect();
        if !on_sale.is_empty() {
            return on_sale;
        }
        let shown: Vec<usize> = all().filter(|item| !self.is_item_marked(*item)).collect();
        if shown.is_empty() { all().collect() } else { shown }
    }

    /// The prices of the [`advertised_items`](Drop::advertised_items).
    pub fn price_range(&self, stock: &Stock, product: Option<ProductId>) -> PriceRange {
        let items = self.advertised_items(stock, product);
        let prices = || items.iter().map(|item| self.product_and_price(*item).1);
        PriceRange {
            lowest: prices().min_by_key(|price| price.amount).unwrap_or(self.unit_price),
            highest: prices().max_by_key(|price| price.amount).unwrap_or(self.unit_price),
        }
    }
}
