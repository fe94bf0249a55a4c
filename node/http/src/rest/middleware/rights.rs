//! What an API key may do. A route that declares no scope in [`routes`](crate::rest::routes) is closed to all keys.

use axum::extract::MatchedPath;
use http::Method;
use livedrop_domain::accounts::Right;
use livedrop_texts::text;

use crate::auth::Identity;
use crate::rest::error_codes;
use crate::rest::problem::Problem;
use crate::rest::routes::ROUTES;

/// The scope of purchases. They bypass the router, and check it without a lookup.
pub const PURCHASE: Right = Right::Buy;

/// The scope that a key needs for a route. `None` if no key may use the route, or if it is public.
pub fn needed(method: &Method, template: &str) -> Option<Right> {
    ROUTES.table.policy(method, template).scope
}

/// Rejects with 403 `missing_right` unless the caller is a person, or a key that may do this.
pub fn ensure(identity: &Identity, method: &Method, route: Option<&MatchedPath>) -> Result<(), Problem> {
    let Some(key) = identity.key else { return Ok(()) };
    match route.and_then(|route| needed(method, route.as_str())) {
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
        Some(key) if !key.has(PURCHASE) => Err(lacking(PURCHASE)),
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
