//! Which sheet of an uploaded workbook is read, and how the response says so.
//!
//! Programs name all fields of the released Rust types of these responses, so only their JSON has the field `sheet`.

use axum::extract::Query;
use http::{StatusCode, Uri};
use livedrop_proto::input::file::ImportFile;
use serde::Serialize;
use utoipa::openapi::path::{Parameter, ParameterBuilder, ParameterIn};
use utoipa::openapi::{Components, RefOr, Required, Schema};
use utoipa::{PartialSchema, ToSchema};

use super::response::{ApiResponse, Rendered};

/// The schemas of the responses to a table.
const RESULTS: [&str; 2] = ["ParcelsShipped", "PeopleInvited"];

/// The part of a workbook that was read. Absent for any other body.
#[derive(Serialize, ToSchema)]
pub struct SheetRead {
    name: String,
    /// The other visible sheets, which were not read.
    others: Vec<String>,
    /// The rows that were left out, because a filter or the author hides them.
    hidden_rows: u64,
    /// The columns that were left out, because they are hidden.
    hidden_columns: u64,
}

impl SheetRead {
    pub fn of(file: &ImportFile) -> Option<Self> {
        let sheet = file.sheet()?;
        let others = sheet.others().map(str::to_owned).collect();
        Some(SheetRead {
            name: sheet.name.clone(),
            others,
            hidden_rows: sheet.hidden_rows,
            hidden_columns: sheet.hidden_columns,
        })
    }
}

/// The sheet that a request names. These routes have always ignored other parameters.
pub fn chosen(uri: &Uri) -> Option<String> {
    let Query(pairs) = Query::<Vec<(String, String)>>::try_from_uri(uri).ok()?;
    pairs.into_iter().find(|(name, _)| name == "sheet").map(|(_, sheet)| sheet)
}

pub fn response<T: Serialize>(result: &T, sheet: Option<SheetRead>) -> ApiResponse<T> {
    #[derive(Serialize)]
    struct WithSheet<'a, T> {
        #[serde(flatten)]
        result: &'a T,
        #[serde(skip_serializing_if = "Option::is_none")]
        sheet: Option<SheetRead>,
    }

    let json = serde_json::to_vec(&WithSheet { result, sheet }).expect("API types serialize to JSON");
    ApiResponse::rendered(StatusCode::OK, Rendered::new(json.into()))
}

pub fn parameter() -> Parameter {
    ParameterBuilder::new()
        .name("sheet")
        .parameter_in(ParameterIn::Query)
        .required(Required::False)
        .description(Some("For a workbook: the name of the sheet to read, instead of the one that is open."))
        .schema(Some(String::schema()))
        .build()
}

/// Adds the field `sheet` to the OpenAPI document.
pub fn complete_schemas(components: &mut Components) {
    for name in RESULTS {
        if let Some(RefOr::T(Schema::Object(result))) = components.schemas.get_mut(name) {
            result.properties.insert("sheet".to_owned(), SheetRead::schema());
        }
    }
}
