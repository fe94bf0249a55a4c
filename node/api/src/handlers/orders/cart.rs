//! Finds the order that a buyer has open in a drop.

use axum::extract::{Path, State};
use http::{HeaderMap, HeaderValue, header};
use livedrop_domain::books::payments;
use livedrop_domain::selling::orders::{self, Order, Status};
use livedrop_domain::selling::waitlist;
use livedrop_domain::{AccountId, DropId, FatalError, View};
use livedrop_proto::rest::drops::ReadDrop;
use livedrop_proto::rest::{Consistency, models};

use super::read::response_for;
use crate::body::Params;
use crate::handlers::drops::parse_id;
use crate::middleware::identity::Caller;
use crate::problem::Problem;
use crate::response::ApiResponse;
use crate::{AppState, caching, consistency};

/// No index lists unpaid orders, because each purchase would have to write it. They are among the buyer's newest.
const ORDERS_SEARCHED: usize = 100;

/// Read the caller's open order in a drop.
pub async fn read(
    State(state): State<AppState>,
    caller: Caller,
    Path(id): Path<String>,
    Params(query): Params<ReadDrop>,
    headers: HeaderMap,
) -> Result<ApiResponse<models::Order>, Problem> {
    let drop_id = parse_id(&id)?;
    let get = |view: &dyn View| {
        let Some(order) = open_order(view, drop_id, caller.account_id())? else { return Ok(None) };
        Ok(Some((payments::get(view, order.id)?, order)))
    };
    let read = consistency::read(&state, &headers, query.consistency, Consistency::Linearizable, get).await?;
    let (payment, order) = read.value.ok_or_else(|| Problem::missing("detail-no-open-order").at(read.index))?;
    let no_store = HeaderValue::from_static(caching::NO_STORE);
    Ok(response_for(&state, &caller.0, &order, payment)?.with(header::CACHE_CONTROL, no_store).at(read.index))
}

/// Of several, the one that the drop's page shows first: a reserved one before one that is being paid, and the earliest end
/// of a hold first.
fn open_order(view: &dyn View, drop_id: DropId, buyer_id: AccountId) -> Result<Option<Order>, FatalError> {
    let mut found = orders::recent(view, buyer_id, ORDERS_SEARCHED)?;
    // An offered order is as old as the place in line, so it may be far down in the list.
    if let Some(offered) = waitlist::offer_of(view, drop_id, buyer_id)? {
        found.extend(orders::get(view, offered)?);
    }
    found.retain(|order| order.drop_id == drop_id && matches!(order.status, Status::Reserved | Status::Paying));
    Ok(found.into_iter().min_by_key(|order| (order.status == Status::Paying, order.held_until())))
}
