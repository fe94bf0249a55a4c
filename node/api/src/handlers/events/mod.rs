//! Event streams over HTTP (WHATWG HTML, server-sent events).

pub mod admin;

use std::time::Duration;

use axum::Extension;
use axum::body::Body;
use axum::extract::{Path, State};
use axum::response::Response;
use http::{HeaderMap, HeaderName, HeaderValue, StatusCode, header};
use livedrop_domain::selling::drops;
use livedrop_proto::rest::events as api;
use livedrop_proto::rest::operations::Raw;
use livedrop_translations::text;
use tokio::time::Instant;

use super::drops::parse_id;
use crate::AppState;
use crate::body::Params;
use crate::consistency;
use crate::context::Context;
use crate::error_codes;
use crate::event_streams::{self as streams, Origin, Position, SubscribeError, SubscribeRequest, Topic};
use crate::ids;
use crate::middleware::client_address::subnet;
use crate::middleware::identity::{Caller, is_session_valid};
use crate::problem::Problem;
use crate::response::ApiResponse;
use crate::server::{Connection, Streaming};
use crate::web::INTERNAL_CLIENT;

use livedrop_serializers::event_schema;

/// Tells proxies not to buffer the response.
const ACCEL_BUFFERING: HeaderName = HeaderName::from_static("x-accel-buffering");
/// Retry delay for clients with too many streams, in seconds.
const RETRY_S: u64 = 5;

/// Follow the events of a drop.
pub async fn of_drop(
    State(state): State<AppState>,
    Path(id): Path<String>,
    Params(query): Params<api::FollowEvents>,
    Extension(connection): Extension<Connection>,
    context: Context,
    headers: HeaderMap,
) -> Result<ApiResponse<Raw>, Problem> {
    let drop = parse_id(&id)?;
    let after = resume_position(&state, &headers, &query).await?;
    let is_hidden = |view: &dyn livedrop_domain::View| {
        drops::get(view, drop)?.map(|it| drops::is_taken_down(view, &it)).transpose()
    };
    if consistency::read_existing(&state, is_hidden).await? != Some(false) {
        return Err(Problem::not_found("drop"));
    }
    // The node's own streams, which feed its live pages, do not count towards an address.
    let address = (context.client != INTERNAL_CLIENT).then(|| subnet(context.client));
    let origin = Origin { session: None, address };
    open_stream(
        &state,
        SubscribeRequest { topic: Topic::Drop(drop), origin, after, connection: Some(connection.0) },
        None,
        &headers,
    )
}

/// Follow the events of the caller's account.
pub async fn own(
    State(state): State<AppState>,
    caller: Caller,
    Params(query): Params<api::FollowEvents>,
    Extension(connection): Extension<Connection>,
    headers: HeaderMap,
) -> Result<ApiResponse<Raw>, Problem> {
    let Caller(identity) = caller;
    let after = resume_position(&state, &headers, &query).await?;
    let origin = Origin { session: Some(identity.session_id), address: None };
    let left = Duration::from_millis(identity.expires_at.0.saturating_sub(state.now().0));
    let topic = Topic::Account(identity.account_id);
    let answer = open_stream(
        &state,
        SubscribeRequest { topic, origin, after, connection: Some(connection.0) },
        Some(Instant::now() + left),
        &headers,
    )?;
    // The session may have ended after it was checked and before the stream was registered. Nothing would end the
    // stream then.
    match is_session_valid(&state, &identity).await? {
        true => Ok(answer),
        false => Err(Problem::unauthenticated(text("detail-session-ended"))),
    }
}

fn open_stream(
    state: &AppState,
    request: SubscribeRequest,
    ends_at: Option<Instant>,
    headers: &HeaderMap,
) -> Result<ApiResponse<Raw>, Problem> {
    let subscription = state.event_hub.subscribe(request)?;
    let index = subscription.start_index;
    let mut response =
        Response::new(Body::from_stream(streams::SseBody::new(subscription, ends_at, asks_for_stream(headers))));
    response.extensions_mut().insert(Streaming);
    let headers = response.headers_mut();
    headers.insert(header::CONTENT_TYPE, HeaderValue::from_static(api::MEDIA_TYPE));
    headers.insert(header::CACHE_CONTROL, HeaderValue::from_static("no-store"));
    headers.insert(header::CONNECTION, HeaderValue::from_static("close"));
    headers.insert(ACCEL_BUFFERING, HeaderValue::from_static("no"));
    Ok(ApiResponse::from(response).at(index))
}

/// Whether a browser's `EventSource` asks for a stream. It gives up after an error response, but reconnects after a
/// stream ends. Programs read the error.
pub fn is_browser_stream(headers: &HeaderMap) -> bool {
    let is_browser = |agent: &HeaderValue| agent.as_bytes().starts_with(b"Mozilla/");
    asks_for_stream(headers) && headers.get(header::USER_AGENT).is_some_and(is_browser)
}

fn asks_for_stream(headers: &HeaderMap) -> bool {
    let accepts = |kinds: &HeaderValue| kinds.to_str().is_ok_and(|kinds| kinds.contains(api::MEDIA_TYPE));
    headers.get(header::ACCEPT).is_some_and(accepts)
}

/// Turns a temporary rejection into a stream that ends at once and tells the client when to retry. The delay is
/// randomized to spread the retries.
pub fn render_closed_stream(refused: &mut Response, code: Option<&str>) {
    let seconds = refused.headers_mut().remove(header::RETRY_AFTER).and_then(|after| after.to_str().ok()?.parse().ok());
    let least_ms = seconds.unwrap_or(RETRY_S).clamp(1, 3_600) * 1_000;
    let (retry_ms, why) = (least_ms + ids::span() % least_ms, serde_json::json!({ "code": code }));
    *refused.status_mut() = StatusCode::OK;
    *refused.body_mut() = Body::from(format!("retry: {retry_ms}\nevent: bye\ndata: {why}\n\n"));
    refused.headers_mut().insert(header::CONTENT_TYPE, HeaderValue::from_static(api::MEDIA_TYPE));
}

/// The position to resume after. Waits if this node has not applied it yet.
async fn resume_position(
    state: &AppState,
    headers: &HeaderMap,
    query: &api::FollowEvents,
) -> Result<Option<Position>, Problem> {
    let unreadable = || Problem::new(&error_codes::BAD_REQUEST, text("detail-event-id"));
    let header = headers.get(api::LAST_EVENT_ID_HEADER).map(|id| id.to_str().map_err(|_| unreadable()));
    let Some(id) = header.transpose()?.or(query.last_event_id.as_deref()).filter(|id| !id.is_empty()) else {
        return Ok(None);
    };
    let position = event_schema::parse_id(id).ok_or_else(unreadable)?;
    if state.backend.applied() < position.0 && state.backend.wait_applied(position.0).await.is_err() {
        let index = state.backend.linearizable().await?.max(state.backend.applied());
        if index < position.0 {
            let detail = text("detail-no-event-yet").with("id", id).with("end", index.to_string());
            return Err(Problem::new(&error_codes::BAD_REQUEST, detail));
        }
    }
    Ok(Some(position))
}

impl From<SubscribeError> for Problem {
    fn from(refused: SubscribeError) -> Self {
        let too_many =
            |who: &str| Problem::new(&error_codes::TOO_MANY_REQUESTS, text("detail-streams-full").with("who", who));
        match refused {
            SubscribeError::ShuttingDown => Problem::new(&error_codes::STOPPING, text("detail-stream-stopping")),
            SubscribeError::CutOff => Problem::new(&error_codes::BEHIND, text("detail-stream-stopping")),
            SubscribeError::OutOfSync => Problem::new(&error_codes::BEHIND, text("detail-stream-behind")),
            SubscribeError::Full => Problem::new(&error_codes::OVERLOADED, text("detail-stream-no-room")),
            SubscribeError::AccountLimit => too_many("account"),
            SubscribeError::AddressLimit => too_many("address"),
        }
        .retry_after(RETRY_S)
    }
}
