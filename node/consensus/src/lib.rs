//! One node of a cluster: consensus, write path, reads, membership, TLS and disk monitoring.
//!
//! In reading order: [`propose`] (the write path) and [`consistent_reader`] (the read path), [`raft`] (consensus with
//! the other nodes), [`backend`] (the node as the layers above see it). Only `raft` depends on openraft.

pub mod backend;
pub mod backoff;
pub mod clock;
mod collector;
pub mod consistent_reader;
pub mod copies;
pub mod disk;
pub mod divergence;
pub mod health;
pub mod join;
pub mod listen;
pub mod members;
pub mod propose;
pub mod raft;
pub mod readiness;
pub mod relay_rate;
pub mod resources;
pub mod retention;
pub mod tls;
pub mod turns;
pub mod upgrade;
pub mod version;
