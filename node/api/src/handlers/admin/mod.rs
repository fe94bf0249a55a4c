//! Operations on a single node.

use axum::extract::State;
use livedrop_domain::machine::event_log;
use livedrop_proto::rest::admin as api;

use super::health::not_draining;
use crate::body::Params;
use crate::middleware::identity::Operator;
use crate::problem::Problem;
use crate::response::ApiResponse;
use crate::{AppState, error_codes};
use livedrop_consensus::backend::read_state;

pub mod abuse_reports;
pub mod accounts;
pub mod audit;
pub mod bounces;
pub mod certificate;
pub mod clock;
pub mod errors;
pub mod import;
pub mod keys;
pub mod mail;
pub mod nodes;
pub mod now;
pub mod restore_notice;
pub mod trace;
pub mod undelivered_mail;

/// Read the status of this node.
pub async fn status(State(state): State<AppState>, _: Operator) -> ApiResponse<api::NodeStatus> {
    let mut status = state.backend.status();
    status.alarms.extend(not_draining(&state).describe_problem());
    status.alarms.extend(state.doctor.as_ref().and_then(|doctor| doctor.https_alarm()));
    ApiResponse::ok(&status)
}

/// Read the state hash at a log index.
pub async fn hash(
    State(state): State<AppState>,
    _: Operator,
    Params(query): Params<api::ReadHash>,
) -> Result<ApiResponse<api::StateHash>, Problem> {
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
pub async fn begin_drain(State(state): State<AppState>, _: Operator) -> ApiResponse<()> {
    tracing::info!("an operator has drained this node");
    state.drain(true);
    state.backend.transfer_leadership().await;
    ApiResponse::no_content()
}

/// End the drain of this node.
pub async fn end_drain(State(state): State<AppState>, _: Operator) -> ApiResponse<()> {
    tracing::info!("an operator has ended the drain of this node");
    state.drain(false);
    ApiResponse::no_content()
}
