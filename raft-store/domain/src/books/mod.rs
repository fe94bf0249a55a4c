//! Payments and refunds, and the record of who is owed what.

pub mod connect;
pub mod earnings;
pub mod journal;
pub mod payments;
pub mod sandbox;
