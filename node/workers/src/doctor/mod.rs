//! Checks of a shop's setup, for `livedropctl doctor` and the operator's checklist.
//!
//! They run only when an operator asks, concurrently, and change nothing. Callers share a run and its results, so that
//! reloading a page does not repeat the requests to other services.

mod certificates;
mod finding;
mod legal_pages;
mod node;
mod public_url;
mod stripe;
mod webhook;

use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use anyhow::Context;
use futures_util::FutureExt;
use futures_util::future::{BoxFuture, join_all};
use livedrop_config::NodeConfig;
use livedrop_domain::Timestamp;
use livedrop_proto::rest::doctor::{DoctorQuery, DoctorReport, Finding};
use tokio::sync::watch;
use tokio::time::{Instant, timeout};

pub use self::webhook::WebhookKind;

use self::finding::Check;
use self::public_url::PublicUrl;
use self::stripe::StripeSetup;
use crate::mail::Mailer;
use livedrop_consensus::backend::Backend;
use livedrop_consensus::tls::{HttpTls, PeerTls};
use livedrop_schema::format;

/// The time limit of a group of checks.
const GROUP_TIMEOUT: Duration = Duration::from_secs(8);
/// The time limit of one request. It ends first, so that the finding names the request.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(6);
/// How long a caller waits who accepts pending checks.
const SHORT_WAIT: Duration = Duration::from_secs(1);
const MAX_AGE_DEFAULT_S: u32 = 30;
const MAX_AGE_MIN_S: u32 = 2;

/// The parts of a node that are checked, besides its configuration.
pub struct Parts {
    pub backend: Arc<dyn Backend>,
    pub mailer: Option<Arc<Mailer>>,
    pub peer_tls: Option<PeerTls>,
    pub http_tls: Option<HttpTls>,
    /// Without a final slash.
    pub public_url: String,
    /// Path and title of each legal page.
    pub legal_pages: Vec<(String, String)>,
}

/// Runs the checks of one node, and keeps the latest results.
pub struct Doctor {
    config: NodeConfig,
    parts: Parts,
    public_url: PublicUrl,
    stripe: StripeSetup,
    latest: Mutex<Option<watch::Receiver<Run>>>,
}

/// The results of one run so far.
struct Run {
    began_at: Timestamp,
    groups: Vec<Vec<Finding>>,
    ended: Option<Instant>,
}

/// Checks that need the same requests.
struct Group {
    checks: &'static [Check],
    run: for<'a> fn(&'a Doctor) -> BoxFuture<'a, Vec<Finding>>,
}

const GROUPS: [Group; 5] = [
    Group { checks: &[Check::Gateway, Check::Clock], run: |doctor| stripe::check(doctor).boxed() },
    Group { checks: &[Check::Webhook], run: |doctor| webhook::check(doctor).boxed() },
    Group { checks: &[Check::Relay], run: |doctor| node::relay(doctor).boxed() },
    Group {
        checks: &[Check::PublicUrl, Check::Proxy, Check::PublicCertificate],
        run: |doctor| public_url::check(doctor).boxed(),
    },
    Group {
        checks: &[Check::PeerCertificate, Check::Disk, Check::LegalPages, Check::Backup, Check::Cluster],
        run: |doctor| node::check(doctor).boxed(),
    },
];

impl Doctor {
    /// Errors: a file with secrets cannot be read, or no HTTP client can be created.
    pub fn new(config: &NodeConfig, parts: Parts) -> anyhow::Result<Arc<Self>> {
        let public_url = PublicUrl::new(&parts.public_url).context("preparing the check of the public URL")?;
        let stripe = StripeSetup::new(&config.payments).context("preparing the check of Stripe")?;
        Ok(Arc::new(Doctor { config: config.clone(), parts, public_url, stripe, latest: Mutex::default() }))
    }

    /// The results of the current or latest run, or of a new one if those are too old.
    pub async fn report(self: &Arc<Self>, query: &DoctorQuery) -> DoctorReport {
        let max_age_s = query.max_age_seconds.unwrap_or(MAX_AGE_DEFAULT_S).max(MAX_AGE_MIN_S);
        let mut run = self.current_run(Duration::from_secs(max_age_s.into()));
        let patience = if query.wait == Some(true) { 2 * GROUP_TIMEOUT } else { SHORT_WAIT };
        // What has not ended by then is reported as pending.
        drop(timeout(patience, run.wait_for(|run| run.ended.is_some())).await);
        let run = run.borrow();
        let mut findings = run.groups.concat();
        findings.sort_by_key(Check::position_of);
        let node_id = self.config.node.id.to_string();
        DoctorReport::builder().node_id(node_id).checked_at(format::time(run.began_at)).findings(findings).build()
    }

    pub fn config(&self) -> &NodeConfig {
        &self.config
    }

    /// Notes whether a webhook's signature matched a secret. Nothing else shows whether the secret is right.
    pub fn record_signature(&self, kind: WebhookKind, is_valid: bool) {
        self.stripe.webhook(kind).record(is_valid);
    }

    fn current_run(self: &Arc<Self>, max_age: Duration) -> watch::Receiver<Run> {
        let mut latest = self.latest.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(run) = &*latest
            && run.borrow().ended.is_none_or(|ended| ended.elapsed() <= max_age)
        {
            return run.clone();
        }
        let pending = |group: &Group| group.checks.iter().map(|check| check.pending()).collect();
        let groups = GROUPS.iter().map(pending).collect();
        let (sender, run) = watch::channel(Run { began_at: self.parts.backend.now(), groups, ended: None });
        // In a task, so that it goes on after the response.
        tokio::spawn(self.clone().run(sender));
        latest.insert(run).clone()
    }

    async fn run(self: Arc<Self>, run: watch::Sender<Run>) {
        join_all((0..GROUPS.len()).map(|index| self.run_group(index, &run))).await;
        run.send_modify(|run| run.ended = Some(Instant::now()));
    }

    async fn run_group(&self, index: usize, run: &watch::Sender<Run>) {
        let group = &GROUPS[index];
        let findings = timeout(GROUP_TIMEOUT, (group.run)(self)).await.unwrap_or_else(|_| {
            let message = format!("The check did not finish within {} seconds.", GROUP_TIMEOUT.as_secs());
            let advice = "Check this node's outbound connections, then try again.";
            group.checks.iter().map(|check| check.unknown(&message, advice)).collect()
        });
        run.send_modify(|run| run.groups[index] = findings);
    }
}
