//! Orders: the list, the checkout, the timeline of each, and receipts.

pub mod countries;
mod delivery;
pub mod list;
pub mod names;
pub mod receipt;
pub mod show;
#[cfg(test)]
pub mod testing;
mod timeline;
