//! Small lists give the same result however a spreadsheet saves them, or a message that names the cause.

use encoding_rs::WINDOWS_1252;

use super::{Defaults, ImportFile, ListKind, ReadOptions};

/// The values of each row, or the id of its error.
fn read(bytes: &[u8], encoding: Option<&str>, kind: ListKind) -> Vec<String> {
    let file = match ImportFile::read_list(bytes.to_vec(), ReadOptions { encoding, ..ReadOptions::UPLOAD }, kind, &[]) {
        Ok(file) => file,
        Err(why) => return vec![why.id().to_owned()],
    };
    let rows = file.preview(kind, Defaults::currency(Some("EUR")));
    rows.map(|row| row.result.map_or_else(|why| why.id().to_owned(), |values| values.join("|"))).collect()
}

/// The rows with each separator and line end, with and without a title and empty rows.
fn saved_forms(rows: &[[&str; 3]]) -> Vec<String> {
    let mut forms = Vec::new();
    for separator in [",", ";", "\t", "|"] {
        let quoted = |cell: &str| if cell.contains(separator) { format!("\"{cell}\"") } else { cell.to_owned() };
        let lines: Vec<String> = rows.iter().map(|row| row.map(quoted).join(separator)).collect();
        let empty = separator.repeat(2);
        for end in ["\n", "\r\n"] {
            forms.push(lines.join(end));
            forms.push(format!("Spring 2027{empty}{end}{end}{}{end}", lines.join(end)));
            forms.push(format!("{end}{}{end}{empty}{end}", lines.join(&format!("{end}{empty}{end}"))));
        }
    }
    forms
}

fn assert_read_as(rows: &[[&str; 3]], kind: ListKind, expected: [&str; 2]) {
    for text in saved_forms(rows) {
        let marked = format!("\u{feff}{text}");
        let utf_16: Vec<u8> = marked.encode_utf16().flat_map(u16::to_le_bytes).collect();
        for bytes in [text.as_bytes(), marked.as_bytes(), &utf_16[..]] {
            assert_eq!(read(bytes, None, kind), expected, "{text:?}");
        }

        let (western, ..) = WINDOWS_1252.encode(&text);
        assert_eq!(read(&western, None, kind), ["input-file-encoding"], "{text:?}");
        assert_eq!(read(&western, Some("windows-1252"), kind), expected, "{text:?}");
    }
}

#[test]
fn products_are_the_same_in_every_saved_form() {
    let kiln = "Kiln|1250.00 EUR||× 12";
    for (price, count, expected) in [
        ("1250", "12", kiln),
        ("1,250.00", "12.0", kiln),
        ("1.250,00 €", "12,00", kiln),
        ("1 250,00", " 12 ", kiln),
        ("1250,-", "12 pcs", kiln),
        ("EUR 1250.0000", "012", kiln),
        ("1.250", "12", "input-amount-ambiguous"),
        ("$1250", "12", "input-other-currency"),
    ] {
        let rows = [["Name", "Price", "Quantity"], ["Kiln", price, count], ["Schälchen", "2.50", "3"]];
        assert_read_as(&rows, ListKind::Products, [expected, "Schälchen|2.50 EUR||× 3"]);
    }
}

#[test]
fn tracking_numbers_are_the_same_in_every_saved_form() {
    let parcel = "ord_1|DHL|123456789012";
    for (number, expected) in [
        ("123456789012", parcel),
        ("123,456,789,012", parcel),
        ("123456789012.0", parcel),
        ("'123456789012", parcel),
        ("1.23457E+11", "input-parcels-rounded"),
    ] {
        let rows =
            [["Order ID", "Carrier", "Tracking number"], ["ord_1", "DHL", number], ["ord_2", "Österreich", "007"]];
        assert_read_as(&rows, ListKind::Shipments, [expected, "ord_2|Österreich|007"]);
    }
}
