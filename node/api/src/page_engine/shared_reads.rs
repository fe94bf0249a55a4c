//! Linearizable reads for requests that can wait a moment.
//!
//! The rounds of consensus follow each other without a pause, so on a fast network nearly every click of a crowd would get
//! one of its own, which costs more than the rest of the click. Here a round waits until it is worth it.

use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use tokio::sync::{Notify, OnceCell};
use tokio::time::{Instant, timeout_at};

/// A round starts this long after the one before, or as soon as it has so many readers.
const INTERVAL: Duration = Duration::from_millis(50);
const ENOUGH_READERS: usize = 96;

pub struct SharedReads<T> {
    /// The round that has not started yet.
    next: Mutex<Arc<Round<T>>>,
}

struct Round<T> {
    due_at: Instant,
    readers: AtomicUsize,
    has_enough: Notify,
    result: OnceCell<T>,
}

impl<T> Round<T> {
    fn new(due_at: Instant) -> Arc<Self> {
        Arc::new(Round { due_at, readers: AtomicUsize::new(0), has_enough: Notify::new(), result: OnceCell::new() })
    }
}

impl<T: Clone> SharedReads<T> {
    pub fn new() -> Self {
        SharedReads { next: Mutex::new(Round::new(Instant::now())) }
    }

    /// The result of a `read` that has started after this call. If the reader who runs it goes away, another takes over.
    pub async fn join<F: Future<Output = T>>(&self, read: impl FnOnce() -> F) -> T {
        let round = self.next().clone();
        if round.readers.fetch_add(1, Ordering::Relaxed) + 1 == ENOUGH_READERS {
            round.has_enough.notify_one();
        }

        let run = || async {
            let _is_due = timeout_at(round.due_at, round.has_enough.notified()).await;
            self.close(&round);
            read().await
        };
        round.result.get_or_init(run).await.clone()
    }

    fn close(&self, round: &Arc<Round<T>>) {
        let mut next = self.next();
        if Arc::ptr_eq(&next, round) {
            *next = Round::new(Instant::now() + INTERVAL);
        }
    }

    fn next(&self) -> MutexGuard<'_, Arc<Round<T>>> {
        self.next.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[cfg(test)]
mod tests {
    use std::future::{pending, ready};

    use futures_util::future::join_all;

    use super::*;

    #[tokio::test]
    async fn enough_readers_share_one_read_without_waiting() {
        let reads = SharedReads { next: Mutex::new(Round::new(Instant::now() + Duration::from_secs(86_400))) };
        let results = join_all((0..ENOUGH_READERS).map(|number| reads.join(move || ready(number)))).await;
        assert_eq!(results, [results[0]; ENOUGH_READERS]);
    }

    #[tokio::test]
    async fn nobody_joins_a_read_that_has_started() {
        let reads = SharedReads::new();
        let started = Notify::new();
        let hanging = reads.join(|| {
            started.notify_one();
            pending::<u32>()
        });
        let later = async {
            started.notified().await;
            reads.join(|| ready(2)).await
        };
        assert_eq!(tokio::select! { result = hanging => result, result = later => result }, 2);
    }
}
