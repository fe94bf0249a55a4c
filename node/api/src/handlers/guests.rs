//! Guests, who get an account and a session for an email address alone, and the correction of a mistyped address.

use axum::extract::State;
use http::{HeaderMap, StatusCode, header};
use livedrop_domain::people::accounts::{self, CorrectEmail, RegisterGuest, SignIn};
use livedrop_proto::rest::accounts as api;
use livedrop_proto::rest::guests::NewGuest;
use livedrop_translations::text;

use super::accounts::{account_shape, ensure_no_legacy_spelling, find_account, load_account, validate_email};
use super::sessions::{device_name, session_shape};
use crate::auth::RefreshToken;
use crate::body::Json;
use crate::context::Context;
use crate::middleware::idempotency::KeyDigest;
use crate::middleware::identity::Caller;
use crate::middleware::takedown;
use crate::problem::{Problem, language_of};
use crate::response::{ApiResponse, IDEMPOTENCY_KEY};
use crate::validation::Validator;
use crate::{AppState, error_codes, ids};
use livedrop_consensus::backend::read_state;

/// The shortest idempotency key that can be exchanged for a session.
const SECRET_KEY_MIN: usize = 20;

/// Create an account from an email address alone, and sign it in.
pub async fn create(
    State(state): State<AppState>,
    context: Context,
    headers: HeaderMap,
    Json(body): Json<NewGuest>,
) -> Result<ApiResponse<api::Session>, Problem> {
    // Without mail, a guest could never sign in again, and the owner of the address could never take it back.
    state.ensure_mail()?;
    let email = checked_email(&body.email)?;
    let mut token = RefreshToken::generate(ids::session(state.now()));
    if let Some(key) = headers.get(IDEMPOTENCY_KEY) {
        KeyDigest::parse(key.as_bytes())?;
        let too_short =
            || Problem::new(&error_codes::BAD_REQUEST, text("detail-key-short").with("least", SECRET_KEY_MIN));
        token = repeatable_token(&state, &headers, &email.to_lowercase()).ok_or_else(too_short)?;
    }
    state.count_new_guest(context.client).await?;
    ensure_no_legacy_spelling(&state, &email).await?;
    let sign_in = SignIn {
        session_id: token.session_id,
        account_id: accounts::guest_id(ids::account(state.now())),
        refresh_hash: token.digest(),
        lifetime_ms: state.auth.options.session_ms,
        session_epoch: None,
        device: Some(device_name(&headers)),
    };
    let (session_id, ticket) = (sign_in.session_id, state.auth.ticket(sign_in.account_id, sign_in.session_id));
    let language = headers.get(header::ACCEPT_LANGUAGE).map(|accepted| language_of(accepted).code().to_owned());
    let (session, index) = state.propose(&context.request_id, RegisterGuest { email, language, sign_in }).await?;
    // A repetition gets the session of the first request.
    token.session_id = session.id;
    let ticket = (session.id == session_id).then_some(ticket);
    let account = load_account(&state, session.account_id).await?;
    let response = session_shape(&state, &context.request_id, &session, &account, &token, ticket).await?;
    Ok(ApiResponse::json(StatusCode::CREATED, &response).at(index))
}

/// A refresh token that is the same for every request with this idempotency key and this `subject`. `None` without a key
/// that is long enough to be a secret.
pub fn repeatable_token(state: &AppState, headers: &HeaderMap, subject: &str) -> Option<RefreshToken> {
    let key = headers.get(IDEMPOTENCY_KEY).filter(|key| key.len() >= SECRET_KEY_MIN)?;
    Some(RefreshToken::derive(ids::session(state.now()), key.as_bytes(), subject))
}

/// Correct the caller's email address, which is not confirmed yet.
pub async fn correct_email(
    State(state): State<AppState>,
    caller: Caller,
    context: Context,
    Json(body): Json<api::NewEmail>,
) -> Result<ApiResponse<api::Account>, Problem> {
    state.ensure_mail()?;
    let (account_id, email) = (caller.account_id(), checked_email(&body.email)?);
    // A guest with a mistyped address has no way to sign in again.
    if !load_account(&state, account_id).await?.is_guest() {
        caller.ensure_recent(&state).await?;
        takedown::ensure_may_leave(&state, account_id).await?;
    }
    state.count_mail_request(context.client).await?;
    ensure_no_legacy_spelling(&state, &email).await?;
    let command = CorrectEmail { account_id, email, keep: caller.0.session_id, mail_id: ids::mail(state.now()) };
    let (account, index) = state.propose(&context.request_id, command).await?;
    state.auth.invalidate_account(account_id);
    Ok(ApiResponse::ok(&account_shape(&account)).at(index))
}

/// Tells somebody who signs up with the address of a guest how to go on. Other problems are returned as they are.
pub fn explain_taken_email(state: &AppState, email: &str, problem: Problem) -> Problem {
    let is_guest = || {
        let account = read_state(&*state.backend, |view| find_account(view, email));
        account.is_ok_and(|read| read.value.is_some_and(|account| account.is_guest()))
    };
    match *problem.code() == error_codes::EMAIL_TAKEN && is_guest() {
        true => Problem::new(&error_codes::EMAIL_TAKEN, text("detail-email-of-guest")),
        false => problem,
    }
}

pub fn checked_email(email: &str) -> Result<String, Problem> {
    let mut validator = Validator::default();
    let email = validate_email(&mut validator, email, "/email");
    validator.finish()?;
    Ok(email.expect("invalid addresses were rejected"))
}
