//! The web pages: the shop, the studio for creators, and the cluster dashboard.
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
mod former_previews;
mod forms;
mod help;
mod live;
mod ops;
mod orders;
mod render;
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
pub use livedrop_bridge::{BrandingSources, DemoAccount, ExistingDemoAccounts, engine};
pub use livedrop_texts::{t, text};
pub use orders::card_payments::CardPayments;
pub use serving::page_cache::{CacheStats, PageCache};
pub use serving::request_context::OffersGuests;
use serving::routing::{Routes, get, post};
pub use serving::session::session_tokens;
pub use serving::styles::{font_url, shop_accent};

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
    /// Recent metrics and events of the cluster.
    monitor: Arc<ops::ClusterMonitor>,
}

impl Pages {
    /// `api` is the node's own REST API router.
    pub fn new(api: Router, engine: Arc<dyn engine::Engine>, cache: Arc<PageCache>, settings: Settings) -> Self {
        let api = ApiHandle { router: api, engine };
        let room_feeds = live::RoomFeeds::new(api.clone());
        let drop_feeds = live::DropFeeds::new(api.clone(), room_feeds.clone());
        let monitor = ops::ClusterMonitor::start(api.clone());
        Pages(Arc::new(Inner { api, cache, settings, sessions: Default::default(), drop_feeds, room_feeds, monitor }))
    }

    /// The router of all pages.
    pub fn router(&self) -> Router {
        let visited = routes().layer(from_fn_with_state(self.clone(), serving::dispatch::serve_route));
        // The node has checked the length.
        visited.merge(static_routes()).layer(DefaultBodyLimit::disable()).with_state(self.clone())
    }

    fn now(&self) -> Timestamp {
        self.0.api.engine.now()
    }

    /// The present moment, for a visitor whose last write has the log index `min_index`.
    fn lookup(&self, min_index: Option<u64>) -> serving::page_cache::Lookup {
        serving::page_cache::Lookup { now: self.now(), applied: self.0.api.engine.applied(), min_index }
    }
}

/// The routes that depend on the visitor.
fn routes() -> Router<Pages> {
    Routes::new()
        .route("/", get(shop::home::show))
        .route("/sign-in", get(shop::sign_in::show).post(shop::sign_in::submit))
        .route("/sign-in/done", get(shop::sign_in_queue::done))
        .route("/sign-in/passkey", get(shop::sign_in::back).post(shop::sign_in::submit_passkey))
        .route("/second-step", get(account::second_step::show).post(account::second_step::submit))
        .route("/second-step/lost", get(account::second_step::show).post(account::second_step::send_link))
        .route("/sign-up", get(shop::sign_up::show).post(shop::sign_up::submit))
        .route("/correct-email", get(shop::actions::correct_email::show).post(shop::actions::correct_email::submit))
        .route("/continue", get(shop::actions::resume))
        .route("/sign-out", post(shop::sign_in::sign_out))
        .route("/language", post(account::language::choose))
        .route("/forgot", get(account::password::show_forgotten).post(account::password::send_link))
        .route("/reset/{token}", get(account::password::show_new).post(account::password::reset))
        .route("/code", get(account::code::show).post(account::code::submit))
        .route("/confirm/{token}", get(account::links::show_confirm).post(account::links::confirm))
        .route("/email/{token}", get(account::links::show_new_email).post(account::links::change_email))
        .route("/email/{token}/undo", get(account::links::show_undo).post(account::links::undo_email_change))
        .route("/lost/{token}", get(account::links::show_lost).post(account::links::reset_second_step))
        .route("/drops/{id}/standing/{token}", get(account::standing_link::show_for_drop))
        .route("/orders/{id}/standing/{token}", get(account::standing_link::show_for_order))
        .route("/leave/{token}", get(account::unsubscribe::show).post(account::unsubscribe::leave))
        .route("/invited/{id}", get(account::invitation::show).post(account::invitation::answer))
        .route("/settings", get(account::settings::show).post(account::settings::change))
        .route("/settings/verify", get(account::settings::back).post(account::settings::send_link))
        .route("/settings/devices", get(account::settings::back).post(account::settings::change_devices))
        .route("/settings/devices/list", get(account::settings::devices))
        .route("/settings/email", get(account::settings::back).post(account::settings::change_email))
        .route("/settings/sign-in", get(account::methods::show))
        .route("/settings/sign-in/challenge", get(account::methods::challenge))
        .route("/settings/sign-in/passkeys", get(account::methods::back).post(account::methods::add_passkey))
        .route(
            "/settings/sign-in/passkeys/{id}/remove",
            get(account::methods::back).post(account::methods::remove_passkey),
        )
        .route("/settings/sign-in/app", get(account::app::show).post(account::app::confirm))
        .route("/settings/sign-in/second-step", get(account::methods::back).post(account::methods::change_second_step))
        .route("/settings/sign-in/password", get(account::methods::back).post(account::methods::remove_password))
        .route("/settings/sessions", get(account::sessions::show))
        .route("/settings/sessions/{id}/end", get(account::sessions::back).post(account::sessions::end))
        .route("/settings/keys", get(account::keys::show).post(account::keys::create))
        .route("/settings/keys/{id}/revoke", get(account::keys::back).post(account::keys::revoke))
        .route("/settings/data", get(account::leaving::download))
        .route("/settings/close", get(account::leaving::show).post(account::leaving::close))
        .route("/connect", get(account::connect::show).post(account::connect::allow))
        .route("/outbox", get(account::outbox::show))
        .route("/pages/{name}", get(branding::show_page))
        .route("/help", get(help::show_index))
        .route("/help/{name}", get(help::show))
        .route("/search", get(shop::search::show))
        .route("/@{handle}", get(shop::readable::show_creator))
        .route("/@{handle}/", get(shop::readable::show_creator))
        .route("/@{handle}/{slug}", get(shop::readable::show_product))
        .route("/@{handle}/{slug}/current", get(shop::series::open_readable))
        .route("/@{handle}/{slug}/", get(shop::readable::show_product))
        // Some apps escape the `@` of a link.
        .route("/%40{handle}", get(shop::readable::show_creator))
        .route("/%40{handle}/{slug}", get(shop::readable::show_product))
        .route("/products/{id}", get(shop::product::show))
        .route("/creators/{id}", get(shop::creator::show))
        .route("/creators/{id}/archive", get(shop::archive::show))
        .route("/creators/{id}/archive/{cursor}", get(shop::archive::show_older))
        .route("/creators/{id}/follow", get(shop::actions::follow::show).post(shop::actions::follow::follow))
        .route("/creators/{id}/unfollow", post(shop::actions::follow::unfollow))
        .route("/creators/{id}/stop-sharing", post(shop::actions::follow::stop_sharing_email))
        .route("/drops/{id}", get(shop::drop::show))
        // People come back to the address of a form when they have signed in or try again.
        .route("/drops/{id}/buy", get(shop::drop::back).post(shop::actions::buy))
        .route("/drops/{id}/cart", get(shop::actions::show_cart).post(shop::actions::change_cart))
        .route("/drops/{id}/wait", get(shop::drop::back).post(shop::actions::wait))
        .route("/drops/{id}/leave", get(shop::drop::back).post(shop::actions::leave))
        .route("/drops/{id}/enter", get(shop::drop::back).post(shop::actions::enter))
        .route("/drops/{id}/quit", get(shop::drop::back).post(shop::actions::quit))
        .route("/drops/{id}/unlock", get(shop::drop::back).post(shop::actions::unlock))
        .route("/drops/{id}/verify", get(shop::drop::back).post(shop::actions::verify))
        .route("/drops/{id}/why", get(shop::drop::back).post(shop::ledger::explain))
        .route("/drops/{id}/current", get(shop::series::open))
        .route("/drops/{id}/express", get(shop::drop::express))
        .route("/drops/{id}/draw", get(shop::draw::show))
        .route("/drops/{id}/ledger", get(shop::ledger::show))
        .route("/drops/{id}/line", get(shop::ledger::show_late_purchase))
        .route("/orders", get(orders::list::show))
        .route("/orders/{id}", get(orders::show::show))
        .route("/orders/{id}/address", get(orders::actions::back).post(orders::actions::set_address))
        .route("/orders/{id}/pay", get(orders::actions::back).post(orders::actions::pay))
        .route("/orders/{id}/another-way", get(orders::actions::back).post(orders::actions::pay_another_way))
        .route("/orders/{id}/return/{token}", get(orders::payment_return::show))
        .route("/sandbox/bank/{id}", get(orders::sandbox_bank::show).post(orders::sandbox_bank::decide))
        .route("/orders/{id}/lines", get(orders::actions::back).post(orders::actions::set_line))
        .route("/orders/{id}/again", get(orders::actions::back).post(orders::reserve_again::submit))
        .route("/orders/{id}/cancel", get(orders::actions::back).post(orders::actions::cancel))
        .route(
            "/orders/{id}/email",
            get(shop::actions::correct_email::show_for_order).post(shop::actions::correct_email::submit_for_order),
        )
        .route("/orders/{id}/receipt", get(orders::receipt::show))
        .route("/orders/{id}/credit-notes/{number}", get(orders::receipt::credit_note))
        .route("/orders/{id}/withdrawal", get(orders::withdrawal::show).post(orders::withdrawal::revoke))
        .route("/withdrawal", get(orders::withdrawal::show_form).post(orders::withdrawal::submit))
        .route("/report", get(shop::report::show).post(shop::report::submit))
        .route("/following", get(account::following::show))
        .route("/inbox", get(account::inbox::show))
        .route("/inbox/read", post(account::inbox::mark_read))
        .route("/sell", get(account::sell::show).post(account::sell::apply))
        .route("/studio/takedowns", get(studio::standing::show))
        .route("/studio", get(studio::overview::show))
        .route("/studio/products", get(studio::shelf::show))
        .route("/studio/products/import", get(studio::product_import::show).post(studio::product_import::import))
        .route("/studio/products/new", get(studio::product::show_new).post(studio::product::create))
        .route("/studio/products/{id}", get(studio::product::show).post(studio::product::change))
        .route("/studio/products/{id}/retire", post(studio::product::retire))
        .route("/studio/products/{id}/shelf", post(studio::shelf::change::submit))
        .route("/studio/pictures", post(studio::pictures::upload))
        .route("/studio/tables/{list}", post(studio::table_file::encodings))
        .route("/studio/shop", get(studio::shop::show))
        .route("/studio/profile", get(studio::profile::show).post(studio::profile::save))
        .route("/studio/profile/handle", post(studio::profile::save_handle))
        .route("/studio/look", get(studio::look::show).post(studio::look::save))
        .route("/studio/look/preview", get(studio::look::update_preview))
        .route("/studio/seller-details", get(studio::seller_details::show).post(studio::seller_details::save))
        .route("/studio/terms", get(studio::seller_details::show).post(studio::seller_details::save_terms))
        .route("/studio/payments", get(studio::payments::show).post(studio::payments::onboard))
        .route("/studio/payments/return", get(studio::payments::returned).post(studio::payments::check))
        .route("/studio/payments/refresh", get(studio::payments::link_expired))
        .route("/studio/payments/sandbox", get(studio::payments::show_sandbox).post(studio::payments::review_sandbox))
        .route("/studio/site", get(studio::site::show).post(studio::site::save))
        .route("/studio/drops", get(studio::drops::show))
        .route("/studio/drops/new", get(studio::planner::create::show).post(studio::planner::create::create))
        .route("/studio/drops/{id}/edit", get(studio::planner::edit::show).post(studio::planner::edit::save))
        .route("/studio/drops/{id}/items", get(studio::drop::items::show).post(studio::drop::items::save))
        .route("/studio/drops/{id}/add", get(studio::drop::items::redirect).post(studio::drop::items::redirect))
        .route("/studio/drops/{id}/restock", get(studio::drop::items::redirect).post(studio::drop::items::redirect))
        .route("/studio/drops/{id}/withdraw", get(studio::drop::items::redirect).post(studio::drop::items::redirect))
        .route("/studio/drops/drafts", post(studio::planner::drafts::serve))
        .route("/studio/defaults", get(studio::planner::defaults::show).post(studio::planner::defaults::save))
        .route("/studio/drops/{id}", get(studio::drop::show))
        .route("/studio/drops/{id}/delay", get(studio::drop::delay::show).post(studio::drop::delay::submit))
        .route("/studio/drops/{id}/blocked", post(studio::drop::blocked::submit))
        .route("/studio/drops/{id}/share", get(studio::drop::share::show))
        .route("/studio/drops/{id}/qr.svg", get(studio::drop::share::qr_svg))
        .route("/studio/drops/{id}/qr.png", get(studio::drop::share::qr_png))
        .route("/studio/drops/{id}/unchecked", get(studio::drop::unchecked::show))
        .route("/studio/drops/{id}/site.html", get(studio::site::example))
        .route("/studio/drops/{id}/{what}", get(studio::drop::status::confirm).post(studio::drop::status::change))
        .merge(studio::orders::routes())
        .merge(studio::shipping::routes())
        .route("/studio/earnings", get(studio::earnings::show))
        .route("/studio/earnings/export", get(studio::earnings::export))
        .route("/studio/earnings/receipts", get(studio::receipt_file::download))
        .route("/studio/followers", get(studio::followers::show).post(studio::invite::invite))
        .route("/studio/followers/export", get(studio::followers::export))
        .route("/studio/customers", get(studio::customers::show))
        .route("/studio/customers/export", get(studio::customers::export))
        .route("/studio/followers/invite", get(studio::invite::show))
        .route("/studio/messages", get(studio::messages::show).post(studio::messages::submit))
        .route("/studio/messages/stop", post(studio::messages::stop))
        .route("/studio/notifications", get(studio::notifications::show).post(studio::notifications::save))
        .route("/studio/webhooks", get(studio::webhooks::show).post(studio::webhooks::create))
        .route("/studio/webhooks/{id}", get(studio::webhooks::show_endpoint))
        .route("/studio/webhooks/{id}/{what}", post(studio::webhooks::change))
        .route("/studio/webhooks/{id}/resend/{delivery}", post(studio::webhooks::resend))
        .route("/ops", get(ops::show))
        .route("/ops/checklist", get(ops::checklist::show))
        .route("/ops/reports", get(ops::reports::list_open))
        .route("/ops/reports/all", get(ops::reports::list_all))
        .route("/ops/reports/{id}", get(ops::reports::show).post(ops::reports::decide))
        .route("/ops/earnings", get(ops::earnings::show_all))
        .route("/ops/earnings/export", get(ops::earnings::export_all))
        .route("/ops/earnings/{id}", get(ops::earnings::show).post(ops::earnings::record_payout))
        .route("/ops/earnings/{id}/export", get(ops::earnings::export))
        .route("/ops/earnings/{id}/payouts/{number}/void", get(ops::earnings::back).post(ops::earnings::void_payout))
        .route("/ops/sellers", get(ops::applications::show))
        .route("/ops/sellers/{id}", post(ops::applications::decide))
        .route("/ops/find", get(ops::find::show))
        .route("/ops/accounts/{id}", get(ops::accounts::show))
        .route("/ops/accounts/{id}/email", post(ops::accounts::correct_email))
        .route("/ops/accounts/{id}/{what}", post(ops::accounts::change))
        .route("/ops/orders/{id}", get(ops::orders::show))
        .route("/ops/orders/{id}/refund", post(ops::orders::refund))
        .route("/ops/orders/{id}/outside-refund", post(ops::orders::record_outside_refund))
        .route("/ops/takedowns", get(ops::takedowns::list))
        .route("/ops/takedowns/{id}", get(ops::takedowns::show).post(ops::takedowns::take_down))
        .route("/ops/takedowns/{id}/restore", post(ops::takedowns::restore))
        .route("/ops/drops/{id}", post(ops::drops::change))
        .route("/ops/drops/{id}/orders", get(ops::drops::orders))
        .route("/ops/drops/{id}/items", get(ops::drops::items))
        .route("/ops/payments", get(ops::queues::payments))
        .route("/ops/mail", get(ops::queues::mail))
        .route("/ops/mail/{id}/resend", post(ops::queues::resend))
        .route("/ops/requests", get(ops::trace::show))
        .route("/ops/nodes/{id}/{what}", post(ops::change))
        .route("/live", get(live::follow))
        .into_router()
        .method_not_allowed_fallback(serving::error_page::page_of_form)
        .fallback(serving::error_page::not_found)
}

/// The routes that are the same for everybody and need no session.
fn static_routes() -> Router<Pages> {
    Routes::new()
        .route("/static/{hash}/{*name}", get(serving::assets::serve))
        .route("/art/preview/{id}", get(former_previews::serve))
        .route("/logo", get(branding::logo))
        .route("/logo.png", get(branding::logo_png))
        .route("/icon.png", get(branding::icon))
        .route("/favicon.ico", get(serving::assets::favicon))
        .route("/embed.js", get(serving::assets::embed))
        .route("/embed/looks/{id}", get(shop::embed::serve_look))
        // At the top, so that they are for the whole shop.
        .route("/sw.js", get(serving::assets::service_worker))
        .route("/app.webmanifest", get(branding::manifest))
        .route("/robots.txt", get(serving::assets::robots))
        .into_router()
}
