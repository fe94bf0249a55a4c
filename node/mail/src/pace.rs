//! The rate that the relay allows, for all mails together. Codes and receipts go first. News and other bulk mails
//! alternate, since they may be of different creators.
//!
//! The first range of a broadcast alternates with the receipts. It is all of a small creator's news, which would otherwise
//! wait for a star's thousands of receipts.

use std::collections::BTreeSet;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use livedrop_domain::AccountId;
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
    state: Mutex<State>,
}

struct State {
    next_at: Instant,
    are_orders_waiting: bool,
    /// Whether news was sent since the last other bulk mail.
    is_turn_of_bulk: bool,
    /// Whether the last mail was news.
    is_turn_of_orders: bool,
    announcing: BTreeSet<AccountId>,
}

impl State {
    /// Whether a mail that is no code or receipt has to wait for those.
    fn yields_to_orders(&self, is_first_range: bool) -> bool {
        self.are_orders_waiting && (self.is_turn_of_orders || !is_first_range)
    }
}

impl Pace {
    pub fn new(per_second: u32) -> Self {
        let state = State {
            next_at: Instant::now(),
            are_orders_waiting: false,
            is_turn_of_bulk: false,
            is_turn_of_orders: false,
            announcing: BTreeSet::new(),
        };
        Pace { interval: Duration::from_secs(1) / per_second, state: Mutex::new(state) }
    }

    /// Other mails wait while this is set.
    pub fn set_orders_waiting(&self, are_waiting: bool) {
        self.state().are_orders_waiting = are_waiting;
    }

    pub fn are_orders_waiting(&self) -> bool {
        self.state().are_orders_waiting
    }

    /// Names the creators whose announcements are being sent. Their own bulk mails wait for those.
    pub fn set_announcing(&self, creators: BTreeSet<AccountId>) {
        self.state().announcing = creators;
    }

    pub fn is_announcing(&self, creator: AccountId) -> bool {
        self.state().announcing.contains(&creator)
    }

    /// Whether news may be sent now.
    pub fn is_free(&self, is_first_range: bool) -> bool {
        self.has_slot(&self.state(), Priority::News, is_first_range, Instant::now())
    }

    /// How many mails could be begun at once, and at least one. Opening more connections than that would gain nothing.
    pub fn free_slots(&self) -> usize {
        let unused = Instant::now().saturating_duration_since(self.state().next_at).min(BURST);
        1 + (unused.as_nanos() / self.interval.as_nanos()) as usize
    }

    /// How long to wait before another look whether one may be.
    pub fn pause(&self) -> Duration {
        PAUSE.min(self.interval)
    }

    /// Whether a mail may be sent now, which is then counted.
    pub fn try_take(&self, priority: Priority) -> bool {
        self.try_take_at(priority, false, Instant::now())
    }

    pub fn try_take_for_news(&self, is_first_range: bool) -> bool {
        self.try_take_at(Priority::News, is_first_range, Instant::now())
    }

    fn try_take_at(&self, priority: Priority, is_first_range: bool, now: Instant) -> bool {
        let mut state = self.state();
        if !self.has_slot(&state, priority, is_first_range, now) {
            return false;
        }

        // After a pause, mails of the last moment are caught up on.
        state.next_at = state.next_at.max(now.checked_sub(BURST).unwrap_or(now)) + self.interval;
        state.is_turn_of_orders = priority == Priority::News;
        if priority != Priority::Orders {
            state.is_turn_of_bulk = priority == Priority::News;
        }
        true
    }

    fn has_slot(&self, state: &State, priority: Priority, is_first_range: bool, now: Instant) -> bool {
        if priority != Priority::Orders && state.yields_to_orders(is_first_range) {
            return false;
        }

        // A sender that always asks first would get every slot. So the one whose turn it is may take its slot in advance.
        let is_own_turn = match priority {
            Priority::Orders => false,
            Priority::News => state.are_orders_waiting,
            Priority::Invitations => state.is_turn_of_bulk,
        };
        let advance = if is_own_turn { self.interval } else { Duration::ZERO };
        state.next_at <= now + advance
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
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
            (0..1_000).take_while(|_| pace.try_take_at(priority, false, now)).count()
        };
        assert_eq!(take_all(Priority::News, 60_000), 21, "only the last moment is caught up on");
        assert_eq!(take_all(Priority::News, 60_050), 5);
        assert!(!pace.is_free(false), "that was in the future");
        pace.set_orders_waiting(true);
        assert_eq!((take_all(Priority::News, 60_100), take_all(Priority::Invitations, 60_100)), (0, 0));
        assert_eq!(take_all(Priority::Orders, 60_100), 5);
        pace.set_orders_waiting(false);
        assert_eq!(take_all(Priority::Invitations, 60_200), 10);

        let both =
            [60_210, 60_220, 60_230].map(|ms| (take_all(Priority::News, ms), take_all(Priority::Invitations, ms)));
        assert_eq!(both, [(1, 1), (0, 0), (1, 1)], "they alternate, although news always asks first");
    }

    #[test]
    fn the_first_range_of_news_gets_every_other_slot_although_orders_always_ask_first() {
        let pace = Pace::new(100);
        let begin = Instant::now() + Duration::from_secs(60);
        while pace.try_take_at(Priority::Orders, false, begin) {}
        pace.set_orders_waiting(true);

        let mut orders = 0;
        let mut news = 0;
        for slot in 1..=20 {
            let now = begin + Duration::from_millis(10 * slot);
            orders += u32::from(pace.try_take_at(Priority::Orders, false, now));
            news += u32::from(pace.try_take_at(Priority::News, true, now));
        }
        assert_eq!((orders, news), (10, 10));
    }

    #[test]
    fn the_first_range_of_news_alternates_with_waiting_orders() {
        let pace = Pace::new(100);
        let now = Instant::now() + Duration::from_secs(60);
        pace.set_orders_waiting(true);

        for _ in 0..3 {
            assert!(!pace.try_take_at(Priority::News, false, now));
            assert!(pace.try_take_at(Priority::News, true, now));
            assert!(!pace.try_take_at(Priority::News, true, now));
            assert!(pace.try_take_at(Priority::Orders, false, now));
        }
    }
}
