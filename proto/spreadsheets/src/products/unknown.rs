//! Rows of a table from an unknown program that would be only half understood. They are refused, because importing them
//! would publish what is hidden, or make a product of each size.

use std::collections::HashMap;

use livedrop_proto::invalid;

use super::super::words::{is_no, is_one_of, is_total, is_yes};
use super::super::{ImportFile, InputError, Layout, Record};
use super::columns::{DESCRIPTION, DRAFT, ETSY, HANDLE, IMAGE, NAME, PARENT, PRODUCT_COLUMNS, SQUARE, WOOCOMMERCE};
use super::rows::variant_name;

/// Values that take a product off sale, in whichever column.
const HIDDEN: &[&str] = &[
    "hidden",
    "draft",
    "archived",
    "inactive",
    "unavailable",
    "unpublished",
    "unlisted",
    "deleted",
    "versteckt",
    "entwurf",
    "inaktiv",
    "masqué",
    "brouillon",
    "inactif",
    "oculto",
    "borrador",
    "inactivo",
];
/// Parts of headings under which a no hides a product.
const SHOWS: &[&str] = &["visib", "publish", "active", "online", "forsale", "sichtbar", "aktiv", "actif", "activo"];
/// Parts of headings under which a yes hides it.
const HIDES: &[&str] = &["hidden", "hide", "archiv", "delete", "inactive", "unpublish", "invisib"];
/// Parts of headings of what tells variants apart.
const OPTIONS: &[&str] = &["varia", "option", "size", "colo", "größe", "farbe", "taille", "couleur", "talla"];

/// What is needed of the whole table to judge a row.
#[derive(Default)]
pub(super) struct Columns {
    /// False for the exports of known shops, whose other columns are known to say nothing of this.
    is_checked: bool,
    /// The names of products whose rows differ in an option that is not read, each with one such value.
    unread_options: HashMap<String, String>,
}

impl Columns {
    pub fn of(file: &ImportFile) -> Self {
        let is_known_export =
            [HANDLE, PARENT, WOOCOMMERCE, ETSY, SQUARE, DRAFT].into_iter().any(|names| file.has_column(names));
        let Layout::Table(table) = &file.layout else { return Columns::default() };
        let mut columns = Columns { is_checked: !is_known_export, ..Columns::default() };
        if is_known_export || !table.header.iter().any(|heading| may_be_option(heading)) {
            return columns;
        }
        let mut first_options: HashMap<(String, String), String> = HashMap::new();
        for record in file.raw_records().filter_map(|entry| entry.result.ok()) {
            let Some(name) = record.get(NAME) else { continue };
            let options = record.unknown_cells(PRODUCT_COLUMNS).filter(|(heading, _)| may_be_option(heading));
            let options: Vec<&str> = options.map(|(_, value)| value).collect();
            let options: String = options.join(" / ").chars().take(60).collect();
            if !options.is_empty()
                && *first_options.entry((name.to_owned(), variant_name(&record))).or_insert_with(|| options.clone())
                    != options
            {
                columns.unread_options.insert(name.to_owned(), options);
            }
        }
        columns
    }

    /// `record` is the own row of a product.
    pub fn check(&self, record: &Record) -> Result<(), InputError> {
        if !self.is_checked {
            return Ok(());
        }
        let name = record.get(NAME).unwrap_or_default();
        if is_total(name) && record.get(DESCRIPTION).or(record.get(IMAGE)).is_none() {
            return Err(super::super::total_row());
        }
        if let Some(text) = self.unread_options.get(name) {
            return Err(invalid!(
                "input-product-unknown-variant",
                "`{text}` may be one of its variants, but its column is not known; assign it to `variant` or ignore it",
                text
            ));
        }
        let hides = |(heading, value): &(&str, &str)| {
            let is_switched_off =
                if has_part(heading, HIDES) { is_yes(value) } else { has_part(heading, SHOWS) && is_no(value) };
            is_switched_off || is_one_of(value, HIDDEN)
        };
        match record.unknown_cells(PRODUCT_COLUMNS).find(hides) {
            Some((heading, _)) => Err(invalid!(
                "input-product-unknown-status",
                "the column `{heading}` may say that it is not for sale; assign or ignore that column",
                heading
            )),
            None => Ok(()),
        }
    }
}

pub(super) fn may_be_option(heading: &str) -> bool {
    has_part(heading, OPTIONS)
}

fn has_part(heading: &str, parts: &[&str]) -> bool {
    parts.iter().any(|part| heading.contains(part))
}
