//! Reading and changing the counts of products.

pub mod counts;
pub mod items;
pub mod places;
mod version_6;

use std::collections::BTreeSet;

use axum::extract::{Path, State};
use http::HeaderMap;
use livedrop_domain::catalogue::products;
use livedrop_domain::catalogue::shelf::{self, Adjust, Change, Good, Rejection};
use livedrop_domain::selling::drops::{self, SKU_MAX, STOCK_MAX};
use livedrop_domain::{OrderId, ProductId, View};
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::order_reference::order_reference;
use livedrop_proto::rest::shelf::{PRODUCTS_MAX, Shelf, ShelfChange, ShelfChangeKind, ShelfQuery, Shelves};
use livedrop_translations::text;

use crate::body::{Json, Params};
use crate::context::Context;
use crate::middleware::idempotency::OptionalIdempotencyKey;
use crate::middleware::identity::Seller;
use crate::problem::{Problem, from_to, list_of};
use crate::response::ApiResponse;
use crate::validation::Validator;
use crate::visibility::private;
use crate::{AppState, consistency, error_codes};
use counts::ShelfReader;
use items::ItemUnits;

/// Read where the units of some of the caller's products are.
pub async fn list(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    Params(query): Params<ShelfQuery>,
    headers: HeaderMap,
) -> Result<ApiResponse<Shelves>, Problem> {
    if query.product_ids.is_some() == query.drop_id.is_some() {
        return Err(Problem::field("product_ids", text("field-shelf-query")));
    }
    let named_ids = parse_product_ids(query.product_ids.as_deref().unwrap_or_default())?;
    let drop_id = query.drop_id.as_deref().map(super::drops::parse_id).transpose()?;

    let load = |view: &dyn View| {
        let mut product_ids = named_ids;
        let mut drop_items = Vec::new();
        if let Some(id) = drop_id {
            let Some(drop) = drops::get(view, id)?.filter(|drop| drop.creator_id == creator_id) else {
                return Ok(None);
            };
            product_ids = drop.product_ids();
            let units = ItemUnits::of_drop(view, &drop)?;
            let elsewhere = shelf::units_elsewhere(view, &drop)?;
            drop_items.extend(units.iter().zip(elsewhere).map(|(item, free)| item.shape(free)));
        }

        let is_counted = shelf::is_ready(view)?;
        if !is_counted {
            product_ids.clear();
        }
        let mut reader = ShelfReader::new(view);
        let mut items = Vec::new();
        for id in product_ids {
            let Some(product) = products::get(view, id)?.filter(|product| product.creator_id == creator_id) else {
                continue;
            };
            let mut shape = reader.shelf(&product)?;
            reader.add_supply(&product, &mut shape)?;
            if drop_id.is_none() {
                reader.add_last_sales(id, &mut shape)?;
            }
            items.push(shape);
        }
        Ok(Some(Shelves::builder().counted(is_counted).items(items).drop_items(drop_items).build()))
    };
    let read = consistency::read(&state, &headers, None, Consistency::Linearizable, load).await?;
    let shelves = read.value.ok_or_else(|| Problem::not_found("drop"))?;
    Ok(private(ApiResponse::ok(&shelves)).at(read.index))
}

/// What is not an id is left out, like the id of somebody else's product.
fn parse_product_ids(list: &str) -> Result<BTreeSet<ProductId>, Problem> {
    if list.split(',').count() > PRODUCTS_MAX {
        return Err(Problem::field("product_ids", list_of(PRODUCTS_MAX)));
    }
    Ok(list.split(',').filter_map(|id| id.trim().parse().ok()).collect())
}

/// Record that units were sold elsewhere, came back, were made or were counted.
pub async fn change(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    Path(id): Path<String>,
    idempotency: OptionalIdempotencyKey,
    context: Context,
    Json(body): Json<ShelfChange>,
) -> Result<ApiResponse<Shelf>, Problem> {
    let product_id: ProductId = id.parse().map_err(|_| Problem::not_found("product"))?;
    let change = checked_change(&body)?;
    let found = consistency::read_existing(&state, |view| products::get(view, product_id)).await?;
    let Some(product) = found.filter(|product| product.creator_id == creator_id) else {
        return Err(Problem::not_found("product"));
    };

    let good = Good { product_id, variant: body.variant.unwrap_or_default() };
    let (_, commit) = idempotency.propose(&state, &context, creator_id, Adjust { creator_id, good, change }).await?;
    let read =
        consistency::read_own_change(&state, commit.index, |view| ShelfReader::new(view).shelf(&product)).await?;
    Ok(ApiResponse::ok(&read.value).at(commit))
}

pub fn checked_change(body: &ShelfChange) -> Result<Change, Problem> {
    let is_count = body.kind == ShelfChangeKind::Counted;
    let is_sale = body.kind == ShelfChangeKind::SoldElsewhere;
    let units = body.units.unwrap_or(1);
    let least: u64 = if is_count { 0 } else { 1 };

    let mut validator = Validator::default();
    validator.length(body.variant.as_deref().unwrap_or_default(), 0..=SKU_MAX, "/variant");
    validator.ensure((least..=STOCK_MAX).contains(&units), "/units", from_to(least, STOCK_MAX));
    validator.ensure(!is_count || body.units.is_some(), "/units", text("field-missing").with("name", "units"));
    validator.ensure(is_count || body.expected.is_none(), "/expected", text("field-shelf-kind"));
    validator.ensure(is_sale || !body.cancel_hold, "/cancel_hold", text("field-shelf-kind"));
    let is_return = body.kind == ShelfChangeKind::CameBack;
    validator.ensure(is_return || is_sale || body.drop_id.is_none(), "/drop_id", text("field-shelf-kind"));
    validator.finish()?;

    match body.kind {
        ShelfChangeKind::SoldElsewhere => {
            let cancels_holds = body.cancel_hold;
            match body.drop_id.as_deref().map(super::drops::parse_id).transpose()? {
                Some(drop_id) => Ok(Change::SoldFromDrop { units, cancels_holds, drop_id }),
                None => Ok(Change::SoldElsewhere { units, cancels_holds }),
            }
        }
        ShelfChangeKind::CameBack => {
            let named = body.drop_id.as_deref().filter(|id| *id != ShelfChange::LAST_DROP);
            let drop_id = named.map(super::drops::parse_id).transpose()?;

            if body.drop_id.is_some() {
                return Ok(Change::Returned { units, drop_id });
            }
            Ok(Change::CameBack { units })
        }
        ShelfChangeKind::MadeMore => Ok(Change::MadeMore { units }),
        ShelfChangeKind::Counted => Ok(Change::Counted { units, expected: body.expected }),
        _ => Err(Problem::field("/kind", text("field-is-out-of-range"))),
    }
}

pub fn problem(rejection: Rejection) -> Problem {
    use Rejection::*;
    let about_order = |id, order: OrderId| text(id).with("reference", order_reference(&order.to_string()));
    match rejection {
        NotReady => Problem::new(&error_codes::WRONG_STATUS, text("detail-upgrade-first")),
        // The handler has found the product.
        NotFound => Problem::field("/variant", text("field-shelf-variant")),
        BadUnits => Problem::field("/units", text("field-is-out-of-range")),
        NoneFree { free: 0 } => Problem::new(&error_codes::SOLD_OUT, text("detail-shelf-none-free")),
        NoneFree { free } => Problem::new(&error_codes::SOLD_OUT, text("detail-shelf-few-free").with("count", free)),
        NoneInBatch { free } => Problem::new(&error_codes::SOLD_OUT, text("detail-shelf-batch").with("count", free)),
        MovesAtOnce => Problem::new(&error_codes::MOVES_AT_ONCE, text("detail-moves-at-once")),
        InCart { order_id } => Problem::new(&error_codes::UNIT_HELD, about_order("detail-shelf-held", order_id)),
        BeingPaid { order_id } => {
            Problem::new(&error_codes::UNIT_BEING_PAID, about_order("detail-shelf-being-paid", order_id))
        }
        NoneAway { away } => {
            Problem::new(&error_codes::WRONG_STATUS, text("detail-shelf-none-away").with("count", away))
        }
        Changed { on_shelf } => {
            Problem::new(&error_codes::ITEM_CHANGED, text("detail-shelf-changed").with("count", on_shelf))
        }
        NameTaken { variant } => {
            Problem::new(&error_codes::ITEM_CHANGED, text("detail-variant-name-taken").with("name", variant))
        }
        NotOnShelf { sku, left } => {
            Problem::new(&error_codes::SOLD_OUT, text("detail-not-on-shelf").with("sku", sku).with("left", left))
        }
    }
}
