//! What its author saw of a workbook: the open sheet, and the rows that are not hidden. calamine reports neither.
//!
//! Each part is read once here, so the size that [`Budget::measure`] has accepted bounds the work.

use std::io::{BufReader, Read};

use quick_xml::events::{BytesStart, Event};
use quick_xml::{Reader, XmlVersion};
use zip::ZipArchive;

use super::budget::{Budget, DESCRIPTION_MAX, Metered, UNPACKED_MAX};
use super::{InputError, unreadable};

/// As in Excel.
const ROWS_MAX: usize = 1 << 20;

pub(super) struct View<'a> {
    archive: ZipArchive<Metered<'a>>,
    /// The folder and the name of the part that lists the sheets, as `xl/` and `workbook.xml`.
    folder: String,
    main_part: String,
    /// The position of the open sheet among all sheets.
    pub open_sheet: usize,
    /// For each sheet, the id of the relationship that names its part.
    relationships: Vec<String>,
}

impl<'a> View<'a> {
    pub fn read(bytes: &'a [u8], unlimited: &'a Budget) -> Result<Self, InputError> {
        let mut archive = ZipArchive::new(unlimited.meter(bytes)).map_err(|_| unreadable())?;
        let is_main = |link: &BytesStart| attribute(link, "Type").is_some_and(|kind| kind.ends_with("/officeDocument"));
        let path = target(&mut archive, "_rels/.rels", is_main)?;
        let path = path.trim_start_matches('/');
        let (folder, main_part) = path.split_at(path.rfind('/').map_or(0, |slash| slash + 1));

        let mut open_sheet = None;
        let mut relationships = Vec::new();
        visit(&mut archive, path, DESCRIPTION_MAX, |element| match element.local_name().as_ref() {
            "workbookView" if open_sheet.is_none() => open_sheet = Some(number(element, "activeTab").unwrap_or(0)),
            "sheet" => relationships.push(attribute(element, "id").unwrap_or_default()),
            _ => {}
        })?;

        Ok(View {
            archive,
            folder: folder.to_owned(),
            main_part: main_part.to_owned(),
            open_sheet: open_sheet.unwrap_or(0),
            relationships,
        })
    }

    /// For each row of the sheet at this position, up to the last hidden one, whether a filter or its author hides it.
    pub fn hidden_rows(&mut self, sheet: usize) -> Result<Vec<bool>, InputError> {
        let id = self.relationships.get(sheet).ok_or_else(unreadable)?;
        let links = format!("{}_rels/{}.rels", self.folder, self.main_part);
        let path = target(&mut self.archive, &links, |link| attribute(link, "Id").as_ref() == Some(id))?;
        let path = path.strip_prefix('/').map_or_else(|| format!("{}{path}", self.folder), str::to_owned);

        let mut hidden = Vec::new();
        let mut row: usize = 0;
        visit(&mut self.archive, &path, UNPACKED_MAX, |element| {
            if element.local_name().as_ref() != "row" {
                return;
            }
            row = number(element, "r").unwrap_or(row.saturating_add(1));
            let is_hidden = attribute(element, "hidden").is_some_and(|value| value == "1" || value == "true");
            if is_hidden && (1..=ROWS_MAX).contains(&row) {
                hidden.resize(hidden.len().max(row), false);
                hidden[row - 1] = true;
            }
        })?;
        Ok(hidden)
    }
}

/// The path that the first matching relationship in a part leads to.
fn target(
    archive: &mut ZipArchive<Metered<'_>>,
    part: &str,
    is_wanted: impl Fn(&BytesStart) -> bool,
) -> Result<String, InputError> {
    let mut found = None;
    visit(archive, part, DESCRIPTION_MAX, |element| {
        if found.is_none() && is_wanted(element) {
            found = attribute(element, "Target");
        }
    })?;
    found.ok_or_else(unreadable)
}

/// Calls `each` with the opening tags of a part, up to the end of a sheet's cells.
fn visit(
    archive: &mut ZipArchive<Metered<'_>>,
    path: &str,
    bytes_max: u64,
    mut each: impl FnMut(&BytesStart),
) -> Result<(), InputError> {
    // Paths ignore case, and some programs on Windows write backslashes.
    let is_named = |name: &[u8]| String::from_utf8_lossy(name).replace('\\', "/").eq_ignore_ascii_case(path);
    let index = archive.file_names_raw().position(is_named).ok_or_else(unreadable)?;
    let part = archive.by_index(index).map_err(|_| unreadable())?;

    let mut reader = Reader::from_reader(BufReader::new(part.take(bytes_max)));
    reader.config_mut().check_end_names = false;
    let mut buffer = Vec::new();
    loop {
        buffer.clear();
        match reader.read_event_into(&mut buffer).map_err(|_| unreadable())? {
            Event::Start(element) | Event::Empty(element) => each(&element),
            Event::End(element) if element.local_name().as_ref() == "sheetData" => return Ok(()),
            Event::Eof => return Ok(()),
            _ => {}
        }
    }
}

fn attribute(element: &BytesStart, name: &str) -> Option<String> {
    let mut attributes = element.attributes();
    // The search for repeated names takes quadratic time.
    let found = attributes.with_checks(false).map_while(Result::ok).find(|it| it.key.local_name().as_ref() == name)?;
    Some(found.normalized_value(XmlVersion::Implicit1_0).ok()?.into_owned())
}

fn number(element: &BytesStart, name: &str) -> Option<usize> {
    attribute(element, name)?.parse().ok()
}
