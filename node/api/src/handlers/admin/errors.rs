//! The recent errors of all nodes.

use axum::extract::State;
use livedrop_domain::Timestamp;
use livedrop_proto::rest::now::{ErrorCause, RecentErrors};
use livedrop_serializers::format::time;
use livedrop_telemetry::Cause;
use livedrop_telemetry::peers::{Contact, Peer};

use crate::AppState;
use crate::middleware::watcher::Watcher;
use crate::response::ApiResponse;

/// List recent errors by their cause.
pub async fn list(State(state): State<AppState>, _: Watcher) -> ApiResponse<RecentErrors> {
    let causes = state.telemetry.causes().into_iter().map(cause_shape).collect();

    let mut unknown_nodes: Vec<String> = state.backend.members().into_iter().map(|member| member.id).collect();
    let peers = state.telemetry.peers();
    let reports = |id: u64| id == state.node_id || peers.get(id).and_then(Peer::contact) == Some(Contact::Responding);
    unknown_nodes.retain(|id| !id.parse().is_ok_and(reports));

    ApiResponse::ok(&RecentErrors::builder().causes(causes).unknown_nodes(unknown_nodes).build())
}

fn cause_shape(cause: Cause) -> ErrorCause {
    let last = &cause.newest[0];
    ErrorCause::builder()
        .component(cause.component.name())
        .message(cause.message)
        .maybe_reason(Some(last.reason.clone()).filter(|reason| !reason.is_empty()))
        .count(cause.count)
        .first_at(time(Timestamp(cause.first_micros / 1000)))
        .last_at(time(Timestamp(last.at_micros / 1000)))
        .nodes(cause.nodes.iter().map(u64::to_string).collect())
        .correlation_ids(cause.newest.iter().map(|occurrence| occurrence.correlation_id.clone()).collect())
        .build()
}
