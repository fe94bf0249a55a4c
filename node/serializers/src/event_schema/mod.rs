//! The public schema of events: types, audience and data, shared by webhooks, event streams and the inbox.
//!
//! It depends only on the event, its log position and its time, so every node produces the same bytes for an event.

mod data;
mod id;

use livedrop_domain::notifying::notifications;
use livedrop_domain::selling::orders::OrderSummary;
use livedrop_domain::selling::{draws, drops, orders, waitlist};
use livedrop_domain::{AccountId, DropId, Event};

pub use data::{add_refund, complete_fields, data, fields};
pub use id::{id, parse_id};

/// The types of all public events.
pub const KINDS: [&str; 34] = [
    "drop.scheduled",
    "drop.live",
    "drop.low_stock",
    "drop.sold_out",
    "drop.restocked",
    "drop.paused",
    "drop.edited",
    "drop.delayed",
    "drop.ended",
    "drop.cancelled",
    "order.reserved",
    "order.changed",
    "order.paying",
    "order.confirmed",
    "order.failed",
    "order.expired",
    "order.cancelled",
    "order.refunded",
    "order.partially_refunded",
    "order.shipped",
    "order.shipment_corrected",
    "order.shipment_undone",
    "order.address_corrected",
    "order.swapped",
    "order.pickup_moved",
    "order.withdrawn",
    "order.withdrawal_revoked",
    "order.dispute_opened",
    "order.dispute_won",
    "order.dispute_lost",
    "waitlist.offered",
    "draw.closed",
    "draw.drawn",
    "draw.failed",
];

/// The type of a creator's message. It is for its recipients, so webhooks do not have it.
pub const MESSAGE_KIND: &str = "message.received";

/// The type of an event; `None` for internal ones.
pub fn kind(event: &Event) -> Option<&'static str> {
    match event {
        Event::Drops(event) => {
            let (_, _, kind) = drop_event_parts(event);
            Some(kind)
        }
        Event::Orders(event) => {
            let (_, kind) = order_event_parts(event);
            Some(kind)
        }
        Event::Waitlist(waitlist::Event::Offered { .. }) => Some("waitlist.offered"),
        Event::Draws(event) => {
            let (_, _, kind) = draw_event_parts(event);
            Some(kind)
        }
        Event::Notifications(event) if event.message_id().is_some() => Some(MESSAGE_KIND),
        _ => None,
    }
}

/// The audience of an event.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Audience {
    /// Those who watch the drop or follow its creator.
    Drop { drop_id: DropId, creator_id: AccountId },
    /// Those who follow the creator.
    Followers(AccountId),
    /// A single account.
    Account(AccountId),
}

/// The audience of an event; `None` for internal ones.
pub fn audience(event: &Event) -> Option<Audience> {
    match event {
        Event::Drops(event) => {
            let (drop_id, creator_id, _) = drop_event_parts(event);
            Some(Audience::Drop { drop_id, creator_id })
        }
        Event::Orders(event) => {
            let (order, _) = order_event_parts(event);
            Some(Audience::Account(order.buyer_id))
        }
        Event::Waitlist(waitlist::Event::Offered { account_id, .. }) => Some(Audience::Account(*account_id)),
        Event::Draws(event) => {
            let (drop_id, creator_id, _) = draw_event_parts(event);
            Some(Audience::Drop { drop_id, creator_id })
        }
        Event::Notifications(notifications::Event::MessageToFollowers { creator_id, .. }) => {
            Some(Audience::Followers(*creator_id))
        }
        Event::Notifications(notifications::Event::MessageToBuyer { account_id, .. }) => {
            Some(Audience::Account(*account_id))
        }
        _ => None,
    }
}

/// The drop that an event concerns, if any.
pub fn drop_of(event: &Event) -> Option<DropId> {
    match event {
        Event::Drops(event) => {
            let (drop_id, _, _) = drop_event_parts(event);
            Some(drop_id)
        }
        Event::Orders(event) => {
            let (order, _) = order_event_parts(event);
            Some(order.drop_id)
        }
        Event::Waitlist(waitlist::Event::Offered { drop_id, .. }) => Some(*drop_id),
        Event::Draws(event) => {
            let (drop_id, _, _) = draw_event_parts(event);
            Some(drop_id)
        }
        _ => None,
    }
}

/// The drop, its creator, and the event type.
pub fn drop_event_parts(event: &drops::Event) -> (DropId, AccountId, &'static str) {
    use drops::Event::*;
    match event {
        Scheduled { drop_id, creator_id, .. } => (*drop_id, *creator_id, "drop.scheduled"),
        Live { drop_id, creator_id, .. } => (*drop_id, *creator_id, "drop.live"),
        LowStock { drop_id, creator_id, .. } => (*drop_id, *creator_id, "drop.low_stock"),
        SoldOut { drop_id, creator_id, .. } => (*drop_id, *creator_id, "drop.sold_out"),
        Restocked { drop_id, creator_id, .. } => (*drop_id, *creator_id, "drop.restocked"),
        Paused { drop_id, creator_id, .. } => (*drop_id, *creator_id, "drop.paused"),
        Edited { drop_id, creator_id, .. } => (*drop_id, *creator_id, "drop.edited"),
        Delayed { drop_id, creator_id, .. } => (*drop_id, *creator_id, "drop.delayed"),
        Ended { drop_id, creator_id, .. } => (*drop_id, *creator_id, "drop.ended"),
        Cancelled { drop_id, creator_id, .. } => (*drop_id, *creator_id, "drop.cancelled"),
    }
}

/// The drop, its creator, and the event type.
pub fn draw_event_parts(event: &draws::Event) -> (DropId, AccountId, &'static str) {
    use draws::Event::*;
    match event {
        Closed { drop_id, creator_id, .. } => (*drop_id, *creator_id, "draw.closed"),
        Drawn { drop_id, creator_id, .. } => (*drop_id, *creator_id, "draw.drawn"),
        Failed { drop_id, creator_id, .. } => (*drop_id, *creator_id, "draw.failed"),
    }
}

/// The order and the event type.
pub fn order_event_parts(event: &orders::Event) -> (&OrderSummary, &'static str) {
    use orders::Event::*;
    match event {
        Reserved(order) => (order, "order.reserved"),
        Changed(order) => (order, "order.changed"),
        Paying(order) => (order, "order.paying"),
        Confirmed(order) => (order, "order.confirmed"),
        Failed(order) => (order, "order.failed"),
        Expired(order) => (order, "order.expired"),
        Cancelled(order) => (order, "order.cancelled"),
        Refunded(order) => (order, "order.refunded"),
        PartiallyRefunded { order, .. } => (order, "order.partially_refunded"),
        Shipped(order) => (order, "order.shipped"),
        ShipmentCorrected(order) => (order, "order.shipment_corrected"),
        ShipmentUndone(order) => (order, "order.shipment_undone"),
        PickupMoved(order) => (order, "order.pickup_moved"),
        Swapped(order) => (order, "order.swapped"),
        AddressCorrected(order) => (order, "order.address_corrected"),
        Withdrawn(order) => (order, "order.withdrawn"),
        WithdrawalRevoked(order) => (order, "order.withdrawal_revoked"),
        DisputeOpened(order) => (order, "order.dispute_opened"),
        DisputeWon(order) => (order, "order.dispute_won"),
        DisputeLost(order) => (order, "order.dispute_lost"),
    }
}
