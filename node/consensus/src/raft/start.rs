//! Starts consensus on a node.

use std::collections::BTreeMap;
use std::sync::atomic::{AtomicBool, AtomicU64};
use std::sync::{Arc, Mutex, OnceLock};

use futures_util::future::BoxFuture;
use livedrop_store::types::{Member, Raft, TypeConfig};
use livedrop_store::{LogStore, Reader, Snapshots, StateMachine};
use openraft::StorageHelper;
use openraft::errors::{InitializeError, RaftError};
use openraft::storage::{RaftLogReader, RaftLogStorage};
use tokio::sync::watch;
use tokio::time::Instant;

use super::consensus::{Consensus, Inner};
use super::failure_detector::FailureDetector;
use super::identity_check::{self, JoinError};
use super::leadership::{self, Leadership, OnFatal};
use super::network::Network;
use super::older_release::{self, OlderMember};
use super::peer_services::{ConsensusHandles, PeerServices};
use super::peers::{PeerError, Peers};
use super::read_index::{ReadIndex, ask_leader_for_index, confirm_quorum};
use super::settings::ConsensusSettings;
use super::{election, round_trip};
use crate::clock::NodeClock;
use crate::upgrade;

/// Parameters of the start.
pub struct StartParams {
    pub log: LogStore,
    pub machine: StateMachine,
    pub reader: Reader,
    pub snapshots: Snapshots,
    /// The initial members of the cluster, including this node; the same on all nodes.
    pub members: BTreeMap<u64, Member>,
    pub settings: ConsensusSettings,
    /// The services of the peer listener, which should run already: the peers need it to respond to each other.
    pub services: PeerServices,
    /// Called when consensus ends unexpectedly. It must end the process.
    pub on_fatal: OnFatal,
}

/// Why consensus could not start.
#[derive(Debug, thiserror::Error)]
pub enum StartError {
    #[error("the consensus settings are invalid: {0}")]
    Settings(String),
    #[error(transparent)]
    Peer(#[from] PeerError),
    #[error(transparent)]
    Join(#[from] JoinError),
    #[error(transparent)]
    OlderMember(#[from] OlderMember),
    #[error("reading the log's state")]
    Log(#[source] std::io::Error),
    #[error("consensus did not start: {0}")]
    Fatal(String),
}

impl Consensus {
    /// Starts consensus and makes it available to the peer services.
    ///
    /// A node without consensus state first waits, without a timeout, until enough members have confirmed that they do
    /// not know it with another incarnation (see `identity_check.rs`, and `lone_node.rs` for one without others). Then
    /// it initializes the cluster together with them, which has no effect if that was done before. Runs on the current
    /// runtime.
    // Boxed, because an `async fn` is compiled into every caller, and this one contains all of openraft.
    pub fn start(start: StartParams) -> BoxFuture<'static, Result<Self, StartError>> {
        Box::pin(Self::start_inner(start))
    }

    async fn start_inner(start: StartParams) -> Result<Self, StartError> {
        let StartParams { mut log, mut machine, reader, snapshots, members, settings, services, on_fatal } = start;
        let identity = services.identity().clone();
        let own = identity.node_id;
        let config = settings.config(&identity.cluster_id).map_err(|error| StartError::Settings(error.to_string()))?;
        let peers = Arc::new(Peers::new(identity.clone(), services.tls().cloned(), services.connector()));
        for (id, member) in members.iter().filter(|(id, _)| **id != own) {
            peers.link(*id, &member.peer)?;
        }

        // Determined by the log, not the directory: a wiped node that was rejected before has a directory already.
        let is_new = is_empty(&mut log).await.map_err(StartError::Log)?;
        if is_new {
            services.mark_without_state();
            identity_check::confirm_identity(&peers, &members).await?;
            if members.keys().eq([&own]) {
                services.lone_node().confirm_founder(own).await?;
            }
        }
        if !upgrade::is_served(&reader) {
            let known = if is_new { members.clone() } else { stored_members(&mut log, &mut machine).await? };
            older_release::check_before_start(&peers, &known).await?;
        }

        let detector = Arc::new(FailureDetector::new(&settings, Instant::now()));
        let network = Network::new(peers.clone(), detector.clone(), settings.lease());
        let started = Raft::new(own, Arc::new(config), network, log, machine).await;
        let raft = started.map_err(|error| StartError::Fatal(error.to_string()))?;
        // Once the core answers, its metrics have the membership, by which calls of other nodes are judged.
        raft.with_raft_state(|_| ()).await.map_err(|error| StartError::Fatal(error.to_string()))?;
        if is_new && members.contains_key(&own) {
            match raft.initialize(members).await {
                // Another member initialized the cluster first, and its log has arrived already.
                Ok(()) | Err(RaftError::APIError(InitializeError::NotAllowed(_))) => {}
                Err(error) => return Err(StartError::Fatal(error.to_string())),
            }
        }

        let (changed, leadership) = watch::channel(Leadership::default());
        let leader_reads = ReadIndex::start({
            let raft = raft.clone();
            move |until| confirm_quorum(raft.clone(), until)
        });
        let follower_reads = ReadIndex::start({
            let (raft, peers) = (raft.clone(), peers.clone());
            move |until| ask_leader_for_index(raft.clone(), peers.clone(), until)
        });
        services.set_consensus(ConsensusHandles {
            raft: raft.clone(),
            reader: reader.clone(),
            snapshots,
            read_index: leader_reads.clone(),
            peers: peers.clone(),
            detector: detector.clone(),
        });
        let (disk, lone_node) = (services.disk().clone(), services.lone_node().clone());
        let inner = Inner {
            raft,
            identity,
            reader,
            peers,
            leadership,
            leader_id: AtomicU64::new(0),
            detector,
            round_trips: Mutex::default(),
            lone_node,
            lost_entries: services.lost_entries().clone(),
            leader_reads,
            follower_reads,
            clock: NodeClock::new(settings.clock.clone()),
            settings,
            stopping: AtomicBool::new(false),
            transferring: tokio::sync::Mutex::default(),
            disk,
            health: services.health().clone(),
            diverged: OnceLock::new(),
            relay_rate: services.relay_rate().clone(),
        };

        let consensus = Self(Arc::new(inner));
        tokio::spawn(leadership::watch_leadership(consensus.clone(), changed, on_fatal));
        tokio::spawn(watch_for_failures(consensus.clone()));
        Ok(consensus)
    }
}

/// Runs until one of its parts notices that consensus has ended.
async fn watch_for_failures(consensus: Consensus) {
    tokio::select! {
        biased;
        _ = election::run_timer(&consensus) => {}
        () = election::silence_without_majority(&consensus) => {}
        () = round_trip::run(&consensus) => {}
    }
}

/// The members by the newest membership in the log or the state.
async fn stored_members(log: &mut LogStore, machine: &mut StateMachine) -> Result<BTreeMap<u64, Member>, StartError> {
    let stored = StorageHelper::<TypeConfig, _, _>::new(log, machine).get_membership().await;
    let stored = stored.map_err(|error| StartError::Fatal(error.to_string()))?;
    Ok(stored.effective().membership().nodes().map(|(id, member)| (*id, member.clone())).collect())
}

async fn is_empty(log: &mut LogStore) -> Result<bool, std::io::Error> {
    let entries = log.get_log_state().await?;
    let vote = log.get_log_reader().await.read_vote().await?;
    Ok(vote.is_none() && entries.last_log_id.is_none())
}
