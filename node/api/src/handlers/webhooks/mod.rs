//! Webhook endpoints of creators and operators.

pub mod deliveries;
mod masked_url;
mod owner;

use axum::extract::{Path, State};
use http::{HeaderMap, StatusCode, header};
use livedrop_domain::notifying::webhooks::{self, EVENT_NAME_MAX, EVENTS_MAX, Endpoint, SecretBytes, URL_MAX};
use livedrop_domain::people::accounts::Right;
use livedrop_domain::{Feature, View, WebhookId};
use livedrop_proto::rest;
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::webhooks as api;
use livedrop_translations::{Text, text};
pub use owner::EndpointOwner;

use crate::AppState;
use crate::body::Json;
use crate::consistency;
use crate::context::Context;
use crate::ids;
use crate::middleware::idempotency::OptionalIdempotencyKey;
use crate::middleware::identity::Caller;
use crate::middleware::rights;
use crate::problem::{Problem, list_of};
use crate::response::ApiResponse;
use crate::validation::Validator;
use livedrop_serializers::event_schema::KINDS;
use livedrop_serializers::format;
use livedrop_workers::webhooks::address::{Address, AddressError, with_ascii_host};
use livedrop_workers::webhooks::sign::format_secret;

/// Maximum and default time that an old secret stays valid, in seconds.
const KEEP_OLD_SECONDS_MAX: u64 = 604_800;
const KEEP_OLD_SECONDS: u64 = 86_400;

/// Create a webhook endpoint.
pub async fn create(
    State(state): State<AppState>,
    EndpointOwner(creator_id): EndpointOwner,
    idempotency: OptionalIdempotencyKey,
    context: Context,
    Json(body): Json<api::NewWebhookEndpoint>,
) -> Result<ApiResponse<api::WebhookEndpoint>, Problem> {
    let api::NewWebhookEndpoint { url, events, format } = body;
    let url = with_ascii_host(&url).into_owned();
    validate(&state, Some(&url), Some(&events))?;
    let discord = format.map(|api::WebhookFormat::Discord| true);
    let (endpoint_id, secret) = (ids::webhook(state.now()), SecretBytes(ids::secret()));
    let command = webhooks::Create { endpoint_id, creator_id, url, events, secret, discord };
    let (endpoint, index) = idempotency.propose(&state, &context, creator_id, command).await?;
    let location = format!("/v1/webhook_endpoints/{}", endpoint.id);
    let created = endpoint_shape_with_secret(&endpoint);
    Ok(ApiResponse::json(StatusCode::CREATED, &created).at(index).with_text(header::LOCATION, location))
}

/// List the caller's webhook endpoints, oldest first.
pub async fn list(
    State(state): State<AppState>,
    EndpointOwner(creator_id): EndpointOwner,
    caller: Caller,
    headers: HeaderMap,
) -> Result<ApiResponse<rest::List<api::WebhookEndpoint>>, Problem> {
    let get = |view: &dyn View| webhooks::endpoints(view, creator_id);
    let read = consistency::read(&state, &headers, None, Consistency::Local, get).await?;
    let items: Vec<_> = read.value.iter().map(|endpoint| endpoint_shape_for(&caller, endpoint)).collect();
    Ok(ApiResponse::ok(&rest::List { items, has_more: false, next_cursor: None }).at(read.index))
}

/// Read a webhook endpoint.
pub async fn read(
    State(state): State<AppState>,
    EndpointOwner(creator_id): EndpointOwner,
    caller: Caller,
    Path(id): Path<String>,
    headers: HeaderMap,
) -> Result<ApiResponse<api::WebhookEndpoint>, Problem> {
    let id = parse(&id)?;
    let get = |view: &dyn View| webhooks::endpoint(view, creator_id, id);
    let read = consistency::read(&state, &headers, None, Consistency::Linearizable, get).await?;
    let endpoint = read.value.ok_or_else(|| not_found().at(read.index))?;
    Ok(ApiResponse::ok(&endpoint_shape_for(&caller, &endpoint)).at(read.index))
}

/// Edit, enable or disable a webhook endpoint.
pub async fn edit(
    State(state): State<AppState>,
    EndpointOwner(creator_id): EndpointOwner,
    Path(id): Path<String>,
    context: Context,
    Json(body): Json<api::EditWebhookEndpoint>,
) -> Result<ApiResponse<api::WebhookEndpoint>, Problem> {
    let endpoint_id = parse(&id)?;
    let api::EditWebhookEndpoint { url, events, enabled } = body;
    let url = url.map(|url| with_ascii_host(&url).into_owned());
    validate(&state, url.as_deref(), events.as_deref())?;
    let command = webhooks::Edit { endpoint_id, creator_id, url, events, enabled };
    let (endpoint, index) = state.propose(&context.request_id, command).await?;
    Ok(ApiResponse::ok(&endpoint_shape(&endpoint)).at(index))
}

/// Delete a webhook endpoint and its pending deliveries.
pub async fn delete(
    State(state): State<AppState>,
    EndpointOwner(creator_id): EndpointOwner,
    Path(id): Path<String>,
    context: Context,
) -> Result<ApiResponse<()>, Problem> {
    let command = webhooks::Delete { endpoint_id: parse(&id)?, creator_id };
    let (_, index) = state.propose(&context.request_id, command).await?;
    Ok(ApiResponse::no_content().at(index))
}

/// Rotate the signing secret.
pub async fn rotate(
    State(state): State<AppState>,
    EndpointOwner(creator_id): EndpointOwner,
    Path(id): Path<String>,
    idempotency: OptionalIdempotencyKey,
    context: Context,
    Json(body): Json<api::RotateWebhookSecret>,
) -> Result<ApiResponse<api::WebhookEndpoint>, Problem> {
    let (endpoint_id, secret) = (parse(&id)?, SecretBytes(ids::secret()));
    let seconds = body.keep_old_seconds.unwrap_or(KEEP_OLD_SECONDS);
    let mut validator = Validator::default();
    let bound = text("field-most").with("most", KEEP_OLD_SECONDS_MAX);
    validator.ensure(seconds <= KEEP_OLD_SECONDS_MAX, "/keep_old_seconds", bound);
    validator.finish()?;
    let rotate = webhooks::Rotate { endpoint_id, creator_id, secret, old_valid_for_ms: seconds * 1_000 };
    let (endpoint, index) = idempotency.propose(&state, &context, creator_id, rotate).await?;
    Ok(ApiResponse::ok(&endpoint_shape_with_secret(&endpoint)).at(index))
}

fn validate(state: &AppState, url: Option<&str>, events: Option<&[String]>) -> Result<(), Problem> {
    let mut validator = Validator::default();
    if let Some(url) = url {
        validator.ensure(url.len() <= URL_MAX, "/url", text("field-bytes").with("most", URL_MAX));
        if let Err(refusal) = Address::parse(url, state.private_webhooks) {
            validator.ensure(false, "/url", address_detail(refusal));
        }
    }
    let events = events.unwrap_or_default();
    validator.ensure(events.len() <= EVENTS_MAX, "/events", list_of(EVENTS_MAX));
    let known = events.iter().all(|name| name.len() <= EVENT_NAME_MAX && KINDS.contains(&name.as_str()));
    validator.ensure(known, "/events", text("field-each-one-of").with("names", KINDS.join(", ")));
    validator.finish()?;

    if events.iter().any(|name| name.starts_with("order.dispute_")) {
        state.require(Feature::DisputeEvents)?;
    }
    Ok(())
}

/// Why no request is sent to an address.
pub fn address_detail(refusal: AddressError) -> Text {
    text(match refusal {
        AddressError::Malformed => "field-url-malformed",
        AddressError::NotHttps => "field-url-https",
        AddressError::UserInfo => "field-url-user",
        AddressError::NonCanonicalHost => "field-url-host",
        AddressError::Private => "field-url-private",
    })
}

fn parse(id: &str) -> Result<WebhookId, Problem> {
    id.parse().map_err(|_| not_found())
}

fn not_found() -> Problem {
    Problem::missing("detail-no-endpoint")
}

/// An endpoint with its current secret, for the response that shows it.
fn endpoint_shape_with_secret(endpoint: &Endpoint) -> api::WebhookEndpoint {
    let secret = endpoint.secrets.first().map(|secret| format_secret(&secret.bytes.0));
    api::WebhookEndpoint { secret, ..endpoint_shape(endpoint) }
}

/// An endpoint as a reader may see it. Whoever knows the URL of a chat or an automation service can post there.
fn endpoint_shape_for(caller: &Caller, endpoint: &Endpoint) -> api::WebhookEndpoint {
    let mut shown = endpoint_shape(endpoint);
    if !rights::holds(&caller.0, Right::Sell) {
        shown.url = masked_url::mask(&shown.url, shown.format.is_some());
    }
    shown
}

fn endpoint_shape(endpoint: &Endpoint) -> api::WebhookEndpoint {
    api::WebhookEndpoint {
        id: endpoint.id.to_string(),
        url: endpoint.url.clone(),
        events: endpoint.events.clone(),
        enabled: endpoint.enabled,
        disabled_because: endpoint.disabled_reason.clone(),
        failing_since: endpoint.failing_since.map(format::time),
        created_at: format::time(endpoint.created_at),
        secret: None,
        format: endpoint.discord.filter(|is_set| *is_set).map(|_| api::WebhookFormat::Discord),
        all_sellers: endpoint.is_for_all_sellers(),
    }
}
