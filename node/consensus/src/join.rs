//! Joining a running cluster: determines the identity of the node before its data is opened, then joins.
//!
//! ```text
//!  data directory belongs to a node ──► that node of that cluster, no token needed
//!                  is empty         ──► the token holds the node id, the cluster provides its id and the addresses
//! ```

use std::time::Duration;

use anyhow::Context;
use futures_util::future::BoxFuture;
use livedrop_config::{ConfigErrors, NodeConfig};
use livedrop_domain::operating::members as known;
use livedrop_domain::{Rejection, Request};
use livedrop_proto::join as pb;
use tokio::task::JoinHandle;
use tokio_util::sync::CancellationToken;

use crate::members::{JoinToken, NodeRemoved};
use crate::propose::Proposer;
use crate::raft::{self, Consensus, JoinError, JoinRequestError, StartError};
use crate::tls::PeerTls;

/// Interval between attempts to register.
const REGISTER_INTERVAL: Duration = Duration::from_millis(500);

/// Why a node cannot join with this configuration.
#[derive(Debug, thiserror::Error)]
pub enum JoinSetupError {
    #[error(
        "there is nothing in {directory} yet and no token: if this node has run before, check the path in \
         node.data_dir, and that its disk is mounted. For a new node, ask for a token with `livedropctl member add` and \
         start with --join TOKEN; a node that has lost its data comes back as a new one (`livedropctl member replace`)"
    )]
    NeedsToken { directory: String },
    #[error(
        "{directory} belongs to node {found} of cluster {found_cluster:?}, but the configuration is for node {node} of \
        cluster {cluster:?}; choose another directory with --data-dir"
    )]
    WrongDirectory { directory: String, found: u64, found_cluster: String, node: u64, cluster: String },
    #[error("the cluster is {cluster:?}, but cluster.id is {wanted:?}; use --peers with members of the right cluster")]
    WrongCluster { cluster: String, wanted: String },
    #[error(
        "this node listens on every interface, so its own address is unknown: pass its addresses to `livedropctl \
        member add`, or set node.peer_address and node.http_address"
    )]
    NoAddress,
    #[error("{0}")]
    Token(#[from] crate::members::InvalidToken),
    #[error(transparent)]
    Rejected(#[from] JoinRequestError),
}

/// A node that joins, unless it has joined before.
pub struct JoiningNode {
    token: Option<JoinToken>,
    peers: Vec<String>,
    directory: String,
    /// Its advertised addresses; empty where they are not known.
    peer: String,
    http: String,
    tls: Option<PeerTls>,
}

/// Determines the node's identity when it joins a cluster. Waits until a member responds.
pub async fn resolve_identity(config: &mut NodeConfig) -> anyhow::Result<Option<JoiningNode>> {
    if !config.cluster.is_joining() {
        return Ok(None);
    }
    let directory = config.node.data_dir.display().to_string();
    let token = Some(config.cluster.join_token.as_str()).filter(|text| !text.is_empty());
    let token: Option<JoinToken> = token.map(str::parse).transpose().map_err(JoinSetupError::Token)?;
    let mut peers = config.cluster.join.clone();
    let owner = livedrop_store::read_identity(&config.node.data_dir)?;
    let is_new = owner.is_none();
    let (cluster_id, node_id) = match (owner, &token) {
        (Some(owner), _) => (owner.cluster_id, owner.node_id),
        (None, None) => return Err(JoinSetupError::NeedsToken { directory }.into()),
        (None, Some(token)) => {
            if config.cluster.id.is_empty() && config.peer.tls.is_on() {
                config.cluster.id = PeerTls::cluster_of(config).map_err(|mistake| ConfigErrors(vec![mistake]))?;
            }
            let tls = peer_tls(config)?;
            let seen = fetch_invitation(&peers, tls.as_ref(), token).await?;
            peers.extend(seen.peers.into_iter().filter(|peer| !config.cluster.join.contains(peer)));
            let own = &mut config.node;
            (own.peer_address, own.http_address) =
                (first_known([&own.peer_address, &seen.peer]), first_known([&own.http_address, &seen.http]));
            (seen.cluster_id, token.node_id)
        }
    };
    let cluster = &mut config.cluster;
    if !cluster.id.is_empty() && cluster.id != cluster_id {
        return Err(JoinSetupError::WrongCluster { cluster: cluster_id, wanted: cluster.id.clone() }.into());
    }
    if config.node.id != 0 && config.node.id != node_id {
        let (found, found_cluster) = (node_id, cluster_id.clone());
        let (node, cluster) = (config.node.id, cluster_id);
        return Err(JoinSetupError::WrongDirectory { directory, found, found_cluster, node, cluster }.into());
    }
    config.set_identity(cluster_id, node_id);
    let (peer, http) = advertised_addresses(config);
    // One that has joined needs them no more: the cluster knows them.
    if is_new && (peer.is_empty() || http.is_empty()) {
        return Err(JoinSetupError::NoAddress.into());
    }
    let tls = peer_tls(config)?;
    Ok(Some(JoiningNode { token, peers, directory, peer, http, tls }))
}

/// The certificate that this node presents to the members.
///
/// Errors: `ConfigErrors`.
fn peer_tls(config: &NodeConfig) -> anyhow::Result<Option<PeerTls>> {
    Ok(PeerTls::from_config(config).map_err(|mistake| ConfigErrors(vec![mistake]))?)
}

async fn fetch_invitation(
    peers: &[String],
    tls: Option<&PeerTls>,
    token: &JoinToken,
) -> Result<pb::LookResponse, JoinSetupError> {
    let request = pb::LookRequest { node_id: token.node_id, secret: token.secret.to_vec().into() };
    Ok(raft::fetch_invitation(peers, tls, request).await?)
}

/// The addresses for other nodes and for clients: from the configuration or the invitation, else where this node
/// listens; empty if that is every interface.
fn advertised_addresses(config: &NodeConfig) -> (String, String) {
    let listens = |address: std::net::SocketAddr, scheme: &str| match address.ip().is_unspecified() {
        true => String::new(),
        false => format!("{scheme}{address}"),
    };
    let scheme = if config.http.tls.is_on() { "https://" } else { "http://" };
    (
        first_known([&config.node.peer_address, &listens(config.peer.listen, "")]),
        first_known([&config.node.http_address, &listens(config.http.listen, scheme)]),
    )
}

/// The first address that is not empty.
fn first_known(addresses: [&str; 2]) -> String {
    addresses.into_iter().find(|address| !address.is_empty()).unwrap_or_default().to_owned()
}

impl JoiningNode {
    /// Asks the cluster to add this node as a learner. A node that has log entries has joined before.
    pub async fn join(self, consensus: &Consensus, incarnation: [u8; 16]) -> anyhow::Result<()> {
        let status = consensus.status();
        if status.last_log_index.is_some() || status.snapshot_index.is_some() {
            return Ok(());
        }
        let token = self.token.ok_or(JoinSetupError::NeedsToken { directory: self.directory })?;
        let (mut peer, mut http) = (self.peer, self.http);
        if peer.is_empty() || http.is_empty() {
            // It was stopped after it had made its directory and before it had joined.
            let invited = fetch_invitation(&self.peers, self.tls.as_ref(), &token).await?;
            (peer, http) = (first_known([&peer, &invited.peer]), first_known([&http, &invited.http]));
        }
        if peer.is_empty() || http.is_empty() {
            return Err(JoinSetupError::NoAddress.into());
        }
        let request = pb::EnterRequest {
            cluster_id: consensus.cluster_id().to_owned(),
            node_id: token.node_id,
            secret: token.secret.to_vec().into(),
            incarnation: incarnation.to_vec().into(),
            peer,
            http,
        };
        let entered =
            raft::request_join(&self.peers, self.tls.as_ref(), request).await.map_err(JoinSetupError::Rejected);
        let leader = entered.context("joining the cluster")?.leader;
        tracing::info!(node = token.node_id, leader, "this node has joined and is receiving the log");
        Ok(())
    }
}

/// Joins the cluster if the node is new, and registers its data directory.
///
/// Errors: `JoinSetupError`; `Wiped`, when its id belongs to another directory; `NodeRemoved`.
pub fn join_and_register(
    joining_node: Option<JoiningNode>,
    consensus: Consensus,
    proposer: Proposer,
    incarnation: [u8; 16],
    stop: CancellationToken,
) -> BoxFuture<'static, anyhow::Result<()>> {
    Box::pin(async move {
        if let Some(new_node) = joining_node {
            new_node.join(&consensus, incarnation).await?;
        }
        register_incarnation(consensus.node_id(), incarnation, proposer, stop).await
    })
}

/// Binds this node id to the data directory, permanently.
///
/// Errors: `Wiped`, when the id belongs to another one; `NodeRemoved`.
async fn register_incarnation(
    node_id: u64,
    incarnation: [u8; 16],
    proposer: Proposer,
    stop: CancellationToken,
) -> anyhow::Result<()> {
    let register = known::Command::Register(known::Register { node_id, incarnation, secret: None });
    let request = Request::new(format!("register-{node_id}"), register);
    let mut interval = tokio::time::interval(REGISTER_INTERVAL);
    while stop.run_until_cancelled(interval.tick()).await.is_some() {
        match proposer.propose(request.clone()).await.map(|outcome| outcome.result) {
            Ok(Ok(_)) => return Ok(()),
            Ok(Err(Rejection::Members(known::Rejection::OtherIncarnation))) => {
                return Err(StartError::from(JoinError::Wiped { node: node_id, by: node_id }).into());
            }
            Ok(Err(Rejection::Members(known::Rejection::Removed))) => {
                return Err(NodeRemoved { node: node_id }.into());
            }
            Ok(Err(rejection)) => tracing::error!(?rejection, "this node could not be registered"),
            Err(unanswered) => tracing::debug!(%unanswered, "registration failed; retrying"),
        }
    }
    Ok(())
}

/// Returns when the cluster rejects this node; otherwise never.
pub async fn wait_for_rejection(registering: JoinHandle<anyhow::Result<()>>) -> anyhow::Error {
    match registering.await {
        Ok(Err(refused)) => refused,
        Ok(Ok(())) | Err(_) => std::future::pending().await,
    }
}
