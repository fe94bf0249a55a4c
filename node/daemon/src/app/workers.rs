//! Starts the background work of the shop, one function for each feature. Most of it runs only on the leader.
//!
//! Everything is prepared at once, so that a mistake in the configuration shows. Work that depends on the state version
//! waits for it in [`Cluster::spawn_worker`].

use std::sync::Arc;

use anyhow::Context;
use livedrop_api::auth::Auth;
use livedrop_api::event_streams::{self, Hub};
use livedrop_api::limits::ClusterLimiter;
use livedrop_consensus::copies;
use livedrop_demo::settings as demo;
use livedrop_mail::{MailWorker, Mailer, ShopIdentity};
use livedrop_payments::connect::Connect;
use livedrop_payments::gateway::Gateway;
use livedrop_payments::stripe::refusals::Refusals;
use livedrop_payments::worker::PaymentWorker;
use livedrop_payments::{GatewaySetting, Gateways, StripeWebhooks};
use livedrop_search::{self as search, IndexerThread, Search};
use livedrop_store::EventGroup;
use livedrop_telemetry::{Component, Meter};
use livedrop_workers::draws::{self, Beacon};
use livedrop_workers::orderly_stop::OrderlyStop;
use livedrop_workers::pictures::PictureWorker;
use livedrop_workers::push::{PushSender, PushWorker};
use livedrop_workers::webhooks::Dispatcher;
use livedrop_workers::{address_retention, cdn};
use tokio::task::JoinHandle;

use super::cluster::Cluster;
use super::{Startup, background, settings};

/// What the API and the shutdown need of the running workers.
pub(super) struct Workers {
    pub auth: Arc<Auth>,
    /// `None` if rate limits are disabled.
    pub limits: Option<Arc<ClusterLimiter>>,
    pub payments: Payments,
    pub mailer: Option<Arc<Mailer>>,
    pub push: PushSender,
    pub beacon: Arc<Beacon>,
    pub event_hub: Arc<Hub>,
    /// Both are `None` if search is disabled.
    pub search: Option<Search>,
    pub indexer: Option<IndexerTask>,
    pub senders: Senders,
}

/// The workers that send to people.
#[derive(Clone)]
pub(super) struct Senders {
    pub mail: OrderlyStop,
    pub push: OrderlyStop,
}

/// Starts the thread of the indexer, and returns it.
pub(super) type IndexerTask = JoinHandle<Option<IndexerThread>>;

pub(super) struct Payments {
    pub connect: Connect,
    pub stripe_webhooks: Option<StripeWebhooks>,
    pub stripe_gateway: Option<Arc<dyn Gateway>>,
    pub stripe_refusals: Arc<Refusals>,
}

impl Workers {
    pub fn start(startup: &Startup<'_>, cluster: &Cluster, shop: ShopIdentity) -> anyhow::Result<Self> {
        let Startup { config, stop, .. } = startup;
        let auth = background::spawn_auth(config, cluster, stop);
        // It keeps Stripe's budget even if requests are not limited.
        let limiter = start_rate_limits(startup, cluster);
        let payments = start_payments(startup, cluster, limiter.clone())?;
        let limits = config.limits.enabled.then_some(limiter);
        // On the threads of consensus, a crowd does not make the other nodes look silent.
        let sharing = cluster.consensus.clone().share_telemetry(startup.telemetry.clone(), stop.clone());
        startup.consensus_runtime.spawn(sharing);
        start_file_upkeep(startup, cluster);
        start_webhooks(startup, cluster)?;
        let (push, push_stop) = start_push(startup, cluster)?;
        let (mailer, mail_stop) = start_mail(startup, cluster, shop, &push)?;
        let senders = Senders { mail: mail_stop, push: push_stop };
        let beacon = start_draws(startup, cluster)?;
        let event_hub = start_event_streams(startup, cluster)?;
        start_cdn_purging(startup, cluster)?;
        let search = config.search.enabled.then(Search::default);
        let indexer = search.clone().map(|search| start_indexer(startup, cluster, search));
        Ok(Workers { auth, limits, payments, mailer, push, beacon, event_hub, search, indexer, senders })
    }
}

fn start_rate_limits(startup: &Startup<'_>, cluster: &Cluster) -> Arc<ClusterLimiter> {
    let Startup { config, consensus_runtime, .. } = startup;
    let owners = Arc::new(cluster.consensus.clone());
    let (limits, lease_requests) = ClusterLimiter::new(config.node.id, settings::rate_limits(config), owners);
    cluster.peer_services.set_limits(limits.clone());
    consensus_runtime.spawn(limits.clone().run_lease_client(lease_requests));
    cluster.backend.set_rate_limiter(limits.clone());
    limits
}

fn start_payments(startup: &Startup<'_>, cluster: &Cluster, limiter: Arc<ClusterLimiter>) -> anyhow::Result<Payments> {
    let Startup { config, stop, .. } = startup;
    let Cluster { backend, consensus, reader, .. } = cluster;
    let gateways = Gateways::open_with_budget(&config.payments, backend.clone(), Some(limiter))?;
    let gateways = gateways.with_public_url(&settings::public_url(config));
    let payments = Payments {
        connect: Connect::open(config, gateways.clone(), backend.clone())?,
        stripe_webhooks: StripeWebhooks::open(&config.payments, &gateways)?,
        stripe_gateway: gateways.stripe(),
        stripe_refusals: gateways.refusals(),
    };
    cluster.spawn_worker(
        Component::Payments,
        stop,
        GatewaySetting::new(config, &gateways, backend.clone()).run(consensus.clone(), stop.clone()),
    );
    let worker = PaymentWorker::new(backend.clone(), gateways, &livedrop_payments::worker_limits(&config.payments));
    cluster.spawn_worker(Component::Payments, stop, worker.run(consensus.leadership(), reader.clone(), stop.clone()));
    Ok(payments)
}

/// Starts the upkeep of the data outside the log: address keys and pictures.
fn start_file_upkeep(startup: &Startup<'_>, cluster: &Cluster) {
    let stop = &startup.stop;
    let Cluster { backend, consensus, reader, address_keys, pictures, .. } = cluster;
    let watching = copies::watch_keys(address_keys.clone(), reader.clone(), backend.clone());
    cluster.spawn_essential_worker(Component::Cluster, stop, stop.clone().run_until_cancelled_owned(watching));
    cluster.spawn_worker(
        Component::Orders,
        stop,
        address_retention::run(address_keys.clone(), backend.clone(), consensus.leadership(), stop.clone()),
    );
    cluster.spawn_essential_worker(
        Component::Products,
        stop,
        PictureWorker::new(backend.clone(), pictures.clone()).run(consensus.leadership(), stop.clone()),
    );
}

fn start_webhooks(startup: &Startup<'_>, cluster: &Cluster) -> anyhow::Result<()> {
    let Startup { config, stop, .. } = startup;
    let sender = settings::webhook_sender(config)?;
    let public_url = settings::public_url(config);
    let dispatcher = Dispatcher::new(cluster.backend.clone(), sender, config.webhooks.concurrency, &public_url);
    cluster.spawn_worker(Component::Notifications, stop, dispatcher.run(cluster.consensus.leadership(), stop.clone()));
    Ok(())
}

fn start_push(startup: &Startup<'_>, cluster: &Cluster) -> anyhow::Result<(PushSender, OrderlyStop)> {
    let Startup { config, stop, .. } = startup;
    let push = settings::push_sender(config)?;
    let worker = PushWorker::new(cluster.backend.clone(), config.node.id, push.clone());
    let orderly_stop = worker.orderly_stop.clone();
    cluster.spawn_worker(Component::Notifications, stop, worker.run(cluster.consensus.leadership(), stop.clone()));
    Ok((push, orderly_stop))
}

fn start_mail(
    startup: &Startup<'_>,
    cluster: &Cluster,
    shop: ShopIdentity,
    push: &PushSender,
) -> anyhow::Result<(Option<Arc<Mailer>>, OrderlyStop)> {
    let Startup { config, stop, .. } = startup;
    let mailer = Mailer::open(&config.mail, shop, demo::outbox(config)).context("preparing mail")?;
    if let Some(mailer) = &mailer {
        mailer.share_rate(cluster.peer_services.relay_rate().clone());
    }

    let worker = MailWorker::new(cluster.backend.clone(), mailer.clone(), cluster.address_keys.clone(), config.node.id);
    worker.push_offers_with(push.clone());
    let orderly_stop = worker.orderly_stop.clone();
    cluster.spawn_worker(Component::Notifications, stop, worker.run(cluster.consensus.leadership(), stop.clone()));
    Ok((mailer, orderly_stop))
}

fn start_draws(startup: &Startup<'_>, cluster: &Cluster) -> anyhow::Result<Arc<Beacon>> {
    let Startup { config, stop, .. } = startup;
    let beacon = Beacon::open(&config.draws, demo::is_demo(config)).context("preparing draws")?;
    cluster.spawn_worker(
        Component::Orders,
        stop,
        draws::run(cluster.backend.clone(), beacon.clone(), cluster.consensus.leadership(), stop.clone()),
    );
    Ok(beacon)
}

fn start_event_streams(startup: &Startup<'_>, cluster: &Cluster) -> anyhow::Result<Arc<Hub>> {
    let Startup { config, stop, .. } = startup;
    // Subscribed before the hub reads its start position, so that no event is missed.
    let events = cluster.reader.subscribe().into();
    let hub = Hub::new(cluster.backend.clone(), settings::event_streams(config)).context("reading the newest event")?;
    tokio::spawn(event_streams::run(hub.clone(), events, stop.clone()).metered(Component::Notifications));
    Ok(hub)
}

fn start_cdn_purging(startup: &Startup<'_>, cluster: &Cluster) -> anyhow::Result<()> {
    let mut providers = cdn::open(&startup.config.cdn)?;
    providers.extend(demo::purge_log(startup.config).map(cdn::Provider::Log));
    if !providers.is_empty() {
        let purger = cdn::Purger::new(cluster.backend.clone(), providers);
        cluster.spawn_worker(
            Component::Products,
            &startup.stop,
            purger.run(cluster.consensus.leadership(), startup.stop.clone()),
        );
    }
    Ok(())
}

fn start_indexer(startup: &Startup<'_>, cluster: &Cluster, search: Search) -> IndexerTask {
    let reader = cluster.reader.clone();
    let backend = cluster.backend.clone();
    let settings = settings::search(startup.config, cluster.incarnation);
    let stop = startup.stop.clone();

    cluster.spawn_essential_worker(Component::Search, &startup.stop, async move {
        let source = search::IndexSource { backend, events: reader.subscribe_to(EventGroup::Catalog).into() };
        // A panic ends the process, and its supervisor starts it again.
        search::spawn(settings, source, search, stop).expect("the system has room for the thread of search")
    })
}
