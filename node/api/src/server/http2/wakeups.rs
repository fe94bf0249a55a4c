//! Lets a connection and its requests wake each other within one turn of their task.
//!
//! A response passes between the two several times. Through the runtime, each step would wait behind all other tasks, and
//! find the connection's memory gone from the CPU's caches.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::task::{Context, Poll, Wake, Waker};

use futures_util::task::AtomicWaker;

/// After so many rounds, other tasks get their turn.
const ROUNDS_MAX: usize = 4;

pub(super) struct Wakeups {
    connection: Arc<Part>,
    requests: Arc<Part>,
    connection_waker: Waker,
    requests_waker: Waker,
}

/// What one round polls with.
pub(super) struct Round<'a> {
    /// Whether the connection has anything to do. Polling it is expensive.
    pub is_connection_woken: bool,
    pub connection: Context<'a>,
    pub requests: Context<'a>,
}

struct Part {
    is_woken: AtomicBool,
    /// Empty during the task's turn.
    task: Arc<AtomicWaker>,
}

impl Wake for Part {
    fn wake(self: Arc<Self>) {
        self.wake_by_ref();
    }

    fn wake_by_ref(self: &Arc<Self>) {
        self.is_woken.store(true, Ordering::SeqCst);
        self.task.wake();
    }
}

impl Wakeups {
    pub fn new() -> Self {
        let task = Arc::new(AtomicWaker::new());
        let connection = Arc::new(Part { is_woken: AtomicBool::new(true), task: task.clone() });
        let requests = Arc::new(Part { is_woken: AtomicBool::new(true), task });
        Wakeups {
            connection_waker: connection.clone().into(),
            requests_waker: requests.clone().into(),
            connection,
            requests,
        }
    }

    /// Calls `advance` until it is ready, or has woken nothing.
    pub fn poll<T>(&self, context: &Context<'_>, mut advance: impl FnMut(Round<'_>) -> Poll<T>) -> Poll<T> {
        let task = &self.connection.task;
        task.take();
        for _ in 0..ROUNDS_MAX {
            self.requests.is_woken.store(false, Ordering::SeqCst);
            let advanced = advance(Round {
                is_connection_woken: self.connection.is_woken.swap(false, Ordering::SeqCst),
                connection: Context::from_waker(&self.connection_waker),
                requests: Context::from_waker(&self.requests_waker),
            });
            if advanced.is_ready() {
                return advanced;
            }
            if !self.is_woken() {
                break;
            }
        }

        // A wake-up from another thread either finds the task's waker, or is seen here.
        task.register(context.waker());
        if self.is_woken() {
            task.wake();
        }
        Poll::Pending
    }

    fn is_woken(&self) -> bool {
        self.connection.is_woken.load(Ordering::SeqCst) || self.requests.is_woken.load(Ordering::SeqCst)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parts_wake_each_other_at_once_and_the_task_only_after_its_turn() {
        let task = Arc::new(Part { is_woken: AtomicBool::new(false), task: Arc::default() });
        let waker = Waker::from(task.clone());
        let wakeups = Wakeups::new();
        // Returns for each round whether the connection was woken, and then whether the task was.
        let turn = |mut steps: usize| {
            let mut rounds = Vec::new();
            let _pending = wakeups.poll(&Context::from_waker(&waker), |round| {
                rounds.push(round.is_connection_woken);
                if steps > 0 {
                    steps -= 1;
                    round.connection.waker().wake_by_ref();
                }
                Poll::<()>::Pending
            });
            (rounds, task.is_woken.swap(false, Ordering::SeqCst))
        };
        assert_eq!(turn(0), (vec![true], false));

        wakeups.requests_waker.wake_by_ref();
        assert!(task.is_woken.swap(false, Ordering::SeqCst));
        assert_eq!(turn(1), (vec![false, true], false));

        assert_eq!(turn(usize::MAX), (vec![false, true, true, true], true), "a busy connection has to yield");
    }
}
