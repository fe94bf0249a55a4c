//! The search, filters and page of the list of orders. Pages that act on listed orders carry them along.

use livedrop_proto::rest::sales::{SaleFilter, SalesQuery};
use serde::Deserialize;

use super::query::{given, url};

#[derive(Clone, Default, Deserialize)]
#[serde(default)]
pub struct Scope {
    pub q: String,
    pub drop: String,
    pub sku: String,
    pub product: String,
    pub from: String,
    pub to: String,
    pub cursor: String,
}

impl Scope {
    pub fn of_fields(fields: &[(String, String)]) -> Self {
        let value = |name: &str| {
            let field = fields.iter().find(|(other, _)| other == name);
            field.map(|(_, value)| value.clone()).unwrap_or_default()
        };
        Scope {
            q: value("q"),
            drop: value("drop"),
            sku: value("sku"),
            product: value("product"),
            from: value("from"),
            to: value("to"),
            cursor: value("cursor"),
        }
    }

    /// The URL of this page at `path`, with more parameters.
    pub fn url(&self, path: &str, more: &[(&str, &str)]) -> String {
        url(path, &[&self.parameters(), more].concat())
    }

    /// Those that are set, for the hidden fields of a form.
    pub fn parameters(&self) -> Vec<(&str, &str)> {
        let all = [
            ("drop", self.drop.as_str()),
            ("sku", self.sku.as_str()),
            ("product", self.product.as_str()),
            ("q", self.q.as_str()),
            ("from", self.from.as_str()),
            ("to", self.to.as_str()),
            ("cursor", self.cursor.as_str()),
        ];
        all.into_iter().filter(|(_, value)| !value.is_empty()).collect()
    }

    pub fn at(&self, cursor: &str) -> Self {
        Scope { cursor: cursor.to_owned(), ..self.clone() }
    }

    /// All orders of its drop and item, without the search and the dates.
    pub fn whole_item(&self) -> Self {
        Scope { drop: self.drop.clone(), sku: self.sku.clone(), product: self.product.clone(), ..Scope::default() }
    }

    pub fn has_item(&self) -> bool {
        !self.sku.is_empty() || !self.product.is_empty()
    }

    pub fn has_dates(&self) -> bool {
        !self.from.is_empty() || !self.to.is_empty()
    }

    /// Whether it leaves out some orders of its drops.
    pub fn is_narrowed(&self) -> bool {
        self.has_item() || self.has_dates() || !self.q.trim().is_empty()
    }

    pub fn to_query(&self, status: Option<SaleFilter>) -> SalesQuery {
        // These are not trimmed: a blank one must not stand for all items.
        let exact = |value: &str| (!value.is_empty()).then(|| value.to_owned());
        SalesQuery::builder()
            .maybe_status(status)
            .maybe_q(given(&self.q))
            .maybe_drop_id(given(&self.drop))
            .maybe_sku(exact(&self.sku))
            .maybe_product_id(exact(&self.product))
            .maybe_receipt_from(given(&self.from))
            .maybe_receipt_to(given(&self.to))
            .build()
    }
}
