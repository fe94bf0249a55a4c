//! Scheduling and editing a drop.

use axum::extract::{Path, State};
use http::{HeaderMap, StatusCode, header};
use livedrop_domain::drops::{
    self, DrawTerms, Edit, HOLD_MS_RANGE, ITEMS_MAX, NewItem, NewTerms, OFFER_MS_RANGE, SKU_MAX, STOCK_MAX, Schedule,
};
use livedrop_domain::{AccountId, DropId, Timestamp};
use livedrop_proto::input::zone;
use livedrop_proto::rest;
use livedrop_proto::rest::draws::DropMode;
use livedrop_proto::rest::drops as api;
use livedrop_proto::rest::models;
use livedrop_proto::rest::problem::code;
use livedrop_texts::text;

use super::status::ensure_owner;
use super::terms::RequestedTerms;
use super::{DropDetails, checks, load_product, parse_id};
use crate::rest::AppState;
use crate::rest::body::Json;
use crate::rest::caching::{Precondition, if_match};
use crate::rest::consistency;
use crate::rest::context::Context;
use crate::rest::handlers::connect;
use crate::rest::ids;
use crate::rest::middleware::idempotency::OptionalIdempotencyKey;
use crate::rest::middleware::identity::Seller;
use crate::rest::openapi::Problems;
use crate::rest::problem::{Problem, from_to};
use crate::rest::response::ApiResponse;
use crate::rest::validation::{Validator, amount_detail};
use livedrop_consensus::backend::read_state;
use livedrop_schema::format;

/// Default hold time, in seconds.
const HOLD_SECONDS: u32 = 600;
/// How long an offer of the waitlist lasts by default in a shop that sends mail: people read it within a day.
const OFFER_MS: u64 = 86_400_000;

/// Schedule a drop of one of the caller's products.
///
/// It is live at once unless it has a later start, and it publishes a product that is a draft. With `mode` `draw`,
/// people enter until `draw_at`, and a public random value, published ten minutes later, decides in which order they
/// may buy.
#[utoipa::path(post, path = "/v1/drops", operation_id = "create_drop", tag = "drops", security(("bearer" = [])), params(OptionalIdempotencyKey), request_body = models::NewDrop, responses(
    (status = 201, description = "The drop. `Location` has its URL.", body = models::Drop),
    (status = 404, description = "`not_found`: no such product.", body = rest::Problem, content_type = "application/problem+json"),
    (status = 422, description = "`invalid_request`", body = rest::Problem, content_type = "application/problem+json"),
    Problems,
))]
pub async fn create(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    idempotency: OptionalIdempotencyKey,
    context: Context,
    Json(body): Json<models::NewDrop>,
) -> Result<ApiResponse, Problem> {
    schedule(&state, creator_id, idempotency, &context, body, None).await
}

/// Validates and schedules a drop. `code` is the digest of an access code that is copied from another drop.
pub(super) async fn schedule(
    state: &AppState,
    creator_id: AccountId,
    idempotency: OptionalIdempotencyKey,
    context: &Context,
    mut body: models::NewDrop,
    code: Option<[u8; 16]>,
) -> Result<ApiResponse, Problem> {
    let product_id = body.product_id.parse().map_err(|_| Problem::not_found("product"))?;
    let mut validator = Validator::default();
    let starts_at = validator.time(body.starts_at.as_deref(), "/starts_at");
    let ends_at = validator.time(body.ends_at.as_deref(), "/ends_at");
    let time_zone = zone_of(state, &[&body.starts_at, &body.ends_at, &body.draw_at]);
    let time_zone = time_zone.or_else(|| since_upgrade(state, state.time_zone.clone()));
    let draw = checked_draw(state, &mut validator, (body.mode, body.draw_at.as_deref()), ends_at);
    let items = match (body.items.take(), body.stock) {
        (Some(items), None) => checked_items(&mut validator, items),
        (None, Some(stock)) => {
            validator.ensure((1..=STOCK_MAX).contains(&stock), "/stock", from_to(1, STOCK_MAX));
            vec![NewItem { sku: api::DEFAULT_SKU.into(), stock }]
        }
        (given, _) => {
            let detail = if given.is_some() { "field-stock-and-items" } else { "field-stock-or-items" };
            validator.ensure(false, "/items", text(detail));
            Vec::new()
        }
    };
    let hold_ms = checked_hold(&mut validator, body.hold_seconds.unwrap_or(HOLD_SECONDS));
    let offer_ms = body.offer_seconds.map(|seconds| checked_offer(&mut validator, seconds));
    let offer_ms = offer_ms.or(state.mailer.is_some().then_some(OFFER_MS));
    check_threshold(&mut validator, body.low_stock_threshold);
    let main_drop_id: Option<DropId> = body
        .main_drop_id
        .take()
        .and_then(|id| validator.require(id.parse().ok(), "/main_drop_id", text("field-main-drop")));
    validator.finish()?;
    if main_drop_id.is_some() {
        state.require_version(4)?;
    }
    checks::ensure_limit(body.protected, body.per_customer_limit)?;
    if draw.is_some() {
        state.require_version(3)?;
    }
    // Loaded first, because the response contains it and a missing product is rejected early.
    let product = load_product(state, product_id).await?;
    // The errors below would reveal that another creator's draft exists, and its currency.
    if product.creator_id != creator_id {
        return Err(Problem::not_found("product"));
    }
    if body.use_defaults == Some(true) {
        super::defaults::fill_in(state, creator_id, product.price.currency, &mut body).await?;
    }
    if let Err(unfit) = state.payments.ensure_chargeable(product.price) {
        let detail = text("field-price-of-product").with("why", amount_detail(&unfit));
        return Err(Problem::field("/product_id", detail));
    }
    let terms = RequestedTerms {
        ships_to: body.ships_to,
        ships_by: body.ships_by,
        tax_percent: body.tax_percent,
        seller: body.seller,
        verified_email: body.verified_email,
        protected: body.protected,
        access_code: body.access_code,
        followers_since: body.followers_since,
    };
    let mut terms = terms.checked(state, product.price)?;
    if code.is_some() {
        terms = Some(NewTerms { code, ..terms.unwrap_or_default() });
    }
    let seller_terms = connect::seller_terms(state, creator_id).await?;
    let command = Schedule {
        drop_id: ids::drop(state.now()),
        creator_id,
        product_id,
        starts_at,
        ends_at,
        items,
        per_customer_limit: body.per_customer_limit,
        hold_ms,
        low_stock_threshold: body.low_stock_threshold,
        time_zone,
        terms,
        offer_ms: since_upgrade(state, offer_ms),
        draw,
        seller_terms,
        main_drop_id,
    };
    let ((drop, stock), index) = idempotency.propose(state, context, creator_id, command).await?;
    let checks = read_state(&*state.backend, |view| checks::load(view, &drop))?.value;
    let details = DropDetails { drop, stock, product, draw: None, checks };
    let response = ApiResponse::json(StatusCode::CREATED, &details.shape(state.now())).at(index);
    let response = response.with(header::ETAG, details.etag());
    Ok(response.with_text(header::LOCATION, format!("/v1/drops/{}", details.drop.id)))
}

/// Edit a drop.
///
/// While it sells, `ends_at`, `hold_seconds`, `offer_seconds` and `low_stock_threshold` can change, and
/// `per_customer_limit` can be raised. Units that are held already stay held as long as before.
#[utoipa::path(patch, path = "/v1/drops/{id}", tag = "drops", security(("bearer" = [])),
    params(("id" = String, Path, description = "`drp_…`"), ("If-Match" = Option<String>, Header, description = "The `ETag` of the version that was read.")),
    request_body = models::ChangeDrop, responses(
    (status = 200, description = "The changed drop.", body = models::Drop),
    (status = 409, description = "`wrong_status`: the drop is over, or this can only change before it starts.", body = rest::Problem, content_type = "application/problem+json"),
    (status = 412, description = "`changed_since`", body = rest::Problem, content_type = "application/problem+json"),
    (status = 422, description = "`invalid_request`", body = rest::Problem, content_type = "application/problem+json"),
    Problems,
))]
pub async fn edit(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    Path(id): Path<String>,
    context: Context,
    headers: HeaderMap,
    Json(body): Json<models::ChangeDrop>,
) -> Result<ApiResponse, Problem> {
    let drop_id = parse_id(&id)?;
    let expected_version = match if_match(&headers)? {
        None | Some(Precondition::Any) => None,
        Some(condition) => Some(condition.version(current_version(&state, drop_id)).await?),
    };
    let mut validator = Validator::default();
    let starts_at = validator.time(body.starts_at.as_deref(), "/starts_at");
    let ends_at = validator.time(body.ends_at.as_deref(), "/ends_at");
    let time_zone = zone_of(&state, &[&body.starts_at, &body.ends_at]);
    let items = body.items.map(|items| checked_items(&mut validator, items));
    let hold_ms = body.hold_seconds.map(|seconds| checked_hold(&mut validator, seconds));
    let offer_ms = body.offer_seconds.map(|seconds| checked_offer(&mut validator, seconds));
    check_threshold(&mut validator, body.low_stock_threshold.unwrap_or_default());
    validator.finish()?;
    let terms = RequestedTerms {
        ships_to: body.ships_to,
        ships_by: body.ships_by,
        tax_percent: body.tax_percent,
        seller: body.seller,
        verified_email: body.verified_email,
        protected: body.protected,
        access_code: body.access_code,
        followers_since: body.followers_since,
    };
    let terms = match terms.is_empty() {
        true => None,
        false => {
            let drop = consistency::read_existing(&state, |view| drops::get(view, drop_id)).await?;
            let drop = ensure_owner(drop, creator_id)?;
            checks::ensure_limit(body.protected, body.per_customer_limit.unwrap_or(drop.per_customer_limit))?;
            terms.checked(&state, drop.unit_price)?
        }
    };
    let is_other_offer = starts_at.is_some() || items.is_some() || terms.is_some();
    let seller_terms = match terms {
        Some(_) => connect::seller_terms(&state, creator_id).await?,
        None => None,
    };
    let command = Edit {
        drop_id,
        creator_id,
        starts_at,
        ends_at,
        items,
        per_customer_limit: body.per_customer_limit,
        hold_ms,
        low_stock_threshold: body.low_stock_threshold,
        expected_version,
        time_zone,
        terms,
        offer_ms: since_upgrade(&state, offer_ms),
        seller_terms,
    };
    let changed = super::status::propose_change(&state, &context.request_id, command).await;
    changed.map_err(|problem| match problem.code().name {
        code::WRONG_STATUS if is_other_offer => problem.add_detail(text("detail-drop-before-start")),
        _ => problem,
    })
}

/// The first time zone named in the times of a drop.
fn zone_of(state: &AppState, times: &[&Option<String>]) -> Option<String> {
    since_upgrade(state, times.iter().copied().flatten().find_map(|time| zone(time)))
}

/// The terms of a draw. The beacon that decides is named now, when its number cannot be known.
fn checked_draw(
    state: &AppState,
    validator: &mut Validator,
    (mode, draw_at): (Option<DropMode>, Option<&str>),
    ends_at: Option<Timestamp>,
) -> Option<Box<DrawTerms>> {
    let is_draw = mode == Some(DropMode::Draw);
    let detail = if is_draw { "field-draw-needed" } else { "field-draw-mode" };
    validator.ensure(is_draw == draw_at.is_some(), "/draw_at", text(detail));
    let closes_at = validator.time(draw_at, "/draw_at").filter(|_| is_draw)?;
    if closes_at <= state.now() {
        return validator.require(None, "/draw_at", text("field-future"));
    }
    let (round, round_at) = state.beacon.round_after(closes_at);
    let detail = text("field-after-draw").with("at", format::time(round_at));
    validator.ensure(ends_at.is_none_or(|ends_at| round_at < ends_at), "/ends_at", detail);
    let public_key = state.beacon.public_key();
    Some(Box::new(DrawTerms { closes_at, round, round_at, public_key, closed_at: None, drawn_at: None }))
}

/// Leaves out what is not stored before state version 3, because older nodes cannot read it.
fn since_upgrade<T>(state: &AppState, value: Option<T>) -> Option<T> {
    value.filter(|_| state.is_upgraded())
}

async fn current_version(state: &AppState, id: DropId) -> Result<u64, Problem> {
    state.backend.linearizable().await?;
    let read = read_state(&*state.backend, |view| drops::get(view, id))?;
    Ok(read.value.ok_or_else(|| Problem::not_found("drop"))?.version)
}

fn checked_items(validator: &mut Validator, items: Vec<api::NewItem>) -> Vec<NewItem> {
    validator.ensure((1..=ITEMS_MAX).contains(&items.len()), "/items", text("field-items").with("most", ITEMS_MAX));
    for (position, item) in items.iter().enumerate() {
        validator.line(&item.sku, 1..=SKU_MAX, &format!("/items/{position}/sku"));
        let once = items[..position].iter().all(|other| other.sku != item.sku);
        validator.ensure(once, &format!("/items/{position}/sku"), text("field-unique"));
        let stock = (1..=STOCK_MAX).contains(&item.stock);
        validator.ensure(stock, &format!("/items/{position}/stock"), from_to(1, STOCK_MAX));
    }
    items.into_iter().map(|api::NewItem { sku, stock }| NewItem { sku, stock }).collect()
}

fn checked_hold(validator: &mut Validator, seconds: u32) -> u64 {
    let (ms, range) = (u64::from(seconds) * 1_000, HOLD_MS_RANGE);
    let detail = from_to(range.start() / 1_000, range.end() / 1_000);
    validator.ensure(range.contains(&ms), "/hold_seconds", detail);
    ms
}

fn checked_offer(validator: &mut Validator, seconds: u32) -> u64 {
    let (ms, range) = (u64::from(seconds) * 1_000, OFFER_MS_RANGE);
    let detail = from_to(range.start() / 1_000, range.end() / 1_000);
    validator.ensure(range.contains(&ms), "/offer_seconds", detail);
    ms
}

fn check_threshold(validator: &mut Validator, units: u64) {
    validator.ensure(units <= STOCK_MAX, "/low_stock_threshold", from_to(0, STOCK_MAX));
}
