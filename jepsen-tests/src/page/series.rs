//! Time series of a run, as observed by clients.

use std::collections::BTreeMap;

use livedrop_harness::history::{FaultPeriod, History};
use livedrop_harness::outcome::Outcome;

pub const SECOND: u64 = 1_000_000_000;

/// The requests completed in one time slice by outcome, and the sorted latencies of those that began in it.
#[derive(Debug, Clone, Default)]
pub struct Slice {
    pub acknowledged: usize,
    pub rejected: usize,
    pub refused: usize,
    pub unknown: usize,
    pub latencies_ns: Vec<u64>,
}

impl Slice {
    pub fn requests(&self) -> usize {
        self.acknowledged + self.rejected + self.refused + self.unknown
    }

    /// A percentile of the latencies, if there are any.
    pub fn latency_percentile_ns(&self, hundredth: usize) -> Option<u64> {
        let last = self.latencies_ns.len().checked_sub(1)?;
        Some(self.latencies_ns[last * hundredth / 100])
    }
}

/// A run from its first request to its last response.
pub struct Series {
    pub from_ns: u64,
    pub until_ns: u64,
    pub width_ns: u64,
    pub slices: Vec<Slice>,
}

impl Series {
    /// Divides a run into `count` slices.
    pub fn of(history: &History, count: usize) -> Self {
        let from_ns = history.attempts().map(|attempt| attempt.invoked_ns).min().unwrap_or_default();
        let last = history.attempts().map(|attempt| attempt.returned_ns).max().unwrap_or_default();
        let until_ns = last.max(from_ns + SECOND);
        let width_ns = (until_ns - from_ns).div_ceil(count as u64).max(1);
        let mut slices = vec![Slice::default(); count];
        let place = |at_ns: u64| (((at_ns - from_ns) / width_ns) as usize).min(count - 1);
        for attempt in history.attempts() {
            let slice = &mut slices[place(attempt.returned_ns)];
            match attempt.outcome {
                Outcome::Ok { .. } => slice.acknowledged += 1,
                Outcome::Rejected { .. } => slice.rejected += 1,
                Outcome::Refused { .. } => slice.refused += 1,
                Outcome::Unknown { .. } => slice.unknown += 1,
            }
        }
        for (asked_ns, wait_ns) in latencies(history) {
            slices[place(asked_ns)].latencies_ns.push(wait_ns);
        }
        slices.iter_mut().for_each(|slice| slice.latencies_ns.sort_unstable());
        Series { from_ns, until_ns, width_ns, slices }
    }
}

/// For each purchase the time of its first request, and the latency until the decision, including retries.
pub fn latencies(history: &History) -> Vec<(u64, u64)> {
    let mut keys: BTreeMap<(&str, &str), (u64, Option<u64>)> = BTreeMap::new();
    for attempt in history.attempts() {
        let (requested, decided) = keys.entry((&attempt.account, &attempt.key)).or_insert((attempt.invoked_ns, None));
        *requested = (*requested).min(attempt.invoked_ns);
        if attempt.outcome.is_decided() {
            *decided = Some(decided.map_or(attempt.returned_ns, |at: u64| at.min(attempt.returned_ns)));
        }
    }
    keys.into_values().filter_map(|(requested, decided)| Some((requested, decided? - requested))).collect()
}

/// The effect of one kind of fault on clients.
#[derive(Debug, Clone, Default)]
pub struct FaultImpact {
    pub times: usize,
    pub lasted_ns: u64,
    pub acknowledged: usize,
    /// Requests that were answered with a decision.
    pub decided: usize,
    pub requests: usize,
    /// For each fault, the longest time without any acknowledgement.
    pub outages_ns: Vec<u64>,
}

/// By the name of the fault. The effect includes the second after the end of the fault.
pub fn fault_impacts(history: &History) -> BTreeMap<&str, FaultImpact> {
    let mut answers: Vec<(u64, &Outcome)> = history.attempts().map(|it| (it.returned_ns, &it.outcome)).collect();
    answers.sort_by_key(|(at, _)| *at);
    let mut kinds: BTreeMap<&str, FaultImpact> = BTreeMap::new();
    for FaultPeriod { nemesis, began_ns, ended_ns, .. } in
        history.fault_periods().filter(|it| it.ended_ns > it.began_ns)
    {
        let until = ended_ns + SECOND;
        let from = answers.partition_point(|(at, _)| at < began_ns);
        let to = answers.partition_point(|(at, _)| *at < until);
        let within = &answers[from..to];
        let acknowledged: Vec<u64> = within.iter().filter(|(_, it)| it.is_ok()).map(|(at, _)| *at).collect();
        let moments = [&[*began_ns][..], &acknowledged, &[until]].concat();
        let impact = kinds.entry(nemesis).or_default();
        impact.times += 1;
        impact.lasted_ns += until - began_ns;
        impact.acknowledged += acknowledged.len();
        impact.decided += within.iter().filter(|(_, outcome)| outcome.is_decided()).count();
        impact.requests += within.len();
        impact.outages_ns.push(moments.windows(2).map(|pair| pair[1] - pair[0]).max().unwrap_or_default());
    }
    kinds.values_mut().for_each(|impact| impact.outages_ns.sort_unstable());
    kinds
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::checker::sample::{attempt, ok};
    use livedrop_harness::history::{FaultEffect, Record};

    fn at(key: &str, seconds: u64, outcome: Outcome) -> Record {
        match attempt("usr_1", key, 1, outcome) {
            Record::Attempt(attempt) => {
                let (invoked_ns, returned_ns) = (seconds * SECOND, seconds * SECOND + SECOND / 10);
                Record::Attempt(livedrop_harness::history::Attempt { invoked_ns, returned_ns, ..attempt })
            }
            other => other,
        }
    }

    fn run() -> History {
        let mut history = History::default();
        history.push(at("k1", 0, ok("ord_1", false)));
        history.push(at("k2", 1, Outcome::Unknown { reason: "gone".into() }));
        history.push(at("k2", 4, ok("ord_2", false)));
        let (nemesis, what, nodes) = ("kill-one".to_owned(), "killed".to_owned(), vec![1]);
        let (began_ns, ended_ns) = (SECOND, 4 * SECOND);
        history.push(Record::FaultPeriod(FaultPeriod {
            nemesis,
            what,
            nodes,
            began_ns,
            ended_ns,
            effect: FaultEffect::Installed,
        }));
        history
    }

    #[test]
    fn latency_is_from_the_first_attempt_to_the_decision() {
        let series = Series::of(&run(), 5);
        let waits: Vec<_> = series
            .slices
            .iter()
            .map(|slice| slice.latency_percentile_ns(50).map(|wait| wait / (SECOND / 10)))
            .collect();
        assert_eq!(waits, [Some(1), Some(31), None, None, None]);
        assert_eq!(series.slices.iter().map(Slice::requests).sum::<usize>(), 3);
    }

    #[test]
    fn the_longest_outage_of_a_fault_is_found() {
        let history = run();
        let felt = &fault_impacts(&history)["kill-one"];
        assert_eq!((felt.times, felt.acknowledged, felt.requests), (1, 1, 2));
        assert_eq!(felt.outages_ns, [31 * SECOND / 10]);
    }
}
