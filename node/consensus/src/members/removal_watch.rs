//! Detects that this node was removed, and stops it; otherwise it would keep asking for votes.

use std::time::Duration;

use futures_util::future::BoxFuture;
use livedrop_domain::operating::members;
use livedrop_store::Reader;
use tokio_util::sync::CancellationToken;

use crate::raft::Consensus;

/// Poll interval.
const POLL_INTERVAL: Duration = Duration::from_millis(500);
/// After this many polls without a leader the node asks its peers.
const NO_LEADER_POLLS: u32 = 4;

/// This node was removed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error(
    "node {node} was removed from its cluster and stops; its id is never used again. `livedropd leave` moves its data \
     and secrets aside. The machine can then join as a new node (`livedropctl member invite` or `add`)"
)]
pub struct NodeRemoved {
    pub node: u64,
}

/// Returns when this node was removed from its cluster, or when stopped.
///
/// The node's own state records the removal before the membership changes. The node does not receive the change itself,
/// because it gets no more log entries, so it asks its peers. So does a node that was down meanwhile and finds no
/// leader.
pub fn wait_until_removed(
    consensus: Consensus,
    reader: Reader,
    stop: CancellationToken,
) -> BoxFuture<'static, Option<NodeRemoved>> {
    Box::pin(async move {
        let node = consensus.node_id();
        let mut interval = crate::clock::interval(POLL_INTERVAL);
        let mut no_leader_polls = 0;
        while stop.run_until_cancelled(interval.tick()).await.is_some() {
            let row = reader.try_read(|view| members::get(view, node)).ok().flatten();
            let is_leaving = row.is_some_and(|member| member.removed_index.is_some());
            let membership = consensus.membership();
            if is_leaving && membership.settled && !membership.nodes.contains_key(&node) {
                return Some(NodeRemoved { node });
            }
            let has_quorum = consensus.leadership().borrow().has_quorum;
            no_leader_polls = if has_quorum { 0 } else { no_leader_polls + 1 };
            if (is_leaving || no_leader_polls >= NO_LEADER_POLLS)
                && let Some(by) = consensus.removed_by().await
            {
                tracing::warn!(by, "a member reports that this node was removed");
                return Some(NodeRemoved { node });
            }
        }
        None
    })
}
