//! The rate limit of the mock gateway. Stripe counts all requests of a test key together
//! (<https://docs.stripe.com/rate-limits>), and rejects those beyond the limit before processing them.

use std::time::{Duration, Instant};

const SECOND: Duration = Duration::from_secs(1);

/// Counts the requests of each second. Unlimited by default.
pub(super) struct Limit {
    per_second: Option<u32>,
    second_began: Instant,
    calls: u32,
    pub throttled: usize,
}

impl Default for Limit {
    fn default() -> Self {
        Limit { per_second: None, second_began: Instant::now(), calls: 0, throttled: 0 }
    }
}

impl Limit {
    pub fn set(&mut self, per_second: u32) {
        self.per_second = Some(per_second);
    }

    /// Whether a new request is accepted.
    pub fn admits(&mut self, now: Instant) -> bool {
        if now.saturating_duration_since(self.second_began) >= SECOND {
            (self.second_began, self.calls) = (now, 0);
        }
        self.calls += 1;
        let is_over = self.per_second.is_some_and(|most| self.calls > most);
        self.throttled += usize::from(is_over);
        !is_over
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn calls_beyond_the_bound_are_throttled_until_the_next_second() {
        let (mut limit, now) = (Limit::default(), Instant::now());
        assert!((0..100).all(|_| limit.admits(now)), "there is no bound yet");
        limit.set(2);
        let second = now + 2 * SECOND;
        assert_eq!([(); 4].map(|()| limit.admits(second)), [true, true, false, false]);
        assert!(limit.admits(second + SECOND));
        assert_eq!(limit.throttled, 2);
    }
}
