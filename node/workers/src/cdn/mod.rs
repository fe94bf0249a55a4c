//! CDN purging: tells the caches in front of the cluster which responses are outdated.
//!
//! ```text
//!  event log ─► tags of the responses that changed ─► purger (leader only) ─► provider: purge, invalidate
//!     ▲                                                  │
//!     └──────────────── log: cursor ◄────────────────────┘
//! ```
//!
//! Delivery is at least once: the cursor in the replicated log moves after the provider has confirmed, and the next
//! leader continues from there. A cache that has missed too much is purged completely. An unavailable cache does not
//! delay the others; only the cursor waits, because it is the minimum over all caches.
//!
//! Every purge is repeated after [`REPEAT_AFTER_MS`]: a response that was in flight during the first purge, or that
//! came from a follower which had not applied the event yet, may have been cached after it.

mod cloudflare;
mod cursor;
mod generic;
mod metrics;
mod provider;
mod purge_log;
mod purge_tags;
mod purger;

#[cfg(test)]
mod tests;

use std::time::Duration;

use anyhow::Context;
use livedrop_config::{Cdn, CdnProvider};
use livedrop_proto::input::trim_invisible;

pub use self::provider::{Provider, PurgeError};
pub use self::purge_tags::{PurgeRequest, PurgeSet};
pub use self::purger::PURGE_FAILED;
pub use self::purger::Purger;

use self::cloudflare::Cloudflare;
use self::generic::Generic;

/// Delay before every purge is repeated: longer than a response is in flight, and longer than a healthy follower lags.
pub const REPEAT_AFTER_MS: u64 = 2_000;

/// One provider for each configured cache; empty when none is configured.
///
/// Errors: the token file cannot be read or holds no token; an address is invalid.
pub fn open(config: &Cdn) -> anyhow::Result<Vec<Provider>> {
    let deadline = Duration::from_millis(config.timeout_ms);
    let token = match config.token_file.as_str() {
        "" => None,
        file => Some(read_token(file).context("reading the CDN token")?),
    };
    match config.provider {
        CdnProvider::None => Ok(Vec::new()),
        CdnProvider::Cloudflare => {
            let token = token.context("Cloudflare requires a token")?;
            let cloudflare = Cloudflare::new(&config.base_url, &config.zone, &token, deadline)?;
            Ok(vec![Provider::Cloudflare(cloudflare)])
        }
        CdnProvider::Generic => {
            let caches = Generic::parse_all(&config.base_url, token.as_deref(), deadline)?;
            Ok(caches.into_iter().map(Provider::Generic).collect())
        }
    }
}

fn read_token(file: &str) -> anyhow::Result<String> {
    let text = std::fs::read_to_string(file).with_context(|| format!("the file {file}"))?;
    let token = trim_invisible(&text);
    let is_one = !token.is_empty() && token.bytes().all(|byte| byte.is_ascii_graphic());
    anyhow::ensure!(is_one, "{file} must contain a single token");
    Ok(token.to_owned())
}
