//! Writes the visible cells of a sheet as a table with tabs: amounts and counts as their numbers, and texts as they are
//! shown.

use std::collections::{BTreeMap, HashMap, HashSet};
use std::fmt::Write;

use calamine::{DataRef, Style};

use super::super::error_values::{HIDDEN_NAME, MERGED_NUMBER, UNSAVED_RESULT};
use super::super::{InputError, limits};
use super::headings::{Content, Headings};
use super::merges::Merges;
use super::number_format::NumberFormat;
use super::view::{Position, SheetLayout};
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
    pub hidden_columns: HashSet<u32>,
    /// The last cell that was written.
    position: Position,
}

/// Collects the cells of one row after another.
struct RowReader<'a> {
    layout: &'a SheetLayout,
    headings: Headings<'a>,
    merges: Merges<'a>,
    sheet: SheetText,
    row: Option<u32>,
    /// The visible cells of that row, by their columns.
    cells: BTreeMap<u32, String>,
    last_hidden_row: Option<u32>,
    is_name_hidden: bool,
    /// These bound the work, since shared texts and merged cells are used many times.
    cells_read: usize,
    bytes_read: usize,
}

pub(super) fn read(
    workbook: &mut Workbook<'_>,
    name: &str,
    layout: &SheetLayout,
    known: &[&[&str]],
) -> Result<SheetText, InputError> {
    let mut formats = Formats { is_1904: workbook.has_1904_epoch(), parsed: HashMap::new() };
    let mut cells = workbook.worksheet_cells_reader(name).map_err(|_| unreadable())?;
    let mut reader = RowReader {
        layout,
        headings: Headings::new(known),
        merges: Merges::new(&layout.merged),
        sheet: SheetText::default(),
        row: None,
        cells: BTreeMap::new(),
        last_hidden_row: None,
        is_name_hidden: false,
        cells_read: 0,
        bytes_read: 0,
    };

    while let Some((cell, style)) = cells.next_cell_with_style_id().map_err(|_| unreadable())? {
        reader.add(cell.get_position(), cell.get_value(), formats.of(style, cells.styles()))?;
    }
    reader.end_row()?;
    Ok(reader.sheet)
}

impl RowReader<'_> {
    fn add(&mut self, position: Position, value: &DataRef, format: &NumberFormat) -> Result<(), InputError> {
        let (row, column) = position;
        if self.row != Some(row) {
            self.end_row()?;
            self.row = Some(row);
            self.cells_read += self.merges.begin_row(row);
        }
        self.cells_read += 1;
        if self.cells_read > CELLS_MAX || column as usize >= limits::COLUMNS_MAX {
            return Err(too_large());
        }

        let is_unsaved = self.lacks_result(position, value);
        let is_empty = matches!(value, DataRef::Empty | DataRef::SharedString(""));
        // A cell that a merged range covers may have kept its value, which nobody sees.
        let merged_from = self.merges.first_cell(column);
        if is_empty && !is_unsaved || merged_from.is_some_and(|first| first != position) {
            return Ok(());
        }
        if self.layout.hides_column(column) {
            self.sheet.hidden_columns.insert(column);
            return Ok(());
        }

        let is_row_hidden = self.layout.hidden_rows.get(row as usize) == Some(&true);
        if is_row_hidden {
            self.sheet.hidden_rows += u64::from(self.last_hidden_row.replace(row) != Some(row));
            self.is_name_hidden |= self.headings.product_name == Some(column);
        }
        if is_row_hidden && merged_from.is_none() {
            return Ok(());
        }

        let content = self.headings.content(column);
        let text = if is_unsaved { UNSAVED_RESULT.to_owned() } else { text_of(value, format, content) };
        self.bytes_read += text.len();
        limits::ensure_small_text(self.bytes_read)?;

        self.merges.remember(column, &text);
        if !is_row_hidden && !text.is_empty() {
            self.cells.insert(column, text);
        }
        Ok(())
    }

    /// Whether a cell has a formula that no spreadsheet has calculated.
    fn lacks_result(&self, position: Position, value: &DataRef) -> bool {
        let is_placeholder = match value {
            DataRef::Empty => true,
            DataRef::Float(number) => *number == 0.0 && self.layout.is_uncalculated,
            _ => false,
        };
        is_placeholder && self.layout.formulas.binary_search(&position).is_ok()
    }

    fn end_row(&mut self) -> Result<(), InputError> {
        let mut own = std::mem::take(&mut self.cells);
        let Some(row) = self.row else { return Ok(()) };
        if own.is_empty() {
            return Ok(());
        }
        self.headings.note(&own);

        // A row without a name is a variant of the product above it, which must not become the last visible one.
        let name_column = self.headings.product_name;
        if let Some(column) = name_column
            && std::mem::take(&mut self.is_name_hidden)
        {
            own.entry(column).or_insert_with(|| HIDDEN_NAME.to_owned());
        }

        // A merged cell applies to each of its rows. A count may also be their sum, so it has two readings.
        let mut cells: BTreeMap<u32, &str> = own.iter().map(|(column, text)| (*column, text.as_str())).collect();
        for (column, text) in self.merges.continued(row).filter(|(column, _)| Some(*column) != name_column) {
            let may_count = matches!(self.headings.content(column), Content::Count | Content::Unknown);
            cells.insert(column, if may_count && text.starts_with(char::is_numeric) { MERGED_NUMBER } else { text });
        }
        cells.into_iter().try_for_each(|(column, text)| self.sheet.write(row, column, text))
    }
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

fn text_of(value: &DataRef, format: &NumberFormat, content: Content) -> String {
    match value {
        DataRef::Empty => String::new(),
        DataRef::SharedString(text) => (*text).to_owned(),
        DataRef::String(text) | DataRef::DateTimeIso(text) | DataRef::DurationIso(text) => text.clone(),
        DataRef::Bool(is_true) => is_true.to_string().to_uppercase(),
        DataRef::Error(error) => error.to_string(),
        DataRef::Int(number) => number_text(*number as f64, format, content),
        DataRef::Float(number) => number_text(*number, format, content),
        DataRef::DateTime(moment) => number_text(moment.as_f64(), format, content),
    }
}

fn number_text(number: f64, format: &NumberFormat, content: Content) -> String {
    if content == Content::Text {
        return format.show(number);
    }
    let value = format.value(number);
    if content == Content::Count || number == 0.0 {
        return value;
    }
    if let Some(currency) = &format.currency {
        return format!("{value} {currency}");
    }

    // Leading zeros change no number, and matter if the column is assigned to a text.
    if content == Content::Unknown {
        let shown = format.show(number);
        if shown.trim_start_matches('0') == value {
            return shown;
        }
    }
    value
}

/// The number format of each style, parsed when it is first needed.
struct Formats {
    is_1904: bool,
    parsed: HashMap<usize, NumberFormat>,
}

impl Formats {
    fn of(&mut self, style: usize, styles: &[Style]) -> &NumberFormat {
        // All styles that do not exist share one entry.
        self.parsed.entry(style.min(styles.len())).or_insert_with(|| {
            let Some(format) = styles.get(style).and_then(|style| style.number_format.as_ref()) else {
                return NumberFormat::default();
            };
            let local = LOCAL_FORMATS.into_iter().find(|(id, _)| format.format_id == Some(*id));
            NumberFormat::parse(local.map_or(format.format_code.as_str(), |(_, code)| code), self.is_1904)
        })
    }
}
