//! Linearizability of compare-and-swap registers: no lost updates, and no update based on another value than its own.

use std::collections::BTreeMap;

use livedrop_harness::history::{CompareAndSwap, History, SwapOutcome};

use super::{Model, Operation, SearchResult, search};
use crate::checker::Verdict;

const STATES_MAX: usize = 1_000_000;

/// Holds a value, by the number of its text.
struct Register;

/// The initial value of every register: the name with which products are created.
const INITIAL_VALUE: &str = "Copper lantern";

#[derive(Debug, Clone, Copy)]
enum RegisterOp {
    Swap {
        from: usize,
        to: usize,
    },
    /// The value was a different one.
    Conflict {
        from: usize,
    },
}

impl Model for Register {
    type State = usize;
    type Op = RegisterOp;

    fn initial_state(&self) -> usize {
        0
    }

    fn apply(&self, state: &usize, done: &RegisterOp) -> Option<usize> {
        match *done {
            RegisterOp::Swap { from, to } => (from == *state).then_some(to),
            RegisterOp::Conflict { from } => (from != *state).then_some(*state),
        }
    }
}

pub fn check(history: &History) -> Verdict {
    let mut registers: BTreeMap<&str, Vec<&CompareAndSwap>> = BTreeMap::new();
    history.swaps().for_each(|swap| registers.entry(&swap.register).or_default().push(swap));
    let (mut violations, mut searched, mut too_many) = (Vec::new(), 0, 0);
    for (register, swaps) in registers {
        let mut numbers = BTreeMap::from([(INITIAL_VALUE, 0)]);
        let mut number = |value| {
            let next = numbers.len();
            *numbers.entry(value).or_insert(next)
        };
        let mut operations = Vec::new();
        for CompareAndSwap { expected, value, outcome, invoked_ns, returned_ns, .. } in swaps {
            let (from, to) = (number(expected.as_str()), number(value.as_str()));
            let (done, returned) = match outcome {
                SwapOutcome::Done => (RegisterOp::Swap { from, to }, Some(*returned_ns)),
                SwapOutcome::Unknown => (RegisterOp::Swap { from, to }, None),
                SwapOutcome::Changed => (RegisterOp::Conflict { from }, Some(*returned_ns)),
                // It had no effect and returned no information.
                SwapOutcome::Refused => continue,
            };
            operations.push(Operation { op: done, invoked_at: *invoked_ns, returned_at: returned });
        }
        match search(&Register, &operations, STATES_MAX) {
            SearchResult::Linearizable => searched += 1,
            SearchResult::LimitReached => too_many += 1,
            SearchResult::NotLinearizable { stuck } => violations.push(format!(
                "{register}: its {} changes are not linearizable; stuck at {:?}",
                operations.len(),
                operations[stuck]
            )),
        }
    }
    if violations.is_empty() && too_many * 20 > searched {
        return Verdict::Unproven {
            why: format!("{too_many} registers were too complex to check, {searched} were checked"),
        };
    }
    Verdict::from_violations(violations, searched, "register")
}

#[cfg(test)]
mod tests {
    use super::*;
    use livedrop_harness::history::Record;

    fn run(swaps: &[(&str, &str, SwapOutcome)]) -> History {
        let mut history = History::default();
        for (number, (expected, value, outcome)) in swaps.iter().enumerate() {
            let (expected, value, register) = ((*expected).to_owned(), (*value).to_owned(), "prd_1".to_owned());
            let (invoked_ns, returned_ns) = (2 * number as u64, 2 * number as u64 + 1);
            let swap =
                CompareAndSwap { register, node: 1, invoked_ns, returned_ns, expected, value, outcome: *outcome };
            history.push(Record::Swap(swap));
        }
        history
    }

    #[test]
    fn sequential_changes_pass() {
        let good = run(&[
            (INITIAL_VALUE, "a", SwapOutcome::Done),
            (INITIAL_VALUE, "b", SwapOutcome::Changed),
            ("a", "c", SwapOutcome::Done),
        ]);
        assert_eq!(check(&good), Verdict::Holds { examined: 1 });
    }

    #[test]
    fn a_lost_update_is_reported() {
        let bad = run(&[(INITIAL_VALUE, "a", SwapOutcome::Done), (INITIAL_VALUE, "b", SwapOutcome::Done)]);
        assert!(matches!(check(&bad), Verdict::Broken { .. }));
    }

    #[test]
    fn a_rejected_change_that_took_effect_is_reported() {
        let denied =
            [(INITIAL_VALUE, "a", SwapOutcome::Done), ("a", "b", SwapOutcome::Changed), ("b", "c", SwapOutcome::Done)];
        assert!(matches!(check(&run(&denied)), Verdict::Broken { .. }));
        let unknown = [denied[0], ("a", "b", SwapOutcome::Unknown), denied[2]];
        assert!(check(&run(&unknown)).holds());
    }

    #[test]
    fn a_run_without_registers_is_unproven() {
        assert!(matches!(check(&History::default()), Verdict::Unproven { .. }));
    }
}
