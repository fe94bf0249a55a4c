//! Test helpers shared by the server's crates.

pub mod authenticators;
mod backend;
mod metrics;
pub mod reference;
pub mod released;

pub use backend::{CREATOR, FakeBackend};
pub use livedrop_domain::sample_shop::{account, drop, product};
pub use metrics::assert_conventional;
