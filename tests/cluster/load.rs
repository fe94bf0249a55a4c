//! Event streams with many readers: slow ones, and some while nodes fail.

use std::time::Duration;

use livedrop_harness::cluster::{Cluster, Options};
use livedrop_scenarios::{memory_plateau, streams};

use crate::seed;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn slow_readers_are_disconnected_and_memory_is_bounded() {
    let seed = seed("slow_readers_are_disconnected_and_memory_is_bounded");
    let size = memory_plateau::Parameters {
        readers: 120,
        duration: Duration::from_secs(60),
        browse_interval: Duration::from_millis(15),
        csv: None,
    };
    let run = async |cluster: &mut Cluster| memory_plateau::run(cluster, &seed, size).await;
    Cluster::with(memory_plateau::options(Options::three()), run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn streams_deliver_every_event_once_in_order_while_nodes_are_killed() {
    let mut seed = seed("streams_deliver_every_event_once_in_order_while_nodes_are_killed");
    let size = streams::Parameters { readers: 200, duration: Duration::ZERO };
    let run = async |cluster: &mut Cluster| streams::run(cluster, &mut seed, size).await;
    Cluster::with(streams::options(Options::three()), run).await.unwrap();
}
