//! The studio of a creator whose lists have several pages, and the largest imports.

use livedrop_harness::cluster::{Cluster, Options};
use livedrop_scenarios::large_studio::{self, Parameters};
use livedrop_scenarios::large_uploads;

use crate::seed;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn everything_in_a_large_studio_is_reached_by_paging() {
    let size = Parameters { products: 70, drops: 40, orders: 200, rounds: 0 };
    let run = async |cluster: &mut Cluster| large_studio::check(cluster, size).await;
    Cluster::with(Options::of(1), run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn many_of_the_most_expensive_uploads_take_little_memory_while_purchases_go_on() {
    let seed = seed("many_of_the_most_expensive_uploads_take_little_memory_while_purchases_go_on");
    let run = async |cluster: &mut Cluster| large_uploads::run(cluster, &seed).await;
    Cluster::with(Options::three(), run).await.unwrap();
}
