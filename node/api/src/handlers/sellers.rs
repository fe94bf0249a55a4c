//! Applications to sell, and the names of creators.

use axum::extract::{Path, State};
use http::HeaderMap;
use livedrop_domain::people::accounts::{self, Account, Role};
use livedrop_domain::people::sellers::{
    self, Application, ApplicationState, Apply, CreatorName, Decide, IndexNames, MESSAGE_MAX, NAMES_MAX, NameKeys,
    Position, REASON_MAX, Rejection,
};
use livedrop_domain::{AccountId, FatalError, View};
use livedrop_proto::rest::{Consistency, sellers as api};
use livedrop_proto::{input, rest};
use livedrop_translations::text;

use super::accounts::{load_account, validate_display_name};
use crate::body::Json;
use crate::context::Context;
use crate::middleware::identity::{Caller, Operator};
use crate::pagination::{Cursor, Paged};
use crate::problem::Problem;
use crate::response::ApiResponse;
use crate::validation::Validator;
use crate::{AppState, consistency, error_codes};
use livedrop_serializers::format;
use livedrop_workers::name_keys::{look_alike, name_keys};

/// The options of `[sellers]` that these routes need.
#[derive(Debug, Clone)]
pub struct SellerPolicy {
    /// Whether new creators need approval, and their names must differ.
    pub requires_approval: bool,
    /// Whether only a creator and operators can list its followers.
    pub hides_followers: bool,
    /// Who may take payments outside the shop.
    pub outside_payments: AllowedSellers,
}

/// The creators to whom the operator has given a permission.
#[derive(Debug, Clone)]
pub enum AllowedSellers {
    All,
    Listed(Vec<AccountId>),
}

impl AllowedSellers {
    pub const NONE: Self = AllowedSellers::Listed(Vec::new());

    fn from_option(entries: &[String]) -> Self {
        if entries.iter().any(|entry| entry == "all") {
            return AllowedSellers::All;
        }
        AllowedSellers::Listed(entries.iter().filter_map(|id| id.parse().ok()).collect())
    }

    pub fn contains(&self, id: AccountId) -> bool {
        match self {
            AllowedSellers::All => true,
            AllowedSellers::Listed(ids) => ids.contains(&id),
        }
    }
}

impl From<&livedrop_config::Sellers> for SellerPolicy {
    fn from(options: &livedrop_config::Sellers) -> Self {
        SellerPolicy {
            requires_approval: options.approval == livedrop_config::SellerApproval::Required,
            hides_followers: !options.public_followers,
            outside_payments: AllowedSellers::from_option(&options.outside_payments),
        }
    }
}

/// Read the caller's application to sell.
pub async fn own(
    State(state): State<AppState>,
    caller: Caller,
    headers: HeaderMap,
) -> Result<ApiResponse<api::Application>, Problem> {
    let account = load_account(&state, caller.account_id()).await?;
    let get = |view: &dyn View| sellers::seller(view, account.id);
    let read = consistency::read(&state, &headers, None, Consistency::Local, get).await?;
    Ok(ApiResponse::ok(&application_shape(&state, &account, read.value.application)).at(read.index))
}

/// Apply to sell.
pub async fn apply(
    State(state): State<AppState>,
    caller: Caller,
    context: Context,
    Json(body): Json<api::NewApplication>,
) -> Result<ApiResponse<api::Application>, Problem> {
    caller.ensure_not_vouched(&state).await?;
    let account_id = caller.account_id();
    let display_name = match body.display_name {
        Some(name) => name,
        None => load_account(&state, account_id).await?.display_name,
    };
    let mut validator = Validator::default();
    validate_display_name(&mut validator, &display_name, "/display_name");
    let message = checked_text(&mut validator, &body.message.unwrap_or_default(), 0..=MESSAGE_MAX, "/message");
    validator.finish()?;
    let name_keys = required_name_keys(&state, &context, &display_name).await?;
    let command = Apply { account_id, display_name, message, name_keys, keep: Some(caller.0.session_id) };
    let ((account, application), index) = state.propose(&context.request_id, command).await?;
    state.auth.invalidate_account(account_id);
    Ok(ApiResponse::ok(&application_shape(&state, &account, application)).at(index))
}

/// List the applications that wait for a decision, oldest first.
pub async fn list(
    State(state): State<AppState>,
    _: Operator,
    paged: Paged<Position>,
) -> Result<ApiResponse<rest::List<api::Application>>, Problem> {
    let get = |view: &dyn View| {
        let mut found = Vec::new();
        for (id, application) in
            sellers::pending_applications(view, paged.request.after.as_ref(), paged.request.fetch_limit())?
        {
            let position = application.position(id);
            let account = accounts::get(view, id)?;
            found.extend(account.map(|account| (position, application_shape(&state, &account, Some(application)))));
        }
        Ok(found)
    };
    let read = paged.read_latest(&state, get).await?;
    Ok(paged.respond(read.value).at(read.index))
}

/// Read the application of any account.
pub async fn read(
    State(state): State<AppState>,
    _: Operator,
    Path(id): Path<String>,
    headers: HeaderMap,
) -> Result<ApiResponse<api::Application>, Problem> {
    let (account, application) =
        load_applicant(&state, &headers, &id).await?.ok_or_else(|| Problem::not_found("account"))?;
    Ok(ApiResponse::ok(&application_shape(&state, &account, application)))
}

/// Approve or decline an application.
pub async fn decide(
    State(state): State<AppState>,
    Operator(by): Operator,
    Path(id): Path<String>,
    context: Context,
    headers: HeaderMap,
    Json(body): Json<api::ApplicationDecision>,
) -> Result<ApiResponse<api::Application>, Problem> {
    let (mut validator, shortest) = (Validator::default(), usize::from(!body.approved));
    let reason = checked_text(&mut validator, &body.reason.unwrap_or_default(), shortest..=REASON_MAX, "/reason");
    validator.finish()?;
    let missing = || Problem::missing("detail-no-application");
    let (account, application) = load_applicant(&state, &headers, &id).await?.ok_or_else(missing)?;
    if application.is_none() {
        if !body.approved || account.role != Role::Creator {
            return Err(missing());
        }
        state.require(livedrop_domain::Feature::AccountQuotas)?;
    }
    index_names(&state, &context).await?;
    let command = Decide { applicant: creator_name(account), is_approved: body.approved, reason };
    // The name is not a field of this request.
    let explain = |problem: Problem| match problem.code().name == error_codes::INVALID_REQUEST.name {
        true => Problem::new(&error_codes::WRONG_STATUS, text("detail-applicant-name-taken")),
        false => problem,
    };
    let decided = state.propose_as(&context.request_id, Some(by), command).await;
    let ((account, application), index) = decided.map_err(explain)?;
    Ok(ApiResponse::ok(&application_shape(&state, &account, application)).at(index))
}

async fn load_applicant(
    state: &AppState,
    headers: &HeaderMap,
    id: &str,
) -> Result<Option<(Account, Option<Application>)>, Problem> {
    let Ok(id) = id.parse::<AccountId>() else { return Ok(None) };
    let get = |view: &dyn View| Ok((accounts::get(view, id)?, sellers::seller(view, id)?.application));
    let (account, application) = consistency::read(state, headers, None, Consistency::Linearizable, get).await?.value;
    Ok(account.map(|account| (account, application)))
}

/// The keys by which the state machine compares a creator's name with the others; `None` if the shop requires no
/// approval. Rejects the name of the shop.
pub async fn required_name_keys(state: &AppState, context: &Context, name: &str) -> Result<Option<NameKeys>, Problem> {
    if !state.sellers.requires_approval {
        return Ok(None);
    }
    if look_alike(name, state.site.shop_name()) {
        return Err(Problem::field("/display_name", text("field-name-of-shop")));
    }
    index_names(state, context).await?;
    Ok(Some(name_keys(name)))
}

/// Supplies the keys of all creators' names that have none. Usually there is nothing to do.
async fn index_names(state: &AppState, context: &Context) -> Result<(), Problem> {
    let unindexed = |view: &dyn View| {
        let ids = sellers::unindexed_creators(view, NAMES_MAX)?;
        ids.into_iter().filter_map(|id| accounts::get(view, id).transpose()).collect::<Result<Vec<_>, FatalError>>()
    };
    let mut index = state.backend.linearizable().await?;
    loop {
        let creators = consistency::read_after(state, index, unindexed).await?.value;
        if creators.is_empty() {
            return Ok(());
        }
        let names = creators.into_iter().map(creator_name).collect();
        ((), index) = state.propose(&context.request_id, IndexNames { names }).await?;
    }
}

fn creator_name(account: Account) -> CreatorName {
    CreatorName { account_id: account.id, keys: name_keys(&account.display_name), name: account.display_name }
}

/// A text of several lines without surrounding space. Other control characters are recorded as an error.
pub fn checked_text(
    validator: &mut Validator,
    typed: &str,
    length: std::ops::RangeInclusive<usize>,
    pointer: &str,
) -> String {
    let text = input::trim_invisible(typed).replace("\r\n", "\n");
    validator.line(&text.replace(['\n', '\t'], " "), length, pointer);
    text
}

fn application_shape(state: &AppState, account: &Account, application: Option<Application>) -> api::Application {
    let status = match application.as_ref().map(|application| application.state) {
        Some(ApplicationState::Pending) => api::ApplicationStatus::Pending,
        Some(ApplicationState::Declined) => api::ApplicationStatus::Declined,
        None if account.role != Role::Creator => api::ApplicationStatus::NotApplied,
        Some(ApplicationState::Approved) | None => api::ApplicationStatus::Approved,
    };
    let application = application.as_ref();
    api::Application::builder()
        .account_id(account.id.to_string())
        .display_name(account.display_name.clone())
        .email(account.email.clone())
        .email_verified(account.email_verified_at.is_some())
        .status(status)
        .approval_required(state.sellers.requires_approval)
        .outside_payments(account.role == Role::Creator && state.sellers.outside_payments.contains(account.id))
        .maybe_message(application.map(|it| it.message.clone()).filter(|message| !message.is_empty()))
        .maybe_applied_at(application.map(|it| format::time(it.applied_at)))
        .maybe_decided_at(application.and_then(|it| it.decided_at).map(format::time))
        .maybe_reason(application.and_then(|it| it.reason.clone()))
        .build()
}

impl Cursor for Position {
    const KIND: u8 = b'S';

    fn to_bytes(&self) -> Vec<u8> {
        self.0.clone()
    }

    fn from_bytes(bytes: &[u8]) -> Option<Self> {
        Some(Position(bytes.to_vec()))
    }
}

pub fn problem(rejection: &Rejection) -> Problem {
    match rejection {
        Rejection::BadField => Problem::field("", text("field-out-of-range")),
        Rejection::NotFound => Problem::missing("detail-no-subject"),
        Rejection::NameTaken => Problem::field("/display_name", text("field-name-taken")),
        Rejection::NotApproved => Problem::new(&error_codes::SELLER_NOT_APPROVED, text("detail-not-approved")),
        Rejection::OverQuota { used_bytes, quota_bytes } => {
            let detail = text("detail-quota-reached").with("used", used_bytes.div_ceil(1 << 20));
            let problem = Problem::new(&error_codes::QUOTA_REACHED, detail.with("quota", quota_bytes >> 20));
            if *quota_bytes < sellers::QUOTA_BYTES { problem.add_detail(text("detail-raise-quota")) } else { problem }
        }
        Rejection::CannotApply => {
            Problem::new(&error_codes::FORBIDDEN, text("detail-cannot-apply")).refer_to_operator()
        }
        Rejection::AlreadyApproved => Problem::new(&error_codes::WRONG_STATUS, text("detail-already-approved")),
        Rejection::Renamed => Problem::new(&error_codes::WRONG_STATUS, text("detail-applicant-renamed")),
    }
}
