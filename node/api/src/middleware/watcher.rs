//! Lets an operator read figures and errors while the cluster has no majority.
//!
//! An access token lasts minutes, and renewing it is a write. An operator who is called to an outage would therefore be
//! locked out of the pages that explain it. The refresh token is what she would renew it with, so this node checks that
//! against its own copy of the session instead.

use axum::extract::FromRequestParts;
use http::request::Parts;
use livedrop_consensus::backend::read_state;
use livedrop_domain::people::accounts::{self, Role};
use subtle::ConstantTimeEq;

use super::identity::{Operator, bearer};
use crate::AppState;
use crate::auth::RefreshToken;
use crate::problem::Problem;

/// An operator who only reads what this node has in its memory.
pub struct Watcher;

impl FromRequestParts<AppState> for Watcher {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &AppState) -> Result<Self, Problem> {
        if let Some(token) = RefreshToken::parse(bearer(&parts.headers)?)
            && !state.reaches_majority()
            && belongs_to_operator(state, &token)?
        {
            return Ok(Watcher);
        }
        Operator::from_request_parts(parts, state).await?;
        Ok(Watcher)
    }
}

fn belongs_to_operator(state: &AppState, token: &RefreshToken) -> Result<bool, Problem> {
    let found = read_state(&*state.backend, |view| accounts::active_session(view, token.session_id))?;
    let Some((session, account)) = found.value else { return Ok(false) };

    let is_current = bool::from(session.refresh_hash[..].ct_eq(&token.digest()[..]));
    Ok(is_current && session.expires_at > state.now() && account.role == Role::Operator)
}
