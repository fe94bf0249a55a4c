//! A bounded in-memory buffer of spans and log messages of recent requests that failed, were slow or are traced.
//!
//! Rejected requests (sold out, limit reached) have their own buffer and a rate limit, so that a burst of them does not
//! displace failures.

use std::borrow::Cow;
use std::collections::VecDeque;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Mutex, PoisonError};
use std::time::Instant;

use super::span::TraceContext;

/// Most rejected requests that are recorded per second.
const REJECTIONS_PER_SECOND: u64 = 200;
/// Most bytes of a request id.
const REQUEST_ID_MAX: usize = 64;

/// A request id without heap allocation.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct InlineRequestId {
    bytes: [u8; REQUEST_ID_MAX],
    length: u8,
}

impl InlineRequestId {
    /// Truncates longer ids.
    pub fn new(id: &str) -> Self {
        let length = id.floor_char_boundary(REQUEST_ID_MAX.min(id.len()));
        let mut bytes = [0; REQUEST_ID_MAX];
        bytes[..length].copy_from_slice(&id.as_bytes()[..length]);
        InlineRequestId { bytes, length: length as u8 }
    }

    pub fn as_str(&self) -> &str {
        std::str::from_utf8(&self.bytes[..usize::from(self.length)]).expect("it was truncated at a character boundary")
    }
}

impl std::fmt::Debug for InlineRequestId {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        self.as_str().fmt(f)
    }
}

/// A span or log message of a request on this node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TraceRecord {
    /// Start time in microseconds since the epoch, by this node's clock.
    pub at_micros: u64,
    pub request_id: InlineRequestId,
    pub context: Option<TraceContext>,
    pub kind: RecordKind,
    pub details: Vec<(Cow<'static, str>, String)>,
}

impl TraceRecord {
    pub fn detail(&self, name: &str) -> Option<&str> {
        self.details.iter().find(|(known, _)| known == name).map(|(_, value)| value.as_str())
    }
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum RecordKind {
    /// A log message.
    Log { level: &'static str, message: String },
    /// A span.
    Span { name: Cow<'static, str>, took_micros: u64, failed: bool },
}

pub(super) struct RecentRecords {
    limit: usize,
    failed: Mutex<VecDeque<TraceRecord>>,
    rejected: Mutex<VecDeque<TraceRecord>>,
    started_at: Instant,
    /// The current second since `started_at` in the upper 32 bits, and the number of rejections in it in the lower
    /// ones.
    rejections: AtomicU64,
}

impl RecentRecords {
    pub fn new(limit: usize) -> Self {
        RecentRecords {
            limit,
            failed: Mutex::default(),
            rejected: Mutex::default(),
            started_at: Instant::now(),
            rejections: AtomicU64::new(0),
        }
    }

    /// Counts a rejected request. Concurrent calls may be counted as one.
    pub fn should_record_rejection(&self) -> bool {
        let second = self.started_at.elapsed().as_secs() << 32;
        let seen = self.rejections.load(Ordering::Relaxed);
        let count = if seen & !0xffff_ffff == second { seen & 0xffff_ffff } else { 0 };
        if count >= REJECTIONS_PER_SECOND || self.limit == 0 {
            return false;
        }
        self.rejections.store(second | (count + 1), Ordering::Relaxed);
        true
    }

    /// Adds a record and drops the oldest one if the buffer is full.
    pub fn add(&self, record: TraceRecord) {
        let worse = match &record.kind {
            RecordKind::Log { level, .. } => matches!(*level, "WARN" | "ERROR"),
            RecordKind::Span { failed, .. } => *failed,
        };
        let mut ring = if worse { &self.failed } else { &self.rejected }.lock().unwrap_or_else(PoisonError::into_inner);
        if ring.len() >= self.limit {
            ring.pop_front();
        }
        if self.limit > 0 {
            ring.push_back(record);
        }
    }

    /// All records of one request, oldest first.
    pub fn records_of(&self, request: &str) -> Vec<TraceRecord> {
        let mut found = Vec::new();
        for ring in [&self.failed, &self.rejected] {
            let ring = ring.lock().unwrap_or_else(PoisonError::into_inner);
            found.extend(ring.iter().filter(|moment| moment.request_id.as_str() == request).cloned());
        }
        found.sort_by_key(|moment| moment.at_micros);
        found
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn record(request: &str, at_micros: u64, failed: bool) -> TraceRecord {
        let what = RecordKind::Span { name: "test".into(), took_micros: 1, failed };
        TraceRecord { at_micros, request_id: InlineRequestId::new(request), context: None, kind: what, details: vec![] }
    }

    #[test]
    fn rejections_do_not_displace_failures() {
        let ring = RecentRecords::new(4);
        ring.add(record("req_failed_1", 1, true));
        (0..100).for_each(|at| ring.add(record("req_refused_1", at, false)));
        assert_eq!(ring.records_of("req_failed_1").len(), 1);
        assert_eq!(ring.records_of("req_refused_1").len(), 4, "the oldest are overwritten");
    }

    #[test]
    fn records_are_ordered_by_time() {
        let ring = RecentRecords::new(10);
        ring.add(record("req_00000001", 30, true));
        ring.add(record("req_00000002", 15, true));
        ring.add(record("req_00000001", 10, false));
        let at: Vec<u64> = ring.records_of("req_00000001").iter().map(|moment| moment.at_micros).collect();
        assert_eq!(at, [10, 30]);
    }

    #[test]
    fn rejections_are_rate_limited() {
        let ring = RecentRecords::new(10);
        let taken = (0..10_000).filter(|_| ring.should_record_rejection()).count();
        // The second may end meanwhile.
        assert!((200..=400).contains(&taken), "{taken}");
        assert!(!RecentRecords::new(0).should_record_rejection());
    }

    #[test]
    fn long_ids_are_truncated_at_a_character_boundary() {
        let long = "é".repeat(40);
        assert_eq!(InlineRequestId::new(&long).as_str(), "é".repeat(32));
        assert_eq!(InlineRequestId::new("req_1").as_str(), "req_1");
    }
}
