//! Earnings, for their creator and for operators.

mod csv;
pub mod journal;
pub mod payouts;
mod period;
pub mod taxes;

use axum::extract::{OriginalUri, Path, State};
use http::HeaderMap;
use livedrop_consensus::backend::read_state;
use livedrop_domain::books::earnings::{self, Balance, Books, Funds, Totals};
use livedrop_domain::books::journal::{is_complete, time_zone, today};
use livedrop_domain::people::accounts::{self, Role};
use livedrop_domain::selling::sales;
use livedrop_domain::{AccountId, DAY_MS, FatalError, Timestamp, View};
use livedrop_pages_interface::periods::{Length, Period};
use livedrop_proto::input::format_day;
use livedrop_proto::rest;
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::earnings as api;
use livedrop_proto::rest::operations::Raw;
use livedrop_translations::text;

use super::drops::orders::wants_csv;
use super::sales::ensure_complete;
use crate::body::Params;
use crate::middleware::identity::{Operator, Seller};
use crate::pagination::PageRequest;
use crate::problem::Problem;
use crate::response::ApiResponse;
use crate::{AppState, consistency, error_codes};

/// A payment from just before midnight may still be on its way into the log, so a period is final a little later.
const CLOSING_DELAY_MS: u64 = 60_000;

/// Read the caller's earnings of a period, and what the operator owes.
pub async fn read_own(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    Params(query): Params<api::OfMonth>,
    headers: HeaderMap,
) -> Result<ApiResponse<api::Earnings>, Problem> {
    respond_with_period(&state, &headers, creator_id, query).await
}

/// Download the caller's earnings of a period as CSV.
pub async fn export_own(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    Params(query): Params<api::OfMonth>,
    headers: HeaderMap,
) -> Result<ApiResponse<Raw>, Problem> {
    let (earnings, index) = read_period(&state, &headers, creator_id, query).await?;
    Ok(csv::of_creator(&earnings).at(index))
}

/// Read a creator's earnings of a period, and what the operator owes.
pub async fn read(
    State(state): State<AppState>,
    _: Operator,
    Path(id): Path<String>,
    Params(query): Params<api::OfMonth>,
    headers: HeaderMap,
) -> Result<ApiResponse<api::Earnings>, Problem> {
    respond_with_period(&state, &headers, find_creator(&state, &id).await?, query).await
}

/// Download a creator's earnings of a period as CSV.
pub async fn export(
    State(state): State<AppState>,
    _: Operator,
    Path(id): Path<String>,
    Params(query): Params<api::OfMonth>,
    headers: HeaderMap,
) -> Result<ApiResponse<Raw>, Problem> {
    let (earnings, index) = read_period(&state, &headers, find_creator(&state, &id).await?, query).await?;
    Ok(csv::of_creator(&earnings).at(index))
}

/// List the earnings of all creators in a quarter.
pub async fn list(
    State(state): State<AppState>,
    _: Operator,
    OriginalUri(uri): OriginalUri,
    Params(query): Params<api::ListEarnings>,
    headers: HeaderMap,
) -> Result<ApiResponse<rest::List<api::Earnings>>, Problem> {
    let request = PageRequest::<AccountId>::new(query.limit, query.cursor.as_deref())?;
    let quarter = period::quarter(query.quarter.as_deref(), state.now())?;
    let index = catch_up(&state, &headers, query.consistency).await?;
    if wants_csv(&headers) {
        return Ok(csv::of_all_creators(&state, quarter).declared_as().at(index));
    }
    let find = |view: &dyn View| earnings::creators_with_drops(view, request.after, request.fetch_limit());
    let creators = read_state(&*state.backend, find)?.value;
    let next = (creators.len() > request.limit).then(|| creators[request.limit - 1]);
    let mut items = Vec::new();
    for creator_id in creators.into_iter().take(request.limit) {
        items.push(earnings_of(&state, creator_id, quarter)?);
    }
    Ok(request.respond_until(&uri, items, next).at(index))
}

/// Download the earnings of all creators in a quarter as CSV.
pub async fn export_all(
    State(state): State<AppState>,
    _: Operator,
    Params(query): Params<api::OfQuarter>,
    headers: HeaderMap,
) -> Result<ApiResponse<Raw>, Problem> {
    let quarter = period::quarter(query.quarter.as_deref(), state.now())?;
    let index = catch_up(&state, &headers, None).await?;
    Ok(csv::of_all_creators(&state, quarter).at(index))
}

/// Rejects with `wrong_status` while the operator and a creator owe each other real money. Closing the account deletes
/// the email address by which the operator could settle that.
pub fn ensure_settled(state: &AppState, account_id: AccountId) -> Result<(), Problem> {
    if !read_state(&*state.backend, |view| earnings::has_drops(view, account_id))?.value {
        return Ok(());
    }
    let books = read_books(state, account_id)?;
    let payouts = read_state(&*state.backend, |view| earnings::summary(view, account_id))?.value;
    let is_open =
        |(funds, balance): &(Funds, Balance)| funds.livemode && (balance.owed(), balance.available()) != (0, 0);
    let Some((funds, balance)) = books.balances(&payouts).into_iter().find(is_open) else { return Ok(()) };
    let detail = match balance.owed() {
        0 => text("detail-close-pending"),
        1.. => text("detail-close-owed").with("amount", amount_text(balance.owed(), funds)),
        _ => text("detail-close-owing").with("amount", amount_text(balance.owed().saturating_neg(), funds)),
    };
    Err(Problem::new(&error_codes::WRONG_STATUS, detail).refer_to_operator())
}

/// `-49.50 EUR`
fn amount_text(amount: i64, Funds { currency, .. }: Funds) -> String {
    format!("{} {currency}", api::signed_decimal(amount, currency.as_str()))
}

/// The id of a creator, or of an account that has had drops.
async fn find_creator(state: &AppState, id: &str) -> Result<AccountId, Problem> {
    let id: AccountId = id.parse().map_err(|_| Problem::not_found("creator"))?;
    let find = |view: &dyn View| {
        let is_creator = accounts::get(view, id)?.is_some_and(|account| account.role == Role::Creator);
        Ok((is_creator || earnings::has_drops(view, id)?).then_some(id))
    };
    consistency::read_existing(state, find).await?.ok_or_else(|| Problem::not_found("creator"))
}

/// Operators pay by these figures, so a lagging node must not leave out a payout. Returns the applied log index.
async fn catch_up(state: &AppState, headers: &HeaderMap, requested: Option<Consistency>) -> Result<u64, Problem> {
    consistency::wait_until_fresh(state, headers, requested, Consistency::Linearizable).await?;
    ensure_complete(read_state(&*state.backend, sales::is_complete)?.value)?;
    Ok(state.backend.applied())
}

async fn respond_with_period(
    state: &AppState,
    headers: &HeaderMap,
    creator_id: AccountId,
    query: api::OfMonth,
) -> Result<ApiResponse<api::Earnings>, Problem> {
    let (earnings, index) = read_period(state, headers, creator_id, query).await?;
    let response =
        if wants_csv(headers) { csv::of_creator(&earnings).declared_as() } else { ApiResponse::ok(&earnings) };
    Ok(response.at(index))
}

/// The earnings of a period, and the log index that they reflect.
async fn read_period(
    state: &AppState,
    headers: &HeaderMap,
    creator_id: AccountId,
    query: api::OfMonth,
) -> Result<(api::Earnings, u64), Problem> {
    let (period, index) = find_period(state, headers, None, creator_id, &query).await?;
    Ok((earnings_of(state, creator_id, period)?, index))
}

/// Catches up, and returns the period of a query with the applied log index. The default is the creator's current month.
async fn find_period(
    state: &AppState,
    headers: &HeaderMap,
    requested: Option<Consistency>,
    creator_id: AccountId,
    query: &api::OfMonth,
) -> Result<(Period, u64), Problem> {
    let named = period::named(query)?;
    let index = catch_up(state, headers, requested).await?;

    let now = state.now();
    let day = read_state(&*state.backend, |view| today(view, creator_id, now))?.value;
    Ok((named.unwrap_or(Period::of_day(day, Length::Month)), index))
}

fn read_books(state: &AppState, creator_id: AccountId) -> Result<Books, Problem> {
    ensure_complete(read_state(&*state.backend, sales::is_complete)?.value)?;
    Ok(read_state(&*state.backend, |view| sales::monthly_books(view, creator_id))?.value)
}

/// Totals and taxes come from one read, so they agree.
fn earnings_of(state: &AppState, creator_id: AccountId, period: Period) -> Result<api::Earnings, Problem> {
    let now = state.now();
    Ok(read_state(&*state.backend, |view| earnings_shape(view, creator_id, period, now))?.value)
}

fn earnings_shape(
    view: &dyn View,
    creator_id: AccountId,
    period: Period,
    now: Timestamp,
) -> Result<api::Earnings, FatalError> {
    let account = accounts::get(view, creator_id)?;
    let account = account.ok_or_else(|| FatalError::new("reading earnings", format!("{creator_id} does not exist")))?;
    let books = sales::monthly_books(view, creator_id)?;
    let payouts = earnings::summary(view, creator_id)?;

    let mut months: Vec<Period> = books.days().rev().map(|day| Period::of_day(day, Length::Month)).collect();
    months.dedup();

    // The first sale sets the time zone, in which it may still be the day before.
    let delay_ms = if months.is_empty() { DAY_MS } else { CLOSING_DELAY_MS };
    let first_open_day = today(view, creator_id, Timestamp(now.0.saturating_sub(delay_ms)))?;
    let has_journal = is_complete(view)?;
    let taxes = if has_journal { Some(taxes::reports(view, creator_id, period)?) } else { None };

    Ok(api::Earnings::builder()
        .creator_id(creator_id.to_string())
        .creator_name(account.display_name)
        .account_closed(account.closed_at.is_some())
        .period(period.to_string())
        .months(months.iter().map(Period::to_string).collect())
        .totals(books.totals(period.days()).into_iter().map(totals_shape).collect())
        .balances(books.balances(&payouts).into_iter().map(balance_shape).collect())
        .payouts_version(payouts.version.into())
        .orders_of_assumed_mode(books.orders_of_assumed_mode)
        .maybe_taxes(taxes)
        .period_closed(has_journal && period.days().end <= first_open_day)
        .time_zone(time_zone(view, creator_id)?.unwrap_or_else(|| "UTC".to_owned()))
        .today(format_day(today(view, creator_id, now)?))
        .build())
}

fn totals_shape((funds, totals): (Funds, Totals)) -> api::EarningsTotals {
    api::EarningsTotals::builder()
        .currency(funds.currency.to_string())
        .livemode(funds.livemode)
        .orders(totals.orders)
        .sales(totals.sales)
        .shipping(totals.shipping)
        .refunds(totals.refunds)
        .disputes(totals.disputes)
        .fee(totals.fee)
        .net(totals.net())
        .tax(totals.tax)
        .paid_directly(totals.paid_directly)
        .revenue(totals.revenue)
        .shipping_revenue(totals.shipping_revenue())
        .build()
}

fn balance_shape((funds, balance): (Funds, Balance)) -> api::Balance {
    api::Balance::builder()
        .currency(funds.currency.to_string())
        .livemode(funds.livemode)
        .earned(balance.earned)
        .paid_out(balance.paid_out)
        .owed(balance.owed())
        .pending_refunds(balance.pending_refunds)
        .open_disputes(balance.open_disputes)
        .available(balance.available())
        .build()
}
