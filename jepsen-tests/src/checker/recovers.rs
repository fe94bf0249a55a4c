//! The service recovers after the last fault: every node soon sells again.

use std::time::Duration;

use livedrop_harness::history::History;
use livedrop_harness::wait;

use crate::checker::Verdict;

/// The maximum recovery time.
pub const RECOVERY_MAX: Duration = Duration::from_secs(10);

pub fn check(history: &History) -> Verdict {
    let violations = history.recoveries().filter_map(|recovery| {
        let took = recovery.sold_ns.map(|at| Duration::from_nanos(at.saturating_sub(recovery.healed_ns)));
        match took {
            Some(took) if took <= wait::stretched(RECOVERY_MAX) => None,
            Some(took) => Some(format!("node {} sold again after {:.1} s", recovery.node, took.as_secs_f32())),
            None => Some(format!("node {} did not sell again", recovery.node)),
        }
    });
    Verdict::from_violations(violations.collect(), history.recoveries().count(), "node after the last fault")
}

#[cfg(test)]
mod tests {
    use super::*;
    use livedrop_harness::history::{Record, Recovery};

    fn after(seconds: Option<u64>) -> History {
        let mut history = History::default();
        let healed_ns = 5_000_000_000;
        let sold_ns = seconds.map(|seconds| healed_ns + seconds * 1_000_000_000);
        history.push(Record::Recovery(Recovery { node: 1, healed_ns, sold_ns }));
        history
    }

    #[test]
    fn a_node_that_recovers_in_time_passes() {
        assert_eq!(check(&after(Some(3))), Verdict::Holds { examined: 1 });
    }

    #[test]
    fn a_node_that_recovers_late_or_never_is_reported() {
        assert!(matches!(check(&after(Some(wait::stretched(RECOVERY_MAX).as_secs() + 1))), Verdict::Broken { .. }));
        assert!(matches!(check(&after(None)), Verdict::Broken { .. }));
        assert!(matches!(check(&History::default()), Verdict::Unproven { .. }));
    }
}
