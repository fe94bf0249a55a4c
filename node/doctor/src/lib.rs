//! Checks of a shop's setup, for `livedropctl doctor` and the operator's checklist.
//!
//! They run periodically (`watch.rs`), and when an operator asks. Callers share a run and its results, so that reloading a
//! page does not repeat the requests to other services.

mod alerts;
mod capacity;
mod certificates;
mod copies;
mod finding;
mod keys;
mod late_mail;
mod legal_pages;
mod lost_sales;
mod news;
mod node;
mod note_file;
mod payment_methods;
mod public_ports;
mod public_url;
mod queues;
mod renewal;
mod restore;
mod self_test;
mod sellers;
mod storage_and_cdn;
mod stripe;
mod stuck_payments;
mod waiting;
mod watch;
mod webhook;

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use anyhow::Context;
use futures_util::FutureExt;
use futures_util::future::{BoxFuture, join_all};
use livedrop_config::NodeConfig;
use livedrop_domain::Timestamp;
use livedrop_payments::stripe::refusals::Refusals;
use livedrop_proto::rest::doctor::{CreatorQueue, DoctorQuery, DoctorReport, Finding};
use livedrop_proto::rest::now::ServiceQueue;
use livedrop_telemetry::Telemetry;
use tokio::sync::watch::{Receiver, Sender, channel};
use tokio::time::{Instant, timeout};

pub use self::webhook::WebhookKind;

use self::finding::Check;
use self::lost_sales::LostSales;
use self::public_url::PublicUrl;
use self::stripe::StripeSetup;
use self::waiting::Waiting;
use livedrop_consensus::backend::Backend;
use livedrop_consensus::tls::{HttpTls, PeerTls, PublicTls};
use livedrop_mail::Mailer;
use livedrop_serializers::format;
use livedrop_workers::pictures::Pictures;
use livedrop_workers::scaling::Outlook;

/// The time limit of a group of checks.
const GROUP_TIMEOUT: Duration = Duration::from_secs(8);
/// The time limit of one request. It ends first, so that the finding names the request.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(6);
/// How long a caller waits who accepts pending checks.
const SHORT_WAIT: Duration = Duration::from_secs(1);
/// The period of the checks that ask no other service.
const LOCAL_PERIOD: Duration = Duration::from_secs(5);
/// The period of the check that reads the queues. That is too much work to repeat for each view of the dashboard.
const QUEUES_PERIOD: Duration = Duration::from_secs(4);
/// The period of the check that looks through the recent errors.
const CDN_PERIOD: Duration = Duration::from_secs(10);
const MAX_AGE_DEFAULT_S: u32 = 30;
const MAX_AGE_MIN_S: u32 = 2;

/// The parts of a node that are checked, besides its configuration.
pub struct Parts {
    pub backend: Arc<dyn Backend>,
    pub telemetry: Telemetry,
    pub pictures: Pictures,
    pub mailer: Option<Arc<Mailer>>,
    pub stripe_refusals: Arc<Refusals>,
    pub outlook: Receiver<Outlook>,
    pub peer_tls: Option<PeerTls>,
    pub http_tls: Option<HttpTls>,
    pub public_tls: PublicTls,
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
    latest: Mutex<Option<Receiver<Run>>>,
    /// The latest findings of each group that has run, and when it ended.
    known: Mutex<BTreeMap<usize, (Vec<Finding>, Instant)>>,
    lost_sales: LostSales,
    /// The longest queues at the latest check.
    queues: Mutex<Vec<CreatorQueue>>,
    queue_totals: Mutex<Vec<ServiceQueue>>,
    self_testing: tokio::sync::Mutex<()>,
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
    period: Duration,
    run: for<'a> fn(&'a Doctor) -> BoxFuture<'a, Vec<Finding>>,
}

/// The periods keep a node below a thousand reads a month, of the 10,000 that Stripe allows a quiet account.
const GROUPS: [Group; 11] = [
    Group { checks: &[Check::Gateway, Check::Clock], period: minutes(60), run: |doctor| stripe::check(doctor).boxed() },
    Group {
        checks: &[Check::Keys, Check::Wallets],
        period: minutes(24 * 60),
        run: |doctor| keys::check(doctor).boxed(),
    },
    Group { checks: &[Check::Webhook], period: minutes(12 * 60), run: |doctor| webhook::check(doctor).boxed() },
    Group { checks: &[Check::News], period: QUEUES_PERIOD, run: |doctor| queues::check(doctor).boxed() },
    // It has a finding only while emails are late.
    Group { checks: &[], period: QUEUES_PERIOD, run: |doctor| late_mail::check(doctor).boxed() },
    Group { checks: &[Check::Relay], period: minutes(60), run: |doctor| node::relay(doctor).boxed() },
    Group {
        checks: &[Check::PublicUrl, Check::Proxy, Check::PublicCertificate],
        period: minutes(10),
        run: |doctor| public_url::check(doctor).boxed(),
    },
    // Only shops with a bucket, a CDN or `[https]` have these findings, so none is announced as pending.
    Group { checks: &[], period: minutes(10), run: |doctor| storage_and_cdn::bucket(doctor).boxed() },
    Group { checks: &[], period: CDN_PERIOD, run: |doctor| async { storage_and_cdn::cdn(doctor) }.boxed() },
    Group { checks: &[], period: minutes(10), run: |doctor| public_ports::check(doctor).boxed() },
    Group {
        checks: &[Check::PeerCertificate, Check::Disk, Check::LegalPages, Check::Backup, Check::Copies, Check::Cluster],
        period: LOCAL_PERIOD,
        run: |doctor| node::check(doctor).boxed(),
    },
];

const fn minutes(count: u64) -> Duration {
    Duration::from_secs(60 * count)
}

impl Doctor {
    /// Errors: a file with secrets cannot be read, or no HTTP client can be created.
    pub fn new(config: &NodeConfig, parts: Parts) -> anyhow::Result<Arc<Self>> {
        let roots =
            if config.https.is_on() { livedrop_workers::acme::read_authority(&config.https)? } else { Vec::new() };
        let public_url = PublicUrl::new(&parts.public_url, roots).context("preparing the check of the public URL")?;
        let stripe = StripeSetup::new(&config.payments).context("preparing the check of Stripe")?;
        queues::describe_metrics();
        late_mail::describe_metrics();
        Ok(Arc::new(Doctor {
            config: config.clone(),
            parts,
            public_url,
            stripe,
            latest: Mutex::default(),
            known: Mutex::default(),
            queues: Mutex::default(),
            queue_totals: Mutex::default(),
            lost_sales: LostSales::read(&config.node.data_dir),
            self_testing: Default::default(),
        }))
    }

    /// The results of the current or latest run, or of a new one if those are too old.
    pub async fn report(self: &Arc<Self>, query: &DoctorQuery) -> DoctorReport {
        if query.cached == Some(true) {
            let mut findings = node::check(self).await;
            let known = self.known.lock().unwrap_or_else(PoisonError::into_inner).clone();
            for (index, group) in GROUPS.iter().enumerate().filter(|(_, group)| group.period != LOCAL_PERIOD) {
                findings.extend(known.get(&index).map_or_else(|| group.pending(), |(findings, _)| findings.clone()));
            }
            return self.to_report(self.parts.backend.now(), findings);
        }
        let max_age_s = query.max_age_seconds.unwrap_or(MAX_AGE_DEFAULT_S).max(MAX_AGE_MIN_S);
        let mut run = self.current_run(Duration::from_secs(max_age_s.into()));
        let patience = if query.wait == Some(true) { 2 * GROUP_TIMEOUT } else { SHORT_WAIT };
        // What has not ended by then is reported as pending.
        drop(timeout(patience, run.wait_for(|run| run.ended.is_some())).await);
        let run = run.borrow();
        self.to_report(run.began_at, run.groups.concat())
    }

    fn to_report(&self, checked_at: Timestamp, mut findings: Vec<Finding>) -> DoctorReport {
        findings.sort_by_key(Check::position_of);
        let node_id = self.config.node.id.to_string();
        let report = DoctorReport::builder().node_id(node_id).checked_at(format::time(checked_at)).findings(findings);
        let report = report.queues(self.queues.lock().unwrap_or_else(PoisonError::into_inner).clone());
        report.maybe_waiting(Waiting::read(&*self.parts.backend).map(Waiting::shape)).build()
    }

    fn known_results(&self) -> Vec<(Vec<Finding>, Instant)> {
        self.known.lock().unwrap_or_else(PoisonError::into_inner).values().cloned().collect()
    }

    /// The queues that were not empty at the latest check.
    pub fn queue_totals(&self) -> Vec<ServiceQueue> {
        self.queue_totals.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    /// Whether emails were late at the latest check.
    pub fn has_late_mail(&self) -> bool {
        let known = self.known.lock().unwrap_or_else(PoisonError::into_inner);
        known.values().flat_map(|(findings, _)| findings).any(|finding| finding.check == Check::LateMail.name())
    }

    /// How many nodes the next hour needs.
    pub fn outlook(&self) -> Outlook {
        *self.parts.outlook.borrow()
    }

    pub fn config(&self) -> &NodeConfig {
        &self.config
    }

    /// Notes whether a webhook's signature matched a secret. Nothing else shows whether the secret is right.
    pub fn record_signature(&self, kind: WebhookKind, is_valid: bool) {
        self.stripe.webhook(kind).record(is_valid);
    }

    fn current_run(self: &Arc<Self>, max_age: Duration) -> Receiver<Run> {
        let mut latest = self.latest.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(run) = &*latest
            && run.borrow().ended.is_none_or(|ended| ended.elapsed() <= max_age)
        {
            return run.clone();
        }
        let groups = GROUPS.iter().map(Group::pending).collect();
        let (sender, run) = channel(Run { began_at: self.parts.backend.now(), groups, ended: None });
        // In a task, so that it goes on after the response.
        tokio::spawn(self.clone().run(sender));
        latest.insert(run).clone()
    }

    async fn run(self: Arc<Self>, run: Sender<Run>) {
        join_all((0..GROUPS.len()).map(|index| {
            let run = &run;
            self.run_group(index).map(move |findings| run.send_modify(|run| run.groups[index] = findings))
        }))
        .await;
        run.send_modify(|run| run.ended = Some(Instant::now()));
    }

    async fn run_group(&self, index: usize) -> Vec<Finding> {
        let group = &GROUPS[index];
        let findings = timeout(GROUP_TIMEOUT, (group.run)(self)).await.unwrap_or_else(|_| {
            let message = format!("The check did not finish within {} seconds.", GROUP_TIMEOUT.as_secs());
            let advice = "Check this node's outbound connections, then try again.";
            group.checks.iter().map(|check| check.unknown(&message, advice)).collect()
        });
        self.known.lock().unwrap_or_else(PoisonError::into_inner).insert(index, (findings.clone(), Instant::now()));
        findings
    }
}

impl Group {
    fn pending(&self) -> Vec<Finding> {
        self.checks.iter().map(|check| check.pending()).collect()
    }
}
