//! The health of all members, which no node can tell about itself: a follower that the leader cannot replicate to still
//! responds, and a node with other payment settings works well by them.
//!
//! Every node polls all members once a second and compares them with the leader and with its earlier polls.
//!
//! ```text
//!  alarm         the node                                                     healthy   takes entries
//!  unreachable   does not respond to the poll                                 no
//!  link          cannot call the leader                                       no
//!                cannot call another member that is up
//!  disk          has a full disk                                              no
//!  replication   acknowledges no heartbeats, or stores no entries it lacks    no        no
//!                stores them too slowly                                       no
//!  apply         applies no committed entries, or too slowly                  no
//!  stalls        is stalled most of the time, while a voter runs steadily     no
//!  commit        leads, and commits no entries
//!  settings      differs in options that must be the same on every node
//!  clock         has a wrong clock; added from `clock/node_clock.rs`
//! ```

mod links;
mod load;
mod progress;
mod settings;
mod stalls;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, OnceLock};
use std::time::Duration;

use arc_swap::{ArcSwap, ArcSwapOption};

use self::links::Links;
pub(crate) use self::links::Unreached;
pub use self::load::Load;
use self::progress::{Pace, Progress, SLOW_AFTER, STALLED_AFTER};
pub(crate) use self::settings::Reported;
pub use self::settings::{Agreement, Digests};
pub use self::stalls::Stalls;
pub(crate) use self::stalls::Steadiness;
use crate::raft::{NodeStatus, Role};

/// The most time that one poll accounts for. If this node was paused, it has seen nothing of the others meanwhile.
const POLL_TIME_MAX: Duration = Duration::from_secs(2);
/// A member is behind if it has yet to apply more than this many entries that another had applied a poll ago.
const BEHIND_ENTRIES: u64 = 64;

/// This node's shared options and load, and what it last saw of the cluster.
#[derive(Debug, Default)]
pub struct Health {
    settings: OnceLock<Digests>,
    latest: ArcSwap<Assessment>,
    load: ArcSwapOption<Load>,
    peer_loads: ArcSwap<BTreeMap<u64, Load>>,
    unreached: ArcSwap<Unreached>,
    stalls: Stalls,
}

impl Health {
    /// Sets the meaning of each option that must be the same on every node, by its path. The first call counts.
    pub fn set_settings(&self, meanings: BTreeMap<String, Vec<u8>>) {
        let digests = meanings.into_iter().map(|(path, meaning)| (path, settings::digest(&meaning)));
        let _ = self.settings.set(digests.collect());
    }

    /// `None` if they were not set.
    pub fn settings(&self) -> Option<&Digests> {
        self.settings.get()
    }

    pub fn latest(&self) -> Arc<Assessment> {
        self.latest.load_full()
    }

    /// Sets what this node reports to the others.
    pub fn set_load(&self, load: Load) {
        self.load.store(Some(Arc::new(load)));
    }

    pub(crate) fn load(&self) -> Option<Load> {
        self.load.load_full().map(|load| *load)
    }

    /// The loads that the other members reported in the last poll.
    pub fn peer_loads(&self) -> BTreeMap<u64, Load> {
        BTreeMap::clone(&self.peer_loads.load_full())
    }

    pub(crate) fn set_peer_loads(&self, loads: BTreeMap<u64, Load>) {
        self.peer_loads.store(Arc::new(loads));
    }

    /// The members that did not respond to this node's last poll.
    pub(crate) fn unreached(&self) -> Arc<Unreached> {
        self.unreached.load_full()
    }

    pub(crate) fn set_unreached(&self, unreached: Unreached) {
        self.unreached.store(Arc::new(unreached));
    }

    pub fn stalls(&self) -> &Stalls {
        &self.stalls
    }

    pub(crate) fn publish(&self, assessment: Assessment) {
        self.latest.store(assessment.into());
    }
}

/// The result of one poll.
#[derive(Debug, Default)]
pub struct Assessment {
    /// The leader that the members were compared with.
    pub leader: Option<u64>,
    /// The term of that leader.
    pub term: u64,
    /// No majority takes the leader's entries, or it does not commit or apply them.
    pub writes_blocked: bool,
    /// The members that may have the whole log, but are far from having applied it, as after a restart. No order would
    /// get its outcome from such a leader.
    pub behind: BTreeSet<u64>,
    /// The members that are stalled most of the time, while a voter runs steadily. When all machines lack CPU time,
    /// neither another leader nor another node for the visitors would help.
    pub stuttering: BTreeSet<u64>,
    /// If no majority can call the leader, or it is behind or stutters, the voters that should take over.
    pub better_leaders: BTreeSet<u64>,
    pub members: BTreeMap<u64, MemberHealth>,
}

impl Assessment {
    /// The leader, if its term is later than `term`. A node whose disk hangs cannot store a new term, so Raft never tells
    /// it of that leader.
    pub fn leader_after(&self, term: u64) -> Option<u64> {
        self.leader.filter(|_| self.term > term)
    }

    /// The members that do not count towards a majority, even if they respond.
    pub fn stalled(&self) -> BTreeSet<u64> {
        self.members.iter().filter(|(_, member)| !member.takes_entries).map(|(id, _)| *id).collect()
    }

    /// The members that would hardly sell if they led.
    pub fn unfit_leaders(&self) -> BTreeSet<u64> {
        &self.behind | &self.stuttering
    }
}

#[derive(Debug)]
pub struct MemberHealth {
    pub healthy: bool,
    pub takes_entries: bool,
    /// The number of shared options in which it differs; `None` if it has not reported them.
    pub differing_options: Option<usize>,
    /// Each as "name: reason".
    pub alarms: Vec<String>,
}

impl MemberHealth {
    fn fail(&mut self, alarm: String) {
        self.healthy = false;
        self.alarms.push(alarm);
    }
}

/// What the members have reported in one poll.
pub(crate) struct Poll<'a> {
    pub own: &'a NodeStatus,
    /// The other members that responded.
    pub others: &'a BTreeMap<u64, NodeStatus>,
    /// Of this node too. Nodes before version 0.3.0 report none.
    pub settings: BTreeMap<u64, &'a Digests>,
    /// Of this node and of those that responded.
    pub unreached: BTreeMap<u64, Unreached>,
    /// Of this node and of those that responded.
    pub steadiness: BTreeMap<u64, Steadiness>,
    /// Since the previous poll.
    pub elapsed: Duration,
}

impl Poll<'_> {
    fn status(&self, id: u64) -> Option<&NodeStatus> {
        if id == self.own.node_id { Some(self.own) } else { self.others.get(&id) }
    }

    fn with_steadiness(&self, wanted: Steadiness) -> BTreeSet<u64> {
        self.steadiness.iter().filter(|(_, reported)| **reported == wanted).map(|(id, _)| *id).collect()
    }

    /// The leader of the highest term that has one.
    fn leader(&self) -> Option<&NodeStatus> {
        let all = self.others.values().chain([self.own]);
        all.filter(|status| status.role == Role::Leader).max_by_key(|status| status.term)
    }
}

/// Remembers the earlier polls.
#[derive(Debug, Default)]
pub(crate) struct Assessor {
    histories: BTreeMap<u64, History>,
    links: Links,
    /// The highest applied index of the previous poll.
    most_applied: u64,
}

#[derive(Debug, Default)]
struct History {
    stored: Progress,
    committed: Progress,
    applied: Progress,
    /// For how long the leaders have had no heartbeat response at all.
    unheard: Duration,
}

impl Assessor {
    pub(crate) fn assess(&mut self, poll: &Poll<'_>) -> Assessment {
        let members = &poll.own.members;
        let is_voter = |id: u64| members.get(&id).is_some_and(|member| member.voter);
        let elapsed = poll.elapsed.min(POLL_TIME_MAX);
        let leader = poll.leader();
        for id in poll.others.keys().copied() {
            if self.links.has_failed(poll.own.node_id, id) {
                self.links.forget_calls_to(id);
            }
        }
        self.links.observe(&poll.unreached, elapsed);
        self.histories.retain(|id, _| members.contains_key(id));
        let mut assessment = Assessment {
            leader: leader.map(|leader| leader.node_id),
            term: leader.map_or(0, |leader| leader.term),
            ..Assessment::default()
        };
        for id in members.keys().copied() {
            let status = poll.status(id);
            let mut health =
                MemberHealth { healthy: true, takes_entries: true, differing_options: None, alarms: Vec::new() };
            match status {
                None => health.fail(format!("unreachable: it does not respond to node {}", poll.own.node_id)),
                Some(status) if status.disk.full => health.fail("disk: its data disk is full".to_owned()),
                Some(_) => {}
            }
            let responding = members.iter().filter(|(to, _)| poll.status(**to).is_some());
            for (to, called) in responding.filter(|(to, _)| self.links.is_broken(id, **to)) {
                health.alarms.push(format!("link: it cannot call node {to} at {}", called.member.peer));
                if assessment.leader == Some(*to) {
                    health.healthy = false;
                }
            }
            let history = self.histories.entry(id).or_default();
            match leader {
                Some(leader) if leader.node_id == id => {
                    assessment.writes_blocked = history.check_leader(leader, elapsed, &mut health);
                }
                Some(leader) => history.check_follower(id, status, leader, elapsed, &mut health),
                None => {}
            }
            if let Some(own) = poll.settings.get(&id) {
                let differences = settings::differences(own, &poll.settings, is_voter);
                health.differing_options = Some(differences.values().map(Vec::len).sum());
                health.alarms.extend(
                    differences
                        .iter()
                        .map(|(other, paths)| format!("settings: differs from node {other} in {}", paths.join(", "))),
                );
            }
            assessment.members.insert(id, health);
        }
        let voters = members.keys().filter(|id| is_voter(**id)).count();
        let stalled = assessment.stalled().into_iter().filter(|id| is_voter(*id)).count();
        assessment.writes_blocked |= stalled > 0 && voters - stalled <= voters / 2;

        let voter_ids: BTreeSet<u64> = members.keys().copied().filter(|id| is_voter(*id)).collect();
        let steady = &poll.with_steadiness(Steadiness::Steady) & &voter_ids;
        if steady.iter().any(|id| assessment.members[id].healthy) {
            assessment.stuttering = poll.with_steadiness(Steadiness::Stuttering);
        }
        for (id, health) in &mut assessment.members {
            if assessment.stuttering.contains(id) {
                health.fail("stalls: its process is stalled most of the time".to_owned());
            }
        }

        assessment.behind = self.find_behind(poll);
        if let Some(leader) = assessment.leader {
            let successors = &self.links.successors(leader, &voter_ids) - &assessment.unfit_leaders();
            if self.links.lacks_majority(leader, &voter_ids) || assessment.behind.contains(&leader) {
                assessment.better_leaders = successors;
            } else if assessment.stuttering.contains(&leader) {
                assessment.better_leaders = &successors & &steady;
            }
        }
        assessment
    }

    fn find_behind(&mut self, poll: &Poll<'_>) -> BTreeSet<u64> {
        let applied_before = std::mem::take(&mut self.most_applied);
        let mut behind = BTreeSet::new();
        for status in poll.others.values().chain([poll.own]) {
            let applied = status.applied_index.unwrap_or(0);
            self.most_applied = self.most_applied.max(applied);
            if applied + BEHIND_ENTRIES < applied_before {
                behind.insert(status.node_id);
            }
        }
        behind
    }
}

impl History {
    /// Returns whether the leader has stopped committing or applying.
    fn check_leader(&mut self, leader: &NodeStatus, elapsed: Duration, health: &mut MemberHealth) -> bool {
        self.unheard = Duration::ZERO;
        let (committed, last) = (leader.committed_index.unwrap_or(0), leader.last_log_index.unwrap_or(0));

        // The sale goes on without the leader's disk, but it would stop with the next failure.
        let synced = leader.synced_index.unwrap_or(last);
        if self.stored.observe(synced, last, elapsed) == Pace::Stalled {
            health.takes_entries = false;
            health.fail(format!("replication: it leads, but its disk stores no entries: it is at {synced} of {last}"));
        }

        let commits = self.committed.observe(committed, last, elapsed) != Pace::Stalled;
        if !commits {
            health.alarms.push(format!("commit: it leads, but commits no entries: it is at {committed} of {last}"));
        }
        let applies = self.check_applied(leader, leader, elapsed, health) != Pace::Stalled;
        !(commits && applies)
    }

    fn check_follower(
        &mut self,
        id: u64,
        status: Option<&NodeStatus>,
        leader: &NodeStatus,
        elapsed: Duration,
        health: &mut MemberHealth,
    ) {
        self.committed = Progress::default();
        let follower = leader.followers.get(&id);
        let silence = follower.and_then(|follower| follower.heartbeat_age_ms).map(Duration::from_millis);
        self.unheard = if silence.is_some() { Duration::ZERO } else { self.unheard + elapsed };
        let matched = follower.and_then(|follower| follower.matched_index).unwrap_or(0);
        // The leader's figure is too high if the follower has lost entries that it acknowledged.
        let stored = status.map_or(matched, |status| matched.min(status.last_log_index.unwrap_or(0)));
        let last = leader.last_log_index.unwrap_or(0);
        let pace = self.stored.observe(stored, last, elapsed);
        let is_silent = silence.unwrap_or(self.unheard) >= STALLED_AFTER;
        health.takes_entries = !is_silent && pace != Pace::Stalled;
        let Some(status) = status else { return };
        let slow = SLOW_AFTER.as_secs();
        match pace {
            Pace::Stalled => health.fail(format!(
                "replication: it takes no entries: it is at {stored} of {last}; see its log and the leader's"
            )),
            _ if is_silent => health.fail("replication: it does not acknowledge the leader's heartbeats".to_owned()),
            Pace::Slow => health.fail(format!("replication: it is over {slow} s behind, at entry {stored} of {last}")),
            Pace::InTime => {
                self.check_applied(status, leader, elapsed, health);
            }
        }
    }

    fn check_applied(
        &mut self,
        status: &NodeStatus,
        leader: &NodeStatus,
        elapsed: Duration,
        health: &mut MemberHealth,
    ) -> Pace {
        let (applied, committed) = (status.applied_index.unwrap_or(0), leader.committed_index.unwrap_or(0));
        let pace = self.applied.observe(applied, committed, elapsed);
        let slow = SLOW_AFTER.as_secs();
        match pace {
            Pace::Stalled => health.fail(format!("apply: it applies no entries: it is at {applied} of {committed}")),
            Pace::Slow => health.fail(format!("apply: it is over {slow} s behind, at entry {applied} of {committed}")),
            Pace::InTime => {}
        }
        pace
    }
}

#[cfg(test)]
mod tests;
