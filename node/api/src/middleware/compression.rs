//! Gzip compression of large responses (RFC 9110, section 8.4.1). Purchases and single drops bypass it: they are small
//! and latency matters.
//!
//! The compression layer of `tower-http` does not fit. It compresses on the runtime's threads, which delays purchases,
//! drops `Content-Length`, and leaves a strong ETag on bytes that it has changed.

use std::io::Write;

use axum::body::{Body, HttpBody, to_bytes};
use axum::response::Response;
use bytes::Bytes;
use flate2::Compression;
use flate2::write::GzEncoder;
use http::{HeaderValue, header};
use livedrop_telemetry::spawn_blocking;

use crate::response::JSON;

/// Smaller responses do not get faster by compression. A page of twenty entries is smaller.
const MIN_BYTES: u64 = 16 << 10;

/// Whether to compress a response. Adds the `Vary` header that caches need.
pub fn should_compress(response: &mut Response) -> bool {
    let is_large = response.body().size_hint().exact().is_some_and(|bytes| bytes >= MIN_BYTES);
    let worthwhile = is_large && response.headers().get(header::CONTENT_TYPE).is_some_and(|kind| kind == JSON);
    if worthwhile {
        response.headers_mut().append(header::VARY, HeaderValue::from_static("Accept-Encoding"));
    }
    worthwhile
}

/// Compresses a response with a complete body.
pub async fn compress(response: Response) -> Response {
    let (mut head, body) = response.into_parts();
    let uncompressed = to_bytes(body, usize::MAX).await.expect("the body is in memory");
    let input = uncompressed.clone();
    let Ok(Ok(compressed)) = spawn_blocking(move || gzip(&input)).await else {
        return Response::from_parts(head, Body::from(uncompressed));
    };
    head.headers.remove(header::CONTENT_LENGTH);
    head.headers.insert(header::CONTENT_ENCODING, HeaderValue::from_static("gzip"));
    // A strong ETag identifies the exact bytes, which are different now.
    if let Some(etag) = head.headers.get_mut(header::ETAG).filter(|etag| !etag.as_bytes().starts_with(b"W/")) {
        *etag = HeaderValue::try_from([&b"W/"[..], etag.as_bytes()].concat()).expect("the ETag is valid");
    }
    Response::from_parts(head, Body::from(compressed))
}

fn gzip(uncompressed: &[u8]) -> std::io::Result<Bytes> {
    let mut encoder = GzEncoder::new(Vec::with_capacity(uncompressed.len() / 4), Compression::fast());
    encoder.write_all(uncompressed)?;
    encoder.finish().map(Bytes::from)
}
