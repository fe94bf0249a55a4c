//! The messages of this module: commands, replies and rejections.

use minicbor::{Decode, Encode};

use super::DropDefaults;
use crate::AccountId;
use crate::foundation::typed::replies;

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Command {
    #[n(0)]
    Set(#[n(0)] Set),
}

/// Replaces the defaults of a creator.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Set {
    #[n(0)]
    pub creator_id: AccountId,
    /// The destinations may be in any order.
    #[n(1)]
    pub defaults: DropDefaults,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Reply {
    #[n(0)]
    Set(#[n(0)] DropDefaults),
}

replies! {
    DropDefaults:
    Set(Set) -> DropDefaults { Reply::Set(defaults) => defaults }
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Rejection {
    /// A drop could not have these terms, or the currency is missing.
    #[n(0)]
    BadField,
}
