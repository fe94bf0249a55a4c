//! Management of the signing keys of access tokens and statements.

use axum::extract::{Path, State};
use http::StatusCode;
use livedrop_domain::notifying::messaging::ReplaceSecret;
use livedrop_domain::people::accounts::{self, RevokeSigningKey, RotateSigningKey, SigningKey};
use livedrop_proto::rest::admin as api;

use crate::AppState;
use crate::auth::generate_signing_key;
use crate::context::Context;
use crate::handlers::statements;
use crate::middleware::idempotency::OptionalIdempotencyKey;
use crate::middleware::identity::{Operator, load_keys};
use crate::problem::Problem;
use crate::response::ApiResponse;
use livedrop_consensus::backend::read_state;
use livedrop_serializers::format;

/// List the valid signing keys.
pub async fn list(State(state): State<AppState>, _: Operator) -> Result<ApiResponse<api::SigningKeys>, Problem> {
    state.backend.linearizable().await?;
    let read = read_state(&*state.backend, accounts::signing_keys)?;
    let keys = read.value.iter().map(key_shape).collect();
    Ok(ApiResponse::ok(&api::SigningKeys { keys }).at(read.index))
}

/// Rotate the signing key.
pub async fn rotate(
    State(state): State<AppState>,
    Operator(by): Operator,
    idempotency: OptionalIdempotencyKey,
    context: Context,
) -> Result<ApiResponse<api::SigningKey>, Problem> {
    let (key, old_valid_for_ms) = (generate_signing_key(), state.auth.options.retired_key_lifetime_ms());
    let rotate = RotateSigningKey { key, old_valid_for_ms, expected_signer: None };
    let (signer, at) = idempotency.propose_as(&state, &context, by, rotate).await?;
    reload_keys(&state, at.index).await?;
    Ok(ApiResponse::json(StatusCode::CREATED, &key_shape(&signer)).at(at))
}

/// Revoke a signing key.
pub async fn revoke(
    State(state): State<AppState>,
    Operator(by): Operator,
    context: Context,
    Path(id): Path<String>,
) -> Result<ApiResponse<()>, Problem> {
    if id == statements::KEY_ID {
        let mut secret = [0; 32];
        aws_lc_rs::rand::fill(&mut secret).expect("the system has random numbers");
        let ((), index) = state.propose_as(&context.request_id, Some(by), ReplaceSecret { secret }).await?;
        return Ok(ApiResponse::no_content().at(index));
    }

    let revoke = RevokeSigningKey { key_id: id, replacement: generate_signing_key() };
    let (_, index) = state.propose_as(&context.request_id, Some(by), revoke).await?;
    reload_keys(&state, index).await?;
    state.auth.invalidate_all();
    Ok(ApiResponse::no_content().at(index))
}

/// Reloads the keys on this node after a change. A lagging node does so when it applies the event.
async fn reload_keys(state: &AppState, index: u64) -> Result<(), Problem> {
    if state.backend.wait_applied(index).await.is_ok() {
        load_keys(state)?;
    }
    Ok(())
}

fn key_shape(key: &SigningKey) -> api::SigningKey {
    api::SigningKey {
        id: key.id.clone(),
        signs: key.signs(),
        added_at: key.added_at.map(format::time),
        retires_at: key.retires_at.map(format::time),
    }
}
