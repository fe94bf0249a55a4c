//! The messages of this module: commands, replies and rejections.

use minicbor::{Decode, Encode};

use super::Payout;
use crate::foundation::typed::replies;
use crate::{AccountId, Money};

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Command {
    #[n(0)]
    RecordPayout(#[n(0)] RecordPayout),
    #[n(1)]
    VoidPayout(#[n(0)] VoidPayout),
}

/// Records a transfer to a creator.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct RecordPayout {
    #[n(0)]
    pub creator_id: AccountId,
    #[n(1)]
    pub amount: Money,
    #[n(2)]
    pub livemode: bool,
    #[n(3)]
    pub reference: String,
    /// The version of the creator's payouts that the operator has seen.
    #[n(4)]
    pub expected_version: u64,
}

/// Marks a payout as a mistake.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct VoidPayout {
    #[n(0)]
    pub creator_id: AccountId,
    #[n(1)]
    pub number: u64,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Reply {
    #[n(0)]
    Payout(#[n(0)] Payout),
}

replies! {
    Earnings:
    RecordPayout(RecordPayout) -> Payout { Reply::Payout(payout) => payout }
    VoidPayout(VoidPayout) -> Payout { Reply::Payout(payout) => payout }
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Rejection {
    /// The amount or the reference is out of range.
    #[n(0)]
    BadField,
    /// The account does not exist, or has never had a drop.
    #[n(1)]
    NoDrops,
    #[n(2)]
    PayoutNotFound,
    /// A payout was recorded or voided since the operator looked.
    #[n(3)]
    ChangedSince {
        #[n(0)]
        version: u64,
    },
    /// This payout has the same amount and reference.
    #[n(4)]
    Duplicate {
        #[n(0)]
        number: u64,
    },
}
