//! The messages of this module: commands, replies and rejections.

use minicbor::{Decode, Encode};

use super::{Code, CodeTerms};
use crate::foundation::typed::replies;
use crate::{AccountId, DiscountId, Money};

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Command {
    #[n(0)]
    Create(#[n(0)] CreateCode),
    #[n(1)]
    End(#[n(0)] EndCode),
    #[n(2)]
    Resume(#[n(0)] ResumeCode),
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct CreateCode {
    #[n(0)]
    pub id: DiscountId,
    #[n(1)]
    pub creator_id: AccountId,
    #[n(2)]
    pub terms: CodeTerms,
}

/// Ends a code, also for the carts that have it. A payment that has begun keeps it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
pub struct EndCode {
    #[n(0)]
    pub id: DiscountId,
    #[n(1)]
    pub creator_id: AccountId,
}

/// Lets buyers use a code again that a restore has paused.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
pub struct ResumeCode {
    #[n(0)]
    pub id: DiscountId,
    #[n(1)]
    pub creator_id: AccountId,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Reply {
    #[n(0)]
    Changed(#[n(0)] Box<Code>),
}

replies! {
    Discounts:
    Create(CreateCode) -> Code { Reply::Changed(code) => *code }
    End(EndCode) -> Code { Reply::Changed(code) => *code }
    Resume(ResumeCode) -> Code { Reply::Changed(code) => *code }
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Rejection {
    /// A value is out of range, the id is taken, or state version 9 is not active.
    #[n(0)]
    BadField,
    /// The seller has no code with this id.
    #[n(1)]
    NotFound,
    /// The seller has no such drop.
    #[n(2)]
    DropNotFound,
    /// Another code of the seller has this word, and has not ended.
    #[n(3)]
    WordTaken,
    #[n(4)]
    TooManyCodes,
    #[n(5)]
    EndInThePast,
    /// The seller of the order's drop has no code with this word.
    #[n(6)]
    Unknown,
    #[n(7)]
    Ended,
    #[n(8)]
    UsedUp,
    #[n(9)]
    OtherDrop,
    /// Its amounts are in another currency than the drop.
    #[n(10)]
    OtherCurrency,
    #[n(11)]
    BelowMinimum {
        #[n(0)]
        minimum: Money,
    },
    /// It is for free shipping and nothing is shipped, or for the items and they are free.
    #[n(12)]
    NothingToReduce,
    /// It is once per customer, and the account or its mailbox has used it.
    #[n(13)]
    AlreadyUsed,
    /// It makes the order free, and the buyer's address is not confirmed.
    #[n(14)]
    EmailNotVerified,
    /// The uses that are not paid are in other carts.
    #[n(15)]
    InCarts,
    /// Its uses are limited, and another unpaid order of the customer has one.
    #[n(16)]
    InOtherOrder,
    /// Unpaid orders from the buyer's network have their share of its uses.
    #[n(17)]
    NetworkShare,
    /// A restore has paused it, and its seller has not resumed it.
    #[n(18)]
    Paused,
}
