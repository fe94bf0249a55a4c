//! Detects a replica whose state has diverged, and stops it.
//!
//! Every node periodically compares its rolling state hash with its peers' at an index that it has applied. If a
//! majority agrees on another hash, the node holds an invalid state and must serve no more requests. Similar to etcd's
//! corruption check, but only the diverged replica stops. The reason is shown in `/readyz` and written to the data
//! directory, so that the node does not start again with that state.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::time::Duration;

use futures_util::future::{BoxFuture, join_all};
use livedrop_store::Reader;
use tokio_util::sync::CancellationToken;

use crate::health::Departure;
use crate::raft::{Consensus, OnFatal};
use livedrop_serializers::format::hex;

/// Interval between comparisons.
const COMPARE_INTERVAL: Duration = Duration::from_secs(10);

type Hash = [u8; 32];

/// How long a diverged node stays unready before it exits, so that clients can notice.
const DRAIN_TIME: Duration = Duration::from_secs(3);

/// Runs until stopped. A diverged node becomes unready, marks its directory and aborts.
pub fn watch(
    consensus: Consensus,
    reader: Reader,
    data_dir: PathBuf,
    on_fatal: OnFatal,
    stop: CancellationToken,
) -> BoxFuture<'static, ()> {
    Box::pin(async move {
        let mut compare = tokio::time::interval(COMPARE_INTERVAL);
        while stop.run_until_cancelled(compare.tick()).await.is_some() {
            let index = reader.applied_index();
            let own = match reader.hash_at(index) {
                Ok(Some(own)) => own,
                Ok(None) => continue,
                Err(error) => {
                    tracing::error!(%error, index, "could not read the state hash");
                    continue;
                }
            };
            // Learners do not count towards a majority.
            let voters = consensus.membership().voters;
            let asked = voters.iter().copied().filter(|id| *id != consensus.node_id());
            let responses = join_all(asked.map(|id| consensus.state_hash(id, index))).await;
            // Peers that do not respond, or have not applied the index yet, are skipped.
            let others = responses.into_iter().filter_map(|response| response.ok()?.hash);
            if let Some(majority) = other_majority(own, others, voters.len()) {
                tracing::error!(index, own = %hex(&own), majority = %hex(&majority), "this replica differs from a majority");
                let why = format!(
                    "at entry {index} its state hash is {}, while a majority has {}",
                    hex(&own),
                    hex(&majority)
                );
                consensus.set_diverged(&why);
                if let Err(error) = livedrop_store::mark_diverged(&data_dir, &why) {
                    tracing::error!(%error, "the data directory cannot be marked");
                }
                // There may be no other node that can lead.
                let _stays = consensus.hand_over(Departure::Certain).await;
                tokio::time::sleep(DRAIN_TIME).await;
                on_fatal("the state of this node has diverged from the majority");
            }
        }
    })
}

/// The hash that a majority of `voters` agrees on, if it differs from `own`.
fn other_majority(own: Hash, others: impl Iterator<Item = Hash>, voters: usize) -> Option<Hash> {
    let mut counts: BTreeMap<Hash, usize> = BTreeMap::new();
    for hash in others.filter(|hash| *hash != own) {
        *counts.entry(hash).or_default() += 1;
    }
    counts.into_iter().find(|(_, count)| 2 * count > voters).map(|(hash, _)| hash)
}

#[cfg(test)]
mod tests {
    use super::*;

    const OWN: Hash = [1; 32];
    const OTHER: Hash = [2; 32];
    const THIRD: Hash = [3; 32];

    #[test]
    fn only_the_diverged_replica_stops() {
        assert_eq!(other_majority(OWN, [OTHER, OTHER].into_iter(), 3), Some(OTHER));
        assert_eq!(other_majority(OTHER, [OWN, OTHER].into_iter(), 3), None, "a peer has the same hash");
    }

    #[test]
    fn without_a_majority_no_replica_stops() {
        assert_eq!(other_majority(OWN, [OTHER].into_iter(), 3), None, "one peer does not respond");
        assert_eq!(other_majority(OWN, [OTHER, THIRD].into_iter(), 3), None, "all three differ");
        assert_eq!(other_majority(OWN, [OTHER, OTHER].into_iter(), 5), None, "two of five");
        assert_eq!(other_majority(OWN, [].into_iter(), 1), None);
    }
}
