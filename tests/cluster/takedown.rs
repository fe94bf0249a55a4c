//! An operator stops a seller in the middle of a rush.

use livedrop_harness::cluster::{Cluster, Options};
use livedrop_scenarios::takedown;

use crate::seed;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn no_purchase_follows_a_takedown_and_no_node_shows_the_product() {
    let seed = seed("no_purchase_follows_a_takedown_and_no_node_shows_the_product");
    let run = async |cluster: &mut Cluster| takedown::run(cluster, &seed, None, 3).await;
    Cluster::with(Options::three(), run).await.unwrap();
}
