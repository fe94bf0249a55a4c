//! CDN providers and their errors.

use std::path::PathBuf;
use std::time::Duration;

use reqwest::{Client, Response};

use super::cloudflare::Cloudflare;
use super::generic::Generic;
use super::{PurgeRequest, PurgeSet, purge_log};
use livedrop_http_client::http_client;
use livedrop_http_client::http_response::{self, BodyError, error_chain, excerpt};

/// Upper limit of the connect timeout; the request deadline applies as well.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(5);
/// Largest response body that is read.
const BODY_MAX: usize = 64 << 10;
/// Longest `Retry-After` that is honoured.
const RETRY_AFTER_MAX: Duration = Duration::from_secs(600);
/// Requests per minute on Cloudflare's smallest plan. A purge either fits into it or becomes one purge of everything.
const CLOUDFLARE_REQUESTS_MAX: usize = 5;
const USER_AGENT: &str = concat!("LiveDrops-Cdn/", env!("CARGO_PKG_VERSION"));

/// Where purges are sent.
pub enum Provider {
    Cloudflare(Cloudflare),
    Generic(Generic),
    /// The file in which a demo shows its purges.
    Log(PathBuf),
}

/// Why a request failed. Whether it took effect does not matter: purges are idempotent and retried.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{reason}")]
pub struct PurgeError {
    pub reason: String,
    /// The provider's `Retry-After`; zero without one.
    pub retry_after: Duration,
}

impl Provider {
    /// The name in logs.
    pub fn name(&self) -> String {
        match self {
            Provider::Cloudflare(_) => "Cloudflare".to_owned(),
            Provider::Generic(generic) => generic.name(),
            Provider::Log(file) => file.display().to_string(),
        }
    }

    /// The requests for a set of tags, or a single purge of everything when there are more than the provider accepts.
    pub fn requests(&self, changes: &PurgeSet) -> Vec<PurgeRequest> {
        let calls = changes.requests();
        match self {
            Provider::Cloudflare(_) if calls.len() > CLOUDFLARE_REQUESTS_MAX => vec![PurgeRequest::PurgeEverything],
            Provider::Cloudflare(_) | Provider::Generic(_) | Provider::Log(_) => calls,
        }
    }

    /// Sends one request, once.
    pub async fn send(&self, call: &PurgeRequest) -> Result<(), PurgeError> {
        match self {
            Provider::Cloudflare(cloudflare) => cloudflare.send(call).await,
            Provider::Generic(generic) => generic.send(call).await,
            Provider::Log(file) => purge_log::append(file, call).await,
        }
    }
}

impl PurgeError {
    pub(super) fn from_transport(error: &reqwest::Error) -> Self {
        PurgeError { reason: error_chain(error), retry_after: Duration::ZERO }
    }

    /// From a response that is no success.
    pub(super) async fn from_response(response: Response) -> Self {
        let at_least = http_response::retry_after(response.headers()).unwrap_or_default().min(RETRY_AFTER_MAX);
        let status = response.status();
        let body = read_body(response).await.unwrap_or_default();
        PurgeError { reason: format!("status {status}: {}", excerpt(&body)), retry_after: at_least }
    }
}

pub(super) fn http_client(deadline: Duration) -> reqwest::Result<Client> {
    http_client::builder()
        .timeout(deadline)
        .connect_timeout(CONNECT_TIMEOUT.min(deadline))
        .user_agent(USER_AGENT)
        .build()
}

/// Reads a response body up to the size limit.
pub(super) async fn read_body(response: Response) -> Result<Vec<u8>, PurgeError> {
    http_response::read_body(response, BODY_MAX).await.map_err(|error| match error {
        BodyError::Transport(error) => PurgeError::from_transport(&error),
        BodyError::TooLong(reason) => PurgeError { reason, retry_after: Duration::ZERO },
    })
}
