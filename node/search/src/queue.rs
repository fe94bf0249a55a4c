//! Admission control for searches.
//!
//! As many searches run concurrently as there are cores. A search that would wait longer than [`WAIT_MAX`], estimated
//! from recent durations, is rejected immediately: a long queue would delay every response and would persist, because
//! clients retry after timeouts. If searches turn out to be slower than estimated, they are rejected after that time.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, AtomicUsize, Ordering};
use std::time::Duration;

use ::metrics::{Counter, Gauge};
use tokio::sync::{OwnedSemaphorePermit, Semaphore};
use tokio::time::Instant;

use super::metrics;
use super::searcher::SearchError;

/// The longest time that a search may wait.
pub(super) const WAIT_MAX: Duration = Duration::from_millis(200);
/// Weight of the moving average: each measurement counts for one part in this many.
const SMOOTHING: u64 = 16;

#[derive(Clone)]
pub(super) struct Queue(Arc<Inner>);

struct Inner {
    concurrency: usize,
    permits: Arc<Semaphore>,
    waiting: AtomicUsize,
    /// Average duration of a search without waiting; 0 until measured.
    average_micros: AtomicU64,
    waiting_gauge: Gauge,
    rejected_counter: Counter,
}

/// Permission to run a search, until dropped. It moves to the thread that does the work, which may outlive the caller.
pub(super) struct SearchPermit {
    queue: Queue,
    started_at: Instant,
    _permit: OwnedSemaphorePermit,
}

/// Counts a waiting search until dropped.
struct WaitingGuard<'a>(&'a Inner);

impl Queue {
    pub fn new(at_a_time: usize) -> Self {
        let (shown, refused) = metrics::queue();
        let in_work = Arc::new(Semaphore::new(at_a_time));
        let (waiting, micros) = (AtomicUsize::new(0), AtomicU64::new(0));
        Queue(Arc::new(Inner {
            concurrency: at_a_time,
            permits: in_work,
            waiting,
            average_micros: micros,
            waiting_gauge: shown,
            rejected_counter: refused,
        }))
    }

    /// Waits for a permit. Errors: `Overloaded`.
    pub async fn acquire(&self) -> Result<SearchPermit, SearchError> {
        let inner = &*self.0;
        let permit = match inner.permits.clone().try_acquire_owned() {
            Ok(permit) => permit,
            Err(_) => {
                let waiting = WaitingGuard::new(inner);
                let turn = tokio::time::timeout(WAIT_MAX, inner.permits.clone().acquire_owned());
                let got = if waiting.fits_in_time() { turn.await.ok() } else { None };
                got.and_then(Result::ok).ok_or_else(|| {
                    inner.rejected_counter.increment(1);
                    SearchError::Overloaded
                })?
            }
        };
        Ok(SearchPermit { queue: self.clone(), started_at: Instant::now(), _permit: permit })
    }
}

impl Queue {
    fn record_duration(&self, time: Duration) {
        let took = time.as_micros() as u64;
        let smooth = |before: u64| match before {
            0 => Some(took.max(1)),
            before => Some((before * (SMOOTHING - 1) + took).div_ceil(SMOOTHING)),
        };
        // The closure always returns a value, so this cannot fail.
        let _before = self.0.average_micros.try_update(Ordering::Relaxed, Ordering::Relaxed, smooth);
    }
}

impl<'a> WaitingGuard<'a> {
    fn new(inner: &'a Inner) -> Self {
        inner.waiting_gauge.set((inner.waiting.fetch_add(1, Ordering::Relaxed) + 1) as f64);
        WaitingGuard(inner)
    }

    /// Whether the last waiting search is expected to start in time.
    fn fits_in_time(&self) -> bool {
        let WaitingGuard(inside) = self;
        let (waiting, micros) = (inside.waiting.load(Ordering::Relaxed), inside.average_micros.load(Ordering::Relaxed));
        micros.saturating_mul(waiting as u64) / inside.concurrency as u64 <= WAIT_MAX.as_micros() as u64
    }
}

impl Drop for WaitingGuard<'_> {
    fn drop(&mut self) {
        self.0.waiting_gauge.set((self.0.waiting.fetch_sub(1, Ordering::Relaxed) - 1) as f64);
    }
}

impl Drop for SearchPermit {
    fn drop(&mut self) {
        self.queue.record_duration(self.started_at.elapsed());
    }
}

#[cfg(test)]
mod tests {
    use futures_util::FutureExt;

    use super::*;

    const MS: Duration = Duration::from_millis(1);

    /// A queue with searches of this duration.
    fn queue(at_a_time: usize, took: Duration) -> Queue {
        let queue = Queue::new(at_a_time);
        (0..100).for_each(|_| queue.record_duration(took));
        queue
    }

    #[tokio::test]
    async fn searches_that_would_wait_too_long_are_rejected_immediately() {
        let queue = queue(1, 40 * MS);
        let _in_work = queue.acquire().await.expect("the queue is empty");
        let mut waiting: Vec<_> = (0..5).map(|_| Box::pin(queue.acquire())).collect();
        assert!(waiting.iter_mut().all(|one| one.as_mut().now_or_never().is_none()), "five searches of 40 ms fit");
        assert!(matches!(queue.acquire().now_or_never(), Some(Err(SearchError::Overloaded))));
        drop(waiting.pop());
        assert!(queue.acquire().now_or_never().is_none(), "a finished search frees its slot");
    }

    #[tokio::test]
    async fn searches_that_have_waited_too_long_are_rejected() {
        let queue = queue(1, MS);
        let _never_done = queue.acquire().await.expect("the queue is empty");
        let began = Instant::now();
        assert!(matches!(queue.acquire().await, Err(SearchError::Overloaded)));
        assert!(began.elapsed() >= WAIT_MAX);
    }

    #[tokio::test]
    async fn a_faster_queue_admits_more_searches() {
        let queue = queue(2, 1_000 * MS);
        let _in_work = [queue.acquire().await, queue.acquire().await];
        assert!(matches!(queue.acquire().now_or_never(), Some(Err(SearchError::Overloaded))));
        (0..100).for_each(|_| queue.record_duration(MS));
        assert!(queue.acquire().now_or_never().is_none());
    }

    #[tokio::test]
    async fn a_permit_is_held_until_the_work_ends() {
        let queue = queue(1, MS);
        let turn = queue.acquire().await.expect("the queue is empty");
        let (done, wait) = std::sync::mpsc::channel();
        let work = tokio::task::spawn_blocking(move || {
            wait.recv().expect("the test sends a value");
            drop(turn);
        });
        assert!(queue.acquire().now_or_never().is_none(), "the search continues");
        done.send(()).expect("the search is waiting");
        work.await.expect("the thread does not panic");
        assert!(queue.acquire().await.is_ok());
    }
}
