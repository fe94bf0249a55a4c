//! Tests of the store through its public interface, on real directories. Part of the crate's unit tests, so that
//! RocksDB is linked once.

mod ahead;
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
