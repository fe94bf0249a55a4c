//! The messages of this module: commands, replies, rejections and events.

use minicbor::{Decode, Encode};

use super::{Invitation, Member};
use crate::Timestamp;
use crate::foundation::typed::replies;

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Command {
    #[n(0)]
    Register(#[n(0)] Register),
    #[n(1)]
    Invite(#[n(0)] Invite),
    #[n(2)]
    Promote(#[n(0)] Promote),
    #[n(3)]
    Remove(#[n(0)] Remove),
    #[n(16)]
    EvictMembers(#[n(0)] EvictMembers),
    #[n(17)]
    ActivateVersion(#[n(0)] ActivateVersion),
    #[n(18)]
    ConfirmTime(#[n(0)] ConfirmTime),
    #[n(19)]
    DismissRestore(#[n(0)] DismissRestore),
}

/// Binds a node id to a data directory, permanently.
#[derive(Clone, PartialEq, Eq, Encode, Decode)]
pub struct Register {
    #[n(0)]
    pub node_id: u64,
    /// Random, generated with the data directory and stored in it.
    #[cbor(n(1), with = "minicbor::bytes")]
    pub incarnation: [u8; 16],
    /// The token's secret; absent for founding members and for registered ones.
    #[cbor(n(2), with = "minicbor::bytes")]
    pub secret: Option<Vec<u8>>,
}

/// The secret must not be logged.
impl std::fmt::Debug for Register {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Register").field("node_id", &self.node_id).finish_non_exhaustive()
    }
}

/// Reserves a node id for a holder of the secret, once.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Invite {
    /// BLAKE3 of the random secret.
    #[cbor(n(0), with = "minicbor::bytes")]
    pub secret_hash: [u8; 32],
    /// The lifetime of the invitation, in milliseconds.
    #[n(1)]
    pub ttl_ms: u64,
    /// Greater than the id of every node known to Raft.
    #[n(2)]
    pub min_node_id: u64,
    /// Renews the invitation of an id that has not joined; allocates a new id if absent.
    #[n(3)]
    pub node_id: Option<u64>,
    /// The address for other nodes; empty if the node announces it itself.
    #[n(4)]
    pub peer: String,
    #[n(5)]
    pub http: String,
    #[n(6)]
    pub to_vote: bool,
}

/// Marks a member as a voter, before Raft's membership changes.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Promote {
    #[n(0)]
    pub node_id: u64,
}

/// Marks a member as removed, before Raft's membership changes. For a node that has not joined, its invitation is
/// deleted.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Remove {
    #[n(0)]
    pub node_id: u64,
}

/// Evicts the members that a recovery continues without, in the log entry that it writes itself.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct EvictMembers {
    #[n(0)]
    pub node_ids: Vec<u64>,
    /// The last entry that the survivor had. Later ones may be lost, so the drops are paused.
    #[n(1)]
    pub last_kept_index: Option<u64>,
}

/// Activates a newer state version that all members support: see [`crate::storage::state_version`].
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct ActivateVersion {
    #[n(0)]
    pub version: u32,
}

/// An operator's word that the members' clocks are right. The leader's next tick acts on it.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct ConfirmTime {
    #[n(0)]
    pub now: Timestamp,
}

/// An operator's word that what the last restore or recovery has lost is dealt with.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct DismissRestore {}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Reply {
    #[n(0)]
    Registered(#[n(0)] Member),
    #[n(1)]
    Invited(#[n(0)] Invitation),
    #[n(2)]
    Changed(#[n(0)] Member),
    /// The invitation was deleted before it was used.
    #[n(3)]
    Uninvited,
    /// The number of evicted ids.
    #[n(16)]
    Evicted(#[n(0)] u32),
    /// The active state version.
    #[n(17)]
    VersionActivated(#[n(0)] u32),
    /// How far the state's time is ahead of the confirmed one, in milliseconds.
    #[n(18)]
    TimeConfirmed(#[n(0)] u64),
    #[n(19)]
    RestoreDismissed,
}

replies! {
    Members:
    Register(Register) -> Member { Reply::Registered(member) => member }
    Invite(Invite) -> Invitation { Reply::Invited(invitation) => invitation }
    Promote(Promote) -> Member { Reply::Changed(member) => member }
    Remove(Remove) -> Removed {
        Reply::Changed(_) => Removed::Member,
        Reply::Uninvited => Removed::Invitation,
    }
    EvictMembers(EvictMembers) -> u32 { Reply::Evicted(count) => count }
    ActivateVersion(ActivateVersion) -> u32 { Reply::VersionActivated(version) => version }
    ConfirmTime(ConfirmTime) -> u64 { Reply::TimeConfirmed(ahead_ms) => ahead_ms }
    DismissRestore(DismissRestore) -> () { Reply::RestoreDismissed => () }
}

/// The reply to [`Remove`]: what was removed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Removed {
    Member,
    /// An invitation that had not been used.
    Invitation,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Rejection {
    /// The id belongs to another data directory: a node that lost its disk must join with a new id.
    #[n(0)]
    OtherIncarnation,
    /// There is no invitation for this id with this token.
    #[n(1)]
    NotInvited,
    #[n(2)]
    InvitationExpired {
        #[n(0)]
        expired_at: Timestamp,
    },
    /// Another data directory has joined with this token.
    #[n(3)]
    InvitationUsed,
    /// The member was removed; its id is never reused.
    #[n(4)]
    Removed,
    #[n(5)]
    NotAMember,
    #[n(6)]
    TooManyInvited,
    #[n(7)]
    BadField,
}
