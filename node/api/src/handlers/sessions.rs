//! Sessions: signing in and out, and refreshing tokens.
//!
//! A refresh token can be exchanged once. If it is used again, its session is closed, because one of the two users must
//! have stolen it. But responses get lost, and a browser may reach two nodes at the same time. So an exchange with an
//! `Idempotency-Key` can be repeated on any node: the next token is derived from the old one, the key and a secret of
//! the cluster, and only digests are stored. This is limited to a minute, because a thief may have the key as well.

use axum::extract::State;
use http::{HeaderMap, HeaderValue, StatusCode, header};
use livedrop_domain::people::accounts::{
    self, Account, AddSigningKey, DEVICE_MAX, Refresh, RefreshResult, Session, SignIn, SignOut, SignOutEverywhere,
};
use livedrop_domain::{AccountId, SessionId, TypedCommand};
use livedrop_proto::rest::accounts as api;
use livedrop_translations::text;

use super::accounts::{account_shape, check_credentials, load_account};
use super::second_factor::{FirstStep, with_ticket};
use crate::auth::{Bearer, Customer, Generations, KeyRing, PublicKey, RefreshToken, WaitLimit, generate_signing_key};
use crate::body::Json;
use crate::context::{Context, RequestId};
use crate::middleware::idempotency::{self, IdempotencyKey, KeyDigest, propose_idempotent};
use crate::middleware::identity::Caller;
use crate::problem::Problem;
use crate::response::{ApiResponse, CommitInfo, IDEMPOTENCY_KEY};
use crate::{AppState, consistency, error_codes, ids};
use livedrop_consensus::backend::read_state;

/// Sign in.
pub async fn sign_in(
    State(state): State<AppState>,
    wait_limit: WaitLimit,
    context: Context,
    headers: HeaderMap,
    Json(body): Json<api::SignIn>,
) -> Result<ApiResponse<api::Session>, Problem> {
    match create_session(&state, &context, &headers, wait_limit, &body).await {
        // The password was changed, or all sessions were closed, during the check. Check again with the current state.
        Err(problem) if *problem.code() == error_codes::ACCOUNT_CHANGED => {
            create_session(&state, &context, &headers, wait_limit, &body).await
        }
        opened => opened,
    }
}

async fn create_session(
    state: &AppState,
    context: &Context,
    headers: &HeaderMap,
    wait_limit: WaitLimit,
    body: &api::SignIn,
) -> Result<ApiResponse<api::Session>, Problem> {
    let account = check_credentials(state, context, wait_limit, &body.email, body.password.clone()).await?;
    match open_session(state, context, headers, &account, |sign_in| sign_in).await {
        Ok(response) => Ok(response),
        Err(problem) => Err(with_ticket(state, context, &account, FirstStep::Password, problem).await),
    }
}

/// Opens a session of an account. `command` adds what else was proven.
pub async fn open_session<C: TypedCommand<Reply = Session>>(
    state: &AppState,
    context: &Context,
    headers: &HeaderMap,
    account: &Account,
    command: impl FnOnce(SignIn) -> C,
) -> Result<ApiResponse<api::Session>, Problem> {
    let token = RefreshToken::generate(ids::session(state.now()));
    let ticket = state.auth.ticket(account.id, token.session_id);
    let command = command(SignIn {
        session_id: token.session_id,
        account_id: account.id,
        refresh_hash: token.digest(),
        lifetime_ms: state.auth.options.session_ms,
        session_epoch: account.session_epoch,
        device: Some(device_name(headers)),
    });
    let (session, index) = state.propose(&context.request_id, command).await?;
    let response = session_shape(state, &context.request_id, &session, account, &token, Some(ticket)).await?;
    Ok(ApiResponse::json(StatusCode::CREATED, &response).at(index))
}

/// What signs in, as "Firefox on Linux" or "livedropctl", so that its owner recognizes it. Empty if it does not say.
pub fn device_name(headers: &HeaderMap) -> String {
    // Browsers also name those that they resemble, so the order matters.
    const BROWSERS: [(&str, &str); 9] = [
        ("Edg", "Edge"),
        ("OPR/", "Opera"),
        ("SamsungBrowser/", "Samsung Internet"),
        ("Firefox/", "Firefox"),
        ("FxiOS/", "Firefox"),
        ("CriOS/", "Chrome"),
        ("Chromium/", "Chromium"),
        ("Chrome/", "Chrome"),
        ("Safari/", "Safari"),
    ];
    const SYSTEMS: [(&str, &str); 7] = [
        ("iPhone", "iPhone"),
        ("iPad", "iPad"),
        ("Android", "Android"),
        ("Windows", "Windows"),
        ("Macintosh", "Mac"),
        ("CrOS", "ChromeOS"),
        ("Linux", "Linux"),
    ];
    let agent = headers.get(header::USER_AGENT).and_then(|agent| agent.to_str().ok()).unwrap_or_default();
    let first = |names: &[(&str, &'static str)]| names.iter().find(|(part, _)| agent.contains(part)).map(|name| name.1);
    match (first(&BROWSERS), first(&SYSTEMS)) {
        (Some(browser), Some(system)) => format!("{browser} on {system}"),
        (Some(browser), None) => browser.to_owned(),
        // A product has a version, as in "livedropctl/0.1.0".
        (None, _) => agent.split(['/', ' ', '\t']).next().unwrap_or_default().chars().take(DEVICE_MAX).collect(),
    }
}

/// Sign out.
pub async fn sign_out(
    State(state): State<AppState>,
    context: Context,
    caller: Caller,
) -> Result<ApiResponse<()>, Problem> {
    let session_id: SessionId = caller.0.session_id;
    let (_, index) = state.propose(&context.request_id, SignOut { session_id }).await?;
    state.auth.invalidate_session(session_id);
    Ok(ApiResponse::no_content().at(index))
}

/// Sign out everywhere.
pub async fn sign_out_everywhere(
    State(state): State<AppState>,
    context: Context,
    caller: Caller,
) -> Result<ApiResponse<()>, Problem> {
    let account_id = caller.account_id();
    let command = SignOutEverywhere { account_id, except: None };
    let (_, index) = state.propose(&context.request_id, command).await?;
    state.auth.invalidate_account(account_id);
    Ok(ApiResponse::no_content().at(index))
}

/// Read the public keys of access tokens.
pub async fn jwks(State(state): State<AppState>, context: Context) -> Result<ApiResponse<api::Jwks>, Problem> {
    let keys = signing_keys(&state, &context.request_id).await?.public().into_iter().map(jwk).collect();
    Ok(ApiResponse::ok(&api::Jwks { keys })
        .with(http::header::CACHE_CONTROL, http::HeaderValue::from_static("public, max-age=60")))
}

/// The response for a session: a new access token and the current refresh token. `ticket`: see
/// [`Auth::sign`](crate::auth::Auth::sign).
pub async fn session_shape(
    state: &AppState,
    request_id: &RequestId,
    session: &Session,
    account: &Account,
    token: &RefreshToken,
    ticket: Option<Generations>,
) -> Result<api::Session, Problem> {
    signing_keys(state, request_id).await?;
    let customer = Customer { has_external_id: account.external_id.is_some(), ip_address: session.ip_address() };
    let bearer = Bearer { customer, ..Bearer::new(account.id, account.role, session.id) };
    let signed = state.auth.sign(bearer, state.now(), ticket);
    Ok(api::Session {
        access_token: signed.ok_or_else(|| Problem::new(&error_codes::INTERNAL, "There is no signing key."))?,
        refresh_token: token.encode(),
        token_type: "Bearer".into(),
        expires_in: state.auth.options.access_ms / 1_000,
        account: account_shape(account),
    })
}

/// Returns the signing keys. If there are none yet, proposes one; the state machine keeps the first, so all nodes use
/// the same.
pub async fn signing_keys(state: &AppState, request_id: &RequestId) -> Result<std::sync::Arc<KeyRing>, Problem> {
    let mut keys = state.auth.keys();
    if keys.is_empty() {
        keys = read_state(&*state.backend, |view| state.auth.load_keys(view))?.value;
    }
    if keys.is_empty() {
        let command = AddSigningKey { key: generate_signing_key() };
        let (key, _) = state.propose(request_id, command).await?;
        state.auth.set_signing_key(key);
        keys = state.auth.keys();
    }
    Ok(keys)
}

pub fn jwk(PublicKey { id, x }: PublicKey) -> api::Jwk {
    let [kty, crv, alg, usage] = ["OKP", "Ed25519", "EdDSA", "sig"].map(String::from);
    api::Jwk { kty, crv, kid: id, alg, usage, x }
}

/// How long an exchange can be repeated, in milliseconds.
const REPLAY_WINDOW_MS: u64 = 60_000;

/// Exchange a refresh token for a new pair of tokens.
pub async fn refresh(
    State(state): State<AppState>,
    context: Context,
    headers: HeaderMap,
    Json(body): Json<api::Refresh>,
) -> Result<ApiResponse<api::Session>, Problem> {
    let Some(presented) = RefreshToken::parse(&body.refresh_token) else {
        return Err(Problem::unauthenticated(text("detail-bad-refresh-token")));
    };
    let (successors, keyed) = match headers.get(IDEMPOTENCY_KEY) {
        Some(key) => derive_successors(&state, &context, &presented, key).await?,
        None => (vec![RefreshToken::generate(presented.session_id)], None),
    };
    let ticket = keyed.as_ref().map(|keyed| state.auth.ticket(keyed.account(), presented.session_id));
    let (reply, commit) = exchange(&state, &context, &presented, &successors, keyed).await?;
    match reply {
        RefreshResult::Refreshed(session) => {
            let next = successors.iter().find(|next| next.digest() == session.refresh_hash);
            let Some(next) = next.filter(|_| !commit.replayed || is_recent(&state, &session)) else {
                let sign_out = SignOut { session_id: session.id };
                let (_, index) = state.propose(&context.request_id, sign_out).await?;
                return Err(reuse_detected(&state, session.id, index));
            };
            let account = load_account(&state, session.account_id).await?;
            // What is repeated says nothing of the session now.
            let ticket = ticket.filter(|_| !commit.replayed);
            let response = session_shape(&state, &context.request_id, &session, &account, next, ticket).await?;
            Ok(ApiResponse::ok(&response).at(commit))
        }
        RefreshResult::ReuseDetected => Err(reuse_detected(&state, presented.session_id, commit.index)),
    }
}

/// The possible successors of a token in a repeatable exchange, and the key to propose it with. Unknown sessions are
/// left to the state machine.
async fn derive_successors(
    state: &AppState,
    context: &Context,
    presented: &RefreshToken,
    key: &HeaderValue,
) -> Result<(Vec<RefreshToken>, Option<IdempotencyKey>), Problem> {
    let digest = KeyDigest::parse(key.as_bytes())?;
    // A node that lags must find it, too: without the account the key would not count, and a repetition would end the
    // session.
    let session =
        consistency::read_existing(state, |view| accounts::active_session(view, presented.session_id)).await?;
    let account = session.map(|(session, _)| session.account_id);
    let key_hash = digest.stored_digest(state, account.unwrap_or(AccountId::from_u128(0)))?;
    let successors = signing_keys(state, &context.request_id).await?.successor_refresh_tokens(presented, &key_hash);
    let keyed =
        account.map(|account| IdempotencyKey::new(key_hash.into(), account, idempotency::digest(&presented.digest())));
    Ok((successors, keyed))
}

async fn exchange(
    state: &AppState,
    context: &Context,
    presented: &RefreshToken,
    successors: &[RefreshToken],
    keyed: Option<IdempotencyKey>,
) -> Result<(RefreshResult, CommitInfo), Problem> {
    let command = Refresh {
        session_id: presented.session_id,
        presented_hash: presented.digest(),
        next_hash: successors.first().expect("there is a signing key").digest(),
        lifetime_ms: state.auth.options.session_ms,
    };
    match keyed {
        Some(keyed) => propose_idempotent(state, context, keyed, command).await,
        None => {
            let (reply, index) = state.propose(&context.request_id, command).await?;
            Ok((reply, index.into()))
        }
    }
}

/// Whether the last exchange of a session can still be repeated.
fn is_recent(state: &AppState, session: &Session) -> bool {
    let exchanged_at = session.expires_at.0.saturating_sub(state.auth.options.session_ms);
    state.now().0 < exchanged_at.saturating_add(REPLAY_WINDOW_MS)
}

fn reuse_detected(state: &AppState, session_id: SessionId, index: u64) -> Problem {
    state.auth.invalidate_session(session_id);
    Problem::unauthenticated(text("detail-refresh-token-used")).at(index)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn devices_are_named_as_their_owners_know_them() {
        let long = "x".repeat(100);
        for (agent, name) in [
            ("Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0", "Firefox on Linux"),
            ("Mozilla/5.0 (Android 15; Mobile; rv:140.0) Gecko/140.0 Firefox/140.0", "Firefox on Android"),
            (
                "Mozilla/5.0 (iPhone; CPU iPhone OS 18_5 like Mac OS X) AppleWebKit/605.1.15 (KHTML, like Gecko) \
                 Version/18.5 Mobile/15E148 Safari/604.1",
                "Safari on iPhone",
            ),
            (
                "Mozilla/5.0 (Windows NT 10.0; Win64; x64) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/138.0.0.0 \
                 Safari/537.36 Edg/138.0.0.0",
                "Edge on Windows",
            ),
            (
                "Mozilla/5.0 (Macintosh; Intel Mac OS X 10_15_7) AppleWebKit/537.36 (KHTML, like Gecko) \
                 Chrome/138.0.0.0 Safari/537.36",
                "Chrome on Mac",
            ),
            ("livedropctl/0.1.0", "livedropctl"),
            ("", ""),
            (&long[..], &long[..DEVICE_MAX]),
        ] {
            let agent = HeaderValue::from_str(agent).expect("it is ASCII");
            assert_eq!(device_name(&HeaderMap::from_iter([(header::USER_AGENT, agent)])), name);
        }
        assert_eq!(device_name(&HeaderMap::new()), "");
    }
}
