//! Follows one id to its cause: from a request to its order or email, and from those to what the nodes have recorded and
//! what the state has.

mod stored;

use std::collections::BTreeSet;

use axum::extract::{Path, State};
use futures_util::future::join_all;
use livedrop_consensus::raft::merge_moments;
use livedrop_consensus::telemetry::{MAIL_FIELD, ORDER_FIELD};
use livedrop_domain::{MailId, OrderId};
use livedrop_proto::rest::admin::{Happened, Moment};

use crate::rest::AppState;
use crate::rest::ids::parse_request_id;
use crate::rest::middleware::identity::Operator;
use crate::rest::problem::Problem;
use crate::rest::response::ApiResponse;

/// A client can send the same id with any number of requests. The orders and emails of the newest ones are followed.
const FOLLOWED_MAX: usize = 8;

/// Trace a request, an order, an email or a webhook.
pub async fn read(
    State(state): State<AppState>,
    _: Operator,
    Path(id): Path<String>,
) -> Result<ApiResponse<Happened>, Problem> {
    let id = id.trim();
    let Happened { mut moments, silent } = trace_as_typed(&state, id).await;
    let mut silent = BTreeSet::from_iter(silent);
    let mut followed = work_of_request(id, &moments);
    followed.extend(stored::orders_with_reference(&state, id).await?.iter().map(OrderId::to_string));
    for happened in join_all(followed.iter().map(|id| state.backend.trace_request(id))).await {
        moments.extend(happened.moments);
        silent.extend(happened.silent);
    }
    followed.insert(id.to_owned());
    for id in &followed {
        moments.extend(stored::moments(&state, id).await?);
    }
    if moments.is_empty() && silent.is_empty() {
        return Err(Problem::not_found("recorded request"));
    }
    Ok(ApiResponse::ok(&Happened { moments: merge_moments(moments), silent: silent.into_iter().collect() }))
}

/// The exact spelling comes first, because a client can choose any id for its request.
async fn trace_as_typed(state: &AppState, typed: &str) -> Happened {
    let happened = state.backend.trace_request(typed).await;
    match parse_request_id(typed) {
        Some(id) if happened.moments.is_empty() && id != typed => state.backend.trace_request(&id).await,
        _ => happened,
    }
}

/// The ids of the orders and emails that the records of a request name.
fn work_of_request(id: &str, moments: &[Moment]) -> BTreeSet<String> {
    let mut ids = BTreeSet::new();
    if id.parse::<OrderId>().is_ok() || id.parse::<MailId>().is_ok() {
        return ids;
    }
    for moment in moments.iter().rev() {
        if ids.len() < FOLLOWED_MAX {
            ids.extend(moment.details.get(ORDER_FIELD).or(moment.details.get(MAIL_FIELD)).cloned());
        }
    }
    ids
}
