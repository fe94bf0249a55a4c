//! The waitlist up to state version 5: a waiter has one place for all their choices, gets one offer, and is removed.
//!
//! Released logs replay through this module, so its behaviour never changes.

mod join;
mod offer;
mod waiters;

pub(super) use join::{add_entrants, drop_out, join, remove_waiter};
pub(super) use offer::serve;
pub(super) use waiters::remove_with_entry;
