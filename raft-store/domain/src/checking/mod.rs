//! What the state machine is checked with: its invariants, injected bugs and sample data.

pub mod fault_injection;
pub mod invariants;
#[cfg(test)]
pub(crate) mod one_client;
pub mod sample_entries;
pub mod sample_shop;
