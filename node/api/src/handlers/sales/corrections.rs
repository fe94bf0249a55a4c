//! Corrections of shipments, by the seller.

use axum::extract::{Path, State};
use livedrop_domain::selling::shipping::{self, CorrectShipment, UndoShipment};
use livedrop_domain::{OrderId, Rejection};
use livedrop_proto::rest::delivery::NewShipment;
use livedrop_proto::rest::sales as api;

use super::{Reader, parse_id, read_one};
use crate::body::Json;
use crate::context::Context;
use crate::handlers::delivery::checked_parcel;
use crate::middleware::identity::{Caller, Seller};
use crate::problem::Problem;
use crate::response::ApiResponse;
use crate::{AppState, consistency};

/// Correct the carrier, tracking number or link of a shipment.
pub async fn correct_shipment(
    State(state): State<AppState>,
    seller: Seller,
    caller: Caller,
    Path((id, shipment)): Path<(String, String)>,
    context: Context,
    Json(tracking): Json<NewShipment>,
) -> Result<ApiResponse<api::Sale>, Problem> {
    let (reader, order_id, shipment_id) = (Reader::new(seller, &caller), parse_id(&id)?, parse_shipment(&shipment)?);
    let parcel = checked_parcel(&id, tracking)?;
    let command = CorrectShipment { creator_id: reader.creator_id, shipment_id, parcel };
    let ((), index) = state.propose_by(&context.request_id, reader.api_key, command).await?;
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
    let ((), index) = state.propose_by(&context.request_id, reader.api_key, command).await?;
    respond(&state, reader, order_id, index).await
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
