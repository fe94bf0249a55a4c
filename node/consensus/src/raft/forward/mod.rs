//! Forwarding: a follower sends its batches to the leader over one long-lived stream.
//!
//! ```text
//!  forward(batch) ─► queue ─► LeaderStream ══ Propose stream ══► leader ─► ProposeForwarded
//!        ▲                     │ several batches in flight, each with a sequence number and a deadline
//!        └──── one outcome ◄───┘
//! ```
//!
//! Each batch has exactly one outcome. It is *refused* when it was definitely not proposed: it was never sent, or the
//! leader says so. It is *unknown* when it was sent without a response. A forwarded batch is never forwarded again.

mod client;
mod codec;
mod server;

use std::sync::{Arc, Mutex, PoisonError};

use bytes::Bytes;
use livedrop_domain::Outcome;
use livedrop_telemetry::TraceContext;
use tokio::time::Instant;

use self::client::LeaderStream;
pub(super) use self::server::ForwardService;
use super::consensus::Consensus;

/// Most batches in flight on one stream; more wait until their deadline.
const BATCHES_MAX: usize = 64;
/// Most bytes of a batch's commands: more than the maximum of `batch.max_bytes` plus one command.
pub const BATCH_BYTES_MAX: usize = 8 << 20;

/// The outcome of a forwarded batch.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ForwardOutcome {
    /// Applied, with one outcome per request, in order.
    Answered(Vec<Outcome>),
    /// Definitely not proposed.
    Refused(Refusal),
    /// It may have been applied, or still be.
    Unknown,
}

/// Why a batch was definitely not proposed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum Refusal {
    #[error("the node is not the leader")]
    NotLeader { leader: Option<u64> },
    #[error("no leader with a quorum was reached")]
    NoQuorum,
    #[error("too many commands are under way")]
    Overloaded,
    #[error("too little time was left to propose it")]
    Expired,
    #[error("the node is stopping")]
    Stopping,
    #[error("the batch is larger than {BATCH_BYTES_MAX} bytes")]
    TooLarge,
    #[error("the leader cannot be reached")]
    Unreachable,
}

/// A batch from another node.
#[derive(Debug)]
pub struct ForwardedBatch {
    /// The sending node.
    pub from: u64,
    /// Encoded as in the log.
    pub requests: Vec<Bytes>,
    /// For traced requests: the index in `requests`, and the parent span on the sending node.
    pub traced: Vec<(usize, TraceContext)>,
    pub deadline: Instant,
}

/// Proposes the batches of other nodes; implemented by the write path. It must not forward them again, but return
/// [`Refusal::NotLeader`] when this node does not lead.
#[tonic::async_trait]
pub trait ProposeForwarded: Send + Sync + 'static {
    async fn propose_forwarded(&self, batch: ForwardedBatch) -> ForwardOutcome;
}

/// Sends batches to the current leader over one stream. Cheap to share.
pub struct Forwarder {
    consensus: Consensus,
    stream: Mutex<Option<Arc<LeaderStream>>>,
}

impl Forwarder {
    pub(super) fn new(consensus: Consensus) -> Self {
        Self { consensus, stream: Mutex::new(None) }
    }

    /// Has the leader propose `requests` (encoded) as one batch, and waits for the outcome until `deadline`.
    ///
    /// Fails immediately when no leader is known or this node leads; there are no retries. If the caller gives up
    /// earlier, the outcome is unknown.
    pub async fn forward(&self, requests: Vec<Bytes>, deadline: Instant) -> ForwardOutcome {
        self.forward_traced(requests, Vec::new(), deadline).await
    }

    /// Like [`forward`](Forwarder::forward); `traced` holds the parent spans of requests by their index.
    pub async fn forward_traced(
        &self,
        requests: Vec<Bytes>,
        traced: Vec<(usize, TraceContext)>,
        deadline: Instant,
    ) -> ForwardOutcome {
        let bytes: usize = requests.iter().map(Bytes::len).sum();
        if bytes > BATCH_BYTES_MAX {
            return ForwardOutcome::Refused(Refusal::TooLarge);
        }

        let leadership = self.consensus.leadership().borrow().clone();
        let Some(leader) = leadership.leader else {
            return ForwardOutcome::Refused(Refusal::NotLeader { leader: None });
        };
        if leadership.is_leader {
            return ForwardOutcome::Refused(Refusal::NotLeader { leader: Some(leader) });
        }

        let Some(stream) = self.stream_to(leader) else {
            return ForwardOutcome::Refused(Refusal::Unreachable);
        };
        stream.send(requests, traced, bytes, deadline).await
    }

    /// The open stream to `leader`, or a new one. The stream to a former leader ends by itself after its last response.
    fn stream_to(&self, leader: u64) -> Option<Arc<LeaderStream>> {
        let mut current = self.stream.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(stream) = current.as_ref()
            && stream.is_open_to(leader)
        {
            return Some(stream.clone());
        }

        let link = self.consensus.link(leader)?;
        let stream = Arc::new(LeaderStream::open(leader, link));
        *current = Some(stream.clone());
        Some(stream)
    }
}
