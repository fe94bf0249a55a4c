//! Orders: units of a drop held or bought by one buyer.
//!
//! This file has the purchase, the most latency-sensitive request: its route, the command, and the response. What is done
//! with an order afterwards is in [`read`], [`lines`] and [`pay`].

pub mod attempts;
pub mod bill;
pub mod buyer_email;
pub mod by_reference;
pub mod cart;
mod declines;
pub mod discount_code;
mod free_items;
pub mod guest_cart;
pub mod line_units;
pub mod lines;
pub mod metadata;
pub mod names;
pub mod outside_payment;
pub mod pay;
pub mod read;
pub mod redirects;
pub mod refunds;

use std::borrow::Cow;
use std::collections::BTreeMap;

use axum::extract::{OriginalUri, State};
use http::{HeaderMap, StatusCode, header};
use livedrop_domain::books::payments::{self, Payment};
use livedrop_domain::people::accounts;
use livedrop_domain::selling::orders::{Order, PlaceOrder, QUANTITY_MAX};
use livedrop_domain::{DropId, OrderId};
use livedrop_proto::rest::models;
use livedrop_proto::rest::orders as api;
use serde::Deserialize;

pub use self::free_items::FreeItems;
use crate::auth::Identity;
use crate::context::Context;
use crate::middleware::idempotency::{IdempotencyKey, KeyDigest, fingerprint, propose_idempotent, required_key};
use crate::middleware::identity::Caller;
use crate::middleware::rights;
use crate::problem::{Problem, from_to};
use crate::response::{ApiResponse, CommitInfo, Rendered};
use crate::{AppState, body, ids};
use livedrop_consensus::backend::read_state;
use livedrop_serializers::order_json::{order_with_texts, write_order};
use livedrop_serializers::text::Text;

/// Place an order.
pub async fn place(
    State(state): State<AppState>,
    OriginalUri(uri): OriginalUri,
    context: Context,
    headers: HeaderMap,
) -> Result<ApiResponse<models::Order>, Problem> {
    let amount = pay::options::<api::ExpectedAmount>(&uri, &["expected"])?.expected_amount;
    purchase(&state, &headers, &context, amount).await
}

/// The path of [`place`]. [`HttpService`](crate::HttpService) uses it to bypass the router, which saves a route
/// lookup and a boxed future.
pub const PATH: &str = "/v1/orders";

/// [`models::NewOrder`], borrowed from the request body.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct PlaceOrderBody<'a> {
    #[serde(borrow)]
    drop_id: Cow<'a, str>,
    sku: Option<String>,
    quantity: u32,
    payment_method: Option<String>,
    metadata: Option<BTreeMap<String, String>>,
}

/// The outcome of a successful purchase.
struct Purchased {
    order: Order,
    payment: Option<Box<Payment>>,
    commit: CommitInfo,
}

/// Places an order without the router.
///
/// The expected `amount` is not part of the fingerprint, so that a client needs only the body and the key to ask for a
/// statement about its request.
pub async fn purchase(
    state: &AppState,
    headers: &HeaderMap,
    context: &Context,
    amount: Option<u64>,
) -> Result<ApiResponse<models::Order>, Problem> {
    let caller = Caller::authenticate(state, headers, context).await?;
    let idempotency = required_key(headers, caller.account_id(), "POST", PATH, &context.body)?;
    let body: PlaceOrderBody = body::parse_fast(headers, &context.body)?;

    let Purchased { order, payment, commit } =
        propose_purchase(state, &caller, context, idempotency, body, amount).await?;

    let response = order_response(state, Some(&caller.0), StatusCode::CREATED, &order, payment.as_deref())?.at(commit);
    let mut location = Text::with_capacity(48);
    location.raw("/v1/orders/").id(OrderId::PREFIX, order.id.bytes());
    Ok(response.with_text(header::LOCATION, location.into_bytes()))
}

/// Places an order for a page, and returns its id and log index. The key has the same outcome as if this order had been
/// sent to [`place`] as JSON.
pub async fn purchase_typed(
    state: &AppState,
    caller: &Caller,
    context: &Context,
    key: &str,
    order: api::PlaceOrder,
) -> Result<(OrderId, u64), Problem> {
    let order = models::NewOrder::from(order);
    let json = serde_json::to_vec(&order).expect("API types serialize to JSON");
    let body_hash = fingerprint(&[b"POST", PATH.as_bytes(), &json]);
    let key_digest = KeyDigest::parse(key.as_bytes())?;
    let idempotency = IdempotencyKey::new(key_digest, caller.account_id(), body_hash);

    let models::NewOrder { drop_id, sku, quantity, payment_method, metadata, .. } = order;
    let body = PlaceOrderBody { drop_id: drop_id.into(), sku, quantity, payment_method, metadata };
    let purchased = propose_purchase(state, caller, context, idempotency, body, None).await?;
    Ok((purchased.order.id, purchased.commit.index))
}

/// Checks a purchase, turns it into a command and proposes that.
async fn propose_purchase(
    state: &AppState,
    caller: &Caller,
    context: &Context,
    idempotency: IdempotencyKey,
    body: PlaceOrderBody<'_>,
    amount: Option<u64>,
) -> Result<Purchased, Problem> {
    let buyer_id = caller.account_id();
    if !(1..=QUANTITY_MAX).contains(&body.quantity) {
        return Err(Problem::field("/quantity", from_to(1, QUANTITY_MAX)));
    }
    let metadata = metadata::of_purchase(body.metadata)?;
    let drop_id: DropId = body.drop_id.parse().map_err(|_| Problem::not_found("drop"))?;
    if let Some(creator_id) = caller.0.key.and_then(|key| key.creator_id) {
        rights::ensure_site_pays_nothing(body.payment_method.as_deref())?;
        rights::ensure_sold_by(state, creator_id, drop_id).await?;
    }

    let order_id = ids::order(context.arrived_at);
    let sources = state.sources(&context.of_buyer(&caller.0), buyer_id, drop_id)?;
    let place = PlaceOrder {
        order_id,
        buyer_id,
        drop_id,
        sku: body.sku,
        quantity: body.quantity,
        sources,
        metadata: metadata.clone(),
    };

    // A free order needs no payment method from the buyer, and is confirmed when it is placed.
    let is_free = body.payment_method.is_none()
        && state.drop_caches().free_items.contains(&*state.backend, drop_id, place.sku.as_deref())?;
    let method = if is_free { Some(payments::FREE_METHOD.to_owned()) } else { body.payment_method };
    let terms = match method {
        Some(method) => Some(pay::payment_terms(state, context, caller, order_id, method).await?),
        None => None,
    };

    let command = payments::Purchase { place, terms, amount };
    let outcome = propose_idempotent(state, context, idempotency, command).await;
    attempts::note_outcome(Some(drop_id), &outcome);
    let ((order, payment), commit) = outcome?;
    if payment.is_some() {
        state.trace_to_order(&context.request_id, order.id);
    }

    // The write path may have retried this very request, and then the order has the id that was generated above. For
    // the client, that is the first response and not a replay.
    let replayed = commit.replayed && order.id != order_id;
    // The reply leaves out the metadata, so that a repeated request gets the same response after it has changed.
    let order = Order { metadata, ..order };
    Ok(Purchased { order, payment, commit: CommitInfo { replayed, ..commit } })
}

/// `reader` is the caller, if that may be the buyer.
pub(super) fn order_response(
    state: &AppState,
    reader: Option<&Identity>,
    status: StatusCode,
    order: &Order,
    payment: Option<&Payment>,
) -> Result<ApiResponse<models::Order>, Problem> {
    let Some(external_id) = external_id_for(state, reader, order)? else {
        return Ok(ApiResponse::rendered(status, Rendered::new(write_order(order, payment))));
    };
    let json = order_with_texts(order, payment, &[("external_id", Some(&external_id))]);
    Ok(ApiResponse::json(status, &json).declared_as())
}

/// The external id of an order's buyer. A buyer's token tells if there is none, so a plain purchase reads no account.
fn external_id_for(state: &AppState, reader: Option<&Identity>, order: &Order) -> Result<Option<String>, Problem> {
    if reader.is_some_and(|reader| reader.account_id == order.buyer_id && !reader.customer.has_external_id) {
        return Ok(None);
    }
    Ok(read_state(&*state.backend, |view| accounts::external_id(view, order.buyer_id))?.value)
}
