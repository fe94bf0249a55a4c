//! A creator's paid orders across all drops: lists, changes and single orders.

pub mod address;
pub mod corrections;
pub mod csv;
mod documents;
pub mod drop_cache;
pub mod for_helpers;
pub mod item_filter;
pub mod pickups;
pub mod rates;
mod search;
mod selection;
pub mod shape;
pub mod summary;
pub mod swaps;
mod terms;
mod timeline;

use axum::extract::{OriginalUri, Path, State};
use http::HeaderMap;
use livedrop_consensus::backend::read_state;
use livedrop_domain::selling::sales::{self, ChangePosition, Position};
use livedrop_domain::{AccountId, ApiKeyId, OrderId, Timestamp, View};
use livedrop_proto::rest;
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::sales as api;
use livedrop_translations::text;
pub use search::BuyerIndexes;
pub use selection::{SAME_REFERENCE_MAX, named_orders};

use super::orders::buyer_email;
use crate::body::Params;
use crate::middleware::identity::{Caller, Seller};
use crate::pagination::{Cursor, PageRequest, Paged};
use crate::problem::Problem;
use crate::response::ApiResponse;
use crate::{AppState, consistency, error_codes};
use selection::Selection;

/// Sorts before every order with the same time or log index.
const NO_ORDER: OrderId = OrderId::from_u128(0);

impl Cursor for Position {
    const KIND: u8 = b'=';

    fn to_bytes(&self) -> Vec<u8> {
        (self.0.0, self.1).to_bytes()
    }

    fn from_bytes(bytes: &[u8]) -> Option<Self> {
        <ChangePosition as Cursor>::from_bytes(bytes).map(|(at, id)| (Timestamp(at), id))
    }
}

impl Cursor for ChangePosition {
    const KIND: u8 = b'+';

    fn to_bytes(&self) -> Vec<u8> {
        [&self.0.to_be_bytes()[..], &self.1.bytes()].concat()
    }

    fn from_bytes(bytes: &[u8]) -> Option<Self> {
        let (number, id) = bytes.split_first_chunk()?;
        Some((u64::from_be_bytes(*number), OrderId::from_bytes(id.try_into().ok()?)))
    }
}

/// A creator who reads orders.
#[derive(Debug, Clone, Copy)]
pub struct Reader {
    creator_id: AccountId,
    /// Whether email and shipping addresses are shown and searched.
    sees_addresses: bool,
    api_key: Option<ApiKeyId>,
    is_helper: bool,
}

impl Reader {
    fn new(Seller(creator_id): Seller, caller: &Caller) -> Self {
        Reader {
            creator_id,
            sees_addresses: buyer_email::is_visible_to(&caller.0),
            api_key: caller.0.api_key_id(),
            is_helper: caller.0.is_helper(),
        }
    }
}

/// List or search the paid orders of all the caller's drops, newest first.
pub async fn list(
    State(state): State<AppState>,
    seller: Seller,
    caller: Caller,
    OriginalUri(uri): OriginalUri,
    Params(query): Params<api::ListSales>,
    headers: HeaderMap,
) -> Result<ApiResponse<rest::List<api::Sale>>, Problem> {
    let request = PageRequest::<Position>::new(query.limit, query.cursor.as_deref())?;
    let index = catch_up(&state, &headers, query.consistency, Consistency::Local).await?;
    let reader = Reader::new(seller, &caller);
    if reader.is_helper {
        for_helpers::ensure_may_list(&query.filter)?;
    }
    let selection = Selection::new(&state, reader, &query.filter).await?;
    if caller.0.key.is_none() {
        // Somebody who looks at the list is likely to search it next.
        search::prepare(&state, reader.creator_id)?;
    }
    let (items, next) = selection.page(&state, request.after, request.limit).await?;
    Ok(request.respond_until(&uri, items, next).at(index))
}

/// List the paid orders of the caller's drops that have changed since a cursor.
pub async fn changes(
    State(state): State<AppState>,
    seller: Seller,
    caller: Caller,
    paged: Paged<ChangePosition>,
) -> Result<ApiResponse<api::SaleChanges>, Problem> {
    let (reader, request) = (Reader::new(seller, &caller), &paged.request);
    let after = request.after.unwrap_or((0, NO_ORDER));
    let read = |view: &dyn View| {
        let found = sales::changes(view, reader.creator_id, after, request.fetch_limit())?;
        Ok((sales::is_complete(view)?, found))
    };
    let read = paged.read(&state, read).await?;
    let (is_complete, mut found) = read.value;
    ensure_complete(is_complete)?;
    let has_more = found.len() > request.limit;
    found.truncate(request.limit);
    let items = shape::read_all(&state, reader, found.iter().map(|(_, id)| *id), sales::Filter::All).await?;
    let next_cursor = request.cursor_for(found.last().unwrap_or(&after));
    let changes = api::SaleChanges::builder().items(items).has_more(has_more).next_cursor(next_cursor).build();
    Ok(ApiResponse::ok(&changes).at(read.index))
}

/// Read a paid order of one of the caller's drops.
pub async fn read(
    State(state): State<AppState>,
    seller: Seller,
    caller: Caller,
    Path(id): Path<String>,
    headers: HeaderMap,
) -> Result<ApiResponse<api::Sale>, Problem> {
    let index = catch_up(&state, &headers, None, Consistency::Linearizable).await?;
    Ok(ApiResponse::ok(&read_one(&state, Reader::new(seller, &caller), parse_id(&id)?).await?).at(index))
}

async fn read_one(state: &AppState, reader: Reader, id: OrderId) -> Result<api::Sale, Problem> {
    let found = shape::read_all(state, reader, [id], sales::Filter::All).await?.pop();
    let mut sale = found.ok_or_else(|| Problem::not_found("order"))?;
    if let Some(version) = sale.terms_version {
        sale.terms_text = terms::text(state, reader.creator_id, version)?;
    }
    Ok(sale)
}

fn parse_id(id: &str) -> Result<OrderId, Problem> {
    id.parse().map_err(|_| Problem::not_found("order"))
}

/// Waits until this node is fresh enough, and returns its log index. Rejects while older orders are not indexed yet.
pub async fn catch_up(
    state: &AppState,
    headers: &HeaderMap,
    requested: Option<Consistency>,
    default: Consistency,
) -> Result<u64, Problem> {
    consistency::wait_until_fresh(state, headers, requested, default).await?;
    let read = read_state(&*state.backend, sales::is_complete)?;
    ensure_complete(read.value)?;
    Ok(read.index)
}

pub fn ensure_complete(is_complete: bool) -> Result<(), Problem> {
    if is_complete {
        return Ok(());
    }
    Err(Problem::new(&error_codes::WRONG_STATUS, text("detail-orders-indexing")))
}
