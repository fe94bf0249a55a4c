//! What an API key may do. A route that declares no scope in [`routes`](crate::routes) is closed to all keys.

use std::str::FromStr;

use axum::extract::MatchedPath;
use http::Method;
use http::request::Parts;
use livedrop_domain::books::payments;
use livedrop_domain::people::accounts::Right;
use livedrop_domain::selling::drops;
use livedrop_domain::selling::orders::{self, Status};
use livedrop_domain::{AccountId, DropId, OrderId};
use livedrop_translations::text;

use crate::auth::Identity;
use crate::problem::Problem;
use crate::routes::ROUTES;
use crate::{AppState, consistency, error_codes};

/// The scope of purchases. They bypass the router, and check it without a lookup.
pub const PURCHASE: Right = Right::Buy;

/// The scope that a key needs for a route. `None` if no key may use the route, or if it is public.
pub fn needed(method: &Method, template: &str) -> Option<Right> {
    ROUTES.table.policy(method, template).scope
}

/// The scope that will do instead of the [`needed`] one, for a route that buyers and sellers share.
pub fn alternative(method: &Method, template: &str) -> Option<Right> {
    ROUTES.table.policy(method, template).other_scope
}

/// Rejects with 403 `missing_right` unless the caller is a person, or a key that may do this.
pub async fn ensure(state: &AppState, identity: &Identity, request: &Parts) -> Result<(), Problem> {
    let Some(key) = identity.key else { return Ok(()) };
    let template = request.extensions.get::<MatchedPath>().map_or("", MatchedPath::as_str);
    let policy = ROUTES.table.policy(&request.method, template);
    if key.is_helper {
        return if policy.allows_helpers { Ok(()) } else { Err(not_for_helpers()) };
    }
    if let Some(creator_id) = key.creator_id.filter(|_| policy.allows_site_keys) {
        let path = request.uri.path();
        let drop_id = if template.starts_with("/v1/orders/") {
            let order_id = id_in_path(template, path).ok_or_else(|| Problem::not_found("order"))?;
            drop_of_own_order(state, identity.account_id, order_id, &request.method).await?
        } else {
            id_in_path(template, path).ok_or_else(|| Problem::not_found("drop"))?
        };
        return ensure_sold_by(state, creator_id, drop_id).await;
    }
    match policy.scope {
        None => Err(Problem::new(&error_codes::MISSING_RIGHT, text("detail-no-keys-here"))),
        Some(right) if !key.has(right) && !policy.other_scope.is_some_and(|other| key.has(other)) => {
            Err(lacking(right))
        }
        Some(_) if key.creator_id.is_some() => Err(not_for_site_keys()),
        Some(_) => Ok(()),
    }
}

/// Whether the caller is the key that a visitor has given to a creator's site.
pub fn is_site_key(identity: &Identity) -> bool {
    identity.key.is_some_and(|key| key.creator_id.is_some())
}

/// Whether such a key may use a route.
pub fn allows_site_keys(method: &Method, template: &str) -> bool {
    ROUTES.table.policy(method, template).allows_site_keys
}

/// Whether a helper's link may use a route.
pub fn allows_helpers(method: &Method, template: &str) -> bool {
    ROUTES.table.policy(method, template).allows_helpers
}

/// The problem of a helper's link that was used for something else than shipping and pickups.
pub fn not_for_helpers() -> Problem {
    Problem::new(&error_codes::MISSING_RIGHT, text("detail-key-of-helper"))
}

/// The drop of an order that a site reads or changes for its buyer. The site changes nothing once the payment has begun.
///
/// A creator who visits their own site is only a buyer there, so the orders of others do not exist for the key.
async fn drop_of_own_order(
    state: &AppState,
    buyer_id: AccountId,
    id: OrderId,
    method: &Method,
) -> Result<DropId, Problem> {
    let order = consistency::read_existing(state, |view| orders::get(view, id)).await?;
    let order = order.filter(|order| order.buyer_id == buyer_id).ok_or_else(|| Problem::not_found("order"))?;
    let is_checked_out = order.status == Status::Paying || order.status.is_paid();
    if is_checked_out && !method.is_safe() {
        return Err(not_for_site_keys());
    }
    Ok(order.drop_id)
}

/// The id that a path has in the place of its template's `{id}`.
fn id_in_path<T: FromStr>(template: &str, path: &str) -> Option<T> {
    let (_, id) = template.rsplit('/').zip(path.rsplit('/')).find(|(name, _)| *name == "{id}")?;
    id.parse().ok()
}

/// Rejects a key that only buys from one creator if the drop is of another one.
pub async fn ensure_sold_by(state: &AppState, creator_id: AccountId, drop_id: DropId) -> Result<(), Problem> {
    match consistency::read_existing(state, |view| drops::get(view, drop_id)).await? {
        Some(drop) if drop.creator_id == creator_id => Ok(()),
        Some(_) => Err(not_for_site_keys()),
        None => Err(Problem::not_found("drop")),
    }
}

/// Whether the caller is a person, or a key with this right. A secret that lets its holder do what a right allows is
/// shown only to such callers.
pub fn holds(identity: &Identity, right: Right) -> bool {
    identity.key.is_none_or(|key| key.has(right))
}

/// Rejects unless the caller [`holds`] the right.
pub fn ensure_held(identity: &Identity, right: Right) -> Result<(), Problem> {
    if holds(identity, right) { Ok(()) } else { Err(lacking(right)) }
}

/// As [`ensure`], for a purchase. Whose drops a key may buy is checked when the drop is known.
pub fn ensure_purchase(identity: &Identity) -> Result<(), Problem> {
    match identity.key {
        Some(key) if !key.has(PURCHASE) => Err(lacking(PURCHASE)),
        _ => Ok(()),
    }
}

/// Rejects the purchase of a creator's site if it names a way to pay, because the visitor pays only in the shop. The
/// method of free orders charges nothing.
pub fn ensure_site_pays_nothing(payment_method: Option<&str>) -> Result<(), Problem> {
    match payment_method {
        None | Some(payments::FREE_METHOD) => Ok(()),
        Some(_) => Err(not_for_site_keys()),
    }
}

/// The problem of a key for the drops of one creator that was used for something else.
fn not_for_site_keys() -> Problem {
    Problem::new(&error_codes::MISSING_RIGHT, text("detail-key-of-site"))
}

fn lacking(right: Right) -> Problem {
    Problem::new(&error_codes::MISSING_RIGHT, text("detail-key-lacks").with("right", right.name()))
}
