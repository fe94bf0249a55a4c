//! A request with an idempotency key, sent to one node after another until it is decided.

use livedrop_consensus::propose::ProposeError;
use livedrop_domain::{AccountId, Command, Idempotency, Outcome, Request};
use tokio::sync::oneshot::{self, error::TryRecvError};

use crate::node::Node;
use crate::rng::SeededRng;

const MS: u64 = 1_000_000;
/// How long a client waits for a node before it tries another one.
const REQUEST_TIMEOUT: u64 = 4_000 * MS;

/// A request with its outcome.
#[derive(Debug, Clone)]
pub struct DecidedRequest {
    pub idempotency: Idempotency,
    /// The highest log index that any client knew when it was first sent.
    pub min_index: u64,
    pub outcome: Outcome,
}

/// The result of a request.
pub enum RequestResult {
    Decided(Box<DecidedRequest>),
    /// It was refused without an effect, and is not retried.
    Refused(Idempotency),
}

pub struct PendingRequest {
    request: Request,
    idempotency: Idempotency,
    min_index: u64,
    in_flight: Option<(oneshot::Receiver<Result<Outcome, ProposeError>>, u64)>,
    retry_at: u64,
    /// A node may have applied it.
    may_have_applied: bool,
    /// Retry until it is decided, even after refusals.
    until_decided: bool,
}

/// A request and its idempotency key, which is derived from `number`. An account uses each number once.
pub fn with_key(account: AccountId, number: u64, command: Command) -> (Request, Idempotency) {
    let mut key_hash = [0; 16];
    key_hash[..8].copy_from_slice(&number.to_be_bytes());
    let idempotency = Idempotency { account, key_hash, body_hash: [1; 16] };
    let request_id = format!("client-{number}");
    let request =
        Request { request_id, idempotency: Some(idempotency.clone()), command, operator: None, api_key: None };
    (request, idempotency)
}

impl PendingRequest {
    pub fn new(account: AccountId, number: u64, command: Command, floor: u64) -> Self {
        let (request, idempotency) = with_key(account, number, command);
        PendingRequest {
            request,
            idempotency,
            min_index: floor,
            in_flight: None,
            retry_at: 0,
            may_have_applied: false,
            until_decided: false,
        }
    }

    /// With `until_decided` it is also retried after refusals.
    pub fn until_decided(self, must_be: bool) -> Self {
        PendingRequest { until_decided: must_be, ..self }
    }

    /// Continues with the request. Returns the result when there is one.
    pub fn poll(&mut self, now: u64, nodes: &[Node], random: &mut SeededRng) -> Option<RequestResult> {
        if let Some((answer, until)) = &mut self.in_flight {
            match answer.try_recv() {
                Ok(Ok(outcome)) => {
                    let idempotency = self.idempotency.clone();
                    return Some(RequestResult::Decided(Box::new(DecidedRequest {
                        idempotency,
                        min_index: self.min_index,
                        outcome,
                    })));
                }
                Err(TryRecvError::Empty) if *until > now => return None,
                unanswered => {
                    let refusals = [
                        ProposeError::NoQuorum,
                        ProposeError::Overloaded,
                        ProposeError::DiskFull,
                        ProposeError::DiskHangs,
                    ];
                    self.may_have_applied |= !matches!(unanswered, Ok(Err(why)) if refusals.contains(&why));
                    if !self.may_have_applied && !self.until_decided && random.chance(300) {
                        return Some(RequestResult::Refused(self.idempotency.clone()));
                    }
                    self.in_flight = None;
                    self.retry_at = now + random.in_range(MS..200 * MS);
                }
            }
        }
        if self.retry_at > now {
            return None;
        }
        let node = random.choose(nodes);
        let (Some(running), Some(handle)) = (node.services(), node.handle()) else {
            self.retry_at = now + random.in_range(MS..100 * MS);
            return None;
        };
        let (proposer, request) = (running.proposer.clone(), self.request.clone());
        let (answer, outcome) = oneshot::channel();
        handle.spawn(async move { drop(answer.send(proposer.propose(request).await)) });
        self.in_flight = Some((outcome, now + REQUEST_TIMEOUT));
        None
    }
}

/// A linearizable read, which must reflect everything acknowledged before it.
pub struct PendingRead {
    min_index: u64,
    response: oneshot::Receiver<Option<u64>>,
}

impl PendingRead {
    /// Sends the read to a random node.
    pub fn start(nodes: &[Node], floor: u64, random: &mut SeededRng) -> Option<Self> {
        let node = random.choose(nodes);
        let (reads, handle) = (node.services()?.reads.clone(), node.handle()?);
        let (sender, answer) = oneshot::channel();
        handle.spawn(async move {
            let seen = reads.linearizable().await.is_ok().then(|| reads.reader().applied_index());
            let _gone = sender.send(seen);
        });
        Some(PendingRead { min_index: floor, response: answer })
    }

    /// When completed: the minimum index and the index that was read, or none if the read failed.
    pub fn poll(&mut self) -> Option<Option<(u64, u64)>> {
        match self.response.try_recv() {
            Err(TryRecvError::Empty) => None,
            Ok(Some(seen)) => Some(Some((self.min_index, seen))),
            Ok(None) | Err(TryRecvError::Closed) => Some(None),
        }
    }
}
