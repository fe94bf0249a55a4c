//! The messages of this module: commands, replies, rejections and events.

use minicbor::{Decode, Encode};

use super::Edge;
use crate::AccountId;
use crate::foundation::typed::replies;

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Command {
    #[n(0)]
    Follow(#[n(0)] Follow),
    #[n(1)]
    Unfollow(#[n(0)] Unfollow),
    #[n(2)]
    Import(#[n(0)] Import),
    #[n(3)]
    ShareEmail(#[n(0)] ShareEmail),
}

/// Subscribes an account to the events of a creator.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Follow {
    #[n(0)]
    pub follower_id: AccountId,
    #[n(1)]
    pub creator_id: AccountId,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Unfollow {
    #[n(0)]
    pub follower_id: AccountId,
    #[n(1)]
    pub creator_id: AccountId,
}

/// Lets a creator see the email address of an account, which follows them from then on, or takes that back.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct ShareEmail {
    #[n(0)]
    pub follower_id: AccountId,
    #[n(1)]
    pub creator_id: AccountId,
    #[n(2)]
    pub is_shared: bool,
}

/// Imports followers from elsewhere: at most [`super::IMPORT_MAX`].
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Import {
    #[n(0)]
    pub creator_id: AccountId,
    #[n(1)]
    pub followers: Vec<AccountId>,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Reply {
    /// The account follows the creator, since then.
    #[n(0)]
    Followed(#[n(0)] Edge),
    /// The account does not follow the creator.
    #[n(1)]
    Unfollowed,
    /// The number of followers by result.
    #[n(2)]
    Imported {
        /// New followers.
        #[n(0)]
        added: u32,
        /// Existing followers.
        #[n(1)]
        already: u32,
        /// There is no such account.
        #[n(2)]
        unknown: u32,
        /// Not allowed: the creator themselves, or an account that follows the maximum number of creators.
        #[n(3)]
        refused: u32,
    },
}

replies! {
    Follows:
    Follow(Follow) -> Edge { Reply::Followed(edge) => edge }
    Unfollow(Unfollow) -> () { Reply::Unfollowed => () }
    ShareEmail(ShareEmail) -> Option<Edge> {
        Reply::Followed(edge) => Some(edge),
        Reply::Unfollowed => None,
    }
    Import(Import) -> ImportCounts {
        Reply::Imported { added, already, unknown, refused } => ImportCounts { added, already, unknown, refused },
    }
}

/// The reply to [`Import`], with the fields of [`Reply::Imported`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ImportCounts {
    pub added: u32,
    pub already: u32,
    pub unknown: u32,
    pub refused: u32,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Rejection {
    /// No such account, or it is not a creator.
    #[n(0)]
    CreatorNotFound,
    /// An account cannot follow itself.
    #[n(1)]
    Yourself,
    /// The account follows the maximum number of creators: [`super::FOLLOWING_MAX`].
    #[n(2)]
    TooMany,
    /// Too many followers in one command, or the state version does not know the command.
    #[n(3)]
    BadField,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Event {
    #[n(0)]
    Followed {
        #[n(0)]
        creator_id: AccountId,
        #[n(1)]
        follower_id: AccountId,
    },
    #[n(1)]
    Unfollowed {
        #[n(0)]
        creator_id: AccountId,
        #[n(1)]
        follower_id: AccountId,
    },
    /// Emitted once per import command.
    #[n(2)]
    Imported {
        #[n(0)]
        creator_id: AccountId,
        #[n(1)]
        added: u32,
    },
}
