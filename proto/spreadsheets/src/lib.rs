//! Imported lists, as other programs export them: tables with any separator, column order and preamble, JSON, and
//! workbooks.
//!
//! ```text
//!  bytes ──encoding──► text ──table, json──► records ──accounts, people, …──► entries, each with its line
//! ```
//!
//! An invalid entry contains its error and does not affect the others. A file that is not in its encoding is
//! refused as a whole.

mod accounts;
mod columns;
mod doubled_columns;
mod encoding;
mod error_values;
mod html;
mod items;
mod json;
mod limits;
mod parcels;
mod people;
mod preview;
mod product_counts;
mod product_matching;
mod product_plan;
mod product_queries;
mod product_skus;
mod products;
#[cfg(test)]
mod resaved_tests;
mod table;
mod unclear_consent;
mod words;
mod workbook;

use std::borrow::Cow;
use std::fmt;

use icu_normalizer::ComposingNormalizerBorrowed;
use livedrop_proto::input::{InputError, trim_invisible};
use livedrop_proto::invalid;

pub use accounts::{ACCOUNT_COLUMNS, FOLLOWER_COLUMNS};
pub use columns::{Assignment, Column, ListKind};
pub use limits::{UPLOAD_ROWS_MAX, exceeds_json_values};
pub use parcels::{PARCEL_COLUMNS, excel_rows, phone_cell, quoted_cell, shipment_row, shipments_csv};
pub use people::PEOPLE_COLUMNS;
pub use preview::{Defaults, PreviewRow};
pub use product_plan::{PlanOptions, ProductPlan};
pub use products::{CatalogProduct, PRODUCT_COLUMNS};
pub use workbook::{Sheet, SheetTable, while_wanted};

use columns::{ASSIGNED, Renames};
use json::JsonList;
use table::Table;

/// The characters of a heading that are read.
const HEADING_MAX: usize = 1_000;

/// Decodes a small text file: UTF-8, or UTF-16 with a byte order mark.
pub fn text(bytes: &[u8]) -> Result<String, InputError> {
    encoding::decode(bytes, None)
}

/// Decodes a file that was sent to a node.
pub fn upload_text(bytes: &[u8], encoding: Option<&str>) -> Result<String, InputError> {
    limits::ensure_small_file(bytes)?;
    let text = encoding::decode(bytes, encoding)?;
    limits::ensure_small_text(text.len())?;
    Ok(text)
}

/// The list in a sheet of a workbook, by default the open one, as text with tabs. `None` for any other kind of file.
pub fn workbook_table(bytes: &[u8], sheet: Option<&str>, known: &[&[&str]]) -> Option<Result<SheetTable, InputError>> {
    workbook::is_workbook(bytes).then(|| workbook::table(bytes, sheet, known))
}

/// How a file is read.
#[derive(Clone, Copy, Default)]
pub struct ReadOptions<'a> {
    /// The encoding that the user names, as in `windows-1250`.
    pub encoding: Option<&'a str>,
    /// The sheet of a workbook, instead of the open one.
    pub sheet: Option<&'a str>,
    /// Whether it was sent to a node, so that more limits apply.
    pub is_upload: bool,
}

impl ReadOptions<'_> {
    /// For a file that was sent to a node. It has at most [`UPLOAD_ROWS_MAX`] rows.
    pub const UPLOAD: Self = ReadOptions { encoding: None, sheet: None, is_upload: true };
}

/// A parsed file.
pub struct ImportFile {
    text: String,
    /// Whether it was sent to a node, so that more limits apply.
    is_upload: bool,
    layout: Layout,
    renames: Renames,
    /// Given for a workbook.
    sheet: Option<Sheet>,
}

enum Layout {
    Table(Table),
    Json(JsonList),
}

/// The location of an entry in a file.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum EntryLocation {
    Line(u64),
    /// An element of a single JSON document, counted from 1.
    Entry(u64),
}

impl fmt::Display for EntryLocation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            EntryLocation::Line(number) => write!(f, "line {number}"),
            EntryLocation::Entry(number) => write!(f, "entry {number}"),
        }
    }
}

/// An entry of a list, or why it is invalid.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Entry<T> {
    pub location: EntryLocation,
    /// How much of the file has been read, in the unit of [`ImportFile::total_length`].
    pub position: usize,
    pub result: Result<T, InputError>,
}

impl<T> Entry<T> {
    pub fn and_then<U>(self, then: impl FnOnce(T) -> Result<U, InputError>) -> Entry<U> {
        Entry { location: self.location, position: self.position, result: self.result.and_then(then) }
    }
}

impl ImportFile {
    /// `known` has the columns that the caller looks for, each with its aliases: the row with most of them is the
    /// header.
    ///
    /// Errors: the file is empty, not text, in another encoding, or JSON that is incomplete or follows other lines.
    pub fn read(bytes: Vec<u8>, known: &[&[&str]]) -> Result<Self, InputError> {
        Self::read_with(bytes, ReadOptions::default(), known)
    }

    pub fn read_with(bytes: Vec<u8>, options: ReadOptions, known: &[&[&str]]) -> Result<Self, InputError> {
        let ReadOptions { encoding, sheet, is_upload } = options;
        let (text, sheet) = match workbook_table(&bytes, sheet, known).transpose()? {
            Some(table) => (table.text?, Some(table.sheet)),
            None if sheet.is_some() => {
                return Err(invalid!(
                    "input-sheet-no-workbook",
                    "it is no workbook, so it has no sheets to choose from"
                ));
            }
            None if is_upload => (upload_text(&bytes, encoding)?, None),
            None => (encoding::decode(&bytes, encoding)?, None),
        };
        drop(bytes);

        let file = ImportFile { sheet, ..Self::parse(text, known, is_upload)? };
        if is_upload {
            file.ensure_short()?;
        }
        Ok(file)
    }

    fn parse(text: String, known: &[&[&str]], is_upload: bool) -> Result<Self, InputError> {
        // macOS writes `é` as two characters. The same name must not be another one in a second file.
        let mut text = match ComposingNormalizerBorrowed::new_nfc().normalize(&text) {
            Cow::Owned(composed) => composed,
            Cow::Borrowed(_) => text,
        };
        text.shrink_to_fit();
        if is_upload {
            limits::ensure_small_text(text.len())?;
        }
        let begin = trim_invisible(&text);
        if begin.is_empty() {
            return Err(invalid!("input-file-empty", "there is nothing in it"));
        }
        let layout = match begin.starts_with(['{', '[']) {
            true => Layout::Json(JsonList::detect(&text)?),
            false if json::begins_later(begin) => {
                return Err(invalid!(
                    "input-file-first-line",
                    "its first line is not JSON, but others are; remove that line"
                ));
            }
            false => Layout::Table(Table::detect(&text, known)?),
        };
        Ok(ImportFile { text, is_upload, layout, renames: Renames::default(), sheet: None })
    }

    /// Which part of a workbook was read.
    pub fn sheet(&self) -> Option<&Sheet> {
        self.sheet.as_ref()
    }

    /// In the unit of [`Entry::position`].
    pub fn total_length(&self) -> usize {
        self.text.len()
    }

    /// Whether one of these columns exists. In JSON some entries may lack a field.
    pub fn has_column(&self, names: &[&str]) -> bool {
        match &self.layout {
            Layout::Table(table) => table.header.iter().any(|name| is_known(name, &[names])),
            Layout::Json(_) => true,
        }
    }

    /// All entries in order, without empty rows. A row with an error value, such as `#N/A`, is invalid.
    pub fn records(&self) -> Box<dyn Iterator<Item = Entry<Record>> + '_> {
        let checked = |record: Record| record.error_value().map_or(Ok(record), Err);
        Box::new(self.raw_records().map(move |entry| entry.and_then(checked)))
    }

    /// The same with the rows that have error values, whose other cells still say something about the list.
    fn raw_records(&self) -> Box<dyn Iterator<Item = Entry<Record>> + '_> {
        match &self.layout {
            Layout::Table(table) if self.is_upload => {
                Box::new(table.records(&self.text).map(|entry| entry.and_then(limits::small_row)))
            }
            Layout::Table(table) => Box::new(table.records(&self.text)),
            Layout::Json(documents) => {
                Box::new(documents.records(&self.text).map(|entry| entry.and_then(|it| Ok(self.renames.apply_to(it)))))
            }
        }
    }
}

/// A row of a table, or a JSON object.
#[derive(Debug, Clone)]
pub struct Record {
    /// Names normalized by [`normalize_column`]; none in a table without a header.
    names: std::sync::Arc<[String]>,
    values: csv::StringRecord,
    /// The JSON object, if it is one.
    json: Option<serde_json::Value>,
}

impl Record {
    /// The value of the first of these columns that is not empty. Those that were assigned by hand go first.
    fn get(&self, names: &[&str]) -> Option<&str> {
        self.find(names).map(|(_, value)| value)
    }

    /// As [`get`](Record::get), with the name of the column.
    fn find(&self, names: &[&str]) -> Option<(&str, &str)> {
        let value = |alias: &&str| {
            let columns = self.names.iter().zip(&self.values);
            let mut named = columns.filter(|(name, _)| fits(name.as_bytes(), alias.as_bytes()));
            named.find_map(|(name, value)| Some((name.as_str(), cell(value)?)))
        };
        let is_assigned = |(name, _): &(&str, &str)| name.starts_with(ASSIGNED) && is_known(name, &[names]);
        self.cells().find(is_assigned).or_else(|| names.iter().find_map(value))
    }

    /// The values of all of these columns.
    fn all<'a>(&'a self, names: &'a [&'a str]) -> impl Iterator<Item = &'a str> {
        self.cells().filter(move |(name, _)| is_known(name, &[names])).map(|(_, value)| value)
    }

    /// Whether it has one of these columns, even if that is empty.
    fn has(&self, names: &[&str]) -> bool {
        self.names.iter().any(|name| is_known(name, &[names]))
    }

    /// The values of columns whose names are not known, and that the user has not ignored.
    fn unknown_cells<'a>(&'a self, known: &'a [&'a [&'a str]]) -> impl Iterator<Item = (&'a str, &'a str)> {
        self.cells().filter(move |(name, _)| !name.is_empty() && !is_known(name, known))
    }

    /// All values with the names of their columns, which are empty for those without one.
    fn cells(&self) -> impl Iterator<Item = (&str, &str)> {
        let names = self.names.iter().map(String::as_str).chain(std::iter::repeat(""));
        names.zip(&self.values).filter_map(|(name, value)| Some((name, cell(value)?)))
    }

    /// The values of columns without names.
    fn unnamed_values(&self) -> impl Iterator<Item = &str> {
        self.values.iter().filter(|_| self.names.is_empty()).filter_map(cell)
    }
}

/// Whether a normalized name of a column is one of those that a caller looks for.
fn is_known(name: &str, known: &[&[&str]]) -> bool {
    let name = name.trim_start_matches(ASSIGNED).as_bytes();
    known.iter().any(|names| names.iter().any(|alias| fits(name, alias.as_bytes())))
}

/// In an alias, `#` stands for a number, a last `$` for the code of a currency, and a last `*` for anything.
fn fits(name: &[u8], alias: &[u8]) -> bool {
    match (name, alias) {
        ([], []) | (_, [b'*']) => true,
        (_, [b'$']) => words::currency_codes().any(|code| code.as_bytes().eq_ignore_ascii_case(name)),
        ([b'0'..=b'9', rest @ ..], [b'#', after @ ..]) => fits(rest, after) || fits(rest, alias),
        ([letter, rest @ ..], [expected, after @ ..]) => *letter == *expected && fits(rest, after),
        _ => false,
    }
}

/// The text of a cell, if it has one. Databases export an empty cell as `NULL` or `\N`, and label programs write
/// `="0034"` so that spreadsheets keep the zeros.
fn cell(value: &str) -> Option<&str> {
    let value = trim_invisible(value);
    let quoted = value.strip_prefix("=\"").and_then(|rest| rest.strip_suffix('"')).filter(|text| !text.contains('"'));
    Some(quoted.unwrap_or(value)).filter(|text| !matches!(*text, "" | "NULL" | "\\N"))
}

fn total_row() -> InputError {
    invalid!("input-skip-total", "it is the sum of other rows")
}

/// Whether the text has no replacement characters.
fn whole(text: &str) -> Result<&str, InputError> {
    match text.contains(char::REPLACEMENT_CHARACTER) {
        true => {
            let text: String = text.chars().take(60).collect();
            Err(invalid!("input-unreadable", "`{text}` has an unreadable character", text))
        }
        false => Ok(text),
    }
}

/// Normalizes a column name, because programs differ: `E-Mail Address` and `email_address` become `emailaddress`.
fn normalize_column(name: &str) -> String {
    shortened(name).chars().filter(|letter| letter.is_alphanumeric()).flat_map(char::to_lowercase).collect()
}

/// The part of a heading that is read and shown.
fn shortened(heading: &str) -> &str {
    let heading = trim_invisible(heading);
    heading.char_indices().nth(HEADING_MAX).map_or(heading, |(end, _)| &heading[..end])
}
