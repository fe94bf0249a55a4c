//! Which connections a full node closes, and in which order.
//!
//! 1. The idle and the silent ones of the network that has most connections, until it has no more than the next one.
//! 2. The idle ones of everybody else, the longest idle first. A trusted proxy is among these, however many it has.
//! 3. Only if there are none of those: other silent ones, and stalled requests of a network that has half of the node.
//!
//! A client whose idle connection was closed opens another, so nothing is lost by the first two.

use std::cmp::Reverse;
use std::collections::HashMap;
use std::net::IpAddr;
use std::time::Duration;

use super::timeouts::Activity;

/// A browser opens up to six connections, so networks with no more than these are all alike.
pub(super) const ORDINARY_CONNECTIONS: usize = 8;
/// How long a connection that is not idle may stand still. A handshake with a distant phone takes less.
const PATIENCE: Duration = Duration::from_secs(2);

/// An open connection.
#[derive(Debug, Clone, Copy)]
pub(super) struct Candidate {
    /// Older connections have lower ones.
    pub number: u64,
    /// `None` for a trusted proxy.
    pub network: Option<IpAddr>,
    pub activity: Activity,
    pub quiet_for: Duration,
}

/// The connections that may be closed, with the first to close at the end. `size_of` tells how many of all
/// `open` ones a network has, and is 0 for a trusted proxy.
pub(super) fn choose(
    connections: impl Iterator<Item = Candidate>,
    size_of: impl Fn(Option<IpAddr>) -> usize,
    open: usize,
) -> Vec<Candidate> {
    let mut chosen = Vec::new();
    let mut last_resort = Vec::new();
    for candidate in connections {
        match candidate.activity {
            Activity::Idle => chosen.push(candidate),
            // Streams have limits of their own.
            Activity::Streaming => {}
            _ if candidate.quiet_for < PATIENCE => {}
            Activity::Silent if size_of(candidate.network) > ORDINARY_CONNECTIONS => chosen.push(candidate),
            Activity::Silent => last_resort.push(candidate),
            Activity::Busy if size_of(candidate.network) > ORDINARY_CONNECTIONS.max(open / 2) => {
                last_resort.push(candidate);
            }
            Activity::Busy => {}
        }
    }
    if chosen.is_empty() {
        chosen = last_resort;
    }
    chosen.sort_unstable_by_key(|candidate| (Reverse(candidate.quiet_for), candidate.number));

    // Each is ranked by what its network has left when its turn comes. The sort keeps the order within a rank.
    let mut closed: HashMap<Option<IpAddr>, usize> = HashMap::new();
    let mut ranked = Vec::with_capacity(chosen.len());
    for candidate in chosen {
        let mut left = size_of(candidate.network);
        if left > ORDINARY_CONNECTIONS {
            let closed = closed.entry(candidate.network).or_default();
            left -= *closed;
            *closed += 1;
        }
        ranked.push((Reverse(left.max(ORDINARY_CONNECTIONS)), candidate));
    }
    ranked.sort_by_key(|(rank, _)| *rank);
    ranked.into_iter().rev().map(|(_, candidate)| candidate).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    const PROXY: u8 = 0;

    /// Each group is a host, and how many of its connections have done the same for so many seconds. Returns the group
    /// of each connection that may be closed, in order.
    fn order(groups: &[(u8, usize, Activity, u64)]) -> Vec<usize> {
        let mut networks: HashMap<IpAddr, usize> = HashMap::new();
        let mut connections = Vec::new();
        let mut group_of = Vec::new();
        for (group, &(host, count, activity, seconds)) in groups.iter().enumerate() {
            let network = (host != PROXY).then(|| IpAddr::from([192, 0, 2, host]));
            if let Some(network) = network {
                *networks.entry(network).or_default() += count;
            }
            for _ in 0..count {
                let (number, quiet_for) = (connections.len() as u64, Duration::from_secs(seconds));
                connections.push(Candidate { number, network, activity, quiet_for });
                group_of.push(group);
            }
        }

        let size_of = |network: Option<IpAddr>| network.map_or(0, |network| networks[&network]);
        let chosen = choose(connections.into_iter(), size_of, group_of.len());
        chosen.iter().rev().map(|candidate| group_of[candidate.number as usize]).collect()
    }

    #[test]
    fn among_ordinary_visitors_the_longest_idle_goes_first() {
        let groups = [(1, 1, Activity::Idle, 5), (1, 5, Activity::Busy, 9), (2, 1, Activity::Idle, 60)];
        assert_eq!(order(&groups), [2, 0]);
    }

    #[test]
    fn the_largest_network_is_levelled_down_first() {
        let groups = [(1, 1, Activity::Idle, 60), (2, 10, Activity::Idle, 3), (3, 12, Activity::Silent, 2)];
        assert_eq!(order(&groups)[..8], [2, 2, 1, 2, 1, 2, 0, 1]);
    }

    #[test]
    fn a_trusted_proxy_is_not_first_for_its_number_of_connections() {
        let groups = [(PROXY, 50, Activity::Idle, 5), (1, 1, Activity::Idle, 60), (2, 9, Activity::Idle, 0)];
        assert_eq!(order(&groups)[..3], [2, 1, 0]);
        assert!(order(&[(PROXY, 50, Activity::Busy, 60)]).is_empty());
    }

    #[test]
    fn handshakes_and_requests_are_the_last_resort() {
        let stalled = [(1, 1, Activity::Silent, 3), (2, 9, Activity::Busy, 4), (3, 1, Activity::Busy, 60)];
        assert_eq!(order(&stalled), [1, 1, 1, 1, 1, 1, 1, 1, 1, 0]);
        assert_eq!(order(&[stalled[0], stalled[1], (4, 1, Activity::Idle, 0)]), [2]);

        let moving = [(1, 20, Activity::Silent, 1), (1, 20, Activity::Busy, 1), (1, 20, Activity::Streaming, 9)];
        assert!(order(&moving).is_empty());
    }
}
