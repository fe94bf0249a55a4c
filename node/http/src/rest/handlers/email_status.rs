//! Whether email reaches the caller.

use axum::extract::State;
use http::HeaderMap;
use livedrop_domain::messaging::{self, Channel, Kind};
use livedrop_domain::{View, accounts};
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::messaging::EmailStatus;

use crate::rest::middleware::identity::Caller;
use crate::rest::problem::Problem;
use crate::rest::response::ApiResponse;
use crate::rest::{AppState, consistency};

/// Read whether the caller gets receipts by email.
pub async fn read(
    State(state): State<AppState>,
    caller: Caller,
    headers: HeaderMap,
) -> Result<ApiResponse<EmailStatus>, Problem> {
    let id = caller.account_id();
    let get = |view: &dyn View| {
        let is_undeliverable = accounts::get(view, id)?.is_some_and(|account| account.email_refused_at.is_some());
        Ok((is_undeliverable, messaging::channels(view, id)?.wants(Channel::Mail, Kind::Receipt)))
    };
    let read = consistency::read(&state, &headers, None, Consistency::Local, get).await?;
    let (is_undeliverable, is_wanted) = read.value;
    let gets_receipts = state.mailer.is_some() && is_wanted && !is_undeliverable;
    Ok(ApiResponse::ok(&EmailStatus::new(gets_receipts, is_undeliverable)).at(read.index))
}
