//! Notices elections and nodes that come and go, by comparing what this node sees with what it saw before.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use livedrop_domain::Timestamp;
use livedrop_proto::rest::now::NowEvent;
use livedrop_telemetry::peers::Contact;

const EVENTS_MAX: usize = 200;
/// A new learner that has not caught up within this time needs an operator.
const JOINING_MS: u64 = 300_000;

/// The cluster at one moment.
#[derive(Clone, Default)]
pub(super) struct Observation {
    /// With its term.
    pub leader: Option<(u64, u64)>,
    pub members: BTreeMap<u64, SeenMember>,
}

#[derive(Clone, Copy)]
pub(super) struct SeenMember {
    pub is_voter: bool,
    pub is_healthy: bool,
    pub contact: Option<Contact>,
}

#[derive(Default)]
pub(super) struct ClusterEvents {
    before: Option<Observation>,
    /// The members that were seen to join. What they did before that is not unknown, but nothing.
    joined: BTreeSet<u64>,
    /// The learners among them that have not caught up yet, and when they joined.
    joining: BTreeMap<u64, Timestamp>,
    /// Oldest first.
    events: VecDeque<(Timestamp, &'static str, String)>,
}

impl ClusterEvents {
    pub fn observe(&mut self, now: Timestamp, seen: Observation) {
        // A node that is joining knows no members yet, and they do not join it.
        let before = self.before.replace(seen.clone()).filter(|before| !before.members.is_empty());
        let Some(before) = before else { return };

        for (id, member) in &seen.members {
            match before.members.get(id) {
                Some(was) => self.compare(now, *id, *was, *member),
                None => {
                    self.joined.insert(*id);
                    self.joining.insert(*id, now);
                    self.add(now, "joined", format!("Node {id} joined"));
                }
            }
        }
        for id in before.members.keys().filter(|id| !seen.members.contains_key(id)) {
            self.add(now, "left", format!("Node {id} left"));
        }

        self.joining.retain(|id, joined_at| {
            let Some(member) = seen.members.get(id) else { return false };
            let responds = member.contact == Some(Contact::Responding);
            let has_caught_up = member.is_voter || (responds && member.is_healthy);
            !has_caught_up && now.since_ms(*joined_at) < JOINING_MS
        });

        match seen.leader {
            Some((leader, _)) if seen.leader != before.leader => {
                self.add(now, "elected", format!("Node {leader} leads"))
            }
            // A leader that this node loses touch with and finds again was not elected again.
            None => self.before = Some(Observation { leader: before.leader, ..seen }),
            Some(_) => {}
        }
    }

    fn compare(&mut self, now: Timestamp, id: u64, was: SeenMember, is: SeenMember) {
        if is.is_voter && !was.is_voter {
            self.add(now, "promoted", format!("Node {id} votes"));
        }
        match (was.contact, is.contact) {
            (Some(Contact::Responding), Some(Contact::Silent(silence))) => {
                let last_response = Timestamp(now.0.saturating_sub(silence.unwrap_or_default().as_millis() as u64));
                self.add(last_response, "lost", format!("Node {id} lost"));
            }
            (Some(Contact::Silent(Some(_))), Some(Contact::Responding)) => {
                self.add(now, "returned", format!("Node {id} is back"));
            }
            _ => {}
        }
    }

    fn add(&mut self, at: Timestamp, kind: &'static str, text: String) {
        if self.events.len() >= EVENTS_MAX {
            self.events.pop_front();
        }
        self.events.push_back((at, kind, text));
    }

    pub fn has_joined(&self, id: u64) -> bool {
        self.joined.contains(&id)
    }

    pub fn is_joining(&self, id: u64) -> bool {
        self.joining.contains_key(&id)
    }

    pub fn since(&self, start: Timestamp) -> Vec<NowEvent> {
        let events = self.events.iter().filter(|(at, ..)| *at >= start);
        events.map(|(at, kind, text)| super::event(*at, kind, text.clone())).collect()
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;

    const UP: SeenMember = SeenMember { is_voter: true, is_healthy: true, contact: Some(Contact::Responding) };
    const DOWN: SeenMember = SeenMember { contact: Some(Contact::Silent(Some(Duration::from_secs(1)))), ..UP };
    const STARTING: SeenMember =
        SeenMember { is_voter: false, is_healthy: false, contact: Some(Contact::Silent(None)) };

    #[test]
    fn a_learner_is_joining_until_it_has_caught_up_or_has_had_its_time() {
        let joining_at_each = |steps: &[(u64, SeenMember)]| {
            let mut events = ClusterEvents::default();
            events.observe(Timestamp(0), Observation { leader: None, members: [(1, UP)].into() });

            let mut is_joining = Vec::new();
            for (ms, learner) in steps {
                events.observe(Timestamp(*ms), Observation { leader: None, members: [(1, UP), (4, *learner)].into() });
                is_joining.push(events.is_joining(4));
            }
            is_joining
        };

        let behind = SeenMember { contact: UP.contact, ..STARTING };
        let ready = SeenMember { is_healthy: true, ..behind };
        assert_eq!(
            joining_at_each(&[(1, STARTING), (2, behind), (3, ready), (4, STARTING)]),
            [true, true, false, false]
        );
        assert_eq!(joining_at_each(&[(1, STARTING), (1 + JOINING_MS, STARTING)]), [true, false]);
    }

    #[test]
    fn each_change_is_reported_once() {
        let mut events = ClusterEvents::default();
        for (second, leader, members) in [
            (10, Some((1, 3)), vec![(1, UP), (2, UP)]),
            (11, None, vec![(1, UP), (2, UP)]),
            (12, Some((1, 3)), vec![(1, UP), (2, UP), (4, STARTING)]),
            (14, None, vec![(1, DOWN), (2, UP), (4, UP)]),
            (15, Some((2, 4)), vec![(1, DOWN), (2, UP), (4, UP)]),
            (16, Some((2, 4)), vec![(1, UP), (2, UP)]),
        ] {
            events.observe(Timestamp(second * 1_000), Observation { leader, members: members.into_iter().collect() });
        }

        let seen: Vec<_> = events.events.iter().map(|(at, _, text)| (at.0 / 1_000, text.as_str())).collect();
        let expected = [
            (12, "Node 4 joined"),
            (13, "Node 1 lost"),
            (14, "Node 4 votes"),
            (15, "Node 2 leads"),
            (16, "Node 1 is back"),
            (16, "Node 4 left"),
        ];
        assert_eq!(seen, expected);
    }
}
