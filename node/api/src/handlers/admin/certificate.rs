//! An operator's requests for new certificates of the public ports.

use axum::extract::State;
use livedrop_domain::operating::https::{Renew, Revoke};
use livedrop_translations::text;

use crate::context::Context;
use crate::middleware::identity::Operator;
use crate::problem::Problem;
use crate::response::ApiResponse;
use crate::{AppState, error_codes};

/// Order a new certificate for the public ports.
pub async fn renew(
    State(state): State<AppState>,
    Operator(by): Operator,
    context: Context,
) -> Result<ApiResponse<()>, Problem> {
    require_https(&state)?;
    let ((), index) = state.propose_as(&context.request_id, Some(by), Renew {}).await?;
    Ok(ApiResponse::no_content().at(index))
}

/// Replace and revoke the certificates of the public ports.
pub async fn revoke(
    State(state): State<AppState>,
    Operator(by): Operator,
    context: Context,
) -> Result<ApiResponse<()>, Problem> {
    require_https(&state)?;
    let ((), index) = state.propose_as(&context.request_id, Some(by), Revoke {}).await?;
    Ok(ApiResponse::no_content().at(index))
}

fn require_https(state: &AppState) -> Result<(), Problem> {
    if !state.doctor.as_ref().is_some_and(|doctor| doctor.config().https.is_on()) {
        return Err(Problem::new(&error_codes::WRONG_STATUS, text("detail-no-https")));
    }
    Ok(())
}
