//! Turns at a limited service that creators share, such as the mail relay or Stripe's rate limit.
//!
//! Each key has its own queue, and the keys are served in rotation. So a short queue waits for one item of a long one at
//! a time, and a queue that is alone gets the whole service.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use tokio::sync::oneshot;

/// Keys take turns, and within a key the lowest item goes first.
pub struct Turns<K, T> {
    /// No queue in here is empty.
    queues: BTreeMap<K, Queue<T>>,
    /// The keys by their places, with the next one first.
    rotation: BTreeMap<u64, K>,
    last_place: u64,
}

struct Queue<T> {
    place: u64,
    items: BTreeSet<T>,
}

impl<K, T> Default for Turns<K, T> {
    fn default() -> Self {
        Turns { queues: BTreeMap::new(), rotation: BTreeMap::new(), last_place: 0 }
    }
}

impl<K: Copy + Ord, T: Copy + Ord> Turns<K, T> {
    pub fn is_empty(&self) -> bool {
        self.queues.is_empty()
    }

    pub fn push(&mut self, key: K, item: T) {
        let queue = self.queues.entry(key).or_insert_with(|| {
            self.last_place += 1;
            self.rotation.insert(self.last_place, key);
            Queue { place: self.last_place, items: BTreeSet::new() }
        });
        queue.items.insert(item);
    }

    /// Removes an item without using up the turn of its key.
    pub fn remove(&mut self, key: K, item: T) {
        let Some(queue) = self.queues.get_mut(&key) else { return };
        queue.items.remove(&item);
        if queue.items.is_empty() {
            self.rotation.remove(&queue.place);
            self.queues.remove(&key);
        }
    }

    /// Moves a key behind all others.
    pub fn end_turn(&mut self, key: K) {
        let Some(queue) = self.queues.get_mut(&key) else { return };
        self.rotation.remove(&queue.place);
        self.last_place += 1;
        queue.place = self.last_place;
        self.rotation.insert(queue.place, key);
    }

    pub fn pop(&mut self) -> Option<(K, T)> {
        self.pop_where(|_, _| true)
    }

    /// Removes the next item that is ready. The keys that are passed over keep their places.
    pub fn pop_where(&mut self, mut is_ready: impl FnMut(K, T) -> bool) -> Option<(K, T)> {
        let (key, item) = self.rotation.values().find_map(|key| {
            let item = self.queues[key].items.iter().find(|item| is_ready(*key, **item))?;
            Some((*key, *item))
        })?;

        self.remove(key, item);
        self.end_turn(key);
        Some((key, item))
    }

    /// The next `limit` items of the keys that are ready, in the order in which they would be popped.
    pub fn peek(&self, limit: usize, mut is_ready: impl FnMut(K) -> bool) -> Vec<(K, T)> {
        let keys = self.rotation.values().filter(|key| is_ready(**key)).take(limit);
        let mut round: VecDeque<_> = keys.map(|key| (*key, self.queues[key].items.iter())).collect();

        let mut next = Vec::new();
        while next.len() < limit
            && let Some((key, mut items)) = round.pop_front()
        {
            if let Some(item) = items.next() {
                next.push((key, *item));
                round.push_back((key, items));
            }
        }
        next
    }
}

/// A semaphore at which keys take turns. The tasks of one key are served in the order of their arrival.
pub struct Permits<K>(Arc<Mutex<Pool<K>>>);

struct Pool<K> {
    available: usize,
    tickets: Turns<K, u64>,
    /// Dropping a ticket's sender wakes its task, which then has a permit.
    waiting: BTreeMap<u64, oneshot::Sender<()>>,
    last_ticket: u64,
}

/// It goes to the next in turn when it is dropped.
pub struct Permit<K: Copy + Ord> {
    pool: Arc<Mutex<Pool<K>>>,
    key: K,
    ticket: u64,
}

impl<K: Copy + Ord> Permits<K> {
    pub fn new(available: usize) -> Self {
        let pool = Pool { available, tickets: Turns::default(), waiting: BTreeMap::new(), last_ticket: 0 };
        Permits(Arc::new(Mutex::new(pool)))
    }

    pub fn available(&self) -> usize {
        lock(&self.0).available
    }

    pub fn waiting(&self) -> usize {
        lock(&self.0).waiting.len()
    }

    /// Waits for a permit. A future that is dropped leaves the queue.
    pub async fn acquire(&self, key: K) -> Permit<K> {
        let (permit, granted) = {
            let mut pool = lock(&self.0);
            pool.last_ticket += 1;
            let permit = Permit { pool: self.0.clone(), key, ticket: pool.last_ticket };
            if pool.available > 0 {
                pool.available -= 1;
                return permit;
            }

            let (grant, granted) = oneshot::channel();
            pool.tickets.push(key, permit.ticket);
            pool.waiting.insert(permit.ticket, grant);
            (permit, granted)
        };

        granted.await.ok();
        permit
    }
}

impl<K: Copy + Ord> Drop for Permit<K> {
    fn drop(&mut self) {
        let mut pool = lock(&self.pool);
        let sender = pool.waiting.remove(&self.ticket);
        if sender.is_some() {
            pool.tickets.remove(self.key, self.ticket);
            return;
        }

        let Some((_, next)) = pool.tickets.pop() else {
            pool.available += 1;
            return;
        };
        let grant = pool.waiting.remove(&next);
        drop(pool);
        drop(grant);
    }
}

fn lock<K>(pool: &Mutex<Pool<K>>) -> MutexGuard<'_, Pool<K>> {
    pool.lock().unwrap_or_else(PoisonError::into_inner)
}

#[cfg(test)]
mod tests {
    use futures_util::FutureExt;

    use super::*;

    fn star_and_potter() -> Turns<&'static str, char> {
        let mut turns = Turns::default();
        "dcba".chars().for_each(|item| turns.push("star", item));
        "xy".chars().for_each(|item| turns.push("potter", item));
        turns
    }

    fn letters(items: impl IntoIterator<Item = (&'static str, char)>) -> String {
        items.into_iter().map(|(_, item)| item).collect()
    }

    #[test]
    fn keys_take_turns_and_ranks_count_within_a_key() {
        let mut turns = star_and_potter();
        assert_eq!(letters(turns.peek(5, |_| true)), "axbyc");
        assert_eq!(letters(turns.peek(5, |key| key == "potter")), "xy");
        assert_eq!(letters(std::iter::from_fn(|| turns.pop())), "axbycd");
        assert!(turns.is_empty());
    }

    #[test]
    fn a_key_that_is_passed_over_keeps_its_place() {
        let mut turns = star_and_potter();
        assert_eq!(turns.pop_where(|key, _| key == "potter"), Some(("potter", 'x')));
        turns.remove("star", 'a');
        assert_eq!(letters(turns.peek(9, |_| true)), "bycd");
    }

    #[tokio::test]
    async fn permits_go_by_turns_and_none_is_lost_to_a_task_that_gives_up() {
        let permits = Permits::new(1);
        let first = permits.acquire("star").await;
        let mut tasks = ["star", "star", "potter"].map(|key| Box::pin(permits.acquire(key)));
        assert!(tasks.iter_mut().all(|task| task.now_or_never().is_none()));
        let [granted, still_waiting, potter] = tasks;

        drop(first);
        drop(granted);
        let permit = potter.now_or_never().expect("it is her turn");
        drop(still_waiting);
        assert_eq!((permits.available(), permits.waiting()), (0, 0));

        drop(permit);
        assert_eq!(permits.available(), 1);
    }
}
