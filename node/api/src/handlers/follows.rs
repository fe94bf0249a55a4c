//! Followers of creators.

use axum::extract::{Path, State};
use http::HeaderMap;
use livedrop_domain::people::accounts::{self, Role};
use livedrop_domain::people::follows::{self, Edge, Follow, Unfollow};
use livedrop_domain::people::sellers;
use livedrop_domain::{AccountId, FatalError, View};
use livedrop_proto::rest;
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::follows as api;

use crate::AppState;
use crate::body::Params;
use crate::consistency;
use crate::context::Context;
use crate::error_codes;
use crate::middleware::identity::Caller;
use crate::pagination::Paged;
use crate::problem::Problem;
use crate::response::ApiResponse;
use crate::visibility::Viewer;
use livedrop_serializers::format;

/// List the followers of a creator, in no particular order.
pub async fn followers(
    State(state): State<AppState>,
    Path(id): Path<String>,
    paged: Paged<AccountId>,
) -> Result<ApiResponse<rest::List<api::Followed>>, Problem> {
    let creator = parse_creator_id(&id)?;
    let is_insider = Viewer::of(&state, &paged.headers).await?.is_insider(creator);
    if state.sellers.hides_followers && !is_insider {
        return Err(Problem::new(&error_codes::FORBIDDEN, livedrop_translations::text("detail-followers-private")));
    }
    let get = |view: &dyn View| {
        let is_hidden = !is_insider && sellers::is_creator_hidden(view, creator)?;
        if is_hidden || accounts::get(view, creator)?.is_none_or(|account| account.role != Role::Creator) {
            return Ok(None);
        }
        let ids = follows::followers(view, creator, paged.request.after, paged.request.fetch_limit())?.into_iter();
        let of = |id| Ok(follows::edge(view, id, creator)?.map(|edge| (id, edge)));
        let found: Vec<_> = ids.filter_map(|id| of(id).transpose()).collect::<Result<_, FatalError>>()?;
        open_accounts(view, found, paged.request.limit).map(Some)
    };
    let read = paged.read(&state, get).await?;
    let (found, next) = read.value.ok_or_else(|| not_found().at(read.index))?;
    Ok(paged.respond_until(found, next).at(read.index))
}

/// List the creators that the caller follows, by id.
pub async fn following(
    State(state): State<AppState>,
    caller: Caller,
    paged: Paged<AccountId>,
) -> Result<ApiResponse<rest::List<api::Followed>>, Problem> {
    let follower = caller.account_id();
    let get = |view: &dyn View| {
        let found = follows::following(view, follower, paged.request.after, paged.request.fetch_limit())?;
        let (mut followed, next) = open_accounts(view, found, paged.request.limit)?;
        for creator in &mut followed {
            if creator.id.parse().map_or(Ok(false), |id| sellers::is_creator_hidden(view, id))? {
                creator.display_name = None;
            }
        }
        Ok((followed, next))
    };
    let read = paged.read(&state, get).await?;
    let (found, next) = read.value;
    Ok(paged.respond_until(found, next).at(read.index))
}

/// Check whether the caller follows a creator.
pub async fn follows(
    State(state): State<AppState>,
    caller: Caller,
    Path(creator_id): Path<String>,
    Params(query): Params<api::ReadFollowing>,
    headers: HeaderMap,
) -> Result<ApiResponse<()>, Problem> {
    let creator = parse_creator_id(&creator_id)?;
    let get = |view: &dyn View| {
        Ok(follows::edge(view, caller.account_id(), creator)?.is_some() && accounts::is_open(view, creator)?)
    };
    let read = consistency::read(&state, &headers, query.consistency, Consistency::Local, get).await?;
    match read.value {
        true => Ok(ApiResponse::no_content().at(read.index)),
        false => Err(Problem::missing("detail-not-following").at(read.index)),
    }
}

/// Follow a creator.
pub async fn follow(
    State(state): State<AppState>,
    caller: Caller,
    Path(creator_id): Path<String>,
    context: Context,
) -> Result<ApiResponse<()>, Problem> {
    let follow = Follow { follower_id: caller.account_id(), creator_id: parse_creator_id(&creator_id)? };
    let (_, index) = state.propose(&context.request_id, follow).await?;
    Ok(ApiResponse::no_content().at(index))
}

/// Unfollow a creator.
pub async fn unfollow(
    State(state): State<AppState>,
    caller: Caller,
    Path(creator_id): Path<String>,
    context: Context,
) -> Result<ApiResponse<()>, Problem> {
    let unfollow = Unfollow { follower_id: caller.account_id(), creator_id: parse_creator_id(&creator_id)? };
    let (_, index) = state.propose(&context.request_id, unfollow).await?;
    Ok(ApiResponse::no_content().at(index))
}

/// The public view of at most `limit` accounts, without their e-mail addresses, and the last id that was looked at if
/// there are more. Closed accounts are left out; what they follow is deleted some time later.
fn open_accounts(
    view: &dyn View,
    mut found: Vec<(AccountId, Edge)>,
    limit: usize,
) -> Result<(Vec<api::Followed>, Option<AccountId>), FatalError> {
    let has_more = found.len() > limit;
    found.truncate(limit);
    let next = found.last().filter(|_| has_more).map(|(id, _)| *id);
    let mut open = Vec::with_capacity(found.len());
    for (id, edge) in found {
        let account = accounts::get(view, id)?;
        if account.as_ref().is_none_or(|account| account.closed_at.is_none()) {
            let display_name = account.map(|account| account.display_name);
            open.push(api::Followed { id: id.to_string(), display_name, followed_at: format::time(edge.at) });
        }
    }
    Ok((open, next))
}

fn parse_creator_id(id: &str) -> Result<AccountId, Problem> {
    id.parse().map_err(|_| not_found())
}

fn not_found() -> Problem {
    Problem::not_found("creator")
}
