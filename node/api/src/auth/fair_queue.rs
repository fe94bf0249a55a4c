//! The queue for password hashing: a few permits, and a fair order for those who wait for one.
//!
//! Addresses take turns, and within an address the order of arrival counts. Many clients behind one address, or a
//! program that guesses passwords, therefore delay only themselves. A waiter takes no more memory than the request
//! itself.

use std::collections::{BTreeMap, VecDeque};
use std::net::IpAddr;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use argon2::Block;
use tokio::sync::oneshot;

/// Weight of the moving average: each measurement counts for one part in this many.
const SMOOTHING: u32 = 8;

#[derive(Clone)]
pub(super) struct FairQueue(Arc<Inner>);

struct Inner {
    permits: usize,
    /// The most that may wait.
    waiting_max: usize,
    state: Mutex<State>,
}

#[derive(Default)]
struct State {
    free: usize,
    /// By address and in the order of arrival.
    waiting: BTreeMap<IpAddr, VecDeque<Waiter>>,
    /// The addresses in `waiting`, in the order of their turns.
    turns: VecDeque<IpAddr>,
    count: usize,
    next_number: u64,
    /// The average time for which a permit is held.
    average: Duration,
}

struct Waiter {
    number: u64,
    sender: oneshot::Sender<Permit>,
}

/// The queue is full.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct QueueFull;

/// Dropping it passes it on to the next waiter.
pub(super) struct Permit {
    /// The memory for hashes. It is passed on while others wait, because the system takes a while to provide it.
    pub memory: Vec<Block>,
    /// `None` once the permit was returned.
    queue: Option<FairQueue>,
    since: Instant,
}

impl FairQueue {
    pub fn new(permits: usize, waiting_max: usize) -> Self {
        FairQueue(Arc::new(Inner {
            permits,
            waiting_max,
            state: Mutex::new(State { free: permits, ..State::default() }),
        }))
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.0.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Waits for a permit. Dropping the future leaves the queue.
    pub async fn join(&self, address: IpAddr) -> Result<Permit, QueueFull> {
        let (receiver, _remove) = {
            let mut state = self.state();
            if state.free > 0 {
                state.free -= 1;
                return Ok(self.permit(Vec::new()));
            }
            if state.count >= self.0.waiting_max && !state.make_room(address) {
                return Err(QueueFull);
            }
            let (sender, receiver) = oneshot::channel();
            (receiver, RemoveOnDrop { queue: self, address, number: state.add(address, sender) })
        };
        receiver.await.map_err(|_removed| QueueFull)
    }

    fn permit(&self, memory: Vec<Block>) -> Permit {
        Permit { memory, queue: Some(self.clone()), since: Instant::now() }
    }

    /// The longest expected wait of a new request.
    pub fn estimated_wait(&self) -> Duration {
        let state = self.state();
        match state.free {
            0 => state.average.saturating_mul(u32::try_from(state.count / self.0.permits + 1).unwrap_or(u32::MAX)),
            _ => Duration::ZERO,
        }
    }

    pub fn waiting(&self) -> usize {
        self.state().count
    }
}

impl State {
    fn add(&mut self, address: IpAddr, sender: oneshot::Sender<Permit>) -> u64 {
        let (number, waiting) = (self.next_number, self.waiting.entry(address).or_default());
        if waiting.is_empty() {
            self.turns.push_back(address);
        }
        waiting.push_back(Waiter { number, sender });
        self.next_number += 1;
        self.count += 1;
        number
    }

    /// Removes and returns the next waiter.
    fn take_next(&mut self) -> Option<Waiter> {
        let address = self.turns.pop_front()?;
        let waiting = self.waiting.get_mut(&address)?;
        let next = waiting.pop_front();
        match waiting.is_empty() {
            true => drop(self.waiting.remove(&address)),
            false => self.turns.push_back(address),
        }
        self.count -= 1;
        next
    }

    /// Removes a waiter. Has no effect if it has got its permit.
    fn remove(&mut self, address: IpAddr, number: u64) {
        let Some(waiting) = self.waiting.get_mut(&address) else { return };
        let Ok(at) = waiting.binary_search_by_key(&number, |one| one.number) else { return };
        waiting.remove(at);
        self.count -= 1;
        if waiting.is_empty() {
            self.waiting.remove(&address);
            self.turns.retain(|other| *other != address);
        }
    }

    /// Makes room in a full queue: removes the last waiter of the address with the most, unless `address` has as many.
    fn make_room(&mut self, address: IpAddr) -> bool {
        let own = self.waiting.get(&address).map_or(0, VecDeque::len);
        let groups = self.waiting.iter().filter(|(_, waiting)| waiting.len() > own + 1);
        let largest = groups.max_by_key(|(_, waiting)| waiting.len());
        let last = largest.and_then(|(other, waiting)| Some((*other, waiting.back()?.number)));
        let Some((other, number)) = last else { return false };
        self.remove(other, number);
        true
    }
}

/// Removes a waiter from the queue when it is dropped.
struct RemoveOnDrop<'a> {
    queue: &'a FairQueue,
    address: IpAddr,
    number: u64,
}

impl Drop for RemoveOnDrop<'_> {
    fn drop(&mut self) {
        self.queue.state().remove(self.address, self.number);
    }
}

impl Drop for Permit {
    fn drop(&mut self) {
        let Some(queue) = self.queue.take() else { return };
        let mut memory = std::mem::take(&mut self.memory);
        let mut state = queue.state();
        let took = self.since.elapsed();
        let is_first = state.average.is_zero();
        state.average = if is_first { took } else { (state.average * (SMOOTHING - 1) + took) / SMOOTHING };
        while let Some(next) = state.take_next() {
            let Err(mut permit) = next.sender.send(queue.permit(memory)) else { return };
            // It has just stopped waiting.
            permit.queue = None;
            memory = std::mem::take(&mut permit.memory);
        }
        state.free += 1;
        drop(state);
        // The memory is given back without the lock.
        drop(memory);
    }
}

#[cfg(test)]
mod tests {
    use std::pin::pin;

    use futures_util::future::join_all;
    use futures_util::poll;

    use super::*;

    fn address(last: u8) -> IpAddr {
        IpAddr::from([192, 0, 2, last])
    }

    #[tokio::test]
    async fn addresses_take_turns() {
        let queue = FairQueue::new(1, 100);
        let first = queue.join(address(1)).await.expect("a permit is free");
        let order = Mutex::new(Vec::new());
        let requests = [1, 1, 1, 2, 3, 2].into_iter().enumerate().map(async |(number, last)| {
            let _permit = queue.join(address(last)).await.expect("the queue is not full");
            order.lock().expect("no panic while locked").push(number);
        });
        let mut requests = pin!(join_all(requests));
        assert!(poll!(&mut requests).is_pending());
        assert_eq!(queue.waiting(), 6);
        drop(first);
        requests.await;
        assert_eq!(*order.lock().expect("no panic while locked"), [0, 3, 4, 1, 5, 2]);
        assert_eq!((queue.waiting(), queue.estimated_wait()), (0, Duration::ZERO));
    }

    #[tokio::test]
    async fn one_that_leaves_is_skipped() {
        let queue = FairQueue::new(1, 100);
        let permit = queue.join(address(1)).await.expect("a permit is free");
        {
            let mut leaves = pin!(queue.join(address(1)));
            assert!(poll!(&mut leaves).is_pending());
        }
        assert_eq!(queue.waiting(), 0);
        let mut chosen = Box::pin(queue.join(address(2)));
        let mut waits = pin!(queue.join(address(3)));
        assert!(poll!(&mut chosen).is_pending() && poll!(&mut waits).is_pending());
        // It gets the permit, and is dropped before it notices.
        drop(permit);
        drop(chosen);
        assert!(poll!(&mut waits).is_ready());
    }

    #[tokio::test]
    async fn in_a_full_queue_the_largest_group_gives_way() {
        let queue = FairQueue::new(1, 3);
        let _permit = queue.join(address(1)).await.expect("a permit is free");
        let mut group: Vec<_> = (0..3).map(|_| Box::pin(queue.join(address(1)))).collect();
        for one in &mut group {
            assert!(poll!(one).is_pending());
        }
        assert!(matches!(queue.join(address(1)).await, Err(QueueFull)));
        let mut other = pin!(queue.join(address(2)));
        assert!(poll!(&mut other).is_pending());
        let last = group.pop().expect("there are three");
        assert!(matches!(last.await, Err(QueueFull)));
        assert_eq!(queue.waiting(), 3);
        // The first address has two waiters, and the second would have as many.
        assert!(matches!(queue.join(address(2)).await, Err(QueueFull)));
    }

    #[tokio::test]
    async fn memory_is_kept_while_others_wait() {
        let queue = FairQueue::new(1, 3);
        let mut permit = queue.join(address(1)).await.expect("a permit is free");
        permit.memory = vec![Block::new(); 7];
        let mut next = pin!(queue.join(address(2)));
        assert!(poll!(&mut next).is_pending());
        drop(permit);
        let next = next.await.expect("its turn has come");
        assert_eq!(next.memory.len(), 7);
        drop(next);
        assert!(queue.join(address(3)).await.expect("a permit is free").memory.is_empty());
    }
}
