//! An operator's confirmation of the time.

use std::time::Duration;

use axum::extract::State;
use livedrop_consensus::backend::read_state;
use livedrop_domain::MINUTE_MS;
use livedrop_domain::machine::event_log;
use livedrop_domain::machine::scheduler::REWIND_MIN_MS;
use livedrop_domain::operating::members::{ConfirmTime, confirmed_time};
use livedrop_domain::people::accounts::RotateSigningKey;
use livedrop_proto::rest::admin as api;
use livedrop_serializers::format;
use livedrop_translations::text;

use crate::auth::generate_signing_key;
use crate::body::Json;
use crate::context::Context;
use crate::middleware::identity::Operator;
use crate::problem::Problem;
use crate::response::ApiResponse;
use crate::validation::Validator;
use crate::{AppState, consistency, error_codes};

/// The time is read from a watch and typed.
const TOLERANCE_MS: u64 = 10 * MINUTE_MS;
/// How long the response waits for the leader to set the time back.
const SET_BACK_TIMEOUT: Duration = Duration::from_secs(10);
const POLL_INTERVAL: Duration = Duration::from_millis(20);

/// Confirm that the nodes' clocks are right.
pub async fn confirm(
    State(state): State<AppState>,
    Operator(by): Operator,
    context: Context,
    Json(body): Json<api::ConfirmTime>,
) -> Result<ApiResponse<api::TimeConfirmed>, Problem> {
    let now = state.now();
    let mut check = Validator::default();
    if let Some(stated) = check.time(Some(&body.time), "/time") {
        let detail = text("field-time-differs").with("now", format::time(now).to_string());
        check.ensure(stated.0.abs_diff(now.0) <= TOLERANCE_MS, "/time", detail);
    }
    check.finish()?;
    state.backend.linearizable().await?;
    if read_state(&*state.backend, event_log::meta)?.value.clock.since_ms(now) >= REWIND_MIN_MS {
        // Access tokens that were signed with the wrong time expire late. They end with their key.
        let old_valid_for_ms = state.auth.options.retired_key_lifetime_ms();
        let rotate = RotateSigningKey { key: generate_signing_key(), old_valid_for_ms, expected_signer: None };
        state.propose_as(&context.request_id, Some(by.clone()), rotate).await?;
    }
    let (ahead_ms, index) = state.propose_as(&context.request_id, Some(by), ConfirmTime { now }).await?;
    if ahead_ms < REWIND_MIN_MS {
        return Ok(ApiResponse::ok(&api::TimeConfirmed::new(0)).at(index));
    }
    let index = tokio::time::timeout(SET_BACK_TIMEOUT, until_set_back(&state, index))
        .await
        .map_err(|_| Problem::new(&error_codes::OUTCOME_UNKNOWN, text("detail-time-not-set-back")))??;
    Ok(ApiResponse::ok(&api::TimeConfirmed::new(ahead_ms / 1_000)).at(index))
}

/// Waits for the tick that acts on the confirmation at this log index. Until then a new drop would open at once.
async fn until_set_back(state: &AppState, confirmed_at: u64) -> Result<u64, Problem> {
    consistency::wait_for(state, Some(confirmed_at)).await?;
    loop {
        let read = read_state(&*state.backend, confirmed_time)?;
        if read.value.is_none() {
            return Ok(read.index);
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    }
}
