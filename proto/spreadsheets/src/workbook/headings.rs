//! What the headings of a sheet say about its columns, while its rows are still being read.

use std::collections::BTreeMap;

use super::super::products::{AMOUNT_COLUMNS, COUNT_COLUMNS, NAME, PARENT_COLUMNS, PRODUCT_COLUMNS};
use super::super::table::HEADER_SEARCH_ROWS;
use super::super::{is_known, normalize_column};

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Content {
    Text,
    Amount,
    Count,
    /// The user may still assign the column to any field.
    Unknown,
}

pub(super) struct Headings<'a> {
    known: &'a [&'a [&'a str]],
    /// Whether the list has prices and counts. In any other list, every column is text.
    has_numbers: bool,
    rows_seen: usize,
    /// The known headings of the row that has most of them so far.
    contents: BTreeMap<u32, Content>,
    /// The column in which a row may leave out the name of the product above it.
    pub product_name: Option<u32>,
}

impl<'a> Headings<'a> {
    pub fn new(known: &'a [&'a [&'a str]]) -> Self {
        let has_numbers = known.iter().any(|names| names.contains(&"unitprice"));
        Headings { known, has_numbers, rows_seen: 0, contents: BTreeMap::new(), product_name: None }
    }

    pub fn content(&self, column: u32) -> Content {
        if !self.has_numbers {
            return Content::Text;
        }
        self.contents.get(&column).copied().unwrap_or(Content::Unknown)
    }

    /// Takes the next row as the header if it has more known headings than any before it.
    pub fn note(&mut self, row: &BTreeMap<u32, String>) {
        self.rows_seen += 1;
        if self.rows_seen > HEADER_SEARCH_ROWS {
            return;
        }
        let mut names: Vec<(u32, String)> =
            row.iter().map(|(column, text)| (*column, normalize_column(text))).collect();
        names.retain(|(_, name)| is_known(name, self.known));
        if names.len() <= self.contents.len() {
            return;
        }

        self.contents = names.iter().map(|(column, name)| (*column, content_below(name))).collect();

        // With a column that names the product of a variant, the order of the rows does not matter.
        let has_parents = names.iter().any(|(_, name)| is_known(name, PARENT_COLUMNS));
        self.product_name = None;
        if self.known.contains(&NAME) && !has_parents {
            self.product_name = names.iter().find(|(_, name)| is_known(name, &[NAME])).map(|(column, _)| *column);
        }
    }
}

fn content_below(name: &str) -> Content {
    if is_known(name, AMOUNT_COLUMNS) {
        Content::Amount
    } else if is_known(name, COUNT_COLUMNS) {
        Content::Count
    } else if is_known(name, PRODUCT_COLUMNS) {
        Content::Text
    } else {
        Content::Unknown
    }
}
