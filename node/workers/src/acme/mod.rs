//! The certificate of the public ports, ordered from a CA by ACME (RFC 8555) with the challenge HTTP-01.
//!
//! The leader decides by the [`schedule`] when to make an [`attempt`], and records its steps in the state
//! ([`livedrop_domain::https`]). Every node installs the newest certificate from there.

mod advice;
mod attempt;
mod client;
mod failure;
pub(crate) mod schedule;
#[cfg(test)]
mod tests;

use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, anyhow};
use livedrop_config::NodeConfig;
use livedrop_domain::Feature;
use livedrop_domain::https::{self, Record, SealedKey, State, Step, Target};
use tokio::sync::watch;
use tokio::time::Instant;
use tokio_util::sync::CancellationToken;

pub use self::client::read_authority;

use self::client::CaClient;
use livedrop_consensus::backend::{Backend, read_state};
use livedrop_consensus::clock;
use livedrop_consensus::raft::{Leadership, run_leader_term};
use livedrop_consensus::tls::{IssuedCertificate, PublicTls};
use livedrop_files::address_keys::AddressKeys;

/// How often the state is read.
const INTERVAL: Duration = Duration::from_millis(500);
/// The pause after a step that could not be recorded.
const RETRY_INTERVAL: Duration = Duration::from_secs(5);
/// In place of the id of an order, so that an address cannot be decrypted as a key, or a key as an address.
const KEY_OWNER: [u8; 16] = *b"https/privatekey";

/// What this node's configuration asks for; `None` if `[https]` is off.
pub fn target(config: &NodeConfig) -> Option<Target> {
    Some(Target { domain: config.https_domain()?, directory: config.https.acme_directory.clone() })
}

pub struct CertificateWorker {
    backend: Arc<dyn Backend>,
    keys: AddressKeys,
    tls: PublicTls,
    target: Target,
    /// A `mailto:` URL.
    contact: Option<String>,
    client: reqwest::Client,
}

impl CertificateWorker {
    /// `None` if `[https]` is off. Errors: the file of `https.acme_authority` cannot be used.
    pub fn open(
        config: &NodeConfig,
        backend: Arc<dyn Backend>,
        keys: AddressKeys,
        tls: PublicTls,
    ) -> anyhow::Result<Option<Self>> {
        let Some(target) = target(config) else { return Ok(None) };
        let contact = &config.https.acme_contact;
        let contact = (!contact.is_empty()).then(|| format!("mailto:{contact}"));
        let client = client::build(&config.https)?;
        Ok(Some(CertificateWorker { backend, keys, tls, target, contact, client }))
    }

    /// Installs certificates, and orders them while this node leads, until stopped.
    pub async fn run(self, mut leadership: watch::Receiver<Leadership>, stop: CancellationToken) {
        let leading = async { while run_leader_term(&mut leadership, &stop, self.lead()).await {} };
        tokio::join!(stop.run_until_cancelled(self.follow()), leading);
    }

    /// Needs no majority, so that a node serves its certificate also when it starts alone.
    async fn follow(&self) {
        let mut interval = clock::interval(INTERVAL);
        let mut installed = String::new();
        let mut logged = None;
        loop {
            interval.tick().await;
            let error = self.install(&mut installed).await.err().map(|error| format!("{error:#}"));
            if error.is_some() && error != logged {
                tracing::warn!(error, "the certificate of the public ports cannot be loaded yet");
            }
            logged = error;
        }
    }

    /// Installs the newest certificate, unless its chain is `installed`.
    async fn install(&self, installed: &mut String) -> anyhow::Result<()> {
        let state = self.state()?;
        let failures = state.failure_of(&self.target).map_or(0, |failure| failure.count);
        metrics::gauge!("livedrop_https_renewal_failures").set(f64::from(failures));
        let Some(newest) = state.certificate.filter(|newest| newest.chain != *installed) else { return Ok(()) };
        let key = self.unseal(&newest.key).await?.context("no majority has the address key of its private key")?;
        let certificate = IssuedCertificate::new(&newest.chain, key)?;
        let until = certificate.info.not_after_text();
        self.tls.install(certificate);
        tracing::info!(domain = newest.target.domain, until, "the public ports use a certificate for new connections");
        *installed = newest.chain;
        Ok(())
    }

    async fn lead(&self) {
        let mut interval = clock::interval(INTERVAL);
        let mut advice_at = Instant::now() + advice::FIRST_AFTER;
        loop {
            interval.tick().await;
            if let Err(error) = self.do_what_is_due(&mut advice_at).await {
                tracing::warn!(error = format!("{error:#}"), "work on the public certificate will be resumed");
                interval.reset_after(RETRY_INTERVAL);
            }
        }
    }

    async fn do_what_is_due(&self, advice_at: &mut Instant) -> anyhow::Result<()> {
        if !self.backend.is_active(Feature::Https) {
            return Ok(());
        }
        // A new leader may not have applied everything yet. Its first step is then rejected, before any request.
        let state = self.state()?;
        let certificate = state.certificate_of(&self.target);
        let has_key = match certificate {
            Some(certificate) => self.unseal(&certificate.key).await?.is_some(),
            None => false,
        };
        if schedule::next_attempt(&state, &self.target, has_key) <= self.backend.now() {
            *advice_at = Instant::now() + advice::FIRST_AFTER;
            return attempt::run(self, &state).await;
        }
        if let Some(certificate) = certificate.filter(|_| *advice_at <= Instant::now()) {
            let (advised, pause) = advice::ask(self.ca(), certificate).await;
            *advice_at = Instant::now() + pause;
            if let Some(renew_at) = advised.filter(|_| advised != certificate.advised) {
                let mut revision = state.revision;
                self.record(&mut revision, Step::Advised { renew_at }).await?;
            }
        }
        Ok(())
    }

    fn state(&self) -> anyhow::Result<State> {
        Ok(read_state(&*self.backend, https::state)?.value)
    }

    fn ca(&self) -> CaClient {
        CaClient::new(self.client.clone())
    }

    /// Records the step that follows `revision`, and advances that.
    async fn record(&self, revision: &mut u64, step: Step) -> anyhow::Result<()> {
        let outcome = self.backend.propose_typed("acme", Record { revision: *revision, step }).await?;
        outcome.result.map_err(|rejection| anyhow!("a step was rejected: {rejection:?}"))?;
        *revision += 1;
        Ok(())
    }

    /// Encrypts a private key, which can then be read until the end of `day`.
    async fn seal(&self, key: &[u8], day: u32) -> anyhow::Result<SealedKey> {
        Ok(self.keys.seal(KEY_OWNER, day, key).await?)
    }

    /// `None` if its address key is destroyed, or was not restored with a backup.
    async fn unseal(&self, key: &SealedKey) -> anyhow::Result<Option<Vec<u8>>> {
        Ok(self.keys.unseal(KEY_OWNER, key).await?)
    }
}
