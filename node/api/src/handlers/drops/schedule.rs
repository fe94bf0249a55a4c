//! Scheduling and editing a drop.

use axum::extract::{Path, State};
use http::{HeaderMap, StatusCode, header};
use livedrop_domain::selling::drops::{self, DrawTerms, Drop, Edit, NewItem, NewTerms, STOCK_MAX, Schedule, Stock};
use livedrop_domain::{AccountId, DropId, Timestamp, View};
use livedrop_proto::input::{find_time_zone, zone};
use livedrop_proto::rest::draws::DropMode;
use livedrop_proto::rest::models::{self, DropOptions};
use livedrop_proto::rest::problem::code;
use livedrop_translations::text;

use super::items::{self, Cover, Known};
use super::options::{self, Requested, milliseconds};
use super::plan::Plan;
use super::status::{drop_response, ensure_owner};
use super::steps::{self, Proposal};
use super::{
    checks, defaults, details_after_change, edition, left_out, load_product, missing_tax, parse_id, price, shelf_use,
    waiting_room,
};
use crate::AppState;
use crate::body::Json;
use crate::caching::{Precondition, if_match};
use crate::context::Context;
use crate::handlers::connect;
use crate::handlers::orders::outside_payment;
use crate::ids;
use crate::middleware::idempotency::OptionalIdempotencyKey;
use crate::middleware::identity::Seller;
use crate::problem::{Problem, from_to};
use crate::response::ApiResponse;
use crate::validation::{Validator, amount_detail};
use livedrop_consensus::backend::read_state;
use livedrop_consensus::clock::zone_update;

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
    /// Absent unless it is a duplicate.
    pub items: Option<Known>,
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
    Copied { code, items: copied_items, may_exist }: Copied,
) -> Result<ApiResponse<models::Drop>, Problem> {
    let product_id = body.product_id.parse().map_err(|_| Problem::not_found("product"))?;
    // This read is linearizable, so the next ones also find drops that were just made on another node.
    let saved = defaults::load(state, creator_id).await?;
    let own_drop = |id: Option<&str>| match id.and_then(|id| id.parse().ok()) {
        Some(id) => load_own(state, id, creator_id),
        None => Ok(None),
    };
    let main = own_drop(body.main_drop_id.as_deref())?.filter(|(main, _)| main.product_id == product_id);
    let repeated = own_drop(body.repeats.as_deref())?;
    let origin = main.as_ref().or(repeated.as_ref()).map(|(drop, _)| drop);
    let source = own_drop(body.units_from.as_ref().map(|from| from.drop_id.as_str()))?;
    let keyed_like = main.as_ref().or(source.as_ref()).or(repeated.as_ref());
    let only_sku = items::only_sku(state, creator_id, product_id, keyed_like)?;

    let mut validator = Validator::default();
    if let Some((main, _)) = &main {
        left_out::follow_main_drop(&mut body, main);
    }
    let uses_defaults = body.use_defaults != Some(false);
    let currency_of_rates = if uses_defaults { defaults::fill_in(&mut body, &saved) } else { None };
    let mut given = body.items.take();
    let is_unlisted = body.unlisted.unwrap_or(origin.is_some_and(Drop::is_unlisted));
    let listed_items = given.as_deref_mut().unwrap_or_default();
    left_out::complete_new(&mut validator, &mut body, listed_items, is_unlisted, state.mailer.is_some());
    let per_customer_limit = body.per_customer_limit.unwrap_or_default();
    let low_stock_threshold = body.low_stock_threshold.unwrap_or_default();
    let sent_pickup = body.pickup.clone();

    let starts_at = validator.time(body.starts_at.as_deref(), "/starts_at");
    let ends_at = validator.time(body.ends_at.as_deref(), "/ends_at");
    let first_slot = body.pickup.as_ref().and_then(|pickup| pickup.slots.first()).map(|slot| slot.starts_at.clone());
    let stated_zone = body.time_zone.as_deref().and_then(|name| checked_zone(&mut validator, name));
    let time_zone = stated_zone.or_else(|| zone_of(&[&body.starts_at, &body.ends_at, &body.draw_at, &first_slot]));
    let time_zone = time_zone.or_else(|| state.time_zone.clone());
    let draw = checked_draw(state, &mut validator, body.mode, body.draw_at.as_deref());
    waiting_room::check_new(&mut validator, &body);
    let is_edition = body.timed_edition == Some(true);
    validator.ensure(is_edition || body.skus.is_none(), "/skus", text("field-only-in-edition"));
    let mut shelf = shelf_use::of_new_drop(&mut validator, &body, given.as_deref().unwrap_or_default(), &only_sku);
    let items = match (given.as_deref(), body.stock) {
        (given, _) if is_edition => edition::checked_new(&mut validator, &body, given, &only_sku),
        (Some(given), None) => {
            items::check_quantities(&mut validator, given, false);
            items::check_some_units(&mut validator, given);
            items::checked(&mut validator, given)
        }
        (None, Some(stock)) => {
            validator.ensure((1..=STOCK_MAX).contains(&stock), "/stock", from_to(1, STOCK_MAX));
            vec![NewItem { sku: only_sku.clone(), stock }]
        }
        (given, _) => {
            let detail = if given.is_some() { "field-stock-and-items" } else { "field-stock-or-items" };
            validator.ensure(false, "/items", text(detail));
            Vec::new()
        }
    };
    let Requested { hold_ms, mut options, terms } = options::from_api(state, &mut validator, body.take_options())?;
    options.unlisted = body.unlisted;
    let paid =
        body.outside_payment.take().map(|paid| outside_payment::checked(&mut validator, paid, "/outside_payment"));
    if paid.is_some() || has_checkout(&options) {
        outside_payment::ensure_allowed(state, creator_id)?;
    }
    check_threshold(&mut validator, low_stock_threshold);
    let main_drop_id: Option<DropId> = body
        .main_drop_id
        .take()
        .and_then(|id| validator.require(id.parse().ok(), "/main_drop_id", text("field-main-drop")));
    validator.finish()?;
    let repeats =
        super::series::checked(body.repeats.as_deref(), body.fresh, body.fresh_products.as_deref(), !may_exist)?;
    super::cover::ensure_among(&options, &items)?;
    checks::ensure_limit(terms.protected, per_customer_limit)?;
    // Loaded first, because the response contains it and a missing product is rejected early.
    let product = load_product(state, product_id).await?;
    // The errors below would reveal that another creator's draft exists, and its currency.
    if product.creator_id != creator_id {
        return Err(Problem::not_found("product"));
    }
    shelf_use::add_products(&mut shelf, product_id, given.as_deref().unwrap_or_default())?;
    if let Some(other) = currency_of_rates.filter(|other| *other != product.price.currency) {
        return Err(Problem::field("/ships_to", text("field-defaults-currency").with("currency", other.to_string())));
    }
    price::ensure_currency(options.price, product.price)?;
    let price_of_main = main.as_ref().and_then(|(main, _)| main.options.price);
    let unit_price = options.price.or(price_of_main).unwrap_or(product.price);
    if let Err(unfit) = state.payments.ensure_chargeable(unit_price) {
        let detail = text("field-price-of-product").with("why", amount_detail(&unfit));
        return Err(Problem::field("/product_id", detail));
    }
    let mut terms = terms.checked(state, unit_price)?;
    let is_price_stated = options.price.is_some() && copied_items.is_none();
    let cover = Cover { creator_id, product_id, price: unit_price, is_price_stated };
    let known = main.as_ref().map(|(main, stock)| Known::of(main, stock, unit_price));
    let mut known = known.or(copied_items).unwrap_or_default();
    if let Some((drop, stock)) = keyed_like {
        known.variant_names = items::variant_names(drop, stock);
    }
    if given.is_none() && body.skus.is_none() {
        given = items::only_item(&only_sku, cover, &known).map(|item| vec![item]);
    }
    if uses_defaults && main_drop_id.is_none() {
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
        per_customer_limit,
        hold_ms: hold_ms.unwrap_or(milliseconds(DropOptions::DEFAULT_HOLD_SECONDS)),
        low_stock_threshold,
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

    // A repetition must get its first response, although its dates may have passed since.
    if !idempotency.was_used(state, creator_id)? {
        let mut validator = Validator::default();
        let plan = Plan::of_new_drop(&command, unit_price.currency);
        plan.check_dates(&mut validator, None, sent_pickup.as_ref(), state.now());
        if let Some(early) = &body.early_access {
            steps::check_early_access(&mut validator, &command, early, state.now());
        }
        let taxes_parcels = missing_tax::is_any_taxed(&saved.ships_to);
        missing_tax::check(&mut validator, &plan, origin.map(Plan::of_stored).as_ref(), taxes_parcels);
        validator.finish()?;
    }

    store_zone(state, context, command.time_zone.as_deref()).await?;
    let proposal = match paid {
        Some(paid) => steps::of_paid_sale(state, command, body.early_access.is_some(), paid)?,
        None => steps::of_new_drop(state, command, body.early_access, unit_price)?,
    };
    let (scheduled, index) = match proposal {
        Proposal::Single(command) => idempotency.propose(state, context, creator_id, command).await?,
        Proposal::Several(command) => idempotency.propose(state, context, creator_id, command).await?,
    };
    if scheduled.0.early_drop_id.is_some() {
        // The drop exists, so a node that stays behind responds without the units of its early access.
        let _late = state.backend.wait_applied(index.index).await;
    }
    let details = details_after_change(state, scheduled, product)?;
    let shape = details.shape_for_manager(state.now());
    let response = ApiResponse::json(StatusCode::CREATED, &shape).at(index);
    let response = response.with(header::ETAG, details.etag());
    Ok(response.with_text(header::LOCATION, format!("/v1/drops/{}", details.drop.id)))
}

fn has_checkout(options: &drops::DropOptions) -> bool {
    options.checkout_url.as_ref().is_some_and(|url| !url.is_empty())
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

    // Defaults and checks depend on the stored drop, which may just have been changed on another node.
    state.backend.linearizable().await?;
    let stored = load_own(&state, drop_id, creator_id)?;
    let sent_pickup = body.pickup.clone();
    let leaves_tax_open = body.tax_percent.as_deref() == Some("");
    if leaves_tax_open {
        body.tax_percent = Some("0".to_owned());
    }

    let mut validator = Validator::default();
    let starts_at = validator.time(body.starts_at.as_deref(), "/starts_at");
    let ends_at = validator.time(body.ends_at.as_deref(), "/ends_at");
    let draw = validator.time(body.draw_at.as_deref(), "/draw_at").map(|closes_at| draw_terms(&state, closes_at));
    let time_zone = zone_of(&[&body.starts_at, &body.ends_at]);
    let mut given = body.items.take();
    let changes =
        super::item_changes::take_corrections(&state, drop_id, creator_id, &mut body.price, &mut given).await?;
    if let Some((drop, stock)) = &stored {
        left_out::complete_edit(&mut validator, &mut body, given.as_deref(), (drop, stock));
    }
    let mut shelf = shelf_use::of_items(&mut validator, given.as_deref().unwrap_or_default());
    let skus = body.skus.take();
    validator.ensure(given.is_none() || skus.is_none(), "/skus", text("field-skus-and-items"));
    let has_skus = skus.is_some();
    let items = given.as_deref().map(|given| items::checked(&mut validator, given));
    let items = items.or_else(|| skus.map(|skus| edition::checked_skus(&mut validator, skus)));
    let Requested { hold_ms, mut options, terms } = options::from_api(&state, &mut validator, body.take_options())?;
    if has_checkout(&options) {
        outside_payment::ensure_allowed(&state, creator_id)?;
    }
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
        let read = |id| read_state(&*state.backend, |view| drops::get(view, id)).map(|read| read.value);
        let (drop, stock) = stored.clone().ok_or_else(|| Problem::not_found("drop"))?;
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
        let price = options.price.unwrap_or(drop.unit_price);
        let cover = Cover { price, is_price_stated: price != drop.unit_price, ..Cover::of(&drop) };
        let terms = terms.checked(&state, cover.price)?;
        let new_rates = terms.as_ref().and_then(|terms| terms.ships_to.as_deref());
        if let Some(items) = &items {
            shelf_use::add_products(&mut shelf, drop.product_id, given.as_deref().unwrap_or_default())?;
            let known = Known::of(&drop, &stock, cover.price);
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

    if let Some((drop, _)) = &stored {
        let mut changes = command.changes.clone().unwrap_or_default();
        changes.extend(super::item_changes::checked(&state, drop, &item_changes)?.unwrap_or_default());
        let before = Plan::of_stored(drop);
        let mut plan = before.clone().edited(&command).with_changes(drop, &changes);
        if leaves_tax_open {
            plan.tax_rate = None;
        }

        let mut validator = Validator::default();
        plan.check_dates(&mut validator, Some(&before), sent_pickup.as_ref(), state.now());
        missing_tax::check(&mut validator, &plan, Some(&before), missing_tax::is_any_taxed(&before.ships_to));
        validator.finish()?;
    }

    store_zone(&state, &context, command.time_zone.as_deref()).await?;
    let proposed = if item_changes.is_empty() && early_changes.is_empty() {
        state.propose(&context.request_id, command).await
    } else {
        let drop = ensure_owner(stored.map(|(drop, _)| drop), creator_id)?;
        let save = steps::of_edit(&state, &drop, edits_drop.then_some(command), item_changes, early_changes).await?;
        state.propose(&context.request_id, save).await
    };
    let changed = match proposed {
        Ok((reply, index)) => drop_response(&state, (reply, index.into())).await,
        Err(problem) => Err(problem),
    };
    changed.map_err(|problem| match problem.code().name {
        // An upcoming drop gets this code for units that are held in its early access.
        code::WRONG_STATUS if is_other_offer && !is_upcoming => problem.add_detail(text("detail-drop-before-start")),
        _ => problem,
    })
}

/// A drop of this creator, with its stock.
fn load_own(state: &AppState, id: DropId, creator_id: AccountId) -> Result<Option<(Drop, Stock)>, Problem> {
    let read = |view: &dyn View| match drops::get(view, id)?.filter(|drop| drop.creator_id == creator_id) {
        Some(drop) => Ok(Some((drop, drops::stock(view, id)?))),
        None => Ok(None),
    };
    Ok(read_state(&*state.backend, read)?.value)
}

/// The name of a time zone, as it is stored.
fn checked_zone(validator: &mut Validator, typed: &str) -> Option<String> {
    let name = find_time_zone(typed).and_then(|zone| zone.iana_name().map(str::to_owned));
    validator.require(name, "/time_zone", text("planner-error-zone"))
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
    mode: Option<DropMode>,
    draw_at: Option<&str>,
) -> Option<Box<DrawTerms>> {
    let is_draw = mode == Some(DropMode::Draw);
    let detail = if is_draw { "field-draw-needed" } else { "field-draw-mode" };
    validator.ensure(is_draw == draw_at.is_some(), "/draw_at", text(detail));
    let closes_at = validator.time(draw_at, "/draw_at").filter(|_| is_draw)?;
    Some(draw_terms(state, closes_at))
}

async fn current_version(state: &AppState, id: DropId) -> Result<u64, Problem> {
    state.backend.linearizable().await?;
    let read = read_state(&*state.backend, |view| drops::get(view, id))?;
    Ok(read.value.ok_or_else(|| Problem::not_found("drop"))?.version)
}

fn check_threshold(validator: &mut Validator, units: u64) {
    validator.ensure(units <= STOCK_MAX, "/low_stock_threshold", from_to(0, STOCK_MAX));
}
