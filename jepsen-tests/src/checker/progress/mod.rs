//! The cluster makes progress while a fault lasts: a connected majority sells, and so does a node that says it is ready.

pub mod rules;

use std::ops::Range;
use std::time::Duration;

use livedrop_harness::history::{FaultEffect, FaultPeriod, History, NodeProbe};
use livedrop_harness::wait;

use crate::checker::Verdict;
use rules::{Observed, Probe};

/// What the nodes must do while a kind of fault lasts.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Promise {
    Nothing,
    /// Perhaps no node can sell, but then none may say that it is ready.
    Readiness,
    /// The same, and a majority is connected, so it must sell.
    Sales,
    /// The same, and the victims cannot complete a checkout, so they must say that they are not ready.
    SalesElsewhere,
}

/// A verdict for each rule that is promised.
pub fn check(history: &History, nodes: usize, promise: Promise) -> Vec<(&'static str, Verdict)> {
    let mut verdicts = Vec::new();
    if promise == Promise::Nothing {
        return verdicts;
    }

    let sale: Success = |probe| probe.sold_ns;
    let majority: Rule = |seen, _| seen.majority_sells();
    let ready_nodes: Rule = |seen, _| seen.ready_nodes_sell();
    if promise != Promise::Readiness {
        verdicts.push(("a connected majority sells", judge(history, nodes, sale, majority)));
    }
    verdicts.push(("a ready node sells", judge(history, nodes, sale, ready_nodes)));
    verdicts.push(("a ready node takes addresses", judge(history, nodes, |probe| probe.addressed_ns, ready_nodes)));
    verdicts.push(("a ready node shows checkouts", judge(history, nodes, |probe| probe.shown_ns, ready_nodes)));
    if promise == Promise::SalesElsewhere {
        verdicts.push(("an unfit node is not ready", judge(history, nodes, sale, victims_are_unready)));
    }
    verdicts
}

/// How long a fault is kept up to be judged.
pub fn fault_duration() -> Duration {
    Duration::from_nanos(rules::fault_duration(patience_ns()))
}

/// The part of a fault that is judged, if it took effect and lasted long enough.
pub fn judged_period(fault: &FaultPeriod) -> Option<Range<u64>> {
    if fault.effect != FaultEffect::Installed {
        return None;
    }
    rules::judged_period(fault.began_ns..fault.ended_ns, patience_ns())
}

fn patience_ns() -> u64 {
    wait::stretched(Duration::from_nanos(rules::PATIENCE)).as_nanos() as u64
}

/// When the request of a probe that a rule counts as its sale has succeeded.
type Success = fn(&NodeProbe) -> Option<u64>;
type Rule = fn(&Observed<'_>, &FaultPeriod) -> Result<(), String>;

fn victims_are_unready(seen: &Observed<'_>, fault: &FaultPeriod) -> Result<(), String> {
    for node in &fault.nodes {
        let probes = seen.probes.iter().filter(|probe| probe.node == *node && seen.period.contains(&probe.sent));
        let times_ready = probes.filter(|probe| probe.is_ready).count();
        if times_ready as u64 * rules::PROBE_INTERVAL > seen.patience {
            return Err(format!("node {node} was ready {times_ready} times"));
        }
    }
    Ok(())
}

fn judge(history: &History, nodes: usize, success: Success, rule: Rule) -> Verdict {
    let probes: Vec<Probe> = history
        .probes()
        .map(|probe| Probe { node: probe.node, sent: probe.sent_ns, is_ready: probe.is_ready, sold: success(probe) })
        .collect();

    let mut violations = Vec::new();
    let mut examined = 0;
    for (index, fault) in history.fault_periods().enumerate() {
        let Some(period) = judged_period(fault) else { continue };
        examined += probes.iter().filter(|probe| period.contains(&probe.sent)).count();
        if let Err(why) = rule(&Observed { probes: &probes, nodes, period, patience: patience_ns() }, fault) {
            violations.push(format!("fault {}, of nodes {:?} ({}): {why}", index + 1, fault.nodes, fault.what));
        }
    }
    Verdict::from_violations(violations, examined, "probes during a lasting fault")
}

#[cfg(test)]
mod tests {
    use livedrop_harness::history::Record;

    use super::*;
    use crate::checker::sample::Edit;

    const SECOND: u64 = 1_000_000_000;

    #[derive(Clone, Copy, PartialEq)]
    enum Node {
        Sells,
        TakesNoAddress,
        ShowsNoCheckout,
        Unready,
        ReadyButRefuses,
        SellsButUnready,
        SellsAfterTheFault,
    }

    /// A fault of three nodes. `behaviour` says what they do in each of its seconds.
    fn fault_of(lasts_ns: u64, effect: FaultEffect, behaviour: impl Fn(u64) -> [Node; 3]) -> History {
        let mut history = History::default();
        for sent_ns in (0..lasts_ns).step_by(rules::PROBE_INTERVAL as usize) {
            for (index, node) in behaviour(sent_ns / SECOND).into_iter().enumerate() {
                let (is_ready, sold_ns) = match node {
                    Node::Sells | Node::TakesNoAddress | Node::ShowsNoCheckout => (true, Some(sent_ns + 1)),
                    Node::Unready => (false, None),
                    Node::ReadyButRefuses => (true, None),
                    Node::SellsButUnready => (false, Some(sent_ns + 1)),
                    Node::SellsAfterTheFault => (true, Some(lasts_ns + 1)),
                };
                let addressed_ns = if node == Node::TakesNoAddress { None } else { sold_ns };
                let shown_ns = if node == Node::ShowsNoCheckout { None } else { sold_ns };
                let probe = NodeProbe { node: index + 1, sent_ns, is_ready, sold_ns, addressed_ns, shown_ns };
                history.push(Record::Probe(probe));
            }
        }
        history.with(Record::FaultPeriod(FaultPeriod {
            nemesis: "bridge".to_owned(),
            what: String::new(),
            nodes: vec![3],
            began_ns: 0,
            ended_ns: lasts_ns,
            effect,
        }))
    }

    fn long_fault(behaviour: impl Fn(u64) -> [Node; 3]) -> History {
        fault_of(10 * patience_ns(), FaultEffect::Installed, behaviour)
    }

    /// On the majority, and on ready nodes.
    fn verdicts(history: &History) -> Vec<&'static str> {
        let words = check(history, 3, Promise::Sales).into_iter().take(2).map(|(_, verdict)| match verdict {
            Verdict::Holds { .. } => "holds",
            Verdict::Broken { .. } => "broken",
            Verdict::Unproven { .. } => "unproven",
        });
        words.collect()
    }

    #[test]
    fn a_majority_that_sells_after_an_election_passes() {
        let history = long_fault(|second| match second {
            0..7 => [Node::ReadyButRefuses; 3],
            _ => [Node::Sells, Node::Sells, Node::Unready],
        });
        assert_eq!(verdicts(&history), ["holds", "holds"]);
    }

    #[test]
    fn a_leader_that_sells_alone_is_reported() {
        for follower in [Node::Unready, Node::SellsButUnready] {
            assert_eq!(verdicts(&long_fault(|_| [Node::Sells, follower, follower])), ["broken", "holds"]);
        }
    }

    #[test]
    fn sales_that_stop_or_wait_for_the_end_of_the_fault_are_reported() {
        let stopping = long_fault(|second| [if second < 9 { Node::Sells } else { Node::ReadyButRefuses }; 3]);
        assert_eq!(verdicts(&stopping), ["broken", "broken"]);
        assert_eq!(verdicts(&long_fault(|_| [Node::SellsAfterTheFault; 3])), ["broken", "broken"]);
    }

    #[test]
    fn a_ready_node_that_refuses_is_reported_even_if_it_flaps() {
        let flapping = [Node::ReadyButRefuses, Node::Unready];
        let history = long_fault(|second| [Node::Sells, Node::Sells, flapping[second as usize % 2]]);
        assert_eq!(verdicts(&history), ["holds", "broken"]);
    }

    #[test]
    fn a_ready_node_owes_the_whole_checkout_and_one_whose_disk_hangs_is_not_ready() {
        let broken = |third: Node, promise: Promise| -> Vec<&str> {
            let verdicts = check(&long_fault(|_| [Node::Sells, Node::Sells, third]), 3, promise);
            verdicts.into_iter().filter(|(_, verdict)| !verdict.holds()).map(|(name, _)| name).collect()
        };

        assert_eq!(broken(Node::TakesNoAddress, Promise::Sales), ["a ready node takes addresses"]);
        assert_eq!(broken(Node::ShowsNoCheckout, Promise::Readiness), ["a ready node shows checkouts"]);
        assert_eq!(broken(Node::Sells, Promise::SalesElsewhere), ["an unfit node is not ready"]);
        assert_eq!(broken(Node::Unready, Promise::SalesElsewhere), [""; 0]);
    }

    /// The node forwards purchases and stays ready, and the rest of a checkout fails once
    /// its write buffers are full.
    #[test]
    fn a_checkout_that_fails_only_some_time_after_a_disk_hangs_is_reported() {
        let buffers_fill_at = 5 * patience_ns() / SECOND;
        let symptoms = [
            (Node::TakesNoAddress, "a ready node takes addresses"),
            (Node::ShowsNoCheckout, "a ready node shows checkouts"),
        ];

        for (symptom, rule) in symptoms {
            let history = long_fault(|second| {
                let hung = if second < buffers_fill_at { Node::Sells } else { symptom };
                [Node::Sells, Node::Sells, hung]
            });
            let verdicts = check(&history, 3, Promise::SalesElsewhere);
            let broken = verdicts.iter().filter(|(_, verdict)| matches!(verdict, Verdict::Broken { .. }));
            let broken: Vec<&str> = broken.map(|(name, _)| *name).collect();
            assert_eq!(broken, [rule, "an unfit node is not ready"]);
        }
    }

    #[test]
    fn a_run_in_which_nothing_was_judged_is_unproven() {
        let short = fault_of(3 * SECOND, FaultEffect::Installed, |_| [Node::Sells; 3]);
        let no_effect = FaultEffect::Indeterminate { why: String::new() };
        let harmless = fault_of(10 * patience_ns(), no_effect, |_| [Node::Sells; 3]);
        for history in [History::default(), short, harmless] {
            assert_eq!(verdicts(&history), ["unproven", "unproven"]);
        }

        let unprobed = long_fault(|_| [Node::Sells; 3]).without(|record| matches!(record, Record::Probe(_)));
        assert!(!verdicts(&unprobed).contains(&"holds"));
    }
}
