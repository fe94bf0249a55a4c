//! Tests of the whole program. Tests with clusters are in `tests` at the top of the workspace.

#![allow(clippy::unwrap_used, reason = "a panic fails the test")]

mod decoders;
mod pages;
mod reference;
mod released;
mod shutdown;
