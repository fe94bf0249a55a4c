//! The caller's own account: name, language, e-mail address and sessions, and closing it.
//!
//! A new address counts once its owner has opened the link that was sent there. The former one gets a mail with a link
//! that restores it, and still works for a week.

use axum::extract::{Path, State};
use livedrop_domain::catalogue::products;
use livedrop_domain::notifying::messaging::{self, Kind};
use livedrop_domain::people::accounts::{self, ChangeEmail, Close, Edit, RestoreEmail, Session, SignOut};
use livedrop_domain::selling::drops::{self, Filter, Stage};
use livedrop_domain::{AccountId, OperatorIdentity, Rejection, SessionId, Timestamp, View};
use livedrop_proto::rest::List;
use livedrop_proto::rest::accounts as api;
use livedrop_translations::{Language, text};

use super::accounts::{account_shape, find_account, may_have_legacy_spelling, validate_display_name, validate_email};
use super::drops::parcels::has_parcels_to_send;
use super::messaging::{link_ended, open_link, propose_mail};
use super::sales::pickups::has_pickups_to_come;
use crate::body::Json;
use crate::context::Context;
use crate::middleware::identity::Caller;
use crate::middleware::takedown;
use crate::pagination::Paged;
use crate::problem::Problem;
use crate::response::ApiResponse;
use crate::validation::Validator;
use crate::{AppState, consistency, error_codes, ids};
use livedrop_consensus::backend::read_state;
use livedrop_serializers::format;
use livedrop_workers::links::{self, Purpose};

/// Drops that are read at once.
const DROPS_PER_READ: usize = 100;

/// Change the caller's name or language.
pub async fn edit(
    State(state): State<AppState>,
    caller: Caller,
    context: Context,
    Json(body): Json<api::EditAccount>,
) -> Result<ApiResponse<api::Account>, Problem> {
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
            takedown::ensure_may_leave(&state, account_id).await?;
            super::sellers::required_name_keys(&state, &context, name).await?
        }
        _ => None,
    };
    let edit = Edit { account_id, display_name, language };
    let (account, index) = match name_keys {
        Some(name_keys) => {
            state.propose(&context.request_id, livedrop_domain::people::sellers::Rename { edit, name_keys }).await?
        }
        None => state.propose(&context.request_id, edit).await?,
    };
    Ok(ApiResponse::ok(&account_shape(&account)).at(index))
}

/// Change the caller's email address.
pub async fn change_email(
    State(state): State<AppState>,
    caller: Caller,
    context: Context,
    Json(body): Json<api::NewEmail>,
) -> Result<ApiResponse<()>, Problem> {
    caller.ensure_recent(&state).await?;
    let mut validator = Validator::default();
    let email = validate_email(&mut validator, &body.email, "/email");
    validator.finish()?;
    let (account_id, email) = (caller.account_id(), email.expect("invalid addresses were rejected"));
    let account = super::accounts::load_account(&state, account_id).await?;
    if account.is_guest() {
        return Err(Rejection::Accounts(accounts::Rejection::Guest).into());
    }
    if account.follows_site() {
        return Err(Rejection::Accounts(accounts::Rejection::EmailFollowsSite).into());
    }
    takedown::ensure_may_leave(&state, account_id).await?;
    if state.mailer.is_some() {
        state.count_mail_request(context.client).await?;
        return propose_mail(&state, &context, account_id, Kind::NewEmail, Some(email)).await;
    }
    let index = set_email(&state, &context, account_id, email, false).await?;
    Ok(ApiResponse::no_content().at(index))
}

/// Confirm a new email address with the link that was sent to it.
pub async fn confirm_email(
    State(state): State<AppState>,
    Path(token): Path<String>,
    context: Context,
) -> Result<ApiResponse<()>, Problem> {
    state.backend.linearizable().await?;
    let now = state.now();
    // Both are of one state: the link proves only the address that it was sent to, and the next request names another.
    let read = read_state(&*state.backend, |view| {
        let Some(account) = links::open(view, Purpose::NewEmail, &token, now)? else { return Ok(None) };
        let requests = messaging::requests(view, account.id, Kind::NewEmail)?;
        Ok(requests.and_then(|requests| requests.email).map(|email| (account.id, email)))
    })?;
    let (account_id, email) = read.value.ok_or_else(link_ended)?;
    takedown::ensure_may_leave(&state, account_id).await?;
    let index = set_email(&state, &context, account_id, email, true).await?;
    Ok(ApiResponse::no_content().at(index))
}

/// Restore the former email address with the link that was sent to it.
pub async fn undo_email(
    State(state): State<AppState>,
    Path(token): Path<String>,
    context: Context,
) -> Result<ApiResponse<()>, Problem> {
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
pub async fn sessions(
    State(state): State<AppState>,
    caller: Caller,
    paged: Paged<SessionId>,
) -> Result<ApiResponse<List<api::OpenSession>>, Problem> {
    let get =
        |view: &dyn View| accounts::session_page(view, caller.account_id(), paged.request.after, paged.limit_or_most());
    let read = paged.read(&state, get).await?;
    let open = |session: Session| api::OpenSession {
        id: session.id.to_string(),
        opened_at: format::time(session.opened_at),
        last_used_at: format::time(last_use(&state, &session)),
        current: session.id == caller.0.session_id,
        ip_address: session.ip_address().map(|address| address.to_string()),
        device: session.device.unwrap_or_default(),
    };
    let (sessions, next) = read.value;
    Ok(paged.respond_until(sessions.into_iter().map(open).collect(), next).at(read.index))
}

/// End a session of the caller.
pub async fn end_session(
    State(state): State<AppState>,
    caller: Caller,
    Path(id): Path<String>,
    context: Context,
) -> Result<ApiResponse<()>, Problem> {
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
pub async fn close(
    State(state): State<AppState>,
    caller: Caller,
    context: Context,
) -> Result<ApiResponse<()>, Problem> {
    caller.ensure_recent(&state).await?;
    takedown::ensure_may_leave(&state, caller.account_id()).await?;
    close_account(&state, &context, None, caller.account_id()).await
}

/// Closes an account; `by` is the operator who does it, if any.
///
/// Rejects with `wrong_status` while buyers wait for its drops or orders and, unless an operator closes it, while its
/// balance is not settled.
pub async fn close_account(
    state: &AppState,
    context: &Context,
    by: Option<OperatorIdentity>,
    account_id: AccountId,
) -> Result<ApiResponse<()>, Problem> {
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
                let name = drop.options.title.clone().or(product.map(|product| product.name)).unwrap_or_default();
                let detail = text("detail-send-parcels-first").with("name", name);
                return Err(Problem::new(&error_codes::WRONG_STATUS, detail));
            }
        }
    }
    if has_pickups_to_come(state, creator).await? {
        return Err(Problem::new(&error_codes::WRONG_STATUS, text("detail-finish-pickups-first")));
    }
    if !by_operator {
        super::earnings::ensure_settled(state, creator)?;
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
