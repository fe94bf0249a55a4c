//! The client side of the Raft protocol: openraft's network on top of `peers.rs`.
//!
//! ```text
//!   openraft ── requests ───► Append stream ──► peer       several requests are in flight;
//!            ◄─ responses ──               ◄──             a missing response ends the stream
//! ```
//!
//! openraft waits for a late response, so each call has a timeout here, and each stream has one for its oldest
//! unanswered request. A peer that cannot be reached is reported as `Unreachable`, so that openraft backs off.

use std::future::Future;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use futures_util::{Stream, StreamExt, stream};
use livedrop_domain::checking::fault_injection::{self, Bug};
use livedrop_proto::raft as pb;
use livedrop_proto::raft::raft_client::RaftClient;
use livedrop_store::SnapshotHandle;
use livedrop_store::types::{Member, TypeConfig};
use openraft::alias::{SnapshotOf, VoteOf};
use openraft::base::{BoxFuture, BoxStream};
use openraft::errors::{NetworkError, RPCError, ReplicationClosed, StreamingError, Timeout, Unreachable};
use openraft::network::{
    Backoff, NetBackoff, NetSnapshot, NetStreamAppend, NetTransferLeader, NetVote, RPCOption, RPCTypes,
};
use openraft::raft::{
    AppendEntriesRequest, AppendError, AppendResult, SnapshotResponse, TransferLeaderRequest, TransferLeaderResponse,
    VoteRequest, VoteResponse,
};
use openraft::{OptionalSend, RaftNetworkFactory};
use tokio::sync::mpsc;
use tokio::time::Instant;
use tokio_stream::wrappers::ReceiverStream;
use tonic::{Code, Status, Streaming};

use super::commit_piggyback::coalesce_commits;
use super::failure_detector::FailureDetector;
use super::lost_entries::Acknowledged;
use super::peers::{Link, PeerChannel, Peers};
use super::{convert, lost_entries, snapshot, vote_request};

pub(super) type RpcError = RPCError<TypeConfig>;
pub(super) type AppendResponse = Result<AppendResult<TypeConfig>, RpcError>;

/// A member is logged as silent after this many heartbeats without a response.
const SILENT_HEARTBEATS: u32 = 2;

/// Creates the clients that openraft asks for.
pub(super) struct Network {
    peers: Arc<Peers>,
    detector: Arc<FailureDetector>,
    timeout: Duration,
}

impl Network {
    pub(super) fn new(peers: Arc<Peers>, detector: Arc<FailureDetector>, timeout: Duration) -> Self {
        Self { peers, detector, timeout }
    }
}

impl RaftNetworkFactory<TypeConfig> for Network {
    type Network = PeerNetwork;

    async fn new_client(&mut self, target: u64, node: &Member) -> PeerNetwork {
        let link = self.peers.link(target, &node.peer).map_err(|error| error.to_string());
        let own = self.peers.identity().node_id;
        PeerNetwork {
            own,
            target,
            link,
            peers: self.peers.clone(),
            detector: self.detector.clone(),
            timeout: self.timeout,
            heartbeats_only: false,
            heartbeats: None,
            missed_heartbeats: 0,
            has_responded: false,
            acknowledged: Acknowledged::default(),
        }
    }

    async fn new_heartbeat_client(&mut self, target: u64, node: &Member) -> PeerNetwork {
        PeerNetwork { heartbeats_only: true, ..self.new_client(target, node).await }
    }
}

/// The client for one peer.
pub(super) struct PeerNetwork {
    own: u64,
    target: u64,
    link: Result<Arc<Link>, String>,
    peers: Arc<Peers>,
    detector: Arc<FailureDetector>,
    timeout: Duration,
    /// Whether this client only sends heartbeats.
    heartbeats_only: bool,
    /// The open heartbeat stream.
    heartbeats: Option<HeartbeatStream>,
    missed_heartbeats: u32,
    /// Whether the peer has responded to any heartbeat of this client.
    has_responded: bool,
    acknowledged: Acknowledged,
}

impl PeerNetwork {
    fn link(&self) -> Result<&Link, Unreachable<TypeConfig>> {
        self.link.as_deref().map_err(Unreachable::from_string)
    }

    fn timeout_error(&self, action: RPCTypes, timeout: Duration) -> Timeout<TypeConfig> {
        Timeout { action, id: self.own, target: self.target, timeout }
    }

    /// Sends one heartbeat. Dropping the future closes the heartbeat stream, and the next call opens another.
    async fn send_heartbeat(&mut self, request: AppendEntriesRequest<TypeConfig>) -> AppendResponse {
        if self.missed_heartbeats == SILENT_HEARTBEATS {
            if self.has_responded {
                tracing::warn!(node = self.target, "a member does not respond");
            } else {
                // It may still be starting or joining. If it is down, it has an alarm.
                tracing::warn!(name: livedrop_telemetry::UNLISTED, node = self.target, "a member does not respond");
            }
        }
        // The heartbeat counts as missed until its response arrives, because a timeout drops this future.
        self.missed_heartbeats = self.missed_heartbeats.saturating_add(1);

        let mut heartbeats = match self.heartbeats.take() {
            Some(open) => open,
            None => {
                let client = self.link()?.raft();
                self.check_status(HeartbeatStream::open(client).await)?
            }
        };
        let sent_at = Instant::now();
        let response = heartbeats.send(convert::append_to_pb(request)).await;
        let response = self.check_status(response)?;
        let response = convert::appended_from_pb(response).map_err(network_error)?;
        self.detector.record_delay(sent_at.elapsed(), Instant::now());

        if self.missed_heartbeats > SILENT_HEARTBEATS {
            tracing::info!(node = self.target, "a member responds again");
        }
        self.missed_heartbeats = 0;
        self.has_responded = true;

        // The stream is only kept after a success, because the peer ends it after a conflict or a higher vote.
        if response.is_ok() {
            self.heartbeats = Some(heartbeats);
        }
        match response {
            // A heartbeat names an entry that the peer has acknowledged, so a conflict means that it has lost the
            // entry.
            Err(AppendError::Conflict { log_id: missing, .. }) => Err(lost_entries::as_unreachable(missing.index)),
            response => Ok(response),
        }
    }

    /// Sends the first of `requests` as a heartbeat, and returns a stream with only its response.
    async fn stream_heartbeat<S>(
        &mut self,
        mut requests: S,
        timeout: Duration,
    ) -> Result<BoxStream<'_, AppendResponse>, RpcError>
    where
        S: Stream<Item = AppendEntriesRequest<TypeConfig>> + OptionalSend + Unpin + 'static,
    {
        let Some(request) = requests.next().await else { return Ok(stream::empty().boxed()) };

        // openraft sends this peer no other heartbeat until this one has ended.
        let response = match tokio::time::timeout(timeout, self.send_heartbeat(request)).await {
            Ok(response) => response,
            Err(_) => Err(self.timeout_error(RPCTypes::AppendEntries, timeout).into()),
        };
        Ok(stream::iter([response]).boxed())
    }

    /// Opens a stream that replicates entries, and returns its responses.
    async fn stream_entries<S>(
        &mut self,
        requests: S,
        timeout: Duration,
    ) -> Result<BoxStream<'_, AppendResponse>, RpcError>
    where
        S: Stream<Item = AppendEntriesRequest<TypeConfig>> + OptionalSend + Unpin + 'static,
    {
        let mut client = self.link()?.raft();
        let unanswered = Arc::new(UnansweredRequests::default());
        let sent = unanswered.clone();
        let mut requests = Box::pin(coalesce_commits(requests).map(move |request| {
            sent.increment();
            convert::append_to_pb(request)
        }));

        // The peer is only called once there is something to send: openraft may hold the first request back.
        let Some(first) = requests.next().await else { return Ok(stream::empty().boxed()) };
        let requests = stream::iter([first]).chain(requests);
        let responses = match tokio::time::timeout(timeout, client.append(requests)).await {
            Ok(opened) => self.check_status(opened)?.into_inner(),
            Err(_) => return Err(Unreachable::from_string(format!("no stream within {timeout:?}")).into()),
        };

        let timeout_error = self.timeout_error(RPCTypes::AppendEntries, timeout);
        let reader = ResponseReader { responses, unanswered, timeout, timeout_error };
        let responses = stream::unfold(Some(reader), ResponseReader::next);
        let acknowledged = &self.acknowledged;
        Ok(Box::pin(responses.map(|response| acknowledged.check(response))))
    }

    /// Converts the error of a call, and notices if it says that this node was evicted.
    fn check_status<T>(&self, response: Result<T, Status>) -> Result<T, RpcError> {
        response.map_err(|status| {
            self.peers.check_evicted(self.target, &status);
            status_error(status)
        })
    }

    /// Runs one call with a timeout.
    async fn call<T>(
        &self,
        action: RPCTypes,
        call: impl Future<Output = Result<tonic::Response<T>, Status>>,
    ) -> Result<T, RpcError> {
        let is_short = fault_injection::is_active(Bug::ShortVoteTimeout);
        let timeout = if is_short { Duration::from_millis(150) } else { self.timeout };
        match tokio::time::timeout(timeout, call).await {
            Ok(response) => Ok(self.check_status(response)?.into_inner()),
            Err(_) => Err(self.timeout_error(action, timeout).into()),
        }
    }
}

impl NetStreamAppend<TypeConfig> for PeerNetwork {
    fn stream_append<'s, S>(
        &'s mut self,
        requests: S,
        _option: RPCOption,
    ) -> BoxFuture<'s, Result<BoxStream<'s, AppendResponse>, RpcError>>
    where
        S: Stream<Item = AppendEntriesRequest<TypeConfig>> + OptionalSend + Unpin + 'static,
    {
        if self.peers.is_silenced() {
            let silenced = Unreachable::from_string("this leader reaches no majority");
            return Box::pin(std::future::ready(Err(silenced.into())));
        }

        let timeout = self.timeout;
        if self.heartbeats_only {
            Box::pin(self.stream_heartbeat(requests, timeout))
        } else {
            Box::pin(self.stream_entries(requests, timeout))
        }
    }
}

impl NetVote<TypeConfig> for PeerNetwork {
    async fn vote(
        &mut self,
        request: VoteRequest<TypeConfig>,
        _option: RPCOption,
    ) -> Result<VoteResponse<TypeConfig>, RpcError> {
        let mut client = self.link()?.raft();
        let call = client.vote(vote_request::to_pb(&request));
        let response = self.call(RPCTypes::Vote, call).await?;
        convert::vote_response_from_pb(response).map_err(network_error)
    }

    async fn pre_vote(
        &mut self,
        request: VoteRequest<TypeConfig>,
        _option: RPCOption,
    ) -> Result<VoteResponse<TypeConfig>, RpcError> {
        let mut client = self.link()?.raft();
        let call = client.pre_vote(vote_request::to_pb(&request));
        let response = self.call(RPCTypes::Vote, call).await?;
        convert::vote_response_from_pb(response).map_err(network_error)
    }
}

impl NetTransferLeader<TypeConfig> for PeerNetwork {
    async fn transfer_leader(
        &mut self,
        request: TransferLeaderRequest<TypeConfig>,
        _option: RPCOption,
    ) -> Result<TransferLeaderResponse<TypeConfig>, RpcError> {
        let mut client = self.link()?.raft();
        let call = client.transfer_leader(convert::transfer_to_pb(&request));
        let response = self.call(RPCTypes::TransferLeader, call).await?;
        convert::transferred_from_pb(response).map_err(network_error)
    }
}

impl NetBackoff<TypeConfig> for PeerNetwork {
    /// `None` selects the pauses that `settings.rs` configures.
    fn backoff(&self) -> Option<Backoff> {
        None
    }
}

impl NetSnapshot<TypeConfig> for PeerNetwork {
    type SnapshotData = SnapshotHandle;

    async fn full_snapshot(
        &mut self,
        vote: VoteOf<TypeConfig>,
        snapshot: SnapshotOf<TypeConfig, SnapshotHandle>,
        cancel: impl Future<Output = ReplicationClosed> + OptionalSend + 'static,
        option: RPCOption,
    ) -> Result<SnapshotResponse<TypeConfig>, StreamingError<TypeConfig>> {
        let client = self.link()?.snapshots();
        let timeout_error = self.timeout_error(RPCTypes::InstallSnapshot, option.soft_ttl());
        let sending = snapshot::send(client, vote, snapshot, option.soft_ttl());

        tokio::select! {
            closed = cancel => Err(closed.into()),
            sent = sending => sent.map_err(|error| match error {
                snapshot::SendError::Rejected(status) => status_error(*status).into(),
                snapshot::SendError::TimedOut => timeout_error.into(),
                snapshot::SendError::Malformed(malformed) => network_error(malformed).into(),
                // A storage error would stop this leader, although a newer snapshot may be readable.
                snapshot::SendError::Unreadable(why) => {
                    tracing::error!(to = self.target, why, "a snapshot cannot be sent");
                    Unreachable::from_string(why).into()
                }
            }),
        }
    }
}

/// Maps a failed call to openraft's errors: `Unreachable` makes it back off, other network errors are retried
/// immediately.
pub(super) fn status_error(status: Status) -> RpcError {
    match status.code() {
        Code::Unavailable
        | Code::PermissionDenied
        | Code::Unauthenticated
        | Code::FailedPrecondition
        | Code::InvalidArgument
        | Code::Unimplemented => Unreachable::from_string(describe(&status)).into(),
        _ => NetworkError::from_string(describe(&status)).into(),
    }
}

pub(super) fn network_error(why: impl ToString) -> RpcError {
    NetworkError::from_string(why).into()
}

/// A status with its causes in one line.
pub(super) fn describe(status: &Status) -> String {
    let mut text = format!("{:?}: {}", status.code(), status.message());
    let mut cause = std::error::Error::source(status);
    while let Some(error) = cause {
        let error_text = error.to_string();
        if !text.contains(&error_text) {
            text.push_str(": ");
            text.push_str(&error_text);
        }
        cause = error.source();
    }
    text
}

/// Counts the requests of one stream that have no response yet.
pub(super) struct UnansweredRequests(Mutex<Unanswered>);

struct Unanswered {
    count: u64,
    /// When the wait for the next response began.
    since: Instant,
}

impl Default for UnansweredRequests {
    fn default() -> Self {
        Self(Mutex::new(Unanswered { count: 0, since: Instant::now() }))
    }
}

impl UnansweredRequests {
    pub(super) fn increment(&self) {
        let mut unanswered = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if unanswered.count == 0 {
            unanswered.since = Instant::now();
        }
        unanswered.count += 1;
    }

    fn decrement(&self) {
        let mut unanswered = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        unanswered.count = unanswered.count.saturating_sub(1);
        unanswered.since = Instant::now();
    }

    /// When the wait for the next response began; `None` when none is outstanding.
    fn waiting_since(&self) -> Option<Instant> {
        let unanswered = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if unanswered.count > 0 { Some(unanswered.since) } else { None }
    }
}

/// Reads the responses of one append stream.
pub(super) struct ResponseReader {
    pub(super) responses: Streaming<pb::AppendResponse>,
    pub(super) unanswered: Arc<UnansweredRequests>,
    pub(super) timeout: Duration,
    pub(super) timeout_error: Timeout<TypeConfig>,
}

impl ResponseReader {
    /// The next response, and the reader if the stream goes on, as [`stream::unfold`] needs them. A stream only times
    /// out while it has outstanding requests.
    pub(super) async fn next(state: Option<Self>) -> Option<(AppendResponse, Option<Self>)> {
        let mut reader = state?;
        let response = loop {
            let due = reader.unanswered.waiting_since().unwrap_or_else(Instant::now) + reader.timeout;
            if let Ok(response) = tokio::time::timeout_at(due, reader.responses.message()).await {
                break response;
            }

            let is_overdue = reader.unanswered.waiting_since().is_some_and(|since| since.elapsed() >= reader.timeout);
            if is_overdue {
                return Some((Err(reader.timeout_error.into()), None));
            }
        };
        reader.unanswered.decrement();

        match response {
            Ok(Some(answer)) => match convert::appended_from_pb(answer) {
                Ok(appended) => Some((Ok(appended), Some(reader))),
                Err(malformed) => Some((Err(network_error(malformed)), None)),
            },
            Ok(None) => None,
            Err(status) => Some((Err(status_error(status)), None)),
        }
    }
}

/// One stream for all heartbeats to a peer, with one request at a time. openraft opens a stream per heartbeat; a
/// separate call for each would cost several times as much as the heartbeat itself, sixteen times per second even on an
/// idle cluster.
pub(super) struct HeartbeatStream {
    requests: mpsc::Sender<pb::AppendRequest>,
    responses: Streaming<pb::AppendResponse>,
}

impl HeartbeatStream {
    pub(super) async fn open(mut client: RaftClient<PeerChannel>) -> Result<Self, Status> {
        let (requests, sent) = mpsc::channel(1);
        let responses = client.append(lost_entries::as_heartbeats(ReceiverStream::new(sent))).await?.into_inner();
        Ok(HeartbeatStream { requests, responses })
    }

    /// Not cancel-safe: after a cancelled call the stream must be dropped, or the next call would read this response.
    pub(super) async fn send(&mut self, request: pb::AppendRequest) -> Result<pb::AppendResponse, Status> {
        let closed = || Status::cancelled("the peer closed the stream of heartbeats");
        self.requests.send(request).await.map_err(|_| closed())?;
        self.responses.message().await?.ok_or_else(closed)
    }
}

#[cfg(test)]
mod tests {
    use std::io;

    use livedrop_store::types::Vote;

    use super::super::identity::Identity;
    use super::super::peers::{Connector, Transport};
    use super::*;

    /// Connects to a peer that reads everything and never responds.
    struct SilentPeer;

    impl Connector for SilentPeer {
        fn connect(&self, _address: &str) -> BoxFuture<'static, io::Result<Box<dyn Transport>>> {
            let (near, mut far) = tokio::io::duplex(1 << 16);
            tokio::spawn(async move { tokio::io::copy(&mut far, &mut tokio::io::sink()).await });
            Box::pin(async move { Ok(Box::new(near) as Box<dyn Transport>) })
        }
    }

    #[tokio::test]
    async fn an_unanswered_heartbeat_times_out_before_its_connection_does() {
        let identity = Identity { cluster_id: "shop".to_owned(), node_id: 1, incarnation: [1; 16] };
        let peers = Peers::new(Arc::new(identity), None, Some(Arc::new(SilentPeer)));
        let member = Member { peer: "127.0.0.1:1".to_owned(), http: String::new() };
        let detector = FailureDetector::new(&Default::default(), Instant::now());
        let mut network = Network::new(Arc::new(peers), Arc::new(detector), Duration::from_millis(1));
        let mut client = network.new_heartbeat_client(2, &member).await;
        let vote = Vote::new_committed(1, 1);
        let heartbeat = AppendEntriesRequest { vote, prev_log_id: None, entries: Vec::new(), leader_commit: None };

        let option = RPCOption::new(Duration::from_millis(1));
        let mut responses = client.stream_append(stream::iter([heartbeat]), option).await.unwrap();

        let response = responses.next().await;
        assert!(matches!(response, Some(Err(RPCError::Timeout(_)))), "{response:?}");
    }
}
