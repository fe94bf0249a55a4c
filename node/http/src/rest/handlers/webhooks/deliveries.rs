//! Webhook deliveries.

use axum::extract::{Path, State};
use http::StatusCode;
use livedrop_domain::View;
use livedrop_domain::webhooks::{self, Delivery, Position};
use livedrop_proto::rest;
use livedrop_proto::rest::list::Page;
use livedrop_proto::rest::webhooks as api;

use super::{not_found, parse};
use crate::rest::AppState;
use crate::rest::consistency;
use crate::rest::context::Context;
use crate::rest::middleware::idempotency::OptionalIdempotencyKey;
use crate::rest::middleware::identity::Seller;
use crate::rest::openapi::Problems;
use crate::rest::pagination::Paged;
use crate::rest::problem::Problem;
use crate::rest::response::{ApiResponse, CommitInfo};
use livedrop_consensus::backend::read_state;
use livedrop_schema::format;
use livedrop_workers::webhooks::{message_id, parse_message_id};

/// List the deliveries of a webhook endpoint, newest event first.
///
/// They are kept for seven days.
#[utoipa::path(get, path = "/v1/webhook_endpoints/{id}/deliveries", operation_id = "list_deliveries", tag = "webhooks", security(("bearer" = [])),
    params(("id" = String, Path, description = "`whk_…`"), Page), responses(
    (status = 200, description = "A page.", body = rest::List<api::Delivery>),
    (status = 404, description = "`not_found`", body = rest::Problem, content_type = "application/problem+json"),
    Problems,
))]
pub async fn list(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    Path(id): Path<String>,
    paged: Paged<Position>,
) -> Result<ApiResponse, Problem> {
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
#[utoipa::path(post, path = "/v1/webhook_endpoints/{id}/deliveries/{delivery}/resend", tag = "webhooks", security(("bearer" = [])),
    params(("id" = String, Path, description = "`whk_…`"), ("delivery" = String, Path, description = "`evt_…`"), OptionalIdempotencyKey), responses(
    (status = 202, description = "The delivery was scheduled. The response is its new state.", body = api::Delivery),
    (status = 404, description = "`not_found`", body = rest::Problem, content_type = "application/problem+json"),
    (status = 409, description = "`wrong_status`: the endpoint is disabled.", body = rest::Problem, content_type = "application/problem+json"),
    Problems,
))]
pub async fn resend(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    Path((id, delivery)): Path<(String, String)>,
    idempotency: OptionalIdempotencyKey,
    context: Context,
) -> Result<ApiResponse, Problem> {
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
