//! Account management for operators.

use axum::extract::{OriginalUri, Path, State};
use http::HeaderMap;
use livedrop_domain::people::accounts::{
    self, Account, ChangePassword, CorrectEmail, Disable, Enable, Role, SetRole, SetSecondFactor, SignOutEverywhere,
};
use livedrop_domain::{AccountId, FatalError, OrderId, TypedCommand, View};
use livedrop_proto::rest;
use livedrop_proto::rest::accounts as accounts_shape;
use livedrop_proto::rest::admin as api;

use crate::auth::PASSWORD_LENGTH;
use crate::body::{Json, Params};
use crate::consistency;
use crate::context::Context;
use crate::handlers::accounts::{NewAccount, ensure_no_legacy_spelling, hash_password, register};
use crate::handlers::guests::checked_email;
use crate::handlers::own_account::close_account;
use crate::middleware::idempotency::OptionalIdempotencyKey;
use crate::middleware::identity::Operator;
use crate::pagination::{PageRequest, Paged};
use crate::problem::Problem;
use crate::response::ApiResponse;
use crate::validation::Validator;
use crate::{AppState, ids};
use livedrop_serializers::format;
use livedrop_serializers::order_json::order_with_buyer;

/// Create an account with any role.
pub async fn create(
    State(state): State<AppState>,
    Operator(by): Operator,
    idempotency: OptionalIdempotencyKey,
    context: Context,
    Json(body): Json<api::AdminCreateAccount>,
) -> Result<ApiResponse<accounts_shape::Account>, Problem> {
    let api::AdminCreateAccount { email, password, display_name, role } = body;
    let new = NewAccount { email, password, display_name, role: role_of(role), language: None };
    register(&state, &context, context.wait_limit(), Some(by), idempotency, new).await
}

/// List all accounts, oldest first.
pub async fn list(
    State(state): State<AppState>,
    _: Operator,
    OriginalUri(uri): OriginalUri,
    Params(query): Params<api::ListAccounts>,
    headers: HeaderMap,
) -> Result<ApiResponse<rest::List<api::AdminAccount>>, Problem> {
    let request = PageRequest::<AccountId>::new(query.limit, query.cursor.as_deref())?;
    let get = |view: &dyn View| match &query.email {
        Some(email) => Ok(crate::handlers::accounts::find_account(view, email)?.into_iter().collect()),
        None => accounts::list(view, request.after, request.fetch_limit()),
    };
    let read = consistency::read(&state, &headers, query.consistency, rest::Consistency::Local, get).await?;
    let found = read.value.iter().map(|account| (account.id, account_shape(account))).collect();
    Ok(request.respond(&uri, found).at(read.index))
}

/// List the orders of any account, newest first.
pub async fn orders(
    State(state): State<AppState>,
    _: Operator,
    Path(id): Path<String>,
    paged: Paged<OrderId>,
) -> Result<ApiResponse<rest::List<rest::models::Order>>, Problem> {
    let buyer = find_account(&state, &id).await?.id;
    let (after, limit) = (paged.request.after, paged.request.fetch_limit());
    let get = |view: &dyn View| {
        let found = livedrop_domain::selling::orders::of_buyer(view, buyer, after, limit)?;
        let listed = found.iter().map(|order| Ok((order.id, order_with_buyer(view, order, None, None)?)));
        listed.collect::<Result<Vec<_>, FatalError>>()
    };
    let read = paged.read(&state, get).await?;
    Ok(paged.respond(read.value).declared_as().at(read.index))
}

/// Read an account.
pub async fn read(
    State(state): State<AppState>,
    _: Operator,
    Path(id): Path<String>,
) -> Result<ApiResponse<api::AdminAccount>, Problem> {
    state.backend.linearizable().await?;
    let account = find_account(&state, &id).await?;
    Ok(ApiResponse::ok(&account_shape(&account)))
}

/// Change the role of an account.
pub async fn set_role(
    State(state): State<AppState>,
    operator: Operator,
    context: Context,
    Path(id): Path<String>,
    Json(body): Json<api::SetRole>,
) -> Result<ApiResponse<api::AdminAccount>, Problem> {
    let (account_id, role) = (find_open_account(&state, &id).await?.id, role_of(body.role));
    change_response(&state, &context, &operator, SetRole { account_id, role }).await
}

/// Set a new password and close all sessions of an account.
pub async fn set_password(
    State(state): State<AppState>,
    operator: Operator,
    context: Context,
    Path(id): Path<String>,
    Json(body): Json<api::SetPassword>,
) -> Result<ApiResponse<()>, Problem> {
    let mut validator = Validator::default();
    validator.length(&body.password, PASSWORD_LENGTH, "/password");
    validator.finish()?;
    let account = find_open_account(&state, &id).await?;
    let (wait_limit, name) = (context.wait_limit(), &account.display_name);
    let password_hash = hash_password(&state, wait_limit, body.password, &account.email, name).await?;
    let change =
        ChangePassword { account_id: account.id, password_hash, keep: None, password_check: None, by_mail: None };
    let (_, index) = change_account(&state, &context, &operator, change).await?;
    // Earlier failures say nothing about the new password, and its owner should not have to wait.
    state.reset_login_failures(&account.email).await;
    Ok(ApiResponse::no_content().at(index))
}

/// Correct the mistyped email address of an account.
pub async fn correct_email(
    State(state): State<AppState>,
    operator: Operator,
    context: Context,
    Path(id): Path<String>,
    Json(body): Json<accounts_shape::NewEmail>,
) -> Result<ApiResponse<api::AdminAccount>, Problem> {
    state.ensure_mail()?;
    let email = checked_email(&body.email)?;
    let account_id = find_open_account(&state, &id).await?.id;
    ensure_no_legacy_spelling(&state, &email).await?;
    // No session has this id, so none stays open: the owner of the mistyped address may have one.
    let keep = ids::session(state.now());
    let command = CorrectEmail { account_id, email, keep, mail_id: ids::mail(state.now()) };
    change_response(&state, &context, &operator, command).await
}

/// Turn off two-factor authentication for an account.
pub async fn remove_second_factor(
    State(state): State<AppState>,
    operator: Operator,
    context: Context,
    Path(id): Path<String>,
) -> Result<ApiResponse<()>, Problem> {
    let account_id = find_open_account(&state, &id).await?.id;
    let command = SetSecondFactor { account_id, required: false, totp: None };
    let (_, index) = change_account(&state, &context, &operator, command).await?;
    Ok(ApiResponse::no_content().at(index))
}

/// Close all sessions of an account.
pub async fn sign_out(
    State(state): State<AppState>,
    operator: Operator,
    context: Context,
    Path(id): Path<String>,
) -> Result<ApiResponse<()>, Problem> {
    let account_id = find_open_account(&state, &id).await?.id;
    let everywhere = SignOutEverywhere { account_id, except: None };
    let (_, index) = change_account(&state, &context, &operator, everywhere).await?;
    Ok(ApiResponse::no_content().at(index))
}

/// Disable an account.
pub async fn disable(
    State(state): State<AppState>,
    operator: Operator,
    context: Context,
    Path(id): Path<String>,
) -> Result<ApiResponse<api::AdminAccount>, Problem> {
    let account_id = find_open_account(&state, &id).await?.id;
    change_response(&state, &context, &operator, Disable { account_id }).await
}

/// Enable a disabled account.
pub async fn enable(
    State(state): State<AppState>,
    operator: Operator,
    context: Context,
    Path(id): Path<String>,
) -> Result<ApiResponse<api::AdminAccount>, Problem> {
    let account_id = find_open_account(&state, &id).await?.id;
    change_response(&state, &context, &operator, Enable { account_id }).await
}

/// Close an account on its owner's behalf.
pub async fn close(
    State(state): State<AppState>,
    Operator(by): Operator,
    context: Context,
    Path(id): Path<String>,
) -> Result<ApiResponse<()>, Problem> {
    let account_id = find_account(&state, &id).await?.id;
    close_account(&state, &context, Some(by), account_id).await
}

async fn change_response(
    state: &AppState,
    context: &Context,
    operator: &Operator,
    command: impl TypedCommand<Reply = Account>,
) -> Result<ApiResponse<api::AdminAccount>, Problem> {
    let (account, index) = change_account(state, context, operator, command).await?;
    Ok(ApiResponse::ok(&account_shape(&account)).at(index))
}

/// Changes an account and drops its cached tokens on this node. Other nodes do so when they apply the event.
async fn change_account(
    state: &AppState,
    context: &Context,
    Operator(by): &Operator,
    command: impl TypedCommand<Reply = Account>,
) -> Result<(Account, u64), Problem> {
    let (account, index) = state.propose_as(&context.request_id, Some(by.clone()), command).await?;
    state.auth.invalidate_account(account.id);
    Ok((account, index))
}

async fn find_account(state: &AppState, id: &str) -> Result<Account, Problem> {
    let missing = || Problem::not_found("account");
    let id: AccountId = id.parse().map_err(|_| missing())?;
    consistency::read_existing(state, |view| accounts::get(view, id)).await?.ok_or_else(missing)
}

/// An account that can be changed: a closed one stays as it is.
async fn find_open_account(state: &AppState, id: &str) -> Result<Account, Problem> {
    let account = find_account(state, id).await?;
    if account.closed_at.is_some() { Err(Problem::not_found("account")) } else { Ok(account) }
}

fn account_shape(account: &Account) -> api::AdminAccount {
    api::AdminAccount {
        id: account.id.to_string(),
        email: account.email.clone(),
        display_name: account.display_name.clone(),
        role: format::role_shape(account.role),
        created_at: format::time(account.created_at),
        disabled_at: account.disabled_at.map(format::time),
        closed_at: account.closed_at.map(format::time),
        email_blocked_at: account.email_refused_at.map(format::time),
        external_id: account.external_id.clone(),
    }
}

pub fn role_of(role: accounts_shape::Role) -> Role {
    match role {
        accounts_shape::Role::Buyer => Role::Buyer,
        accounts_shape::Role::Creator => Role::Creator,
        accounts_shape::Role::Operator => Role::Operator,
    }
}
