//! The end of the notice that follows a restore or recovery.

use axum::extract::State;
use livedrop_domain::operating::members::DismissRestore;

use crate::AppState;
use crate::context::Context;
use crate::middleware::identity::Operator;
use crate::problem::Problem;
use crate::response::ApiResponse;

/// Dismiss the notice of the last restore or recovery.
pub async fn dismiss(
    State(state): State<AppState>,
    Operator(by): Operator,
    context: Context,
) -> Result<ApiResponse<()>, Problem> {
    let ((), index) = state.propose_as(&context.request_id, Some(by), DismissRestore {}).await?;
    Ok(ApiResponse::no_content().at(index))
}
