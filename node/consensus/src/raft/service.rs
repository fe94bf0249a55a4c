//! The server side of the Raft protocol and of node administration.

use std::pin::Pin;
use std::time::Duration;

use futures_util::{Stream, StreamExt};
use livedrop_proto::{admin as admin_pb, raft as pb};
use openraft::async_runtime::watch::WatchReceiver;
use openraft::errors::Fatal;
use openraft::raft::{AppendError, VoteResponse};
use tokio::sync::Mutex;
use tokio::time::Instant;
use tonic::{Request, Response, Status, Streaming};

use super::convert;
use super::lost_entries::{self, LostEntry};
use super::network::describe;
use super::peer_services::{ConsensusHandles, PeerServices};
use super::read_index::ReadError;
use super::{election, inquiry, lone_node, picture_service, release_0_8, snapshot, status, vote_request};
use crate::health::Load;
use crate::upgrade;

/// Upper limit of a read's deadline.
const READ_WAIT_MAX: Duration = Duration::from_secs(30);

/// The Raft service.
pub(super) struct RaftService {
    services: PeerServices,
    /// Held while a snapshot is received. Only one is received at a time, because each needs much disk space.
    receiving: Mutex<()>,
}

impl RaftService {
    pub(super) fn new(services: PeerServices) -> Self {
        Self { services, receiving: Mutex::new(()) }
    }
}

fn stopped(fatal: impl std::fmt::Display) -> Status {
    Status::unavailable(format!("consensus has stopped on this node: {fatal}"))
}

#[tonic::async_trait]
impl pb::raft_server::Raft for RaftService {
    type AppendStream = Pin<Box<dyn Stream<Item = Result<pb::AppendResponse, Status>> + Send>>;

    async fn append(
        &self,
        request: Request<Streaming<pb::AppendRequest>>,
    ) -> Result<Response<Self::AppendStream>, Status> {
        let leader = self.services.authorize(&request)?;
        let raft = &self.services.consensus()?.raft;
        let detector = self.services.consensus()?.detector.clone();
        let is_heartbeats = lost_entries::is_heartbeats(&request);

        // An unreadable message ends the stream; the leader opens another one and resends what was not acknowledged.
        let requests = request.into_inner().map(move |message| match message {
            Ok(message) => {
                let request = convert::append_from_pb(message);
                if let Ok(request) = &request {
                    detector.record_leader(request.vote.leader_id.term, Instant::now());
                }
                request.inspect_err(|error| tracing::error!(leader, %error, "an append request cannot be read")).ok()
            }
            Err(status) => {
                tracing::debug!(leader, error = %describe(&status), "an append stream broke");
                None
            }
        });
        let requests = requests.take_while(|request| std::future::ready(request.is_some()));
        let requests = requests.filter_map(std::future::ready);

        let own_raft = raft.clone();
        let lost = self.services.lost_entries().clone();
        let responses = raft.stream_append(requests).map(move |response| {
            let appended = response.map_err(stopped)?;
            // A heartbeat names an entry that this node has acknowledged. If the node has lost that entry, it must not
            // stand for election.
            if is_heartbeats && let Err(AppendError::Conflict { log_id: missing, .. }) = &appended {
                own_raft.runtime_config().elect(false);
                lost.record(LostEntry { leader, index: missing.index });
            }
            Ok(convert::appended_to_pb(appended))
        });

        Ok(Response::new(Box::pin(responses.take_until(self.services.closing()))))
    }

    async fn vote(&self, request: Request<pb::VoteRequest>) -> Result<Response<pb::VoteResponse>, Status> {
        self.services.authorize(&request)?;
        self.services.lost_entries().ensure_none()?;
        let ConsensusHandles { raft, detector, .. } = self.services.consensus()?;

        let own_vote = raft.server_metrics().borrow_watched().vote;
        let request = vote_request::from_pb(request.into_inner(), own_vote)?;
        if detector.is_leader_silent(Instant::now()) {
            election::end_lease(raft, own_vote).await.map_err(stopped)?;
        }

        let response = raft.vote(request).await.map_err(stopped)?;
        Ok(Response::new(convert::vote_response_to_pb(&response)))
    }

    async fn pre_vote(&self, request: Request<pb::VoteRequest>) -> Result<Response<pb::VoteResponse>, Status> {
        self.services.authorize(&request)?;
        self.services.lost_entries().ensure_none()?;
        let ConsensusHandles { raft, detector, .. } = self.services.consensus()?;

        let own_vote = raft.server_metrics().borrow_watched().vote;
        let request = vote_request::from_pb(request.into_inner(), own_vote)?;
        // openraft does not renew a lease that was ended once, so it cannot be left to refuse.
        if own_vote.committed && !detector.is_leader_silent(Instant::now()) {
            let refusal = VoteResponse::new(own_vote, None, false);
            return Ok(Response::new(convert::vote_response_to_pb(&refusal)));
        }

        election::end_lease(raft, own_vote).await.map_err(stopped)?;
        let response = raft.pre_vote(request).await.map_err(stopped)?;
        if response.vote_granted {
            detector.record_promise(Instant::now());
        }
        Ok(Response::new(convert::vote_response_to_pb(&response)))
    }

    async fn transfer_leader(
        &self,
        request: Request<pb::TransferLeaderRequest>,
    ) -> Result<Response<pb::TransferLeaderResponse>, Status> {
        self.services.authorize(&request)?;
        let raft = &self.services.consensus()?.raft;

        let request = convert::transfer_from_pb(request.into_inner())?;
        let response: Result<_, Fatal<_>> = raft.handle_transfer_leader(request).await;
        Ok(Response::new(convert::transferred_to_pb(response.map_err(stopped)?)))
    }

    async fn install_snapshot(
        &self,
        request: Request<Streaming<pb::SnapshotPart>>,
    ) -> Result<Response<pb::SnapshotResponse>, Status> {
        let leader = self.services.authorize(&request)?;
        let consensus = self.services.consensus()?;
        let Ok(_receiving) = self.receiving.try_lock() else {
            return Err(Status::unavailable("another snapshot is being received"));
        };

        tracing::info!(leader, "receiving a snapshot");
        let (vote, snapshot) =
            snapshot::receive(request.into_inner(), &consensus.snapshots, self.services.disk()).await?;
        let response = consensus.raft.install_full_snapshot(vote, snapshot).await.map_err(stopped)?;
        Ok(Response::new(convert::installed_to_pb(&response)))
    }

    async fn read_index(
        &self,
        request: Request<pb::ReadIndexRequest>,
    ) -> Result<Response<pb::ReadIndexResponse>, Status> {
        use pb::read_index_response::{NoQuorum, NotLeader, Result as PbResult};

        self.services.authorize(&request)?;
        let wait = Duration::from_millis(request.get_ref().remaining_ms).min(READ_WAIT_MAX);
        let rounds = &self.services.consensus()?.read_index;

        let response = match rounds.next_round(Instant::now() + wait).await {
            Ok(index) => PbResult::Index(index),
            Err(ReadError::NotLeader { leader }) => PbResult::NotLeader(NotLeader { leader: leader.unwrap_or(0) }),
            Err(ReadError::NoQuorum | ReadError::TimedOut) => PbResult::NoQuorum(NoQuorum {}),
            Err(error @ (ReadError::Overloaded | ReadError::Unreachable(_) | ReadError::Stopped)) => {
                return Err(Status::unavailable(error.to_string()));
            }
        };
        Ok(Response::new(pb::ReadIndexResponse { result: Some(response) }))
    }
}

/// Calls between nodes that are not part of Raft.
pub(super) struct AdminService {
    services: PeerServices,
}

impl AdminService {
    pub(super) fn new(services: PeerServices) -> Self {
        Self { services }
    }
}

#[tonic::async_trait]
impl admin_pb::admin_server::Admin for AdminService {
    /// Works before this node takes part in consensus, and also for nodes that were removed or evicted: this is how
    /// they find out.
    ///
    /// A node that is alone refuses unknown ones, which would begin a cluster with it and replace its data: an
    /// operator has added them to `cluster.members` instead of inviting them.
    async fn hello(
        &self,
        request: Request<admin_pb::HelloRequest>,
    ) -> Result<Response<admin_pb::HelloResponse>, Status> {
        self.services.authenticate(&request)?;
        let own = self.services.identity();
        let registered = self.services.registration(request.get_ref().node_id);
        if registered.is_none() && lone_node::is_alone(&self.services) {
            return Err(Status::failed_precondition(format!(
                "node {} has a cluster of its own; new nodes join it with a token (`livedropctl member add`), not by \
                cluster.members",
                own.node_id
            )));
        }

        let mut hello = admin_pb::HelloResponse {
            cluster_id: own.cluster_id.clone(),
            node_id: own.node_id,
            incarnation: own.incarnation.to_vec().into(),
            registered: registered.map(|known| known.incarnation.to_vec().into()).unwrap_or_default(),
            removed: self.services.is_removed(request.get_ref().node_id),
            ..admin_pb::HelloResponse::default()
        };
        if let Ok(handles) = self.services.consensus() {
            inquiry::complete_hello(handles, request.get_ref().node_id, &mut hello);
        }
        Ok(release_0_8::response(hello))
    }

    async fn state_hash(
        &self,
        request: Request<admin_pb::StateHashRequest>,
    ) -> Result<Response<admin_pb::StateHashResponse>, Status> {
        self.services.authorize(&request)?;
        let reader = self.services.consensus()?.reader.clone();
        let index = request.get_ref().index;
        let (hash, applied_index) = super::peer_client::hash_at(reader, index).await.map_err(Status::internal)?;
        let hash = hash.map(|hash| hash.to_vec().into()).unwrap_or_default();
        Ok(Response::new(admin_pb::StateHashResponse { hash, applied_index }))
    }

    async fn status(
        &self,
        request: Request<admin_pb::StatusRequest>,
    ) -> Result<Response<admin_pb::StatusResponse>, Status> {
        self.services.authorize(&request)?;
        let ConsensusHandles { raft, reader, .. } = self.services.consensus()?;
        let status = status::local_status(raft, self.services.identity(), self.services.disk());
        let health = self.services.health();

        Ok(release_0_8::response(admin_pb::StatusResponse {
            clock_ms: Some(crate::clock::now().0),
            active_state_version: upgrade::active_version(reader),
            unreached: health.unreached().0.iter().copied().collect(),
            stalls: health.stalls().steadiness(Instant::now()).to_pb().to_owned(),
            symptoms: health.symptoms().to_pb(),
            load: health.load().map(Load::to_pb),
            relay_rate: self.services.relay_rate().to_pb(),
            ..status::to_pb(status)
        }))
    }

    async fn recall(
        &self,
        request: Request<admin_pb::RecallRequest>,
    ) -> Result<Response<admin_pb::RecallResponse>, Status> {
        self.services.authorize(&request)?;
        let moments = super::own_trace(&self.services.telemetry()?, &request.get_ref().request_id);
        Ok(Response::new(admin_pb::RecallResponse { moments }))
    }

    async fn exchange_address_keys(
        &self,
        request: Request<admin_pb::AddressKeyList>,
    ) -> Result<Response<admin_pb::AddressKeyList>, Status> {
        let node = self.services.authorize(&request)?;
        let merged = self.services.address_keys()?.merge(request.into_inner().text).await;
        let text = merged.map_err(|error| {
            tracing::error!(%error, node, "the address keys of another node cannot be written");
            Status::internal("the keys cannot be written")
        })?;
        Ok(Response::new(admin_pb::AddressKeyList { text }))
    }

    async fn store_picture(
        &self,
        request: Request<admin_pb::Picture>,
    ) -> Result<Response<admin_pb::PictureStored>, Status> {
        let node = self.services.authorize(&request)?;
        picture_service::store(&self.services, node, request.into_inner()).await.map(Response::new)
    }

    async fn fetch_picture(
        &self,
        request: Request<admin_pb::PictureRequest>,
    ) -> Result<Response<admin_pb::Picture>, Status> {
        self.services.authorize(&request)?;
        picture_service::find(&self.services, request.get_ref()).await.map(Response::new)
    }
}
