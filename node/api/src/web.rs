//! The web pages. They are rendered from API responses, requested within this process:
//!
//! ```text
//!  server ───► serve_page ──► page handler ──► serve_api_call ──► API routes
//!              body,          (livedrop-pages) same request id and address,
//!              streams          │              same limits for writes of an account
//!                               └────────────► page_engine, for the calls of a crowd
//! ```

use std::net::{IpAddr, Ipv4Addr};
use std::sync::Arc;

use axum::Router;
use axum::body::{Body, to_bytes};
use axum::extract::{Request, State};
use axum::middleware::{Next, from_fn_with_state};
use axum::response::Response;
use http::{Method, header};
use livedrop_domain::people::accounts;
use livedrop_pages_interface::{DemoAccount, ExistingDemoAccounts, ForwardedExtensions, OffersGuests};
use livedrop_proto::rest::events::MEDIA_TYPE;

use super::AppState;
use super::context::{Context, RequestId};
use super::live_pages;
use super::middleware::identity::bearer;
use super::middleware::rate_limit::RateLimiter;
use super::middleware::wait_limit::PREFER;
use super::problem::requested_language;
use super::response::{INDEX, NODE, REQUEST_ID};
use super::routes::ROUTES;
use super::server::{Connection, InFlightGuard, take_problem};
use super::site::SitePages;
use crate::auth::TokenHash;
use livedrop_consensus::backend::read_state;

/// The client address of the node's own requests.
pub const INTERNAL_CLIENT: IpAddr = IpAddr::V4(Ipv4Addr::UNSPECIFIED);

/// Adds the pages to the API routes. `body_bytes` is the maximum body size of the requests that pages send.
pub fn merge_pages(api: Router, state: &AppState, body_bytes: usize) -> (Router, Box<dyn SitePages>) {
    let rate_limiter = state.limits.clone().map(RateLimiter::new).map(Arc::new);
    let api_state = PageApiState { state: state.clone(), rate_limiter, body_bytes };
    let api_service = api.clone().layer(from_fn_with_state(api_state, serve_api_call));
    let pages = state.site.start(state, api_service);
    (api.merge(pages.router().layer(from_fn_with_state(state.clone(), serve_page))), pages)
}

/// Passes the request's id and body to a page, and tells it what the shop offers.
pub(super) fn prepare_request(state: &AppState, context: &Context, request: &mut Request) {
    request.headers_mut().insert(REQUEST_ID, context.request_id.header());
    *request.body_mut() = Body::from(context.body.clone());
    if state.mailer.is_some() {
        request.extensions_mut().insert(OffersGuests);
    }
    if !state.site.demo_accounts().is_empty() && request.uri().path().starts_with("/sign-in") {
        request.extensions_mut().insert(existing_demo_accounts(state));
    }
}

fn existing_demo_accounts(state: &AppState) -> ExistingDemoAccounts {
    let exists = |account: &&DemoAccount| {
        read_state(&*state.backend, |view| accounts::by_email(view, account.email))
            .is_ok_and(|read| read.value.is_some())
    };
    ExistingDemoAccounts(state.site.demo_accounts().iter().filter(exists).copied().collect())
}

/// Runs a page, and counts live pages as event streams.
async fn serve_page(State(state): State<AppState>, mut request: Request, next: Next) -> Response {
    let context = request.extensions().get::<Context>().cloned().expect("HttpService adds the context");
    let connection = request.extensions().get::<Connection>().cloned();
    let uri = request.uri().clone();
    prepare_request(&state, &context, &mut request);
    let response = next.run(request).await;
    if response.headers().get(header::CONTENT_TYPE).is_none_or(|media_type| media_type != MEDIA_TYPE) {
        return response;
    }
    live_pages::admit(&state, context.client, connection, uri.query(), response)
}

#[derive(Clone)]
struct PageApiState {
    state: AppState,
    rate_limiter: Option<Arc<RateLimiter>>,
    body_bytes: usize,
}

/// Handles an API request of a page, like [`HttpService`](super::HttpService) does for others.
async fn serve_api_call(State(state): State<PageApiState>, request: Request, next: Next) -> Response {
    let PageApiState { state, rate_limiter, body_bytes } = state;
    let (mut parts, body) = request.into_parts();
    let page = parts.extensions.remove::<ForwardedExtensions>().map(|origin| origin.0).unwrap_or_default();
    let (request_id, client) = match page.get::<Context>() {
        Some(context) => (context.request_id.clone(), context.client),
        None => (RequestId::from_headers(&parts.headers), INTERNAL_CLIENT),
    };
    let language = requested_language(&parts.headers);
    let _sign_in = parts.headers.contains_key(PREFER).then(|| InFlightGuard::enter(&state.0.page_sign_ins));
    let (arrived_at, token) = (state.now(), bearer(&parts.headers).ok());
    let caller = token.and_then(|token| state.auth.known_caller(&TokenHash::of(token), arrived_at));
    // The page has counted towards its address. Its writes count towards the account here, so that an order counts the
    // same either way.
    if let Some(rate_limiter) = rate_limiter.filter(|_| parts.method != Method::GET)
        && let Some(caller) = &caller
        && let Err(problem) = rate_limiter.admit_account(&caller.identity).await
    {
        return problem.render(request_id.as_str(), language);
    }
    let limit = ROUTES.table.find(&parts.method, parts.uri.path()).policy.body_limit;
    let Ok(body) = to_bytes(body, limit.bytes(body_bytes)).await else {
        return limit.exceeded(body_bytes).render(request_id.as_str(), language);
    };
    let connection = page.get::<Connection>().cloned();
    parts.extensions.insert(connection.unwrap_or_default());
    parts.extensions.insert(Context { request_id: request_id.clone(), body, client, caller, arrived_at });
    let mut response = next.run(Request::from_parts(parts, Body::empty())).await;
    if let Some(problem) = take_problem(&mut response) {
        response = problem.render(request_id.as_str(), language);
    }
    let headers = response.headers_mut();
    headers.insert(NODE, state.node_id.into());
    headers.entry(INDEX).or_insert_with(|| state.backend.applied().into());
    response
}
