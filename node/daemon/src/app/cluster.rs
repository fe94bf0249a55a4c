//! Starts what makes a node a member of its cluster: consensus, the write path, membership and the replicated files.

use std::sync::Arc;
use std::time::Duration;

use anyhow::Context;
use livedrop_blob_store::address_keys::AddressKeys;
use livedrop_config::NodeConfig;
use livedrop_consensus::backend::{self, NodeBackend};
use livedrop_consensus::consistent_reader::ConsistentReader;
use livedrop_consensus::join::{self, JoiningNode};
use livedrop_consensus::members::{self, Members, NodeRemoved};
use livedrop_consensus::propose::Proposer;
use livedrop_consensus::raft::{self, Consensus, JoinError, PeerServices, StartError, StartParams};
use livedrop_consensus::readiness::Readiness;
use livedrop_consensus::tls::{PeerTls, TicketKeys};
use livedrop_consensus::upgrade::{self, BackfillCheck};
use livedrop_store::{Reader, Store};
use livedrop_telemetry::{Component, Meter};
use livedrop_workers::pictures::Pictures;
use tokio::net::TcpListener;
use tokio::runtime::Handle;
use tokio::task::JoinHandle;
use tokio_util::sync::CancellationToken;

use super::{Purpose, Startup, access, background, settings, shared_settings};

/// The port for other nodes.
pub(super) struct PeerPort {
    pub listener: TcpListener,
    pub tls: Option<PeerTls>,
}

/// This node as a running member of its cluster.
pub(super) struct Cluster {
    purpose: Purpose,
    pub consensus: Consensus,
    pub reader: Reader,
    pub proposer: Proposer,
    pub backend: Arc<NodeBackend>,
    pub peer_services: PeerServices,
    pub peer_tls: Option<PeerTls>,
    pub address_keys: AddressKeys,
    pub pictures: Pictures,
    pub incarnation: [u8; 16],
    pub peers_served: JoinHandle<Result<(), tonic::transport::Error>>,
    /// Fails if the cluster refuses this node.
    pub registration: JoinHandle<anyhow::Result<()>>,
    /// Ends when this node is removed from the cluster, or stops.
    pub removal: JoinHandle<Option<NodeRemoved>>,
}

impl Cluster {
    /// A new node waits here until enough peers have answered, for as long as it takes.
    pub async fn start(
        startup: &Startup<'_>,
        store: Store,
        port: PeerPort,
        joining_node: Option<JoiningNode>,
    ) -> anyhow::Result<Self> {
        let Startup { config, purpose, consensus_runtime, telemetry, stop } = startup;
        let Store { log, state_machine: machine, reader, snapshots, incarnation, .. } = store;

        // Both depend on the version of the stored state, which changes when consensus replays the log.
        let backfill = BackfillCheck::new(reader.clone());
        tokio::spawn(stop.clone().run_until_cancelled_owned(upgrade::store_served_version(reader.clone())));

        // The peer listener comes first: a starting node must be able to answer the hello of other nodes.
        let PeerPort { listener, tls: peer_tls } = port;
        if let Some(tls) = peer_tls.clone() {
            consensus_runtime.spawn(tls.run(stop.clone()));
        }
        let peer_services = access::peer_services(config, incarnation, reader.clone(), peer_tls.clone());
        peer_services.health().set_settings(shared_settings::meanings(config));
        let peers_served = consensus_runtime.spawn(raft::serve(listener, peer_services.clone(), stop.clone()));

        let params = StartParams {
            log,
            machine,
            reader: reader.clone(),
            snapshots,
            members: settings::initial_members(config),
            settings: settings::consensus(config),
            services: peer_services.clone(),
            on_fatal: raft::abort_process(),
        };
        let starting = consensus_runtime.spawn(Consensus::start(params));
        let consensus = starting.await.context("starting consensus")?.map_err(|error| explain(config, error))?;
        let proposer = start_write_path(startup, &consensus, &peer_services);

        let address_keys = background::open_address_keys(config, &consensus, &reader)?;
        peer_services.set_address_keys(address_keys.clone());
        let pictures = background::open_pictures(config, &consensus)?;
        peer_services.set_pictures(pictures.files().clone());
        background::spawn_all(config, &consensus, &reader, &proposer, consensus_runtime, stop);
        background::spawn_stall_watch(&consensus, stop)?;

        spawn_membership(startup, &consensus, &reader, &proposer, &address_keys, &pictures, &peer_services);
        let removal = members::wait_until_removed(consensus.clone(), reader.clone(), stop.clone());
        let removal = consensus_runtime.spawn(removal);
        let registration =
            join::join_and_register(joining_node, consensus.clone(), proposer.clone(), incarnation, stop.clone());
        let registration = consensus_runtime.spawn(registration);

        let deadline = Duration::from_millis(config.limits.request_deadline_ms);
        let backend = Arc::new(NodeBackend::new(backend::Parts {
            cluster_id: config.cluster.id.clone(),
            data_dir: config.node.data_dir.clone(),
            consensus: consensus.clone(),
            peer_services: peer_services.clone(),
            proposer: proposer.clone(),
            reads: ConsistentReader::new(consensus.clone(), reader.clone(), deadline),
            telemetry: telemetry.clone(),
            readiness: readiness(&consensus, &reader, &pictures, backfill),
            peer_tls: peer_tls.clone(),
        }));
        background::spawn_progress_polling(&backend, stop);
        Ok(Cluster {
            purpose: *purpose,
            consensus,
            reader,
            proposer,
            backend,
            peer_services,
            peer_tls,
            address_keys,
            pictures,
            incarnation,
            peers_served,
            registration,
            removal,
        })
    }

    /// Runs `work` once the state has a version that is served, except in a rehearsal.
    pub fn spawn_worker<T: Send + 'static>(
        &self,
        component: Component,
        stop: &CancellationToken,
        work: impl Future<Output = T> + Send + 'static,
    ) {
        if self.purpose == Purpose::Shop {
            self.spawn_essential_worker(component, stop, work);
        }
    }

    /// As [`Self::spawn_worker`], but also in a rehearsal, so `work` may contact only what the configuration names. The
    /// task returns `None` if the node stops before the version is served.
    pub fn spawn_essential_worker<T: Send + 'static>(
        &self,
        component: Component,
        stop: &CancellationToken,
        work: impl Future<Output = T> + Send + 'static,
    ) -> JoinHandle<Option<T>> {
        let reader = self.reader.clone();
        let stop = stop.clone();
        tokio::spawn(async move {
            stop.run_until_cancelled(upgrade::wait_until_served(&reader)).await?;
            Some(work.metered(component).await)
        })
    }

    /// Lets the TLS sessions of visitors resume on any node.
    pub fn share_ticket_keys(&self, startup: &Startup<'_>, keys: TicketKeys) {
        self.peer_services.set_ticket_keys(keys.clone());
        startup.consensus_runtime.spawn(raft::share_ticket_keys(self.consensus.clone(), keys, startup.stop.clone()));
    }
}

fn start_write_path(startup: &Startup<'_>, consensus: &Consensus, peer_services: &PeerServices) -> Proposer {
    let Startup { config, consensus_runtime, telemetry, .. } = startup;
    let callers = Handle::current();
    let _on = consensus_runtime.enter();
    let proposer = Proposer::start(consensus.clone(), settings::write_path(config), callers, telemetry.clone());
    peer_services.set_proposer(Arc::new(proposer.clone()));
    peer_services.set_telemetry(telemetry.clone());
    proposer
}

/// Serves the requests of operators and of joining nodes, and keeps the addresses of this node current.
fn spawn_membership(
    startup: &Startup<'_>,
    consensus: &Consensus,
    reader: &Reader,
    proposer: &Proposer,
    address_keys: &AddressKeys,
    pictures: &Pictures,
    peer_services: &PeerServices,
) {
    let Startup { config, consensus_runtime, stop, .. } = startup;
    let members = Members::new(
        config.cluster.id.clone(),
        consensus.clone(),
        proposer.clone(),
        reader.clone(),
        address_keys.clone(),
        pictures.files().clone(),
        settings::members(config),
    );
    peer_services.set_operator_handler(members.clone());
    peer_services.set_join_handler(members.clone());
    consensus_runtime.spawn(members.run(stop.clone()));
    if let Some(own) = settings::initial_members(config).remove(&config.node.id) {
        consensus_runtime.spawn(members::record_own_addresses(consensus.clone(), own, stop.clone()));
    }
}

/// Every part that can make this node unready adds its check here.
fn readiness(consensus: &Consensus, reader: &Reader, pictures: &Pictures, backfill: BackfillCheck) -> Readiness {
    let readiness = Readiness::default();
    readiness.add("backfill", move || backfill.problem());
    let disk = consensus.disk().clone();
    readiness.add("disk", move || disk.problem());
    let compared = consensus.clone();
    readiness.add("hash", move || compared.divergence().map(str::to_owned));
    let consensus = consensus.clone();
    let pictures = pictures.clone();
    let reader = reader.clone();
    readiness.add("pictures", move || {
        let problem = pictures.problem()?;
        // Any node fetches a picture that is asked for. Only a voter waits, since operators rely on its copies.
        if !consensus.membership().voters.contains(&consensus.node_id()) {
            return None;
        }
        // The worker that fetches them waits for the state version, which has a check of its own.
        if upgrade::is_served(&reader) { Some(problem) } else { None }
    });
    readiness
}

/// The error with which the node exits when consensus has failed: that its log is damaged, if that is the cause.
pub(super) fn explain(config: &NodeConfig, error: StartError) -> anyhow::Error {
    let directory = &config.node.data_dir;
    // Only the current leader knows of the loss. After a change of leader the node would start and vote again.
    if matches!(error, StartError::Join(JoinError::LostEntries { .. }))
        && let Err(error) = livedrop_store::mark_log_damaged(directory, &error.to_string())
    {
        tracing::error!(%error, "the data directory cannot be marked");
    }
    livedrop_store::check_log_damage(directory).map_or_else(Into::into, |()| error.into())
}
