//! Notifications of an account, and its notification preferences.

use axum::extract::State;
use http::HeaderMap;
use livedrop_domain::notifying::notifications::{
    self, Inbox, InboxQuery, KINDS, Kind, MUTED_MAX, Notification, Position,
};
use livedrop_domain::selling::{drops, orders, waitlist};
use livedrop_domain::{AccountId, Event, View};
use livedrop_proto::rest;
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::notifications as api;
use livedrop_translations::text;

use super::creator_messages::Received;
use crate::AppState;
use crate::body::Json;
use crate::consistency;
use crate::context::Context;
use crate::middleware::identity::Caller;
use crate::pagination::{Cursor, Paged};
use crate::problem::{Problem, list_of};
use crate::response::ApiResponse;
use crate::validation::Validator;
use livedrop_consensus::backend::read_state;
use livedrop_serializers::event_schema;
use livedrop_serializers::format;

/// List the caller's notifications, newest first.
pub async fn list(
    State(state): State<AppState>,
    caller: Caller,
    paged: Paged<InboxCursor>,
) -> Result<ApiResponse<rest::List<api::Notification>>, Problem> {
    let before = paged.request.after.as_ref().map(|InboxCursor(position)| *position);
    let begin = |view: &dyn View| InboxQuery::new(view, caller.account_id(), before, paged.request.limit);
    let mut read = paged.read(&state, begin).await?;
    let notifications::Page { notifications, read_through, next } = finish(&state, &mut read.value).await?;
    let mut items = Vec::with_capacity(notifications.len());
    for (position, notice) in &notifications {
        let message_id = match &notice.event {
            Event::Notifications(event) => event.message_id(),
            _ => None,
        };
        let Some(id) = message_id else {
            items.extend(notification_shape(*position, notice, read_through));
            continue;
        };
        let received = read_state(&*state.backend, |view| Received::read(view, id, caller.account_id()))?.value;
        items.extend(received.map(|received| received.into_entry(*position, notice.at, read_through)));
    }
    Ok(paged.respond_until::<api::Notification>(items, next.map(InboxCursor)).at(read.index))
}

async fn finish(state: &AppState, query: &mut InboxQuery) -> Result<notifications::Page, Problem> {
    loop {
        if let Some(page) = read_state(&*state.backend, |view| query.step(view))?.value {
            return Ok(page);
        }
        // Lets other tasks, such as applying, run between two reads.
        tokio::task::yield_now().await;
    }
}

/// Mark a notification and all older ones as read.
pub async fn mark_read(
    State(state): State<AppState>,
    caller: Caller,
    context: Context,
    Json(body): Json<api::MarkRead>,
) -> Result<ApiResponse<()>, Problem> {
    let through = event_schema::parse_id(&body.through)
        .ok_or_else(|| Problem::field("/through", text("field-notification-id")))?;
    let command = notifications::MarkRead { account_id: caller.account_id(), through };
    let (_, index) = state.propose(&context.request_id, command).await?;
    Ok(ApiResponse::no_content().at(index))
}

/// Read the notification preferences.
pub async fn preferences(
    State(state): State<AppState>,
    caller: Caller,
    headers: HeaderMap,
) -> Result<ApiResponse<api::Preferences>, Problem> {
    let get = |view: &dyn View| notifications::inbox(view, caller.account_id());
    let read = consistency::read(&state, &headers, None, Consistency::Local, get).await?;
    Ok(ApiResponse::ok(&preferences_of(&read.value)).at(read.index))
}

/// Replace the notification preferences.
pub async fn set_preferences(
    State(state): State<AppState>,
    caller: Caller,
    context: Context,
    Json(body): Json<api::Preferences>,
) -> Result<ApiResponse<api::Preferences>, Problem> {
    let mut validator = Validator::default();
    let fits = body.muted_creators.len() <= MUTED_MAX;
    validator.ensure(fits, "/muted_creators", list_of(MUTED_MAX));
    let (mut muted, mut disabled_kinds) = (Vec::new(), Vec::<Kind>::new());
    for (at, id) in body.muted_creators.iter().enumerate().take(MUTED_MAX) {
        let id = id.parse::<AccountId>().ok();
        muted.extend(validator.require(id, &format!("/muted_creators/{at}"), text("field-creator-id")));
    }
    let fits = body.types_off.len() <= KINDS.len();
    validator.ensure(fits, "/types_off", list_of(KINDS.len()));
    let names = KINDS.map(kind_name).join(", ");
    for (at, given) in body.types_off.iter().enumerate().take(KINDS.len()) {
        let kind = KINDS.into_iter().find(|kind| kind_name(*kind) == given);
        let detail = text("field-one-of").with("names", &names);
        disabled_kinds.extend(validator.require(kind, &format!("/types_off/{at}"), detail));
    }
    validator.finish()?;
    for feature in disabled_kinds.iter().filter_map(|kind| kind.feature()) {
        state.require(feature)?;
    }

    disabled_kinds.sort();
    disabled_kinds.dedup();
    let command = notifications::SetPreferences { account_id: caller.account_id(), muted, disabled_kinds };
    let (inbox, index) = state.propose(&context.request_id, command).await?;
    Ok(ApiResponse::ok(&preferences_of(&inbox)).at(index))
}

fn preferences_of(inbox: &Inbox) -> api::Preferences {
    api::Preferences {
        muted_creators: inbox.muted.iter().map(ToString::to_string).collect(),
        types_off: inbox.disabled_kinds.iter().map(|kind| kind_name(*kind).to_owned()).collect(),
    }
}

/// The name of a kind, the same as in streams and webhooks. Only the inbox has the `seller.`, `place.` and `pickup.`
/// kinds.
pub fn kind_name(kind: Kind) -> &'static str {
    match kind {
        Kind::DropScheduled => "drop.scheduled",
        Kind::DropLive => "drop.live",
        Kind::DropLowStock => "drop.low_stock",
        Kind::DropSoldOut => "drop.sold_out",
        Kind::DropRestocked => "drop.restocked",
        Kind::DropCancelled => "drop.cancelled",
        Kind::OrderConfirmed => "order.confirmed",
        Kind::OrderFailed => "order.failed",
        Kind::OrderExpired => "order.expired",
        Kind::OrderCancelled => "order.cancelled",
        Kind::OrderRefunded => "order.refunded",
        Kind::WaitlistOffered => "waitlist.offered",
        Kind::DrawLost => "draw.lost",
        Kind::DropRescheduled => "drop.edited",
        Kind::DropDelayed => "drop.delayed",
        Kind::OrderShipped => "order.shipped",
        Kind::ShipmentCorrected => "order.shipment_corrected",
        Kind::ShipmentUndone => "order.shipment_undone",
        Kind::OrderSwapped => "order.swapped",
        Kind::AddressCorrected => "order.address_corrected",
        Kind::OrderPartiallyRefunded => "order.partially_refunded",
        Kind::FirstSale => "seller.first_sale",
        Kind::AllSold => "seller.all_sold",
        Kind::ShipmentsDue => "seller.shipments_due",
        Kind::PlaceCancelled => "place.cancelled",
        Kind::PlaceEnded => "place.ended",
        Kind::DrawCalledOff => "place.draw_called_off",
        Kind::PlacePriceChanged => "place.price_changed",
        Kind::PlaceMoved => "place.moved",
        Kind::PlaceSuspended => "place.suspended",
        Kind::PlaceLost => "place.lost",
        Kind::PlaceMovedBack => "place.moved_back",
        Kind::PlaceReleased => "place.released",
        Kind::PlaceClosed => "place.closed",
        Kind::OffersUnpaid => "seller.offers_unpaid",
        Kind::PlaceDrawMoved => "place.draw_moved",
        Kind::FullyBooked => "seller.fully_booked",
        Kind::PickupRemoved => "pickup.removed",
        Kind::PickupMoved => "pickup.moved",
        Kind::PickupSoon => "pickup.soon",
        Kind::Message => event_schema::MESSAGE_KIND,
    }
}

/// The API view of a notification; `None` for events that are not public.
fn notification_shape(
    position: Position,
    notice: &Notification,
    read_through: Option<Position>,
) -> Option<api::Notification> {
    use drops::Event::*;
    use orders::Event as Order;
    let kind = match &notice.event {
        Event::Waitlist(waitlist::Event::NotDrawn { .. }) => kind_name(Kind::DrawLost),
        Event::Notifications(notifications::Event::ForCreator { kind, .. }) => kind_name(*kind),
        Event::Notifications(notifications::Event::ForBuyer { reason, .. }) => kind_name(reason.kind()?),
        Event::Notifications(notifications::Event::AllSold { .. }) => kind_name(Kind::DropSoldOut),
        event => event_schema::kind(event)?,
    };
    let (drop_id, order_id, creator_id) = match &notice.event {
        Event::Drops(
            Scheduled { drop_id, creator_id, .. }
            | Live { drop_id, creator_id }
            | LowStock { drop_id, creator_id, .. }
            | SoldOut { drop_id, creator_id }
            | Restocked { drop_id, creator_id, .. }
            | Edited { drop_id, creator_id, .. }
            | Delayed { drop_id, creator_id, .. }
            | Cancelled { drop_id, creator_id },
        )
        | Event::Notifications(notifications::Event::AllSold { drop_id, creator_id }) => {
            (drop_id, None, Some(creator_id))
        }
        Event::Orders(
            Order::Confirmed(order)
            | Order::Failed(order)
            | Order::Expired(order)
            | Order::Cancelled(order)
            | Order::Refunded(order)
            | Order::PartiallyRefunded { order, .. }
            | Order::ShipmentCorrected(order)
            | Order::ShipmentUndone(order)
            | Order::AddressCorrected(order)
            | Order::Swapped(order)
            | Order::Shipped(order),
        ) => (&order.drop_id, Some(order.order_id), None),
        Event::Waitlist(waitlist::Event::NotDrawn { drop_id, .. }) => (drop_id, None, None),
        Event::Notifications(notifications::Event::ForCreator { drop_id, .. }) => (drop_id, None, None),
        Event::Notifications(notifications::Event::ForBuyer { drop_id, order_id, .. }) => (drop_id, *order_id, None),
        Event::Waitlist(waitlist::Event::Offered { drop_id, order_id, .. }) => (drop_id, Some(*order_id), None),
        _ => return None,
    };
    let notification = api::Notification::builder()
        .id(event_schema::id(position))
        .kind(kind.to_owned())
        .drop_id(drop_id.to_string())
        .maybe_order_id(order_id.map(|id| id.to_string()))
        .maybe_creator_id(creator_id.map(ToString::to_string))
        .created_at(format::time(notice.at))
        .read(read_through.is_some_and(|through| position <= through))
        .maybe_reason(match &notice.event {
            Event::Drops(Delayed { reason, .. }) => Some(reason.clone()),
            _ => None,
        });
    Some(notification.build())
}

/// Position of the last notification on a page.
pub struct InboxCursor(Position);

impl Cursor for InboxCursor {
    const KIND: u8 = b'n';

    fn to_bytes(&self) -> Vec<u8> {
        self.0.to_bytes()
    }

    fn from_bytes(bytes: &[u8]) -> Option<Self> {
        Position::from_bytes(bytes).map(InboxCursor)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn kinds_have_the_same_names_as_in_streams_and_webhooks() {
        let only_in_inbox = ["seller.", "place.", "pickup.", "draw.lost"];
        let is_public = |name: &&str| !only_in_inbox.iter().any(|start| name.starts_with(start));
        let mut public = KINDS.map(kind_name).into_iter().filter(is_public);
        assert!(public.all(|name| event_schema::KINDS.contains(&name) || name == event_schema::MESSAGE_KIND));
    }
}
