//! The messages of this module: commands, replies and rejections.

use minicbor::{Decode, Encode};

use crate::books::payments::BadLine;
use crate::foundation::typed::replies;
use crate::selling::orders::LineUnits;
use crate::selling::shipping::SealedAddress;
use crate::{AccountId, MailId, OrderId, Timestamp};

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Command {
    #[n(0)]
    Submit(#[n(0)] Submit),
    #[n(1)]
    Revoke(#[n(0)] Revoke),
}

/// Records a withdrawal notice. The ids of mails are absent in a shop that sends none.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Submit {
    #[n(0)]
    pub order_id: OrderId,
    /// The name and the email address that the sender entered.
    #[n(1)]
    pub content: SealedAddress,
    #[n(2)]
    pub buyer_mail_id: Option<MailId>,
    #[n(3)]
    pub creator_mail_id: Option<MailId>,
    /// The units that are returned; the whole order if absent. Only the buyer may name them, since a rejection tells what
    /// the order has.
    #[n(4)]
    pub lines: Option<Vec<LineUnits>>,
    /// The buyer whose email address the sender entered, who gets the buyer's mail if `order_id` is no purchase.
    #[n(5)]
    pub sender_id: Option<AccountId>,
}

/// Takes a notice back.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Revoke {
    #[n(0)]
    pub order_id: OrderId,
    #[n(1)]
    pub buyer_id: AccountId,
    #[n(2)]
    pub creator_mail_id: Option<MailId>,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Reply {
    #[n(0)]
    Received {
        #[n(0)]
        at: Timestamp,
    },
    #[n(1)]
    Revoked,
}

replies! {
    Withdrawals:
    Submit(Submit) -> Timestamp { Reply::Received { at } => at }
    Revoke(Revoke) -> () { Reply::Revoked => () }
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Rejection {
    /// State version 4 is not active.
    #[n(0)]
    Unsupported,
    /// The content is empty or too long.
    #[n(1)]
    BadField,
    /// The buyer has no such order.
    #[n(2)]
    NotFound,
    /// The notice cannot be revoked: its units are being refunded, were refunded or were left out of a pickup, or the
    /// payment failed.
    #[n(3)]
    TooLate,
    #[n(4)]
    BadLine(#[n(0)] BadLine),
}
