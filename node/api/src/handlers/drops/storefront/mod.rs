//! The lists of drops that buyers browse: of the whole shop, of a creator, of followed creators, and a creator's archive.
//!
//! A shop can have more open drops than one read may look at. So a list is chosen from candidates: the newest and the
//! next drops in the state and, if those may not be all, the drops of the products that the search index finds, where
//! creators take turns. The [`Highlights`] are candidates too. What is listed is always read from the state.

mod highlights;
mod listed;
mod open_drops;
mod sections;

use std::collections::BTreeMap;

use axum::extract::{Path, State};
use http::HeaderMap;
use livedrop_consensus::backend::{Versioned, read_state};
use livedrop_domain::people::accounts::{self, Role};
use livedrop_domain::people::sellers;
use livedrop_domain::selling::drops::{self, Drop, Filter, Stage};
use livedrop_domain::{AccountId, DropId, FatalError, ProductId, Timestamp, View};
use livedrop_proto::rest::storefront::{ListedDrop, Storefront, StorefrontQuery};
use livedrop_proto::rest::{Consistency, List};
use livedrop_search::{Filters, SearchRequest, Sort, Status};
use livedrop_serializers::format;
use livedrop_translations::text;

use crate::body::Params;
use crate::caching::cacheable_list;
use crate::middleware::identity::Caller;
use crate::pagination::{PageRequest, Paged};
use crate::problem::Problem;
use crate::response::ApiResponse;
use crate::visibility::{Listing, ensure_insider, private, visible_page};
use crate::{AppState, consistency};
pub use highlights::Highlights;
use sections::{Audience, Sections};

/// How many drops of each stage are taken from the state, beyond the limit of a list.
const SPARE_CANDIDATES: usize = 40;
/// How many drops of each stage are taken from the state for one creator.
const CREATOR_CANDIDATES: usize = 200;
/// How many products of each status are taken from the search index.
const FOUND_PRODUCTS_MAX: usize = 32;
/// How many live drops of a found product are looked at, and how many upcoming ones.
const DROPS_PER_PRODUCT: usize = 6;
/// The length of each list of followed creators' drops.
const FOLLOWED_LIMIT: usize = 8;

/// List the drops that are on sale, and those that open next.
pub async fn read(
    State(state): State<AppState>,
    Params(query): Params<StorefrontQuery>,
    headers: HeaderMap,
) -> Result<ApiResponse<Storefront>, Problem> {
    let limit = PageRequest::<DropId>::new(query.limit, None)?.limit;
    let creator: Option<AccountId> = match &query.creator_id {
        Some(id) => Some(id.parse().map_err(|_| Problem::field("creator_id", text("field-account-id")))?),
        None => None,
    };
    let audience = if creator.is_some() { Audience::CreatorPage } else { Audience::Everybody };
    let per_stage = if creator.is_some() { CREATOR_CANDIDATES } else { limit + SPARE_CANDIDATES };

    // The highlights must have the caller's own writes too.
    consistency::read(&state, &headers, None, Consistency::Local, |_| Ok(())).await?;
    let awaited = match creator {
        Some(_) => Vec::new(),
        None => state.drop_caches().highlights.awaited(&*state.backend).await?,
    };

    let from_state = |view: &dyn View| newest_and_next(view, creator, per_stage);
    let choose_if_complete = |view: &dyn View| {
        let candidates = from_state(view)?;
        if candidates.len() >= per_stage {
            return Ok(None);
        }
        Sections::choose(view, with_drops_of(view, candidates, &[])?, &awaited, audience, limit).map(Some)
    };
    let first = read_state(&*state.backend, choose_if_complete)?;
    let read = if let Some(sections) = first.value {
        Versioned { value: sections, index: first.index }
    } else {
        let mut products = find_products(&state, creator, Status::Live, limit).await;
        products.extend(find_products(&state, creator, Status::Upcoming, limit).await);
        // The drops may have changed during the search, and the response shows them as of one log index.
        read_state(&*state.backend, |view| {
            let mut known = from_state(view)?;
            known.extend(load(view, &awaited)?);
            Sections::choose(view, with_drops_of(view, known, &products)?, &awaited, audience, limit)
        })?
    };
    let response = ApiResponse::ok(&shape(read.value, state.now()));
    Ok(cacheable_list(response, None, "drops", creator).at(read.index))
}

/// List the drops of followed creators that are on sale, and those that open next.
pub async fn read_followed(
    State(state): State<AppState>,
    caller: Caller,
    headers: HeaderMap,
) -> Result<ApiResponse<Storefront>, Problem> {
    consistency::read(&state, &headers, None, Consistency::Local, |_| Ok(())).await?;
    let ids = state.drop_caches().highlights.followed(&*state.backend, caller.account_id()).await?;

    let choose = |view: &dyn View| Sections::choose(view, load(view, &ids)?, &[], Audience::Follower, FOLLOWED_LIMIT);
    let read = read_state(&*state.backend, choose)?;
    Ok(ApiResponse::ok(&shape(read.value, state.now())).at(read.index))
}

/// List a creator's drops that are sold out or have ended.
pub async fn list_archive(
    State(state): State<AppState>,
    Path(id): Path<String>,
    paged: Paged<DropId>,
) -> Result<ApiResponse<List<ListedDrop>>, Problem> {
    let creator: AccountId = id.parse().map_err(|_| Problem::not_found("creator"))?;
    let get = |view: &dyn View| {
        if accounts::get(view, creator)?.is_none_or(|account| account.role != Role::Creator) {
            return Ok(None);
        }
        let fetch = |before: Option<[u8; 16]>, limit| {
            let filter = Filter { creator: Some(creator), ..Filter::default() };
            let found = drops::listed(view, filter, before.map(DropId::from_bytes), limit)?;
            Ok(found.into_iter().map(|drop| (drop.id.bytes(), drop)).collect())
        };
        let listing =
            |drop: &Drop| Ok(if sections::is_archived(view, drop)? { Listing::Public } else { Listing::Omitted });
        let page = visible_page(paged.request.after.map(|id| id.bytes()), paged.request.limit, fetch, listing)?;
        let items = page.items.iter().map(|drop| listed::load(view, drop)).collect::<Result<Vec<_>, _>>()?;
        Ok(Some((items, page.next.map(DropId::from_bytes), sellers::is_creator_hidden(view, creator)?)))
    };
    let read = paged.read(&state, get).await?;
    let (items, next, is_hidden) = read.value.ok_or_else(|| Problem::not_found("creator").at(read.index))?;
    let response = paged.respond_until(items, next).at(read.index);
    if is_hidden {
        ensure_insider(&state, &paged.headers, creator, "creator").await.map_err(|problem| problem.at(read.index))?;
        return Ok(private(response));
    }
    Ok(cacheable_list(response, paged.consistency, "drops", Some(creator)))
}

/// Empty while search is off, busy or being rebuilt. The lists then have only the candidates from the state.
async fn find_products(state: &AppState, creator: Option<AccountId>, status: Status, limit: usize) -> Vec<ProductId> {
    let Some(search) = &state.search else { return Vec::new() };
    let request = SearchRequest {
        text: String::new(),
        filters: Filters { creator, status: Some(status), mix_creators: true, ..Filters::default() },
        sort: if status == Status::Upcoming { Sort::Soonest } else { Sort::Newest },
        after: None,
        limit: limit.min(FOUND_PRODUCTS_MAX),
    };
    let found = search.find(request).await;
    found.map(|found| found.keys.iter().map(|key| key.product_id()).collect()).unwrap_or_default()
}

/// The newest drops that have opened, and those that open next. If more are upcoming, the newest of those are added, so
/// that one creator cannot take all places. A drop may then be in the result twice.
fn newest_and_next(view: &dyn View, creator: Option<AccountId>, limit: usize) -> Result<Vec<Drop>, FatalError> {
    let in_stage = |stage| Filter { stage: Some(stage), creator, product: None };
    let mut found = drops::next_to_open(view, in_stage(Stage::Upcoming), limit)?;
    if found.len() == limit {
        found.extend(drops::listed(view, in_stage(Stage::Upcoming), None, limit)?);
    }
    found.extend(drops::listed(view, in_stage(Stage::Live), None, limit)?);
    Ok(found)
}

fn load(view: &dyn View, ids: &[DropId]) -> Result<Vec<Drop>, FatalError> {
    ids.iter().filter_map(|id| drops::get(view, *id).transpose()).collect()
}

/// Adds the live and the next drops of these products. Each drop is in the result once.
fn with_drops_of(view: &dyn View, known: Vec<Drop>, products: &[ProductId]) -> Result<Vec<Drop>, FatalError> {
    let mut all: BTreeMap<DropId, Drop> = known.into_iter().map(|drop| (drop.id, drop)).collect();
    for product in products {
        for id in drops::live_and_next_ids(view, *product, DROPS_PER_PRODUCT)? {
            if !all.contains_key(&id) {
                all.extend(drops::get(view, id)?.map(|drop| (id, drop)));
            }
        }
    }
    Ok(all.into_values().collect())
}

fn shape(sections: Sections, now: Timestamp) -> Storefront {
    Storefront::builder().on_sale(sections.on_sale).upcoming(sections.upcoming).server_time(format::time(now)).build()
}
