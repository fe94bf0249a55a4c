//! The seller's change of a shipping address, to any place.

use axum::extract::{Path, State};
use http::HeaderMap;
use livedrop_domain::people::accounts::Right;
use livedrop_domain::selling::orders;
use livedrop_domain::selling::shipping::{self, MoveParcel, MoveQuote, NewAddress};
use livedrop_domain::{ApplyError, FatalError, Location, Money, OrderId, Rejection, Request, View};
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::address_changes::{AcceptDifference, AddressQuote};
use livedrop_proto::rest::models::ShippingAddress;
use livedrop_proto::rest::sales::Sale;
use livedrop_serializers::format;

use super::corrections::respond;
use super::{Reader, catch_up, parse_id, read_one};
use crate::body::{Json, Params};
use crate::context::Context;
use crate::handlers::delivery::address::is_unchanged;
use crate::handlers::delivery::region::location_of;
use crate::handlers::delivery::territory::{locate, locate_anywhere};
use crate::handlers::delivery::{checked_address, decrypt, disclosure, seal_address};
use crate::middleware::identity::{Caller, Seller};
use crate::middleware::rights;
use crate::problem::Problem;
use crate::response::ApiResponse;
use crate::{AppState, consistency, into_reply};

/// Compute what an order costs at another address.
pub async fn quote(
    State(state): State<AppState>,
    seller: Seller,
    caller: Caller,
    Path(id): Path<String>,
    headers: HeaderMap,
    Json(body): Json<ShippingAddress>,
) -> Result<ApiResponse<AddressQuote>, Problem> {
    let order_id = parse_id(&id)?;
    let (mut address, country) = locate_anywhere(checked_address(body)?);
    let index = catch_up(&state, &headers, None, Consistency::Linearizable).await?;
    read_one(&state, Reader::new(seller, &caller), order_id).await?;

    let location = location_of(&state, order_id, None, &mut address, country).await?;
    let read = consistency::read_after(&state, index, |view| read_quote(view, order_id, Some(location))).await?;
    let quote = read.value?;
    Ok(ApiResponse::ok(&quote).at(read.index))
}

/// Without a location, the order stays where it is and gets the current rates.
pub(super) fn read_quote(
    view: &dyn View,
    id: OrderId,
    location: Option<Location>,
) -> Result<Result<AddressQuote, Rejection>, FatalError> {
    let Some(order) = orders::get(view, id)? else { return Ok(Err(shipping::Rejection::NotFound.into())) };
    let quote_for = |refunds| match location {
        Some(location) => MoveQuote::new(view, &order, location, refunds),
        None => MoveQuote::at_current_rates(view, &order, refunds),
    };
    let (quote, without_refund) = match quote_for(true).and_then(|quote| Ok((quote, quote_for(false)?))) {
        Ok(both) => both,
        Err(ApplyError::Rejected(rejection)) => return Ok(Err(rejection)),
        Err(ApplyError::Fatal(error)) => return Err(error),
    };

    let money = |amount| format::money(Money { amount, ..order.unit_price });
    Ok(Ok(AddressQuote::builder()
        .changes_bill(!quote.moves.is_empty())
        .difference(quote.difference())
        .refundable(money(quote.refundable()))
        .borne(money(quote.refundable().saturating_add_signed(quote.difference())))
        .tax_difference(quote.tax_difference)
        .tax_difference_without_refund(without_refund.tax_difference)
        .is_served(quote.is_served)
        .build()))
}

/// Correct the shipping address of an order, as its seller.
pub async fn correct(
    State(state): State<AppState>,
    seller: Seller,
    caller: Caller,
    Path(id): Path<String>,
    Params(accepted): Params<AcceptDifference>,
    context: Context,
    Json(body): Json<ShippingAddress>,
) -> Result<ApiResponse<Sale>, Problem> {
    let reader = Reader::new(seller, &caller);
    let order_id = parse_id(&id)?;
    let checked = checked_address(body)?;
    let refunds = accepted.refund == Some(true);
    if refunds {
        rights::ensure_held(&caller.0, Right::Sell)?;
    }
    let mut index = catch_up(&state, &HeaderMap::new(), None, Consistency::Linearizable).await?;
    read_one(&state, reader, order_id).await?;

    let difference = accepted.difference;
    let (mut address, country) =
        if difference.is_some() { locate_anywhere(checked) } else { locate(&state, order_id, None, checked).await? };
    let location = location_of(&state, order_id, None, &mut address, country).await?;

    // A second try follows if the same request came twice at once, or a key has just ended.
    for is_last_try in [false, true] {
        let addresses = new_addresses(&state, order_id, &address, index).await?;
        if !addresses.is_empty() && addresses.iter().all(|new| new.address.is_none()) {
            break;
        }

        let command = MoveParcel { creator_id: reader.creator_id, order_id, location, addresses, difference, refunds };
        let request = Request::new(context.request_id.as_str(), command);
        let outcome = state.backend.proposer().propose_traced(request, context.request_id.span).await?;
        index = outcome.index;
        use shipping::Rejection::{AddressChanged, DifferenceChanged, KeyDestroyed};
        let is_outrun =
            matches!(outcome.result, Err(Rejection::Shipping(AddressChanged | DifferenceChanged | KeyDestroyed)));
        if is_last_try || !is_outrun {
            into_reply::<MoveParcel>(Ok(outcome))?;
            break;
        }
    }
    respond(&state, reader, order_id, index).await
}

/// Encrypts the address for each waiting order of a parcel that does not have it at `index`.
pub async fn new_addresses(
    state: &AppState,
    id: OrderId,
    address: &ShippingAddress,
    index: u64,
) -> Result<Vec<NewAddress>, Problem> {
    let read = |view: &dyn View| {
        let mut stored = Vec::new();
        if let Some(order) = orders::get(view, id)? {
            for waiting in shipping::waiting_orders(view, &order)? {
                let version = shipping::address(view, &waiting)?.map(|stored| stored.version);
                // Comparing with a hidden address would confirm a guess.
                stored.push((waiting.id, version, disclosure::recipient(view, &waiting)?));
            }
        }
        Ok::<_, FatalError>(stored)
    };

    let mut addresses = Vec::new();
    for (order_id, replaces, stored) in consistency::read_after(state, index, read).await?.value {
        // A parcel has one address, but each order keeps its note.
        let mut address = address.clone();
        if order_id != id {
            address.note = None;
        }

        let stays_hidden = order_id != id && stored.is_none();
        let is_same = decrypt(state, order_id, stored).await?.is_some_and(|known| is_unchanged(known, &address));
        let address = if is_same || stays_hidden { None } else { Some(seal_address(state, order_id, &address).await?) };
        addresses.push(NewAddress { order_id, replaces, address });
    }
    Ok(addresses)
}
