//! A connection that speaks HTTP/2.
//!
//! It uses `h2`, the library inside hyper, directly: hyper neither tells when a response has left the node, nor can it
//! end one stream whose reader has stopped. All requests run in the connection's task, so they end with it.
//!
//! | What | Limit | Then |
//! |---|---|---|
//! | a request | the timeouts of HTTP/1.1, on a timer of its own | 408, or its stream is reset |
//! | the rest of a refused body | `body` for each MiB | its stream is reset, after the response |
//! | requests at once | [`STREAMS_MAX`], and [`slots`] for all connections | `REFUSED_STREAM`, which clients may retry |
//! | no open request | `head` before the first, then `idle`; pings do not count | `GOAWAY` |
//! | no open request on a full node | see `capacity` | `GOAWAY` |
//! | only requests that wait for the client, on a full node | see `eviction` | the connection is closed |
//! | a socket that takes no data | `stalled`, and [`backpressure`] | the connection is reset |

mod backpressure;
mod exchange;
mod message;
mod slots;
mod wakeups;

use std::future::poll_fn;
use std::sync::Arc;
use std::task::{Context, Poll};
use std::time::Duration;

use futures_util::StreamExt;
use futures_util::stream::FuturesUnordered;
use h2::Reason;
use h2::server::{Builder, Connection};
use tokio::io::{AsyncRead, AsyncWrite, AsyncWriteExt};
use tokio::time::timeout;

use super::connection::Accepted;
use super::timeouts::ConnectionTimer;
use backpressure::Backpressure;
use exchange::Chunk;
pub(super) use slots::Slots;
use wakeups::{Round, Wakeups};

/// How many requests a connection may have open. Clients assume this many until they have read the server's settings.
pub const STREAMS_MAX: usize = 100;
/// How much a client may send ahead, which allows 10 MB per second at a round trip of 100 ms. Bodies are read as they
/// arrive, so a connection does not keep this much memory.
const WINDOW_BYTES: u32 = 1 << 20;
/// How long input is read after the node has closed its side.
const LINGER: Duration = Duration::from_secs(1);

/// Who ended a connection.
#[derive(PartialEq, Eq)]
enum EndedBy {
    /// The peer is gone, or does not read.
    Peer,
    /// This node has sent `GOAWAY`.
    GoAway,
    /// The same, but its last response has long left, so the socket is closed at once.
    Eviction,
}

/// Serves one connection until it closes.
pub(super) async fn serve(stream: impl AsyncRead + AsyncWrite + Unpin, accepted: &Accepted) {
    let server = &*accepted.server;
    let activity = server.timer();
    accepted.admission.set_timer(&activity);
    let mut stream = Backpressure::new(stream, &accepted.timer);

    let ended = {
        let head_bytes_max = u32::try_from(server.service.readable_head_bytes()).unwrap_or(u32::MAX);
        let handshake = Builder::new()
            .max_concurrent_streams(STREAMS_MAX as u32)
            // A browser that leaves a page cancels all its requests, perhaps before a busy node has seen them.
            .max_pending_accept_reset_streams(STREAMS_MAX)
            .max_header_list_size(head_bytes_max)
            .initial_window_size(WINDOW_BYTES)
            .initial_connection_window_size(WINDOW_BYTES)
            .handshake(&mut stream);
        // The handshake is boxed because it is as large as the connection, and would stay part of this future.
        let handshake = Box::pin(server.stop.run_until_cancelled(timeout(server.timeouts.head, handshake)));
        let Some(Ok(Ok(mut connection))) = handshake.await else { return };

        serve_requests(&mut connection, accepted, &activity).await
    };

    if ended == EndedBy::GoAway {
        // A client sends window updates while it reads. If they found the socket closed, the kernel would discard the
        // data that has not been sent yet.
        let linger = async {
            stream.shutdown().await?;
            tokio::io::copy(&mut stream, &mut tokio::io::sink()).await
        };
        let _gone_or_silent = timeout(LINGER, linger).await;
    }
}

/// Accepts and runs the requests of a connection until it ends. `activity` is the timer of all of them together.
async fn serve_requests<S>(
    connection: &mut Connection<S, Chunk>,
    accepted: &Accepted,
    activity: &Arc<ConnectionTimer>,
) -> EndedBy
where
    S: AsyncRead + AsyncWrite + Unpin,
{
    let server = &*accepted.server;
    let address = server.service.limited_address(accepted.peer.ip());
    let mut slots = server.timeouts.connections.requests().of(address);
    let mut requests = FuturesUnordered::new();
    let mut closing = false;

    let mut advance = |round: Round<'_>| {
        let Round { is_connection_woken, connection: mut connection_context, requests: mut requests_context } = round;
        let context = &mut connection_context;

        // A client that keeps resetting and opening streams must not keep the others from running.
        let accepted_max = if is_connection_woken { STREAMS_MAX } else { 0 };
        for taken in 1..=accepted_max {
            let (request, mut reply) = match connection.poll_accept(context) {
                Poll::Ready(Some(Ok(opened))) => opened,
                Poll::Ready(Some(Err(error))) => {
                    tracing::debug!(%error, "a connection failed");
                    return Poll::Ready(if error.is_library() { EndedBy::GoAway } else { EndedBy::Peer });
                }
                Poll::Ready(None) => return Poll::Ready(if closing { EndedBy::GoAway } else { EndedBy::Peer }),
                Poll::Pending => break,
            };

            // The first request uses the slot of the connection.
            if !slots.hold(requests.len()) {
                // Requests that were reset just before this one make room for it.
                run_requests(&mut requests, &mut requests_context);
            }
            if slots.hold(requests.len()) {
                activity.work_begins();
                requests.push(exchange::run(request, reply, accepted, activity));
                activity.set_open_requests(requests.len());
            } else {
                reply.send_reset(Reason::REFUSED_STREAM);
            }

            if taken == STREAMS_MAX {
                context.waker().wake_by_ref();
            }
        }

        let were_open = requests.len();
        run_requests(&mut requests, &mut requests_context);
        if requests.len() < were_open {
            slots.hold(requests.len().saturating_sub(1));
            activity.set_open_requests(requests.len());
            if requests.is_empty() {
                activity.work_ends();
            }
            let must_close = accepted.timer.is_retired() || accepted.admission.is_spare;
            if must_close && !closing {
                closing = true;
                connection.graceful_shutdown();
                context.waker().wake_by_ref();
            }
        }

        let has_socket_timed_out =
            accepted.timer.poll_needs_check(context).is_ready() && accepted.timer.check(&server.timeouts).is_some();
        if has_socket_timed_out {
            return Poll::Ready(EndedBy::Peer);
        }

        let needs_check = activity.poll_needs_check(context).is_ready();
        if activity.is_evicted() && requests.is_empty() {
            // This names the last request that was seen, so the client repeats one that is on its way.
            connection.abrupt_shutdown(Reason::NO_ERROR);
            let _written = connection.poll_closed(context);
            let (_, idle_for) = activity.activity();
            return Poll::Ready(if idle_for > LINGER { EndedBy::Eviction } else { EndedBy::GoAway });
        }

        if !needs_check {
            return Poll::Pending;
        }
        let should_close = server.stop.is_cancelled() || activity.check(&server.timeouts).is_some();
        if !should_close {
            return Poll::Pending;
        }

        if !closing {
            closing = true;
            connection.graceful_shutdown();
            context.waker().wake_by_ref();
        } else if requests.is_empty() {
            // The graceful shutdown waits for the answer to a ping, which a sleeping phone does not send.
            connection.abrupt_shutdown(Reason::NO_ERROR);
            let _written = connection.poll_closed(context);
            return Poll::Ready(EndedBy::GoAway);
        }
        Poll::Pending
    };

    let wakeups = Wakeups::new();
    poll_fn(|context| wakeups.poll(context, &mut advance)).await
}

/// Lets the open requests make progress, and removes those that have finished.
fn run_requests(requests: &mut FuturesUnordered<impl Future<Output = ()>>, context: &mut Context<'_>) {
    while let Poll::Ready(Some(())) = requests.poll_next_unpin(context) {}
}
