//! Orders as files for spreadsheets, streamed from the API.

use axum::extract::{Path, Query};
use axum::response::Response;
use livedrop_proto::rest::operations as op;

use super::list::ListParams;
use super::scope::Scope;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::studio::spreadsheet::Download;

/// The paid orders that the list shows with the same filters.
pub async fn filtered(
    context: RequestContext,
    Query(scope): Query<Scope>,
    Query(params): Query<ListParams>,
    Query(download): Query<Download>,
) -> Result<Response, PageError> {
    context.require_creator()?;
    let operation = op::ExportSales::new().with_query(scope.to_query(params.filter()));
    download.send_dated(&context, "orders", context.api().request(operation)).await
}

/// All orders of a drop, including those that were never paid.
pub async fn of_drop(
    context: RequestContext,
    Path(id): Path<String>,
    Query(download): Query<Download>,
) -> Result<Response, PageError> {
    context.require_creator()?;
    download.send(context.api().request(op::ExportDropOrders::new(&id))).await
}
