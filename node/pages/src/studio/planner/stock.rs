//! The units of a drop: one quantity or a row for each size, and the part that is for early access.

use std::collections::BTreeMap;

use livedrop_proto::rest::drops::DEFAULT_SKU;
use livedrop_proto::rest::items::NewDropItem;
use livedrop_texts::{t, text};

use super::check::Checker;
use super::field::Field;
use super::form::PlanForm;
use super::items::TABLE;
use super::listing::cell_of;
use super::rows::{Column, Layout, Row};

pub static SIZES: Layout = Layout {
    id: "sizes",
    columns: [
        Column { name: "size", label: "planner-size", attribute: ("maxlength", "64") },
        Column { name: "units", label: "planner-quantity", attribute: ("inputmode", "numeric") },
        Column { name: "early", label: "planner-early-part", attribute: ("inputmode", "numeric") },
    ],
    order: [0, 1, 2],
    add_label: "planner-add-size",
    rows_max: 100,
};

/// A new form has rows for these. They are left out unless they get a quantity.
const SUGGESTED: [&str; 4] = ["S", "M", "L", "XL"];
const STOCK_MAX: u64 = 1_000_000_000;

pub fn suggested_rows() -> Vec<Row> {
    SUGGESTED.map(|size| [size.to_owned(), String::new(), String::new()]).into()
}

#[derive(Default)]
pub struct Stock {
    /// What everyone can buy.
    pub main: Vec<NewDropItem>,
    pub early: Vec<NewDropItem>,
    /// The row of each sku, in the sizes or in the table of items.
    pub rows: BTreeMap<String, usize>,
}

impl Stock {
    /// The item of each row that is on sale, in either part.
    pub fn by_row(&self) -> BTreeMap<usize, &NewDropItem> {
        self.main.iter().chain(&self.early).filter_map(|item| Some((*self.rows.get(&item.sku)?, item))).collect()
    }
}

pub fn units(items: &[NewDropItem]) -> u64 {
    items.iter().filter_map(|item| item.stock).sum()
}

/// A variant of the drop's product, so far without units.
pub fn variant(sku: &str) -> NewDropItem {
    NewDropItem::builder().sku(sku).build()
}

impl Checker<'_> {
    pub fn stock(&mut self) -> Stock {
        let (form, mut stock) = (self.form, Stock::default());
        if form.has(Field::Items) {
            return self.listing(&[]);
        }
        if !form.has(Field::HasSizes) {
            if let Some(total) = self.quantity(Field::Stock.name(), form.get(Field::Stock), 1) {
                self.split(&mut stock, variant(DEFAULT_SKU), total, (Field::Early.name(), form.get(Field::Early)));
            }
            self.check_parts(&stock, Field::Early.name());
            return stock;
        }
        let mut names = Vec::new();
        for (row, [name, quantity, early]) in form.sizes.filled() {
            let [name_field, quantity_field, early_field] = [0, 1, 2].map(|column| form.sizes.field(row, column));
            let is_suggested = SUGGESTED.contains(&name) || form.sizes.suggested.iter().any(|other| other == name);
            if is_suggested && quantity.is_empty() && early.is_empty() {
                continue;
            }
            if name.is_empty() {
                self.errors.add(&name_field, t("planner-error-size-name"));
            } else if names.contains(&name) {
                self.errors.add(&name_field, t("planner-error-size-twice"));
            }
            names.push(name);
            stock.rows.insert(name.to_owned(), row);
            if let Some(total) = self.quantity(&quantity_field, quantity, 0) {
                self.split(&mut stock, variant(name), total, (&early_field, early));
            }
        }
        if stock.main.is_empty() && stock.early.is_empty() {
            self.errors.add(SIZES.id, t("planner-error-no-sizes"));
        }
        self.check_parts(&stock, SIZES.id);
        stock
    }

    pub fn quantity(&mut self, field: &str, typed: &str, least: u64) -> Option<u64> {
        if typed.is_empty() {
            self.errors.add(field, t("planner-error-quantity"));
        }
        self.count(field, typed, least..=STOCK_MAX)
    }

    /// Adds an item to the main drop and to early access, wherever it has units.
    pub fn split(&mut self, stock: &mut Stock, item: NewDropItem, total: u64, (early_field, early): (&str, &str)) {
        let is_split = self.form.is(Field::Access, "early") && !early.is_empty();
        let early = if is_split { self.count(early_field, early, 0..=total).unwrap_or(0) } else { 0 };
        for (items, units) in [(&mut stock.main, total - early), (&mut stock.early, early)] {
            if units > 0 {
                let mut part = item.clone();
                part.stock = Some(units);
                items.push(part);
            }
        }
    }

    pub fn check_parts(&mut self, stock: &Stock, field: &str) {
        if self.form.is(Field::Access, "early") && stock.main.is_empty() != stock.early.is_empty() {
            let total = units(&stock.main) + units(&stock.early);
            self.errors.add(field, text("planner-error-early-part").with("count", total));
        }
    }
}

/// The field for the rest of a pointer into `/items`, which had the main part of this stock.
pub fn field_of(form: &PlanForm, stock: &Stock, pointer: &[&str]) -> String {
    let item = pointer.first().and_then(|index| stock.main.get(index.parse::<usize>().ok()?));
    let row = item.and_then(|item| stock.rows.get(&item.sku)).copied();
    if form.has(Field::Items) {
        return row.map_or_else(|| TABLE.to_owned(), |row| cell_of(pointer.get(1).copied()).field(row));
    }
    if !form.has(Field::HasSizes) {
        return Field::Stock.name().to_owned();
    }
    row.map_or_else(|| SIZES.id.to_owned(), |row| form.sizes.field(row, usize::from(pointer.get(1) == Some(&"stock"))))
}
