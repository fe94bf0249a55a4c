//! Recovery from a backup or a single node, and from full disks.

use livedrop_harness::cluster::{Cluster, Options};
use livedrop_harness::external;
use livedrop_harness::gateway::Gateway;
use livedrop_scenarios::{
    addresses, disk_corruption, full_disk, lone_survivor, lost_entries, restore, restore_mid_sale, retention_limits,
};

use crate::seed;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_backup_under_load_restores_the_same_state() {
    let seed = seed("a_backup_under_load_restores_the_same_state");
    let run = async |cluster: &mut Cluster| restore::run(cluster, &seed, 600).await;
    Cluster::with(Options::three(), run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_restore_from_mid_sale_sells_no_unit_twice_and_the_audit_names_lost_charges() {
    let seed = seed("a_restore_from_mid_sale_sells_no_unit_twice_and_the_audit_names_lost_charges");
    let (gateway, folder) = (Gateway::start().await.unwrap(), tempfile::tempdir().unwrap());
    let options = restore_mid_sale::options(Options::three(), &gateway, folder.path()).unwrap();
    // More payments than one page of the gateway's list has.
    let run = async |cluster: &mut Cluster| restore_mid_sale::run(cluster, &gateway, seed.seed(), 60).await;
    Cluster::with(options, run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn addresses_cannot_be_read_after_their_retention_also_from_old_backups() {
    let seed = seed("addresses_cannot_be_read_after_their_retention_also_from_old_backups");
    let run = async |cluster: &mut Cluster| addresses::run(cluster, &seed).await;
    Cluster::with(addresses::options(Options::three()), run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_backup_of_a_cluster_that_started_empty_keeps_the_earlier_keys() {
    let seed = seed("a_backup_of_a_cluster_that_started_empty_keeps_the_earlier_keys");
    let run = async |cluster: &mut Cluster| addresses::run_with_lost_data(cluster, &seed).await;
    Cluster::with(Options::three(), run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_lone_survivor_recovers_and_rejects_evicted_nodes() {
    let seed = seed("a_lone_survivor_recovers_and_rejects_evicted_nodes");
    let run = async |cluster: &mut Cluster| lone_survivor::run(cluster, &seed).await;
    Cluster::with(Options::three(), run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn full_disks_lose_nothing_and_the_cluster_recovers() {
    let seed = seed("full_disks_lose_nothing_and_the_cluster_recovers");
    let Some(disks) = full_disk::TmpfsDisks::mount(3).unwrap() else {
        external::skip("full disks", "disks of a limited size can only be mounted by root").unwrap();
        return;
    };
    let run = async |cluster: &mut Cluster| full_disk::run(cluster, &disks, &seed).await;
    Cluster::with(full_disk::options(&disks), run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_node_that_lost_acknowledged_entries_stops_permanently() {
    let seed = seed("a_node_that_lost_acknowledged_entries_stops_permanently");
    for loss in [lost_entries::Loss::LogCutShort, lost_entries::Loss::OlderCopy] {
        let run = async |cluster: &mut Cluster| lost_entries::run(cluster, &seed, loss).await;
        Cluster::with(lost_entries::options(Options::three()), run).await.unwrap();
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn no_node_continues_with_damaged_data() {
    const TIMES: usize = 3;
    let mut seed = seed("no_node_continues_with_damaged_data");
    let run = async |cluster: &mut Cluster| disk_corruption::run(cluster, &mut seed, TIMES).await;
    Cluster::with(disk_corruption::options(Options::three(), TIMES), run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_log_and_the_event_feed_stay_within_their_size_limits() {
    let seed = seed("the_log_and_the_event_feed_stay_within_their_size_limits");
    let run = async |cluster: &mut Cluster| retention_limits::run(cluster, &seed).await;
    Cluster::with(retention_limits::options(Options::three()), run).await.unwrap();
}
