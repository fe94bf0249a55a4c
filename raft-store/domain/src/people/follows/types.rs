//! Stored rows.

use minicbor::{Decode, Encode};

use crate::Timestamp;

/// The maximum number of creators that an account may follow. Its inbox is merged from as many sources.
pub const FOLLOWING_MAX: u32 = 2_000;
/// The maximum number of followers of one import command.
pub const IMPORT_MAX: usize = 1_000;

/// Since when an account follows a creator.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
pub struct Edge {
    #[n(0)]
    pub at: Timestamp,
    /// The log index since when it follows: earlier events are not in its inbox.
    #[n(1)]
    pub index: u64,
    /// When the follower agreed that the creator sees their email address.
    #[n(2)]
    pub email_shared_at: Option<Timestamp>,
}

/// The numbers of followers and of followed creators. There is no row if both are zero.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Encode, Decode)]
pub struct Counts {
    #[n(0)]
    pub followers: u64,
    #[n(1)]
    pub following: u32,
}
