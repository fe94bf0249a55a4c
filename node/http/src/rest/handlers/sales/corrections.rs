//! Corrections of shipments and addresses, by the seller.

use axum::extract::{Path, State};
use http::HeaderMap;
use livedrop_domain::orders::{self, Status};
use livedrop_domain::shipping::{self, CorrectAddress, CorrectShipment, UndoShipment};
use livedrop_domain::{AccountId, Location, OrderId, Rejection, Request, View};
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::delivery::{NewParcel, NewShipment};
use livedrop_proto::rest::models::ShippingAddress;
use livedrop_proto::rest::sales as api;

use super::{Reader, catch_up, parse_id, read_one};
use crate::rest::body::Json;
use crate::rest::context::Context;
use crate::rest::handlers::delivery::region::location_of;
use crate::rest::handlers::delivery::territory::locate;
use crate::rest::handlers::delivery::{checked_address, checked_parcel, decrypt_with_phone, disclosure, seal_address};
use crate::rest::middleware::identity::{Caller, Seller};
use crate::rest::problem::Problem;
use crate::rest::response::ApiResponse;
use crate::rest::{AppState, consistency, into_reply};

/// Correct the carrier, tracking number or link of a shipment.
pub async fn correct_shipment(
    State(state): State<AppState>,
    seller: Seller,
    caller: Caller,
    Path((id, shipment)): Path<(String, String)>,
    context: Context,
    Json(NewShipment { carrier, number, link }): Json<NewShipment>,
) -> Result<ApiResponse<api::Sale>, Problem> {
    let (reader, order_id, shipment_id) = (Reader::new(seller, &caller), parse_id(&id)?, parse_shipment(&shipment)?);
    let parcel = checked_parcel(NewParcel { order_id: id, carrier, number, link })?;
    let command = CorrectShipment { creator_id: reader.creator_id, shipment_id, parcel };
    let ((), index) = state.propose(&context.request_id, command).await?;
    respond(&state, reader, order_id, index).await
}

/// Undo a shipment that was recorded by mistake.
pub async fn undo_shipment(
    State(state): State<AppState>,
    seller: Seller,
    caller: Caller,
    Path((id, shipment)): Path<(String, String)>,
    context: Context,
) -> Result<ApiResponse<api::Sale>, Problem> {
    let (reader, order_id, shipment_id) = (Reader::new(seller, &caller), parse_id(&id)?, parse_shipment(&shipment)?);
    let command = UndoShipment { creator_id: reader.creator_id, order_id, shipment_id };
    let ((), index) = state.propose(&context.request_id, command).await?;
    respond(&state, reader, order_id, index).await
}

/// Correct the shipping address of an order, as its seller.
pub async fn correct_address(
    State(state): State<AppState>,
    seller: Seller,
    caller: Caller,
    Path(id): Path<String>,
    headers: HeaderMap,
    context: Context,
    Json(body): Json<ShippingAddress>,
) -> Result<ApiResponse<api::Sale>, Problem> {
    let (reader, order_id) = (Reader::new(seller, &caller), parse_id(&id)?);
    let checked = checked_address(body)?;
    let index = catch_up(&state, &headers, None, Consistency::Linearizable).await?;
    read_one(&state, reader, order_id).await?;
    let (mut address, country) = locate(&state, order_id, None, checked).await?;
    let location = location_of(&state, order_id, None, &mut address, country).await?;
    let destination = (&address, location);
    let mut index = replace_address(&state, &context, reader.creator_id, order_id, destination, index).await?;
    // A parcel has one address, but each order keeps its note. If this fails halfway, the same request corrects the rest.
    address.note = None;
    let destination = (&address, location);
    let read =
        |view: &dyn View| orders::get(view, order_id)?.map_or(Ok(Vec::new()), |it| orders::same_parcel(view, &it));
    let others = consistency::read_after(&state, index, read).await.map_err(Problem::after_change)?.value;
    for other in others.iter().filter(|other| other.status == Status::Confirmed && other.awaits_parcel()) {
        let replaced = replace_address(&state, &context, reader.creator_id, other.id, destination, index).await;
        index = replaced.map_err(Problem::after_change)?;
    }
    respond(&state, reader, order_id, index).await
}

/// Corrects the address of one order, unless it has this one at `index`. Returns the log index from which it does.
async fn replace_address(
    state: &AppState,
    context: &Context,
    creator_id: AccountId,
    order_id: OrderId,
    (address, Location { country, region }): (&ShippingAddress, Location),
    mut index: u64,
) -> Result<u64, Problem> {
    // A second try follows if the same request came twice at once, or a key has just ended.
    for is_last_try in [false, true] {
        // Comparing with a hidden address would confirm a guess.
        let read =
            |view: &dyn View| orders::get(view, order_id)?.map_or(Ok(None), |it| disclosure::recipient(view, &it));
        let stored = consistency::read_after(state, index, read).await?.value;
        let replaces = stored.as_ref().map(|stored| stored.address.clone());
        if decrypt_with_phone(state, order_id, stored).await?.is_some_and(|stored| is_unchanged(stored, address)) {
            break;
        }
        let address = seal_address(state, order_id, address).await?;
        let command = CorrectAddress { creator_id, order_id, country, address, replaces, region };
        let request = Request::new(context.request_id.as_str(), command);
        let outcome = state.backend.proposer().propose_traced(request, context.request_id.span).await?;
        index = outcome.index;
        use shipping::Rejection::{AddressChanged, KeyDestroyed};
        if is_last_try || !matches!(outcome.result, Err(Rejection::Shipping(AddressChanged | KeyDestroyed))) {
            into_reply::<CorrectAddress>(Ok(outcome))?;
            break;
        }
    }
    Ok(index)
}

/// A correction without a note keeps the stored one, and an empty one removes it.
fn is_unchanged(mut stored: ShippingAddress, correction: &ShippingAddress) -> bool {
    stored.note = correction.note.as_ref().map(|_| stored.note.take().unwrap_or_default());
    stored == *correction
}

fn parse_shipment(id: &str) -> Result<u32, Problem> {
    id.parse().map_err(|_| Rejection::from(shipping::Rejection::ShipmentNotFound).into())
}

/// The order after the change at `index`.
pub(super) async fn respond(
    state: &AppState,
    reader: Reader,
    id: OrderId,
    index: u64,
) -> Result<ApiResponse<api::Sale>, Problem> {
    consistency::read_own_change(state, index, |_| Ok(())).await?;
    Ok(ApiResponse::ok(&read_one(state, reader, id).await.map_err(Problem::after_change)?).at(index))
}
