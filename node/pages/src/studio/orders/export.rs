//! Orders as files for spreadsheets, streamed from the API.

use axum::extract::{Path, Query};
use axum::response::Response;
use livedrop_proto::rest::operations as op;

use super::list::ListParams;
use super::scope::Scope;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::studio::spreadsheet::{Spreadsheet, download};

/// The paid orders that the list shows with the same filters.
pub async fn filtered(
    context: RequestContext,
    Query(scope): Query<Scope>,
    Query(params): Query<ListParams>,
) -> Result<Response, PageError> {
    context.require_creator()?;
    let csv =
        context.api().request(op::ExportSales::new().with_query(scope.to_query(params.filter()))).stream().await?;
    download(csv, &format!("orders-{}", context.now().strftime("%Y-%m-%d")), Spreadsheet::default())
}

/// All orders of a drop, including those that were never paid.
pub async fn of_drop(context: RequestContext, Path(id): Path<String>) -> Result<Response, PageError> {
    context.require_creator()?;
    let call = context.api().request(op::ListDropOrders::new(&id)).header("accept", "text/csv");
    download(call.stream().await?, &id, Spreadsheet::default())
}
