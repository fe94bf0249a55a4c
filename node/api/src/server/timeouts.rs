//! The phase of a connection and its timeouts.

use std::future::Future;
use std::net::IpAddr;
use std::pin::pin;
use std::sync::atomic::{AtomicBool, AtomicU64, AtomicUsize, Ordering};
use std::sync::{Arc, Mutex, PoisonError};
use std::task::{Context, Poll};
use std::time::{Duration, Instant};

use futures_util::task::AtomicWaker;

use super::Timeouts;
use crate::event_streams::Disconnect;

/// An unfinished head of more than this takes memory that is worth counting. A TLS handshake has less.
const LONG_HEAD_BYTES: usize = 16 << 10;
/// A connection that has been idle for this long gives up its buffers.
const REST_AFTER: Duration = Duration::from_secs(1);

/// A clock shared by all connections: reading it is an atomic load instead of a system call.
#[derive(Clone, Default)]
pub struct CoarseClock(Arc<AtomicU64>);

impl CoarseClock {
    /// Precise enough for timeouts of seconds, and cheap on an idle node.
    const STEP: Duration = Duration::from_millis(250);

    /// Runs until the last clone is dropped.
    pub fn start() -> Self {
        let ms = Arc::new(AtomicU64::new(0));
        let (shared, started) = (Arc::downgrade(&ms), Instant::now());
        tokio::spawn(async move {
            let mut step = tokio::time::interval(CoarseClock::STEP);
            while let Some(ms) = shared.upgrade() {
                ms.store(started.elapsed().as_millis() as u64, Ordering::Relaxed);
                drop(ms);
                step.tick().await;
            }
        });
        CoarseClock(ms)
    }

    fn now_ms(&self) -> u64 {
        self.0.load(Ordering::Relaxed)
    }

    /// Moves a clock that was not started.
    #[cfg(test)]
    pub(super) fn advance(&self, by: Duration) {
        self.0.fetch_add(by.as_millis() as u64, Ordering::Relaxed);
    }
}

/// Which timeout a connection has exceeded.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum TimedOut {
    Head,
    Body,
    Idle,
    /// The reader of a stream does not read.
    Stalled,
    /// The sender of a stream has disconnected its reader, or the node needs what the request holds.
    Disconnected,
}

const HEAD: u64 = 0;
const BODY: u64 = 1;
const BODY_TIMED_OUT: u64 = 2;
const WORKING: u64 = 3;
const IDLE: u64 = 4;
const STREAMING: u64 = 5;
const DISCARDING: u64 = 6;
/// The low bits of the state hold the phase; the others hold its start in milliseconds.
const PHASE_BITS: u32 = 3;
const PHASE_MASK: u64 = (1 << PHASE_BITS) - 1;

/// What a connection does, as far as a full node has to know.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Activity {
    /// It is between two requests, and has sent all of its response.
    Idle,
    /// It waits for a handshake or the head of a request.
    Silent,
    /// All of its requests wait for the client to send a body or to read a response.
    Waiting,
    Busy,
    Streaming,
}

/// The phase of one connection, or of one request over HTTP/2. Only the connection's own task changes the phase.
pub struct ConnectionTimer {
    clock: CoarseClock,
    state: AtomicU64,
    /// Set by other tasks to close the connection even if its peer does not read.
    disconnected: AtomicBool,
    /// Set when the client is to use a new connection for its next request.
    retired: AtomicBool,
    /// Set when the connection is to close, if it is still idle, to make room for another.
    evicted: AtomicBool,
    /// Set when the request is to end, if it still waits for its client.
    is_cut_off: AtomicBool,
    /// The client's network. Behind a trusted proxy, it changes with each request.
    network: Mutex<Option<IpAddr>>,
    /// The size of the head, body or response that is in memory while the request waits for its client.
    held_bytes: AtomicUsize,
    /// When a body has last moved, which may be later than the start of the phase.
    moved_ms: AtomicU64,
    /// For a request over HTTP/2, the timer of all requests of its connection.
    connection: Option<Arc<ConnectionTimer>>,
    /// In that timer, how many requests are open, and how many of them the watchdog has found waiting since.
    open_requests: AtomicUsize,
    waiting_requests: AtomicUsize,
    /// Whether the body of a response is still being produced.
    is_responding: AtomicBool,
    /// Whether the client has not taken the last write.
    is_write_blocked: AtomicBool,
    /// Whether the connection has buffers that it could give up between two requests.
    has_buffers: AtomicBool,
    /// Set by the watchdog, which then wakes the connection's task.
    needs_check: AtomicBool,
    task: AtomicWaker,
}

/// The timer of a request, for event streams and downloads, which outlive its handler.
#[derive(Clone)]
pub struct Connection(pub Arc<ConnectionTimer>);

impl Default for Connection {
    /// For a request without a connection.
    fn default() -> Self {
        Connection(Arc::new(ConnectionTimer::detached()))
    }
}

/// Response extension that marks an endless stream.
#[derive(Clone, Copy)]
pub struct Streaming;

impl ConnectionTimer {
    pub fn new(clock: CoarseClock) -> Self {
        let state = AtomicU64::new(clock.now_ms() << PHASE_BITS | HEAD);
        let (disconnected, needs_check) = (AtomicBool::new(false), AtomicBool::new(false));
        ConnectionTimer {
            clock,
            state,
            disconnected,
            retired: AtomicBool::new(false),
            evicted: AtomicBool::new(false),
            is_cut_off: AtomicBool::new(false),
            network: Mutex::default(),
            held_bytes: AtomicUsize::new(0),
            moved_ms: AtomicU64::new(0),
            connection: None,
            open_requests: AtomicUsize::new(0),
            waiting_requests: AtomicUsize::new(0),
            is_responding: AtomicBool::new(false),
            is_write_blocked: AtomicBool::new(false),
            has_buffers: AtomicBool::new(false),
            needs_check,
            task: AtomicWaker::new(),
        }
    }

    /// A timer that is never checked, for requests without a connection.
    pub fn detached() -> Self {
        ConnectionTimer::new(CoarseClock::default())
    }

    /// The timer of one request of the HTTP/2 connection that has this one.
    pub(super) fn for_request(self: &Arc<Self>) -> Self {
        ConnectionTimer { connection: Some(self.clone()), ..ConnectionTimer::new(self.clock.clone()) }
    }

    pub fn head_begins(&self) {
        self.enter(HEAD);
    }

    pub fn work_begins(&self) {
        self.enter(WORKING);
    }

    pub fn body_begins(&self) {
        self.enter(BODY);
    }

    /// A good part of the body has arrived. Its time limit runs on.
    pub(super) fn body_moves(&self) {
        self.moved_ms.store(self.clock.now_ms(), Ordering::Relaxed);
    }

    pub fn body_ends(&self) {
        self.enter(WORKING);
    }

    pub fn work_ends(&self) {
        self.enter(IDLE);
    }

    /// The response is sent, and the rest of a refused body is read. That has a time limit of its own.
    pub(super) fn discarding_begins(&self) {
        self.hold(0);
        self.enter(DISCARDING);
    }

    /// The response is a stream. It continues as long as its peer reads.
    pub fn stream_begins(&self) {
        self.enter(STREAMING);
    }

    /// Whether the connection waits for a request head or reads one.
    pub fn is_at_head(&self) -> bool {
        self.phase() == HEAD
    }

    /// Whether the service waits for the body of a request or reads it.
    pub fn is_at_body(&self) -> bool {
        self.phase() == BODY
    }

    /// Whether to reset the connection instead of closing it after all data was delivered.
    pub(super) fn is_disconnected(&self) -> bool {
        self.disconnected.load(Ordering::Relaxed)
    }

    pub(super) fn is_retired(&self) -> bool {
        self.retired.load(Ordering::Relaxed)
    }

    /// What the connection does, and how long ago it has entered its phase or last moved.
    pub(super) fn activity(&self) -> (Activity, Duration) {
        let (phase, spent) = self.phase_and_time();
        let is_sending = self.is_responding.load(Ordering::Relaxed) || self.is_write_blocked.load(Ordering::Relaxed);
        let activity = match phase {
            IDLE if !is_sending => Activity::Idle,
            HEAD if !is_sending => Activity::Silent,
            STREAMING => Activity::Streaming,
            _ if self.waiting_for_client().is_some() || self.has_only_waiting_requests() => {
                return (Activity::Waiting, self.quiet_for());
            }
            _ => Activity::Busy,
        };
        (activity, spent)
    }

    /// For how long the request has stood still, if it waits for its client. Event streams have limits of their own.
    pub(super) fn waiting_for_client(&self) -> Option<Duration> {
        let is_waiting = match self.phase() {
            BODY | DISCARDING => true,
            STREAMING => false,
            HEAD if self.held_bytes() > LONG_HEAD_BYTES => true,
            _ => self.is_write_blocked.load(Ordering::Relaxed),
        };
        is_waiting.then(|| self.quiet_for())
    }

    fn quiet_for(&self) -> Duration {
        let since_move = self.clock.now_ms().saturating_sub(self.moved_ms.load(Ordering::Relaxed));
        let (_, spent) = self.phase_and_time();
        spent.min(Duration::from_millis(since_move))
    }

    pub(super) fn set_network(&self, network: IpAddr) {
        *self.network.lock().unwrap_or_else(PoisonError::into_inner) = Some(network);
    }

    pub(super) fn network(&self) -> Option<IpAddr> {
        *self.network.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// From now on, the request keeps so many bytes in memory while it waits for its client.
    pub(super) fn hold(&self, bytes: usize) {
        self.held_bytes.store(bytes, Ordering::Relaxed);
    }

    pub(super) fn held_bytes(&self) -> usize {
        self.held_bytes.load(Ordering::Relaxed)
    }

    pub(super) fn set_write_blocked(&self, is_blocked: bool) {
        self.is_write_blocked.store(is_blocked, Ordering::Relaxed);
    }

    /// Asks the task of a request that waits for its client to end it: a body with 408, and otherwise with a reset.
    pub(super) fn cut_off(&self) {
        self.is_cut_off.store(true, Ordering::Relaxed);
        self.wake();
    }

    /// An HTTP/2 connection counts as busy until the watchdog has looked at these requests.
    pub(super) fn set_open_requests(&self, count: usize) {
        self.forget_waiting_requests();
        self.open_requests.store(count, Ordering::Relaxed);
    }

    pub(super) fn forget_waiting_requests(&self) {
        self.waiting_requests.store(0, Ordering::Relaxed);
    }

    /// Tells the HTTP/2 connection of this request, if it has one, that it waits for the client.
    pub(super) fn count_as_waiting_request(&self, quiet_for: Duration) {
        let Some(connection) = &self.connection else { return };
        let moved_ms = self.clock.now_ms().saturating_sub(quiet_for.as_millis() as u64);
        connection.moved_ms.fetch_max(moved_ms, Ordering::Relaxed);
        connection.waiting_requests.fetch_add(1, Ordering::Relaxed);
    }

    fn has_only_waiting_requests(&self) -> bool {
        let open = self.open_requests.load(Ordering::Relaxed);
        open > 0 && self.waiting_requests.load(Ordering::Relaxed) >= open
    }

    pub(super) fn set_has_buffers(&self, has_buffers: bool) {
        self.has_buffers.store(has_buffers, Ordering::Relaxed);
    }

    /// Whether the connection has been idle for so long that it should give up its buffers.
    pub(super) fn should_rest(&self) -> bool {
        let (activity, spent) = self.activity();
        self.has_buffers.load(Ordering::Relaxed) && activity == Activity::Idle && spent > REST_AFTER
    }

    /// Keeps the connection from counting as idle until the result is dropped.
    pub(super) fn responding(self: &Arc<Self>) -> Responding {
        self.is_responding.store(true, Ordering::Relaxed);
        Responding(self.clone())
    }

    /// Asks the task of an idle connection to close it.
    pub(super) fn evict(&self) {
        self.evicted.store(true, Ordering::Relaxed);
        self.wake();
    }

    pub(super) fn is_evicted(&self) -> bool {
        self.evicted.load(Ordering::Relaxed)
    }

    /// Ready when the connection's task has to check this timer.
    pub fn poll_needs_check(&self, context: &Context<'_>) -> Poll<()> {
        self.task.register(context.waker());
        if self.needs_check.swap(false, Ordering::AcqRel) { Poll::Ready(()) } else { Poll::Pending }
    }

    pub(super) fn wake(&self) {
        self.needs_check.store(true, Ordering::Release);
        self.task.wake();
    }

    /// The output of `reading`, unless the body takes too long. The connection's task is woken to check its timer and
    /// polls this future as well, so no other wake-up is needed.
    pub async fn with_body_timeout<T>(&self, reading: impl Future<Output = T>) -> Result<T, TimedOut> {
        let mut reading = pin!(reading);
        std::future::poll_fn(|context| match reading.as_mut().poll(context) {
            Poll::Ready(value) => Poll::Ready(Ok(value)),
            Poll::Pending if self.phase() == BODY_TIMED_OUT => Poll::Ready(Err(TimedOut::Body)),
            Poll::Pending => Poll::Pending,
        })
        .await
    }

    /// The timeout that the connection has exceeded, if any, which then takes effect.
    pub fn check(&self, timeouts: &Timeouts) -> Option<TimedOut> {
        let mut exceeded = self.exceeded(timeouts);
        if self.is_cut_off.swap(false, Ordering::Relaxed) && self.waiting_for_client().is_some() {
            exceeded = Some(if self.is_at_body() { TimedOut::Body } else { TimedOut::Disconnected });
        }

        match exceeded {
            Some(TimedOut::Stalled | TimedOut::Disconnected) => self.disconnect(),
            Some(TimedOut::Body) => self.enter(BODY_TIMED_OUT),
            _ => {}
        }
        exceeded
    }

    pub(super) fn exceeded(&self, timeouts: &Timeouts) -> Option<TimedOut> {
        let (phase, spent) = self.phase_and_time();
        match phase {
            _ if self.is_disconnected() => Some(TimedOut::Disconnected),
            STREAMING if spent > timeouts.stalled => Some(TimedOut::Stalled),
            HEAD if spent > timeouts.head => Some(TimedOut::Head),
            IDLE if spent > timeouts.idle => Some(TimedOut::Idle),
            BODY if spent > timeouts.body => Some(TimedOut::Body),
            _ => None,
        }
    }

    fn phase_and_time(&self) -> (u64, Duration) {
        let state = self.state.load(Ordering::Relaxed);
        let spent = Duration::from_millis(self.clock.now_ms().saturating_sub(state >> PHASE_BITS));
        (state & PHASE_MASK, spent)
    }

    fn phase(&self) -> u64 {
        self.state.load(Ordering::Relaxed) & PHASE_MASK
    }

    fn enter(&self, phase: u64) {
        self.state.store(self.clock.now_ms() << PHASE_BITS | phase, Ordering::Relaxed);
    }

    pub(super) fn on_read(&self, bytes: usize) {
        if self.phase() == IDLE {
            self.enter(HEAD);
            // A response that the client has not read is still in memory.
            if !self.is_write_blocked.load(Ordering::Relaxed) {
                self.hold(0);
            }
        }
        if self.phase() == HEAD {
            self.hold(self.held_bytes() + bytes);
        }
    }

    pub(super) fn on_write(&self) {
        if let phase @ (IDLE | STREAMING) = self.phase() {
            self.enter(phase);
        }
    }
}

/// See [`ConnectionTimer::responding`].
pub(super) struct Responding(Arc<ConnectionTimer>);

impl Drop for Responding {
    fn drop(&mut self) {
        self.0.is_responding.store(false, Ordering::Relaxed);
    }
}

impl Disconnect for ConnectionTimer {
    fn disconnect(&self) {
        self.disconnected.store(true, Ordering::Relaxed);
    }

    /// Only HTTP/2 needs this, since a connection of HTTP/1.1 closes after a stream.
    fn retire(&self) {
        self.retired.store(true, Ordering::Relaxed);
    }
}
