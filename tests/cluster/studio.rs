//! The studio of a creator whose lists have several pages.

use livedrop_harness::cluster::Options;
use livedrop_scenarios::large_studio::{self, Parameters};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn everything_in_a_large_studio_is_reached_by_paging() {
    large_studio::run(Options::of(1), Parameters { products: 70, drops: 40, orders: 200, rounds: 1 }).await.unwrap();
}
