//! When the visitors act, and how long they wait.

use std::time::Duration;

use tokio::time::Instant;

/// The share of the time after which the rate is highest.
const PEAK: f64 = 0.4;

/// When the visitor at `place` of `count` acts. The rate rises evenly to its peak, and falls evenly to nothing at the end
/// of `duration`: this is the quantile function of a triangular distribution.
pub fn on_curve(place: usize, count: usize, duration: Duration) -> Duration {
    let share = (place as f64 + 0.5) / count as f64;
    if share < PEAK {
        return duration.mul_f64((share * PEAK).sqrt());
    }
    duration.mul_f64(1.0 - ((1.0 - share) * (1.0 - PEAK)).sqrt())
}

/// A request with all its retries.
pub struct Click {
    pub sent: Instant,
    pub answered: Instant,
}

/// The longest time in which clicks were waiting and none was answered. A time in which nobody asks is no pause.
pub fn longest_pause(mut clicks: Vec<Click>) -> Duration {
    clicks.sort_by_key(|click| click.answered);

    let mut longest = Duration::ZERO;
    let mut first_sent: Option<Instant> = None;
    for (place, click) in clicks.iter().enumerate().rev() {
        // Of this click and those that were answered after it.
        let waiting_since = first_sent.map_or(click.sent, |sent| sent.min(click.sent));
        first_sent = Some(waiting_since);

        let previous_answer = clicks[..place].last().map_or(waiting_since, |previous| previous.answered);
        longest = longest.max(click.answered - waiting_since.max(previous_answer));
    }
    longest
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_rate_rises_to_a_peak_and_falls() {
        let mut per_second = [0; 10];
        for place in 0..1_000 {
            per_second[on_curve(place, 1_000, Duration::from_secs(10)).as_secs() as usize] += 1;
        }
        assert_eq!(per_second, [25, 75, 125, 175, 183, 150, 117, 83, 50, 17]);
    }

    #[test]
    fn only_time_in_which_somebody_waits_is_a_pause() {
        let start = Instant::now();
        let at = |ms| start + Duration::from_millis(ms);
        let pause = |times: &[(u64, u64)]| {
            let clicks = times.iter().map(|(sent, answered)| Click { sent: at(*sent), answered: at(*answered) });
            longest_pause(clicks.collect()).as_millis()
        };

        assert_eq!(pause(&[]), 0);
        assert_eq!(pause(&[(0, 10), (5_000, 5_020)]), 20);
        assert_eq!(pause(&[(0, 10), (100, 1_050), (900, 1_000)]), 900, "the first to wait is answered last");
        assert_eq!(pause(&[(0, 900), (290, 300), (590, 600)]), 300, "others are answered meanwhile");
    }
}
