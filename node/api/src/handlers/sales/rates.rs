//! Bringing a paid order to the corrected rates of its drop.

use axum::extract::{Path, State};
use http::HeaderMap;
use livedrop_domain::selling::shipping::CorrectRates;
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::address_changes::{AcceptDifference, AddressQuote};
use livedrop_proto::rest::sales::Sale;

use super::address::read_quote;
use super::corrections::respond;
use super::{Reader, catch_up, parse_id, read_one};
use crate::body::Params;
use crate::context::Context;
use crate::middleware::identity::{Caller, Seller};
use crate::problem::Problem;
use crate::response::ApiResponse;
use crate::{AppState, consistency};

/// Compute what a paid order costs at the current rates of its drop.
pub async fn quote(
    State(state): State<AppState>,
    seller: Seller,
    caller: Caller,
    Path(id): Path<String>,
    headers: HeaderMap,
) -> Result<ApiResponse<AddressQuote>, Problem> {
    let order_id = parse_id(&id)?;
    let index = catch_up(&state, &headers, None, Consistency::Linearizable).await?;
    read_one(&state, Reader::new(seller, &caller), order_id).await?;

    let read = consistency::read_after(&state, index, |view| read_quote(view, order_id, None)).await?;
    let quote = read.value?;
    Ok(ApiResponse::ok(&quote).at(read.index))
}

/// Bring a paid order to the current rates of its drop.
pub async fn correct(
    State(state): State<AppState>,
    seller: Seller,
    caller: Caller,
    Path(id): Path<String>,
    Params(accepted): Params<AcceptDifference>,
    context: Context,
) -> Result<ApiResponse<Sale>, Problem> {
    let reader = Reader::new(seller, &caller);
    let order_id = parse_id(&id)?;

    let command = CorrectRates {
        creator_id: reader.creator_id,
        order_id,
        difference: accepted.difference.unwrap_or(0),
        refunds: accepted.refund == Some(true),
    };
    let ((), index) = state.propose(&context.request_id, command).await?;
    respond(&state, reader, order_id, index).await
}
