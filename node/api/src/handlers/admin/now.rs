//! What the whole cluster is doing now.

use axum::extract::State;
use livedrop_proto::rest::now as api;

use crate::body::Params;
use crate::middleware::watcher::Watcher;
use crate::problem::Problem;
use crate::response::ApiResponse;
use crate::watch::Range;
use crate::{AppState, watch};

/// Read what the whole cluster is doing now.
pub async fn read(
    State(state): State<AppState>,
    _: Watcher,
    Params(query): Params<api::NowQuery>,
) -> Result<ApiResponse<api::Now>, Problem> {
    let range = Range::parse(query.range.as_deref().unwrap_or("2m"));
    let range = range.ok_or_else(|| Problem::field("range", "must be 2m, 15m or 1h"))?;
    Ok(ApiResponse::ok(&watch::report(&state, range)?))
}
