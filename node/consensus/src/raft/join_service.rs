//! How a new node joins: the client and the server side.
//!
//! ```text
//!  new node:  look (fetch the invitation) ──► data directory, listener ──► enter (registers the node; the leader then
//!                                                                          replicates the log to it)
//! ```
//!
//! Any member accepts these calls and forwards them to the leader.

use std::sync::Arc;
use std::time::Duration;

use futures_util::FutureExt;
use futures_util::future::BoxFuture;
use livedrop_proto::join as pb;
use livedrop_proto::join::join_client::JoinClient;
use tonic::transport::Channel;
use tonic::{Code, Request, Response, Status};

use super::accept;
use super::network::describe;
use super::older_release::{self, OlderMember};
use super::peer_services::PeerServices;
use super::peers::{self, Link, PeerError};
use super::release_0_8;
use crate::tls::PeerTls;

/// Timeout of one call: the leader may wait for another membership change.
const ANSWER_TIMEOUT: Duration = Duration::from_secs(40);
/// The pause after all members have failed.
const RETRY_PAUSE: Duration = Duration::from_millis(500);

/// Why a node cannot join; a retry would not help.
#[derive(Debug, thiserror::Error)]
pub enum JoinRequestError {
    #[error(transparent)]
    Peer(#[from] PeerError),
    #[error("the cluster rejects this node: {0}")]
    Rejected(String),
    #[error(transparent)]
    OlderMember(#[from] OlderMember),
}

/// Fetches the invitation of a token, retrying until a member responds. Fails if a member has a release that is too old.
pub async fn fetch_invitation(
    peers: &[String],
    tls: Option<&PeerTls>,
    request: pb::LookRequest,
) -> Result<pb::LookResponse, JoinRequestError> {
    let call = |mut member: JoinClient<Channel>| {
        let request = request.clone();
        async move { member.look(request).await }.boxed()
    };
    let invitation = release_0_8::message(call_any_member(peers, tls, call).await?);

    older_release::check_before_joining(&invitation)?;
    Ok(invitation)
}

/// Requests to join, retrying until a member accepts.
pub async fn request_join(
    peers: &[String],
    tls: Option<&PeerTls>,
    request: pb::EnterRequest,
) -> Result<pb::EnterResponse, JoinRequestError> {
    let call = |mut member: JoinClient<Channel>| {
        let request = request.clone();
        async move { member.enter(request).await }.boxed()
    };
    Ok(call_any_member(peers, tls, call).await?.into_inner())
}

async fn call_any_member<T>(
    peers: &[String],
    tls: Option<&PeerTls>,
    call: impl Fn(JoinClient<Channel>) -> BoxFuture<'static, Result<Response<T>, Status>>,
) -> Result<Response<T>, JoinRequestError> {
    let channels: Vec<_> =
        peers.iter().map(|peer| Ok((peer, peers::channel(None, peer, tls)?))).collect::<Result<_, PeerError>>()?;
    let mut logged = false;
    loop {
        for (peer, channel) in &channels {
            let status = match tokio::time::timeout(ANSWER_TIMEOUT, call(JoinClient::new(channel.clone()))).await {
                Ok(Ok(response)) => return Ok(response),
                Ok(Err(status)) if is_final(status.code()) => {
                    return Err(JoinRequestError::Rejected(status.message().to_owned()));
                }
                Ok(Err(status)) => describe(&status),
                Err(_) => format!("no response within {ANSWER_TIMEOUT:?}"),
            };
            if !logged {
                tracing::info!(%peer, %status, "waiting for the cluster to accept this node");
            }
        }
        logged = true;
        tokio::time::sleep(RETRY_PAUSE).await;
    }
}

/// Whether the status is a definitive rejection.
fn is_final(code: Code) -> bool {
    matches!(
        code,
        Code::PermissionDenied
            | Code::FailedPrecondition
            | Code::InvalidArgument
            | Code::AlreadyExists
            | Code::NotFound
    )
}

/// Handles joining nodes on the leader. Implemented by this node's `members`.
#[tonic::async_trait]
pub trait JoinHandler: Send + Sync + 'static {
    async fn invitation(&self, request: pb::LookRequest) -> Result<pb::LookResponse, Status>;

    async fn join(&self, request: pb::EnterRequest) -> Result<pb::EnterResponse, Status>;
}

/// The server side.
pub(super) struct JoinService {
    services: PeerServices,
}

impl JoinService {
    pub(super) fn new(services: PeerServices) -> Self {
        Self { services }
    }

    /// The leader to forward the call to. A call is forwarded only once, by the member that received it.
    ///
    /// With TLS, a joining node must present the certificate for its future id.
    fn remote_leader<T>(&self, request: &Request<T>, node: u64) -> Result<Option<Arc<Link>>, Status> {
        if super::identity::is_from_node(request.metadata()) {
            self.services.authorize(request)?;
            return Ok(None);
        }
        accept::ensure_from_node(request, node)?;
        let own = self.services.identity().node_id;
        if self.services.registration(own).is_some_and(|known| known.removed) {
            // The leader would reject this node, and the joining node would mistake that for its own rejection.
            return Err(Status::unavailable(format!("node {own} is leaving the cluster; try another member")));
        }
        self.services.remote_leader()
    }
}

#[tonic::async_trait]
impl pb::join_server::Join for JoinService {
    async fn look(&self, request: Request<pb::LookRequest>) -> Result<Response<pb::LookResponse>, Status> {
        let node = request.get_ref().node_id;
        if let Some(leader) = self.remote_leader(&request, node)? {
            return leader.join().look(request.into_inner()).await;
        }

        let mut invitation = self.services.join_handler()?.invitation(request.into_inner()).await?;
        invitation.active_state_version = crate::upgrade::active_version(&self.services.consensus()?.reader);
        Ok(release_0_8::response(invitation))
    }

    async fn enter(&self, request: Request<pb::EnterRequest>) -> Result<Response<pb::EnterResponse>, Status> {
        let node = request.get_ref().node_id;
        match self.remote_leader(&request, node)? {
            Some(leader) => leader.join().enter(request.into_inner()).await,
            None => Ok(Response::new(self.services.join_handler()?.join(request.into_inner()).await?)),
        }
    }
}
