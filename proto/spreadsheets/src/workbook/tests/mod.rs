use std::cell::Cell;
use std::io::{Cursor, Write};
use std::rc::Rc;

use zip::ZipWriter;
use zip::write::SimpleFileOptions;

use super::super::{Defaults, EntryLocation, ImportFile, ListKind, PRODUCT_COLUMNS, ReadOptions};
use super::budget::DESCRIPTION_MAX;
use super::*;

mod seeded;

const HIDDEN: &str = "<!-- hidden -->";
/// Programs that calculate nothing write this, and 0 for each result.
const RECALCULATE: &str = "<calcPr fullCalcOnLoad=\"1\"/>";
const HEADER: &[&str] = &["Name", "Price", "Quantity"];

/// A cell that begins with `<c` is written as it is, one with another tag inside a cell, and any other as text. A row
/// that ends with [`HIDDEN`] is hidden.
fn sheet(rows: &[&[&str]]) -> String {
    let cell = |value: &&str| {
        if value.starts_with("<c") {
            (*value).to_owned()
        } else if value.starts_with('<') {
            format!("<c>{value}</c>")
        } else {
            format!("<c t=\"inlineStr\"><is><t>{value}</t></is></c>")
        }
    };
    let row = |cells: &&[&str]| {
        let is_hidden = cells.last() == Some(&HIDDEN);
        format!("<row hidden=\"{is_hidden}\">{}</row>", cells.iter().map(cell).collect::<String>())
    };
    format!("<worksheet><sheetData>{}</sheetData></worksheet>", rows.iter().map(row).collect::<String>())
}

/// Hides the columns with these numbers, and merges these ranges.
fn with_layout(sheet: &str, hidden_columns: &[usize], merged: &[&str]) -> String {
    let column = |number: &usize| format!("<col min=\"{number}\" max=\"{number}\" hidden=\"1\"/>");
    let range = |range: &&str| format!("<mergeCell ref=\"{range}\"/>");
    let before = format!("<cols>{}</cols><sheetData>", hidden_columns.iter().map(column).collect::<String>());
    let after = format!("</sheetData><mergeCells>{}</mergeCells>", merged.iter().map(range).collect::<String>());
    sheet.replace("<sheetData>", &before).replace("</sheetData>", &after)
}

/// The styles from 1 on have these number formats.
fn styles(codes: &[&str]) -> String {
    let formats = (1..).zip(codes).map(|(id, code)| format!("<numFmt numFmtId=\"20{id}\" formatCode=\"{code}\"/>"));
    let styles = (1..=codes.len()).map(|id| format!("<xf numFmtId=\"20{id}\"/>"));
    format!("<numFmts>{}</numFmts><cellXfs><xf/>{}</cellXfs>", String::from_iter(formats), String::from_iter(styles))
}

fn workbook(sheets: &[(&str, String)], styles: &str) -> Vec<u8> {
    workbook_with(sheets, &[("xl/styles.xml", format!("<styleSheet>{styles}</styleSheet>"))])
}

/// The last sheet is open.
fn workbook_with(sheets: &[(&str, String)], other_parts: &[(&str, String)]) -> Vec<u8> {
    const KINDS: &str = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
    let mut archive = ZipWriter::new(Cursor::new(Vec::new()));
    let mut add = |name: &str, text: &str| {
        archive.start_file(name, SimpleFileOptions::default()).unwrap();
        archive.write_all(text.as_bytes()).unwrap();
    };
    let link = |id: usize, kind: &str, target: &str| {
        format!("<Relationship Id=\"r{id}\" Type=\"{KINDS}/{kind}\" Target=\"{target}\"/>")
    };

    let mut listed = String::new();
    let mut links = String::new();
    for (id, (name, text)) in sheets.iter().enumerate() {
        add(&format!("xl/worksheets/{id}.xml"), text);
        listed += &format!("<sheet name=\"{name}\" r:id=\"r{id}\"/>");
        links += &link(id, "worksheet", &format!("worksheets/{id}.xml"));
    }
    add("_rels/.rels", &format!("<Relationships>{}</Relationships>", link(0, "officeDocument", "xl/workbook.xml")));
    let view = format!("<bookViews><workbookView activeTab=\"{}\"/></bookViews>", sheets.len().saturating_sub(1));
    add(
        "xl/workbook.xml",
        &format!("<workbook xmlns:r=\"{KINDS}\">{view}<sheets>{listed}</sheets>{RECALCULATE}</workbook>"),
    );
    add("xl/_rels/workbook.xml.rels", &format!("<Relationships>{links}</Relationships>"));
    for (name, text) in other_parts {
        add(name, text);
    }
    archive.finish().unwrap().into_inner()
}

fn refusal(bytes: Vec<u8>) -> &'static str {
    ImportFile::read(bytes, PRODUCT_COLUMNS).err().expect("it is refused").id()
}

#[test]
fn the_list_is_found_below_its_title_and_with_the_results_of_formulas() {
    let notes = sheet(&[&["To do"], &["Buy clay"]]);
    let mug: &[&str] = &["Mug, \"tall\"", "<f>20*1.19</f><v>23.799999999999997</v>", "<v>1200</v>"];
    let stock = sheet(&[&["Spring stock"], &[], HEADER, mug]);

    let file = ImportFile::read(workbook(&[("Notes", notes), ("Stock", stock)], ""), PRODUCT_COLUMNS).unwrap();
    let entry = file.catalog(Some("EUR")).remove(0);
    assert_eq!(entry.location, EntryLocation::Line(4));
    let listed = entry.result.unwrap();
    assert_eq!(listed.product.name, "Mug, \"tall\"");
    assert_eq!((listed.product.price.amount, listed.quantities), (2_380, vec![1_200]));
}

#[test]
fn a_large_part_and_other_archives_are_refused() {
    let list = || sheet(&[HEADER, &["Mug", "20", "1"]]);
    assert_eq!(refusal(workbook(&[("Stock", list())], &" ".repeat(DESCRIPTION_MAX as usize))), "input-file-unpacked");
    assert_eq!(refusal(workbook(&[], "")), "input-file-archive");
    assert_eq!(refusal(ZIP.to_vec()), "input-file-archive");
}

fn read_products(bytes: &[u8], sheet: Option<&str>) -> Result<ImportFile, String> {
    let options = ReadOptions { sheet, ..ReadOptions::default() };
    ImportFile::read_with(bytes.to_vec(), options, PRODUCT_COLUMNS).map_err(|why| why.to_string())
}

/// Each product as the preview has it, or the id of its error.
fn products(file: &ImportFile, currency: &str) -> Vec<String> {
    let rows = file.preview(ListKind::Products, Defaults::currency(Some(currency)));
    rows.map(|row| row.result.map_or_else(|why| why.id().to_owned(), |values| values.join("|"))).collect()
}

fn notes(file: &ImportFile) -> Vec<String> {
    file.sheet().expect("it is a workbook").notes().iter().map(ToString::to_string).collect()
}

#[test]
fn the_open_sheet_is_read_unless_another_is_chosen() {
    let sales = sheet(&[&["Name", "Price", "Quantity", "Tags"], &["Sold mug", "20", "1"]]);
    let book = workbook(&[("Sales", sales), ("Stock", sheet(&[HEADER, &["Bowl", "9", "4"]]))], "");

    let open = read_products(&book, None).unwrap();
    assert_eq!(products(&open, "EUR"), ["Bowl|9.00 EUR||× 4"]);
    assert_eq!(notes(&open), ["only the sheet `Stock` is read, not `Sales`"]);

    assert_eq!(products(&read_products(&book, Some("sales")).unwrap(), "EUR"), ["Sold mug|20.00 EUR||× 1"]);
    assert_eq!(read_products(&book, Some("Mugs")).err().unwrap(), "it has no sheet `Mugs`, only `Sales`, `Stock`");
    assert!(read_products(b"name,price\nMug,2", Some("Stock")).err().unwrap().contains("no workbook"));
}

#[test]
fn an_open_sheet_that_shows_no_rows_is_refused() {
    let book = workbook(&[("Stock", sheet(&[HEADER, &["Mug", "20", "1"]])), ("New", sheet(&[]))], "");
    assert_eq!(read_products(&book, None).err().unwrap(), "its sheet `New` is empty; it also has `Stock`");

    let filtered = sheet(&[HEADER, &["Mug", "20", "1", HIDDEN]]);
    assert_eq!(refusal(workbook(&[("Stock", filtered)], "")), "input-sheet-filtered");
}

#[test]
fn hidden_rows_are_left_out_and_give_no_variant_to_another_product() {
    let stock = sheet(&[
        &["Name", "Size", "Price"],
        &["Vase", "", "30", HIDDEN],
        &["Mug", "Tall", "20"],
        &["Tee", "S", "15", HIDDEN],
        &["", "M", "15"],
        &["", "L", "15"],
        &[HIDDEN],
        &["Cap", "", "12"],
    ]);
    let file = read_products(&workbook(&[("Stock", stock)], ""), None).unwrap();

    assert_eq!(products(&file, "EUR"), ["Mug|20.00 EUR||Tall", "input-row-hidden-name", "Cap|12.00 EUR|"]);
    assert_eq!(file.catalog(Some("EUR"))[2].location, EntryLocation::Line(8));
    assert_eq!(notes(&file), ["hidden rows are left out: 2"]);
    assert!(file.quantities_note().is_some());
}

#[test]
fn texts_are_read_as_they_are_shown_and_another_currency_gets_a_question() {
    let styles = styles(&["00000", "m\\-d", "[$£-809]#,##0.00", "#,##0&quot; pcs&quot;"]);
    let cells: Vec<String> = (1..)
        .zip([1_234.0, 46_085.0, 14.875, 1_200.0])
        .map(|(id, it)| format!("<c s=\"{id}\"><v>{it}</v></c>"))
        .collect();
    let row: Vec<&str> = cells.iter().map(String::as_str).collect();
    let book = workbook(&[("Stock", sheet(&[&["Name", "Size", "Price", "Quantity"], &row]))], &styles);
    let file = read_products(&book, None).unwrap();

    assert_eq!(products(&file, "GBP"), ["01234|14.88 GBP||3-4|× 1200"]);
    assert_eq!((file.currency_question("GBP"), file.quantities_note()), (None, None));
    assert_eq!(products(&file, "EUR"), ["input-other-currency"]);
    assert_eq!(
        file.currency_question("EUR").unwrap().to_string(),
        "the price `14.8750 £` is not in EUR; if you sell in GBP, choose that currency"
    );
}

#[test]
fn only_the_texts_of_cells_may_be_large_beside_the_sheets() {
    let padding = " ".repeat(DESCRIPTION_MAX as usize);
    let with_part = |name, text| workbook_with(&[("Stock", sheet(&[HEADER, &["Mug", "20", "1"]]))], &[(name, text)]);

    let texts = with_part("xl/sharedStrings.xml", format!("<sst></sst>{padding}"));
    assert!(ImportFile::read(texts, PRODUCT_COLUMNS).is_ok());
    assert_eq!(refusal(with_part("xl/theme/theme1.xml", format!("<theme/>{padding}"))), "input-file-unpacked");
}

#[test]
fn reading_ends_when_nobody_waits_for_it() {
    let file = workbook(&[("Stock", sheet(&[HEADER, &["Mug", "20", "1"]]))], "");
    let count_reads = |wanted_reads: usize| {
        let reads = Rc::new(Cell::new(0));
        let counted = reads.clone();
        let is_wanted = move || counted.replace(counted.get() + 1) < wanted_reads;
        let is_read = while_wanted(is_wanted, || read_products(&file, None).is_ok());
        (reads.get(), is_read)
    };

    let (all, _) = count_reads(usize::MAX);
    assert_eq!(count_reads(all - 1), (all, false));
    assert!(read_products(&file, None).is_ok(), "the next file on this thread is read to its end");
}

#[test]
fn a_parcel_gets_visible_and_merged_cells_and_the_zeros_of_its_number() {
    let list = sheet(&[
        &["Order", "Carrier", "Tracking number", "Tracking"],
        &["ord_1", "DHL", "<v>999</v>", "<c s=\"1\"><v>1234</v></c>"],
        &["ord_2", "", "<v>999</v>", "<c s=\"1\"><v>56</v></c>"],
    ]);
    let book = workbook(&[("Parcels", with_layout(&list, &[3], &["B2:B3"]))], &styles(&["000000"]));
    let file = ImportFile::read(book, &ListKind::Shipments.known_columns()).unwrap();

    let rows = file.preview(ListKind::Shipments, Defaults::default()).map(|row| row.result.unwrap().join("|"));
    assert_eq!(rows.collect::<Vec<_>>(), ["ord_1|DHL|001234", "ord_2|DHL|000056"]);
    assert_eq!(notes(&file), ["hidden columns are left out: 1"]);
}

#[test]
fn a_merged_price_applies_to_each_size_and_a_merged_count_gets_a_question() {
    let stock = sheet(&[
        &["Name", "Size", "Price", "Quantity"],
        &["Tee", "S", "<v>15</v>", "<v>1</v>"],
        &["", "M", "", "<v>2</v>"],
        &["Cap", "S", "<v>9</v>", "<v>10</v>"],
        &["", "M", "", ""],
    ]);
    let stock = with_layout(&stock, &[], &["A2:A3", "C2:C3", "A4:A5", "C4:C5", "D4:D5"]);
    let file = read_products(&workbook(&[("Stock", stock)], ""), None).unwrap();

    assert_eq!(products(&file, "EUR"), ["Tee|15.00 EUR||S, M|× 3", "input-row-merged"]);
    assert!(!file.catalog(Some("EUR")).remove(0).result.unwrap().product.draft);
}

#[test]
fn a_formula_without_a_result_is_named_with_its_row_also_below_line_breaks() {
    let stock = sheet(&[
        &["Name", "Price", "Quantity", "Value\nin total"],
        &["Tall\nmug", "20", "1", "<f>B2*C2</f>"],
        &["Bowl", "9", "<f>5-2</f><v></v>"],
        &["Jug", "<f>2*7</f><v>0</v>", "1"],
    ]);
    let file = read_products(&workbook(&[("Stock", stock)], ""), None).unwrap();

    assert_eq!(products(&file, "EUR"), ["Tall mug|20.00 EUR||× 1", "input-row-unsaved", "input-row-unsaved"]);
    assert_eq!(file.catalog(Some("EUR"))[1].location, EntryLocation::Line(3));
}
