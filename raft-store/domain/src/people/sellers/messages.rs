//! The messages of this module: commands, replies, rejections and events.

use minicbor::{Decode, Encode};

use super::{Application, Ground, NameKeys, Subject, Takedown};
use crate::foundation::typed::replies;
use crate::people::accounts::{self, Account};
use crate::selling::drops::{Drop, Stock};
use crate::{AccountId, DropId, SessionId};

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Command {
    #[n(0)]
    Register(#[n(0)] Register),
    #[n(1)]
    Apply(#[n(0)] Apply),
    #[n(2)]
    Decide(#[n(0)] Decide),
    #[n(3)]
    Rename(#[n(0)] Rename),
    #[n(4)]
    IndexNames(#[n(0)] IndexNames),
    #[n(5)]
    TakeDown(#[n(0)] TakeDown),
    #[n(6)]
    Restore(#[n(0)] Restore),
    #[n(7)]
    CancelDrop(#[n(0)] CancelDrop),
}

/// Registers a creator who needs approval.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Register {
    #[n(0)]
    pub account: accounts::Register,
    #[n(1)]
    pub name_keys: NameKeys,
}

/// Makes a buyer a creator, or asks for approval again.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Apply {
    #[n(0)]
    pub account_id: AccountId,
    /// The name to sell under.
    #[n(1)]
    pub display_name: String,
    #[n(2)]
    pub message: String,
    /// Present if the shop requires approval.
    #[n(3)]
    pub name_keys: Option<NameKeys>,
    /// The session that stays open when the role changes.
    #[n(4)]
    pub keep: Option<SessionId>,
}

/// Approves or declines an application.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Decide {
    #[n(0)]
    pub applicant: CreatorName,
    #[n(1)]
    pub is_approved: bool,
    /// May be empty for an approval.
    #[n(2)]
    pub reason: String,
}

/// Edits a creator, unless the new name looks like another creator's.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Rename {
    #[n(0)]
    pub edit: accounts::Edit,
    #[n(1)]
    pub name_keys: NameKeys,
}

/// Supplies the keys of names that came without them: see [`unindexed_creators`](super::unindexed_creators).
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct IndexNames {
    #[n(0)]
    pub names: Vec<CreatorName>,
}

/// The name of a creator as the proposer read it, with its keys.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct CreatorName {
    #[n(0)]
    pub account_id: AccountId,
    #[n(1)]
    pub name: String,
    #[n(2)]
    pub keys: NameKeys,
}

/// Takes something down, or replaces the ground and the reason of its takedown.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct TakeDown {
    #[n(0)]
    pub subject: Subject,
    #[n(1)]
    pub ground: Ground,
    #[n(2)]
    pub reason: String,
}

/// Ends a takedown.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Restore {
    #[n(0)]
    pub subject: Subject,
}

/// An operator cancels a drop and so refunds its orders, even if it has ended.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct CancelDrop {
    #[n(0)]
    pub drop_id: DropId,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
#[expect(clippy::large_enum_variant, reason = "these commands are rare, and a reply is not kept")]
pub enum Reply {
    #[n(0)]
    Account(#[n(0)] Account),
    /// No application if the account needed no approval.
    #[n(1)]
    Application(#[n(0)] Account, #[n(1)] Option<Application>),
    #[n(2)]
    TakenDown(#[n(0)] Takedown),
    #[n(3)]
    DropCancelled(#[n(0)] Drop, #[n(1)] Stock),
    #[n(4)]
    Done,
}

replies! {
    Sellers:
    Register(Register) -> Account { Reply::Account(account) => account }
    Apply(Apply) -> (Account, Option<Application>) { Reply::Application(account, state) => (account, state) }
    Decide(Decide) -> (Account, Option<Application>) { Reply::Application(account, state) => (account, state) }
    Rename(Rename) -> Account { Reply::Account(account) => account }
    IndexNames(IndexNames) -> () { Reply::Done => () }
    TakeDown(TakeDown) -> Takedown { Reply::TakenDown(takedown) => takedown }
    Restore(Restore) -> () { Reply::Done => () }
    CancelDrop(CancelDrop) -> (Drop, Stock) { Reply::DropCancelled(drop, stock) => (drop, stock) }
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Rejection {
    /// Empty, too long or too many; or state version 4 is not active.
    #[n(0)]
    BadField,
    /// No such drop, product, creator or application.
    #[n(1)]
    NotFound,
    /// The name looks like the name of another creator.
    #[n(2)]
    NameTaken,
    /// The creator is not approved.
    #[n(3)]
    NotApproved,
    /// Operators cannot sell, and an account whose role was removed cannot take it back.
    #[n(4)]
    CannotApply,
    /// An approved creator cannot be declined, only taken down.
    #[n(5)]
    AlreadyApproved,
    /// The applicant has another name than the proposer read.
    #[n(6)]
    Renamed,
    /// The seller's catalogue has no room for the command.
    #[n(7)]
    OverQuota {
        #[n(0)]
        used_bytes: u64,
        #[n(1)]
        quota_bytes: u64,
    },
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Event {
    /// Caches, search and open streams must follow. The event of a creator or a product is followed by one for each
    /// drop that changes with it.
    #[n(0)]
    VisibilityChanged {
        #[n(0)]
        subject: Subject,
        #[n(1)]
        is_hidden: bool,
    },
    /// The creator must be told of a takedown, or that the account is suspended.
    #[n(1)]
    TakenDown {
        #[n(0)]
        subject: Subject,
        #[n(1)]
        creator_id: AccountId,
    },
    #[n(2)]
    Restored {
        #[n(0)]
        subject: Subject,
        #[n(1)]
        creator_id: AccountId,
    },
    /// An application was approved or declined.
    #[n(3)]
    Decided {
        #[n(0)]
        account_id: AccountId,
    },
}
