//! Limits that keep the memory and time for a list proportional to its size. They are checked before it is parsed.

use livedrop_proto::invalid;

use super::{ImportFile, InputError, Layout, Record};

/// The most rows of a table that is sent to a node: more tiny ones would keep it busy for seconds.
pub const UPLOAD_ROWS_MAX: usize = 50_000;
/// The most rows times columns of such a table: each row is searched for each column.
const UPLOAD_CELLS_MAX: usize = 10_000_000;
/// The size of such a table in UTF-8, which can be a multiple of the file's.
pub(super) const UPLOAD_TEXT_MAX: usize = 20 << 20;
/// The size of one of its rows, and of any JSON entry.
const ENTRY_BYTES_MAX: usize = 1 << 20;
/// The most values of a JSON entry. Each takes up to 700 bytes when it is parsed.
const ENTRY_VALUES_MAX: usize = 20_000;
/// As in Excel, which writes all of them if a whole row is formatted.
pub(super) const COLUMNS_MAX: usize = 16_384;

/// Whether JSON has more than about `most` values, at any depth. It allocates nothing, and accepts malformed JSON.
pub fn exceeds_json_values(json: &[u8], most: usize) -> bool {
    if json.len() <= most {
        return false;
    }
    let (mut values, mut is_in_string, mut bytes) = (0, false, json.iter());
    while let Some(byte) = bytes.next() {
        match byte {
            b'"' => is_in_string = !is_in_string,
            b'\\' if is_in_string => _ = bytes.next(),
            b'[' | b'{' | b',' if !is_in_string => values += 1,
            _ => {}
        }
    }
    values > most
}

pub(super) fn ensure_small_entry(json: &str) -> Result<(), InputError> {
    match json.len() > ENTRY_BYTES_MAX || exceeds_json_values(json.as_bytes(), ENTRY_VALUES_MAX) {
        true => Err(large_entry()),
        false => Ok(()),
    }
}

pub(super) fn small_row(record: Record) -> Result<Record, InputError> {
    if record.values.as_slice().len() > ENTRY_BYTES_MAX { Err(large_entry()) } else { Ok(record) }
}

fn large_entry() -> InputError {
    let (size, most) = (ENTRY_BYTES_MAX >> 20, ENTRY_VALUES_MAX);
    invalid!("input-entry-large", "it has more than {size} MiB or {most} values", size, most)
}

/// An error if an upload has this many bytes in UTF-8.
pub(super) fn ensure_small_text(bytes: usize) -> Result<(), InputError> {
    let size = UPLOAD_TEXT_MAX >> 20;
    match bytes > UPLOAD_TEXT_MAX {
        true => Err(invalid!("input-file-large", "it has more than {size} MiB as UTF-8; send it in parts", size)),
        false => Ok(()),
    }
}

/// The same before an upload is decoded.
pub(super) fn ensure_small_file(bytes: &[u8]) -> Result<(), InputError> {
    let growth = if std::str::from_utf8(bytes).is_ok() { 0 } else { bytes.iter().filter(|it| !it.is_ascii()).count() };
    ensure_small_text(bytes.len() + growth)
}

/// An error if a row has too many columns. It follows quotation marks exactly as the CSV reader does, which would
/// allocate for each column.
pub(super) fn ensure_narrow(table: &str, separator: u8) -> Result<(), InputError> {
    #[derive(Clone, Copy)]
    enum Within {
        CellStart,
        Plain,
        Quotes,
        /// After a mark that closes the quotes, unless another one follows.
        QuotesEnd,
    }
    let (mut within, mut columns, most) = (Within::CellStart, 1, COLUMNS_MAX);
    for byte in table.strip_prefix('\u{feff}').unwrap_or(table).bytes() {
        within = match (within, byte) {
            (Within::Quotes, b'"') => Within::QuotesEnd,
            (Within::Quotes, _) | (Within::CellStart | Within::QuotesEnd, b'"') => Within::Quotes,
            _ if byte == separator => {
                columns += 1;
                Within::CellStart
            }
            (_, b'\r' | b'\n') => {
                columns = 1;
                Within::CellStart
            }
            _ => Within::Plain,
        };
        if columns > most {
            return Err(invalid!("input-file-wide", "it has more than {most} columns", most));
        }
    }
    Ok(())
}

impl ImportFile {
    /// An error if an upload has too many rows. Empty ones do not count: spreadsheets write many.
    pub(super) fn ensure_short(&self) -> Result<(), InputError> {
        let most = match &self.layout {
            Layout::Table(table) => UPLOAD_ROWS_MAX.min(UPLOAD_CELLS_MAX / table.header.len().max(1)),
            Layout::Json(_) => UPLOAD_ROWS_MAX,
        };
        match self.raw_records().nth(most) {
            Some(_) => Err(invalid!("input-file-long", "it has more than {most} rows; send it in parts", most)),
            None => Ok(()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::super::{PRODUCT_COLUMNS, ReadOptions};
    use super::*;

    /// The name of each product, or why there is none.
    fn upload(text: &str) -> Result<Vec<String>, String> {
        let file = ImportFile::read_with(text.into(), ReadOptions::UPLOAD, PRODUCT_COLUMNS);
        let entries = file.map_err(|why| why.to_string())?.catalog(Some("EUR"));
        Ok(entries.into_iter().map(|it| it.result.map_or_else(|why| why.to_string(), |it| it.product.name)).collect())
    }

    #[test]
    fn a_table_may_be_as_wide_as_a_spreadsheet() {
        let (all, wide) = (",".repeat(COLUMNS_MAX - 2), Err("it has more than 16384 columns".to_owned()));
        assert_eq!(upload(&format!("name,price{all}\nMug,12{all}\n")), Ok(vec!["Mug".to_owned()]));
        assert_eq!(upload(&format!("name,price{all},\nMug,12\n")), wide);
        assert_eq!(upload(&format!("name,price\n12\" Mug,12{all},\n")), wide);
        assert_eq!(upload(&format!("name,price\n\u{feff}\"a,\",12{all},\n")), wide);
        assert_eq!(upload(&format!("name,price,note\nMug,12,\"\"\"{all}{all}\"\n")), Ok(vec!["Mug".to_owned()]));
    }

    #[test]
    fn a_wide_table_has_fewer_rows() {
        let table = format!("name,price{}\n{}", ",other".repeat(998), "Mug,12\n".repeat(10_001));
        assert_eq!(upload(&table), Err("it has more than 10000 rows; send it in parts".to_owned()));
    }

    #[test]
    fn a_large_entry_does_not_affect_the_others() {
        let (long, many) = ("x".repeat(ENTRY_BYTES_MAX), "0,".repeat(ENTRY_VALUES_MAX));
        let cup = r#"{"name":"Cup","price":1}"#;
        for list in [
            format!("name,price,note\nMug,1,{long}\nCup,1,\n"),
            format!(r#"[{{"name":"Mug","price":1,"note":"{long}"}},{cup}]"#),
            format!("{{\"name\":\"Mug\",\"price\":1,\"note\":[{many}0]}}\n{cup}"),
        ] {
            assert_eq!(upload(&list), Ok(vec![large_entry().to_string(), "Cup".to_owned()]));
        }
    }

    #[test]
    fn only_values_outside_of_strings_are_counted() {
        assert!(!exceeds_json_values(br#"["a\",,,,[{","b\\"]"#, 2));
        assert!(exceeds_json_values(br#"["b\\",1,2]"#, 2));
    }
}
