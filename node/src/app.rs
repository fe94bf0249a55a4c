//! Builds a node and starts its parts in order. The shutdown order is in `shutdown`.
//!
//! There are two runtimes: consensus, the write path and the peer listener run on their own threads, so that a burst of
//! HTTP requests cannot delay the leader's heartbeats.

mod access;
mod background;
pub(crate) mod members_file;
mod public_ports;
mod runtimes;
pub(crate) mod secrets;
pub(crate) mod settings;
mod shared_settings;
mod shutdown;
mod wait_for_space;

use std::pin::Pin;
use std::sync::Arc;
use std::sync::atomic::AtomicBool;
use std::time::Duration;

use crate::demo::SIGN_INS;
use anyhow::Context;
use livedrop_config::NodeConfig;
use livedrop_domain::event_log;
use livedrop_store::{EventGroup, Store};
use tokio::runtime::{Handle, Runtime};
use tokio_util::sync::CancellationToken;

use crate::systemd;
use livedrop_consensus::backend::{self, NodeBackend};
use livedrop_consensus::consistent_reader::ConsistentReader;
use livedrop_consensus::join::{self, JoiningNode};
use livedrop_consensus::listen::listen;
use livedrop_consensus::members::{self, Members};
use livedrop_consensus::propose::Proposer;
use livedrop_consensus::raft::{self, Consensus, JoinError, StartError, StartParams};
use livedrop_consensus::readiness::{Check, Readiness};
use livedrop_consensus::telemetry::{Telemetry, otlp, statsd};
use livedrop_consensus::tls::PublicTls;
use livedrop_http::auth::RelyingParty;
use livedrop_http::event_streams::{self, Hub};
use livedrop_http::limits::ClusterLimiter;
use livedrop_http::rest::{self, AppState};
use livedrop_payments::worker::PaymentWorker;
use livedrop_payments::{GatewaySetting, Gateways, StripeWebhooks};
use livedrop_workers::acme::CertificateWorker;
use livedrop_workers::doctor::{self, Doctor};
use livedrop_workers::draws::{self, Beacon};
use livedrop_workers::mail::{MailWorker, Mailer};
use livedrop_workers::pictures::PictureWorker;
use livedrop_workers::push::PushWorker;
use livedrop_workers::search::{self, Search};
use livedrop_workers::webhooks::Dispatcher;
use livedrop_workers::{address_retention, cdn};

/// Runs a node until SIGTERM or SIGINT; a second signal ends the process at once.
pub fn run(mut config: NodeConfig, telemetry: Telemetry) -> anyhow::Result<()> {
    let consensus_runtime = runtimes::start_consensus(config.raft.threads)?;
    let http_runtime = runtimes::start_http(config.http.threads)?;
    // One future for the whole run: a signal that arrives while the data is opened must not be missed.
    let mut shutdown_signal: shutdown::ShutdownSignal = Box::pin(shutdown::shutdown_signal());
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
    // Boxed, so that the runtime does not compile it again for each way to block on it.
    let serving: Pin<Box<dyn Future<Output = _>>> =
        Box::pin(serve(&config, store, new_node, &consensus_runtime, telemetry, shutdown_signal));
    let ran = http_runtime.block_on(serving);
    consensus_runtime.shutdown_timeout(Duration::from_secs(1));
    http_runtime.shutdown_timeout(Duration::from_secs(1));
    ran
}

fn open_store(config: &NodeConfig) -> anyhow::Result<Store> {
    let identity = livedrop_store::Identity { cluster_id: config.cluster.id.clone(), node_id: config.node.id };
    Ok(livedrop_store::open(&config.node.data_dir, &identity, settings::store(config))?)
}

/// The error with which the node exits when consensus has failed: that its log is damaged, if that is the cause.
fn explain(config: &NodeConfig, error: StartError) -> anyhow::Error {
    let directory = &config.node.data_dir;
    // Only the current leader knows of the loss. After a change of leader the node would start and vote again.
    if matches!(error, StartError::Join(JoinError::LostEntries { .. }))
        && let Err(error) = livedrop_store::mark_log_damaged(directory, &error.to_string())
    {
        tracing::error!(%error, "the data directory cannot be marked");
    }
    livedrop_store::check_log_damage(directory).map_or_else(Into::into, |()| error.into())
}

async fn serve(
    config: &NodeConfig,
    store: Store,
    joining_node: Option<JoiningNode>,
    consensus_runtime: &Runtime,
    telemetry: Telemetry,
    mut shutdown_signal: shutdown::ShutdownSignal,
) -> anyhow::Result<()> {
    let public_url = settings::public_url(config);
    let branding = settings::branding(config, &public_url)?;
    // Before anything records metrics.
    let metrics = rest::install_metrics();
    otlp::start(config, &telemetry).context("the trace collector (telemetry.otlp)")?;
    let stop = CancellationToken::new();
    // Every part that can make this node unready adds its check here.
    let readiness = Readiness::default();
    let Store { log, state_machine: machine, reader, snapshots, incarnation, .. } = store;

    // Before consensus starts, which moves the time on.
    let data_time = reader.try_read(|view| event_log::meta(view)).context("reading the time of the data")?.clock;

    // The peer listener comes first: a starting node must be able to answer the hello of other nodes.
    let peer_listener = listen(config.peer.listen)?;
    let http_listener = listen(config.http.listen)?;
    let public_ports = public_ports::PublicPorts::bind(config)?;
    let (peer_tls, http_tls) = access::certificates(config)?;
    if let Some(tls) = peer_tls.clone() {
        consensus_runtime.spawn(tls.run(stop.clone()));
    }
    if let Some(tls) = http_tls.clone() {
        tokio::spawn(tls.run(stop.clone()));
    }
    let peer_services = access::peer_services(config, incarnation, reader.clone(), peer_tls.clone());
    peer_services.health().set_settings(shared_settings::meanings(config));
    let mut peers_served = consensus_runtime.spawn(raft::serve(peer_listener, peer_services.clone(), stop.clone()));

    let start_up = StartParams {
        log,
        machine,
        reader: reader.clone(),
        snapshots,
        members: settings::initial_members(config),
        settings: settings::consensus(config),
        services: peer_services.clone(),
        on_fatal: raft::abort_process(),
    };
    let starting = consensus_runtime.spawn(Consensus::start(start_up));
    // A new node waits here until enough peers have answered, for as long as it takes; it can be stopped meanwhile.
    let consensus = tokio::select! {
        started = starting => started.context("starting consensus")?.map_err(|error| explain(config, error))?,
        () = &mut shutdown_signal => return Ok(()),
    };

    let (disk, own) = (consensus.disk().clone(), consensus.clone());
    readiness.add("disk", move || disk.problem());
    readiness.add("hash", move || own.divergence().map(str::to_owned));

    let proposer = {
        let callers = Handle::current();
        let _on = consensus_runtime.enter();
        Proposer::start(consensus.clone(), settings::write_path(config), callers, telemetry.clone())
    };
    peer_services.set_proposer(Arc::new(proposer.clone()));
    peer_services.set_trace_lookup(Arc::new(telemetry.clone()));
    let address_keys = background::open_address_keys(config, &consensus, &reader)?;
    peer_services.set_address_keys(address_keys.clone());
    let pictures = background::open_pictures(config, &consensus)?;
    peer_services.set_pictures(pictures.files().clone());
    let own = pictures.clone();
    readiness.add("pictures", move || own.problem());
    background::spawn_all(config, &consensus, &reader, &proposer, consensus_runtime, &stop);
    let members = Members::new(
        config.cluster.id.clone(),
        consensus.clone(),
        proposer.clone(),
        reader.clone(),
        settings::members(config),
    );
    peer_services.set_operator_handler(members.clone());
    peer_services.set_join_handler(members.clone());
    consensus_runtime.spawn(members.run(stop.clone()));
    if let Some(own) = settings::initial_members(config).remove(&config.node.id) {
        consensus_runtime.spawn(members::record_own_addresses(consensus.clone(), own, stop.clone()));
    }
    let mut removed =
        consensus_runtime.spawn(members::wait_until_removed(consensus.clone(), reader.clone(), stop.clone()));
    let registration = consensus_runtime.spawn(join::join_and_register(
        joining_node,
        consensus.clone(),
        proposer.clone(),
        incarnation,
        stop.clone(),
    ));

    let deadline = Duration::from_millis(config.limits.request_deadline_ms);
    let reads = ConsistentReader::new(consensus.clone(), reader.clone(), deadline);
    let backend = NodeBackend::new(backend::Parts {
        cluster_id: config.cluster.id.clone(),
        data_dir: config.node.data_dir.clone(),
        consensus: consensus.clone(),
        peer_services: peer_services.clone(),
        proposer: proposer.clone(),
        reads,
        telemetry: telemetry.clone(),
        readiness,
        peer_tls: peer_tls.clone(),
    });
    let backend = Arc::new(backend);
    let auth = background::spawn_auth(config, &consensus, &reader, &proposer, &stop);
    background::spawn_progress_polling(&backend, &stop);
    let rate_limits = config.limits.enabled.then(|| {
        let (limits, lease_requests) =
            ClusterLimiter::new(config.node.id, settings::rate_limits(config), Arc::new(consensus.clone()));
        peer_services.set_limits(limits.clone());
        consensus_runtime.spawn(limits.clone().run_lease_client(lease_requests));
        backend.set_rate_limiter(limits.clone());
        limits
    });
    let gateways = Gateways::open(&config.payments, backend.clone())?.with_public_url(&public_url);
    let connect = livedrop_payments::connect::Connect::open(config, gateways.clone(), backend.clone())?;
    let stripe = StripeWebhooks::open(&config.payments, &gateways)?;
    tokio::spawn(GatewaySetting::new(config, &gateways, backend.clone()).run(consensus.clone(), stop.clone()));
    let stripe_gateway = gateways.stripe();
    let payment_worker =
        PaymentWorker::new(backend.clone(), gateways, &livedrop_payments::worker_limits(&config.payments));
    tokio::spawn(payment_worker.run(consensus.leadership(), reader.clone(), stop.clone()));
    let retention = address_retention::run(address_keys.clone(), backend.clone(), consensus.leadership(), stop.clone());
    tokio::spawn(retention);
    let public_tls = PublicTls::default();
    let certificate_worker =
        CertificateWorker::open(config, backend.clone(), address_keys.clone(), public_tls.clone())?;
    let picture_worker = PictureWorker::new(backend.clone(), pictures.clone());
    tokio::spawn(picture_worker.run(consensus.leadership(), stop.clone()));
    let sender = settings::webhook_sender(config)?;
    let dispatcher = Dispatcher::new(backend.clone(), sender, config.webhooks.concurrency, &public_url);
    tokio::spawn(dispatcher.run(consensus.leadership(), stop.clone()));
    let identity = settings::shop_identity(branding);
    if settings::is_demo(config) {
        livedrop_pages::draw_products(crate::demo::product_names());
    }
    let mailer = Mailer::open(&config.mail, identity, settings::outbox(config)).context("preparing mail")?;
    let mail_worker = MailWorker::new(backend.clone(), mailer.clone(), address_keys.clone(), config.node.id);
    let push = settings::push_sender(config)?;
    mail_worker.push_offers_with(push.clone());
    tokio::spawn(mail_worker.run(consensus.leadership(), stop.clone()));
    let beacon = Beacon::open(&config.draws, settings::is_demo(config)).context("preparing draws")?;
    tokio::spawn(draws::run(backend.clone(), beacon.clone(), consensus.leadership(), stop.clone()));
    let push_worker = PushWorker::new(backend.clone(), config.node.id, push.clone());
    tokio::spawn(push_worker.run(consensus.leadership(), stop.clone()));
    // Subscribed before the hub reads its start position, so that no event is missed.
    let events = reader.subscribe().into();
    let feed = Hub::new(backend.clone(), settings::event_streams(config)).context("reading the newest event")?;
    tokio::spawn(event_streams::run(feed.clone(), events, stop.clone()));
    let cdn_providers = cdn::open(&config.cdn)?;
    if !cdn_providers.is_empty() {
        tokio::spawn(cdn::Purger::new(backend.clone(), cdn_providers).run(consensus.leadership(), stop.clone()));
    }
    let search = config.search.enabled.then(Search::default);
    let indexer = search.clone().map(|search| {
        let events = reader.subscribe_to(EventGroup::Catalog).into();
        let source = search::IndexSource { backend: backend.clone(), events };
        search::spawn(settings::search(config, incarnation), source, search, stop.clone())
    });
    let indexer = indexer.transpose().context("starting search")?;
    let checked = doctor::Parts {
        backend: backend.clone(),
        mailer: mailer.clone(),
        peer_tls,
        http_tls: http_tls.clone(),
        public_tls: public_tls.clone(),
        public_url: public_url.clone(),
        legal_pages: branding.pages(),
    };
    let doctor = Doctor::new(config, checked)?;
    tokio::spawn(doctor.clone().watch(stop.clone()));
    // In a cluster, the other nodes bring an old copy up to date.
    if let Some(stripe) = stripe_gateway.clone().filter(|_| consensus.members().len() == 1) {
        doctor.find_lost_sales(stripe, data_time, stop.clone()).await;
    }
    let state = AppState::new(rest::Parts {
        doctor: Some(doctor),
        event_hub: feed.clone(),
        backend,
        auth,
        limits: rate_limits,
        body_cache: rest::BodyCache::new(config.http.cache_bytes),
        page_cache: Arc::new(livedrop_pages::PageCache::new(config.http.page_cache_bytes)),
        node_id: config.node.id,
        operator_token: Some(
            rest::load_or_create_operator_token(&config.node.data_dir).context("creating the operator token")?,
        ),
        metrics: Some(metrics),
        telemetry,
        private_webhooks: config.webhooks.allow_private,
        demo_sign_ins: if settings::is_demo(config) { &SIGN_INS } else { &[] },
        payments: livedrop_payments::payment_config(config),
        address_keys,
        mailer,
        beacon,
        push: Some(push),
        pictures,
        branding,
        time_zone: settings::time_zone(config),
        sellers: rest::SellerPolicy::from(&config.sellers),
        source_policy: rest::SourcePolicy::from(&config.limits),
        relying_party: RelyingParty::new(&public_url),
        public_url,
        card_payments: settings::card_payments(config),
        stripe,
        stripe_gateway,
        connect,
        search,
        draining: AtomicBool::new(false),
    });
    peer_services.set_operator_auth(Arc::new(state.clone()));
    if let Some(settings) = settings::statsd(config) {
        let (counts, leads) = (state.clone(), consensus.clone());
        let text = move || counts.exposition().unwrap_or_default();
        tokio::spawn(statsd::run(settings, text, move || leads.status().role.name(), stop.clone()));
    }
    let http_stop = CancellationToken::new();
    let http_service = Arc::new(state.service(settings::http_limits(config)));
    let timeouts = settings::http_timeouts(config);
    let private =
        rest::server::serve(http_listener, http_tls, http_service.clone(), timeouts.clone(), http_stop.clone());
    let public_stop = http_stop.clone();
    let public = async move {
        let Some(ports) = public_ports else { return Ok(()) };
        ports.serve(public_tls, &http_service, &timeouts, &public_stop).await
    };
    let mut http_served = tokio::spawn(async move {
        let private = async {
            private.await;
            Ok(())
        };
        tokio::try_join!(private, public).map(drop)
    });
    // Not earlier: the CA would find port 80 closed, and a failed validation is followed by a pause.
    if let Some(worker) = certificate_worker {
        tokio::spawn(worker.run(consensus.leadership(), stop.clone()));
    }
    tracing::info!(node = config.node.id, http = %config.http.listen, peer = %config.peer.listen, "serving");
    tokio::spawn(systemd::run_watchdog([Handle::current(), consensus_runtime.handle().clone()]));
    let ready = state.clone();
    tokio::spawn(systemd::notify_when_ready(move || {
        ready.backend.checks().into_iter().find_map(Check::describe_problem)
    }));

    let removed = tokio::select! {
        served = &mut http_served => return served.context("serving HTTP")?,
        served = &mut peers_served => {
            served.context("serving the other nodes")?.context("serving the other nodes")?;
            anyhow::bail!("the listener for the other nodes has ended");
        }
        refused = join::wait_for_rejection(registration) => return Err(refused),
        excluded = consensus.wait_until_excluded() => return Err(explain(config, excluded.into())),
        gone = &mut removed => gone.ok().flatten(),
        () = &mut shutdown_signal => None,
    };

    match removed {
        Some(gone) => tracing::error!("{gone}"),
        None => tracing::info!("stopping"),
    }
    let running =
        shutdown::RunningNode { state, consensus, feed, http_served, http_stop, peers_served, stop, reader, indexer };
    running.shut_down(Duration::from_millis(config.http.drain_ms)).await?;
    removed.map_or(Ok(()), |gone| Err(gone.into()))
}
