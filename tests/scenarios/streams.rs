//! Event streams are complete, ordered and free of duplicates while nodes are killed and readers reconnect and change
//! their follows. Readers that are away for longer than the retention get a reset. Checked against the feed, which is
//! recorded throughout.

use std::time::{Duration, Instant};

use anyhow::{Result, bail, ensure};
use livedrop_harness::cluster::{Cluster, Options, STATE_TIMEOUT};
use livedrop_harness::rng::SeededRng;
use livedrop_harness::wait;
use livedrop_harness::workload::background_activity::{BackgroundActivity, Pace};
use livedrop_harness::workload::event_recorder::EventRecorder;
use livedrop_harness::workload::followers::Followers;
use livedrop_harness::workload::shop::Shop;
use livedrop_harness::workload::stream_readers::{ReaderHistory, StreamReaders, Subscription, count_by_kind};
use livedrop_jepsen::checker::{Verdict, event_order};

use super::Report;

/// Accounts that buy, and read their own stream.
const BUYERS: usize = 25;
const PACE: Pace = Pace {
    purchase_interval: Duration::from_millis(400),
    status_change_interval: Duration::from_millis(300),
    pays: true,
};
const KILLS_MIN: usize = 3;
/// The pause between a node's return and the next kill.
const PAUSE_BETWEEN_KILLS: Duration = Duration::from_secs(2);
/// The retention of the feed, in log entries: the lowest allowed value.
const KEEP_ENTRIES: u64 = 1_000;
/// The timeout for the feed to be trimmed.
const RETENTION_TIMEOUT: Duration = Duration::from_secs(600);

/// The parameters.
#[derive(Debug, Clone, Copy)]
pub struct Parameters {
    pub readers: usize,
    /// The minimum. A run also lasts until some nodes were killed and a reader got a reset.
    pub duration: Duration,
}

/// A retention so short, in the state and in memory, that readers who are away for half a minute miss events.
pub fn options(options: Options) -> Options {
    options.set("events", "keep_entries", KEEP_ENTRIES).set("events", "buffer_bytes", 65_536)
}

/// Needs a cluster with these [`options`]. Kills the leader, and then random nodes.
pub async fn run(cluster: &mut Cluster, seed: &mut SeededRng, size: Parameters) -> Result<Report> {
    let Parameters { readers: count, duration: lasts } = size;
    let mut report = Report::new(&format!("{count} streams for at least {} s while nodes are killed", lasts.as_secs()));
    let shop = Shop::open(cluster, seed.seed(), BUYERS).await?;
    let drops = [shop.open_drop(1_000_000, 0).await?, shop.open_drop(1_000_000, 0).await?];
    let event_recorder = EventRecorder::start(cluster, &shop)?;
    let following = Followers::start(&shop).await?;
    let about = (0..count).map(|number| match number % 2 {
        0 => Subscription::Drop(drops[number / 2 % drops.len()].clone()),
        _ => Subscription::Own(shop.buyers[number / 2 % BUYERS].clone()),
    });
    let readers = StreamReaders::start(&shop.urls, about.collect(), event_recorder.oldest_index.clone(), seed)?;
    readers.wait_connected(STATE_TIMEOUT).await?;
    let activity = BackgroundActivity::start(&shop, &drops, PACE);
    let (began, mut kills) = (Instant::now(), 0);
    while began.elapsed() < lasts || kills < KILLS_MIN || readers.resets() == 0 {
        ensure!(began.elapsed() < lasts + RETENTION_TIMEOUT, "there was no reset: trimming the feed was not tested");
        let ids = cluster.ids();
        let id = match kills {
            0 => cluster.wait_leader(STATE_TIMEOUT).await?,
            _ => ids[usize::try_from(seed.below(ids.len() as u64))?],
        };
        cluster.kill(id)?;
        kills += 1;
        cluster.wait_leader(STATE_TIMEOUT).await?;
        cluster.start(id)?;
        cluster.wait_ready(STATE_TIMEOUT).await?;
        wait::delay(PAUSE_BETWEEN_KILLS).await;
    }
    activity.finish().await?;
    let spans = following.finish().await?;
    let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
    let index = cluster.applied_index(leader).await?;
    cluster.wait_applied(index, STATE_TIMEOUT).await?;
    let feed = event_recorder.until(index, spans.clone()).await?;
    let (logs, connections) = readers.finish(STATE_TIMEOUT, |logs| feed.last(logs)).await?;
    report.add_line(format!("{kills} nodes killed, {connections} connections, readers {:?}", count_by_kind(&logs)));
    let changes: usize = spans.values().flatten().map(|span| 1 + usize::from(span.ended.is_some())).sum();
    report.add_line(format!("{changes} follows and unfollows"));
    // Events that occur while the last readers catch up are checked too.
    let whole = event_recorder.until(cluster.applied_index(leader).await?, spans).await?;
    let chains: Vec<_> = logs.into_iter().map(|logs| whole.history_of(logs, &feed)).collect();
    let sum = |of: fn(&ReaderHistory) -> usize| chains.iter().map(of).sum::<usize>();
    let (received, expected, optional) =
        (sum(|it| it.received.len()), sum(|it| it.expected.len()), sum(|it| it.optional.len()));
    let floor = event_recorder.oldest_index.load(std::sync::atomic::Ordering::Relaxed);
    report.add_line(format!("{} events in the feed, which begins at index {floor} by now", whole.events.len()));
    report.add_line(format!(
        "{received} events received, {expected} expected or covered by a reset, {optional} optional"
    ));
    report.add_line(format!("{} resets", sum(|it| it.resets.len())));
    let verdict = event_order::check(&chains, KEEP_ENTRIES);
    report.add_line(format!("event order: {verdict}"));
    match verdict {
        Verdict::Holds { .. } => Ok(report),
        verdict => bail!("the streams do not match the feed: {verdict}"),
    }
}
