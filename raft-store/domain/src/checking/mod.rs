//! What tests, the simulation and `verify` check the state machine with.

pub mod fault_injection;
pub mod invariants;
pub mod sample_entries;
pub mod sample_shop;
