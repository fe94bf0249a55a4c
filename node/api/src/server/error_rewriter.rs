//! Rewrites the errors that hyper sends for unreadable requests. They consist of a status only; this module adds a
//! problem body, as in all other error responses.

use std::io;
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll, ready};
use std::time::Duration;

use axum::response::Response;
use bytes::{Buf, Bytes};
use futures_util::FutureExt;
use http::header::CONTENT_LENGTH;
use http_body_util::BodyExt;
use livedrop_proto::rest::REQUEST_ID_HEADER;
use tokio::io::{AsyncRead, AsyncWrite, AsyncWriteExt, ReadBuf};

use super::ConnectionTimer;
use crate::HttpService;

/// The HTTP/2 connection preface, sent by clients with prior knowledge (RFC 9113, section 3.4).
pub const HTTP2: &[u8] = b"PRI * HTTP/2.0\r\n";
/// How long further input is read after a request was refused.
const DRAIN_TIMEOUT: Duration = Duration::from_secs(1);

/// A connection that adds a problem body to hyper's own errors.
pub struct ProblemRewriter<'a, S> {
    stream: S,
    service: &'a HttpService,
    timer: Arc<ConnectionTimer>,
    /// The rewritten response that is still to be written.
    replacement: Bytes,
}

impl<'a, S> ProblemRewriter<'a, S> {
    pub fn new(stream: S, service: &'a HttpService, timer: Arc<ConnectionTimer>) -> Self {
        ProblemRewriter { stream, service, timer, replacement: Bytes::new() }
    }
}

impl<S: AsyncRead + Unpin> AsyncRead for ProblemRewriter<'_, S> {
    fn poll_read(self: Pin<&mut Self>, cx: &mut Context<'_>, buf: &mut ReadBuf<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.get_mut().stream).poll_read(cx, buf)
    }
}

impl<S: AsyncWrite + Unpin> AsyncWrite for ProblemRewriter<'_, S> {
    fn poll_write(self: Pin<&mut Self>, cx: &mut Context<'_>, bytes: &[u8]) -> Poll<io::Result<usize>> {
        let this = self.get_mut();
        // Responses of routes are written in a later phase.
        if this.timer.is_at_head()
            && this.replacement.is_empty()
            && let Some((original, status)) = bare_error(bytes)
        {
            this.replacement = with_problem(original, this.service.reject_malformed(status));
        }
        if this.replacement.is_empty() {
            return Pin::new(&mut this.stream).poll_write(cx, bytes);
        }
        while this.replacement.has_remaining() {
            match ready!(Pin::new(&mut this.stream).poll_write(cx, &this.replacement))? {
                0 => return Poll::Ready(Err(io::ErrorKind::WriteZero.into())),
                written => this.replacement.advance(written),
            }
        }
        Poll::Ready(Ok(bytes.len()))
    }

    fn poll_write_vectored(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        parts: &[io::IoSlice<'_>],
    ) -> Poll<io::Result<usize>> {
        match parts {
            // The errors of hyper have no body, so they come in one part.
            [only] => self.poll_write(cx, only),
            _ => Pin::new(&mut self.stream).poll_write_vectored(cx, parts),
        }
    }

    fn is_write_vectored(&self) -> bool {
        self.stream.is_write_vectored()
    }

    fn poll_flush(self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.get_mut().stream).poll_flush(cx)
    }

    fn poll_shutdown(self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.get_mut().stream).poll_shutdown(cx)
    }
}

/// The response and its status, if it is an error of hyper's own. Our responses always have a request id.
fn bare_error(bytes: &[u8]) -> Option<(&str, u16)> {
    let response = std::str::from_utf8(bytes).ok()?;
    let status = response.strip_prefix("HTTP/1.")?.split(' ').nth(1)?.parse().ok()?;
    ((400..500).contains(&status) && !response.contains(REQUEST_ID_HEADER)).then_some((response, status))
}

/// The same error with the headers and body of a problem. Hyper's own headers, such as `date`, stay.
fn with_problem(original: &str, problem: Response) -> Bytes {
    let (parts, body) = problem.into_parts();
    let body = body.collect().now_or_never().and_then(Result::ok).map(|body| body.to_bytes()).unwrap_or_default();
    let mut response = Vec::with_capacity(1_024);
    for line in original.trim_end().lines().filter(|line| !line.starts_with(CONTENT_LENGTH.as_str())) {
        response.extend_from_slice(line.as_bytes());
        response.extend_from_slice(b"\r\n");
    }
    for (name, value) in &parts.headers {
        response.extend([name.as_str().as_bytes(), b": ", value.as_bytes(), b"\r\n"].concat());
    }
    response.extend_from_slice(format!("{CONTENT_LENGTH}: {}\r\n\r\n", body.len()).as_bytes());
    response.extend_from_slice(&body);
    response.into()
}

/// Refuses a client that speaks HTTP/2 with prior knowledge.
pub async fn refuse_http2(mut stream: impl AsyncRead + AsyncWrite + Unpin) {
    const WHY: &[u8] = b"Speak HTTP/1.1 to this port.";
    // A server has to start with a SETTINGS frame, here an empty one. Then GOAWAY with HTTP_1_1_REQUIRED and a reason.
    let frame = |length: usize, kind: u8| [0, 0, length as u8, kind, 0, 0, 0, 0, 0];
    let (settings, go_away) = (frame(0, 4), frame(8 + WHY.len(), 7));
    let (last_stream, reason) = ([0; 4], [0, 0, 0, 0xd]);
    let refused = async {
        stream.write_all(&[&settings[..], &go_away, &last_stream, &reason, WHY].concat()).await?;
        stream.shutdown().await?;
        // If the connection were closed with unread input, the kernel would discard what was just written.
        tokio::io::copy(&mut stream, &mut tokio::io::sink()).await
    };
    if let Ok(Err(error)) = tokio::time::timeout(DRAIN_TIMEOUT, refused).await {
        tracing::debug!(%error, "could not refuse an HTTP/2 client");
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_errors_without_a_request_id_are_rewritten() {
        let original = "HTTP/1.1 431 Request Header Fields Too Large\r\nconnection: close\r\ncontent-length: 0\r\n\r\n";
        assert_eq!(bare_error(original.as_bytes()), Some((original, 431)));
        let own = "HTTP/1.1 404 Not Found\r\nx-request-id: req_1\r\n\r\n";
        for other in [own, "HTTP/1.1 200 OK\r\n\r\n", "HTTP/1.1 100 Continue\r\n\r\n", "{}", ""] {
            assert_eq!(bare_error(other.as_bytes()), None, "{other}");
        }
    }
}
