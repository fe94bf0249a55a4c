//! Shipping addresses.
//!
//! An address is encrypted before it is proposed, so the log and the state never have its text. The state machine knows
//! the country, and the region where the rates or the tax report depend on it.

use axum::extract::{Path, State};
use http::{HeaderMap, StatusCode};
use livedrop_consensus::backend::read_state;
use livedrop_domain::books::payments;
use livedrop_domain::books::payments::Rehearsals;
use livedrop_domain::people::accounts::Right;
use livedrop_domain::selling::orders;
use livedrop_domain::selling::sales::{Dispatch, Hold};
use livedrop_domain::selling::shipping::{self, NewAddress, SealedAddress, SetAddress, StoredAddress};
use livedrop_domain::{AccountId, Country, FatalError, Location, OrderId, Outcome, Rejection, Request, View};
use livedrop_proto::input::address::parse_phone;
use livedrop_proto::input::{country, trim_invisible};
use livedrop_proto::rest;
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::delivery as api;
use livedrop_proto::rest::models::ShippingAddress;
use livedrop_translations::text;

use super::recipient::{Recipient, checked_note};
use super::region::location_of;
use super::territory::locate;
use super::{disclosure, is_paid, parse_id, read_order};
use crate::body::Json;
use crate::context::Context;
use crate::handlers::orders::order_response;
use crate::handlers::orders::outside_payment::buyer_in_checkout;
use crate::handlers::orders::read::may_see;
use crate::handlers::sales::address::new_addresses;
use crate::middleware::identity::Caller;
use crate::middleware::rights;
use crate::problem::Problem;
use crate::response::ApiResponse;
use crate::validation::Validator;
use crate::{AppState, consistency, error_codes, into_reply};

/// One for a shared parcel, and one if the same request came twice at once, or a key has just ended.
const RETRIES_MAX: usize = 2;

/// Set the shipping address of an order.
pub async fn set_address(
    State(state): State<AppState>,
    caller: Caller,
    Path(id): Path<String>,
    context: Context,
    Json(body): Json<ShippingAddress>,
) -> Result<ApiResponse<rest::models::Order>, Problem> {
    let order_id = parse_id(&id)?;
    let buyer_id = match buyer_in_checkout(&state, &caller, order_id).await? {
        Some(buyer_id) => buyer_id,
        None => {
            rights::ensure_held(&caller.0, Right::Buy)?;
            caller.account_id()
        }
    };
    let (mut address, country) = locate(&state, order_id, Some(buyer_id), checked_address(body)?).await?;
    let location = location_of(&state, order_id, Some(buyer_id), &mut address, country).await?;
    let mut outcome = propose_address(&state, &context, (order_id, buyer_id), location, &address, None).await?;

    // Few orders share a parcel, so the others are read only once the state machine has asked for them.
    let mut others: Option<Vec<NewAddress>> = None;
    for _ in 0..RETRIES_MAX {
        use shipping::Rejection::{AddressChanged, KeyDestroyed, SharedParcel};
        let needs_others = match &outcome.result {
            Err(Rejection::Shipping(SharedParcel)) if others.is_none() => true,
            Err(Rejection::Shipping(AddressChanged | KeyDestroyed)) => others.is_some(),
            _ => break,
        };
        if needs_others {
            let mut addresses = Box::pin(new_addresses(&state, order_id, &address, outcome.index)).await?;
            addresses.retain(|new| new.order_id != order_id);
            others = Some(addresses);
        }
        outcome = propose_address(&state, &context, (order_id, buyer_id), location, &address, others.clone()).await?;
    }

    let (order, index) = into_reply::<SetAddress>(Ok(outcome))?;
    let payment = consistency::read_own_change(&state, index, |view| payments::get(view, order_id)).await?.value;
    // The payment's details are the buyer's, and continuing it needs `buy`.
    let payment = if may_see(&caller.0, &order) && rights::holds(&caller.0, Right::Buy) { payment } else { None };
    Ok(order_response(&state, Some(&caller.0), StatusCode::OK, &order, payment.as_ref())?.at(index))
}

/// Read the shipping address of an order.
pub async fn address(
    State(state): State<AppState>,
    caller: Caller,
    Path(id): Path<String>,
    headers: HeaderMap,
) -> Result<ApiResponse<ShippingAddress>, Problem> {
    let (order, stored, index) = read_order(&state, &caller.0, &id, &headers, disclosure::recipient).await?;
    // Creators need no addresses of orders that are given up.
    if !is_paid(&order) && !may_see(&caller.0, &order) {
        return Err(Problem::new(&error_codes::WRONG_STATUS, text("detail-address-later")).at(index));
    }
    // A cart that has lost its last physical item may still have the address that was given for it.
    let stored = stored.filter(|_| order.location().is_some());
    let stored = if disclosure::is_open_to(&caller.0, &order) { stored } else { None };
    let address = decrypt(&state, order.id, stored).await?.ok_or_else(|| Problem::not_found("address").at(index))?;
    Ok(ApiResponse::ok(&address).at(index))
}

/// Read the caller's most recent shipping address, to prefill the next order.
pub async fn latest_address(
    State(state): State<AppState>,
    caller: Caller,
    headers: HeaderMap,
) -> Result<ApiResponse<ShippingAddress>, Problem> {
    let get = |view: &dyn View| shipping::latest_address(view, caller.account_id());
    let read = consistency::read(&state, &headers, None, Consistency::Local, get).await?;
    let address = match read.value {
        Some((order, stored)) => decrypt(&state, order, Some(stored)).await?,
        None => None,
    };
    let mut address = address.ok_or_else(|| Problem::not_found("address").at(read.index))?;
    // A note is about one order.
    address.note = None;
    Ok(ApiResponse::ok(&address).at(read.index))
}

async fn propose_address(
    state: &AppState,
    context: &Context,
    (order_id, buyer_id): (OrderId, AccountId),
    Location { country, region }: Location,
    address: &ShippingAddress,
    others: Option<Vec<NewAddress>>,
) -> Result<Outcome, Problem> {
    let ships_with = parcel_to_join(state, (order_id, buyer_id), country, address).await?;
    let address = match unchanged_address(state, (order_id, buyer_id), address).await? {
        Some(stored) => stored,
        None => seal_address(state, order_id, address).await?,
    };
    let command = SetAddress { order_id, buyer_id, country, address, ships_with, region, others };
    let request = Request::new(context.request_id.as_str(), command);
    Ok(state.backend.proposer().propose_traced(request, context.request_id.span).await?)
}

/// The stored address of a paid order, if it is this one. The state machine takes any other ciphertext for a change, which
/// outdates the order's label.
async fn unchanged_address(
    state: &AppState,
    (order_id, buyer_id): (OrderId, AccountId),
    address: &ShippingAddress,
) -> Result<Option<SealedAddress>, Problem> {
    let read = |view: &dyn View| match orders::get(view, order_id)? {
        Some(order) if order.buyer_id == buyer_id && order.status.is_paid() => shipping::address(view, &order),
        _ => Ok(None),
    };
    let stored = read_state(&*state.backend, read)?.value;
    let known = decrypt(state, order_id, stored.clone()).await?;
    if known.is_some_and(|known| is_unchanged(known, address)) {
        return Ok(stored.map(|stored| stored.address));
    }
    Ok(None)
}

/// A correction without a note keeps the stored one, and an empty one removes it.
pub fn is_unchanged(mut stored: ShippingAddress, correction: &ShippingAddress) -> bool {
    stored.note = correction.note.as_ref().map(|_| stored.note.take().unwrap_or_default());
    stored == *correction
}

/// The first order of the buyer's oldest parcel to the same address that this one can join.
pub async fn parcel_to_join(
    state: &AppState,
    (order_id, buyer_id): (OrderId, AccountId),
    country: Country,
    address: &ShippingAddress,
) -> Result<Option<OrderId>, Problem> {
    let candidates = |view: &dyn View| {
        let Some(order) = orders::get(view, order_id)? else { return Ok(None) };
        let joinable =
            if order.buyer_id == buyer_id { orders::joinable_orders(view, &order, country)? } else { vec![] };
        let mut due = Vec::new();
        for other in joinable {
            // The seller may never send a parcel that is on hold. A withdrawal from a joinable order leaves units to ship.
            let dispatch = Dispatch::read(view, &other, &Rehearsals::read(view)?)?;
            if matches!(dispatch, Dispatch::Due | Dispatch::Held(Hold::Withdrawal)) {
                let stored = shipping::address(view, &other)?;
                due.push((other, stored));
            }
        }
        Ok::<_, FatalError>(Some(due))
    };
    for (other, stored) in consistency::read_existing(state, candidates).await?.unwrap_or_default() {
        if decrypt(state, other.id, stored).await?.is_some_and(|known| is_same_recipient(&known, address)) {
            return Ok(Some(other.ships_with().unwrap_or(other.id)));
        }
    }
    Ok(None)
}

/// Ignores case, spacing, the phone number and the note, which differ when an address is typed again.
pub fn is_same_recipient(one: &ShippingAddress, other: &ShippingAddress) -> bool {
    let label = |to: &ShippingAddress| {
        let (line2, region) = (to.line2.as_deref().unwrap_or_default(), to.region.as_deref().unwrap_or_default());
        [&*to.name, &*to.line1, line2, &*to.postal_code, &*to.city, region, &*to.country]
            .map(|part| part.split_whitespace().collect::<Vec<_>>().join(" ").to_lowercase())
    };
    label(one) == label(other)
}

/// Encrypts an address.
pub async fn seal_address(
    state: &AppState,
    order_id: OrderId,
    address: &ShippingAddress,
) -> Result<SealedAddress, Problem> {
    Recipient::Address(Box::new(address.clone())).seal(state, order_id).await
}

/// Decrypts an address. `None` if there is none, as for a pickup, or if its key was destroyed.
pub async fn decrypt(
    state: &AppState,
    order: OrderId,
    stored: Option<StoredAddress>,
) -> Result<Option<ShippingAddress>, Problem> {
    Ok(Recipient::split(Recipient::decrypt(state, order, stored).await?).0)
}

/// Like [`decrypt`], without the phone number and the note.
pub async fn decrypt_postal(
    state: &AppState,
    order: OrderId,
    stored: Option<StoredAddress>,
) -> Result<Option<api::Address>, Problem> {
    Ok(decrypt(state, order, stored).await?.map(api::Address::from))
}

/// Trims and checks an address.
pub fn checked_address(body: ShippingAddress) -> Result<(ShippingAddress, Country), Problem> {
    let trimmed = |text: String| trim_invisible(&text).to_owned();
    let optional = |text: Option<String>| text.map(trimmed).filter(|text| !text.is_empty());
    let mut validator = Validator::default();
    let phone =
        optional(body.phone).and_then(|typed| validator.require(parse_phone(&typed), "/phone", text("field-phone")));
    let address = ShippingAddress::builder()
        .name(trimmed(body.name))
        .line1(trimmed(body.line1))
        .maybe_line2(optional(body.line2))
        .postal_code(trimmed(body.postal_code))
        .city(trimmed(body.city))
        .maybe_region(optional(body.region))
        .country(body.country)
        .maybe_phone(phone)
        .maybe_note(checked_note(&mut validator, body.note.as_deref()))
        .build();
    let (line2, region) = (address.line2.as_deref(), address.region.as_deref());
    for (pointer, typed, characters) in [
        ("/name", address.name.as_str(), 1..=100),
        ("/line1", address.line1.as_str(), 1..=200),
        ("/line2", line2.unwrap_or_default(), 0..=200),
        ("/postal_code", address.postal_code.as_str(), 0..=20),
        ("/city", address.city.as_str(), 1..=100),
        ("/region", region.unwrap_or_default(), 0..=100),
    ] {
        validator.line(typed, characters, pointer);
    }
    let country: Option<Country> = address.country.parse().ok().filter(|_| country::name(&address.country).is_some());
    let country = validator.require(country, "/country", text("field-country"));
    validator.finish()?;
    Ok((address, country.expect("unknown countries were rejected")))
}
