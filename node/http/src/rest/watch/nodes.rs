//! Each node with its history, and with what this one knows of its state.

use std::time::Duration;

use livedrop_domain::Timestamp;
use livedrop_proto::rest::admin::Member;
use livedrop_proto::rest::cluster::NodeRole;
use livedrop_proto::rest::now::NodeNow;
use livedrop_proto::watch::Period;
use livedrop_telemetry::figures::History;
use livedrop_telemetry::peers::{Contact, Peer};

use super::timeline::Timeline;
use crate::rest::AppState;

/// A node's last period counts as current for so many seconds after it began.
const CURRENT_SECONDS: u64 = 5;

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
        let verdict = health.node(&member.id);
        nodes.push(Node {
            id,
            role: Some(member.role),
            contact: peer.and_then(Peer::contact).unwrap_or(by_status),
            is_healthy: verdict.is_none_or(|verdict| verdict.healthy),
            is_disk_full: member.said.is_some_and(|said| said.disk_full),
            alarms: verdict.map(|verdict| verdict.alarms.clone()).unwrap_or_default(),
            has_joined: events.has_joined(id),
            history,
        });
    }

    for (id, peer) in peers.iter() {
        let is_in_range = peer.history.periods().next_back().is_some_and(|last| timeline.index_of(last).is_some());
        if is_in_range && nodes.iter().all(|node| node.id != id) {
            let history = peer.history.clone();
            nodes.push(Node { has_joined: events.has_joined(id), history, ..Node::departed(id) });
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

    /// Whether it was a part of the shop in that second, so that a gap in its history is a gap in the shop's.
    pub fn is_expected_at(&self, second: u64) -> bool {
        let had_begun = self.history.periods().next().is_some_and(|first| first.start <= second);
        let had_not_ended = self.history.periods().next_back().is_some_and(|last| last.start >= second);
        let is_new = self.has_joined && self.contact != Contact::OlderRelease;
        (had_begun || !is_new) && (had_not_ended || self.role.is_some())
    }

    pub fn shape(&self, timeline: &Timeline, now: Timestamp) -> NodeNow {
        let (state, silence) = match self.contact {
            _ if self.role.is_none() => ("left", None),
            Contact::Responding => ("responding", None),
            Contact::OlderRelease => ("older_release", None),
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

/// To a tenth. A second that ended late holds more than a second's work.
fn cpu_percent(busy_micros: u64, seconds: u32) -> Option<f64> {
    let tenths = busy_micros.checked_div(u64::from(seconds) * 1_000)?;
    Some(tenths.min(1_000) as f64 / 10.0)
}
