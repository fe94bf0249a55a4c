//! What differs between the ports of a node.

use axum::response::{IntoResponse, Response};
use http::header::{self, HeaderValue};
use http::request::Parts;
use http::{Method, StatusCode, Uri};
use livedrop_consensus::backend::{Backend, read_state};
use livedrop_domain::https;

use crate::rest::AppState;
use crate::rest::response::NODE;

/// RFC 8555, section 8.3.
const CHALLENGES: &str = "/.well-known/acme-challenge/";

/// The port at which a service is reached.
pub enum Port {
    /// `http.listen`.
    Private,
    /// `https.listen`, with the value of `Strict-Transport-Security`.
    Secure(HeaderValue),
    /// `https.redirect_listen`.
    Redirect,
}

impl Port {
    pub fn secure(hsts_seconds: u64) -> Self {
        Port::Secure(HeaderValue::try_from(format!("max-age={hsts_seconds}")).expect("it is ASCII"))
    }

    /// Whether this port does not serve a path, which must be normalized.
    pub(super) fn hides(&self, path: &str) -> bool {
        !matches!(self, Port::Private) && path == "/metrics"
    }
}

/// The response of [`Port::Redirect`]. It closes the connection, which is of no further use to a client.
pub(super) async fn redirect_or_answer(state: &AppState, request: &Parts) -> Response {
    let token = request.uri.path().strip_prefix(CHALLENGES).filter(|_| request.method == Method::GET);
    let mut response = match token {
        Some(token) => match answer(&*state.backend, token).await {
            Ok(Some(answer)) => ([(header::CONTENT_TYPE, "application/octet-stream")], answer).into_response(),
            Ok(None) => StatusCode::NOT_FOUND.into_response(),
            Err(status) => status.into_response(),
        },
        None => {
            let location = location(&state.public_url, &request.uri);
            (StatusCode::PERMANENT_REDIRECT, [(header::LOCATION, location)]).into_response()
        }
    };
    response.headers_mut().insert(NODE, state.node_id.into());
    response.headers_mut().insert(header::CONNECTION, HeaderValue::from_static("close"));
    response
}

async fn answer(backend: &dyn Backend, token: &str) -> Result<Option<String>, StatusCode> {
    let read = || {
        let state = read_state(backend, https::state).map_err(|_| StatusCode::INTERNAL_SERVER_ERROR)?.value;
        Ok(state.answer(token).map(str::to_owned))
    };
    if let known @ Ok(Some(_)) = read() {
        return known;
    }
    // The CA may ask before this node has applied the entry with the challenge.
    backend.linearizable().await.map_err(|_| StatusCode::SERVICE_UNAVAILABLE)?;
    read()
}

/// The client chooses path and query, but never the host.
fn location(public_url: &str, uri: &Uri) -> String {
    let rest = uri.path_and_query().map(|rest| rest.as_str()).filter(|rest| rest.starts_with('/'));
    format!("{public_url}{}", rest.unwrap_or("/"))
}
