//! Metrics of event streams.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use metrics::{Counter, Gauge, Histogram};

/// Metric handles, registered once.
pub struct StreamMetrics {
    streams: Gauge,
    frames: Counter,
    resets: Counter,
    shed: Counter,
    refused: Counter,
    ring: Gauge,
    delivery: Histogram,
    ring_bytes: Arc<AtomicUsize>,
}

impl StreamMetrics {
    pub fn new(ring_bytes: Arc<AtomicUsize>) -> Self {
        describe();
        StreamMetrics {
            streams: metrics::gauge!("livedrop_event_streams"),
            frames: metrics::counter!("livedrop_event_frames_total"),
            resets: metrics::counter!("livedrop_event_resets_total"),
            shed: metrics::counter!("livedrop_event_streams_shed_total"),
            refused: metrics::counter!("livedrop_event_streams_refused_total"),
            ring: metrics::gauge!("livedrop_event_ring_bytes"),
            delivery: metrics::histogram!("livedrop_event_delivery_duration_seconds"),
            ring_bytes,
        }
    }

    pub fn streams(&self, open: usize) {
        self.streams.set(open as f64);
    }

    pub fn frames(&self, more: usize) {
        self.frames.increment(more as u64);
    }

    pub fn reset(&self) {
        self.resets.increment(1);
    }

    pub fn shed(&self, streams: usize) {
        self.shed.increment(streams as u64);
    }

    pub fn refused(&self) {
        self.refused.increment(1);
    }

    pub fn disconnected(&self, reason: &'static str) {
        count_disconnect(reason);
    }

    /// Records the time from applying an entry to buffering its events for all readers.
    pub fn delivered(&self, after: Duration) {
        self.delivery.record(after.as_secs_f64());
        self.ring.set(self.ring_bytes.load(Ordering::Relaxed) as f64);
    }
}

/// Counts a disconnected stream.
pub fn count_disconnect(reason: &'static str) {
    metrics::counter!("livedrop_event_cuts_total", "reason" => reason).increment(1);
}

fn describe() {
    metrics::describe_gauge!("livedrop_event_streams", "Open event streams.");
    metrics::describe_counter!("livedrop_event_frames_total", "Events sent to readers.");
    metrics::describe_counter!(
        "livedrop_event_resets_total",
        "Streams resumed after their events were no longer stored."
    );
    metrics::describe_counter!("livedrop_event_cuts_total", "Disconnected event streams, by reason.");
    metrics::describe_counter!(
        "livedrop_event_streams_shed_total",
        "Streams let go so that they move to emptier nodes."
    );
    metrics::describe_counter!("livedrop_event_streams_refused_total", "Streams refused because all were taken.");
    metrics::describe_gauge!("livedrop_event_ring_bytes", "Memory held by the newest events.");
    metrics::describe_histogram!(
        "livedrop_event_delivery_duration_seconds",
        "Time from applying an entry to buffering its events for all readers."
    );
}

#[cfg(test)]
mod tests {
    use metrics_exporter_prometheus::PrometheusBuilder;

    use super::*;
    use livedrop_fakes::assert_conventional;

    #[test]
    fn every_metric_is_described_exported_and_named_by_convention() {
        let seconds = metrics_exporter_prometheus::Matcher::Suffix("_seconds".into());
        let builder =
            PrometheusBuilder::new().set_buckets_for_metric(seconds, &[0.1]).expect("the buckets are not empty");
        let recorder = builder.build_recorder();
        metrics::with_local_recorder(&recorder, || {
            let metrics = StreamMetrics::new(Arc::default());
            metrics.streams(1);
            metrics.frames(2);
            metrics.reset();
            metrics.disconnected("slow");
            metrics.delivered(Duration::from_millis(1));
        });
        assert_conventional(&recorder.handle().render());
    }
}
