//! Helps `parcels.js` with a chosen file. A workbook becomes text here. For a table that is not in Unicode it learns the
//! likely encodings: the browser decodes it, and people choose by its words where that is unclear.

use axum::Json;
use axum::extract::Path;
use http::HeaderMap;
use http::header::ACCEPT_LANGUAGE;
use livedrop_proto::input::file::{
    EncodingChoice, EncodingHint, ImportFile, PARCEL_COLUMNS, PEOPLE_COLUMNS, PRODUCT_COLUMNS, SheetTable,
    workbook_table,
};
use serde::Serialize;

use super::field_errors::sentence;
use super::list_preview::unreadable;
use super::wording::translated;
use crate::forms::form::UploadForm;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

#[derive(Default, Serialize)]
pub struct TableEncodings {
    /// The list in a workbook, or else why it cannot be read.
    text: Option<String>,
    refusal: Option<String>,
    /// The sheet that was read, all that can be chosen, and what was left out.
    sheet: Option<String>,
    sheets: Vec<String>,
    note: String,
    /// Whether the first one is right.
    is_certain: bool,
    encodings: Vec<TableEncoding>,
}

impl TableEncodings {
    fn of_sheet(SheetTable { sheet, text }: SheetTable) -> Self {
        let notes: Vec<String> =
            sheet.notes().into_iter().map(|note| sentence(&translated(note).to_string())).collect();
        let found = TableEncodings { sheet: Some(sheet.name), sheets: sheet.all, ..TableEncodings::default() };
        match text {
            Ok(text) => TableEncodings { text: Some(text), note: notes.join(" "), ..found },
            Err(why) => TableEncodings { refusal: Some(unreadable(why)), ..found },
        }
    }
}

#[derive(Serialize)]
struct TableEncoding {
    /// As browsers call it.
    name: &'static str,
    /// What the table says in it; empty if nothing that is read depends on the encoding.
    words: String,
}

/// `list` is the end of the address that the table will be sent to.
pub async fn encodings(
    context: RequestContext,
    Path(list): Path<String>,
    headers: HeaderMap,
    mut form: UploadForm,
) -> Result<Json<TableEncodings>, PageError> {
    context.require_creator()?;
    let columns = match list.as_str() {
        "parcels" => PARCEL_COLUMNS,
        "followers" => PEOPLE_COLUMNS,
        "products" => PRODUCT_COLUMNS,
        _ => return Err(PageError::not_found()),
    };
    let file = form.files.pop().unwrap_or_default();
    match workbook_table(&file, form.field("sheet"), columns) {
        Some(Ok(table)) => return Ok(Json(TableEncodings::of_sheet(table))),
        Some(Err(why)) => {
            return Ok(Json(TableEncodings { refusal: Some(unreadable(why)), ..TableEncodings::default() }));
        }
        None => {}
    }

    let languages = headers.get(ACCEPT_LANGUAGE).and_then(|languages| languages.to_str().ok());
    let choice = ImportFile::encodings(file.to_vec(), EncodingHint { name: None, languages }, columns);
    let EncodingChoice { is_certain, encodings } =
        choice.map_err(|why| PageError::InvalidForm(translated(why).to_string()))?;
    let encodings = encodings.into_iter().map(|(name, words)| TableEncoding { name, words }).collect();
    Ok(Json(TableEncodings { is_certain, encodings, ..TableEncodings::default() }))
}
