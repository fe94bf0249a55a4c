//! The members of the cluster, and the changes that need only a node id. `livedropctl member` has the others.

use axum::extract::{Path, State};
use livedrop_domain::OperatorIdentity;
use livedrop_proto::operate::{PromoteRequest, TransferLeaderRequest};
use livedrop_proto::rest::admin as api;
use tonic::Code;

use crate::AppState;
use crate::error_codes;
use crate::middleware::identity::Operator;
use crate::middleware::watcher::Watcher;
use crate::problem::Problem;
use crate::response::ApiResponse;
use livedrop_consensus::raft::{OperatorCommand, is_outcome_unknown};

/// List the members of the cluster.
pub async fn list(State(state): State<AppState>, _: Watcher) -> ApiResponse<api::Nodes> {
    ApiResponse::ok(&api::Nodes { nodes: state.backend.members() })
}

/// Transfer leadership to a node.
pub async fn lead(
    State(state): State<AppState>,
    Operator(by): Operator,
    Path(id): Path<String>,
) -> Result<ApiResponse<api::Changed>, Problem> {
    change_members(&state, by, OperatorCommand::TransferLeader(TransferLeaderRequest { to: parse_node_id(&id)? })).await
}

/// Promote a learner to a voter.
pub async fn promote(
    State(state): State<AppState>,
    Operator(by): Operator,
    Path(id): Path<String>,
) -> Result<ApiResponse<api::Changed>, Problem> {
    change_members(&state, by, OperatorCommand::Promote(PromoteRequest { node_id: parse_node_id(&id)? })).await
}

/// Node ids start at 1; 0 stands for any node in the peer protocol.
fn parse_node_id(id: &str) -> Result<u64, Problem> {
    id.parse().ok().filter(|id| *id > 0).ok_or_else(|| Problem::not_found("node"))
}

async fn change_members(
    state: &AppState,
    by: OperatorIdentity,
    change: OperatorCommand,
) -> Result<ApiResponse<api::Changed>, Problem> {
    let message = state.backend.operate(by, change).await.map_err(|status| {
        let code = match status.code() {
            _ if is_outcome_unknown(&status) => &error_codes::OUTCOME_UNKNOWN,
            // The last is of a node that has not caught up.
            Code::FailedPrecondition
            | Code::NotFound
            | Code::InvalidArgument
            | Code::Aborted
            | Code::DeadlineExceeded => &error_codes::WRONG_STATUS,
            Code::Cancelled => &error_codes::OUTCOME_UNKNOWN,
            _ => &error_codes::NO_QUORUM,
        };
        // An unknown outcome is no rejection.
        let detail = match code.status {
            409 => format!("The leader rejected it: {}.", status.message()),
            _ => format!("The change was not confirmed: {}.", status.message()),
        };
        Problem::new(code, detail)
    })?;
    Ok(ApiResponse::ok(&api::Changed { said: message }))
}
