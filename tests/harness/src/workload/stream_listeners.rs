//! Many signed-in readers of their own streams, who report when they are notified of a live drop.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, AtomicUsize, Ordering};
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use reqwest::Client;
use tokio::sync::{Semaphore, mpsc};
use tokio::task::JoinSet;
use tokio::time::timeout;

use crate::api::Account;
use crate::cluster::STATE_TIMEOUT;
use crate::wait;
use crate::workload::event_stream::{EventStream, StreamMessage};

/// Concurrent connection attempts.
const CONCURRENT_CONNECTS: usize = 64;
/// The delay before a reconnect.
const RETRY_DELAY: Duration = Duration::from_millis(200);

/// Connected readers, on alternating nodes.
pub struct StreamListeners {
    count: usize,
    notified: mpsc::Receiver<(usize, Instant)>,
    inner: Arc<Inner>,
    _tasks: JoinSet<()>,
}

#[derive(Default)]
struct Inner {
    connected: AtomicUsize,
    /// Number of opened streams.
    connections: AtomicU64,
}

impl StreamListeners {
    /// Opens a stream for each account, and waits until all are connected.
    pub async fn start(urls: &Arc<Vec<String>>, accounts: &Arc<Vec<Account>>) -> Result<Self> {
        let client = Client::builder().no_proxy().connect_timeout(Duration::from_secs(10)).build()?;
        let (notify, heard) = mpsc::channel(accounts.len().max(1));
        let (shared, permits) = (Arc::new(Inner::default()), Arc::new(Semaphore::new(CONCURRENT_CONNECTS)));
        let mut tasks = JoinSet::new();
        for number in 0..accounts.len() {
            let listener = StreamListener {
                number,
                url: format!("{}/v1/events", urls[number % urls.len()]),
                accounts: accounts.clone(),
                client: client.clone(),
                connect_permits: permits.clone(),
                inner: shared.clone(),
                notify: notify.clone(),
                last: None,
            };
            tasks.spawn(listener.listen());
        }
        let listeners = StreamListeners { count: accounts.len(), notified: heard, inner: shared, _tasks: tasks };
        wait::until("all streams to be connected", 5 * STATE_TIMEOUT, async || {
            let connected = listeners.inner.connected.load(Ordering::Relaxed);
            ensure!(connected == listeners.count, "{connected} of {} do", listeners.count);
            Ok(())
        })
        .await?;
        Ok(listeners)
    }

    /// Number of reconnects.
    pub fn reconnects(&self) -> u64 {
        self.inner.connections.load(Ordering::Relaxed).saturating_sub(self.count as u64)
    }

    /// The notification time of each reader, unordered. Waits for all of them until the timeout; fails when one was
    /// notified twice.
    pub async fn wait_notified(&mut self, max_wait: Duration) -> Result<Vec<Instant>> {
        let (deadline, mut times) = (Instant::now() + max_wait, vec![None; self.count]);
        for _ in 0..self.count {
            let left = deadline.saturating_duration_since(Instant::now());
            let Ok(next) = timeout(left, self.notified.recv()).await else { break };
            let (number, at) = next.context("readers go on for as long as they are held")?;
            ensure!(times[number].replace(at).is_none(), "reader {number} was notified twice");
        }
        Ok(times.into_iter().flatten().collect())
    }
}

struct StreamListener {
    number: usize,
    url: String,
    accounts: Arc<Vec<Account>>,
    client: Client,
    connect_permits: Arc<Semaphore>,
    inner: Arc<Inner>,
    notify: mpsc::Sender<(usize, Instant)>,
    last: Option<(u64, u32)>,
}

impl StreamListener {
    async fn listen(mut self) {
        loop {
            // The reason does not matter: it resumes after the last event, and missing notifications are detected.
            let _ended = self.read_stream().await;
            wait::delay(RETRY_DELAY).await;
        }
    }

    async fn read_stream(&mut self) -> Result<()> {
        let turn = self.connect_permits.acquire().await?;
        let account = &self.accounts[self.number];
        let mut stream = EventStream::open(&self.client, &self.url, Some(account), self.last).await?;
        drop(turn);
        self.inner.connections.fetch_add(1, Ordering::Relaxed);
        while let Some(messages) = stream.next().await? {
            for messages in messages {
                match messages {
                    StreamMessage::Started(at) => {
                        if self.last.replace(at).is_none() {
                            self.inner.connected.fetch_add(1, Ordering::Relaxed);
                        }
                    }
                    StreamMessage::Event(at, kind) => {
                        self.last = Some(at);
                        if kind == "drop.live" {
                            self.notify.send((self.number, Instant::now())).await?;
                        }
                    }
                    StreamMessage::Reset(at, _) => self.last = Some(at),
                    StreamMessage::Sample | StreamMessage::Closing => {}
                }
            }
        }
        Ok(())
    }
}
