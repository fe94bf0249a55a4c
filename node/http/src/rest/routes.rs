//! All routes of the API, each with its [`Policy`].
//!
//! A route that declares nothing is closed to API keys, has the configured body limit and is rate limited. Method and
//! path are in the handler's `#[utoipa::path]`.
//!
//! [`HttpService`](super::HttpService) dispatches the two most frequent requests, `POST /v1/orders` and
//! `GET /v1/drops/{id}`, without the router, as it does cached pages and a drop's page and button. Their policies apply
//! all the same.

mod policy;
mod registry;
mod table;

use std::sync::LazyLock;

use http::Method;
use livedrop_domain::accounts::Right;
use utoipa_axum::routes;

pub use policy::{BodyLimit, Policy, Wait};
pub use table::{Route, RouteTable};

use super::handlers::{
    abuse_reports, accounts, admin, api_keys, catalog, connect, creators, delivery, doctor, draws, drops, earnings,
    email_status, events, follows, guests, health, inbox, invitations, links, messaging, orders, own_account, own_data,
    own_followers, passkeys, payments, pictures, product_batches, products, profiles, sales, search, second_factor,
    seller_alerts, seller_details, sellers, sessions, statements, stripe, takedowns, waitlist, webhooks, withdrawals,
};
use super::middleware::rights;
use super::openapi;
use registry::{Registry, Routes};

/// Built once per process: the OpenAPI document is large, and tests start hundreds of nodes.
pub static ROUTES: LazyLock<Routes> = LazyLock::new(|| {
    let mut routes = Registry::new();
    account_routes(&mut routes);
    session_routes(&mut routes);
    messaging_routes(&mut routes);
    creator_routes(&mut routes);
    seller_routes(&mut routes);
    product_routes(&mut routes);
    drop_routes(&mut routes);
    order_routes(&mut routes);
    notice_routes(&mut routes);
    earnings_routes(&mut routes);
    webhook_routes(&mut routes);
    operator_routes(&mut routes);
    service_routes(&mut routes);
    page_policies(&mut routes);
    routes.finish()
});

fn account_routes(routes: &mut Registry) {
    routes.add(routes!(accounts::create)).wait(Wait::PasswordQueue);
    routes.add(routes!(guests::create));
    routes.add(routes!(guests::correct_email));
    routes.add(routes!(accounts::me)).scope(Right::Read);
    routes.add(routes!(own_account::edit));
    routes.add(routes!(own_account::close));
    routes.add(routes!(accounts::change_password));
    routes.add(routes!(accounts::remove_password));
    routes.add(routes!(second_factor::methods));
    routes.add(routes!(passkeys::begin));
    routes.add(routes!(passkeys::add));
    routes.add(routes!(passkeys::remove));
    routes.add(routes!(second_factor::new_app));
    routes.add(routes!(second_factor::confirm_app));
    routes.add(routes!(second_factor::require));
    routes.add(routes!(second_factor::remove));
    routes.add(routes!(second_factor::request_reset));
    routes.add(routes!(second_factor::reset));
    routes.add(routes!(own_account::change_email));
    routes.add(routes!(own_account::confirm_email));
    routes.add(routes!(own_account::undo_email));
    routes.add(routes!(own_data::read));
    routes.add(routes!(api_keys::list));
    routes.add(routes!(api_keys::create));
    routes.add(routes!(api_keys::revoke));
    routes.add(routes!(api_keys::sites));
    routes.add(routes!(api_keys::set_sites));
}

fn session_routes(routes: &mut Registry) {
    routes.add(routes!(sessions::sign_in)).wait(Wait::PasswordQueue);
    routes.add(routes!(own_account::sessions));
    routes.add(routes!(sessions::sign_out_everywhere));
    routes.add(routes!(passkeys::challenge));
    routes.add(routes!(passkeys::sign_in)).wait(Wait::SessionQueue);
    routes.add(routes!(second_factor::sign_in)).wait(Wait::SessionQueue);
    routes.add(routes!(sessions::refresh)).wait(Wait::SessionQueue);
    routes.add(routes!(sessions::sign_out));
    routes.add(routes!(own_account::end_session));
    routes.add(routes!(sessions::jwks));
}

fn messaging_routes(routes: &mut Registry) {
    routes.add(routes!(messaging::request_verification));
    routes.add(routes!(messaging::read_verification));
    routes.add(routes!(messaging::verify_email));
    routes.add(routes!(messaging::disown));
    routes.add(routes!(messaging::request_password_reset));
    routes.add(routes!(messaging::reset_password));
    routes.add(routes!(messaging::request_sign_in_code));
    routes.add(routes!(messaging::sign_in_by_code)).wait(Wait::SessionQueue);
    routes.add(routes!(email_status::read));
    routes.add(routes!(messaging::channels));
    routes.add(routes!(messaging::set_channels));
    routes.add(routes!(seller_alerts::read));
    routes.add(routes!(seller_alerts::set));
    routes.add(routes!(messaging::unsubscribe));
    routes.add(routes!(messaging::push_key));
    routes.add(routes!(messaging::devices));
    routes.add(routes!(messaging::add_device));
    routes.add(routes!(messaging::remove_devices));
    routes.add(routes!(messaging::test_devices));
    routes.add(routes!(messaging::alerts)).scope(Right::Read).cors_any_origin();
    routes.add(routes!(messaging::outbox));
    routes.add(routes!(invitations::counts)).scope(Right::Read);
    routes.add(routes!(invitations::delivery)).scope(Right::Read);
    routes.add(routes!(invitations::invite)).body_limit(BodyLimit::Table);
    routes.add(routes!(invitations::read));
    routes.add(routes!(invitations::answer));
}

fn creator_routes(routes: &mut Registry) {
    routes.add(routes!(creators::read)).cors_any_origin();
    routes.add(routes!(links::list)).cors_any_origin();
    routes.add(routes!(links::find_creator)).cors_any_origin();
    routes.add(routes!(links::find_product)).cors_any_origin();
    routes.add(routes!(links::read_handle));
    routes.add(routes!(links::set_handle));
    routes.add(routes!(profiles::read));
    routes.add(routes!(profiles::set));
    routes.add(routes!(connect::read));
    routes.add(routes!(connect::refresh));
    routes.add(routes!(connect::onboard));
    routes.add(routes!(connect::review_sandbox_account));
    routes.add(routes!(seller_details::read));
    routes.add(routes!(seller_details::set));
    routes.add(routes!(follows::followers)).cors_any_origin();
    routes.add(routes!(own_followers::list)).scope(Right::Read);
    routes.add(routes!(own_followers::history)).scope(Right::Read);
    routes.add(routes!(follows::following)).scope(Right::Read);
    routes.add(routes!(follows::follows)).scope(Right::Read);
    routes.add(routes!(search::followed::followed)).scope(Right::Read);
    routes.add(routes!(follows::follow));
    routes.add(routes!(follows::unfollow));
    routes.add(routes!(inbox::list)).scope(Right::Read);
    routes.add(routes!(inbox::mark_read));
    routes.add(routes!(inbox::preferences));
    routes.add(routes!(inbox::set_preferences));
}

fn seller_routes(routes: &mut Registry) {
    routes.add(routes!(sellers::own)).scope(Right::Read);
    routes.add(routes!(sellers::apply));
    routes.add(routes!(sellers::list));
    routes.add(routes!(sellers::read));
    routes.add(routes!(sellers::decide));
    routes.add(routes!(takedowns::own)).scope(Right::Read);
    routes.add(routes!(takedowns::list));
    routes.add(routes!(takedowns::read));
    routes.add(routes!(takedowns::take_down));
    routes.add(routes!(takedowns::restore));
}

fn product_routes(routes: &mut Registry) {
    routes.add(routes!(products::create)).scope(Right::Sell).body_limit(BodyLimit::Product);
    routes.add(routes!(product_batches::apply)).scope(Right::Sell).body_limit(BodyLimit::Table);
    routes.add(routes!(products::list)).cors_any_origin();
    routes.add(routes!(products::read)).cors_any_origin();
    routes.add(routes!(products::edit)).scope(Right::Sell).body_limit(BodyLimit::Product);
    routes.add(routes!(products::retire)).scope(Right::Sell);
    routes.add(routes!(catalog::list)).scope(Right::Read);
    routes.add(routes!(pictures::upload)).scope(Right::Sell).body_limit(BodyLimit::Pictures);
    routes.add(routes!(pictures::begin_upload)).scope(Right::Sell);
    routes.add(routes!(pictures::complete_upload)).scope(Right::Sell);
    // A page may have a dozen pictures, and has already counted itself.
    routes.add(routes!(pictures::read)).no_rate_limit();
    routes.add(routes!(search::find)).cors_any_origin();
    routes.add(routes!(search::suggest)).cors_any_origin();
}

fn drop_routes(routes: &mut Registry) {
    routes.add(routes!(drops::schedule::create)).scope(Right::Sell);
    routes.add(routes!(drops::own::list)).scope(Right::Read);
    routes.add(routes!(drops::list)).cors_any_origin();
    routes.add(routes!(drops::read)).cors_any_origin();
    routes.add(routes!(drops::schedule::edit)).scope(Right::Sell);
    routes.add(routes!(drops::duplicate::create)).scope(Right::Sell);
    routes.add(routes!(drops::defaults::read)).scope(Right::Read);
    routes.add(routes!(drops::defaults::set)).scope(Right::Sell);
    routes.add(routes!(drops::status::restock)).scope(Right::Sell);
    routes.add(routes!(drops::status::withdraw)).scope(Right::Sell);
    routes.add(routes!(drops::status::delay)).scope(Right::Sell);
    routes.add(routes!(drops::status::pause)).scope(Right::Sell);
    routes.add(routes!(drops::status::resume)).scope(Right::Sell);
    routes.add(routes!(drops::status::end)).scope(Right::Sell);
    routes.add(routes!(drops::status::cancel)).scope(Right::Sell);
    routes.add(routes!(drops::orders::list)).scope(Right::Read).cors_any_origin();
    routes.add(routes!(drops::orders::export)).scope(Right::Read).cors_any_origin();
    routes.add(routes!(drops::parcels::export)).scope(Right::Fulfil).cors_any_origin();
    routes.add(routes!(drops::parcels::list)).scope(Right::Fulfil).cors_any_origin();
    routes.add(routes!(drops::parcels::ship)).scope(Right::Fulfil).body_limit(BodyLimit::Table);
    routes.add(routes!(drops::shared_addresses::list)).scope(Right::Fulfil);
    routes.add(routes!(drops::refunds::refund)).scope(Right::Sell);
    routes.add(routes!(waitlist::join)).scope(Right::Buy);
    routes.add(routes!(waitlist::read)).scope(Right::Read).cors_any_origin();
    routes.add(routes!(waitlist::leave)).scope(Right::Buy);
    routes.add(routes!(draws::enter)).scope(Right::Buy);
    routes.add(routes!(draws::read)).scope(Right::Read).cors_any_origin();
    routes.add(routes!(draws::leave)).scope(Right::Buy);
    routes.add(routes!(draws::proof)).cors_any_origin();
    routes.add(routes!(draws::hand_in));
    routes.add(routes!(drops::terms::unlock)).scope(Right::Buy);
    routes.add(routes!(drops::ledger::read)).cors_any_origin();
    routes.add(routes!(statements::late_purchase)).cors_any_origin();
    routes.add(routes!(drops::stats::read)).scope(Right::Read).cors_any_origin();
    routes.add(routes!(events::of_drop)).cors_any_origin().event_stream();
    routes.add(routes!(events::own)).scope(Right::Read).event_stream();
}

fn order_routes(routes: &mut Registry) {
    routes.add(routes!(orders::place)).scope(rights::PURCHASE);
    routes.add(routes!(orders::read::find)).scope(Right::Read);
    routes.add(routes!(orders::read::read)).scope(Right::Read).wait(Wait::LongPoll);
    routes.add(routes!(orders::pay::pay)).scope(Right::Buy);
    routes.add(routes!(orders::pay::cancel)).scope(Right::Buy);
    routes.add(routes!(orders::pay::refund)).scope(Right::Sell);
    routes.add(routes!(orders::refunds::quote)).scope(Right::Sell);
    routes.add(routes!(orders::refunds::create)).scope(Right::Sell);
    routes.add(routes!(orders::read::mine)).scope(Right::Read);
    routes.add(routes!(orders::names::read)).scope(Right::Read);
    routes.add(routes!(statements::sold_out)).scope(Right::Buy);
    routes.add(routes!(statements::public_key));
    routes.add(routes!(delivery::address::set_address)).scope(Right::Buy);
    routes.add(routes!(delivery::address::address)).scope(Right::Fulfil);
    routes.add(routes!(delivery::address::latest_address)).scope(Right::Buy);
    routes.add(routes!(delivery::ship)).scope(Right::Fulfil).body_limit(BodyLimit::Table);
    routes.add(routes!(delivery::shipments)).scope(Right::Read);
    routes.add(routes!(delivery::receipt)).scope(Right::Read);
    routes.add(routes!(sales::list)).scope(Right::Read);
    routes.add(routes!(sales::changes)).scope(Right::Read);
    routes.add(routes!(sales::read)).scope(Right::Read);
    routes.add(routes!(sales::summary::read)).scope(Right::Read);
    routes.add(routes!(sales::csv::export)).scope(Right::Read);
    routes.add(routes!(sales::csv::export_to_ship)).scope(Right::Fulfil);
    routes.add(routes!(sales::corrections::correct_address)).scope(Right::Fulfil);
    routes.add(routes!(sales::corrections::correct_shipment)).scope(Right::Fulfil);
    routes.add(routes!(sales::corrections::undo_shipment)).scope(Right::Fulfil);
    routes.add(routes!(drops::parcels::ship_any)).scope(Right::Fulfil).body_limit(BodyLimit::Table);
    routes.add(routes!(stripe::take));
    routes.add(routes!(stripe::take_connect));
}

fn notice_routes(routes: &mut Registry) {
    routes.add(routes!(abuse_reports::create));
    routes.add(routes!(admin::abuse_reports::list));
    routes.add(routes!(admin::abuse_reports::read));
    routes.add(routes!(admin::abuse_reports::decide));
    routes.add(routes!(withdrawals::create));
    routes.add(routes!(withdrawals::read)).scope(Right::Fulfil);
    routes.add(routes!(withdrawals::revoke)).scope(Right::Buy);
}

fn earnings_routes(routes: &mut Registry) {
    routes.add(routes!(earnings::read_own)).scope(Right::Read);
    routes.add(routes!(earnings::export_own)).scope(Right::Read);
    routes.add(routes!(earnings::payouts::list_own)).scope(Right::Read);
    routes.add(routes!(earnings::list));
    routes.add(routes!(earnings::export_all));
    routes.add(routes!(earnings::read));
    routes.add(routes!(earnings::export));
    routes.add(routes!(earnings::payouts::list));
    routes.add(routes!(earnings::payouts::record));
    routes.add(routes!(earnings::payouts::void));
}

fn webhook_routes(routes: &mut Registry) {
    routes.add(routes!(webhooks::create)).scope(Right::Sell);
    routes.add(routes!(webhooks::list)).scope(Right::Read);
    routes.add(routes!(webhooks::read)).scope(Right::Read);
    routes.add(routes!(webhooks::edit)).scope(Right::Sell);
    routes.add(routes!(webhooks::delete)).scope(Right::Sell);
    routes.add(routes!(webhooks::rotate)).scope(Right::Sell);
    routes.add(routes!(webhooks::deliveries::list)).scope(Right::Read);
    routes.add(routes!(webhooks::deliveries::resend)).scope(Right::Sell);
}

fn operator_routes(routes: &mut Registry) {
    routes.add(routes!(health::cluster));
    routes.add(routes!(health::cluster_health));
    routes.add(routes!(doctor::echo));
    routes.add(routes!(doctor::report)).wait(Wait::LongPoll);
    routes.add(routes!(admin::status));
    routes.add(routes!(admin::hash));
    routes.add(routes!(admin::nodes::list));
    routes.add(routes!(admin::nodes::lead));
    routes.add(routes!(admin::nodes::promote));
    routes.add(routes!(admin::trace_request));
    routes.add(routes!(admin::begin_drain));
    routes.add(routes!(admin::end_drain));
    routes.add(routes!(events::admin::list)).event_stream();
    routes.add(routes!(admin::accounts::create));
    routes.add(routes!(admin::accounts::list));
    routes.add(routes!(admin::accounts::read));
    routes.add(routes!(admin::accounts::orders));
    routes.add(routes!(orders::by_reference::find));
    routes.add(routes!(admin::accounts::close));
    routes.add(routes!(admin::accounts::set_role));
    routes.add(routes!(admin::accounts::set_password));
    routes.add(routes!(admin::accounts::remove_second_factor));
    routes.add(routes!(admin::accounts::sign_out));
    routes.add(routes!(admin::accounts::disable));
    routes.add(routes!(admin::accounts::enable));
    routes.add(routes!(admin::keys::list));
    routes.add(routes!(admin::keys::rotate));
    routes.add(routes!(admin::keys::revoke));
    routes.add(routes!(admin::audit::list));
    routes.add(routes!(admin::mail::list));
    routes.add(routes!(admin::mail::resend));
    routes.add(routes!(admin::mail::test));
    routes.add(routes!(admin::bounces::report));
    routes.add(routes!(admin::bounces::resume_invitations));
    routes.add(routes!(admin::import::accounts)).body_limit(BodyLimit::Table);
    routes.add(routes!(admin::import::followers)).body_limit(BodyLimit::Table);
    routes.add(routes!(payments::list));
    routes.add(routes!(payments::open));
    routes.add(routes!(payments::ledger));
    routes.add(routes!(payments::charges));
    routes.add(routes!(connect::list_accounts));
    routes.add(routes!(connect::read_of_creator));
    routes.add(routes!(connect::set_fee));
}

fn service_routes(routes: &mut Registry) {
    routes.add(routes!(health::livez)).probe();
    routes.add(routes!(health::readyz)).probe();
    routes.add(routes!(health::metrics)).probe();
    routes.add(routes!(openapi::problem));
    routes.add(routes!(openapi::document));
}

/// The pages that need more than the default policy. Their handlers are registered by [`livedrop_pages::Pages::router`].
fn page_policies(routes: &mut Registry) {
    routes.page(Method::POST, "/studio/pictures").body_limit(BodyLimit::Pictures);
    routes.page(Method::POST, "/studio/profile").body_limit(BodyLimit::Pictures);
    routes.page(Method::POST, "/studio/products/new").body_limit(BodyLimit::Pictures);
    routes.page(Method::POST, "/studio/products/{id}").body_limit(BodyLimit::Pictures);
    routes.page(Method::POST, "/studio/products/{id}/retire").body_limit(BodyLimit::Pictures);
    routes.page(Method::POST, "/studio/products/import").body_limit(BodyLimit::Followers);
    routes.page(Method::POST, "/studio/tables/products").body_limit(BodyLimit::Followers);
    routes.page(Method::POST, "/studio/followers").body_limit(BodyLimit::Followers);
    routes.page(Method::POST, "/studio/tables/followers").body_limit(BodyLimit::Followers);
    routes.page(Method::POST, "/studio/drops/{id}/parcels").body_limit(BodyLimit::Table);
    routes.page(Method::POST, "/studio/shipping/import").body_limit(BodyLimit::Table);
    routes.page(Method::POST, "/studio/tables/parcels").body_limit(BodyLimit::Table);
    routes.page(Method::GET, "/live").event_stream();
}
