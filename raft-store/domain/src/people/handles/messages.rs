//! The messages of this module: commands, replies and rejections.

use minicbor::{Decode, Encode};

use super::Handles;
use crate::AccountId;
use crate::foundation::typed::replies;

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Command {
    #[n(0)]
    Set(#[n(0)] Set),
}

/// Changes the handle of a creator.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Set {
    #[n(0)]
    pub creator_id: AccountId,
    #[n(1)]
    pub handle: String,
    /// The keys of the handle as a name, if it must not look like the name of another creator.
    #[n(2)]
    pub name_keys: Option<[u64; 2]>,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Reply {
    #[n(0)]
    Set(#[n(0)] Handles),
}

replies! {
    Handles:
    Set(Set) -> Handles { Reply::Set(handles) => handles }
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Rejection {
    /// See [`is_handle`](super::is_handle).
    #[n(0)]
    BadField,
    /// The account is not an approved creator, or is taken down.
    #[n(1)]
    NotAllowed,
    /// The handle, or one that looks like it, is reserved or was somebody else's.
    #[n(2)]
    Taken,
    /// The creator has had [`HANDLES_MAX`](super::HANDLES_MAX) handles.
    #[n(3)]
    TooManyChanges,
}
