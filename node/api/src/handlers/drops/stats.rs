//! Sales statistics of a drop, for its creator.

use axum::extract::{Path, State};
use http::HeaderMap;
use livedrop_domain::selling::drops::{Drop, Stage};
use livedrop_domain::selling::orders::{self, DropStats, MinuteBucket};
use livedrop_domain::selling::{draws, drops, waitlist};
use livedrop_domain::{FatalError, MINUTE_MS, Money, View};
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::drops as api;

use super::{item_shape, parse_id};
use crate::AppState;
use crate::body::Params;
use crate::consistency;
use crate::middleware::identity::Manager;
use crate::problem::Problem;
use crate::response::ApiResponse;
use livedrop_serializers::format;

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
        let waiting = match drop.as_ref().zip(stock.as_ref()) {
            Some((drop, stock)) => count_waiting(view, drop, stock.0.len())?,
            None => Waiting::default(),
        };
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
    let stats = api::DropStats::builder()
        .drop_id(id.to_string())
        .items(stock.0.iter().map(item_shape).collect())
        .waiting(waiting.people)
        .confirmed_orders(totals.confirmed_orders)
        .failed_orders(totals.failed_orders)
        .expired_orders(totals.expired_orders)
        .cancelled_orders(totals.cancelled_orders)
        .refunded_orders(totals.refunded_orders)
        .confirmed_units(totals.confirmed_units)
        .refunded_units(totals.refunded_units)
        .revenue(vec![money(totals.revenue)])
        .refunded(vec![money(totals.refunded)])
        .maybe_hold_conversion(conversion(&totals))
        .per_minute(minutes.into_iter().map(minute).collect())
        .waiting_per_item(waiting.per_item)
        .build();
    Ok(ApiResponse::ok(&stats).at(read.index))
}

/// Who waits on the waitlists of a drop, or in its waiting room.
#[derive(Default)]
struct Waiting {
    people: u64,
    /// A person counts for each of their picks.
    per_item: Vec<u64>,
}

fn count_waiting(view: &dyn View, drop: &Drop, items: usize) -> Result<Waiting, FatalError> {
    let mut per_item = vec![0; items];
    for (item, list) in waitlist::waitlists(view, drop.id, items)? {
        if let Some(people) = per_item.get_mut(usize::from(item)) {
            *people = list.total();
        }
    }
    let people = match drop.awaits_room() && drop.stage() != Stage::Ended {
        true => draws::get(view, drop.id)?.map_or(0, |counts| counts.entrants),
        false => per_item.iter().sum::<u64>().saturating_sub(waitlist::further_places(view, drop.id)?),
    };
    Ok(Waiting { people, per_item })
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
