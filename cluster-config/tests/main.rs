//! The configuration as operators write it, and the files that are shipped.

#![allow(clippy::unwrap_used, reason = "a panic fails the test")]

mod autoscale;
mod backup_job;
mod errors;
mod invite;
mod one_mistake;
mod shipped_files;
mod warnings;
