//! Checks that released interfaces stay compatible. Each release has a folder, and all of them are checked. An earlier
//! release keeps only its programs, and the files that have something which the newest release lacks.
//!
//! | file | content | source |
//! |---|---|---|
//! | `openapi.json` | routes, parameters, fields | the OpenAPI document |
//! | `problems.txt`, `events.txt` | error codes, events with their fields | API responses |
//! | `exports.txt` | CSV columns | API responses |
//! | `livedropd.txt`, `livedropctl.txt` | commands, flags, variables, exit codes | the command definitions |
//! | `configuration.toml` | every option with a valid value | the list of options |
//! | `metrics.txt` | metrics with their labels | the source code |
//! | `requests.txt` | the requests in `0.1.0/program.rs`, with every field | the client's types |
//! | `*.rs` | a program that uses the Rust crates, and must still compile | `write-program` |
//!
//! Removed items, new required inputs and new values of response enums fail the tests; other additions pass. At a release,
//! `UPDATE_RELEASED=VERSION cargo nextest run released` writes its folder, and removes the earlier files that it contains; add
//! its program below. The files of a release never change, except to remove a line on purpose, which the changelog
//! must mention.

#![allow(deprecated)]

#[path = "0.1.0/answers.rs"]
mod answers;
#[path = "0.1.0/calls.rs"]
mod calls;
mod commands;
mod configuration;
pub mod events;
pub mod metrics;
#[path = "0.1.0/program.rs"]
mod program;
#[path = "0.2.0/program.rs"]
mod program_0_2_0;
#[path = "0.3.0/program.rs"]
mod program_0_3_0;
#[path = "0.4.0/program.rs"]
mod program_0_4_0;
#[path = "0.5.0/program.rs"]
mod program_0_5_0;
#[path = "0.6.0/program.rs"]
mod program_0_6_0;
#[path = "0.7.0/program.rs"]
mod program_0_7_0;
