//! Tests of the whole program in one process. Tests with real processes are in `tests` at the top of the workspace.

mod pages;
mod reference;
mod released;
