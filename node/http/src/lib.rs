//! The client-facing side of a node: REST API, event streams, authentication and rate limits.

pub mod auth;
pub mod event_streams;
mod fullness;
pub mod key_rotation;
pub mod limits;
pub mod rest;
pub mod session_cache_sync;
