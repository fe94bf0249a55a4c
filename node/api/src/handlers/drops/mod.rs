//! Drops: timed sales of limited stock.

mod cache;
pub mod calendar;
pub mod checks;
pub(super) mod cover;
pub mod defaults;
mod destinations;
pub mod duplicate;
mod early;
mod edition;
pub mod entrant_lists;
mod item_changes;
mod item_details;
pub mod items;
pub mod ledger;
mod left_out;
mod lost_sales;
mod missing_tax;
mod moves;
mod options;
pub mod orders;
pub mod own;
pub mod parcels;
mod pickup;
mod plan;
mod price;
pub mod refunds;
pub mod room_file;
pub mod schedule;
pub mod series;
pub mod shared_addresses;
mod shelf_use;
mod shifted_dates;
pub mod stats;
pub mod status;
mod steps;
pub mod storefront;
pub(super) mod tax_class;
pub mod terms;
mod waiting_room;

use std::sync::Arc;

use axum::extract::{OriginalUri, Path, State};
use http::{HeaderMap, HeaderValue, Uri};
use livedrop_domain::catalogue::products::{self, Product};
use livedrop_domain::selling::draws::Draw;
use livedrop_domain::selling::drops::{self, Drop, Filter, Item, Stage, Stock};
use livedrop_domain::storage::codec;
use livedrop_domain::{AccountId, DropId, FatalError, ProductId, Timestamp, View};
use livedrop_proto::rest;
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::checks::DropChecks;
use livedrop_proto::rest::drops as api;
use livedrop_proto::rest::models;
use livedrop_proto::rest::moves::UnitsElsewhere;
use livedrop_translations::text;

use super::draws::draw_shape;
use crate::AppState;
use crate::body::Params;
use crate::caching::{CACHE_SECOND, NO_STORE, cacheable_list, weak_etag};
use crate::consistency;
use crate::pagination::PageRequest;
use crate::problem::Problem;
use crate::response::ApiResponse;
use crate::visibility::{Listing, Viewer, ensure_insider, private, visible_page};
use cache::CachedDrop;
pub use cache::ResponseCache;
use cover::CoverPicture;
pub use item_details::ItemCache;
use item_details::Items;
use livedrop_consensus::backend::read_state;
use livedrop_serializers::format;

/// A drop with its stock, its product, and its draw or waiting room.
struct DropDetails {
    drop: Drop,
    stock: Stock,
    is_all_in_carts: bool,
    early_units: Vec<UnitsElsewhere>,
    product: Product,
    /// Shown in place of `product` while that is taken down and other items are not.
    stand_in: Option<Product>,
    cover: Option<CoverPicture>,
    /// Absent in lists, and for a drop without item terms.
    items: Option<Arc<Items>>,
    /// The draw, or the counts of a waiting room. It is absent until the first person enters.
    draw: Option<Draw>,
    /// Present exactly if the drop has a waiting room.
    room_key_hash: Option<[u8; 32]>,
    checks: Option<DropChecks>,
    full_slots: pickup::FullSlots,
    /// This follows from the drop's version, so any command that changes the drop resets it.
    paused_by_restore: bool,
}

/// A drop that was asked for by its id.
struct FoundDrop {
    details: DropDetails,
    is_taken_down: bool,
}

/// Read a drop with its stock.
pub async fn read(
    State(state): State<AppState>,
    Path(id): Path<String>,
    uri: Uri,
    headers: HeaderMap,
) -> Result<ApiResponse<models::Drop>, Problem> {
    // The router cannot match a suffix.
    match id.strip_suffix(".ics") {
        Some(id) => calendar::read(&state, id, &uri).await.map(ApiResponse::declared_as),
        None => read_unrouted(&state, &id, &uri, &headers).await,
    }
}

/// The drop id in the path of [`read`]. [`HttpService`](crate::HttpService) uses it to bypass the router, which saves a
/// route lookup and a boxed future on the most frequent read.
pub fn id_in_path(path: &str) -> Option<&str> {
    let id = path.strip_prefix("/v1/drops/")?;
    let is_plain_id = id.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'_');
    if is_plain_id { Some(id) } else { None }
}

/// Reads a drop without the router.
pub async fn read_unrouted(
    state: &AppState,
    id: &str,
    uri: &Uri,
    headers: &HeaderMap,
) -> Result<ApiResponse<models::Drop>, Problem> {
    let Params(query) = Params::<api::ReadDrop>::from_uri(uri)?;
    let id = parse_id(id)?;
    consistency::wait_until_fresh(state, headers, query.consistency, Consistency::Linearizable).await?;

    let cached = match state.drop_caches().responses.get(id, state.backend.applied()) {
        Some(cached) => cached,
        None => {
            let read = read_state(&*state.backend, |view| find(state, view, id))?;
            let Some(FoundDrop { details, is_taken_down }) = read.value else {
                return Err(Problem::not_found("drop").at(read.index));
            };

            if is_taken_down {
                // The check is boxed, so that the future of the most frequent read stays small.
                let allowed = Box::pin(ensure_insider(state, headers, details.drop.creator_id, "drop")).await;
                allowed.map_err(|problem| problem.at(read.index))?;
                let response = ApiResponse::ok(&details.shape(state.now())).with(http::header::ETAG, details.etag());
                return Ok(private(response).at(read.index));
            }

            let rendered = CachedDrop::new(&details, &state.body_cache, read.index);
            state.drop_caches().responses.insert(id, rendered)
        }
    };

    let policy = if query.consistency == Some(Consistency::Linearizable) { NO_STORE } else { CACHE_SECOND };
    Ok(cached.respond(headers, policy, state.now()))
}

fn find(state: &AppState, view: &dyn View, id: DropId) -> Result<Option<FoundDrop>, FatalError> {
    let Some(drop) = drops::get(view, id)? else { return Ok(None) };
    let is_taken_down = drops::is_taken_down(view, &drop)?;
    let details = load_with_items(state, view, drop, true)?;
    Ok(Some(FoundDrop { details, is_taken_down }))
}

/// List drops, newest first.
pub async fn list(
    State(state): State<AppState>,
    OriginalUri(uri): OriginalUri,
    headers: HeaderMap,
) -> Result<ApiResponse<rest::List<models::Drop>>, Problem> {
    let viewer = Viewer::of(&state, &headers).await?;
    list_for(state, uri, headers, viewer, false).await
}

/// The drops on one page of a list.
struct DropPage {
    drops: Vec<DropDetails>,
    next: Option<DropId>,
    /// Whether the page has a drop that not everyone may see.
    is_private: bool,
}

/// Lists drops for `viewer`. Hidden drops appear only in the lists of a creator or a product, and only for those who
/// may see them. An export also has the details of items, and what only the creator may read.
pub async fn list_for(
    state: AppState,
    uri: Uri,
    headers: HeaderMap,
    viewer: Viewer,
    is_export: bool,
) -> Result<ApiResponse<rest::List<models::Drop>>, Problem> {
    let Params(query) = Params::<api::ListDrops>::from_uri(&uri)?;
    let page_request = PageRequest::<DropId>::new(query.limit, query.cursor.as_deref())?;
    let mut filter = parse_filter(&query)?;

    // The list of the whole shop is the same for everyone, and has the live drops unless another stage is asked for.
    let is_of_whole_shop = filter.creator.is_none() && filter.product.is_none();
    if is_of_whole_shop && filter.stage.is_none() {
        filter.stage = Some(Stage::Live);
    }
    let viewer = if is_of_whole_shop || query.public == Some(true) { Viewer::Anonymous } else { viewer };

    let load_page = |view: &dyn View| {
        let owner = match filter.product {
            Some(id) => products::get(view, id)?.map(|product| product.creator_id),
            None => filter.creator,
        };
        let list = if owner.is_some_and(|owner| viewer.is_insider(owner)) { drops::list } else { drops::listed };
        let fetch = |before: Option<[u8; 16]>, limit| {
            let found = list(view, filter, before.map(DropId::from_bytes), limit)?;
            Ok(found.into_iter().map(|drop| (drop.id.bytes(), drop)).collect())
        };
        let listing = |drop: &Drop| {
            let is_hidden = drop.is_unlisted() || drops::is_taken_down(view, drop)?;
            Ok(Listing::new(is_hidden, viewer, drop.creator_id))
        };
        let page = visible_page(page_request.after.map(|id| id.bytes()), page_request.limit, fetch, listing)?;
        let next = page.next.map(DropId::from_bytes);

        let details = page.items.into_iter().map(|drop| load_with_items(&state, view, drop, is_export));
        Ok(DropPage { drops: details.collect::<Result<_, _>>()?, next, is_private: page.is_private })
    };
    let read = consistency::read(&state, &headers, query.consistency, Consistency::Local, load_page).await?;
    let page = read.value;

    let now = state.now();
    let shape = if is_export { DropDetails::shape_for_manager } else { DropDetails::shape };
    let shaped = page.drops.iter().map(|details| shape(details, now)).collect();
    let response = page_request.respond_until(&uri, shaped, page.next);
    if page.is_private || is_export {
        return Ok(private(response).at(read.index));
    }
    Ok(cacheable_list(response, query.consistency, "drops", filter.creator).at(read.index))
}

fn parse_filter(query: &api::ListDrops) -> Result<Filter, Problem> {
    let creator: Option<AccountId> = match &query.creator_id {
        Some(id) => Some(id.parse().map_err(|_| Problem::field("creator_id", text("field-account-id")))?),
        None => None,
    };
    let product: Option<ProductId> = match &query.product_id {
        Some(id) => Some(id.parse().map_err(|_| Problem::field("product_id", text("field-product-id")))?),
        None => None,
    };
    let stage = query.status.map(|stage| match stage {
        api::DropStage::Upcoming => Stage::Upcoming,
        api::DropStage::Live => Stage::Live,
        api::DropStage::Ended => Stage::Ended,
    });
    Ok(Filter { stage, creator, product })
}

pub(super) fn parse_id(id: &str) -> Result<DropId, Problem> {
    id.parse().map_err(|_| Problem::not_found("drop"))
}

/// Loads the stock and the product of a drop, which always exist, but not the details of its items.
fn load_details(state: &AppState, view: &dyn View, drop: Drop) -> Result<DropDetails, FatalError> {
    let Some(product) = products::get(view, drop.product_id)? else {
        return Err(FatalError::new("reading a drop", format!("{} has no product", drop.id)));
    };

    let draw = waiting_room::load_entrants(view, &drop)?;
    let room_key_hash = waiting_room::load_key_hash(view, &drop)?;
    let paused_by_restore = livedrop_domain::operating::restore_marker::has_paused(view, &drop)?
        || state.doctor.as_ref().is_some_and(|doctor| doctor.has_paused(&drop));
    let stock = drops::stock(view, drop.id)?;
    let checks = checks::load(view, &drop)?;
    let full_slots = pickup::FullSlots::load(view, &drop)?;
    let stand_in = item_details::stand_in(view, &drop, &product)?;
    let cover = cover::load(view, &drop)?;
    let early_units = moves::load_early_units(view, &drop, &stock)?;
    let is_all_in_carts = drops::is_all_in_carts(view, &drop)?;

    Ok(DropDetails {
        drop,
        stock,
        is_all_in_carts,
        early_units,
        product,
        stand_in,
        cover,
        items: None,
        draw,
        room_key_hash,
        checks,
        full_slots,
        paused_by_restore,
    })
}

fn load_with_items(state: &AppState, view: &dyn View, drop: Drop, with_items: bool) -> Result<DropDetails, FatalError> {
    let items = if with_items { state.drop_caches().items.get(view, &drop)? } else { None };
    Ok(DropDetails { items, ..load_details(state, view, drop)? })
}

/// The details of a drop as a command has left it.
fn details_after_change(
    state: &AppState,
    (drop, stock): (Drop, Stock),
    product: Product,
) -> Result<DropDetails, Problem> {
    let read = read_state(&*state.backend, |view| {
        Ok(DropDetails {
            draw: waiting_room::load_entrants(view, &drop)?,
            room_key_hash: waiting_room::load_key_hash(view, &drop)?,
            items: state.drop_caches().items.get(view, &drop)?,
            stand_in: item_details::stand_in(view, &drop, &product)?,
            checks: checks::load(view, &drop)?,
            full_slots: pickup::FullSlots::load(view, &drop)?,
            paused_by_restore: livedrop_domain::operating::restore_marker::has_paused(view, &drop)?,
            is_all_in_carts: drops::is_all_in_carts(view, &drop)?,
            cover: None,
            early_units: Vec::new(),
            drop,
            stock,
            product,
        })
    })?;

    let DropDetails { drop, stock, .. } = &read.value;
    let cover = read_state(&*state.backend, |view| cover::load(view, drop))?.value;
    let early_units = read_state(&*state.backend, |view| moves::load_early_units(view, drop, stock))?.value;
    Ok(DropDetails { cover, early_units, ..read.value })
}

async fn load_product(state: &AppState, id: ProductId) -> Result<Product, Problem> {
    let product = consistency::read_existing(state, |view| products::get(view, id)).await?;
    product.ok_or_else(|| Problem::not_found("product"))
}

impl DropDetails {
    /// Changes with everything in the response except the server time.
    fn etag(&self) -> HeaderValue {
        let mut drop = self.drop.clone();
        // A public digest of the message would let anyone check guesses of it. The drop's version changes with the
        // message, so the tag still does.
        drop.options.message_after_payment = None;
        // The response shows which items have a waitlist only in the details of items.
        if self.items.is_none() {
            drop.waitlisted_items = None;
        }

        let mut parts = codec::encode(&drop);
        codec::encode_into(&self.stock, &mut parts);
        if let Some(draw) = &self.draw {
            codec::encode_into(draw, &mut parts);
        }
        for early in &self.early_units {
            parts.extend(early.sku.bytes().chain(early.units.to_be_bytes()));
        }
        parts.push(u8::from(self.is_all_in_carts));
        parts.extend(self.room_key_hash.iter().flatten());
        parts.extend(self.checks.map(|checks| u8::from(checks.partial)));
        self.full_slots.add_to_etag(&mut parts);
        parts.extend_from_slice(&self.product.version.to_be_bytes());
        parts.extend(self.stand_in.iter().flat_map(|product| product.id.bytes()));
        parts.extend(self.cover.iter().flat_map(|cover| cover.url.bytes()));
        parts.extend(self.items.iter().flat_map(|items| items.digest));

        weak_etag(self.drop.version, &parts)
    }

    /// Includes what only the drop's creator and operators may read, so the response must not be cached.
    fn shape_for_manager(&self, now: Timestamp) -> models::Drop {
        let mut response = self.shape(now);
        if let Some(items) = &self.items {
            response.item_details = items.shape(&self.drop, &self.stock, true);
        }
        response.message_after_payment.clone_from(&self.drop.options.message_after_payment);
        response
    }

    fn shape(&self, now: Timestamp) -> models::Drop {
        let DropDetails {
            drop,
            stock,
            is_all_in_carts,
            early_units,
            product,
            stand_in,
            cover,
            items,
            draw,
            room_key_hash,
            checks,
            full_slots,
            paused_by_restore,
        } = self;

        let shown = stand_in.as_ref().unwrap_or(product);
        let terms = drop.terms.as_deref();
        let ends_at = if drop.ends_at == Timestamp::NEVER { None } else { Some(format::time(drop.ends_at)) };
        let set_aside = if drop.is_timed_edition() { None } else { drop.set_aside };
        let moved_units = if drop.main_drop_id.is_some() { drop.moved_units } else { None };

        let response = models::Drop::builder()
            .id(drop.id.to_string())
            .product(product_shape(drop, shown))
            .maybe_picture_url(cover::or_product_url(cover.as_ref(), shown))
            .maybe_cover_url(cover.as_ref().map(|cover| cover.url.clone()))
            .maybe_cover_picture_id(cover.as_ref().and_then(|cover| cover.picture_id.clone()))
            .creator_id(drop.creator_id.to_string())
            .status(format::drop_status_shape(drop.status()))
            .maybe_all_in_carts(is_all_in_carts.then_some(true))
            .starts_at(format::time(drop.starts_at))
            .maybe_ends_at(ends_at)
            .items(stock.0.iter().map(item_shape).collect())
            .item_details(items.as_ref().map(|items| items.shape(drop, stock, false)).unwrap_or_default())
            .maybe_item_summary(item_details::summary(drop, stock, early_units))
            .per_customer_limit(drop.per_customer_limit)
            .hold_seconds(options::seconds(drop.hold_ms))
            .low_stock_threshold(drop.low_stock_threshold)
            .maybe_time_zone(drop.time_zone.clone())
            .maybe_stripe_account(drop.stripe_account().map(str::to_owned))
            .created_at(format::time(drop.created_at))
            .maybe_delay_reason(terms.and_then(|terms| terms.delay_reason.clone()))
            .maybe_seller_details(drop.seller_details.as_deref().map(super::seller_details::shape))
            .maybe_checks(*checks)
            .maybe_draw(draw_shape(drop, draw.as_ref()))
            .maybe_entrants_first_until(waiting_room::head_start_end(drop))
            .maybe_waiting_room(room_key_hash.map(|hash| waiting_room::shape(drop, draw.as_ref(), &hash)))
            .maybe_set_aside(set_aside)
            .maybe_main_drop_id(drop.main_drop_id.map(|id| id.to_string()))
            .maybe_early_drop_id(drop.early_drop_id.map(|id| id.to_string()))
            .maybe_series_id(series::continued_by(drop))
            .maybe_moved_units(moved_units)
            .early_units(early_units.clone())
            .awaited_units(moves::awaited_units(drop))
            .moved_items(moves::moved_items(drop, stock))
            .blocked_items(item_changes::blocked_items(drop, stock))
            .maybe_access(terms.and_then(terms::access_shape))
            .paused_by_restore(*paused_by_restore)
            .taken_down(drop.takedown.is_some())
            .server_time(format::time(now))
            .build();

        let mut response = options::add_to_response(drop, response);
        if let Some(pickup) = &mut response.pickup {
            full_slots.mark(pickup);
        }
        response
    }
}

/// `shown` is the drop's product, or the one that stands in for it.
fn product_shape(drop: &Drop, shown: &Product) -> api::DropProduct {
    api::DropProduct {
        id: drop.product_id.to_string(),
        name: shown.name.clone(),
        image_url: shown.image_url.clone(),
        price: format::money(drop.unit_price),
        pictures: shown.pictures().iter().map(ToString::to_string).collect(),
    }
}

pub fn item_shape(item: &Item) -> api::Item {
    let Item { sku, stock, available, held, sold } = item;
    api::Item { sku: sku.clone(), stock: *stock, available: *available, held: *held, sold: *sold }
}
