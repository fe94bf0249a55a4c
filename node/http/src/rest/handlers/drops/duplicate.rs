//! Running a drop again.

use axum::extract::{Path, State};
use livedrop_domain::View;
use livedrop_domain::drops::{self, Drop, Item};
use livedrop_proto::input::moment_with_zone;
use livedrop_proto::rest::draws::DropMode;
use livedrop_proto::rest::drops::NewItem;
use livedrop_proto::rest::models;
use livedrop_proto::rest::planning::DuplicateDrop;
use livedrop_texts::text;

use super::{load_product, options, parse_id, schedule};
use crate::rest::body::Json;
use crate::rest::context::Context;
use crate::rest::middleware::idempotency::OptionalIdempotencyKey;
use crate::rest::middleware::identity::Seller;
use crate::rest::problem::Problem;
use crate::rest::response::ApiResponse;
use crate::rest::{AppState, consistency, error_codes};

/// Schedule a new drop with the product, stock and terms of an existing one.
pub async fn create(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    Path(id): Path<String>,
    idempotency: OptionalIdempotencyKey,
    context: Context,
    Json(body): Json<DuplicateDrop>,
) -> Result<ApiResponse<models::Drop>, Problem> {
    let id = parse_id(&id)?;
    let load = |view: &dyn View| {
        let Some(drop) = drops::get(view, id)? else { return Ok(None) };
        let mut items = drops::stock(view, id)?.0;
        if let Some(early_id) = drop.early_drop_id {
            items.extend(drops::stock(view, early_id)?.0);
        }
        Ok(Some((drop, items)))
    };
    let found = consistency::read_existing(&state, load).await?.filter(|(drop, _)| drop.creator_id == creator_id);
    let (original, items) = found.ok_or_else(|| Problem::not_found("drop"))?;
    if let Some(main_id) = original.main_drop_id {
        let detail = text("detail-duplicate-early-access").with("drop", main_id.to_string());
        return Err(Problem::new(&error_codes::WRONG_STATUS, detail));
    }
    let product = load_product(&state, original.product_id).await?;
    if (original.ships() || original.options.price.is_some()) && product.price.currency != original.unit_price.currency
    {
        return Err(Problem::new(&error_codes::WRONG_STATUS, text("detail-duplicate-currency")));
    }
    if original.pickup().is_some() && body.pickup.is_none() {
        return Err(Problem::field("/pickup", text("field-pickup-duplicate")));
    }
    let code = original.terms.as_ref().and_then(|terms| terms.code);
    schedule::schedule(&state, creator_id, idempotency, &context, copy(&original, items, body), code).await
}

fn copy(original: &Drop, items: Vec<Item>, request: DuplicateDrop) -> models::NewDrop {
    // A start in the past opens the drop at once. It carries the time zone, in which receipts are dated.
    let at_once = original.time_zone.as_ref().map(|zone| moment_with_zone(jiff::Timestamp::UNIX_EPOCH, zone));
    let mut options = options::for_duplicate(original);
    options.pickup = request.pickup;
    let items = totals(items);
    let (items, skus) = match request.items {
        Some(quantities) => {
            options.timed_edition = None;
            (Some(quantities), None)
        }
        None if original.is_timed_edition() => (None, Some(items.into_iter().map(|item| item.sku).collect())),
        None => (Some(items), None),
    };
    models::NewDrop::builder()
        .product_id(original.product_id.to_string())
        .maybe_starts_at(request.starts_at.or(at_once))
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

/// The units of each variant, in the order of their first appearance. Variants without units are left out.
fn totals(items: Vec<Item>) -> Vec<NewItem> {
    let mut totals: Vec<NewItem> = Vec::new();
    for Item { sku, stock, .. } in items {
        match totals.iter_mut().find(|total| total.sku == sku) {
            Some(total) => total.stock += stock,
            None => totals.push(NewItem { sku, stock }),
        }
    }
    totals.retain(|total| total.stock > 0);
    totals
}
