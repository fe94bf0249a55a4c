//! Which creators may see the caller's email address.

use axum::extract::{Path, State};
use http::HeaderMap;
use livedrop_domain::people::follows::{self, Edge, FOLLOWING_MAX, ShareEmail};
use livedrop_domain::{AccountId, View};
use livedrop_proto::rest::audience::EmailShare;
use livedrop_proto::rest::{Consistency, List};
use livedrop_serializers::format;

use crate::context::Context;
use crate::middleware::identity::Caller;
use crate::problem::Problem;
use crate::response::ApiResponse;
use crate::{AppState, consistency};

/// List the creators who may see the caller's email address, by id.
pub async fn list(
    State(state): State<AppState>,
    caller: Caller,
    headers: HeaderMap,
) -> Result<ApiResponse<List<EmailShare>>, Problem> {
    let get = |view: &dyn View| follows::following(view, caller.account_id(), None, FOLLOWING_MAX as usize);
    let read = consistency::read(&state, &headers, None, Consistency::Local, get).await?;
    let shape = |(creator, edge): (AccountId, Edge)| {
        let shared_at = format::time(edge.email_shared_at?);
        Some(EmailShare::builder().creator_id(creator.to_string()).shared_at(shared_at).build())
    };
    let items = read.value.into_iter().filter_map(shape).collect();
    Ok(ApiResponse::ok(&List { items, has_more: false, next_cursor: None }).at(read.index))
}

/// Follow a creator, and let them see and use the caller's email address.
pub async fn share(
    State(state): State<AppState>,
    caller: Caller,
    Path(creator_id): Path<String>,
    context: Context,
) -> Result<ApiResponse<()>, Problem> {
    let (_, index) = state.propose(&context.request_id, command(&caller, &creator_id, true)?).await?;
    Ok(ApiResponse::no_content().at(index))
}

/// Stop sharing the caller's email address with a creator.
pub async fn stop(
    State(state): State<AppState>,
    caller: Caller,
    Path(creator_id): Path<String>,
    context: Context,
) -> Result<ApiResponse<()>, Problem> {
    let (_, index) = state.propose(&context.request_id, command(&caller, &creator_id, false)?).await?;
    Ok(ApiResponse::no_content().at(index))
}

fn command(caller: &Caller, creator_id: &str, is_shared: bool) -> Result<ShareEmail, Problem> {
    let creator_id = creator_id.parse().map_err(|_| Problem::not_found("creator"))?;
    Ok(ShareEmail { follower_id: caller.account_id(), creator_id, is_shared })
}
