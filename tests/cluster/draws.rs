//! Draws with small sizes. `make scenarios` has one with a million entrants.

use livedrop_harness::beacon::Beacon;
use livedrop_harness::cluster::{Cluster, Options};
use livedrop_scenarios::{draw, draw_load};

use crate::seed;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_draw_is_right_or_fails_visibly_though_beacon_and_clocks_are_wrong() {
    let mut seed = seed("a_draw_is_right_or_fails_visibly_though_beacon_and_clocks_are_wrong");
    let beacon = Beacon::start().await.unwrap();
    let run = async |cluster: &mut Cluster| draw::run(cluster, &beacon, &mut seed).await;
    Cluster::with(draw::options(Options::three(), &beacon), run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn purchases_go_on_while_thousands_are_drawn() {
    let mut seed = seed("purchases_go_on_while_thousands_are_drawn");
    let beacon = Beacon::start().await.unwrap();
    let run = async |cluster: &mut Cluster| draw_load::check(cluster, &beacon, &mut seed, 5_000).await;
    Cluster::with(draw_load::options(Options::three(), &beacon), run).await.unwrap();
}
