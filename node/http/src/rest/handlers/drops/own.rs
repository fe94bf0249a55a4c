//! A creator's own drops: by stage, or searched by their products.

use axum::extract::{OriginalUri, State};
use http::HeaderMap;
use livedrop_domain::drops::{self, Drop, Filter, Stage};
use livedrop_domain::products::{self, CatalogPosition, CatalogQuery};
use livedrop_domain::{AccountId, DropId, FatalError, View};
use livedrop_proto::rest::drops::DropStage;
use livedrop_proto::rest::studio as api;
use livedrop_proto::rest::{self, Consistency, models};

use super::load_details;
use crate::rest::body::Params;
use crate::rest::middleware::identity::Seller;
use crate::rest::openapi::Problems;
use crate::rest::pagination::{Cursor, PageRequest};
use crate::rest::problem::Problem;
use crate::rest::response::ApiResponse;
use crate::rest::validation::Validator;
use crate::rest::visibility::private;
use crate::rest::{AppState, consistency};

const QUERY_MAX: usize = 200;
/// How many matching products one page of a search reads, whether or not they have drops.
const PRODUCTS_PER_PAGE: usize = 200;

/// Where a page ended.
#[derive(Clone, Default)]
pub struct Position {
    /// In a search: all products up to here are done.
    product: Option<CatalogPosition>,
    /// The last drop of the list, or of the product that comes next.
    drop: Option<DropId>,
}

impl Cursor for Position {
    const KIND: u8 = b'D';

    fn to_bytes(&self) -> Vec<u8> {
        let product = self.product.as_ref().map(Cursor::to_bytes).unwrap_or_default();
        [&self.drop.map_or([0; 16], |id| id.bytes())[..], &product].concat()
    }

    fn from_bytes(bytes: &[u8]) -> Option<Self> {
        let (drop, product) = bytes.split_first_chunk::<16>()?;
        let product = if product.is_empty() { None } else { Some(CatalogPosition::from_bytes(product)?) };
        Some(Position { product, drop: (*drop != [0; 16]).then(|| DropId::from_bytes(*drop)) })
    }
}

type DropPage = (Vec<Drop>, Option<Position>);

/// List or search the caller's drops, newest first.
///
/// A search finds drops by the name and tags of their product, and groups them by product. It does not cover retired
/// products, and its pages may have fewer than `limit` entries although there is a next one.
#[utoipa::path(get, path = "/v1/me/drops", operation_id = "list_own_drops", tag = "drops", security(("bearer" = [])), params(api::OwnDrops), responses(
    (status = 200, description = "A page.", body = rest::List<models::Drop>),
    Problems,
))]
pub async fn list(
    State(state): State<AppState>,
    Seller(creator): Seller,
    Params(query): Params<api::OwnDrops>,
    OriginalUri(uri): OriginalUri,
    headers: HeaderMap,
) -> Result<ApiResponse, Problem> {
    let request = PageRequest::<Position>::new(query.limit, query.cursor.as_deref())?;
    let words = query.q.as_deref().unwrap_or_default().trim();
    let mut validator = Validator::default();
    validator.length(words, 0..=QUERY_MAX, "q");
    validator.finish()?;
    let stage = query.status.map(|stage| match stage {
        DropStage::Upcoming => Stage::Upcoming,
        DropStage::Live => Stage::Live,
        DropStage::Ended => Stage::Ended,
    });
    let from = request.after.clone().unwrap_or_default();
    let get = |view: &dyn View| {
        let (found, next) = if let Ok(id) = words.parse::<DropId>() {
            let is_wanted = |drop: &Drop| drop.creator_id == creator && stage.is_none_or(|stage| drop.stage() == stage);
            (drops::get(view, id)?.into_iter().filter(is_wanted).collect(), None)
        } else if words.is_empty() {
            let mut found = drops::list_of_creator(view, creator, stage, from.drop, request.fetch_limit())?;
            let has_more = found.drain(found.len().min(request.limit)..).count() > 0;
            let next = has_more.then(|| Position { product: None, drop: found.last().map(|drop| drop.id) });
            (found, next)
        } else {
            search(view, creator, stage, words, from, request.limit)?
        };
        Ok((found.into_iter().map(|drop| load_details(view, drop)).collect::<Result<Vec<_>, _>>()?, next))
    };
    let read = consistency::read(&state, &headers, query.consistency, Consistency::Local, get).await?;
    let ((found, next), now) = (read.value, state.now());
    let items = found.iter().map(|details| details.shape(now)).collect();
    Ok(private(request.respond_until(&uri, items, next)).at(read.index))
}

fn search(
    view: &dyn View,
    creator: AccountId,
    stage: Option<Stage>,
    words: &str,
    mut from: Position,
    limit: usize,
) -> Result<DropPage, FatalError> {
    let query = CatalogQuery { creator, is_draft: Some(false), text: words };
    let mut found: Vec<Drop> = Vec::new();
    for _ in 0..PRODUCTS_PER_PAGE {
        let (mut matches, next) = products::catalog(view, query, from.product.as_ref(), 1)?;
        let Some(product) = matches.pop() else {
            return Ok((found, next.map(|product| Position { product: Some(product), drop: None })));
        };
        let filter = Filter { stage, creator: None, product: Some(product.id) };
        for drop in drops::list(view, filter, from.drop, limit - found.len() + 1)? {
            if found.len() == limit {
                return Ok((found, Some(from)));
            }
            from.drop = Some(drop.id);
            found.push(drop);
        }
        if next.is_none() {
            return Ok((found, None));
        }
        from = Position { product: next, drop: None };
    }
    Ok((found, Some(from)))
}
