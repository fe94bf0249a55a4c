//! Activates a newer state-machine version once the programs of all members support it; see
//! [`livedrop_domain::state_version`].

use std::time::Duration;

use futures_util::future::{BoxFuture, join_all};
use livedrop_domain::members::{ActivateVersion, Command};
use livedrop_domain::{Request, state_version};
use livedrop_store::Reader;
use tokio_util::sync::CancellationToken;

use crate::propose::Proposer;
use crate::raft::Consensus;

/// How often the leader checks for a newer version.
const POLL_INTERVAL: Duration = Duration::from_secs(1);

/// While this node leads, activates the newest version that all members support. A member that does not respond blocks
/// this, because it may return with its old program.
pub fn run(
    consensus: Consensus,
    reader: Reader,
    proposer: Proposer,
    stop: CancellationToken,
) -> BoxFuture<'static, ()> {
    Box::pin(async move {
        let mut interval = crate::clock::interval(POLL_INTERVAL);
        let mut leadership = consensus.leadership();
        loop {
            // A new cluster is not ready until the version is active, so its first leader does not wait for the interval.
            tokio::select! {
                biased;
                () = stop.cancelled() => return,
                Ok(()) = leadership.changed() => {}
                _ = interval.tick() => {}
            }
            let adopted = reader.try_read(|view| state_version::current(view)).ok();
            // Another task stops the node when the state cannot be read.
            let Some(adopted) =
                adopted.filter(|adopted| leadership.borrow().is_leader && *adopted < state_version::LATEST)
            else {
                continue;
            };
            let Some(known) = newest_version_of_all(&consensus).await.filter(|known| *known > adopted) else {
                continue;
            };
            let command = Command::ActivateVersion(ActivateVersion { version: known });
            match proposer.propose(Request::new(format!("rules-{known}"), command)).await {
                Ok(_) => {
                    tracing::info!(rules = known, "activated a newer state-machine version, which all members support")
                }
                Err(unanswered) => tracing::debug!(%unanswered, "the newer state-machine version is not active yet"),
            }
        }
    })
}

/// The newest version that all members support; `None` while one does not respond.
async fn newest_version_of_all(consensus: &Consensus) -> Option<u32> {
    let requests =
        consensus.members().into_keys().map(async |id| Some(consensus.status_of(id).await.ok()?.state_version));
    join_all(requests).await.into_iter().min().flatten()
}
