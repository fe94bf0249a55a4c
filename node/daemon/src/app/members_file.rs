//! Keeps the members' URLs in the data directory, so that `livedropctl` finds the other nodes while this one is down.

use std::path::PathBuf;
use std::time::Duration;

use livedrop_blob_store::private_file;
use livedrop_consensus::clock;
use livedrop_consensus::raft::Consensus;
use tokio_util::sync::CancellationToken;

pub(crate) const MEMBERS_FILE: &str = "members";
const POLL_INTERVAL: Duration = Duration::from_secs(1);

pub(super) async fn keep_current(consensus: Consensus, data_dir: PathBuf, stop: CancellationToken) {
    let (mut interval, mut written) = (clock::interval(POLL_INTERVAL), String::new());
    while stop.run_until_cancelled(interval.tick()).await.is_some() {
        // Tokens must not go to other machines unencrypted.
        let urls =
            consensus.members().into_values().map(|member| member.http).filter(|url| url.starts_with("https://"));
        let text: String = urls.map(|url| url + "\n").collect();
        if text == written {
            continue;
        }
        let (path, content) = (data_dir.join(MEMBERS_FILE), text.clone());
        match tokio::task::spawn_blocking(move || private_file::write(&path, &content)).await {
            Ok(Ok(())) => written = text,
            failed => tracing::debug!(?failed, "the list of members was not written; retrying"),
        }
    }
}
