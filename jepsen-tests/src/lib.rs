//! Tests of the central guarantees under faults: acknowledged purchases are durable on a majority, and the result of
//! every purchase can be queried by its idempotency key, on any node.
//!
//! In reading order: a [`cluster`] of real `livedropd` processes, a [`workload`] that records a [`history`], and
//! [`checker`]s with one property each. A [`scenario`] combines them; the tests run it with a small size, the `scenarios`
//! binary with a large one.
//!
//! A [`campaign`] is the Jepsen-style suite: clusters in namespaces ([`sandbox`], [`network`], [`disks`]), a
//! [`nemesis`] that injects faults, constant load, and a [`page`] with the results. The `jepsen` binary runs it.
//!
//! Tests with [`external`] programs are ignored where these are not installed.
//!
//! Wherever possible, checks rely on what clients observed and not on the server's own data.

pub mod api;
pub mod beacon;
pub mod bucket;
pub mod campaign;
pub mod checker;
pub mod cluster;
pub mod disks;
pub mod edge;
pub mod edn;
pub mod external;
pub mod gateway;
pub mod history;
mod ioctl;
pub mod kubernetes;
pub mod ledger;
pub mod nemesis;
pub mod network;
pub mod open_files;
pub mod outcome;
pub mod page;
pub mod photos;
pub mod push_service;
pub mod relay;
pub mod rng;
pub mod sandbox;
pub mod scenario;
pub mod telemetry_sinks;
pub mod wait;
pub mod workload;

#[cfg(test)]
#[path = "../tests/tidy/mod.rs"]
mod tidy;
