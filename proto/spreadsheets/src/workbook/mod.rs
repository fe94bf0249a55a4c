//! Workbooks (`.xlsx`). What one sheet shows becomes a table with tabs, which is then read like any other.
//!
//! A formula counts with the result that the spreadsheet program has saved.

mod budget;
mod cells;
mod headings;
mod merges;
mod number_format;
mod view;

use calamine::{Reader, SheetType, SheetVisible, Xlsx, XlsxError};
use livedrop_proto::invalid;
use livedrop_proto::rest::sheets::SheetRead;

use super::InputError;
use super::table::Table;
use budget::{Budget, Metered, UNPACKED_MAX};
use view::View;

pub use budget::while_wanted;

const SHEETS_MAX: usize = 50;
/// The characters of a sheet's name. Excel allows 31, and other programs a few more.
const NAME_MAX: usize = 255;

const ZIP: &[u8] = b"PK\x03\x04";
/// The container of workbooks with a password, and of those from before 2007.
const COMPOUND_FILE: &[u8] = b"\xd0\xcf\x11\xe0";

type Workbook<'a> = Xlsx<Metered<'a>>;

/// Which part of a workbook was read.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Sheet {
    pub name: String,
    /// All visible sheets in their order, including this one.
    pub all: Vec<String>,
    /// The rows that were left out, because a filter or the author hides them.
    pub hidden_rows: u64,
    /// The columns that were left out, because they are hidden.
    pub hidden_columns: u64,
}

/// A sheet with its list, or why it has none. Another sheet may then have one.
pub struct SheetTable {
    pub sheet: Sheet,
    pub text: Result<String, InputError>,
}

impl From<&Sheet> for SheetRead {
    fn from(sheet: &Sheet) -> Self {
        SheetRead::builder()
            .name(sheet.name.clone())
            .others(sheet.others().map(str::to_owned).collect())
            .hidden_rows(sheet.hidden_rows)
            .hidden_columns(sheet.hidden_columns)
            .build()
    }
}

impl Sheet {
    pub fn others(&self) -> impl Iterator<Item = &str> {
        self.all.iter().map(String::as_str).filter(|name| *name != self.name)
    }

    /// What was left out, if anything.
    pub fn notes(&self) -> Vec<InputError> {
        let mut notes = Vec::new();
        if self.all.len() > 1 {
            let name = &self.name;
            let others = listed(self.others());
            notes.push(invalid!("input-note-sheets", "only the sheet `{name}` is read, not {others}", name, others));
        }
        if let count @ 1.. = self.hidden_rows {
            notes.push(invalid!("input-note-hidden-rows", "hidden rows are left out: {count}", count));
        }
        if let count @ 1.. = self.hidden_columns {
            notes.push(invalid!("input-note-hidden-columns", "hidden columns are left out: {count}", count));
        }
        notes
    }

    fn ensure_rows(&self, text: String, known: &[&[&str]]) -> Result<String, InputError> {
        let name = &self.name;
        if self.hidden_rows > 0 && Table::detect(&text, known)?.records(&text).next().is_none() {
            return Err(invalid!(
                "input-sheet-filtered",
                "every row of its sheet `{name}` is hidden; change the filter, and save it again",
                name
            ));
        }
        if text.trim().is_empty() && self.all.len() > 1 {
            let others = listed(self.others());
            return Err(invalid!(
                "input-sheet-empty",
                "its sheet `{name}` is empty; it also has {others}",
                name,
                others
            ));
        }
        if text.trim().is_empty() {
            return Err(invalid!("input-file-empty", "there is nothing in it"));
        }
        Ok(text)
    }
}

fn listed<'a>(names: impl Iterator<Item = &'a str>) -> String {
    names.map(|name| format!("`{name}`")).collect::<Vec<_>>().join(", ")
}

pub(super) fn is_workbook(bytes: &[u8]) -> bool {
    bytes.starts_with(ZIP) || bytes.starts_with(COMPOUND_FILE)
}

/// The sheet with this name, or else the one that was open when the workbook was saved.
pub(super) fn table(bytes: &[u8], name: Option<&str>, known: &[&[&str]]) -> Result<SheetTable, InputError> {
    let budget = if bytes.starts_with(ZIP) { Budget::measure(bytes)? } else { Budget::default() };
    let table = read_sheet(bytes, name, known, &budget);

    // The library reports a refused read as a damaged file, or goes on without that part.
    if budget.is_exceeded() { Err(too_large()) } else { table }
}

fn read_sheet(bytes: &[u8], name: Option<&str>, known: &[&[&str]], budget: &Budget) -> Result<SheetTable, InputError> {
    let mut workbook = open(budget.meter(bytes))?;
    budget.begin_sheets();
    let visible = visible_sheets(&workbook)?;
    let unlimited = Budget::default();
    let mut view = View::read(bytes, &unlimited)?;

    let (position, name) = match name {
        Some(name) => named(&visible, name)?,
        // A chart may be open, which has no cells.
        None => visible.iter().find(|(position, _)| *position == view.open_sheet).unwrap_or(&visible[0]),
    };
    let layout = view.layout(*position)?;
    let read = cells::read(&mut workbook, name, &layout, known);

    let sheet = Sheet {
        name: name.clone(),
        all: visible.iter().map(|(_, name)| name.clone()).collect(),
        hidden_rows: read.as_ref().map_or(0, |read| read.hidden_rows),
        hidden_columns: read.as_ref().map_or(0, |read| read.hidden_columns.len() as u64),
    };
    let text = read.and_then(|read| sheet.ensure_rows(read.text, known));
    Ok(SheetTable { sheet, text })
}

/// The name of each sheet that shows cells, after its position among all sheets. There is at least one.
fn visible_sheets(workbook: &Workbook<'_>) -> Result<Vec<(usize, String)>, InputError> {
    let sheets = workbook.sheets_metadata().iter().enumerate();
    let shown = sheets.filter(|(_, sheet)| sheet.typ == SheetType::WorkSheet && sheet.visible == SheetVisible::Visible);
    let visible: Vec<(usize, String)> = shown.map(|(position, sheet)| (position, sheet.name.clone())).collect();

    if visible.len() > SHEETS_MAX {
        return Err(too_large());
    }
    if visible.is_empty() || visible.iter().any(|(_, name)| name.chars().count() > NAME_MAX) {
        return Err(unreadable());
    }
    Ok(visible)
}

/// Spreadsheets ignore the case of these names, and nobody sees a space at the end of one.
fn named<'a>(visible: &'a [(usize, String)], name: &str) -> Result<&'a (usize, String), InputError> {
    let exact = visible.iter().find(|(_, other)| other == name);
    let similar = || visible.iter().find(|(_, other)| other.trim().to_lowercase() == name.trim().to_lowercase());
    exact.or_else(similar).ok_or_else(|| {
        let name: String = name.chars().take(NAME_MAX).collect();
        let sheets = listed(visible.iter().map(|(_, name)| name.as_str()));
        invalid!("input-sheet-missing", "it has no sheet `{name}`, only {sheets}", name, sheets)
    })
}

fn open(file: Metered<'_>) -> Result<Workbook<'_>, InputError> {
    match Xlsx::new(file) {
        Ok(workbook) if !workbook.sheets_metadata().is_empty() => Ok(workbook),
        Err(XlsxError::Password) => {
            Err(invalid!("input-file-password", "it is protected by a password; save a copy without one"))
        }
        _ => Err(unreadable()),
    }
}

fn unreadable() -> InputError {
    invalid!(
        "input-file-archive",
        "it is no .xlsx workbook, or a damaged one; open it, and save it as .xlsx or CSV UTF-8"
    )
}

fn too_large() -> InputError {
    let size = UNPACKED_MAX >> 20;
    invalid!(
        "input-file-unpacked",
        "it is too large a workbook (at most {size} MiB unpacked); copy the list into a new one",
        size
    )
}

#[cfg(test)]
mod tests;
