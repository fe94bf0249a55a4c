//! Draws with small sizes. `make scenarios` has one with a million entrants.

use livedrop_harness::beacon::Beacon;
use livedrop_harness::cluster::{Cluster, Options};
use livedrop_scenarios::draw;

use crate::seed;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_draw_is_right_or_fails_visibly_though_beacon_and_clocks_are_wrong() {
    let mut seed = seed("a_draw_is_right_or_fails_visibly_though_beacon_and_clocks_are_wrong");
    let beacon = Beacon::start().await.unwrap();
    let run = async |cluster: &mut Cluster| draw::run(cluster, &beacon, &mut seed).await;
    Cluster::with(draw::options(Options::three().allow_parallel(), &beacon), run).await.unwrap();
}

/// Measures times and sizes, as the tests in `super::alone`.
mod alone {
    use livedrop_scenarios::draw_load;

    use super::*;

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    async fn purchases_go_on_while_thousands_are_drawn() {
        let mut seed = seed("purchases_go_on_while_thousands_are_drawn");
        let beacon = Beacon::start().await.unwrap();
        // The goal is a third fewer purchases; the limit here allows for a busy machine.
        let size = draw_load::Parameters { entrants: 5_000, rounds: 2, slowdown_max: 5.0 };
        let run = async |cluster: &mut Cluster| draw_load::run(cluster, &beacon, &mut seed, size).await;
        Cluster::with(draw_load::options(Options::three(), &beacon), run).await.unwrap();
    }
}
