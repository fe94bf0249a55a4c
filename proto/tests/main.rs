//! The peer protocol: its generated code and its bytes.

#![allow(clippy::unwrap_used, reason = "a panic fails the test")]

mod generated;
mod golden;
