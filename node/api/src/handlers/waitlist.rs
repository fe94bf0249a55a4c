//! The picks that wait for units of a drop.

use axum::extract::{Path, State};
use http::{HeaderMap, Uri};
use livedrop_consensus::backend::read_state;
use livedrop_domain::people::accounts;
use livedrop_domain::selling::drops;
use livedrop_domain::selling::drops::Stock;
use livedrop_domain::selling::orders::{self, Order, Status};
use livedrop_domain::selling::waitlist::{self, COUNTED_MAX, Join, Leave, PickList, Position, WaitlistStatus};
use livedrop_domain::{AccountId, DropId, FatalError, View};
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::entries::{self as api, NewEntry, WaitlistEntry};

use super::draws::load_drop;
use super::drops::parse_id;
use super::picks::{self, Asked};
use crate::AppState;
use crate::body::Json;
use crate::consistency;
use crate::context::Context;
use crate::ids;
use crate::middleware::identity::Caller;
use crate::problem::Problem;
use crate::response::ApiResponse;
use livedrop_serializers::format;

/// Join the waitlist, or change the picks that wait there.
pub async fn join(
    State(state): State<AppState>,
    caller: Caller,
    Path(id): Path<String>,
    context: Context,
    Json(body): Json<NewEntry>,
) -> Result<ApiResponse<WaitlistEntry>, Problem> {
    let (drop_id, account_id) = (parse_id(&id)?, caller.account_id());
    // Only a wish for several picks needs the drop.
    let has_cart = body.up_to <= Some(1) || load_drop(&state, drop_id).await?.has_cart();
    let Asked { sku, quantity, mut picks, .. } = picks::checked(body, has_cart)?.without_choices();
    if let Some(request) = picks.as_mut().filter(|request| request.version == Some(0)) {
        // A list whose free offer was just confirmed is not shown, so the caller could not read its version.
        let list = read_state(&*state.backend, |view| waitlist::list_of(view, drop_id, account_id))?.value;
        request.version = Some(list.filter(|list| !list.is_waiting()).map_or(0, |list| list.version));
    }
    let sources = state.sources(&context.of_buyer(&caller.0), account_id, drop_id)?;
    let is_unconfirmed = is_unconfirmed(&state, account_id)?.then_some(true);
    let order_id = ids::order(state.now());
    let join = Join { drop_id, account_id, sku: sku.clone(), quantity, order_id, sources, is_unconfirmed, picks };
    let (_, index) = state.propose(&context.request_id, join).await?;
    // The position, or an offer that was made meanwhile, is read from the state.
    let asked = Lookup { drop_id, account_id, sku: sku.as_deref(), has_just_joined: true };
    let read = consistency::read_own_change(&state, index, |view| asked.read(view)).await?;
    let place = read.value.ok_or_else(|| not_waiting().at(read.index))?;
    Ok(ApiResponse::ok(&place).at(read.index))
}

/// Whether the account could have confirmed its email address, and has not. The state machine looks again at the offer.
fn is_unconfirmed(state: &AppState, id: AccountId) -> Result<bool, FatalError> {
    if state.mailer.is_none() {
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
    let lookup = Lookup { drop_id, account_id, sku: None, has_just_joined: false };
    let get = |view: &dyn View| lookup.read(view);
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

/// Whose entry is read.
struct Lookup<'a> {
    drop_id: DropId,
    account_id: AccountId,
    /// The item that the place is about, if the request has named one.
    sku: Option<&'a str>,
    /// An account that has just joined may have got a free order, which was confirmed at once.
    has_just_joined: bool,
}

impl Lookup<'_> {
    /// The picks that wait, with the open offer or else the position.
    fn read(&self, view: &dyn View) -> Result<Option<WaitlistEntry>, FatalError> {
        let Lookup { drop_id, account_id, .. } = *self;
        let Some(list) = waitlist::list_of(view, drop_id, account_id)? else { return Ok(None) };
        let Some(drop) = drops::get(view, drop_id)? else { return Ok(None) };
        let stock = drops::expected_stock(view, &drop)?;
        let item = self.sku.and_then(|sku| stock.index_of(Some(sku))).map(|item| item as u16);
        let status = match waitlist::status_of_item(view, drop_id, account_id, item)? {
            None if self.has_just_joined => self.confirmed_offer(view, &list, item)?.map(WaitlistStatus::Offered),
            status => status,
        };
        let Some(status) = status else { return Ok(None) };
        let is_passed_over = matches!(status, WaitlistStatus::Waiting { is_passed_over: true, .. });
        let mut picks = Vec::new();
        for pick in list.waiting() {
            let position = match status {
                WaitlistStatus::Waiting { item, position, .. } if item == pick.item => Some(position),
                _ => waitlist::standing(view, drop_id, pick, COUNTED_MAX)?.map(|standing| standing.position),
            };
            let mut shape = picks::shape(&drop, &stock, pick)?;
            shape.offered = Some(pick.offered);
            shape.position = position.and_then(exact);
            picks.push(shape);
        }
        let mut entry = self.place(&stock, &status);
        entry.passed_over = is_passed_over;
        entry.picks = picks;
        entry.up_to = list.up_to();
        entry.picks_version = list.version.to_string();
        Ok(Some(entry))
    }

    /// The free order that a pick has led to, which need not be the last offer.
    fn confirmed_offer(
        &self,
        view: &dyn View,
        list: &PickList,
        item: Option<u16>,
    ) -> Result<Option<Order>, FatalError> {
        let picks = list.picks.iter().filter(|pick| item.is_none_or(|item| item == pick.item));
        for order_id in picks.filter_map(|pick| pick.order_id) {
            if let Some(order) = orders::get(view, order_id)?.filter(|order| order.status == Status::Confirmed) {
                return Ok(Some(order));
            }
        }
        waitlist::confirmed_offer(view, self.drop_id, self.account_id)
    }

    /// The entry without its list of picks.
    fn place(&self, stock: &Stock, status: &WaitlistStatus) -> WaitlistEntry {
        match status {
            WaitlistStatus::Offered(order) => self.offered(order),
            WaitlistStatus::Waiting { item, quantity, position, .. } => WaitlistEntry::builder()
                .drop_id(self.drop_id.to_string())
                .sku(stock.0.get(usize::from(*item)).map(|item| item.sku.clone()).unwrap_or_default())
                .quantity(*quantity)
                .status(api::WaitlistStatus::Waiting)
                .maybe_position(exact(*position))
                .maybe_position_at_least(match position {
                    Position::Exact(_) => None,
                    Position::AtLeast(least) => u32::try_from(*least).ok(),
                })
                .build(),
        }
    }

    fn offered(&self, order: &Order) -> WaitlistEntry {
        let line = self.sku.and_then(|sku| order.line(sku));
        WaitlistEntry::builder()
            .drop_id(self.drop_id.to_string())
            .sku(line.map_or(&*order.sku, |line| line.sku).to_owned())
            .quantity(line.map_or(order.quantity, |line| line.quantity))
            .status(api::WaitlistStatus::Offered)
            .order_id(order.id.to_string())
            .offer_expires_at(format::time(order.held_until()))
            .build()
    }
}

fn exact(position: Position) -> Option<u32> {
    match position {
        Position::Exact(position) => u32::try_from(position).ok(),
        Position::AtLeast(_) => None,
    }
}
