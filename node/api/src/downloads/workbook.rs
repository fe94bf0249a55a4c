//! Converts CSV to a workbook (Office Open XML) as it arrives, without a temporary file.
//!
//! Cells are written as text, numbers or dates, and never as formulas or links.

use std::collections::BTreeMap;
use std::io::{self, Write};
use std::sync::{Arc, Mutex, PoisonError};

use bytes::Bytes;
use csv::{ReaderBuilder, StringRecord};
use jiff::Timestamp;
use jiff::tz::TimeZone;
use livedrop_pages_interface::columns::{Column, ColumnKind, columns};
use rust_xlsxwriter::{ExcelDateTime, Format, FormatAlign, Workbook, Worksheet, XlsxError};

/// The format's limit, including the header. A longer table continues on another sheet.
const SHEET_ROWS_MAX: u32 = 1 << 20;
/// A cell holds 32,767 units of UTF-16, and a character takes up to two.
const CELL_CHARACTERS_MAX: usize = 16_383;
/// In characters. A number that is wider than its column is not shown at all.
const WIDTH_MIN: usize = 10;
const WIDTH_MAX: usize = 40;
const TIME_WIDTH: usize = 20;
/// Room for capitals, and for the filter's button in the header.
const WIDTH_MARGIN: f64 = 4.0;

#[derive(Default)]
pub struct WorkbookWriter {
    workbook: Workbook,
    output: Output,
    formats: Formats,
    header: StringRecord,
    columns: Vec<Column>,
    widths: Vec<f64>,
    /// On the current sheet.
    next_row: u32,
}

impl WorkbookWriter {
    /// Without a zone, its times are in UTC.
    pub fn new(zone: Option<TimeZone>) -> Self {
        WorkbookWriter { formats: Formats { zone, ..Formats::default() }, ..WorkbookWriter::default() }
    }

    /// Adds whole rows of CSV, of which the very first is the header. Returns the part of the file that is ready.
    pub fn add(&mut self, csv: &[u8]) -> io::Result<Bytes> {
        let mut reader = ReaderBuilder::new().has_headers(false).flexible(true).from_reader(csv);
        let rows = reader.records().collect::<Result<Vec<StringRecord>, _>>().map_err(io::Error::other)?;
        self.write_rows(&rows).map_err(io::Error::other)?;
        Ok(self.output.take())
    }

    /// Returns the rest of the file.
    pub fn finish(&mut self) -> io::Result<Bytes> {
        self.end_sheet().map_err(io::Error::other)?;
        self.workbook.save_to_writer_finish().map_err(io::Error::other)?;
        Ok(self.output.take())
    }

    fn write_rows(&mut self, rows: &[StringRecord]) -> Result<(), XlsxError> {
        for row in rows {
            if self.columns.is_empty() {
                self.begin(row, rows)?;
                continue;
            }
            if self.next_row == SHEET_ROWS_MAX {
                self.end_sheet()?;
                self.begin_sheet()?;
            }

            let sheet = self.workbook.worksheets_mut().last_mut().expect("the header began a sheet");
            for (position, column) in (0_u16..).zip(&self.columns) {
                let value = row.get(column.source).unwrap_or_default();
                self.formats.write(sheet, self.next_row, position, column.kind, value)?;
            }
            self.next_row += 1;
        }
        Ok(())
    }

    /// The widths precede the cells in the file, so they are chosen by the first rows.
    fn begin(&mut self, header: &StringRecord, first_rows: &[StringRecord]) -> Result<(), XlsxError> {
        self.header = header.clone();
        self.columns = columns(&header.iter().collect::<Vec<&str>>());

        for (position, column) in self.columns.iter().enumerate() {
            let lengths = first_rows.iter().filter_map(|row| row.get(position)).map(|cell| cell.chars().count());
            let longest = if column.kind == ColumnKind::Time { TIME_WIDTH } else { lengths.max().unwrap_or(0) };
            self.widths.push(longest.clamp(WIDTH_MIN, WIDTH_MAX) as f64 + WIDTH_MARGIN);
        }

        self.workbook.save_to_writer_start(self.output.clone())?;
        self.begin_sheet()
    }

    fn begin_sheet(&mut self) -> Result<(), XlsxError> {
        let sheet = self.workbook.add_worksheet_with_streaming()?;
        sheet.set_freeze_panes(1, 0)?;

        for (position, (column, width)) in (0_u16..).zip(self.columns.iter().zip(&self.widths)) {
            sheet.set_column_width(position, *width)?;
            // This includes the empty cells, so a tracking number that is typed in later keeps all its digits.
            if column.kind == ColumnKind::Text {
                sheet.set_column_format(position, &self.formats.text)?;
            }
        }
        for (position, (name, column)) in (0_u16..).zip(self.header.iter().zip(&self.columns)) {
            let format = match column.kind {
                ColumnKind::Money | ColumnKind::Number => &self.formats.number,
                _ => &self.formats.text,
            };
            sheet.write_string_with_format(0, position, name, &format.clone().set_bold())?;
        }

        self.next_row = 1;
        Ok(())
    }

    fn end_sheet(&mut self) -> Result<(), XlsxError> {
        if let Some(sheet) = self.workbook.worksheets_mut().last_mut() {
            sheet.autofilter(0, 0, self.next_row - 1, self.columns.len() as u16 - 1)?;
        }
        Ok(())
    }
}

struct Formats {
    text: Format,
    number: Format,
    /// By the number of decimal digits.
    money: [Format; 4],
    date: Format,
    zone: Option<TimeZone>,
    /// By the abbreviation of the zone that they show, which changes with summer time.
    times: BTreeMap<String, Format>,
}

impl Default for Formats {
    fn default() -> Self {
        let pattern = |pattern: &str| Format::new().set_num_format(pattern);
        // The indent keeps the filter's button from covering the name above the numbers.
        let aligned_right = |format: Format| format.set_align(FormatAlign::Right).set_indent(2);
        Formats {
            text: pattern("@"),
            number: aligned_right(Format::new()),
            money: ["#,##0", "#,##0.0", "#,##0.00", "#,##0.000"].map(pattern).map(aligned_right),
            date: pattern("yyyy-mm-dd").set_align(FormatAlign::Left),
            zone: None,
            times: BTreeMap::new(),
        }
    }
}

impl Formats {
    fn local_time(&mut self, value: &str) -> Option<(ExcelDateTime, &Format)> {
        let at = value.parse::<Timestamp>().ok()?.to_zoned_datetime(self.zone.clone().unwrap_or(TimeZone::UTC));
        let moment = ExcelDateTime::parse_from_str(&at.datetime().to_string()).ok()?;
        let format = self.times.entry(at.strftime("%Z").to_string()).or_insert_with_key(|zone| {
            Format::new().set_num_format(format!("yyyy-mm-dd hh:mm \"{zone}\"")).set_align(FormatAlign::Left)
        });
        Some((moment, format))
    }

    /// A value that does not fit the kind of its column is written as text.
    fn write(
        &mut self,
        sheet: &mut Worksheet,
        row: u32,
        column: u16,
        kind: ColumnKind,
        value: &str,
    ) -> Result<(), XlsxError> {
        if value.is_empty() {
            return Ok(());
        }

        if kind == ColumnKind::Money
            && let Ok(amount) = value.parse::<f64>()
            && let Some(format) = self.money.get(value.split_once('.').map_or(0, |(_, digits)| digits.len()))
        {
            sheet.write_number_with_format(row, column, amount, format)?;
        } else if kind == ColumnKind::Number
            && let Ok(number) = value.parse::<f64>()
        {
            sheet.write_number_with_format(row, column, number, &self.number)?;
        } else if kind == ColumnKind::Date
            && let Ok(day) = ExcelDateTime::parse_from_str(value)
        {
            sheet.write_datetime_with_format(row, column, day, &self.date)?;
        } else if kind == ColumnKind::Time
            && let Some((moment, format)) = self.local_time(value)
        {
            sheet.write_datetime_with_format(row, column, moment, format)?;
        } else {
            sheet.write_string(row, column, as_typed(value))?;
        }
        Ok(())
    }
}

/// Removes the apostrophes that keep a cell of CSV from being run as a formula. A text cell would show them.
fn as_typed(cell: &str) -> String {
    let mut text = String::with_capacity(cell.len());
    let mut is_at_start = true;

    for (position, letter) in cell.char_indices().take(CELL_CHARACTERS_MAX) {
        let is_guard =
            is_at_start && letter == '\'' && cell[position + 1..].starts_with(['=', '+', '-', '@', '\t', '\r']);
        if !is_guard {
            text.push(letter);
        }
        is_at_start = letter == ';' || (is_at_start && letter == '"');
    }
    text
}

/// What is written and not yet sent. It is shared because the library owns its writer.
#[derive(Clone, Default)]
struct Output(Arc<Mutex<Vec<u8>>>);

impl Output {
    fn take(&self) -> Bytes {
        Bytes::from(std::mem::take(&mut *self.0.lock().unwrap_or_else(PoisonError::into_inner)))
    }
}

impl Write for Output {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).extend_from_slice(bytes);
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use livedrop_spreadsheets::quoted_cell;

    use super::*;

    fn sheet(file: &[u8], number: u32) -> String {
        let mut archive = zip::ZipArchive::new(io::Cursor::new(file)).unwrap();
        io::read_to_string(archive.by_name(&format!("xl/worksheets/sheet{number}.xml")).unwrap()).unwrap()
    }

    fn converted(csv: &str) -> String {
        let mut writer = WorkbookWriter::default();
        sheet(&[writer.add(csv.as_bytes()).unwrap(), writer.finish().unwrap()].concat(), 1)
    }

    #[test]
    fn codes_are_text_and_amounts_and_dates_are_values() {
        let sheet = converted(
            "\u{feff}postal_code,tracking_number,line1,amount,total,line_refunds,tax_percent,date,paid_at\r\n\
             02138,9400111899223197428490,12,1850,18.50,-0.05,7.25,2026-11-23,2026-11-23T18:00:00.000Z\r\n",
        );

        for text in ["postal_code", "02138", "9400111899223197428490", "12"] {
            assert!(sheet.contains(&format!("<t>{text}</t>")), "{text} in {sheet}");
        }
        let values: Vec<&str> = sheet.split("<v>").skip(1).filter_map(|rest| rest.split('<').next()).collect();
        assert_eq!(values, ["18.5", "18.5", "-0.05", "7.25", "46349", "46349.75"]);
    }

    #[test]
    fn what_people_type_stays_as_it_is_and_is_no_formula() {
        for typed in ["=1+1", "@mira", "a;-b", "'t Hooft", "{=A1}", "two\nlines", "https://example.com"] {
            let sheet = converted(&format!("note\r\n{}\r\n", quoted_cell(typed)));
            assert!(sheet.contains(&format!("<t>{typed}</t>")) && !sheet.contains("<f"), "{sheet}");
        }
        assert!(converted(&format!("product\r\n{}\r\n", "🏺".repeat(20_000))).contains("🏺</t>"));
    }

    #[test]
    fn a_full_sheet_continues_on_another_with_the_same_header() {
        let mut writer = WorkbookWriter::default();
        let start = writer.add(b"name\r\n").unwrap();
        writer.next_row = SHEET_ROWS_MAX - 1;
        let file = [start, writer.add(b"Ada\r\nBen\r\n").unwrap(), writer.finish().unwrap()].concat();

        assert!(sheet(&file, 1).contains("<t>Ada</t>"));
        assert!(sheet(&file, 2).contains("<t>name</t>") && sheet(&file, 2).contains("<t>Ben</t>"));
    }
}
