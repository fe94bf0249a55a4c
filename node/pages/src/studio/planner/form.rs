//! The planner's input, as it was typed.

use std::borrow::Borrow;
use std::collections::BTreeSet;

use livedrop_proto::rest::models::Drop;
use livedrop_proto::rest::payment_methods::ALL;
use livedrop_proto::rest::planning::DropDefaults;

use super::demand::DEMAND;
use super::field::Field;
use super::item_rates::ItemRate;
use super::items::{self, ItemRow, TABLE};
use super::rerun::Original;
use super::rows::Rows;
use super::{pickup, rates};

#[derive(Clone)]
pub struct PlanForm {
    values: [String; Field::ALL.len()],
    /// Without email, nobody can confirm an address. An answer then sets the rest of what it stands for.
    pub lacks_mail: bool,
    pub items: Vec<ItemRow>,
    /// The main drop that gets the items. Empty for a new one.
    pub drop_id: String,
    /// The products that this form calls fresh.
    pub made_fresh: BTreeSet<String>,
    /// Whether the seller has asked for the table's optional columns.
    pub wants_all_columns: bool,
    pub item_rates: Vec<ItemRate>,
    pub rates: Rows<7>,
    pub slots: Rows<5>,
}

impl PlanForm {
    pub fn empty() -> Self {
        PlanForm {
            values: std::array::from_fn(|_| String::new()),
            lacks_mail: false,
            items: Vec::new(),
            drop_id: String::new(),
            made_fresh: BTreeSet::new(),
            wants_all_columns: false,
            item_rates: Vec::new(),
            rates: Rows::new(&rates::RATES, Vec::new()),
            slots: Rows::new(&pickup::SLOTS, Vec::new()),
        }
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

    /// What a drop has besides its items, with its rates in `currency`.
    pub fn of(drop: &Drop, currency: &str) -> Self {
        let mut form = PlanForm::empty();
        for &field in Field::ALL {
            form.set(field, (field.spec().stored)(drop).unwrap_or_default());
        }
        form.set_rates(drop.shipping_rates(), currency);
        form.slots.rows = pickup::rows_of(drop);
        form
    }

    /// A rerun of a drop and its early access: everything but the items and the code, which cannot be read back.
    pub fn copy_of(original: &Original, currency: &str, now: jiff::Timestamp) -> Self {
        let drop = &original.drop;
        let early = original.early.as_ref();
        let mut form = PlanForm::of(drop, currency);
        form.set(Field::From, &drop.id);
        form.set(Field::Zone, drop.time_zone.as_deref().unwrap_or_default());
        form.set(Field::Start, "");
        super::rerun_dates::suggest(&mut form, original, now);
        // It keeps its cart, however few items are left.
        if drop.has_cart() {
            form.set(Field::Cart, "on");
        }
        form.recall_answer(drop, early);
        if let Some(early) = early {
            form.set(Field::Access, "early");
            form.set(Field::Since, PlanForm::of(early, currency).get(Field::Since));
        }
        form
    }

    /// Takes over the submitted fields. Fields that the form did not have keep their value.
    pub fn receive(&mut self, fields: &[(String, String)]) {
        self.rates.receive(fields);
        if submitted(fields, TABLE).is_some() {
            self.items = items::receive(fields);
            self.wants_all_columns = items::had_all_columns(fields);
        }
        self.slots.receive(fields);
        if let Some(answer) = submitted(fields, DEMAND) {
            self.answer(answer);
        }
        for (name, value) in fields {
            if let Some(field) = Field::named(name) {
                self.set(field, value.replace("\r\n", "\n"));
            }
        }
        self.receive_methods(fields);
        self.made_fresh = super::fresh::receive(fields);
        if items::has_automatic_cover(fields) {
            self.set(Field::Cover, "");
        }
    }

    /// Carries out the button that adds rows, columns or a section, and returns whether one was pressed.
    pub fn press(&mut self, fields: &[(String, String)]) -> bool {
        let Some(intent) = submitted(fields, "intent") else { return false };
        match intent {
            "variant" => items::add_variant(&mut self.items),
            "columns" => self.wants_all_columns = true,
            "more-tax" => self.set(Field::MoreTax, "on"),
            "free-shipping" => {
                self.set(Field::FreeShipping, "on");
                self.rates.focus = Some((0, rates::FREE_COLUMN));
            }
            "pickup-add" => self.set(Field::Pickup, "on"),
            "pickup-remove" => self.set(Field::Pickup, ""),
            "access-add" => self.set(Field::Access, "early"),
            _ => {}
        }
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
        self.set(Field::Tax, defaults.tax_percent.as_deref().unwrap_or_default());
        self.set(Field::ReducedTax, defaults.reduced_tax_percent.as_deref().unwrap_or_default());
        self.set_rates(defaults.shipping_rates(), currency);
        self.set(Field::TaxAdded, if defaults.tax_added == Some(true) { "on" } else { "" });
        self.set(Field::Seller, defaults.seller.as_deref().unwrap_or_default());
        self.set_default_methods(defaults);
    }

    pub fn set_default_methods(&mut self, defaults: &DropDefaults) {
        let methods = defaults.payment_methods.as_ref().map(|methods| methods.join(","));
        self.set(Field::Methods, methods.as_deref().unwrap_or(ALL));
    }

    /// Whether a place or a time for pickups was typed, even if pickup was removed afterwards.
    pub fn has_pickup_input(&self) -> bool {
        self.has(Field::Place) || self.slots.filled().next().is_some()
    }

    pub fn opens_now(&self) -> bool {
        self.is(Field::Start, "now") || !self.has(Field::Start) && !self.has(Field::Starts)
    }

    /// Whether anybody can buy as soon as the form is saved.
    pub fn sells_now(&self) -> bool {
        self.opens_now() && !self.is(Field::Mode, "draw")
    }

    /// Whether the drop has a cart, if that is not left to the number of its items.
    pub fn chosen_cart(&self) -> Option<bool> {
        self.has(Field::Cart).then(|| !self.is(Field::Cart, "off"))
    }
}

/// The value of a submitted field.
pub fn submitted<'a>(fields: &'a [(String, String)], name: &str) -> Option<&'a str> {
    fields.iter().rfind(|(other, _)| other == name).map(|(_, value)| value.trim())
}
