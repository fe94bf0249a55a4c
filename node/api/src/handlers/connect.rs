//! Creators' own Stripe accounts, and the shop's fee.

use axum::extract::{Path, State};
use livedrop_consensus::backend::read_state;
use livedrop_domain::books::connect::{
    self, Account, FEE_BASIS_POINTS_MAX, Mode, Rejection, SellerTerms, SetFee, Status,
};
use livedrop_domain::books::{payments, sandbox};
use livedrop_domain::people::accounts::{self, Role};
use livedrop_domain::{AccountId, Country, FatalError, Money, View};
use livedrop_payments::connect::{ConnectError, NewAccount, status};
use livedrop_payments::gateway::GatewayError;
use livedrop_proto::rest;
use livedrop_proto::rest::connect as api;
use livedrop_serializers::format;
use livedrop_translations::text;
use tracing::Instrument;

use crate::body::Json;
use crate::context::Context;
use crate::middleware::identity::{Caller, Operator, Seller};
use crate::pagination::{Cursor, Paged};
use crate::problem::{Problem, from_to};
use crate::response::ApiResponse;
use crate::{AppState, consistency, error_codes};

/// The most orders whose open refunds are listed.
const REFUNDING_MAX: usize = 100;

/// Read how the caller's drops are paid.
pub async fn read(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    headers: http::HeaderMap,
) -> Result<ApiResponse<api::SellerPayments>, Problem> {
    consistency::wait_until_fresh(&state, &headers, None, rest::Consistency::Local).await?;
    respond(&state, creator_id)
}

/// Read the status of the caller's account at Stripe again.
pub async fn refresh(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
) -> Result<ApiResponse<api::SellerPayments>, Problem> {
    if let Some(account) = current_account(&state, creator_id).await? {
        state.connect.refresh(&account.id).await?;
    }
    respond_after_change(&state, creator_id).await
}

/// Start or continue the onboarding at Stripe.
pub async fn onboard(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    caller: Caller,
    context: Context,
    Json(body): Json<api::StartOnboarding>,
) -> Result<ApiResponse<api::OnboardingLink>, Problem> {
    let not_used = || Problem::new(&error_codes::WRONG_STATUS, text("connect-detail-not-used"));
    let mode = state.connect.terms.direct.ok_or_else(not_used)?;
    caller.ensure_recent(&state).await?;
    // A country that was removed from the list still has its accounts.
    let own = current_account(&state, creator_id).await?.filter(|it| it.status != Status::Disconnected);
    let is_allowed = |country: &Country| {
        state.connect.countries.contains(country) || own.as_ref().is_some_and(|it| it.country == *country)
    };
    let country = body.country.to_ascii_uppercase().parse().ok().filter(is_allowed).ok_or_else(|| {
        Problem::field("/country", text("connect-field-country").with("countries", countries(&state).join(", ")))
    })?;
    let creator = consistency::read_existing(&state, |view| accounts::get(view, creator_id)).await?;
    let creator = creator.ok_or_else(|| Problem::not_found("creator"))?;
    let new = NewAccount { creator_id, country, email: creator.email, name: creator.display_name };
    // The span puts what Stripe says into the trace of this request.
    let span = tracing::error_span!("onboarding", request_id = context.request_id.as_str());
    let (account_id, url) = state.connect.onboard(mode, &new, &state.public_url).instrument(span).await?;
    Ok(ApiResponse::ok(&api::OnboardingLink::builder().url(url).account_id(account_id).build()))
}

/// Set the status of the caller's sandbox account.
pub async fn review_sandbox_account(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    context: Context,
    Json(body): Json<api::SandboxReview>,
) -> Result<ApiResponse<api::SellerPayments>, Problem> {
    let account = current_account(&state, creator_id).await?.filter(|account| account.mode == Mode::Sandbox);
    let account = account.ok_or_else(|| Problem::missing("connect-detail-no-sandbox"))?;
    let status = match body.status {
        api::ConnectedStatus::Active => Status::Active,
        api::ConnectedStatus::Pending => Status::Pending,
        api::ConnectedStatus::Rejected => Status::Rejected,
        api::ConnectedStatus::Disconnected => Status::Disconnected,
        _ => Status::Restricted,
    };
    state.propose(&context.request_id, sandbox::SetAccountStatus { account_id: account.id.clone(), status }).await?;
    // The sandbox sends no webhook.
    state.connect.refresh(&account.id).await.map_err(|error| Problem::from(error).after_change())?;
    respond_after_change(&state, creator_id).await
}

/// Read how a creator's drops are paid.
pub async fn read_of_creator(
    State(state): State<AppState>,
    _: Operator,
    Path(id): Path<String>,
) -> Result<ApiResponse<api::SellerPayments>, Problem> {
    let creator_id = id.parse().map_err(|_| Problem::not_found("creator"))?;
    state.backend.linearizable().await?;
    let creator = read_state(&*state.backend, |view| accounts::get(view, creator_id))?.value;
    creator.filter(|creator| creator.role == Role::Creator).ok_or_else(|| Problem::not_found("creator"))?;
    respond(&state, creator_id)
}

/// Set a creator's fee rate.
pub async fn set_fee(
    State(state): State<AppState>,
    Operator(operator): Operator,
    Path(id): Path<String>,
    context: Context,
    Json(body): Json<api::CreatorFee>,
) -> Result<ApiResponse<api::SellerPayments>, Problem> {
    let creator_id = id.parse().map_err(|_| Problem::not_found("creator"))?;
    if body.fee_basis_points.is_some_and(|rate| rate > FEE_BASIS_POINTS_MAX) {
        return Err(Problem::field("/fee_basis_points", from_to(0, u64::from(FEE_BASIS_POINTS_MAX))));
    }
    let command = SetFee { creator_id, fee_basis_points: body.fee_basis_points };
    state.propose_as(&context.request_id, Some(operator), command).await?;
    respond_after_change(&state, creator_id).await
}

/// The gateway's id of the last account of a page.
pub struct AccountCursor(String);

impl Cursor for AccountCursor {
    const KIND: u8 = b'%';

    fn to_bytes(&self) -> Vec<u8> {
        self.0.clone().into_bytes()
    }

    fn from_bytes(bytes: &[u8]) -> Option<Self> {
        String::from_utf8(bytes.to_vec()).ok().map(AccountCursor)
    }
}

/// List creators' accounts at the gateway.
pub async fn list_accounts(
    State(state): State<AppState>,
    _: Operator,
    paged: Paged<AccountCursor>,
) -> Result<ApiResponse<rest::List<api::ConnectedAccount>>, Problem> {
    let get = |view: &dyn View| {
        let after = paged.request.after.as_ref().map(|AccountCursor(id)| id.as_str());
        let found = connect::accounts(view, after, paged.request.fetch_limit())?;
        let entry = |account: &Account| Ok((AccountCursor(account.id.clone()), account_shape(view, account)?));
        found.iter().map(entry).collect::<Result<Vec<_>, FatalError>>()
    };
    let read = paged.read(&state, get).await?;
    Ok(paged.respond(read.value).at(read.index))
}

/// The shop's terms for a new drop of a creator.
pub async fn seller_terms(state: &AppState, creator_id: AccountId) -> Result<Option<Box<SellerTerms>>, Problem> {
    let Some(terms) = state.connect.seller_terms() else { return Ok(None) };
    if terms.direct.is_some() {
        refresh_before_opening(state, current_account(state, creator_id).await?).await;
    }
    Ok(Some(terms))
}

/// Reads the status at the gateway, unless it was active a moment ago. If that fails, the recorded status counts.
pub async fn refresh_before_opening(state: &AppState, account: Option<Account>) {
    let Some(account) = account.filter(|it| !it.is_active() || status::is_outdated(it, state.now())) else { return };
    if let Err(error) = state.connect.refresh(&account.id).await {
        tracing::warn!(%error, account_id = account.id, "the status of a creator's account could not be read");
    }
}

async fn current_account(state: &AppState, creator_id: AccountId) -> Result<Option<Account>, Problem> {
    consistency::read_existing(state, |view| own_account(view, state, &connect::seller(view, creator_id)?)).await
}

/// An account of another mode does not count: after the shop goes live, creators onboard again.
fn own_account(view: &dyn View, state: &AppState, seller: &connect::Seller) -> Result<Option<Account>, FatalError> {
    let direct = state.connect.terms.direct;
    Ok(connect::account_of(view, seller)?.filter(|account| direct.is_none_or(|mode| mode == account.mode)))
}

fn countries(state: &AppState) -> Vec<String> {
    state.connect.countries.iter().map(Country::to_string).collect()
}

async fn respond_after_change(
    state: &AppState,
    creator_id: AccountId,
) -> Result<ApiResponse<api::SellerPayments>, Problem> {
    state.backend.linearizable().await.map_err(|error| Problem::from(error).after_change())?;
    respond(state, creator_id)
}

fn respond(state: &AppState, creator_id: AccountId) -> Result<ApiResponse<api::SellerPayments>, Problem> {
    let terms = &state.connect.terms;
    let read = read_state(&*state.backend, |view| {
        let seller = connect::seller(view, creator_id)?;
        let account = own_account(view, state, &seller)?;
        let country = account.as_ref().filter(|_| terms.direct.is_some()).map(|account| account.country);
        let charged_account = account.as_ref().filter(|_| terms.direct.is_some()).map(|account| account.id.as_str());
        let capabilities = payments::capabilities(view, charged_account)?;
        Ok(api::SellerPayments::builder()
            .cards_only(capabilities.is_some_and(|capabilities| capabilities.cards_only.is_some()))
            .payment(if terms.direct.is_some() { api::PaymentRoute::Connect } else { api::PaymentRoute::Shop })
            .fee_basis_points(connect::fee_basis_points(terms, &seller, country))
            .has_own_fee(seller.fee_basis_points.is_some())
            .countries(countries(state))
            .is_sandbox(state.payments.gateway == payments::Gateway::Sandbox)
            .maybe_account(account.as_ref().map(|account| account_shape(view, account)).transpose()?)
            .open_refunds(account.as_ref().map_or(Ok(Vec::new()), |account| open_refunds(view, account))?)
            .build())
    })?;
    Ok(ApiResponse::ok(&read.value).at(read.index))
}

fn open_refunds(view: &dyn View, account: &Account) -> Result<Vec<api::OpenRefund>, FatalError> {
    let mut refunds = Vec::new();
    for payment in payments::refunding_on_account(view, &account.id, REFUNDING_MAX)? {
        refunds.extend(payment.open_refunds().map(|refund| {
            api::OpenRefund::builder()
                .order_id(payment.order_id.to_string())
                .amount(format::money(Money { amount: refund.amount, ..payment.amount }))
                .requested_at(format::time(refund.requested_at))
                .build()
        }));
    }
    Ok(refunds)
}

fn account_shape(view: &dyn View, account: &Account) -> Result<api::ConnectedAccount, FatalError> {
    let book_shape = |book: &sandbox::Book| {
        let money = |amount| format::money(Money { amount, currency: book.currency });
        api::SandboxBook::builder()
            .charged(money(book.charged))
            .refunded(money(book.refunded))
            .fees(money(book.fees))
            .balance(money(book.charged.saturating_sub(book.refunded).saturating_sub(book.fees)))
            .build()
    };
    let in_sandbox = (account.mode == Mode::Sandbox).then(|| sandbox::account(view, &account.id)).transpose()?;
    Ok(api::ConnectedAccount::builder()
        .id(account.id.clone())
        .creator_id(account.creator_id.to_string())
        .country(account.country.to_string())
        .status(status_shape(account.status))
        .checked_at(format::time(account.checked_at))
        .maybe_sandbox_books(in_sandbox.map(|it| it.books.iter().map(book_shape).collect()))
        .build())
}

fn status_shape(status: Status) -> api::ConnectedStatus {
    match status {
        Status::Incomplete => api::ConnectedStatus::Incomplete,
        Status::Pending => api::ConnectedStatus::Pending,
        Status::Active => api::ConnectedStatus::Active,
        Status::Restricted => api::ConnectedStatus::Restricted,
        Status::Rejected => api::ConnectedStatus::Rejected,
        Status::Disconnected => api::ConnectedStatus::Disconnected,
    }
}

pub fn problem(rejection: &Rejection) -> Problem {
    let inactive = |detail| Problem::new(&error_codes::SELLER_ACCOUNT_INACTIVE, text(detail));
    match rejection {
        Rejection::NotFound => Problem::not_found("creator"),
        Rejection::BadField | Rejection::Stale => {
            Problem::new(&error_codes::WRONG_STATUS, text("connect-detail-stale"))
        }
        Rejection::OtherCountry { country } => {
            Problem::field("/country", text("connect-field-other-country").with("country", country.to_string()))
        }
        Rejection::Inactive { status } => {
            let reason = match status {
                None => "connect-about-none",
                Some(Status::Incomplete) => "connect-about-incomplete",
                Some(Status::Pending) => "connect-about-pending",
                Some(Status::Restricted | Status::Active) => "connect-about-restricted",
                Some(Status::Rejected) => "connect-about-rejected",
                Some(Status::Disconnected) => "connect-about-disconnected",
            };
            inactive(reason).add_detail(text("connect-detail-inactive"))
        }
        Rejection::SellerUnavailable => inactive("connect-detail-seller-unavailable"),
    }
}

impl From<ConnectError> for Problem {
    fn from(error: ConnectError) -> Self {
        match error {
            ConnectError::Gateway(GatewayError::Refused { code }) => {
                Problem::new(&error_codes::WRONG_STATUS, text("connect-detail-refused").with("code", code))
                    .refer_to_operator()
            }
            ConnectError::Gateway(GatewayError::AccountRefused) => {
                Problem::new(&error_codes::WRONG_STATUS, text("connect-detail-refused").with("code", "forbidden"))
                    .refer_to_operator()
            }
            ConnectError::Gateway(error) => {
                tracing::warn!(%error, "a request about a creator's account failed");
                Problem::new(&error_codes::GATEWAY_UNAVAILABLE, text("connect-detail-unavailable"))
            }
            ConnectError::Propose(error) => error.into(),
            ConnectError::Rejected(rejection) => (*rejection).into(),
            ConnectError::Fatal(fault) => fault.into(),
        }
    }
}
