//! Keeps a restart after a crash short.
//!
//! A node applies its log again from the last flush of its state. The store flushes by size, but commands that read much
//! and write little take far longer to fill a memtable than purchases do.

use std::time::Duration;

use livedrop_consensus::clock;
use livedrop_store::{Reader, run_blocking};
use tokio_util::sync::CancellationToken;

const POLL_INTERVAL: Duration = Duration::from_secs(1);
/// The state is flushed once applying the entries since the last time has taken this long.
const REPLAY_MAX: Duration = Duration::from_secs(2);
/// More commands between two polls are a rush, which needs the disk and soon fills a memtable anyway.
const RUSH_COMMANDS: u64 = 2_000;

pub(super) async fn run(reader: Reader, stop: CancellationToken) {
    let mut interval = clock::interval(POLL_INTERVAL);
    let mut replay = Replay::default();
    while stop.run_until_cancelled(interval.tick()).await.is_some() {
        let applied = reader.metrics().apply;
        if !replay.needs_flush(Duration::from_micros(applied.micros_total), applied.commands_total) {
            continue;
        }

        let reader = reader.clone();
        if let Ok(Err(error)) = run_blocking(move || reader.flush()).await {
            tracing::warn!(%error, "the state could not be flushed");
        }
    }
}

#[derive(Default)]
struct Replay {
    time_at_flush: Duration,
    commands_at_poll: u64,
}

impl Replay {
    /// Takes the totals of this process, and assumes that the flush follows.
    fn needs_flush(&mut self, time: Duration, commands: u64) -> bool {
        let is_rush = commands.saturating_sub(self.commands_at_poll) > RUSH_COMMANDS;
        self.commands_at_poll = commands;
        if is_rush || time < self.time_at_flush + REPLAY_MAX {
            return false;
        }

        self.time_at_flush = time;
        true
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn slow_commands_cause_a_flush_and_a_rush_postpones_it() {
        let mut replay = Replay::default();
        let mut poll = |ms, commands| replay.needs_flush(Duration::from_millis(ms), commands);

        assert!(!poll(1_500, 100));
        assert!(poll(2_100, 200));
        assert!(!poll(3_000, 300));
        assert!(!poll(5_000, 9_000), "a rush");
        assert!(poll(5_000, 9_010));
    }
}
