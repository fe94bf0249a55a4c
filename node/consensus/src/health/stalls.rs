//! Notices when this process does not run, as on a machine that swaps or has used up its share of the CPU.

use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use tokio::time::{Instant, sleep_until};

const WATCH_INTERVAL: Duration = Duration::from_millis(100);
/// A timer that is later than this shows a stall.
const STALL_MIN: Duration = Duration::from_millis(150);
/// A process stutters if at least this many stalls have taken half of the window.
const STUTTER_STALLS: usize = 3;
const WINDOW: Duration = Duration::from_secs(4);
/// A stutter is reported for longer than it takes to notice its next stall, so that readiness does not flap.
const REPORTED_FOR: Duration = Duration::from_secs(3);

/// How a process has run in the last few seconds.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Steadiness {
    Steady,
    /// It has had a stall.
    Uneven,
    /// It is stalled most of the time.
    Stuttering,
}

impl Steadiness {
    /// How much of the time was lost to stalls, as a status says it.
    pub(crate) fn to_pb(self) -> &'static str {
        match self {
            Steadiness::Steady => "",
            Steadiness::Uneven => "some",
            Steadiness::Stuttering => "most",
        }
    }

    pub(crate) fn from_pb(stalls: &str) -> Self {
        match stalls {
            "" => Steadiness::Steady,
            "most" => Steadiness::Stuttering,
            _ => Steadiness::Uneven,
        }
    }
}

/// The recent stalls of this process.
#[derive(Debug, Default)]
pub struct Stalls(Mutex<Seen>);

#[derive(Debug, Default)]
struct Seen {
    /// The oldest comes first.
    stalls: Vec<Stall>,
    stuttered_at: Option<Instant>,
}

#[derive(Debug)]
struct Stall {
    length: Duration,
    ended_at: Instant,
}

impl Stalls {
    /// Runs until it is dropped. It needs a thread without other work, or a busy node would look like a stalled one.
    pub async fn watch(&self) {
        loop {
            let due_at = Instant::now() + WATCH_INTERVAL;
            sleep_until(due_at).await;

            let lateness = due_at.elapsed();
            if lateness > STALL_MIN {
                self.record(lateness, Instant::now());
            }
        }
    }

    fn record(&self, length: Duration, now: Instant) {
        let mut seen = self.seen();
        seen.stalls.retain(|stall| now < stall.ended_at + WINDOW);
        seen.stalls.push(Stall { length, ended_at: now });

        let stalled: Duration = seen.stalls.iter().map(|stall| stall.length).sum();
        if seen.stalls.len() >= STUTTER_STALLS && stalled >= WINDOW / 2 {
            seen.stuttered_at = Some(now);
        }
    }

    pub(crate) fn steadiness(&self, now: Instant) -> Steadiness {
        let seen = self.seen();
        if seen.stuttered_at.is_some_and(|at| now < at + REPORTED_FOR) {
            return Steadiness::Stuttering;
        }
        if seen.stalls.last().is_some_and(|stall| now < stall.ended_at + WINDOW) {
            return Steadiness::Uneven;
        }
        Steadiness::Steady
    }

    fn seen(&self) -> MutexGuard<'_, Seen> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[cfg(test)]
mod tests {
    use super::Steadiness::{Steady, Stuttering, Uneven};
    use super::*;

    const MS: Duration = Duration::from_millis(1);

    #[test]
    fn only_a_process_that_is_mostly_stalled_stutters() {
        let start = Instant::now();
        let noticed_at = |stall_ms: u32, every_ms: u32| {
            let stalls = Stalls::default();
            (1..20).find(|number| {
                let now = start + number * every_ms * MS;
                stalls.record(stall_ms * MS, now);
                stalls.steadiness(now) == Stuttering
            })
        };

        assert_eq!(noticed_at(800, 1_000), Some(3));
        assert_eq!(noticed_at(300, 1_000), None);
        assert_eq!(noticed_at(2_500, 10_000), None);
    }

    #[test]
    fn a_stutter_is_reported_without_a_gap_until_shortly_after_its_end() {
        let start = Instant::now();
        let stalls = Stalls::default();

        let mut reports = Vec::new();
        for second in 1..=12 {
            let now = start + second * 1_000 * MS;
            reports.push(stalls.steadiness(now));
            if second <= 7 {
                stalls.record(600 * MS, now);
            }
        }

        assert_eq!(reports[..4], [Steady, Uneven, Uneven, Uneven]);
        assert_eq!(reports[4..9], [Stuttering; 5]);
        assert_eq!(reports[9..], [Uneven, Steady, Steady]);
    }

    #[test]
    fn a_report_is_read_as_it_was_written() {
        for steadiness in [Steady, Uneven, Stuttering] {
            assert_eq!(Steadiness::from_pb(steadiness.to_pb()), steadiness);
        }
    }
}
