//! Request handling: limits, body, dispatch, common headers, metrics and the log line.
//!
//! The service is one function instead of a stack of layers, because each layer costs a future and a clone per request.

use std::net::IpAddr;
use std::ops::Deref;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::{Duration, Instant};

use axum::body::Body;
use axum::response::{IntoResponse, Response};
use axum::{Router, body};
use bytes::{Bytes, BytesMut};
use http::header::{self, HeaderValue};
use http::request::Parts;
use http::{HeaderMap, Method, Request, StatusCode, Uri};
use http_body_util::BodyExt;
use livedrop_consensus::clock;
use livedrop_consensus::telemetry::{InlineRequestId, Kind, Span};
use livedrop_pages::{Pages, Shortcut, UnreadForm};
use livedrop_texts::{Language, text};
use tokio::sync::{Semaphore, SemaphorePermit};
use tower::Service;

use super::head::{has_valid_host, normalize_path};
use super::large_bodies::{LargeBodies, Reservation, small_bytes};
use super::port::{Port, redirect_or_answer};
use super::timeouts::{Connection, ConnectionTimer};
use super::uploader::Uploader;
use crate::auth::TokenHash;
use crate::rest::context::{Context, RequestId, TRACEPARENT, Traceparent};
use crate::rest::handlers::{drops, events, orders};
use crate::rest::middleware::client_address::{TrustedProxies, subnet};
use crate::rest::middleware::cors::CrossOrigin;
use crate::rest::middleware::identity::bearer;
use crate::rest::middleware::metrics::HttpMetrics;
use crate::rest::middleware::rate_limit::{IncomingRequest, RateLimitStatus, RateLimiter};
use crate::rest::middleware::{compression, cors};
use crate::rest::problem::{Problem, at_most_bytes, language_of};
use crate::rest::response::{INDEX, LEADER, NODE, REQUEST_ID};
use crate::rest::routes::{BodyLimit, Policy, Route, RouteTable, Wait};
use crate::rest::{AppState, error_codes, web};

/// Limits of a single request, and of concurrent requests.
#[derive(Debug, Clone)]
pub struct RequestLimits {
    pub body_bytes: usize,
    /// Sum of all header fields.
    pub header_bytes: usize,
    /// Path and query.
    pub uri_bytes: usize,
    /// Maximum number of concurrent requests.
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

/// Hyper's limit for header fields without an allocation per request.
const HEADERS_MAX: usize = 100;
/// How much of a request head is read beyond our own limit, so that oversized heads are rejected by us and not by the
/// parser.
const SPARE_HEAD_BYTES: usize = 64 << 10;

/// Requests that open or renew a session at once. When thousands come back for an opening, the others wait in line, and
/// purchases need not wait behind all of them.
pub(in crate::rest) const SESSIONS_AT_ONCE: usize = 32;
/// How long a request waits for that.
const SESSION_WAIT_MAX: Duration = Duration::from_secs(20);
/// How much of a refused upload or form is read and thrown away. Most senders look for an answer only after they have
/// sent everything, and would find a closed connection.
const DISCARDED_MAX: usize = 64 << 20;

/// More requests in flight than this are load. Pages that browsers fetch ahead of a click are refused then.
pub(in crate::rest) const PREFETCH_IN_FLIGHT: usize = 32;

/// The body of a request.
#[derive(Default)]
struct ReadBody {
    bytes: Bytes,
    /// Of a large one.
    reservation: Option<Reservation>,
}

/// What handles a request.
enum Dispatch<'a> {
    Purchase,
    /// With the id of the drop.
    ReadDrop(&'a str),
    Router,
}

/// The HTTP service of a node, at one of its ports.
pub struct HttpService {
    shared: Arc<Shared>,
    port: Port,
}

impl Deref for HttpService {
    type Target = Shared;

    fn deref(&self) -> &Shared {
        &self.shared
    }
}

/// What all ports have in common, so that limits hold for the node as a whole.
pub struct Shared {
    state: AppState,
    router: Router,
    pages: Pages,
    routes: &'static RouteTable,
    metrics: HttpMetrics,
    limits: RequestLimits,
    rate_limiter: Option<RateLimiter>,
    node: HeaderValue,
    /// The routes that are served without the router.
    purchase_route: Route,
    drop_route: Route,
    pub(super) large_bodies: LargeBodies,
    pub(in crate::rest) session_slots: Semaphore,
    /// How many requests wait for one of these slots.
    waiting_for_session: AtomicUsize,
}

impl HttpService {
    pub fn new(
        state: AppState,
        router: Router,
        pages: Pages,
        routes: &'static RouteTable,
        metrics: HttpMetrics,
        limits: RequestLimits,
    ) -> Self {
        let rate_limiter = state.limits.clone().map(RateLimiter::new);
        let shared = Shared {
            node: state.node_id.into(),
            purchase_route: routes.find(&Method::POST, orders::PATH),
            drop_route: routes.find(&Method::GET, "/v1/drops/id"),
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
        };
        HttpService { shared: Arc::new(shared), port: Port::Private }
    }

    /// The same service at another port.
    pub fn at(&self, port: Port) -> Self {
        HttpService { shared: self.shared.clone(), port }
    }

    /// Handles one request from `peer`.
    pub async fn serve<B>(&self, request: Request<B>, timer: &Arc<ConnectionTimer>, peer: IpAddr) -> Response
    where
        B: body::HttpBody<Data = Bytes> + Unpin,
    {
        // Looking at the clocks takes time. What follows uses these two, and one at the end.
        let (started, arrived_at) = (Instant::now(), self.state.now());
        let (mut parts, body) = request.into_parts();
        if matches!(self.port, Port::Redirect) {
            return Box::pin(redirect_or_answer(&self.state, &parts)).await;
        }
        let readable = normalize_path(&mut parts.uri);
        let mut request_id = RequestId::from_headers(&parts.headers);
        let (trace, traced) = Traceparent::start(&parts.headers, &self.state.telemetry);
        request_id.span = traced;
        let (method, uri) = (parts.method.clone(), parts.uri.clone());
        let (dispatch, route) = self.find_route(&method, &uri);
        let policy = route.policy;
        let _in_work = InFlightGuard::enter(&self.state.0.in_flight);
        let client = self.limits.proxies.client(peer, &parts.headers);
        let comes_back = policy.is_event_stream && events::is_browser_stream(&parts.headers);
        let cross_origin = CrossOrigin::of(&parts.headers);
        let accepted_language = parts.headers.get(header::ACCEPT_LANGUAGE).cloned();
        let language = || accepted_language.as_ref().map(language_of).unwrap_or_default();
        let token = bearer(&parts.headers).ok().map(TokenHash::of);
        let caller = token.and_then(|token| self.state.auth.known_caller(&token, arrived_at));
        let incoming = IncomingRequest { at: started, client, caller };
        let mut rate_limit = None;
        let admitted = match readable {
            Ok(()) => self.admit(&parts, policy, body, timer, incoming, &mut rate_limit).await,
            Err(problem) => Err(problem),
        };
        let admitted = admitted.and_then(|read| {
            read.or_else(|problem| {
                let unread = self.unread_form(&parts, policy.body_limit, &problem).ok_or(problem)?;
                parts.extensions.insert(unread);
                Ok(ReadBody::default())
            })
        });
        let admitted = match admitted {
            Ok(body) => self.session_slot(policy).await.map(|slot| (body, slot)),
            Err(problem) => Err(problem),
        };
        let mut response = match admitted {
            Ok((ReadBody { bytes: body, reservation }, _slot)) => {
                let context = Context { request_id: request_id.clone(), body, client, caller, arrived_at };
                match dispatch {
                    Dispatch::Purchase => {
                        orders::purchase(&self.state, &parts.headers, &context, None).await.into_response()
                    }
                    Dispatch::ReadDrop(id) => {
                        drops::read_unrouted(&self.state, id, &uri, &parts.headers).await.into_response()
                    }
                    Dispatch::Router if is_preflight(&parts) => {
                        cors::preflight(&self.state, &parts.headers).into_response()
                    }
                    Dispatch::Router => match self.pages.cached_response(&parts) {
                        Some(page) => page,
                        None => match reservation {
                            None => self.route(parts, context, timer).await,
                            Some(reservation) => {
                                Box::pin(self.route_large(parts, context, timer, reservation, policy.body_limit)).await
                            }
                        },
                    },
                }
            }
            Err(problem) => problem.render(request_id.as_str(), language()),
        };
        let mut code = None;
        if let Some(problem) = take_problem(&mut response) {
            code = Some(problem.code().name);
            let allow = response.headers_mut().remove(header::ALLOW);
            response = problem.render(request_id.as_str(), language());
            response.headers_mut().extend(allow.map(|allow| (header::ALLOW, allow)));
        }
        if let Some(status) = rate_limit {
            status.write_headers(response.headers_mut());
        }
        self.set_common_headers(response.headers_mut(), &request_id, trace);
        cross_origin.allow(&self.state, &method, policy, response.headers_mut());
        let took = started.elapsed();
        let route = self.metrics.count(route, &method, response.status(), took);
        let answered = CompletedRequest { method: &method, route, request_id: &request_id, code, took };
        self.log(&answered, policy.wait, &uri, response.status(), trace);
        if traced.is_some() || code.is_some() {
            self.record_span(answered, response.status());
        }
        if comes_back && matches!(response.status(), StatusCode::TOO_MANY_REQUESTS | StatusCode::SERVICE_UNAVAILABLE) {
            events::render_closed_stream(&mut response, code);
        }
        response
    }

    /// Passes a request to the router, or to a page that needs none.
    async fn route(&self, mut parts: Parts, context: Context, timer: &Arc<ConnectionTimer>) -> Response {
        parts.extensions.insert(Connection(timer.clone()));
        if let Some(shortcut) = Shortcut::of(&parts) {
            let mut request = Request::from_parts(parts, Body::empty());
            web::prepare_request(&self.state, &context, &mut request);
            request.extensions_mut().insert(context);
            return Box::pin(self.pages.serve_shortcut(shortcut, request)).await;
        }
        call_router(self.router.clone(), parts, context).await
    }

    /// Passes a request with a large body to the router, when there is memory for its handler.
    async fn route_large(
        &self,
        mut parts: Parts,
        context: Context,
        timer: &Arc<ConnectionTimer>,
        reservation: Reservation,
        limit: BodyLimit,
    ) -> Response {
        parts.extensions.insert(Connection(timer.clone()));
        let body_bytes = context.body.len();
        let handler = Box::pin(call_router(self.router.clone(), parts, context));
        let handled = self.large_bodies.handle(reservation, limit, body_bytes, handler).await;
        handled.unwrap_or_else(|overloaded| Problem::from(overloaded).into_response())
    }

    /// Finds the route of a request. The two most frequent requests need no lookup.
    fn find_route<'a>(&self, method: &Method, uri: &'a Uri) -> (Dispatch<'a>, Route) {
        match (method, drops::id_in_path(uri.path())) {
            (&Method::POST, _) if uri == orders::PATH => (Dispatch::Purchase, self.purchase_route),
            (&Method::GET, Some(id)) => (Dispatch::ReadDrop(id), self.drop_route),
            _ => (Dispatch::Router, self.routes.find(method, uri.path())),
        }
    }

    /// Enforces the limits and reads the body. `rate_limit` is set to the caller's status. The inner error is that of the
    /// body, and may be answered with a page: the request is within all other limits.
    async fn admit<B>(
        &self,
        parts: &Parts,
        policy: Policy,
        mut body: B,
        timer: &ConnectionTimer,
        incoming: IncomingRequest,
        rate_limit: &mut Option<RateLimitStatus>,
    ) -> Result<Result<ReadBody, Problem>, Problem>
    where
        B: body::HttpBody<Data = Bytes> + Unpin,
    {
        let (limits, uri, headers) = (&self.limits, &parts.uri, &parts.headers);
        let uri_bytes = uri.path_and_query().map_or(0, |text| text.as_str().len());
        let header_bytes: usize = headers.iter().map(|(name, value)| name.as_str().len() + value.len() + 4).sum();
        let declared = headers.get(header::CONTENT_LENGTH).and_then(|length| length.to_str().ok()?.parse().ok());
        if uri_bytes > limits.uri_bytes {
            return Err(Problem::new(&error_codes::URI_TOO_LONG, at_most_bytes(limits.uri_bytes)));
        }
        if header_bytes > limits.header_bytes {
            return Err(Problem::new(&error_codes::HEADER_TOO_LARGE, at_most_bytes(limits.header_bytes)));
        }
        if headers.len() > HEADERS_MAX {
            return Err(self.too_many_fields());
        }
        if !policy.skips_host_check && !has_valid_host(parts.version, headers) {
            return Err(Problem::new(&error_codes::BAD_REQUEST, text("detail-host")));
        }
        if self.port.hides(uri.path()) {
            return Err(Problem::new(&error_codes::NOT_FOUND, text("detail-nothing-here")));
        }
        let body_bytes = policy.body_limit.bytes(limits.body_bytes);
        let is_read_on = policy.body_limit == BodyLimit::Pictures || is_form(parts);
        let readable_bytes = if is_read_on { DISCARDED_MAX.max(body_bytes) } else { body_bytes };
        let in_flight = self.state.0.in_flight.load(Ordering::Relaxed);
        // Those who wait in line to sign in take no processor, and do not keep others from buying.
        let in_line = || {
            let page_sign_ins = self.state.0.page_sign_ins.load(Ordering::Relaxed);
            let for_sessions = self.waiting_for_session.load(Ordering::Relaxed);
            self.state.auth.passwords.waiting().saturating_sub(page_sign_ins) + for_sessions
        };
        let is_full = in_flight > limits.in_flight && in_flight.saturating_sub(in_line()) > limits.in_flight;
        if is_full || in_flight > PREFETCH_IN_FLIGHT && is_prefetch(headers) {
            return Err(crate::auth::Overloaded.into());
        }
        if let Some(rate_limiter) = &self.rate_limiter
            && !policy.skips_rate_limit
        {
            *rate_limit = rate_limiter.admit(&self.state, headers, incoming).await?;
        }
        if declared.is_some_and(|bytes: usize| bytes > readable_bytes) {
            return Ok(Err(policy.body_limit.exceeded(limits.body_bytes)));
        }
        if body.is_end_stream() {
            return Ok(Ok(ReadBody::default()));
        }
        let read = match declared.is_some_and(|bytes| bytes > body_bytes) {
            true => Err(policy.body_limit.exceeded(limits.body_bytes)),
            false => self.read_body(&mut body, parts, policy, timer).await,
        };
        if read.is_err() && (is_read_on || policy.body_limit != BodyLimit::Configured) {
            discard(&mut body, timer).await;
        }
        Ok(read)
    }

    /// Waits until this request may open or renew a session. `None` for all other requests. Passwords have a queue of
    /// their own.
    async fn session_slot(&self, policy: Policy) -> Result<Option<SemaphorePermit<'_>>, Problem> {
        if policy.wait != Wait::SessionQueue {
            return Ok(None);
        }
        let _waiting = InFlightGuard::enter(&self.waiting_for_session);
        let slot = tokio::time::timeout(SESSION_WAIT_MAX, self.session_slots.acquire()).await;
        Ok(slot.map_err(|_| crate::auth::Overloaded)?.ok())
    }

    async fn read_body<B>(
        &self,
        body: &mut B,
        parts: &Parts,
        policy: Policy,
        timer: &ConnectionTimer,
    ) -> Result<ReadBody, Problem>
    where
        B: body::HttpBody<Data = Bytes> + Unpin,
    {
        let body_limit = policy.body_limit;
        let limit = body_limit.bytes(self.limits.body_bytes);
        timer.body_begins();
        let (mut first, mut more, mut reservation) = (Bytes::new(), BytesMut::new(), None);
        while let Some(frame) = timer.with_body_timeout(body.frame()).await.map_err(|_| body_timeout())? {
            let broken = |_| Problem::new(&error_codes::BAD_REQUEST, text("detail-body-incomplete"));
            let Ok(data) = frame.map_err(broken)?.into_data() else { continue };
            let bytes = first.len() + more.len() + data.len();
            if bytes > limit {
                return Err(body_limit.exceeded(self.limits.body_bytes));
            }
            if bytes > small_bytes(body_limit, self.limits.body_bytes) && reservation.is_none() {
                let whole =
                    body.size_hint().upper().map_or(limit, |rest| limit.min(bytes.saturating_add(rest as usize)));
                let uploader = Box::pin(Uploader::of(&self.state, parts, policy)).await?;
                reservation = Some(self.large_bodies.reserve(uploader, whole)?);
                // A buffer that grows step by step takes up to twice the memory.
                more.reserve(whole - more.len());
            }
            // Another MiB has arrived.
            if bytes >> 20 > (bytes - data.len()) >> 20 {
                timer.body_begins();
            }
            // Nearly every body arrives in one chunk, which is used without a copy.
            match first.is_empty() && more.is_empty() {
                true => first = data,
                false => {
                    more.extend_from_slice(&std::mem::take(&mut first));
                    more.extend_from_slice(&data);
                }
            }
        }
        timer.body_ends();
        Ok(ReadBody { bytes: if more.is_empty() { first } else { more.freeze() }, reservation })
    }

    /// What a page says of a form whose body was refused. `None` for all other requests, which are answered with the
    /// problem.
    fn unread_form(&self, parts: &Parts, body_limit: BodyLimit, problem: &Problem) -> Option<UnreadForm> {
        let status = StatusCode::from_u16(problem.code().status).ok().filter(|_| is_form(parts))?;
        let why = match status {
            StatusCode::BAD_REQUEST
            | StatusCode::UNAUTHORIZED
            | StatusCode::FORBIDDEN
            | StatusCode::REQUEST_TIMEOUT => problem.detail().clone(),
            StatusCode::PAYLOAD_TOO_LARGE => {
                let most = body_limit.bytes(self.limits.body_bytes);
                let size = if most < 1 << 20 { format!("{} KiB", most >> 10) } else { format!("{} MiB", most >> 20) };
                text("detail-form-large").with("size", size)
            }
            // A busy node renders no page.
            _ => return None,
        };
        Some(UnreadForm { status, why })
    }

    /// Sets the headers that all responses have.
    fn set_common_headers(&self, headers: &mut HeaderMap, request_id: &RequestId, trace: Option<Traceparent>) {
        headers.insert(REQUEST_ID, request_id.header());
        headers.insert(NODE, self.node.clone());
        headers.insert(header::X_CONTENT_TYPE_OPTIONS, HeaderValue::from_static("nosniff"));
        if let Port::Secure(hsts) = &self.port {
            headers.insert(header::STRICT_TRANSPORT_SECURITY, hsts.clone());
        }
        if let Some(leader) = self.state.backend.leader() {
            headers.insert(LEADER, leader.into());
        }
        if !headers.contains_key(INDEX) {
            headers.insert(INDEX, self.state.backend.applied().into());
        }
        if let Some(trace) = trace {
            headers.insert(TRACEPARENT, trace.header());
        }
    }

    fn log(&self, answered: &CompletedRequest, wait: Wait, uri: &Uri, status: StatusCode, trace: Option<Traceparent>) {
        let CompletedRequest { method, route, request_id, took, .. } = *answered;
        let (ms, status) = (took.as_secs_f64() * 1_000.0, status.as_u16());
        let trace_id = trace.map(|trace| tracing::field::display(format!("{:032x}", trace.id)));
        if status == 500 {
            tracing::error!(%request_id, trace_id, %method, route, status, ms, "answered");
        } else if status > 500 || self.state.telemetry.is_slow(took) && !wait.is_expected(uri.query()) {
            tracing::warn!(%request_id, trace_id, %method, route, status, ms, "answered");
        } else {
            tracing::debug!(%request_id, trace_id, %method, route, status, ms, "answered");
        }
    }

    /// Records a failed or traced request. The number of rejected requests recorded per second is limited.
    fn record_span(&self, answered: CompletedRequest, status: StatusCode) {
        let telemetry = &self.state.telemetry;
        let CompletedRequest { method, route, request_id, code, took } = answered;
        let failed = status.is_server_error();
        if !failed && request_id.span.is_none() && !telemetry.should_record_rejection() {
            return;
        }
        let began = clock::since_epoch().saturating_sub(took);
        let name = InlineRequestId::new(request_id.as_str());
        let span = Span::new(name, format!("{method} {route}"), began, took).with_kind(Kind::Server);
        let span = span
            .with_context(request_id.span)
            .failed(failed)
            .with_attribute("http.response.status_code", status.as_u16());
        telemetry.record(match code {
            Some(code) => span.with_attribute("error.type", code),
            None => span,
        });
    }

    /// The most that is read of a request head.
    pub(super) fn readable_head_bytes(&self) -> usize {
        self.limits.uri_bytes + self.limits.header_bytes + SPARE_HEAD_BYTES
    }

    /// The address towards which a connection from `peer` counts; `None` for a proxy, and without rate limits.
    pub(super) fn limited_address(&self, peer: IpAddr) -> Option<IpAddr> {
        (self.rate_limiter.is_some() && !self.limits.proxies.trusts(peer.to_canonical())).then(|| subnet(peer))
    }

    fn too_many_fields(&self) -> Problem {
        let detail = format!("At most {} bytes, in at most {HEADERS_MAX} fields.", self.limits.header_bytes);
        Problem::new(&error_codes::HEADER_TOO_LARGE, detail)
    }

    /// The response to a request whose head could not be parsed. `status` is hyper's.
    pub(super) fn reject_malformed(&self, status: u16) -> Response {
        let (request_id, limits) = (RequestId::from_headers(&HeaderMap::new()), &self.limits);
        let problem = match status {
            414 => Problem::new(&error_codes::URI_TOO_LONG, at_most_bytes(limits.uri_bytes)),
            431 => self.too_many_fields(),
            _ => Problem::new(&error_codes::BAD_REQUEST, "This is not an HTTP/1.1 request (RFC 9112)."),
        };
        tracing::debug!(%request_id, status, "could not parse a request");
        let mut response = problem.render(request_id.as_str(), Language::English);
        self.set_common_headers(response.headers_mut(), &request_id, None);
        response
    }
}

/// Counts a request until it is dropped.
pub(in crate::rest) struct InFlightGuard<'a>(&'a AtomicUsize);

impl<'a> InFlightGuard<'a> {
    pub(in crate::rest) fn enter(count: &'a AtomicUsize) -> Self {
        count.fetch_add(1, Ordering::Relaxed);
        InFlightGuard(count)
    }
}

impl Drop for InFlightGuard<'_> {
    fn drop(&mut self) {
        self.0.fetch_sub(1, Ordering::Relaxed);
    }
}

/// Whether a browser asks what a page of another origin may send.
fn is_preflight(parts: &Parts) -> bool {
    parts.method == Method::OPTIONS && parts.headers.contains_key(header::ACCESS_CONTROL_REQUEST_METHOD)
}

/// Whether a browser sends a form of the pages. Their scripts read problems, and do not accept HTML.
fn is_form(parts: &Parts) -> bool {
    let accepted = || parts.headers.get(header::ACCEPT)?.to_str().ok();
    parts.method == Method::POST
        && !parts.uri.path().starts_with("/v1/")
        && accepted().is_some_and(|accepted| accepted.contains("text/html"))
}

async fn call_router(mut router: Router, mut parts: Parts, context: Context) -> Response {
    let unpacks = livedrop_pages::accepts_gzip(&parts.headers);
    parts.extensions.insert(context);
    let Ok(mut response) = router.call(Request::from_parts(parts, Body::empty())).await;
    match compression::should_compress(&mut response) && unpacks {
        true => Box::pin(compression::compress(response)).await,
        false => response,
    }
}

/// Reads the rest of a refused upload or form.
async fn discard<B>(body: &mut B, timer: &ConnectionTimer)
where
    B: body::HttpBody<Data = Bytes> + Unpin,
{
    let mut left = DISCARDED_MAX;
    while let Ok(Some(Ok(frame))) = timer.with_body_timeout(body.frame()).await
        && let Some(rest) = left.checked_sub(frame.data_ref().map_or(0, Bytes::len))
    {
        left = rest;
    }
}

/// Whether a browser fetches a page before it is asked for, because the pointer rests on a link.
fn is_prefetch(headers: &HeaderMap) -> bool {
    headers.get("sec-purpose").is_some_and(|purpose| purpose.as_bytes().starts_with(b"prefetch"))
}

fn body_timeout() -> Problem {
    Problem::new(&error_codes::REQUEST_TIMEOUT, text("detail-body-late"))
        .with(header::CONNECTION, HeaderValue::from_static("close"))
}

/// The problem that a handler left in its response, or that stands for an error of the router. HTML error pages are
/// left as they are.
pub(in crate::rest) fn take_problem(response: &mut Response) -> Option<Problem> {
    let status = response.status().as_u16();
    if status < 400 || response.headers().get(header::CONTENT_TYPE).is_some_and(is_rendered) {
        return None;
    }
    let left = response.extensions_mut().remove::<Problem>();
    left.or_else(|| match status {
        400 => Some(Problem::new(&error_codes::BAD_REQUEST, text("detail-path-part"))),
        404 => Some(Problem::new(&error_codes::NOT_FOUND, text("detail-nothing-here"))),
        405 => Some(Problem::new(&error_codes::METHOD_NOT_ALLOWED, text("detail-allow"))),
        500 => Some(Problem::new(&error_codes::INTERNAL, text("detail-logged"))),
        _ => None,
    })
}

fn is_rendered(media_type: &HeaderValue) -> bool {
    media_type == livedrop_proto::rest::problem::MEDIA_TYPE || media_type.as_bytes().starts_with(b"text/html")
}

/// A request with its result.
struct CompletedRequest<'a> {
    method: &'a Method,
    route: &'a str,
    request_id: &'a RequestId,
    /// The error code of the response.
    code: Option<&'static str>,
    took: Duration,
}
