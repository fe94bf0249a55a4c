use std::io::{Cursor, Write};

use zip::ZipWriter;
use zip::write::SimpleFileOptions;

use super::super::{EntryLocation, ImportFile, PRODUCT_COLUMNS};
use super::*;

const HEADER: &[&str] = &["Name", "Price", "Quantity"];

/// A cell that begins with `<` is written as it is, and any other as text.
fn sheet(rows: &[&[&str]]) -> String {
    let cell = |value: &&str| match value.starts_with('<') {
        true => format!("<c>{value}</c>"),
        false => format!("<c t=\"inlineStr\"><is><t>{value}</t></is></c>"),
    };
    let row = |cells: &&[&str]| format!("<row>{}</row>", cells.iter().map(cell).collect::<String>());
    format!("<worksheet><sheetData>{}</sheetData></worksheet>", rows.iter().map(row).collect::<String>())
}

fn workbook(sheets: &[(&str, String)], styles: &str) -> Vec<u8> {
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
    add("xl/workbook.xml", &format!("<workbook xmlns:r=\"{KINDS}\"><sheets>{listed}</sheets></workbook>"));
    add("xl/_rels/workbook.xml.rels", &format!("<Relationships>{links}</Relationships>"));
    add("xl/styles.xml", &format!("<styleSheet>{styles}</styleSheet>"));
    archive.finish().unwrap().into_inner()
}

fn refusal(bytes: Vec<u8>) -> &'static str {
    ImportFile::read(bytes, PRODUCT_COLUMNS).err().expect("it is refused").id
}

#[test]
fn the_list_is_found_among_the_sheets_below_its_title_and_with_the_results_of_formulas() {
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
fn two_lists_a_large_part_and_other_archives_are_refused() {
    let list = || sheet(&[HEADER, &["Mug", "20", "1"]]);
    assert_eq!(refusal(workbook(&[("2025", list()), ("2026", list())], "")), "input-file-sheets");
    assert_eq!(refusal(workbook(&[("Stock", list())], &" ".repeat(DESCRIPTION_MAX as usize))), "input-file-unpacked");
    assert_eq!(refusal(workbook(&[], "")), "input-file-archive");
    assert_eq!(refusal(ZIP.to_vec()), "input-file-archive");
}

#[test]
fn a_number_that_has_lost_digits_says_so() {
    assert_eq!(number_text(3.404_341_610_94e17), "3.40434161094E+17");
    assert_eq!(number_text(123_456_789_012_345.0), "123456789012345");
    assert_eq!(number_text(1.125), "1.1250");
}
