//! Cloudflare's API: purge and invalidate by tag
//! (<https://developers.cloudflare.com/cache/how-to/purge-cache/purge-by-tags/>,
//! <https://developers.cloudflare.com/cache/guides/invalidate-cache>).

use std::time::Duration;

use anyhow::Context;
use http::StatusCode;
use http::header::{AUTHORIZATION, HeaderValue};
use reqwest::{Client, Url};
use serde::Deserialize;
use serde_json::json;

use super::PurgeRequest;
use super::provider::{PurgeError, http_client, read_body};
use livedrop_http_client::http_response::excerpt;

/// A zone and an API token that may purge it. No `Debug`: it holds the token.
pub struct Cloudflare {
    client: Client,
    authorization: HeaderValue,
    purge: Url,
    invalidate: Url,
}

/// Cloudflare reports success in the response body.
#[derive(Deserialize)]
struct ApiResponse {
    success: bool,
}

impl Cloudflare {
    /// `base` is the API address including its version; `deadline` bounds one call.
    pub fn new(base: &str, zone: &str, token: &str, deadline: Duration) -> anyhow::Result<Self> {
        let of = |verb| {
            let address = format!("{}/zones/{zone}/{verb}", base.trim_end_matches('/'));
            Url::parse(&address).with_context(|| format!("{address} is not a valid URL"))
        };
        let mut authorization =
            HeaderValue::try_from(format!("Bearer {token}")).context("the token contains invalid characters")?;
        authorization.set_sensitive(true);
        let client = http_client(deadline).context("creating the CDN client")?;
        Ok(Cloudflare { client, authorization, purge: of("purge_cache")?, invalidate: of("invalidate_cache")? })
    }

    pub(super) async fn send(&self, call: &PurgeRequest) -> Result<(), PurgeError> {
        let (url, body) = match call {
            PurgeRequest::PurgeEverything => (&self.purge, json!({ "purge_everything": true })),
            PurgeRequest::Purge(tags) => (&self.purge, json!({ "tags": tags })),
            PurgeRequest::Invalidate(tags) => (&self.invalidate, json!({ "tags": tags })),
        };
        let request = self.client.post(url.clone()).header(AUTHORIZATION, self.authorization.clone()).json(&body);
        let response = request.send().await.map_err(|error| PurgeError::from_transport(&error))?;
        if response.status() != StatusCode::OK {
            return Err(PurgeError::from_response(response).await);
        }
        let body = read_body(response).await?;
        match serde_json::from_slice::<ApiResponse>(&body) {
            Ok(ApiResponse { success: true }) => Ok(()),
            _ => Err(PurgeError {
                reason: format!("the request failed: {}", excerpt(&body)),
                retry_after: Duration::ZERO,
            }),
        }
    }
}
