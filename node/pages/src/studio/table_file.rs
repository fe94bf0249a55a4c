//! Turns a chosen file into text for `parcels.js`: a workbook, or a table that is not in UTF-8.

use axum::Json;
use axum::extract::Path;
use livedrop_proto::input::InputError;
use livedrop_spreadsheets::{PARCEL_COLUMNS, PEOPLE_COLUMNS, PRODUCT_COLUMNS, SheetTable, upload_text, workbook_table};
use serde::Serialize;

use super::field_errors::sentence;
use super::list_preview::unreadable;
use super::wording::translated;
use crate::forms::form::UploadForm;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

#[derive(Default, Serialize)]
pub struct TableText {
    /// The list, or else why it cannot be read.
    text: Option<String>,
    refusal: Option<String>,
    /// The sheet that was read, all that can be chosen, and what was left out.
    sheet: Option<String>,
    sheets: Vec<String>,
    note: String,
    /// Whether the file is no workbook, so that an encoding can be chosen.
    has_encoding: bool,
}

impl TableText {
    fn new(text: Result<String, InputError>) -> Self {
        match text {
            Ok(text) => TableText { text: Some(text), ..TableText::default() },
            Err(why) => TableText { refusal: Some(unreadable(why)), ..TableText::default() },
        }
    }

    fn of_sheet(SheetTable { sheet, text }: SheetTable) -> Self {
        let notes: Vec<String> =
            sheet.notes().into_iter().map(|note| sentence(&translated(note).to_string())).collect();
        TableText { sheet: Some(sheet.name), sheets: sheet.all, note: notes.join(" "), ..TableText::new(text) }
    }
}

/// `list` is the end of the address that the table will be sent to.
pub async fn text(
    context: RequestContext,
    Path(list): Path<String>,
    mut form: UploadForm,
) -> Result<Json<TableText>, PageError> {
    context.require_seller_or_helper()?;
    let columns = match list.as_str() {
        "parcels" => PARCEL_COLUMNS,
        "followers" => PEOPLE_COLUMNS,
        "products" => PRODUCT_COLUMNS,
        _ => return Err(PageError::not_found()),
    };

    let file = form.files.pop().unwrap_or_default();
    Ok(Json(match workbook_table(&file, form.field("sheet"), columns) {
        Some(Ok(table)) => TableText::of_sheet(table),
        Some(Err(why)) => TableText::new(Err(why)),
        None => TableText { has_encoding: true, ..TableText::new(upload_text(&file, form.field("encoding"))) },
    }))
}
