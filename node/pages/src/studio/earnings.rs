//! A creator's earnings of a month, what the shop owes, and its payouts.

use askama::Template;
use axum::extract::Query;
use axum::response::Response;
use livedrop_proto::rest::earnings::OfMonth;
use livedrop_proto::rest::operations as op;

use super::spreadsheet::download_earnings;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::views::earnings::{MonthParams, PAYOUTS, Report};

const PATH: &str = "/studio/earnings";

#[derive(Template)]
#[template(path = "studio/earnings.html")]
struct EarningsPage {
    frame: Frame,
    report: Report,
}

pub async fn show(context: RequestContext, Query(params): Query<MonthParams>) -> Result<Page, PageError> {
    context.require_creator()?;
    let earnings =
        context.api().get(op::ReadOwnEarnings::new().with_query(OfMonth::new(params.month.as_deref()))).await?;
    let list = |page| op::ListOwnPayouts::new().with_query(page);
    let payouts = params.page().fetch(&context, list, PAYOUTS, &params.url(PATH)).await?;
    Page::render(&EarningsPage { frame: context.frame(), report: Report { path: PATH.to_owned(), earnings, payouts } })
}

pub async fn export(context: RequestContext, Query(params): Query<MonthParams>) -> Result<Response, PageError> {
    context.require_creator()?;
    let operation = op::ExportOwnEarnings::new().with_query(params.exported_period());
    download_earnings(context.api().request(operation).stream().await?)
}
