//! Every reader of a stream received all its events exactly once and in order, from whichever nodes. The expected
//! events are computed from the event feed.
//!
//! A `reset` is allowed only for events that the feed no longer has. A reader who was away for longer must have
//! received one, and no other reader.

use std::collections::BTreeSet;

use livedrop_harness::workload::event_stream::Position;
use livedrop_harness::workload::stream_readers::{ReaderHistory, Reset};

use crate::checker::Verdict;

/// The log grows by a few entries while a node determines how far its feed reaches back.
const INDEX_TOLERANCE: u64 = 200;

/// `keep_entries` is the minimum retention of the feed, in log entries.
pub fn check(chains: &[ReaderHistory], keep_entries: u64) -> Verdict {
    let violations = chains.iter().flat_map(|chain| violations_of(chain, keep_entries)).collect();
    Verdict::from_violations(violations, chains.iter().map(|chain| chain.received.len()).sum(), "received events")
}

fn violations_of(chain: &ReaderHistory, keep_entries: u64) -> Vec<String> {
    let (mut violations, received) = (Vec::new(), chain.received.iter().collect::<BTreeSet<_>>());
    let mut say = |what: String| violations.push(format!("{}: {what}", chain.reader));
    for Reset { before: last_before, after: began, oldest_index } in &chain.resets {
        if last_before.0 >= *oldest_index {
            say(format!("was reset from {last_before:?} to {began:?}, although the feed begins at {oldest_index}"));
        }
        if oldest_index + keep_entries > began.0 + INDEX_TOLERANCE {
            say(format!("was reset at {began:?}, although the feed should begin before {oldest_index}"));
        }
    }
    if received.len() < chain.received.len() {
        say(format!("received {} events twice", chain.received.len() - received.len()));
    }
    if let Some(pair) = chain.received.windows(2).find(|pair| pair[1] < pair[0]) {
        say(format!("received {:?} after {:?}", pair[1], pair[0]));
    }
    let missed_by_reset = |at: &Position| chain.resets.iter().any(|reset| *at > reset.before && *at <= reset.after);
    let missing = || chain.expected.iter().filter(|at| !received.contains(at) && !missed_by_reset(at));
    if let Some(first) = missing().next() {
        say(format!("missed {} events without a reset, the first is {first:?}", missing().count()));
    }
    let known: BTreeSet<_> = chain.expected.iter().chain(&chain.optional).collect();
    if let Some(foreign) = chain.received.iter().find(|at| !known.contains(at)) {
        say(format!("received {foreign:?}, which is not in its stream"));
    }
    violations
}

#[cfg(test)]
mod tests {
    use super::*;

    const KEPT: u64 = 1_000;

    fn good() -> ReaderHistory {
        let expected = vec![(7, 0), (7, 2), (9, 0), (12, 1)];
        ReaderHistory { reader: "reader 1".into(), received: expected.clone(), expected, ..ReaderHistory::default() }
    }

    /// Away from entry 9 to entry 2,400, when the feed began at entry 1,000.
    fn after_absence() -> ReaderHistory {
        let reset = Reset { before: (9, 0), after: (2_400, 0), oldest_index: 1_000 };
        ReaderHistory {
            reader: "reader 2".into(),
            expected: vec![(9, 0), (800, 0), (2_400, 0), (2_500, 1)],
            received: vec![(9, 0), (2_500, 1)],
            resets: vec![reset],
            ..ReaderHistory::default()
        }
    }

    fn expect_violation(chain: ReaderHistory, what: &str) {
        match check(&[good(), chain], KEPT) {
            Verdict::Broken { violations } => assert!(violations[0].contains(what), "{violations:?}"),
            other => panic!("{what} was not reported: {other:?}"),
        }
    }

    #[test]
    fn complete_streams_pass() {
        assert_eq!(check(&[good(), after_absence()], KEPT), Verdict::Holds { examined: 6 });
    }

    #[test]
    fn a_gap_is_reported() {
        let mut chain = good();
        chain.received.remove(1);
        expect_violation(chain, "missed 1 events without a reset, the first is (7, 2)");
    }

    #[test]
    fn a_missing_end_is_reported_as_a_gap() {
        let mut chain = good();
        chain.received.pop();
        expect_violation(chain, "the first is (12, 1)");
    }

    #[test]
    fn a_duplicate_is_reported() {
        let mut chain = good();
        chain.received.insert(2, (7, 2));
        expect_violation(chain, "twice");
    }

    #[test]
    fn reordered_events_are_reported() {
        let mut chain = good();
        chain.received.swap(1, 2);
        expect_violation(chain, "received (7, 2) after (9, 0)");
    }

    #[test]
    fn events_for_other_readers_are_reported() {
        let mut chain = good();
        chain.received.insert(1, (7, 1));
        expect_violation(chain.clone(), "not in its stream");
        // Optional while it is uncertain whether it followed.
        chain.optional = vec![(7, 1), (8, 0)];
        assert!(matches!(check(&[chain], KEPT), Verdict::Holds { .. }));
    }

    #[test]
    fn a_missing_reset_is_reported_as_a_gap() {
        expect_violation(
            ReaderHistory { resets: vec![], ..after_absence() },
            "missed 2 events without a reset, the first is (800, 0)",
        );
    }

    #[test]
    fn an_unnecessary_reset_is_reported() {
        let needless = |reset| ReaderHistory { resets: vec![reset], ..after_absence() };
        let reset = after_absence().resets[0];
        expect_violation(needless(Reset { oldest_index: 5, ..reset }), "was reset from (9, 0)");
        // A feed that begins too late does not justify a reset.
        expect_violation(needless(Reset { oldest_index: 2_000, ..reset }), "should begin before 2000");
    }

    #[test]
    fn events_after_a_reset_are_expected_again() {
        expect_violation(ReaderHistory { received: vec![(9, 0)], ..after_absence() }, "the first is (2500, 1)");
    }

    #[test]
    fn readers_without_events_are_unproven() {
        assert!(matches!(check(&[ReaderHistory::default()], KEPT), Verdict::Unproven { .. }));
    }
}
