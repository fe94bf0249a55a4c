//! Import of accounts and followers from another system.

use axum::extract::State;
use livedrop_domain::AccountId;
use livedrop_domain::people::accounts::{self, IMPORT_MAX, Import};
use livedrop_domain::people::follows;
use livedrop_proto::input;
use livedrop_proto::rest::admin as api;
use livedrop_proto::rest::follows as follows_shape;

use super::accounts::role_of;
use crate::AppState;
use crate::auth::is_hash;
use crate::body::{Json, Params};
use crate::context::Context;
use crate::handlers::accounts::{find_account, has_legacy_spelling, may_have_legacy_spelling, validate_names};
use crate::ids;
use crate::middleware::idempotency::OptionalIdempotencyKey;
use crate::middleware::identity::Operator;
use crate::problem::Problem;
use crate::response::ApiResponse;
use crate::validation::Validator;
use livedrop_consensus::backend::read_state;

/// Import accounts.
pub async fn accounts(
    State(state): State<AppState>,
    Operator(by): Operator,
    idempotency: OptionalIdempotencyKey,
    Params(query): Params<api::ImportedFrom>,
    context: Context,
    Json(body): Json<api::ImportAccounts>,
) -> Result<ApiResponse<api::ImportedAccounts>, Problem> {
    let verified = query.verified.filter(|is_known| *is_known);
    let mut validator = Validator::default();
    validator.ensure(body.accounts.len() <= IMPORT_MAX, "/accounts", format!("must be at most {IMPORT_MAX}"));
    let accounts = body.accounts.into_iter().enumerate();
    let accounts: Vec<_> =
        accounts.filter_map(|(at, account)| validate_account(&state, &mut validator, at, account)).collect();
    validator.finish()?;
    let brought = accounts.len();
    let accounts = without_older_forms(&state, accounts).await?;
    let known = (brought - accounts.len()) as u32;
    let (accounts::ImportCounts { added, taken }, index) =
        idempotency.propose_as(&state, &context, by, Import { accounts, verified }).await?;
    Ok(ApiResponse::ok(&api::ImportedAccounts { added, taken: taken + known }).at(index))
}

/// Import followers of a creator.
pub async fn followers(
    State(state): State<AppState>,
    Operator(by): Operator,
    idempotency: OptionalIdempotencyKey,
    context: Context,
    Json(body): Json<follows_shape::ImportFollowers>,
) -> Result<ApiResponse<follows_shape::ImportedFollowers>, Problem> {
    let mut validator = Validator::default();
    let creator_id: Option<AccountId> =
        validator.require(body.creator_id.parse().ok(), "/creator_id", "must be `usr_…`");
    validator.ensure(
        body.followers.len() <= follows::IMPORT_MAX,
        "/followers",
        format!("must be at most {}", follows::IMPORT_MAX),
    );
    let (mut followers, mut addresses) = (Vec::with_capacity(body.followers.len()), Vec::new());
    for (at, named) in body.followers.iter().enumerate() {
        match input::normalize_email(named) {
            Ok(address) => addresses.push(address),
            Err(_) => {
                let detail = "must be `usr_…` or an email address";
                followers.extend(validator.require(
                    named.parse::<AccountId>().ok(),
                    &format!("/followers/{at}"),
                    detail,
                ));
            }
        }
    }
    validator.finish()?;
    let creator_id = creator_id.ok_or_else(|| Problem::not_found("creator"))?;
    let by_address = account_ids_by_email(&state, &addresses).await?;
    let without_account = (addresses.len() - by_address.len()) as u32;
    followers.extend(by_address);
    let (follows::ImportCounts { added, already, unknown, refused }, index) =
        idempotency.propose_as(&state, &context, by, follows::Import { creator_id, followers }).await?;
    let unknown = unknown + without_account;
    Ok(ApiResponse::ok(&follows_shape::ImportedFollowers { added, already, unknown, refused }).at(index))
}

fn validate_account(
    state: &AppState,
    validator: &mut Validator,
    at: usize,
    account: api::ImportedAccount,
) -> Option<accounts::ImportedAccount> {
    let api::ImportedAccount { id, email, display_name, role, password_hash } = account;
    let pointer = |field: &str| format!("/accounts/{at}/{field}");
    let email = validate_names(validator, &email, &display_name, |field| pointer(field));
    let hash_fits = password_hash.as_deref().is_none_or(is_hash);
    validator.ensure(hash_fits, &pointer("password_hash"), "must be an argon2id hash in PHC string format");
    let account_id = match id {
        Some(id) => validator.require(id.parse().ok(), &pointer("id"), "must be `usr_…`")?,
        None => ids::account(state.now()),
    };
    let password_hash = password_hash.unwrap_or_default();
    Some(accounts::ImportedAccount { account_id, email: email?, display_name, role: role_of(role), password_hash })
}

/// Leaves out accounts that are stored under an older spelling of their e-mail address.
async fn without_older_forms(
    state: &AppState,
    mut accounts: Vec<accounts::ImportedAccount>,
) -> Result<Vec<accounts::ImportedAccount>, Problem> {
    if accounts.iter().any(|new| may_have_legacy_spelling(&new.email)) {
        state.backend.linearizable().await?;
        let known = read_state(&*state.backend, |view| {
            let mut known = Vec::with_capacity(accounts.len());
            for new in &accounts {
                known.push(has_legacy_spelling(view, &new.email)?);
            }
            Ok(known)
        })?;
        let mut known = known.value.into_iter();
        accounts.retain(|_| known.next() == Some(false));
    }
    Ok(accounts)
}

/// The ids of the accounts with these e-mail addresses.
async fn account_ids_by_email(state: &AppState, addresses: &[String]) -> Result<Vec<AccountId>, Problem> {
    if addresses.is_empty() {
        return Ok(Vec::new());
    }
    // The accounts may have been imported through another node a moment ago.
    state.backend.linearizable().await?;
    let found = read_state(&*state.backend, |view| {
        let mut ids = Vec::with_capacity(addresses.len());
        for address in addresses {
            ids.extend(find_account(view, address)?.map(|account| account.id));
        }
        Ok(ids)
    })?;
    Ok(found.value)
}
