//! Network faults between the nodes: partitions, packet loss, delay and resets. Clients still reach every node.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use anyhow::Result;
use livedrop_harness::wait;
use tokio::task::JoinSet;

use super::{ActiveFault, FaultContext, InjectedFault, Injection, Target};
use crate::network::links::{Direction, LinkQuality};

/// The duration of each state of a flapping link.
const FLAP_INTERVAL: Duration = Duration::from_millis(200);

/// The shape of a partition.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Split {
    LeaderWithMinority,
    LeaderWithMajority,
    LeaderReachesMinority,
    MajorityRing,
    Bridge,
    OneWayIn,
    OneWayOut,
}

pub async fn partition(field: &mut FaultContext<'_>, split: Split) -> Result<Injection> {
    let Some(leader) = field.leader().await else { return Ok(Injection::Skipped("no node runs".to_owned())) };
    let others: Vec<usize> = field.shuffled().into_iter().filter(|id| *id != leader).collect();
    let Some((ways, apart)) = links_to_cut(split, leader, &others) else {
        return Ok(Injection::Skipped(format!("{split:?} needs more nodes")));
    };
    let Some(network) = &field.hardware.network else { return Ok(Injection::Skipped(NO_NETWORK.to_owned())) };
    let faults = network.add_faults(ways.into_iter().map(|way| (way, LinkQuality::CUT)).collect());
    let what = format!("node {leader} leads, isolated: {apart:?}");
    Ok(Injection::Done(InjectedFault { what, nodes: apart, active: ActiveFault::Links(faults) }))
}

/// Drops the connections that are opened to the leader, or those that a follower opens. Replication still works.
pub async fn firewall(field: &mut FaultContext<'_>, target: Target) -> Result<Injection> {
    let Some(victim) = field.choose_nodes(target).await.first().copied() else {
        return Ok(Injection::Skipped("no such node runs".to_owned()));
    };
    let Some(network) = &field.hardware.network else { return Ok(Injection::Skipped(NO_NETWORK.to_owned())) };

    let others = field.cluster.ids().into_iter().filter(|id| *id != victim);
    let ways = others.map(|other| if target == Target::Leader { (other, victim) } else { (victim, other) });
    let link = LinkQuality { drops_calls: true, ..LinkQuality::default() };
    let active = ActiveFault::Links(network.add_faults(ways.map(|way| (way, link)).collect()));

    let what = if target == Target::Leader { "a leader that no node can call" } else { "a follower that cannot call" };
    Ok(Injection::Done(InjectedFault { what: what.to_owned(), nodes: vec![victim], active }))
}

/// Why network faults are not possible.
pub const NO_NETWORK: &str = "the network between the nodes cannot be controlled";

/// Disconnects and reconnects the leader until it is stopped.
pub async fn flap(field: &mut FaultContext<'_>) -> Result<Injection> {
    let Some(leader) = field.leader().await else { return Ok(Injection::Skipped("no node runs".to_owned())) };
    let others: Vec<usize> = field.cluster.ids().into_iter().filter(|id| *id != leader).collect();
    let Some(network) = field.hardware.network.clone() else { return Ok(Injection::Skipped(NO_NETWORK.to_owned())) };
    let (mut task, times) = (JoinSet::new(), Arc::new(AtomicU64::new(0)));
    let count = times.clone();
    task.spawn(async move {
        loop {
            let links = links_between(&[leader], &others).into_iter().map(|way| (way, LinkQuality::CUT)).collect();
            let faults = network.add_faults(links);
            wait::delay(FLAP_INTERVAL).await;
            count.fetch_add(faults.affected_count(), Ordering::Relaxed);
            drop(faults);
            wait::delay(FLAP_INTERVAL).await;
        }
    });
    let what = format!("node {leader} leads, disconnected and reconnected every {} ms", FLAP_INTERVAL.as_millis());
    Ok(Injection::Done(InjectedFault { what, nodes: vec![leader], active: ActiveFault::Repeating(task, times) }))
}

/// The links to cut, and the nodes isolated by it. None if there are too few nodes.
fn links_to_cut(split: Split, leader: usize, others: &[usize]) -> Option<(Vec<Direction>, Vec<usize>)> {
    let minority = others.len() / 2;
    Some(match split {
        Split::LeaderWithMinority => {
            let with = [&[leader], &others[..minority.checked_sub(1)?]].concat();
            (links_between(&with, &others[minority - 1..]), with)
        }
        Split::LeaderWithMajority => {
            let apart = others[..minority].to_vec();
            let rest = [&[leader], &others[minority..]].concat();
            (links_between(&apart, &rest), apart)
        }
        Split::LeaderReachesMinority => {
            let nodes = others.len() + 1;
            let majority = nodes / 2 + 1;
            // With the leader they are one short of a majority, and so are the others without them.
            let (_reached, lost) = others.split_at(majority.checked_sub(2).filter(|reached| *reached > 0)?);
            let (rest, gone) = lost.split_at(majority - 1);
            let not_gone: Vec<usize> = others.iter().copied().filter(|id| !gone.contains(id)).collect();
            let ways =
                [links_between(&[leader], rest), links_between(gone, &[&[leader], &not_gone[..]].concat())].concat();
            (ways, [&[leader], gone].concat())
        }
        Split::MajorityRing => {
            let ring = [&[leader], others].concat();
            let count = ring.len();
            if count < 5 {
                return None;
            }
            let is_near = |one: usize, two: usize| {
                let steps = one.abs_diff(two);
                steps.min(count - steps) <= (count / 2).div_ceil(2)
            };
            let pairs = (0..count).flat_map(|one| (0..count).map(move |two| (one, two)));
            let far = pairs.filter(|(one, two)| !is_near(*one, *two));
            (far.map(|(one, two)| (ring[one], ring[two])).collect(), ring.clone())
        }
        Split::Bridge => {
            // The leader is in one half, and the other half reaches it only through the bridge.
            let bridge = others.first()?;
            let left = [&[leader], &others[1..minority]].concat();
            let right = &others[minority..];
            let right: Vec<usize> = right.iter().copied().filter(|id| id != bridge && !left.contains(id)).collect();
            (links_between(&left, &right), right)
        }
        Split::OneWayIn => (others.iter().map(|other| (*other, leader)).collect(), vec![leader]),
        Split::OneWayOut => (others.iter().map(|other| (leader, *other)).collect(), vec![leader]),
    })
}

/// Every link between two groups, in both directions.
fn links_between(one: &[usize], other: &[usize]) -> Vec<Direction> {
    let there = one.iter().flat_map(|from| other.iter().map(move |to| (*from, *to)));
    there.flat_map(|(from, to)| [(from, to), (to, from)]).collect()
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PacketFault {
    Loss,
    Duplicates,
    Delay,
    Latency,
    SlowLink,
}

pub async fn degrade(field: &mut FaultContext<'_>, fault: PacketFault) -> Result<Injection> {
    let leader = field.leader().await;
    let Some(network) = &field.hardware.network else { return Ok(Injection::Skipped(NO_NETWORK.to_owned())) };
    let usual = LinkQuality::default();
    let (link, what) = match fault {
        PacketFault::Loss => (LinkQuality { lost_per_mille: 200, ..usual }, "one in five packets lost".to_owned()),
        PacketFault::Duplicates => {
            (LinkQuality { doubled_per_mille: 330, ..usual }, "one in three packets duplicated".to_owned())
        }
        PacketFault::Delay => {
            let (delay, jitter) = (Duration::from_millis(20), Duration::from_millis(100));
            (LinkQuality { delay, jitter, ..usual }, "packets delayed by 20 to 120 ms, reordered".to_owned())
        }
        PacketFault::Latency => {
            let delay = Duration::from_millis(50 * (1 + field.rng.below(4)));
            (LinkQuality { delay, ..usual }, format!("{} ms each way", delay.as_millis()))
        }
        PacketFault::SlowLink => {
            (LinkQuality { bytes_per_second: Some(65_536), ..usual }, "64 KiB a second".to_owned())
        }
    };
    let ids = field.cluster.ids();
    let ways = ids.iter().flat_map(|from| ids.iter().map(move |to| (*from, *to))).filter(|(from, to)| from != to);
    // Only the leader's links are slow: the cluster has to elect another one.
    let touched =
        |(from, to): &(usize, usize)| fault != PacketFault::SlowLink || leader == Some(*from) || leader == Some(*to);
    let links = ways.filter(touched).map(|way| (way, link)).collect();
    let nodes = if fault == PacketFault::SlowLink { leader.into_iter().collect() } else { ids };
    let active = ActiveFault::Links(network.add_faults(links));
    Ok(Injection::Done(InjectedFault { what, nodes, active }))
}

/// The interval of the resets.
const RESET_INTERVAL: Duration = Duration::from_millis(250);

pub async fn reset_connections(field: &mut FaultContext<'_>) -> Result<Injection> {
    let Some(network) = field.hardware.network.clone() else { return Ok(Injection::Skipped(NO_NETWORK.to_owned())) };
    let (mut task, times) = (JoinSet::new(), Arc::new(AtomicU64::new(0)));
    let count = times.clone();
    task.spawn(async move {
        loop {
            let network = network.clone();
            if let Ok(closed) = tokio::task::spawn_blocking(move || network.reset()).await {
                count.fetch_add(closed, Ordering::Relaxed);
            }
            wait::delay(RESET_INTERVAL).await;
        }
    });
    let what = format!("all connections between nodes reset every {} ms", RESET_INTERVAL.as_millis());
    Ok(Injection::Done(InjectedFault { what, nodes: field.cluster.ids(), active: ActiveFault::Repeating(task, times) }))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// For each node the nodes it can exchange messages with, including itself.
    fn reachability(ways: &[Direction], nodes: usize) -> Vec<Vec<usize>> {
        let joined = |one: usize, two: usize| !ways.contains(&(one, two)) && !ways.contains(&(two, one));
        (1..=nodes).map(|one| (1..=nodes).filter(|two| joined(one, *two)).collect()).collect()
    }

    #[test]
    fn a_leader_in_the_minority_loses_its_quorum() {
        for (others, alone) in [(vec![2, 3], vec![1]), (vec![4, 2, 3, 5], vec![1, 4])] {
            let (ways, apart) = links_to_cut(Split::LeaderWithMinority, 1, &others).expect("there are enough");
            assert_eq!(apart, alone);
            let seen = reachability(&ways, others.len() + 1);
            assert_eq!(seen[0].len(), alone.len());
            assert_eq!(seen[2].len(), others.len() + 1 - alone.len());
        }
    }

    #[test]
    fn a_leader_with_a_majority_keeps_its_quorum() {
        let (ways, apart) = links_to_cut(Split::LeaderWithMajority, 1, &[2, 3, 4, 5]).expect("there are enough");
        assert_eq!((apart, reachability(&ways, 5)[0].clone()), (vec![2, 3], vec![1, 4, 5]));
    }

    #[test]
    fn a_leader_that_reaches_a_minority_blocks_every_other_majority() {
        assert_eq!(links_to_cut(Split::LeaderReachesMinority, 1, &[2, 3]), None);
        for (others, cut_off) in [(vec![2, 3, 4], vec![1]), (vec![2, 3, 4, 5], vec![1, 5])] {
            let (ways, apart) = links_to_cut(Split::LeaderReachesMinority, 1, &others).expect("there are enough");
            let seen = reachability(&ways, others.len() + 1);
            assert_eq!((apart, seen[0].len()), (cut_off, 2), "{seen:?}");
            assert_eq!((&seen[2], &seen[3]), (&others[..3].to_vec(), &others[..3].to_vec()), "a majority by one");
        }
    }

    #[test]
    fn in_a_majority_ring_every_node_sees_a_different_majority() {
        assert_eq!(links_to_cut(Split::MajorityRing, 1, &[2, 3]), None);
        let (ways, _) = links_to_cut(Split::MajorityRing, 1, &[2, 3, 4, 5]).expect("there are enough");
        let seen = reachability(&ways, 5);
        assert!(seen.iter().all(|it| it.len() == 3), "{seen:?}");
        assert!((0..5).all(|one| (0..one).all(|two| seen[one] != seen[two])), "{seen:?}");
    }

    #[test]
    fn only_the_bridge_node_sees_all_nodes() {
        for others in [vec![2, 3], vec![2, 3, 4, 5]] {
            let (ways, _) = links_to_cut(Split::Bridge, 1, &others).expect("there are enough");
            let seen = reachability(&ways, others.len() + 1);
            assert_eq!(seen.iter().filter(|it| it.len() == others.len() + 1).count(), 1, "{seen:?}");
            assert!(seen[0].len() < others.len() + 1, "{seen:?}");
        }
    }

    #[test]
    fn a_one_way_partition_cuts_one_direction() {
        let (into, _) = links_to_cut(Split::OneWayIn, 1, &[2, 3]).expect("there are enough");
        let (out, _) = links_to_cut(Split::OneWayOut, 1, &[2, 3]).expect("there are enough");
        assert_eq!((into, out), (vec![(2, 1), (3, 1)], vec![(1, 2), (1, 3)]));
    }
}
