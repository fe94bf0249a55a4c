//! Drops, and everything that decides who gets a unit and how it reaches them.

pub mod claims;
pub mod discounts;
pub mod draws;
pub mod drop_defaults;
pub mod drops;
pub mod orders;
pub mod outages;
pub(crate) mod planning;
pub mod sales;
pub mod shipping;
pub mod waitlist;
pub mod withdrawals;
