//! The data of the caller, as one JSON document.
//!
//! Its parts are the answers of other routes, so it has their shapes. It is read and sent a page at a time, because an
//! account may have any number of orders.

use axum::body::to_bytes;
use axum::extract::{FromRequestParts, Path, State};
use axum::response::{IntoResponse, Response};
use futures_util::FutureExt;
use futures_util::future::BoxFuture;
use http::{HeaderMap, Request, Uri};
use livedrop_domain::books::payments;
use livedrop_domain::people::accounts::Role;
use livedrop_domain::selling::orders::{self, Order};
use livedrop_domain::selling::{self, shipping, withdrawals};
use livedrop_domain::{DropId, FatalError, OrderId, View};
use livedrop_proto::rest;
use livedrop_proto::rest::List;
use livedrop_proto::rest::list::LIMIT_MAX;
use serde::Serialize;
use serde_json::Value;
use serde_json::value::RawValue;

use super::delivery::recipient::Recipient;
use super::{
    accounts, api_keys, draws, drops, follows, inbox, messaging, own_account, products, profiles, second_factor,
    seller_details, waitlist, webhooks,
};
use crate::AppState;
use crate::auth::Identity;
use crate::middleware::identity::{Caller, Seller};
use crate::pagination::{Cursor, Paged};
use crate::problem::Problem;
use crate::response::{ApiResponse, JSON};
use crate::visibility::Viewer;
use livedrop_serializers::format;
use livedrop_serializers::order_json::embedded_order;

/// Reads a part of the document, or a page of it.
type Read = fn(InternalCall) -> BoxFuture<'static, Result<Response, Problem>>;

fn untyped<T>(
    read: impl Future<Output = Result<ApiResponse<T>, Problem>> + Send + 'static,
) -> BoxFuture<'static, Result<Response, Problem>> {
    async move { Ok(read.await?.into_response()) }.boxed()
}

/// The parts of the document by their names.
static PARTS: [(&str, Read); 26] = [
    ("account", |call| untyped(accounts::me(call.state(), call.caller(), HeaderMap::new()))),
    ("sessions", |call| {
        untyped(async move { own_account::sessions(call.state(), call.caller(), call.page().await?).await })
    }),
    ("api_keys", |call| untyped(api_keys::list(call.state(), call.caller(), HeaderMap::new()))),
    ("sign_in_methods", |call| untyped(second_factor::methods(call.state(), call.caller(), HeaderMap::new()))),
    ("channels", |call| untyped(messaging::channels(call.state(), call.caller(), HeaderMap::new()))),
    ("push_subscriptions", |call| untyped(messaging::devices(call.state(), call.caller(), HeaderMap::new()))),
    ("notification_preferences", |call| untyped(inbox::preferences(call.state(), call.caller(), HeaderMap::new()))),
    ("following", |call| {
        untyped(async move { follows::following(call.state(), call.caller(), call.page().await?).await })
    }),
    ("email_shares", |call| {
        untyped(super::audience::email_shares::list(call.state(), call.caller(), HeaderMap::new()))
    }),
    ("notifications", |call| {
        untyped(async move { inbox::list(call.state(), call.caller(), call.page().await?).await })
    }),
    ("orders", |call| untyped(own_orders(call))),
    ("places", |call| untyped(own_places(call))),
    ("webhook_endpoints", |call| {
        let owner = webhooks::EndpointOwner(call.identity.account_id);
        untyped(webhooks::list(call.state(), owner, call.caller(), HeaderMap::new()))
    }),
    ("sites", |call| untyped(api_keys::sites(call.state(), call.seller(), HeaderMap::new()))),
    ("profile", |call| untyped(profiles::read(call.state(), call.seller(), HeaderMap::new()))),
    ("look", |call| untyped(super::look::read(call.state(), call.seller(), HeaderMap::new()))),
    ("handle", |call| untyped(super::links::read_handle(call.state(), call.seller(), HeaderMap::new()))),
    ("seller_details", |call| untyped(seller_details::read_or_null(call.state, call.identity.account_id))),
    ("drop_defaults", |call| untyped(drops::defaults::read(call.state(), call.seller(), HeaderMap::new()))),
    ("payments", |call| untyped(super::connect::read(call.state(), call.seller(), HeaderMap::new()))),
    ("products", |call| {
        untyped(
            async move { products::list_with_retired(&call.state, call.identity.account_id, call.page().await?).await },
        )
    }),
    ("drops", |call| {
        let uri = call.uri_of_creator();
        untyped(drops::list_for(call.state, uri, HeaderMap::new(), Viewer::Account(call.identity.account_id), true))
    }),
    ("payouts", |call| {
        untyped(
            async move { super::earnings::payouts::list_own(call.state(), call.seller(), call.page().await?).await },
        )
    }),
    ("messages", |call| {
        untyped(async move { super::creator_messages::list(call.state(), call.seller(), call.page().await?).await })
    }),
    ("seller_application", |call| untyped(super::sellers::own(call.state(), call.caller(), HeaderMap::new()))),
    ("takedowns", |call| {
        untyped(async move { super::takedowns::own(call.state(), call.caller(), call.page().await?).await })
    }),
];
/// The number of parts that every account has. Operators also have the next one, and creators all.
const PARTS_OF_ALL: usize = 12;

/// Download the caller's data.
pub async fn read(State(state): State<AppState>, caller: Caller) -> Result<ApiResponse<serde_json::Value>, Problem> {
    caller.ensure_recent(&state).await?;
    // All parts are read from the state of this node.
    let index = state.backend.linearizable().await?;
    let identity = caller.0;
    let parts = match identity.role {
        Role::Creator => &PARTS[..],
        Role::Operator => &PARTS[..=PARTS_OF_ALL],
        Role::Buyer => &PARTS[..PARTS_OF_ALL],
    };
    let next = move |position| read_chunk(state.clone(), identity, parts, position);
    Ok(ApiResponse::file(JSON, "livedrop-data.json", Position::default(), next).declared_as().at(index))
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
    let answer = read(InternalCall { state, identity, uri }).await?.into_body();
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
    #[serde(skip_serializing_if = "Option::is_none")]
    pickup_name: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    note: Option<String>,
    shipments: Vec<rest::models::Shipment>,
    #[serde(skip_serializing_if = "Option::is_none")]
    withdrawal_notice: Option<rest::withdrawals::WithdrawalNotice>,
}

/// A page of the caller's orders.
async fn own_orders(call: InternalCall) -> Result<ApiResponse<List<OwnOrder>>, Problem> {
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
        let shipment = |sent: shipping::Shipment| {
            let shipment = rest::models::Shipment::builder().carrier(sent.carrier).sent_at(format::time(sent.sent_at));
            shipment.maybe_number(sent.number).maybe_link(sent.link).build()
        };
        let mut recipient = Recipient::decrypt(&call.state, order.id, address).await?;
        let note = Recipient::take_note(&mut recipient);
        let (address, pickup_name) = Recipient::split(recipient);
        let own = OwnOrder {
            order: embedded_order(&order, payment.as_ref()),
            address,
            pickup_name,
            note,
            shipments: shipments.into_iter().map(shipment).collect(),
            withdrawal_notice: super::withdrawals::decrypt(&call.state, &order, notice).await?,
        };
        found.push((order.id, own));
    }
    Ok(paged.respond(found).at(read.index))
}

/// What the caller waits for in one drop.
#[derive(Serialize)]
struct OwnPlace {
    drop_id: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    waitlist: Option<Value>,
    /// In its waiting room or its draw.
    #[serde(skip_serializing_if = "Option::is_none")]
    entry: Option<Value>,
}

/// The caller's places in a page of all drops. They are stored by drop, so that a rush writes no index by account.
async fn own_places(call: InternalCall) -> Result<ApiResponse<List<OwnPlace>>, Problem> {
    let account = call.identity.account_id;
    let paged = call.page::<DropId>().await?;
    // A shop without this key has had no entry.
    let key = call.state.statement_key().ok();
    let get = |view: &dyn View| {
        let all = selling::drops::list_after(view, paged.request.after, paged.request.limit)?;
        let mut found = Vec::new();
        for drop in &all {
            let alias = key.as_ref().map(|key| key.alias(drop.id, account));
            let entrant = alias.map(|alias| selling::draws::entrant(view, drop.id, alias)).transpose()?.flatten();
            if entrant.is_some() || selling::waitlist::list_of(view, drop.id, account)?.is_some() {
                found.push((drop.id.to_string(), entrant.is_some()));
            }
        }
        Ok((found, all.last().map(|drop| drop.id)))
    };
    let (found, last) = paged.read(&call.state, get).await?.value;

    let mut places = Vec::new();
    for (drop_id, has_entered) in found {
        let path = || Path(drop_id.clone());
        let waiting = waitlist::read(call.state(), call.caller(), path(), Uri::default(), HeaderMap::new());
        let waitlist = json_if_found(waiting.await).await?;
        let mut entry = None;
        if has_entered {
            let entered = draws::read(call.state(), call.caller(), path(), Uri::default(), HeaderMap::new());
            entry = json_if_found(entered.await).await?;
        }
        if waitlist.is_some() || entry.is_some() {
            places.push(OwnPlace { drop_id, waitlist, entry });
        }
    }
    Ok(paged.respond_until(places, last))
}

async fn json_if_found<T>(response: Result<ApiResponse<T>, Problem>) -> Result<Option<Value>, Problem> {
    let body = match response {
        Ok(response) => response.into_response().into_body(),
        Err(problem) if problem.code().name == rest::problem::code::NOT_FOUND => return Ok(None),
        Err(problem) => return Err(problem),
    };
    let bytes = to_bytes(body, usize::MAX).await.expect("the body is in memory");
    Ok(Some(serde_json::from_slice(&bytes).expect("the body is JSON")))
}
