//! Counts the live updates of a page as an event stream. A page polls instead if the node has no room for it, or if its
//! IP address has all the streams that it may have.

use std::net::IpAddr;
use std::time::Duration;

use axum::body::Body;
use axum::response::{IntoResponse, Response};
use bytes::Bytes;
use futures_util::{StreamExt, stream};
use http::{HeaderValue, header};

use super::AppState;
use super::middleware::client_address::subnet;
use super::problem::Problem;
use super::server::{Connection, Streaming};
use crate::event_streams::{Disconnect, SubscribeError};

/// How long a poll gets updates. They begin with the present state, which may have to be read and rendered first.
const POLL_TIME: Duration = Duration::from_millis(500);
/// Tells `stream.js` that nothing has failed, and that it is to ask again later.
const NO_STREAM: Bytes = Bytes::from_static(b"event: no-stream\ndata:\n\n");

/// `response` has the endless updates of a page, and `query` says of what.
pub(super) fn admit(
    state: &AppState,
    client: IpAddr,
    connection: Option<Connection>,
    query: Option<&str>,
    response: Response,
) -> Response {
    let slot = match state.event_hub.acquire_slot(subnet(client)) {
        Ok(slot) => slot,
        Err(SubscribeError::Full | SubscribeError::AddressLimit) => return response.map(as_poll),
        Err(error) => return Problem::from(error).into_response(),
    };

    // The slot is also released when the body is dropped at the end of the connection.
    let visit = state.0.watch.visits.begin(query);
    let shed = async move {
        slot.hold().await;
        drop(visit);
        if let Some(Connection(timer)) = connection {
            timer.retire();
        }
    };
    let mut response = response.map(|body| Body::from_stream(body.into_data_stream().take_until(shed)));
    response.extensions_mut().insert(Streaming);
    response.headers_mut().insert(header::CONNECTION, HeaderValue::from_static("close"));
    response
}

fn as_poll(updates: Body) -> Body {
    let present_state = updates.into_data_stream().take_until(tokio::time::sleep(POLL_TIME));
    Body::from_stream(present_state.chain(stream::iter([Ok(NO_STREAM)])))
}
