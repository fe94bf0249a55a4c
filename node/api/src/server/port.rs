//! What differs between the ports of a node.

use std::net::IpAddr;

use axum::response::{IntoResponse, Response};
use http::header::{self, HeaderValue};
use http::request::Parts;
use http::uri::Authority;
use http::{Method, StatusCode, Uri};
use livedrop_config::IpNetwork;
use livedrop_consensus::backend::{Backend, read_state};
use livedrop_consensus::health::Agreement;
use livedrop_consensus::tls::PublicTls;
use livedrop_domain::operating::https;

use super::long_headers;
use crate::AppState;
use crate::response::NODE;

/// RFC 8555, section 8.3.
const CHALLENGES: &str = "/.well-known/acme-challenge/";

/// The port at which a service is reached.
pub enum Port {
    /// `http.listen`.
    Private,
    /// `https.listen`.
    Secure(SecurePort),
    /// `https.redirect_listen`.
    Redirect {
        /// The proxies that may send a header of the PROXY protocol.
        proxies: Vec<IpNetwork>,
    },
}

pub struct SecurePort {
    /// The value of `Strict-Transport-Security`.
    pub(super) hsts: HeaderValue,
    tls: PublicTls,
    /// The proxies that may name the client by the PROXY protocol.
    proxies: Vec<IpNetwork>,
}

impl SecurePort {
    /// The redirect of a visit under one of the shop's further names.
    ///
    /// Forms and the API are served under every name: webhooks follow no redirect, and clients would drop their token.
    pub(super) fn redirect(&self, state: &AppState, request: &Parts) -> Option<Response> {
        if !matches!(request.method, Method::GET | Method::HEAD) || request.uri.path().starts_with("/v1/") {
            return None;
        }
        let authority = request.uri.authority().map(Authority::as_str);
        let name = without_port(authority.or_else(|| request.headers.get(header::HOST)?.to_str().ok())?);
        let own = without_port(state.public_url.strip_prefix("https://")?);
        if name.eq_ignore_ascii_case(own) || !self.tls.serves(name) || !self.tls.serves(own) {
            return None;
        }
        // While the domain changes node by node, two nodes would send a browser to each other.
        if state.backend.agreement(&["http.public_url"]) != Agreement::Unanimous {
            return None;
        }
        let mut response = redirect_to(&state.public_url, &request.uri);
        // A browser would otherwise keep it for good, though the two names may swap their roles.
        response.headers_mut().insert(header::CACHE_CONTROL, HeaderValue::from_static("no-store"));
        response.headers_mut().insert(header::STRICT_TRANSPORT_SECURITY, self.hsts.clone());
        response.headers_mut().insert(NODE, state.node_id.into());
        Some(response)
    }
}

fn without_port(authority: &str) -> &str {
    authority.split_once(':').map_or(authority, |(name, _)| name)
}

impl Port {
    pub fn secure(hsts_seconds: u64, tls: PublicTls, proxies: Vec<IpNetwork>) -> Self {
        let hsts = HeaderValue::try_from(format!("max-age={hsts_seconds}")).expect("it is ASCII");
        Port::Secure(SecurePort { hsts, tls, proxies })
    }

    pub(super) fn takes_proxy_header_from(&self, peer: IpAddr) -> bool {
        let proxies = match self {
            Port::Private => return false,
            Port::Secure(port) => &port.proxies,
            Port::Redirect { proxies } => proxies,
        };
        proxies.iter().any(|network| network.contains(peer))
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
        None => redirect_to(&state.public_url, &request.uri),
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
fn redirect_to(public_url: &str, uri: &Uri) -> Response {
    let rest = uri.path_and_query().map(|rest| rest.as_str()).filter(|rest| rest.starts_with('/'));
    let location = format!("{public_url}{}", rest.unwrap_or("/"));
    if location.len() > long_headers::LOCATION_BYTES_MAX {
        return (StatusCode::URI_TOO_LONG, format!("This URL is too long to redirect. Use {public_url}."))
            .into_response();
    }
    (StatusCode::PERMANENT_REDIRECT, [(header::LOCATION, location.into_bytes())]).into_response()
}
