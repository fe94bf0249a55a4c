//! A creator's tax of a period by country, state and rate.

use std::future::ready;

use axum::extract::{Path, State};
use http::HeaderMap;
use livedrop_consensus::backend::read_state;
use livedrop_domain::books::journal::{self, TaxLine};
use livedrop_domain::{AccountId, FatalError, View};
use livedrop_pages_interface::periods::Period;
use livedrop_proto::input::format_percent;
use livedrop_proto::rest::earnings::{OfMonth, signed_decimal};
use livedrop_proto::rest::journal::{JournalTax, TaxReport};
use livedrop_proto::rest::operations::Raw;

use super::csv::MEDIA_TYPE;
use super::journal::ensure_complete;
use super::{find_creator, find_period};
use crate::AppState;
use crate::body::Params;
use crate::middleware::identity::{Operator, Seller};
use crate::problem::Problem;
use crate::response::ApiResponse;

/// Clients rely on the position of columns, so new ones are appended.
const HEADER: &str = "period,currency,livemode,country,region,tax_percent,net,tax,gross\r\n";

/// Download the caller's tax of a period by place and rate as CSV.
pub async fn export_own(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    Params(query): Params<OfMonth>,
    headers: HeaderMap,
) -> Result<ApiResponse<Raw>, Problem> {
    respond_with_table(&state, &headers, creator_id, &query).await
}

/// Download a creator's tax of a period by place and rate as CSV.
pub async fn export(
    State(state): State<AppState>,
    _: Operator,
    Path(id): Path<String>,
    Params(query): Params<OfMonth>,
    headers: HeaderMap,
) -> Result<ApiResponse<Raw>, Problem> {
    respond_with_table(&state, &headers, find_creator(&state, &id).await?, &query).await
}

async fn respond_with_table(
    state: &AppState,
    headers: &HeaderMap,
    creator_id: AccountId,
    query: &OfMonth,
) -> Result<ApiResponse<Raw>, Problem> {
    let (period, index) = find_period(state, headers, None, creator_id, query).await?;
    ensure_complete(state)?;
    let found = read_state(&*state.backend, |view| reports(view, creator_id, period))?.value;

    let mut table = HEADER.to_owned();
    for TaxReport { currency, livemode, rates, .. } in &found {
        for rate in rates {
            table += &format!("{period},{currency},{livemode},{}\r\n", cells(rate, currency));
        }
    }
    let name = format!("taxes-{period}.csv");
    Ok(ApiResponse::file(MEDIA_TYPE, &name, table, |table| ready(Ok((table, None)))).at(index))
}

/// One for each currency. Test money has its own.
pub(super) fn reports(view: &dyn View, creator_id: AccountId, period: Period) -> Result<Vec<TaxReport>, FatalError> {
    let lines = journal::taxes(view, creator_id, period.days())?;

    let mut reports = Vec::new();
    for same_funds in lines.chunk_by(|(one, _), (other, _)| one == other) {
        let funds = same_funds[0].0;
        let rates: Vec<JournalTax> = same_funds.iter().map(|(_, line)| shape(line)).collect();
        let report = TaxReport::builder()
            .currency(funds.currency.to_string())
            .livemode(funds.livemode)
            .net(rates.iter().map(|rate| rate.net).fold(0, i64::saturating_add))
            .tax(rates.iter().map(|rate| rate.tax).fold(0, i64::saturating_add))
            .rates(rates);
        reports.push(report.build());
    }
    Ok(reports)
}

pub(super) fn shape(line: &TaxLine) -> JournalTax {
    JournalTax::builder()
        .maybe_country(line.location.map(|place| place.country.to_string()))
        .maybe_region(line.location.and_then(|place| place.region).map(|region| region.to_string()))
        .percent(format_percent(line.rate))
        .net(line.net)
        .tax(line.tax)
        .build()
}

/// The cells `country,region,tax_percent,net,tax,gross`.
pub(super) fn cells(rate: &JournalTax, currency: &str) -> String {
    let country = rate.country.as_deref().unwrap_or_default();
    let region = rate.region.as_deref().unwrap_or_default();
    let amounts =
        [rate.net, rate.tax, rate.net.saturating_add(rate.tax)].map(|amount| signed_decimal(amount, currency));
    format!("{country},{region},{},{}", rate.percent, amounts.join(","))
}
