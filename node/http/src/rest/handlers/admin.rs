//! Operations on a single node.

use axum::extract::{Path, State};
use livedrop_domain::event_log;
use livedrop_proto::rest::admin as api;

use super::health::not_draining;
use crate::rest::body::Params;
use crate::rest::middleware::identity::Operator;
use crate::rest::openapi::Problems;
use crate::rest::problem::Problem;
use crate::rest::response::ApiResponse;
use crate::rest::{AppState, error_codes};
use livedrop_consensus::backend::read_state;

pub mod abuse_reports;
pub mod accounts;
pub mod audit;
pub mod bounces;
pub mod import;
pub mod keys;
pub mod mail;
pub mod nodes;

/// Read the status of this node.
#[utoipa::path(get, path = "/v1/admin/status", tag = "operations", security(("bearer" = [])), responses(
    (status = 200, description = "The node.", body = api::NodeStatus),
    Problems,
))]
pub async fn status(State(state): State<AppState>, _: Operator) -> ApiResponse {
    let mut status = state.backend.status();
    status.alarms.extend(not_draining(&state).describe_problem());
    ApiResponse::ok(&status)
}

/// Read the state hash at a log index.
///
/// It is the same on every node.
#[utoipa::path(get, path = "/v1/admin/hash", tag = "operations", security(("bearer" = [])), params(api::ReadHash), responses(
    (status = 200, description = "The hash.", body = api::StateHash),
    (status = 404, description = "`not_found`: the hash is no longer stored.", body = livedrop_proto::rest::Problem, content_type = "application/problem+json"),
    Problems,
))]
pub async fn hash(
    State(state): State<AppState>,
    _: Operator,
    Params(query): Params<api::ReadHash>,
) -> Result<ApiResponse, Problem> {
    let index = query.index.unwrap_or_else(|| state.backend.applied());
    if state.backend.applied() < index && state.backend.wait_applied(index).await.is_err() {
        let applied = state.backend.applied();
        return Err(Problem::new(
            &error_codes::BEHIND,
            format!("This node has applied index {applied}, but not {index} yet."),
        ));
    }
    let hash = read_state(&*state.backend, |view| event_log::hash_at(view, index))?;
    let hash = hash.value.ok_or_else(|| Problem::not_found("stored hash"))?;
    Ok(ApiResponse::ok(&api::StateHash { index: index.into(), hash: blake3::Hash::from(hash).to_hex().to_string() }))
}

/// Drain this node.
///
/// `/readyz` reports it as not ready, and it hands over leadership. It still serves requests. A restart ends the drain.
#[utoipa::path(put, path = "/v1/admin/drain", operation_id = "begin", tag = "operations", security(("bearer" = [])), responses(
    (status = 204, description = "The node reports that it is not ready."),
    Problems,
))]
pub async fn begin_drain(State(state): State<AppState>, _: Operator) -> ApiResponse {
    tracing::info!("an operator has drained this node");
    state.drain(true);
    state.backend.transfer_leadership().await;
    ApiResponse::no_content()
}

/// End the drain of this node.
#[utoipa::path(delete, path = "/v1/admin/drain", operation_id = "end", tag = "operations", security(("bearer" = [])), responses(
    (status = 204, description = "The node is ready again."),
    Problems,
))]
pub async fn end_drain(State(state): State<AppState>, _: Operator) -> ApiResponse {
    tracing::info!("an operator has ended the drain of this node");
    state.drain(false);
    ApiResponse::no_content()
}

/// Trace a request.
///
/// Collects what all nodes have recorded of a request that failed, was slow or is traced. Each node keeps the last few
/// thousand records, and none after a restart.
#[utoipa::path(get, path = "/v1/admin/errors/{request_id}", operation_id = "trace_request", tag = "operations", security(("bearer" = [])),
    params(("request_id" = String, Path, description = "The `X-Request-Id` header of a response, or the `request_id` of a problem.")), responses(
    (status = 200, description = "The records of the request.", body = api::Happened),
    (status = 404, description = "`not_found`: no reachable node has a record of it.", body = livedrop_proto::rest::Problem, content_type = "application/problem+json"),
    Problems,
))]
pub async fn trace_request(
    State(state): State<AppState>,
    _: Operator,
    Path(request_id): Path<String>,
) -> Result<ApiResponse, Problem> {
    let happened = state.backend.trace_request(&request_id).await;
    match happened.moments.is_empty() && happened.silent.is_empty() {
        true => Err(Problem::not_found("recorded request")),
        false => Ok(ApiResponse::ok(&happened)),
    }
}
