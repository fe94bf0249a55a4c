//! The names that product and seller had when orders were placed.

use axum::extract::State;
use http::HeaderMap;
use livedrop_domain::catalogue::names;
use livedrop_domain::selling::orders;
use livedrop_domain::{FatalError, OrderId, View};
use livedrop_proto::rest;
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::delivery::{OrderNames, ReadOrderNames};
use livedrop_proto::rest::list::LIMIT_MAX;
use livedrop_serializers::order_json::named_lines;
use livedrop_serializers::seller_contact::seller_email;
use livedrop_translations::text;

use super::read::may_see;
use crate::auth::Identity;
use crate::body::Params;
use crate::handlers::sales::drop_cache::DropCache;
use crate::handlers::sales::for_helpers;
use crate::handlers::sales::shape::chosen_name;
use crate::middleware::identity::Caller;
use crate::problem::{Problem, list_of};
use crate::response::ApiResponse;
use crate::{AppState, consistency};

/// Read the names that product and seller had when orders were placed.
pub async fn read(
    State(state): State<AppState>,
    caller: Caller,
    Params(query): Params<ReadOrderNames>,
    headers: HeaderMap,
) -> Result<ApiResponse<rest::List<OrderNames>>, Problem> {
    let ids = query.ids.split(',').map(str::parse).collect::<Result<Vec<OrderId>, _>>();
    let ids = ids.map_err(|_| Problem::field("ids", text("field-order-id")))?;
    if ids.len() > LIMIT_MAX as usize {
        return Err(Problem::field("ids", list_of(LIMIT_MAX as usize)));
    }
    let get = |view: &dyn View| {
        let mut drops = DropCache::default();
        ids.iter()
            .filter_map(|id| load(view, &mut drops, &caller.0, *id).transpose())
            .collect::<Result<Vec<_>, FatalError>>()
    };
    let read = consistency::read(&state, &headers, None, Consistency::Local, get).await?;
    Ok(ApiResponse::ok(&rest::List { items: read.value, has_more: false, next_cursor: None }).at(read.index))
}

/// The names of an order, if the caller is its buyer, the creator of its drop or an operator.
fn load(
    view: &dyn View,
    drops: &mut DropCache,
    caller: &Identity,
    id: OrderId,
) -> Result<Option<OrderNames>, FatalError> {
    let Some(order) = orders::get(view, id)? else { return Ok(None) };
    let drop = drops.of(view, &order)?;
    // What a seller has bought elsewhere is not for their helpers.
    let sees_as_buyer = may_see(caller, &order) && !caller.is_helper();
    if !sees_as_buyer && drop.creator_id != caller.account_id {
        return Ok(None);
    }

    let mut lines = named_lines(view, &order, drop)?;
    if caller.is_helper() {
        lines = for_helpers::lines(lines);
    }
    let product = lines[0].product.clone().unwrap_or_default();
    let mut found = OrderNames::new(id.to_string(), product, names::seller(view, &order, drop)?);
    (found.lines, found.drop_title) = (lines, drop.options.title.clone());
    let buyer = livedrop_domain::people::accounts::get(view, order.buyer_id)?.filter(|buyer| buyer.closed_at.is_none());
    found.buyer_name = buyer.as_ref().and_then(chosen_name).map(str::to_owned);
    found.seller_email = seller_email(view, drop)?;
    found.has_own_checkout = drop.options.checkout_url.is_some();
    Ok(Some(found))
}
