//! Orders: the list, the checkout, the timeline of each, and receipts.

mod checkout;
pub mod countries;
mod delivery;
pub mod list;
pub mod names;
mod payer;
pub mod receipt;
pub mod show;
#[cfg(test)]
pub mod testing;
mod timeline;
pub mod withdrawal;
