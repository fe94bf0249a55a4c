//! Tables as text: CSV (RFC 4180) and its variants.

use std::collections::HashMap;
use std::sync::Arc;

use csv::{Reader, ReaderBuilder, StringRecord};
use livedrop_proto::invalid;

use super::limits::ensure_narrow;
use super::{Entry, EntryLocation, InputError, Record, is_known, normalize_column, shortened, trim_invisible};
use livedrop_proto::input::normalize_email;

/// Column separators: comma, in many countries semicolon, and tab when copied from a spreadsheet.
const SEPARATORS: [u8; 4] = *b",;\t|";

/// The header is searched in the first rows: some programs write a title and a date above it.
pub const HEADER_SEARCH_ROWS: usize = 20;

/// The layout of a table.
pub struct Table {
    separator: u8,
    /// Names normalized by [`normalize_column`], up to the last column that has one; empty without a header.
    pub header: Arc<[String]>,
    /// The headings of all columns, as the file has them. A repeated one is numbered, as in `Price (2)`.
    pub headings: Vec<String>,
    /// The offset of the first row after the header.
    data_offset: usize,
}

impl Table {
    /// Detects the header, which is the row with most known names, and the separator.
    ///
    /// Errors: a row has too many columns.
    pub fn detect(text: &str, known: &[&[&str]]) -> Result<Self, InputError> {
        let (named, text_begin) = declared_separator(text);
        let mut best =
            (0, Table { separator: b',', header: Arc::new([]), headings: Vec::new(), data_offset: text_begin });
        for separator in named.map_or(SEPARATORS.to_vec(), |separator| vec![separator]) {
            if ensure_narrow(&text[text_begin..], separator).is_err() {
                continue;
            }
            let mut reader = reader(&text[text_begin..], separator);
            let (mut row, mut most_cells) = (StringRecord::new(), 0);
            for _ in 0..HEADER_SEARCH_ROWS {
                if !matches!(reader.read_record(&mut row), Ok(true)) {
                    break;
                }
                let mut header: Vec<String> = row.iter().map(normalize_column).collect();
                header.truncate(header.iter().rposition(|name| !name.is_empty()).map_or(0, |last| last + 1));
                let names = header.iter().filter(|name| is_known(name, known)).count();
                let cells = header.iter().filter(|name| !name.is_empty()).count();
                // Some names are also values, as `subscribed` and `visible`. Values are recognized by an email address,
                // or by a number below a row that is as full: that row has headings in a language that is not known.
                let has_values = row.iter().any(|cell| normalize_email(cell).is_ok())
                    || cells <= most_cells && header.iter().any(|name| name.parse::<u64>().is_ok());
                most_cells = most_cells.max(cells);
                if names > best.0 && !has_values {
                    let begin = text_begin + reader.position().byte() as usize;
                    let headings = numbered_headings(&row);
                    best = (names, Table { separator, header: header.into(), headings, data_offset: begin });
                }
            }
        }
        let table = match best {
            (0, table) => Table { separator: named.unwrap_or_else(|| likely_separator(&text[text_begin..])), ..table },
            (_, table) => table,
        };
        ensure_narrow(&text[table.data_offset..], table.separator)?;
        Ok(table)
    }

    pub fn records<'a>(&'a self, text: &'a str) -> impl Iterator<Item = Entry<Record>> + 'a {
        let mut lines = LineCounter::new(text);
        for row in reader(&text[..self.data_offset], self.separator).records().flatten() {
            lines.skip_breaks_in(&row, self.separator);
        }
        let mut reader = reader(&text[self.data_offset..], self.separator);
        std::iter::from_fn(move || {
            // Empty rows share it: there may be many.
            let mut values = StringRecord::new();
            loop {
                let begin = self.data_offset + reader.position().byte() as usize;
                // Decoded text is valid UTF-8.
                if !reader.read_record(&mut values).unwrap_or_default() {
                    return None;
                }
                let place = EntryLocation::Line(lines.line_of(begin));
                lines.skip_breaks_in(&values, self.separator);
                let read = self.data_offset + reader.position().byte() as usize;
                // Spreadsheets write an empty row as separators only.
                if values.iter().any(|value| !trim_invisible(value).is_empty()) {
                    let result = self.check_row(&text[begin..read], &values);
                    let result = result.map(|()| Record { names: self.header.clone(), values, json: None });
                    return Some(Entry { location: place, position: read, result });
                }
            }
        })
    }

    /// Finds missing quotation marks. They move values to other columns: `Mug,20,50` would cost 20 instead of 20,50.
    fn check_row(&self, row: &str, values: &StringRecord) -> Result<(), InputError> {
        if lacks_quotation_mark(row, self.separator) {
            return Err(invalid!(
                "input-row-quotes",
                "a quotation mark is missing, so the next lines were read as part of this one"
            ));
        }
        // Numbers and texts have commas. With other separators it is a note beside the table: Excel leaves out the end of
        // the header if the first 16 rows have none.
        let is_moved = !self.header.is_empty() && self.separator == b',';
        let mut unnamed = values.iter().skip(self.headings.len()).map(trim_invisible);
        match unnamed.find(|value| !value.is_empty()).filter(|_| is_moved) {
            Some(value) => {
                let text: String = value.chars().take(60).collect();
                Err(invalid!(
                    "input-row-columns",
                    "`{text}` is beyond the last column; a value that contains the separator needs quotation marks",
                    text
                ))
            }
            None => Ok(()),
        }
    }
}

/// Columns are assigned by their headings, so no two may have the same.
fn numbered_headings(row: &StringRecord) -> Vec<String> {
    let mut counts: HashMap<String, usize> = HashMap::new();
    let numbered = |heading: &str| {
        let heading = shortened(heading);
        let count = counts.entry(normalize_column(heading)).or_default();
        *count += 1;
        if *count == 1 || heading.is_empty() { heading.to_owned() } else { format!("{heading} ({count})") }
    };
    row.iter().map(numbered).collect()
}

/// Whether a quotation mark is missing, so that a value goes on in the next lines: until another quoted one begins, or the
/// text ends. Marks within other values are letters, as in `12" record`.
fn lacks_quotation_mark(row: &str, separator: u8) -> bool {
    let mut bytes = row.trim_end().trim_start_matches(['\r', '\n']).bytes().peekable();
    loop {
        if bytes.next_if_eq(&b'"').is_some() {
            let mut has_lines = false;
            loop {
                match bytes.next() {
                    None => return has_lines,
                    Some(b'"') if bytes.next_if_eq(&b'"').is_none() => break,
                    Some(byte) => has_lines |= matches!(byte, b'\r' | b'\n'),
                }
            }
            if has_lines && bytes.peek().is_some_and(|next| *next != separator) {
                return true;
            }
        }
        if !bytes.any(|byte| byte == separator) {
            return false;
        }
    }
}

fn reader(text: &str, separator: u8) -> Reader<&[u8]> {
    ReaderBuilder::new().delimiter(separator).has_headers(false).flexible(true).from_reader(text.as_bytes())
}

/// The first line of some files declares the separator, for Excel: `sep=;`.
fn declared_separator(text: &str) -> (Option<u8>, usize) {
    let line = text.lines().next().unwrap_or_default();
    match line.as_bytes() {
        [s, e, p, b'=', separator] if [*s, *e, *p].eq_ignore_ascii_case(b"sep") => (Some(*separator), line.len()),
        _ => (None, 0),
    }
}

/// The separator that gives the first row most columns.
fn likely_separator(text: &str) -> u8 {
    let first = text.lines().find(|line| !line.trim().is_empty()).unwrap_or_default();
    let count = |separator: u8| first.bytes().filter(|byte| *byte == separator).count();
    SEPARATORS.into_iter().rev().max_by_key(|separator| count(*separator)).unwrap_or(b',')
}

/// Counts lines, continuing from the last position.
struct LineCounter<'a> {
    text: &'a [u8],
    counted_bytes: usize,
    line: u64,
    /// The line breaks so far that begin no new row.
    skipped: u64,
    /// The line terminator: files of old programs have no line feeds.
    end: u8,
}

impl<'a> LineCounter<'a> {
    fn new(text: &'a str) -> Self {
        let end = if text.contains('\n') { b'\n' } else { b'\r' };
        LineCounter { text: text.as_bytes(), counted_bytes: 0, line: 1, skipped: 0, end }
    }

    /// The line of the first text at or after `offset`, skipping empty lines.
    fn line_of(&mut self, offset: usize) -> u64 {
        let rest = &self.text[offset..];
        let place = offset + rest.iter().position(|byte| !matches!(byte, b'\r' | b'\n')).unwrap_or(rest.len());
        self.line += self.text[self.counted_bytes..place].iter().filter(|byte| **byte == self.end).count() as u64;
        self.counted_bytes = place;
        self.line.saturating_sub(self.skipped)
    }

    /// A table with tabs comes from a spreadsheet, where a cell with several lines is in one row.
    fn skip_breaks_in(&mut self, row: &StringRecord, separator: u8) {
        if separator == b'\t' {
            self.skipped += row.as_slice().matches(char::from(self.end)).count() as u64;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const KNOWN: &[&[&str]] = &[&["email"], &["name"]];

    fn detect(text: &str) -> Table {
        Table::detect(text, KNOWN).expect("it has few columns")
    }

    /// Line, address and name of each row.
    fn read(text: &str) -> Vec<(u64, String, String)> {
        let table = detect(text);
        let row = |entry: Entry<Record>| {
            let EntryLocation::Line(line) = entry.location else { panic!("a table has lines") };
            let record = entry.result.expect("it is text");
            let get = |name| record.get(&[name]).unwrap_or_default().to_owned();
            (line, get("email"), get("name"))
        };
        table.records(text).map(row).collect()
    }

    #[test]
    fn tables_are_read_with_any_separator_column_order_and_preamble() {
        let (ada, ben) = (("ada@a.b", "Ada, Countess"), ("ben@a.b", "Ben"));
        for (text, lines) in [
            ("email,name\nada@a.b,\"Ada, Countess\"\nben@a.b,Ben\n", [2, 3]),
            ("\u{feff}Name;E-Mail;Ort\r\nAda, Countess;ada@a.b;London\r\nBen;ben@a.b;\r\n", [2, 3]),
            ("NAME\tEMAIL\nAda, Countess\tada@a.b\n\n\t\nBen\tben@a.b", [2, 5]),
            (
                "Customers of the shop\r\n\r\n23.11.2026;;\r\nemail;name\r\nada@a.b;Ada, Countess\r\nben@a.b;Ben\r\n",
                [5, 6],
            ),
            ("sep=;\r\nemail;name\r\nada@a.b;Ada, Countess\r\nben@a.b;Ben\r\n", [3, 4]),
            ("name|email\rAda, Countess|ada@a.b\rBen|ben@a.b\r", [2, 3]),
        ] {
            let expected =
                [(lines[0], ada), (lines[1], ben)].map(|(at, (email, name))| (at, email.to_owned(), name.to_owned()));
            assert_eq!(read(text), expected, "{text:?}");
        }
    }

    #[test]
    fn a_value_below_unknown_headings_does_not_make_a_header() {
        assert!(detect("Kimlik,Alan,Fiyat\n7,name,20\n8,Ben,30\n").header.is_empty());
        assert_eq!(detect("Sales by year\nname,2025,2026\nAda,1,2\n").headings, ["name", "2025", "2026"]);
    }

    #[test]
    fn a_row_has_the_number_of_its_first_line() {
        let text = "email,name\n\"ada@a.b\",\"Ada\nLovelace\"\nben@a.b,Ben\n";
        assert_eq!(read(text).into_iter().map(|(line, ..)| line).collect::<Vec<_>>(), [2, 4]);
    }

    #[test]
    fn a_row_without_its_quotation_marks_is_an_error() {
        let text = "name,email\nAda, Countess,ada@a.b\nBen,ben@a.b,\n\"Cleo,cleo@a.b\nDora,dora@a.b\n";
        let table = detect(text);
        let why = |entry: Entry<Record>| entry.result.err().map(|why| why.to_string()).unwrap_or_default();
        let rows: Vec<String> = table.records(text).map(why).collect();
        assert!(rows.len() == 3 && rows[0].starts_with("`ada@a.b` is beyond the last column"), "{rows:?}");
        assert!(rows[1].is_empty() && rows[2].starts_with("a quotation mark is missing"), "{rows:?}");
    }

    #[test]
    fn a_note_beside_a_table_is_ignored() {
        for text in ["name\temail\nAda\tada@a.b\t\tcalled on Monday\n", "name;email\nAda;ada@a.b;called on Monday\n"] {
            assert_eq!(read(text), [(2, "ada@a.b".to_owned(), "Ada".to_owned())]);
        }
    }

    #[test]
    fn a_quotation_mark_within_a_value_is_a_letter() {
        // Spreadsheets copy cells this way: only those with several lines are quoted.
        let text = "name\temail\n12\" record\t\"ada@a.b\n\"\n\"Best\" mug\t\"ben@a.b\n\"\n";
        let rows = [(2, "ada@a.b", "12\" record"), (3, "ben@a.b", "Best mug")];
        assert_eq!(read(text), rows.map(|(line, email, name)| (line, email.to_owned(), name.to_owned())));
        let text = "name,email\n\"Cleo,cleo@a.b\n\"Dora,dora@a.b\n";
        let why = detect(text).records(text).next().and_then(|entry| entry.result.err());
        assert!(why.is_some_and(|why| why.to_string().starts_with("a quotation mark is missing")));
    }

    #[test]
    fn a_table_without_a_header_has_unnamed_values() {
        let text = "\nada@a.b;Ada\nben@a.b;Ben";
        let table = detect(text);
        let rows: Vec<Record> = table.records(text).map(|entry| entry.result.expect("it is text")).collect();
        assert_eq!(rows[0].unnamed_values().collect::<Vec<_>>(), ["ada@a.b", "Ada"]);
        assert_eq!((rows.len(), rows[1].get(&["email"])), (2, None));
    }
}
