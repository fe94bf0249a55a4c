//! What a creator who is taken down may still do as a seller: stop drops, give money back, and read everything but the
//! addresses of buyers. Other writes are refused, so a new route is closed until it is listed here.

use axum::extract::MatchedPath;
use http::Method;
use http::request::Parts;
use livedrop_consensus::backend::read_state;
use livedrop_domain::AccountId;
use livedrop_domain::people::accounts::Right;
use livedrop_domain::people::sellers::{self, Subject};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::operations::signature::{Described, Signature};
use livedrop_translations::text;

use super::rights;
use crate::auth::Identity;
use crate::problem::Problem;
use crate::{AppState, error_codes};

const ALLOWED_WRITES: [&Signature; 10] = [
    op::PauseDrop::SIGNATURE,
    op::EndDrop::SIGNATURE,
    op::CancelDrop::SIGNATURE,
    op::RefundOrders::SIGNATURE,
    op::RefundSales::SIGNATURE,
    op::CreateRefund::SIGNATURE,
    // Recording a refund as paid in another way rests on the seller's word, so that is left to operators.
    op::RetryRefunds::SIGNATURE,
    op::RefreshSellerPayments::SIGNATURE,
    op::SetSellerAlerts::SIGNATURE,
    op::DeleteWebhookEndpoint::SIGNATURE,
];

/// Whether the account is taken down as a creator, as far as this node knows.
pub fn is_taken_down(state: &AppState, id: AccountId) -> Result<bool, Problem> {
    Ok(read_state(&*state.backend, |view| sellers::takedown(view, Subject::Creator(id)))?.value.is_some())
}

/// Rejects with 409 `taken_down` if the caller is, unless the route is open to such a seller.
pub fn ensure_allowed(identity: &Identity, parts: &Parts) -> Result<(), Problem> {
    let is_allowed = |route: &MatchedPath| match parts.method {
        Method::GET | Method::HEAD => rights::needed(&parts.method, route.as_str()) != Some(Right::Fulfil),
        _ => {
            ALLOWED_WRITES.iter().any(|it| it.definition.method == parts.method && it.definition.path == route.as_str())
        }
    };
    if !identity.is_taken_down || parts.extensions.get().is_some_and(is_allowed) { Ok(()) } else { Err(refusal()) }
}

/// Rejects with 409 `taken_down` what would free the email address or the name of a creator who is, for a new start.
pub async fn ensure_may_leave(state: &AppState, id: AccountId) -> Result<(), Problem> {
    state.backend.linearizable().await?;
    if is_taken_down(state, id)? { Err(refusal()) } else { Ok(()) }
}

fn refusal() -> Problem {
    Problem::new(&error_codes::TAKEN_DOWN, text("detail-seller-taken-down")).refer_to_operator()
}
