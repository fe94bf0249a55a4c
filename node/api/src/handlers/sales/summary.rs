//! A creator's order counts and revenue, from one row for the counts and one for each day and item.

use axum::extract::State;
use http::HeaderMap;
use livedrop_consensus::backend::read_state;
use livedrop_domain::books::earnings::{Funds, Totals};
use livedrop_domain::books::journal;
use livedrop_domain::selling::drops;
use livedrop_domain::selling::sales::{self, Filter, ItemSales, Scope};
use livedrop_domain::{FatalError, Money, View};
use livedrop_proto::input::format_day;
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::sales as api;
use livedrop_serializers::format;

use super::selection::{own_scope, parse_days};
use super::shape::totals_shape;
use super::{catch_up, search};
use crate::AppState;
use crate::body::Params;
use crate::middleware::identity::{Caller, Seller};
use crate::problem::Problem;
use crate::response::ApiResponse;

/// Read the caller's order counts, and the revenue of a period.
pub async fn read(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    caller: Caller,
    Params(query): Params<api::SummaryQuery>,
    headers: HeaderMap,
) -> Result<ApiResponse<api::SalesSummary>, Problem> {
    let days = parse_days(query.from.as_deref(), query.to.as_deref())?;
    catch_up(&state, &headers, query.consistency, Consistency::Local).await?;
    let scope = own_scope(&state, creator_id, query.drop_id.as_deref()).await?;
    if caller.0.key.is_none() {
        // The studio's first page reads this, so the index is usually built before the first search.
        search::prepare(&state, creator_id)?;
    }
    let read = |view: &dyn View| {
        let to_do = (sales::backlog(view, scope)?, sales::open_withdrawals(view, scope)?);
        Ok((sales::counts(view, scope)?, to_do, sales::books(view, scope, days.clone())?, items(view, scope)?))
    };
    let read = read_state(&*state.backend, read)?;
    let (counts, (backlog, open_withdrawals), books, items) = read.value;
    let counts = api::SalesCounts::builder()
        .all(counts.of(Filter::All))
        .confirmed(counts.of(Filter::Confirmed))
        .to_ship(backlog.to_ship)
        .on_hold(backlog.on_hold.len() as u64)
        .open_withdrawals(open_withdrawals)
        .shipped(counts.of(Filter::Shipped))
        .refunded(counts.of(Filter::Refunded))
        .disputed(counts.of(Filter::Disputed))
        .withdrawn(counts.of(Filter::Withdrawn))
        .open_disputes(counts.of(Filter::OpenDispute))
        .build();
    let period = |(funds, totals): (Funds, Totals)| {
        let own = books.by_day().filter(|(_, other, _)| *other == funds);
        let days = own
            .map(|(day, _, totals)| api::SalesDay::builder().day(format_day(day)).totals(totals_shape(totals)).build());
        api::SalesPeriod::builder()
            .currency(funds.currency.to_string())
            .livemode(funds.livemode)
            .totals(totals_shape(totals))
            .days(days.collect())
            .build()
    };
    let periods = books.totals(days).into_iter().map(period).collect();
    let now = state.now();
    let today = read_state(&*state.backend, |view| journal::today(view, creator_id, now))?.value;
    let summary =
        api::SalesSummary::builder().counts(counts).periods(periods).maybe_items(items).today(format_day(today));
    Ok(ApiResponse::ok(&summary.build()).at(read.index))
}

/// The sales by item, if the scope is a drop.
fn items(view: &dyn View, scope: Scope) -> Result<Option<Vec<api::ItemSales>>, FatalError> {
    let Scope::Drop(id) = scope else { return Ok(None) };
    let Some(items) = sales::by_item(view, id)? else { return Ok(None) };
    let Some(drop) = drops::get(view, id)? else { return Ok(None) };
    let shape = |item: ItemSales| {
        let amount = format::money(Money { amount: item.amount, ..drop.unit_price });
        api::ItemSales::builder().sku(item.sku).units(item.units).amount(amount).build()
    };
    Ok(Some(items.into_iter().map(shape).collect()))
}
