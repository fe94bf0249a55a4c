//! Tests with real processes and small sizes. `make scenarios` runs the same scenarios at full size.

mod accounts;
mod alone;
mod certificates;
mod demo;
mod draws;
mod health;
mod load;
mod membership;
mod messaging;
mod pictures;
mod purchases;
mod recovery;
mod shutdown;
mod stripe;
mod telemetry;

use livedrop_harness::rng::SeededRng;

/// The random numbers of a test; prints the command that repeats it.
fn seed(test: &str) -> SeededRng {
    SeededRng::for_run(&format!("make check ONLY=\"cluster {test}\""))
}
