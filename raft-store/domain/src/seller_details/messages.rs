//! The messages of this module: commands, replies and rejections.

use minicbor::{Decode, Encode};

use super::SellerDetails;
use crate::AccountId;
use crate::typed::replies;

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Command {
    #[n(0)]
    Set(#[n(0)] Set),
}

/// Replaces the seller details of a creator.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Set {
    #[n(0)]
    pub creator_id: AccountId,
    #[n(1)]
    pub details: SellerDetails,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Reply {
    #[n(0)]
    Set(#[n(0)] SellerDetails),
}

replies! {
    SellerDetails:
    Set(Set) -> SellerDetails { Reply::Set(details) => details }
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Rejection {
    /// A text is empty or too long, or a trader has no address.
    #[n(0)]
    BadField,
}
