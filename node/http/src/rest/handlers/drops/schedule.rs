//! Scheduling and editing a drop.

use axum::extract::{Path, State};
use http::{HeaderMap, StatusCode, header};
use livedrop_domain::selling::drops::{self, DrawTerms, Edit, ItemTerms, NewItem, NewTerms, STOCK_MAX, Schedule};
use livedrop_domain::{AccountId, DropId, Feature, Timestamp};
use livedrop_proto::input::zone;
use livedrop_proto::rest::draws::DropMode;
use livedrop_proto::rest::drops as api;
use livedrop_proto::rest::models::{self, DropOptions};
use livedrop_proto::rest::problem::code;
use livedrop_texts::text;

use super::items::{self, Cover};
use super::options::{self, Requested, milliseconds};
use super::status::ensure_owner;
use super::steps::{self, Proposal};
use super::warnings::NewDates;
use super::{checks, details_after_change, edition, load_product, parse_id, price, shelf_use, waiting_room};
use crate::rest::AppState;
use crate::rest::body::Json;
use crate::rest::caching::{Precondition, if_match};
use crate::rest::consistency;
use crate::rest::context::Context;
use crate::rest::handlers::connect;
use crate::rest::ids;
use crate::rest::middleware::idempotency::OptionalIdempotencyKey;
use crate::rest::middleware::identity::Seller;
use crate::rest::problem::{Problem, from_to};
use crate::rest::response::ApiResponse;
use crate::rest::validation::{Validator, amount_detail};
use livedrop_consensus::backend::read_state;
use livedrop_consensus::clock::zone_update;
use livedrop_schema::format;

/// Schedule a drop of one of the caller's products.
pub async fn create(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    idempotency: OptionalIdempotencyKey,
    context: Context,
    Json(body): Json<models::NewDrop>,
) -> Result<ApiResponse<models::Drop>, Problem> {
    schedule(&state, creator_id, idempotency, &context, body, Copied::default()).await
}

/// What a duplicate takes from its original, and a request cannot say.
#[derive(Default)]
pub(super) struct Copied {
    /// The digest of the access code.
    pub code: Option<[u8; 16]>,
    pub item_terms: Vec<ItemTerms>,
    /// Whether the series may have this run already.
    pub may_exist: bool,
}

/// Validates and schedules a drop.
pub(super) async fn schedule(
    state: &AppState,
    creator_id: AccountId,
    idempotency: OptionalIdempotencyKey,
    context: &Context,
    mut body: models::NewDrop,
    Copied { code, item_terms: copied_terms, may_exist }: Copied,
) -> Result<ApiResponse<models::Drop>, Problem> {
    let product_id = body.product_id.parse().map_err(|_| Problem::not_found("product"))?;
    let mut validator = Validator::default();
    let starts_at = validator.time(body.starts_at.as_deref(), "/starts_at");
    let ends_at = validator.time(body.ends_at.as_deref(), "/ends_at");
    let first_slot = body.pickup.as_ref().and_then(|pickup| pickup.slots.first()).map(|slot| slot.starts_at.clone());
    let time_zone = zone_of(&[&body.starts_at, &body.ends_at, &body.draw_at, &first_slot]);
    let time_zone = time_zone.or_else(|| state.time_zone.clone());
    let draw = checked_draw(state, &mut validator, (body.mode, body.draw_at.as_deref()), ends_at);
    waiting_room::check_new(&mut validator, &body);
    let is_edition = body.timed_edition == Some(true);
    validator.ensure(is_edition || body.skus.is_none(), "/skus", text("field-only-in-edition"));
    let mut given = body.take_items();
    let mut shelf = shelf_use::of_new_drop(&mut validator, &body, given.as_deref().unwrap_or_default());
    let items = match (given.as_deref(), body.stock) {
        (given, _) if is_edition => edition::checked_new(&mut validator, &body, given),
        (Some(given), None) => {
            items::check_quantities(&mut validator, given, false);
            items::check_some_units(&mut validator, given);
            items::checked(&mut validator, given)
        }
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
    body.offer_seconds = body.offer_seconds.or(state.mailer.is_some().then_some(DropOptions::MAILED_OFFER_SECONDS));
    let Requested { hold_ms, mut options, mut terms } = options::from_api(state, &mut validator, body.take_options())?;
    if body.unlisted == Some(true) {
        state.require(Feature::UnlistedDrops)?;
    }
    options.unlisted = if state.is_active(Feature::UnlistedDrops) { body.unlisted } else { None };
    check_threshold(&mut validator, body.low_stock_threshold);
    let main_drop_id: Option<DropId> = body
        .main_drop_id
        .take()
        .and_then(|id| validator.require(id.parse().ok(), "/main_drop_id", text("field-main-drop")));
    validator.finish()?;
    let repeats =
        super::series::checked(body.repeats.as_deref(), body.fresh, body.fresh_products.as_deref(), !may_exist)?;
    super::cover::ensure_among(&options, &items)?;
    checks::ensure_limit(terms.protected, body.per_customer_limit)?;
    // Loaded first, because the response contains it and a missing product is rejected early.
    let product = load_product(state, product_id).await?;
    // The errors below would reveal that another creator's draft exists, and its currency.
    if product.creator_id != creator_id {
        return Err(Problem::not_found("product"));
    }
    shelf_use::add_products(&mut shelf, product_id, given.as_deref().unwrap_or_default())?;
    if body.use_defaults == Some(true) {
        super::defaults::fill_in(state, creator_id, product.price.currency, &mut terms, &mut options).await?;
    }
    price::ensure_currency(options.price, product.price)?;
    let main = match main_drop_id {
        Some(id) => consistency::read_existing(state, |view| drops::get(view, id)).await?,
        None => None,
    };
    let main = main.filter(|main| main.product_id == product_id);
    // Early access shares its prices with the main drop, so they mean the same there.
    options.tax_added = options.tax_added.or(main.as_ref().and_then(|main| main.options.tax_added));
    let unit_price = options.price.or(main.as_ref().and_then(|main| main.options.price)).unwrap_or(product.price);
    if let Err(unfit) = state.payments.ensure_chargeable(unit_price) {
        let detail = text("field-price-of-product").with("why", amount_detail(&unfit));
        return Err(Problem::field("/product_id", detail));
    }
    let mut terms = terms.checked(state, unit_price)?;
    let known = main.map_or(copied_terms, |main| items::for_early_access(&main, unit_price));
    let cover = Cover { creator_id, product_id, price: unit_price };
    if body.use_defaults == Some(true) && main_drop_id.is_none() {
        given = items::with_remembered_delivery(state, cover, &items, given.as_deref())?.or(given);
    }
    options.item_terms = items::terms(state, cover, (&items, given), &known).await?;
    let rates = terms.as_ref().and_then(|terms| terms.ships_to.as_deref()).unwrap_or_default();
    price::ensure_items_fit(state, options.item_terms.as_deref().unwrap_or_default(), rates)?;
    if code.is_some() {
        terms = Some(NewTerms { code, ..terms.unwrap_or_default() });
    }
    let units_from = super::moves::checked(state, body.units_from, &items).await?;
    let seller_terms = connect::seller_terms(state, creator_id).await?;
    let command = Schedule {
        drop_id: ids::drop(state.now()),
        creator_id,
        product_id,
        starts_at,
        ends_at,
        items,
        per_customer_limit: body.per_customer_limit,
        hold_ms: hold_ms.unwrap_or(milliseconds(DropOptions::DEFAULT_HOLD_SECONDS)),
        low_stock_threshold: body.low_stock_threshold,
        time_zone,
        terms,
        options,
        draw,
        repeats,
        seller_terms,
        main_drop_id,
        units_from,
        shelf: shelf_use::for_command(state, shelf)?,
    };
    store_zone(state, context, command.time_zone.as_deref()).await?;
    let (scheduled, index) = match steps::of_new_drop(state, command, body.early_access, unit_price)? {
        Proposal::Single(command) => idempotency.propose(state, context, creator_id, command).await?,
        Proposal::Several(command) => idempotency.propose(state, context, creator_id, command).await?,
    };
    if scheduled.0.early_drop_id.is_some() {
        // The drop exists, so a node that stays behind responds without the units of its early access.
        let _late = state.backend.wait_applied(index.index).await;
    }
    let details = details_after_change(state, scheduled, product)?;
    let mut shape = details.shape_for_manager(state.now());
    shape.warnings = NewDates::of_new_drop(&details.drop).warnings(&details.drop, details.drop.created_at);
    let response = ApiResponse::json(StatusCode::CREATED, &shape).at(index);
    let response = response.with(header::ETAG, details.etag());
    Ok(response.with_text(header::LOCATION, format!("/v1/drops/{}", details.drop.id)))
}

/// Edit a drop.
pub async fn edit(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    Path(id): Path<String>,
    context: Context,
    headers: HeaderMap,
    Json(mut body): Json<models::ChangeDrop>,
) -> Result<ApiResponse<models::Drop>, Problem> {
    let drop_id = parse_id(&id)?;
    let expected_version = match if_match(&headers)? {
        None | Some(Precondition::Any) => None,
        Some(condition) => Some(condition.version(current_version(&state, drop_id)).await?),
    };
    let item_changes = body.changes.take().unwrap_or_default();
    let early_changes = body.early_changes.take().unwrap_or_default();
    let edits_drop = body != models::ChangeDrop::default();

    let mut validator = Validator::default();
    let starts_at = validator.time(body.starts_at.as_deref(), "/starts_at");
    let ends_at = validator.time(body.ends_at.as_deref(), "/ends_at");
    let draw = validator.time(body.draw_at.as_deref(), "/draw_at").map(|closes_at| draw_terms(&state, closes_at));
    let time_zone = zone_of(&[&body.starts_at, &body.ends_at]);
    let mut given = body.take_items();
    let changes =
        super::item_changes::take_corrections(&state, drop_id, creator_id, &mut body.price, &mut given).await?;
    let mut shelf = shelf_use::of_items(&mut validator, given.as_deref().unwrap_or_default());
    let skus = body.skus.take();
    validator.ensure(given.is_none() || skus.is_none(), "/skus", text("field-skus-and-items"));
    let has_skus = skus.is_some();
    let items = given.as_deref().map(|given| items::checked(&mut validator, given));
    let items = items.or_else(|| skus.map(|skus| edition::checked_skus(&mut validator, skus)));
    let Requested { hold_ms, mut options, terms } = options::from_api(&state, &mut validator, body.take_options())?;
    check_threshold(&mut validator, body.low_stock_threshold.unwrap_or_default());
    validator.finish()?;
    match &items {
        Some(items) => super::cover::ensure_among(&options, items)?,
        None => super::cover::ensure_in_drop(&state, &options, drop_id, creator_id).await?,
    }
    waiting_room::ensure_fits(&state, (drop_id, creator_id), &options).await?;
    let has_new_charges = !terms.is_empty() || options.price.is_some();
    let mut is_upcoming = false;
    let terms = if has_new_charges || items.is_some() {
        // The checks depend on the kind, the price and the rates, which may just have been changed on another node.
        state.backend.linearizable().await?;
        let read = |id| read_state(&*state.backend, |view| drops::get(view, id)).map(|read| read.value);
        let drop = ensure_owner(read(drop_id)?, creator_id)?;
        is_upcoming = drop.stage() == drops::Stage::Upcoming;
        let (mut validator, is_edition) =
            (Validator::default(), options.timed_edition.unwrap_or(drop.is_timed_edition()));
        items::check_quantities(&mut validator, given.as_deref().unwrap_or_default(), is_edition);
        if drop.early_drop_id.is_none() {
            items::check_some_units(&mut validator, given.as_deref().unwrap_or_default());
        }
        validator.ensure(is_edition || !has_skus, "/skus", text("field-only-in-edition"));
        validator.finish()?;
        price::ensure_currency(options.price, drop.unit_price)?;
        if let Some(new_price) = options.price {
            let early = drop.early_drop_id.map(read).transpose()?.flatten().filter(drops::Drop::follows_main_price);
            for charged in early.iter().chain(terms.ships_to.is_none().then_some(&drop)) {
                price::ensure_fits_rates(&state, new_price, charged)?;
            }
        }
        checks::ensure_limit(terms.protected, body.per_customer_limit.unwrap_or(drop.per_customer_limit))?;
        let cover = Cover { price: options.price.unwrap_or(drop.unit_price), ..Cover::of(&drop) };
        let terms = terms.checked(&state, cover.price)?;
        let new_rates = terms.as_ref().and_then(|terms| terms.ships_to.as_deref());
        if let Some(items) = &items {
            shelf_use::add_products(&mut shelf, drop.product_id, given.as_deref().unwrap_or_default())?;
            let of_others = drop.item_terms().iter().filter(|terms| terms.product_id != drop.product_id);
            let known: Vec<ItemTerms> = of_others.cloned().collect();
            options.item_terms = items::terms(&state, cover, (items, given), &known).await?;
            let rates = new_rates.unwrap_or(price::rates_of(&drop));
            price::ensure_items_fit(&state, options.item_terms.as_deref().unwrap_or_default(), rates)?;
        } else if let Some(rates) = new_rates {
            price::ensure_rates_fit(&state, rates, &drop)?;
        }
        terms
    } else {
        None
    };
    // A drop that becomes a timed edition loses its threshold with its quantities.
    let low_stock_threshold = body.low_stock_threshold.or((options.timed_edition == Some(true)).then_some(0));
    let is_other_offer =
        starts_at.is_some() || items.is_some() || terms.is_some() || !options.can_change_while_selling();
    let seller_terms = if has_new_charges || options.item_terms.is_some() || changes.is_some() {
        connect::seller_terms(&state, creator_id).await?
    } else {
        None
    };
    let mut command = Edit {
        drop_id,
        creator_id,
        starts_at,
        ends_at,
        items,
        per_customer_limit: body.per_customer_limit,
        hold_ms,
        low_stock_threshold,
        expected_version,
        time_zone,
        terms,
        options,
        seller_terms,
        changes,
        draw,
        shelf: None,
    };
    command.shelf = shelf_use::for_edit(&state, &command, shelf, body.this_drop_only)?;
    store_zone(&state, &context, command.time_zone.as_deref()).await?;
    let dates = NewDates::of_edit(&state, &command)?;
    let proposed = if item_changes.is_empty() && early_changes.is_empty() {
        state.propose(&context.request_id, command).await
    } else {
        state.backend.linearizable().await?;
        let drop = ensure_owner(read_state(&*state.backend, |view| drops::get(view, drop_id))?.value, creator_id)?;
        let save = steps::of_edit(&state, &drop, edits_drop.then_some(command), item_changes, early_changes).await?;
        state.propose(&context.request_id, save).await
    };
    let changed = match proposed {
        Ok((reply, index)) => super::status::response_with_warnings(&state, (reply, index.into()), dates).await,
        Err(problem) => Err(problem),
    };
    changed.map_err(|problem| match problem.code().name {
        // An upcoming drop gets this code for units that are held in its early access.
        code::WRONG_STATUS if is_other_offer && !is_upcoming => problem.add_detail(text("detail-drop-before-start")),
        _ => problem,
    })
}

/// Stores the offsets of a drop's zone before it can sell, since the journal dates its sales by them.
async fn store_zone(state: &AppState, context: &Context, zone: Option<&str>) -> Result<(), Problem> {
    let Some(name) = zone else { return Ok(()) };
    let now = state.now();
    let update = read_state(&*state.backend, |view| zone_update(view, name, now))?.value;
    if let Some(command) = update {
        state.propose(&context.request_id, command).await?;
    }
    Ok(())
}

/// The first time zone named in the times of a drop.
fn zone_of(times: &[&Option<String>]) -> Option<String> {
    times.iter().copied().flatten().find_map(|time| zone(time))
}

/// The terms of a draw. The beacon that decides is named now, when its number cannot be known.
fn draw_terms(state: &AppState, closes_at: Timestamp) -> Box<DrawTerms> {
    let (round, round_at) = state.beacon.round_after(closes_at);
    let public_key = state.beacon.public_key();
    Box::new(DrawTerms { closes_at, round, round_at, public_key, closed_at: None, drawn_at: None })
}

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
    let terms = draw_terms(state, closes_at);
    let detail = text("field-after-draw").with("at", format::time(terms.round_at));
    validator.ensure(ends_at.is_none_or(|ends_at| terms.round_at < ends_at), "/ends_at", detail);
    Some(terms)
}

async fn current_version(state: &AppState, id: DropId) -> Result<u64, Problem> {
    state.backend.linearizable().await?;
    let read = read_state(&*state.backend, |view| drops::get(view, id))?;
    Ok(read.value.ok_or_else(|| Problem::not_found("drop"))?.version)
}

fn check_threshold(validator: &mut Validator, units: u64) {
    validator.ensure(units <= STOCK_MAX, "/low_stock_threshold", from_to(0, STOCK_MAX));
}
