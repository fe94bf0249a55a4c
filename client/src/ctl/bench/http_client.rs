//! A minimal HTTP/1.1 client for the load generator.
//!
//! It writes a request at once, reads until the response is complete, and returns slices of its buffer. It supports
//! only what the nodes send: responses with `Content-Length`.

use std::io;
use std::net::SocketAddr;
use std::ops::Range;
use std::pin::Pin;
use std::time::Duration;

use livedrop_proto::rest::operations::Request;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;
use tokio::time::{Instant, Sleep, sleep, timeout};

/// The largest response, in bytes: a page of a list.
const RESPONSE_MAX: usize = 1 << 20;

/// The request line of an operation and the `Host` header, each with its line break.
pub fn request_head(request: &Request, host: &str) -> String {
    format!("{} {} HTTP/1.1\r\nHost: {host}\r\n", request.method, request.path_and_query())
}

#[derive(Debug)]
pub struct HttpClient {
    stream: TcpStream,
    buffer: Vec<u8>,
    /// One timer that is reset for each request, which is cheaper than a new one.
    deadline: Pin<Box<Sleep>>,
    timeout: Duration,
}

/// Why a connection can no longer be used. Whether the request was applied is unknown.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum HttpError {
    Lost,
    TimedOut,
    /// The response cannot be parsed.
    Malformed,
}

/// A complete response.
#[derive(Debug, PartialEq, Eq)]
pub struct Response<'a> {
    pub status: u16,
    pub location: &'a [u8],
    pub retry_after: Option<Duration>,
    /// The node closes the connection after this response.
    pub closes: bool,
    pub body: &'a [u8],
}

impl Response<'_> {
    pub fn is_success(&self) -> bool {
        matches!(self.status, 200..=299)
    }
}

impl HttpClient {
    pub async fn connect(address: SocketAddr, patience: Duration) -> io::Result<Self> {
        let connect = TcpStream::connect(address);
        let stream = timeout(patience.min(Duration::from_secs(2)), connect).await.map_err(io::Error::other)??;
        stream.set_nodelay(true)?;
        Ok(HttpClient {
            stream,
            buffer: Vec::with_capacity(4 << 10),
            deadline: Box::pin(sleep(patience)),
            timeout: patience,
        })
    }

    /// Sends a request for a stream, and reads it without parsing until the connection ends.
    pub async fn discard_stream(&mut self, request: &[u8]) {
        if self.stream.write_all(request).await.is_ok() {
            // A lost connection is one of the ways in which a stream ends.
            let _ = tokio::io::copy(&mut self.stream, &mut tokio::io::sink()).await;
        }
    }

    /// Sends a request and waits for its response.
    pub async fn send(&mut self, request: &[u8]) -> Result<Response<'_>, HttpError> {
        self.deadline.as_mut().reset(Instant::now() + self.timeout);
        self.buffer.clear();
        self.stream.write_all(request).await.map_err(|_| HttpError::Lost)?;
        let parsed = loop {
            let read = tokio::select! {
                biased;
                read = self.stream.read_buf(&mut self.buffer) => read.map_err(|_| HttpError::Lost)?,
                () = self.deadline.as_mut() => return Err(HttpError::TimedOut),
            };
            if read == 0 {
                return Err(HttpError::Lost);
            }
            match parse(&self.buffer)? {
                Some(parsed) => break parsed,
                None if self.buffer.len() > RESPONSE_MAX => return Err(HttpError::Malformed),
                None => {}
            }
        };
        Ok(Response {
            status: parsed.status,
            location: &self.buffer[parsed.location],
            retry_after: parsed.retry_after,
            closes: parsed.closes,
            body: &self.buffer[parsed.body],
        })
    }
}

/// The positions of a response's parts in the buffer.
#[derive(Debug, PartialEq, Eq)]
struct Parsed {
    status: u16,
    location: Range<usize>,
    retry_after: Option<Duration>,
    closes: bool,
    body: Range<usize>,
}

/// `None` while the response is incomplete.
fn parse(bytes: &[u8]) -> Result<Option<Parsed>, HttpError> {
    let mut headers = [httparse::EMPTY_HEADER; 48];
    let mut response = httparse::Response::new(&mut headers);
    let httparse::Status::Complete(head) = response.parse(bytes).map_err(|_| HttpError::Malformed)? else {
        return Ok(None);
    };
    let (mut length, mut location, mut retry_after, mut closes) = (None, 0..0, None, false);
    for header in response.headers.iter() {
        let text = || std::str::from_utf8(header.value).ok().map(str::trim);
        match header.name {
            name if name.eq_ignore_ascii_case("content-length") => length = text().and_then(|text| text.parse().ok()),
            name if name.eq_ignore_ascii_case("location") => {
                let start = header.value.as_ptr().addr() - bytes.as_ptr().addr();
                location = start..start + header.value.len();
            }
            name if name.eq_ignore_ascii_case("retry-after") => {
                retry_after = text().and_then(|text| text.parse().ok()).map(Duration::from_secs);
            }
            name if name.eq_ignore_ascii_case("connection") => closes = header.value.eq_ignore_ascii_case(b"close"),
            _ => {}
        }
    }
    let status = response.code.ok_or(HttpError::Malformed)?;
    // Such a response has no body, and need not say so.
    let length: usize = length.or((status == 204).then_some(0)).ok_or(HttpError::Malformed)?;
    let end = head.checked_add(length).filter(|_| length <= RESPONSE_MAX).ok_or(HttpError::Malformed)?;
    if bytes.len() < end {
        return Ok(None);
    }
    Ok(Some(Parsed { status, location, retry_after, closes, body: head..end }))
}

#[cfg(test)]
mod tests {
    use super::*;

    const ANSWER: &[u8] = b"HTTP/1.1 201 Created\r\ncontent-length: 2\r\nLocation: /v1/orders/ord_1\r\n\r\n{}";

    #[test]
    fn a_response_is_parsed_once_it_is_complete() {
        for cut in 0..ANSWER.len() {
            assert_eq!(parse(&ANSWER[..cut]), Ok(None), "{cut}");
        }
        let parsed = parse(ANSWER).expect("the response is valid").expect("the response is complete");
        assert_eq!(parsed.status, 201);
        assert_eq!(&ANSWER[parsed.location], b"/v1/orders/ord_1");
        assert_eq!(&ANSWER[parsed.body], b"{}");
        assert!(!parsed.closes);
    }

    #[test]
    fn a_response_without_a_body_is_complete_after_its_headers() {
        let parsed = parse(b"HTTP/1.1 204 No Content\r\nlivedrop-index: 7\r\n\r\n").expect("the response is valid");
        assert_eq!(parsed.map(|parsed| (parsed.status, parsed.body.len())), Some((204, 0)));
    }

    #[test]
    fn unsupported_responses_are_malformed() {
        let chunked: &[u8] = b"HTTP/1.1 200 OK\r\ntransfer-encoding: chunked\r\n\r\n0\r\n\r\n";
        let endless: &[u8] = b"HTTP/1.1 200 OK\r\ncontent-length: 18446744073709551615\r\n\r\n";
        for bytes in [chunked, endless, b"SSH-2.0-OpenSSH_9.2\r\n"] {
            assert_eq!(parse(bytes), Err(HttpError::Malformed));
        }
    }
}
