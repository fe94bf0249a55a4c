//! What the server needs of the web pages. `livedrop-pages-adapter` implements it, so that this crate does not depend on them.

use std::sync::Arc;

use axum::Router;
use axum::extract::Request;
use axum::response::Response;
use futures_util::future::BoxFuture;
use http::request::Parts;
use http::{HeaderMap, Method};
use livedrop_mail::ShopIdentity;
use livedrop_pages_interface::{BrandingSources, DemoAccount, Shortcut};
use livedrop_telemetry::Component;
use livedrop_telemetry::exposition::Exposition;

use super::AppState;

/// The web site of a shop, as far as it exists before the API does.
pub trait Site: Send + Sync {
    fn shop_name(&self) -> &str;

    /// How the shop presents itself, for mails.
    fn identity(&self) -> ShopIdentity;

    /// The accounts with a button on the sign-in page. Only a demo has any.
    fn demo_accounts(&self) -> &'static [DemoAccount];

    /// The tokens in the session cookie of a request.
    fn session_tokens(&self, headers: &HeaderMap) -> Option<SessionTokens>;

    /// The key in the cookie of a request for a helper's page. It is not verified.
    fn helper_key(&self, request: &Parts) -> Option<String>;

    /// Adds the metrics of the pages.
    fn collect(&self, to: &mut Exposition);

    /// Starts the pages of a node. They send their API requests to `api`.
    fn start(&self, state: &AppState, api: Router) -> Box<dyn SitePages>;
}

/// The running pages of a node.
pub trait SitePages: Send + Sync {
    /// The routes of all pages, with a fallback.
    fn router(&self) -> Router;

    /// What that router serves.
    fn routes(&self) -> Vec<PageRoute>;

    /// The response to a stranger's request, if it is in the cache.
    fn cached_response(&self, request: &Parts) -> Option<Response>;

    /// Serves a page that needs no router.
    fn serve_shortcut(&self, shortcut: Shortcut, request: Request) -> BoxFuture<'_, Response>;
}

/// One method of one page.
pub struct PageRoute {
    pub method: Method,
    /// Such as `/drops/{id}`.
    pub template: &'static str,
    pub component: Component,
}

/// The tokens of a browser. Neither is verified.
pub struct SessionTokens {
    pub access: String,
    pub refresh: String,
}

/// Makes a [`Site`]. Errors: a sentence that says what is wrong with the branding.
pub type OpenSite = fn(SiteSettings) -> Result<Arc<dyn Site>, String>;

/// What a [`Site`] is made of.
pub struct SiteSettings {
    pub branding: BrandingSources,
    /// The memory limit of the page cache.
    pub cache_bytes: usize,
    /// Without it, the pages cannot charge real cards.
    pub card_field: Option<CardFieldSettings>,
    pub demo_accounts: &'static [DemoAccount],
}

/// What Stripe's card field needs.
pub struct CardFieldSettings {
    pub publishable_key: String,
    /// The origin of Stripe's API.
    pub stripe_url: String,
}
