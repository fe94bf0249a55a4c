//! One request, from its head until the last byte of its response has been written to the socket.

use std::future::poll_fn;
use std::pin::{Pin, pin};
use std::sync::Arc;
use std::task::{Context, Poll};

use axum::body::{Body, HttpBody};
use bytes::{Buf, Bytes, BytesMut};
use futures_util::FutureExt;
use futures_util::future::try_join;
use h2::server::SendResponse;
use h2::{Reason, RecvStream, SendStream};
use http::header::EXPECT;
use http::{HeaderMap, Method, Request, Response, StatusCode};
use tokio::sync::oneshot;

use super::message;
use crate::event_streams::{self, Disconnect};
use crate::server::capacity::OnSpareConnection;
use crate::server::connection::Accepted;
use crate::server::{ConnectionTimer, Streaming, TimedOut, discard};

/// Parts of a body that are ready at once are joined up to this size, so that they take one write.
const JOINED_BYTES: usize = 16 << 10;

/// A part of a response that `h2` holds until it is written. A request has one at a time.
pub(super) struct Chunk {
    bytes: Bytes,
    timer: Arc<ConnectionTimer>,
    /// Wakes the request by being dropped.
    _held: oneshot::Sender<()>,
}

impl Buf for Chunk {
    fn remaining(&self) -> usize {
        self.bytes.len()
    }

    fn chunk(&self) -> &[u8] {
        &self.bytes
    }

    fn advance(&mut self, count: usize) {
        self.bytes.advance(count);
        if count > 0 {
            self.timer.on_write();
        }
    }
}

/// Answers a request, or resets its stream. That frees what `h2` still holds of the response.
pub(super) async fn run(
    request: Request<RecvStream>,
    mut reply: SendResponse<Chunk>,
    accepted: &Accepted,
    activity: &Arc<ConnectionTimer>,
) {
    let timer = accepted.server.watch(activity.for_request());
    timer.work_begins();
    let answered = {
        let mut answering = pin!(answer(request, &mut reply, &timer, accepted));
        poll_fn(|context| {
            if timer.poll_needs_check(context).is_ready() {
                match timer.check(&accepted.server.timeouts) {
                    Some(TimedOut::Head | TimedOut::Idle | TimedOut::Disconnected) => {
                        return Poll::Ready(Err(Reason::CANCEL));
                    }
                    Some(TimedOut::Stalled) => {
                        event_streams::count_cut("stalled");
                        return Poll::Ready(Err(Reason::CANCEL));
                    }
                    // The service handles the timeout of a body, and sends a response.
                    Some(TimedOut::Body) | None => {}
                }
            }
            answering.as_mut().poll(context)
        })
        .await
    };
    if timer.is_retired() {
        accepted.timer.retire();
    }
    if let Err(reason) = answered {
        reply.send_reset(reason);
    }
}

async fn answer(
    request: Request<RecvStream>,
    reply: &mut SendResponse<Chunk>,
    timer: &Arc<ConnectionTimer>,
    accepted: &Accepted,
) -> Result<(), Reason> {
    let server = &*accepted.server;
    let (mut parts, mut request_body) = message::request(request);
    if accepted.admission.is_spare {
        parts.extensions.insert(OnSpareConnection);
    }
    let is_head = parts.method == Method::HEAD;
    let mut awaits_continue = expects_continue(&parts.headers);
    let (sending, body, is_body_left) = {
        // Boxed, so that an event stream does not keep its memory.
        let mut serving = Box::pin(server.service.respond(parts, &mut request_body, timer, accepted.peer.ip()));
        let response = poll_fn(|context| {
            if reply.poll_reset(context).is_ready() {
                return Poll::Ready(Err(Reason::CANCEL));
            }
            let served = serving.as_mut().poll(context);
            // The client is asked for its body only when the service waits for it, and so has not refused the request.
            if awaits_continue && served.is_pending() && timer.is_at_body() {
                awaits_continue = false;
                send_continue(reply)?;
            }
            served.map(Ok)
        })
        .await?;
        drop(serving);
        match response.extensions().get::<Streaming>() {
            Some(Streaming) => timer.stream_begins(),
            None => timer.work_ends(),
        }
        let is_body_left = discard::is_needed(&request_body, response.status());
        let (head, body) = message::response(response, is_head);
        (reply.send_response(head, body.is_none()).map_err(failed)?, body, is_body_left)
    };
    if !is_body_left {
        return send_body(body, sending, timer).await;
    }
    // Both at once, because a client may read nothing before it has sent everything.
    let sent = async {
        send_body(body, sending, timer).await?;
        timer.discarding_begins();
        Ok(())
    };
    let discarded = discard::from_body(request_body, server).map(Ok);
    Box::pin(try_join(sent, discarded)).await.map(drop)
}

fn expects_continue(headers: &HeaderMap) -> bool {
    headers.get(EXPECT).is_some_and(|expected| expected.as_bytes().eq_ignore_ascii_case(b"100-continue"))
}

fn send_continue(reply: &mut SendResponse<Chunk>) -> Result<(), Reason> {
    let mut go_on = Response::new(());
    *go_on.status_mut() = StatusCode::CONTINUE;
    reply.send_informational(go_on).map_err(failed)
}

async fn send_body(
    body: Option<Body>,
    mut sending: SendStream<Chunk>,
    timer: &Arc<ConnectionTimer>,
) -> Result<(), Reason> {
    let Some(mut body) = body else { return Ok(()) };
    let mut next = None;
    loop {
        let (bytes, is_last) = poll_fn(|context| {
            if sending.poll_reset(context).is_ready() {
                return Poll::Ready(Err(Reason::CANCEL));
            }
            match next.take() {
                Some(part) => Poll::Ready(part),
                None => poll_parts(&mut body, JOINED_BYTES, context).map_err(failed),
            }
        })
        .await?;

        // A short chunk has left the body in the middle of its next part. It may be in line there for something that all
        // requests share, and would keep that for as long as the client does not read. So it finishes that part.
        let is_producing = !is_last && bytes.len() < JOINED_BYTES;
        let (held, mut released) = oneshot::channel();
        sending.send_data(Chunk { bytes, timer: timer.clone(), _held: held }, is_last).map_err(failed)?;
        timer.set_write_blocked(true);
        poll_fn(|context| {
            if released.poll_unpin(context).is_ready() {
                return Poll::Ready(());
            }
            if is_producing
                && next.is_none()
                && let Poll::Ready(part) = poll_parts(&mut body, 1, context)
            {
                next = Some(part.map_err(failed));
            }
            Poll::Pending
        })
        .await;
        timer.set_write_blocked(false);

        if is_last {
            return Ok(());
        }
    }
}

/// The parts of `body` that are ready, until they have `enough` bytes, and whether they are the last.
fn poll_parts(body: &mut Body, enough: usize, context: &mut Context<'_>) -> Poll<Result<(Bytes, bool), axum::Error>> {
    let mut bytes = Bytes::new();
    while !body.is_end_stream() && bytes.len() < enough {
        let part = match Pin::new(&mut *body).poll_frame(context)? {
            Poll::Ready(Some(frame)) => frame.into_data().unwrap_or_default(),
            Poll::Ready(None) => return Poll::Ready(Ok((bytes, true))),
            Poll::Pending if bytes.is_empty() => return Poll::Pending,
            Poll::Pending => break,
        };
        bytes = if bytes.is_empty() {
            part
        } else {
            let mut joined = BytesMut::from(bytes);
            joined.extend_from_slice(&part);
            joined.freeze()
        };
    }
    Poll::Ready(Ok((bytes, body.is_end_stream())))
}

fn failed(error: impl std::fmt::Display) -> Reason {
    tracing::debug!(%error, "could not send a response");
    Reason::INTERNAL_ERROR
}
