//! The client-facing side of a node: REST API, event streams, authentication and rate limits.
//!
//! ```text
//!  connection ──► server ──► router ──► handler ──► propose | read ──► response
//!                 timeouts, limits,     orders, drops, …   (backend)
//!                 problems, metrics
//! ```
//!
//! [`routes`] lists the routes with their policies, [`handlers`] has a module for each resource, and [`middleware`] has
//! what applies to many routes. The other modules are the server and the shared parts of requests and responses.

pub mod auth;
mod body;
mod body_cache;
mod caching;
mod consistency;
mod context;
mod downloads;
mod drop_caches;
mod error_codes;
pub mod event_streams;
mod fullness;
mod handlers;
mod head_start;
mod ids;
pub mod key_rotation;
pub mod limits;
mod live_pages;
mod long_reads;
mod middleware;
mod openapi;
mod operator_token;
mod page_engine;
mod pagination;
mod problem;
mod response;
mod routes;
pub mod server;
pub mod session_cache_sync;
pub mod site;
mod sources;
pub mod starting;
pub mod testing;
mod validation;
mod visibility;
pub mod watch;
mod web;

use std::ops::Deref;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU32, AtomicUsize, Ordering};

use livedrop_domain::people::reports;
use livedrop_domain::storage::state_version;
use livedrop_domain::{Feature, MailId, OperatorIdentity, Outcome, Request, Timestamp, TypedCommand};
use livedrop_translations::text;
use tokio::sync::Mutex;

pub use body_cache::BodyCache;
pub use handlers::sellers::{AllowedSellers, SellerPolicy};
pub use livedrop_payments::PaymentConfig;
pub use metrics_exporter_prometheus::PrometheusHandle;
pub use middleware::client_address::{TrustedProxies, subnet};
pub use middleware::metrics::install as install_metrics;
pub use operator_token::{OPERATOR_TOKEN_FILE, OperatorToken, load_or_create_operator_token};
pub use page_engine::PageEngine;
pub use server::{HttpService, RequestLimits};
pub use sources::SourcePolicy;

use crate::auth::{Auth, RelyingParty};
use crate::event_streams::Hub;
use crate::fullness::Fullness;
use crate::limits::ClusterLimiter;
use drop_caches::DropCaches;
use handlers::drops::shared_addresses::KnownGroups;
use handlers::statements::StatementKey;
use livedrop_blob_store::address_keys::AddressKeys;
use livedrop_consensus::backend::{Backend, read_state};
use livedrop_consensus::propose::ProposeError;
use livedrop_doctor::Doctor;
use livedrop_mail::Mailer;
use livedrop_payments::StripeWebhooks;
use livedrop_payments::connect::Connect;
use livedrop_payments::gateway::Gateway;
use livedrop_search::Search;
use livedrop_telemetry::Telemetry;
use livedrop_telemetry::exposition::Exposition;
use livedrop_workers::draws::Beacon;
use livedrop_workers::pictures::Pictures;
use livedrop_workers::push::PushSender;
use problem::Problem;
use routes::ROUTES;
use site::Site;

/// Shared state of all handlers.
#[derive(Clone)]
pub struct AppState(Arc<Inner>);

struct Inner {
    parts: Parts,
    drop_caches: DropCaches,
    /// The newest state version that [`AppState::is_active`] has read.
    known_version: AtomicU32,
    /// Requests in flight.
    in_flight: AtomicUsize,
    /// Of the connections.
    fullness: Fullness,
    /// Sign-ins by pages. Their visitors may wait in line when the page has begun, and no request is in flight.
    page_sign_ins: AtomicUsize,
    head_start: head_start::HeadStart,
    /// Available once the cluster has its keys.
    statement_key: std::sync::Mutex<Option<Arc<StatementKey>>>,
    /// Held while a part of a public file is made. Anybody can ask for these files, so they get one processor at most.
    file_part: Mutex<()>,
    long_reads: long_reads::LongReads,
    shared_addresses: KnownGroups,
    downloads: downloads::Downloads,
    buyer_indexes: handlers::sales::BuyerIndexes,
    watch: watch::Watch,
}

/// The dependencies of the API.
pub struct Parts {
    pub backend: Arc<dyn Backend>,
    pub auth: Arc<Auth>,
    /// Rate limits per caller; `None` disables them.
    pub limits: Option<Arc<ClusterLimiter>>,
    /// Cache of rendered public responses.
    pub body_cache: BodyCache,
    /// The web pages, and how the shop presents itself on them.
    pub site: Arc<dyn Site>,
    pub node_id: u64,
    /// Digest of the operator token in this node's data directory.
    pub operator_token: Option<OperatorToken>,
    pub metrics: Option<PrometheusHandle>,
    /// Records failed, slow and traced requests.
    pub telemetry: Telemetry,
    /// Gateway and time limits of payments.
    pub payments: PaymentConfig,
    /// Handles Stripe's webhooks if Stripe is the gateway.
    pub stripe: Option<StripeWebhooks>,
    /// Lists the charges at Stripe for audits, if this node has a key for it.
    pub stripe_gateway: Option<Arc<dyn Gateway>>,
    /// Creators' own accounts at the gateway, and the shop's fee.
    pub connect: Connect,
    /// Encrypts and decrypts delivery addresses.
    pub address_keys: AddressKeys,
    /// Converts and stores uploaded pictures.
    pub pictures: Pictures,
    /// Whether webhook endpoints may use plain HTTP and private addresses.
    pub private_webhooks: bool,
    /// `None` if the shop sends no mail.
    pub mailer: Option<Arc<Mailer>>,
    /// Sends test alerts to browsers; `None` in tests.
    pub push: Option<PushSender>,
    /// The address under which people open the shop, without a final slash.
    pub public_url: String,
    /// The name under which browsers keep passkeys for that address, if they can.
    pub relying_party: Option<RelyingParty>,
    /// The time zone of drops whose times name none; `None` for UTC.
    pub time_zone: Option<String>,
    /// Who may sell, and who sees followers.
    pub sellers: SellerPolicy,
    /// Which networks and email domains have a share of a drop.
    pub source_policy: SourcePolicy,
    /// The event streams of this node.
    pub event_hub: Arc<Hub>,
    /// `None` if search is disabled.
    pub search: Option<Search>,
    /// Checks the setup of this node; `None` in tests without a configuration.
    pub doctor: Option<Arc<Doctor>>,
    /// Names the round that decides a draw.
    pub beacon: Arc<Beacon>,
    /// Set when the node is stopping or drained: `/readyz` fails, and requests in flight complete.
    pub draining: AtomicBool,
}

impl Deref for AppState {
    type Target = Parts;

    fn deref(&self) -> &Parts {
        &self.0.parts
    }
}

impl AppState {
    pub fn new(parts: Parts) -> Self {
        AppState(Arc::new(Inner {
            parts,
            drop_caches: DropCaches::default(),
            known_version: AtomicU32::new(0),
            in_flight: AtomicUsize::new(0),
            fullness: Fullness::default(),
            page_sign_ins: AtomicUsize::new(0),
            head_start: head_start::HeadStart::default(),
            statement_key: std::sync::Mutex::default(),
            file_part: Mutex::default(),
            long_reads: long_reads::LongReads::default(),
            shared_addresses: KnownGroups::default(),
            downloads: downloads::Downloads::default(),
            buyer_indexes: handlers::sales::BuyerIndexes::default(),
            watch: watch::Watch::default(),
        }))
    }

    /// Builds the service of all routes, for [`server::serve`].
    pub fn service(&self, limits: RequestLimits) -> HttpService {
        let (router, pages) = web::merge_pages(ROUTES.router.clone().with_state(self.clone()), self, limits.body_bytes);
        HttpService::new(self.clone(), router, pages, limits)
    }

    /// Whether emails were late at this node's latest check.
    pub fn has_late_mail(&self) -> bool {
        self.doctor.as_ref().is_some_and(|doctor| doctor.has_late_mail())
    }

    /// The metrics of this node in the Prometheus text format; `None` if metrics are disabled.
    pub fn exposition(&self) -> Option<String> {
        let metrics = self.metrics.as_ref()?;
        middleware::metrics::collect_process();
        ::metrics::gauge!("livedrop_http_requests_in_flight").set(self.in_flight() as f64);
        ::metrics::gauge!("livedrop_http_full").set(f64::from(self.is_full()));
        ::metrics::gauge!("livedrop_sign_ins_waiting").set(self.auth.passwords.waiting() as f64);
        if let Ok(open) = livedrop_consensus::backend::read_state(&*self.backend, reports::open_count) {
            ::metrics::gauge!("livedrop_abuse_reports_open").set(f64::from(open.value));
        }
        let mut collected = Exposition::default();
        self.backend.collect(&mut collected);
        self.body_cache.collect(&mut collected);
        self.site.collect(&mut collected);
        self.telemetry.collect(&mut collected);
        Some(metrics.render() + collected.text())
    }

    /// The number of requests in flight.
    pub fn in_flight(&self) -> usize {
        self.0.in_flight.load(Ordering::Relaxed)
    }

    /// Whether, in the last ten seconds, a new connection has found the node at its limit, or a stream was refused
    /// because all were taken.
    pub fn is_full(&self) -> bool {
        self.0.fullness.is_recent() || self.event_hub.is_full()
    }

    /// Sets whether `/readyz` reports the node as drained.
    pub fn drain(&self, draining: bool) {
        self.draining.store(draining, Ordering::Relaxed);
        self.backend.set_drained(draining);
    }

    fn reaches_majority(&self) -> bool {
        let checks = self.backend.checks();
        checks.iter().filter(|check| matches!(check.name, "leader" | "quorum")).all(|check| check.problem.is_none())
    }

    fn is_operator_token(&self, token: &str) -> bool {
        self.operator_token.as_ref().is_some_and(|ours| ours.matches(token))
    }

    fn shared_addresses(&self) -> &KnownGroups {
        &self.0.shared_addresses
    }

    fn drop_caches(&self) -> &DropCaches {
        &self.0.drop_caches
    }

    fn now(&self) -> Timestamp {
        self.backend.now()
    }

    /// Whether the cluster has activated `feature`. That stays so, and purchases and pages do not read it again.
    pub fn is_active(&self, feature: Feature) -> bool {
        let known = &self.0.known_version;
        if !feature.is_in(known.load(Ordering::Relaxed))
            && let Ok(current) = read_state(&*self.backend, state_version::current)
        {
            known.fetch_max(current.value, Ordering::Relaxed);
        }
        feature.is_in(known.load(Ordering::Relaxed))
    }

    /// Rejects a request that needs `feature`, until the cluster has activated it. Only features that are newer than
    /// [`state_version::OLDEST_SERVED`] can be inactive.
    pub fn require(&self, feature: Feature) -> Result<(), Problem> {
        if self.is_active(feature) {
            Ok(())
        } else {
            Err(Problem::new(&error_codes::WRONG_STATUS, text("detail-upgrade-first")))
        }
    }

    /// Rejects what needs a mail in a shop that sends none.
    fn ensure_mail(&self) -> Result<&Arc<Mailer>, Problem> {
        self.mailer
            .as_ref()
            .ok_or_else(|| Problem::new(&error_codes::WRONG_STATUS, text("detail-no-mail")).refer_to_operator())
    }

    /// The id for a mail that a command is to queue; `None` in a shop that sends none.
    fn new_mail_id(&self) -> Option<MailId> {
        self.mailer.as_ref().map(|_| ids::mail(self.now()))
    }

    /// Rejects passkeys in a shop whose address can have none.
    fn ensure_relying_party(&self) -> Result<&RelyingParty, Problem> {
        let missing = || Problem::new(&error_codes::WRONG_STATUS, text("detail-no-passkeys-here"));
        self.relying_party.as_ref().ok_or_else(missing)
    }

    /// Proposes a command and returns its reply with its log index.
    async fn propose<C: TypedCommand>(
        &self,
        request_id: &context::RequestId,
        command: C,
    ) -> Result<(C::Reply, u64), Problem> {
        self.propose_as(request_id, None, command).await
    }

    /// As [`propose`](AppState::propose), optionally on behalf of an operator.
    async fn propose_as<C: TypedCommand>(
        &self,
        request_id: &context::RequestId,
        by: Option<OperatorIdentity>,
        command: C,
    ) -> Result<(C::Reply, u64), Problem> {
        self.submit::<C>(request_id, Request { operator: by, ..Request::new(request_id.as_str(), command) }).await
    }

    /// As [`propose`](AppState::propose), for a command whose orders remember the API key that has sent it.
    async fn propose_by<C: TypedCommand>(
        &self,
        request_id: &context::RequestId,
        api_key: Option<livedrop_domain::ApiKeyId>,
        command: C,
    ) -> Result<(C::Reply, u64), Problem> {
        self.submit::<C>(request_id, Request { api_key, ..Request::new(request_id.as_str(), command) }).await
    }

    async fn submit<C: TypedCommand>(
        &self,
        request_id: &context::RequestId,
        request: Request,
    ) -> Result<(C::Reply, u64), Problem> {
        middleware::audited_actions::admit(self, &request).await?;
        let outcome = self.backend.proposer().propose_traced(request, request_id.span).await;
        into_reply::<C>(outcome)
    }

    /// Lets `livedropctl trace` follow a request to the payment, emails and webhooks of an order.
    fn trace_to_order(&self, request_id: &context::RequestId, id: livedrop_domain::OrderId) {
        let field = livedrop_telemetry::ORDER_FIELD;
        self.telemetry.record_origin(request_id.as_str(), request_id.span, field, id.to_string());
    }
}

/// The reply to the command `C` and its log index, or the rejection as a problem.
fn into_reply<C: TypedCommand>(outcome: Result<Outcome, ProposeError>) -> Result<(C::Reply, u64), Problem> {
    let Outcome { index, result, .. } = outcome?.typed::<C>()?;
    match result {
        Ok(reply) => Ok((reply, index)),
        Err(rejection) => Err(Problem::from(rejection).at(index)),
    }
}
