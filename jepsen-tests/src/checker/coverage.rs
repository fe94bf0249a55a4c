//! The run is meaningful: enough requests were answered, and the faults really occurred.

use livedrop_harness::history::{FaultEffect, History};

use crate::checker::Verdict;
use crate::checker::attempts::purchases;

/// Of all purchases, in per cent.
const ANSWERED_PERCENT_MIN: usize = 60;
/// Acknowledged purchases.
const PURCHASES_MIN: usize = 100;

pub fn check(history: &History) -> Verdict {
    let mut keys: Vec<_> = history.attempts().map(|attempt| (&attempt.account, &attempt.key)).collect();
    keys.sort_unstable();
    keys.dedup();
    let answered = purchases(history).iter().filter(|purchase| purchase.returned_ns.is_some()).count();
    let bought = history.attempts().filter(|attempt| attempt.outcome.is_ok()).count();
    if answered * 100 < keys.len() * ANSWERED_PERCENT_MIN || bought < PURCHASES_MIN {
        let why = format!("{answered} of {} purchases were answered, {bought} acknowledged", keys.len());
        return Verdict::Unproven { why };
    }
    let faults: Vec<_> = history.fault_periods().collect();
    let installed = faults.iter().filter(|fault| fault.effect == FaultEffect::Installed).count();
    if let Some(first) = faults.first()
        && installed == 0
    {
        return Verdict::Unproven { why: format!("{} never took effect: {:?}", first.nemesis, first.effect) };
    }
    Verdict::Holds { examined: keys.len() }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::checker::sample::{attempt, ok};
    use livedrop_harness::history::{FaultPeriod, Record};
    use livedrop_harness::outcome::Outcome;

    fn run(bought: usize, unanswered: usize, effect: Option<FaultEffect>) -> History {
        let mut history = History::default();
        for number in 0..bought {
            history.push(attempt("usr_1", &format!("k{number}"), 1, ok(&format!("ord_{number}"), false)));
        }
        for number in 0..unanswered {
            history.push(attempt("usr_2", &format!("k{number}"), 1, Outcome::Unknown { reason: "gone".into() }));
        }
        if let Some(effect) = effect {
            let (nemesis, what, nodes) = ("kill-one".to_owned(), "killed".to_owned(), vec![1]);
            history.push(Record::FaultPeriod(FaultPeriod { nemesis, what, nodes, began_ns: 1, ended_ns: 2, effect }));
        }
        history
    }

    #[test]
    fn a_run_with_sales_and_faults_passes() {
        assert_eq!(check(&run(200, 20, Some(FaultEffect::Installed))), Verdict::Holds { examined: 220 });
        assert_eq!(check(&run(200, 0, None)), Verdict::Holds { examined: 200 });
    }

    #[test]
    fn a_run_without_answers_or_faults_is_unproven() {
        let skipped = FaultEffect::Skipped { why: "no root".into() };
        for history in [run(200, 200, None), run(20, 0, None), run(200, 0, Some(skipped))] {
            assert!(matches!(check(&history), Verdict::Unproven { .. }));
        }
    }
}
