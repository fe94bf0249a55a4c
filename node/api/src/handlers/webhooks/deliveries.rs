//! Webhook deliveries.

use axum::extract::{Path, State};
use http::StatusCode;
use livedrop_domain::View;
use livedrop_domain::notifying::webhooks::{self, Delivery, Position};
use livedrop_proto::rest;
use livedrop_proto::rest::webhooks as api;

use super::{EndpointOwner, not_found, parse};
use crate::AppState;
use crate::consistency;
use crate::context::Context;
use crate::middleware::idempotency::OptionalIdempotencyKey;
use crate::pagination::Paged;
use crate::problem::Problem;
use crate::response::{ApiResponse, CommitInfo};
use livedrop_consensus::backend::read_state;
use livedrop_serializers::format;
use livedrop_workers::webhooks::{message_id, parse_message_id};

/// List the deliveries of a webhook endpoint, newest event first.
pub async fn list(
    State(state): State<AppState>,
    EndpointOwner(creator_id): EndpointOwner,
    Path(id): Path<String>,
    paged: Paged<Position>,
) -> Result<ApiResponse<rest::List<api::Delivery>>, Problem> {
    let id = parse(&id)?;
    let get = |view: &dyn View| {
        let found = webhooks::deliveries(view, id, paged.request.after, paged.request.fetch_limit())?;
        // Endpoints of others are not found.
        Ok(webhooks::endpoint(view, creator_id, id)?.map(|_| found))
    };
    let read = paged.read(&state, get).await?;
    let found = read.value.ok_or_else(|| not_found().at(read.index))?;
    let found = found.iter().map(|(position, delivery)| (*position, delivery_shape(*position, delivery))).collect();
    Ok(paged.respond(found).at(read.index))
}

/// Send a delivery again.
pub async fn resend(
    State(state): State<AppState>,
    EndpointOwner(creator_id): EndpointOwner,
    Path((id, delivery)): Path<(String, String)>,
    idempotency: OptionalIdempotencyKey,
    context: Context,
) -> Result<ApiResponse<api::Delivery>, Problem> {
    let endpoint_id = parse(&id)?;
    let position = parse_message_id(&delivery).ok_or_else(|| Problem::not_found("delivery"))?;
    let (index, ordinal) = position;
    let get = |view: &dyn View| webhooks::delivery(view, endpoint_id, position);
    let before = consistency::read_existing(&state, get).await?.ok_or_else(|| Problem::not_found("delivery"))?;
    let command = webhooks::Resend { endpoint_id, creator_id, index, ordinal };
    let (_, decided) = idempotency.propose(&state, &context, creator_id, command).await?;
    // It will be sent. An error would say that it will not, so a node that lags answers with what the command does.
    let _late = state.backend.wait_applied(decided.index).await;
    let read = read_state(&*state.backend, get)?;
    let delivery = match read.value.filter(|_| read.index >= decided.index) {
        Some(delivery) => delivery,
        None => Delivery { state: webhooks::State::Pending, due_at: Some(state.now()), ..before },
    };
    Ok(ApiResponse::json(StatusCode::ACCEPTED, &delivery_shape(position, &delivery))
        .at(CommitInfo { index: read.index.max(decided.index), ..decided }))
}

fn delivery_shape(position: Position, delivery: &Delivery) -> api::Delivery {
    let attempt = |attempt: &webhooks::Attempt| api::DeliveryTry {
        at: format::time(attempt.at),
        status: attempt.status,
        error: attempt.error.clone(),
        duration_ms: attempt.duration_ms,
    };
    api::Delivery {
        id: message_id(position),
        kind: delivery.kind.clone(),
        state: match delivery.state {
            webhooks::State::Pending => api::DeliveryState::Pending,
            webhooks::State::Delivered => api::DeliveryState::Delivered,
            webhooks::State::Failed => api::DeliveryState::Failed,
        },
        created_at: format::time(delivery.created_at),
        next_try_at: delivery.due_at.map(format::time),
        tries: delivery.attempts.iter().map(attempt).collect(),
    }
}
