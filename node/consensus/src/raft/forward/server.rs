//! The leader's side of a forward stream.

use std::sync::Arc;
use std::time::Duration;

use livedrop_proto::forward as pb;
use tokio::sync::{OwnedSemaphorePermit, Semaphore, mpsc};
use tokio::time::Instant;
use tokio_stream::wrappers::ReceiverStream;
use tonic::{Request, Response, Status, Streaming};

use super::super::network::describe;
use super::super::peer_services::PeerServices;
use super::{BATCH_BYTES_MAX, BATCHES_MAX, ForwardOutcome, ForwardedBatch, ProposeForwarded, Refusal, codec};

/// Upper limit of a batch's deadline.
const WAIT_MAX: Duration = Duration::from_secs(60);

/// Receives forwarded batches and proposes them.
pub(in super::super) struct ForwardService {
    services: PeerServices,
}

impl ForwardService {
    pub(in super::super) fn new(services: PeerServices) -> Self {
        Self { services }
    }
}

#[tonic::async_trait]
impl pb::forward_server::Forward for ForwardService {
    type ProposeStream = ReceiverStream<Result<pb::Answer, Status>>;

    async fn propose(&self, request: Request<Streaming<pb::Batch>>) -> Result<Response<Self::ProposeStream>, Status> {
        let caller = self.services.authorize(&request)?;
        let proposer = self.services.proposer()?;

        let (responses, stream) = mpsc::channel(BATCHES_MAX);
        let taking = take_batches(caller, request.into_inner(), proposer, responses);
        let closing = self.services.closing();
        // Each batch has a task of its own, so those that arrived before the node closes still get a response.
        tokio::spawn(async {
            tokio::select! {
                () = taking => {}
                () = closing => {}
            }
        });

        Ok(Response::new(ReceiverStream::new(stream)))
    }
}

/// Reads batches up to the concurrency limit; beyond that, HTTP/2 flow control slows the follower down.
async fn take_batches(
    caller: u64,
    mut batches: Streaming<pb::Batch>,
    proposer: Arc<dyn ProposeForwarded>,
    responses: mpsc::Sender<Result<pb::Answer, Status>>,
) {
    let permits = Arc::new(Semaphore::new(BATCHES_MAX));
    loop {
        let permit = permits.clone().acquire_owned().await.expect("the semaphore is never closed");
        let batch = match batches.message().await {
            Ok(Some(batch)) => batch,
            Ok(None) => return,
            Err(status) => {
                tracing::debug!(caller, error = %describe(&status), "a stream of forwarded commands broke");
                return;
            }
        };
        tokio::spawn(propose(caller, batch, proposer.clone(), responses.clone(), permit));
    }
}

/// Proposes one batch and sends its outcome. The permit is held until then.
async fn propose(
    from: u64,
    batch: pb::Batch,
    proposer: Arc<dyn ProposeForwarded>,
    responses: mpsc::Sender<Result<pb::Answer, Status>>,
    permit: OwnedSemaphorePermit,
) {
    let bytes: usize = batch.requests.iter().map(|request| request.len()).sum();
    let outcome = if batch.remaining_ms == 0 {
        ForwardOutcome::Refused(Refusal::Expired)
    } else if bytes > BATCH_BYTES_MAX {
        ForwardOutcome::Refused(Refusal::TooLarge)
    } else {
        let deadline = Instant::now() + Duration::from_millis(batch.remaining_ms).min(WAIT_MAX);
        let traced = batch.traced.into_iter().filter_map(codec::traced_from_pb).collect();
        proposer.propose_forwarded(ForwardedBatch { from, requests: batch.requests, traced, deadline }).await
    };

    // If the follower is gone, its clients retry with their idempotency keys.
    let _ = responses.send(Ok(codec::outcome_to_pb(batch.sequence, outcome))).await;
    drop(permit);
}
