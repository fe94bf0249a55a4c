//! Stock samples for drops with open streams: at most five per second, and at once when stock becomes low.
//!
//! Stock changes with every purchase, but readers need only the latest counts. They are read after a change, rendered
//! once, and a new sample replaces one that a reader has not received yet.

use std::time::Duration;

use bytes::Bytes;
use livedrop_domain::DropId;
use livedrop_domain::selling::drops::{self, Stock};
use tokio::time::Instant;

use super::frame;
use super::hub::Hub;
use livedrop_consensus::backend::read_state;

/// Minimum time between two samples of a drop.
const SAMPLE_INTERVAL: Duration = Duration::from_millis(200);
/// Delay before a failed read is repeated.
const RETRY_DELAY: Duration = Duration::from_secs(1);
/// When the available units of a drop or variant reach one of these, a sample is sent at once.
const LOW_STOCK_MARKS: [u64; 4] = [10, 5, 1, 0];

/// A sample has all items, because it replaces the previous one. For each further number of items that a drop has, its
/// samples are one interval further apart, and only its total counts as low: each sale of a single piece would.
const ITEMS_PER_INTERVAL: usize = 100;

/// Decides when the stock of one drop is sampled.
#[derive(Default)]
pub struct StockSampler {
    frame: Option<Bytes>,
    /// Available units in the last sample: the total, then each variant.
    available: Vec<u64>,
    /// No sample is taken before this time, unless stock becomes low.
    not_before: Option<Instant>,
    /// The time of the next sample, if the stock may have changed since the last one.
    due: Option<Instant>,
}

impl StockSampler {
    /// The last sample. If the stock may have changed since, another one is scheduled.
    pub fn last(&self) -> Option<Bytes> {
        self.frame.clone()
    }

    /// Schedules a sample, after a change of the drop or for a new reader.
    pub fn schedule(&mut self, now: Instant) {
        let at = self.not_before.map_or(now, |at| at.max(now));
        self.due.get_or_insert(at);
    }

    /// The time of the next sample, if one is scheduled.
    pub fn due(&self) -> Option<Instant> {
        self.due
    }

    /// Postpones the sample after a failed read.
    pub fn postpone(&mut self, now: Instant) {
        self.not_before = Some(now + RETRY_DELAY);
        self.due = self.due.and(self.not_before);
    }

    fn crossed_low_stock_mark(&self, available: &[u64]) -> bool {
        let before = self.available.iter().chain(std::iter::repeat(&u64::MAX));
        let crossed = |(before, now): (&u64, &u64)| LOW_STOCK_MARKS.iter().any(|mark| before > mark && now <= mark);
        before.zip(available).any(crossed)
    }

    /// The frame to send for this stock, if one is due.
    pub fn take(&mut self, drop: DropId, stock: &Stock, now: Instant) -> Option<Bytes> {
        let intervals = stock.0.len().div_ceil(ITEMS_PER_INTERVAL).max(1) as u32;
        let watched = stock.0.iter().filter(|_| intervals == 1).map(|item| item.available);
        let available: Vec<u64> = std::iter::once(stock.available()).chain(watched).collect();
        let is_due = self.due.is_some_and(|at| at <= now);
        if !is_due && !self.crossed_low_stock_mark(&available) {
            return None;
        }
        self.due = None;
        let frame = frame::stock(drop, stock);
        if self.frame.as_ref() == Some(&frame) {
            return None;
        }
        (self.available, self.not_before) = (available, Some(now + SAMPLE_INTERVAL * intervals));
        self.frame = Some(frame.clone());
        Some(frame)
    }
}

impl Hub {
    /// Reads and sends the stock of a drop after a change.
    pub(super) fn sample(&self, drop: DropId) {
        if !self.state().registry.is_watched(drop) {
            return;
        }
        let stock = match read_state(self.backend(), |view| drops::stock(view, drop)) {
            Ok(seen) => seen.value,
            Err(fault) => {
                tracing::error!(%fault, %drop, "could not read the stock of a drop");
                let mut state = self.state();
                state.registry.schedule_sample(drop, Instant::now());
                state.registry.postpone_sample(drop, Instant::now());
                return;
            }
        };
        let mut state = self.state();
        if let Some(frame) = state.registry.take_sample(drop, &stock, Instant::now()) {
            for subscriber in state.registry.of_drop(drop) {
                subscriber.set_sample(frame.clone());
            }
        }
    }

    /// Takes the samples that are due.
    pub(super) fn take_due_samples(&self) {
        let due = self.state().registry.due_samples(Instant::now());
        for drop in due {
            self.sample(drop);
        }
    }

    /// The time of the next scheduled sample.
    pub(super) fn next_sample(&self) -> Option<Instant> {
        self.state().registry.next_sample()
    }
}

#[cfg(test)]
mod tests {
    use livedrop_domain::selling::drops::Item;

    use super::*;

    fn stock(available: u64) -> Stock {
        Stock(vec![Item { sku: "L".into(), stock: 100, available, held: 100 - available, sold: 0 }])
    }

    /// Whether a sample is sent for each of these counts, given with their time in milliseconds after the first.
    fn sent(counts: &[(u64, u64)]) -> Vec<bool> {
        let (mut sampler, start) = (StockSampler::default(), Instant::now());
        let mut take = |(ms, available): &(u64, u64)| {
            let now = start + Duration::from_millis(*ms);
            sampler.schedule(now);
            sampler.take(DropId::from_u128(1), &stock(*available), now).is_some()
        };
        counts.iter().map(&mut take).collect()
    }

    #[test]
    fn samples_are_limited_to_five_a_second() {
        assert_eq!(sent(&[(1, 90), (100, 80), (200, 70), (202, 60), (300, 50)]), [true, false, false, true, false]);
    }

    #[test]
    fn low_stock_is_sent_at_once_and_only_once() {
        let counts = [(1, 90), (2, 11), (3, 9), (4, 8), (5, 5), (6, 1), (7, 0), (8, 1), (9, 0)];
        assert_eq!(sent(&counts), [true, false, true, false, true, true, true, false, false]);
    }

    #[test]
    fn five_hundred_single_pieces_are_sampled_once_a_second() {
        let (mut sampler, start) = (StockSampler::default(), Instant::now());
        let mut take = |ms: u64, sold: u64| {
            let piece = |at: u64| {
                let sold = u64::from(at < sold);
                Item { sku: at.to_string(), stock: 1, available: 1 - sold, held: 0, sold }
            };
            let now = start + Duration::from_millis(ms);
            sampler.schedule(now);
            sampler.take(DropId::from_u128(1), &Stock((0..500).map(piece).collect()), now).is_some()
        };
        let sent = [take(0, 0), take(1, 1), take(999, 2), take(1_000, 3), take(1_001, 500)];
        assert_eq!(sent, [true, false, false, true, true]);
    }

    #[test]
    fn a_new_reader_gets_the_last_sample_while_one_is_due() {
        let (mut sampler, now) = (StockSampler::default(), Instant::now());
        assert_eq!(sampler.last(), None);
        sampler.schedule(now);
        let first = sampler.take(DropId::from_u128(1), &stock(90), now);
        sampler.schedule(now);
        // The next read finds the same counts and sends nothing, so this sample is all that a new reader gets.
        assert!(sampler.due().is_some() && sampler.last() == first && first.is_some());
        assert_eq!(sampler.take(DropId::from_u128(1), &stock(90), now + SAMPLE_INTERVAL), None);
    }

    #[test]
    fn a_failed_read_is_retried_after_a_delay() {
        let (mut sampler, now) = (StockSampler::default(), Instant::now());
        sampler.schedule(now);
        sampler.postpone(now);
        sampler.schedule(now);
        assert_eq!(sampler.due(), Some(now + RETRY_DELAY));
    }

    #[test]
    fn unchanged_stock_is_not_sent_again() {
        assert_eq!(sent(&[(1, 90), (500, 90), (900, 89)]), [true, false, true]);
    }
}
