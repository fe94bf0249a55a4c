//! An order in a list.

use std::collections::{BTreeMap, BTreeSet};

use jiff::Timestamp;
use livedrop_proto::rest::lines::OrderLine;
use livedrop_proto::rest::sales::Sale;

pub use super::status::Badge;
use super::status::badges;
use crate::orders::lines::distinct_names;
use crate::{format, text};

/// How long a name in a list can be, in bytes of HTML: when there is room, and when there is none.
const NAME_BYTES_MAX: usize = 96;
const NAME_BYTES_MIN: usize = 12;
/// The lines that a row of a list names. The page of the order has all.
const LINES_PER_ROW: usize = 2;
const ELLIPSIS: &str = "…";

#[derive(Default)]
pub struct OrderRow {
    pub id: String,
    pub reference: String,
    /// Empty if it is not known.
    pub buyer: String,
    pub items: Vec<Item>,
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
            items: items(&sale.lines, sale.lines.iter().map(|line| line.quantity)),
            country: sale.country.clone().unwrap_or_default(),
            total: format::money(&sale.amount),
            age: format::ago(now, &sale.paid_at),
            badges: badges(sale),
        }
    }

    pub fn buyer_or_dash(&self) -> &str {
        if self.buyer.is_empty() { "—" } else { &self.buyer }
    }

    /// `2 × Heron Tee · L, 1 × Cap and 3 more`
    pub fn item(&self) -> String {
        let (named, others) = self.items.split_at(self.items.len().min(LINES_PER_ROW));
        let named = named.iter().map(Item::label).collect::<Vec<_>>().join(", ");
        match others.iter().map(|item| item.units).sum::<u32>() {
            0 => named,
            count => text("sales-and-more").with("items", named).with("count", count).to_string(),
        }
    }
}

/// Some units of a line.
pub struct Item {
    pub units: u32,
    product: String,
    variant: String,
}

impl Item {
    /// `2 × Heron Tee · L`
    pub fn label(&self) -> String {
        format!("{} × {}", self.units, product_with_variant(&self.product, &self.variant))
    }
}

/// The lines with these units, without those that have none.
pub fn items(lines: &[OrderLine], units: impl Iterator<Item = u32>) -> Vec<Item> {
    let items = distinct_names(lines).into_iter().zip(units);
    items.filter(|(_, units)| *units > 0).map(|((product, variant), units)| Item { units, product, variant }).collect()
}

/// What was not refunded.
pub fn items_left(lines: &[OrderLine]) -> Vec<Item> {
    items(lines, lines.iter().map(OrderLine::units_left))
}

pub fn product_with_variant(product: &str, variant: &str) -> String {
    if variant.is_empty() { product.to_owned() } else { format!("{product} · {variant}") }
}

/// Shortens the names in these rows, so that the size of their page hardly depends on what people have typed.
pub fn fit_rows<'a>(rows: impl IntoIterator<Item = &'a mut OrderRow>, bytes: usize) {
    let mut names = Vec::new();
    for row in rows {
        names.push(&mut row.buyer);
        names.extend(row.items.iter_mut().take(LINES_PER_ROW).flat_map(|item| [&mut item.product, &mut item.variant]));
    }
    fit(names, bytes);
}

/// Shortens the longest of these texts until all of them take at most `bytes` as HTML. Different texts stay different:
/// those that would not lose their middle instead of their end, or else nothing.
pub fn fit<'a>(texts: impl IntoIterator<Item = &'a mut String>, bytes: usize) {
    let texts: Vec<_> = texts.into_iter().map(|text| (html_length(text), text)).collect();
    let fits = |limit: &usize| texts.iter().map(|(length, _)| length.min(limit)).sum::<usize>() <= bytes;
    let limit = (NAME_BYTES_MIN..=NAME_BYTES_MAX).rev().find(fits).unwrap_or(NAME_BYTES_MIN);
    let mut open: BTreeSet<String> = texts.iter().map(|(_, text)| String::clone(text)).collect();
    let mut short = BTreeMap::new();
    for shorten in [shortened, without_middle] {
        let mut groups: BTreeMap<String, Vec<String>> = BTreeMap::new();
        for text in std::mem::take(&mut open) {
            groups.entry(shorten(&text, limit)).or_default().push(text);
        }
        for (cut, mut group) in groups {
            match group.len() {
                1 => short.extend(group.pop().map(|text| (text, cut))),
                _ => open.extend(group),
            }
        }
    }
    for (_, text) in texts {
        if let Some(cut) = short.get(text.as_str()) {
            text.clone_from(cut);
        }
    }
}

fn without_middle(text: &str, bytes: usize) -> String {
    if html_length(text) <= bytes {
        return text.to_owned();
    }
    let mut length = 0;
    let fits = |letter: &char| {
        length += escaped_length(*letter);
        length <= bytes / 2
    };
    let end: Vec<char> = text.chars().rev().take_while(fits).collect();
    shortened(text, bytes - bytes / 2).chars().chain(end.into_iter().rev()).collect()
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

    #[test]
    fn different_texts_stay_different() {
        let names =
            ["Speckled mug no. 11", "Speckled mug no. 12", "Stoneware blue vase, tall", "Stoneware gray vase, tall"];
        let mut texts = names.map(str::to_owned);
        fit(&mut texts, 0);
        assert_eq!(texts, ["Spe…no. 11", "Spe…no. 12", names[2], names[3]]);
    }
}
