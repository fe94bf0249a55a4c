//! Keeps the first machine of a cluster that has grown from founding it again with an empty data directory.
//!
//! That machine's file lists only itself, so it has nobody to ask at its start. It would open a second shop, with the same
//! domain and Stripe account. So once it has seen another member, it keeps a note outside its data directory.

use std::path::{Path, PathBuf};
use std::time::Duration;

use livedrop_blob_store::private_file;
use livedrop_config::NodeConfig;
use livedrop_consensus::clock;
use livedrop_consensus::raft::Consensus;
use tokio_util::sync::CancellationToken;

/// The unit's second `StateDirectory`. It stays when the data is on another disk.
pub(crate) const PACKAGE_NOTES: &str = "/var/lib/livedrop.grown";
const NOTE: &str = "This cluster has had other members, so this machine does not found it again.\n";
/// Less than a node takes to join and catch up.
const POLL_INTERVAL: Duration = Duration::from_millis(200);

#[derive(Debug, thiserror::Error)]
#[error(
    "the data directory {} is empty, but this node's cluster has had other members, so it opens no new shop. Check \
     the path in node.data_dir, and that its disk is mounted. If the data is gone, add this machine as a new node \
     (`livedropctl member replace`), or restore a backup if all are lost. To begin an empty shop, delete {}",
    .data.display(),
    .note.display()
)]
pub(crate) struct EmptiedFounder {
    data: PathBuf,
    note: PathBuf,
}

/// The directory for notes beside a data directory. It has a file for each cluster id.
pub(crate) fn notes_beside(data: &Path) -> PathBuf {
    std::path::absolute(data).unwrap_or_else(|_| data.to_owned()).with_added_extension("grown")
}

/// Where the note of this node's cluster may be. Nowhere, unless the node would found the cluster alone.
fn notes(config: &NodeConfig) -> Vec<PathBuf> {
    if config.cluster.is_joining() || config.cluster.members.len() != 1 {
        return Vec::new();
    }
    let of_unit = std::env::var("STATE_DIRECTORY").unwrap_or_default();
    let of_unit = of_unit.split(':').filter(|directory| *directory == PACKAGE_NOTES).map(PathBuf::from);
    let directories = of_unit.chain([notes_beside(&config.node.data_dir)]);
    directories.map(|directory| directory.join(&config.cluster.id)).collect()
}

/// The note that this node's cluster has grown.
pub(crate) fn find_note(config: &NodeConfig) -> Option<PathBuf> {
    notes(config).into_iter().find(|note| note.exists())
}

pub(crate) fn require_not_emptied(config: &NodeConfig) -> Result<(), EmptiedFounder> {
    let data = &config.node.data_dir;
    match find_note(config) {
        Some(note) if matches!(livedrop_store::read_identity(data), Ok(None)) => {
            Err(EmptiedFounder { data: data.clone(), note })
        }
        _ => Ok(()),
    }
}

/// Writes the note when the cluster has another member.
pub(super) fn spawn_noting(config: &NodeConfig, consensus: &Consensus, stop: &CancellationToken) {
    let notes = notes(config);
    if notes.is_empty() || find_note(config).is_some() {
        return;
    }
    let own = config.node.id;
    let consensus = consensus.clone();
    let stop = stop.clone();
    tokio::spawn(async move {
        let mut interval = clock::interval(POLL_INTERVAL);
        while consensus.members().keys().all(|id| *id == own) {
            if stop.run_until_cancelled(interval.tick()).await.is_none() {
                return;
            }
        }
        let written = tokio::task::spawn_blocking(move || notes.iter().any(|note| write(note).is_ok())).await;
        if !matches!(written, Ok(true)) {
            tracing::warn!(
                "nothing can be written beside the data directory, so this node would open a second shop if that were \
                 emptied; name the other members in cluster.join"
            );
        }
    });
}

fn write(note: &Path) -> std::io::Result<()> {
    note.parent().map_or(Ok(()), std::fs::create_dir_all)?;
    private_file::write(note, NOTE)
}

#[cfg(test)]
mod tests {
    use livedrop_config::Flags;

    use super::*;

    #[test]
    fn only_the_cluster_that_has_grown_is_not_founded_again() {
        let folder = tempfile::tempdir().unwrap();
        let data = folder.path().join("data/");
        let config = |cluster: &str| {
            let member = r#"{ id = 1, peer = "127.0.0.1:9090", http = "http://127.0.0.1:8080" }"#;
            let text = format!("[node]\ndata_dir = {data:?}\n[cluster]\nmembers = [{member}]\n{cluster}");
            NodeConfig::parse(Some(("shop.toml", &text)), std::iter::empty(), Flags::default()).unwrap()
        };
        let shop = config("id = \"shop\"");
        require_not_emptied(&shop).unwrap();

        write(&notes(&shop)[0]).unwrap();
        let error = require_not_emptied(&shop).unwrap_err();
        assert!(error.to_string().contains("Check the path in node.data_dir"), "{error}");
        assert_eq!(error.note, folder.path().join("data.grown/shop"));
        require_not_emptied(&config("id = \"restored\"")).unwrap();
        require_not_emptied(&config("id = \"shop\"\njoin = [\"127.0.0.2:9090\"]")).unwrap();

        let unit = include_str!("../../../../cluster-config/systemd/livedropd.service");
        assert!(unit.contains(&format!("StateDirectory=livedrop {}\n", PACKAGE_NOTES.trim_start_matches("/var/lib/"))));
    }
}
