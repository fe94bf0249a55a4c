//! A creator's followers, with the email addresses that they share.

use axum::extract::{Path, State};
use http::HeaderMap;
use livedrop_consensus::backend::read_state;
use livedrop_domain::people::{accounts, follows};
use livedrop_domain::{AccountId, FatalError, View};
use livedrop_proto::rest::audience::Follower;
use livedrop_proto::rest::follows::Followed;
use livedrop_proto::rest::operations::Raw;
use livedrop_proto::rest::{Consistency, List};
use livedrop_serializers::format;

use super::{CHUNK_PEOPLE, CSV, Found, Reader, consent, text_cell};
use crate::handlers::own_followers::FollowerCursor;
use crate::handlers::sales::shape::chosen_name;
use crate::middleware::identity::{Caller, Seller};
use crate::pagination::Paged;
use crate::problem::Problem;
use crate::response::ApiResponse;
use crate::{AppState, consistency};

/// Clients rely on the position of columns, so new ones are appended.
const HEADER: &str = "id,name,email,followed_at,email_shared_at\r\n";

/// List the caller's followers, newest first.
pub async fn list_names(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    paged: Paged<FollowerCursor>,
) -> Result<ApiResponse<List<Followed>>, Problem> {
    let reader = Reader { creator_id, sees_addresses: false };
    let read = paged.read(&state, |view| page(view, reader, paged.request.after, paged.request.limit)).await?;
    let shape = |Follower { id, name, followed_at, .. }| {
        let display_name = Some(name.unwrap_or_else(|| accounts::GUEST_NAME.to_owned()));
        Followed { id, display_name, followed_at }
    };
    Ok(paged.respond_until(read.value.items.into_iter().map(shape).collect(), read.value.next).at(read.index))
}

/// List the caller's followers with the email addresses that they share, newest first.
pub async fn list(
    State(state): State<AppState>,
    seller: Seller,
    caller: Caller,
    paged: Paged<FollowerCursor>,
) -> Result<ApiResponse<List<Follower>>, Problem> {
    let reader = Reader::new(seller, &caller);
    let read = paged.read(&state, |view| page(view, reader, paged.request.after, paged.request.limit)).await?;
    Ok(paged.respond_until(read.value.items, read.value.next).at(read.index))
}

/// Check whether an account follows the caller.
pub async fn read(
    State(state): State<AppState>,
    seller: Seller,
    caller: Caller,
    Path(id): Path<String>,
    headers: HeaderMap,
) -> Result<ApiResponse<Follower>, Problem> {
    let reader = Reader::new(seller, &caller);
    let get = |view: &dyn View| id.parse().map_or(Ok(None), |id| follower(view, reader, id));
    // Somebody who has just followed may be given something for it.
    let read = consistency::read(&state, &headers, None, Consistency::Linearizable, get).await?;
    let found = read.value.ok_or_else(|| Problem::missing("detail-no-follower").at(read.index))?;
    Ok(ApiResponse::ok(&found).at(read.index))
}

/// Download the caller's followers as CSV, newest first.
pub async fn export(
    State(state): State<AppState>,
    seller: Seller,
    caller: Caller,
) -> Result<ApiResponse<Raw>, Problem> {
    let reader = Reader::new(seller, &caller);
    // The file must not have an address whose consent was withdrawn on another node.
    let index = state.backend.linearizable().await?;
    let chunk = move |after: Option<FollowerCursor>| {
        let state = state.clone();
        async move {
            let found = read_state(&*state.backend, |view| page(view, reader, after, CHUNK_PEOPLE))?.value;
            let mut rows = if after.is_none() { HEADER.to_owned() } else { String::new() };
            rows.extend(found.items.iter().map(row));
            tokio::task::yield_now().await;
            Ok::<_, Problem>((rows, found.next.map(Some)))
        }
    };
    Ok(ApiResponse::file(CSV, "followers.csv", None, chunk).at(index))
}

fn page(
    view: &dyn View,
    reader: Reader,
    after: Option<FollowerCursor>,
    limit: usize,
) -> Result<Found<Follower, FollowerCursor>, FatalError> {
    let after = after.map(|FollowerCursor(at, id)| (at, id));
    let listed = follows::newest_followers(view, reader.creator_id, after, limit + 1)?;
    let next = (listed.len() > limit).then(|| listed[limit - 1]).map(|(at, id)| FollowerCursor(at, id));
    let mut items = Vec::new();
    for (_, id) in listed.into_iter().take(limit) {
        items.extend(follower(view, reader, id)?);
    }
    Ok(Found { items, next })
}

fn follower(view: &dyn View, reader: Reader, id: AccountId) -> Result<Option<Follower>, FatalError> {
    let Some(edge) = follows::edge(view, id, reader.creator_id)? else { return Ok(None) };
    // What a closed account follows is deleted some time later.
    let Some(account) = accounts::get(view, id)?.filter(|account| account.closed_at.is_none()) else { return Ok(None) };
    let shared_at = consent(view, &account, reader.creator_id)?.filter(|_| reader.sees_addresses);
    let follower = Follower::builder()
        .id(id.to_string())
        .maybe_name(chosen_name(&account))
        .followed_at(format::time(edge.at))
        .maybe_email(shared_at.map(|_| account.email.as_str()))
        .maybe_email_shared_at(shared_at.map(format::time));
    Ok(Some(follower.build()))
}

fn row(follower: &Follower) -> String {
    let cells = [
        follower.id.clone(),
        text_cell(follower.name.as_deref()),
        text_cell(follower.email.as_deref()),
        follower.followed_at.to_string(),
        follower.email_shared_at.map(|at| at.to_string()).unwrap_or_default(),
    ];
    cells.join(",") + "\r\n"
}
