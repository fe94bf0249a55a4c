//! A creator's own drops: by stage, or searched by their titles and products.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use axum::extract::{OriginalUri, State};
use http::HeaderMap;
use livedrop_domain::catalogue::products::{self, CatalogQuery, Product};
use livedrop_domain::selling::drops::{self, Drop, Filter, Stage};
use livedrop_domain::{DropId, FatalError, ProductId, View};
use livedrop_proto::rest::drops::DropStage;
use livedrop_proto::rest::studio as api;
use livedrop_proto::rest::{self, Consistency, models};

use super::load_with_items;
use crate::body::Params;
use crate::middleware::identity::Seller;
use crate::pagination::PageRequest;
use crate::problem::Problem;
use crate::response::ApiResponse;
use crate::validation::Validator;
use crate::visibility::private;
use crate::{AppState, consistency};

const QUERY_MAX: usize = 200;
/// How many products and how many drops a search reads in one step.
const STEP_ROWS: usize = 16;
/// After this many steps a page ends early.
const STEPS_MAX: usize = 64;
/// Titles have no index, so a page also ends early after the titles of this many drops.
const TITLES_MAX: usize = STEPS_MAX * STEP_ROWS;

/// Drops, newest first, and the drop after which the next page begins.
type DropPage = (Vec<Drop>, Option<DropId>);

/// List or search the caller's drops, newest first.
pub async fn list(
    State(state): State<AppState>,
    Seller(creator): Seller,
    Params(query): Params<api::OwnDrops>,
    OriginalUri(uri): OriginalUri,
    headers: HeaderMap,
) -> Result<ApiResponse<rest::List<models::Drop>>, Problem> {
    let request = PageRequest::<DropId>::new(query.limit, query.cursor.as_deref())?;
    let words = query.q.as_deref().unwrap_or_default().trim();
    let mut validator = Validator::default();
    validator.length(words, 0..=QUERY_MAX, "q");
    validator.finish()?;
    let stage = query.status.map(|stage| match stage {
        DropStage::Upcoming => Stage::Upcoming,
        DropStage::Live => Stage::Live,
        DropStage::Ended => Stage::Ended,
    });
    let get = |view: &dyn View| {
        let (found, next) = if let Ok(id) = words.parse::<DropId>() {
            let is_wanted = |drop: &Drop| drop.creator_id == creator && stage.is_none_or(|stage| drop.stage() == stage);
            (drops::get(view, id)?.into_iter().filter(is_wanted).collect(), None)
        } else if words.is_empty() {
            first_page(
                drops::list_of_creator(view, creator, stage, request.after, request.fetch_limit())?,
                request.limit,
            )
        } else {
            let query = CatalogQuery { creator, is_draft: Some(false), text: words };
            search(view, query, stage, request.after, request.limit)?
        };
        // Only here can the creator read a drop with what is not public.
        let is_by_id = words.parse::<DropId>().is_ok();
        let load = |drop| load_with_items(&state, view, drop, is_by_id);
        Ok((found.into_iter().map(load).collect::<Result<Vec<_>, _>>()?, next))
    };
    let read = consistency::read(&state, &headers, query.consistency, Consistency::Local, get).await?;
    let ((found, next), now) = (read.value, state.now());
    let items = found.iter().map(|details| details.shape_for_manager(now)).collect();
    Ok(private(request.respond_until(&uri, items, next)).at(read.index))
}

/// Reads the matching products and the creator's drops in turns, until either gives the page. A rare word has few
/// products, and a common word soon fills a page of the newest drops.
fn search(
    view: &dyn View,
    query: CatalogQuery,
    stage: Option<Stage>,
    before: Option<DropId>,
    limit: usize,
) -> Result<DropPage, FatalError> {
    let (mut product_ids, mut last_product) = (Vec::new(), None);
    let (mut found, mut last_drop) = (Vec::new(), before);
    let mut verdicts = BTreeMap::new();
    for _ in 0..STEPS_MAX {
        let (matches, next) = products::catalog(view, query, last_product.as_ref(), STEP_ROWS)?;
        product_ids.extend(matches.iter().map(|product| product.id));
        if next.is_none() {
            return by_products_and_titles(view, query, &product_ids, stage, before, limit);
        }
        last_product = next;

        let listed = drops::list_of_creator(view, query.creator, stage, last_drop, STEP_ROWS)?;
        let is_last_step = listed.len() < STEP_ROWS;
        for drop in listed {
            last_drop = Some(drop.id);
            if has_matching_title(view, query, &drop)? || has_matching_product(view, query, &drop, &mut verdicts)? {
                found.push(drop);
            }
        }
        if is_last_step || found.len() > limit {
            return Ok(first_page(found, limit));
        }
    }
    Ok((found, last_drop))
}

/// A page of the drops that have one of these products, or a matching title.
fn by_products_and_titles(
    view: &dyn View,
    query: CatalogQuery,
    product_ids: &[ProductId],
    stage: Option<Stage>,
    before: Option<DropId>,
    limit: usize,
) -> Result<DropPage, FatalError> {
    let mut found = newest_drops(view, product_ids, stage, before, limit + 1)?;
    let examined = drops::list_of_creator(view, query.creator, stage, before, TITLES_MAX)?;
    let reached = examined.get(TITLES_MAX - 1).map(|drop| drop.id);
    for drop in examined {
        if has_matching_title(view, query, &drop)? {
            found.push(drop);
        }
    }

    // Older drops belong to a later page, where their titles are compared too.
    found.retain(|drop| Some(drop.id) >= reached);
    let (found, next) = first_page(newest_first(found), limit);
    Ok((found, next.or(reached)))
}

/// Compares the title as if it were the name of the drop's product.
fn has_matching_title(view: &dyn View, query: CatalogQuery, drop: &Drop) -> Result<bool, FatalError> {
    let Some(title) = &drop.options.title else { return Ok(false) };
    let titled = |product| Product { name: title.clone(), retired: false, ..product };
    Ok(products::get(view, drop.product_id)?.is_some_and(|product| query.matches(&titled(product))))
}

/// `verdicts` has the products that were read already: the drops of a weekly menu share theirs.
fn has_matching_product(
    view: &dyn View,
    query: CatalogQuery,
    drop: &Drop,
    verdicts: &mut BTreeMap<ProductId, bool>,
) -> Result<bool, FatalError> {
    for id in drop.product_ids() {
        let is_match = match verdicts.get(&id) {
            Some(is_match) => *is_match,
            None => products::get(view, id)?.is_some_and(|product| query.matches(&product)),
        };
        verdicts.insert(id, is_match);
        if is_match {
            return Ok(true);
        }
    }
    Ok(false)
}

/// At most `limit` drops of these products, newest first.
fn newest_drops(
    view: &dyn View,
    product_ids: &[ProductId],
    stage: Option<Stage>,
    before: Option<DropId>,
    limit: usize,
) -> Result<Vec<Drop>, FatalError> {
    let of_product = |id, count| drops::list(view, Filter { stage, creator: None, product: Some(id) }, before, count);
    let mut candidates = Vec::new();
    for id in product_ids {
        candidates.extend(of_product(*id, 1)?.first().map(|drop| (Reverse(drop.id), *id)));
    }
    candidates.sort_unstable();
    let mut found: Vec<Drop> = Vec::new();
    for (Reverse(newest), id) in candidates {
        // Only a product whose own newest drop is among the first `limit` can contribute.
        if found.len() == limit && found.last().is_some_and(|oldest| oldest.id > newest) {
            break;
        }
        found.extend(of_product(id, limit)?);
        found = newest_first(found);
        found.truncate(limit);
    }
    Ok(found)
}

/// Each drop once, although several of its products may match.
fn newest_first(mut drops: Vec<Drop>) -> Vec<Drop> {
    drops.sort_unstable_by_key(|drop| Reverse(drop.id));
    drops.dedup_by_key(|drop| drop.id);
    drops
}

fn first_page(mut drops: Vec<Drop>, limit: usize) -> DropPage {
    let has_more = drops.len() > limit;
    drops.truncate(limit);
    let next = drops.last().filter(|_| has_more).map(|drop| drop.id);
    (drops, next)
}
