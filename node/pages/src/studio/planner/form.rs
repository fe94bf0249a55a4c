//! The planner's input, as it was typed.

use std::collections::BTreeMap;

use livedrop_proto::input::moment_to_type;
use livedrop_proto::rest::delivery::Destination;
use livedrop_proto::rest::drops::{DEFAULT_SKU, Item};
use livedrop_proto::rest::models::Drop;
use livedrop_proto::rest::planning::DropDefaults;

use super::rows::Rows;
use super::{legacy, rates, stock};

/// The fields besides the rows.
const FIELDS: [&str; 25] = [
    "product",
    // The ETag of the drop that is edited.
    "version",
    "has_sizes",
    "stock",
    "limit",
    // `yes` or `no`
    "ships",
    "ships_by",
    // In percent.
    "tax",
    "seller",
    "save_defaults",
    // `now` or `later`
    "start",
    "starts",
    "ends",
    // An IANA name.
    "zone",
    // `draw`, with the time when entries close.
    "mode",
    "draws",
    // `all`, `early`, or `only` for a drop that needs the code or a follow date.
    "access",
    // The part of `stock` that is for early access.
    "early",
    "code",
    "since",
    "early_starts",
    // In minutes.
    "hold",
    // In hours.
    "offer",
    // `protected`, `open`, or `email` for a drop that only needs a confirmed email address.
    "protection",
    // The drop that is duplicated.
    "from",
];

#[derive(Clone)]
pub struct PlanForm {
    values: BTreeMap<&'static str, String>,
    pub sizes: Rows,
    pub rates: Rows,
}

impl PlanForm {
    pub fn empty() -> Self {
        let sizes = Rows::new(&stock::SIZES, stock::suggested_rows());
        PlanForm { values: BTreeMap::new(), sizes, rates: Rows::new(&rates::RATES, Vec::new()) }
    }

    /// A new drop in `currency`. Whether it is shipped stays open, even if there are default rates.
    pub fn new(defaults: &DropDefaults, currency: &str) -> Self {
        let mut form = PlanForm::empty();
        let usual = [("limit", "1"), ("hold", "10"), ("start", "now"), ("access", "all"), ("protection", "protected")];
        for (name, value) in usual {
            form.set(name, value);
        }
        form.set_terms(&defaults.ships_to, defaults.tax_percent.as_deref(), defaults.seller.as_deref(), currency);
        if *defaults == DropDefaults::default() {
            form.set("save_defaults", "on");
        }
        form
    }

    /// What a drop has, with its rates in `currency`.
    pub fn of(drop: &Drop, currency: &str) -> Self {
        let mut form = PlanForm::empty();
        let zone = drop.time_zone.as_deref().unwrap_or("UTC");
        let local = |time: Option<&str>| time.and_then(|time| time.parse().ok()).map(|at| moment_to_type(at, zone));
        let since = local(drop.access.as_ref().and_then(|access| access.followers_since.as_deref()));
        form.set_stock(&drop.items, &[]);
        form.set_terms(&drop.ships_to, drop.tax_percent.as_deref(), drop.seller.as_deref(), currency);
        form.set("product", &drop.product.id);
        form.set("limit", drop.per_customer_limit);
        form.set("hold", drop.hold_seconds.div_ceil(60));
        form.set("offer", drop.offer_seconds.map(|seconds| seconds.div_ceil(3_600).to_string()).unwrap_or_default());
        form.set("protection", protection_of(drop));
        form.set("ships", if drop.ships_to.is_empty() { "no" } else { "yes" });
        form.set("ships_by", drop.ships_by.as_deref().unwrap_or_default());
        form.set("zone", zone);
        form.set("start", "later");
        form.set("starts", local(Some(&drop.starts_at)).unwrap_or_default());
        form.set("ends", local(drop.ends_at.as_deref()).unwrap_or_default());
        form.set("access", if drop.access.is_some() { "only" } else { "all" });
        form.set("since", since.as_deref().and_then(|time| time.split('T').next()).unwrap_or_default());
        form
    }

    /// A rerun of a drop and its early access: everything but the dates and the code, which cannot be read back.
    pub fn copy_of(drop: &Drop, early: Option<&Drop>, currency: &str) -> Self {
        let mut form = PlanForm::of(drop, currency);
        for name in ["starts", "ends", "ships_by"] {
            form.set(name, "");
        }
        form.set("from", &drop.id);
        form.set("zone", drop.time_zone.as_deref().unwrap_or_default());
        form.set("start", if early.is_some() && drop.draw.is_none() { "later" } else { "now" });
        form.set("mode", if drop.draw.is_some() { "draw" } else { "" });
        if let Some(early) = early {
            form.set_stock(&drop.items, &early.items);
            form.set("access", "early");
            form.set("since", PlanForm::of(early, currency).get("since"));
        }
        form
    }

    /// Takes over the submitted fields. Fields that the form did not have keep their value. `known` has the rates of the
    /// drop that is edited.
    pub fn receive(&mut self, fields: &[(String, String)], currency: &str, known: &[Destination]) {
        // Browsers do not send a checkbox that is off.
        if self.sizes.receive(fields) {
            self.set("has_sizes", "");
        }
        self.rates.receive(fields);
        for (name, value) in fields {
            if let Some(name) = FIELDS.into_iter().find(|known| known == name) {
                self.set(name, value.replace("\r\n", "\n"));
            }
        }
        legacy::convert(self, fields, currency, known);
    }

    /// Carries out the button that adds or pages rows, and returns whether one was pressed.
    pub fn press(&mut self, fields: &[(String, String)]) -> bool {
        let Some(intent) = submitted(fields, "intent") else { return false };
        self.sizes.press(intent);
        self.rates.press(intent);
        true
    }

    /// The trimmed value of a field.
    pub fn get(&self, name: &str) -> &str {
        self.values.get(name).map_or("", |value| value.trim())
    }

    pub fn has(&self, name: &str) -> bool {
        !self.get(name).is_empty()
    }

    pub fn is(&self, name: &str, value: &str) -> bool {
        self.get(name) == value
    }

    pub fn set(&mut self, name: &'static str, value: impl ToString) {
        self.values.insert(name, value.to_string());
    }

    pub fn zone(&self) -> &str {
        if self.has("zone") { self.get("zone") } else { "UTC" }
    }

    pub fn set_terms(&mut self, ships_to: &[Destination], tax: Option<&str>, seller: Option<&str>, currency: &str) {
        self.rates.rows = rates::rows_of(ships_to, currency);
        self.set("tax", tax.unwrap_or_default());
        self.set("seller", seller.unwrap_or_default());
    }

    /// The form has the total of each variant, and the part of it that is for early access.
    fn set_stock(&mut self, main: &[Item], early: &[Item]) {
        let row = |item: &Item| {
            let part = early.iter().find(|other| other.sku == item.sku).map_or(0, |other| other.stock);
            [item.sku.clone(), (item.stock + part).to_string(), if part > 0 { part.to_string() } else { String::new() }]
        };
        match main {
            [only] if only.sku == DEFAULT_SKU => {
                let [_, total, part] = row(only);
                self.set("stock", total);
                self.set("early", part);
            }
            sizes => {
                self.set("has_sizes", "on");
                self.sizes.rows = sizes.iter().map(row).collect();
            }
        }
    }
}

/// The value of a submitted field.
pub fn submitted<'a>(fields: &'a [(String, String)], name: &str) -> Option<&'a str> {
    fields.iter().rfind(|(other, _)| other == name).map(|(_, value)| value.trim())
}

/// The choice that stands for a drop's protection. Without a limit it is the default, which applies once one is set.
fn protection_of(drop: &Drop) -> &'static str {
    match (drop.protected, drop.verified_email) {
        (Some(true), _) => "protected",
        (_, Some(true)) => "email",
        _ if drop.per_customer_limit == 0 => "protected",
        _ => "open",
    }
}
