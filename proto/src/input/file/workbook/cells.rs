//! Writes the visible rows of a sheet as a table with tabs, each cell as it is shown.

use std::collections::HashMap;
use std::fmt::Write;

use calamine::{DataRef, Style};

use super::super::error_values::HIDDEN_NAME;
use super::super::table::HEADER_SEARCH_ROWS;
use super::super::{InputError, is_known, limits, normalize_column, products};
use super::number_format::{NumberFormat, Options};
use super::{Workbook, too_large, unreadable};

const CELLS_MAX: usize = 10_000_000;
/// The built-in formats that follow the reader's country, with what they are shown as here.
const LOCAL_FORMATS: [(u32, &str); 2] = [(14, "yyyy-mm-dd"), (22, "yyyy-mm-dd hh:mm")];

/// Empty and hidden rows stay as empty lines, so that a line has the number of its row.
#[derive(Default)]
pub(super) struct SheetText {
    pub text: String,
    /// Only those that have something in them.
    pub hidden_rows: u64,
    /// The row and the column of the last cell that was written.
    position: (u32, u32),
}

pub(super) fn read(
    workbook: &mut Workbook<'_>,
    name: &str,
    hidden: &[bool],
    known: &[&[&str]],
) -> Result<SheetText, InputError> {
    let is_1904 = workbook.has_1904_epoch();
    let mut cells = workbook.worksheet_cells_reader(name).map_err(|_| unreadable())?;
    let mut formats = Formats::default();
    let mut headings = Headings::default();
    let mut sheet = SheetText::default();
    let mut cells_left = CELLS_MAX;
    let mut last_hidden_row = None;
    let mut is_name_hidden = false;

    while let Some((cell, style)) = cells.next_cell_with_style_id().map_err(|_| unreadable())? {
        cells_left = cells_left.checked_sub(1).ok_or_else(too_large)?;
        let (row, column) = cell.get_position();
        let value = cell.get_value();
        if matches!(value, DataRef::Empty | DataRef::SharedString("")) {
            continue;
        }

        if hidden.get(row as usize) == Some(&true) {
            sheet.hidden_rows += u64::from(last_hidden_row.replace(row) != Some(row));
            is_name_hidden |= headings.product_name() == Some(column);
            continue;
        }

        let options = Options { is_1904, is_parsed: !headings.texts.contains(&column) };
        let text = shown(value, formats.of(style, cells.styles()), options);
        if text.is_empty() {
            continue;
        }
        headings.note(row, column, &text, known);

        // A row without a name is a variant of the product above it, which must not become the last visible one.
        if let Some(name_column) = headings.product_name()
            && column >= name_column
            && std::mem::take(&mut is_name_hidden)
            && column > name_column
        {
            sheet.write(row, name_column, HIDDEN_NAME)?;
        }
        sheet.write(row, column, &text)?;
    }
    Ok(sheet)
}

impl SheetText {
    fn write(&mut self, row: u32, column: u32, value: &str) -> Result<(), InputError> {
        if (row, column) < self.position {
            return Err(unreadable());
        }
        let (last_row, last_column) = std::mem::replace(&mut self.position, (row, column));
        let rows = (row - last_row) as usize;
        let columns = (if rows > 0 { column } else { column - last_column }) as usize;
        limits::ensure_small_text(self.text.len() + rows + columns + value.len())?;

        self.text.extend(std::iter::repeat_n('\n', rows));
        self.text.extend(std::iter::repeat_n('\t', columns));
        if value.contains(['"', '\t', '\r', '\n', ',', ';', '|']) || value.starts_with(['[', '{']) {
            write!(self.text, "\"{}\"", value.replace('"', "\"\"")).expect("writing to memory cannot fail");
        } else {
            self.text.push_str(value);
        }
        Ok(())
    }
}

fn shown(value: &DataRef, format: &NumberFormat, options: Options) -> String {
    match value {
        DataRef::Empty => String::new(),
        DataRef::SharedString(text) => (*text).to_owned(),
        DataRef::String(text) | DataRef::DateTimeIso(text) | DataRef::DurationIso(text) => text.clone(),
        DataRef::Bool(is_true) => is_true.to_string().to_uppercase(),
        DataRef::Error(error) => error.to_string(),
        DataRef::Int(number) => format.show(*number as f64, options),
        DataRef::Float(number) => format.show(*number, options),
        DataRef::DateTime(moment) => format.show(moment.as_f64(), options),
    }
}

/// The number format of each style, parsed when it is first needed.
#[derive(Default)]
struct Formats(HashMap<usize, NumberFormat>);

impl Formats {
    fn of(&mut self, style: usize, styles: &[Style]) -> &NumberFormat {
        // All styles that do not exist share one entry.
        self.0.entry(style.min(styles.len())).or_insert_with(|| {
            let Some(format) = styles.get(style).and_then(|style| style.number_format.as_ref()) else {
                return NumberFormat::default();
            };
            let local = LOCAL_FORMATS.into_iter().find(|(id, _)| format.format_id == Some(*id));
            NumberFormat::parse(local.map_or(format.format_code.as_str(), |(_, code)| code))
        })
    }
}

/// What the headings in the first rows say about the columns of a list of products.
#[derive(Default)]
struct Headings {
    /// The number of rows so far, and the last of them.
    rows: usize,
    last_row: Option<u32>,
    /// Columns whose numbers are never parsed, such as sizes.
    texts: Vec<u32>,
    name: Option<u32>,
    /// Whether a column says which product a variant belongs to, so that the order of the rows does not matter.
    has_parents: bool,
}

impl Headings {
    fn note(&mut self, row: u32, column: u32, text: &str, known: &[&[&str]]) {
        self.rows += usize::from(self.last_row.replace(row) != Some(row));
        if self.rows > HEADER_SEARCH_ROWS || self.texts.len() > HEADER_SEARCH_ROWS || !known.contains(&products::NAME) {
            return;
        }

        let heading = normalize_column(text);
        if is_known(&heading, products::TEXT_COLUMNS) {
            self.texts.push(column);
        }
        if is_known(&heading, &[products::NAME]) {
            self.name.get_or_insert(column);
        }
        self.has_parents |= is_known(&heading, products::PARENT_COLUMNS);
    }

    /// The column in which a row may leave out the name of the product above it.
    fn product_name(&self) -> Option<u32> {
        if self.has_parents { None } else { self.name }
    }
}
