//! Measures how many mails a minute leave while more are waiting. Only then the relay decides the rate.

use std::collections::VecDeque;
use std::sync::{Arc, Mutex, MutexGuard, OnceLock, PoisonError};
use std::time::Duration;

use livedrop_consensus::relay_rate::RelayRate;
use tokio::time::Instant;

use super::pace::Priority;

const WINDOW: Duration = Duration::from_secs(2);
/// A longer window contains a pause, such as one for the daily quota.
const WINDOW_MAX: Duration = Duration::from_secs(30);
/// The rate is the median of so many windows, so that a hiccup does not change it.
const WINDOWS_KEPT: usize = 5;

pub struct Meter {
    /// A digest of the options on which the rate depends.
    setup: u64,
    rate: OnceLock<Arc<RelayRate>>,
    state: Mutex<State>,
}

#[derive(Default)]
struct State {
    has_backlog: [bool; 3],
    window: Option<Window>,
    /// Mails per minute in the last windows of this backlog.
    rates: VecDeque<u64>,
}

struct Window {
    began_at: Instant,
    mails: u64,
    /// Connections are opened during the first one of a backlog, so it does not count.
    is_first: bool,
}

impl Meter {
    pub fn new(setup: &str) -> Self {
        let digest = *blake3::hash(setup.as_bytes()).as_bytes().first_chunk().expect("a hash has 32 bytes");
        Meter { setup: u64::from_be_bytes(digest), rate: OnceLock::new(), state: Mutex::default() }
    }

    /// Sets where the rate is kept. Without this call, no other node learns it.
    pub fn share(&self, rate: Arc<RelayRate>) {
        let _first_counts = self.rate.set(rate);
    }

    pub fn per_minute(&self) -> Option<u64> {
        self.rate.get()?.get(self.setup)
    }

    /// Notes whether mails of a priority wait for nothing but the rate or a connection.
    pub fn set_backlog(&self, priority: Priority, has_backlog: bool) {
        let mut state = self.state();
        state.has_backlog[priority as usize] = has_backlog;
        if !state.has_backlog.contains(&true) {
            state.window = None;
            state.rates.clear();
        }
    }

    /// Counts a mail that is begun.
    pub fn count(&self, now: Instant) {
        let mut state = self.state();
        let Some(window) = &mut state.window else {
            state.window = Some(Window { began_at: now, mails: 0, is_first: true });
            return;
        };
        window.mails += 1;
        let elapsed = now - window.began_at;
        if elapsed < WINDOW {
            return;
        }

        let is_valid = !window.is_first && elapsed <= WINDOW_MAX;
        let per_minute = window.mails * 60_000 / elapsed.as_millis() as u64;
        *window = Window { began_at: now, mails: 0, is_first: false };
        if is_valid {
            let median = state.add_rate(per_minute);
            self.rate.get_or_init(Arc::default).set(self.setup, median);
        }
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl State {
    /// Returns the new median.
    fn add_rate(&mut self, per_minute: u64) -> u64 {
        if self.rates.len() == WINDOWS_KEPT {
            self.rates.pop_front();
        }
        self.rates.push_back(per_minute);

        let mut sorted = Vec::from(self.rates.clone());
        sorted.sort_unstable();
        sorted[sorted.len() / 2]
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_backlog_is_measured_and_a_hiccup_changes_nothing() {
        let meter = Meter::new("");
        let mut now = Instant::now();
        let mut send = |batches: u32, size: u32, pause_ms: u64, has_backlog: bool| {
            for _ in 0..batches {
                now += Duration::from_millis(pause_ms);
                (0..size).for_each(|_| meter.count(now));
                meter.set_backlog(Priority::News, has_backlog);
            }
            meter.per_minute()
        };

        assert_eq!(send(20, 1, 1_000, false), None);
        assert_eq!(send(30, 4, 500, true), Some(480), "four connections, and half a second for a mail");
        assert_eq!(send(1, 4, 20_000, true), Some(480));
        assert_eq!(send(20, 1, 1_000, false), Some(480));
        assert_eq!(send(200, 1, 25, true), Some(2_400));
    }
}
