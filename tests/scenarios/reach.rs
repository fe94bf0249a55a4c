//! The cost of notifying all followers of a creator that a drop has opened, all of them by mail, and some by push too.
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

/// One in so many followers has a device, up to a number.
const SHARE: usize = 10;
const DEVICES_MAX: usize = 10_000;
/// The most log entries for so many devices or mails.
const ENTRIES_PER_RANGE: u64 = 3;
const DEVICES_PER_RANGE: u64 = 500;
const MAILS_PER_RANGE: u64 = 1_000;
/// A range has only the mails that can be sent in this time, so a slow machine needs more ranges.
const RANGE_SECONDS: u64 = 2;
/// The most entries besides: the drop itself, and background activity.
const OTHER_ENTRIES: u64 = 20;
/// How long the relay and the service may take, whatever it costs.
const NOTIFY_TIMEOUT: Duration = Duration::from_secs(900);

/// What an opening took.
#[derive(Debug, Clone, Copy)]
pub struct Reach {
    followers: usize,
    devices: usize,
    used: Usage,
    /// The leader's resident memory before the opening, and its peak while sending.
    before_mib: u64,
    peak_mib: u64,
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
    let people = bulk_accounts::generate(seed, followers);
    let devices = (followers / SHARE).min(DEVICES_MAX);
    let (by_push, others) = people.split_at(devices);
    let began = Instant::now();
    for (people, known) in [(by_push, Known::PasswordAndVerified), (others, Known::Verified)] {
        bulk_accounts::import_accounts(cluster, people, known).await?;
    }
    bulk_accounts::import_follows(cluster, &shop.creator.id, people.iter().map(|person| person.id.as_str())).await?;
    wait_quiescent(cluster).await?;
    devices::subscribe(&shop, service, by_push).await?;
    report.add_line(format!("imported and subscribed in {:.0} s", began.elapsed().as_secs_f32()));

    shop.sign_in_again().await?;
    wait_mail_to(relay, &shop.creator).await?;
    relay.keep_only_recipients();
    let earlier = relay.message_count();
    let before = Usage::read(cluster).await?;
    let leader = cluster.leader_now().await.context("there is no leader")?;
    let before_mib = resident_mib(cluster, leader).await?;
    let (drop_id, opens_at) = schedule_drop(&shop, lead).await?;
    let mut peak_mib = before_mib;
    let mut sampled_at = Instant::now();
    wait::until(&format!("{followers} mails"), NOTIFY_TIMEOUT, async || {
        if sampled_at.elapsed() >= Duration::from_secs(1) {
            sampled_at = Instant::now();
            peak_mib = peak_mib.max(resident_mib(cluster, leader).await?);
        }
        ensure!(relay.message_count() >= earlier + followers, "there are {}", relay.message_count() - earlier);
        Ok(())
    })
    .await?;
    let last_mail = opens_at.elapsed();

    wait_heard(service, devices, NOTIFY_TIMEOUT).await?;
    for (channel, reached) in [("mail", followers), ("push", devices)] {
        let counted = wait_notified(&shop, &drop_id, channel).await?;
        ensure!(counted == reached as u64, "the shop counts {counted} of {reached} by {channel}");
    }
    let (mails, pushes) = (relay.message_count() - earlier, service.requests());
    let recipients = relay.distinct_recipients();
    ensure!(mails == followers && recipients == followers, "{mails} mails went to {recipients} of {followers}");
    ensure!(pushes.len() == devices, "{} pushes for {devices} devices", pushes.len());
    let last_push = pushes.iter().map(|push| push.at).max().context("some have devices")?;
    let used = Usage::read(cluster).await?.since(&before);
    let last_push = last_push.saturating_duration_since(opens_at);
    report.add_line(format!("{followers} heard by mail, and {devices} by push; {} log entries", used.entries));
    let mail_ranges = (followers as u64).div_ceil(MAILS_PER_RANGE).max(last_mail.as_secs().div_ceil(RANGE_SECONDS));
    let ranges = (devices as u64).div_ceil(DEVICES_PER_RANGE) + mail_ranges;
    let most = ENTRIES_PER_RANGE * ranges + OTHER_ENTRIES;
    ensure!(used.entries <= most, "the log grew by {} entries; the limit is {most}", used.entries);
    Ok((report, Reach { followers, devices, used, before_mib, peak_mib, last_push, last_mail }))
}

async fn resident_mib(cluster: &Cluster, node: usize) -> Result<u64> {
    Ok(cluster.metric(node, "process_resident_memory_bytes").await? as u64 >> 20)
}

/// A table of several runs.
pub fn compare(runs: &[Reach]) -> Report {
    let mut report = Report::new("an opening, by the number of followers");
    report.add_line(
        " followers  devices  entries   log KB  state KB  MiB before  at peak  processor s  last push s  mails/s",
    );
    runs.iter().for_each(|run| run.add_to(&mut report));
    report
}

impl Reach {
    fn add_to(&self, report: &mut Report) {
        let Reach { followers, devices, used, before_mib, peak_mib, last_push, last_mail } = self;
        let Usage { entries, log_bytes, state_bytes, cpu_seconds } = used;
        report.add_line(format!(
            "{followers:>10}  {devices:>7}  {entries:>7}  {:>7.0}  {:>8.0}  {before_mib:>10}  {peak_mib:>7}  {cpu_seconds:>11.1}  {:>11.1}  {:>7.0}",
            log_bytes / 1e3,
            state_bytes / 1e3,
            last_push.as_secs_f32(),
            *followers as f32 / last_mail.as_secs_f32()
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
