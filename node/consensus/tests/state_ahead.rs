use std::fs;
use std::path::Path;
use std::time::Duration;

use tokio::time::timeout;

use super::cluster::{Cluster, Node, TIMEOUT};

/// What a node keeps besides its state.
const LOG_AND_SNAPSHOTS: [&str; 2] = ["log", "snapshots"];

/// The log indices of the complete snapshots.
fn snapshots(node: &Node) -> Vec<u64> {
    let names = fs::read_dir(node.directory.path().join("snapshots")).unwrap().map(|it| it.unwrap().file_name());
    let names = names.map(|name| name.into_string().unwrap()).filter(|name| !name.starts_with("stage-"));
    names.map(|name| name.rsplit('.').next().unwrap().parse().unwrap()).collect()
}

/// Writes an entry, and flushes the state by a snapshot. Returns the index.
async fn write_and_flush(cluster: &Cluster) -> u64 {
    let index = cluster.write().await.index;
    let node = &cluster.nodes[&1];
    let taken = async {
        while snapshots(node) != [index] {
            node.consensus.trigger_snapshot().await;
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
    };
    timeout(TIMEOUT, taken).await.expect("a snapshot is taken");
    index
}

/// Copies all but snapshots that are being built.
fn copy(from: &Path, to: &Path) {
    if from.is_dir() {
        fs::create_dir(to).unwrap();
        for name in fs::read_dir(from).unwrap().map(|entry| entry.unwrap().file_name()) {
            if !name.to_string_lossy().starts_with("stage-") {
                copy(&from.join(&name), &to.join(&name));
            }
        }
    } else {
        fs::copy(from, to).unwrap();
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_node_whose_state_is_ahead_of_its_log_has_a_snapshot_of_what_it_purges() {
    let mut cluster = Cluster::of(1).await;
    write_and_flush(&cluster).await;
    let earlier = tempfile::tempdir().unwrap();
    for name in LOG_AND_SNAPSHOTS {
        copy(&cluster.nodes[&1].directory.path().join(name), &earlier.path().join(name));
    }
    let applied = write_and_flush(&cluster).await;

    let node = cluster.nodes.remove(&1).unwrap();
    let address = node.address;
    let directory = node.stop().await;
    for name in LOG_AND_SNAPSHOTS {
        fs::rename(directory.path().join(name), earlier.path().join(format!("later-{name}"))).unwrap();
        fs::rename(earlier.path().join(name), directory.path().join(name)).unwrap();
    }
    fs::remove_file(directory.path().join("SYNCED")).unwrap();

    let node = cluster.plan.launch_in(1, Some(address), directory).await.start().await.unwrap();
    assert!(snapshots(&node).contains(&applied), "{:?} lack {applied}", snapshots(&node));
    cluster.nodes.insert(1, node);
    assert!(cluster.write().await.index > applied);
    cluster.stop().await;
}
