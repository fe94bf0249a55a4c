//! The one judgement of whether a node is fit, which readiness, `status`, `doctor`, hand-overs and backups all use.
//!
//! Each node knows its own `symptoms`. It cannot tell the rest about itself: a follower that the leader cannot replicate
//! to still responds, and a node with other payment settings works well by them. So every node polls all members once a
//! second, and `Assessor::assess` gives each a verdict, its reasons, and a [`Rank`] among the leader's successors.
//!
//! ```text
//!  alarm         the node                                                     healthy   takes entries
//!  unreachable   does not respond to the poll                                 no
//!  link          cannot call the leader                                       no
//!                cannot call another member that is up
//!  disk          has a full disk                                              no
//!  progress      completes no write, or applies no entry, by its own report   no
//!  recovered     has not caught up since its start, by its own report         no
//!  applied_lag   is very many entries behind, by its own report               no
//!  hash          has diverged, by its own report                              no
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
mod own_progress;
mod progress;
mod settings;
mod stalls;
mod succession;
mod symptoms;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, MutexGuard, OnceLock, PoisonError};
use std::time::Duration;

use arc_swap::{ArcSwap, ArcSwapOption};

use self::links::Links;
pub(crate) use self::links::Unreached;
pub use self::load::Load;
pub(crate) use self::own_progress::{OwnProgress, Work};
use self::progress::{Pace, Progress, SLOW_AFTER, STALLED_AFTER};
pub(crate) use self::settings::Reported;
pub use self::settings::{Agreement, Digests};
pub use self::stalls::Stalls;
pub(crate) use self::stalls::Steadiness;
pub(crate) use self::succession::{Candidate, successor};
pub use self::succession::{Departure, Rank};
pub(crate) use self::symptoms::{Symptom, Symptoms};
use crate::raft::{NodeStatus, Role};
use crate::readiness::Check;

/// The most time that one poll accounts for. If this node was paused, it has seen nothing of the others meanwhile.
const POLL_TIME_MAX: Duration = Duration::from_secs(2);
/// A member is behind if it has yet to apply more than this many entries that another had applied a poll ago.
const BEHIND_ENTRIES: u64 = 64;
const STUTTER: &str = "its process is stalled most of the time";

/// This node's shared options, load and symptoms, and what it last saw of the cluster.
#[derive(Debug, Default)]
pub struct Health {
    settings: OnceLock<Digests>,
    latest: ArcSwap<Assessment>,
    load: ArcSwapOption<Load>,
    peer_loads: ArcSwap<BTreeMap<u64, Load>>,
    unreached: ArcSwap<Unreached>,
    stalls: Stalls,
    symptoms: Mutex<Symptoms>,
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

    /// Sets whether this node has a key for the shop's payments. Without one it should not lead.
    pub fn set_can_charge(&self, can_charge: bool) {
        self.set_symptom(Symptom::CannotCharge, !can_charge);
    }

    pub(crate) fn symptoms(&self) -> Symptoms {
        self.lock_symptoms().clone()
    }

    pub(crate) fn has_symptom(&self, symptom: Symptom) -> bool {
        self.lock_symptoms().has(symptom)
    }

    pub(crate) fn set_symptom(&self, symptom: Symptom, is_present: bool) {
        self.lock_symptoms().set(symptom, is_present);
    }

    pub(crate) fn observe_work(&self, progress: &mut OwnProgress, work: Work, elapsed: Duration) {
        progress.observe(work, elapsed, &mut self.lock_symptoms());
    }

    fn lock_symptoms(&self) -> MutexGuard<'_, Symptoms> {
        self.symptoms.lock().unwrap_or_else(PoisonError::into_inner)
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

    /// The rank of a member with these symptoms, which may be newer than the poll.
    pub(crate) fn rank(&self, id: u64, symptoms: &Symptoms) -> Rank {
        let seen = self.members.get(&id).map_or(Rank::Fit, |member| member.seen_rank);
        seen.max(symptoms.rank())
    }

    /// Whether a member other than `own` could take its visitors.
    pub fn has_fit_member_besides(&self, own: u64) -> bool {
        self.members.iter().any(|(id, member)| *id != own && member.is_fit() && !member.symptoms.has(Symptom::Drained))
    }

    /// The readiness check `stalls` of a member.
    pub(crate) fn stalls_check(&self, id: u64) -> Check {
        let stutters = self.members.get(&id).is_some_and(|member| member.stutters);
        Check::new("stalls", !stutters, || STUTTER.to_owned())
    }
}

/// The verdict on one member.
#[derive(Debug)]
pub struct MemberHealth {
    pub healthy: bool,
    pub takes_entries: bool,
    /// The number of shared options in which it differs; `None` if it has not reported them.
    pub differing_options: Option<usize>,
    /// Each as "name: reason".
    pub alarms: Vec<String>,
    symptoms: Symptoms,
    /// Its rank by everything but its symptoms.
    seen_rank: Rank,
    responds: bool,
    has_slow_disk: bool,
    stutters: bool,
}

impl MemberHealth {
    pub(crate) fn without_faults() -> Self {
        MemberHealth {
            healthy: true,
            takes_entries: true,
            differing_options: None,
            alarms: Vec::new(),
            symptoms: Symptoms::default(),
            seen_rank: Rank::Fit,
            responds: true,
            has_slow_disk: false,
            stutters: false,
        }
    }

    /// The verdict by what a member has reported about itself.
    fn reported(id: u64, poll: &Poll<'_>) -> Self {
        let mut health = MemberHealth::without_faults();
        let Some(status) = poll.status(id) else {
            // Its rank stays, because a hand-over asks it again, and it may have started by then.
            health.responds = false;
            health.healthy = false;
            health.alarms.push(format!("unreachable: it does not respond to node {}", poll.own.node_id));
            return health;
        };

        health.symptoms = poll.symptoms.get(&id).cloned().unwrap_or_default();
        for alarm in health.symptoms.failures().filter_map(Check::describe_problem) {
            health.healthy = false;
            health.alarms.push(alarm);
        }
        health.takes_entries = !health.symptoms.has(Symptom::DiskHangs);

        if status.disk.full {
            health.fail("disk: its data disk is full".to_owned());
        }
        if status.disk.slow {
            health.has_slow_disk = true;
            health.demote(Rank::SlowDisk);
        }
        if poll.steadiness.get(&id).is_some_and(|reported| *reported != Steadiness::Steady) {
            health.demote(Rank::Uneven);
        }
        if poll.wrong_clocks.contains(&id) {
            health.demote(Rank::WrongClock);
        }
        health
    }

    /// Whether it is healthy, and nothing suggests that this is about to end.
    fn is_fit(&self) -> bool {
        self.healthy && !self.symptoms.has(Symptom::Waiting)
    }

    /// A snapshot needs many syncs, which take minutes on a slow disk. That of a node that lags would lack the newest
    /// orders.
    pub fn suits_backups(&self) -> bool {
        self.is_fit() && !self.has_slow_disk
    }

    fn fail(&mut self, alarm: String) {
        self.healthy = false;
        self.alarms.push(alarm);
        self.demote(Rank::Unfit);
    }

    fn demote(&mut self, rank: Rank) {
        self.seen_rank = self.seen_rank.max(rank);
    }
}

/// What the members have reported in one poll.
pub(crate) struct Poll<'a> {
    pub own: &'a NodeStatus,
    /// The other members that responded.
    pub others: &'a BTreeMap<u64, NodeStatus>,
    /// Of this node too.
    pub settings: BTreeMap<u64, &'a Digests>,
    /// Of this node and of those that responded.
    pub unreached: BTreeMap<u64, Unreached>,
    /// Of this node and of those that responded.
    pub steadiness: BTreeMap<u64, Steadiness>,
    /// Of this node and of those that responded.
    pub symptoms: BTreeMap<u64, Symptoms>,
    /// The members whose system clocks differ from the agreed time.
    pub wrong_clocks: BTreeSet<u64>,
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
            let mut health = MemberHealth::reported(id, poll);
            let responding = members.iter().filter(|(to, _)| poll.status(**to).is_some());
            for (to, called) in responding.filter(|(to, _)| self.links.is_broken(id, **to)) {
                health.alarms.push(format!("link: it cannot call node {to} at {}", called.member.peer));
                if assessment.leader == Some(*to) {
                    health.healthy = false;
                    health.demote(Rank::PartlyLinked);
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
        judge_stalls(poll, &voter_ids, &mut assessment);
        self.demote_behind(poll, &mut assessment);
        self.demote_unlinked(&voter_ids, &mut assessment);
        assessment
    }

    /// A member may have the whole log, but be far from having applied it, as after a restart. No order would get its
    /// outcome from such a leader.
    fn demote_behind(&mut self, poll: &Poll<'_>, assessment: &mut Assessment) {
        let applied_before = std::mem::take(&mut self.most_applied);
        for (id, health) in &mut assessment.members {
            let Some(status) = poll.status(*id) else { continue };
            let applied = status.applied_index.unwrap_or(0);
            self.most_applied = self.most_applied.max(applied);
            if applied + BEHIND_ENTRIES < applied_before {
                health.demote(Rank::Unfit);
            }
        }
    }

    /// A leader that no majority can call keeps them from selling, and its heartbeats keep them from electing another.
    fn demote_unlinked(&self, voters: &BTreeSet<u64>, assessment: &mut Assessment) {
        let has_working_disk = |id: &u64| !assessment.members[id].symptoms.has(Symptom::DiskHangs);
        let able: BTreeSet<u64> = voters.iter().copied().filter(has_working_disk).collect();

        for (id, health) in &mut assessment.members {
            let is_linked = if assessment.leader == Some(*id) {
                !self.links.lacks_majority(*id, voters)
            } else {
                self.links.could_win(*id, &able, voters.len())
            };
            if health.responds && !is_linked {
                health.demote(Rank::Unfit);
            }
        }
    }
}

/// Stalls count only while a voter runs steadily. When all machines lack CPU time, neither another leader nor another
/// node for the visitors would help.
fn judge_stalls(poll: &Poll<'_>, voters: &BTreeSet<u64>, assessment: &mut Assessment) {
    let steady = &poll.with_steadiness(Steadiness::Steady) & voters;
    if !steady.iter().any(|id| assessment.members[id].healthy) {
        return;
    }

    let stuttering = poll.with_steadiness(Steadiness::Stuttering);
    for (id, health) in &mut assessment.members {
        if stuttering.contains(id) {
            health.stutters = true;
            health.fail(format!("stalls: {STUTTER}"));
        }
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
        health.takes_entries &= !is_silent && pace != Pace::Stalled;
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
