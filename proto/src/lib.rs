//! Wire formats: the gRPC protocol between nodes and the JSON types of the REST API. [`input`] parses user input into
//! these types, and [`proof`] checks what a shop publishes in them. [`palette`] derives the colours of a creator's look.
//!
//! Nothing here interprets the messages. Domain commands are opaque bytes, the same as in the log; they are not defined
//! again in protobuf.

/// The version of the protocol between nodes, which is part of the gRPC service names. An incompatible protocol needs a
/// new version; within one, messages only get additional fields.
pub const PEER_PROTOCOL: u32 = 1;

/// Consensus: log entries, votes, snapshots, read indexes.
pub mod raft {
    #![allow(clippy::all)]
    include!("generated/livedrop.raft.v1.rs");
}

/// Requests that a follower forwards to the leader.
pub mod forward {
    #![allow(clippy::all)]
    include!("generated/livedrop.forward.v1.rs");
}

/// Administration between nodes.
pub mod admin {
    #![allow(clippy::all)]
    include!("generated/livedrop.admin.v1.rs");
}

/// Usage of API callers, counted for the whole cluster.
pub mod limits {
    #![allow(clippy::all)]
    include!("generated/livedrop.limits.v1.rs");
}

/// Joining a cluster.
pub mod join {
    #![allow(clippy::all)]
    include!("generated/livedrop.join.v1.rs");
}

/// Operator requests to a cluster.
pub mod operate {
    #![allow(clippy::all)]
    include!("generated/livedrop.operate.v1.rs");
}

/// Backups and snapshots on request of operators.
pub mod backup {
    #![allow(clippy::all)]
    include!("generated/livedrop.backup.v1.rs");
}

/// The comparison of options between nodes.
pub mod settings {
    #![allow(clippy::all)]
    include!("generated/livedrop.settings.v1.rs");
}

/// The keys of TLS session tickets, which nodes share.
#[doc(hidden)]
pub mod tickets {
    #![allow(clippy::all)]
    include!("generated/livedrop.tickets.v1.rs");
}

/// The recent figures and errors that nodes give each other.
#[doc(hidden)]
pub mod watch {
    #![allow(clippy::all)]
    include!("generated/livedrop.watch.v1.rs");
}

/// What a node has of the pictures and address keys.
#[doc(hidden)]
pub mod copies {
    #![allow(clippy::all)]
    include!("generated/livedrop.copies.v1.rs");

    /// The gRPC request header with which an operator removes a member that may have last copies. Without it, such a
    /// removal fails with `DATA_LOSS`.
    pub const ABANDON_HEADER: &str = "livedrop-abandon";
}

/// The results of jobs outside the cluster, such as scheduled backups.
pub mod results {
    #![allow(clippy::all)]
    include!("generated/livedrop.results.v1.rs");
}

pub mod backup_file;
pub mod beacon;
pub mod input;
pub mod palette;
pub mod proof;
pub mod rest;
