//! Builds the API of a node from its running parts, and serves it at the HTTP ports.

use std::sync::Arc;
use std::sync::atomic::AtomicBool;

use anyhow::Context;
use livedrop_config::NodeConfig;
use livedrop_consensus::tls::{HttpTls, PublicTls};
use livedrop_http::auth::RelyingParty;
use livedrop_http::rest::site::Site;
use livedrop_http::rest::{self, AppState, PrometheusHandle};
use livedrop_workers::doctor::Doctor;
use tokio::net::TcpListener;
use tokio::task::JoinHandle;
use tokio_util::sync::CancellationToken;

use super::cluster::Cluster;
use super::public_ports::PublicPorts;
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
        rest::load_or_create_operator_token(&config.node.data_dir).context("creating the operator token")?;
    let state = AppState::new(rest::Parts {
        backend: cluster.backend.clone(),
        auth,
        limits,
        body_cache: rest::BodyCache::new(config.http.cache_bytes),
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
        sellers: rest::SellerPolicy::from(&config.sellers),
        source_policy: rest::SourcePolicy::from(&config.limits),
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
        let private = rest::server::serve(private, private_tls, service.clone(), timeouts.clone(), stop.clone());
        let private = async {
            private.await;
            anyhow::Ok(())
        };
        let public = async move {
            let Some(ports) = public else { return Ok(()) };
            ports.serve(public_tls, &service, &timeouts, &stop).await
        };
        tokio::spawn(async move { tokio::try_join!(private, public).map(drop) })
    }
}
