//! The beacon whose rounds decide draws.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use anyhow::Context;
use livedrop_consensus::clock;
use livedrop_domain::Timestamp;
use livedrop_proto::beacon;
use livedrop_telemetry::spawn_blocking;
use reqwest::{Client, StatusCode, Url};
use serde::Deserialize;

use livedrop_http_client::http_client;
use livedrop_http_client::http_response::{BodyError, error_chain, read_body};

/// From the closing of a draw to its round: time to fix the list, also for a shop whose clock is late.
const GAP_MS: u64 = 600_000;
const DEMO_GAP_MS: u64 = 10_000;
/// For one address.
const TIMEOUT: Duration = Duration::from_secs(5);
const BODY_MAX: usize = 4_096;
const USER_AGENT: &str = concat!("LiveDrops-Draws/", env!("CARGO_PKG_VERSION"));

/// The public beacon, or that of a demo, which this node computes itself.
pub struct Beacon {
    public_key: [u8; 96],
    /// When round 1 came.
    genesis: Timestamp,
    period_ms: u64,
    is_demo: bool,
    client: Client,
    addresses: Vec<Address>,
}

struct Address {
    url: String,
    /// Whether its last answer was none, or of no use.
    is_failing: AtomicBool,
}

/// The answer for a round, without what is not needed here.
#[derive(Deserialize)]
struct Round {
    signature: String,
}

impl Beacon {
    /// Errors: an address that is none.
    pub fn open(config: &livedrop_config::Draws, is_demo: bool) -> anyhow::Result<Arc<Beacon>> {
        let public_key = match is_demo {
            true => beacon::DEMO_KEY,
            false => beacon::from_hex(&config.beacon_key).context("draws.beacon_key is no key")?,
        };
        let address = |url: &str| {
            Url::parse(url).with_context(|| format!("{url} in draws.beacon_urls is no address"))?;
            anyhow::Ok(Address { url: url.trim_end_matches('/').to_owned(), is_failing: AtomicBool::new(false) })
        };
        let client = http_client::builder().timeout(TIMEOUT).user_agent(USER_AGENT);
        Ok(Arc::new(Beacon {
            public_key,
            genesis: Timestamp(config.beacon_genesis * 1_000),
            period_ms: config.beacon_period_seconds * 1_000,
            is_demo,
            client: client.build().context("creating the client of the beacon")?,
            addresses: config.beacon_urls.split_whitespace().map(address).collect::<anyhow::Result<_>>()?,
        }))
    }

    pub fn public_key(&self) -> [u8; 96] {
        self.public_key
    }

    /// How long after the closing of a draw its round comes, at least.
    pub fn gap_ms(&self) -> u64 {
        if self.is_demo { DEMO_GAP_MS } else { GAP_MS }
    }

    /// The first round that comes at least that long after `closes_at`, and its time.
    pub fn round_after(&self, closes_at: Timestamp) -> (u64, Timestamp) {
        let earliest = closes_at.after_ms(self.gap_ms());
        let round = earliest.since_ms(self.genesis).div_ceil(self.period_ms) + 1;
        (round, self.time_of(round))
    }

    fn time_of(&self, round: u64) -> Timestamp {
        self.genesis.after_ms(round.saturating_sub(1).saturating_mul(self.period_ms))
    }

    /// The signature of a round, checked; `None` if it is not out or no address answers.
    pub async fn fetch(&self, public_key: &[u8; 96], round: u64) -> Option<[u8; 48]> {
        if self.is_demo {
            let is_out = *public_key == self.public_key && self.time_of(round) <= clock::now();
            return is_out.then(|| beacon::sign(beacon::DEMO_SECRET, round));
        }
        for Address { url, is_failing } in &self.addresses {
            match self.request(url, *public_key, round).await {
                Ok(answer) => {
                    is_failing.store(false, Ordering::Relaxed);
                    if answer.is_some() {
                        return answer;
                    }
                }
                Err(reason) => {
                    // An address is asked every second.
                    if !is_failing.swap(true, Ordering::Relaxed) {
                        tracing::warn!(%url, %reason, "the beacon of draws cannot be read");
                    }
                }
            }
        }
        None
    }

    /// `None` if the round is not out.
    async fn request(&self, url: &str, public_key: [u8; 96], round: u64) -> Result<Option<[u8; 48]>, String> {
        let answer = self.client.get(format!("{url}/public/{round}")).send().await;
        let answer = answer.map_err(|error| error_chain(&error))?;
        if answer.status() != StatusCode::OK {
            return Ok(None);
        }
        let body = read_body(answer, BODY_MAX).await.map_err(|error| match error {
            BodyError::Transport(error) => error_chain(&error),
            BodyError::TooLong(reason) => reason,
        })?;
        let answer: Round = serde_json::from_slice(&body).map_err(|error| error.to_string())?;
        let signature = beacon::from_hex(&answer.signature).ok_or("the signature is none")?;
        // That takes some milliseconds.
        let checking = spawn_blocking(move || beacon::verify(&public_key, round, &signature));
        match checking.await {
            Ok(true) => Ok(Some(signature)),
            _ => Err("the signature does not match the round and the key".to_owned()),
        }
    }
}
