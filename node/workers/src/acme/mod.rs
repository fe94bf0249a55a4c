//! The certificates of the public ports, one for each name, ordered from a CA by ACME (RFC 8555) with the challenge HTTP-01.
//!
//! The leader decides by the [`schedule`] when to make an [`attempt`], and records its steps in the state
//! ([`livedrop_domain::operating::https`]). Every node takes those that it serves from there, by the rules in [`served`].

mod advice;
mod attempt;
mod client;
mod failure;
mod revocation;
pub mod schedule;
mod served;
#[cfg(test)]
mod tests;

use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, anyhow};
use livedrop_config::NodeConfig;
use livedrop_domain::operating::https::{self, Certificate, Record, SealedKey, State, Step, Target};
use tokio::sync::watch;
use tokio::time::Instant;
use tokio_util::sync::CancellationToken;

pub use self::client::read_authority;

use self::client::CaClient;
use livedrop_blob_store::address_keys::AddressKeys;
use livedrop_consensus::backend::{Backend, read_state};
use livedrop_consensus::clock;
use livedrop_consensus::health::Agreement;
use livedrop_consensus::raft::{Leadership, run_leader_term};
use livedrop_consensus::tls::{IssuedCertificate, PublicTls};

/// How often the state is read.
const INTERVAL: Duration = Duration::from_millis(500);
/// The pause after a step that could not be recorded.
const RETRY_INTERVAL: Duration = Duration::from_secs(5);
/// In place of the id of an order, so that an address cannot be decrypted as a key, or a key as an address.
const KEY_OWNER: [u8; 16] = *b"https/privatekey";

/// The options that say what is ordered. A leader that has them to itself orders nothing.
pub const DECIDING_OPTIONS: &[&str] = &["http.public_url", "https.acme_directory"];
/// How long such a leader waits for its own restart, as during a change node by node, before it gives way.
const MINORITY_PATIENCE: Duration = Duration::from_secs(600);

/// What this node's configuration asks for; `None` if `[https]` is off.
pub fn target(config: &NodeConfig) -> Option<Target> {
    Some(Target { domain: config.https_domain()?, directory: config.https.acme_directory.clone() })
}

/// The names of `https.redirect_domains`.
pub fn further_targets(config: &NodeConfig) -> Vec<Target> {
    let domains = config.https_redirect_domains().into_iter();
    domains.map(|domain| Target { domain, directory: config.https.acme_directory.clone() }).collect()
}

/// When the leader next does what the state has no time for.
struct Timers {
    advice: Instant,
    revocation: Instant,
    /// An exposed account at a former CA is given up at this time, if the CA still fails.
    deactivation: Instant,
    /// A leader whose options are those of a minority gives way at this time.
    transfer: Instant,
}

impl Timers {
    fn new() -> Self {
        let now = Instant::now();
        Timers {
            advice: now + advice::FIRST_AFTER,
            revocation: now,
            deactivation: now + revocation::PATIENCE,
            transfer: now + MINORITY_PATIENCE,
        }
    }
}

pub struct CertificateWorker {
    backend: Arc<dyn Backend>,
    keys: AddressKeys,
    tls: PublicTls,
    target: Target,
    further: Vec<Target>,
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
        Ok(Some(CertificateWorker { backend, keys, tls, target, further: further_targets(config), contact, client }))
    }

    /// Installs certificates, and orders them while this node leads, until stopped.
    pub async fn run(self, mut leadership: watch::Receiver<Leadership>, stop: CancellationToken) {
        let leading = async { while run_leader_term(&mut leadership, &stop, self.lead()).await {} };
        tokio::join!(stop.run_until_cancelled(self.follow()), leading);
    }

    /// Needs no majority, so that a node serves its certificate also when it starts alone.
    async fn follow(&self) {
        let mut interval = clock::interval(INTERVAL);
        let mut installed = Vec::new();
        let mut logged = None;
        loop {
            interval.tick().await;
            let error = self.install(&mut installed).await.err().map(|error| format!("{error:#}"));
            if error.is_some() && error != logged {
                tracing::warn!(error, "the certificate of the public ports cannot be loaded yet");
            } else if error.is_some() {
                // Each search for a key asks the other nodes.
                interval.reset_after(RETRY_INTERVAL);
            }
            logged = error;
        }
    }

    /// Installs the certificates that this node should serve, unless they are `installed`.
    async fn install(&self, installed: &mut Vec<Certificate>) -> anyhow::Result<()> {
        let state = self.state()?;
        let targets = std::iter::once(&self.target).chain(&self.further);
        let failures = targets.filter_map(|target| state.failure_of(target)).map(|failure| failure.count).max();
        metrics::gauge!("livedrop_https_renewal_failures").set(f64::from(failures.unwrap_or(0)));

        let wanted = served::choose(state.certificates(), &self.target, self.backend.now());
        if are_same(&wanted, installed) {
            return Ok(());
        }

        let mut loaded = Vec::new();
        let mut certificates = Vec::new();
        let mut outcome = Ok(());
        for certificate in wanted {
            // A missing key must neither close the other names, nor end the use of the certificate before this one.
            let former = installed.iter().find(|former| former.target.domain == certificate.target.domain).cloned();
            for candidate in std::iter::once(certificate).chain(former) {
                match self.load(&candidate).await {
                    Ok(issued) => {
                        loaded.push(issued);
                        certificates.push(candidate);
                        break;
                    }
                    Err(error) => outcome = Err(error.context(candidate.target.domain)),
                }
            }
        }
        if !are_same(&certificates, installed) && !loaded.is_empty() {
            let main = loaded.remove(0);
            let until = main.info.not_after_text();
            self.tls.install(main, loaded)?;
            let domains: Vec<&str> = certificates.iter().map(|it| it.target.domain.as_str()).collect();
            let domain = domains.join(" ");
            tracing::info!(domain, until, "the public ports use a certificate for new connections");
            *installed = certificates;
        }
        outcome
    }

    async fn load(&self, certificate: &Certificate) -> anyhow::Result<IssuedCertificate> {
        let key = self.unseal(&certificate.key).await?.context("no majority has the address key of its private key")?;
        IssuedCertificate::new(&certificate.chain, key)
    }

    async fn lead(&self) {
        let mut interval = clock::interval(INTERVAL);
        let mut timers = Timers::new();
        loop {
            interval.tick().await;
            if let Err(error) = self.do_what_is_due(&mut timers).await {
                tracing::warn!(error = format!("{error:#}"), "work on the public certificate will be resumed");
                interval.reset_after(RETRY_INTERVAL);
            }
        }
    }

    async fn do_what_is_due(&self, timers: &mut Timers) -> anyhow::Result<()> {
        // A new leader may not have applied everything yet. Its first step is then rejected, before any request.
        let state = self.state()?;
        let targets = self.targets(&state);
        if timers.revocation <= Instant::now() && revocation::run(self, &state, &targets, timers).await? {
            return Ok(());
        }
        if self.backend.agreement(DECIDING_OPTIONS) == Agreement::Minority {
            self.give_way(&state, timers).await;
            return Ok(());
        }
        timers.transfer = Instant::now() + MINORITY_PATIENCE;
        for target in &targets {
            let has_key = match state.certificate_of(target) {
                Some(certificate) => self.unseal(&certificate.key).await?.is_some(),
                None => false,
            };
            if schedule::next_attempt(&state, target, has_key) <= self.backend.now() {
                timers.advice = Instant::now() + advice::FIRST_AFTER;
                return attempt::run(self, &state, target).await;
            }
        }
        if timers.advice <= Instant::now() {
            self.follow_advice(&state, &targets, timers).await?;
        }
        Ok(())
    }

    /// What the leader keeps a certificate for, the shop's own name first.
    fn targets(&self, state: &State) -> Vec<Target> {
        let mut targets = vec![self.target.clone()];
        targets.extend_from_slice(&self.further);
        // Links to a former domain would break with the revocation, so it gets one attempt at a replacement.
        for certificate in state.certificates().filter(|it| it.is_exposed() && it.not_after > self.backend.now()) {
            let target = Target { domain: certificate.target.domain.clone(), directory: self.target.directory.clone() };
            let has_failed = state.failure_of(&target).is_some_and(|failure| failure.retry_requested.is_none());
            if !has_failed && !targets.contains(&target) {
                targets.push(target);
            }
        }
        targets
    }

    /// Leaves the leadership to a node that may order, since the certificates of the others would otherwise expire.
    async fn give_way(&self, state: &State, timers: &mut Timers) {
        let is_due = |it: &Certificate| schedule::next_attempt(state, &it.target, true) <= self.backend.now();
        let has_work = state.certificate.is_none() || state.certificates().any(is_due);
        if has_work && timers.transfer <= Instant::now() {
            timers.transfer = Instant::now() + MINORITY_PATIENCE;
            tracing::warn!(
                "no majority has this node's http.public_url and https.acme_directory, so it orders no certificate \
                 and transfers leadership"
            );
            self.backend.transfer_leadership().await;
        }
    }

    async fn follow_advice(&self, state: &State, targets: &[Target], timers: &mut Timers) -> anyhow::Result<()> {
        let mut revision = state.revision;
        let mut pauses = Vec::new();
        timers.advice = Instant::now() + advice::FIRST_AFTER;
        for target in targets {
            let found = (0..).zip(state.certificates()).find(|(_, certificate)| certificate.target == *target);
            let Some((position, certificate)) = found else { continue };
            let (advised, pause) = advice::ask(self.ca(), certificate).await;
            pauses.push(pause);
            if let Some(renew_at) = advised.filter(|_| advised != certificate.advised) {
                let position: Option<u32> = (position > 0).then_some(position);
                self.record(&mut revision, Step::Advised { renew_at, position }).await?;
            }
        }
        if let Some(pause) = pauses.into_iter().min() {
            timers.advice = Instant::now() + pause;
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

fn are_same(one: &[Certificate], other: &[Certificate]) -> bool {
    one.iter().map(|certificate| &certificate.chain).eq(other.iter().map(|certificate| &certificate.chain))
}
