//! A connection that speaks HTTP/1.1: one request at a time, so its timer is also that of the request.
//!
//! A browser keeps its connections open while its visitor waits for an opening. Such a connection *rests*: it gives up
//! hyper's buffers, and gets new ones with its next request.

use std::convert::Infallible;
use std::future::poll_fn;
use std::pin::Pin;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::task::{Poll, ready};

use axum::body::{Body, HttpBody};
use http::Request;
use http::header::{self, HeaderValue};
use http_body_util::BodyExt;
use hyper::body::Incoming;
use hyper::server::conn::http1;
use hyper::service::service_fn;
use hyper_util::rt::{TokioIo, TokioTimer};
use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};

use super::capacity::OnSpareConnection;
use super::connection::{Accepted, Server};
use super::discard;
use super::error_rewriter::{HTTP2, ProblemRewriter, refuse_http2};
use super::timeouts::{ConnectionTimer, Streaming, TimedOut};
use crate::event_streams;

/// Serves one connection until it closes.
pub(super) async fn serve(stream: impl AsyncRead + AsyncWrite + Unpin + Send, accepted: &Accepted) {
    let timer = &accepted.timer;
    let mut stream = ProblemRewriter::new(stream, &accepted.server.service, timer.clone());
    loop {
        timer.set_has_buffers(true);
        // The future is boxed, so that a resting connection does not keep its memory.
        let Some(idle) = Box::pin(serve_requests(stream, accepted)).await else { return };

        timer.set_has_buffers(false);
        stream = idle;
        rest(&mut stream, timer).await;
    }
}

/// Waits until there is something to read, or the timer has to be checked. It leaves both to [`serve_requests`].
async fn rest(stream: &mut (impl AsyncRead + Unpin), timer: &ConnectionTimer) {
    poll_fn(|context| {
        // A read without room waits for input, and takes none of it.
        if Pin::new(&mut *stream).poll_read(context, &mut ReadBuf::new(&mut [])).is_ready() {
            return Poll::Ready(());
        }

        ready!(timer.poll_needs_check(context));
        timer.wake();
        Poll::Ready(())
    })
    .await;
}

/// Serves requests until the connection closes. If it should rest instead, its stream is returned.
async fn serve_requests<S>(stream: S, accepted: &Accepted) -> Option<S>
where
    S: AsyncRead + AsyncWrite + Unpin + Send,
{
    let timer = &accepted.timer;
    let peer = accepted.peer.ip();
    let Server { service: http_service, timeouts, stop, .. } = &*accepted.server;
    let is_spare = accepted.admission.is_spare;
    let is_body_left = &AtomicBool::new(false);

    let respond = |request: Request<Incoming>| async move {
        timer.work_begins();
        let (mut parts, mut body) = request.into_parts();
        if is_spare {
            parts.extensions.insert(OnSpareConnection);
        }
        let mut response = http_service.respond(parts, &mut body, timer, peer).await;

        is_body_left.store(discard::is_needed(&body, response.status()), Ordering::Relaxed);
        if response.extensions().get::<Streaming>().is_some() {
            timer.stream_begins();
        } else {
            response = response.map(|body| busy_until_produced(body, timer));
            timer.work_ends();
        }
        if stop.is_cancelled() || is_spare || timer.is_evicted() {
            let close = HeaderValue::from_static("close");
            response.headers_mut().insert(header::CONNECTION, close);
        }
        Ok::<_, Infallible>(response)
    };
    // Hyper would keep the room for this future during a live stream.
    let service = service_fn(|request| Box::pin(respond(request)));

    let mut connection = http1::Builder::new()
        .timer(TokioTimer::new())
        .header_read_timeout(None)
        // Otherwise hyper copies each response into a buffer, which keeps the size of the largest.
        .writev(true)
        .max_buf_size(http_service.readable_head_bytes())
        .serve_connection(TokioIo::new(stream), service);

    let mut closing = false;
    loop {
        // This gives `None` when the connection is still open, but its timer has to be checked.
        let ended_or_woken = poll_fn(|context| match Pin::new(&mut connection).poll(context) {
            Poll::Ready(ended) => Poll::Ready(Some(ended)),
            Poll::Pending => timer.poll_needs_check(context).map(|()| None),
        });
        if let Some(ended) = ended_or_woken.await {
            if let Err(error) = ended {
                tracing::debug!(%error, "a connection failed");
                let parts = connection.into_parts();
                if parts.read_buf.starts_with(HTTP2) {
                    refuse_http2(parts.io.into_inner()).await;
                }
            } else if is_body_left.load(Ordering::Relaxed) {
                Box::pin(discard_rest(connection.into_parts().io.into_inner(), accepted)).await;
            }
            return None;
        }

        // A request that has begun to arrive since the eviction is still served, and its response closes the connection.
        let makes_room = timer.is_evicted() && !timer.is_at_head();
        if (stop.is_cancelled() || makes_room) && !closing {
            closing = true;
            Pin::new(&mut connection).graceful_shutdown();
        }

        match timer.check(timeouts) {
            Some(TimedOut::Head | TimedOut::Idle | TimedOut::Disconnected) => return None,
            Some(TimedOut::Stalled) => {
                event_streams::count_cut("stalled");
                return None;
            }
            // The code that reads the body handles this timeout itself, and sends a response.
            Some(TimedOut::Body) | None => {}
        }

        if timer.should_rest() && !closing {
            // What is left would be half a head, which a client has sent ahead of its last response and then stalled on.
            // Such a client has to expect that its connection closes (RFC 9112, section 9.3.2).
            let parts = connection.into_parts();
            return parts.read_buf.is_empty().then(|| parts.io.into_inner());
        }
    }
}

/// Reads the rest of a refused body, unless the connection is cut off.
async fn discard_rest(stream: impl AsyncRead + Unpin + Send, accepted: &Accepted) {
    let Accepted { timer, server, .. } = accepted;
    timer.discarding_begins();

    let cut_off = async {
        while timer.check(&server.timeouts).is_none() {
            poll_fn(|context| timer.poll_needs_check(context)).await;
        }
    };
    tokio::select! {
        () = discard::from_connection(stream, server) => {}
        () = cut_off => {}
    }
}

/// A download, or a page that waits in line, is produced while it is sent. Any other body is complete.
fn busy_until_produced(body: Body, timer: &Arc<ConnectionTimer>) -> Body {
    if body.size_hint().exact().is_some() {
        return body;
    }

    let responding = timer.responding();
    Body::new(body.map_frame(move |frame| {
        let _until_dropped = &responding;
        frame
    }))
}
