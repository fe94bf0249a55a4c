//! Uploaded pictures: bad files, many at once, and what becomes of those that nothing shows.

use livedrop_harness::cluster::{Cluster, Options};
use livedrop_scenarios::{picture_uploads, pictures};

use crate::seed;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_picture_that_is_taken_off_a_product_is_gone_from_all_disks_a_day_later() {
    let seed = seed("a_picture_that_is_taken_off_a_product_is_gone_from_all_disks_a_day_later");
    let run = async |cluster: &mut Cluster| picture_uploads::run_removal(cluster, &seed).await;
    Cluster::with(Options::three().with_own_clocks(), run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn every_upload_gets_a_response_in_little_memory_while_purchases_go_on() {
    let seed = seed("every_upload_gets_a_response_in_little_memory_while_purchases_go_on");
    let run = async |cluster: &mut Cluster| picture_uploads::run(cluster, &seed).await;
    Cluster::with(Options::three(), run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn purchases_go_on_while_pictures_are_read_and_a_new_node_fetches_them() {
    let seed = seed("purchases_go_on_while_pictures_are_read_and_a_new_node_fetches_them");
    let run = async |cluster: &mut Cluster| pictures::check(cluster, &seed, 20).await;
    Cluster::with(pictures::options(Options::three()), run).await.unwrap();
}
