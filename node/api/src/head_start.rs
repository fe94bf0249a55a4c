//! Leaves the CPU to the checkouts of those who have just won, before a crowd is told that it has lost.
//!
//! Only a winner has something to do and a timer running. The wait follows the winners instead of taking a fixed time, so
//! it is short on a node that has CPUs to spare.

use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use tokio::time::{Instant, sleep_until};

/// The winners are served once none has had a hold or a checkout for this long. A phone needs about as much between the two.
const QUIET: Duration = Duration::from_millis(100);
/// The checkouts of other drops count too, so a busy shop may never be quiet.
const WAIT_MAX: Duration = Duration::from_millis(500);

#[derive(Default)]
pub(super) struct HeadStart {
    last_winner_at: Mutex<Option<Instant>>,
}

impl HeadStart {
    /// Notes that somebody has got a hold, or is being shown a checkout.
    pub fn note_winner(&self) {
        *self.last_winner_at.lock().unwrap_or_else(PoisonError::into_inner) = Some(Instant::now());
    }

    /// Waits until those who have won up to `won_at` are served.
    pub async fn wait(&self, won_at: Instant) {
        loop {
            let last_winner_at = *self.last_winner_at.lock().unwrap_or_else(PoisonError::into_inner);
            let ends_at = end_of_wait(won_at, last_winner_at);
            if Instant::now() >= ends_at {
                return;
            }
            sleep_until(ends_at).await;
        }
    }
}

fn end_of_wait(won_at: Instant, last_winner_at: Option<Instant>) -> Instant {
    let quiet_at = last_winner_at.unwrap_or(won_at).max(won_at) + QUIET;
    quiet_at.min(won_at + WAIT_MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn losers_wait_while_winners_are_served_but_not_for_long() {
        let start = Instant::now();
        let at = |ms| start + Duration::from_millis(ms);
        let wait = |last_winner_ms: Option<u64>| end_of_wait(at(1_000), last_winner_ms.map(at)) - at(1_000);

        assert_eq!(wait(None), QUIET);
        assert_eq!(wait(Some(900)), QUIET);
        assert_eq!(wait(Some(1_180)), Duration::from_millis(180) + QUIET);
        assert_eq!(wait(Some(9_000)), WAIT_MAX);
    }
}
