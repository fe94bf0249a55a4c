//! The write path: batches commands, proposes them here or forwards them to the leader, and returns their outcomes.
//!
//! A batch costs nearly the same for one command as for a hundred: one consensus round and one sync per node. Commands
//! that arrive while a batch is in flight go into the next one. So an idle node adds no delay, and under load more commands
//! share one log entry.
//!
//! Retries apply to a whole batch, until its deadline:
//! - it was definitely not proposed (no leader, or the leader has changed): wait for a leader and retry;
//! - it may have been proposed: retry the commands with an idempotency key, since the state machine applies a key
//!   only once; the others fail with [`ProposeError::Unknown`].
//!
//! ```text
//!  propose ─┐                   ┌─ this node leads ────► one raft entry ──► outcomes
//!           ├─► queue ─► batch ─┤
//! forwarded ┘                   └─ another node leads ─► forward stream ──► outcomes      (never forwarded twice)
//! ```

mod trace;

use std::collections::VecDeque;
use std::sync::atomic::{AtomicU64, AtomicUsize, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use bytes::Bytes;
use futures_util::future::BoxFuture;
use livedrop_domain::batch::BatchBuilder;
use livedrop_domain::fault_injection::{self, Bug};
use livedrop_domain::{Command, Outcome, Request, codec};
use metrics::{Counter, Gauge};
use tokio::runtime::Handle;
use tokio::sync::{Notify, Semaphore, oneshot, watch};
use tokio::time::Instant;
use tokio_util::sync::{CancellationToken, DropGuard};

use self::trace::{BatchFailure, BatchTrace, BatchTracer};
use crate::clock::EntryClock;
use crate::disk::DiskHealth;
use crate::raft::{Consensus, ForwardOutcome, ForwardedBatch, Forwarder, Leadership, ProposeForwarded, Refusal};
use crate::telemetry::{Telemetry, TraceContext};

/// Why a command has no outcome.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum ProposeError {
    /// Not applied, and never will be: no leader with a quorum was found in time.
    #[error("no quorum of nodes could be reached; nothing was done")]
    NoQuorum,
    /// Not applied, and never will be: the queue is full.
    #[error("too many requests wait already; nothing was done")]
    Overloaded,
    /// Not applied, and never will be: a majority of the nodes has no free disk space.
    #[error("too many nodes have no room on their disks; nothing was done")]
    DiskFull,
    /// It may have been applied, or still be. A retry with the same idempotency key settles it.
    #[error("the outcome is not known")]
    Unknown,
}

/// Limits of the write path.
#[derive(Debug, Clone)]
pub struct WritePathLimits {
    /// Most commands per log entry.
    pub batch_commands: usize,
    /// Most bytes per log entry, not counting the last command.
    pub batch_bytes: usize,
    /// Most queued commands; more are rejected.
    pub queue_commands: usize,
    /// The longest estimated queue time; commands that would wait longer are rejected.
    pub queue_wait: Duration,
    /// Most batches in flight.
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
    queue: Queue<Item>,
    admission: AdmissionControl,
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
}

/// Where the outcomes of an item go.
enum Responder {
    Caller(oneshot::Sender<Result<Outcome, ProposeError>>),
    /// Another node, by its id.
    Peer(u64, oneshot::Sender<ForwardOutcome>),
}

impl Proposer {
    /// Starts batching and the comparison of clocks on the current runtime; they end with the last proposer. `callers` is
    /// the runtime of the callers, where all outcomes of a batch are delivered together.
    pub fn start(consensus: Consensus, limits: WritePathLimits, callers: Handle, telemetry: Telemetry) -> Self {
        let (queue, batcher) = queue(limits.queue_commands);
        let deadline = limits.deadline;
        let admission = AdmissionControl::new(limits.queue_wait, limits.batch_commands);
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
            executes_ahead: limits.in_flight == 1,
            _watching_clocks: stop_watching.drop_guard(),
        });
        tokio::spawn(run_batcher(submitter, batcher, DrainRate::new(admission.clone()), limits));

        Proposer { queue, admission, deadline, disk, clock }
    }

    /// The clock for timestamps of entries.
    pub(crate) fn clock(&self) -> &EntryClock {
        &self.clock
    }

    /// Like [`propose_traced`](Propose::propose_traced), for a command that is not traced.
    pub async fn propose(&self, request: Request) -> Result<Outcome, ProposeError> {
        self.propose_traced(request, None).await
    }

    /// Queues an item, or returns it when it would wait too long or the queue is full.
    fn enqueue(&self, item: Item) -> Result<(), Item> {
        let commands = item.commands();
        if !self.admission.try_admit(commands) {
            return Err(item);
        }
        self.queue.push(item).inspect_err(|_| self.admission.reject(commands))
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

            self.enqueue(item).map_err(|_| ProposeError::Overloaded)?;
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

        if self.enqueue(item).is_err() {
            return ForwardOutcome::Refused(Refusal::Overloaded);
        }
        outcome.await.unwrap_or(ForwardOutcome::Unknown)
    }
}

/// Admission control: estimates how long a new command would wait for its batch. Shared by the producers and the
/// batching task.
///
/// The drain rate is measured with full, consecutive batches only; smaller ones reflect the arrival rate instead. A long
/// queue would delay every command and would persist, because clients retry after timeouts. So commands that would wait
/// too long are rejected immediately.
#[derive(Clone)]
struct AdmissionControl(Arc<AdmissionState>);

struct AdmissionState {
    /// Queued commands.
    queued: AtomicUsize,
    /// Largest batch size: this many commands never wait for more than one batch.
    batch_max: usize,
    /// Commands per second in full batches; 0 until measured.
    drained_per_second: AtomicU64,
    wait_max: Duration,
    queue_gauge: Gauge,
    rejected_counter: Counter,
}

impl AdmissionControl {
    fn new(wait_max: Duration, batch_max: usize) -> Self {
        AdmissionControl(Arc::new(AdmissionState {
            batch_max,
            queued: AtomicUsize::new(0),
            drained_per_second: AtomicU64::new(0),
            wait_max,
            queue_gauge: metrics::gauge!("livedrop_propose_queue_commands"),
            rejected_counter: metrics::counter!("livedrop_propose_refused_total"),
        }))
    }

    /// Admits new commands. Returns `false` if they would wait too long and must not be queued.
    fn try_admit(&self, commands: usize) -> bool {
        let ahead = self.0.queued.fetch_add(commands, Ordering::Relaxed);
        if ahead >= self.0.batch_max && self.estimated_wait(ahead) > self.0.wait_max {
            self.reject(commands);
            return false;
        }
        true
    }

    /// Reverts the admission of commands that could not be queued.
    fn reject(&self, commands: usize) {
        self.0.queued.fetch_sub(commands, Ordering::Relaxed);
        self.0.rejected_counter.increment(commands as u64);
    }

    /// The estimated time until `commands` have left the queue.
    fn estimated_wait(&self, commands: usize) -> Duration {
        match self.0.drained_per_second.load(Ordering::Relaxed) {
            0 => Duration::ZERO,
            per_second => Duration::from_micros(commands as u64 * 1_000_000 / per_second),
        }
    }
}

/// Creates a queue for at most `limit` items.
///
/// The callers append to one list, and the batcher takes it over as a whole. A channel would cost a permit and a
/// receive operation for each item.
fn queue<T>(limit: usize) -> (Queue<T>, Batcher<T>) {
    let list = List { items: VecDeque::new(), taken: 0, wake_at: usize::MAX, is_closed: false };
    let shared = Arc::new(SharedList { list: Mutex::new(list), limit, woken: Notify::new() });

    let queue = Queue(Arc::new(Callers(shared.clone())));
    let batcher = Batcher { shared, taken: VecDeque::new(), last_batch_len: 1 };
    (queue, batcher)
}

/// The list between the callers and the batcher.
struct SharedList<T> {
    list: Mutex<List<T>>,
    limit: usize,
    woken: Notify,
}

struct List<T> {
    items: VecDeque<T>,
    /// Items that the batcher has taken over and not sent yet; they count towards the limit.
    taken: usize,
    /// The batcher waits until the list has this many items.
    wake_at: usize,
    /// The callers or the batcher are gone.
    is_closed: bool,
}

impl<T> SharedList<T> {
    fn lock(&self) -> MutexGuard<'_, List<T>> {
        self.list.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Returns when the list has this many items, or all callers are gone.
    async fn wait_for_items(&self, items: usize) {
        loop {
            {
                let mut list = self.lock();
                if list.items.len() >= items || list.is_closed {
                    list.wake_at = usize::MAX;
                    return;
                }
                list.wake_at = items;
            }
            self.woken.notified().await;
        }
    }
}

/// The callers' half.
struct Queue<T>(Arc<Callers<T>>);

impl<T> Clone for Queue<T> {
    fn clone(&self) -> Self {
        Queue(self.0.clone())
    }
}

impl<T> Queue<T> {
    /// Queues an item, or returns it when the queue is full or has no batcher.
    fn push(&self, item: T) -> Result<(), T> {
        let Callers(shared) = &*self.0;
        let mut list = shared.lock();
        if list.is_closed || list.items.len() + list.taken >= shared.limit {
            return Err(item);
        }
        list.items.push_back(item);

        // The batcher is woken once per batch, not once per item.
        if list.items.len() >= list.wake_at {
            list.wake_at = usize::MAX;
            drop(list);
            shared.woken.notify_one();
        }
        Ok(())
    }
}

/// Ends the batcher when the last queue is dropped.
struct Callers<T>(Arc<SharedList<T>>);

impl<T> Drop for Callers<T> {
    fn drop(&mut self) {
        self.0.lock().is_closed = true;
        self.0.woken.notify_one();
    }
}

/// Takes batches from the queue and submits them, several at a time.
async fn run_batcher(
    submitter: Arc<Submitter>,
    mut batcher: Batcher<Item>,
    mut drain_rate: DrainRate,
    limits: WritePathLimits,
) {
    let in_flight = Arc::new(Semaphore::new(limits.in_flight));
    let mut next_item = None;
    loop {
        // The permit is acquired first, so that commands accumulate while all batches are in flight.
        let permit = in_flight.clone().acquire_owned().await.expect("the semaphore is never closed");

        if next_item.is_none() {
            next_item = batcher.recv().await;
        }
        let Some(first) = next_item else { return };
        batcher.wait_for_batch().await;

        let Batch { items, commands, left_over } = fill_batch(first, &mut batcher, &limits);
        next_item = left_over;
        batcher.record_batch(items.len());
        drain_rate.record_batch(commands, Instant::now());

        let submitter = submitter.clone();
        tokio::spawn(async move {
            submitter.submit(items).await;
            drop(permit);
        });
    }
}

/// The items that are submitted together.
struct Batch {
    items: Vec<Item>,
    commands: usize,
    /// An item that has left the queue but did not fit. It begins the next batch.
    left_over: Option<Item>,
}

/// Adds queued items to `first` until the batch is full or the queue is empty.
fn fill_batch(first: Item, batcher: &mut Batcher<Item>, limits: &WritePathLimits) -> Batch {
    let mut commands = first.commands();
    let mut bytes = first.bytes();
    let mut items = vec![first];

    while commands < limits.batch_commands && bytes < limits.batch_bytes {
        let Some(item) = batcher.try_recv() else { break };
        if commands + item.commands() > limits.batch_commands {
            return Batch { items, commands, left_over: Some(item) };
        }

        commands += item.commands();
        bytes += item.bytes();
        items.push(item);
    }
    Batch { items, commands, left_over: None }
}

/// The longest that a batch waits for more commands.
const MAX_BATCH_DELAY: Duration = Duration::from_millis(1);
/// Smaller batches are not worth waiting for.
const MIN_ITEMS_TO_WAIT_FOR: usize = 8;

/// The receiving half, which decides when a batch is ready.
///
/// Callers that received their outcomes together tend to send their next commands together, but not at exactly the same
/// time. If a batch left with the first of them, the others would wait for another round. So a batch waits briefly until
/// it is as large as the previous one (group commit, like PostgreSQL's `commit_siblings`). At low load nothing waits, and
/// neither does a batch that is already half complete, because then commands arrive independently of the outcomes.
struct Batcher<T> {
    shared: Arc<SharedList<T>>,
    /// What was taken over from the list, in order.
    taken: VecDeque<T>,
    /// Size of the previous batch.
    last_batch_len: usize,
}

impl<T> Batcher<T> {
    /// The first item of the next batch; `None` when all callers are gone.
    async fn recv(&mut self) -> Option<T> {
        if self.taken.is_empty() {
            self.shared.wait_for_items(1).await;
        }
        self.try_recv()
    }

    /// Returns when the queue is as long as the previous batch, or after a short timeout.
    async fn wait_for_batch(&mut self) {
        if self.last_batch_len < MIN_ITEMS_TO_WAIT_FOR {
            return;
        }

        // The first item of the batch has been received already.
        let missing = (self.last_batch_len - 1).saturating_sub(self.taken.len());
        if missing <= self.last_batch_len / 2 {
            return;
        }

        let waited = tokio::time::timeout(MAX_BATCH_DELAY, self.shared.wait_for_items(missing)).await;
        if waited.is_err() {
            self.shared.lock().wake_at = usize::MAX;
        }
    }

    /// The next queued item, without waiting.
    fn try_recv(&mut self) -> Option<T> {
        if self.taken.is_empty() {
            let mut list = self.shared.lock();
            std::mem::swap(&mut self.taken, &mut list.items);
            list.taken = self.taken.len();
        }
        self.taken.pop_front()
    }

    /// Records the size of the batch that leaves now.
    fn record_batch(&mut self, items: usize) {
        self.last_batch_len = items.max(1);
        self.shared.lock().taken = self.taken.len();
    }
}

impl<T> Drop for Batcher<T> {
    /// Drops the items too: otherwise their callers would wait forever.
    fn drop(&mut self) {
        let mut list = self.shared.lock();
        list.is_closed = true;
        let left = std::mem::take(&mut list.items);
        drop(list);
        drop(left);
    }
}

/// Weight of the moving average: each measurement counts for one part in this many.
const SMOOTHING: u64 = 8;

/// Measures the drain rate. Owned by the batching task.
struct DrainRate {
    admission: AdmissionControl,
    /// When the last batch left, if commands remained in the queue.
    last_batch_at: Option<Instant>,
}

impl DrainRate {
    fn new(admission: AdmissionControl) -> Self {
        DrainRate { admission, last_batch_at: None }
    }

    /// Records a batch that leaves the queue.
    fn record_batch(&mut self, commands: usize, now: Instant) {
        let AdmissionControl(admission) = &self.admission;
        let queued_before = admission.queued.fetch_sub(commands, Ordering::Relaxed);
        let still_queued = queued_before.saturating_sub(commands);
        admission.queue_gauge.set(still_queued as f64);

        if let Some(last_batch_at) = self.last_batch_at
            && commands >= admission.batch_max
        {
            let micros = now.saturating_duration_since(last_batch_at).as_micros().max(1) as u64;
            let measured = (commands as u64 * 1_000_000 / micros).max(1);
            let rate = match admission.drained_per_second.load(Ordering::Relaxed) {
                0 => measured,
                before => (before * (SMOOTHING - 1) + measured).div_ceil(SMOOTHING),
            };
            admission.drained_per_second.store(rate, Ordering::Relaxed);
        }

        self.last_batch_at = if still_queued > 0 { Some(now) } else { None };
    }
}

/// How long a former leader may still respond to a forwarded batch.
const FORMER_LEADER_GRACE: Duration = Duration::from_millis(100);
/// The pause between two attempts to submit a batch, unless leadership changes sooner.
const RETRY_PAUSE: Duration = Duration::from_millis(20);

/// Submits batches to the current leader.
struct Submitter {
    consensus: Consensus,
    forwarder: Forwarder,
    caller_runtime: Handle,
    tracer: BatchTracer,
    clock: EntryClock,
    /// With several batches in flight, it is not known which rows the next one will find.
    executes_ahead: bool,
    _watching_clocks: DropGuard,
}

/// The result of one attempt.
enum Attempt {
    Answered(Vec<Outcome>),
    /// Definitely not proposed.
    NotProposed,
    /// Definitely not proposed: the leader is overloaded.
    Overloaded,
    Unknown,
}

impl Submitter {
    /// Submits a batch and responds to all of its items.
    async fn submit(&self, mut items: Vec<Item>) {
        let mut leadership = self.consensus.leadership();
        let mut trace = self.tracer.start(&items);

        // An attempt ends at the earliest deadline of its items. After a stall their deadlines are milliseconds apart,
        // so every attempt would time out, and the next batch would wait as long and fail the same way. After a timeout
        // the next attempt therefore gets twice the time, and the items that do not have that much left are given up.
        let mut time_needed = Duration::ZERO;
        while !items.is_empty() {
            let deadline = items.iter().map(|item| item.deadline).min().expect("a batch is never empty");
            let last_deadline = items.iter().map(|item| item.deadline).max().expect("a batch is never empty");
            let began = Instant::now();
            // The cutoff stays well before the last deadline, so that the newest items are tried until they expire.
            let longest_time_left = last_deadline.saturating_duration_since(began);
            let cutoff = began + time_needed.min(longest_time_left / 2);

            let known = leadership.borrow_and_update().clone();
            if deadline <= cutoff {
                let (late, in_time) = items.into_iter().partition(|item| item.deadline <= cutoff);
                let refusal = if known.is_leader && !known.has_quorum { Refusal::NoQuorum } else { Refusal::Expired };
                self.reject(late, refusal, &mut trace);
                items = in_time;
                continue;
            }

            let attempt = match known.leader {
                // The time of entries does not go back by itself, so a leader first compares its clock with the others.
                Some(_) if known.is_leader && known.has_quorum && self.consensus.clock().is_checked() => {
                    self.propose_locally(&items, deadline, &mut trace).await
                }
                Some(leader) if !known.is_leader => {
                    // A forwarded batch is not forwarded again: its sender looks for the leader itself.
                    let (forwarded, own): (Vec<_>, Vec<_>) = items.into_iter().partition(Item::is_forwarded);
                    self.reject(forwarded, Refusal::NotLeader { leader: Some(leader) }, &mut trace);
                    items = own;
                    if items.is_empty() {
                        return;
                    }
                    self.forward(leader, &items, deadline, &mut trace).await
                }
                _ => Attempt::NotProposed,
            };

            match attempt {
                Attempt::Answered(outcomes) => return self.respond(items, outcomes, &mut trace),
                Attempt::NotProposed => {}
                Attempt::Overloaded => return self.reject(items, Refusal::Overloaded, &mut trace),
                Attempt::Unknown => {
                    if deadline <= Instant::now() {
                        time_needed = 2 * began.elapsed();
                    }
                    items = self.keep_idempotent(items, &mut trace);
                }
            }
            if items.is_empty() {
                return;
            }

            wait_before_retry(&mut leadership, deadline).await;
        }
    }

    /// Proposes the items as one log entry, on the leader.
    async fn propose_locally(&self, items: &[Item], deadline: Instant, trace: &mut BatchTrace) -> Attempt {
        trace.start_local_attempt();

        let mut batch = BatchBuilder::new();
        for request in items.iter().flat_map(|item| &item.requests) {
            batch.push(request);
        }
        let proposed_at = self.clock.stamp(self.consensus.clock().now());
        let payload = Bytes::from(batch.finish(proposed_at));

        if self.executes_ahead {
            let consensus = self.consensus.clone();
            let payload = payload.clone();
            tokio::spawn(async move {
                // Yielding lets the entry set off for the disk and the followers first.
                tokio::task::yield_now().await;
                consensus.execute_ahead(payload);
            });
        }

        let proposal = self.consensus.propose(payload);
        match tokio::time::timeout_at(deadline, proposal).await {
            Ok(Ok(outcomes)) => Attempt::Answered(outcomes),
            Ok(Err(error)) if error.certainly_not_proposed() => Attempt::NotProposed,
            Ok(Err(_)) | Err(_) if fault_injection::is_active(Bug::UnknownIsRefused) => Attempt::NotProposed,
            Ok(Err(_)) | Err(_) => Attempt::Unknown,
        }
    }

    /// Delivers the outcomes, as many per item as it has requests.
    fn respond(&self, items: Vec<Item>, outcomes: Vec<Outcome>, trace: &mut BatchTrace) {
        self.tracer.record_outcomes(&items, &outcomes, trace);

        let mut outcomes = outcomes.into_iter();
        let mut callers = Vec::with_capacity(items.len());
        for item in items {
            match item.responder {
                Responder::Caller(sender) => callers.push((sender, outcomes.next())),
                Responder::Peer(_, sender) => {
                    let of_item = outcomes.by_ref().take(item.requests.len()).collect();
                    let _closed = sender.send(ForwardOutcome::Answered(of_item));
                }
            }
        }
        if callers.is_empty() {
            return;
        }

        // The callers are woken from their own runtime, which saves a signal across threads for each of them.
        self.caller_runtime.spawn(async move {
            for (sender, outcome) in callers {
                let _closed = sender.send(outcome.ok_or(ProposeError::Unknown));
            }
        });
    }

    /// Sends the items to `leader`, on a follower.
    async fn forward(&self, leader: u64, items: &[Item], deadline: Instant, trace: &mut BatchTrace) -> Attempt {
        let requests = items.iter().flat_map(|item| item.requests.iter().cloned()).collect();
        let traced = trace.start_forwarded_attempt(leader, items);
        let outcome = tokio::select! {
            biased;
            outcome = self.forwarder.forward_traced(requests, traced, deadline) => outcome,
            () = self.leader_replaced(leader) => ForwardOutcome::Unknown,
        };
        self.tracer.record_forwarded(items, trace);

        match outcome {
            ForwardOutcome::Answered(outcomes) => Attempt::Answered(outcomes),
            ForwardOutcome::Refused(Refusal::Overloaded) => Attempt::Overloaded,
            ForwardOutcome::Refused(_) => Attempt::NotProposed,
            ForwardOutcome::Unknown => Attempt::Unknown,
        }
    }

    /// Returns shortly after a node other than `leader` has begun to lead. A leader that stepped down has responded by
    /// then. One that froze or lost power never will, and its broken connections are not detected at once.
    async fn leader_replaced(&self, leader: u64) {
        let mut leadership = self.consensus.leadership();
        let is_replaced = leadership.wait_for(|seen| seen.leader.is_some_and(|now| now != leader)).await.is_ok();
        if is_replaced {
            tokio::time::sleep(FORMER_LEADER_GRACE).await;
        } else {
            // Consensus has ended, and the process will end too.
            std::future::pending::<()>().await;
        }
    }

    /// Rejects items that were not proposed. They are not retried at an overloaded leader, which would only add load.
    fn reject(&self, items: Vec<Item>, refusal: Refusal, trace: &mut BatchTrace) {
        for item in items {
            // An earlier attempt may still be applied.
            let failure = if item.maybe_proposed { BatchFailure::Unknown } else { BatchFailure::Refused(refusal) };
            self.tracer.record_failure(&item, &failure, trace);

            match item.responder {
                Responder::Caller(sender) => {
                    let error = if item.maybe_proposed {
                        ProposeError::Unknown
                    } else if refusal == Refusal::Overloaded {
                        ProposeError::Overloaded
                    } else {
                        ProposeError::NoQuorum
                    };
                    let _closed = sender.send(Err(error));
                }
                Responder::Peer(_, sender) => {
                    let _closed = sender.send(ForwardOutcome::Refused(refusal));
                }
            }
        }
    }

    /// Fails the items that may have been proposed and have no idempotency key; returns the others for a retry.
    fn keep_idempotent(&self, items: Vec<Item>, trace: &mut BatchTrace) -> Vec<Item> {
        let mut repeatable = Vec::new();
        for item in items {
            if item.idempotent && !item.is_forwarded() {
                repeatable.push(Item { maybe_proposed: true, ..item });
                continue;
            }

            self.tracer.record_failure(&item, &BatchFailure::Unknown, trace);
            match item.responder {
                Responder::Caller(sender) => {
                    let _closed = sender.send(Err(ProposeError::Unknown));
                }
                Responder::Peer(_, sender) => {
                    let _closed = sender.send(ForwardOutcome::Unknown);
                }
            }
        }
        repeatable
    }
}

/// Waits until leadership changes, a short pause has passed, or `deadline` is reached.
async fn wait_before_retry(leadership: &mut watch::Receiver<Leadership>, deadline: Instant) {
    let retry_at = deadline.min(Instant::now() + RETRY_PAUSE);
    let changed = tokio::time::timeout_at(retry_at, leadership.changed()).await;

    // After consensus has ended, `changed` fails immediately. Without this sleep, the retries would starve the task
    // that ends the process.
    if let Ok(Err(_ended)) = changed {
        tokio::time::sleep_until(retry_at).await;
    }
}

#[cfg(test)]
mod tests {
    use std::pin::pin;
    use std::task::Poll;

    use futures_util::poll;
    use livedrop_domain::{members, scheduler};

    use super::*;
    use crate::disk::DiskAlarms;

    fn drain_batch(batcher: &mut Batcher<u32>) -> usize {
        let items = 1 + std::iter::from_fn(|| batcher.try_recv()).count();
        batcher.record_batch(items);
        items
    }

    fn push(queue: &Queue<u32>, items: std::ops::Range<u32>) {
        items.for_each(|item| queue.push(item).expect("the queue has capacity"));
    }

    #[tokio::test]
    async fn a_single_item_does_not_wait() {
        let (queue, mut batcher) = queue(100);
        for item in 0..5 {
            push(&queue, item..item + 1);
            assert_eq!(batcher.recv().await, Some(item));
            assert!(poll!(pin!(batcher.wait_for_batch())).is_ready());
            assert_eq!(drain_batch(&mut batcher), 1);
        }
    }

    #[tokio::test]
    async fn a_batch_waits_until_it_is_as_large_as_the_previous_one() {
        let (queue, mut batcher) = queue(100);
        push(&queue, 0..20);
        batcher.recv().await;
        assert_eq!(drain_batch(&mut batcher), 20);

        push(&queue, 0..3);
        batcher.recv().await;
        let mut wait = Box::pin(batcher.wait_for_batch());
        assert!(poll!(&mut wait).is_pending());
        push(&queue, 3..20);
        assert!(poll!(&mut wait).is_ready());
        drop(wait);
        assert_eq!(drain_batch(&mut batcher), 20);
    }

    #[tokio::test]
    async fn a_batch_of_which_half_has_arrived_does_not_wait() {
        let (queue, mut batcher) = queue(100);
        for (items, waits) in [(20, false), (9, true), (10, false), (5, false)] {
            push(&queue, 0..items);
            batcher.recv().await;
            assert_eq!(poll!(pin!(batcher.wait_for_batch())).is_pending(), waits, "{items}");
            if waits {
                push(&queue, items..20);
            }
            drain_batch(&mut batcher);
        }
    }

    #[tokio::test]
    async fn after_a_timeout_the_next_batch_does_not_wait() {
        let (queue, mut batcher) = queue(100);
        push(&queue, 0..20);
        batcher.recv().await;
        drain_batch(&mut batcher);
        for waits in [true, false] {
            push(&queue, 0..3);
            batcher.recv().await;
            {
                let mut wait = pin!(batcher.wait_for_batch());
                assert_eq!(poll!(&mut wait).is_pending(), waits);
                // Nothing arrives; it times out.
                if waits {
                    wait.await;
                }
            }
            assert_eq!(drain_batch(&mut batcher), 3);
        }
    }

    #[tokio::test]
    async fn a_full_queue_returns_the_item() {
        let (queue, mut batcher) = queue(2);
        push(&queue, 0..2);
        assert_eq!(queue.push(2), Err(2));
        assert_eq!(batcher.recv().await, Some(0));
        assert_eq!(queue.push(2), Err(2), "the batcher has taken the other item over, and not sent it yet");
        assert_eq!(drain_batch(&mut batcher), 2);
        push(&queue, 2..4);
        drop(queue);
        assert_eq!((batcher.recv().await, batcher.recv().await, batcher.recv().await), (Some(2), Some(3), None));
    }

    #[tokio::test]
    async fn without_a_batcher_items_are_returned_or_dropped() {
        let (queue, batcher) = queue(10);
        let (sender, outcome) = oneshot::channel::<()>();
        assert!(queue.push(sender).is_ok());
        drop(batcher);
        assert!(outcome.await.is_err(), "its caller does not wait any longer");
        assert!(queue.push(oneshot::channel().0).is_err());
    }

    #[tokio::test]
    async fn full_disks_refuse_all_but_changes_of_members() {
        let disk = Arc::new(DiskHealth::default());
        let full = DiskAlarms { full: true, slow: false };
        disk.update_peers(1, &[1, 2, 3].into(), [(2, full), (3, full)].into());
        let ((queue, mut batcher), admission) = (queue(10), AdmissionControl::new(Duration::ZERO, 10));
        let proposer = Proposer { queue, admission, deadline: Duration::ZERO, disk, clock: EntryClock::default() };
        for (command, is_refused) in [
            (Command::Scheduler(scheduler::Tick::new(1)), true),
            (members::Command::Remove(members::Remove { node_id: 2 }).into(), false),
        ] {
            let outcome = poll!(pin!(proposer.propose(Request::new("r", command))));
            assert_eq!(matches!(outcome, Poll::Ready(Err(ProposeError::DiskFull))), is_refused);
            assert_eq!(batcher.try_recv().is_none(), is_refused);
        }
    }

    const MS: Duration = Duration::from_millis(1);

    fn admission() -> (AdmissionControl, DrainRate) {
        let admission = AdmissionControl::new(500 * MS, 100);
        (admission.clone(), DrainRate::new(admission))
    }

    fn admit_one_by_one(admission: &AdmissionControl, commands: usize) -> usize {
        (0..commands).filter(|_| admission.try_admit(1)).count()
    }

    #[tokio::test]
    async fn a_slow_queue_rejects_commands_that_would_wait_too_long() {
        let ((admission, mut drain_rate), start) = (admission(), Instant::now());
        assert_eq!(admit_one_by_one(&admission, 3_000), 3_000, "the drain rate is not known yet");
        // A hundred per 100 milliseconds: five hundred take half a second.
        for batch in 0..29 {
            drain_rate.record_batch(100, start + batch * 100 * MS);
        }
        assert_eq!(admit_one_by_one(&admission, 3_000), 401, "one hundred are already queued");
        drain_rate.record_batch(500, start + 2_900 * MS);
        assert!(admission.try_admit(1));
    }

    #[tokio::test]
    async fn batches_that_empty_the_queue_do_not_measure_the_drain_rate() {
        let ((admission, mut drain_rate), start) = (admission(), Instant::now());
        for second in 0..10 {
            assert!(admission.try_admit(1));
            drain_rate.record_batch(1, start + second * 1_000 * MS);
        }
        assert_eq!(admit_one_by_one(&admission, 5_000), 5_000);
    }

    #[tokio::test]
    async fn a_burst_after_low_load_is_admitted() {
        let ((admission, mut drain_rate), start) = (admission(), Instant::now());
        assert!(admission.try_admit(2));
        for round in 0..10 {
            // One arrived meanwhile.
            drain_rate.record_batch(1, start + round * 4 * MS);
            assert!(admission.try_admit(1));
        }
        assert_eq!(admit_one_by_one(&admission, 5_000), 5_000);
    }

    #[tokio::test]
    async fn one_slow_batch_does_not_cause_rejections() {
        let ((admission, mut drain_rate), start) = (admission(), Instant::now());
        admit_one_by_one(&admission, 8_000);
        for batch in 0..50 {
            drain_rate.record_batch(100, start + batch * 10 * MS);
        }
        drain_rate.record_batch(100, start + 1_500 * MS);
        assert!(admission.try_admit(1), "2,900 wait, at nearly 10,000 a second");
    }

    #[tokio::test]
    async fn rejected_commands_do_not_count() {
        let (admission, mut drain_rate) = admission();
        assert!(admission.try_admit(10));
        admission.reject(10);
        drain_rate.record_batch(0, Instant::now());
        assert_eq!(admission.0.queued.load(Ordering::Relaxed), 0);
    }
}
