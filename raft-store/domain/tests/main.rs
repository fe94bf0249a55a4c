//! Tests of the state machine through its public interface.

#![allow(clippy::unwrap_used, reason = "a panic fails the test")]

mod draw_fairness;
mod gateway;
mod golden;
mod large_carts;
mod purchase;
mod replay;
mod shelf_at_scale;

use proptest::test_runner::{Config, FileFailurePersistence};

/// Stores the seeds of failures beside the test's file.
fn proptest_config() -> Config {
    let failure_persistence = Some(Box::new(FileFailurePersistence::WithSource("seeds")) as _);
    Config { failure_persistence, ..Config::default() }
}
