//! The messages of this module: commands, replies and rejections.

use minicbor::{Decode, Encode};

use super::{OwnTerms, SellerDetails, TermsVersion};
use crate::AccountId;
use crate::foundation::typed::replies;

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Command {
    #[n(0)]
    Set(#[n(0)] Set),
    #[n(1)]
    SetTerms(#[n(0)] SetTerms),
}

/// Replaces the terms of a creator, for all payments that begin afterwards.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct SetTerms {
    #[n(0)]
    pub creator_id: AccountId,
    #[n(1)]
    pub terms: OwnTerms,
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
    #[n(1)]
    TermsSet(#[n(0)] TermsVersion),
}

replies! {
    SellerDetails:
    Set(Set) -> SellerDetails { Reply::Set(details) => details }
    SetTerms(SetTerms) -> TermsVersion { Reply::TermsSet(version) => version }
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Rejection {
    /// A text is empty or too long, or a trader has no address.
    #[n(0)]
    BadField,
}
