//! Passkeys: signing in by a device that has checked its owner (WebAuthn).
//!
//! ```text
//!  browser ── challenge ◄── any node
//!     └───── signed answer ──► any node: its own challenge? signature of a known passkey? ──► SignInByProof
//! ```
//!
//! A challenge is stored nowhere. The state machine takes the answer to each once, on whichever nodes it is tried.

use axum::extract::{Path, State};
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use http::{HeaderMap, StatusCode};
use livedrop_domain::people::accounts::{
    self, Account, AddPasskey, CREDENTIAL_ID_MAX, KEY_NAME_MAX, PASSKEYS_MAX, PUBLIC_KEY_MAX, Passkey, Proof,
    RemovePasskey, SignInByProof, SignInMethods,
};
use livedrop_domain::{AccountId, FatalError, Timestamp, View};
use livedrop_proto::rest::accounts::Session;
use livedrop_proto::rest::passkeys as api;
use livedrop_translations::text;

use super::sessions::{open_session, signing_keys};
use crate::auth::webauthn::{self, Credential, WebAuthnError};
use crate::auth::{KeyRing, Purpose, RelyingParty};
use crate::body::Json;
use crate::context::Context;
use crate::middleware::identity::Caller;
use crate::problem::Problem;
use crate::response::ApiResponse;
use crate::validation::Validator;
use crate::{AppState, consistency, error_codes};
use livedrop_consensus::backend::read_state;
use livedrop_serializers::format;

/// Start a passkey sign-in.
pub async fn challenge(
    State(state): State<AppState>,
    context: Context,
) -> Result<ApiResponse<api::PasskeyChallenge>, Problem> {
    let rp_id = state.ensure_relying_party()?.id.clone();
    let challenge = new_challenge(&state, &context, Purpose::SignIn, None).await?;
    Ok(ApiResponse::ok(&api::PasskeyChallenge { challenge, rp_id }))
}

/// Sign in with a passkey.
pub async fn sign_in(
    State(state): State<AppState>,
    context: Context,
    headers: HeaderMap,
    Json(body): Json<api::PasskeyAnswer>,
) -> Result<ApiResponse<Session>, Problem> {
    let opened = match create_session(&state, &context, &headers, &body).await {
        // All its sessions were closed, and this node did not know it yet.
        Err(problem) if *problem.code() == error_codes::ACCOUNT_CHANGED => {
            state.backend.linearizable().await?;
            create_session(&state, &context, &headers, &body).await
        }
        opened => opened,
    };
    opened?.ok_or_else(|| Problem::new(&error_codes::BAD_CREDENTIALS, text("detail-bad-passkey")))
}

/// Opens a session if the answer is right.
async fn create_session(
    state: &AppState,
    context: &Context,
    headers: &HeaderMap,
    answer: &api::PasskeyAnswer,
) -> Result<Option<ApiResponse<Session>>, Problem> {
    let party = state.ensure_relying_party()?;
    let user = answer.response.user_handle.as_deref().and_then(decode).and_then(|id| id.try_into().ok());
    let (Some(user), Some(answer)) = (user.map(AccountId::from_bytes), Answer::decode(answer)) else { return Ok(None) };
    let now = state.now();
    let find = |view: &dyn View, keys: &KeyRing| {
        let Some(at) = keys.open_challenge(Purpose::SignIn, None, None, &answer.challenge, now) else {
            return Ok(None);
        };
        let passkey = answer.passkey(accounts::sign_in_methods(view, user)?);
        Ok(accounts::get(view, user)?.zip(passkey).map(|(account, passkey)| (account, passkey, at)))
    };
    let Some((account, passkey, at)) = find_signed(state, find).await? else { return Ok(None) };
    match answer.verify(party, &passkey, at, true) {
        Some(proof) => open_by_proof(state, context, headers, &account, proof).await,
        None => Ok(None),
    }
}

/// Opens a session by a verified proof, unless it was used before or is none any more.
pub async fn open_by_proof(
    state: &AppState,
    context: &Context,
    headers: &HeaderMap,
    account: &Account,
    proof: Proof,
) -> Result<Option<ApiResponse<Session>>, Problem> {
    let refusals = [&error_codes::BAD_CREDENTIALS, &error_codes::NOT_FOUND, &error_codes::UNAUTHENTICATED];
    let command = |sign_in| SignInByProof { sign_in, proof };
    match open_session(state, context, headers, account, command).await {
        Ok(response) => Ok(Some(response)),
        Err(problem) if refusals.contains(&problem.code()) => Ok(None),
        Err(problem) => Err(problem),
    }
}

/// Start registering a passkey.
pub async fn begin(
    State(state): State<AppState>,
    caller: Caller,
    context: Context,
) -> Result<ApiResponse<api::NewPasskeyChallenge>, Problem> {
    caller.ensure_recent(&state).await?;
    let rp_id = state.ensure_relying_party()?.id.clone();
    let (account, methods) = load_methods(&state, caller.account_id()).await?;
    if methods.passkeys.len() >= PASSKEYS_MAX {
        return Err(too_many());
    }
    let new = api::NewPasskeyChallenge {
        challenge: new_challenge(&state, &context, Purpose::AddPasskey, Some(&account)).await?,
        rp_id,
        user_id: BASE64_URL_SAFE_NO_PAD.encode(account.id.bytes()),
        user_name: account.email,
        display_name: account.display_name,
        known: methods.passkeys.iter().map(|passkey| BASE64_URL_SAFE_NO_PAD.encode(&passkey.id)).collect(),
    };
    Ok(ApiResponse::ok(&new))
}

/// Add a passkey.
pub async fn add(
    State(state): State<AppState>,
    caller: Caller,
    context: Context,
    Json(body): Json<api::NewPasskey>,
) -> Result<ApiResponse<api::Passkey>, Problem> {
    caller.ensure_recent(&state).await?;
    let api::NewPasskey { name, credential } = body;
    let mut validator = Validator::default();
    validator.line(&name, 1..=KEY_NAME_MAX, "/name");
    validator.finish()?;
    let account_id = caller.account_id();
    let (Credential { id, public_key, sign_count }, challenged_at) = register(&state, account_id, &credential).await?;
    let command = AddPasskey { account_id, id: id.clone(), public_key, name: name.clone(), sign_count, challenged_at };
    let added = state.propose(&context.request_id, command).await;
    let (_, index) =
        added.map_err(|problem| if *problem.code() == error_codes::TOO_MANY_KEYS { too_many() } else { problem })?;
    // It signs in from now on. After an error the device would refuse to make another one, so a node that lags answers
    // as well, and only does not know the exact time.
    let _late = state.backend.wait_applied(index).await;
    let methods = read_state(&*state.backend, |view| accounts::sign_in_methods(view, account_id))?.value;
    let stored = methods.passkeys.into_iter().find(|passkey| passkey.id == id);
    let added = api::Passkey {
        id: BASE64_URL_SAFE_NO_PAD.encode(&id),
        name,
        added_at: format::time(stored.map_or_else(|| state.now(), |passkey| passkey.added_at)),
        last_used_at: None,
    };
    Ok(ApiResponse::json(StatusCode::CREATED, &added).at(index))
}

/// Checks what a browser has made for a challenge of this account, and returns when that was.
async fn register(
    state: &AppState,
    account_id: AccountId,
    answer: &api::NewPasskeyAnswer,
) -> Result<(Credential, Timestamp), Problem> {
    let party = state.ensure_relying_party()?;
    let invalid = |why: WebAuthnError| Problem::field("/credential", why.detail());
    let response = &answer.response;
    let decoded = decode(&response.client_data_json).zip(decode(&response.attestation_object));
    let (client_data, attestation_object) = decoded.ok_or_else(|| invalid(WebAuthnError::Malformed))?;
    let challenge = webauthn::challenge_of(&client_data).map_err(invalid)?;
    let now = state.now();
    let find = |view: &dyn View, keys: &KeyRing| {
        let epoch = accounts::get(view, account_id)?.and_then(|account| account.session_epoch);
        Ok(keys.open_challenge(Purpose::AddPasskey, Some(account_id), epoch, &challenge, now))
    };
    let at = find_signed(state, find).await?.ok_or_else(|| invalid(WebAuthnError::WrongChallenge))?;
    let credential = webauthn::register(party, &challenge, &client_data, &attestation_object).map_err(invalid)?;
    let fits = (1..=CREDENTIAL_ID_MAX).contains(&credential.id.len()) && credential.public_key.len() <= PUBLIC_KEY_MAX;
    if fits { Ok((credential, at)) } else { Err(invalid(WebAuthnError::Malformed)) }
}

/// Remove a passkey.
pub async fn remove(
    State(state): State<AppState>,
    caller: Caller,
    Path(id): Path<String>,
    context: Context,
) -> Result<ApiResponse<()>, Problem> {
    caller.ensure_recent(&state).await?;
    let id = decode(&id).ok_or_else(missing)?;
    state.backend.linearizable().await?;
    let (account, SignInMethods { passkeys, .. }) = load_methods(&state, caller.account_id()).await?;
    if passkeys.iter().all(|passkey| passkey.id != id) {
        return Err(missing());
    }
    ensure_way_in(&state, &account, !account.password_hash.is_empty() || passkeys.len() > 1)?;
    let command = RemovePasskey { account_id: account.id, id };
    let (_, index) = state.propose(&context.request_id, command).await?;
    Ok(ApiResponse::no_content().at(index))
}

/// The account of a caller, and what signs it in besides a password.
pub async fn load_methods(state: &AppState, id: AccountId) -> Result<(Account, SignInMethods), Problem> {
    let get = |view: &dyn View| {
        let methods = accounts::sign_in_methods(view, id)?;
        Ok(accounts::get(view, id)?.map(|account| (account, methods)))
    };
    let found = consistency::read_existing(state, get).await?;
    found.ok_or_else(|| Problem::unauthenticated(text("detail-account-gone")))
}

/// Rejects with `wrong_status` a change after which its owner could not sign in any more. `others` tells whether a
/// password or a passkey stays; mailed codes do as well.
pub fn ensure_way_in(state: &AppState, account: &Account, others: bool) -> Result<(), Problem> {
    let reads_mail = account.email_verified_at.is_some() && account.email_refused_at.is_none();
    if others || (state.mailer.is_some() && reads_mail) {
        return Ok(());
    }
    Err(Problem::new(&error_codes::WRONG_STATUS, text("detail-no-way-in")))
}

/// A new challenge for an account; without one, for all.
pub async fn new_challenge(
    state: &AppState,
    context: &Context,
    purpose: Purpose,
    account: Option<&Account>,
) -> Result<String, Problem> {
    let keys = signing_keys(state, &context.request_id).await?;
    let epoch = account.and_then(|account| account.session_epoch);
    let challenge = keys.challenge(purpose, account.map(|account| account.id), epoch, state.now());
    challenge.ok_or_else(|| Problem::new(&error_codes::INTERNAL, "There is no signing key."))
}

/// Finds what a challenge and its answer are checked with. A lagging node may not know the account, its passkey or the
/// key of the challenge yet, so it catches up before it refuses.
pub async fn find_signed<T>(
    state: &AppState,
    find: impl Fn(&dyn View, &KeyRing) -> Result<Option<T>, FatalError>,
) -> Result<Option<T>, Problem> {
    if let Some(found) = read_state(&*state.backend, |view| find(view, &state.auth.keys()))?.value {
        return Ok(Some(found));
    }
    state.backend.linearizable().await?;
    Ok(read_state(&*state.backend, |view| find(view, &*state.auth.load_keys(view)?))?.value)
}

/// The answer of a passkey.
pub struct Answer {
    id: Vec<u8>,
    /// What it was asked, as the browser says.
    pub challenge: String,
    client_data: Vec<u8>,
    authenticator_data: Vec<u8>,
    signature: Vec<u8>,
}

impl Answer {
    pub fn decode(answer: &api::PasskeyAnswer) -> Option<Self> {
        let client_data = decode(&answer.response.client_data_json)?;
        Some(Answer {
            id: decode(&answer.id)?,
            challenge: webauthn::challenge_of(&client_data).ok()?,
            client_data,
            authenticator_data: decode(&answer.response.authenticator_data)?,
            signature: decode(&answer.response.signature)?,
        })
    }

    /// The passkey that it names.
    pub fn passkey(&self, methods: SignInMethods) -> Option<Passkey> {
        methods.passkeys.into_iter().find(|passkey| passkey.id == self.id)
    }

    /// What it proves, if the passkey has signed it. `at` is when its challenge was made, and `verified` whether the
    /// device must have checked its owner.
    pub fn verify(&self, party: &RelyingParty, passkey: &Passkey, at: Timestamp, verified: bool) -> Option<Proof> {
        let Answer { client_data, authenticator_data, signature, .. } = self;
        let assertion = webauthn::Assertion { client_data, authenticator_data, signature };
        match webauthn::verify(party, &self.challenge, &passkey.public_key, &assertion, verified) {
            Ok(sign_count) => Some(Proof::Passkey { id: self.id.clone(), challenged_at: at, sign_count }),
            Err(why) => {
                tracing::debug!(%why, "a passkey assertion was rejected");
                None
            }
        }
    }
}

/// Decodes base64url without padding.
fn decode(text: &str) -> Option<Vec<u8>> {
    BASE64_URL_SAFE_NO_PAD.decode(text).ok()
}

pub fn passkey_shape(passkey: Passkey) -> api::Passkey {
    api::Passkey {
        id: BASE64_URL_SAFE_NO_PAD.encode(&passkey.id),
        name: passkey.name,
        added_at: format::time(passkey.added_at),
        last_used_at: passkey.last_used_at.map(format::time),
    }
}

fn missing() -> Problem {
    Problem::not_found("passkey")
}

fn too_many() -> Problem {
    Problem::new(&error_codes::TOO_MANY_KEYS, text("detail-passkeys-full").with("most", PASSKEYS_MAX))
}
