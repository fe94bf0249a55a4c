//! What an order costs, or would cost with another delivery.

use axum::extract::{Path, State};
use http::HeaderMap;
use livedrop_consensus::backend::read_state;
use livedrop_domain::books::payments;
use livedrop_domain::selling::drops::{self, Drop};
use livedrop_domain::selling::orders::{self, Delivery, Order, Status};
use livedrop_domain::selling::{discounts, shipping};
use livedrop_domain::{Country, Location, Money, OrderId, View};
use livedrop_proto::input::{address, country};
use livedrop_proto::rest::{Consistency, bills as api};
use livedrop_serializers::bill_json::bill_shape;
use livedrop_serializers::format;
use livedrop_translations::text;

use super::read::may_see;
use crate::body::Params;
use crate::handlers::delivery::address::{decrypt, parcel_to_join};
use crate::handlers::discount_codes;
use crate::middleware::identity::Caller;
use crate::problem::Problem;
use crate::response::ApiResponse;
use crate::{AppState, consistency};

/// Read the bill of an order.
pub async fn read(
    State(state): State<AppState>,
    caller: Caller,
    Path(id): Path<String>,
    Params(query): Params<api::ReadBill>,
    headers: HeaderMap,
) -> Result<ApiResponse<api::Bill>, Problem> {
    let id: OrderId = id.parse().map_err(|_| Problem::not_found("order"))?;
    let now = state.now();
    let get = |view: &dyn View| {
        let Some(order) = orders::get(view, id)? else { return Ok(None) };
        let order = orders::with_code_reviewed(view, &order, now)?;
        let Some(drop) = drops::get(view, order.drop_id)? else { return Ok(None) };
        let is_visible = may_see(&caller.0, &order) || drop.creator_id == caller.account_id();
        Ok(is_visible.then_some((order, drop)))
    };
    let read = consistency::read(&state, &headers, query.consistency, Consistency::Linearizable, get).await?;
    let (order, drop) = read.value.ok_or_else(|| Problem::not_found("order").at(read.index))?;

    // An expired order can be reserved again, so its checkout stays open.
    if !matches!(order.status, Status::Reserved | Status::Expired) {
        return Ok(ApiResponse::ok(&bill_shape(&order, &order.bill(&drop))).at(read.index));
    }

    let mut delivery = checked_delivery(&query, &order, &drop)?;
    if let Delivery::Ship { location, ships_with } = &mut delivery
        && query.known_address == Some(true)
        && order.buyer_id == caller.account_id()
        && drop.has_cart()
    {
        *ships_with = parcel_at_known_address(&state, &order, location.country).await?;
    }

    let preview = read_state(&*state.backend, |view| orders::preview(view, &order, delivery))?.value;
    let preview = preview.ok_or_else(|| Problem::field("country", text("field-bill-not-shipped")))?;
    let mut bill = bill_shape(&preview.order, &preview.bill);
    bill.missing_for_free_shipping =
        preview.missing_for_free_shipping.map(|amount| format::money(Money { amount, ..order.unit_price }));

    let refund = read_state(&*state.backend, |view| payments::free_shipping_refund(view, &preview.order))?.value;
    if refund > 0 {
        bill.free_shipping_refund = Some(format::money(Money { amount: refund, ..order.unit_price }));
    }

    if order.status == Status::Reserved {
        let has_code = read_state(&*state.backend, |view| discounts::has_code_for(view, &drop))?.value;
        bill.takes_discount_code = has_code.then_some(true);
        if let Some(discount) = &mut bill.discount {
            discount.explanation = discount_codes::explanation(&order).map(|words| words.to_string());
        }
    }
    Ok(ApiResponse::ok(&bill).at(read.index))
}

fn checked_delivery(query: &api::ReadBill, order: &Order, drop: &Drop) -> Result<Delivery, Problem> {
    let wants_pickup = query.pickup == Some(true);
    if wants_pickup && (query.country.is_some() || drop.pickup().is_none()) {
        return Err(Problem::field("pickup", text("field-bill-pickup")));
    }

    let Some(code) = &query.country else {
        if query.region.is_some() || query.known_address == Some(true) {
            return Err(Problem::field("country", text("field-country")));
        }
        return Ok(if wants_pickup { Delivery::Pickup } else { Delivery::AsStored });
    };
    let country: Option<Country> = country::name(code).and_then(|_| code.parse().ok());
    let country = country.ok_or_else(|| Problem::field("country", text("field-country")))?;
    let needs_delivery = order.shipping.is_some() || order.pickup.is_some();
    if !needs_delivery || drop.requires_pickup(order.unshipped()) {
        return Err(Problem::field("country", text("field-bill-not-shipped")));
    }

    let mut location = Location::from(country);
    if let Some(typed) = &query.region
        && drop.terms.as_ref().is_some_and(|terms| terms.depends_on_region(country))
    {
        let unknown = || Problem::field("region", text("field-region").with("country", code));
        let region = address::Region::all(code).find(|region| region.code() == *typed).ok_or_else(unknown)?;
        location.region = region.code().parse().ok();
    }
    Ok(Delivery::Ship { location, ships_with: None })
}

/// The parcel that the order would join if its own address were set again, or else its buyer's latest one.
async fn parcel_at_known_address(
    state: &AppState,
    order: &Order,
    country: Country,
) -> Result<Option<OrderId>, Problem> {
    let known = |view: &dyn View| match order.location() {
        Some(_) => Ok(shipping::address(view, order)?.map(|stored| (order.id, stored))),
        None => shipping::latest_address(view, order.buyer_id),
    };
    let Some((sealed_for, stored)) = read_state(&*state.backend, known)?.value else { return Ok(None) };
    let Some(address) = decrypt(state, sealed_for, Some(stored)).await? else { return Ok(None) };
    parcel_to_join(state, (order.id, order.buyer_id), country, &address).await
}
