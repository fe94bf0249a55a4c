//! Transfers to creators that operators have made outside the shop, and record here.

use axum::extract::{Path, State};
use http::{HeaderMap, StatusCode};
use livedrop_consensus::backend::read_state;
use livedrop_domain::books::earnings::{self, PAYOUT_MAX, Payout, REFERENCE_MAX, RecordPayout, Rejection, VoidPayout};
use livedrop_domain::books::payments::{self, GatewayMode};
use livedrop_domain::{AccountId, Money, View};
use livedrop_proto::rest::earnings as api;
use livedrop_proto::{input, rest};
use livedrop_serializers::format;
use livedrop_translations::text;

use super::{amount_text, find_creator, read_books};
use crate::body::Json;
use crate::caching::if_match;
use crate::context::Context;
use crate::middleware::idempotency::OptionalIdempotencyKey;
use crate::middleware::identity::{Operator, Seller};
use crate::pagination::{Cursor, Paged};
use crate::problem::{Problem, from_to};
use crate::response::ApiResponse;
use crate::validation::Validator;
use crate::{AppState, error_codes};

/// The number of a payout.
pub struct PayoutCursor(u64);

impl Cursor for PayoutCursor {
    const KIND: u8 = b'P';

    fn to_bytes(&self) -> Vec<u8> {
        self.0.to_be_bytes().to_vec()
    }

    fn from_bytes(bytes: &[u8]) -> Option<Self> {
        bytes.try_into().ok().map(|bytes| PayoutCursor(u64::from_be_bytes(bytes)))
    }
}

/// List the payouts to the caller, newest first.
pub async fn list_own(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    paged: Paged<PayoutCursor>,
) -> Result<ApiResponse<rest::List<api::Payout>>, Problem> {
    respond_with_page(&state, creator_id, paged).await
}

/// List the payouts to a creator, newest first.
pub async fn list(
    State(state): State<AppState>,
    _: Operator,
    Path(id): Path<String>,
    paged: Paged<PayoutCursor>,
) -> Result<ApiResponse<rest::List<api::Payout>>, Problem> {
    respond_with_page(&state, find_creator(&state, &id).await?, paged).await
}

async fn respond_with_page(
    state: &AppState,
    creator_id: AccountId,
    paged: Paged<PayoutCursor>,
) -> Result<ApiResponse<rest::List<api::Payout>>, Problem> {
    let before = paged.request.after.as_ref().map(|PayoutCursor(number)| *number);
    let get = |view: &dyn View| earnings::payouts(view, creator_id, before, paged.request.fetch_limit());
    let read = paged.read_latest(state, get).await?;
    let found = read.value.into_iter().map(|payout| (PayoutCursor(payout.number), payout_shape(payout))).collect();
    Ok(paged.respond(found).at(read.index))
}

/// Record a payout to a creator.
pub async fn record(
    State(state): State<AppState>,
    Operator(operator): Operator,
    Path(id): Path<String>,
    key: OptionalIdempotencyKey,
    headers: HeaderMap,
    context: Context,
    Json(body): Json<api::NewPayout>,
) -> Result<ApiResponse<api::Payout>, Problem> {
    let creator_id = find_creator(&state, &id).await?;
    let missing = || Problem::new(&error_codes::IF_MATCH_REQUIRED, text("detail-payout-version"));
    let precondition = if_match(&headers)?.ok_or_else(missing)?;
    let (amount, reference) = validated(&body)?;
    state.backend.linearizable().await?;
    let read = |view: &dyn View| Ok((earnings::summary(view, creator_id)?, payments::shop_gateway(view)?));
    let (payouts, gateway) = read_state(&*state.backend, read)?.value;
    let livemode = body.livemode.unwrap_or(gateway.is_some_and(|gateway| gateway.mode == GatewayMode::StripeLive));
    let expected_version = precondition.version(async { Ok(payouts.version) }).await?;
    // With another version it is a retry, which gets its first response, or the state machine rejects it.
    if expected_version == payouts.version && !body.allow_overpayment {
        let funds = earnings::Funds { currency: amount.currency, livemode };
        let balances = read_books(&state, creator_id)?.balances(&payouts);
        let owed = balances.get(&funds).map_or(0, earnings::Balance::owed);
        if i128::from(amount.amount) > i128::from(owed) {
            let detail = text(if livemode { "field-payout-owed" } else { "field-payout-owed-test" });
            return Err(Problem::field("/amount", detail.with("owed", amount_text(owed, funds))));
        }
    }
    let command = RecordPayout { creator_id, amount, livemode, reference, expected_version };
    let (payout, commit) = key.propose_as(&state, &context, operator, command).await?;
    Ok(ApiResponse::json(StatusCode::CREATED, &payout_shape(payout)).at(commit))
}

fn validated(body: &api::NewPayout) -> Result<(Money, String), Problem> {
    let mut validator = Validator::default();
    let (amount, reference) = (body.amount.amount, input::trim_invisible(&body.reference));
    validator.ensure((1..=PAYOUT_MAX).contains(&amount), "/amount/amount", from_to(1, PAYOUT_MAX));
    let currency = validator.require(body.amount.currency.parse().ok(), "/amount/currency", text("field-currency"));
    validator.line(reference, 1..=REFERENCE_MAX, "/reference");
    validator.finish()?;
    Ok((Money { amount, currency: currency.expect("it was validated") }, reference.to_owned()))
}

/// Void a payout that was recorded by mistake.
pub async fn void(
    State(state): State<AppState>,
    Operator(operator): Operator,
    Path((id, number)): Path<(String, String)>,
    context: Context,
) -> Result<ApiResponse<api::Payout>, Problem> {
    let creator_id = id.parse().map_err(|_| problem(Rejection::PayoutNotFound))?;
    let number = number.parse().map_err(|_| problem(Rejection::PayoutNotFound))?;
    let (payout, index) =
        state.propose_as(&context.request_id, Some(operator), VoidPayout { creator_id, number }).await?;
    Ok(ApiResponse::ok(&payout_shape(payout)).at(index))
}

/// The response to a rejected command.
pub fn problem(rejection: Rejection) -> Problem {
    match rejection {
        Rejection::BadField => Problem::field("/amount", text("field-is-out-of-range")),
        Rejection::NoDrops => Problem::new(&error_codes::WRONG_STATUS, text("detail-payout-no-drops")),
        Rejection::PayoutNotFound => Problem::missing("detail-no-payout"),
        Rejection::ChangedSince { .. } => Problem::new(&error_codes::CHANGED_SINCE, text("detail-payouts-changed")),
        Rejection::Duplicate { number } => {
            Problem::field("/reference", text("field-payout-duplicate").with("number", number.to_string()))
        }
    }
}

fn payout_shape(payout: Payout) -> api::Payout {
    api::Payout::builder()
        .number(payout.number)
        .amount(format::money(payout.amount))
        .livemode(payout.livemode)
        .reference(payout.reference)
        .recorded_at(format::time(payout.recorded_at))
        .maybe_voided_at(payout.voided_at.map(format::time))
        .build()
}
