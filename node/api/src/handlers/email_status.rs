//! Whether email reaches the caller.

use axum::extract::State;
use http::HeaderMap;
use livedrop_domain::View;
use livedrop_domain::notifying::messaging::{self, Channel, Kind, Subscriptions};
use livedrop_domain::people::accounts;
use livedrop_domain::people::follows::{self, FOLLOWING_MAX};
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::messaging::EmailStatus;

use crate::middleware::identity::Caller;
use crate::problem::Problem;
use crate::response::ApiResponse;
use crate::{AppState, consistency};

/// Read whether the caller gets receipts by email.
pub async fn read(
    State(state): State<AppState>,
    caller: Caller,
    headers: HeaderMap,
) -> Result<ApiResponse<EmailStatus>, Problem> {
    let id = caller.account_id();
    let get = |view: &dyn View| {
        let is_undeliverable = accounts::get(view, id)?.is_some_and(|account| account.email_refused_at.is_some());
        let is_wanted = messaging::channels(view, id)?.wants(Channel::Mail, Kind::Receipt);
        let gets_receipts = state.mailer.is_some() && is_wanted && !is_undeliverable;
        let mut status = EmailStatus::new(gets_receipts, is_undeliverable);

        let subscriptions = messaging::subscriptions(view, id)?;
        status.news_suppressed = subscriptions.is_suppressed;
        // Each order's page reads this, and most accounts have never unsubscribed.
        if subscriptions != Subscriptions::default() {
            for (creator, _) in follows::following(view, id, None, FOLLOWING_MAX as usize)? {
                if subscriptions.has_left(creator) {
                    status.unsubscribed_from.push(creator.to_string());
                }
            }
        }
        Ok(status)
    };
    let read = consistency::read(&state, &headers, None, Consistency::Local, get).await?;
    Ok(ApiResponse::ok(&read.value).at(read.index))
}
