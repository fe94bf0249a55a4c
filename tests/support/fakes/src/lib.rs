//! Test helpers shared by the server's crates.

#![allow(clippy::unwrap_used, reason = "a panic fails the test")]

pub mod authenticators;
mod backend;
pub mod captured_log;
pub mod draws;
mod drops;
mod metrics;
pub mod push_service;
pub mod reference;
pub mod released;
pub mod small_shop;
pub mod stub_server;

pub use backend::{CREATOR, FakeBackend};
pub use drops::without_defaults;
pub use livedrop_domain::checking::sample_shop::{account, drop, product};
pub use metrics::assert_conventional;
