//! The messages of this module: commands, replies and rejections.

use minicbor::{Decode, Encode};

use crate::foundation::typed::replies;
use crate::people::sellers;
use crate::selling::shipping::SealedAddress;
use crate::{MailId, ReportId, Timestamp};

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Command {
    #[n(0)]
    Submit(#[n(0)] Submit),
    #[n(1)]
    Decide(#[n(0)] Decide),
}

/// Records a report.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Submit {
    #[n(0)]
    pub id: ReportId,
    #[n(1)]
    pub content: SealedAddress,
    /// A digest of the sender's network. It is too short to identify anybody, and bounds the number of quota rows.
    #[n(2)]
    pub network: u16,
    /// The same for the email address, if the report has one.
    #[n(3)]
    pub mailbox: Option<u16>,
    /// The mail that confirms receipt, if one is to be sent.
    #[n(4)]
    pub mail_id: Option<MailId>,
}

/// Records an operator's decision.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Decide {
    #[n(0)]
    pub id: ReportId,
    /// What to take down. Without it, the report is dismissed.
    #[n(1)]
    pub takedown: Option<sellers::TakeDown>,
    /// The report with the reason, encrypted again so that its retention starts with the decision.
    #[n(2)]
    pub content: SealedAddress,
    /// The mail that tells the reporter, if one is to be sent.
    #[n(3)]
    pub mail_id: Option<MailId>,
}

/// Replies are stored with idempotency keys, so they contain no report.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Reply {
    #[n(0)]
    Received {
        #[n(0)]
        id: ReportId,
        #[n(1)]
        at: Timestamp,
    },
    #[n(1)]
    Decided,
}

replies! {
    Reports:
    Submit(Submit) -> (ReportId, Timestamp) { Reply::Received { id, at } => (id, at) }
    Decide(Decide) -> () { Reply::Decided => () }
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Rejection {
    /// State version 4 is not active.
    #[n(0)]
    Unsupported,
    /// The content is empty or too long.
    #[n(1)]
    BadField,
    #[n(2)]
    IdTaken,
    /// The network or the mailbox has used up its reports for today.
    #[n(3)]
    QuotaUsed,
    /// Too many reports wait for a decision.
    #[n(4)]
    TooManyOpen,
    #[n(5)]
    NotFound,
    /// A report that led to a takedown cannot be dismissed.
    #[n(6)]
    AlreadyTakenDown,
}
