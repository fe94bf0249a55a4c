//! Polls a connection until its parts have stopped waking each other.
//!
//! A request wakes the connection to write its response, and the connection wakes the request when it has. Through the
//! runtime, each of these would queue the task again and wake another thread to steal it.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::task::{Context, Poll, Wake, Waker};

use futures_util::task::AtomicWaker;

/// Polls in a row before other tasks get their turn. A request with a response in one piece takes three.
const ROUNDS_MAX: usize = 4;

pub(super) struct Settle {
    signal: Arc<Signal>,
    waker: Waker,
}

#[derive(Default)]
struct Signal {
    woken: AtomicBool,
    /// Empty while the task runs.
    task: AtomicWaker,
}

impl Wake for Signal {
    fn wake(self: Arc<Self>) {
        self.wake_by_ref();
    }

    fn wake_by_ref(self: &Arc<Self>) {
        self.woken.store(true, Ordering::SeqCst);
        self.task.wake();
    }
}

impl Settle {
    pub fn new() -> Self {
        let signal = Arc::<Signal>::default();
        Settle { waker: signal.clone().into(), signal }
    }

    pub fn poll<T>(&self, task: &Context<'_>, mut poll: impl FnMut(&mut Context<'_>) -> Poll<T>) -> Poll<T> {
        let Signal { woken, task: waiting } = &*self.signal;
        woken.swap(false, Ordering::SeqCst);
        for _ in 0..ROUNDS_MAX {
            if let ready @ Poll::Ready(_) = poll(&mut Context::from_waker(&self.waker)) {
                return ready;
            }
            if !woken.swap(false, Ordering::SeqCst) {
                waiting.register(task.waker());
                if !woken.load(Ordering::SeqCst) {
                    return Poll::Pending;
                }
            }
        }
        task.waker().wake_by_ref();
        Poll::Pending
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_task_is_woken_only_for_what_is_left_after_its_turn() {
        for (own_wakes, is_left) in [(0, false), (ROUNDS_MAX - 1, false), (ROUNDS_MAX, true)] {
            let (task, settle, mut polls) = (Settle::new(), Settle::new(), 0);
            let poll = settle.poll(&Context::from_waker(&task.waker), |context| {
                polls += 1;
                if polls <= own_wakes {
                    context.waker().wake_by_ref();
                }
                Poll::<()>::Pending
            });
            assert_eq!((poll, polls), (Poll::Pending, ROUNDS_MAX.min(own_wakes + 1)));
            assert_eq!(task.signal.woken.load(Ordering::SeqCst), is_left);
            settle.waker.wake_by_ref();
            assert!(task.signal.woken.load(Ordering::SeqCst));
        }
    }
}
