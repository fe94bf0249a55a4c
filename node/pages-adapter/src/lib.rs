//! Joins the API (`livedrop-api`) and the pages (`livedrop-pages`), neither of which depends on the other.
//!
//! Whatever depends on this crate is compiled again after every change to a template, so keep it small.

use std::sync::Arc;

use axum::Router;
use axum::extract::Request;
use axum::response::Response;
use futures_util::future::BoxFuture;
use http::HeaderMap;
use http::request::Parts;
use livedrop_api::site::{PageRoute, SessionTokens, Site, SitePages, SiteSettings};
use livedrop_api::{AppState, PageEngine};
use livedrop_domain::books::payments::Gateway;
use livedrop_mail::ShopIdentity;
use livedrop_pages::{Branding, CacheStats, CardPayments, PageCache, Pages, Settings};
use livedrop_pages_interface::{DemoAccount, Shortcut};
use livedrop_payments::stripe::amounts;
use livedrop_telemetry::exposition::Exposition;

/// Makes the web site of a shop. Errors: a sentence that says what is wrong with the branding.
pub fn open_site(settings: SiteSettings) -> Result<Arc<dyn Site>, String> {
    let SiteSettings { branding, cache_bytes, card_field, demo_accounts } = settings;
    let card_payments =
        card_field.map(|field| CardPayments::new(&field.publishable_key, &field.stripe_url, amounts::for_card_field));
    Ok(Arc::new(ShopSite {
        branding: Branding::install(branding)?,
        cache: Arc::new(PageCache::new(cache_bytes)),
        card_payments,
        demo_accounts,
    }))
}

/// The site of a shop without a look of its own, for tests.
pub fn plain_site(public_url: &str) -> Arc<dyn Site> {
    Arc::new(ShopSite {
        branding: Branding::plain(public_url),
        cache: Arc::new(PageCache::new(1 << 20)),
        card_payments: None,
        demo_accounts: &[],
    })
}

struct ShopSite {
    branding: &'static Branding,
    cache: Arc<PageCache>,
    card_payments: Option<&'static CardPayments>,
    demo_accounts: &'static [DemoAccount],
}

impl Site for ShopSite {
    fn shop_name(&self) -> &str {
        self.branding.name()
    }

    fn identity(&self) -> ShopIdentity {
        let branding = self.branding;
        let plain = ShopIdentity::new(branding.public_url());
        ShopIdentity {
            name: branding.name().to_owned(),
            contact: branding.contact().to_owned(),
            pages: branding.pages(),
            terms: branding.contract_texts(),
            has_logo: branding.has_logo(),
            accent: livedrop_pages::shop_accent(),
            font_path: Some(livedrop_pages::font_url),
            public_url: plain.public_url,
        }
    }

    fn demo_accounts(&self) -> &'static [DemoAccount] {
        self.demo_accounts
    }

    fn session_tokens(&self, headers: &HeaderMap) -> Option<SessionTokens> {
        let (access, refresh) = livedrop_pages::session_tokens(headers)?;
        Some(SessionTokens { access, refresh })
    }

    fn helper_key(&self, request: &Parts) -> Option<String> {
        livedrop_pages::helper_key(request.uri.path(), &request.headers).map(str::to_owned)
    }

    fn collect(&self, to: &mut Exposition) {
        let CacheStats { bytes, limit_bytes, hits, renders } = self.cache.stats();
        to.gauge("livedrop_page_cache_bytes", "Memory held by cached pages and their public parts.", bytes as f64);
        to.gauge("livedrop_page_cache_limit_bytes", "Memory limit of the page cache.", limit_bytes as f64);
        to.counter("livedrop_page_cache_hits_total", "Pages and public parts served from the cache.", hits as f64);
        to.counter(
            "livedrop_page_cache_misses_total",
            "Pages and public parts that had to be rendered.",
            renders as f64,
        );
    }

    fn start(&self, state: &AppState, api: Router) -> Box<dyn SitePages> {
        let settings = Settings {
            session_s: state.auth.options.session_ms / 1_000,
            sandbox: state.payments.gateway == Gateway::Sandbox,
            demo_accounts: self.demo_accounts,
            card_payments: self.card_payments,
            mail: state.mailer.is_some(),
            outbox: state.mailer.as_ref().is_some_and(|mailer| mailer.has_outbox()),
            branding: self.branding,
            bucket: state.pictures.bucket_origin(),
            draw_delay_s: state.beacon.gap_ms() / 1_000,
        };
        let engine = Arc::new(PageEngine::new(state.clone()));
        Box::new(RunningPages(Pages::new(api, engine, self.cache.clone(), settings)))
    }
}

struct RunningPages(Pages);

impl SitePages for RunningPages {
    fn router(&self) -> Router {
        self.0.router()
    }

    fn routes(&self) -> Vec<PageRoute> {
        let routes = livedrop_pages::route_names().into_iter();
        routes.map(|(method, template, component)| PageRoute { method, template, component }).collect()
    }

    fn cached_response(&self, request: &Parts) -> Option<Response> {
        self.0.cached_response(request)
    }

    fn serve_shortcut(&self, shortcut: Shortcut, request: Request) -> BoxFuture<'_, Response> {
        Box::pin(self.0.serve_shortcut(shortcut, request))
    }
}
