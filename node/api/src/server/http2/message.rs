//! Converts requests and responses, so that the service sees no difference to HTTP/1.1.

use std::cell::RefCell;
use std::pin::Pin;
use std::task::{Context, Poll, ready};

use axum::body::Body;
use axum::response::Response;
use bytes::Bytes;
use h2::RecvStream;
use http::header::{CONNECTION, CONTENT_LENGTH, COOKIE, DATE, HOST};
use http::request::Parts;
use http::{HeaderValue, Request, StatusCode, Uri};
use hyper::body::{Body as HttpBody, Frame, SizeHint};
use jiff::Timestamp;
use jiff::fmt::rfc2822::DateTimePrinter;
use livedrop_consensus::clock;

use crate::middleware::rate_limit::RATE_LIMIT;
use crate::response::{INDEX, REQUEST_ID};

/// The body of a request.
pub(super) struct RequestBody {
    stream: RecvStream,
    /// What is left of `Content-Length`, which `h2` enforces.
    left: Option<u64>,
}

impl HttpBody for RequestBody {
    type Data = Bytes;
    type Error = h2::Error;

    fn poll_frame(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<Option<Result<Frame<Bytes>, h2::Error>>> {
        let Some(data) = ready!(self.stream.poll_data(cx)?) else { return Poll::Ready(None) };
        self.stream.flow_control().release_capacity(data.len())?;
        self.left = self.left.map(|left| left.saturating_sub(data.len() as u64));
        Poll::Ready(Some(Ok(Frame::data(data))))
    }

    fn is_end_stream(&self) -> bool {
        self.stream.is_end_stream()
    }

    fn size_hint(&self) -> SizeHint {
        self.left.map(SizeHint::with_exact).unwrap_or_default()
    }
}

/// Moves `:authority` into `Host`, and joins the cookies (RFC 9113, sections 8.3.1 and 8.2.3).
pub(super) fn request(request: Request<RecvStream>) -> (Parts, RequestBody) {
    let (mut head, stream) = request.into_parts();
    let uri = std::mem::take(&mut head.uri).into_parts();
    head.uri = uri.path_and_query.map(Uri::from).unwrap_or_default();
    // A `Host` that differs stays beside it, and the service refuses the two.
    if let Some(authority) = uri.authority
        && head
            .headers
            .get(HOST)
            .is_none_or(|host| !host.as_bytes().eq_ignore_ascii_case(authority.as_str().as_bytes()))
        && let Ok(host) = HeaderValue::from_str(authority.as_str())
    {
        head.headers.append(HOST, host);
    }
    if head.headers.get_all(COOKIE).iter().nth(1).is_some() {
        let cookies: Vec<_> = head.headers.get_all(COOKIE).iter().map(HeaderValue::as_bytes).collect();
        if let Ok(joined) = HeaderValue::try_from(cookies.join(&b"; "[..])) {
            head.headers.insert(COOKIE, joined);
        }
    }
    let left = head.headers.get(CONTENT_LENGTH).and_then(|length| length.to_str().ok()?.parse().ok());
    (head, RequestBody { stream, left })
}

/// The head to send, and the body if one follows. `is_head` is whether the request's method was `HEAD`.
pub(super) fn response(response: Response, is_head: bool) -> (http::Response<()>, Option<Body>) {
    let (mut head, body) = response.into_parts();
    head.headers.remove(CONNECTION);
    head.headers.entry(DATE).or_insert_with(date);
    // Sensitive values stay out of the compression table. These would evict the ones that repeat, and slow each search.
    for name in [REQUEST_ID, INDEX, RATE_LIMIT] {
        if let Some(value) = head.headers.get_mut(name) {
            value.set_sensitive(true);
        }
    }
    let has_content = !matches!(head.status, StatusCode::NO_CONTENT | StatusCode::NOT_MODIFIED);
    if !has_content {
        head.headers.remove(CONTENT_LENGTH);
    } else if let Some(length) = body.size_hint().exact().filter(|length| *length > 0 || !is_head) {
        head.headers.entry(CONTENT_LENGTH).or_insert_with(|| length.into());
    }
    let follows = has_content && !is_head && !body.is_end_stream();
    (http::Response::from_parts(head, ()), follows.then_some(body))
}

/// The `Date` header, which each thread formats once per second.
fn date() -> HeaderValue {
    thread_local! {
        static LATEST: RefCell<(u64, HeaderValue)> = const { RefCell::new((u64::MAX, HeaderValue::from_static(""))) };
    }
    let now = clock::since_epoch().as_secs();
    LATEST.with_borrow_mut(|(second, value)| {
        if *second != now
            && let Ok(time) = Timestamp::from_second(now as i64)
            && let Ok(text) = DateTimePrinter::new().timestamp_to_rfc9110_string(&time)
            && let Ok(formatted) = HeaderValue::try_from(text)
        {
            (*second, *value) = (now, formatted);
        }
        value.clone()
    })
}
