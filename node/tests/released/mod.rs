//! Checks that released interfaces stay compatible. Each release has a folder, and all of them are checked. An earlier
//! release keeps only the files that have something which the newest release lacks.
//!
//! | file | content | source |
//! |---|---|---|
//! | `openapi.json` | routes, parameters, fields | the OpenAPI document |
//! | `problems.txt`, `events.txt` | error codes, events with their fields | API responses |
//! | `exports.txt` | CSV columns | API responses |
//! | `livedropd.txt`, `livedropctl.txt` | commands, flags, variables, exit codes | the command definitions |
//! | `configuration.toml` | every option with a valid value | the list of options |
//! | `metrics.txt` | metrics with their labels | the source code |
//!
//! Removed items, new required inputs and new values of response enums fail the tests; other additions pass. At a release,
//! `UPDATE_RELEASED=VERSION cargo nextest run released` writes its folder, and removes the earlier files that it contains; add
//! its program below. The files of a release never change, except to remove a line on purpose, which the changelog
//! must mention.

mod commands;
mod configuration;
pub mod events;
pub mod metrics;
