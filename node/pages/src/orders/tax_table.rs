//! The net amount and the tax at each rate, on a receipt, a credit note or a correction.

use askama::Template;
use livedrop_proto::rest::bills::{TaxAtRate, TaxChange};

use crate::views::bill::{place_name, with_rate};
use crate::views::earnings::{exact, money};

#[derive(Template)]
#[template(path = "orders/tax_table.html")]
pub struct TaxTable {
    rows: Vec<TaxRow>,
}

impl askama::filters::HtmlSafe for TaxTable {}

struct TaxRow {
    rate: String,
    place: Option<&'static str>,
    net: String,
    tax: String,
}

impl TaxTable {
    pub fn of_rates(rates: &[TaxAtRate]) -> Self {
        let row = |rate: &TaxAtRate| TaxRow {
            rate: with_rate("document-percent", &rate.percent),
            place: None,
            net: exact(&rate.net),
            tax: exact(&rate.tax),
        };
        TaxTable { rows: rates.iter().map(row).collect() }
    }

    pub fn of_changes(changes: &[TaxChange], currency: &str) -> Self {
        let row = |change: &TaxChange| TaxRow {
            rate: with_rate("document-percent", &change.percent),
            place: change.country.as_ref().map(|country| place_name(country, change.region.as_deref())),
            net: money(&change.net, currency),
            tax: money(&change.tax, currency),
        };
        TaxTable { rows: changes.iter().map(row).collect() }
    }
}
