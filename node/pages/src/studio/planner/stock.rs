//! The items of a request, and the rows of the table that they come from.

use std::collections::BTreeMap;

use livedrop_proto::rest::drop_defaults::counted_units;
use livedrop_proto::rest::drops::Item;
use livedrop_proto::rest::items::NewDropItem;
use livedrop_translations::t;

use super::check::Checker;
use super::field::Field;
use super::items::{Cell, TABLE};
use super::listing::cell_of;
use crate::studio::early_quantities::EarlyQuantity;

#[derive(Default)]
pub struct Stock {
    /// Without the units that early access has.
    pub main: Vec<NewDropItem>,
    /// In an edit: the items whose quantity is less than what early access has of them.
    pub lowered: Vec<EarlyQuantity>,
    /// The row of each sku.
    pub rows: BTreeMap<String, usize>,
    /// The sku of the row that is chosen as the cover.
    pub cover: Option<String>,
}

impl Stock {
    /// The item of each row that is on sale.
    pub fn by_row(&self) -> BTreeMap<usize, &NewDropItem> {
        self.main.iter().filter_map(|item| Some((*self.rows.get(&item.sku)?, item))).collect()
    }

    /// The field for the rest of a pointer into `/items`.
    pub fn field_of(&self, pointer: &[&str]) -> String {
        let item = pointer.first().and_then(|index| self.main.get(index.parse::<usize>().ok()?));
        let row = item.and_then(|item| self.rows.get(&item.sku));
        row.map_or_else(|| TABLE.to_owned(), |row| cell_of(pointer.get(1).copied()).field(*row))
    }
}

/// Without downloads that have no limit.
pub fn units(items: &[NewDropItem]) -> u64 {
    items.iter().map(counted_units).sum()
}

impl Checker<'_> {
    /// Adds the item of a row with its units, and says which of them the seller has already.
    pub fn add_units(&mut self, stock: &mut Stock, item: &NewDropItem, index: usize) {
        let form = self.form;
        let row = &form.items[index];
        let Some(total) = self.quantity(index) else { return };
        let part = row.get(Cell::Early);
        let mut early = 0;
        if form.has(Field::Version) && !part.is_empty() {
            early = self.count(&Cell::Early.field(index), part, 0..=Item::UNLIMITED).unwrap_or_default();
        }
        if total < early {
            let field = Cell::Units.field(index);
            stock.lowered.push(EarlyQuantity { sku: item.sku.clone(), field, shown: early, wanted: total });
        }

        let mut item = item.clone();
        let units = total.saturating_sub(early);
        item.stock = Some(units);
        if row.is_unlimited() {
            item.download = true;
        } else if !form.is_fresh(row) {
            let supply = row.shelf.shown();
            let added = row.added_units().min(units);
            let at_hand = added.min(supply.at_hand());
            // An explicit 0 says that the units are new, whatever has reached the shelf since the row was shown.
            if at_hand > 0 || supply.in_question(added) > 0 {
                item.from_shelf = Some(at_hand);
            }
            item.take_over = supply.takes_over(added);
            // Units that move at an opening leave the quantities of other planned drops as they are.
            item.take_over_at_opening = item.take_over && (form.sells_now() || !form.has(Field::MoveNow));
        }
        stock.main.push(item);
    }

    fn quantity(&mut self, index: usize) -> Option<u64> {
        let form = self.form;
        let row = &form.items[index];
        if row.is_unlimited() {
            return Some(Item::UNLIMITED);
        }

        if row.get(Cell::Units).is_empty() {
            self.errors.add(&Cell::Units.field(index), t("planner-error-quantity"));
        }
        self.count(&Cell::Units.field(index), row.get(Cell::Units), 0..=Item::UNLIMITED)
    }
}
