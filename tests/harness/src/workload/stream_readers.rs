//! Many concurrent stream readers, who reconnect at random and record the received events.

use std::collections::BTreeMap;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use reqwest::Client;
use tokio::task::JoinSet;
use tokio::time::timeout;

use crate::api::Account;
use crate::rng::SeededRng;
use crate::wait;
use crate::workload::event_stream::{EventStream, Position, StreamMessage};

/// The delay before a reconnect.
const RETRY_DELAY: Duration = Duration::from_millis(100);
/// Streams have a heartbeat every 15 seconds; without one for longer, the node is considered dead.
const IDLE_TIMEOUT: Duration = Duration::from_secs(30);
/// The maximum time of a connection, in milliseconds; it is random.
const CONNECTION_MS_MAX: u64 = 8_000;
/// Of this many readers, two of different kinds stay away after each connection until the feed has deleted their next
/// events.
const LONG_ABSENCE_EVERY: usize = 20;

/// What one reader received, and what it should have received.
#[derive(Debug, Clone, Default)]
pub struct ReaderHistory {
    pub reader: String,
    /// All events of the stream between its start and its end, in order.
    pub expected: Vec<Position>,
    /// Events that may or may not be received: those of a creator around a follow or unfollow.
    pub optional: Vec<Position>,
    /// In the order of arrival.
    pub received: Vec<Position>,
    pub resets: Vec<Reset>,
}

/// A reader received a reset because it missed events.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Reset {
    /// Its last event before the reset.
    pub before: Position,
    /// Where it continued.
    pub after: Position,
    /// The beginning of the feed at that time, by the node.
    pub oldest_index: u64,
}

/// The subject of a stream.
#[derive(Debug, Clone)]
pub enum Subscription {
    /// The public stream of a drop.
    Drop(String),
    /// An account's own orders, and the drops of creators it follows.
    Own(Account),
}

/// The received events of one reader.
#[derive(Debug, Clone)]
pub struct ReaderLog {
    pub subscription: Subscription,
    /// The position at which it began.
    pub from: Position,
    pub history: ReaderHistory,
    /// The time of each received event of the history.
    pub received_at: Vec<Instant>,
    last: Position,
}

/// Running readers.
pub struct StreamReaders {
    logs: Vec<Arc<Mutex<Option<ReaderLog>>>>,
    tasks: JoinSet<()>,
    inner: Arc<Inner>,
}

/// The state shared by all readers.
struct Inner {
    connections: AtomicU64,
    resets: AtomicU64,
    /// The beginning of the feed.
    oldest_index: Arc<AtomicU64>,
    /// Set at the end: no reader stays away any more.
    stopped: AtomicBool,
}

impl StreamReaders {
    /// Starts one reader for each element of `about`, with its own random numbers. `floor` is the beginning of the
    /// feed, as far as it is known.
    pub fn start(
        urls: &Arc<Vec<String>>,
        about: Vec<Subscription>,
        floor: Arc<AtomicU64>,
        seed: &mut SeededRng,
    ) -> Result<Self> {
        let (mut logs, mut at_work) = (Vec::new(), JoinSet::new());
        let (connections, resets, over) = (AtomicU64::new(0), AtomicU64::new(0), AtomicBool::new(false));
        let shared = Arc::new(Inner { connections, resets, oldest_index: floor, stopped: over });
        for (number, about) in about.into_iter().enumerate() {
            // Each has its own client, so that they do not share connections.
            let client = Client::builder().no_proxy().connect_timeout(Duration::from_secs(2)).build()?;
            let kept: Arc<Mutex<Option<ReaderLog>>> = Arc::default();
            logs.push(kept.clone());
            let (urls, rng, shared) = (urls.clone(), SeededRng::new(seed.next_u64()), shared.clone());
            at_work.spawn(async move {
                let mut reader =
                    StreamReader { number, client, urls, subscription: about, log: kept, rng, inner: shared };
                loop {
                    // Why a stream ended does not matter, as long as the next one resumes correctly.
                    let _ended = reader.read_stream().await;
                    wait::delay(RETRY_DELAY).await;
                    while reader.is_absent() {
                        wait::delay(RETRY_DELAY).await;
                    }
                }
            });
        }
        Ok(StreamReaders { logs, tasks: at_work, inner: shared })
    }

    /// The number of resets.
    pub fn resets(&self) -> u64 {
        self.inner.resets.load(Ordering::Relaxed)
    }

    /// Waits until every reader is connected: it must receive all later events.
    pub async fn wait_connected(&self, deadline: Duration) -> Result<()> {
        wait::until("every reader to have a stream", deadline, async || {
            let waiting = self.logs.iter().filter(|log| lock(log).is_none()).count();
            ensure!(waiting == 0, "{waiting} of {} have none", self.logs.len());
            Ok(())
        })
        .await
    }

    /// Waits until every reader has received its last expected event, given by `last`, or until the deadline; missing
    /// events are left to the checker. Returns the logs of all readers, and the number of connections.
    pub async fn finish(
        mut self,
        deadline: Duration,
        last: impl Fn(&ReaderLog) -> Option<Position>,
    ) -> Result<(Vec<ReaderLog>, u64)> {
        self.inner.stopped.store(true, Ordering::Relaxed);
        let all_received = wait::until("every reader to receive all events", deadline, async || {
            let behind = self.logs.iter().filter(|log| {
                let log = lock(log);
                log.as_ref().is_none_or(|log| last(log).is_some_and(|last| log.last < last))
            });
            let behind = behind.count();
            ensure!(behind == 0, "{behind} are behind");
            Ok(())
        });
        if let Err(late) = all_received.await {
            eprintln!("{late:#}");
        }
        self.tasks.shutdown().await;
        let log = self.logs.iter().map(|log| lock(log).clone().context("a reader never had a stream"));
        Ok((log.collect::<Result<Vec<_>>>()?, self.inner.connections.load(Ordering::Relaxed)))
    }
}

fn lock(log: &Mutex<Option<ReaderLog>>) -> std::sync::MutexGuard<'_, Option<ReaderLog>> {
    log.lock().expect("no panic while it is locked")
}

struct StreamReader {
    number: usize,
    client: Client,
    urls: Arc<Vec<String>>,
    subscription: Subscription,
    log: Arc<Mutex<Option<ReaderLog>>>,
    rng: SeededRng,
    inner: Arc<Inner>,
}

impl StreamReader {
    /// Whether it still stays away.
    fn is_absent(&self) -> bool {
        let over = self.inner.stopped.load(Ordering::Relaxed);
        let reaches = |last: Position| last.0 >= self.inner.oldest_index.load(Ordering::Relaxed);
        let last = lock(&self.log).as_ref().map(|log| log.last);
        self.number % LONG_ABSENCE_EVERY < 2 && !over && last.is_some_and(reaches)
    }

    /// Reads from one node until the stream ends, or for a random time.
    async fn read_stream(&mut self) -> Result<()> {
        let node = &self.urls[usize::try_from(self.rng.below(self.urls.len() as u64))?];
        let (url, who) = match &self.subscription {
            Subscription::Drop(id) => (format!("{node}/v1/drops/{id}/events"), None),
            Subscription::Own(account) => (format!("{node}/v1/events"), Some(account)),
        };
        let after = lock(&self.log).as_ref().map(|log| log.last);
        let mut stream = timeout(IDLE_TIMEOUT, EventStream::open(&self.client, &url, who, after)).await??;
        self.inner.connections.fetch_add(1, Ordering::Relaxed);
        let leaves = tokio::time::Instant::now() + Duration::from_millis(self.rng.below(CONNECTION_MS_MAX));
        loop {
            let next = tokio::select! {
                next = timeout(IDLE_TIMEOUT, stream.next()) => next??,
                () = tokio::time::sleep_until(leaves) => return Ok(()),
            };
            let Some(messages) = next else { return Ok(()) };
            for messages in messages {
                if messages == StreamMessage::Closing {
                    return Ok(());
                }
                self.record(messages);
            }
        }
    }

    fn record(&self, messages: StreamMessage) {
        let mut kept = lock(&self.log);
        let begin = |from| ReaderLog {
            subscription: self.subscription.clone(),
            from,
            history: ReaderHistory {
                reader: format!("reader {} of {}", self.number, subscription_name(&self.subscription)),
                ..ReaderHistory::default()
            },
            received_at: Vec::new(),
            last: from,
        };
        match (messages, &mut *kept) {
            (StreamMessage::Started(at), None) => *kept = Some(begin(at)),
            (StreamMessage::Started(at), Some(log)) => log.last = log.last.max(at),
            (StreamMessage::Event(at, _), Some(log)) => {
                log.history.received.push(at);
                log.received_at.push(Instant::now());
                log.last = log.last.max(at);
            }
            (StreamMessage::Reset(at, oldest_index), Some(log)) => {
                log.history.resets.push(Reset { before: log.last, after: at, oldest_index });
                log.last = at;
                self.inner.resets.fetch_add(1, Ordering::Relaxed);
            }
            // A stream without an event id begins with its position.
            (StreamMessage::Event(..) | StreamMessage::Reset(..), None)
            | (StreamMessage::Sample | StreamMessage::Closing, _) => {}
        }
    }
}

fn subscription_name(about: &Subscription) -> &str {
    match about {
        Subscription::Drop(id) => id,
        Subscription::Own(account) => &account.name,
    }
}

/// The number of readers of each kind, for the report.
pub fn count_by_kind(log: &[ReaderLog]) -> BTreeMap<&'static str, usize> {
    let mut counts = BTreeMap::new();
    for log in log {
        let kind = match log.subscription {
            Subscription::Drop(_) => "of drops",
            Subscription::Own(_) => "of their own",
        };
        *counts.entry(kind).or_default() += 1;
    }
    counts
}
