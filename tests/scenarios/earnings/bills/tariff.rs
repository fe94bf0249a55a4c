//! What the drops sell and where they ship to, and the bill that an order must have by the manual. Amounts are in minor
//! units, and tax rates in thousandths of a percent.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use serde_json::{Value, json};

use super::super::books::rounded_share;

/// The net amount and the tax at each rate.
pub(super) type Rates = BTreeMap<u64, [i64; 2]>;
/// The units of each of the [`ITEMS`].
pub(super) type Cart = [u64; ITEMS.len()];

pub(super) struct Item {
    pub sku: &'static str,
    price: u64,
    tax_class: &'static str,
    is_shipped: bool,
}

/// The first three have one price, so that they can be swapped.
pub(super) const ITEMS: [Item; 5] = [
    Item { sku: "rose-soap", price: 899, tax_class: "standard", is_shipped: true },
    Item { sku: "pine-soap", price: 899, tax_class: "standard", is_shipped: true },
    Item { sku: "honey", price: 899, tax_class: "reduced", is_shipped: true },
    Item { sku: "voucher", price: 2_500, tax_class: "untaxed", is_shipped: true },
    Item { sku: "recipes", price: 1_190, tax_class: "reduced", is_shipped: false },
];

#[derive(Debug, Clone, Copy)]
pub(super) struct Place {
    /// Empty for an order without a parcel.
    pub country: &'static str,
    region: Option<&'static str>,
    postal_code: &'static str,
    pub postage: u64,
    free_from: Option<u64>,
    standard: u64,
    reduced: u64,
    is_shipping_taxed: bool,
}

const FURTHER_UNIT: u64 = 55;

pub(super) const NO_PARCEL: Place = Place {
    country: "",
    region: None,
    postal_code: "",
    postage: 0,
    free_from: None,
    standard: 19_000,
    reduced: 7_000,
    is_shipping_taxed: true,
};

/// The places of a drop after this many corrections.
pub(super) fn places(corrections: u64) -> [Place; 4] {
    let postage = 490 + corrections % 3 * 105;
    let rise = corrections % 2 * 1_625;
    let abroad = Place { postage: postage + 700, ..NO_PARCEL };
    [
        Place { country: "DE", postal_code: "01067", postage, free_from: Some(6_000), ..NO_PARCEL },
        Place { country: "FR", postal_code: "75001", standard: 20_000 + rise, reduced: 5_500, ..abroad },
        Place { country: "CH", postal_code: "8001", standard: 0, reduced: 0, ..abroad },
        Place {
            country: "US",
            region: Some("CA"),
            postal_code: "94103",
            standard: 7_250 + rise,
            reduced: 1_000,
            is_shipping_taxed: false,
            ..abroad
        },
    ]
}

fn percent(rate: u64) -> String {
    (rate as f64 / 1_000.0).to_string()
}

pub(super) fn ships_to(currency: &str, corrections: u64) -> Value {
    let money = |amount: u64| json!({ "amount": amount, "currency": currency });
    let row = |to: Place| {
        json!({
            "country": to.country, "region": to.region, "postage": money(to.postage),
            "additional_postage": money(FURTHER_UNIT), "free_from": to.free_from.map(money),
            "tax_percent": percent(to.standard), "reduced_tax_percent": percent(to.reduced),
            "shipping_untaxed": !to.is_shipping_taxed,
        })
    };
    json!(places(corrections).map(row))
}

pub(super) fn new_drop(product_id: &str, currency: &str, adds_tax: bool) -> Value {
    let item = |item: Item| {
        json!({
            "sku": item.sku, "stock": 1_000_000, "price": { "amount": item.price, "currency": currency },
            "tax_class": item.tax_class, "no_shipping": !item.is_shipped,
        })
    };
    json!({
        "product_id": product_id, "title": "Soap and honey", "cart": true, "hold_seconds": 600,
        "items": ITEMS.map(item), "ships_to": ships_to(currency, 0), "tax_added": adds_tax,
        "tax_percent": percent(NO_PARCEL.standard), "reduced_tax_percent": percent(NO_PARCEL.reduced),
    })
}

pub(super) fn shipped_units(cart: &Cart) -> u64 {
    ITEMS.iter().zip(cart).filter(|(item, _)| item.is_shipped).map(|(_, units)| *units).sum()
}

pub(super) fn total(rates: &Rates) -> i64 {
    rates.values().flatten().sum()
}

pub(super) fn tax(rates: &Rates) -> i64 {
    rates.values().map(|[_, tax]| *tax).sum()
}

impl Place {
    /// Each order has another address, so that none joins a parcel.
    pub fn address(&self, number: usize) -> Value {
        json!({
            "name": "Kim", "line1": format!("{} Harbour Street", number + 1), "city": "Springfield",
            "postal_code": self.postal_code, "region": self.region, "country": self.country,
        })
    }

    fn rate(&self, item: &Item) -> u64 {
        match item.tax_class {
            "standard" => self.standard,
            "reduced" => self.reduced,
            _ => 0,
        }
    }

    pub fn has_rate(&self, rate: u64) -> bool {
        [self.standard, self.reduced, 0].contains(&rate)
    }

    /// What some units of an item cost, with tax.
    pub fn cost(&self, item: &Item, units: u64, adds_tax: bool) -> u64 {
        let price = item.price * units;
        if adds_tax { price + rounded_share(price, self.rate(item), 100_000) } else { price }
    }

    pub fn bill(&self, cart: &Cart, adds_tax: bool) -> Rates {
        let mut amounts = BTreeMap::<u64, u64>::new();
        let mut shipped = BTreeMap::<u64, u64>::new();
        for (item, units) in ITEMS.iter().zip(*cart).filter(|(_, units)| *units > 0) {
            *amounts.entry(self.rate(item)).or_default() += item.price * units;
            if item.is_shipped {
                let rate = if self.is_shipping_taxed { self.rate(item) } else { 0 };
                *shipped.entry(rate).or_default() += item.price * units;
            }
        }

        let is_free = self.free_from.is_some_and(|sum| amounts.values().sum::<u64>() >= sum);
        if !shipped.is_empty() && !is_free {
            let postage = self.postage + (shipped_units(cart) - 1) * FURTHER_UNIT;
            let whole: u64 = shipped.values().sum();
            let rounded_up = postage - shipped.values().map(|value| postage * value / whole).sum::<u64>();

            let mut by_remainder = Vec::from_iter(shipped);
            by_remainder.sort_by_key(|(rate, value)| Reverse((postage * value % whole, *rate)));
            for (rank, (rate, value)) in (0_u64..).zip(by_remainder) {
                *amounts.entry(rate).or_default() += postage * value / whole + u64::from(rank < rounded_up);
            }
        }

        let mut rates = Rates::new();
        for (rate, amount) in amounts {
            let tax = rounded_share(amount, rate, if adds_tax { 100_000 } else { 100_000 + rate });
            let net = if adds_tax { amount } else { amount - tax };
            rates.insert(rate, [net as i64, tax as i64]);
        }
        rates
    }
}
