//! What its author saw of a workbook: the open sheet, and which of its cells are hidden, merged or formulas.
//!
//! Each part is read once here, so the size that [`Budget::measure`] has accepted bounds the work.

use std::io::{BufReader, Read};
use std::str::FromStr;

use quick_xml::events::{BytesStart, Event};
use quick_xml::{Reader, XmlVersion};
use zip::ZipArchive;

use super::super::limits::COLUMNS_MAX;
use super::budget::{Budget, DESCRIPTION_MAX, Metered, UNPACKED_MAX};
use super::{InputError, too_large, unreadable};

/// As in Excel.
const ROWS_MAX: usize = 1 << 20;

/// The most formulas of a sheet, and the most merged ranges.
const LISTED_MAX: usize = 1 << 20;

/// The row and the column of a cell, counted from 0.
pub(super) type Position = (u32, u32);

#[derive(Clone, Copy)]
pub(super) struct MergedRange {
    pub first: Position,
    pub last: Position,
}

/// What a sheet says about its cells besides their values.
#[derive(Default)]
pub(super) struct SheetLayout {
    /// For each row up to the last hidden one, whether a filter or its author hides it.
    pub hidden_rows: Vec<bool>,
    /// The first and the last column of each hidden range, in order.
    hidden_columns: Vec<(u32, u32)>,
    /// In the order of their first cells.
    pub merged: Vec<MergedRange>,
    /// In order.
    pub formulas: Vec<Position>,
    /// Whether the workbook asks to be calculated when it is opened. Its program has then saved 0 for every result.
    pub is_uncalculated: bool,
}

impl SheetLayout {
    pub fn hides_column(&self, column: u32) -> bool {
        let next = self.hidden_columns.partition_point(|(_, last)| *last < column);
        self.hidden_columns.get(next).is_some_and(|(first, _)| *first <= column)
    }
}

pub(super) struct View<'a> {
    archive: ZipArchive<Metered<'a>>,
    /// The folder and the name of the part that lists the sheets, as `xl/` and `workbook.xml`.
    folder: String,
    main_part: String,
    /// The position of the open sheet among all sheets.
    pub open_sheet: usize,
    /// For each sheet, the id of the relationship that names its part.
    relationships: Vec<String>,
    is_uncalculated: bool,
}

impl<'a> View<'a> {
    pub fn read(bytes: &'a [u8], unlimited: &'a Budget) -> Result<Self, InputError> {
        let mut archive = ZipArchive::new(unlimited.meter(bytes)).map_err(|_| unreadable())?;
        let is_main = |link: &BytesStart| attribute(link, "Type").is_some_and(|kind| kind.ends_with("/officeDocument"));
        let path = target(&mut archive, "_rels/.rels", is_main)?;
        let path = path.trim_start_matches('/');
        let (folder, main_part) = path.split_at(path.rfind('/').map_or(0, |slash| slash + 1));

        let mut open_sheet: Option<usize> = None;
        let mut relationships = Vec::new();
        let mut is_uncalculated = false;
        visit(&mut archive, path, DESCRIPTION_MAX, |element| match element.local_name().as_ref() {
            "workbookView" if open_sheet.is_none() => open_sheet = Some(number(element, "activeTab").unwrap_or(0)),
            "calcPr" => is_uncalculated = is_set(element, "fullCalcOnLoad"),
            "sheet" => relationships.push(attribute(element, "id").unwrap_or_default()),
            _ => {}
        })?;

        Ok(View {
            archive,
            folder: folder.to_owned(),
            main_part: main_part.to_owned(),
            open_sheet: open_sheet.unwrap_or(0),
            relationships,
            is_uncalculated,
        })
    }

    /// `sheet` is a position among all sheets.
    pub fn layout(&mut self, sheet: usize) -> Result<SheetLayout, InputError> {
        let id = self.relationships.get(sheet).ok_or_else(unreadable)?;
        let links = format!("{}_rels/{}.rels", self.folder, self.main_part);
        let path = target(&mut self.archive, &links, |link| attribute(link, "Id").as_ref() == Some(id))?;
        let path = path.strip_prefix('/').map_or_else(|| format!("{}{path}", self.folder), str::to_owned);

        let mut layout = SheetLayout { is_uncalculated: self.is_uncalculated, ..SheetLayout::default() };
        // A row or a cell without a position follows the one before it. Both are counted from 1 here.
        let mut row: u32 = 0;
        let mut column: u32 = 0;
        visit(&mut self.archive, &path, UNPACKED_MAX, |element| match element.local_name().as_ref() {
            "col" if is_hidden(element, "width") && layout.hidden_columns.len() < COLUMNS_MAX => {
                let index = |name| number::<u32>(element, name)?.checked_sub(1);
                layout.hidden_columns.extend(index("min").zip(index("max")));
            }
            "row" => {
                row = number(element, "r").unwrap_or(row.saturating_add(1));
                column = 0;
                if is_hidden(element, "ht") && (1..=ROWS_MAX).contains(&(row as usize)) {
                    layout.hidden_rows.resize(layout.hidden_rows.len().max(row as usize), false);
                    layout.hidden_rows[row as usize - 1] = true;
                }
            }
            "c" => {
                let named = attribute(element, "r").and_then(|name| position(&name));
                column = named.map_or(column, |(_, index)| index).saturating_add(1);
            }
            "f" if column > 0 && layout.formulas.len() < LISTED_MAX => {
                layout.formulas.push((row.saturating_sub(1), column - 1));
            }
            // Formulas in extensions belong to no cell.
            "extLst" => column = 0,
            "mergeCell" if layout.merged.len() < LISTED_MAX => layout.merged.extend(merged_range(element)),
            _ => {}
        })?;
        if layout.formulas.len() == LISTED_MAX || layout.merged.len() == LISTED_MAX {
            return Err(too_large());
        }

        layout.hidden_columns.sort_unstable();
        layout.formulas.sort_unstable();
        layout.merged.sort_unstable_by_key(|range| range.first);
        Ok(layout)
    }
}

/// A row or a column is also hidden by dragging its size to zero.
fn is_hidden(element: &BytesStart, size: &str) -> bool {
    is_set(element, "hidden") || number::<f64>(element, size) == Some(0.0)
}

fn merged_range(element: &BytesStart) -> Option<MergedRange> {
    let range = attribute(element, "ref")?;
    let (first, last) = range.split_once(':')?;
    Some(MergedRange { first: position(first)?, last: position(last)? })
}

/// Parses a name such as `B7`.
fn position(name: &str) -> Option<Position> {
    let (letters, digits) = name.split_at(name.find(|letter: char| letter.is_ascii_digit())?);
    let add = |column: u32, letter: char| column.checked_mul(26)?.checked_add(letter.to_digit(36)? - 9);
    let column = letters.chars().try_fold(0, add)?;
    Some((digits.parse::<u32>().ok()?.checked_sub(1)?, column.checked_sub(1)?))
}

/// The path that the first matching relationship in a part leads to.
fn target(
    archive: &mut ZipArchive<Metered<'_>>,
    part: &str,
    is_wanted: impl Fn(&BytesStart) -> bool,
) -> Result<String, InputError> {
    let mut found = None;
    visit(archive, part, DESCRIPTION_MAX, |element| {
        if found.is_none() && is_wanted(element) {
            found = attribute(element, "Target");
        }
    })?;
    found.ok_or_else(unreadable)
}

/// Calls `each` with the opening tags of a part.
fn visit(
    archive: &mut ZipArchive<Metered<'_>>,
    path: &str,
    bytes_max: u64,
    mut each: impl FnMut(&BytesStart),
) -> Result<(), InputError> {
    // Paths ignore case, and some programs on Windows write backslashes.
    let is_named = |name: &[u8]| String::from_utf8_lossy(name).replace('\\', "/").eq_ignore_ascii_case(path);
    let index = archive.file_names_raw().position(is_named).ok_or_else(unreadable)?;
    let part = archive.by_index(index).map_err(|_| unreadable())?;

    let mut reader = Reader::from_reader(BufReader::new(part.take(bytes_max)));
    reader.config_mut().check_end_names = false;
    let mut buffer = Vec::new();
    loop {
        buffer.clear();
        match reader.read_event_into(&mut buffer).map_err(|_| unreadable())? {
            Event::Start(element) | Event::Empty(element) => each(&element),
            Event::Eof => return Ok(()),
            _ => {}
        }
    }
}

fn attribute(element: &BytesStart, name: &str) -> Option<String> {
    let mut attributes = element.attributes();
    // The search for repeated names takes quadratic time.
    let found = attributes.with_checks(false).map_while(Result::ok).find(|it| it.key.local_name().as_ref() == name)?;
    Some(found.normalized_value(XmlVersion::Implicit1_0).ok()?.into_owned())
}

fn is_set(element: &BytesStart, name: &str) -> bool {
    attribute(element, name).is_some_and(|value| value == "1" || value == "true")
}

fn number<T: FromStr>(element: &BytesStart, name: &str) -> Option<T> {
    attribute(element, name)?.parse().ok()
}
