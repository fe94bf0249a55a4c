//! Consensus between real nodes in one process.

#![allow(clippy::unwrap_used, reason = "a panic fails the test")]

mod address_keys;
mod certificate_rotation;
mod certificates;
mod cluster;
mod election;
mod forward;
mod join;
mod members;
mod network;
mod partition;
mod peer_auth;
mod pictures;
mod proxy;
mod read;
mod state_ahead;
mod unreachable_follower;
mod write_path;
