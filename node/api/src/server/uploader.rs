//! Authenticates the sender of a large body before it is read. The handler still checks what the sender may do.

use http::request::Parts;
use livedrop_consensus::backend::read_state;
use livedrop_domain::AccountId;
use livedrop_domain::people::accounts::{self, Role};
use livedrop_translations::text;
use subtle::ConstantTimeEq;

use crate::auth::RefreshToken;
use crate::handlers::admin::bounces::authenticate_relay;
use crate::middleware::identity::{bearer, identify};
use crate::problem::Problem;
use crate::routes::Policy;
use crate::site::SessionTokens;
use crate::{AppState, error_codes};

/// Whose share of the memory a body uses.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(super) enum Uploader {
    Creator(AccountId),
    /// All of them together.
    Operators,
    MailRelay,
}

impl Uploader {
    /// Rejects buyers, and requests without valid credentials.
    pub async fn of(state: &AppState, parts: &Parts, policy: Policy) -> Result<Self, Problem> {
        let (account_id, role) = if !parts.uri.path().starts_with("/v1/") {
            browser_account(state, parts).await?
        } else if !policy.needs_token {
            // No other route takes a large body without a bearer token.
            return authenticate_relay(state, &parts.headers).map(|()| Uploader::MailRelay);
        } else {
            let token = bearer(&parts.headers)?;
            if state.is_operator_token(token) {
                return Ok(Uploader::Operators);
            }
            identify(state, token).await.map(|identity| (identity.account_id, identity.role))?
        };
        match role {
            Role::Creator => Ok(Uploader::Creator(account_id)),
            Role::Operator => Ok(Uploader::Operators),
            Role::Buyer => Err(Problem::new(&error_codes::FORBIDDEN, text("detail-creators-and-operators"))),
        }
    }
}

/// The access token often expires while a long form is filled in. The refresh token is then only compared: the page
/// exchanges it after the upload, and a second exchange minutes later would look like theft.
async fn browser_account(state: &AppState, parts: &Parts) -> Result<(AccountId, Role), Problem> {
    let ended = || Problem::unauthenticated(text("detail-session-ended"));
    if let Some(key) = state.site.helper_key(parts) {
        return identify(state, &key).await.map(|identity| (identity.account_id, identity.role));
    }

    let SessionTokens { access, refresh } = state.site.session_tokens(&parts.headers).ok_or_else(ended)?;
    if let Ok(identity) = identify(state, &access).await {
        return Ok((identity.account_id, identity.role));
    }
    let refresh = RefreshToken::parse(&refresh).ok_or_else(ended)?;
    state.backend.linearizable().await?;
    let found = read_state(&*state.backend, |view| accounts::active_session(view, refresh.session_id))?.value;
    let (session, account) = found.ok_or_else(ended)?;
    let is_valid =
        session.expires_at > state.now() && bool::from(session.refresh_hash[..].ct_eq(&refresh.digest()[..]));
    if is_valid { Ok((account.id, account.role)) } else { Err(ended()) }
}
