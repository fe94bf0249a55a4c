//! The caller's own account: name, language, e-mail address and sessions, and closing it.
//!
//! A new address counts once its owner has opened the link that was sent there. The former one gets a mail with a link
//! that restores it, and still works for a week.

use axum::extract::{Path, State};
use http::HeaderMap;
use livedrop_domain::accounts::{self, ChangeEmail, Close, Edit, RestoreEmail, Session, SignOut};
use livedrop_domain::drops::{self, Filter, Stage};
use livedrop_domain::messaging::{self, Kind};
use livedrop_domain::{AccountId, Feature, OperatorIdentity, Rejection, SessionId, Timestamp, View, products};
use livedrop_proto::rest;
use livedrop_proto::rest::accounts as api;
use livedrop_proto::rest::{Consistency, List};
use livedrop_texts::{Language, text};

use super::accounts::{account_shape, find_account, may_have_legacy_spelling, validate_display_name, validate_email};
use super::drops::parcels::has_parcels_to_send;
use super::messaging::{link_ended, open_link, propose_mail};
use crate::rest::body::Json;
use crate::rest::context::Context;
use crate::rest::middleware::identity::Caller;
use crate::rest::openapi::Problems;
use crate::rest::problem::Problem;
use crate::rest::response::ApiResponse;
use crate::rest::validation::Validator;
use crate::rest::{AppState, consistency, error_codes, ids};
use livedrop_consensus::backend::read_state;
use livedrop_schema::format;
use livedrop_workers::mail::links::{self, Purpose};

/// The most sessions of a list.
const SESSIONS_MAX: usize = 100;
/// Drops that are read at once.
const DROPS_PER_READ: usize = 100;

/// Change the caller's name or language.
#[utoipa::path(patch, path = "/v1/me", operation_id = "edit_me", tag = "accounts", security(("bearer" = [])), request_body = api::EditAccount, responses(
    (status = 200, description = "The changed account.", body = api::Account),
    (status = 422, description = "`invalid_request`", body = rest::Problem, content_type = "application/problem+json"),
    Problems,
))]
pub async fn edit(
    State(state): State<AppState>,
    caller: Caller,
    context: Context,
    Json(body): Json<api::EditAccount>,
) -> Result<ApiResponse, Problem> {
    state.require(Feature::AccountManagement)?;
    let api::EditAccount { display_name, language } = body;
    let mut validator = Validator::default();
    if let Some(name) = &display_name {
        validate_display_name(&mut validator, name, "/display_name");
    }
    let is_spoken = language.as_deref().is_none_or(|code| Language::from_code(code).is_some());
    validator.ensure(is_spoken, "/language", text("field-language"));
    validator.finish()?;
    let account_id = caller.account_id();
    // Forms send the name although it has not changed.
    let name_keys = match display_name.as_ref().filter(|_| caller.0.role == accounts::Role::Creator) {
        Some(name) if super::accounts::load_account(&state, account_id).await?.display_name != *name => {
            super::sellers::required_name_keys(&state, &context, name).await?
        }
        _ => None,
    };
    let edit = Edit { account_id, display_name, language };
    let (account, index) = match name_keys {
        Some(name_keys) => {
            state.propose(&context.request_id, livedrop_domain::sellers::Rename { edit, name_keys }).await?
        }
        None => state.propose(&context.request_id, edit).await?,
    };
    Ok(ApiResponse::ok(&account_shape(&account)).at(index))
}

/// Change the caller's email address.
///
/// The new address gets a confirmation link, and takes effect when that is opened. The response does not reveal whether
/// another account has it. A shop without email changes it at once. The former address works for another week.
#[utoipa::path(put, path = "/v1/me/email", operation_id = "change_email", tag = "accounts", security(("bearer" = [])), request_body = api::NewEmail, responses(
    (status = 202, description = "The new address gets an email with a link, unless one was sent a moment ago."),
    (status = 204, description = "The address was changed, in a shop without email."),
    (status = 403, description = "`sign_in_again`", body = rest::Problem, content_type = "application/problem+json"),
    (status = 409, description = "`email_taken`, in a shop without email. `wrong_status`: it was changed less than a week ago.", body = rest::Problem, content_type = "application/problem+json"),
    (status = 422, description = "`invalid_request`", body = rest::Problem, content_type = "application/problem+json"),
    (status = 429, description = "`too_many_requests`: too many emails were requested.", body = rest::Problem, content_type = "application/problem+json"),
    Problems,
))]
pub async fn change_email(
    State(state): State<AppState>,
    caller: Caller,
    context: Context,
    Json(body): Json<api::NewEmail>,
) -> Result<ApiResponse, Problem> {
    state.require(Feature::AccountManagement)?;
    caller.ensure_recent(&state).await?;
    let mut validator = Validator::default();
    let email = validate_email(&mut validator, &body.email, "/email");
    validator.finish()?;
    let (account_id, email) = (caller.account_id(), email.expect("invalid addresses were rejected"));
    if super::accounts::load_account(&state, account_id).await?.is_guest() {
        return Err(Rejection::Accounts(accounts::Rejection::Guest).into());
    }
    if state.mailer.is_some() {
        state.count_mail_request(context.client).await?;
        return propose_mail(&state, &context, account_id, Kind::NewEmail, Some(email)).await;
    }
    let index = set_email(&state, &context, account_id, email, false).await?;
    Ok(ApiResponse::no_content().at(index))
}

/// Confirm a new email address with the link that was sent to it.
#[utoipa::path(put, path = "/v1/email_changes/{token}", operation_id = "confirm_email_change", tag = "accounts",
    params(("token" = String, Path, description = "The last part of the link.")), responses(
    (status = 204, description = "It is the address of the account now."),
    (status = 404, description = "`not_found`: the link has expired.", body = rest::Problem, content_type = "application/problem+json"),
    (status = 409, description = "`email_taken`. `wrong_status`: the address was changed less than a week ago.", body = rest::Problem, content_type = "application/problem+json"),
    Problems,
))]
pub async fn confirm_email(
    State(state): State<AppState>,
    Path(token): Path<String>,
    context: Context,
) -> Result<ApiResponse, Problem> {
    state.require(Feature::AccountManagement)?;
    state.backend.linearizable().await?;
    let now = state.now();
    // Both are of one state: the link proves only the address that it was sent to, and the next request names another.
    let read = read_state(&*state.backend, |view| {
        let Some(account) = links::open(view, Purpose::NewEmail, &token, now)? else { return Ok(None) };
        let requests = messaging::requests(view, account.id, Kind::NewEmail)?;
        Ok(requests.and_then(|requests| requests.email).map(|email| (account.id, email)))
    })?;
    let (account_id, email) = read.value.ok_or_else(link_ended)?;
    let index = set_email(&state, &context, account_id, email, true).await?;
    Ok(ApiResponse::no_content().at(index))
}

/// Restore the former email address with the link that was sent to it.
///
/// For owners who did not make the change. All sessions and API keys are revoked, and the password is removed: a new
/// one is set by email.
#[utoipa::path(delete, path = "/v1/email_changes/{token}", operation_id = "undo_email_change", tag = "accounts",
    params(("token" = String, Path, description = "The last part of the link.")), responses(
    (status = 204, description = "The account has its former address, and is signed in nowhere."),
    (status = 404, description = "`not_found`: the link has expired.", body = rest::Problem, content_type = "application/problem+json"),
    Problems,
))]
pub async fn undo_email(
    State(state): State<AppState>,
    Path(token): Path<String>,
    context: Context,
) -> Result<ApiResponse, Problem> {
    let account = open_link(&state, Purpose::FormerEmail, &token).await?;
    let former = account.former_email.ok_or_else(link_ended)?;
    let command = RestoreEmail { account_id: account.id, secret: former.secret };
    let (_, index) = state.propose(&context.request_id, command).await?;
    state.auth.invalidate_account(account.id);
    // A thief may have guessed, and the owner should not have to wait.
    state.reset_login_failures(&former.email).await;
    Ok(ApiResponse::no_content().at(index))
}

/// List where the caller is signed in, newest first.
///
/// At most 100. Sessions from before this list appear when they are used.
#[utoipa::path(get, path = "/v1/sessions", operation_id = "list_sessions", tag = "sessions", security(("bearer" = [])), responses(
    (status = 200, description = "The open sessions.", body = List<api::OpenSession>),
    Problems,
))]
pub async fn sessions(
    State(state): State<AppState>,
    caller: Caller,
    headers: HeaderMap,
) -> Result<ApiResponse, Problem> {
    state.require(Feature::SessionList)?;
    let get = |view: &dyn View| accounts::sessions_of(view, caller.account_id(), SESSIONS_MAX);
    let read = consistency::read(&state, &headers, None, Consistency::Local, get).await?;
    let open = |session: Session| api::OpenSession {
        id: session.id.to_string(),
        opened_at: format::time(session.opened_at),
        last_used_at: format::time(last_use(&state, &session)),
        current: session.id == caller.0.session_id,
        device: session.device.unwrap_or_default(),
    };
    let items = read.value.into_iter().map(open).collect();
    Ok(ApiResponse::ok(&List { items, has_more: false, next_cursor: None }).at(read.index))
}

/// End a session of the caller.
///
/// Its tokens are rejected on every node from now on.
#[utoipa::path(delete, path = "/v1/sessions/{id}", operation_id = "end_session", tag = "sessions", security(("bearer" = [])),
    params(("id" = String, Path, description = "`ses_…`")), responses(
    (status = 204, description = "The session has ended."),
    (status = 404, description = "`not_found`", body = rest::Problem, content_type = "application/problem+json"),
    Problems,
))]
pub async fn end_session(
    State(state): State<AppState>,
    caller: Caller,
    Path(id): Path<String>,
    context: Context,
) -> Result<ApiResponse, Problem> {
    state.require(Feature::SessionList)?;
    let missing = || Problem::not_found("session");
    let session_id: SessionId = id.parse().map_err(|_| missing())?;
    let found = consistency::read_existing(&state, |view| accounts::active_session(view, session_id)).await?;
    if found.is_none_or(|(session, _)| session.account_id != caller.account_id()) {
        return Err(missing());
    }
    let (_, index) = state.propose(&context.request_id, SignOut { session_id }).await?;
    state.auth.invalidate_session(session_id);
    Ok(ApiResponse::no_content().at(index))
}

/// Close the caller's account permanently.
///
/// All its sessions and API keys are revoked, and its email address can be used again. Its follows, notifications,
/// followers and webhook endpoints are deleted within minutes. Orders and receipts are kept for accounting, without
/// personal data. Paid orders are still shipped.
#[utoipa::path(delete, path = "/v1/me", operation_id = "close_account", tag = "accounts", security(("bearer" = [])), responses(
    (status = 204, description = "The account is closed."),
    (status = 403, description = "`sign_in_again`", body = rest::Problem, content_type = "application/problem+json"),
    (status = 409, description = "`wrong_status`: it has drops that have not ended, orders to ship, or a balance of real money that is not settled.", body = rest::Problem, content_type = "application/problem+json"),
    Problems,
))]
pub async fn close(State(state): State<AppState>, caller: Caller, context: Context) -> Result<ApiResponse, Problem> {
    state.require(Feature::AccountManagement)?;
    caller.ensure_recent(&state).await?;
    close_account(&state, &context, None, caller.account_id()).await
}

/// Closes an account; `by` is the operator who does it, if any.
///
/// Rejects with `wrong_status` while buyers wait for its drops or parcels and, unless an operator closes it, while its
/// balance is not settled.
pub async fn close_account(
    state: &AppState,
    context: &Context,
    by: Option<OperatorIdentity>,
    account_id: AccountId,
) -> Result<ApiResponse, Problem> {
    ensure_no_open_business(state, account_id, by.is_some()).await?;
    let command = Close { account_id };
    let (_, index) = state.propose_as(&context.request_id, by, command).await?;
    state.auth.invalidate_account(account_id);
    Ok(ApiResponse::no_content().at(index))
}

async fn ensure_no_open_business(state: &AppState, creator: AccountId, by_operator: bool) -> Result<(), Problem> {
    state.backend.linearizable().await?;
    let (filter, mut before) = (Filter { creator: Some(creator), ..Filter::default() }, None);
    loop {
        let drops = read_state(&*state.backend, |view| drops::list(view, filter, before, DROPS_PER_READ))?.value;
        let Some(oldest) = drops.last() else { break };
        before = Some(oldest.id);
        for drop in &drops {
            if drop.stage() != Stage::Ended {
                return Err(Problem::new(&error_codes::WRONG_STATUS, text("detail-end-drops-first")));
            }
            if has_parcels_to_send(state, drop).await? {
                let product = read_state(&*state.backend, |view| products::get(view, drop.product_id))?.value;
                let name = product.map(|product| product.name).unwrap_or_default();
                let detail = text("detail-send-parcels-first").with("name", name);
                return Err(Problem::new(&error_codes::WRONG_STATUS, detail));
            }
        }
    }
    if !by_operator {
        super::earnings::ensure_settled(state, creator).await?;
    }
    // The search takes long where there are many orders. Meanwhile a program may have scheduled a drop.
    state.backend.linearizable().await?;
    let newest = read_state(&*state.backend, |view| drops::list(view, filter, None, DROPS_PER_READ))?.value;
    match newest.iter().all(|drop| drop.stage() == Stage::Ended) {
        true => Ok(()),
        false => Err(Problem::new(&error_codes::WRONG_STATUS, text("detail-end-drops-first"))),
    }
}

/// Sets the address of an account, and returns the log index. `verified` if its owner has opened a link there.
async fn set_email(
    state: &AppState,
    context: &Context,
    account_id: AccountId,
    email: String,
    verified: bool,
) -> Result<u64, Problem> {
    // The state machine knows only the canonical spelling. The account itself may be stored under an older one.
    if may_have_legacy_spelling(&email) {
        state.backend.linearizable().await?;
        let owner = read_state(&*state.backend, |view| find_account(view, &email))?.value;
        if owner.is_some_and(|owner| owner.id != account_id) {
            return Err(Rejection::Accounts(accounts::Rejection::EmailTaken).into());
        }
    }
    let command = ChangeEmail { account_id, email, verified, secret: ids::mail_secret() };
    let (_, index) = state.propose(&context.request_id, command).await?;
    Ok(index)
}

/// When a session was opened or refreshed last: its end is that much later. The lifetime may have been configured
/// differently then.
fn last_use(state: &AppState, session: &Session) -> Timestamp {
    let refreshed_at = Timestamp(session.expires_at.0.saturating_sub(state.auth.options.session_ms));
    refreshed_at.min(state.now()).max(session.opened_at)
}
