//! The API's tables as files for spreadsheet programs: its workbooks as they are, and its CSV converted.

use axum::body::Body;
use axum::response::Response;
use csv::{ReaderBuilder, StringRecord, Terminator, WriterBuilder};
use futures_util::stream::StreamExt;
use http::HeaderValue;
use http::header::{CONTENT_DISPOSITION, CONTENT_LENGTH, CONTENT_TYPE};
use livedrop_pages_interface::columns::{Column, ColumnKind, columns};
use livedrop_proto::rest::WORKBOOK_MEDIA_TYPE;
use livedrop_proto::rest::operations::Raw;
use livedrop_spreadsheets::excel_rows;
use serde::Deserialize;

use crate::api::RequestBuilder;
use crate::render::format;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

/// The query of the links of `ui::download`.
#[derive(Default, Deserialize)]
#[serde(default)]
pub struct Download {
    /// `xlsx` or `csv`. Without it, the table has tabs and is in UTF-16, as saved links expect.
    format: String,
}

impl Download {
    fn is_workbook(&self) -> bool {
        self.format == "xlsx"
    }

    /// The table that the request asks for, under the name that the API gives it.
    pub async fn send(&self, request: RequestBuilder<'_, Raw>) -> Result<Response, PageError> {
        if self.is_workbook() {
            return request.header("accept", WORKBOOK_MEDIA_TYPE).stream().await;
        }

        let (mut head, body) = request.stream().await?.into_parts();
        head.headers.remove(CONTENT_LENGTH);

        let mut sheet = if self.format == "csv" { Spreadsheet::plain() } else { Spreadsheet::default() };
        let media_type = if sheet.is_plain { "text/csv; charset=utf-8" } else { "text/csv; charset=utf-16le" };
        head.headers.insert(CONTENT_TYPE, HeaderValue::from_static(media_type));

        let chunks = body.into_data_stream().map(move |chunk| chunk.map(|chunk| sheet.rewrite(&chunk)));
        Ok(Response::from_parts(head, Body::from_stream(chunks)))
    }

    /// The same for a list that changes, under a name with today's date.
    pub async fn send_dated(
        &self,
        context: &RequestContext,
        name: &'static str,
        request: RequestBuilder<'_, Raw>,
    ) -> Result<Response, PageError> {
        let mut response = self.send(request).await?;

        let extension = if self.is_workbook() { "xlsx" } else { "csv" };
        let disposition = format!("attachment; filename=\"{name}-{}.{extension}\"", context.now().strftime("%Y-%m-%d"));
        let disposition = HeaderValue::try_from(disposition).expect("the name is visible ASCII");
        response.headers_mut().insert(CONTENT_DISPOSITION, disposition);
        Ok(response)
    }
}

/// Rewrites CSV as a stream of arbitrary chunks: amounts become decimal numbers as the reader's language writes them, and
/// the rows are those of [`excel_rows`].
struct Spreadsheet {
    /// An incomplete row.
    rest: Vec<u8>,
    /// Empty until the header is read.
    columns: Vec<Column>,
    /// Between whole and decimal digits: the response is written when the reader's language is no longer known.
    point: String,
    /// Whether it is for other software instead: with commas and decimal points, in UTF-8.
    is_plain: bool,
}

impl Default for Spreadsheet {
    fn default() -> Self {
        let point = format::decimal(".");
        Spreadsheet { rest: Vec::new(), columns: Vec::new(), point, is_plain: false }
    }
}

impl Spreadsheet {
    fn plain() -> Self {
        Spreadsheet { point: ".".to_owned(), is_plain: true, ..Spreadsheet::default() }
    }

    fn rewrite(&mut self, chunk: &[u8]) -> Vec<u8> {
        self.rest.extend_from_slice(chunk);
        let whole = complete_rows_length(&self.rest);
        if whole == 0 {
            return Vec::new();
        }
        let rows: Vec<u8> = self.rest.drain(..whole).collect();
        let is_first = self.columns.is_empty();
        let mut written = Vec::new();
        let mut reader = ReaderBuilder::new().has_headers(false).flexible(true).from_reader(&rows[..]);
        let mut writer = WriterBuilder::new().flexible(true).terminator(Terminator::CRLF).from_writer(&mut written);
        for row in reader.records().filter_map(Result::ok) {
            let row = if self.columns.is_empty() { self.header(row) } else { self.with_decimal(&row) };
            writer.write_record(&row).expect("writing to memory cannot fail");
        }
        drop(writer);
        if self.is_plain { written } else { excel_rows(&written, is_first) }
    }

    fn header(&mut self, row: StringRecord) -> StringRecord {
        self.columns = columns(&row.iter().collect::<Vec<&str>>());
        row
    }

    fn with_decimal(&self, row: &StringRecord) -> StringRecord {
        let shown = |column: &Column| {
            let value = row.get(column.source).unwrap_or_default();
            match column.kind {
                ColumnKind::Money | ColumnKind::Number => value.replace('.', &self.point),
                _ => value.to_owned(),
            }
        };
        self.columns.iter().map(shown).collect()
    }
}

/// The length of all complete rows: line breaks may be quoted.
fn complete_rows_length(text: &[u8]) -> usize {
    let (mut quoted, mut whole) = (false, 0);
    for (at, byte) in text.iter().enumerate() {
        match byte {
            b'"' => quoted = !quoted,
            b'\n' if !quoted => whole = at + 1,
            _ => {}
        }
    }
    whole
}

#[cfg(test)]
mod tests {
    use super::*;

    /// What a spreadsheet program reads, with `length` bytes at a time.
    fn rewritten(file: &str, length: usize) -> String {
        let mut sheet = Spreadsheet::default();
        let written: Vec<u8> = file.as_bytes().chunks(length).flat_map(|chunk| sheet.rewrite(chunk)).collect();
        String::from_utf16le(&written).expect("it is UTF-16")
    }

    #[test]
    fn plain_csv_has_commas_and_decimal_amounts_in_utf_8() {
        let file = "sku,amount,currency,total\r\n\"Größe, M\",1850,EUR,18.50\r\n";
        assert_eq!(Spreadsheet::plain().rewrite(file.as_bytes()), file.replace("1850", "18.50").into_bytes());
    }

    #[test]
    fn named_columns_get_the_decimal_sign_of_the_reader() {
        let mut sheet = Spreadsheet { point: ",".into(), ..Spreadsheet::default() };
        assert_eq!(sheet.rewrite(b"name,net\r\nA.B,-1.50\r\n"), excel_rows(b"name,net\nA.B,\"-1,50\"\n", true));
    }

    #[test]
    fn csv_is_rewritten_the_same_in_chunks_of_any_size() {
        let file = "id,sku,amount,currency,total\r\nord_1,\"Größe\r\n\"\"M\"\"\",1850,EUR,18.50\r\nord_2,\"'=1+1\",5000,JPY,5000\r\n";
        let expected = "\u{feff}id\tsku\tamount\tcurrency\ttotal\r\nord_1\t\"Größe\r\n\"\"M\"\"\"\t18.50\tEUR\t18.50\r\nord_2\t'=1+1\t5000\tJPY\t5000\r\n";
        for length in [1, 7, file.len()] {
            assert_eq!(rewritten(file, length), expected, "{length} bytes at a time");
        }
    }

    #[test]
    fn a_table_without_amounts_is_only_split_into_columns() {
        let file = "\u{feff}id,city\r\n\"ord_1\",\"Köln, Süd\"\r\n";
        assert_eq!(rewritten(file, 7), "\u{feff}id\tcity\r\nord_1\tKöln, Süd\r\n");
    }

    #[test]
    fn amounts_have_the_point_of_the_language() {
        let mut sheet = Spreadsheet { point: ",".into(), ..Spreadsheet::default() };
        let written = sheet.rewrite(b"amount,total\n1012,10.12\n");
        let text: Vec<u8> = written.into_iter().step_by(2).collect();
        assert!(text.ends_with(b"10,12\t10,12\r\n"), "10.12 would become a date");
    }
}
