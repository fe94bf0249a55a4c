//! What the emergency commands ask the members of a cluster before they act. They call in the name of their machine's
//! node, which need not run.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use futures_util::future::{BoxFuture, join_all};
use livedrop_domain::machine::event_log;
use livedrop_domain::operating::members;
use livedrop_domain::selling::orders;
use livedrop_domain::{FatalError, View};
use livedrop_proto::admin as pb;
use livedrop_store::types::LogId;
use openraft::async_runtime::watch::WatchReceiver;
use tokio::time::{sleep, timeout};

use super::copies_service;
use super::identity::Identity;
use super::identity_check::hello_request;
use super::peer_services::ConsensusHandles;
use super::peers::Peers;
use super::release_0_8;
use super::status::{self, NodeStatus};
use crate::copies::Items;
use crate::tls::PeerTls;

const ANSWER_TIMEOUT: Duration = Duration::from_secs(5);
/// A node that was started a moment ago refuses calls until it has read its log.
const TRIES: u32 = 4;
const RETRY_PAUSE: Duration = Duration::from_millis(500);

/// The last entry of a log.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct LogEnd {
    pub term: u64,
    pub index: u64,
}

impl LogEnd {
    pub fn of(last: Option<LogId>) -> Self {
        LogEnd { term: last.map_or(0, |id| id.leader_id.term), index: last.map_or(0, |id| id.index) }
    }

    fn from_pb(end: pb::LogEnd) -> Self {
        LogEnd { term: end.term, index: end.index }
    }

    /// Whether this log may have acknowledged entries that the other lacks. As in an election, the term counts first.
    pub fn is_ahead_of(self, other: LogEnd) -> bool {
        (self.term, self.index) > (other.term, other.index)
    }
}

/// What a running node says to the one that asks.
#[derive(Debug)]
pub enum Answer {
    /// Both are members, as far as it knows.
    Member { status: Box<NodeStatus>, log_end: LogEnd, newest_order_age_ms: Option<u64> },
    /// The cluster has removed the one that asks.
    Removed,
    /// The cluster was recovered without the one that asks, from a log that ended at `kept`, if that is still known.
    Evicted { kept: Option<LogEnd> },
}

/// The answers of those nodes at these peer addresses that give one.
pub fn ask_members(
    own: Identity,
    tls: Option<PeerTls>,
    addresses: BTreeMap<u64, String>,
) -> BoxFuture<'static, BTreeMap<u64, Answer>> {
    Box::pin(async move {
        let peers = Peers::new(Arc::new(own), tls, None);
        let mut calls = Vec::new();
        for (id, address) in addresses {
            calls.push(ask_patiently(&peers, id, address));
        }
        join_all(calls).await.into_iter().flatten().collect()
    })
}

/// Those of `items` that the nodes at these peer addresses need and lack. `None` if none of them says what it has.
pub fn find_last_copies(
    own: Identity,
    tls: Option<PeerTls>,
    addresses: BTreeMap<u64, String>,
    items: Items,
) -> BoxFuture<'static, Option<Items>> {
    Box::pin(async move {
        let peers = Peers::new(Arc::new(own), tls, None);
        let links: Vec<_> = addresses.iter().filter_map(|(id, address)| peers.link(*id, address).ok()).collect();
        copies_service::lacking_everywhere(&links, &items).await
    })
}

async fn ask_patiently(peers: &Peers, id: u64, address: String) -> Option<(u64, Answer)> {
    for _ in 0..TRIES {
        if let Some(answer) = timeout(ANSWER_TIMEOUT, ask(peers, id, &address)).await.ok()? {
            return Some((id, answer));
        }
        sleep(RETRY_PAUSE).await;
    }
    None
}

async fn ask(peers: &Peers, id: u64, address: &str) -> Option<Answer> {
    let mut client = peers.link(id, address).ok()?.admin();

    // The hello must come first. Any other call would stop a lone node that does not know the caller (`lone_node.rs`).
    let hello = release_0_8::message(client.hello(hello_request(peers.identity())).await.ok()?);
    if hello.registered[..] == members::EVICTED {
        return Some(Answer::Evicted { kept: hello.kept.map(LogEnd::from_pb) });
    }
    if hello.removed {
        return Some(Answer::Removed);
    }

    let status = status::from_pb(client.status(pb::StatusRequest {}).await.ok()?.into_inner());
    // The node has read its log between the two calls, so it is asked again.
    if hello.log_end.is_none() && status.last_log_index.is_some() {
        return None;
    }
    Some(Answer::Member {
        status: Box::new(status),
        log_end: LogEnd::from_pb(hello.log_end.unwrap_or_default()),
        newest_order_age_ms: hello.newest_order_age_ms,
    })
}

/// Adds what the emergency commands of `caller` need to the response to its hello.
pub(super) fn complete_hello(handles: &ConsensusHandles, caller: u64, hello: &mut pb::HelloResponse) {
    let last = handles.raft.data_metrics().borrow_watched().last_log;
    hello.log_end = last.map(|last| pb::LogEnd { term: last.leader_id.term, index: last.index });

    if let Ok(Some(recovery)) = handles.reader.try_read(|view| recovery_without(view, caller)) {
        hello.kept = Some(pb::LogEnd { term: recovery.kept_term, index: recovery.kept_index });
    }

    if let Ok(Some(order)) = handles.reader.try_read(|view| newest_order(view)) {
        hello.newest_order_age_ms = Some(crate::clock::now().since_ms(order.created_at));
    }
}

/// The last recovery, if that one has evicted the node.
fn recovery_without(view: &dyn View, node: u64) -> Result<Option<members::LastRestore>, FatalError> {
    let removed_index = members::get(view, node)?.and_then(|member| member.removed_index);
    Ok(members::last_restore(view)?.filter(|last| Some(last.id) == removed_index))
}

fn newest_order(view: &dyn View) -> Result<Option<orders::Order>, FatalError> {
    orders::get(view, event_log::meta(view)?.newest_order)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_longer_log_of_an_earlier_term_is_not_ahead() {
        let deposed = LogEnd { term: 3, index: 90 };
        let current = LogEnd { term: 4, index: 70 };
        assert!(current.is_ahead_of(deposed));
        assert!(!deposed.is_ahead_of(current));
        assert!(!current.is_ahead_of(current));
    }
}
