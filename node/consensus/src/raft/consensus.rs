//! The consensus API for the rest of the node. openraft is an implementation detail of this module.

use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Arc, Mutex, OnceLock};
use std::time::Duration;

use bytes::Bytes;
use futures_util::future::BoxFuture;
use livedrop_domain::Outcome;
use livedrop_store::types::{Payload, Raft};
use livedrop_store::{ApplyTiming, Reader};
use openraft::LogIdOptionExt;
use openraft::errors::{ClientWriteError, ForwardReason, RaftError};
use tokio::sync::watch;
use tokio::time::{Instant, timeout_at};

use super::failure_detector::FailureDetector;
use super::forward::Forwarder;
use super::identity::Identity;
use super::identity_check::JoinError;
use super::leadership::Leadership;
use super::lone_node::LoneNode;
use super::lost_entries::LostEntries;
use super::peers::Peers;
use super::read_index::{ReadError, ReadIndex};
use super::round_trip::RoundTrips;
use super::settings::ConsensusSettings;
use super::status::{self, NodeStatus};
use crate::clock::NodeClock;
use crate::disk::DiskHealth;
use crate::health::{Health, Symptom};
use crate::relay_rate::RelayRate;

/// A read without a leader is retried after this pause, or when leadership changes.
const READ_RETRY: Duration = Duration::from_millis(20);

/// Why a payload has no outcome.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum WriteError {
    #[error("this node is not the leader")]
    NotLeader { leader: Option<u64> },
    #[error("this leader has no quorum")]
    NoQuorum,
    #[error("it is unknown whether the command was or will be applied")]
    Unknown,
    #[error("the node is stopping")]
    Stopped,
}

impl WriteError {
    /// Whether the payload was definitely not proposed.
    pub fn certainly_not_proposed(&self) -> bool {
        !matches!(self, WriteError::Unknown)
    }
}

/// A handle to this node's consensus. Cheap to clone.
#[derive(Clone)]
pub struct Consensus(pub(super) Arc<Inner>);

pub(super) struct Inner {
    pub(super) raft: Raft,
    pub(super) identity: Arc<Identity>,
    pub(super) reader: Reader,
    pub(super) peers: Arc<Peers>,
    pub(super) leadership: watch::Receiver<Leadership>,
    /// The leader's id, 0 without one. Every response names it, and a watch costs a lock.
    pub(super) leader_id: AtomicU64,
    pub(super) detector: Arc<FailureDetector>,
    pub(super) round_trips: Mutex<RoundTrips>,
    pub(super) lone_node: Arc<LoneNode>,
    pub(super) lost_entries: Arc<LostEntries>,
    pub(super) leader_reads: ReadIndex,
    pub(super) follower_reads: ReadIndex,
    pub(super) settings: ConsensusSettings,
    pub(super) stopping: AtomicBool,
    /// Held during a transfer of leadership, since a drain gives the leader two reasons for one.
    pub(super) transferring: tokio::sync::Mutex<()>,
    pub(super) disk: Arc<DiskHealth>,
    pub(super) health: Arc<Health>,
    pub(super) clock: NodeClock,
    pub(super) relay_rate: Arc<RelayRate>,
    /// The reason, once this node's state was found to have diverged.
    pub(super) diverged: OnceLock<String>,
}

impl Consensus {
    pub fn node_id(&self) -> u64 {
        self.0.identity.node_id
    }

    /// The time that this node uses for the shop.
    pub fn clock(&self) -> &NodeClock {
        &self.0.clock
    }

    pub(crate) fn reader(&self) -> &Reader {
        &self.0.reader
    }

    pub fn cluster_id(&self) -> &str {
        &self.0.identity.cluster_id
    }

    /// Proposes one payload (a batch of the domain) and waits until it is applied here. Returns one outcome per
    /// command.
    ///
    /// Only works on the leader. There is no timeout: callers add their own, after which the outcome is unknown.
    pub async fn propose(&self, payload: Bytes) -> Result<Vec<Outcome>, WriteError> {
        if self.0.stopping.load(Ordering::Acquire) {
            return Err(WriteError::Stopped);
        }

        match self.0.raft.client_write(Payload(payload)).await {
            Ok(written) => Ok(written.data.0),
            Err(RaftError::APIError(ClientWriteError::ForwardToLeader(forward))) => match forward.reason {
                ForwardReason::LeaseExpired => Err(WriteError::NoQuorum),
                ForwardReason::NotLeader | ForwardReason::LeadershipTransfer => {
                    let other_leader = forward.leader_id.filter(|leader| *leader != self.node_id());
                    Err(WriteError::NotLeader { leader: other_leader })
                }
            },
            // An entry that another leader has overwritten here may still be committed, and an ended consensus may have
            // stopped at any point.
            Err(_) => Err(WriteError::Unknown),
        }
    }

    /// Executes a payload that was just proposed, while it is being committed, so that its outcomes come sooner. This
    /// only helps if no other payload is being committed.
    pub fn execute_ahead(&self, payload: Bytes) {
        self.0.reader.execute_ahead(Payload(payload));
    }

    /// The read index of a linearizable read: every command that was acknowledged before this call has this index or a
    /// lower one. The caller waits until it is applied.
    ///
    /// Concurrent calls share rounds (see `read_index.rs`). Retries until `deadline`, then returns the last error.
    pub async fn read_index(&self, deadline: Instant) -> Result<u64, ReadError> {
        let mut leadership = self.0.leadership.clone();
        loop {
            let known = leadership.borrow_and_update().clone();
            let round = match known {
                Leadership { is_leader: true, .. } => self.0.leader_reads.next_round(deadline).await,
                Leadership { leader: Some(_), .. } => tokio::select! {
                    biased;
                    round = self.0.follower_reads.next_round(deadline) => round,
                    // A leader that has frozen never responds.
                    _ = leadership.wait_for(|now| now.leader != known.leader) => Err(ReadError::NotLeader { leader: None }),
                },
                Leadership { leader: None, .. } => Err(ReadError::NotLeader { leader: None }),
            };
            let error = match round {
                Ok(index) => return Ok(index),
                Err(error @ (ReadError::Stopped | ReadError::Overloaded)) => return Err(error),
                Err(error) => error,
            };

            let retry_at = (Instant::now() + READ_RETRY).min(deadline);
            let changed = timeout_at(retry_at, leadership.changed()).await;
            let has_consensus_ended = matches!(changed, Ok(Err(_)));
            if has_consensus_ended || Instant::now() >= deadline {
                return Err(error);
            }
        }
    }

    /// The current leader, as [`leadership`](Consensus::leadership) has it.
    pub fn leader(&self) -> Option<u64> {
        Some(self.0.leader_id.load(Ordering::Relaxed)).filter(|id| *id != 0)
    }

    /// Watches the current leader.
    pub fn leadership(&self) -> watch::Receiver<Leadership> {
        self.0.leadership.clone()
    }

    /// Waits until this node has applied the entries that its log holds now, apart from those that a leader removes.
    ///
    /// openraft's `wait_for_recovery` needs a moment in which the whole log is committed. During a sale on slow disks
    /// there is none.
    pub async fn wait_recovered(&self) {
        let held = self.status().last_log_index;
        let wait = self.0.raft.wait(None);
        let recovery = wait.metrics(
            |now| now.cluster_committed.is_some() && now.last_applied.index() >= held.min(now.last_log_index),
            "recovery",
        );

        // It fails only when consensus has ended, and then no read succeeds either.
        let _ended = recovery.await;
    }

    /// Forwards batches to the leader over one stream; create one per node and share it.
    pub fn forwarder(&self) -> Forwarder {
        Forwarder::new(self.clone())
    }

    pub fn status(&self) -> NodeStatus {
        status::local_status(&self.0.raft, &self.0.identity, &self.0.disk)
    }

    /// When this node applied an entry, if that was recent.
    pub fn when_applied(&self, index: u64) -> Option<ApplyTiming> {
        self.0.reader.apply_timing(index)
    }

    pub(super) fn raft(&self) -> &Raft {
        &self.0.raft
    }

    /// Stops consensus on this node. The outcome of running proposals becomes unknown.
    pub fn shutdown(&self) -> BoxFuture<'_, ()> {
        Box::pin(async move {
            self.0.stopping.store(true, Ordering::Release);
            if let Err(error) = self.0.raft.shutdown().await {
                tracing::error!(%error, "consensus did not stop cleanly");
            }
        })
    }
}

impl Consensus {
    /// The disk alarms of this node.
    pub fn disk(&self) -> &Arc<DiskHealth> {
        &self.0.disk
    }

    /// This node's shared options, and the health of all members.
    pub fn health(&self) -> &Health {
        &self.0.health
    }

    /// Why this node's state has diverged; `None` if it has not.
    pub fn divergence(&self) -> Option<&str> {
        self.0.diverged.get().map(String::as_str)
    }

    /// Marks this node's state as diverged. The first reason is kept.
    pub fn set_diverged(&self, why: &str) {
        let _known = self.0.diverged.set(why.to_owned());
        self.health().set_symptom(Symptom::Diverged, true);
    }

    /// Returns when another node has shown that this one must stop: the cluster was recovered without it, or misses
    /// the data that this one has lost.
    pub fn wait_until_excluded(&self) -> BoxFuture<'_, JoinError> {
        Box::pin(async move {
            let node = self.node_id();
            tokio::select! {
                by = self.0.peers.wait_until_evicted() => JoinError::Evicted { node, by },
                by = self.0.lone_node.wait_for_detection() => JoinError::LostData { node, by },
                lost = self.0.lost_entries.wait() => JoinError::LostEntries { node, by: lost.leader, index: lost.index },
            }
        })
    }

    /// Triggers a snapshot without waiting for it.
    pub fn trigger_snapshot(&self) -> BoxFuture<'_, ()> {
        Box::pin(async move {
            if let Err(error) = self.0.raft.trigger().snapshot().await {
                tracing::debug!(%error, "the snapshot could not be triggered");
            }
        })
    }

    /// Purges this node's log up to `index`, as far as a snapshot covers it.
    pub async fn purge_log(&self, index: u64) {
        if let Err(error) = self.0.raft.trigger().purge_log(index).await {
            tracing::debug!(%error, "the log could not be purged");
        }
    }
}
