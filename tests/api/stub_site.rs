//! A few pages that stand in for the real ones, so that these tests are not compiled again when a template changes.

use std::convert::Infallible;
use std::sync::Arc;

use axum::body::Body;
use axum::extract::{Path, Request};
use axum::response::{Html, IntoResponse, Response};
use axum::routing::get;
use axum::{Extension, Router};
use bytes::Bytes;
use futures_util::future::BoxFuture;
use futures_util::{FutureExt, stream};
use http::request::Parts;
use http::{HeaderMap, StatusCode, header};
use livedrop_api::AppState;
use livedrop_api::site::{SessionTokens, Site, SitePages};
use livedrop_mail::ShopIdentity;
use livedrop_pages_interface::{DemoAccount, Shortcut, UnreadForm};
use livedrop_telemetry::exposition::Exposition;

pub fn site(public_url: &str) -> Arc<dyn Site> {
    Arc::new(StubSite(ShopIdentity::new(public_url)))
}

struct StubSite(ShopIdentity);

impl Site for StubSite {
    fn shop_name(&self) -> &str {
        &self.0.name
    }

    fn identity(&self) -> ShopIdentity {
        ShopIdentity::new(&self.0.public_url)
    }

    fn demo_accounts(&self) -> &'static [DemoAccount] {
        &[]
    }

    fn session_tokens(&self, _: &HeaderMap) -> Option<SessionTokens> {
        None
    }

    fn helper_key(&self, _: &Parts) -> Option<String> {
        None
    }

    fn collect(&self, _: &mut Exposition) {}

    fn start(&self, _: &AppState, _: Router) -> Box<dyn SitePages> {
        Box::new(StubPages)
    }
}

struct StubPages;

impl SitePages for StubPages {
    fn routes(&self) -> Vec<livedrop_api::site::PageRoute> {
        Vec::new()
    }

    fn router(&self) -> Router {
        Router::new()
            .route("/", get(home))
            .route("/header/{name}", get(show_header))
            .route("/live", get(live))
            .fallback(other_page)
    }

    fn cached_response(&self, _: &Parts) -> Option<Response> {
        None
    }

    fn serve_shortcut(&self, _: Shortcut, _: Request) -> BoxFuture<'_, Response> {
        std::future::ready(StatusCode::NOT_FOUND.into_response()).boxed()
    }
}

/// Like a real page, it has a long header that never changes.
async fn home() -> Response {
    let policy =
        "default-src 'self'; img-src 'self' https:; form-action 'self'; frame-ancestors 'none'; base-uri 'none'";
    ([(header::CONTENT_SECURITY_POLICY, policy)], Html("<h1>Live Drops</h1>")).into_response()
}

/// Shows a header of the request, as a page gets it.
async fn show_header(Path(name): Path<String>, headers: HeaderMap) -> Vec<u8> {
    headers[name].as_bytes().to_vec()
}

async fn live() -> Response {
    let events = Body::from_stream(stream::pending::<Result<Bytes, Infallible>>());
    ([(header::CONTENT_TYPE, "text/event-stream")], events).into_response()
}

async fn other_page(unread: Option<Extension<UnreadForm>>) -> Response {
    match unread {
        Some(Extension(form)) => (form.status, Html(format!("<!doctype html>{}", form.why))).into_response(),
        None => StatusCode::NOT_FOUND.into_response(),
    }
}
