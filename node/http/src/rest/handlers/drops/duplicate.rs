//! Running a drop again.

use axum::extract::{Path, State};
use livedrop_domain::View;
use livedrop_domain::drops::{self, Drop, Item};
use livedrop_proto::input::{format_percent, moment_with_zone};
use livedrop_proto::rest::draws::DropMode;
use livedrop_proto::rest::drops::NewItem;
use livedrop_proto::rest::planning::DuplicateDrop;
use livedrop_proto::rest::{self, models};
use livedrop_schema::format;
use livedrop_texts::text;

use super::terms::destination_shapes;
use super::{load_product, parse_id, schedule};
use crate::rest::body::Json;
use crate::rest::context::Context;
use crate::rest::middleware::idempotency::OptionalIdempotencyKey;
use crate::rest::middleware::identity::Seller;
use crate::rest::openapi::Problems;
use crate::rest::problem::Problem;
use crate::rest::response::ApiResponse;
use crate::rest::{AppState, consistency, error_codes};

/// Schedule a new drop with the product, stock and terms of an existing one.
///
/// It has the product's current price. Limits, shipping, tax, protection and who may buy are copied; dates are not. Early
/// access is not copied either: its units go into the new drop, to which `main_drop_id` can link a new one.
#[utoipa::path(post, path = "/v1/drops/{id}/duplicate", operation_id = "duplicate_drop", tag = "drops", security(("bearer" = [])),
    params(("id" = String, Path, description = "`drp_…`, in any status."), OptionalIdempotencyKey), request_body = DuplicateDrop, responses(
    (status = 201, description = "The new drop. `Location` has its URL.", body = models::Drop),
    (status = 404, description = "`not_found`: no such drop.", body = rest::Problem, content_type = "application/problem+json"),
    (status = 409, description = "`wrong_status`: it is the early access of another drop, or the product has another currency now. `product_retired`", body = rest::Problem, content_type = "application/problem+json"),
    (status = 422, description = "`invalid_request`", body = rest::Problem, content_type = "application/problem+json"),
    Problems,
))]
pub async fn create(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    Path(id): Path<String>,
    idempotency: OptionalIdempotencyKey,
    context: Context,
    Json(body): Json<DuplicateDrop>,
) -> Result<ApiResponse, Problem> {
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
    if original.ships() && product.price.currency != original.unit_price.currency {
        return Err(Problem::new(&error_codes::WRONG_STATUS, text("detail-duplicate-currency")));
    }
    let code = original.terms.as_ref().and_then(|terms| terms.code);
    schedule::schedule(&state, creator_id, idempotency, &context, copy(&original, items, body), code).await
}

fn copy(original: &Drop, items: Vec<Item>, request: DuplicateDrop) -> models::NewDrop {
    let terms = original.terms.as_deref().cloned().unwrap_or_default();
    let seconds = |ms: u64| u32::try_from(ms / 1_000).unwrap_or(u32::MAX);
    // A start in the past opens the drop at once. It carries the time zone, in which receipts are dated.
    let at_once = original.time_zone.as_ref().map(|zone| moment_with_zone(jiff::Timestamp::UNIX_EPOCH, zone));
    models::NewDrop::builder()
        .product_id(original.product_id.to_string())
        .maybe_starts_at(request.starts_at.or(at_once))
        .maybe_ends_at(request.ends_at)
        .maybe_mode(original.draw.is_some().then_some(DropMode::Draw))
        .maybe_draw_at(request.draw_at)
        .maybe_ships_by(request.ships_by)
        .items(request.items.unwrap_or_else(|| totals(items)))
        .per_customer_limit(original.per_customer_limit)
        .hold_seconds(seconds(original.hold_ms))
        .maybe_offer_seconds(original.offer_ms.map(seconds))
        .low_stock_threshold(original.low_stock_threshold)
        .maybe_ships_to(original.ships().then(|| destination_shapes(&terms, original.unit_price)))
        .maybe_tax_percent(terms.tax_rate.map(format_percent))
        .maybe_seller(terms.seller)
        .maybe_verified_email(terms.verified_email)
        .maybe_protected(original.limits_cards().then_some(true))
        .maybe_followers_since(terms.followers_since.map(format::time))
        .build()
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
