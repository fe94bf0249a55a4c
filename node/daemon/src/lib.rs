//! All that `livedropd` does: one node of a cluster.
//!
//! This crate wires a node together ([`app`]) from `livedrop-consensus`, `livedrop-workers` and `livedrop-api`, and
//! contains the program's other commands: `init`, `join` and the offline tools for a data directory. The demo cluster is
//! in `livedrop-demo`.
//!
//! It is a package apart from the binary, which adds the pages, so that it is not compiled again when they change.

pub mod app;
pub mod command_line;
pub mod completions;
pub mod grow;
pub mod init;
pub mod offline;
mod package;
mod parent;
mod reload;
mod service_user;
pub mod systemd;
