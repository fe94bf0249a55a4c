//! Stored rows, and the kinds of notifications.

use minicbor::{Decode, Encode};

use crate::selling::{drops, orders, waitlist};
use crate::{AccountId, DAY_MS, DropId, Event, Feature, Timestamp};

/// The retention of notifications.
pub const RETENTION_MS: u64 = 90 * DAY_MS;
/// The maximum number of muted creators of an account.
pub const MUTED_MAX: usize = 500;

/// The event of a notification: its log index, and its ordinal in that entry.
pub type Position = (u64, u32);

/// The kind of a notification. The numbers are stored in preferences.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Encode, Decode)]
#[cbor(index_only)]
pub enum Kind {
    #[n(0)]
    DropScheduled,
    #[n(1)]
    DropLive,
    #[n(2)]
    DropLowStock,
    #[n(3)]
    DropSoldOut,
    #[n(4)]
    DropRestocked,
    #[n(5)]
    DropCancelled,
    #[n(6)]
    OrderConfirmed,
    #[n(7)]
    OrderFailed,
    #[n(8)]
    OrderExpired,
    #[n(9)]
    OrderCancelled,
    #[n(10)]
    OrderRefunded,
    #[n(11)]
    WaitlistOffered,
    /// The start, the end or the limit per customer of a drop was changed.
    #[n(12)]
    DropRescheduled,
    /// The parcels of a drop are sent later than promised.
    #[n(13)]
    DropDelayed,
    #[n(14)]
    OrderShipped,
    #[n(15)]
    OrderPartiallyRefunded,
    /// For the creator of a drop.
    #[n(16)]
    FirstSale,
    #[n(17)]
    AllSold,
    #[n(18)]
    ShipmentsDue,
    #[n(19)]
    DrawLost,
    /// For the buyer.
    #[n(20)]
    ShipmentCorrected,
    #[n(21)]
    ShipmentUndone,
    #[n(22)]
    AddressCorrected,
    #[n(40)]
    OrderSwapped,
    /// See [`Reason`](super::Reason).
    #[n(23)]
    PlaceCancelled,
    #[n(24)]
    PlaceEnded,
    #[n(25)]
    DrawCalledOff,
    #[n(26)]
    PlaceMoved,
    #[n(27)]
    PlaceSuspended,
    #[n(28)]
    PlaceLost,
    #[n(29)]
    PickupRemoved,
    /// See [`Reason::PriceChanged`](super::Reason::PriceChanged).
    #[n(30)]
    PlacePriceChanged,
    #[n(32)]
    PickupMoved,
    #[n(33)]
    PickupSoon,
    /// What a creator has written to followers or buyers.
    #[n(50)]
    Message,
    /// See [`Reason`](super::Reason).
    #[n(51)]
    PlaceMovedBack,
    #[n(52)]
    PlaceReleased,
    #[n(53)]
    PlaceClosed,
    /// For the creator of a drop.
    #[n(54)]
    OffersUnpaid,
    #[n(55)]
    PlaceDrawMoved,
    /// For the creator of a drop.
    #[n(56)]
    FullyBooked,
}

/// Every kind, by number.
pub const KINDS: [Kind; 41] = [
    Kind::DropScheduled,
    Kind::DropLive,
    Kind::DropLowStock,
    Kind::DropSoldOut,
    Kind::DropRestocked,
    Kind::DropCancelled,
    Kind::OrderConfirmed,
    Kind::OrderFailed,
    Kind::OrderExpired,
    Kind::OrderCancelled,
    Kind::OrderRefunded,
    Kind::WaitlistOffered,
    Kind::DropRescheduled,
    Kind::DropDelayed,
    Kind::OrderShipped,
    Kind::OrderPartiallyRefunded,
    Kind::FirstSale,
    Kind::AllSold,
    Kind::ShipmentsDue,
    Kind::DrawLost,
    Kind::ShipmentCorrected,
    Kind::ShipmentUndone,
    Kind::AddressCorrected,
    Kind::PlaceCancelled,
    Kind::PlaceEnded,
    Kind::DrawCalledOff,
    Kind::PlaceMoved,
    Kind::PlaceSuspended,
    Kind::PlaceLost,
    Kind::PickupRemoved,
    Kind::PlacePriceChanged,
    Kind::PickupMoved,
    Kind::PickupSoon,
    Kind::OrderSwapped,
    Kind::Message,
    Kind::PlaceMovedBack,
    Kind::PlaceReleased,
    Kind::PlaceClosed,
    Kind::OffersUnpaid,
    Kind::PlaceDrawMoved,
    Kind::FullyBooked,
];

/// Who may read a notification.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Recipient {
    /// All followers of the creator.
    Followers(AccountId),
    /// Only the account.
    Account(AccountId),
    /// All who wait for a parcel of the drop.
    Buyers(DropId),
}

impl Kind {
    /// The kind of notification for an event, if there is one.
    pub fn of(event: &Event) -> Option<Kind> {
        classify(event).map(|(kind, _)| kind)
    }

    /// The feature without which older nodes could not decode the kind.
    pub fn feature(self) -> Option<Feature> {
        use Kind::*;
        match self {
            DropScheduled | DropLive | DropLowStock | DropSoldOut | DropRestocked | DropCancelled | DropRescheduled
            | OrderConfirmed | OrderFailed | OrderExpired | OrderCancelled | OrderRefunded | WaitlistOffered => None,
            DropDelayed => Some(Feature::DropChanges),
            OrderShipped => Some(Feature::Shipping),
            OrderPartiallyRefunded => Some(Feature::PartialRefunds),
            FirstSale | AllSold | ShipmentsDue => Some(Feature::CreatorAlerts),
            OrderSwapped => Some(Feature::Swaps),
            Message => Some(Feature::CreatorMessages),
            DrawLost => Some(Feature::DrawResults),
            PlacePriceChanged => Some(Feature::ItemChanges),
            ShipmentCorrected | ShipmentUndone | AddressCorrected => Some(Feature::ShipmentCorrections),
            PlaceCancelled | PlaceEnded | DrawCalledOff | PlaceMoved | PlaceSuspended | PlaceLost => {
                Some(Feature::ChangeAnnouncements)
            }
            PickupMoved | PickupRemoved | PickupSoon => Some(Feature::PickupChanges),
            PlaceMovedBack => Some(Feature::SourceLapses),
            PlaceReleased => Some(Feature::FurtherUnits),
            PlaceClosed | OffersUnpaid => Some(Feature::BlockedItems),
            PlaceDrawMoved => Some(Feature::MovedDraws),
            FullyBooked => Some(Feature::FullyBookedAlerts),
        }
    }
}

/// The kind and the recipient of the notification for an event, if there is one. Buyers are not notified of what they
/// have just done themselves, so a purchase writes nothing.
pub(super) fn classify(event: &Event) -> Option<(Kind, Recipient)> {
    use drops::Event::*;
    use orders::Event as Order;
    match event {
        Event::Orders(Order::Reserved(_) | Order::Changed(_) | Order::Paying(_)) => None,
        // A buyer who has not moved it themselves is told by `ForBuyer`.
        Event::Orders(Order::PickupMoved(_)) => None,
        Event::Orders(Order::Withdrawn(_) | Order::WithdrawalRevoked(_)) => None,
        Event::Orders(Order::DisputeOpened(_) | Order::DisputeWon(_) | Order::DisputeLost(_)) => None,
        Event::Orders(Order::Confirmed(order)) => Some((Kind::OrderConfirmed, Recipient::Account(order.buyer_id))),
        Event::Orders(Order::Failed(order)) => Some((Kind::OrderFailed, Recipient::Account(order.buyer_id))),
        Event::Orders(Order::Expired(order)) => Some((Kind::OrderExpired, Recipient::Account(order.buyer_id))),
        Event::Orders(Order::Cancelled(order)) => Some((Kind::OrderCancelled, Recipient::Account(order.buyer_id))),
        Event::Orders(Order::Refunded(order)) => Some((Kind::OrderRefunded, Recipient::Account(order.buyer_id))),
        Event::Orders(Order::Shipped(order)) => Some((Kind::OrderShipped, Recipient::Account(order.buyer_id))),
        Event::Orders(Order::ShipmentCorrected(order)) => {
            Some((Kind::ShipmentCorrected, Recipient::Account(order.buyer_id)))
        }
        Event::Orders(Order::ShipmentUndone(order)) => Some((Kind::ShipmentUndone, Recipient::Account(order.buyer_id))),
        Event::Orders(Order::Swapped(order)) => Some((Kind::OrderSwapped, Recipient::Account(order.buyer_id))),
        Event::Orders(Order::AddressCorrected(order)) => {
            Some((Kind::AddressCorrected, Recipient::Account(order.buyer_id)))
        }
        Event::Orders(Order::PartiallyRefunded { order, .. }) => {
            Some((Kind::OrderPartiallyRefunded, Recipient::Account(order.buyer_id)))
        }
        Event::Waitlist(waitlist::Event::Offered { turn: Some(waitlist::Turn { is_news: false, .. }), .. }) => None,
        Event::Waitlist(waitlist::Event::Offered { account_id, .. }) => {
            Some((Kind::WaitlistOffered, Recipient::Account(*account_id)))
        }
        Event::Waitlist(waitlist::Event::NotDrawn { account_id, .. }) => {
            Some((Kind::DrawLost, Recipient::Account(*account_id)))
        }
        Event::Drops(Scheduled { creator_id, .. }) => Some((Kind::DropScheduled, Recipient::Followers(*creator_id))),
        Event::Drops(Live { creator_id, .. }) => Some((Kind::DropLive, Recipient::Followers(*creator_id))),
        Event::Drops(LowStock { creator_id, .. }) => Some((Kind::DropLowStock, Recipient::Followers(*creator_id))),
        // It is recorded only before state version 9.
        Event::Drops(SoldOut { creator_id, .. }) => Some((Kind::DropSoldOut, Recipient::Followers(*creator_id))),
        Event::Drops(Restocked { creator_id, .. }) => Some((Kind::DropRestocked, Recipient::Followers(*creator_id))),
        Event::Drops(Cancelled { creator_id, .. }) => Some((Kind::DropCancelled, Recipient::Followers(*creator_id))),
        Event::Drops(Delayed { drop_id, .. }) => Some((Kind::DropDelayed, Recipient::Buyers(*drop_id))),
        Event::Drops(Edited { starts_at: None, ends_at: None, per_customer_limit: None, draw_at: None, .. }) => None,
        Event::Drops(Edited { creator_id, .. }) => Some((Kind::DropRescheduled, Recipient::Followers(*creator_id))),
        Event::Drops(Paused { .. } | Ended { .. }) => None,
        Event::Notifications(super::Event::ForCreator { kind, creator_id, .. }) => {
            Some((*kind, Recipient::Account(*creator_id)))
        }
        Event::Notifications(super::Event::ForBuyer { reason, account_id, .. }) => {
            reason.kind().map(|kind| (kind, Recipient::Account(*account_id)))
        }
        Event::Notifications(super::Event::MessageToFollowers { creator_id, .. }) => {
            Some((Kind::Message, Recipient::Followers(*creator_id)))
        }
        Event::Notifications(super::Event::MessageToBuyer { account_id, .. }) => {
            Some((Kind::Message, Recipient::Account(*account_id)))
        }
        Event::Notifications(super::Event::MessageStarted { .. }) => None,
        Event::Notifications(super::Event::AllSold { creator_id, .. }) => {
            Some((Kind::DropSoldOut, Recipient::Followers(*creator_id)))
        }
        Event::Accounts(_) | Event::Products(_) | Event::Payments(_) | Event::Webhooks(_) => None,
        Event::Sellers(_) | Event::Follows(_) | Event::Draws(_) => None,
    }
}

/// An event to be read later.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Notification {
    #[n(0)]
    pub at: Timestamp,
    #[n(1)]
    pub event: Event,
}

/// The read position and the preferences of an account. Absent until one of them is set.
#[derive(Debug, Clone, Default, PartialEq, Eq, Encode, Decode)]
pub struct Inbox {
    /// Notifications up to this position are read.
    #[n(0)]
    pub read_through: Option<Position>,
    /// Followed creators without notifications, ordered by id.
    #[n(1)]
    pub muted: Vec<AccountId>,
    /// Kinds without notifications, ordered by number.
    #[n(2)]
    pub disabled_kinds: Vec<Kind>,
}

impl Inbox {
    /// Whether the account wants notifications of this kind. `creator` is the creator of the drop; `None` for the
    /// account's own orders.
    pub fn wants(&self, creator: Option<AccountId>, kind: Kind) -> bool {
        !self.disabled_kinds.contains(&kind) && creator.is_none_or(|creator| self.is_unmuted(creator))
    }

    /// Whether the account wants notifications of this creator at all.
    pub(super) fn is_unmuted(&self, creator: AccountId) -> bool {
        self.muted.binary_search(&creator).is_err()
    }

    pub(super) fn is_read(&self, position: Position) -> bool {
        self.read_through.is_some_and(|through| position <= through)
    }
}

impl super::Reason {
    /// Its kind in the inbox. The end of a hold has none, because the order's own event is there.
    pub fn kind(self) -> Option<Kind> {
        match self {
            Self::DropCancelled => Some(Kind::PlaceCancelled),
            Self::DropEnded => Some(Kind::PlaceEnded),
            Self::DrawCalledOff => Some(Kind::DrawCalledOff),
            Self::PriceChanged => Some(Kind::PlacePriceChanged),
            Self::StartMoved => Some(Kind::PlaceMoved),
            Self::DropTakenDown => Some(Kind::PlaceSuspended),
            Self::PicksGone => Some(Kind::PlaceLost),
            Self::HoldCancelled | Self::HoldExpired => None,
            Self::PickupRemoved => Some(Kind::PickupRemoved),
            Self::PickupMoved => Some(Kind::PickupMoved),
            Self::PickupSoon => Some(Kind::PickupSoon),
            Self::MovedBack => Some(Kind::PlaceMovedBack),
            Self::UnitsGivenBack => Some(Kind::PlaceReleased),
            Self::WaitlistClosed => Some(Kind::PlaceClosed),
            Self::DrawMoved => Some(Kind::PlaceDrawMoved),
        }
    }
}
