//! The HTTP client for a CA.

use std::pin::Pin;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use anyhow::{Context, ensure};
use bytes::Bytes;
use http::{Method, StatusCode};
use http_body_util::{BodyExt, Full};
use instant_acme::{BodyWrapper, BytesResponse, Error, HttpClient, Problem};
use livedrop_config::Https;
use reqwest::{Certificate, Client};

use livedrop_http_client::http_client;
use livedrop_http_client::http_response::{BodyError, error_chain, read_body, retry_after};

const REQUEST_TIMEOUT: Duration = Duration::from_secs(30);
pub(super) const RESPONSE_BYTES_MAX: usize = 256 << 10;

/// The certificates in the file of `https.acme_authority`; none if there is no such file.
pub fn read_authority(config: &Https) -> anyhow::Result<Vec<Certificate>> {
    let path = &config.acme_authority;
    if path.is_empty() {
        return Ok(Vec::new());
    }
    let text = std::fs::read(path).with_context(|| format!("reading {path}"))?;
    let certificates = Certificate::from_pem_bundle(&text).unwrap_or_default();
    ensure!(!certificates.is_empty(), "{path} holds no certificate in PEM format, or a damaged one");
    Ok(certificates)
}

pub(super) fn build(config: &Https) -> anyhow::Result<Client> {
    let builder = http_client::builder_trusting(read_authority(config)?);
    builder.timeout(REQUEST_TIMEOUT).build().context("creating the client for the ACME CA")
}

/// The client of one attempt. It notes `Retry-After` of errors, which the library does not pass on.
#[derive(Clone)]
pub(super) struct CaClient {
    client: Client,
    retry_after_s: Arc<AtomicU64>,
}

impl CaClient {
    pub fn new(client: Client) -> Self {
        CaClient { client, retry_after_s: Arc::default() }
    }

    /// The longest pause that an error response has asked for.
    pub fn retry_after(&self) -> Duration {
        Duration::from_secs(self.retry_after_s.load(Ordering::Relaxed))
    }

    async fn send(self, request: http::Request<BodyWrapper<Bytes>>) -> Result<BytesResponse, Error> {
        let failed = |why: String| Error::Other(why.into());
        let (parts, body) = request.into_parts();
        let is_post = parts.method == Method::POST;
        let Ok(body) = body.collect().await;
        let request = self.client.request(parts.method, parts.uri.to_string()).headers(parts.headers);
        let response = request.body(body.to_bytes()).send().await.map_err(|error| failed(error_chain(&error)))?;
        let (status, headers) = (response.status(), response.headers().clone());
        if !status.is_success() {
            let pause = retry_after(&headers).unwrap_or_default();
            self.retry_after_s.fetch_max(pause.as_secs(), Ordering::Relaxed);
        }
        let body = read_body(response, RESPONSE_BYTES_MAX).await.map_err(|error| match error {
            BodyError::Transport(error) => failed(error_chain(&error)),
            BodyError::TooLong(why) => failed(why),
        })?;
        // The library expects problem documents only after a POST. Otherwise it would report invalid JSON.
        let may_be_problem = is_post && body.trim_ascii_start().starts_with(b"{");
        if !status.is_success() && !may_be_problem {
            let detail = format!("{} responded with status {status}", parts.uri);
            // As for an order that the CA has forgotten.
            if is_post && matches!(status, StatusCode::NOT_FOUND | StatusCode::GONE) {
                return Err(
                    Problem { r#type: None, detail: Some(detail), status: None, subproblems: Vec::new() }.into()
                );
            }
            return Err(failed(detail));
        }
        let mut response = http::Response::new(Full::new(Bytes::from(body)));
        *response.status_mut() = status;
        *response.headers_mut() = headers;
        Ok(response.into())
    }
}

impl HttpClient for CaClient {
    fn request(
        &self,
        request: http::Request<BodyWrapper<Bytes>>,
    ) -> Pin<Box<dyn Future<Output = Result<BytesResponse, Error>> + Send>> {
        Box::pin(self.clone().send(request))
    }
}
