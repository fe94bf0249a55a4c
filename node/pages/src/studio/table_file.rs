//! Helps `parcels.js` with a chosen file. A workbook becomes text here. For a table that is not in Unicode it learns the
//! likely encodings: the browser decodes it, and people choose by its words where that is unclear.

use axum::Json;
use axum::extract::Path;
use http::HeaderMap;
use http::header::ACCEPT_LANGUAGE;
use livedrop_proto::input::file::{
    EncodingChoice, EncodingHint, ImportFile, PARCEL_COLUMNS, PEOPLE_COLUMNS, PRODUCT_COLUMNS, workbook_table,
};
use serde::Serialize;

use super::wording::translated;
use crate::forms::form::UploadForm;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

#[derive(Default, Serialize)]
pub struct TableEncodings {
    /// The list in a workbook, or else why it cannot be read.
    text: Option<String>,
    refusal: Option<String>,
    /// Whether the first one is right.
    is_certain: bool,
    encodings: Vec<TableEncoding>,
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
    match workbook_table(&file, columns) {
        Some(Ok(text)) => return Ok(Json(TableEncodings { text: Some(text), ..TableEncodings::default() })),
        Some(Err(why)) => {
            let refusal = Some(translated(why).to_string());
            return Ok(Json(TableEncodings { refusal, ..TableEncodings::default() }));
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
