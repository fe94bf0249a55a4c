//! How many connections a relay allows, as far as its refusals have shown, and which kind of mails gets them.
//!
//! There is no limit until the relay refuses a connection while others are open. From then on, one more is tried now and
//! then. Each kind that has mail gets one connection, and codes and receipts get the rest if they need it.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use livedrop_consensus::backoff::Backoff;
use tokio::time::Instant;

use super::pace::Priority;

/// The pauses before a connection beyond the limit is tried.
const PROBE_PAUSE_MIN: Duration = Duration::from_secs(1);
const PROBE_PAUSE_MAX: Duration = Duration::from_secs(60);
const PRIORITIES: [Priority; 3] = [Priority::Orders, Priority::News, Priority::Invitations];

/// Shared by all senders that use one relay. Cheap to clone.
#[derive(Clone)]
pub struct ConnectionLimit(Arc<Mutex<State>>);

struct State {
    /// The connections of each priority, from the attempt to open one until the decision to close it.
    held: [usize; 3],
    /// The relay still counts these.
    closing: usize,
    is_waiting: [bool; 3],
    limit: Option<usize>,
    backoff: Backoff,
    probe_at: Instant,
    /// Whether an attempt beyond the limit is under way.
    is_probing: bool,
}

/// One connection, which counts until this is dropped.
pub struct Seat {
    limit: ConnectionLimit,
    /// `None` while it is being closed.
    priority: Option<Priority>,
    is_probe: bool,
}

impl State {
    fn total(&self) -> usize {
        self.held.iter().sum::<usize>() + self.closing
    }

    /// Whether another priority waits, and has a better claim than this one has to `count` connections.
    fn is_outranked(&self, priority: Priority, count: usize) -> bool {
        let outranks = |other: Priority| match (other, self.held[other as usize]) {
            (Priority::Orders, 0) => true,
            (Priority::Orders, _) | (_, 0) => count > 1,
            _ => false,
        };
        PRIORITIES.into_iter().any(|other| other != priority && self.is_waiting[other as usize] && outranks(other))
    }
}

impl ConnectionLimit {
    pub fn new() -> Self {
        ConnectionLimit(Arc::new(Mutex::new(State {
            held: [0; 3],
            closing: 0,
            is_waiting: [false; 3],
            limit: None,
            backoff: Backoff::new(PROBE_PAUSE_MAX),
            probe_at: Instant::now(),
            is_probing: false,
        })))
    }

    /// Notes whether mails of a priority lack a connection.
    pub fn set_waiting(&self, priority: Priority, is_waiting: bool) {
        self.state().is_waiting[priority as usize] = is_waiting;
    }

    /// `None` if no connection may be opened now.
    pub fn try_take(&self, priority: Priority) -> Option<Seat> {
        let mut state = self.state();
        let mut is_probe = false;
        if let Some(limit) = state.limit {
            if state.is_outranked(priority, state.held[priority as usize] + 1) {
                return None;
            }
            is_probe = state.total() >= limit;
            if is_probe && (state.is_probing || state.closing > 0 || Instant::now() < state.probe_at) {
                return None;
            }
        }

        state.is_probing |= is_probe;
        state.held[priority as usize] += 1;
        Some(Seat { limit: self.clone(), priority: Some(priority), is_probe })
    }

    /// Whether a priority must close a connection, so that another can open one.
    pub fn must_yield(&self, priority: Priority) -> bool {
        let state = self.state();
        let is_full = state.closing == 0 && state.limit.is_some_and(|limit| state.total() >= limit);
        is_full && state.is_outranked(priority, state.held[priority as usize])
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Seat {
    /// The relay has accepted the connection.
    pub fn confirm(&mut self) {
        if std::mem::take(&mut self.is_probe) {
            let mut state = self.limit.state();
            state.is_probing = false;
            state.limit = state.limit.map(|limit| limit + 1);
        }
    }

    /// The relay has refused the connection. Returns whether there are others, so that their number may be the reason.
    pub fn refuse(self) -> bool {
        let mut state = self.limit.state();
        let others = state.total() - 1;
        if others == 0 {
            state.limit = None;
            state.backoff.reset();
            return false;
        }

        // Of several refusals at once, only the first lengthens the pause.
        let now = Instant::now();
        if state.probe_at <= now {
            state.probe_at = now + state.backoff.next_delay().max(PROBE_PAUSE_MIN);
        }
        state.limit = Some(others);
        true
    }

    pub fn begin_to_close(&mut self) {
        if let Some(priority) = self.priority.take() {
            let mut state = self.limit.state();
            state.held[priority as usize] -= 1;
            state.closing += 1;
        }
    }
}

impl Drop for Seat {
    fn drop(&mut self) {
        let mut state = self.limit.state();
        match self.priority {
            Some(priority) => state.held[priority as usize] -= 1,
            None => state.closing -= 1,
        }
        if self.is_probe {
            state.is_probing = false;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// News has four connections, and the relay has refused a fifth.
    fn full_of_news() -> (ConnectionLimit, Vec<Seat>) {
        let limit = ConnectionLimit::new();
        let mut seats: Vec<Seat> = (0..5).map(|_| limit.try_take(Priority::News).unwrap()).collect();
        assert!(seats.pop().unwrap().refuse());
        limit.set_waiting(Priority::News, true);
        limit.state().probe_at += PROBE_PAUSE_MAX;
        (limit, seats)
    }

    #[test]
    fn codes_get_all_connections_but_one_from_news() {
        let (limit, mut news) = full_of_news();
        limit.set_waiting(Priority::Orders, true);

        let mut orders = Vec::new();
        while limit.must_yield(Priority::News) {
            let mut closing = news.pop().unwrap();
            closing.begin_to_close();
            assert!(limit.try_take(Priority::Orders).is_none(), "the relay still counts it");
            drop(closing);
            assert!(limit.try_take(Priority::News).is_none(), "it is not for news");
            orders.push(limit.try_take(Priority::Orders).unwrap());
        }
        assert_eq!((orders.len(), news.len(), limit.must_yield(Priority::Orders)), (3, 1, false));
    }

    #[test]
    fn a_limit_is_tested_by_one_connection_at_a_time_and_ends_with_an_outage() {
        let (limit, seats) = full_of_news();
        assert!(limit.try_take(Priority::News).is_none());

        limit.state().probe_at = Instant::now();
        let mut fifth = limit.try_take(Priority::News).unwrap();
        assert!(limit.try_take(Priority::News).is_none());
        fifth.confirm();
        assert!(limit.try_take(Priority::News).unwrap().refuse());
        assert_eq!(limit.state().limit, Some(5));

        drop((seats, fifth));
        assert!(!limit.try_take(Priority::News).unwrap().refuse());
        assert_eq!(limit.state().limit, None);
    }
}
