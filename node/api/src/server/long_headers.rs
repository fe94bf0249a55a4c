//! Keeps the head of a response within the buffers that proxies have by default. That of nginx, 4 KiB, is the smallest.
//!
//! Our own headers are short. Only `Location` and `Link` can repeat a URL that the client has chosen.

use axum::body::Body;
use axum::response::Response;
use http::StatusCode;
use http::header::{self, HeaderValue};

/// The most that the head of a response has, as HTTP/1.1 writes it.
const HEAD_BYTES_MAX: usize = 3 << 10;
/// The status line, and the headers that the connection adds: `Date`, the length, and `Connection`.
const ADDED_BYTES: usize = 128;
/// What that leaves for the URL of a redirect which has only a few short headers besides.
pub(super) const LOCATION_BYTES_MAX: usize = HEAD_BYTES_MAX - 3 * ADDED_BYTES;

fn is_too_long(response: &Response) -> bool {
    // Each field also takes a colon, a space and a line break of two bytes.
    let fields: usize = response.headers().iter().map(|(name, value)| name.as_str().len() + value.len() + 4).sum();
    ADDED_BYTES + fields > HEAD_BYTES_MAX
}

/// Takes a URL that is too long out of the headers. The body then says the same.
pub(super) fn shorten(response: &mut Response) {
    if !is_too_long(response) {
        return;
    }

    // The body of a list has `next_cursor`.
    response.headers_mut().remove(header::LINK);

    // A script of the pages gets its redirect as 204.
    let is_redirect = response.status().is_redirection() || response.status() == StatusCode::NO_CONTENT;
    if is_redirect && let Some(location) = response.headers_mut().remove(header::LOCATION) {
        redirect_by_page(response, &String::from_utf8_lossy(location.as_bytes()));
    }
}

/// The response keeps its cookies, so a visitor who has just signed in arrives signed in.
fn redirect_by_page(response: &mut Response, url: &str) {
    let url = url.replace('&', "&amp;").replace('"', "&quot;").replace('<', "&lt;");
    let page =
        format!("<!doctype html><meta http-equiv=\"refresh\" content=\"0;url={url}\"><a href=\"{url}\">{url}</a>");

    *response.status_mut() = StatusCode::OK;
    *response.body_mut() = Body::from(page);
    let headers = response.headers_mut();
    headers.remove(header::CONTENT_LENGTH);
    headers.insert(header::CONTENT_TYPE, HeaderValue::from_static("text/html; charset=utf-8"));
    headers.insert(header::CACHE_CONTROL, HeaderValue::from_static("private, no-store"));
}
