//! What an API key may do. What is not in [`ROUTES`], no key may do.

use axum::extract::MatchedPath;
use http::Method;
use livedrop_domain::accounts::Right;
use livedrop_texts::text;

use crate::auth::Identity;
use crate::rest::error_codes;
use crate::rest::problem::Problem;

/// The routes of each right, named as in the OpenAPI document. Public routes need none.
const ROUTES: [(Right, &[&str]); 4] = [
    (
        Right::Read,
        &[
            "GET /v1/me",
            "GET /v1/me/orders",
            "GET /v1/me/following",
            "GET /v1/me/following/{creator_id}",
            "GET /v1/me/notifications",
            "GET /v1/me/invitations",
            "GET /v1/orders",
            "GET /v1/orders/{id}",
            "GET /v1/orders/{id}/shipments",
            "GET /v1/orders/{id}/receipt",
            "GET /v1/order_names",
            "GET /v1/drops/{id}/orders",
            "GET /v1/drops/{id}/orders.csv",
            "GET /v1/drops/{id}/stats",
            "GET /v1/drops/{id}/alerts",
            "GET /v1/drops/{id}/waitlist",
            "GET /v1/drops/{id}/entry",
            "GET /v1/events",
            "GET /v1/webhook_endpoints",
            "GET /v1/webhook_endpoints/{id}",
            "GET /v1/webhook_endpoints/{id}/deliveries",
        ],
    ),
    (
        Right::Buy,
        &[
            "POST /v1/orders",
            "POST /v1/orders/{id}/pay",
            "POST /v1/orders/{id}/cancel",
            "PUT /v1/orders/{id}/address",
            "GET /v1/me/address",
            "PUT /v1/drops/{id}/waitlist",
            "DELETE /v1/drops/{id}/waitlist",
            "PUT /v1/drops/{id}/entry",
            "DELETE /v1/drops/{id}/entry",
            "PUT /v1/drops/{id}/access",
            "POST /v1/statements",
        ],
    ),
    (
        Right::Sell,
        &[
            "POST /v1/products",
            "PATCH /v1/products/{id}",
            "DELETE /v1/products/{id}",
            "POST /v1/pictures",
            "POST /v1/picture_uploads",
            "PUT /v1/picture_uploads/{id}",
            "POST /v1/drops",
            "PATCH /v1/drops/{id}",
            "POST /v1/drops/{id}/restock",
            "POST /v1/drops/{id}/withdraw",
            "POST /v1/drops/{id}/delay",
            "POST /v1/drops/{id}/pause",
            "POST /v1/drops/{id}/resume",
            "POST /v1/drops/{id}/end",
            "POST /v1/drops/{id}/cancel",
            "POST /v1/orders/{id}/refund",
            "POST /v1/webhook_endpoints",
            "PATCH /v1/webhook_endpoints/{id}",
            "DELETE /v1/webhook_endpoints/{id}",
            "POST /v1/webhook_endpoints/{id}/rotate",
            "POST /v1/webhook_endpoints/{id}/deliveries/{delivery}/resend",
        ],
    ),
    (
        Right::Fulfil,
        &[
            "GET /v1/drops/{id}/shipments",
            "GET /v1/drops/{id}/shipments.csv",
            "POST /v1/drops/{id}/shipments",
            "POST /v1/orders/{id}/shipments",
            "GET /v1/orders/{id}/address",
        ],
    ),
];

/// The right that a key needs for a route such as `POST /v1/drops`. `None` if no key may use it, or if it is public.
pub fn needed(route: &str) -> Option<Right> {
    ROUTES.iter().find(|(_, routes)| routes.contains(&route)).map(|(right, _)| *right)
}

/// Rejects with 403 `missing_right` unless the caller is a person, or a key that may do this. `route` is named as in the
/// OpenAPI document.
pub fn ensure(identity: &Identity, method: &Method, route: Option<&MatchedPath>) -> Result<(), Problem> {
    let Some(key) = identity.key else { return Ok(()) };
    // The router answers HEAD as GET.
    let method = if *method == Method::HEAD { "GET" } else { method.as_str() };
    match route.and_then(|route| needed(&format!("{method} {}", route.as_str()))) {
        None => Err(Problem::new(&error_codes::MISSING_RIGHT, text("detail-no-keys-here"))),
        Some(right) if !key.has(right) => Err(lacking(right)),
        Some(_) if key.creator_id.is_some() => Err(only_orders()),
        Some(_) => Ok(()),
    }
}

/// Whether the caller is a person, or a key with this right. A secret that lets its holder do what a right allows is
/// shown only to such callers.
pub fn holds(identity: &Identity, right: Right) -> bool {
    identity.key.is_none_or(|key| key.has(right))
}

/// As [`ensure`], for a purchase. Whose drops a key may buy is checked when the drop is known.
pub fn ensure_purchase(identity: &Identity) -> Result<(), Problem> {
    match identity.key {
        Some(key) if !key.has(Right::Buy) => Err(lacking(Right::Buy)),
        _ => Ok(()),
    }
}

/// The problem of a key for the drops of one creator that was used for something else.
pub fn only_orders() -> Problem {
    Problem::new(&error_codes::MISSING_RIGHT, text("detail-key-of-site"))
}

fn lacking(right: Right) -> Problem {
    Problem::new(&error_codes::MISSING_RIGHT, text("detail-key-lacks").with("right", right.name()))
}
