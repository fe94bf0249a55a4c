//! How long requests took, as a histogram that nodes can merge. An average of percentiles would be no percentile.

use hdrhistogram::Histogram;
use livedrop_proto::watch as pb;

/// One significant figure makes buckets of 3 to 6 %, and a histogram of 3 KB.
const SIGNIFICANT_FIGURES: u8 = 1;
/// Longer durations count as this one.
const MICROS_MAX: u64 = 120_000_000;

/// It takes no memory while it is empty, as most are.
#[derive(Debug, Clone, Default)]
pub struct Durations(Option<Histogram<u64>>);

impl Durations {
    pub fn record(&mut self, micros: u64, count: u64) {
        let new = || Histogram::new_with_max(MICROS_MAX, SIGNIFICANT_FIGURES).expect("the bounds are valid");
        self.0.get_or_insert_with(new).saturating_record_n(micros, count);
    }

    pub fn add(&mut self, other: &Durations) {
        for (micros, count) in other.buckets() {
            self.record(micros, count);
        }
    }

    pub fn add_buckets(&mut self, buckets: &[pb::Bucket]) {
        for bucket in buckets {
            self.record(u64::from(bucket.micros), u64::from(bucket.count));
        }
    }

    /// The duration within which 99 % have ended; `None` without any.
    pub fn p99_micros(&self) -> Option<u64> {
        let histogram = self.0.as_ref()?;
        Some(histogram.median_equivalent(histogram.value_at_quantile(0.99)))
    }

    /// The middle and the count of each bucket that is not empty.
    pub(super) fn buckets(&self) -> impl Iterator<Item = (u64, u64)> {
        self.0.iter().flat_map(|histogram| {
            let buckets = histogram.iter_recorded();
            buckets.map(|bucket| (histogram.median_equivalent(bucket.value_iterated_to()), bucket.count_at_value()))
        })
    }

    pub(super) fn to_buckets(&self) -> Vec<pb::Bucket> {
        self.buckets().map(|(micros, count)| pb::Bucket { micros: micros as u32, count: count as u32 }).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_slow_node_with_few_requests_does_not_decide_the_percentile() {
        let mut busy = Durations::default();
        busy.record(2_000, 1_000);
        let mut slow = Durations::default();
        slow.record(900_000, 5);

        let mut merged = Durations::default();
        assert_eq!(merged.p99_micros(), None);
        merged.add_buckets(&busy.to_buckets());
        merged.add_buckets(&slow.to_buckets());
        assert!(merged.p99_micros().unwrap().abs_diff(2_000) < 100);

        merged.add_buckets(&[pb::Bucket { micros: 900_000, count: 50 }]);
        assert!(merged.p99_micros().unwrap().abs_diff(900_000) < 45_000);
    }
}
