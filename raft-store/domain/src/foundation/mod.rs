//! What every rule is written with: its commands, its transaction, its errors and its budget. Nothing here uses
//! [`machine`](crate::machine), which calls the rules.
//!
//! It does know the rules' types: the enums of [`commands`] have a variant for each module, and the transaction holds their
//! caches.

pub(crate) mod activation;
pub(crate) mod budget;
pub mod commands;
pub(crate) mod entry;
pub(crate) mod error;
pub(crate) mod tick;
pub(crate) mod transaction;
pub(crate) mod typed;
