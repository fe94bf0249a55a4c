//! The cost of notifying all followers of a creator that a drop has opened, a tenth of them by mail, and a tenth by push.
//! The log must not grow with each of them.

use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use livedrop_harness::cluster::{Cluster, Options};
use livedrop_harness::push_service::PushService;
use livedrop_harness::relay::Relay;
use livedrop_harness::rng::SeededRng;
use livedrop_harness::wait;
use livedrop_harness::workload::bulk_accounts::{self, Known};
use livedrop_harness::workload::devices;
use livedrop_harness::workload::shop::Shop;

use super::mail::{wait_first_mail, wait_mail_to};
use super::many_followers::wait_quiescent;
use super::push::{schedule_drop, wait_heard, wait_notified};
use super::{Report, mail, push};

/// One in so many followers gets mail, and as many others have a device.
const SHARE: usize = 10;
/// The most log entries for so many devices or mails.
const ENTRIES_PER_RANGE: u64 = 3;
const DEVICES_PER_RANGE: u64 = 500;
const MAILS_PER_RANGE: u64 = 1_000;
/// The most entries besides: the drop itself, and background activity.
const OTHER_ENTRIES: u64 = 20;
/// How long the relay and the service may take, whatever it costs.
const NOTIFY_TIMEOUT: Duration = Duration::from_secs(900);

/// What an opening took.
#[derive(Debug, Clone, Copy)]
pub struct Reach {
    followers: usize,
    /// By mail, and as many by push.
    reached: usize,
    used: Usage,
    /// Of the largest node, at the end.
    memory_mib: u64,
    /// From the opening to the last one.
    last_push: Duration,
    last_mail: Duration,
}

/// What a cluster has used so far.
#[derive(Debug, Clone, Copy)]
pub(super) struct Usage {
    entries: u64,
    /// Of one node; all write the same.
    pub log_bytes: f64,
    pub state_bytes: f64,
    /// Of all nodes.
    cpu_seconds: f64,
}

/// A cluster that sends mails by this relay as fast as it can, and calls services on this machine.
pub fn options(options: Options, relay: &Relay) -> Options {
    mail::options(push::options(options), relay)
}

/// Needs a cluster with these [`options`], and a new relay and service. `lead` is the time from scheduling the drop to
/// its opening.
pub async fn run(
    cluster: &mut Cluster,
    relay: &Relay,
    service: &PushService,
    seed: &mut SeededRng,
    followers: usize,
    lead: Duration,
) -> Result<(Report, Reach)> {
    let mut report = Report::new(&format!("a drop opens for {followers} followers, with mail and push"));
    wait_first_mail(cluster, relay).await?;
    let mut shop = Shop::open(cluster, seed.seed(), 0).await?;
    let (people, reached) = (bulk_accounts::generate(seed, followers), followers / SHARE);
    let (by_mail, others) = people.split_at(reached);
    let (by_push, silent) = others.split_at(reached);
    let began = Instant::now();
    for (people, known) in [(by_mail, Known::Verified), (by_push, Known::Password), (silent, Known::Nothing)] {
        bulk_accounts::import_accounts(cluster, people, known).await?;
    }
    bulk_accounts::import_follows(cluster, &shop.creator.id, people.iter().map(|person| person.id.as_str())).await?;
    wait_quiescent(cluster).await?;
    devices::subscribe(&shop, service, by_push).await?;
    report.add_line(format!("imported and subscribed in {:.0} s", began.elapsed().as_secs_f32()));

    shop.sign_in_again().await?;
    wait_mail_to(relay, &shop.creator).await?;
    let earlier = relay.message_count();
    let before = Usage::read(cluster).await?;
    let (drop_id, opens_at) = schedule_drop(&shop, lead).await?;
    let (heard, mailed) =
        tokio::join!(wait_heard(service, reached, NOTIFY_TIMEOUT), wait_mails(relay, earlier + reached));
    heard?;
    let last_mail = mailed?.saturating_duration_since(opens_at);
    for channel in ["mail", "push"] {
        let counted = wait_notified(&shop, &drop_id, channel).await?;
        ensure!(counted == reached as u64, "the shop counts {counted} of {reached} by {channel}");
    }
    let (mails, pushes) = (relay.message_count() - earlier, service.requests());
    ensure!(
        (mails, pushes.len()) == (reached, reached),
        "{mails} mails and {} pushes for {reached} each",
        pushes.len()
    );
    let last_push = pushes.iter().map(|push| push.at).max().context("some have devices")?;
    let used = Usage::read(cluster).await?.since(&before);
    let memory_mib = cluster.resident_mib()?.into_iter().max().unwrap_or_default();
    let last_push = last_push.saturating_duration_since(opens_at);
    report.add_line(format!("{reached} heard by mail, and {reached} by push; {} log entries", used.entries));
    let ranges = (reached as u64).div_ceil(DEVICES_PER_RANGE) + (reached as u64).div_ceil(MAILS_PER_RANGE);
    let most = ENTRIES_PER_RANGE * ranges + OTHER_ENTRIES;
    ensure!(used.entries <= most, "the log grew by {} entries; the limit is {most}", used.entries);
    Ok((report, Reach { followers, reached, used, memory_mib, last_push, last_mail }))
}

/// Waits until the relay took this many messages, and returns when it had them.
async fn wait_mails(relay: &Relay, count: usize) -> Result<Instant> {
    wait::until(&format!("{count} mails"), NOTIFY_TIMEOUT, async || {
        ensure!(relay.message_count() >= count, "there are {}", relay.message_count());
        Ok(Instant::now())
    })
    .await
}

/// A table of several runs.
pub fn compare(runs: &[Reach]) -> Report {
    let mut report = Report::new("an opening, by the number of followers");
    report.add_line(
        " followers  each by mail, push  entries   log KB  state KB  memory MiB  processor s  last push s  last mail s",
    );
    runs.iter().for_each(|run| run.add_to(&mut report));
    report
}

impl Reach {
    fn add_to(&self, report: &mut Report) {
        let Reach { followers, reached, used, memory_mib, last_push, last_mail } = self;
        let Usage { entries, log_bytes, state_bytes, cpu_seconds } = used;
        report.add_line(format!(
            "{followers:>10}  {reached:>18}  {entries:>7}  {:>7.0}  {:>8.0}  {memory_mib:>10}  {cpu_seconds:>11.1}  {:>11.1}  {:>11.1}",
            log_bytes / 1e3,
            state_bytes / 1e3,
            last_push.as_secs_f32(),
            last_mail.as_secs_f32()
        ));
    }
}

impl Usage {
    /// Once the cluster has come to rest.
    pub async fn read(cluster: &mut Cluster) -> Result<Self> {
        let entries = wait_quiescent(cluster).await?;
        let mut cpu_seconds = 0.0;
        for id in cluster.running() {
            cpu_seconds += cluster.metric(id, "process_cpu_seconds_total").await?;
        }
        let log_bytes = cluster.metric(1, "livedrop_log_written_bytes_total").await?;
        let state_bytes = cluster.metric(1, "livedrop_state_bytes").await?;
        Ok(Usage { entries, log_bytes, state_bytes, cpu_seconds })
    }

    pub fn since(&self, before: &Usage) -> Self {
        Usage {
            entries: self.entries - before.entries,
            log_bytes: self.log_bytes - before.log_bytes,
            state_bytes: self.state_bytes - before.state_bytes,
            cpu_seconds: self.cpu_seconds - before.cpu_seconds,
        }
    }
}
