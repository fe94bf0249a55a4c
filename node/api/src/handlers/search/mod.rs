//! Search. The index selects the products; their current data is read from the state.

pub mod followed;
mod join;
mod params;
mod titles;

use std::time::Duration;

use axum::extract::{OriginalUri, State};
use http::{HeaderMap, header};
use livedrop_domain::catalogue::products;
use livedrop_domain::people::accounts;
use livedrop_domain::{AccountId, Currency, Feature, View};
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::search as api;
use livedrop_translations::text;

use crate::AppState;
use crate::body::Params;
use crate::consistency;
use crate::error_codes;
use crate::pagination::{self, PageRequest, next_link};
use crate::problem::Problem;
use crate::response::ApiResponse;
use join::join;
use livedrop_consensus::backend::read_state;
use livedrop_search::{Bookmark, Facets, PRICE_RANGES, Rest, Search, SearchError, SearchRequest, SearchResults};
use livedrop_serializers::format;
use params::{ParsedSearch, SearchCursor};
use titles::TitleMatches;

/// How long to wait until the index includes what the client has seen.
const INDEX_TIMEOUT: Duration = Duration::from_secs(2);
/// How often the index is queried to fill a page, because results that no longer match are dropped.
const FILLS_MAX: usize = 5;
/// Maximum number of suggestions, and of products they are taken from: several products may have the same name.
const SUGGESTIONS: usize = 10;
const SUGGESTED_FROM: usize = 20;

/// Search products.
pub async fn find(
    State(state): State<AppState>,
    OriginalUri(uri): OriginalUri,
    Params(query): Params<api::SearchProducts>,
    headers: HeaderMap,
) -> Result<ApiResponse<api::SearchPage>, Problem> {
    let search = search_index(&state)?;
    let page_request = PageRequest::<SearchCursor>::new(query.limit, query.cursor.as_deref())?;
    let read = ParsedSearch::new(&query, page_request.after.as_ref())?;
    let mut after = page_request.after.as_ref().map(|cursor| cursor.bookmark.clone());
    let first_page_index = after.as_ref().map_or(0, |bookmark| bookmark.index);
    wait_indexed(&state, search, &headers, query.consistency, first_page_index).await?;

    let mut items = Vec::with_capacity(page_request.limit);
    let mut first = None;
    let mut state_index = u64::MAX;
    let mut titles = TitleMatches::default();
    for _ in 0..FILLS_MAX {
        let request = SearchRequest {
            text: read.text.clone(),
            filters: read.filters.clone(),
            sort: read.sort,
            after,
            limit: page_request.limit - items.len(),
        };
        let found = search.find(request).await?;
        let joined = join(&state, &read, &found, &mut titles)?;
        state_index = state_index.min(joined.index);
        items.extend(joined.value);
        after = next_bookmark(&state, &found);
        first.get_or_insert(found);
        if after.is_none() || items.len() >= page_request.limit {
            break;
        }
    }
    let SearchResults { index: indexed, total, facets, ignored_words, .. } =
        first.expect("the index was queried at least once");
    let next_cursor = after.map(|bookmark| page_request.cursor_for(&read.cursor(bookmark)));
    let link = next_cursor.as_deref().map(|cursor| next_link(&uri, cursor));
    let drops = if page_request.after.is_none() {
        read_state(&*state.backend, |view| titles.into_matches(view))?.value
    } else {
        Vec::new()
    };
    let page = api::SearchPage::builder()
        .items(items)
        .has_more(next_cursor.is_some())
        .maybe_next_cursor(next_cursor)
        .indexed_index(indexed.into())
        .total(total)
        .maybe_facets(facets.map(|facets| facets_shape(&state, facets)).transpose()?)
        .server_time(format::time(state.now()))
        .ignored_words(ignored_words)
        .drops(drops)
        .build();
    // The rows may be newer than the index, but new products may still be missing from the results.
    let response = ApiResponse::ok(&page).at(state_index.min(indexed));
    Ok(match link {
        Some(link) => response.with_text(header::LINK, link),
        None => response,
    })
}

/// During an upgrade, the next page may be served by a node that can only continue after a sort key.
fn next_bookmark(state: &AppState, found: &SearchResults) -> Option<Bookmark> {
    let next = found.next.clone()?;
    if state.is_active(Feature::ShownInCursors) {
        return Some(next);
    }
    Some(Bookmark { leniency: next.leniency, index: 0, rest: Rest::After(*found.keys.last()?) })
}

/// Suggest product names for a prefix.
pub async fn suggest(
    State(state): State<AppState>,
    Params(query): Params<api::SuggestNames>,
    headers: HeaderMap,
) -> Result<ApiResponse<api::Suggestions>, Problem> {
    let search = search_index(&state)?;
    wait_indexed(&state, search, &headers, None, 0).await?;
    let (found, indexed) = search.suggest(query.q, SUGGESTED_FROM).await?;
    let names = |view: &dyn View| {
        let mut names: Vec<api::Suggestion> = Vec::new();
        for id in found {
            let Some(product) = products::get(view, id)?.filter(|product| !product.retired) else { continue };
            if !livedrop_domain::people::sellers::is_product_listed(view, &product)? {
                continue;
            }
            if names.len() < SUGGESTIONS && names.iter().all(|one| one.name != product.name) {
                names.push(api::Suggestion { name: product.name, product_id: id.to_string() });
            }
        }
        Ok(names)
    };
    let read = read_state(&*state.backend, names)?;
    let suggestions = api::Suggestions { items: read.value, indexed_index: indexed.into() };
    Ok(ApiResponse::ok(&suggestions).at(read.index.min(indexed)))
}

fn search_index(state: &AppState) -> Result<&Search, Problem> {
    state.search.as_ref().ok_or_else(|| Problem::new(&error_codes::NOT_FOUND, text("detail-search-disabled")))
}

/// Waits until the index includes `at_least`, what the client has seen, and everything acknowledged before a
/// linearizable read.
async fn wait_indexed(
    state: &AppState,
    search: &Search,
    headers: &HeaderMap,
    requested: Option<Consistency>,
    at_least: u64,
) -> Result<(), Problem> {
    let mut index = consistency::min_index(headers)?.unwrap_or(0).max(at_least);
    if requested == Some(Consistency::Linearizable) {
        index = index.max(state.backend.linearizable().await?);
    }
    if index > search.indexed() + consistency::LAG_MAX {
        consistency::ensure_index_exists(state, index).await?;
    }
    if search.indexed() >= index || search.wait_until_indexed(index, INDEX_TIMEOUT).await {
        return Ok(());
    }
    match search.indexed() {
        0 => Err(SearchError::IndexMissing.into()),
        indexed => {
            let detail = text("detail-search-behind").with("applied", indexed.to_string());
            Err(Problem::new(&error_codes::BEHIND, detail.with("index", index.to_string())))
        }
    }
}

fn facets_shape(state: &AppState, facets: Facets) -> Result<api::Facets, Problem> {
    let named = |view: &dyn View| {
        let name = |(id, count): &(AccountId, u64)| {
            let name = accounts::get(view, *id)?.map(|creator| creator.display_name).unwrap_or_default();
            Ok(api::CreatorCount { id: id.to_string(), name, count: *count })
        };
        facets.creators.iter().map(name).collect()
    };
    let price = |(range, count): (usize, u64)| api::PriceCount {
        min: PRICE_RANGES[range],
        max: PRICE_RANGES.get(range + 1).map(|next| next - 1),
        count,
    };
    let currency = |(currency, count, prices): (Currency, u64, Vec<_>)| api::CurrencyCount {
        currency: currency.to_string(),
        count,
        price: prices.into_iter().map(price).collect(),
    };
    Ok(api::Facets {
        creator: read_state(&*state.backend, named)?.value,
        tag: facets.tags.into_iter().map(|(tag, count)| api::TagCount { tag, count }).collect(),
        status: facets
            .statuses
            .into_iter()
            .map(|(status, count)| api::StatusCount { status: params::status_shape(status), count })
            .collect(),
        price: facets.prices.into_iter().map(price).collect(),
        currency: facets.currencies.into_iter().map(currency).collect(),
    })
}

impl From<SearchError> for Problem {
    fn from(why: SearchError) -> Self {
        match why {
            SearchError::IndexMissing => Problem::new(&error_codes::SEARCH_REBUILDING, text("detail-search-building")),
            SearchError::BookmarkExpired => pagination::cursor_expired(),
            SearchError::Failed => Problem::new(&error_codes::INTERNAL, text("detail-search-failed")),
            SearchError::Overloaded => Problem::new(&error_codes::OVERLOADED, text("detail-search-busy")),
        }
    }
}
