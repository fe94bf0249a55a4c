//! How a log entry becomes rows, outcomes and events. It calls the rules, and no rule uses it. Start with [`commands`], then
//! [`state_machine`].

pub mod batch;
pub mod event_log;
pub(crate) mod idempotency;
pub mod scheduler;
pub mod state_machine;

pub use crate::foundation::commands;
