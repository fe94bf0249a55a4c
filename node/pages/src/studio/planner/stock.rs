//! The items of a request, and the rows of the table that they come from.

use std::collections::BTreeMap;

use livedrop_proto::rest::items::NewDropItem;
use livedrop_texts::{t, text};

use super::check::Checker;
use super::field::Field;
use super::items::{Cell, TABLE};
use super::listing::cell_of;
use crate::studio::early_quantities::EarlyQuantity;

const STOCK_MAX: u64 = 1_000_000_000;

#[derive(Default)]
pub struct Stock {
    /// What everyone can buy.
    pub main: Vec<NewDropItem>,
    /// The further units that only early access has. Empty if it has the first pick of all.
    pub early: Vec<NewDropItem>,
    /// In an edit: the items whose quantity is less than what early access has of them.
    pub lowered: Vec<EarlyQuantity>,
    /// The row of each sku.
    pub rows: BTreeMap<String, usize>,
    /// The sku of the row that is chosen as the cover.
    pub cover: Option<String>,
}

impl Stock {
    /// The item of each row that is on sale, in either part.
    pub fn by_row(&self) -> BTreeMap<usize, &NewDropItem> {
        self.main.iter().chain(&self.early).filter_map(|item| Some((*self.rows.get(&item.sku)?, item))).collect()
    }

    /// The field for the rest of a pointer into `/items`, which had the main part.
    pub fn field_of(&self, pointer: &[&str]) -> String {
        let item = pointer.first().and_then(|index| self.main.get(index.parse::<usize>().ok()?));
        let row = item.and_then(|item| self.rows.get(&item.sku));
        row.map_or_else(|| TABLE.to_owned(), |row| cell_of(pointer.get(1).copied()).field(*row))
    }
}

pub fn units(items: &[NewDropItem]) -> u64 {
    items.iter().filter_map(|item| item.stock).sum()
}

impl Checker<'_> {
    /// Adds the item of a row to the main drop and to early access, wherever it has units.
    pub fn add_units(&mut self, stock: &mut Stock, item: &NewDropItem, index: usize) {
        let form = self.form;
        let row = &form.items[index];
        if row.get(Cell::Units).is_empty() {
            self.errors.add(&Cell::Units.field(index), t("planner-error-quantity"));
        }
        let Some(total) = self.count(&Cell::Units.field(index), row.get(Cell::Units), 0..=STOCK_MAX) else { return };
        let is_edited = form.has(Field::Version);
        let is_split = is_edited || form.is(Field::Access, "early");
        let part = Some(row.get(Cell::Early)).filter(|typed| is_split && !typed.is_empty());
        let early = part.and_then(|typed| self.count(&Cell::Early.field(index), typed, 0..=STOCK_MAX)).unwrap_or(0);
        if total < early {
            let field = Cell::Units.field(index);
            if !is_edited {
                self.errors.add(&field, text("planner-error-in-early-access").with("count", early));
                return;
            }
            stock.lowered.push(EarlyQuantity { sku: item.sku.clone(), field, shown: early, wanted: total });
        }
        let rest = total.saturating_sub(early);
        let from_shelf = if form.is_fresh(&row.product) { 0 } else { row.units_from_shelf() };
        let with_units = |units: u64, from_shelf: u64| {
            let mut part = item.clone();
            part.stock = Some(units);
            // An explicit 0 says that this is not the one-off piece that was made before.
            if from_shelf > 0 || row.shelf.is_another {
                part.from_shelf = Some(from_shelf);
            }
            part
        };
        // The main drop of an edit keeps the items whose units are all in early access.
        // An item that is skipped stays too.
        if rest > 0 || is_edited || total == 0 {
            stock.main.push(with_units(rest, from_shelf.min(rest)));
        }
        if early > 0 && !is_edited {
            stock.early.push(with_units(early, from_shelf.saturating_sub(rest)));
        }
    }
}
