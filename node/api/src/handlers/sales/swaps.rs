//! Swaps of an order's units for another item, by the seller.

use axum::extract::{Path, State};
use http::HeaderMap;
use livedrop_domain::selling::drops::SKU_MAX;
use livedrop_domain::selling::shipping::{Swap, SwapRefusal};
use livedrop_proto::rest::sales::Sale;
use livedrop_proto::rest::swaps::NewSwap;
use livedrop_translations::text;

use super::{Reader, parse_id, read_one};
use crate::context::Context;
use crate::middleware::idempotency::{propose_idempotent, required_key};
use crate::middleware::identity::{Caller, Seller};
use crate::problem::Problem;
use crate::response::ApiResponse;
use crate::{AppState, body, consistency, error_codes};

/// Swap units of a paid order for another item of the same price.
pub async fn create(
    State(state): State<AppState>,
    seller: Seller,
    caller: Caller,
    Path(id): Path<String>,
    headers: HeaderMap,
    context: Context,
) -> Result<ApiResponse<Sale>, Problem> {
    let reader = Reader::new(seller, &caller);
    let creator_id = reader.creator_id;
    let idempotency = required_key(&headers, creator_id, "POST", &format!("/v1/me/sales/{id}/swaps"), &context.body)?;
    let order_id = parse_id(&id)?;
    let NewSwap { sku, new_sku, units, restock, .. } = body::parse(&headers, &context.body)?;
    // No item has a longer sku, and the log is no place for arbitrary text.
    if sku.chars().count() > SKU_MAX {
        return Err(refusal(SwapRefusal::UnknownLine));
    }
    if new_sku.chars().count() > SKU_MAX {
        return Err(refusal(SwapRefusal::UnknownItem));
    }
    let command = Swap { creator_id, order_id, sku, new_sku, units, restock };
    let ((), commit) = propose_idempotent(&state, &context, idempotency, command).await?;
    consistency::read_own_change(&state, commit.index, |_| Ok(())).await?;
    let sale = read_one(&state, reader, order_id).await.map_err(Problem::after_change)?;
    Ok(ApiResponse::ok(&sale).at(commit))
}

pub fn refusal(refusal: SwapRefusal) -> Problem {
    use SwapRefusal::*;
    match refusal {
        DropCancelled => Problem::new(&error_codes::WRONG_STATUS, text("swap-refused-cancelled")),
        UnknownLine => Problem::field("/sku", text("swap-refused-line")),
        BadUnits { left } => Problem::field("/units", text("swap-refused-units").with("count", left)),
        Withdrawn => Problem::new(&error_codes::WRONG_STATUS, text("swap-refused-withdrawn")),
        UnknownItem => Problem::field("/new_sku", text("swap-refused-item")),
        ItemUnavailable => Problem::new(&error_codes::ITEM_UNAVAILABLE, text("swap-refused-unavailable")),
        OtherPrice => Problem::field("/new_sku", text("swap-refused-price")),
        OtherShipping => Problem::field("/new_sku", text("swap-refused-shipping")),
        TooManyLines => Problem::field("/units", text("swap-refused-part")),
        ProductLimit { limit } => {
            Problem::new(&error_codes::PRODUCT_LIMIT_REACHED, text("swap-refused-limit").with("limit", limit))
        }
        SoldOut { available: 0 } => Problem::new(&error_codes::SOLD_OUT, text("swap-refused-sold-out")),
        SoldOut { available } => {
            Problem::new(&error_codes::SOLD_OUT, text("swap-refused-few").with("count", available))
        }
        AddressDeleted => Problem::new(&error_codes::WRONG_STATUS, text("swap-refused-address")),
    }
}
