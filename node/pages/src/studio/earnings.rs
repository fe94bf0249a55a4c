//! A creator's earnings of a period, what the shop owes, its payouts, and how the creator is paid.

use askama::Template;
use axum::extract::Query;
use axum::response::Response;
use http::StatusCode;
use livedrop_proto::rest::operations as op;

use super::payments::PaymentsSection;
use super::spreadsheet::Download;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::views::earnings::{PAYOUTS, PeriodParams, Report, Table};

const PATH: &str = "/studio/earnings";

#[derive(Template)]
#[template(path = "studio/earnings.html")]
struct EarningsPage {
    frame: Frame,
    report: Report,
    payments: PaymentsSection,
    begins_with_payments: bool,
}

impl EarningsPage {
    async fn load(
        context: &RequestContext,
        params: &PeriodParams,
        payments: PaymentsSection,
    ) -> Result<Self, PageError> {
        let earnings = context.api().get(op::ReadOwnEarnings::new().with_query(params.period())).await?;
        let list = |page| op::ListOwnPayouts::new().with_query(page);
        let payouts = params.page().fetch(context, list, PAYOUTS, &params.url(PATH)).await?;

        Ok(EarningsPage {
            frame: context.frame(),
            report: Report::new(PATH.to_owned(), earnings, payouts)?,
            begins_with_payments: payments.needs_attention(),
            payments,
        })
    }
}

pub async fn show(context: RequestContext, Query(params): Query<PeriodParams>) -> Result<Page, PageError> {
    context.require_creator()?;
    let payments = PaymentsSection::load(&context).await?;
    Page::render(&EarningsPage::load(&context, &params, payments).await?)
}

/// The same page for a request about how the creator is paid.
pub async fn show_payments(
    context: &RequestContext,
    status: StatusCode,
    payments: PaymentsSection,
) -> Result<Page, PageError> {
    let page = EarningsPage::load(context, &PeriodParams::default(), payments).await?;
    Page::render_with_status(status, &EarningsPage { begins_with_payments: true, ..page })
}

pub async fn export(
    context: RequestContext,
    Query(params): Query<PeriodParams>,
    Query(download): Query<Download>,
) -> Result<Response, PageError> {
    context.require_creator()?;
    let period = params.period();
    let request = match params.table {
        Table::Totals => context.api().request(op::ExportOwnEarnings::new().with_query(period)),
        Table::Journal => context.api().request(op::ExportOwnJournal::new().with_query(period)),
        Table::Taxes => context.api().request(op::ExportOwnTaxes::new().with_query(period)),
    };
    download.send(request).await
}
