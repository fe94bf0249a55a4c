//! Running a drop again.

use std::collections::{BTreeMap, BTreeSet};

use axum::extract::{Path, State};
use livedrop_consensus::backend::read_state;
use livedrop_domain::catalogue::products;
use livedrop_domain::people::sellers;
use livedrop_domain::selling::drops::{self, Drop, ItemTerms, Stage};
use livedrop_domain::{FatalError, ProductId, View};
use livedrop_proto::rest::draws::DropMode;
use livedrop_proto::rest::drops::NewItem;
use livedrop_proto::rest::items::NewDropItem;
use livedrop_proto::rest::models;
use livedrop_proto::rest::moves::UnitsFrom;
use livedrop_proto::rest::planning::DuplicateDrop;
use livedrop_translations::text;

use super::items::{Known, has_terms_for_keys, load_products};
use super::schedule::{self, Copied};
use super::{load_product, options, parse_id, shifted_dates};
use crate::body::Json;
use crate::context::Context;
use crate::handlers::shelf::items::ItemUnits;
use crate::middleware::idempotency::OptionalIdempotencyKey;
use crate::middleware::identity::Seller;
use crate::problem::Problem;
use crate::response::ApiResponse;
use crate::{AppState, consistency, error_codes};

/// Schedule a new drop with the product, stock and terms of an existing one.
pub async fn create(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    Path(id): Path<String>,
    idempotency: OptionalIdempotencyKey,
    context: Context,
    Json(mut body): Json<DuplicateDrop>,
) -> Result<ApiResponse<models::Drop>, Problem> {
    let id = parse_id(&id)?;
    let is_unsold_only = body.unsold_only == Some(true);
    // A stale read would offer units again that were sold or have moved.
    state.backend.linearizable().await?;
    let load = |view: &dyn View| {
        let Some(drop) = drops::get(view, id)? else { return Ok(None) };
        Ok(Some((withdrawn_products(view, &drop)?, ItemUnits::of_drop(view, &drop)?, drop)))
    };
    let found = consistency::read_existing(&state, load).await?.filter(|(_, _, drop)| drop.creator_id == creator_id);
    let (withdrawn, mut items, original) = found.ok_or_else(|| Problem::not_found("drop"))?;
    if let Some(main_id) = original.main_drop_id {
        let detail = text("detail-duplicate-early-access").with("drop", main_id.to_string());
        return Err(Problem::new(&error_codes::WRONG_STATUS, detail));
    }
    if idempotency.was_used(&state, creator_id)? {
        // The first request has taken the units, and its repetition must get as far as the first response.
        for item in &mut items {
            item.left = item.offered.max(1);
            item.on_shelf = item.left;
            item.moved = 0;
        }
    }
    if body.planned_batches == Some(true) {
        for item in items.iter_mut().filter(|item| original.is_fresh(item.good.product_id)) {
            item.offered = item.batch;
        }
    }
    let given = body.items.take();
    if is_unsold_only {
        ensure_final(&original, &items, given.is_some())?;
    }
    items.retain(|item| !withdrawn.contains(&item.good.product_id));
    let totals = totals(&items, is_unsold_only);
    if given.is_none() && totals.iter().all(|total| total.stock == Some(0)) {
        return Err(nothing_left(&original));
    }
    let cover = if given.is_none() { cover_of(&original, &totals, &withdrawn) } else { original.product_id };
    let product = load_product(&state, cover).await?;
    let has_amounts = original.ships() || original.options.price.is_some() || !original.item_terms().is_empty();
    if has_amounts && product.price.currency != original.unit_price.currency {
        return Err(Problem::new(&error_codes::WRONG_STATUS, text("detail-duplicate-currency")));
    }
    if body.shift_dates == Some(true) {
        shifted_dates::fill_in(&mut body, &original, state.now());
    }
    if original.pickup().is_some() && body.pickup.is_none() {
        return Err(Problem::field("/pickup", text("field-pickup-duplicate")));
    }
    let code = original.terms.as_ref().and_then(|terms| terms.code);
    let terms = read_state(&*state.backend, |view| copied_terms(view, &original, &items))?.value;
    let has_one_price = terms.is_empty() && original.options.price.is_some();
    let plain_skus = items.iter().filter(|_| has_one_price).map(|item| item.sku.clone()).collect();
    let copied = Copied {
        code,
        items: Some(Known { terms, plain_skus, ..Known::default() }),
        may_exist: body.once != Some(true),
    };
    let mut request = copy(&original, cover, (totals, given), body);
    let is_made_fresh = request.fresh == Some(true) && !is_unsold_only;
    if original.stage() == Stage::Ended && !is_made_fresh {
        request.units_from = Some(leftovers(&original, &items, &request));
    }
    schedule::schedule(&state, creator_id, idempotency, &context, request, copied).await
}

/// Items keep their terms. But a piece that has been elsewhere since has its product's price, which may have been
/// corrected there. So may the tax class of any product.
fn copied_terms(view: &dyn View, original: &Drop, items: &[ItemUnits]) -> Result<Vec<ItemTerms>, FatalError> {
    let mut all = original.item_terms().to_vec();
    let with_one_class = load_products(view, original.tax_classes().into_keys())?;
    for terms in &mut all {
        if let Some(product) = with_one_class.get(&terms.product_id) {
            terms.tax_class = product.tax_class;
        }
    }

    // A SKU must not keep a copy at the old price, where a drop of the same product without it would get the present one.
    if original.options.price.is_none()
        && has_terms_for_keys(original)
        && let Some(product) = products::get(view, original.product_id)?
        && product.skus().next().is_some()
    {
        for terms in &mut all {
            terms.price = product.price_of(terms.variant.as_deref().unwrap_or_default());
        }
    }

    for item in items.iter().filter(|item| item.is_returned_piece()) {
        if let Some(terms) = all.iter_mut().find(|terms| terms.sku == item.sku)
            && let Some(product) = products::get(view, terms.product_id)?
            && product.price.currency == terms.price.currency
        {
            terms.price = product.price_of(&item.good.variant);
        }
    }
    Ok(all)
}

fn nothing_left(original: &Drop) -> Problem {
    let detail = match original.moved_items.iter().flatten().map(|moved| moved.drop_id).max() {
        Some(id) => text("detail-duplicate-moved").with("drop", id.to_string()),
        None => text("detail-duplicate-nothing"),
    };
    Problem::new(&error_codes::WRONG_STATUS, detail)
}

/// What is left of the original, as far as the new drop has the same items.
fn leftovers(original: &Drop, items: &[ItemUnits], request: &models::NewDrop) -> UnitsFrom {
    let left: BTreeMap<&str, &ItemUnits> = items.iter().map(|item| (item.sku.as_str(), item)).collect();
    let wanted = request.items.as_deref().unwrap_or_default();
    // A list of only skus and units keeps the products of the original.
    let keeps_products = !wanted.iter().any(NewDropItem::has_terms);
    let taken = wanted.iter().filter(|item| item.from_shelf.is_none()).filter_map(|item| {
        let units = left.get(item.sku.as_str())?;
        let product_id = item.product_id.as_ref().unwrap_or(&request.product_id);
        let is_same = keeps_products || *product_id == units.good.product_id.to_string();
        is_same.then_some(NewItem { sku: item.sku.clone(), stock: item.stock?.min(units.left) })
    });
    UnitsFrom::builder().drop_id(original.id.to_string()).items(taken.collect()).build()
}

/// The products of a drop with item terms that were retired or taken down since.
fn withdrawn_products(view: &dyn View, drop: &Drop) -> Result<BTreeSet<ProductId>, FatalError> {
    let mut withdrawn = BTreeSet::new();
    if !drop.item_terms().is_empty() {
        for (id, product) in load_products(view, drop.product_ids().into_iter())? {
            if product.retired || sellers::is_product_hidden(view, &product)? {
                withdrawn.insert(id);
            }
        }
    }
    Ok(withdrawn)
}

/// Rejects unless it is known which units stay unsold.
fn ensure_final(original: &Drop, items: &[ItemUnits], has_other_items: bool) -> Result<(), Problem> {
    if has_other_items || original.is_timed_edition() {
        return Err(Problem::field("/unsold_only", text("field-unsold-only")));
    }
    if original.stage() != Stage::Ended || items.iter().any(|item| item.held > 0) {
        return Err(Problem::new(&error_codes::WRONG_STATUS, text("detail-duplicate-unsold")));
    }
    Ok(())
}

/// The original's product, unless it is no longer sold: then that of the first item that is.
fn cover_of(original: &Drop, items: &[NewDropItem], withdrawn: &BTreeSet<ProductId>) -> ProductId {
    let skus: BTreeSet<&str> = items.iter().map(|item| item.sku.as_str()).collect();
    let (cover, all) = (original.product_id, original.item_terms());
    let copied = || all.iter().filter(|terms| skus.contains(terms.sku.as_str())).map(|terms| terms.product_id);
    let is_gone = all.iter().any(|terms| terms.product_id == cover) && copied().all(|id| id != cover);
    copied().next().filter(|_| is_gone || withdrawn.contains(&cover)).unwrap_or(cover)
}

fn copy(
    original: &Drop,
    cover: ProductId,
    (totals, given): (Vec<NewDropItem>, Option<Vec<NewDropItem>>),
    request: DuplicateDrop,
) -> models::NewDrop {
    let mut options = options::for_duplicate(original);
    options.pickup = request.pickup;
    options.price = options.price.filter(|_| cover == original.product_id);
    options.cover_sku = options.cover_sku.filter(|sku| match &given {
        Some(given) => given.iter().any(|item| item.sku == *sku),
        None => totals.iter().any(|item| item.sku == *sku),
    });
    if given.iter().flatten().any(|item| item.stock.is_some()) {
        options.timed_edition = None;
    }
    // A drop that opens at once has no time for a waiting room.
    if request.starts_at.is_none() && options.waiting_room.take().is_some() {
        options.share_per_source.get_or_insert(true);
    }
    let (items, skus) = match given {
        Some(given) => (Some(given), None),
        None if original.is_timed_edition() => (None, Some(totals.into_iter().map(|item| item.sku).collect())),
        None => (Some(totals), None),
    };
    // Receipts are dated in the zone of their drop.
    let time_zone = original.time_zone.clone().filter(|_| request.starts_at.is_none());
    models::NewDrop::builder()
        .product_id(cover.to_string())
        .maybe_starts_at(request.starts_at)
        .maybe_time_zone(time_zone)
        .use_defaults(false)
        .repeats(original.id.to_string())
        .maybe_fresh(request.fresh)
        .maybe_ends_at(request.ends_at)
        .maybe_mode(original.draw.is_some().then_some(DropMode::Draw))
        .maybe_draw_at(request.draw_at)
        .maybe_ships_by(request.ships_by)
        .maybe_items(items)
        .maybe_skus(skus)
        .per_customer_limit(original.per_customer_limit)
        .low_stock_threshold(original.low_stock_threshold)
        .build()
        .with_options(options)
}

/// The items of the new drop. One that had no units in the original is listed too, so that a menu keeps what it has skipped.
fn totals(items: &[ItemUnits], is_unsold_only: bool) -> Vec<NewDropItem> {
    let in_batches: BTreeSet<ProductId> =
        items.iter().filter(|item| item.offered > 1).map(|item| item.good.product_id).collect();

    let mut totals = Vec::new();
    for item in items {
        // Released clients rely on this: once an item's only unit has moved on, a second copy does not offer it.
        if item.moved > 0 && !in_batches.contains(&item.good.product_id) {
            continue;
        }

        let stock = if is_unsold_only { item.left } else { item.quantity() };
        if stock == 0 && (is_unsold_only || item.is_one_off) {
            continue;
        }

        let mut total = NewDropItem::builder().sku(item.sku.as_str()).stock(stock).build();
        // If the piece leaves the shelf meanwhile, the copy must not make a second one.
        if item.is_returned_piece() {
            total.from_shelf = Some(stock);
        }
        totals.push(total);
    }
    totals
}
