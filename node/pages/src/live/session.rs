//! Tells a page that shows a place or an order when its session has ended.
//!
//! A guest's session ends when the owner of its address signs in by code on another device, since the guest may have been a
//! stranger. A new password and signing out everywhere end sessions too.

use std::time::Duration;

use bytes::Bytes;
use futures_util::stream::{self, BoxStream, StreamExt};
use livedrop_proto::rest::problem::code;
use tokio::time::sleep;

use crate::serving::request_context::RequestContext;

/// The event for `shop.js`. A page that was not loaded with a session ignores it.
const SIGNED_OUT: Bytes = Bytes::from_static(b"event: signed-out\ndata:\n\n");
const CHECK_INTERVAL: Duration = Duration::from_secs(15);

/// The first event of a connection without a session. A session that cannot be checked now has not ended.
pub fn signed_out_event(context: &RequestContext) -> Option<Bytes> {
    (context.account().is_none() && context.ensure_known().is_ok()).then_some(SIGNED_OUT)
}

/// Ends the connection once its access token is refused. The token may only have expired, so the next connection decides: it
/// renews the session, or finds that there is none.
pub fn watch(context: &RequestContext) -> Option<BoxStream<'static, Option<Bytes>>> {
    // A session that could not be renewed gets no results. The next connection tries again.
    if context.ensure_known().is_err() {
        return Some(stream::once(sleep(CHECK_INTERVAL)).map(|()| None).boxed());
    }

    let api = context.account().map(|_| context.api().clone())?;
    let until_refused = async move {
        loop {
            sleep(CHECK_INTERVAL).await;
            if api.read_account(false).await.is_err_and(|error| error.code() == Some(code::UNAUTHENTICATED)) {
                return None;
            }
        }
    };
    Some(stream::once(until_refused).boxed())
}
