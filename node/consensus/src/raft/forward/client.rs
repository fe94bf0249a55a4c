//! One stream to one leader.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicU8, Ordering};
use std::time::Duration;

use bytes::Bytes;
use livedrop_proto::forward as pb;
use livedrop_telemetry::TraceContext;
use tokio::sync::{OwnedSemaphorePermit, Semaphore, mpsc, oneshot};
use tokio::time::{Instant, timeout, timeout_at};
use tokio_stream::wrappers::ReceiverStream;
use tonic::Streaming;

use super::super::network::describe;
use super::super::peers::Link;
use super::{BATCHES_MAX, ForwardOutcome, Refusal, codec};

/// Most bytes in flight on one stream.
const BYTES_MAX: usize = 32 << 20;
/// Timeout for opening a stream.
const OPEN_TIMEOUT: Duration = Duration::from_secs(1);

/// One stream to one leader, run by its own task.
pub(super) struct LeaderStream {
    leader: u64,
    queue: mpsc::Sender<PendingBatch>,
    batch_permits: Arc<Semaphore>,
    byte_permits: Arc<Semaphore>,
}

/// A batch that waits to be sent.
struct PendingBatch {
    requests: Vec<Bytes>,
    traced: Vec<(usize, TraceContext)>,
    deadline: Instant,
    state: Arc<SendState>,
    responder: oneshot::Sender<ForwardOutcome>,
    permits: [OwnedSemaphorePermit; 2],
}

/// Decides what happens to a batch at its deadline: while queued it can be withdrawn, once sent it cannot.
#[derive(Default)]
struct SendState(AtomicU8);

impl SendState {
    const QUEUED: u8 = 0;
    const SENT: u8 = 1;
    const WITHDRAWN: u8 = 2;

    /// Leaves the state `QUEUED` for `state`. Returns `false` if the batch has left it before.
    fn transition(&self, state: u8) -> bool {
        self.0.compare_exchange(Self::QUEUED, state, Ordering::AcqRel, Ordering::Acquire).is_ok()
    }

    /// The outcome without a response: `refusal` if the batch was never sent, else unknown.
    fn outcome_if_unanswered(&self, refusal: Refusal) -> ForwardOutcome {
        if self.transition(Self::WITHDRAWN) { ForwardOutcome::Refused(refusal) } else { ForwardOutcome::Unknown }
    }
}

impl LeaderStream {
    pub(super) fn open(leader: u64, link: Arc<Link>) -> Self {
        let (queue, pending) = mpsc::channel(BATCHES_MAX);
        tokio::spawn(run(leader, link, pending));
        Self {
            leader,
            queue,
            batch_permits: Arc::new(Semaphore::new(BATCHES_MAX)),
            byte_permits: Arc::new(Semaphore::new(BYTES_MAX)),
        }
    }

    /// Whether this stream goes to `leader` and is still open.
    pub(super) fn is_open_to(&self, leader: u64) -> bool {
        self.leader == leader && !self.queue.is_closed()
    }

    /// Sends one batch as soon as the limits allow, and waits for its outcome until `deadline`.
    pub(super) async fn send(
        &self,
        requests: Vec<Bytes>,
        traced: Vec<(usize, TraceContext)>,
        bytes: usize,
        deadline: Instant,
    ) -> ForwardOutcome {
        let Ok(permits) = timeout_at(deadline, self.acquire_permits(bytes)).await else {
            return ForwardOutcome::Refused(Refusal::Overloaded);
        };

        let state = Arc::new(SendState::default());
        let (responder, outcome) = oneshot::channel();
        let batch = PendingBatch { requests, traced, deadline, state: state.clone(), responder, permits };
        // The queue has room for every permit, so this does not wait.
        if self.queue.send(batch).await.is_err() {
            return ForwardOutcome::Refused(Refusal::Unreachable);
        }

        match timeout_at(deadline, outcome).await {
            Ok(Ok(outcome)) => outcome,
            Ok(Err(_ended)) => state.outcome_if_unanswered(Refusal::Unreachable),
            Err(_late) => state.outcome_if_unanswered(Refusal::Expired),
        }
    }

    /// Waits until the stream has room for one more batch of this size.
    async fn acquire_permits(&self, bytes: usize) -> [OwnedSemaphorePermit; 2] {
        const NEVER_CLOSED: &str = "the semaphore is never closed";
        let bytes = u32::try_from(bytes).expect("a batch was checked against BATCH_BYTES_MAX");

        let for_batch = self.batch_permits.clone().acquire_owned().await.expect(NEVER_CLOSED);
        let for_bytes = self.byte_permits.clone().acquire_many_owned(bytes).await.expect(NEVER_CLOSED);
        [for_batch, for_bytes]
    }
}

/// A batch that was sent.
struct SentBatch {
    requests: usize,
    responder: oneshot::Sender<ForwardOutcome>,
    _permits: [OwnedSemaphorePermit; 2],
}

/// Runs one stream until it breaks, or until its `LeaderStream` is dropped and every batch has a response. Dropped
/// batches notify their callers.
async fn run(leader: u64, link: Arc<Link>, pending: mpsc::Receiver<PendingBatch>) {
    let (outgoing, batches) = mpsc::channel(BATCHES_MAX);
    let mut client = link.forward();
    match timeout(OPEN_TIMEOUT, client.propose(ReceiverStream::new(batches))).await {
        Ok(Ok(opened)) => exchange(leader, pending, outgoing, opened.into_inner()).await,
        Ok(Err(status)) => {
            tracing::info!(leader, error = %describe(&status), "the leader accepts no forwarded commands")
        }
        Err(_) => tracing::info!(leader, "the leader does not respond"),
    }
}

/// Sends the pending batches on an open stream, and matches the responses to them by their sequence numbers.
async fn exchange(
    leader: u64,
    mut pending: mpsc::Receiver<PendingBatch>,
    outgoing: mpsc::Sender<pb::Batch>,
    mut responses: Streaming<pb::Answer>,
) {
    let mut sent: BTreeMap<u64, SentBatch> = BTreeMap::new();
    let mut next: Option<PendingBatch> = None;
    let mut sequence = 0;
    let mut is_queue_open = true;

    while is_queue_open || next.is_some() || !sent.is_empty() {
        tokio::select! {
            biased;
            // Responses are polled first, so that nothing is sent on a stream that has ended.
            response = responses.message() => match response {
                Ok(Some(response)) => {
                    let Some(batch) = sent.remove(&response.sequence) else { continue };
                    // The caller may be gone.
                    let _ = batch.responder.send(codec::outcome_from_pb(response, batch.requests));
                }
                Ok(None) => break,
                Err(status) => {
                    tracing::info!(leader, error = %describe(&status), "the stream to the leader broke");
                    break;
                }
            },
            batch = pending.recv(), if is_queue_open && next.is_none() => {
                is_queue_open = batch.is_some();
                next = batch;
            }
            permit = outgoing.reserve(), if next.is_some() => {
                let Some(batch) = next.take() else { break };
                let Ok(permit) = permit else { break };

                // The leader would reject a batch without time left, and its response would come too late.
                let remaining_ms = batch.deadline.saturating_duration_since(Instant::now()).as_millis() as u64;
                if remaining_ms == 0 {
                    let _ = batch.responder.send(ForwardOutcome::Refused(Refusal::Expired));
                    continue;
                }
                // A withdrawn batch has its outcome already.
                if !batch.state.transition(SendState::SENT) {
                    continue;
                }

                sequence += 1;
                let requests = batch.requests.len();
                let traced = batch.traced.into_iter().map(codec::traced_to_pb).collect();
                permit.send(pb::Batch { sequence, remaining_ms, requests: batch.requests, traced });
                sent.insert(sequence, SentBatch { requests, responder: batch.responder, _permits: batch.permits });
            }
        }
    }
}
