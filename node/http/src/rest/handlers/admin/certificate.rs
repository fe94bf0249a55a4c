//! An operator's request for a new certificate of the public ports.

use axum::extract::State;
use livedrop_domain::https::Renew;
use livedrop_texts::text;

use crate::rest::context::Context;
use crate::rest::middleware::identity::Operator;
use crate::rest::problem::Problem;
use crate::rest::response::ApiResponse;
use crate::rest::{AppState, error_codes};

/// Order a new certificate for the public ports.
pub async fn renew(
    State(state): State<AppState>,
    Operator(by): Operator,
    context: Context,
) -> Result<ApiResponse<()>, Problem> {
    if !state.doctor.as_ref().is_some_and(|doctor| doctor.config().https.is_on()) {
        return Err(Problem::new(&error_codes::WRONG_STATUS, text("detail-no-https")));
    }
    let ((), index) = state.propose_as(&context.request_id, Some(by), Renew {}).await?;
    Ok(ApiResponse::no_content().at(index))
}
