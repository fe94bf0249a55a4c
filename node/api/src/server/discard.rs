//! Reads the rest of a refused body, and throws it away.
//!
//! Most senders look for a response only after they have sent everything, and would find a closed connection instead. The
//! response does not wait for this, and the request no longer counts as in flight.

use std::time::Duration;

use axum::body::HttpBody;
use bytes::Bytes;
use futures_util::stream::{self, BoxStream, StreamExt};
use http::StatusCode;
use http_body_util::BodyExt;
use tokio::io::{AsyncRead, AsyncReadExt};
use tokio::time::{Instant, timeout_at};

use super::connection::Server;

/// A sender that goes on beyond this is cut off.
const DISCARDED_MAX: usize = 64 << 20;
const BUFFER_BYTES: usize = 16 << 10;

/// Whether more of `body` is to be expected after a response with this status.
pub(super) fn is_needed(body: &impl HttpBody, status: StatusCode) -> bool {
    // The sender of a body that has timed out is not waited for again.
    !body.is_end_stream() && status != StatusCode::REQUEST_TIMEOUT
}

/// Reads a connection that will serve no further request, until the peer closes it.
pub(super) async fn from_connection(connection: impl AsyncRead + Unpin + Send, server: &Server) {
    let sizes = stream::unfold((connection, vec![0; BUFFER_BYTES]), |(mut connection, mut buffer)| async move {
        let size = connection.read(&mut buffer).await.ok().filter(|size| *size > 0)?;
        Some((size, (connection, buffer)))
    });
    server.stop.run_until_cancelled(consume(sizes.boxed(), server.timeouts.body)).await;
}

/// Reads a body to its end.
pub(super) async fn from_body(body: impl HttpBody<Data = Bytes> + Unpin + Send, server: &Server) {
    let sizes = stream::unfold(body, |mut body| async move {
        let size = body.frame().await?.ok()?.data_ref().map_or(0, Bytes::len);
        Some((size, body))
    });
    server.stop.run_until_cancelled(consume(sizes.boxed(), server.timeouts.body)).await;
}

/// Takes the sizes of chunks as they arrive. Each MiB may take `time_limit`, as in a body that is accepted.
async fn consume(mut sizes: BoxStream<'_, usize>, time_limit: Duration) {
    let mut discarded = 0;
    let mut deadline = Instant::now() + time_limit;
    while discarded <= DISCARDED_MAX
        && let Ok(Some(size)) = timeout_at(deadline, sizes.next()).await
    {
        if (discarded + size) >> 20 > discarded >> 20 {
            deadline = Instant::now() + time_limit;
        }
        discarded += size;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn a_sender_that_never_ends_is_cut_off() {
        let mut mebibytes = 0;
        let endless = stream::repeat(1 << 20).inspect(|_| mebibytes += 1);
        consume(endless.boxed(), Duration::from_secs(3_600)).await;
        assert_eq!(mebibytes, 65);
    }
}
