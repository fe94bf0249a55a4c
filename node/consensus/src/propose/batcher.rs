//! Hands commands from their callers to the task that submits batches, and decides when a batch leaves.
//!
//! The callers append to one queue, and the task is woken once for each batch. A channel would cost a permit and a
//! receive operation for each command.

use std::sync::atomic::Ordering;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use metrics::Gauge;
use tokio::runtime::Handle;
use tokio::sync::{Notify, Semaphore};
use tokio::time::{Instant, sleep, timeout};

use super::lane::Lane;
use super::queue::Queue;
use super::submitter::Submitter;
use super::{Item, WritePathLimits};

/// The longest that a batch waits for the callers of the last one.
const MAX_BATCH_DELAY: Duration = Duration::from_millis(1);
/// The longest that it then waits while the callers' threads are busy, and how often it looks at them. Tokio rounds the latter
/// up to the next millisecond.
const MAX_BUSY_DELAY: Duration = Duration::from_millis(4);
const BUSY_INTERVAL: Duration = Duration::from_micros(100);
/// Smaller batches are not worth waiting for.
const MIN_ITEMS_TO_WAIT_FOR: usize = 8;
/// How often late commands are refused while all batches are in flight.
const SWEEP_INTERVAL: Duration = Duration::from_millis(50);
/// While batches take longer than this, the next one may leave this long after the last.
const OVERLAP_AFTER: Duration = Duration::from_millis(100);

pub(super) fn new(limits: WritePathLimits) -> (Sender, Batcher) {
    let state = State { queue: Queue::new(limits.clone()), wake_at: usize::MAX, is_closed: false };
    let shared = Arc::new(Shared { state: Mutex::new(state), woken: Notify::new() });
    let queue_gauge = metrics::gauge!("livedrop_propose_queue_commands");
    (Sender(shared.clone()), Batcher { shared, limits, queue_gauge, last_batch_len: 1 })
}

struct Shared {
    state: Mutex<State>,
    woken: Notify,
}

struct State {
    queue: Queue,
    /// The batcher waits until the queue has this many items.
    wake_at: usize,
    /// The sender or the batcher is gone.
    is_closed: bool,
}

impl Shared {
    fn lock(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Waits until the queue has this many items. Returns `false` if it never will, because the sender is gone.
    async fn wait_for_items(&self, items: usize) -> bool {
        loop {
            {
                let mut state = self.lock();
                if state.queue.items() >= items {
                    return true;
                }
                if state.is_closed {
                    return false;
                }
                state.wake_at = items;
            }
            self.woken.notified().await;
        }
    }
}

/// The callers' half. Dropping it ends the batcher.
pub(super) struct Sender(Arc<Shared>);

impl Sender {
    /// Queues an item. Returns `false` if the queue refuses it, or has no batcher.
    pub(super) fn push(&self, lane: Lane, item: Item) -> bool {
        let mut state = self.0.lock();
        if state.is_closed || !state.queue.push(lane, item) {
            return false;
        }

        if state.queue.items() >= state.wake_at {
            state.wake_at = usize::MAX;
            drop(state);
            self.0.woken.notify_one();
        }
        true
    }
}

impl Drop for Sender {
    fn drop(&mut self) {
        self.0.lock().is_closed = true;
        self.0.woken.notify_one();
    }
}

/// The receiving half.
pub(super) struct Batcher {
    shared: Arc<Shared>,
    limits: WritePathLimits,
    queue_gauge: Gauge,
    last_batch_len: usize,
}

impl Batcher {
    /// Takes batches from the queue and submits them, until the sender is gone.
    pub(super) async fn run(mut self, submitter: Arc<Submitter>) {
        let in_flight = Arc::new(Semaphore::new(self.limits.in_flight));
        let mut last_left_at = Instant::now();
        loop {
            // The permit is acquired first, so that commands accumulate while all batches are in flight.
            let permit = timeout(SWEEP_INTERVAL, in_flight.clone().acquire_owned()).await.ok();
            let late = {
                let queue = &mut self.shared.lock().queue;
                queue.set_leaderless_at(submitter.leaderless_at());
                queue.take_late(Instant::now(), submitter.round())
            };
            submitter.refuse_queued(late);

            let under_way = submitter.commands_under_way.load(Ordering::Relaxed);
            if permit.is_none() && !self.may_overlap(submitter.round(), last_left_at.elapsed(), under_way) {
                continue;
            }

            if !self.shared.wait_for_items(1).await {
                return;
            }
            self.wait_for_batch().await;
            self.wait_while(|| is_saturated(&submitter.caller_runtime)).await;
            let items = self.take_batch();
            let commands = items.iter().map(Item::commands).sum();
            submitter.commands_under_way.fetch_add(commands, Ordering::Relaxed);
            last_left_at = Instant::now();

            let submitter = submitter.clone();
            tokio::spawn(async move {
                submitter.submit(items).await;
                submitter.commands_under_way.fetch_sub(commands, Ordering::Relaxed);
                drop(permit);
            });
        }
    }

    /// Whether a batch may leave beside those in flight.
    ///
    /// With slow disks or distant nodes, a command would otherwise wait for one batch here and for another on the leader,
    /// and miss its deadline on an idle cluster. Together they must fit into one batch, so that an overload stays in the
    /// queue, where it can be ordered and refused.
    fn may_overlap(&self, round: Duration, since_last: Duration, commands_under_way: usize) -> bool {
        if round <= OVERLAP_AFTER || since_last < OVERLAP_AFTER {
            return false;
        }

        let waiting = self.shared.lock().queue.commands();
        waiting > 0 && commands_under_way + waiting <= self.limits.batch_commands
    }

    /// Returns when the queue is as long as the previous batch, or after a short timeout.
    ///
    /// Callers that received their outcomes together tend to send their next commands together, but not at exactly the
    /// same time. If a batch left with the first of them, the others would wait for another round (group commit, like
    /// PostgreSQL's `commit_siblings`). At low load nothing waits, and neither does a batch that is already half
    /// complete, because then commands arrive independently of the outcomes.
    async fn wait_for_batch(&self) {
        if self.last_batch_len < MIN_ITEMS_TO_WAIT_FOR {
            return;
        }

        let missing = self.last_batch_len.saturating_sub(self.shared.lock().queue.items());
        if missing <= self.last_batch_len / 2 {
            return;
        }

        let _late = timeout(MAX_BATCH_DELAY, self.shared.wait_for_items(self.last_batch_len)).await;
    }

    /// Lets the batch grow for a moment while its callers are too busy to act on an outcome anyway. Most of what an entry costs
    /// does not depend on its size, so fewer entries leave them more CPU time.
    async fn wait_while(&self, are_callers_busy: impl Fn() -> bool) {
        if self.last_batch_len < MIN_ITEMS_TO_WAIT_FOR {
            return;
        }

        let latest = Instant::now() + MAX_BUSY_DELAY;
        let has_room = || self.shared.lock().queue.commands() < self.limits.batch_commands;
        while are_callers_busy() && has_room() && Instant::now() < latest {
            sleep(BUSY_INTERVAL).await;
        }
    }

    pub(super) fn take_batch(&mut self) -> Vec<Item> {
        let mut state = self.shared.lock();
        state.wake_at = usize::MAX;
        let items = state.queue.take_batch();

        self.queue_gauge.set(state.queue.commands() as f64);
        self.last_batch_len = items.len();
        items
    }
}

/// Whether no thread of the runtime waits for work.
fn is_saturated(runtime: &Handle) -> bool {
    let metrics = runtime.metrics();
    // A thread counts each time that it parks or is unparked, so an odd count means that it is parked.
    (0..metrics.num_workers()).all(|worker| metrics.worker_park_unpark_count(worker).is_multiple_of(2))
}

impl Drop for Batcher {
    /// Drops the items too: otherwise their callers would wait forever.
    fn drop(&mut self) {
        let mut state = self.shared.lock();
        state.is_closed = true;
        let left = std::mem::replace(&mut state.queue, Queue::new(self.limits.clone()));
        drop(state);
        drop(left);
    }
}

#[cfg(test)]
mod tests {
    use std::pin::pin;

    use futures_util::poll;
    use tokio::sync::oneshot;

    use super::super::Responder;
    use super::super::tests::{MS, item, limits};
    use super::*;

    fn push(sender: &Sender, items: usize) {
        for _ in 0..items {
            assert!(sender.push(Lane::Other, item("a", Instant::now())));
        }
    }

    #[tokio::test]
    async fn a_batch_waits_until_it_is_as_large_as_the_previous_one() {
        let (sender, mut batcher) = new(limits(100, 100));
        push(&sender, 20);
        assert_eq!(batcher.take_batch().len(), 20);

        push(&sender, 9);
        let mut wait = pin!(batcher.wait_for_batch());
        assert!(poll!(&mut wait).is_pending());
        push(&sender, 11);
        assert!(poll!(&mut wait).is_ready());
    }

    #[tokio::test]
    async fn a_batch_waits_only_briefly_and_only_if_most_of_a_large_one_is_missing() {
        let (sender, mut batcher) = new(limits(100, 100));
        for (items, waits) in [(1, false), (1, false), (20, false), (10, false), (3, true), (1, false)] {
            push(&sender, items);
            assert_eq!(poll!(pin!(batcher.wait_for_batch())).is_pending(), waits, "{items}");
            batcher.wait_for_batch().await;
            assert_eq!(batcher.take_batch().len(), items);
        }
    }

    #[tokio::test]
    async fn a_batch_waits_for_busy_callers_only_under_load_and_while_it_has_room() {
        let (sender, mut batcher) = new(limits(50, 100));
        for (items, is_busy, waits) in [(20, true, false), (20, false, false), (20, true, true), (50, true, false)] {
            push(&sender, items);
            assert_eq!(poll!(pin!(batcher.wait_while(|| is_busy))).is_pending(), waits, "{items}");
            batcher.wait_while(|| is_busy).await;
            assert_eq!(batcher.take_batch().len(), items);
        }
    }

    #[test]
    fn batches_overlap_on_a_slow_cluster_unless_it_is_overloaded() {
        let (sender, batcher) = new(limits(10, 100));
        push(&sender, 4);

        assert!(batcher.may_overlap(400 * MS, 100 * MS, 6));
        assert!(!batcher.may_overlap(400 * MS, 100 * MS, 7));
        assert!(!batcher.may_overlap(5 * MS, 900 * MS, 1), "commands keep their order during an election");
    }

    #[tokio::test]
    async fn without_a_sender_the_batcher_ends_after_the_last_item() {
        let (sender, mut batcher) = new(limits(100, 100));
        push(&sender, 2);
        drop(sender);

        assert!(batcher.shared.wait_for_items(1).await);
        assert_eq!(batcher.take_batch().len(), 2);
        assert!(!batcher.shared.wait_for_items(1).await);
    }

    #[tokio::test]
    async fn without_a_batcher_items_are_refused_or_dropped() {
        let (sender, batcher) = new(limits(100, 100));
        let (caller, outcome) = oneshot::channel();
        assert!(sender.push(Lane::Other, Item { responder: Responder::Caller(caller), ..item("a", Instant::now()) }));

        drop(batcher);
        assert!(outcome.await.is_err(), "its caller does not wait any longer");
        assert!(!sender.push(Lane::Other, item("a", Instant::now())));
    }
}
