//! Workbooks (`.xlsx`). The sheet with the list becomes a table with tabs, which is then read like any other.
//!
//! A formula counts with the result that the spreadsheet program has saved.

mod budget;

use std::fmt::Write;

use calamine::{DataRef, Reader, SheetType, SheetVisible, Xlsx, XlsxError};

use super::table::Table;
use super::{InputError, is_known, limits};
use budget::{Budget, Metered, UNPACKED_MAX};

pub use budget::while_wanted;

const SHEETS_MAX: usize = 50;
/// The cells of all sheets together.
const CELLS_MAX: usize = 10_000_000;
/// A spreadsheet keeps 15 digits of a number.
const EXACT_MAX: f64 = 1e15;

const ZIP: &[u8] = b"PK\x03\x04";
/// The container of workbooks with a password, and of those from before 2007.
const COMPOUND_FILE: &[u8] = b"\xd0\xcf\x11\xe0";

type Workbook<'a> = Xlsx<Metered<'a>>;

pub(super) fn is_workbook(bytes: &[u8]) -> bool {
    bytes.starts_with(ZIP) || bytes.starts_with(COMPOUND_FILE)
}

/// The visible sheet that has most of the `known` columns.
pub(super) fn table(bytes: &[u8], known: &[&[&str]]) -> Result<String, InputError> {
    let budget = if bytes.starts_with(ZIP) { Budget::measure(bytes)? } else { Budget::default() };
    let table = find_table(bytes, known, &budget);

    // The library reports a refused read as a damaged file, or goes on without that part.
    if budget.is_exceeded() { Err(too_large()) } else { table }
}

fn find_table(bytes: &[u8], known: &[&[&str]], budget: &Budget) -> Result<String, InputError> {
    let mut workbook = open(budget.meter(bytes))?;
    budget.begin_sheets();

    let sheets = workbook.sheets_metadata().iter();
    let shown = sheets.filter(|sheet| sheet.typ == SheetType::WorkSheet && sheet.visible == SheetVisible::Visible);
    let names: Vec<String> = shown.map(|sheet| sheet.name.clone()).collect();
    if names.len() > SHEETS_MAX {
        return Err(too_large());
    }

    let mut best = Candidates::default();
    let mut cells_left = CELLS_MAX;
    for name in names {
        let text = sheet_text(&mut workbook, &name, &mut cells_left)?;
        // Any number of cells can name one long text.
        budget.spend(text.len() as u64).map_err(|_| too_large())?;

        let table = Table::detect(&text, known)?;
        let columns = table.header.iter().filter(|heading| is_known(heading, known)).count();
        if table.records(&text).next().is_some() {
            best.add(name, columns, text);
        } else if best.names.is_empty() {
            best.text = text;
        }
    }

    if best.names.len() > 1 {
        let sheets: String = best.names.join(", ").chars().take(200).collect();
        return Err(invalid!(
            "input-file-sheets",
            "several of its sheets may have the list ({sheets}); save the right one as a file of its own",
            sheets
        ));
    }
    Ok(best.text)
}

/// The sheets with rows that have the most known columns so far, and the text of the first.
#[derive(Default)]
struct Candidates {
    names: Vec<String>,
    columns: usize,
    text: String,
}

impl Candidates {
    fn add(&mut self, name: String, columns: usize, text: String) {
        if self.names.is_empty() || columns > self.columns {
            *self = Candidates { names: vec![name], columns, text };
        } else if columns == self.columns {
            self.names.push(name);
        }
    }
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

/// Empty rows stay, so that a line has the number of its row.
fn sheet_text(workbook: &mut Workbook<'_>, name: &str, cells_left: &mut usize) -> Result<String, InputError> {
    let mut cells = workbook.worksheet_cells_reader(name).map_err(|_| unreadable())?;
    let mut text = String::new();
    let mut position = (0, 0);
    while let Some(cell) = cells.next_cell().map_err(|_| unreadable())? {
        *cells_left = cells_left.checked_sub(1).ok_or_else(too_large)?;
        let value = cell_text(cell.get_value());
        let (row, column) = cell.get_position();
        if value.is_empty() {
            continue;
        }
        if (row, column) < position {
            return Err(unreadable());
        }

        let rows = (row - position.0) as usize;
        let columns = (if rows > 0 { column } else { column - position.1 }) as usize;
        limits::ensure_small_text(text.len() + rows + columns + value.len())?;
        text.extend(std::iter::repeat_n('\n', rows));
        text.extend(std::iter::repeat_n('\t', columns));
        if value.contains(['"', '\t', '\r', '\n', ',', ';', '|']) || value.starts_with(['[', '{']) {
            write!(text, "\"{}\"", value.replace('"', "\"\"")).expect("writing to memory cannot fail");
        } else {
            text.push_str(&value);
        }
        position = (row, column);
    }
    Ok(text)
}

fn cell_text(value: &DataRef) -> String {
    match value {
        DataRef::Empty => String::new(),
        DataRef::SharedString(text) => (*text).to_owned(),
        DataRef::String(text) | DataRef::DateTimeIso(text) | DataRef::DurationIso(text) => text.clone(),
        DataRef::Bool(is_true) => is_true.to_string(),
        DataRef::Int(number) => number.to_string(),
        DataRef::Float(number) => number_text(*number),
        DataRef::Error(error) => error.to_string(),
        DataRef::DateTime(moment) => match moment.to_ymd_hms_milli() {
            (year, month, day, 0, 0, 0, _) => format!("{year:04}-{month:02}-{day:02}"),
            (year, month, day, hour, minute, second, _) => {
                format!("{year:04}-{month:02}-{day:02} {hour:02}:{minute:02}:{second:02}")
            }
        },
    }
}

/// A long number keeps its exponent, which tells the readers that it has lost digits.
fn number_text(number: f64) -> String {
    if number.abs() >= EXACT_MAX {
        return format!("{number:E}").replace('E', "E+");
    }

    // The result of a formula may be 23.799999999999997.
    let rounded: f64 = format!("{number:.14e}").parse().unwrap_or(number);
    let text = rounded.to_string();
    // Three digits after a point could be taken for thousands.
    let is_ambiguous = text.split_once('.').is_some_and(|(_, digits)| digits.len() == 3);
    if is_ambiguous { text + "0" } else { text }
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
