//! The planner's input, as it was typed.

use std::borrow::Borrow;
use std::collections::BTreeMap;

use livedrop_proto::rest::drops::{DEFAULT_SKU, Item};
use livedrop_proto::rest::items::ShippingRate;
use livedrop_proto::rest::models::Drop;
use livedrop_proto::rest::planning::DropDefaults;

use super::field::Field;
use super::items::{self, ItemRow};
use super::rows::Rows;
use super::{legacy, pickup, rates, stock};

/// The limit per customer that a new table starts with: room for a mixed cart, but not for a whole kiln.
const TABLE_LIMIT: u32 = 10;

#[derive(Clone)]
pub struct PlanForm {
    values: [String; Field::ALL.len()],
    pub sizes: Rows,
    pub items: Vec<ItemRow>,
    pub rates: Rows<4>,
    pub slots: Rows,
}

impl PlanForm {
    pub fn empty() -> Self {
        let sizes = Rows::new(&stock::SIZES, stock::suggested_rows());
        let (rates, slots) = (Rows::new(&rates::RATES, Vec::new()), Rows::new(&pickup::SLOTS, Vec::new()));
        PlanForm { values: std::array::from_fn(|_| String::new()), sizes, items: Vec::new(), rates, slots }
    }

    /// A new drop in `currency`. Whether it is shipped stays open, even if there are default rates.
    pub fn new(defaults: &DropDefaults, currency: &str) -> Self {
        let mut form = PlanForm::empty();
        for &field in Field::ALL {
            form.set(field, field.spec().initial);
        }
        form.set_terms(defaults, currency);
        if *defaults == DropDefaults::default() {
            form.set(Field::SaveDefaults, "on");
        }
        form
    }

    /// What a drop has, with its rates in `currency`.
    pub fn of(drop: &Drop, currency: &str) -> Self {
        let mut form = PlanForm::empty();
        for &field in Field::ALL {
            form.set(field, (field.spec().stored)(drop).unwrap_or_default());
        }
        form.set_stock(&drop.items, &[]);
        form.rates.rows = rates::rows_of(&drop.shipping_rates(), currency);
        form.slots.rows = pickup::rows_of(drop);
        form
    }

    /// A rerun of a drop and its early access: everything but the dates and the code, which cannot be read back.
    pub fn copy_of(drop: &Drop, early: Option<&Drop>, currency: &str) -> Self {
        let mut form = PlanForm::of(drop, currency);
        for field in [Field::Starts, Field::Ends, Field::ShipsBy] {
            form.set(field, "");
        }
        for [day, ..] in &mut form.slots.rows {
            day.clear();
        }
        if drop.own_price.is_none() || drop.product.price.currency != currency {
            form.set(Field::Price, "");
        }
        form.set(Field::From, &drop.id);
        form.set(Field::Zone, drop.time_zone.as_deref().unwrap_or_default());
        let needs_start = drop.waiting_room.is_some() || early.is_some() && drop.draw.is_none();
        form.set(Field::Start, if needs_start { "later" } else { "now" });
        if drop.draw.is_some() {
            form.set(Field::Mode, "draw");
        }
        if let Some(early) = early {
            form.set_stock(&drop.items, &early.items);
            form.set(Field::Access, "early");
            form.set(Field::Since, PlanForm::of(early, currency).get(Field::Since));
        }
        form
    }

    /// Takes over the submitted fields. Fields that the form did not have keep their value. `known` has the rates of the
    /// drop that is edited.
    pub fn receive(&mut self, fields: &[(String, String)], currency: &str, known: &[ShippingRate]) {
        // Browsers do not send a checkbox that is off.
        if self.sizes.receive(fields) {
            self.set(Field::HasSizes, "");
        }
        if self.rates.receive(fields) {
            rates::keep_further(self, fields, currency, known);
        }
        if submitted(fields, Field::Items.name()).is_some() {
            self.items = items::receive(fields);
        }
        self.slots.receive(fields);
        for (name, value) in fields {
            if let Some(field) = Field::named(name) {
                self.set(field, value.replace("\r\n", "\n"));
            }
        }
        legacy::convert(self, fields, currency, known);
    }

    /// Carries out the button that adds or pages rows, and returns whether one was pressed.
    pub fn press(&mut self, fields: &[(String, String)]) -> bool {
        let Some(intent) = submitted(fields, "intent") else { return false };
        self.sizes.press(intent);
        self.rates.press(intent);
        self.slots.press(intent);
        true
    }

    /// The trimmed value of a field. Template macros pass it by reference.
    pub fn get(&self, field: impl Borrow<Field>) -> &str {
        self.values[*field.borrow() as usize].trim()
    }

    pub fn has(&self, field: Field) -> bool {
        !self.get(field).is_empty()
    }

    pub fn is(&self, field: impl Borrow<Field>, value: &str) -> bool {
        self.get(field) == value
    }

    pub fn set(&mut self, field: Field, value: impl ToString) {
        self.values[field as usize] = value.to_string();
    }

    pub fn zone(&self) -> &str {
        if self.has(Field::Zone) { self.get(Field::Zone) } else { "UTC" }
    }

    pub fn set_terms(&mut self, defaults: &DropDefaults, currency: &str) {
        self.rates.rows = rates::rows_of(&defaults.shipping_rates(), currency);
        self.set(Field::Tax, defaults.tax_percent.as_deref().unwrap_or_default());
        self.set(Field::Seller, defaults.seller.as_deref().unwrap_or_default());
    }

    /// Replaces the one product with a table of items. A drop that is neither edited nor copied gets a cart.
    pub fn begin_table(&mut self, rows: Vec<ItemRow>, currency: &str) {
        self.items = rows;
        self.set(Field::Items, "on");
        self.set(Field::Currency, currency);
        self.set(Field::Price, "");
        if !self.has(Field::From) && !self.has(Field::Version) {
            self.set(Field::Cart, "on");
            if self.is(Field::Limit, Field::Limit.spec().initial) {
                self.set(Field::Limit, TABLE_LIMIT);
            }
        }
    }

    /// The form has the total of each variant, and the part of it that is for early access.
    fn set_stock(&mut self, main: &[Item], early: &[Item]) {
        let is_edition = self.has(Field::Edition);
        let parts: BTreeMap<&str, u64> = early.iter().map(|item| (item.sku.as_str(), item.stock)).collect();
        let row = |item: &Item| {
            if is_edition {
                return [item.sku.clone(), String::new(), String::new()];
            }
            let part = parts.get(item.sku.as_str()).copied().unwrap_or_default();
            [item.sku.clone(), (item.stock + part).to_string(), if part > 0 { part.to_string() } else { String::new() }]
        };
        match main {
            [only] if only.sku == DEFAULT_SKU => {
                let [_, total, part] = row(only);
                self.set(Field::Stock, total);
                self.set(Field::Early, part);
            }
            sizes => {
                self.set(Field::HasSizes, "on");
                self.sizes.rows = sizes.iter().map(row).collect();
            }
        }
    }
}

/// The value of a submitted field.
pub fn submitted<'a>(fields: &'a [(String, String)], name: &str) -> Option<&'a str> {
    fields.iter().rfind(|(other, _)| other == name).map(|(_, value)| value.trim())
}
