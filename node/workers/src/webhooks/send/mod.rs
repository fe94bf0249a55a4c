//! Sends one attempt of a delivery. Of the response only the status is stored or shown; otherwise webhooks could be used
//! to read internal services.

use std::error::Error;
use std::time::{Duration, Instant};

use reqwest::dns::Resolve;
use reqwest::header::CONTENT_TYPE;
use reqwest::{Client, RequestBuilder, Response, Url};

use super::address::{Address, AddressError};
use super::resolver::{PublicAddressResolver, SystemResolver};
use super::sign;
use livedrop_http_client::http_client;
use livedrop_http_client::http_response;

/// Responses up to this size are read, so that the connection can be reused; longer ones close it.
pub(crate) const RESPONSE_BYTES_MAX: usize = 4_096;
/// Unused connections to each host.
const IDLE_CONNECTIONS_MAX: usize = 4;
pub(crate) const USER_AGENT: &str = concat!("LiveDrops-Webhooks/", env!("CARGO_PKG_VERSION"));

/// Settings of the sender.
#[derive(Debug, Clone)]
pub struct Settings {
    /// Permits plain HTTP and private addresses.
    pub allow_private: bool,
    /// Timeout of one attempt, from name resolution to the end of the response.
    pub deadline: Duration,
}

impl Default for Settings {
    /// Public addresses only, and a timeout of fifteen seconds.
    fn default() -> Self {
        Settings { allow_private: false, deadline: Duration::from_secs(15) }
    }
}

/// The result of one attempt.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SendResult {
    /// `None` without a response.
    pub status: Option<u16>,
    /// Why there was no response, in a form that creators may see.
    pub error: Option<String>,
    /// The `Retry-After` of the response.
    pub retry_after: Option<Duration>,
    pub duration_ms: u64,
}

/// Sends deliveries. Clones share their connections.
#[derive(Debug, Clone)]
pub struct Sender {
    client: Client,
    allow_private: bool,
    discord_agent: Option<String>,
}

impl Sender {
    pub fn new(settings: &Settings) -> reqwest::Result<Self> {
        Sender::with_resolver(settings, SystemResolver)
    }

    fn with_resolver(settings: &Settings, names: impl Resolve + 'static) -> reqwest::Result<Self> {
        let allow_private = settings.allow_private;
        let client = http_client::builder()
            .dns_resolver(PublicAddressResolver::new(names, allow_private))
            .timeout(settings.deadline)
            .https_only(!allow_private)
            .referer(false)
            .user_agent(USER_AGENT)
            .pool_max_idle_per_host(IDLE_CONNECTIONS_MAX)
            .build()?;
        Ok(Sender { client, allow_private, discord_agent: None })
    }

    /// A sender for Discord's webhooks. `shop_url` tells Discord who is calling.
    pub fn for_discord(&self, shop_url: &str) -> Self {
        // Discord may block requests whose `User-Agent` has another form.
        let agent = format!("DiscordBot ({shop_url}, {})", env!("CARGO_PKG_VERSION"));
        Sender { discord_agent: Some(agent), ..self.clone() }
    }

    /// Posts a body once. `id` is the same for every attempt of a delivery; `seconds` is the time of this one.
    pub async fn post(&self, url: &str, secrets: &[&[u8]], id: &str, seconds: u64, body: Vec<u8>) -> SendResult {
        let signature = sign::signature(secrets.iter().copied(), id, seconds, &body);
        let signed = |request: RequestBuilder| {
            let request = request.header(CONTENT_TYPE, "application/json").header(sign::ID, id);
            request.header(sign::TIMESTAMP, seconds).header(sign::SIGNATURE, signature)
        };
        let began = Instant::now();
        // The rules may have changed since the endpoint was created.
        let result = match Address::parse(url, self.allow_private) {
            Ok(address) => exchange(signed(self.request(address.url().clone())).body(body)).await,
            Err(refusal) => Err(refusal.to_string()),
        };
        let duration_ms = began.elapsed().as_millis() as u64;
        match result {
            Ok((status, retry_after)) => SendResult { status: Some(status), error: None, retry_after, duration_ms },
            Err(error) => SendResult { status: None, error: Some(error), retry_after: None, duration_ms },
        }
    }

    fn request(&self, mut url: Url) -> RequestBuilder {
        let Some(agent) = &self.discord_agent else { return self.client.post(url) };
        // Otherwise Discord reports success also for a message that it does not save.
        if !url.query_pairs().any(|(name, _)| name == "wait") {
            url.query_pairs_mut().append_pair("wait", "true");
        }
        self.client.post(url).header(reqwest::header::USER_AGENT, agent)
    }
}

/// The status and the `Retry-After` of the response.
async fn exchange(request: RequestBuilder) -> Result<(u16, Option<Duration>), String> {
    let response = request.send().await.map_err(|error| describe_error(&error))?;
    let (status, retry_after) = (response.status().as_u16(), http_response::retry_after(response.headers()));
    drain(response).await;
    Ok((status, retry_after))
}

/// Drains a short response and drops a long one. Errors after the status do not matter.
async fn drain(mut response: Response) {
    let mut read = 0;
    while let Ok(Some(chunk)) = response.chunk().await {
        read += chunk.len();
        if read > RESPONSE_BYTES_MAX {
            return;
        }
    }
}

/// Describes an error. The original message may contain resolved addresses, so it is not used.
fn describe_error(error: &reqwest::Error) -> String {
    let mut causes = std::iter::successors(error.source(), |cause| (*cause).source());
    let message = if causes.any(|cause| cause.is::<AddressError>()) {
        return AddressError::Private.to_string();
    } else if error.is_dns() {
        "the host was not found"
    } else if error.is_timeout() {
        "the request timed out"
    } else if error.is_connect() {
        "the connection failed"
    } else {
        "the connection was closed before there was a response"
    };
    message.to_owned()
}

#[cfg(test)]
mod tests;
