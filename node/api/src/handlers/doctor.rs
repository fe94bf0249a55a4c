//! The checks of a shop's setup, and the route by which they test the public URL.

use axum::extract::State;
use http::HeaderMap;
use livedrop_proto::rest::doctor as api;

use crate::body::{Json, Params};
use crate::context::Context;
use crate::middleware::client_address::TrustedProxies;
use crate::middleware::identity::Operator;
use crate::problem::Problem;
use crate::response::ApiResponse;
use crate::{AppState, error_codes};

/// Check the setup of this node.
pub async fn report(
    State(state): State<AppState>,
    _: Operator,
    Params(query): Params<api::DoctorQuery>,
) -> Result<ApiResponse<api::DoctorReport>, Problem> {
    Ok(ApiResponse::ok(&state.doctor.as_ref().ok_or_else(disabled)?.report(&query).await))
}

/// Try payments in Stripe's test mode.
pub async fn self_test(
    State(state): State<AppState>,
    _: Operator,
    Json(keys): Json<api::SelfTestKeys>,
) -> Result<ApiResponse<api::SelfTestReport>, Problem> {
    Ok(ApiResponse::ok(&state.doctor.as_ref().ok_or_else(disabled)?.self_test(keys).await))
}

/// Show how a request arrives.
pub async fn echo(
    State(state): State<AppState>,
    headers: HeaderMap,
    context: Context,
) -> Result<ApiResponse<api::Echo>, Problem> {
    let config = state.doctor.as_ref().ok_or_else(disabled)?.config();
    let proxies = TrustedProxies::new(config.http.trusted_proxies.clone(), config.http.client_address_header);
    let echo = api::Echo::builder()
        .cluster_id(config.cluster.id.clone())
        .node_id(state.node_id.to_string())
        .client_ip(context.client.to_string())
        .forwarding(proxies.forwarding(context.client, config.http.listen.ip(), &headers))
        .tls(config.http.tls.is_on() || config.https.is_on());
    Ok(ApiResponse::ok(&echo.build()))
}

fn disabled() -> Problem {
    Problem::new(&error_codes::NOT_FOUND, "This node does not check its setup.")
}
