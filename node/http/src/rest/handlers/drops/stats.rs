//! Sales statistics of a drop, for its creator.

use axum::extract::{Path, State};
use http::HeaderMap;
use livedrop_domain::drops::Drop;
use livedrop_domain::orders::{self, DropStats, MinuteBucket};
use livedrop_domain::{FatalError, MINUTE_MS, Money, View, drops, waitlist};
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::drops as api;

use super::{item_shape, parse_id};
use crate::rest::AppState;
use crate::rest::body::Params;
use crate::rest::consistency;
use crate::rest::middleware::identity::Manager;
use crate::rest::problem::Problem;
use crate::rest::response::ApiResponse;
use livedrop_schema::format;

/// Number of minutes in the response.
const MINUTES: usize = 120;

/// Read the sales statistics of a drop.
pub async fn read(
    State(state): State<AppState>,
    manager: Manager,
    Path(id): Path<String>,
    Params(query): Params<api::ReadDrop>,
    headers: HeaderMap,
) -> Result<ApiResponse<api::DropStats>, Problem> {
    let id = parse_id(&id)?;
    let first = (state.now().0 / MINUTE_MS).saturating_sub(MINUTES as u64 - 1);
    let get = |view: &dyn View| {
        let drop = drops::get(view, id)?;
        let stock = match &drop {
            Some(drop) => Some(drops::stock(view, drop.id)?),
            None => None,
        };
        let waiting = drop.as_ref().map(|drop| waitlist_length(view, drop)).transpose()?.unwrap_or_default();
        Ok((drop, stock, waiting, orders::stats(view, id)?, orders::minute_buckets(view, id, first, MINUTES)?))
    };
    let read = consistency::read(&state, &headers, query.consistency, Consistency::Local, get).await?;
    let (drop, stock, waiting, totals, minutes) = read.value;
    let currency = drop.as_ref().map(|drop| drop.unit_price.currency);
    manager.ensure_manages(drop)?;
    let (Some(stock), Some(currency)) = (stock, currency) else { return Err(Problem::not_found("drop")) };
    let money = |amount| format::money(Money { amount, currency });
    let minute = |(minute, sold): (u64, MinuteBucket)| api::SalesMinute {
        minute: format::time(livedrop_domain::Timestamp(minute * MINUTE_MS)),
        orders: sold.confirmed_orders,
        units: sold.confirmed_units,
        revenue: money(sold.revenue),
    };
    let stats = api::DropStats {
        drop_id: id.to_string(),
        items: stock.0.iter().map(item_shape).collect(),
        waiting,
        confirmed_orders: totals.confirmed_orders,
        failed_orders: totals.failed_orders,
        expired_orders: totals.expired_orders,
        cancelled_orders: totals.cancelled_orders,
        refunded_orders: totals.refunded_orders,
        confirmed_units: totals.confirmed_units,
        refunded_units: totals.refunded_units,
        revenue: vec![money(totals.revenue)],
        refunded: vec![money(totals.refunded)],
        hold_conversion: conversion(&totals),
        per_minute: minutes.into_iter().map(minute).collect(),
    };
    Ok(ApiResponse::ok(&stats).at(read.index))
}

/// The number of accounts on the waitlists of a drop.
fn waitlist_length(view: &dyn View, drop: &Drop) -> Result<u64, FatalError> {
    let mut waiting = 0;
    for item in drop.waitlisted_items.iter().flatten() {
        waiting += waitlist::get(view, drop.id, *item)?.waiting;
    }
    Ok(waiting)
}

/// The share of ended holds that were paid.
fn conversion(totals: &DropStats) -> Option<f64> {
    let ended = totals.confirmed_orders + totals.failed_orders + totals.expired_orders + totals.cancelled_orders;
    (ended > 0).then(|| totals.confirmed_orders as f64 / ended as f64)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn conversion_is_the_paid_share_of_the_holds_that_ended() {
        assert_eq!(conversion(&DropStats::default()), None);
        let totals = DropStats { confirmed_orders: 3, expired_orders: 1, ..DropStats::default() };
        assert_eq!(conversion(&totals), Some(0.75));
    }
}
