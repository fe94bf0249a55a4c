//! Helpers' links: the seller's list of them, and the pages that they open.
//!
//! A helper has the studio's pages for shipping and pickups under `/staff`. Only the cookie of a link counts there, and only
//! the session counts elsewhere, so one browser can have both.

mod entrance;
mod links;
mod order;

use http::HeaderMap;
use livedrop_proto::rest::api_keys::HELPER_PATH;
use livedrop_telemetry::Component;

use crate::serving::cookies::{CookieJar, HELPER_COOKIE};
use crate::serving::routing::{Routes, get, post};

pub fn routes() -> Routes {
    Routes::of(Component::Orders)
        .route("/studio/helpers", get(links::show).post(links::create))
        .route("/studio/helpers/{id}/revoke", get(links::back).post(links::revoke))
        .route(HELPER_PATH, get(entrance::show).post(entrance::open))
        .route("/staff/leave", post(entrance::leave))
        .route("/staff/orders/{id}", get(order::show))
        .route("/staff/tables/{list}", post(super::table_file::text))
        .merge(super::shipping::routes_of_helpers())
}

/// Whether a path, which may have a query, is one of the helpers' pages.
pub fn is_for_helper(address: &str) -> bool {
    address.strip_prefix(HELPER_PATH).is_some_and(|rest| rest.is_empty() || rest.starts_with(['/', '?']))
}

/// The key in the cookie of a request for a helper's page. It is not verified.
pub fn helper_key<'a>(path: &str, headers: &'a HeaderMap) -> Option<&'a str> {
    if is_for_helper(path) { CookieJar::for_request(headers).read(headers, HELPER_COOKIE) } else { None }
}
