//! Checks that the interfaces of the last release stay compatible. Its folder has these files:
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
//! delete the folder, and `UPDATE_RELEASED=VERSION cargo nextest run released` writes the new one. Its files never change,
//! except to break something on purpose, for which the changelog must have an upgrade step.

mod commands;
mod configuration;
pub mod events;
pub mod metrics;
