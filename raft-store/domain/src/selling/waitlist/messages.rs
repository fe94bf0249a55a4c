//! The messages of this module: commands, replies, rejections and events.

use minicbor::{Decode, Encode};

use super::Sequence;
use crate::foundation::typed::replies;
use crate::selling::claims::Sources;
use crate::selling::orders;
use crate::{AccountId, ApplyError, DropId, OrderId, Timestamp};

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Command {
    #[n(0)]
    Join(#[n(0)] Join),
    #[n(1)]
    Leave(#[n(0)] Leave),
    #[n(2)]
    TakeOver(#[n(0)] TakeOverPlace),
}

/// Joins the waitlist of a variant, or sets all picks of the account.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Join {
    #[n(0)]
    pub drop_id: DropId,
    #[n(1)]
    pub account_id: AccountId,
    /// Optional if the drop has one variant.
    #[n(2)]
    pub sku: Option<String>,
    /// The requested quantity.
    #[n(3)]
    pub quantity: u32,
    /// The id of the order that will be offered.
    #[n(4)]
    pub order_id: OrderId,
    /// Present if the drop counts them for this account.
    #[n(5)]
    pub sources: Option<Box<Sources>>,
    /// `Some(true)` if the account could confirm its email address, and has not. Its offer is then short.
    #[n(6)]
    pub is_unconfirmed: Option<bool>,
    /// In place of `sku` and `quantity`.
    #[n(7)]
    pub picks: Option<Box<super::PickRequest>>,
}

/// Leaves the waitlist.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Leave {
    #[n(0)]
    pub drop_id: DropId,
    #[n(1)]
    pub account_id: AccountId,
}

/// Gives the places of a guest in a drop to the account that its browser has signed in to.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
pub struct TakeOverPlace {
    #[n(0)]
    pub drop_id: DropId,
    #[n(1)]
    pub guest_id: AccountId,
    #[n(2)]
    pub account_id: AccountId,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Reply {
    #[n(0)]
    Waiting {
        /// The index of the variant in the stock of the drop.
        #[n(0)]
        item: u16,
        #[n(1)]
        sequence: Sequence,
        #[n(2)]
        quantity: u32,
    },
    /// The account has an open offer.
    #[n(1)]
    Offered {
        #[n(0)]
        order_id: OrderId,
    },
    /// The account does not wait.
    #[n(2)]
    Left,
}

replies! {
    Waitlist:
    Join(Join) -> () { Reply::Waiting { .. } | Reply::Offered { .. } | Reply::Left => () }
    Leave(Leave) -> () { Reply::Left => () }
    TakeOver(TakeOverPlace) -> () { Reply::Left => () }
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Rejection {
    #[n(0)]
    DropNotFound,
    #[n(1)]
    NotOpen {
        #[n(0)]
        opens_at: Timestamp,
    },
    /// Ended or cancelled.
    #[n(2)]
    Ended,
    /// The drop has no such variant, or has several and none was given.
    #[n(3)]
    UnknownSku,
    /// Zero, or above the maximum.
    #[n(4)]
    BadQuantity,
    /// The account waits for fewer units, or for another variant in a drop without a cart. To raise the quantity, remove
    /// the pick and add it again, at the end.
    #[n(5)]
    AlreadyWaiting,
    /// The per-customer limit would be exceeded.
    #[n(6)]
    LimitReached {
        #[n(0)]
        limit: u32,
    },
    /// Units are for sale and the waitlist is empty.
    #[n(7)]
    UnitsAvailable,
    #[n(8)]
    LineFull,
    /// The order id is taken.
    #[n(9)]
    IdTaken,
    /// The drop is only for accounts with a confirmed address.
    #[n(10)]
    EmailNotVerified,
    /// Units are kept for a draw.
    #[n(15)]
    DrawOnly,
    /// The drop is only for those with its code, or who have followed its creator since a date.
    #[n(16)]
    AccessNeeded,
    /// The limit would be exceeded by all accounts with this mailbox together.
    #[n(17)]
    MailboxLimitReached {
        #[n(0)]
        limit: u32,
    },
    /// Another account with this mailbox is waiting.
    #[n(18)]
    MailboxWaiting,
    /// There are no picks or too many, one is repeated, or a number is out of range.
    #[n(19)]
    BadPicks,
    /// The drop has no item for the pick at this index.
    #[n(20)]
    UnknownPick {
        #[n(0)]
        index: u32,
    },
    /// The item of the pick at this index is taken down.
    #[n(21)]
    UnavailablePick {
        #[n(0)]
        index: u32,
    },
    /// The list has been changed since the version that the command names.
    #[n(22)]
    PicksChanged,
    /// The seller has closed the item's waitlist.
    #[n(23)]
    Closed,
}

impl Rejection {
    /// Replaces a rejection of the admission by this module's own, if it has one.
    pub(super) fn of_admission(error: ApplyError) -> ApplyError {
        let ApplyError::Rejected(crate::Rejection::Orders(rejection)) = error else { return error };
        match rejection {
            orders::Rejection::EmailNotVerified => Rejection::EmailNotVerified.into(),
            orders::Rejection::AccessNeeded => Rejection::AccessNeeded.into(),
            orders::Rejection::LimitReached { limit } => Rejection::LimitReached { limit }.into(),
            orders::Rejection::MailboxLimitReached { limit } => Rejection::MailboxLimitReached { limit }.into(),
            other => other.into(),
        }
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Event {
    /// Units were reserved for the next person on the waitlist. They may have joined an existing order.
    #[n(0)]
    Offered {
        #[n(0)]
        drop_id: DropId,
        #[n(1)]
        creator_id: AccountId,
        #[n(2)]
        account_id: AccountId,
        #[n(3)]
        order_id: OrderId,
        #[n(4)]
        quantity: u32,
        #[n(5)]
        expires_at: Timestamp,
        #[n(6)]
        turn: Option<Turn>,
    },
    /// All units of a draw were offered to other entrants.
    #[n(1)]
    NotDrawn {
        #[n(0)]
        drop_id: DropId,
        #[n(1)]
        creator_id: AccountId,
        #[n(2)]
        account_id: AccountId,
    },
}

/// The pick that an offer has served.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
pub struct Turn {
    /// The index of the item in the stock.
    #[n(0)]
    pub item: u16,
    #[n(1)]
    pub wanted: u32,
    /// With the units of earlier turns. The buyer keeps their place for the rest.
    #[n(2)]
    pub offered: u32,
    /// `false` if the units have joined an order that was offered a moment ago, so that one message is enough.
    #[n(3)]
    pub is_news: bool,
}
