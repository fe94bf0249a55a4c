//! Tests of the program `livedropd`. Tests of a whole shop are in `tests` at the top of the workspace.

#![allow(clippy::unwrap_used, reason = "a panic fails the test")]

mod decoders;
mod help;
mod shutdown;
