//! The messages of this module: commands, replies and rejections.

use minicbor::{Decode, Encode};

use super::{Profile, Style};
use crate::foundation::typed::replies;
use crate::{AccountId, PictureId};

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Command {
    #[n(0)]
    Set(#[n(0)] Set),
    #[n(1)]
    EditLook(#[n(0)] EditLook),
}

/// Replaces a profile, except for its look.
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

/// Changes the parts of a look that are given.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct EditLook {
    #[n(0)]
    pub creator_id: AccountId,
    #[n(1)]
    pub style: Option<Style>,
    /// `0xRRGGBB` in sRGB.
    #[n(2)]
    pub colour: Option<u32>,
    #[n(3)]
    pub banner: Option<PictureId>,
    /// Takes precedence over `colour`.
    #[n(4)]
    pub removes_colour: bool,
    /// Takes precedence over `banner`.
    #[n(5)]
    pub removes_banner: bool,
}

impl EditLook {
    /// A command that changes nothing.
    pub fn new(creator_id: AccountId) -> Self {
        EditLook { creator_id, style: None, colour: None, banner: None, removes_colour: false, removes_banner: false }
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Reply {
    #[n(0)]
    Set(#[n(0)] Profile),
}

replies! {
    Profiles:
    Set(Set) -> Profile { Reply::Set(profile) => profile }
    EditLook(EditLook) -> Profile { Reply::Set(profile) => profile }
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Rejection {
    /// Empty, too long, too many or out of range.
    #[n(0)]
    BadField,
    /// No such picture of this creator, or it is not stored yet.
    #[n(1)]
    PictureNotFound,
    /// The same for a banner.
    #[n(2)]
    BannerNotFound,
}
