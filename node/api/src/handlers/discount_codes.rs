//! A seller's discount codes.

use axum::extract::{Path, State};
use http::StatusCode;
use livedrop_consensus::backend::read_state;
use livedrop_domain::selling::discounts::{
    self, Benefit, CODE_CHARACTERS, CODES_MAX, Code, CodeStatus, CodeTerms, CreateCode, EndCode, Rejection,
};
use livedrop_domain::selling::orders::{self, Giveaway, Order};
use livedrop_domain::{AccountId, DiscountId, FatalError, Money, Timestamp, View};
use livedrop_proto::input::{self, format_percent};
use livedrop_proto::rest::discounts as api;
use livedrop_proto::rest::money::minor_digits;
use livedrop_proto::rest::{self, List};
use livedrop_serializers::format;
use livedrop_translations::{Text, text};

use crate::body::Json;
use crate::context::Context;
use crate::middleware::idempotency::OptionalIdempotencyKey;
use crate::middleware::identity::Seller;
use crate::pagination::Paged;
use crate::problem::{Problem, from_to};
use crate::response::ApiResponse;
use crate::validation::Validator;
use crate::{AppState, error_codes, ids};

/// Create a discount code.
pub async fn create(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    context: Context,
    key: OptionalIdempotencyKey,
    Json(body): Json<api::NewDiscountCode>,
) -> Result<ApiResponse<api::DiscountCode>, Problem> {
    let terms = checked_terms(&state, &body)?;

    let command = CreateCode { id: ids::discount(state.now()), creator_id, terms };
    let proposed = key.propose(&state, &context, creator_id, command).await;
    let (code, commit) = proposed.map_err(of_new_code)?;
    Ok(ApiResponse::json(StatusCode::CREATED, &shape(&code, state.now())).at(commit))
}

/// Learn the most that a discount code could give away, before creating it.
pub async fn quote(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    Json(body): Json<api::NewDiscountCode>,
) -> Result<ApiResponse<api::DiscountCodeQuote>, Problem> {
    let terms = checked_terms(&state, &body)?;
    state.backend.linearizable().await?;

    let now = state.now();
    let read = read_state(&*state.backend, |view| {
        let refusal = discounts::refusal_of_terms(view, creator_id, &terms, now)?;
        Ok((refusal, orders::giveaways(view, creator_id, &terms)?))
    })?;
    let (refusal, giveaways) = read.value;
    if let Some(rejection) = refusal {
        return Err(of_new_code(problem(rejection)));
    }

    let quote = api::DiscountCodeQuote::builder().giveaways(giveaways.iter().map(giveaway_shape).collect()).build();
    Ok(ApiResponse::ok(&quote).at(read.index))
}

fn giveaway_shape(giveaway: &Giveaway) -> api::Giveaway {
    let money = |amount| format::money(Money { amount, currency: giveaway.currency });
    api::Giveaway::builder()
        .per_order(money(giveaway.per_order))
        .units(giveaway.units)
        .maybe_total(giveaway.total.map(money))
        .build()
}

/// Of a new code, only the currency can be at odds with its drop.
fn of_new_code(problem: Problem) -> Problem {
    if *problem.code() == error_codes::DISCOUNT_CODE_NOT_APPLICABLE {
        return Problem::field("/drop_id", text("field-discount-currency"));
    }
    problem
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

    let (code, commit) = key.propose(&state, &context, creator_id, EndCode { id, creator_id }).await?;
    Ok(ApiResponse::ok(&shape(&code, state.now())).at(commit))
}

/// Resume a discount code that a restore has paused.
pub async fn resume(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    Path(id): Path<String>,
    context: Context,
    key: OptionalIdempotencyKey,
) -> Result<ApiResponse<api::DiscountCode>, Problem> {
    let id = id.parse().map_err(|_| problem(Rejection::NotFound))?;
    state.require(livedrop_domain::Feature::PausedCodes)?;

    let (code, commit) = key.propose(&state, &context, creator_id, discounts::ResumeCode { id, creator_id }).await?;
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
        CodeStatus::InCarts => "in_carts",
        CodeStatus::UsedUp => "used_up",
        CodeStatus::Paused => "paused",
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

/// The word of the seller's code that somebody means by a normalized one. A code that has not ended goes before one that has,
/// and then the exact spelling before others.
pub fn word_meant(
    view: &dyn View,
    creator_id: AccountId,
    typed: &str,
    now: Timestamp,
) -> Result<Option<String>, FatalError> {
    let has_ended = |code: &Code| code.status(now) == CodeStatus::Ended;
    let exact = discounts::with_word(view, creator_id, typed)?;
    if exact.as_ref().is_some_and(|code| !has_ended(code)) {
        return Ok(Some(typed.to_owned()));
    }

    let mut alike = discounts::listed_codes(view, creator_id)?;
    alike.retain(|code| input::is_same_discount_code(typed, &code.terms.word));
    let meant = exact.into_iter().chain(alike).min_by_key(has_ended);
    Ok(meant.map(|code| code.terms.word))
}

/// Why the code of an order takes nothing off.
pub fn explanation(order: &Order) -> Option<Text> {
    let terms = &order.discount.as_ref()?.terms;
    match order.code_obstacle()?.rejection(terms) {
        Rejection::BelowMinimum { minimum } => {
            let missing = Money { amount: terms.missing_for_minimum(order.subtotal().amount), ..minimum };
            Some(text("discount-missing").with("amount", in_words(missing)))
        }
        rejection => Some(detail(&rejection)),
    }
}

pub fn problem(rejection: Rejection) -> Problem {
    let detail = detail(&rejection);
    match rejection {
        Rejection::BadField | Rejection::WordTaken | Rejection::TooManyCodes => Problem::field("/code", detail),
        Rejection::DropNotFound => Problem::field("/drop_id", detail),
        Rejection::EndInThePast => Problem::field("/ends_at", detail),
        Rejection::NotFound => Problem::new(&error_codes::NOT_FOUND, detail),
        Rejection::Unknown => Problem::new(&error_codes::DISCOUNT_CODE_UNKNOWN, detail),
        Rejection::Ended
        | Rejection::UsedUp
        | Rejection::AlreadyUsed
        | Rejection::InCarts
        | Rejection::InOtherOrder
        | Rejection::Paused
        | Rejection::NetworkShare => Problem::new(&error_codes::DISCOUNT_CODE_UNAVAILABLE, detail),
        Rejection::OtherDrop
        | Rejection::OtherCurrency
        | Rejection::NothingToReduce
        | Rejection::BelowMinimum { .. } => Problem::new(&error_codes::DISCOUNT_CODE_NOT_APPLICABLE, detail),
        Rejection::EmailNotVerified => Problem::new(&error_codes::EMAIL_NOT_VERIFIED, detail),
    }
}

fn detail(rejection: &Rejection) -> Text {
    match rejection {
        Rejection::BadField => text("field-discount-refused"),
        Rejection::NotFound => text("detail-discount-not-found"),
        Rejection::DropNotFound => text("field-discount-drop"),
        Rejection::WordTaken => text("field-discount-taken"),
        Rejection::TooManyCodes => text("field-discount-too-many").with("most", CODES_MAX),
        Rejection::EndInThePast => text("field-discount-end"),
        Rejection::Unknown => text("detail-discount-unknown"),
        Rejection::Paused => text("detail-discount-paused"),
        Rejection::Ended => text("detail-discount-ended"),
        Rejection::UsedUp => text("detail-discount-used-up"),
        Rejection::AlreadyUsed => text("detail-discount-already-used"),
        Rejection::InCarts => text("detail-discount-in-carts"),
        Rejection::InOtherOrder => text("detail-discount-in-other-order"),
        Rejection::NetworkShare => text("detail-discount-network-share"),
        Rejection::OtherDrop => text("detail-discount-other-drop"),
        Rejection::OtherCurrency => text("detail-discount-other-currency"),
        Rejection::NothingToReduce => text("detail-discount-nothing"),
        Rejection::BelowMinimum { minimum } => text("detail-discount-minimum").with("minimum", in_words(*minimum)),
        Rejection::EmailNotVerified => text("detail-discount-confirm"),
    }
}

fn in_words(money: Money) -> String {
    let currency = money.currency.as_str();
    livedrop_translations::money(money.amount, minor_digits(currency), currency)
}
