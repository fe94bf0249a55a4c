//! The messages of this module: commands, replies, rejections and events.

use minicbor::{Decode, Encode};

use super::{Account, Intent, IntentId, RefundId, Status};
use crate::foundation::typed::replies;
use crate::{Money, OrderId};

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Command {
    #[n(0)]
    Create(#[n(0)] Create),
    #[n(1)]
    Confirm(#[n(0)] Confirm),
    #[n(2)]
    Cancel(#[n(0)] Cancel),
    #[n(3)]
    Refund(#[n(0)] RequestRefund),
    #[n(4)]
    SetAccountStatus(#[n(0)] SetAccountStatus),
    #[n(5)]
    Decide(#[n(0)] Decide),
}

/// Creates a payment intent, without confirming it.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Create {
    #[n(0)]
    pub id: IntentId,
    #[n(1)]
    pub order_id: OrderId,
    #[n(2)]
    pub amount: Money,
    #[n(3)]
    pub method: String,
    /// Absent for the shop's own account.
    #[n(4)]
    pub direct: Option<Box<super::Direct>>,
}

/// Confirms an intent, which charges it at most once.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Confirm {
    #[n(0)]
    pub id: IntentId,
}

/// Cancels an intent, so that it is never charged.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Cancel {
    #[n(0)]
    pub id: IntentId,
}

/// What the buyer does at the pretend bank.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Decide {
    #[n(0)]
    pub id: IntentId,
    #[n(1)]
    pub approves: bool,
}

/// Sets the status of a creator's account, as a real gateway's review does.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct SetAccountStatus {
    #[n(0)]
    pub account_id: String,
    #[n(1)]
    pub status: crate::books::connect::Status,
}

/// Refunds a part of a charge, or all of it.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct RequestRefund {
    #[n(0)]
    pub id: IntentId,
    #[n(1)]
    pub refund_id: RefundId,
    /// In minor units of the intent's currency.
    #[n(2)]
    pub amount: u64,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Reply {
    /// The intent as it is after the command.
    #[n(0)]
    Intent(#[n(0)] Intent),
    #[n(1)]
    Account(#[n(0)] Account),
}

replies! {
    Sandbox:
    Create(Create) -> Intent { Reply::Intent(intent) => intent }
    Confirm(Confirm) -> Intent { Reply::Intent(intent) => intent }
    Cancel(Cancel) -> Intent { Reply::Intent(intent) => intent }
    Decide(Decide) -> Intent { Reply::Intent(intent) => intent }
    Refund(RequestRefund) -> Intent { Reply::Intent(intent) => intent }
    SetAccountStatus(SetAccountStatus) -> Account { Reply::Account(account) => account }
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Rejection {
    /// No such intent.
    #[n(0)]
    NotFound,
    /// Not one of [`super::METHODS`].
    #[n(1)]
    UnknownMethod,
    /// The id was used with other parameters.
    #[n(2)]
    KeyReused,
    /// The intent was canceled.
    #[n(3)]
    Canceled,
    /// Not allowed in this status of the intent.
    #[n(4)]
    WrongStatus {
        #[n(0)]
        status: Status,
    },
    /// More than the remaining charge, in minor units.
    #[n(5)]
    MoreThanCharged {
        #[n(0)]
        left: u64,
    },
    /// The creator's account is not active.
    #[n(6)]
    AccountInactive,
}
