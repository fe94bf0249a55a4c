//! The stored row and its times.

use minicbor::{Decode, Encode};

use crate::{AccountId, DAY_MS, HOUR_MS, PictureId, Timestamp};

/// The storage for the pictures of a seller who lacks the full quota.
pub const SMALL_QUOTA_BYTES: u64 = 100 << 20;
/// How long an upload may take.
pub const PENDING_MS: u64 = HOUR_MS;
/// How long a picture is kept that no product or profile shows.
pub const UNUSED_MS: u64 = DAY_MS;
/// When the next leader tries to delete a picture again.
pub const REMOVING_MS: u64 = 600_000;
/// The maximum length of each list of pictures in one command.
pub const BATCH_MAX: usize = 250;

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Picture {
    #[n(0)]
    pub id: PictureId,
    #[n(1)]
    pub creator_id: AccountId,
    #[n(2)]
    pub state: PictureState,
    #[n(3)]
    pub created_at: Timestamp,
    /// How many products and profiles show it.
    #[n(4)]
    pub uses: u32,
    /// When it is removed. Absent while it is used.
    #[n(5)]
    pub due_at: Option<Timestamp>,
    /// What is stored; absent while a browser is uploading it into the bucket.
    #[n(6)]
    pub file: Option<PictureFile>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
#[cbor(index_only)]
pub enum PictureState {
    /// Being stored.
    #[n(0)]
    Pending,
    #[n(1)]
    Ready,
    /// Being deleted.
    #[n(2)]
    Removing,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
pub struct PictureFile {
    /// BLAKE3 of the content.
    #[cbor(n(0), with = "minicbor::bytes")]
    pub hash: [u8; 32],
    #[n(1)]
    pub bytes: u64,
    /// Of the upright original.
    #[n(2)]
    pub width: u32,
    #[n(3)]
    pub height: u32,
    /// Otherwise on every node. Stored with the picture, so that the configuration can change at any time.
    #[n(4)]
    pub in_bucket: bool,
}
