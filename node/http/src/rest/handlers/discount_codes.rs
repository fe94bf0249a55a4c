//! A seller's discount codes.

use axum::extract::{Path, State};
use http::StatusCode;
use livedrop_domain::selling::discounts::{
    self, Benefit, CODE_CHARACTERS, CODES_MAX, Code, CodeStatus, CodeTerms, CreateCode, EndCode, Rejection,
};
use livedrop_domain::{DiscountId, Feature, Money, Timestamp, View};
use livedrop_proto::input::{self, format_percent};
use livedrop_proto::rest::discounts as api;
use livedrop_proto::rest::money::minor_digits;
use livedrop_proto::rest::{self, List};
use livedrop_schema::format;
use livedrop_texts::text;

use crate::rest::body::Json;
use crate::rest::context::Context;
use crate::rest::middleware::idempotency::OptionalIdempotencyKey;
use crate::rest::middleware::identity::Seller;
use crate::rest::pagination::Paged;
use crate::rest::problem::{Problem, from_to};
use crate::rest::response::ApiResponse;
use crate::rest::validation::Validator;
use crate::rest::{AppState, error_codes, ids};

/// Create a discount code.
pub async fn create(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    context: Context,
    key: OptionalIdempotencyKey,
    Json(body): Json<api::NewDiscountCode>,
) -> Result<ApiResponse<api::DiscountCode>, Problem> {
    let terms = checked_terms(&state, &body)?;
    state.require(Feature::DiscountCodes)?;

    let command = CreateCode { id: ids::discount(state.now()), creator_id, terms };
    let proposed = key.propose(&state, &context, creator_id, command).await;
    let (code, commit) = proposed.map_err(|problem| {
        // Of a new code, only the currency can be at odds with its drop.
        if *problem.code() == error_codes::DISCOUNT_CODE_NOT_APPLICABLE {
            return Problem::field("/drop_id", text("field-discount-currency"));
        }
        problem
    })?;
    Ok(ApiResponse::json(StatusCode::CREATED, &shape(&code, state.now())).at(commit))
}

/// List the caller's discount codes with their uses, newest first.
pub async fn list(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    paged: Paged<DiscountId>,
) -> Result<ApiResponse<List<api::DiscountCode>>, Problem> {
    let limit = paged.request.limit;
    let get = |view: &dyn View| discounts::of_creator(view, creator_id, paged.request.after, limit + 1);
    let read = paged.read(&state, get).await?;

    let mut codes = read.value;
    let has_more = codes.len() > limit;
    codes.truncate(limit);
    let next = if has_more { codes.last().map(|last| last.id) } else { None };

    let now = state.now();
    Ok(paged.respond_until(codes.iter().map(|code| shape(code, now)).collect(), next).at(read.index))
}

/// End a discount code.
pub async fn end(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    Path(id): Path<String>,
    context: Context,
    key: OptionalIdempotencyKey,
) -> Result<ApiResponse<api::DiscountCode>, Problem> {
    let id = id.parse().map_err(|_| problem(Rejection::NotFound))?;
    state.require(Feature::DiscountCodes)?;

    let (code, commit) = key.propose(&state, &context, creator_id, EndCode { id, creator_id }).await?;
    Ok(ApiResponse::ok(&shape(&code, state.now())).at(commit))
}

fn checked_terms(state: &AppState, body: &api::NewDiscountCode) -> Result<CodeTerms, Problem> {
    let mut validator = Validator::default();
    let word = input::normalize_discount_code(&body.code);
    validator.line(&word, CODE_CHARACTERS, "/code");

    let benefit = checked_benefit(&mut validator, state, body);
    let minimum = body.minimum.as_ref().and_then(|typed| checked_amount(&mut validator, state, typed, "/minimum"));
    if let (Some(Benefit::Amount(amount)), Some(minimum)) = (benefit, minimum) {
        let detail = text("field-same-currency").with("currency", amount.currency.to_string());
        validator.ensure(minimum.currency == amount.currency, "/minimum/currency", detail);
    }

    let drop_id = body
        .drop_id
        .as_ref()
        .and_then(|id| validator.require(id.parse().ok(), "/drop_id", text("field-discount-drop")));
    let ends_at = validator.time(body.ends_at.as_deref(), "/ends_at");
    validator.ensure(body.max_uses != Some(0), "/max_uses", from_to(1, u32::MAX));
    validator.finish()?;

    Ok(CodeTerms {
        word,
        benefit: benefit.expect("a missing benefit is refused"),
        drop_id,
        minimum,
        ends_at,
        max_uses: body.max_uses,
        is_once_per_customer: body.once_per_customer == Some(true),
    })
}

fn checked_benefit(validator: &mut Validator, state: &AppState, body: &api::NewDiscountCode) -> Option<Benefit> {
    match (&body.percent_off, &body.amount_off, body.free_shipping == Some(true)) {
        (Some(typed), None, false) => {
            let rate = input::parse_percent(typed).ok().filter(|rate| *rate > 0);
            validator.require(rate, "/percent_off", text("field-discount-percent")).map(Benefit::Percent)
        }
        (None, Some(typed), false) => checked_amount(validator, state, typed, "/amount_off").map(Benefit::Amount),
        (None, None, true) => Some(Benefit::FreeShipping),
        _ => validator.require(None, "/percent_off", text("field-discount-benefit")),
    }
}

fn checked_amount(validator: &mut Validator, state: &AppState, typed: &rest::Money, pointer: &str) -> Option<Money> {
    validator.ensure(typed.amount > 0, pointer, text("field-discount-amount"));
    validator.movable_amount(typed, pointer, &state.payments)
}

fn shape(code: &Code, now: Timestamp) -> api::DiscountCode {
    let terms = &code.terms;
    let status = match code.status(now) {
        CodeStatus::Active => "active",
        CodeStatus::UsedUp => "used_up",
        CodeStatus::Ended => "ended",
    };
    let percent_off = if let Benefit::Percent(rate) = terms.benefit { Some(format_percent(rate)) } else { None };
    let amount_off = if let Benefit::Amount(amount) = terms.benefit { Some(format::money(amount)) } else { None };

    api::DiscountCode::builder()
        .id(code.id.to_string())
        .code(terms.word.as_str())
        .status(status)
        .maybe_percent_off(percent_off)
        .maybe_amount_off(amount_off)
        .free_shipping(terms.benefit == Benefit::FreeShipping)
        .maybe_drop_id(terms.drop_id.map(|id| id.to_string()))
        .maybe_minimum(terms.minimum.map(format::money))
        .maybe_ends_at(code.ended_at.or(terms.ends_at).map(format::time))
        .maybe_max_uses(terms.max_uses)
        .once_per_customer(terms.is_once_per_customer)
        .uses(code.paid_uses)
        .held_uses(code.held_uses)
        .created_at(format::time(code.created_at))
        .build()
}

pub fn problem(rejection: Rejection) -> Problem {
    let unavailable = |id| Problem::new(&error_codes::DISCOUNT_CODE_UNAVAILABLE, text(id));
    let not_applicable = |detail| Problem::new(&error_codes::DISCOUNT_CODE_NOT_APPLICABLE, detail);
    match rejection {
        Rejection::BadField => Problem::field("/code", text("field-discount-refused")),
        Rejection::NotFound => Problem::new(&error_codes::NOT_FOUND, text("detail-discount-not-found")),
        Rejection::DropNotFound => Problem::field("/drop_id", text("field-discount-drop")),
        Rejection::WordTaken => Problem::field("/code", text("field-discount-taken")),
        Rejection::TooManyCodes => Problem::field("/code", text("field-discount-too-many").with("most", CODES_MAX)),
        Rejection::EndInThePast => Problem::field("/ends_at", text("field-discount-end")),
        Rejection::Unknown => Problem::new(&error_codes::DISCOUNT_CODE_UNKNOWN, text("detail-discount-unknown")),
        Rejection::Ended => unavailable("detail-discount-ended"),
        Rejection::UsedUp => unavailable("detail-discount-used-up"),
        Rejection::AlreadyUsed => unavailable("detail-discount-already-used"),
        Rejection::OtherDrop => not_applicable(text("detail-discount-other-drop")),
        Rejection::OtherCurrency => not_applicable(text("detail-discount-other-currency")),
        Rejection::NothingToReduce => not_applicable(text("detail-discount-nothing")),
        Rejection::BelowMinimum { minimum } => {
            let currency = minimum.currency.as_str();
            let amount = livedrop_texts::money(minimum.amount, minor_digits(currency), currency);
            not_applicable(text("detail-discount-minimum").with("minimum", amount))
        }
        Rejection::EmailNotVerified => Problem::new(&error_codes::EMAIL_NOT_VERIFIED, text("detail-discount-confirm")),
    }
}
