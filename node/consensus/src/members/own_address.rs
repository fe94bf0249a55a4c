//! Lets the only member of a cluster change its addresses. A shop that began on loopback needs this before nodes on
//! other machines can join. With more members, a node gets other addresses by being replaced.

use livedrop_store::types::Member;
use tokio::time::Instant;
use tokio_util::sync::CancellationToken;

use super::CHANGE_TIMEOUT;
use crate::raft::{Consensus, MemberChange};

/// Once this node leads, records its configured addresses if they have changed and it is the only member.
pub async fn record_own_addresses(consensus: Consensus, configured: Member, stop: CancellationToken) {
    let mut leadership = consensus.leadership();
    let is_leader = async { leadership.wait_for(|leadership| leadership.is_leader).await.is_ok() };
    if stop.run_until_cancelled(is_leader).await != Some(true) {
        return;
    }
    let node = consensus.node_id();
    if !consensus.membership().is_only_member_elsewhere(node, &configured) {
        return;
    }
    let change = MemberChange::MoveOnlyMember { node, member: configured.clone() };
    let Member { peer, http } = configured;
    match consensus.change_members(&change, Instant::now() + CHANGE_TIMEOUT).await {
        Ok(()) => tracing::info!(peer, http, "recorded the new addresses of this node"),
        Err(error) => {
            tracing::error!(%error, "the new addresses of this node may not be recorded; restart it to retry")
        }
    }
}
