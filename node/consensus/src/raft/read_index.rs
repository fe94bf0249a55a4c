//! The index that a linearizable read must wait for, determined in rounds that many reads share.
//!
//! ```text
//!  reads   a b c        d e f g          h
//!          └─┬─┘        └──┬──┘          │
//!  rounds    [── 1 ──]     [──── 2 ────] [── 3 ──]
//! ```
//!
//! A round starts after all of its reads have arrived, so its result is never older than they are. Reads that arrive
//! during a round share the next one. On the leader a round confirms its leadership with a quorum; on a follower it asks
//! the leader.

use std::future::Future;
use std::sync::Arc;
use std::time::Duration;

use livedrop_domain::checking::fault_injection::{self, Bug};
use livedrop_proto::raft as pb;
use livedrop_store::types::Raft;
use openraft::LinearizerOption;
use openraft::async_runtime::watch::WatchReceiver;
use openraft::errors::{LinearizableReadError, RaftError};
use tokio::sync::{mpsc, oneshot};
use tokio::time::{Instant, timeout, timeout_at};

use super::network::describe;
use super::peer_client::link;
use super::peers::Peers;

/// Most reads that may wait for the next round; more are rejected.
const READS_MAX: usize = 16 * 1024;
/// The next round waits for the current one at most this long, so that distant nodes or a frozen leader do not hold it up.
const OVERLAP_AFTER: Duration = Duration::from_millis(100);

/// Why no index was determined.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum ReadError {
    #[error("no leader is available")]
    NotLeader { leader: Option<u64> },
    #[error("the leader has no quorum")]
    NoQuorum,
    #[error("the leader cannot be reached: {0}")]
    Unreachable(String),
    #[error("the deadline passed")]
    TimedOut,
    #[error("too many reads are waiting")]
    Overloaded,
    #[error("the node is stopping")]
    Stopped,
}

/// The rounds of one node. Cheap to clone.
#[derive(Clone)]
pub(super) struct ReadIndex {
    pending: mpsc::Sender<PendingRead>,
}

struct PendingRead {
    deadline: Instant,
    sender: oneshot::Sender<Result<u64, ReadError>>,
}

impl ReadIndex {
    /// Runs rounds of `ask`, which receives its deadline.
    pub(super) fn start<F, Asking>(ask: F) -> Self
    where
        F: Fn(Instant) -> Asking + Send + 'static,
        Asking: Future<Output = Result<u64, ReadError>> + Send + 'static,
    {
        let (pending, reads) = mpsc::channel(READS_MAX);
        tokio::spawn(run(reads, ask));
        Self { pending }
    }

    /// The result of the next round.
    pub(super) async fn next_round(&self, deadline: Instant) -> Result<u64, ReadError> {
        let (sender, result) = oneshot::channel();
        self.pending.try_send(PendingRead { deadline, sender }).map_err(|error| match error {
            mpsc::error::TrySendError::Full(_) => ReadError::Overloaded,
            mpsc::error::TrySendError::Closed(_) => ReadError::Stopped,
        })?;

        match timeout_at(deadline, result).await {
            Ok(Ok(result)) => result,
            Ok(Err(_ended)) => Err(ReadError::Stopped),
            Err(_) => Err(ReadError::TimedOut),
        }
    }
}

async fn run<F, Asking>(mut reads: mpsc::Receiver<PendingRead>, ask: F)
where
    F: Fn(Instant) -> Asking,
    Asking: Future<Output = Result<u64, ReadError>> + Send + 'static,
{
    let mut round = Vec::new();
    while reads.recv_many(&mut round, READS_MAX).await > 0 {
        let Some(last_deadline) = round.iter().map(|read| read.deadline).max() else {
            continue;
        };

        let asking = timeout_at(last_deadline, ask(last_deadline));
        let waiting = std::mem::take(&mut round);
        let mut answering = Box::pin(async move {
            let result = asking.await.unwrap_or(Err(ReadError::TimedOut));
            for read in waiting {
                // The reader may have given up.
                let _ = read.sender.send(result.clone());
            }
        });
        if timeout(OVERLAP_AFTER, &mut answering).await.is_err() {
            tokio::spawn(answering);
        }
    }
}

/// A round on the leader: a quorum confirms that this node still leads, by responding to a later message.
pub(super) async fn confirm_quorum(raft: Raft, until: Instant) -> Result<u64, ReadError> {
    if fault_injection::is_active(Bug::UncheckedLeader) {
        let applied = raft.data_metrics().borrow_watched().last_applied;
        return Ok(applied.map_or(0, |id| id.index));
    }

    let wait = until.saturating_duration_since(Instant::now());
    let option = LinearizerOption::new(Some(Duration::ZERO), true).with_wait_timeout(wait);
    match raft.get_read_log_id(option).await {
        Ok((read, _applied)) => Ok(read.index()),
        Err(RaftError::APIError(LinearizableReadError::ForwardToLeader(forward))) => {
            Err(ReadError::NotLeader { leader: forward.leader_id })
        }
        Err(RaftError::APIError(LinearizableReadError::QuorumNotEnough(_))) => Err(ReadError::NoQuorum),
        Err(RaftError::Fatal(_)) => Err(ReadError::Stopped),
    }
}

/// A round on a follower: asks the leader.
pub(super) async fn ask_leader_for_index(raft: Raft, peers: Arc<Peers>, until: Instant) -> Result<u64, ReadError> {
    use pb::read_index_response::Result as PbResult;

    let current_leader = raft.server_metrics().borrow_watched().current_leader;
    let Some(leader) = current_leader else {
        return Err(ReadError::NotLeader { leader: None });
    };
    if leader == peers.identity().node_id {
        return Err(ReadError::NotLeader { leader: Some(leader) });
    }

    let mut client = link(&raft, &peers, leader).ok_or(ReadError::NotLeader { leader: Some(leader) })?.raft();
    let remaining_ms = until.saturating_duration_since(Instant::now()).as_millis() as u64;
    let response = client.read_index(pb::ReadIndexRequest { remaining_ms }).await;
    let response = response.map_err(|status| ReadError::Unreachable(describe(&status)))?;

    match response.into_inner().result {
        Some(PbResult::Index(index)) => Ok(index),
        Some(PbResult::NotLeader(other)) if other.leader == 0 => Err(ReadError::NotLeader { leader: None }),
        Some(PbResult::NotLeader(other)) => Err(ReadError::NotLeader { leader: Some(other.leader) }),
        Some(PbResult::NoQuorum(_)) => Err(ReadError::NoQuorum),
        None => Err(ReadError::Unreachable("the response is empty".to_owned())),
    }
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;
    use std::sync::atomic::{AtomicU64, Ordering};

    use tokio::sync::Notify;

    use super::*;

    #[tokio::test]
    async fn reads_that_arrive_during_a_round_share_the_next() {
        let rounds = Arc::new(AtomicU64::new(0));
        let (begun, go) = (Arc::new(Notify::new()), Arc::new(Notify::new()));
        let index = {
            let (rounds, begun, go) = (rounds.clone(), begun.clone(), go.clone());
            ReadIndex::start(move |_| {
                let (rounds, begun, go) = (rounds.clone(), begun.clone(), go.clone());
                async move {
                    begun.notify_one();
                    go.notified().await;
                    Ok(rounds.fetch_add(1, Ordering::SeqCst) + 1)
                }
            })
        };
        let deadline = Instant::now() + Duration::from_secs(10);
        let read = || {
            tokio::spawn({
                let index = index.clone();
                async move { index.next_round(deadline).await }
            })
        };
        let first = read();
        begun.notified().await;
        let (arrived, later) = (index.pending.capacity(), [read(), read(), read()]);
        while index.pending.capacity() > arrived - later.len() {
            tokio::task::yield_now().await;
        }
        go.notify_one();
        assert_eq!(first.await.unwrap(), Ok(1));
        go.notify_one();
        for read in later {
            assert_eq!(read.await.unwrap(), Ok(2));
        }
    }

    #[tokio::test]
    async fn a_hanging_round_does_not_hold_up_the_next() {
        let rounds = Arc::new(AtomicU64::new(0));
        let index = ReadIndex::start({
            let rounds = rounds.clone();
            move |_| {
                let round = rounds.fetch_add(1, Ordering::SeqCst);
                async move {
                    if round == 0 {
                        std::future::pending::<()>().await;
                    }
                    Ok(round)
                }
            }
        });
        let deadline = Instant::now() + Duration::from_secs(10);
        let mut hanging = std::pin::pin!(index.next_round(deadline));
        while rounds.load(Ordering::SeqCst) == 0 {
            assert!(futures_util::poll!(&mut hanging).is_pending());
            tokio::task::yield_now().await;
        }
        assert_eq!(index.next_round(deadline).await, Ok(1));
        assert!(futures_util::poll!(&mut hanging).is_pending());
    }

    #[tokio::test]
    async fn a_read_fails_at_its_deadline() {
        let index = ReadIndex::start(|_| std::future::pending());
        assert_eq!(index.next_round(Instant::now() + Duration::from_millis(5)).await, Err(ReadError::TimedOut));
    }
}
