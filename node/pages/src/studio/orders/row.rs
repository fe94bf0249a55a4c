//! An order in a list.

use jiff::Timestamp;
use livedrop_proto::rest::drops::DEFAULT_SKU;
use livedrop_proto::rest::sales::Sale;

pub use super::status::Badge;
use super::status::badges;
use crate::format;

/// How long a name in a list can be, in bytes of HTML: when there is room, and when there is none.
const NAME_BYTES_MAX: usize = 96;
const NAME_BYTES_MIN: usize = 12;
const ELLIPSIS: &str = "…";

#[derive(Default)]
pub struct OrderRow {
    pub id: String,
    pub reference: String,
    /// Empty if it is not known.
    pub buyer: String,
    pub product: String,
    pub sku: String,
    pub units: u32,
    pub country: String,
    pub total: String,
    pub age: String,
    pub badges: Vec<Badge>,
}

impl OrderRow {
    pub fn new(sale: &Sale, now: Timestamp) -> Self {
        OrderRow {
            id: sale.id.clone(),
            reference: sale.reference.clone(),
            buyer: sale.buyer_label().unwrap_or_default().to_owned(),
            product: sale.product.clone(),
            sku: sale.sku.clone(),
            units: sale.quantity,
            country: sale.country.clone().unwrap_or_default(),
            total: format::money(&sale.amount),
            age: format::ago(now, &sale.paid_at),
            badges: badges(sale),
        }
    }

    pub fn buyer_or_dash(&self) -> &str {
        if self.buyer.is_empty() { "—" } else { &self.buyer }
    }

    pub fn item(&self) -> String {
        item(self.units, &self.product, &self.sku)
    }
}

/// `2 × Heron Tee · L`
pub fn item(units: u32, product: &str, sku: &str) -> String {
    format!("{units} × {}", product_with_variant(product, sku))
}

pub fn product_with_variant(product: &str, sku: &str) -> String {
    if sku == DEFAULT_SKU { product.to_owned() } else { format!("{product} · {sku}") }
}

/// Shortens the names in these rows, so that the size of their page does not depend on what people have typed.
pub fn fit_rows<'a>(rows: impl IntoIterator<Item = &'a mut OrderRow>, bytes: usize) {
    fit(rows.into_iter().flat_map(|row| [&mut row.buyer, &mut row.product, &mut row.sku]), bytes);
}

/// Shortens the longest of these texts until all of them take at most `bytes` as HTML.
pub fn fit<'a>(texts: impl IntoIterator<Item = &'a mut String>, bytes: usize) {
    let texts: Vec<_> = texts.into_iter().map(|text| (html_length(text), text)).collect();
    let fits = |limit: &usize| texts.iter().map(|(length, _)| length.min(limit)).sum::<usize>() <= bytes;
    let limit = (NAME_BYTES_MIN..=NAME_BYTES_MAX).rev().find(fits).unwrap_or(NAME_BYTES_MIN);
    for (_, text) in texts {
        *text = shortened(text, limit);
    }
}

/// A text that takes at most `bytes` as HTML.
pub fn shortened(text: &str, bytes: usize) -> String {
    if html_length(text) <= bytes {
        return text.to_owned();
    }
    let mut length = ELLIPSIS.len();
    let fits = |letter: &char| {
        length += escaped_length(*letter);
        length <= bytes
    };
    text.chars().take_while(fits).chain(ELLIPSIS.chars()).collect()
}

fn html_length(text: &str) -> usize {
    text.chars().map(escaped_length).sum()
}

fn escaped_length(letter: char) -> usize {
    if matches!(letter, '<' | '>' | '&' | '"' | '\'') { "&#38;".len() } else { letter.len_utf8() }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_longest_texts_are_shortened() {
        let mut texts = ["Kim".to_owned(), "a".repeat(80), "<".repeat(80), "山".repeat(80)];
        fit(&mut texts, 63);
        assert_eq!(texts, ["Kim", "aaaaaaaaaaaaaaaaa…", "<<<…", "山山山山山…"]);
    }
}
