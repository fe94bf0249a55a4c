//! The purger against stub providers and an in-memory backend.

mod cloudflare;
mod generic;
mod leaders;

use axum::response::{IntoResponse, Response};
use http::StatusCode;
use serde_json::json;

use livedrop_fakes::stub_server::StubServer;

/// A cache that is purged successfully after these responses.
async fn stub_cache(responses: impl IntoIterator<Item = Response>) -> StubServer {
    let success = || {
        let body = json!({"success": true, "errors": [], "messages": [], "result": {"id": "1"}});
        body.to_string().into_response()
    };
    StubServer::start(responses, Some(success)).await
}

pub fn error_response(status: u16) -> Response {
    let body = json!({"success": false, "errors": [{"code": 1134, "message": "no"}]}).to_string();
    (StatusCode::from_u16(status).unwrap(), body).into_response()
}
