//! Stored rows.

use minicbor::{Decode, Encode};

use crate::{DAY_MS, Timestamp};

/// The greatest node id.
pub const NODE_ID_MAX: u64 = u64::MAX >> 16;
/// The maximum lifetime of an invitation, in milliseconds.
pub const INVITATION_TTL_MAX_MS: u64 = 10 * 60_000;
/// The maximum number of open invitations.
pub const INVITATIONS_MAX: usize = 256;
/// The length of a secret, in bytes.
pub const SECRET_BYTES: usize = 32;
/// The maximum length of an address, in bytes.
pub(super) const ADDRESS_MAX: usize = 256;
/// How long an expired invitation is kept, so that its token is rejected with the right reason, in milliseconds.
pub(super) const EXPIRED_INVITATION_RETENTION_MS: u64 = DAY_MS;

/// The incarnation of a node that was evicted when the cluster was recovered from the loss of its majority. It is never
/// generated for a data directory.
pub const EVICTED: [u8; 16] = [0; 16];

/// A node id and its data directory.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Member {
    #[n(0)]
    pub node_id: u64,
    #[cbor(n(1), with = "minicbor::bytes")]
    pub incarnation: [u8; 16],
    /// The log index of its registration.
    #[n(2)]
    pub registered_index: u64,
    /// Whether it is to become a voter; absent for founding members.
    #[n(3)]
    pub to_vote: Option<bool>,
    /// The log index of its promotion.
    #[n(4)]
    pub promoted_index: Option<u64>,
    /// The log index of its removal.
    #[n(5)]
    pub removed_index: Option<u64>,
}

/// A node id that is reserved for a holder of the token.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Invitation {
    #[n(0)]
    pub node_id: u64,
    /// BLAKE3 of the token's secret.
    #[cbor(n(1), with = "minicbor::bytes")]
    pub secret_hash: [u8; 32],
    /// The first moment at which it is invalid.
    #[n(2)]
    pub expires_at: Timestamp,
    /// The address for other nodes; empty if the node announces it itself.
    #[n(3)]
    pub peer: String,
    #[n(4)]
    pub http: String,
    /// Whether it is to become a voter.
    #[n(5)]
    pub to_vote: bool,
}

/// The allocator of node ids.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
pub(super) struct NodeIdAllocator {
    /// The next id; neither it nor a greater one was ever allocated.
    #[n(0)]
    pub next_id: u64,
    /// Ids below this one belong to founding members and may register without a token.
    #[n(1)]
    pub founders_below: u64,
}
