//! No node exits by itself, unless an injected fault explains it.

use livedrop_harness::history::History;

use crate::checker::Verdict;

pub fn check(history: &History) -> Verdict {
    let unexpected = history.process_exits().filter(|exit| !exit.expected);
    let violations = unexpected
        .map(|exit| format!("node {} exited after {:.1} s: {}", exit.node, exit.at_ns as f64 / 1e9, exit.how));
    Verdict::from_violations(violations.collect(), history.recoveries().count(), "node that was running at the end")
}

#[cfg(test)]
mod tests {
    use super::*;
    use livedrop_harness::history::{ProcessExit, Record, Recovery};

    fn with_exit(expected: bool) -> History {
        let mut history = History::default();
        history.push(Record::Recovery(Recovery { node: 1, healed_ns: 5, sold_ns: Some(6) }));
        history.push(Record::Exit(ProcessExit { node: 1, at_ns: 3, how: "signal 6".into(), expected }));
        history
    }

    #[test]
    fn an_unexpected_exit_is_reported() {
        assert!(matches!(check(&with_exit(false)), Verdict::Broken { .. }));
        assert_eq!(check(&with_exit(true)), Verdict::Holds { examined: 1 });
        assert!(matches!(check(&History::default()), Verdict::Unproven { .. }));
    }
}
