//! The messages of this module: commands, replies, rejections and events.

use minicbor::{Decode, Encode};

use super::{Entrant, Stage};
use crate::foundation::typed::replies;
use crate::selling::claims::Sources;
use crate::selling::orders;
use crate::{AccountId, AliasId, ApplyError, DropId, OrderId, Timestamp};

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Command {
    #[n(0)]
    Enter(#[n(0)] Enter),
    #[n(1)]
    Leave(#[n(0)] Leave),
    #[n(2)]
    HandIn(#[n(0)] HandIn),
}

/// Enters a draw or a waiting room, or changes what the account has entered for.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Enter {
    #[n(0)]
    pub drop_id: DropId,
    /// Made by the node, as the ids of invitations are.
    #[n(1)]
    pub alias: AliasId,
    #[n(2)]
    pub account_id: AccountId,
    /// Optional if the drop has one variant.
    #[n(3)]
    pub sku: Option<String>,
    #[n(4)]
    pub quantity: u32,
    /// The id of the order that may be offered.
    #[n(5)]
    pub order_id: OrderId,
    #[n(6)]
    pub is_verified: bool,
    #[n(7)]
    pub is_returning: bool,
    /// The variants to take if `sku` is gone, in order.
    #[n(8)]
    pub choices: Option<Vec<String>>,
    /// Present if the drop counts them for this account.
    #[n(9)]
    pub sources: Option<Box<Sources>>,
    /// In place of `sku`, `quantity` and `choices`.
    #[n(10)]
    pub picks: Option<Box<crate::selling::waitlist::PickRequest>>,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Leave {
    #[n(0)]
    pub drop_id: DropId,
    #[n(1)]
    pub alias: AliasId,
    #[n(2)]
    pub account_id: AccountId,
}

/// The beacon of a round. The node has checked the signature.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct HandIn {
    #[n(0)]
    pub drop_id: DropId,
    #[n(1)]
    pub round: u64,
    #[cbor(n(2), with = "minicbor::bytes")]
    pub signature: [u8; 48],
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Reply {
    #[n(0)]
    Entered(#[n(0)] Entrant),
    /// Also if the account had not entered.
    #[n(1)]
    Left,
    /// The stage afterwards.
    #[n(2)]
    HandedIn(#[n(0)] Stage),
}

replies! {
    Draws:
    Enter(Enter) -> Entrant { Reply::Entered(entrant) => entrant }
    Leave(Leave) -> () { Reply::Left => () }
    HandIn(HandIn) -> Stage { Reply::HandedIn(stage) => stage }
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Rejection {
    #[n(0)]
    DropNotFound,
    /// The drop has no draw; for entering, no waiting room either.
    #[n(1)]
    NoDraw,
    #[n(2)]
    NotOpen {
        #[n(0)]
        opens_at: Timestamp,
    },
    #[n(3)]
    Paused,
    /// Ended or cancelled.
    #[n(4)]
    Ended,
    /// No more entrants are taken.
    #[n(5)]
    Closed {
        #[n(0)]
        closes_at: Timestamp,
    },
    /// The drop has no such variant, or has several and none was given.
    #[n(6)]
    UnknownSku,
    /// Zero, or above the maximum.
    #[n(7)]
    BadQuantity,
    /// The drop is only for accounts with a confirmed address.
    #[n(8)]
    EmailNotVerified,
    /// The drop is only for those with its code, or who have followed its creator since a date.
    #[n(9)]
    AccessNeeded,
    /// The per-customer limit would be exceeded.
    #[n(10)]
    LimitReached {
        #[n(0)]
        limit: u32,
    },
    /// There are [`super::ENTRANTS_MAX`] entrants.
    #[n(11)]
    Full,
    /// The order id is taken.
    #[n(12)]
    IdTaken,
    /// Another round of the beacon decides.
    #[n(13)]
    WrongRound,
    /// Another account with this mailbox has entered.
    #[n(14)]
    MailboxEntered,
    /// There are more than [`super::CHOICES_MAX`] choices, or one is named twice.
    #[n(15)]
    BadChoices,
}

impl Rejection {
    /// Replaces a rejection of the admission by this module's own, if it has one.
    pub(super) fn of_admission(error: ApplyError) -> ApplyError {
        let ApplyError::Rejected(crate::Rejection::Orders(rejection)) = error else { return error };
        match rejection {
            orders::Rejection::EmailNotVerified => Rejection::EmailNotVerified.into(),
            orders::Rejection::AccessNeeded => Rejection::AccessNeeded.into(),
            orders::Rejection::LimitReached { limit } => Rejection::LimitReached { limit }.into(),
            other => other.into(),
        }
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Event {
    /// The list of entrants is fixed.
    #[n(0)]
    Closed {
        #[n(0)]
        drop_id: DropId,
        #[n(1)]
        creator_id: AccountId,
        #[n(2)]
        entrants: u64,
        #[n(3)]
        left_out: u64,
        #[cbor(n(4), with = "minicbor::bytes")]
        root: [u8; 32],
        #[n(5)]
        round: u64,
        #[n(6)]
        round_at: Timestamp,
    },
    /// The draw has taken place, and each entrant has a position.
    #[n(1)]
    Drawn {
        #[n(0)]
        drop_id: DropId,
        #[n(1)]
        creator_id: AccountId,
        #[cbor(n(2), with = "minicbor::bytes")]
        randomness: [u8; 32],
    },
    /// There is no draw: the stage says why.
    #[n(2)]
    Failed {
        #[n(0)]
        drop_id: DropId,
        #[n(1)]
        creator_id: AccountId,
        #[n(2)]
        stage: Stage,
    },
}
