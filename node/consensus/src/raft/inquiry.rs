//! What the emergency commands ask the members of a cluster before they act. They call in the name of their machine's
//! node, which need not run.
//!
//! The messages are released types that cannot gain fields, so headers carry the rest. Release 0.5.0 sends none of them.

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
use tonic::metadata::MetadataMap;

use super::copies_service;
use super::identity::Identity;
use super::identity_check::hello_request;
use super::peer_services::ConsensusHandles;
use super::peers::Peers;
use super::status::{self, NodeStatus};
use crate::copies::Items;
use crate::tls::PeerTls;

/// The last entry of the sender's log, as `TERM/INDEX`.
const LOG_END_HEADER: &str = "livedrop-log-end";
/// The last entry that the recovery which evicted the caller has kept, likewise.
const KEPT_HEADER: &str = "livedrop-kept";
const ORDER_AGE_HEADER: &str = "livedrop-order-age-ms";

const ANSWER_TIMEOUT: Duration = Duration::from_secs(5);
/// A node that was started a moment ago refuses calls until it has read its log.
const TRIES: u32 = 4;
const RETRY_PAUSE: Duration = Duration::from_millis(500);

/// The last entry of a log.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct LogEnd {
    /// Unknown if the log is that of an older release.
    pub term: Option<u64>,
    pub index: u64,
}

impl LogEnd {
    pub fn of(last: Option<LogId>) -> Self {
        LogEnd { term: last.map(|id| id.leader_id.term), index: last.map_or(0, |id| id.index) }
    }

    /// Whether this log may have acknowledged entries that the other lacks. As in an election, the term counts first.
    pub fn is_ahead_of(self, other: LogEnd) -> bool {
        match (self.term, other.term) {
            (Some(own), Some(theirs)) if own != theirs => own > theirs,
            _ => self.index > other.index,
        }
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
    let hello = client.hello(hello_request(peers.identity())).await.ok()?;
    if hello.get_ref().registered[..] == members::EVICTED {
        return Some(Answer::Evicted { kept: read_log_end(hello.metadata(), KEPT_HEADER) });
    }
    if hello.get_ref().removed {
        return Some(Answer::Removed);
    }

    let status = status::from_pb(client.status(pb::StatusRequest {}).await.ok()?.into_inner());
    let without_term = LogEnd { term: None, index: status.last_log_index.unwrap_or(0) };
    Some(Answer::Member {
        status: Box::new(status),
        log_end: read_log_end(hello.metadata(), LOG_END_HEADER).unwrap_or(without_term),
        newest_order_age_ms: hello.metadata().get(ORDER_AGE_HEADER).and_then(|age| age.to_str().ok()?.parse().ok()),
    })
}

/// Adds the headers to the response to a hello of `caller`.
pub(super) fn write_headers(handles: &ConsensusHandles, caller: u64, metadata: &mut MetadataMap) {
    let last = handles.raft.data_metrics().borrow_watched().last_log;
    if let Some(last) = last {
        write_log_end(metadata, LOG_END_HEADER, last.leader_id.term, last.index);
    }

    if let Ok(Some(recovery)) = handles.reader.try_read(|view| recovery_without(view, caller)) {
        write_log_end(metadata, KEPT_HEADER, recovery.kept_term, recovery.kept_index);
    }

    if let Ok(Some(order)) = handles.reader.try_read(|view| newest_order(view)) {
        metadata.insert(ORDER_AGE_HEADER, crate::clock::now().since_ms(order.created_at).into());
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

fn write_log_end(metadata: &mut MetadataMap, header: &'static str, term: u64, index: u64) {
    metadata.insert(header, format!("{term}/{index}").parse().expect("a header may have digits and slashes"));
}

fn read_log_end(metadata: &MetadataMap, header: &str) -> Option<LogEnd> {
    let (term, index) = metadata.get(header)?.to_str().ok()?.split_once('/')?;
    Some(LogEnd { term: Some(term.parse().ok()?), index: index.parse().ok()? })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_longer_log_of_an_earlier_term_is_not_ahead() {
        let deposed = LogEnd { term: Some(3), index: 90 };
        let current = LogEnd { term: Some(4), index: 70 };
        assert!(current.is_ahead_of(deposed));
        assert!(!deposed.is_ahead_of(current));
        assert!(!current.is_ahead_of(current));
        assert!(LogEnd { term: None, index: 71 }.is_ahead_of(current));
    }
}
