use std::cell::Cell;
use std::io::{Cursor, Write};
use std::rc::Rc;

use zip::ZipWriter;
use zip::write::SimpleFileOptions;

use super::super::{EntryLocation, ImportFile, PRODUCT_COLUMNS};
use super::budget::DESCRIPTION_MAX;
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
    workbook_with(sheets, &[("xl/styles.xml", format!("<styleSheet>{styles}</styleSheet>"))])
}

/// A sheet without text names the part of the first sheet.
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
        let part = if text.is_empty() { 0 } else { id };
        links += &link(id, "worksheet", &format!("worksheets/{part}.xml"));
    }
    add("_rels/.rels", &format!("<Relationships>{}</Relationships>", link(0, "officeDocument", "xl/workbook.xml")));
    add("xl/workbook.xml", &format!("<workbook xmlns:r=\"{KINDS}\"><sheets>{listed}</sheets></workbook>"));
    add("xl/_rels/workbook.xml.rels", &format!("<Relationships>{links}</Relationships>"));
    for (name, text) in other_parts {
        add(name, text);
    }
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

/// So many sheets that all name one part.
fn sheets_of_one_part(count: usize, text: String, other_parts: &[(&str, String)]) -> Vec<u8> {
    let names: Vec<String> = (0..count).map(|number| format!("Sheet {number}")).collect();
    let mut sheets: Vec<_> = names.iter().map(|name| (name.as_str(), String::new())).collect();
    sheets[0].1 = text;
    workbook_with(&sheets, other_parts)
}

#[test]
fn one_budget_covers_all_sheets() {
    // Nothing after the cells is parsed, which keeps this test quick.
    let padded = || sheet(&[HEADER, &["Mug", "20", "1"]]) + &" ".repeat(3 << 20);
    assert!(ImportFile::read(sheets_of_one_part(1, padded(), &[]), PRODUCT_COLUMNS).is_ok());
    assert_eq!(refusal(sheets_of_one_part(SHEETS_MAX, padded(), &[])), "input-file-unpacked");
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
    let file = sheets_of_one_part(SHEETS_MAX, sheet(&[HEADER, &["Mug", "20", "1"]]), &[]);
    let count_reads = |wanted_reads: usize| {
        let reads = Rc::new(Cell::new(0));
        let counted = reads.clone();
        let is_wanted = move || counted.replace(counted.get() + 1) < wanted_reads;
        let refusal = while_wanted(is_wanted, || refusal(file.clone()));
        (reads.get(), refusal)
    };

    let (all, _) = count_reads(usize::MAX);
    let before_the_last_sheets = all - SHEETS_MAX / 2;
    assert_eq!(count_reads(before_the_last_sheets), (before_the_last_sheets + 1, "input-file-archive"));
    assert_eq!(refusal(file), "input-file-sheets", "the next file on this thread is read to its end");
}

#[test]
fn a_number_that_has_lost_digits_says_so() {
    assert_eq!(number_text(3.404_341_610_94e17), "3.40434161094E+17");
    assert_eq!(number_text(123_456_789_012_345.0), "123456789012345");
    assert_eq!(number_text(1.125), "1.1250");
}
