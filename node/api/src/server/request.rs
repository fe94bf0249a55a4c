//! The path of one request: admission, body, dispatch and common headers.
//!
//! The steps are functions instead of a stack of layers, because each layer costs a future and a clone per request.

use std::net::IpAddr;
use std::pin::pin;
use std::sync::Arc;
use std::time::Instant;

use axum::Router;
use axum::body::{Body, HttpBody};
use axum::response::{IntoResponse, Response};
use bytes::Bytes;
use futures_util::future::BoxFuture;
use http::header::{self, HeaderValue};
use http::request::Parts;
use http::{HeaderMap, Method, Request, StatusCode, Uri};
use livedrop_domain::Timestamp;
use livedrop_pages_interface::{Shortcut, accepts_gzip};
use livedrop_telemetry::{Failure, Meter, RequestNotes, load};
use livedrop_translations::{Language, text};
use tower::Service;

use super::head::normalize_path;
use super::large_bodies::{Reservation, Work};
use super::port::{Port, redirect_or_answer};
use super::record::CompletedRequest;
use super::request_body::ReadBody;
use super::timeouts::{Connection, ConnectionTimer};
use super::{HttpService, InFlightGuard, long_headers, version_gate};
use crate::auth::TokenHash;
use crate::context::{CORRELATION_ID, Context, RequestId, TRACEPARENT, Traceparent};
use crate::handlers::{drops, events, orders};
use crate::middleware::client_address::subnet;
use crate::middleware::cors::CrossOrigin;
use crate::middleware::identity::bearer;
use crate::middleware::rate_limit::{IncomingRequest, RateLimitStatus};
use crate::middleware::{compression, cors};
use crate::problem::{Problem, at_most_bytes, language_of};
use crate::response::{INDEX, LEADER, NODE, REQUEST_ID};
use crate::routes::{BodyLimit, Route, Wait};
use crate::{error_codes, web};

/// The largest unread body that does not close its connection. A body of this size usually arrives with its head.
const SKIPPED_BODY_BYTES: u64 = 4 << 10;
/// An estimate of what a response keeps in memory that is produced while it is sent.
const STREAMED_BYTES: u64 = 256 << 10;

/// A request extension for tests. The response then has the [`Problem`] that it was rendered from as an extension.
#[derive(Clone, Copy)]
pub struct KeepProblem;

/// What handles a request.
#[derive(Clone, Copy)]
enum Dispatch<'a> {
    Purchase,
    /// Reads the drop with this id.
    ReadDrop(&'a str),
    Router,
}

/// What the steps need to know about a request. It outlives the head, which is moved into the handler.
struct Received<'a> {
    method: &'a Method,
    uri: &'a Uri,
    dispatch: Dispatch<'a>,
    route: Route,
    request_id: RequestId,
    trace: Option<Traceparent>,
    incoming: IncomingRequest,
    arrived_at: Timestamp,
    /// Whether a browser opens an event stream. It would not try again after an error status.
    is_browser_stream: bool,
    cross_origin: CrossOrigin,
    accepted_language: Option<HeaderValue>,
    keeps_problem: bool,
    /// The caller's status, once the rate limit has admitted the request.
    rate_limit: Option<RateLimitStatus>,
    is_body_read: bool,
    /// Absent for a cached page, and for a request that was refused before its handler.
    notes: Option<RequestNotes>,
    /// The error code of the response, and its failure if the server is at fault.
    code: Option<&'static str>,
    failure: Option<Failure>,
}

impl Received<'_> {
    fn render(&mut self, problem: Problem) -> Response {
        self.code = Some(problem.code().name);
        self.failure = problem.failure();

        let language = self.accepted_language.as_ref().map(language_of).unwrap_or_default();
        let kept = if self.keeps_problem { Some(problem.clone()) } else { None };

        let mut response = problem.render(self.request_id.as_str(), language);
        if let Some(problem) = kept {
            response.extensions_mut().insert(problem);
        }
        response
    }
}

impl HttpService {
    /// Handles a request that did not arrive on a connection. Tests send their requests this way.
    pub fn serve(&self, request: Request<Body>, peer: IpAddr) -> BoxFuture<'_, Response> {
        Box::pin(async move {
            let (parts, mut body) = request.into_parts();
            self.respond(parts, &mut body, &Arc::new(ConnectionTimer::detached()), peer).await
        })
    }

    /// Handles one request from `peer`. If its body is refused, the connection has to discard the rest of it.
    pub(super) async fn respond<B>(
        &self,
        mut parts: Parts,
        body: &mut B,
        timer: &Arc<ConnectionTimer>,
        peer: IpAddr,
    ) -> Response
    where
        B: HttpBody<Data = Bytes> + Unpin,
    {
        if matches!(self.port, Port::Redirect { .. }) {
            return Box::pin(redirect_or_answer(&self.state, &parts)).await;
        }
        if let Port::Secure(port) = &self.port
            && let Some(redirect) = port.redirect(&self.state, &parts)
        {
            return redirect;
        }

        let path_check = normalize_path(&mut parts.uri);
        let method = parts.method.clone();
        let uri = parts.uri.clone();
        let mut received = self.receive(&parts, &method, &uri, peer);
        timer.set_network(subnet(received.incoming.client));
        let _in_flight = InFlightGuard::enter(&self.state.0.in_flight);

        // What the connection does next, such as writing the response, counts for this component too.
        let component = received.route.component;
        load::assign(component);
        let handled = match path_check {
            Ok(()) => pin!(self.handle(parts, body, timer, &mut received)).metered(component).await,
            Err(problem) => Err(problem),
        };
        let mut response = handled.unwrap_or_else(|refusal| received.render(refusal));

        if !received.is_body_read && !can_skip(body) {
            response.headers_mut().insert(header::CONNECTION, HeaderValue::from_static("close"));
        }

        let response = self.finish(received, response);
        timer.hold(response.body().size_hint().exact().unwrap_or(STREAMED_BYTES) as usize);
        response
    }

    /// Collects what the later steps need from a request's head.
    fn receive<'a>(&self, parts: &Parts, method: &'a Method, uri: &'a Uri, peer: IpAddr) -> Received<'a> {
        // Reading a clock takes time, so all steps share these two readings, and one more at the end.
        let started = Instant::now();
        let arrived_at = self.state.now();

        let headers = &parts.headers;
        let (dispatch, route) = self.find_route(method, uri);
        let (trace, span) = Traceparent::start(headers, &self.state.telemetry);
        let mut request_id = RequestId::from_headers(headers);
        request_id.span = span;

        let token = bearer(headers).ok().map(TokenHash::of);
        let caller = token.and_then(|token| self.state.auth.known_caller(&token, arrived_at));
        let client = self.limits.proxies.client(peer, headers);

        Received {
            method,
            uri,
            dispatch,
            route,
            request_id,
            trace,
            incoming: IncomingRequest { at: started, client, caller },
            arrived_at,
            is_browser_stream: route.policy.is_event_stream && events::is_browser_stream(headers),
            cross_origin: CrossOrigin::of(headers),
            accepted_language: headers.get(header::ACCEPT_LANGUAGE).cloned(),
            keeps_problem: parts.extensions.get::<KeepProblem>().is_some(),
            rate_limit: None,
            is_body_read: false,
            notes: None,
            code: None,
            failure: None,
        }
    }

    /// Finds the route of a request. The most frequent requests need no lookup.
    fn find_route<'a>(&self, method: &Method, uri: &'a Uri) -> (Dispatch<'a>, Route) {
        if method == Method::POST && uri == orders::PATH {
            return (Dispatch::Purchase, self.purchase_route);
        }
        if method == Method::GET
            && let Some(id) = drops::id_in_path(uri.path())
        {
            return (Dispatch::ReadDrop(id), self.drop_route);
        }
        if method == Method::GET && is_drop_page(uri.path()) {
            return (Dispatch::Router, self.drop_page_route);
        }
        (Dispatch::Router, self.routes.find(method, uri.path()))
    }

    /// Admits a request, reads its body and runs its handler. An error means that the request was refused before it
    /// reached the handler.
    async fn handle<B>(
        &self,
        mut parts: Parts,
        body: &mut B,
        timer: &Arc<ConnectionTimer>,
        received: &mut Received<'_>,
    ) -> Result<Response, Problem>
    where
        B: HttpBody<Data = Bytes> + Unpin,
    {
        let policy = received.route.policy;
        self.check_head(&parts, policy)?;
        version_gate::check(&*self.state.backend, parts.uri.path())?;
        let mut place_in_reserve = self.check_load(&parts, policy)?;
        if let Some(rate_limiter) = &self.rate_limiter
            && !policy.skips_rate_limit
        {
            received.rate_limit = rate_limiter.admit(&self.state, &parts.headers, received.incoming).await?;
        }

        // The client decides how long its body takes, so the request gives up its place until that has arrived.
        let has_body = !body.is_end_stream();
        let mut waiting = None;
        if has_body {
            drop(place_in_reserve.take());
            waiting = Some(InFlightGuard::enter(&self.waiting_for_client));
        }
        let read = self.read_body(body, &parts, policy, timer).await;
        drop(waiting);

        received.is_body_read = read.is_ok();
        let ReadBody { bytes, reservation } = match read {
            Ok(body) => body,
            Err(problem) => {
                // The request is within all other limits, so a browser gets a page that says what is wrong.
                let Some(unread) = self.unread_form(&parts, policy.body_limit, &problem) else {
                    return Err(problem);
                };
                parts.extensions.insert(unread);
                ReadBody::default()
            }
        };

        // Large bodies are few, and one that has taken minutes is not thrown away for a busy moment.
        if has_body && reservation.is_none() {
            place_in_reserve = self.check_load(&parts, policy)?;
        }
        if let Some(place) = &mut place_in_reserve {
            self.reserve.check_body(place, parts.uri.path(), &bytes)?;
        }

        // The client also decides how long a long poll takes, for example by not paying its order.
        let mut _long_poll = None;
        if policy.wait == Wait::LongPoll && policy.wait.is_expected(parts.uri.query()) {
            drop(place_in_reserve.take());
            _long_poll = Some(InFlightGuard::enter(&self.waiting_for_client));
        }

        let _session_slot = self.session_slot(policy).await?;
        let context = Context {
            request_id: received.request_id.clone(),
            body: bytes,
            client: received.incoming.client,
            caller: received.incoming.caller,
            arrived_at: received.arrived_at,
        };

        if matches!(received.dispatch, Dispatch::Router) {
            if is_preflight(&parts) {
                return Ok(cors::preflight(&self.state, &parts.headers).into_response());
            }
            if let Some(page) = self.pages.cached_response(&parts) {
                return Ok(page);
            }
        }

        let notes = RequestNotes::new(received.request_id.as_str(), received.incoming.at);
        received.notes = Some(notes.clone());
        Ok(match (received.dispatch, reservation) {
            (Dispatch::Purchase, _reservation) => {
                notes.scope(pin!(orders::purchase(&self.state, &parts.headers, &context, None))).await.into_response()
            }
            (Dispatch::ReadDrop(id), _reservation) => {
                let read = pin!(drops::read_unrouted(&self.state, id, received.uri, &parts.headers));
                notes.scope(read).await.into_response()
            }
            (Dispatch::Router, None) => notes.scope(pin!(self.route(parts, context, timer))).await,
            (Dispatch::Router, Some(reservation)) => {
                notes.scope(Box::pin(self.route_large(parts, context, timer, reservation, policy.body_limit))).await
            }
        })
    }

    /// Passes a request to the router, or to a page that needs none.
    async fn route(&self, mut parts: Parts, context: Context, timer: &Arc<ConnectionTimer>) -> Response {
        parts.extensions.insert(Connection(timer.clone()));

        if let Some(shortcut) = Shortcut::of(&parts) {
            let mut request = Request::from_parts(parts, Body::empty());
            web::prepare_request(&self.state, &context, &mut request);
            request.extensions_mut().insert(context);
            return self.pages.serve_shortcut(shortcut, request).await;
        }

        let is_checkout = parts.uri.path().starts_with("/orders/");
        if is_checkout {
            self.state.0.head_start.note_winner();
        }
        let response = call_router(self.router.clone(), parts, context).await;
        if is_checkout {
            self.state.0.head_start.note_winner();
        }
        response
    }

    /// Passes a request with a large body to the router, once there is enough memory for its handler.
    async fn route_large(
        &self,
        mut parts: Parts,
        context: Context,
        timer: &Arc<ConnectionTimer>,
        reservation: Reservation,
        limit: BodyLimit,
    ) -> Response {
        parts.extensions.insert(Connection(timer.clone()));
        let work = Work::of(&parts, limit);
        let body = context.body.clone();
        let handler = Box::pin(call_router(self.router.clone(), parts, context));

        let handled = self.large_bodies.handle(reservation, work, body, handler).await;
        handled.unwrap_or_else(|overloaded| Problem::from(overloaded).into_response())
    }

    /// Renders a handler's problem, adds the headers of all responses, and records the request.
    fn finish(&self, mut received: Received<'_>, mut response: Response) -> Response {
        if let Some(problem) = take_problem(&mut response) {
            let allow = response.headers_mut().remove(header::ALLOW);
            response = received.render(problem);
            if let Some(allow) = allow {
                response.headers_mut().insert(header::ALLOW, allow);
            }
        }

        let Received { method, uri, route, request_id, trace, code, .. } = received;
        if let Some(status) = received.rate_limit {
            status.write_headers(response.headers_mut());
        }
        self.set_common_headers(response.headers_mut(), &request_id, trace);
        received.cross_origin.allow(&self.state, method, route.policy, response.headers_mut());

        // Purchases, reads of drops and cached pages repeat no URL.
        if matches!(received.dispatch, Dispatch::Router) && received.notes.is_some() {
            long_headers::shorten(&mut response);
        }

        let status = response.status();
        let mut noted = received.notes.map(|notes| notes.take()).unwrap_or_default();
        noted.failure = received.failure.map(Box::new).or(noted.failure);
        self.record(&CompletedRequest {
            method,
            route: &route,
            request_id: &request_id,
            trace,
            status,
            code,
            took: received.incoming.at.elapsed(),
            is_wait_expected: route.policy.wait.is_expected(uri.query()),
            noted,
        });

        let is_temporary_refusal = matches!(status, StatusCode::TOO_MANY_REQUESTS | StatusCode::SERVICE_UNAVAILABLE);
        if received.is_browser_stream && is_temporary_refusal {
            events::render_closed_stream(&mut response, code);
        }
        response
    }

    /// Sets the headers that all responses have.
    fn set_common_headers(&self, headers: &mut HeaderMap, request_id: &RequestId, trace: Option<Traceparent>) {
        headers.insert(REQUEST_ID, request_id.header());
        if request_id.is_correlation_id {
            headers.insert(CORRELATION_ID, request_id.header());
        }

        headers.insert(NODE, self.node.clone());
        headers.insert(header::X_CONTENT_TYPE_OPTIONS, HeaderValue::from_static("nosniff"));
        if let Port::Secure(port) = &self.port {
            headers.insert(header::STRICT_TRANSPORT_SECURITY, port.hsts.clone());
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

    /// The response to a request whose head could not be parsed. `status` is the one that hyper chose.
    pub(super) fn reject_malformed(&self, status: u16) -> Response {
        let request_id = RequestId::from_headers(&HeaderMap::new());
        let problem = match status {
            414 => Problem::new(&error_codes::URI_TOO_LONG, at_most_bytes(self.limits.uri_bytes)),
            431 => self.too_many_fields(),
            _ => Problem::new(&error_codes::BAD_REQUEST, "This is not an HTTP/1.1 request (RFC 9112)."),
        };
        tracing::debug!(%request_id, status, "could not parse a request");

        let mut response = problem.render(request_id.as_str(), Language::English);
        self.set_common_headers(response.headers_mut(), &request_id, None);
        response
    }
}

/// Whether the rest of a body is known to be so short that the connection can skip it and serve further requests.
fn can_skip(body: &impl HttpBody) -> bool {
    body.size_hint().exact().is_some_and(|left| left <= SKIPPED_BODY_BYTES)
}

fn is_drop_page(path: &str) -> bool {
    path.strip_prefix("/drops/drp_").is_some_and(|rest| !rest.contains('/'))
}

/// Whether a browser asks what a page of another origin may send.
fn is_preflight(parts: &Parts) -> bool {
    parts.method == Method::OPTIONS && parts.headers.contains_key(header::ACCESS_CONTROL_REQUEST_METHOD)
}

async fn call_router(mut router: Router, mut parts: Parts, context: Context) -> Response {
    let client_accepts_gzip = accepts_gzip(&parts.headers);
    parts.extensions.insert(context);
    let Ok(mut response) = router.call(Request::from_parts(parts, Body::empty())).await;

    if compression::should_compress(&mut response) && client_accepts_gzip {
        return Box::pin(compression::compress(response)).await;
    }
    response
}

/// The problem that a handler left in its response, or that stands for an error of the router. HTML error pages are
/// left as they are.
pub(crate) fn take_problem(response: &mut Response) -> Option<Problem> {
    let status = response.status().as_u16();
    if status < 400 {
        return None;
    }
    if response.headers().get(header::CONTENT_TYPE).is_some_and(is_rendered) {
        return None;
    }
    if let Some(problem) = response.extensions_mut().remove::<Problem>() {
        return Some(problem);
    }

    match status {
        400 => Some(Problem::new(&error_codes::BAD_REQUEST, text("detail-path-part"))),
        404 => Some(Problem::new(&error_codes::NOT_FOUND, text("detail-nothing-here"))),
        405 => Some(Problem::new(&error_codes::METHOD_NOT_ALLOWED, text("detail-allow"))),
        500 => Some(Problem::new(&error_codes::INTERNAL, text("detail-logged"))),
        _ => None,
    }
}

fn is_rendered(media_type: &HeaderValue) -> bool {
    media_type == livedrop_proto::rest::problem::MEDIA_TYPE || media_type.as_bytes().starts_with(b"text/html")
}
