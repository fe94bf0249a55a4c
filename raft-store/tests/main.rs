//! Tests of the store through its public interface, on real directories.

#![allow(clippy::unwrap_used, reason = "a panic fails the test")]

mod ahead;
mod catching_up;
mod common;
mod crash;
mod damage;
mod directory;
mod flush;
mod log;
mod offline;
mod reader;
mod releases;
mod snapshot;
mod suite;
