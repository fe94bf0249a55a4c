//! Readable links: handles of creators and slugs of products and drops.

use axum::extract::{Path, State};
use http::{HeaderMap, HeaderValue, header};
use livedrop_consensus::backend::read_state;
use livedrop_domain::catalogue::products;
use livedrop_domain::people::accounts::{self, Role};
use livedrop_domain::people::handles::{self, HANDLE_MAX, HANDLE_MIN, HANDLES_MAX, Handles, Rejection, Set, SlugOwner};
use livedrop_domain::people::sellers::{self, Subject};
use livedrop_domain::selling::drops::{self, Phase};
use livedrop_domain::{AccountId, DropId, FatalError, ProductId, View};
use livedrop_proto::input;
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::links::{self as api, IDS_MAX, Link};
use livedrop_search::current_drop;
use livedrop_translations::text;
use livedrop_workers::name_keys::look_alike;

use crate::body::{Json, Params};
use crate::caching::CACHE_SECOND;
use crate::context::Context;
use crate::middleware::identity::Seller;
use crate::problem::Problem;
use crate::response::ApiResponse;
use crate::visibility::{Viewer, ensure_insider, private};
use crate::{AppState, consistency};

/// List the canonical links of creators, products and drops.
pub async fn list(
    State(state): State<AppState>,
    Params(query): Params<api::ListLinks>,
    headers: HeaderMap,
) -> Result<ApiResponse<api::Links>, Problem> {
    let subjects: Option<Vec<Subject>> = query.ids.split(',').take(IDS_MAX + 1).map(|id| id.parse().ok()).collect();
    let subjects = subjects.filter(|subjects| subjects.len() <= IDS_MAX);
    let subjects = subjects.ok_or_else(|| Problem::field("ids", text("field-link-ids").with("most", IDS_MAX)))?;
    let get = |view: &dyn View| {
        subjects.iter().filter_map(|subject| find(view, *subject).transpose()).collect::<Result<Vec<_>, _>>()
    };
    let read = consistency::read(&state, &headers, None, Consistency::Local, get).await?;
    let mut found = read.value;
    if found.iter().any(|found| found.is_hidden) {
        let viewer = Viewer::of(&state, &headers).await?;
        found.retain(|found| !found.is_hidden || viewer.is_insider(found.creator_id));
    }
    // The same ids give a creator more than others, so no response may be shared.
    let links = api::Links::new(found.into_iter().map(|found| found.link).collect());
    Ok(private(ApiResponse::ok(&links)).at(read.index))
}

/// Find a creator by a current or former handle.
pub async fn find_creator(
    State(state): State<AppState>,
    Path(handle): Path<String>,
    headers: HeaderMap,
) -> Result<ApiResponse<Link>, Problem> {
    let get = |view: &dyn View| handles::creator_with(view, &handle)?.map_or(Ok(None), |id| of_creator(view, id));
    let read = consistency::read(&state, &headers, None, Consistency::Local, get).await?;
    respond(&state, &headers, read.value, "creator", read.index).await
}

/// Find a product or a drop by current or former handle and slug.
pub async fn find_product(
    State(state): State<AppState>,
    Path((handle, slug)): Path<(String, String)>,
    headers: HeaderMap,
) -> Result<ApiResponse<Link>, Problem> {
    let get = |view: &dyn View| {
        let Some(creator) = handles::creator_with(view, &handle)? else { return Ok(None) };
        handles::slug_owner(view, creator, &slug)?.map_or(Ok(None), |owner| of_slug_owner(view, owner))
    };
    let read = consistency::read(&state, &headers, None, Consistency::Local, get).await?;
    respond(&state, &headers, read.value, "product", read.index).await
}

async fn respond(
    state: &AppState,
    headers: &HeaderMap,
    found: Option<Found>,
    what: &str,
    index: u64,
) -> Result<ApiResponse<Link>, Problem> {
    let found = found.ok_or_else(|| Problem::not_found(what).at(index))?;
    let response = ApiResponse::ok(&found.link).at(index);
    if found.is_hidden {
        ensure_insider(state, headers, found.creator_id, what).await.map_err(|problem| problem.at(index))?;
        return Ok(private(response));
    }
    Ok(response.with(header::CACHE_CONTROL, HeaderValue::from_static(CACHE_SECOND)))
}

/// The id of the product, drop or creator at a readable link, hidden or not.
pub fn subject_at(view: &dyn View, url: &str) -> Result<Option<String>, FatalError> {
    let Some((handle, slug)) = api::split_path(url) else { return Ok(None) };
    let Some(creator) = handles::creator_with(view, &handle)? else { return Ok(None) };
    let owner = slug.map(|slug| handles::slug_owner(view, creator, &slug)).transpose()?.flatten();
    Ok(Some(match owner {
        Some(SlugOwner::Product(id)) => id.to_string(),
        Some(SlugOwner::Drop(id)) => id.to_string(),
        None => creator.to_string(),
    }))
}

struct Found {
    link: Link,
    creator_id: AccountId,
    /// Whether only its creator and operators may know of it.
    is_hidden: bool,
}

fn find(view: &dyn View, subject: Subject) -> Result<Option<Found>, FatalError> {
    match subject {
        Subject::Creator(id) => of_creator(view, id),
        Subject::Product(id) => of_product(view, id),
        Subject::Drop(id) => of_drop(view, id),
    }
}

/// Callers read `drop_id` to learn which drop a slug shows, so a drop's link names itself there.
fn of_slug_owner(view: &dyn View, owner: SlugOwner) -> Result<Option<Found>, FatalError> {
    match owner {
        // An unlisted product keeps its slug for later, but a name is easy to guess.
        SlugOwner::Product(id) => Ok(of_product(view, id)?.filter(|found| found.link.slug.is_some())),
        SlugOwner::Drop(id) => Ok(of_drop(view, id)?.map(|mut found| {
            found.link.drop_id = Some(id.to_string());
            found
        })),
    }
}

fn of_creator(view: &dyn View, id: AccountId) -> Result<Option<Found>, FatalError> {
    if accounts::get(view, id)?.is_none_or(|account| account.role != Role::Creator) {
        return Ok(None);
    }
    let handle = handles::handles(view, id)?.map(|handles| handles.current);
    let path = handle.as_ref().map_or_else(|| format!("/creators/{id}"), |handle| format!("/@{handle}"));
    let link = Link::builder().id(id.to_string()).path(path).creator_id(id.to_string()).maybe_handle(handle).build();
    Ok(Some(Found { link, creator_id: id, is_hidden: sellers::is_creator_hidden(view, id)? }))
}

fn of_product(view: &dyn View, id: ProductId) -> Result<Option<Found>, FatalError> {
    let Some(product) = products::get(view, id)? else { return Ok(None) };
    let creator_id = product.creator_id;
    let handle = handles::handles(view, creator_id)?.map(|handles| handles.current);
    let slug = if product.is_unlisted() { None } else { handles::slug(view, creator_id, SlugOwner::Product(id))? };
    let path = match (&handle, &slug) {
        (Some(handle), Some(slug)) => format!("/@{handle}/{slug}"),
        _ => format!("/products/{id}"),
    };
    let drop = current_drop(view, id)?.filter(|drop| drop.phase != Phase::Ended);
    let first = drop.iter().flat_map(|drop| drop.item_terms()).find(|terms| terms.product_id == id);
    let prices = match drop.as_ref().filter(|_| first.is_some()) {
        Some(drop) => Some(drop.price_range(&drops::expected_stock(view, drop)?, Some(id))),
        None => None,
    };
    let prices_differ = prices.is_some_and(|prices| prices.lowest != prices.highest);
    let link = Link::builder()
        .id(id.to_string())
        .path(path)
        .creator_id(creator_id.to_string())
        .maybe_handle(handle)
        .maybe_slug(slug)
        .restricted(drop.as_ref().is_some_and(drops::Drop::is_early_access))
        .maybe_drop_title(drop.as_ref().and_then(|drop| drop.options.title.clone()))
        .maybe_sku(first.map(|first| first.sku.clone()))
        .prices_differ(prices_differ)
        .maybe_drop_id(drop.as_ref().map(|drop| drop.id.to_string()))
        .build();
    Ok(Some(Found { link, creator_id, is_hidden: sellers::is_product_hidden(view, &product)? }))
}

/// The canonical path of a drop's page.
pub fn path_of_drop(view: &dyn View, id: DropId) -> Result<String, FatalError> {
    Ok(of_drop(view, id)?.map_or_else(|| format!("/drops/{id}"), |found| found.link.path))
}

fn of_drop(view: &dyn View, id: DropId) -> Result<Option<Found>, FatalError> {
    let Some(drop) = drops::get(view, id)? else { return Ok(None) };
    if let Some(link) = own_link(view, &drop)? {
        let is_hidden = sellers::is_drop_hidden(view, &drop)?;
        return Ok(Some(Found { link, creator_id: drop.creator_id, is_hidden }));
    }
    let Some(mut found) = of_product(view, drop.product_id)? else { return Ok(None) };
    let link = &mut found.link;
    link.id = id.to_string();
    link.restricted = false;
    (link.drop_title, link.sku, link.prices_differ) = (None, None, false);
    let is_shown = link.drop_id.take().is_some_and(|shown| shown == link.id);
    if !is_shown || link.handle.is_none() || link.slug.is_none() {
        link.path = format!("/drops/{id}");
    }
    found.is_hidden |= sellers::is_drop_hidden(view, &drop)?;
    Ok(Some(found))
}

/// The link that is made from a drop's title. A drop whose title was removed has the link of its product again.
pub fn own_link(view: &dyn View, drop: &drops::Drop) -> Result<Option<Link>, FatalError> {
    if drop.options.title.is_none() {
        return Ok(None);
    }
    let Some(slug) = handles::slug(view, drop.creator_id, SlugOwner::Drop(drop.id))? else { return Ok(None) };
    let Some(Handles { current: handle, .. }) = handles::handles(view, drop.creator_id)? else { return Ok(None) };
    let link = Link::builder()
        .id(drop.id.to_string())
        .path(format!("/@{handle}/{slug}"))
        .creator_id(drop.creator_id.to_string())
        .handle(handle)
        .slug(slug)
        .build();
    Ok(Some(link))
}

/// Read the caller's handle.
pub async fn read_handle(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    headers: HeaderMap,
) -> Result<ApiResponse<api::Handle>, Problem> {
    let get = |view: &dyn View| handles::handles(view, creator_id);
    let read = consistency::read(&state, &headers, None, Consistency::Local, get).await?;
    Ok(ApiResponse::ok(&shape(read.value)).at(read.index))
}

/// Change the caller's handle.
pub async fn set_handle(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    context: Context,
    Json(body): Json<api::NewHandle>,
) -> Result<ApiResponse<api::Handle>, Problem> {
    let handle = input::trim_invisible(&body.handle).trim_start_matches('@').to_ascii_lowercase();
    if !handles::is_handle(&handle) {
        // Changes are few, so none is spent on a spelling that the creator has not seen.
        let suggestion = handles::slugify(&handle);
        return Err(match handles::is_handle(&suggestion) {
            true => Problem::field("/handle", text("field-handle-spelling").with("suggestion", suggestion)),
            false => problem(&Rejection::BadField),
        });
    }
    // A creator can go back to a handle even if it looks like the name of the shop or of a newer creator.
    let is_own = read_state(&*state.backend, |view| handles::creator_with(view, &handle))?.value == Some(creator_id);
    if !is_own && look_alike(&handle, state.site.shop_name()) {
        return Err(problem(&Rejection::Taken));
    }
    let name_keys = if is_own { None } else { super::sellers::required_name_keys(&state, &context, &handle).await? };
    let (handles, index) = state.propose(&context.request_id, Set { creator_id, handle, name_keys }).await?;
    Ok(ApiResponse::ok(&shape(Some(handles))).at(index))
}

fn shape(handles: Option<Handles>) -> api::Handle {
    let changes_left = handles.as_ref().map_or(0, Handles::changes_left) as u32;
    let (handle, former) = handles.map(|handles| (Some(handles.current), handles.former)).unwrap_or_default();
    api::Handle::builder().maybe_handle(handle).former(former).changes_left(changes_left).build()
}

pub fn problem(rejection: &Rejection) -> Problem {
    let detail = match rejection {
        Rejection::BadField => text("field-handle").with("least", HANDLE_MIN).with("most", HANDLE_MAX),
        Rejection::NotAllowed => text("field-handle-not-allowed"),
        Rejection::Taken => text("field-handle-taken"),
        Rejection::TooManyChanges => text("field-handle-changes").with("most", HANDLES_MAX),
    };
    Problem::field("/handle", detail)
}
