//! Accounts: registration, lookup by e-mail address, and passwords.

use axum::extract::State;
use http::{HeaderMap, StatusCode, header};
use livedrop_domain::people::accounts::{
    self, Account, ChangePassword, DISPLAY_NAME_MAX, EMAIL_MAX, PasswordCheck, Register, Role,
};
use livedrop_domain::{AccountId, FatalError, OperatorIdentity, Rejection, View};
use livedrop_proto::input;
use livedrop_proto::input::email_variants;
use livedrop_proto::rest::{Consistency, accounts as api};
use livedrop_translations::{Language, text};

use super::passkeys::{ensure_way_in, load_methods};
use crate::auth::{PASSWORD_LENGTH, PasswordError, WaitLimit};
use crate::body::Json;
use crate::context::Context;
use crate::middleware::idempotency::{OptionalIdempotencyKey, fingerprint};
use crate::middleware::identity::Caller;
use crate::middleware::login_throttle::LoginAttempt;
use crate::problem::{Problem, language_of};
use crate::response::ApiResponse;
use crate::validation::Validator;
use crate::{AppState, consistency, error_codes, ids};
use livedrop_consensus::backend::read_state;
use livedrop_serializers::format;

/// Create an account.
pub async fn create(
    State(state): State<AppState>,
    idempotency: OptionalIdempotencyKey,
    wait_limit: WaitLimit,
    context: Context,
    headers: HeaderMap,
    Json(body): Json<api::CreateAccount>,
) -> Result<ApiResponse<api::Account>, Problem> {
    // The first mail follows at once.
    let language = headers.get(header::ACCEPT_LANGUAGE).map(language_of);
    let role = match body.role {
        api::PublicRole::Buyer => Role::Buyer,
        api::PublicRole::Creator => Role::Creator,
    };
    let api::CreateAccount { email, password, display_name, .. } = body;
    let new = NewAccount { email: email.clone(), password, display_name, role, language };
    let registered = register(&state, &context, wait_limit, None, idempotency, new).await;
    registered.map_err(|problem| super::guests::explain_taken_email(&state, &email, problem))
}

/// Read the caller's account.
pub async fn me(
    State(state): State<AppState>,
    caller: Caller,
    headers: HeaderMap,
) -> Result<ApiResponse<api::Account>, Problem> {
    let id = caller.account_id();
    let read = consistency::read(&state, &headers, None, Consistency::Local, |view| accounts::get(view, id)).await?;
    let account = match read.value {
        Some(account) => account,
        // The token is valid, so the account exists and this node has not applied it yet.
        None => load_account(&state, id).await?,
    };
    Ok(ApiResponse::ok(&account_shape(&account)).at(read.index))
}

/// The fields of a new account.
pub struct NewAccount {
    pub email: String,
    pub password: String,
    pub display_name: String,
    pub role: Role,
    pub language: Option<Language>,
}

/// Validates the fields, hashes the password and creates the account. `by` is the operator who creates it, if any.
pub async fn register(
    state: &AppState,
    context: &Context,
    wait_limit: WaitLimit,
    by: Option<OperatorIdentity>,
    idempotency: OptionalIdempotencyKey,
    NewAccount { email, password, display_name, role, language }: NewAccount,
) -> Result<ApiResponse<api::Account>, Problem> {
    // There is no account to scope the idempotency key to, so the e-mail address takes its place.
    let scope = AccountId::from_bytes(fingerprint(&[b"to be opened", email.as_bytes()]));
    let idempotency =
        idempotency.with_fingerprint(&[b"an account", email.as_bytes(), display_name.as_bytes(), &[role as u8]]);
    let plain_password = password.clone();
    let mut validator = Validator::default();
    let email = validate_names(&mut validator, &email, &display_name, |field| format!("/{field}"));
    validator.length(&password, PASSWORD_LENGTH, "/password");
    validator.finish()?;
    let email = email.expect("invalid addresses were rejected");
    ensure_no_legacy_spelling(state, &email).await?;
    let password_hash = hash_password(state, wait_limit, password, &email, &display_name).await?;
    let account_id = ids::account(state.now());
    let language = language.map(|language| language.code().to_owned());
    // A creator whom an operator adds is approved, under any name.
    let name_keys = match (role, &by) {
        (Role::Creator, None) => super::sellers::required_name_keys(state, context, &display_name).await?,
        _ => None,
    };
    let command = Register { account_id, email, display_name, role, password_hash, language };
    let (account, commit) = match (by, name_keys) {
        (Some(by), _) => idempotency.propose_as(state, context, by, command).await?,
        (None, Some(name_keys)) => {
            let command = livedrop_domain::people::sellers::Register { account: command, name_keys };
            idempotency.propose(state, context, scope, command).await?
        }
        (None, None) => idempotency.propose(state, context, scope, command).await?,
    };
    if commit.replayed {
        // The password is not part of the stored fingerprint, so it is compared here.
        let (passwords, hash) = (&state.auth.passwords, Some(account.password_hash.clone()));
        if !passwords.verify(passwords.acquire(wait_limit).await?, plain_password, hash).await? {
            return Err(Problem::from(Rejection::KeyReused).at(commit.index));
        }
    } else {
        state.auth.passwords.remember_new(&plain_password, &account.password_hash);
    }
    Ok(ApiResponse::json(StatusCode::CREATED, &account_shape(&account)).at(commit))
}

/// Validates the e-mail address and the display name, and returns the address in canonical form. `pointer` maps a field
/// to its JSON pointer.
pub fn validate_names(
    validator: &mut Validator,
    email: &str,
    display_name: &str,
    pointer: impl Fn(&str) -> String,
) -> Option<String> {
    let address = validate_email(validator, email, &pointer("email"));
    validate_display_name(validator, display_name, &pointer("display_name"));
    address
}

/// The canonical form of an e-mail address.
pub fn validate_email(validator: &mut Validator, email: &str, pointer: &str) -> Option<String> {
    let address = input::normalize_email(email).ok().filter(|address| address.len() <= EMAIL_MAX);
    validator.require(address, pointer, text("field-email").with("most", EMAIL_MAX))
}

pub fn validate_display_name(validator: &mut Validator, name: &str, pointer: &str) {
    validator.line(name, 1..=DISPLAY_NAME_MAX, pointer);
}

/// Loads the account of an authenticated request.
pub async fn load_account(state: &AppState, id: AccountId) -> Result<Account, Problem> {
    let account = consistency::read_existing(state, |view| accounts::get(view, id)).await?;
    account.ok_or_else(|| Problem::unauthenticated(text("detail-account-gone")))
}

pub fn account_shape(account: &Account) -> api::Account {
    api::Account {
        id: account.id.to_string(),
        email: account.email.clone(),
        display_name: account.display_name.clone(),
        role: format::role_shape(account.role),
        created_at: format::time(account.created_at),
        email_verified_at: account.email_verified_at.map(format::time),
        language: account.language.clone(),
        external_id: account.external_id.clone(),
    }
}

/// Finds an account by e-mail address in any of its spellings, including accounts stored before addresses had a
/// canonical form.
pub fn find_account(view: &dyn View, email: &str) -> Result<Option<Account>, FatalError> {
    for spelling in email_variants(email) {
        if let Some(account) = accounts::by_email(view, &spelling)? {
            return Ok(Some(account));
        }
    }
    Ok(None)
}

/// Whether an account is stored under an older spelling of this address. The canonical spelling is left to the state
/// machine, which can tell a retry of this request from a duplicate.
pub fn has_legacy_spelling(view: &dyn View, email: &str) -> Result<bool, FatalError> {
    for spelling in email_variants(email).iter().skip(1) {
        if accounts::by_email(view, spelling)?.is_some() {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Whether accounts with this address may be stored under an older spelling. Only addresses with non-ASCII characters
/// had several.
pub fn may_have_legacy_spelling(email: &str) -> bool {
    email_variants(email).len() > 1
}

/// Rejects with `email_taken` if an account is stored under an older spelling of this address.
pub async fn ensure_no_legacy_spelling(state: &AppState, email: &str) -> Result<(), Problem> {
    if !may_have_legacy_spelling(email) {
        return Ok(());
    }
    state.backend.linearizable().await?;
    match read_state(&*state.backend, |view| has_legacy_spelling(view, email))?.value {
        true => Err(Rejection::Accounts(accounts::Rejection::EmailTaken).into()),
        false => Ok(()),
    }
}

/// Change the password.
pub async fn change_password(
    State(state): State<AppState>,
    caller: Caller,
    context: Context,
    Json(body): Json<api::ChangePassword>,
) -> Result<ApiResponse<()>, Problem> {
    let mut validator = Validator::default();
    validator.length(&body.new_password, PASSWORD_LENGTH, "/new_password");
    validator.finish()?;
    let account = load_account(&state, caller.account_id()).await?;
    let wait_limit = context.wait_limit();
    let is_first = account.password_hash.is_empty() && body.current_password.is_empty();
    let owner = if is_first {
        first_password_owner(&state, &caller).await?
    } else {
        check_credentials(&state, &context, wait_limit, &account.email, body.current_password).await?
    };
    let command = ChangePassword {
        account_id: owner.id,
        password_hash: hash_password(&state, wait_limit, body.new_password, &owner.email, &owner.display_name).await?,
        keep: Some(caller.0.session_id),
        password_check: Some(PasswordCheck { session_epoch: owner.session_epoch }),
        by_mail: None,
    };
    let (_, index) = state.propose(&context.request_id, command).await?;
    state.auth.invalidate_account(owner.id);
    Ok(ApiResponse::no_content().at(index))
}

/// The caller's account, if it may set a password without giving one. Session and account are read from the same current
/// state, so that a session that a mailed code has just ended cannot set one.
async fn first_password_owner(state: &AppState, caller: &Caller) -> Result<Account, Problem> {
    caller.ensure_recent(state).await?;
    state.backend.linearizable().await?;
    let active = read_state(&*state.backend, |view| accounts::active_session(view, caller.0.session_id))?.value;
    let rejection = match active {
        None => accounts::Rejection::SessionEnded,
        Some((_, account)) if account.is_guest() => accounts::Rejection::Guest,
        Some((_, account)) if !account.password_hash.is_empty() => accounts::Rejection::ChangedSince,
        Some((_, account)) => return Ok(account),
    };
    Err(Rejection::Accounts(rejection).into())
}

/// Remove the password.
pub async fn remove_password(
    State(state): State<AppState>,
    caller: Caller,
    context: Context,
) -> Result<ApiResponse<()>, Problem> {
    caller.ensure_recent(&state).await?;
    state.backend.linearizable().await?;
    let (account, methods) = load_methods(&state, caller.account_id()).await?;
    ensure_way_in(&state, &account, !methods.passkeys.is_empty())?;
    let command = ChangePassword {
        account_id: account.id,
        password_hash: String::new(),
        keep: Some(caller.0.session_id),
        password_check: Some(PasswordCheck { session_epoch: account.session_epoch }),
        by_mail: None,
    };
    let (_, index) = state.propose(&context.request_id, command).await?;
    state.auth.invalidate_account(account.id);
    Ok(ApiResponse::no_content().at(index))
}

/// Returns the account with this e-mail address and password, if it is enabled.
///
/// Rejects, in this order: `too_many_requests`, `overloaded`, `bad_credentials` (which counts as a failed attempt),
/// `account_disabled`.
pub async fn check_credentials(
    state: &AppState,
    context: &Context,
    wait_limit: WaitLimit,
    email: &str,
    password: String,
) -> Result<Account, Problem> {
    let mut attempt = state.begin_login_attempt(email, context.client).await?;
    let account = match verify_password(state, &mut attempt, wait_limit, email, password).await {
        Ok(Some(account)) => {
            attempt.succeeded().await;
            account
        }
        Ok(None) => {
            attempt.failed().await;
            return Err(Problem::new(&error_codes::BAD_CREDENTIALS, text("detail-bad-credentials")));
        }
        Err(error) => {
            attempt.aborted().await;
            return Err(error);
        }
    };
    match account.disabled_at {
        // Reported only with the right password.
        Some(_) => Err(account_disabled()),
        None => Ok(account),
    }
}

/// The account with this e-mail address, if the password matches.
async fn verify_password(
    state: &AppState,
    attempt: &mut LoginAttempt,
    wait_limit: WaitLimit,
    email: &str,
    password: String,
) -> Result<Option<Account>, Problem> {
    // Makes accounts created on another node available here, and changed passwords effective.
    state.backend.linearizable().await?;
    let account = read_state(&*state.backend, |view| find_account(view, email))?.value;
    if account.as_ref().is_some_and(|account| state.auth.passwords.take_new(&password, &account.password_hash)) {
        return Ok(account);
    }
    let permit = state.auth.passwords.acquire(wait_limit).await?;
    attempt.check_begins();
    // Read again, because the line may have been long.
    let account = read_state(&*state.backend, |view| find_account(view, email))?.value;
    // Without an account the same work is done, so that neither the response nor its timing reveals whether one exists.
    let hash = account.as_ref().map(|account| account.password_hash.clone()).filter(|hash| !hash.is_empty());
    let right = state.auth.passwords.verify(permit, password, hash).await?;
    Ok(account.filter(|_| right))
}

/// Hashes a new password, unless it is too easy to guess from the data of the account.
///
/// Rejects: `weak_password`.
pub async fn hash_password(
    state: &AppState,
    wait_limit: WaitLimit,
    password: String,
    email: &str,
    display_name: &str,
) -> Result<String, Problem> {
    let hints = vec![email.to_owned(), display_name.to_owned(), "livedrop".into()];
    let permit = state.auth.passwords.acquire(wait_limit).await?;
    state.auth.passwords.hash(permit, password, hints).await.map_err(|error| match error {
        PasswordError::QueueTooLong(why) => Problem::from(why),
        PasswordError::Weak(why) => Problem::new(&error_codes::WEAK_PASSWORD, why),
    })
}

pub fn account_disabled() -> Problem {
    Problem::new(&error_codes::ACCOUNT_DISABLED, text("detail-account-disabled")).refer_to_operator()
}
