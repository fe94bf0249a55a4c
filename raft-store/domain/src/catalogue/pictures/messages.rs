//! The messages of this module: commands, replies and rejections.

use minicbor::{Decode, Encode};

use super::{Picture, PictureFile};
use crate::foundation::typed::replies;
use crate::{AccountId, PictureId};

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Command {
    #[n(0)]
    Add(#[n(0)] Add),
    #[n(1)]
    Confirm(#[n(0)] Confirm),
    #[n(2)]
    Clean(#[n(0)] Clean),
}

/// Announces what is about to be stored. Repeated with the file once that is known.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Add {
    #[n(0)]
    pub id: PictureId,
    #[n(1)]
    pub creator_id: AccountId,
    #[n(2)]
    pub file: Option<PictureFile>,
    /// For all pictures of the creator.
    #[n(3)]
    pub quota_bytes: u64,
}

/// The bytes are where they belong.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Confirm {
    #[n(0)]
    pub id: PictureId,
}

/// Proposed by the leader: those whose bytes are gone, and the next ones to delete.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Clean {
    #[n(0)]
    pub removed: Vec<PictureId>,
    #[n(1)]
    pub begin: Vec<PictureId>,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Reply {
    #[n(0)]
    Added(#[n(0)] Picture),
    #[n(1)]
    Confirmed(#[n(0)] Picture),
    /// Whose bytes are to be deleted now.
    #[n(2)]
    Cleaned(#[n(0)] Vec<Picture>),
}

replies! {
    Pictures:
    Add(Add) -> Picture { Reply::Added(picture) => picture }
    Confirm(Confirm) -> PictureFile { Reply::Confirmed(Picture { file: Some(file), .. }) => file }
    Clean(Clean) -> Vec<Picture> { Reply::Cleaned(begun) => begun }
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Rejection {
    /// Nothing in it, or too many.
    #[n(0)]
    BadField,
    /// The id belongs to another creator's picture, or to one that is already stored.
    #[n(1)]
    IdTaken,
    #[n(2)]
    NotFound,
    /// The picture is being deleted, or it is unknown what was stored.
    #[n(3)]
    WrongState,
    /// The pictures of the creator would take more than they may.
    #[n(4)]
    OverQuota {
        #[n(0)]
        used_bytes: u64,
        #[n(1)]
        quota_bytes: u64,
    },
}
