//! The write path: batches commands, proposes them here or forwards them to the leader, and returns their outcomes.
//!
//! A batch costs nearly the same for one command as for a hundred: one consensus round and one sync per node. Commands
//! that arrive while a batch is in flight go into the next one. So an idle node adds no delay, and under load more commands
//! share one log entry.
//!
//! A command waits in its `lane` of the `queue`, the `batcher` takes it into a batch, and the `submitter` gets that into
//! the log.
//!
//! ```text
//!  propose ─┐                   ┌─ this node leads ────► one raft entry ──► outcomes
//!           ├─► queue ─► batch ─┤
//! forwarded ┘                   └─ another node leads ─► forward stream ──► outcomes      (never forwarded twice)
//! ```

mod batcher;
mod lane;
mod queue;
mod submitter;
mod trace;

use std::sync::atomic::AtomicUsize;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use bytes::Bytes;
use futures_util::future::BoxFuture;
use livedrop_domain::storage::codec;
use livedrop_domain::{Command, Outcome, Request};
use livedrop_telemetry::{Telemetry, TraceContext};
use metrics::Counter;
use tokio::runtime::Handle;
use tokio::sync::oneshot;
use tokio::time::Instant;
use tokio_util::sync::CancellationToken;

use self::lane::Lane;
use self::submitter::Submitter;
use self::trace::BatchTracer;
use crate::clock::EntryClock;
use crate::disk::DiskHealth;
use crate::health::Symptom;
use crate::raft::{Consensus, ForwardOutcome, ForwardedBatch, ProposeForwarded, Refusal};

/// Why a command has no outcome.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum ProposeError {
    /// Not applied, and never will be: no leader with a quorum was found in time.
    #[error("no quorum of nodes could be reached; nothing was done")]
    NoQuorum,
    /// Not applied, and never will be: the queue is full, or the cluster is too slow for the deadline.
    #[error("too many requests wait already; nothing was done")]
    Overloaded,
    /// Not applied, and never will be: a majority of the nodes has no free disk space.
    #[error("too many nodes have no room on their disks; nothing was done")]
    DiskFull,
    /// Not applied, and never will be: this node is unfit, whatever the state of the others.
    #[error("the disk of this node hangs; nothing was done")]
    DiskHangs,
    /// It may have been applied, or still be. A retry with the same idempotency key settles it.
    #[error("the outcome is not known")]
    Unknown,
}

impl ProposeError {
    /// The error of a request that has run out of time without an effect.
    pub(crate) fn out_of_time(consensus: &Consensus) -> Self {
        if consensus.health().has_symptom(Symptom::DiskHangs) {
            return ProposeError::DiskHangs;
        }
        if consensus.knows_quorum() { ProposeError::Overloaded } else { ProposeError::NoQuorum }
    }
}

/// Limits of the write path.
#[derive(Debug, Clone)]
pub struct WritePathLimits {
    /// Most commands per log entry.
    pub batch_commands: usize,
    /// Most bytes per log entry, not counting the last command.
    pub batch_bytes: usize,
    /// With this many queued commands, the longest lanes take no more. With twice as many, none does.
    pub queue_commands: usize,
    /// A lane takes no more commands while its oldest has waited for this long.
    pub queue_wait: Duration,
    /// Most batches in flight, apart from small ones on a slow cluster.
    pub in_flight: usize,
    /// Deadline of a command, from enqueueing to its outcome.
    pub deadline: Duration,
}

/// Proposes the commands of requests. Implemented by [`Proposer`], and for tests by an in-memory state machine.
pub trait Propose: Send + Sync {
    /// Proposes a command and returns its outcome, within the deadline. `within` is the parent span of a traced request.
    ///
    /// The errors are checked in this order: `DiskFull`, unless the command changes the members, then `Overloaded`, and
    /// then `NoQuorum` or `Unknown`.
    fn propose_traced(
        &self,
        request: Request,
        within: Option<TraceContext>,
    ) -> BoxFuture<'_, Result<Outcome, ProposeError>>;
}

/// The entry point of the write path.
#[derive(Clone)]
pub struct Proposer {
    queue: Arc<batcher::Sender>,
    refused: Counter,
    deadline: Duration,
    disk: Arc<DiskHealth>,
    clock: EntryClock,
}

/// One or more commands that wait for a batch.
struct Item {
    requests: Vec<Bytes>,
    /// The state machine applies it only once, however often it is proposed.
    idempotent: bool,
    /// An earlier attempt may have reached the log.
    maybe_proposed: bool,
    enqueued_at: Instant,
    deadline: Instant,
    responder: Responder,
    /// For traced requests: the index in `requests`, and the span of the time on this node.
    traced: Vec<(usize, TraceContext)>,
}

impl Item {
    fn commands(&self) -> usize {
        self.requests.len()
    }

    fn bytes(&self) -> usize {
        self.requests.iter().map(Bytes::len).sum()
    }

    fn is_forwarded(&self) -> bool {
        matches!(self.responder, Responder::Peer(..))
    }

    /// Whether its outcome would probably come after its deadline, if a batch takes as long as `round`. A refusal is
    /// then better than an unknown outcome.
    fn is_too_late(&self, now: Instant, round: Duration) -> bool {
        if self.maybe_proposed {
            return now >= self.deadline;
        }

        // New commands are always tried, since only they can show that batches have become quick again.
        let allowed = self.deadline.saturating_duration_since(self.enqueued_at);
        let needed = (round + round / 2).clamp(allowed / 8, allowed / 2);
        now + needed >= self.deadline
    }
}

/// Where the outcomes of an item go.
enum Responder {
    Caller(oneshot::Sender<Result<Outcome, ProposeError>>),
    /// Another node, by its id.
    Peer(u64, oneshot::Sender<ForwardOutcome>),
    /// Its deadline has passed while its batch is still in flight.
    Answered,
}

impl Proposer {
    /// Starts batching and the comparison of clocks on the current runtime; they end with the last proposer. `callers` is
    /// the runtime of the callers, where all outcomes of a batch are delivered together.
    pub fn start(consensus: Consensus, limits: WritePathLimits, callers: Handle, telemetry: Telemetry) -> Self {
        let (queue, batcher) = batcher::new(limits.clone());
        let deadline = limits.deadline;
        let refused = metrics::counter!("livedrop_propose_refused_total");
        let forwarder = consensus.forwarder();
        let disk = consensus.disk().clone();
        let tracer = BatchTracer::new(consensus.clone(), telemetry);
        let clock = EntryClock::default();

        let stop_watching = CancellationToken::new();
        tokio::spawn(crate::clock::watch(consensus.clone(), consensus.reader().clone(), stop_watching.clone()));

        let submitter = Arc::new(Submitter {
            consensus,
            forwarder,
            caller_runtime: callers,
            tracer,
            clock: clock.clone(),
            refused: refused.clone(),
            last_rounds: Mutex::default(),
            leaderless_at: Mutex::default(),
            commands_under_way: AtomicUsize::new(0),
            _watching_clocks: stop_watching.drop_guard(),
        });
        tokio::spawn(batcher.run(submitter));

        Proposer { queue: Arc::new(queue), refused, deadline, disk, clock }
    }

    /// The clock for timestamps of entries.
    pub(crate) fn clock(&self) -> &EntryClock {
        &self.clock
    }

    /// Like [`propose_traced`](Propose::propose_traced), for a command that is not traced.
    pub async fn propose(&self, request: Request) -> Result<Outcome, ProposeError> {
        self.propose_traced(request, None).await
    }

    fn enqueue(&self, lane: Lane, item: Item) -> Result<(), ProposeError> {
        let commands = item.commands();
        if !self.queue.push(lane, item) {
            self.refused.increment(commands as u64);
            return Err(ProposeError::Overloaded);
        }
        Ok(())
    }
}

impl Propose for Proposer {
    fn propose_traced(
        &self,
        request: Request,
        within: Option<TraceContext>,
    ) -> BoxFuture<'_, Result<Outcome, ProposeError>> {
        Box::pin(async move {
            // The members may still change, so that nodes with free space can replace the full ones.
            if self.disk.refuses_writes() && !matches!(request.command, Command::Members(_)) {
                return Err(ProposeError::DiskFull);
            }

            let (sender, outcome) = oneshot::channel();
            let enqueued_at = Instant::now();
            let traced = match within {
                Some(parent) => vec![(0, parent.child())],
                None => Vec::new(),
            };
            let item = Item {
                idempotent: request.idempotency.is_some(),
                maybe_proposed: false,
                requests: vec![codec::encode(&request).into()],
                enqueued_at,
                deadline: enqueued_at + self.deadline,
                responder: Responder::Caller(sender),
                traced,
            };

            self.enqueue(Lane::of(&request.command), item)?;
            outcome.await.unwrap_or(Err(ProposeError::Unknown))
        })
    }
}

/// Batches that other nodes forward to this leader.
#[tonic::async_trait]
impl ProposeForwarded for Proposer {
    async fn propose_forwarded(&self, batch: ForwardedBatch) -> ForwardOutcome {
        let ForwardedBatch { from, requests, traced, deadline } = batch;
        let (sender, outcome) = oneshot::channel();
        let responder = Responder::Peer(from, sender);
        let traced = traced.into_iter().map(|(request, within)| (request, within.child())).collect();
        let enqueued_at = Instant::now();
        let item =
            Item { requests, idempotent: false, maybe_proposed: false, enqueued_at, deadline, responder, traced };

        if self.enqueue(Lane::Forwarded, item).is_err() {
            return ForwardOutcome::Refused(Refusal::Overloaded);
        }
        outcome.await.unwrap_or(ForwardOutcome::Unknown)
    }
}

#[cfg(test)]
mod tests {
    use std::pin::pin;
    use std::task::Poll;

    use futures_util::poll;
    use livedrop_domain::machine::scheduler;
    use livedrop_domain::operating::members;

    use super::*;
    use crate::disk::DiskAlarms;

    pub(super) const MS: Duration = Duration::from_millis(1);

    pub(super) fn limits(batch_commands: usize, queue_commands: usize) -> WritePathLimits {
        WritePathLimits {
            batch_commands,
            batch_bytes: 1 << 20,
            queue_commands,
            queue_wait: 500 * MS,
            in_flight: 1,
            deadline: 1_800 * MS,
        }
    }

    /// An item with one request for each letter.
    pub(super) fn item(letters: &str, enqueued_at: Instant) -> Item {
        Item {
            requests: letters.bytes().map(|letter| vec![letter].into()).collect(),
            idempotent: true,
            maybe_proposed: false,
            enqueued_at,
            deadline: enqueued_at + 1_800 * MS,
            responder: Responder::Answered,
            traced: Vec::new(),
        }
    }

    #[tokio::test]
    async fn full_disks_refuse_all_but_changes_of_members() {
        let disk = Arc::new(DiskHealth::default());
        let full = DiskAlarms { full: true, slow: false };
        disk.update_peers(1, &[1, 2, 3].into(), &[(2, full), (3, full)].into());
        let (sender, mut batcher) = batcher::new(limits(10, 10));
        let proposer = Proposer {
            queue: Arc::new(sender),
            refused: Counter::noop(),
            deadline: Duration::ZERO,
            disk,
            clock: EntryClock::default(),
        };

        for (command, is_refused) in [
            (Command::Scheduler(scheduler::Tick::new(1)), true),
            (members::Command::Remove(members::Remove { node_id: 2 }).into(), false),
        ] {
            let outcome = poll!(pin!(proposer.propose(Request::new("r", command))));
            assert_eq!(matches!(outcome, Poll::Ready(Err(ProposeError::DiskFull))), is_refused);
            assert_eq!(batcher.take_batch().is_empty(), is_refused);
        }
    }
}
