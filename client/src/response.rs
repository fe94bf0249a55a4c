//! Raw responses, and the errors that they contain.

use std::time::Duration;

use http::header::{CONTENT_TYPE, ETAG, RETRY_AFTER, SERVER};
use http::{HeaderMap, StatusCode};
use livedrop_proto::rest::{INDEX_HEADER, NODE_HEADER, Problem, REPLAYED_HEADER, REQUEST_ID_HEADER, problem};

use crate::{Endpoint, Refusal};

/// The largest usual response body, in bytes: a page of 100 drops or sales with the most items and the longest names has
/// less than 20 MB.
pub(crate) const BODY_MAX: usize = 32 << 20;

/// The error code of a response that does not come from a node, but from a proxy in front of it.
pub(crate) const PROXY_ERROR_CODE: &str = "unknown";

/// A response with its most important headers.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Answer<T> {
    pub body: T,
    pub status: u16,
    /// The log index that the response reflects.
    pub index: Option<u64>,
    /// The id of the node that responded.
    pub node: Option<String>,
    /// The idempotency key was used before, and this is the original response.
    pub replayed: bool,
    /// The version, for `If-Match`.
    pub etag: Option<String>,
}

/// A complete response.
#[derive(Debug)]
pub(crate) struct RawResponse {
    pub status: StatusCode,
    pub headers: HeaderMap,
    pub body: Vec<u8>,
    pub endpoint: Endpoint,
}

impl RawResponse {
    /// Reads a body of at most `max` bytes. The error is the reason why that failed.
    pub(crate) async fn read(mut response: reqwest::Response, endpoint: &Endpoint, max: usize) -> Result<Self, String> {
        let mut body = Vec::new();
        while let Some(chunk) = response.chunk().await.map_err(|error| root_cause(&error))? {
            body.extend_from_slice(&chunk);
            if body.len() > max {
                return Err(format!("the response is longer than {max} bytes"));
            }
        }
        let headers = std::mem::take(response.headers_mut());
        Ok(RawResponse { status: response.status(), headers, body, endpoint: endpoint.clone() })
    }

    pub(crate) fn is_success(&self) -> bool {
        self.status.is_success()
    }

    fn header(&self, name: &str) -> Option<&str> {
        self.headers.get(name)?.to_str().ok()
    }

    pub(crate) fn index(&self) -> Option<u64> {
        self.header(INDEX_HEADER)?.parse().ok()
    }

    pub(crate) fn answer<T>(&self, body: T) -> Answer<T> {
        Answer {
            body,
            status: self.status.as_u16(),
            index: self.index(),
            node: self.header(NODE_HEADER).map(str::to_owned),
            replayed: self.header(REPLAYED_HEADER) == Some("true"),
            etag: self.header(ETAG.as_str()).map(str::to_owned),
        }
    }

    /// Parses an error response. One without a problem document, for example from a proxy, is converted to one.
    pub(crate) fn refusal(self, request_id: &str) -> Refusal {
        let text = |name: &str| self.headers.get(name).and_then(|value| value.to_str().ok());
        let is_problem = text(CONTENT_TYPE.as_str()).is_some_and(|kind| kind.starts_with(problem::MEDIA_TYPE));
        let read = if is_problem { serde_json::from_slice(&self.body).ok() } else { None };
        let problem = read.unwrap_or_else(|| Problem {
            kind: "about:blank".to_owned(),
            title: self.status.canonical_reason().unwrap_or("Unknown status").to_owned(),
            status: self.status.as_u16(),
            detail: proxy_error_detail(text(CONTENT_TYPE.as_str()), text(SERVER.as_str()), &self.body),
            code: PROXY_ERROR_CODE.to_owned(),
            request_id: text(REQUEST_ID_HEADER).unwrap_or(request_id).to_owned(),
            errors: Vec::new(),
            opens_at: None,
            violated_policies: Vec::new(),
            ticket: None,
        });
        let retry_after = text(RETRY_AFTER.as_str()).and_then(|seconds| seconds.parse().ok()).map(Duration::from_secs);
        Refusal { status: self.status.as_u16(), problem, retry_after, endpoint: self.endpoint }
    }
}

/// Describes an error response that does not come from a node. HTML is left out, as it is unreadable in a terminal.
fn proxy_error_detail(kind: Option<&str>, server: Option<&str>, body: &[u8]) -> String {
    let server_name = server.map_or_else(String::new, |server| format!(" ({server})"));
    let text = String::from_utf8_lossy(body);
    let is_page = kind.is_some_and(|kind| kind.contains("html")) || text.trim_start().starts_with('<');
    let detail = if is_page { String::new() } else { text.split_whitespace().collect::<Vec<_>>().join(" ") };
    let detail: String = detail.chars().take(200).collect();
    let colon = if detail.is_empty() { "" } else { ": " };
    format!("A proxy in front of the nodes responded{server_name}{colon}{detail}")
}

/// The innermost cause: the outer errors only say "error sending request".
pub(crate) fn root_cause(error: &reqwest::Error) -> String {
    if error.is_timeout() {
        return "timed out".to_owned();
    }
    let mut cause: &dyn std::error::Error = error;
    while let Some(inner) = cause.source() {
        cause = inner;
    }
    cause.to_string()
}

#[cfg(test)]
mod tests {
    use livedrop_proto::rest::Money;
    use livedrop_proto::rest::lines::{LINES_MAX, OrderLine};
    use livedrop_proto::rest::list::LIMIT_MAX;

    use super::*;

    #[test]
    fn a_page_of_the_largest_sales_can_be_read() {
        let line = OrderLine::builder()
            .sku("🌀".repeat(64))
            .product_id("prd_00000000000000000000000001")
            .quantity(10)
            .unit_price(Money { amount: 1_000_000, currency: "EUR".to_owned() })
            .product("🌀".repeat(200))
            .variant("🌀".repeat(64))
            .build();
        let page_bytes = serde_json::to_vec(&line).unwrap().len() * LINES_MAX * LIMIT_MAX as usize;
        assert!(page_bytes < BODY_MAX, "{page_bytes} bytes");
    }

    #[test]
    fn an_html_error_of_a_proxy_is_summarized() {
        let page = b"<!DOCTYPE html><html><head><title>503</title></head></html>";
        let detail = proxy_error_detail(Some("text/html; charset=utf-8"), Some("Varnish"), page);
        assert_eq!(detail, "A proxy in front of the nodes responded (Varnish)");
        let detail = proxy_error_detail(Some("text/plain"), None, b"no server\nis available\n");
        assert_eq!(detail, "A proxy in front of the nodes responded: no server is available");
    }
}
