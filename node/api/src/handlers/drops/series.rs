//! The series of a drop.

use axum::extract::{Path, State};
use http::HeaderMap;
use livedrop_domain::catalogue::products;
use livedrop_domain::selling::drops::{self, Drop, ITEMS_MAX, ItemElsewhere, Onward, Repeat, Series, SetFresh};
use livedrop_domain::{AccountId, DropId, FatalError, ProductId, Timestamp, View};
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::drops::ReadDrop;
use livedrop_proto::rest::series as api;
use livedrop_serializers::format;
use livedrop_translations::text;

use super::{item_details, parse_id};
use crate::body::{Json, Params};
use crate::caching::cacheable_list;
use crate::context::Context;
use crate::handlers::links;
use crate::middleware::identity::Seller;
use crate::problem::Problem;
use crate::response::ApiResponse;
use crate::visibility::{ensure_insider, private};
use crate::{AppState, consistency};

/// The series of a drop that was asked for by its id.
struct Found {
    series: api::Series,
    creator_id: AccountId,
    is_taken_down: bool,
}

/// Read the series of a drop, and where its items are on sale now.
pub async fn read(
    State(state): State<AppState>,
    Path(id): Path<String>,
    Params(query): Params<ReadDrop>,
    headers: HeaderMap,
) -> Result<ApiResponse<api::Series>, Problem> {
    let id = parse_id(&id)?;
    let now = state.now();
    let load = |view: &dyn View| find(view, id, now);
    let read = consistency::read(&state, &headers, query.consistency, Consistency::Linearizable, load).await?;
    let index = read.index;
    let found = read.value.ok_or_else(|| Problem::not_found("drop").at(index))?;

    let response = ApiResponse::ok(&found.series).at(index);
    if found.is_taken_down {
        ensure_insider(&state, &headers, found.creator_id, "drop").await.map_err(|problem| problem.at(index))?;
        return Ok(private(response));
    }
    // It depends on other drops, so it is purged together with their lists.
    Ok(cacheable_list(response, query.consistency, "drops", Some(found.creator_id)))
}

/// Say what in a series is made fresh.
pub async fn change(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    Path(id): Path<String>,
    context: Context,
    Json(body): Json<api::SeriesChange>,
) -> Result<ApiResponse<api::Series>, Problem> {
    let drop_id = parse_id(&id)?;
    let fresh_products = checked_products(Some(body.fresh), body.fresh_products.as_deref())?;
    let command = SetFresh { drop_id, creator_id, is_fresh: body.fresh, fresh_products };
    let (_, index) = state.propose(&context.request_id, command).await?;

    let now = state.now();
    let found = consistency::read_existing(&state, |view| find(view, drop_id, now)).await?;
    let mut series = found.ok_or_else(|| Problem::not_found("drop"))?.series;
    // A follower may not have applied the change yet.
    series.fresh = Some(body.fresh);
    series.fresh_products = body.fresh_products.filter(|ids| !ids.is_empty());
    Ok(ApiResponse::ok(&series).at(index))
}

/// What a request for a new drop says about its series.
pub(super) fn checked(
    repeats: Option<&str>,
    is_fresh: Option<bool>,
    fresh_products: Option<&[String]>,
    is_only_once: bool,
) -> Result<Option<Box<Repeat>>, Problem> {
    let fresh_products = checked_products(is_fresh, fresh_products)?;
    if repeats.is_none() && is_fresh.is_none() {
        return Ok(None);
    }
    let drop_id = repeats.and_then(|id| id.parse::<DropId>().ok());
    let drop_id = drop_id.ok_or_else(|| Problem::field("/repeats", text("field-repeats")))?;

    Ok(Some(Box::new(Repeat { drop_id, is_fresh, is_only_once, fresh_products })))
}

fn checked_products(is_fresh: Option<bool>, ids: Option<&[String]>) -> Result<Option<Vec<ProductId>>, Problem> {
    let Some(ids) = ids.filter(|ids| !ids.is_empty()) else { return Ok(None) };
    let products: Option<Vec<ProductId>> = ids.iter().map(|id| id.parse().ok()).collect();
    if products.is_none() || ids.len() > ITEMS_MAX || is_fresh != Some(false) {
        return Err(Problem::field("/fresh_products", text("field-fresh-products").with("most", ITEMS_MAX)));
    }
    Ok(products)
}

/// The id of the series, unless the drop is its first run. Each run of an unlisted drop has its own buyers, who must not
/// learn the links of the others.
pub(super) fn continued_by(drop: &Drop) -> Option<String> {
    let series_id = drop.as_run().series_id;
    if series_id == drop.id || drop.is_unlisted() { None } else { Some(series_id.to_string()) }
}

fn find(view: &dyn View, id: DropId, now: Timestamp) -> Result<Option<Found>, FatalError> {
    let Some(named) = drops::get(view, id)? else { return Ok(None) };
    let is_named_taken_down = drops::is_taken_down(view, &named)?;
    let drop = drops::main_drop(view, named)?;
    let is_taken_down = is_named_taken_down || drops::is_taken_down(view, &drop)?;

    let stored = Series::of(view, &drop)?;
    let mut runs = Vec::new();
    let mut later_runs = Vec::new();
    for run in stored.runs(view)? {
        if drops::is_taken_down(view, &run)? || run.is_unlisted() && run.id != drop.id {
            continue;
        }
        if run.follows(&drop, now) {
            later_runs.push(related(view, &run)?);
        }
        runs.push(run);
    }

    let last_public = runs.iter().rfind(|run| drop.is_early_access() || !run.is_early_access());
    let current = drops::current_run(&drop, &runs).or(last_public).unwrap_or(&drop);
    let onward = Onward::of(view, &drop, &runs)?;
    let series = api::Series::builder()
        .id(continued_by(&drop).unwrap_or_else(|| drop.id.to_string()))
        .path(path(view, &drop)?)
        .maybe_fresh(stored.is_fresh)
        .maybe_fresh_products(stored.fresh_products.map(|ids| ids.iter().map(ToString::to_string).collect()))
        .own_prices(drops::has_own_prices(view, &drop)?)
        .can_continue(true)
        .current_drop_id(current.id.to_string())
        .latest_drop_id(runs.last().unwrap_or(&drop).id.to_string())
        .maybe_usual_starts_at(drop.as_run().usual_start.map(format::time))
        .later_runs(later_runs)
        .maybe_next(onward.drop.map(|next| related(view, &next)).transpose()?)
        .items_elsewhere(onward.items.into_iter().map(item_shape).collect())
        .build();
    Ok(Some(Found { series, creator_id: drop.creator_id, is_taken_down }))
}

/// The address of a series is made from that of its first run, unless that is unlisted or taken down.
fn path(view: &dyn View, drop: &Drop) -> Result<String, FatalError> {
    let first = drops::get(view, drop.as_run().series_id)?;
    let mut named = first.as_ref().unwrap_or(drop);
    if named.is_unlisted() || drops::is_taken_down(view, named)? {
        named = drop;
    }

    Ok(match links::own_link(view, named)? {
        Some(link) => format!("{}/current", link.path),
        None => format!("/drops/{}/current", named.id),
    })
}

fn related(view: &dyn View, drop: &Drop) -> Result<api::RelatedDrop, FatalError> {
    let mut name = drop.options.title.clone();
    if name.is_none()
        && let Some(product) = products::get(view, drop.product_id)?
    {
        name = Some(item_details::stand_in(view, drop, &product)?.unwrap_or(product).name);
    }

    Ok(api::RelatedDrop::builder()
        .id(drop.id.to_string())
        .name(name.unwrap_or_default())
        .status(format::drop_status_shape(drop.status()))
        .starts_at(format::time(drop.starts_at))
        .build())
}

fn item_shape(item: ItemElsewhere) -> api::ItemElsewhere {
    api::ItemElsewhere::builder().sku(item.sku).drop_id(item.drop_id.to_string()).sku_there(item.sku_there).build()
}
