//! Tests of the whole program in one process. Tests with real processes are in `jepsen-tests`.

mod pages;
mod reference;
mod released;
