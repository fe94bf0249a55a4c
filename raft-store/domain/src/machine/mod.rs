//! How a log entry becomes rows, outcomes and events. Start with [`commands`], then [`state_machine`].

pub mod batch;
pub(crate) mod budget;
pub mod changes;
pub mod codec;
pub mod commands;
pub(crate) mod error;
pub mod event_log;
pub(crate) mod idempotency;
pub(crate) mod index_progress;
pub mod keys;
pub mod scheduler;
pub mod state_machine;
pub mod state_version;
pub(crate) mod transaction;
pub(crate) mod typed;
pub mod view;
pub(crate) mod write_buffer;
