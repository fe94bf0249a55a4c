//! Workbooks that LibreOffice has made are imported as it shows them.

use livedrop_harness::external::{Trial, external_test};
use livedrop_spreadsheets::{Defaults, ImportFile, ListKind, PRODUCT_COLUMNS};

use super::parcels::{missing_office, office, run_macro};

const TEST: &str = "a_workbook_imports_like_the_csv_that_libreoffice_saves_of_its_open_sheet";
/// The names of the files that the macro saves, each with the currency of its prices.
const BOOKS: [(&str, &str); 4] = [("plain", "CHF"), ("euros", "EUR"), ("pounds", "GBP"), ("dollars", "USD")];

pub fn tests() -> Vec<Trial> {
    vec![external_test(TEST, missing_office(), async || compare_books())]
}

fn compare_books() {
    let folder = tempfile::tempdir().unwrap();
    office(folder.path(), &["--terminate_after_init"]);
    run_macro(folder.path(), include_str!("../tools/office/Workbooks.xba"), "Make").unwrap();
    if let Ok(error) = std::fs::read_to_string(folder.path().join("error.txt")) {
        panic!("the macro failed: {error}");
    }

    for (name, currency) in BOOKS {
        let workbook = std::fs::read(folder.path().join(format!("{name}.xlsx"))).unwrap();
        let workbook = ImportFile::read(workbook, PRODUCT_COLUMNS).unwrap();
        let sheet = workbook.sheet().unwrap();
        assert_eq!(sheet.name, "Stock");
        assert_eq!(sheet.others().collect::<Vec<_>>(), ["Sales", "Notes"]);
        assert_eq!(sheet.hidden_rows, 2);

        // The CSV file also has the rows that the filter hides.
        let csv = std::fs::read_to_string(folder.path().join(format!("{name}.csv"))).unwrap();
        let visible: Vec<&str> = csv.lines().filter(|line| !line.contains("winter")).collect();
        let csv = ImportFile::read(visible.join("\n").into_bytes(), PRODUCT_COLUMNS).unwrap();

        let products = rows(&workbook, currency);
        assert_eq!(products, rows(&csv, currency), "{name}");
        let expected = [
            format!("Mug|14.88 {currency}||× 3"),
            format!("Kiln|1229.66 {currency}||× 1200"),
            format!("01234|1.01 {currency}||× 5"),
            format!("Socks|5.95 {currency}||3-4, 5-6|× 6"),
            format!("Ring|23.80 {currency}||6 1/2|× 1"),
            "the spreadsheet shows the error `#N/A` in it; correct that cell, or ignore its column".to_owned(),
        ];
        assert_eq!(products, expected, "{name}");
    }
}

fn rows(file: &ImportFile, currency: &str) -> Vec<String> {
    let rows = file.preview(ListKind::Products, Defaults::currency(Some(currency)));
    rows.map(|row| row.result.map_or_else(|why| why.to_string(), |values| values.join("|"))).collect()
}
