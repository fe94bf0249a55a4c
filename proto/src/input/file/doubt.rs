//! Files whose encoding is unclear: which lines depend on it, and what they say in each encoding.

use std::iter::once;

use encoding_rs::{
    Encoding, MACINTOSH, WINDOWS_1250, WINDOWS_1251, WINDOWS_1252, WINDOWS_1253, WINDOWS_1254, WINDOWS_1257,
};

use super::encoding::{Decoded, EncodingHint, Reading, foreign_words};
use super::{Entry, EntryLocation, ImportFile, InputError, Record, is_known};

/// The most lines that are shown.
const LINES_MAX: usize = 3;
/// The most letters that are shown of a cell.
const CELL_MAX: usize = 40;
/// How much that is not ASCII is compared between encodings. They were guessed from far less.
const COMPARED_BYTES: usize = 256 << 10;

/// What of a line is not ASCII.
struct ForeignLine {
    number: u64,
    text: String,
}

/// The first lines that depend on the encoding.
struct Doubt {
    /// Their numbers: `3, 5`.
    lines: String,
    /// What they say in each encoding.
    texts: Vec<String>,
}

/// What a file says in the encodings that it may be in, so that a person can choose.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct EncodingChoice {
    /// Whether the first one is right.
    pub is_certain: bool,
    /// The names of the encodings, the most likely one first, each with words of the file.
    pub encodings: Vec<(&'static str, String)>,
}

impl Doubt {
    /// `encodings` has the lines of the file in each encoding. A single one has been found odd.
    fn between(encodings: &[Vec<ForeignLine>]) -> Option<Self> {
        let (first, others) = encodings.split_first()?;
        let is_unclear = |at: &usize| {
            let text = &first[*at].text;
            let differs = |other: &Vec<ForeignLine>| other.get(*at).is_none_or(|line| line.text != *text);
            if others.is_empty() { !text.is_empty() } else { others.iter().any(differs) }
        };
        let unclear: Vec<usize> = (0..first.len()).filter(is_unclear).take(LINES_MAX).collect();
        let numbers: Vec<String> = unclear.iter().map(|at| first[*at].number.to_string()).collect();
        let text = |lines: &Vec<ForeignLine>| {
            let texts = unclear.iter().filter_map(|at| lines.get(*at)).map(|line| line.text.as_str());
            texts.collect::<Vec<_>>().join(", ")
        };
        let texts = encodings.iter().map(text).collect();
        (!unclear.is_empty()).then(|| Doubt { lines: numbers.join(", "), texts })
    }

    fn to_error(&self, encodings: impl Iterator<Item = &'static Encoding>) -> InputError {
        let readings = self.texts.iter().zip(encodings).map(|(text, encoding)| format!("{text} ({})", encoding.name()));
        let (lines, readings) = (&self.lines, readings.collect::<Vec<_>>().join(" / "));
        invalid!(
            "input-file-encoding",
            "it is not Unicode, and its letters are unclear: line {lines} may be {readings}; name its encoding \
             (`charset`, `--encoding`), or save it as CSV UTF-8",
            lines,
            readings
        )
    }
}

/// The text of a small file. Errors: its encoding is unclear.
pub fn certain_text(decoded: Decoded) -> Result<String, InputError> {
    let Decoded { first, others, is_certain } = decoded;
    if !is_certain {
        let readings: Vec<&Reading> = once(&first).chain(&others).collect();
        let words = |line: &str| foreign_words(line).collect::<Vec<_>>().join(" ");
        let lines = |reading: &&Reading| -> Vec<ForeignLine> {
            reading.text.lines().zip(1..).map(|(line, number)| ForeignLine { number, text: words(line) }).collect()
        };
        if let Some(doubt) = Doubt::between(&readings.iter().map(lines).collect::<Vec<_>>()) {
            return Err(doubt.to_error(readings.iter().map(|reading| reading.encoding)));
        }
    }
    Ok(first.text)
}

/// An error if these files, which are the same one in several encodings, differ in a column that is read.
pub fn ensure_same(files: &[ImportFile], known: &[&[&str]]) -> Result<(), InputError> {
    let lines: Vec<_> = files.iter().map(|file| file.foreign_lines(known)).collect();
    match Doubt::between(&lines) {
        Some(doubt) => Err(doubt.to_error(files.iter().map(|file| file.encoding))),
        None => Ok(()),
    }
}

impl ImportFile {
    /// The encodings that a file may be in. Less likely ones are added, in case the others are wrong. It is read once
    /// in each, so it has at most [`UPLOAD_ROWS_MAX`](super::UPLOAD_ROWS_MAX) rows.
    pub fn encodings(bytes: Vec<u8>, hint: EncodingHint, known: &[&[&str]]) -> Result<EncodingChoice, InputError> {
        let (files, is_certain) =
            Self::read_all(bytes.clone(), super::ReadOptions { hint, sheet: None, is_upload: true }, known)?;
        files[0].ensure_short()?;
        let is_certain = is_certain || ensure_same(&files, known).is_ok();
        let is_unicode = files.iter().all(|file| file.guessed_encoding().is_none());
        let usual = [WINDOWS_1252, WINDOWS_1250, WINDOWS_1254, WINDOWS_1257, MACINTOSH, WINDOWS_1251, WINDOWS_1253];
        // Each file is dropped before the next one is decoded.
        let summary = |file: ImportFile| (file.encoding, file.foreign_lines(known));
        let (mut read, mut lines): (Vec<_>, Vec<_>) = files.into_iter().map(summary).unzip();
        for encoding in usual.into_iter().filter(|_| !is_unicode) {
            if !read.contains(&encoding)
                && let Ok(file) = Self::parse(Reading::new(encoding, &bytes), known, true)
            {
                read.push(encoding);
                lines.push(file.foreign_lines(known));
            }
        }
        let texts = Doubt::between(&lines).map(|doubt| doubt.texts).unwrap_or_default();
        let mut encodings: Vec<(&'static str, String)> = Vec::new();
        for (at, encoding) in read.into_iter().enumerate() {
            let text = texts.get(at).cloned().unwrap_or_default();
            if encodings.iter().all(|(_, other)| *other != text) {
                encodings.push((encoding.name(), text));
            }
        }
        Ok(EncodingChoice { is_certain, encodings })
    }

    /// The first entries that are not ASCII in the columns that are read.
    fn foreign_lines(&self, known: &[&[&str]]) -> Vec<ForeignLine> {
        let line = |entry: Entry<Record>| {
            let (EntryLocation::Line(number) | EntryLocation::Entry(number)) = entry.location;
            let record = entry.result.ok()?;
            let is_read =
                |at: usize| record.names.is_empty() || record.names.get(at).is_some_and(|name| is_known(name, known));
            let cells = record.values.iter().enumerate().filter(|(at, cell)| !cell.is_ascii() && is_read(*at));
            let cells: Vec<String> = cells.map(|(_, cell)| cell.chars().take(CELL_MAX).collect()).collect();
            Some(ForeignLine { number, text: cells.join(", ") })
        };
        let mut compared = 0;
        let fits = |line: &ForeignLine| {
            let fits = compared < COMPARED_BYTES;
            compared += line.text.len();
            fits
        };
        self.raw_records().filter_map(line).filter(|line| !line.text.is_empty()).take_while(fits).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::super::{PARCEL_COLUMNS, PEOPLE_COLUMNS, PRODUCT_COLUMNS};
    use super::*;

    const GERMAN: EncodingHint = EncodingHint { name: None, languages: Some("de-DE,de;q=0.9") };

    fn encoded(encoding: &'static Encoding, text: &str) -> Vec<u8> {
        encoding.encode(text).0.into_owned()
    }

    #[test]
    fn an_unclear_encoding_is_asked_about_with_the_lines_in_question() {
        let table = "order_id;carrier\r\nord_1;DHL\r\nord_2;Dvořák\r\nord_3;Müller\r\nord_4;Dvořák & syn\r\n";
        let bytes = encoded(WINDOWS_1250, table);
        let why = ImportFile::read_in(bytes.clone(), GERMAN, PARCEL_COLUMNS).map(|_| ()).expect_err("it is unclear");
        let why = why.to_string();
        for part in ["line 3, 5 may be", "Dvořák, Dvořák & syn (windows-1250)", "Dvoøák, Dvoøák & syn (windows-1252)"]
        {
            assert!(why.contains(part), "{part} in {why}");
        }
        let named = EncodingHint { name: Some("windows-1250"), ..GERMAN };
        let file = ImportFile::read_in(bytes, named, PARCEL_COLUMNS).expect("the encoding is named");
        let carrier = file.parcels().nth(1).and_then(|entry| entry.result.ok().flatten()).map(|parcel| parcel.carrier);
        assert_eq!((carrier.as_deref(), file.guessed_encoding()), (Some("Dvořák"), None));
    }

    #[test]
    fn columns_that_are_not_read_raise_no_question() {
        let bytes = encoded(WINDOWS_1250, "email;name\r\nadam@example.com;Dvořák\r\n");
        let file = ImportFile::read_in(bytes, GERMAN, PEOPLE_COLUMNS).expect("the addresses are clear");
        assert!(file.people().all(|entry| entry.result == Ok(Some("adam@example.com".to_owned()))));
    }

    #[test]
    #[expect(deprecated, reason = "`ListedProduct` is released with this type")]
    fn the_names_of_columns_tell_the_encoding() {
        let bytes = encoded(MACINTOSH, "Name;Preis;Währung\r\nHöhle;5;EUR\r\n");
        let file = ImportFile::read_in(bytes, GERMAN, PRODUCT_COLUMNS).expect("`Währung` is a column");
        let names = file.products(None).into_iter().map(|entry| entry.result.map(|listed| listed.product.name));
        assert_eq!(names.collect::<Vec<_>>(), [Ok("Höhle".to_owned())]);
        assert_eq!(file.guessed_encoding(), Some("macintosh"));
    }

    #[test]
    fn a_person_can_choose_the_encoding_by_its_words() {
        let table = "order_id;carrier\r\nord_1;Dvořák\r\n";
        let choose = |languages| {
            let hint = EncodingHint { name: None, languages: Some(languages) };
            ImportFile::encodings(encoded(WINDOWS_1250, table), hint, PARCEL_COLUMNS).expect("it is a table")
        };
        let (czech, german) = (choose("cs"), choose("de"));
        assert!(czech.is_certain && !german.is_certain);
        assert_eq!(czech.encodings[0], ("windows-1250", "Dvořák".to_owned()));
        for word in [("windows-1250", "Dvořák"), ("windows-1252", "Dvoøák")] {
            let is_offered = |choice: &EncodingChoice| choice.encodings.contains(&(word.0, word.1.to_owned()));
            assert!(is_offered(&czech) && is_offered(&german), "{word:?} in {czech:?} and {german:?}");
        }
    }

    #[test]
    fn small_files_are_read_if_their_encoding_is_clear() {
        let read = |bytes: &[u8]| super::super::text(bytes.to_vec()).map_err(|why| why.to_string());
        assert_eq!(read(b"K\xf6ln").as_deref(), Ok("Köln"));
        let why = read(b"one\nDvo\xf8\xe1k").expect_err("it is unclear");
        assert!(why.contains("line 2 may be") && why.contains("Dvořák (windows-1250)"), "{why}");
    }
}
