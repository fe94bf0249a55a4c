//! Tests of the central guarantees under faults: acknowledged purchases are durable on a majority, and the result of
//! every purchase can be queried by its idempotency key, on any node.
//!
//! A [`campaign`] runs clusters of `livedrop-harness` on a faulty [`network`] and faulty [`disks`], under constant load,
//! while a [`nemesis`] injects faults. [`checker`]s with one property each examine the recorded history, and a [`page`]
//! shows the results. The `jepsen` binary runs it.
//!
//! Wherever possible, checks rely on what clients observed and not on the server's own data.

pub mod campaign;
pub mod checker;
pub mod disks;
pub mod edn;
mod ioctl;
pub mod ledger;
pub mod nemesis;
pub mod network;
pub mod page;
