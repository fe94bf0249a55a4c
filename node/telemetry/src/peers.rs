//! What this node has heard from the others: their figures and errors, and whether they still respond.
//!
//! Each node asks each other one twice a second, whether or not anybody watches. So a dashboard costs the others nothing,
//! and the history of a node outlasts it.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use livedrop_proto::watch as pb;

use crate::errors::ErrorList;
use crate::figures::History;

/// One failed call is no lost node.
const SILENT_AFTER: Duration = Duration::from_millis(900);
/// The errors of so many runs of a node are kept: the current one, and the one that may have ended with them.
const RUNS_KEPT: usize = 2;
/// The most nodes that are remembered after they have left.
const DEPARTED_MAX: usize = 32;

/// How a member responds to this node.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Contact {
    Responding,
    /// The time is unknown if it has not responded since this node started.
    Silent(Option<Duration>),
}

#[derive(Default)]
pub struct Peer {
    pub history: History,
    /// By run, oldest first.
    runs: Vec<(u64, ErrorList)>,
    last_period: u64,
    heard_at: Option<Instant>,
    last_call_failed: bool,
    left_at: Option<Instant>,
}

impl Peer {
    /// `None` before the first call has ended, and after the node has left.
    pub fn contact(&self) -> Option<Contact> {
        if self.left_at.is_some() {
            return None;
        }
        let silence = self.heard_at.map(|at| at.elapsed());
        if self.last_call_failed && silence.is_none_or(|it| it >= SILENT_AFTER) {
            return Some(Contact::Silent(silence));
        }
        silence.map(|_| Contact::Responding)
    }

    pub(crate) fn errors(&self) -> impl Iterator<Item = &ErrorList> {
        self.runs.iter().map(|(_, errors)| errors)
    }

    /// Asks for what is new.
    pub fn request(&self) -> pb::ReportRequest {
        let Some((run, errors)) = self.runs.last() else { return pb::ReportRequest::default() };
        pb::ReportRequest { run: *run, after_period: self.last_period, after_revision: errors.revision() }
    }

    /// Takes the outcome of a call, which is `None` if it has failed.
    pub fn receive(&mut self, report: Option<pb::ReportResponse>) {
        self.left_at = None;
        self.last_call_failed = report.is_none();
        let Some(report) = report else { return };
        self.heard_at = Some(Instant::now());

        if self.runs.last().is_none_or(|(run, _)| *run != report.run) {
            self.runs.push((report.run, ErrorList::default()));
            self.last_period = 0;
        }
        if self.runs.len() > RUNS_KEPT {
            self.runs.remove(0);
        }

        for period in report.periods {
            self.last_period = period.number;
            self.history.add(period);
        }
        if let Some((_, errors)) = self.runs.last_mut() {
            report.errors.into_iter().for_each(|group| errors.replace(group));
        }
    }
}

/// The other members, and former ones whose history is still shown.
#[derive(Default)]
pub struct Peers(BTreeMap<u64, Peer>);

impl Peers {
    pub fn get(&self, node: u64) -> Option<&Peer> {
        self.0.get(&node)
    }

    pub fn entry(&mut self, node: u64) -> &mut Peer {
        self.0.entry(node).or_default()
    }

    pub fn iter(&self) -> impl Iterator<Item = (u64, &Peer)> {
        self.0.iter().map(|(node, peer)| (*node, peer))
    }

    /// Ages the histories, and forgets the nodes that have left once nothing of theirs is shown.
    pub fn compact(&mut self, now: u64, members: &[u64]) {
        for (node, peer) in &mut self.0 {
            peer.history.compact(now);
            if !members.contains(node) {
                peer.left_at.get_or_insert_with(Instant::now);
            }
        }
        self.0.retain(|_, peer| peer.left_at.is_none() || peer.history.periods().next().is_some());

        let mut departed: Vec<_> = self.iter().filter_map(|(node, peer)| Some((peer.left_at?, node))).collect();
        departed.sort_unstable();
        for (_, node) in departed.iter().rev().skip(DEPARTED_MAX) {
            self.0.remove(node);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn report(run: u64, number: u64, start: u64) -> pb::ReportResponse {
        let period = pb::Period { number, start, seconds: 1, ..pb::Period::default() };
        pb::ReportResponse { run, periods: vec![period], errors: Vec::new() }
    }

    #[test]
    fn the_history_of_a_node_outlasts_its_restart() {
        let mut peer = Peer::default();
        peer.receive(Some(report(7, 50, 1_000)));
        peer.receive(None);
        assert_eq!(peer.request(), pb::ReportRequest { run: 7, after_period: 50, after_revision: 0 });

        peer.receive(Some(report(8, 1, 1_020)));
        assert_eq!(peer.history.periods().map(|period| period.start).collect::<Vec<_>>(), [1_000, 1_020]);
        assert_eq!(peer.request(), pb::ReportRequest { run: 8, after_period: 1, after_revision: 0 });
    }

    #[test]
    fn a_node_is_silent_only_after_a_failed_call_and_a_pause() {
        let mut peer = Peer::default();
        assert_eq!(peer.contact(), None);
        peer.receive(None);
        assert_eq!(peer.contact(), Some(Contact::Silent(None)));

        // This node may have been paused itself.
        peer.receive(Some(report(7, 1, 1_000)));
        peer.heard_at = Instant::now().checked_sub(SILENT_AFTER);
        assert_eq!(peer.contact(), Some(Contact::Responding));
        peer.receive(None);
        assert!(matches!(peer.contact(), Some(Contact::Silent(Some(_)))));
    }
}
