//! Fault injection, one kind per file. A nemesis injects a fault, which is healed after a while; whether it had an
//! effect is verified. [`schedule`] decides when, from a seed.

mod disk;
mod links;
mod membership;
mod processes;
pub mod schedule;
pub mod supervisor;

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use anyhow::Result;
use clap::ValueEnum;
use livedrop_harness::cluster::{Cluster, Options};
use livedrop_harness::history::FaultEffect;
use livedrop_harness::rng::SeededRng;
use tokio::task::JoinSet;

use crate::checker::progress::{self, Promise};
use crate::disks::Disks;
use crate::network::{self, Network};

pub use disk::{replace_node, survives_corruption};
pub use membership::move_to_a_new_node;

/// The maximum number of nodes that join in one round; each needs a network namespace.
pub const JOINING_NODES_MAX: usize = 12;

/// The kinds of faults.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord, ValueEnum)]
pub enum Nemesis {
    /// No fault, for comparison.
    None,
    /// SIGKILL of one node.
    KillOne,
    /// SIGKILL of the leader.
    KillLeader,
    /// SIGKILL of the leader, which is restarted at once, before a new election.
    RestartLeader,
    /// SIGKILL of a majority at the same time.
    KillMajority,
    /// SIGKILL of all nodes at the same time.
    KillAll,
    /// SIGSTOP of a follower: its connections stay open, without responses.
    PauseOne,
    /// SIGSTOP of the leader, which continues later as a stale leader.
    PauseLeader,
    /// A node, mostly the leader, repeatedly stops for up to 900 ms and runs for up to 400 ms.
    Stutter,
    /// The leader is in the minority of a partition.
    LeaderWithMinority,
    /// A minority without the leader is partitioned.
    LeaderWithMajority,
    /// The leader still reaches a minority, whose votes the others need for an election. Needs four nodes.
    LeaderReachesMinority,
    /// Every node reaches a different majority. Needs five nodes.
    MajorityRing,
    /// Two halves, connected by a single node.
    Bridge,
    /// The leader sends but does not receive.
    OneWayIn,
    /// The leader receives but does not send.
    OneWayOut,
    /// A firewall drops the connections that a follower opens: it hears the leader, but cannot call it.
    FirewallFollower,
    /// A firewall drops the connections that are opened to the leader, which must hand over.
    FirewallLeader,
    /// The leader is disconnected and reconnected every 200 ms.
    Flapping,
    /// One in five packets between nodes is lost.
    Loss,
    /// One in three packets between nodes is duplicated.
    Duplicates,
    /// Packets between nodes take 20 to 120 ms and are reordered.
    Delay,
    /// Packets between nodes take 50 to 200 ms each way, in order.
    Latency,
    /// The same, and the leader is killed.
    LatencyKillLeader,
    /// The leader's links are limited to 64 KiB per second.
    SlowLink,
    /// All connections between nodes are reset repeatedly.
    Resets,
    /// A node's machine loses power, and with it all writes that were not synced.
    PowerOne,
    /// All machines lose power at the same time.
    PowerAll,
    /// The leader's disk stalls for 400 ms repeatedly.
    SlowDisk,
    /// Each sync takes 100 to 400 ms, on some nodes or on all.
    SlowSyncs,
    /// The same, and the leader is killed.
    SlowSyncsKillLeader,
    /// The disk of the leader or of a follower completes no sync for half a minute.
    HungDisk,
    /// A node's disk fails until it is restored.
    FailingDisk,
    /// A node's disk is full.
    FullDisk,
    /// A node's clock is shifted by an hour, a day or 400 days.
    Clock,
    /// Leadership is transferred to another node.
    Transfer,
    /// A node is down until its log entries are purged, and needs a snapshot.
    Snapshots,
    /// A node joins as a voter, and is removed again. In the end, the whole shop moves to a new node.
    Members,
    /// One file of a stopped node is corrupted, once per round, and the node is replaced.
    Damage,
    /// Random faults of most kinds, up to three at the same time.
    Chaos,
}

impl Nemesis {
    /// Its name on the command line and in reports.
    pub fn name(self) -> String {
        self.to_possible_value().expect("every nemesis has a name").get_name().to_owned()
    }

    /// The faults it chooses from.
    pub fn candidates(self) -> Vec<Nemesis> {
        match self {
            Nemesis::None => vec![],
            Nemesis::Chaos => {
                let others = Nemesis::value_variants().iter().copied();
                // Replacing a corrupted node needs an operator, and a cluster without other faults.
                let others = others.filter(|it| !matches!(it, Nemesis::None | Nemesis::Chaos | Nemesis::Damage));
                // A stutter would end a pause, and nodes preload the library for clocks in place of that for syncs.
                others
                    .filter(|it| {
                        !matches!(
                            it,
                            Nemesis::Stutter | Nemesis::SlowSyncs | Nemesis::SlowSyncsKillLeader | Nemesis::HungDisk
                        )
                    })
                    .collect()
            }
            one => vec![one],
        }
    }

    /// Why a cluster here cannot have this fault, if so.
    pub fn missing_requirement(self, nodes: usize, has_disks: bool, has_namespaces: bool) -> Option<&'static str> {
        match self {
            Nemesis::LeaderReachesMinority if nodes < 4 => Some("it needs four nodes"),
            Nemesis::MajorityRing if nodes < 5 => Some("it needs five nodes"),
            Nemesis::Members | Nemesis::Damage if !has_namespaces => Some("adding nodes needs network namespaces"),
            Nemesis::PowerOne | Nemesis::PowerAll | Nemesis::SlowDisk | Nemesis::FailingDisk | Nemesis::FullDisk => {
                (!has_disks).then_some(disk::NO_DISKS)
            }
            _ => None,
        }
    }

    /// What the nodes must do while it lasts.
    pub fn promise(self) -> Promise {
        match self {
            // These are events or keep changing, so nothing settles.
            Nemesis::None
            | Nemesis::RestartLeader
            | Nemesis::Transfer
            | Nemesis::Members
            | Nemesis::Damage
            | Nemesis::Chaos => Promise::Nothing,
            // No node is left to ask.
            Nemesis::KillAll | Nemesis::PowerAll => Promise::Nothing,
            // No two nodes have a connection that they can rely on.
            Nemesis::KillMajority | Nemesis::Loss | Nemesis::Resets => Promise::Readiness,
            Nemesis::HungDisk => Promise::SalesElsewhere,
            _ => Promise::Sales,
        }
    }

    /// Whether all faults of its round last, because they threaten progress more than safety.
    fn always_lasts(self) -> bool {
        matches!(
            self,
            Nemesis::Stutter
                | Nemesis::FirewallFollower
                | Nemesis::FirewallLeader
                | Nemesis::Latency
                | Nemesis::LatencyKillLeader
                | Nemesis::SlowSyncs
                | Nemesis::SlowSyncsKillLeader
                | Nemesis::HungDisk
        )
    }

    /// How long a lasting fault is kept up. A node works on without its disk until its write buffers are full.
    fn lasting_duration(self) -> Duration {
        let usual = progress::fault_duration();
        if self == Nemesis::HungDisk { usual.max(disk::HANG) } else { usual }
    }

    /// Whether it may make a node exit by itself.
    fn may_stop_nodes(self) -> bool {
        matches!(self, Nemesis::FailingDisk | Nemesis::FullDisk | Nemesis::Damage)
    }

    /// The cluster options it needs.
    pub fn prepare(self, options: Options) -> Options {
        match self {
            Nemesis::Clock => options.with_guarded_clocks(),
            Nemesis::SlowSyncs | Nemesis::SlowSyncsKillLeader => options.with_slow_disks(),
            Nemesis::HungDisk => options.with_slow_disks().set("storage", "write_buffer_bytes", 1 << 20),
            Nemesis::Snapshots => options.with_a_short_log(),
            Nemesis::Members => options.with_slow_disks().with_extra_nodes(JOINING_NODES_MAX),
            // Small buffers, so that there are files of every kind.
            Nemesis::Damage => {
                options.with_extra_nodes(1).with_a_short_log().set("storage", "write_buffer_bytes", 1 << 20)
            }
            Nemesis::Chaos => options.with_own_clocks().with_a_short_log().with_extra_nodes(JOINING_NODES_MAX),
            _ => options,
        }
    }

    /// Injects the fault once.
    pub async fn inject(self, field: &mut FaultContext<'_>) -> Result<Injection> {
        match self {
            Nemesis::None | Nemesis::Chaos => Ok(Injection::Skipped("chaos consists of other faults".to_owned())),
            Nemesis::KillOne => processes::kill(field, Target::One).await,
            Nemesis::KillLeader => processes::kill(field, Target::Leader).await,
            Nemesis::RestartLeader => processes::restart(field, Target::Leader).await,
            Nemesis::KillMajority => processes::kill(field, Target::Majority).await,
            Nemesis::KillAll => processes::kill(field, Target::All).await,
            Nemesis::PauseOne => processes::pause(field, Target::Follower).await,
            Nemesis::PauseLeader => processes::pause(field, Target::Leader).await,
            Nemesis::Stutter => processes::stutter(field).await,
            Nemesis::LeaderWithMinority => links::partition(field, links::Split::LeaderWithMinority).await,
            Nemesis::LeaderWithMajority => links::partition(field, links::Split::LeaderWithMajority).await,
            Nemesis::LeaderReachesMinority => links::partition(field, links::Split::LeaderReachesMinority).await,
            Nemesis::MajorityRing => links::partition(field, links::Split::MajorityRing).await,
            Nemesis::Bridge => links::partition(field, links::Split::Bridge).await,
            Nemesis::OneWayIn => links::partition(field, links::Split::OneWayIn).await,
            Nemesis::OneWayOut => links::partition(field, links::Split::OneWayOut).await,
            Nemesis::FirewallFollower => links::firewall(field, Target::Follower).await,
            Nemesis::FirewallLeader => links::firewall(field, Target::Leader).await,
            Nemesis::Flapping => links::flap(field).await,
            Nemesis::Loss => links::degrade(field, links::PacketFault::Loss).await,
            Nemesis::Duplicates => links::degrade(field, links::PacketFault::Duplicates).await,
            Nemesis::Delay => links::degrade(field, links::PacketFault::Delay).await,
            Nemesis::Latency => links::degrade(field, links::PacketFault::Latency).await,
            Nemesis::LatencyKillLeader => {
                let latency = links::degrade(field, links::PacketFault::Latency).await?;
                processes::also_kill_leader(field, latency).await
            }
            Nemesis::SlowLink => links::degrade(field, links::PacketFault::SlowLink).await,
            Nemesis::Resets => links::reset_connections(field).await,
            Nemesis::PowerOne => processes::cut_power(field, Target::One).await,
            Nemesis::PowerAll => processes::cut_power(field, Target::All).await,
            Nemesis::SlowDisk => disk::slow(field).await,
            Nemesis::SlowSyncs => disk::slow_syncs(field),
            Nemesis::SlowSyncsKillLeader => {
                let slow_syncs = disk::slow_syncs(field)?;
                processes::also_kill_leader(field, slow_syncs).await
            }
            Nemesis::HungDisk => disk::hang(field).await,
            Nemesis::FailingDisk => disk::failing(field).await,
            Nemesis::FullDisk => disk::full(field).await,
            Nemesis::Clock => processes::shift_clock(field).await,
            Nemesis::Transfer => membership::transfer_leadership(field).await,
            Nemesis::Snapshots => processes::kill(field, Target::One).await,
            Nemesis::Members => membership::add_and_remove(field).await,
            Nemesis::Damage => disk::corrupt(field).await,
        }
    }
}

/// The network and the disks of a cluster, where faults can be injected into them.
#[derive(Default)]
pub struct Hardware {
    pub network: Option<Arc<Network>>,
    pub disks: Option<Arc<Disks>>,
}

/// The cluster, its hardware, and the source of random choices.
pub struct FaultContext<'a> {
    pub cluster: &'a mut Cluster,
    pub hardware: &'a Hardware,
    pub rng: SeededRng,
}

/// The result of an injection.
pub enum Injection {
    Done(InjectedFault),
    /// Not possible here or now, with the reason.
    Skipped(String),
}

/// An injected fault that must be healed.
pub struct InjectedFault {
    pub what: String,
    pub nodes: Vec<usize>,
    pub active: ActiveFault,
}

/// An active fault, with what is needed to heal it.
pub enum ActiveFault {
    /// Stopped nodes.
    Down(Vec<usize>),
    /// Paused nodes.
    Paused(Vec<usize>),
    Links(network::LinkFaults),
    /// A task that repeats the fault, and a counter of repetitions.
    Repeating(JoinSet<()>, Arc<AtomicU64>),
    /// A failed disk.
    DiskGone(Arc<Disks>, usize),
    DiskFull(Arc<Disks>, usize),
    SlowSyncs(Vec<usize>),
    /// Another fault, during which these nodes were stopped.
    AlsoDown(Box<ActiveFault>, Vec<usize>),
    /// A shifted clock.
    Clock(usize),
    /// A node that joined, or why it did not.
    JoinedNode(usize, Result<(), String>),
    /// A node with a corrupted file.
    Damaged(usize),
    /// Already over, or why it failed.
    Over(Result<(), String>),
}

impl ActiveFault {
    /// Heals the fault, and returns whether it had an effect.
    pub async fn heal(self, cluster: &mut Cluster) -> Result<FaultEffect> {
        match self {
            ActiveFault::Down(nodes) => {
                for id in nodes {
                    if !cluster.is_running(id) {
                        cluster.start(id)?;
                    }
                }
                Ok(FaultEffect::Installed)
            }
            ActiveFault::Paused(nodes) => {
                // It may have been killed meanwhile.
                for id in nodes {
                    if cluster.is_running(id) {
                        cluster.resume(id)?;
                    }
                }
                Ok(FaultEffect::Installed)
            }
            ActiveFault::Links(faults) => Ok(effect_of(faults.affected_count(), "no packet was affected")),
            ActiveFault::Repeating(mut task, times) => {
                task.shutdown().await;
                Ok(effect_of(times.load(Ordering::Relaxed), "it never took effect"))
            }
            ActiveFault::DiskGone(disks, id) => {
                if cluster.is_running(id) {
                    cluster.kill(id)?;
                }
                disks.remount(id)?;
                cluster.start(id)?;
                Ok(FaultEffect::Installed)
            }
            ActiveFault::DiskFull(disks, id) => disks.free(id).map(|()| FaultEffect::Installed),
            ActiveFault::SlowSyncs(nodes) => {
                nodes.into_iter().try_for_each(|id| cluster.set_sync_delay(id, Duration::ZERO))?;
                Ok(FaultEffect::Installed)
            }
            ActiveFault::AlsoDown(other, nodes) => {
                let effect = Box::pin(other.heal(cluster)).await?;
                Box::pin(ActiveFault::Down(nodes).heal(cluster)).await?;
                Ok(effect)
            }
            ActiveFault::Clock(id) => cluster.move_clock(id, 0).map(|()| FaultEffect::Installed),
            ActiveFault::JoinedNode(id, joined) => {
                membership::remove_joined_node(cluster, id).await?;
                Ok(joined.map_or_else(|why| FaultEffect::Indeterminate { why }, |()| FaultEffect::Installed))
            }
            // Corrupted data may be read much later.
            ActiveFault::Damaged(id) => {
                survives_corruption(cluster, id).await?;
                replace_node(cluster, id).await?;
                Ok(FaultEffect::Installed)
            }
            ActiveFault::Over(Ok(())) => Ok(FaultEffect::Installed),
            ActiveFault::Over(Err(why)) => Ok(FaultEffect::Indeterminate { why }),
        }
    }
}

fn effect_of(times: u64, otherwise: &str) -> FaultEffect {
    match times {
        0 => FaultEffect::Indeterminate { why: otherwise.to_owned() },
        _ => FaultEffect::Installed,
    }
}

/// The nodes to choose.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Target {
    One,
    Leader,
    Follower,
    Majority,
    All,
}

impl FaultContext<'_> {
    /// The current leader, or a random node if it is unknown.
    pub async fn leader(&mut self) -> Option<usize> {
        match self.cluster.leader_now().await {
            Some(leader) => Some(leader),
            None => self.choose(&self.cluster.running()),
        }
    }

    /// Responsive nodes to disturb. Empty if there are none of that kind.
    pub async fn choose_nodes(&mut self, target: Target) -> Vec<usize> {
        let mut live = self.cluster.running();
        match target {
            Target::One => self.choose(&live).into_iter().collect(),
            Target::Leader => self.leader().await.into_iter().filter(|id| live.contains(id)).collect(),
            Target::Follower => {
                let leader = self.cluster.leader_now().await;
                live.retain(|id| Some(*id) != leader);
                self.choose(&live).into_iter().collect()
            }
            Target::Majority => {
                let spared = live.len().saturating_sub(self.cluster.ids().len() / 2 + 1);
                for _ in 0..spared {
                    let one = self.choose(&live);
                    live.retain(|id| Some(*id) != one);
                }
                live
            }
            Target::All => live,
        }
    }

    fn choose(&mut self, among: &[usize]) -> Option<usize> {
        let count = among.len() as u64;
        (count > 0).then(|| among[self.rng.below(count) as usize])
    }

    /// All nodes in random order.
    pub fn shuffled(&mut self) -> Vec<usize> {
        let mut ids = self.cluster.ids();
        for place in (1..ids.len()).rev() {
            ids.swap(place, self.rng.below(place as u64 + 1) as usize);
        }
        ids
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn faults_that_are_not_possible_here_are_known_beforehand() {
        let missing = |nodes, has_disks, has_namespaces| {
            let all = Nemesis::value_variants().iter();
            all.filter(|it| it.missing_requirement(nodes, has_disks, has_namespaces).is_some()).count()
        };
        assert_eq!(missing(5, true, true), 0);
        assert_eq!(missing(3, true, true), 2);
        assert_eq!(missing(5, false, true), 5);
        assert_eq!(missing(5, false, false), 7);
    }
}
