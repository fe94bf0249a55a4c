//! What the drops sell and where they ship to, and what an order must cost by the manual. Amounts are in minor units, and
//! tax rates in thousandths of a percent.

use serde_json::{Value, json};

#[derive(Debug, PartialEq, Eq)]
pub(super) struct Item {
    pub sku: &'static str,
    pub price: u64,
    pub shipping: Shipping,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Shipping {
    ByDestination,
    Own(u64),
    NotNeeded,
}

/// The first [`SIZES`] can be swapped for each other.
pub(super) static ITEMS: [Item; 6] = [
    Item { sku: "tee-s", price: 2_499, shipping: Shipping::ByDestination },
    Item { sku: "tee-m", price: 2_499, shipping: Shipping::ByDestination },
    Item { sku: "tee-l", price: 2_499, shipping: Shipping::ByDestination },
    Item { sku: "vase", price: 6_450, shipping: Shipping::Own(1_290) },
    Item { sku: "ring", price: 3_333, shipping: Shipping::Own(195) },
    Item { sku: "pattern", price: 799, shipping: Shipping::NotNeeded },
];
pub(super) const SIZES: usize = 3;

#[derive(Debug)]
pub(super) struct Destination {
    pub country: &'static str,
    /// That of the address. Only California has a rate of its own.
    pub region: Option<&'static str>,
    pub postal_code: &'static str,
    first: u64,
    further: u64,
    pub tax_rate: u64,
}

/// The first is the cheapest.
pub(super) static DESTINATIONS: [Destination; 4] = [
    Destination { country: "US", region: Some("NY"), postal_code: "10001", first: 495, further: 150, tax_rate: 6_000 },
    Destination { country: "US", region: Some("CA"), postal_code: "94103", first: 705, further: 0, tax_rate: 8_875 },
    Destination { country: "DE", region: None, postal_code: "01067", first: 1_190, further: 305, tax_rate: 19_000 },
    Destination { country: "CH", region: None, postal_code: "8001", first: 1_550, further: 410, tax_rate: 0 },
];
/// The rate of orders that are not shipped.
pub(super) const GENERAL_TAX_RATE: u64 = 7_000;

pub(super) fn new_drop(product_id: &str, currency: &str, adds_tax: bool) -> Value {
    let money = |amount: u64| json!({ "amount": amount, "currency": currency });
    let percent = |rate: u64| (rate as f64 / 1_000.0).to_string();
    let item = |item: &Item| {
        let mut new = json!({ "sku": item.sku, "stock": 1_000_000, "price": money(item.price) });
        match item.shipping {
            Shipping::ByDestination => {}
            Shipping::Own(amount) => new["postage"] = money(amount),
            Shipping::NotNeeded => new["no_shipping"] = json!(true),
        }
        new
    };
    let rate = |to: &Destination| {
        json!({
            "country": to.country, "region": to.region.filter(|region| *region == "CA"), "postage": money(to.first),
            "additional_postage": money(to.further), "tax_percent": percent(to.tax_rate),
        })
    };
    let hawaii = json!({ "country": "US", "region": "HI", "not_shipped": true });
    json!({
        "product_id": product_id, "title": "Spring", "cart": true, "hold_seconds": 600,
        "items": Vec::from_iter(ITEMS.iter().map(item)),
        "ships_to": Vec::from_iter(DESTINATIONS.iter().map(rate).chain([hawaii])),
        "tax_percent": percent(GENERAL_TAX_RATE), "tax_added": adds_tax,
    })
}

impl Destination {
    /// The postage of a parcel, with an entry in `units` for each unit. The one that is dearest to ship pays in full, and
    /// the others as further units. An item's own amount in full includes what the destination costs more than the cheapest.
    pub fn postage(&self, units: &[&Item]) -> u64 {
        let in_full = |item: &Item| match item.shipping {
            Shipping::ByDestination => self.first,
            Shipping::Own(amount) => amount + self.first - DESTINATIONS[0].first,
            Shipping::NotNeeded => 0,
        };
        let as_further = |item: &Item| match item.shipping {
            Shipping::ByDestination => self.further,
            Shipping::Own(amount) => amount,
            Shipping::NotNeeded => 0,
        };
        let mut units = units.to_vec();
        units.sort_by_key(|item| in_full(item));
        let dearest = units.pop().map_or(0, in_full);
        dearest + units.into_iter().map(as_further).sum::<u64>()
    }
}
