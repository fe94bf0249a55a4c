//! The tax class and the own postage of the items of a drop that has opened. Until then they are in the table of items.

use std::collections::BTreeMap;

use livedrop_proto::input::parse_amount;
use livedrop_proto::rest::items::{ItemChange, TaxClass};
use livedrop_proto::rest::models::Drop;

use super::check::Checker;
use super::form::PlanForm;
use super::tax::{self, ClassChoice};
use crate::render::format::plain_amount;
use crate::studio::wording::item_details;

#[derive(Clone)]
pub struct ItemRate {
    sku: String,
    pub name: String,
    pub class_field: String,
    pub tax_class: TaxClass,
    pub postage_field: String,
    /// As it was typed. Absent for an item that has the drop's rates.
    pub postage: Option<String>,
    pub no_shipping: bool,
}

impl ItemRate {
    pub fn choices(&self) -> Vec<ClassChoice> {
        tax::class_choices(self.tax_class.as_str(), true)
    }
}

/// The fields are named by the indices of the items, which stay once a drop has opened.
pub fn of(drop: &Drop) -> Vec<ItemRate> {
    let mut rates = Vec::new();
    for (index, item) in item_details(drop).iter().enumerate().filter(|(_, item)| !item.taken_down) {
        rates.push(ItemRate {
            sku: item.sku.clone(),
            name: match &item.variant {
                Some(variant) => format!("{} · {variant}", item.name),
                None => item.name.clone(),
            },
            class_field: format!("tax_class{index}"),
            tax_class: item.tax_class,
            postage_field: format!("own_postage{index}"),
            postage: if drop.ships_to.is_empty() { None } else { item.postage.as_ref().map(plain_amount) },
            no_shipping: item.no_shipping,
        });
    }
    rates
}

pub fn receive(items: &mut [ItemRate], fields: &[(String, String)]) {
    let values: BTreeMap<&str, &str> = fields.iter().map(|(name, value)| (name.as_str(), value.trim())).collect();
    for item in items {
        if let Some(class) = values.get(item.class_field.as_str()).copied().and_then(TaxClass::named) {
            item.tax_class = class;
        }
        if let Some(typed) = values.get(item.postage_field.as_str()) {
            item.postage = Some((*typed).to_owned());
        }
    }
}

/// What differs from `current`, which is the form of the drop as it is stored.
pub fn changes(checker: &mut Checker, current: &PlanForm) -> Vec<ItemChange> {
    let form = checker.form;
    let mut changes = Vec::new();
    for (item, stored) in form.item_rates.iter().zip(&current.item_rates) {
        let mut change = ItemChange::builder().sku(item.sku.as_str()).build();
        change.tax_class = Some(item.tax_class).filter(|class| *class != stored.tax_class);

        change.in_all_drops = change.tax_class.is_some();
        let stored_postage = stored.postage.as_deref().and_then(|amount| parse_amount(amount, checker.currency).ok());
        match item.postage.as_deref() {
            None => {}
            Some("") => change.usual_postage = stored_postage.is_some(),
            Some(typed) => {
                let postage = checker.errors.parsed(&item.postage_field, parse_amount(typed, checker.currency));
                change.postage = postage.filter(|postage| Some(postage) != stored_postage.as_ref());
            }
        }

        if change.tax_class.is_some() || change.postage.is_some() || change.usual_postage {
            changes.push(change);
        }
    }
    changes
}

/// The field for a pointer into a request with these changes.
pub fn field_of(form: &PlanForm, changes: &[ItemChange], pointer: &[&str]) -> Option<String> {
    let ["changes", index, "postage", ..] = pointer else { return None };
    let change = changes.get(index.parse::<usize>().ok()?)?;
    form.item_rates.iter().find(|item| item.sku == change.sku).map(|item| item.postage_field.clone())
}
