//! Each node with its history, and with what this one knows of its state.

use std::ops::Range;
use std::time::Duration;

use livedrop_domain::Timestamp;
use livedrop_proto::rest::admin::Member;
use livedrop_proto::rest::cluster::NodeRole;
use livedrop_proto::rest::now::NodeNow;
use livedrop_proto::watch::Period;
use livedrop_telemetry::figures::History;
use livedrop_telemetry::peers::{Contact, Peer};

use super::timeline::Timeline;
use crate::AppState;

/// A node's last period counts as current for so many seconds after it began.
const CURRENT_SECONDS: u64 = 5;
/// The nodes of a new shop begin to serve, and to keep their history, within so many seconds of its first entry.
const FIRST_START_SECONDS: u64 = 10;

#[derive(Debug, Clone)]
pub(super) struct Node {
    pub id: u64,
    /// `None` if it has left.
    pub role: Option<NodeRole>,
    pub contact: Contact,
    pub is_healthy: bool,
    pub is_disk_full: bool,
    pub alarms: Vec<String>,
    /// Whether this node saw it join.
    pub has_joined: bool,
    /// Whether it is a new learner that is still starting or catching up.
    pub is_joining: bool,
    /// Before this second there was no shop, so a history that begins later lacks nothing.
    pub expected_from: u64,
    pub history: History,
}

/// The members, and the nodes that have left within the timeline, by id.
pub(super) fn read(state: &AppState, timeline: &Timeline) -> Vec<Node> {
    let health = state.backend.health();
    let mut members = state.backend.members();
    let own_id = state.node_id.to_string();
    if members.iter().all(|member| member.id != own_id) {
        // It is still joining, or was removed.
        members.push(Member { id: own_id, role: NodeRole::Learner, http: String::new(), said: None });
    }

    let expected_from = state.0.watch.sales().shop_began.map_or(0, |second| second + FIRST_START_SECONDS);
    let peers = state.telemetry.peers();
    let events = state.0.watch.events();

    let mut nodes = Vec::new();
    for member in members {
        let Ok(id) = member.id.parse() else { continue };
        let peer = peers.get(id);
        let history = if id == state.node_id {
            state.telemetry.figures().with_history(History::clone)
        } else {
            peer.map(|peer| peer.history.clone()).unwrap_or_default()
        };

        // Until the first call for its report has ended, the poll of its status has to do.
        let by_status =
            if member.said.is_some() || id == state.node_id { Contact::Responding } else { Contact::Silent(None) };
        let is_joining = events.is_joining(id);
        // Until it has caught up, its alarms only say that it has not.
        let verdict = if is_joining { None } else { health.node(&member.id) };
        nodes.push(Node {
            id,
            role: Some(member.role),
            contact: peer.and_then(Peer::contact).unwrap_or(by_status),
            is_healthy: verdict.is_none_or(|verdict| verdict.healthy),
            is_disk_full: member.said.is_some_and(|said| said.disk_full),
            alarms: verdict.map(|verdict| verdict.alarms.clone()).unwrap_or_default(),
            has_joined: events.has_joined(id),
            is_joining,
            expected_from,
            history,
        });
    }

    for (id, peer) in peers.iter() {
        let is_in_range = peer.history.periods().next_back().is_some_and(|last| timeline.index_of(last).is_some());
        if is_in_range && nodes.iter().all(|node| node.id != id) {
            let history = peer.history.clone();
            nodes.push(Node { has_joined: events.has_joined(id), expected_from, history, ..Node::departed(id) });
        }
    }
    nodes.sort_by_key(|node| node.id);
    nodes
}

impl Node {
    pub fn departed(id: u64) -> Self {
        Node {
            id,
            role: None,
            contact: Contact::Silent(None),
            is_healthy: false,
            is_disk_full: false,
            alarms: Vec::new(),
            has_joined: false,
            is_joining: false,
            expected_from: 0,
            history: History::default(),
        }
    }

    pub fn responds(&self) -> bool {
        !matches!(self.contact, Contact::Silent(_))
    }

    /// `None` unless it responds with current figures.
    pub fn latest(&self, now: Timestamp) -> Option<&Period> {
        if self.contact != Contact::Responding {
            return None;
        }

        let last = self.history.periods().next_back()?;
        (last.start + CURRENT_SECONDS >= now.0 / 1_000).then_some(last)
    }

    /// The seconds in which it was a part of the shop, but of which this node has no figures.
    pub fn gaps(&self) -> Vec<Range<u64>> {
        let mut gaps = Vec::new();
        if !self.has_joined {
            let first_start = self.history.periods().next().map_or(u64::MAX, |first| first.start);
            gaps.push(self.expected_from..first_start);
        }

        // A busy node may skip a second, whose work is then in another. So only the numbers show that a period is missing.
        for (period, next) in self.history.periods().zip(self.history.periods().skip(1)) {
            if period.number + u64::from(period.seconds) != next.number {
                gaps.push(end_of(period).min(next.start.saturating_sub(1))..next.start);
            }
        }

        if let Some(last) = self.history.periods().next_back()
            && self.role.is_some()
        {
            gaps.push(end_of(last)..u64::MAX);
        }
        gaps
    }

    pub fn shape(&self, timeline: &Timeline, now: Timestamp) -> NodeNow {
        let (state, silence) = match self.contact {
            _ if self.role.is_none() => ("left", None),
            _ if self.is_joining => ("joining", None),
            Contact::Responding => ("responding", None),
            Contact::Silent(silence) => ("silent", silence),
        };

        let mut sums = vec![(0, 0); timeline.len()];
        for (index, period) in timeline.periods(self) {
            sums[index].0 += period.busy_micros;
            sums[index].1 += period.seconds;
        }

        let latest = self.latest(now);
        NodeNow::builder()
            .id(self.id.to_string())
            .maybe_role(self.role)
            .state(state)
            .maybe_silent_seconds(silence.as_ref().map(Duration::as_secs))
            .alarms(self.alarms.clone())
            .maybe_visitors(latest.map(|period| period.visitors))
            .maybe_cpu_percent(latest.and_then(|period| cpu_percent(period.busy_micros, period.seconds)))
            .maybe_memory_bytes(latest.map(|period| period.memory_bytes))
            .maybe_is_full(latest.map(|period| period.is_full))
            .cpu_history(sums.into_iter().map(|(busy_micros, seconds)| cpu_percent(busy_micros, seconds)).collect())
            .build()
    }
}

fn end_of(period: &Period) -> u64 {
    period.start + u64::from(period.seconds)
}

/// Whether any of these seconds is in a gap.
pub(super) fn overlaps(gaps: &[Range<u64>], seconds: &Range<u64>) -> bool {
    gaps.iter().any(|gap| gap.start.max(seconds.start) < gap.end.min(seconds.end))
}

/// To a tenth. A second that ended late holds more than a second's work.
fn cpu_percent(busy_micros: u64, seconds: u32) -> Option<f64> {
    let tenths = busy_micros.checked_div(u64::from(seconds) * 1_000)?;
    Some(tenths.min(1_000) as f64 / 10.0)
}
