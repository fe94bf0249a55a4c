//! Who buys and sells: accounts, what they show of themselves, and whom they follow.

pub mod accounts;
pub mod follows;
pub mod handles;
pub mod profiles;
pub mod reports;
pub mod seller_details;
pub mod sellers;
