//! The delay before a child process is restarted.

use std::time::Duration;

/// Longer than an election: a leader that restarts sooner would stay leader, and no failover would be visible.
const INITIAL: Duration = Duration::from_secs(1);
const MAX: Duration = Duration::from_secs(5);
/// A child that ran this long did not fail at startup.
const STABLE_AFTER: Duration = Duration::from_secs(10);

/// Doubles from 1 s to 5 s while the child keeps failing early, and resets after a long run.
#[derive(Debug)]
pub(super) struct RestartBackoff {
    next: Duration,
}

impl Default for RestartBackoff {
    fn default() -> Self {
        Self { next: INITIAL }
    }
}

impl RestartBackoff {
    pub fn delay_after(&mut self, uptime: Duration) -> Duration {
        if uptime >= STABLE_AFTER {
            self.next = INITIAL;
        }
        let wait = self.next;
        self.next = (wait * 2).min(MAX);
        wait
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_failing_child_is_restarted_with_backoff() {
        let mut backoff = RestartBackoff::default();
        let waits: Vec<u128> = (0..5).map(|_| backoff.delay_after(Duration::ZERO).as_millis()).collect();
        assert_eq!(waits, [1000, 2000, 4000, 5000, 5000]);
    }

    #[test]
    fn the_backoff_resets_after_a_long_run() {
        let mut backoff = RestartBackoff::default();
        for _ in 0..7 {
            backoff.delay_after(Duration::ZERO);
        }
        assert_eq!(backoff.delay_after(STABLE_AFTER), INITIAL);
    }
}
