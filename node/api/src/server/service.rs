//! The service that all connections of a node share, and its limits.

use std::ops::Deref;
use std::sync::Arc;
use std::sync::atomic::AtomicUsize;

use axum::Router;
use http::{HeaderValue, Method};
use tokio::sync::Semaphore;

use super::admission::SESSIONS_AT_ONCE;
use super::large_bodies::LargeBodies;
use super::port::Port;
use super::reserve::Reserve;
use crate::AppState;
use crate::handlers::orders;
use crate::middleware::client_address::TrustedProxies;
use crate::middleware::metrics::HttpMetrics;
use crate::middleware::rate_limit::RateLimiter;
use crate::routes::{ROUTES, Route, RouteTable};
use crate::site::SitePages;

/// Limits of a single request, and of concurrent requests.
#[derive(Debug, Clone)]
pub struct RequestLimits {
    pub body_bytes: usize,
    /// Sum of all header fields.
    pub header_bytes: usize,
    /// Path and query.
    pub uri_bytes: usize,
    /// Maximum number of concurrent requests, without those that wait for their clients.
    pub in_flight: usize,
    /// Proxies that may report a client address.
    pub proxies: TrustedProxies,
}

impl Default for RequestLimits {
    fn default() -> Self {
        RequestLimits {
            body_bytes: 64 << 10,
            header_bytes: 16 << 10,
            uri_bytes: 8 << 10,
            in_flight: 8_192,
            proxies: TrustedProxies::default(),
        }
    }
}

/// The HTTP service of a node, at one of its ports.
pub struct HttpService {
    shared: Arc<Shared>,
    pub(super) port: Port,
}

impl Deref for HttpService {
    type Target = Shared;

    fn deref(&self) -> &Shared {
        &self.shared
    }
}

/// What all ports have in common, so that limits hold for the node as a whole.
pub struct Shared {
    pub(super) state: AppState,
    pub(super) router: Router,
    pub(super) pages: Box<dyn SitePages>,
    /// Those of the API and of the pages.
    pub(super) routes: RouteTable,
    pub(super) metrics: HttpMetrics,
    pub(super) limits: RequestLimits,
    pub(super) rate_limiter: Option<RateLimiter>,
    pub(super) node: HeaderValue,
    /// The routes that are served without the router.
    pub(super) purchase_route: Route,
    pub(super) drop_route: Route,
    pub(super) drop_page_route: Route,
    pub(super) large_bodies: LargeBodies,
    /// A permit for each request that may open or renew a session now.
    pub session_slots: Semaphore,
    /// How many requests wait for one of these slots.
    pub(super) waiting_for_session: AtomicUsize,
    /// How many requests wait for their bodies, or are long polls.
    pub(super) waiting_for_client: AtomicUsize,
    pub(super) reserve: Reserve,
}

impl HttpService {
    pub fn new(state: AppState, router: Router, pages: Box<dyn SitePages>, limits: RequestLimits) -> Self {
        let routes = ROUTES.table.with_pages(&pages.routes(), &ROUTES.page_policies);
        let metrics = HttpMetrics::new(&routes);
        let rate_limiter = state.limits.clone().map(RateLimiter::new);
        let shared = Shared {
            node: state.node_id.into(),
            purchase_route: routes.find(&Method::POST, orders::PATH),
            drop_route: routes.find(&Method::GET, "/v1/drops/id"),
            drop_page_route: routes.find(&Method::GET, "/drops/id"),
            reserve: Reserve::new(limits.in_flight),
            state,
            router,
            pages,
            routes,
            metrics,
            limits,
            rate_limiter,
            large_bodies: LargeBodies::new(),
            session_slots: Semaphore::new(SESSIONS_AT_ONCE),
            waiting_for_session: AtomicUsize::new(0),
            waiting_for_client: AtomicUsize::new(0),
        };
        HttpService { shared: Arc::new(shared), port: Port::Private }
    }

    /// The same service at another port.
    pub fn at(&self, port: Port) -> Self {
        HttpService { shared: self.shared.clone(), port }
    }
}
