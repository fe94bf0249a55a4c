//! Checks that the interfaces of the last release stay compatible. The folder with its number has these files:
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
//! delete the folder, and `UPDATE_RELEASED=VERSION cargo nextest run --test contract` writes the new one. Its files never change,
//! except to break something on purpose, for which the changelog must have an upgrade step.

#![allow(clippy::unwrap_used, reason = "a panic fails the test")]

mod commands;
mod configuration;
mod event_schemas;
mod events;
#[path = "../api/fixture/mod.rs"]
#[allow(dead_code, unused_imports, reason = "the tests of the API use the rest")]
mod fixture;
mod metrics;
mod reference;

use livedrop_pages_adapter::plain_site as site;
