//! The studio of a creator whose lists have several pages.

use livedrop_harness::cluster::{Cluster, Options};
use livedrop_scenarios::large_studio::{self, Parameters};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn everything_in_a_large_studio_is_reached_by_paging() {
    let size = Parameters { products: 70, drops: 40, orders: 200, rounds: 0 };
    let run = async |cluster: &mut Cluster| large_studio::check(cluster, size).await;
    Cluster::with(Options::of(1), run).await.unwrap();
}
