//! Waitlists of sold-out drops.

use axum::extract::{Path, State};
use http::{HeaderMap, Uri};
use livedrop_consensus::backend::read_state;
use livedrop_domain::orders::Order;
use livedrop_domain::waitlist::{self, Join, Leave, Position, QUANTITY_MAX, WaitlistStatus};
use livedrop_domain::{AccountId, DropId, FatalError, Feature, View, accounts, drops};
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::entries::WaitlistEntry;
use livedrop_proto::rest::waitlist as api;

use super::drops::parse_id;
use crate::rest::AppState;
use crate::rest::body::Json;
use crate::rest::consistency;
use crate::rest::context::Context;
use crate::rest::ids;
use crate::rest::middleware::identity::Caller;
use crate::rest::problem::{Problem, from_to};
use crate::rest::response::ApiResponse;
use livedrop_schema::format;

/// Join the waitlist of a sold-out drop.
pub async fn join(
    State(state): State<AppState>,
    caller: Caller,
    Path(id): Path<String>,
    context: Context,
    Json(body): Json<api::JoinWaitlist>,
) -> Result<ApiResponse<WaitlistEntry>, Problem> {
    let (drop_id, account_id) = (parse_id(&id)?, caller.account_id());
    let quantity = body.quantity.unwrap_or(1);
    if !(1..=QUANTITY_MAX).contains(&quantity) {
        return Err(Problem::field("/quantity", from_to(1, QUANTITY_MAX)));
    }
    let sources = state.sources(&context, account_id, drop_id)?;
    let is_unconfirmed = is_unconfirmed(&state, account_id)?.then_some(true);
    let order_id = ids::order(state.now());
    let join = Join { drop_id, account_id, sku: body.sku, quantity, order_id, sources, is_unconfirmed };
    let (_, index) = state.propose(&context.request_id, join).await?;
    // The position, or an offer that was made meanwhile, is read from the state.
    let read =
        consistency::read_own_change(&state, index, |view| read_place_or_order(view, drop_id, account_id)).await?;
    let place = read.value.ok_or_else(|| not_waiting().at(read.index))?;
    Ok(ApiResponse::ok(&place).at(read.index))
}

/// Whether the account could have confirmed its email address, and has not. The state machine looks again at the offer.
fn is_unconfirmed(state: &AppState, id: AccountId) -> Result<bool, FatalError> {
    if state.mailer.is_none() || !state.is_active(Feature::WaitingRooms) {
        return Ok(false);
    }
    let account = read_state(&*state.backend, |view| accounts::get(view, id))?.value;
    Ok(account.is_none_or(|account| account.email_verified_at.is_none()))
}

/// Read the caller's position on the waitlist, or the open offer.
pub async fn read(
    State(state): State<AppState>,
    caller: Caller,
    Path(id): Path<String>,
    uri: Uri,
    headers: HeaderMap,
) -> Result<ApiResponse<WaitlistEntry>, Problem> {
    let (drop_id, account_id) = (parse_id(&id)?, caller.account_id());
    let get = |view: &dyn View| read_entry(view, drop_id, account_id);
    let read =
        consistency::read(&state, &headers, consistency::requested(&uri)?, Consistency::Linearizable, get).await?;
    let place = read.value.ok_or_else(|| not_waiting().at(read.index))?;
    Ok(ApiResponse::ok(&place).at(read.index))
}

/// Leave the waitlist.
pub async fn leave(
    State(state): State<AppState>,
    caller: Caller,
    Path(id): Path<String>,
    context: Context,
) -> Result<ApiResponse<()>, Problem> {
    let command = Leave { drop_id: parse_id(&id)?, account_id: caller.account_id() };
    let (_, index) = state.propose(&context.request_id, command).await?;
    Ok(ApiResponse::no_content().at(index))
}

fn not_waiting() -> Problem {
    Problem::missing("detail-no-waitlist-entry")
}

/// The position or the open offer of an account.
pub fn read_entry(view: &dyn View, drop_id: DropId, account: AccountId) -> Result<Option<WaitlistEntry>, FatalError> {
    let Some(status) = waitlist::status(view, drop_id, account)? else { return Ok(None) };
    Ok(Some(match status {
        WaitlistStatus::Waiting { item, quantity, position, is_passed_over } => {
            // Waitlists are limited to far fewer entries.
            let clamp = |number: u64| Some(u32::try_from(number).unwrap_or(u32::MAX));
            let (position, position_at_least) = match position {
                Position::Exact(position) => (clamp(position), None),
                Position::AtLeast(position) => (None, clamp(position)),
            };
            let place = api::WaitlistPlace {
                drop_id: drop_id.to_string(),
                sku: sku_of(view, drop_id, item)?,
                quantity,
                status: api::WaitlistStatus::Waiting,
                position,
                position_at_least,
                order_id: None,
                offer_expires_at: None,
            };
            WaitlistEntry::builder().place(place).passed_over(is_passed_over).build()
        }
        WaitlistStatus::Offered(order) => offer_shape(&order),
    }))
}

/// As [`read_entry`], for an account that has just joined: if units were available, it already has an order.
fn read_place_or_order(
    view: &dyn View,
    drop_id: DropId,
    account: AccountId,
) -> Result<Option<WaitlistEntry>, FatalError> {
    match read_entry(view, drop_id, account)? {
        Some(place) => Ok(Some(place)),
        None => Ok(waitlist::confirmed_offer(view, drop_id, account)?.as_ref().map(offer_shape)),
    }
}

fn offer_shape(order: &Order) -> WaitlistEntry {
    let place = api::WaitlistPlace {
        drop_id: order.drop_id.to_string(),
        sku: order.sku.clone(),
        quantity: order.quantity,
        status: api::WaitlistStatus::Offered,
        position: None,
        position_at_least: None,
        order_id: Some(order.id.to_string()),
        offer_expires_at: Some(format::time(order.held_until())),
    };
    WaitlistEntry::builder().place(place).build()
}

fn sku_of(view: &dyn View, drop_id: DropId, item: u16) -> Result<String, FatalError> {
    let item = drops::stock(view, drop_id)?.0.into_iter().nth(item.into());
    Ok(item.ok_or_else(|| FatalError::new("reading a waitlist entry", format!("{drop_id} has no such variant")))?.sku)
}
