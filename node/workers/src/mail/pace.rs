//! The rate that the relay allows, for all mails together. The more urgent ones go first.

use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use tokio::time::Instant;

/// How much of the rate may be caught up on after a pause.
const BURST: Duration = Duration::from_millis(200);
/// How often less urgent mails look whether it is their turn.
const PAUSE: Duration = Duration::from_millis(20);

/// Which mails go first.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Priority {
    /// Codes, offers and orders.
    Orders,
    /// Openings and reminders.
    News,
    /// All bulk mails: also updates to those who wait, and expired holds.
    Invitations,
}

pub struct Pace {
    /// Between two mails.
    interval: Duration,
    next_at: Mutex<Instant>,
    /// Whether orders and news have mails that wait for their turn.
    waiting: [AtomicBool; 2],
}

impl Pace {
    pub fn new(per_second: u32) -> Self {
        let interval = Duration::from_secs(1) / per_second;
        Pace { interval, next_at: Mutex::new(Instant::now()), waiting: Default::default() }
    }

    /// Less urgent mails wait while this is set.
    pub fn set_waiting(&self, priority: Priority, is_waiting: bool) {
        if let Some(waiting) = self.waiting.get(priority as usize) {
            waiting.store(is_waiting, Ordering::Relaxed);
        }
    }

    /// Whether a mail may be sent now.
    pub fn is_free(&self, priority: Priority) -> bool {
        !self.is_behind(priority) && *self.next_at() <= Instant::now()
    }

    /// How long to wait before another look whether one may be.
    pub fn pause(&self) -> Duration {
        PAUSE.min(self.interval)
    }

    /// Whether a mail may be sent now, which is then counted.
    pub fn try_take(&self, priority: Priority) -> bool {
        self.try_take_at(priority, Instant::now())
    }

    fn try_take_at(&self, priority: Priority, now: Instant) -> bool {
        if self.is_behind(priority) {
            return false;
        }
        let mut next_at = self.next_at();
        if *next_at > now {
            return false;
        }
        // After a pause, mails of the last moment are caught up on.
        *next_at = (*next_at).max(now.checked_sub(BURST).unwrap_or(now)) + self.interval;
        true
    }

    /// Whether more urgent mails wait for their turn.
    fn is_behind(&self, priority: Priority) -> bool {
        self.waiting.iter().take(priority as usize).any(|waiting| waiting.load(Ordering::Relaxed))
    }

    fn next_at(&self) -> MutexGuard<'_, Instant> {
        self.next_at.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_rate_is_kept_and_urgent_mails_go_first() {
        let (pace, begin) = (Pace::new(100), Instant::now());
        let take_all = |priority, after_ms| {
            let now = begin + Duration::from_millis(after_ms);
            (0..1_000).take_while(|_| pace.try_take_at(priority, now)).count()
        };
        assert_eq!(take_all(Priority::News, 60_000), 21, "only the last moment is caught up on");
        assert_eq!(take_all(Priority::News, 60_050), 5);
        assert!(!pace.is_free(Priority::News), "that was in the future");
        pace.set_waiting(Priority::Orders, true);
        assert_eq!((take_all(Priority::News, 60_100), take_all(Priority::Invitations, 60_100)), (0, 0));
        assert_eq!(take_all(Priority::Orders, 60_100), 5);
        pace.set_waiting(Priority::Orders, false);
        assert_eq!(take_all(Priority::Invitations, 60_200), 10);
    }
}
