//! The data of the caller, as one JSON document.
//!
//! Its parts are the answers of other routes, so it has their shapes. It is read and sent a page at a time, because an
//! account may have any number of orders.

use axum::body::to_bytes;
use axum::extract::{FromRequestParts, State};
use axum::response::IntoResponse;
use futures_util::FutureExt;
use futures_util::future::BoxFuture;
use http::{HeaderMap, Request, Uri};
use livedrop_domain::accounts::Role;
use livedrop_domain::orders::{self, Order};
use livedrop_domain::{FatalError, Feature, OrderId, View, payments, shipping, withdrawals};
use livedrop_proto::rest;
use livedrop_proto::rest::List;
use livedrop_proto::rest::delivery as api;
use livedrop_proto::rest::list::LIMIT_MAX;
use serde::Serialize;
use serde_json::value::RawValue;

use super::delivery::decrypt_with_phone;
use super::{
    accounts, api_keys, drops, follows, inbox, messaging, own_account, products, profiles, second_factor,
    seller_details, webhooks,
};
use crate::auth::Identity;
use crate::rest::AppState;
use crate::rest::middleware::identity::{Caller, Seller};
use crate::rest::openapi::Problems;
use crate::rest::pagination::{Cursor, Paged};
use crate::rest::problem::Problem;
use crate::rest::response::{ApiResponse, JSON};
use crate::rest::visibility::Viewer;
use livedrop_schema::format;
use livedrop_schema::order_json::embedded_order;

/// Reads a part of the document, or a page of it.
type Read = fn(InternalCall) -> BoxFuture<'static, Result<ApiResponse, Problem>>;

/// The parts of the document by their names.
static PARTS: [(&str, Read); 22] = [
    ("account", |call| accounts::me(call.state(), call.caller(), HeaderMap::new()).boxed()),
    ("sessions", |call| own_account::sessions(call.state(), call.caller(), HeaderMap::new()).boxed()),
    ("api_keys", |call| api_keys::list(call.state(), call.caller(), HeaderMap::new()).boxed()),
    ("sign_in_methods", |call| second_factor::methods(call.state(), call.caller(), HeaderMap::new()).boxed()),
    ("channels", |call| messaging::channels(call.state(), call.caller(), HeaderMap::new()).boxed()),
    ("push_subscriptions", |call| messaging::devices(call.state(), call.caller(), HeaderMap::new()).boxed()),
    ("notification_preferences", |call| inbox::preferences(call.state(), call.caller(), HeaderMap::new()).boxed()),
    ("following", |call| {
        async move { follows::following(call.state(), call.caller(), call.page().await?).await }.boxed()
    }),
    ("notifications", |call| async move { inbox::list(call.state(), call.caller(), call.page().await?).await }.boxed()),
    ("orders", |call| own_orders(call).boxed()),
    ("sites", |call| api_keys::sites(call.state(), call.seller(), HeaderMap::new()).boxed()),
    ("profile", |call| profiles::read(call.state(), call.seller(), HeaderMap::new()).boxed()),
    ("handle", |call| super::links::read_handle(call.state(), call.seller(), HeaderMap::new()).boxed()),
    ("seller_details", |call| seller_details::read_or_null(call.state, call.identity.account_id).boxed()),
    ("drop_defaults", |call| drops::defaults::read(call.state(), call.seller(), HeaderMap::new()).boxed()),
    ("payments", |call| super::connect::read(call.state(), call.seller(), HeaderMap::new()).boxed()),
    ("products", |call| {
        async move { products::list_with_retired(&call.state, call.identity.account_id, call.page().await?).await }
            .boxed()
    }),
    ("drops", |call| {
        let uri = call.uri_of_creator();
        drops::list_for(call.state, uri, HeaderMap::new(), Viewer::Account(call.identity.account_id)).boxed()
    }),
    ("payouts", |call| {
        async move { super::earnings::payouts::list_own(call.state(), call.seller(), call.page().await?).await }.boxed()
    }),
    ("seller_application", |call| super::sellers::own(call.state(), call.caller(), HeaderMap::new()).boxed()),
    ("takedowns", |call| {
        async move { super::takedowns::own(call.state(), call.caller(), call.page().await?).await }.boxed()
    }),
    ("webhook_endpoints", |call| webhooks::list(call.state(), call.seller(), call.caller(), HeaderMap::new()).boxed()),
];
/// The number of parts that every account has. The others are those of creators.
const PARTS_OF_ALL: usize = 10;

/// Download the caller's data.
///
/// One object: `account`, `sessions`, `api_keys`, `sign_in_methods`, `channels`, `push_subscriptions`,
/// `notification_preferences`, `following`, `notifications` and `orders`, each with its address and its shipments; for
/// creators also `sites`, `profile`, `seller_details`, `drop_defaults`, `payments`, `products`, `drops`, `payouts`,
/// `seller_application`, `takedowns` and `webhook_endpoints`. All have the fields that they have elsewhere in this API.
/// Waitlist and draw entries are not included: `GET /v1/drops/{id}/waitlist` and `GET /v1/drops/{id}/entry` have them.
#[utoipa::path(get, path = "/v1/me/data", operation_id = "read_own_data", tag = "accounts", security(("bearer" = [])), responses(
    (status = 200, description = "The data, as an attachment `livedrop-data.json`.", content_type = "application/json"),
    (status = 403, description = "`sign_in_again`", body = rest::Problem, content_type = "application/problem+json"),
    Problems,
))]
pub async fn read(State(state): State<AppState>, caller: Caller) -> Result<ApiResponse, Problem> {
    state.require(Feature::AccountManagement)?;
    caller.ensure_recent(&state).await?;
    // All parts are read from the state of this node.
    let index = state.backend.linearizable().await?;
    let identity = caller.0;
    let parts = match identity.role {
        Role::Creator => &PARTS[..],
        Role::Buyer | Role::Operator => &PARTS[..PARTS_OF_ALL],
    };
    let next = move |position| read_chunk(state.clone(), identity, parts, position);
    Ok(ApiResponse::file(JSON, "livedrop-data.json", Position::default(), next).at(index))
}

/// Where the document continues.
#[derive(Default)]
struct Position {
    part: usize,
    /// Of the next page of this part.
    cursor: Option<String>,
    /// Whether the list has entries so far.
    has_entries: bool,
}

/// The text of a part or of a page, and where it continues.
async fn read_chunk(
    state: AppState,
    identity: Identity,
    parts: &'static [(&'static str, Read)],
    Position { part, cursor, mut has_entries }: Position,
) -> Result<(String, Option<Position>), Problem> {
    let (name, read) = parts[part];
    let after = cursor.as_ref().map(|cursor| format!("&cursor={cursor}")).unwrap_or_default();
    let uri = format!("/?limit={LIMIT_MAX}{after}").parse().expect("cursors need no escapes");
    let answer = read(InternalCall { state, identity, uri }).await?.into_response().into_body();
    let answer = to_bytes(answer, usize::MAX).await.expect("the body is in memory");
    let mut text = String::with_capacity(answer.len());
    if cursor.is_none() {
        text += if part == 0 { "{" } else { "," };
        text += &format!("\"{name}\":");
    }
    match serde_json::from_slice::<List<Box<RawValue>>>(&answer) {
        Ok(List { items, next_cursor, .. }) => {
            if cursor.is_none() {
                text.push('[');
            }
            for item in &items {
                if has_entries {
                    text.push(',');
                }
                text += item.get();
                has_entries = true;
            }
            if next_cursor.is_some() {
                return Ok((text, Some(Position { part, cursor: next_cursor, has_entries })));
            }
            text.push(']');
        }
        // It is no list.
        Err(_) => text += &String::from_utf8_lossy(&answer),
    }
    if part + 1 == parts.len() {
        text.push('}');
        return Ok((text, None));
    }
    Ok((text, Some(Position { part: part + 1, ..Position::default() })))
}

/// A call of another route's handler.
struct InternalCall {
    state: AppState,
    identity: Identity,
    /// Names the page of a list.
    uri: Uri,
}

impl InternalCall {
    fn state(&self) -> State<AppState> {
        State(self.state.clone())
    }

    fn caller(&self) -> Caller {
        Caller(self.identity)
    }

    fn seller(&self) -> Seller {
        Seller(self.identity.account_id)
    }

    async fn page<P: Cursor>(&self) -> Result<Paged<P>, Problem> {
        let (mut parts, ()) = Request::new(()).into_parts();
        parts.uri = self.uri.clone();
        Paged::from_request_parts(&mut parts, &self.state).await
    }

    /// For public lists, which have the entries of all creators.
    fn uri_of_creator(&self) -> Uri {
        let uri = format!("{}&creator_id={}", self.uri, self.identity.account_id);
        uri.parse().expect("ids need no escapes")
    }
}

/// An order with what belongs to its parcel.
#[derive(Serialize)]
struct OwnOrder {
    order: Box<RawValue>,
    /// Absent if there is none, or if it was deleted.
    #[serde(skip_serializing_if = "Option::is_none")]
    address: Option<rest::models::ShippingAddress>,
    shipments: Vec<api::Shipment>,
    #[serde(skip_serializing_if = "Option::is_none")]
    withdrawal_notice: Option<rest::withdrawals::WithdrawalNotice>,
}

/// A page of the caller's orders.
async fn own_orders(call: InternalCall) -> Result<ApiResponse, Problem> {
    let (buyer, paged) = (call.identity.account_id, call.page::<OrderId>().await?);
    let get = |view: &dyn View| {
        let found = orders::of_buyer(view, buyer, paged.request.after, paged.request.fetch_limit())?.into_iter();
        let with_parcels = |order: Order| {
            let (address, shipments) = (shipping::address(view, &order)?, shipping::shipments(view, order.id)?);
            let notice = withdrawals::get(view, order.id)?;
            Ok::<_, FatalError>((payments::get(view, order.id)?, address, shipments, notice, order))
        };
        found.map(with_parcels).collect::<Result<Vec<_>, FatalError>>()
    };
    let read = paged.read(&call.state, get).await?;
    let mut found = Vec::with_capacity(read.value.len());
    for (payment, address, shipments, notice, order) in read.value {
        let shipment = |sent: shipping::Shipment| api::Shipment {
            carrier: sent.carrier,
            number: sent.number,
            link: sent.link,
            sent_at: format::time(sent.sent_at),
        };
        let own = OwnOrder {
            order: embedded_order(&order, payment.as_ref()),
            address: decrypt_with_phone(&call.state, order.id, address).await?,
            shipments: shipments.into_iter().map(shipment).collect(),
            withdrawal_notice: super::withdrawals::decrypt(&call.state, &order, notice).await?,
        };
        found.push((order.id, own));
    }
    Ok(paged.respond(found).at(read.index))
}
