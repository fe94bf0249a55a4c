//! Tests with real processes and small sizes. `make scenarios` runs the same scenarios at full size.

#![allow(clippy::unwrap_used, reason = "a panic fails the test")]

mod accounts;
mod browser;
mod cards;
mod certificates;
mod clocks;
mod connect;
mod crowds;
mod demo;
mod discounts;
mod doctor;
mod draws;
mod fitness;
mod growing;
mod health;
mod last_copies;
mod load;
mod membership;
mod messaging;
mod outages;
mod pictures;
mod purchases;
mod recovery;
mod redirects;
mod releases;
mod reseller;
mod rush;
mod stall;
mod stalled_requests;
mod stripe;
mod studio;
mod takedown;
mod telemetry;
mod tls_sessions;
mod tour;
mod trace;
mod visitors;
mod watching;

use livedrop_harness::rng::SeededRng;

/// The random numbers of a test; prints the command that repeats it.
fn seed(test: &str) -> SeededRng {
    SeededRng::for_run(&format!("cargo nextest run {test}"))
}
