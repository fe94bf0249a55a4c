//! Builds a node and starts its parts in order. The shutdown order is in `shutdown`.
//!
//! There are two runtimes: consensus, the write path and the peer listener run on their own threads, so that a burst of
//! HTTP requests cannot delay the leader's heartbeats.

mod access;
mod api;
mod background;
mod client_port;
mod cluster;
pub(crate) mod founder;
pub(crate) mod members_file;
mod public_ports;
mod replay_limit;
mod runtimes;
mod scaling;
pub(crate) mod secrets;
pub(crate) mod settings;
mod shared_settings;
mod shutdown;
mod visitors;
mod wait_for_space;
mod workers;

use std::pin::Pin;
use std::sync::Arc;
use std::time::Duration;

use anyhow::Context;
use livedrop_api::AppState;
use livedrop_api::site::{OpenSite, Site};
use livedrop_api::watch::Sampler;
use livedrop_config::NodeConfig;
use livedrop_consensus::join::{self, JoiningNode};
use livedrop_consensus::listen::listen;
use livedrop_consensus::raft::StartError;
use livedrop_consensus::readiness::Check;
use livedrop_consensus::tls::{HttpTls, PublicTls};
use livedrop_doctor::{self as doctor, Doctor};
use livedrop_domain::machine::event_log;
use livedrop_store::Store;
use livedrop_telemetry::{Component, Telemetry, otlp, statsd};
use livedrop_workers::acme::CertificateWorker;
use livedrop_workers::scaling::Outlook;
use tokio::runtime::{Handle, Runtime};
use tokio::sync::watch;
use tokio_util::sync::CancellationToken;

use crate::offline::rehearse;
use crate::systemd;
use api::HttpPorts;
use cluster::{Cluster, PeerPort};
use public_ports::PublicPorts;
use scaling::Scaler;
use shutdown::{RunningNode, ShutdownSignal};
use workers::Workers;

/// Why a node runs.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Purpose {
    Shop,
    /// It shows a copy of a shop that sells elsewhere, so it must contact nobody whom its data names.
    Rehearsal,
}

/// What all parts of a node are started with.
struct Startup<'a> {
    config: &'a NodeConfig,
    purpose: Purpose,
    consensus_runtime: &'a Runtime,
    telemetry: Telemetry,
    /// Stops all background tasks.
    stop: CancellationToken,
}

/// Runs a node until SIGTERM or SIGINT; a second signal ends the process at once.
pub fn run(mut config: NodeConfig, purpose: Purpose, telemetry: Telemetry, open_site: OpenSite) -> anyhow::Result<()> {
    let consensus_runtime = runtimes::start_consensus(config.raft.threads)?;
    let http_runtime = runtimes::start_http(config.http.threads)?;
    // One future for the whole run: a signal that arrives while the data is opened must not be missed.
    let mut shutdown_signal: ShutdownSignal = Box::pin(shutdown::shutdown_signal());
    let ready = http_runtime.block_on(async {
        let identity = async {
            wait_for_space::wait_for_space(&config).await;
            join::resolve_identity(&mut config).await
        };
        tokio::select! {
            biased;
            () = &mut shutdown_signal => Ok(None),
            new_node = identity => new_node.map(Some),
        }
    });
    let Some(new_node) = ready? else { return Ok(()) };
    let store = open_store(&config)?;
    if config.node.http_address.is_empty()
        && let Some(own) = store.state_machine.member(config.node.id)
    {
        // A node that has joined may listen on every interface, and needs no file that names its address.
        config.node.http_address.clone_from(&own.http);
    }
    let startup = Startup {
        config: &config,
        purpose,
        consensus_runtime: &consensus_runtime,
        telemetry,
        stop: CancellationToken::new(),
    };
    // Boxed, so that the runtime does not compile it again for each way to block on it.
    let serving: Pin<Box<dyn Future<Output = _>>> =
        Box::pin(serve(startup, open_site, store, new_node, shutdown_signal));
    let ran = http_runtime.block_on(serving);
    consensus_runtime.shutdown_timeout(Duration::from_secs(1));
    http_runtime.shutdown_timeout(Duration::from_secs(1));
    ran
}

fn open_store(config: &NodeConfig) -> anyhow::Result<Store> {
    crate::offline::ownership::require_readable(&config.node.data_dir)?;
    let identity = livedrop_store::Identity { cluster_id: config.cluster.id.clone(), node_id: config.node.id };
    Ok(livedrop_store::open(&config.node.data_dir, &identity, settings::store(config))?)
}

async fn serve(
    startup: Startup<'_>,
    open_site: OpenSite,
    store: Store,
    joining_node: Option<JoiningNode>,
    mut shutdown_signal: ShutdownSignal,
) -> anyhow::Result<()> {
    let Startup { config, telemetry, stop, .. } = &startup;
    let site = settings::site(config, open_site)?;
    // Before anything records metrics.
    let metrics = livedrop_api::install_metrics();
    otlp::start(config, livedrop_consensus::version::get(), telemetry)
        .context("the trace collector (telemetry.otlp)")?;
    // Before consensus starts, which moves the time on.
    let data_time = store.reader.try_read(|view| event_log::meta(view)).context("reading the time of the data")?.clock;
    let (peer_port, http_ports) = bind_ports(&startup)?;

    let cluster = tokio::select! {
        started = Cluster::start(&startup, store, peer_port, joining_node) => started?,
        () = &mut shutdown_signal => return Ok(()),
    };
    let certificate_worker = CertificateWorker::open(
        config,
        cluster.backend.clone(),
        cluster.address_keys.clone(),
        http_ports.public_tls.clone(),
    )?;
    if certificate_worker.is_some() || http_ports.private_tls.is_some() {
        cluster.share_ticket_keys(&startup, http_ports.public_tls.ticket_keys());
    }
    let mut workers = Workers::start(&startup, &cluster, site.identity())?;
    let outlooks = watch::Sender::new(Outlook::default());
    let doctor = start_doctor(&startup, &cluster, &workers, &http_ports, &*site, outlooks.subscribe())?;
    // In a cluster, the other nodes bring an old copy up to date.
    if let Some(stripe) = workers.payments.stripe_gateway.clone().filter(|_| cluster.consensus.members().len() == 1) {
        doctor.find_lost_sales(stripe, data_time, stop.clone()).await;
    }

    let indexer = workers.indexer.take();
    let senders = workers.senders.clone();
    let state = api::build(&startup, &cluster, workers, doctor, site, metrics)?;
    let http_stop = CancellationToken::new();
    let mut http_served = http_ports.serve(config, &state, http_stop.clone());
    // Not earlier: the CA would find port 80 closed, and a failed validation is followed by a pause.
    if let Some(worker) = certificate_worker {
        cluster.spawn_worker(Component::Cluster, stop, worker.run(cluster.consensus.leadership(), stop.clone()));
    }
    tracing::info!(node = config.node.id, http = %config.http.listen, peer = %config.peer.listen, "serving");
    spawn_reporting(&startup, &cluster, &state);
    if startup.purpose == Purpose::Rehearsal {
        tokio::spawn(rehearse::report_when_ready(state.backend.clone(), startup.config.clone()));
    }
    tokio::spawn(Scaler::new(config, state.clone(), cluster.consensus.clone()).run(outlooks, stop.clone()));

    let Cluster { consensus, reader, mut peers_served, registration, mut removal, .. } = cluster;
    let removed = tokio::select! {
        served = &mut http_served => return served.context("serving HTTP")?,
        served = &mut peers_served => {
            served.context("serving the other nodes")?.context("serving the other nodes")?;
            anyhow::bail!("the listener for the other nodes has ended");
        }
        refused = join::wait_for_rejection(registration) => return Err(refused),
        excluded = consensus.wait_until_excluded() => return Err(cluster::explain(config, excluded.into())),
        older = consensus.wait_for_older_member() => return Err(StartError::from(older).into()),
        gone = &mut removal => gone.ok().flatten(),
        () = &mut shutdown_signal => None,
    };
    match removed {
        Some(gone) => tracing::error!("{gone}"),
        None => tracing::info!("stopping"),
    }
    let running = RunningNode {
        state,
        consensus,
        http_served,
        http_stop,
        peers_served,
        stop: stop.clone(),
        reader,
        indexer,
        senders,
        leaves_as_learner: config.scaling.leave_on_stop && removed.is_none(),
    };
    running.shut_down(Duration::from_millis(config.http.drain_ms)).await?;
    removed.map_or(Ok(()), |gone| Err(gone.into()))
}

/// Binds all ports and reads their certificates, so that a mistake shows before the node takes part in its cluster.
fn bind_ports(startup: &Startup<'_>) -> anyhow::Result<(PeerPort, HttpPorts)> {
    let config = startup.config;
    let peer_listener = listen(config.peer.listen)?;
    let private = listen(config.http.listen)?;
    let public = PublicPorts::bind(config)?;
    let (peer_tls, private_tls) = access::certificates(config)?;
    if let Some(tls) = private_tls.clone() {
        tokio::spawn(tls.run(startup.stop.clone()));
    }
    let peer_port = PeerPort { listener: peer_listener, tls: peer_tls };
    // All ports of a node have the same ticket keys.
    let public_tls = PublicTls::new(private_tls.as_ref().map(HttpTls::ticket_keys).unwrap_or_default());
    Ok((peer_port, HttpPorts { private, private_tls, public, public_tls }))
}

fn start_doctor(
    startup: &Startup<'_>,
    cluster: &Cluster,
    workers: &Workers,
    ports: &HttpPorts,
    site: &dyn Site,
    outlook: watch::Receiver<Outlook>,
) -> anyhow::Result<Arc<Doctor>> {
    let checked = doctor::Parts {
        backend: cluster.backend.clone(),
        telemetry: startup.telemetry.clone(),
        pictures: cluster.pictures.clone(),
        mailer: workers.mailer.clone(),
        stripe_refusals: workers.payments.stripe_refusals.clone(),
        outlook,
        peer_tls: cluster.peer_tls.clone(),
        http_tls: ports.private_tls.clone(),
        public_tls: ports.public_tls.clone(),
        public_url: settings::public_url(startup.config),
        legal_pages: site.identity().pages,
    };
    let doctor = Doctor::new(startup.config, checked)?;
    tokio::spawn(doctor.clone().watch(startup.stop.clone()));
    Ok(doctor)
}

/// Reports the state of a serving node to its own history, StatsD and systemd.
fn spawn_reporting(startup: &Startup<'_>, cluster: &Cluster, state: &AppState) {
    tokio::spawn(Sampler::new(state.clone()).run(cluster.reader.subscribe().into(), startup.stop.clone()));
    if let Some(settings) = settings::statsd(startup.config) {
        let state = state.clone();
        let consensus = cluster.consensus.clone();
        let text = move || state.exposition().unwrap_or_default();
        tokio::spawn(statsd::run(settings, text, move || consensus.status().role.name(), startup.stop.clone()));
    }
    tokio::spawn(systemd::run_watchdog([Handle::current(), startup.consensus_runtime.handle().clone()]));
    let backend = state.backend.clone();
    tokio::spawn(systemd::notify_when_ready(move || backend.checks().into_iter().find_map(Check::describe_problem)));
}
