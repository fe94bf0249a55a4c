//! The web pages: the shop, the studio for creators, and the pages of operators.
//!
//! ```text
//!  browser ──► public_page ──► request_context ──► a page ──► api ─┬─► the REST API's own router, in this process
//!              cached for      authentication,     shop, …         └─► engine: typed calls for what a crowd does
//!              strangers       cookies, errors
//! ```
//!
//! Pages get all data from the REST API, so they share its rules, limits and errors.
//! This crate knows the API's shapes; it does not know what a node is made of. Every page is complete without
//! JavaScript: links and forms do everything, scripts make it quicker and live.
//!
//! The pages are in `shop`, `drop_page`, `orders`, `account`, `studio`, `ops` and `help`. They share `views`, `render`
//! and `forms`, and `serving` brings requests to them.

// `cargo test --doc` ignores `doctest = false`, and its rustdoc does not get the folder that `build.rs` has prepared.
#![cfg(not(doctest))]

mod account;
mod api;
mod branding;
mod drop_page;
mod forms;
mod help;
mod live;
mod ops;
mod orders;
mod render;
mod routes;
mod serving;
mod shop;
mod studio;
mod views;

use std::sync::Arc;

use axum::Router;
use axum::extract::DefaultBodyLimit;
use axum::middleware::from_fn_with_state;
use jiff::Timestamp;

pub use api::ApiClient;
use api::ApiHandle;
pub use branding::Branding;
pub use forms::form::UploadForm;
pub use livedrop_pages_interface::{BrandingSources, DemoAccount, ExistingDemoAccounts, engine};
pub use livedrop_translations::{t, text};
pub use orders::card_payments::CardPayments;
pub use serving::page_cache::{CacheStats, PageCache};
pub use serving::request_context::OffersGuests;
use serving::routing::RouteName;
pub use serving::session::session_tokens;
pub use serving::styles::{font_url, shop_accent};
pub use studio::helpers::helper_key;

/// Settings from the node that serves the pages.
#[derive(Debug, Clone, Copy)]
pub struct Settings {
    /// How long the cluster keeps an unused session, in seconds.
    pub session_s: u64,
    /// Whether payments go to the test gateway, so that its cards are offered.
    pub sandbox: bool,
    /// Accounts that anybody may sign in to with one click; only a demo has any.
    pub demo_accounts: &'static [DemoAccount],
    /// Without it, the pages cannot charge real cards.
    pub card_payments: Option<&'static CardPayments>,
    /// Whether the shop sends mail. Without it, the pages offer nothing that needs one.
    pub mail: bool,
    /// Whether this is a demo, whose mails are a page.
    pub outbox: bool,
    pub branding: &'static Branding,
    /// The origin of the bucket that browsers upload into.
    pub bucket: Option<&'static str>,
    /// How long after the closing of its entries a draw takes place, in seconds.
    pub draw_delay_s: u64,
}

/// The state that all pages share.
#[derive(Clone)]
pub struct Pages(Arc<Inner>);

struct Inner {
    api: ApiHandle,
    cache: Arc<PageCache>,
    settings: Settings,
    sessions: serving::session::SessionRefresher,
    drop_feeds: live::DropFeeds,
    room_feeds: live::RoomFeeds,
}

impl Pages {
    /// `api` is the node's own REST API router.
    pub fn new(api: Router, engine: Arc<dyn engine::Engine>, cache: Arc<PageCache>, settings: Settings) -> Self {
        let api = ApiHandle { router: api, engine };
        let room_feeds = live::RoomFeeds::new(api.clone());
        let drop_feeds = live::DropFeeds::new(api.clone(), room_feeds.clone());
        Pages(Arc::new(Inner { api, cache, settings, sessions: Default::default(), drop_feeds, room_feeds }))
    }

    /// The router of all pages.
    pub fn router(&self) -> Router {
        let visited = routes::personal()
            .into_router()
            .method_not_allowed_fallback(serving::error_page::page_of_form)
            .fallback(serving::error_page::not_found)
            .layer(from_fn_with_state(self.clone(), serving::dispatch::serve_route));
        // The node has checked the length.
        visited.merge(routes::shared().into_router()).layer(DefaultBodyLimit::disable()).with_state(self.clone())
    }

    fn now(&self) -> Timestamp {
        self.0.api.engine.now()
    }

    /// The present moment, for a visitor whose last write has the log index `min_index`.
    fn lookup(&self, min_index: Option<u64>) -> serving::page_cache::Lookup {
        serving::page_cache::Lookup { now: self.now(), applied: self.0.api.engine.applied(), min_index }
    }
}

/// The names of the routes of [`Pages::router`].
pub fn route_names() -> Vec<RouteName> {
    routes::personal().merge(routes::shared()).into_names()
}
