//! The tax of a drop in words.

use livedrop_proto::rest::items::{ShippingRate, TaxClass};
use livedrop_proto::rest::models::Drop;

use crate::render::format;
use crate::{t, text};

/// The different tax rates that can apply to an order. `None` stands for no tax.
struct TaxRates<'a> {
    is_added: bool,
    percents: Vec<Option<&'a str>>,
}

impl<'a> TaxRates<'a> {
    /// Those of some destinations. Without any, the drop's general rate applies, as for a pickup.
    /// They are those of one item, or without a `sku` of all.
    fn of_item(drop: &'a Drop, destinations: &[&'a ShippingRate], sku: Option<&str>) -> Self {
        let mut rates = TaxRates { is_added: drop.adds_tax(), percents: Vec::new() };
        for class in classes(drop, sku) {
            for destination in destinations {
                rates.add(percent_of(drop, Some(*destination), class));
            }
            if destinations.is_empty() {
                rates.add(percent_of(drop, None, class));
            }
        }
        rates
    }

    fn add(&mut self, percent: Option<&'a str>) {
        let percent = percent.filter(|percent| *percent != "0");
        if !self.percents.contains(&percent) {
            self.percents.push(percent);
        }
    }

    /// `includes 19% tax` or `plus tax`. `None` if there is no tax.
    fn words(&self) -> Option<String> {
        match self.percents[..] {
            [percent] => {
                let id = if self.is_added { "terms-plus-tax-rate" } else { "terms-tax-rate" };
                Some(text(id).with("rate", format::decimal(percent?)).to_string())
            }
            _ => Some(t(if self.is_added { "terms-plus-tax" } else { "terms-tax" }).to_owned()),
        }
    }
}

fn classes(drop: &Drop, sku: Option<&str>) -> Vec<TaxClass> {
    let mut classes = Vec::new();
    for item in drop.item_details.iter().filter(|item| sku.is_none_or(|sku| item.sku == sku)) {
        if !classes.contains(&item.tax_class) {
            classes.push(item.tax_class);
        }
    }
    if classes.is_empty() { vec![TaxClass::Standard] } else { classes }
}

/// The rate that the drop states for a destination, or for an order without a parcel.
fn percent_of<'a>(drop: &'a Drop, destination: Option<&'a ShippingRate>, class: TaxClass) -> Option<&'a str> {
    let own = destination.and_then(|to| to.tax_percent.as_deref());
    match class {
        TaxClass::Untaxed => None,
        TaxClass::Reduced => {
            let own_reduced = destination.and_then(|to| to.reduced_tax_percent.as_deref());
            own_reduced.or(own).or(drop.reduced_tax_percent.as_deref()).or(drop.general_tax_percent())
        }
        _ => own.or(drop.general_tax_percent()),
    }
}

/// The tax of all places where a drop is shipped or picked up, in words.
pub fn of_drop(drop: &Drop) -> Option<String> {
    of_item(drop, None)
}

/// The same for one item, or without a `sku` for all.
pub fn of_item(drop: &Drop, sku: Option<&str>) -> Option<String> {
    let destinations = drop.shipping_rates();
    let served: Vec<&ShippingRate> = destinations.iter().filter(|rate| !rate.not_shipped).collect();
    let mut rates = TaxRates::of_item(drop, &served, sku);
    if drop.pickup.is_some()
        || drop.item_details.iter().any(|item| item.no_shipping && sku.is_none_or(|sku| item.sku == sku))
    {
        for class in classes(drop, sku) {
            rates.add(percent_of(drop, None, class));
        }
    }
    rates.words()
}
