//! The messages of this module: commands, replies and rejections.

use minicbor::{Decode, Encode};

use super::Profile;
use crate::typed::replies;
use crate::{AccountId, PictureId};

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Command {
    #[n(0)]
    Set(#[n(0)] Set),
}

/// Replaces a profile.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Set {
    #[n(0)]
    pub creator_id: AccountId,
    #[n(1)]
    pub text: String,
    #[n(2)]
    pub links: Vec<String>,
    #[n(3)]
    pub picture: Option<PictureId>,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Reply {
    #[n(0)]
    Set(#[n(0)] Profile),
}

replies! {
    Profiles:
    Set(Set) -> Profile { Reply::Set(profile) => profile }
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Rejection {
    /// Empty, too long or too many.
    #[n(0)]
    BadField,
    /// No such picture of this creator, or it is not stored yet.
    #[n(1)]
    PictureNotFound,
}
