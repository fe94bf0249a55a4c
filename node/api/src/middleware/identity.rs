//! Authentication of requests by their bearer token: an access token or an API key.

use axum::extract::FromRequestParts;
use http::HeaderMap;
use http::header::AUTHORIZATION;
use http::request::Parts;
use livedrop_domain::people::accounts::{self, Role, Session, UseApiKey};
use livedrop_domain::{AccountId, ApiKeyId, OperatorIdentity, Request, Timestamp};
use livedrop_telemetry::UNLISTED;
use livedrop_translations::text;
use subtle::ConstantTimeEq;
use tonic::Status;

use super::{rights, takedown};
use crate::auth::{ApiKeyToken, Customer, Identity, KeyScope, TokenError, TokenHash};
use crate::context::Context;
use crate::problem::Problem;
use crate::{AppState, consistency, error_codes};
use livedrop_consensus::backend::read_state;
use livedrop_consensus::raft::{OperatorAuth, OperatorCaller, OperatorRole, bearer_token};

/// How long after signing in people can change how their account is entered, in milliseconds.
const RECENT_MS: u64 = 3_600_000;
/// The use of an API key is noted once in this time, in milliseconds.
const USE_INTERVAL_MS: u64 = 3_600_000;

/// Any authenticated account.
pub struct Caller(pub Identity);

impl Caller {
    /// The caller of a purchase, which takes no route.
    pub async fn authenticate(state: &AppState, headers: &HeaderMap, context: &Context) -> Result<Self, Problem> {
        let identity = match known_identity(state, context) {
            Some(identity) => identity,
            None => identify(state, bearer(headers)?).await?,
        };
        rights::ensure_purchase(&identity)?;
        Ok(Caller(identity))
    }

    /// Rejects with 403 `sign_in_again` unless the caller has signed in within the last hour. Refreshing a session does
    /// not count. Nor does a vouched session: what it adds would still open the account once that sells or operates.
    pub async fn ensure_recent(&self, state: &AppState) -> Result<(), Problem> {
        let session = self.own_session(state).await?;
        match session.is_some_and(|session| state.now().since_ms(session.opened_at) < RECENT_MS) {
            true => Ok(()),
            false => Err(Problem::new(&error_codes::SIGN_IN_AGAIN, text("detail-sign-in-again"))),
        }
    }

    /// Rejects with 403 `sign_in_again` if the operator's site has vouched for the caller's session.
    pub async fn ensure_not_vouched(&self, state: &AppState) -> Result<(), Problem> {
        self.own_session(state).await.map(drop)
    }

    async fn own_session(&self, state: &AppState) -> Result<Option<Session>, Problem> {
        let session_id = self.0.session_id;
        let session = consistency::read_existing(state, |view| accounts::session(view, session_id)).await?;
        if session.as_ref().is_some_and(Session::is_vouched) {
            return Err(Problem::new(&error_codes::SIGN_IN_AGAIN, text("detail-vouched-session")));
        }
        Ok(session)
    }

    pub fn account_id(&self) -> AccountId {
        self.0.account_id
    }
}

/// A creator.
pub struct Seller(pub AccountId);

/// An operator: an account with that role, or a user of the node's own operator token.
pub struct Operator(pub OperatorIdentity);

/// Somebody who may vouch for customers: an operator, or an operator's API key.
pub struct Voucher {
    pub by: OperatorIdentity,
    pub key_id: Option<ApiKeyId>,
}

/// Somebody who may manage a drop: its creator, or an operator.
pub enum Manager {
    Creator(AccountId),
    Operator(OperatorIdentity),
}

impl Manager {
    /// The creator or the operator, as commands and their requests name them.
    pub fn parts(&self) -> (Option<AccountId>, Option<OperatorIdentity>) {
        match self {
            Manager::Creator(id) => (Some(*id), None),
            Manager::Operator(by) => (None, Some(by.clone())),
        }
    }

    pub fn manages(&self, drop: &livedrop_domain::selling::drops::Drop) -> bool {
        match self {
            Manager::Operator(_) => true,
            Manager::Creator(id) => drop.creator_id == *id,
        }
    }

    /// Rejects drops of other creators as not found.
    pub fn ensure_manages(&self, drop: Option<livedrop_domain::selling::drops::Drop>) -> Result<(), Problem> {
        if drop.is_some_and(|drop| self.manages(&drop)) { Ok(()) } else { Err(Problem::not_found("drop")) }
    }
}

impl FromRequestParts<AppState> for Manager {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &AppState) -> Result<Self, Problem> {
        if state.is_operator_token(bearer(&parts.headers)?) {
            return Ok(Manager::Operator(OperatorIdentity::token()));
        }
        let identity @ Identity { account_id, role, .. } = identify_request(state, parts).await?;
        takedown::ensure_allowed(&identity, parts)?;
        match role {
            Role::Creator => Ok(Manager::Creator(account_id)),
            Role::Operator => Ok(Manager::Operator(OperatorIdentity::account(account_id))),
            Role::Buyer => Err(Problem::new(&error_codes::FORBIDDEN, text("detail-creators-and-operators"))),
        }
    }
}

impl FromRequestParts<AppState> for Caller {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &AppState) -> Result<Self, Problem> {
        identify_request(state, parts).await.map(Caller)
    }
}

impl FromRequestParts<AppState> for Seller {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &AppState) -> Result<Self, Problem> {
        let identity = identify_request(state, parts).await?;
        takedown::ensure_allowed(&identity, parts)?;
        match identity.role {
            Role::Creator => Ok(Seller(identity.account_id)),
            Role::Buyer | Role::Operator => Err(Problem::new(&error_codes::FORBIDDEN, text("detail-creators-only"))),
        }
    }
}

impl FromRequestParts<AppState> for Operator {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &AppState) -> Result<Self, Problem> {
        let token = bearer(&parts.headers)?;
        if state.is_operator_token(token) {
            return Ok(Operator(OperatorIdentity::token()));
        }
        let Identity { account_id, role, .. } = identify_request(state, parts).await?;
        match role {
            Role::Operator => Ok(Operator(OperatorIdentity::account(account_id))),
            Role::Buyer | Role::Creator => {
                // Rejected requests write nothing, so they are not in the audit trail.
                let path = parts.uri.path();
                tracing::warn!(name: UNLISTED, account = %account_id, ?role, method = %parts.method, path, "denied");
                Err(Problem::new(&error_codes::FORBIDDEN, text("detail-operators-only")))
            }
        }
    }
}

impl FromRequestParts<AppState> for Voucher {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &AppState) -> Result<Self, Problem> {
        if !bearer(&parts.headers)?.starts_with(ApiKeyToken::PREFIX) {
            let Operator(by) = Operator::from_request_parts(parts, state).await?;
            return Ok(Voucher { by, key_id: None });
        }

        // An operator's key acts as a buyer, so its identity does not tell whether its owner still operates.
        let identity @ Identity { account_id, .. } = identify_request(state, parts).await?;
        let owner = read_state(&*state.backend, |view| accounts::get(view, account_id))?.value;
        if owner.is_none_or(|owner| owner.role != Role::Operator) {
            return Err(Problem::new(&error_codes::FORBIDDEN, text("detail-operators-only")));
        }
        Ok(Voucher { by: OperatorIdentity::account(account_id), key_id: identity.api_key_id() })
    }
}

pub fn bearer(headers: &HeaderMap) -> Result<&str, Problem> {
    let header = headers.get(AUTHORIZATION).ok_or_else(|| Problem::unauthenticated(text("detail-no-token")))?;
    let token = header.to_str().ok().and_then(bearer_token);
    token.ok_or_else(|| Problem::unauthenticated(text("detail-no-bearer")))
}

/// The caller that was found when the request arrived, unless the session was closed meanwhile.
fn known_identity(state: &AppState, context: &Context) -> Option<Identity> {
    let caller = context.caller.filter(|caller| state.auth.holds(caller, context.arrived_at))?;
    Some(caller.identity)
}

/// The identity of a request, if it may use its route.
async fn identify_request(state: &AppState, parts: &Parts) -> Result<Identity, Problem> {
    let identity = match parts.extensions.get::<Context>().and_then(|context| known_identity(state, context)) {
        Some(identity) => identity,
        None => identify(state, bearer(&parts.headers)?).await?,
    };
    if identity.is_helper() {
        ensure_not_revoked(state, &identity).await?;
    }
    rights::ensure(state, &identity, parts).await?;
    let is_taken_down = identity.role == Role::Creator && takedown::is_taken_down(state, identity.account_id)?;
    Ok(Identity { is_taken_down, ..identity })
}

/// Asks the leader whether a key still exists. The cache learns of a revocation only when this node applies it, and a
/// helper who was sent away must not read on from a node that lags.
pub async fn ensure_not_revoked(state: &AppState, identity: &Identity) -> Result<(), Problem> {
    state.backend.linearizable().await?;
    if is_session_known(state, identity)? { Ok(()) } else { Err(Problem::unauthenticated(text("detail-bad-key"))) }
}

/// The identity of a token, from the cache or after verification.
pub async fn identify(state: &AppState, token: &str) -> Result<Identity, Problem> {
    let (hash, now) = (TokenHash::of(token), state.now());
    match state.auth.cached_identity(&hash, now) {
        Some(identity) => Ok(identity),
        None => verify(state, token, hash, now).await,
    }
}

/// Verifies the signature and that the session is active. A lagging node may not know the key or session yet, so it
/// catches up before it rejects a token.
async fn verify(state: &AppState, token: &str, hash: TokenHash, now: Timestamp) -> Result<Identity, Problem> {
    if token.starts_with(ApiKeyToken::PREFIX) {
        return verify_key(state, token, hash, now).await;
    }
    let mut verified = state.auth.verify(token, now);
    if verified == Err(TokenError::UnknownKey) {
        load_keys(state)?;
        verified = state.auth.verify(token, now);
    }
    if verified == Err(TokenError::UnknownKey) {
        // The token may be signed with a key that this node has not applied yet. Catching up once is enough, because
        // the signing node had applied the key. Invalid key ids cost no more than a linearizable read, and concurrent
        // ones share a round trip.
        state.backend.linearizable().await?;
        load_keys(state)?;
        verified = state.auth.verify(token, now);
    }
    let (identity, ticket) = verified.map_err(|bad| {
        Problem::unauthenticated(match bad {
            TokenError::Invalid | TokenError::UnknownKey => text("detail-bad-token"),
            TokenError::Expired => text("detail-token-expired"),
        })
    })?;
    if is_session_valid(state, &identity).await? {
        state.auth.cache_identity(hash, identity, ticket);
        return Ok(identity);
    }
    Err(Problem::unauthenticated(text("detail-session-ended")))
}

/// Verifies an API key by its row. A node does that once in the lifetime of an access token, so it can afford to ask the
/// leader, and a key that was revoked on another node is refused here.
async fn verify_key(state: &AppState, sent: &str, hash: TokenHash, now: Timestamp) -> Result<Identity, Problem> {
    let refused = || Problem::unauthenticated(text("detail-bad-key"));
    let token = ApiKeyToken::parse(sent).ok_or_else(refused)?;
    let (account_id, key_id) = (token.account_id, token.key_id);
    // The row has the rest of it.
    let unread = Identity {
        account_id,
        session_id: key_id.session(),
        role: Role::Buyer,
        expires_at: now,
        key: None,
        is_taken_down: false,
        customer: Customer::default(),
    };
    let ticket = state.auth.ticket(account_id, unread.session_id);
    state.backend.linearizable().await?;
    let known = read_state(&*state.backend, |view| accounts::api_key(view, account_id, key_id))?.value;
    let (key, account) = known
        .filter(|(key, _)| key.expires_at > now && bool::from(key.secret_hash[..].ct_eq(&token.digest()[..])))
        .ok_or_else(refused)?;
    if key.last_used_at.is_none_or(|at| now.since_ms(at) >= USE_INTERVAL_MS) {
        record_use(state, account_id, key_id);
    }
    let identity = Identity {
        role: role_of_key(account.role),
        // No longer than a token: for that long the state machine refuses what disabled accounts send.
        expires_at: key.expires_at.min(now.after_ms(state.auth.options.access_ms)),
        key: Some(KeyScope {
            rights: key.rights,
            per_minute: key.per_minute,
            creator_id: key.creator_id,
            is_helper: key.is_helper(),
        }),
        customer: Customer { has_external_id: account.external_id.is_some(), ip_address: None },
        ..unread
    };
    state.auth.cache_identity(hash, identity, ticket);
    Ok(identity)
}

/// As whom the key of an account acts. Operators see and refund the orders of everybody, and no key does: their
/// programs have certificates, or the operator token of a node.
fn role_of_key(owner: Role) -> Role {
    if owner == Role::Operator { Role::Buyer } else { owner }
}

/// Records in the state that a key is used. The request does not wait for it.
fn record_use(state: &AppState, account_id: AccountId, key_id: ApiKeyId) {
    let state = state.clone();
    tokio::spawn(async move {
        let command = accounts::Command::UseApiKey(UseApiKey { account_id, key_id });
        let proposed = state.backend.proposer().propose_traced(Request::new("use-api-key", command), None).await;
        if let Err(unanswered) = proposed {
            tracing::debug!(%unanswered, "the use of an API key was not recorded");
        }
    });
}

/// Whether the session is open, or the API key exists, and the account still has the same role. A node that does not know
/// it may lag, and asks the leader.
pub async fn is_session_valid(state: &AppState, identity: &Identity) -> Result<bool, Problem> {
    if is_session_known(state, identity)? {
        return Ok(true);
    }
    state.backend.linearizable().await?;
    is_session_known(state, identity)
}

fn is_session_known(state: &AppState, identity: &Identity) -> Result<bool, Problem> {
    let Identity { account_id, session_id, role, key, .. } = *identity;
    let owner = read_state(&*state.backend, |view| match key {
        None => Ok(accounts::active_session(view, session_id)?.map(|(_, account)| (account.id, account.role))),
        Some(_) => {
            let key_id = ApiKeyId::from_bytes(session_id.bytes());
            let found = accounts::api_key(view, account_id, key_id)?;
            Ok(found.map(|(_, account)| (account.id, role_of_key(account.role))))
        }
    })?;
    Ok(owner.value == Some((account_id, role)))
}

/// Reloads the signing keys from this node's state.
pub fn load_keys(state: &AppState) -> Result<(), Problem> {
    state.backend.read_state(&mut |view, _| state.auth.load_keys(view).map(drop))?;
    Ok(())
}

#[tonic::async_trait]
impl OperatorAuth for AppState {
    async fn authenticate(&self, token: &str) -> Result<OperatorCaller, Status> {
        let caller = |operator| Ok(OperatorCaller { operator, role: OperatorRole::Operator });
        if self.is_operator_token(token) {
            return caller(OperatorIdentity::token());
        }
        if token.starts_with(ApiKeyToken::PREFIX) {
            return Err(Status::permission_denied("no API key can do this; sign in, or use a client certificate"));
        }
        let identity = identify(self, token).await.map_err(|problem| match problem.code().status {
            401 => {
                Status::unauthenticated("the token is invalid; sign in again, or use the operator.token of this node")
            }
            _ => Status::unavailable("the token cannot be verified now; try again"),
        })?;
        match identity.role {
            Role::Operator => caller(OperatorIdentity::account(identity.account_id)),
            Role::Buyer | Role::Creator => Err(Status::permission_denied("only operators can do this")),
        }
    }
}
