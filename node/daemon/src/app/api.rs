//! Builds the API of a node from its running parts, and serves it at the HTTP ports.

use std::sync::Arc;
use std::sync::atomic::AtomicBool;

use anyhow::Context;
use livedrop_api::auth::RelyingParty;
use livedrop_api::site::Site;
use livedrop_api::{AppState, PrometheusHandle};
use livedrop_config::NodeConfig;
use livedrop_consensus::listen::listen;
use livedrop_consensus::tls::{HttpTls, PublicTls};
use livedrop_doctor::Doctor;
use livedrop_workers::ready_nodes::ReadyNodes;
use reqwest::Url;
use tokio::net::TcpListener;
use tokio::sync::watch;
use tokio::task::JoinHandle;
use tokio_util::sync::CancellationToken;

use super::client_port::ClientPort;
use super::cluster::Cluster;
use super::public_ports::PublicPorts;
use super::visitors::{Reception, VisitorWatch};
use super::workers::Workers;
use super::{Purpose, Startup, settings};

/// Builds the state of all handlers.
pub(super) fn build(
    startup: &Startup<'_>,
    cluster: &Cluster,
    workers: Workers,
    doctor: Arc<Doctor>,
    site: Arc<dyn Site>,
    metrics: PrometheusHandle,
) -> anyhow::Result<AppState> {
    let Startup { config, telemetry, .. } = startup;
    let Workers { auth, limits, payments, mailer, push, beacon, event_hub, search, .. } = workers;
    let public_url = settings::public_url(config);
    let operator_token =
        livedrop_api::load_or_create_operator_token(&config.node.data_dir).context("creating the operator token")?;
    let state = AppState::new(livedrop_api::Parts {
        backend: cluster.backend.clone(),
        auth,
        limits,
        body_cache: livedrop_api::BodyCache::new(config.http.cache_bytes),
        site,
        node_id: config.node.id,
        operator_token: Some(operator_token),
        metrics: Some(metrics),
        telemetry: telemetry.clone(),
        payments: livedrop_payments::payment_config(config),
        stripe: payments.stripe_webhooks,
        stripe_gateway: payments.stripe_gateway,
        connect: payments.connect,
        address_keys: cluster.address_keys.clone(),
        pictures: cluster.pictures.clone(),
        private_webhooks: config.webhooks.allow_private,
        mailer,
        push: if startup.purpose == Purpose::Shop { Some(push) } else { None },
        relying_party: RelyingParty::new(&public_url),
        public_url,
        time_zone: settings::time_zone(config),
        sellers: livedrop_api::SellerPolicy::from(&config.sellers),
        source_policy: livedrop_api::SourcePolicy::from(&config.limits),
        event_hub,
        search,
        doctor: Some(doctor),
        beacon,
        draining: AtomicBool::new(false),
    });
    cluster.peer_services.set_operator_auth(Arc::new(state.clone()));
    Ok(state)
}

/// The bound ports for clients.
pub(super) struct HttpPorts {
    pub private: TcpListener,
    pub private_tls: Option<HttpTls>,
    /// `None` if `[https]` is off.
    pub public: Option<PublicPorts>,
    pub public_tls: PublicTls,
}

impl HttpPorts {
    /// Serves until `stop`. The task fails if a public port cannot be opened.
    pub fn serve(
        self,
        config: &NodeConfig,
        state: &AppState,
        stop: CancellationToken,
    ) -> JoinHandle<anyhow::Result<()>> {
        let HttpPorts { private, private_tls, public, public_tls } = self;
        let service = Arc::new(state.service(settings::http_limits(config)));
        let timeouts = settings::http_timeouts(config);

        let (sender, reception) = watch::channel(Reception::Selling);
        let visitors = VisitorWatch { state: state.clone(), ready_nodes: ReadyNodes::new(config), reception: sender };
        tokio::spawn(stop.clone().run_until_cancelled_owned(visitors.run()));

        let private_port = ClientPort {
            tls: private_tls,
            service: service.clone(),
            timeouts: timeouts.clone(),
            reception: reception.clone(),
            closes: is_http_port_in_dns(config),
            listen,
        };
        let private = private_port.serve(private, stop.clone());
        let public = async move {
            let Some(ports) = public else { return Ok(()) };
            ports.serve(public_tls, &service, &timeouts, reception, &stop).await
        };
        tokio::spawn(async move { tokio::try_join!(private, public).map(drop) })
    }
}

/// Whether browsers connect straight to `http.listen`, by a name that the nodes share. Otherwise that port is for load
/// balancers, probes and operators, who need it most when the node is cut off.
fn is_http_port_in_dns(config: &NodeConfig) -> bool {
    let http = &config.http;
    if config.https.is_on() || !http.trusted_proxies.is_empty() {
        return false;
    }

    let mut node_urls = config.cluster.members.iter().map(|member| &member.http).chain([&config.node.http_address]);
    if node_urls.any(|url| *url == http.public_url) {
        return false;
    }

    let Ok(url) = Url::parse(&http.public_url) else { return false };
    url.domain().is_some_and(|name| name != "localhost") && url.port_or_known_default() == Some(http.listen.port())
}
