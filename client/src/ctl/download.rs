//! Saves the API's tables: as a workbook if the file's name ends in `.xlsx`, and as CSV otherwise.

use std::path::Path;

use livedrop_proto::rest::WORKBOOK_MEDIA_TYPE;
use livedrop_proto::rest::operations::{Operation, Raw};
use livedrop_spreadsheets::excel_rows;

use super::catalog;
use super::context::Context;
use super::error::CommandError;
use crate::Client;

/// How a CSV file is written. Standard output always gets the API's own CSV.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum CsvStyle {
    Plain,
    /// With tabs and in UTF-16, which Excel reads in every country.
    ForExcel,
}

/// `what` says what has failed, as in "the orders cannot be exported".
pub async fn save<O: Operation<Response = Raw>>(
    context: &Context,
    what: &str,
    file: &Path,
    style: CsvStyle,
    operation: impl Fn() -> O,
) -> Result<(), CommandError> {
    if file.extension().is_some_and(|extension| extension.eq_ignore_ascii_case("xlsx")) {
        let read = async |client: Client| client.call(operation()).accept(WORKBOOK_MEDIA_TYPE).download().await;
        let workbook = context.signed_in(what, read).await?;
        return catalog::write(context, file, &workbook);
    }

    let table = context.signed_in(what, async |client| client.call(operation()).download().await).await?;
    if file.as_os_str() == "-" {
        return Ok(context.output.bytes(&table)?);
    }
    match style {
        CsvStyle::Plain => catalog::write(context, file, &table),
        CsvStyle::ForExcel => catalog::write(context, file, &excel_rows(&table, true)),
    }
}
