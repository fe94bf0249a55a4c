//! Which connections a full node closes, and in which order.
//!
//! 1. Those of the network that has most connections, until it has no more than the next one: its idle and silent ones,
//!    and then those that wait for the client, if it has many of them.
//! 2. The idle ones of everybody else, the longest idle first. A trusted proxy is among these, however many it has.
//! 3. Only if there are none of those: other silent and waiting ones, and slow requests of a network that has half of
//!    the node.
//!
//! A client whose idle connection was closed opens another, and loses nothing. A proxy's connection that waits for a
//! client belongs to that client's network.

use std::cmp::Reverse;
use std::collections::HashMap;
use std::net::IpAddr;
use std::time::Duration;

use super::timeouts::Activity;

/// A browser opens up to six connections, so networks with no more than these are all alike.
pub(super) const ORDINARY_CONNECTIONS: usize = 8;
/// How long a connection that is not idle may stand still. A handshake with a distant phone takes less.
pub(super) const PATIENCE: Duration = Duration::from_secs(2);
/// A network that keeps more than one in so many connections waiting gets no patience, or a trickle would keep them.
const WAITING_PARTS: usize = 8;

/// An open connection.
#[derive(Debug, Clone, Copy)]
pub(super) struct Candidate {
    /// Older connections have lower ones.
    pub number: u64,
    /// `None` for a trusted proxy, unless the connection waits for one of its clients.
    pub network: Option<IpAddr>,
    pub activity: Activity,
    pub quiet_for: Duration,
}

/// How many connections a network has.
#[derive(Clone, Copy, Default)]
struct Size {
    all: usize,
    waiting: usize,
}

/// The connections that may be closed, with the first to close at the end.
pub(super) fn choose(connections: Vec<Candidate>) -> Vec<Candidate> {
    let open = connections.len();
    let mut sizes: HashMap<IpAddr, Size> = HashMap::new();
    for candidate in &connections {
        if let Some(network) = candidate.network {
            let size = sizes.entry(network).or_default();
            size.all += 1;
            size.waiting += usize::from(candidate.activity == Activity::Waiting);
        }
    }
    let size_of =
        |network: Option<IpAddr>| network.and_then(|network| sizes.get(&network)).copied().unwrap_or_default();

    let mut chosen = Vec::new();
    let mut last_resort = Vec::new();
    for candidate in connections {
        let size = size_of(candidate.network);
        match candidate.activity {
            Activity::Idle => chosen.push(candidate),
            // Streams have limits of their own.
            Activity::Streaming => {}
            Activity::Waiting if size.waiting > ORDINARY_CONNECTIONS.max(open / WAITING_PARTS) => {
                chosen.push(candidate)
            }
            _ if candidate.quiet_for < PATIENCE => {}
            Activity::Silent if size.all > ORDINARY_CONNECTIONS => chosen.push(candidate),
            Activity::Waiting if size.waiting > ORDINARY_CONNECTIONS => chosen.push(candidate),
            Activity::Silent | Activity::Waiting => last_resort.push(candidate),
            Activity::Busy if size.all > ORDINARY_CONNECTIONS.max(open / 2) => last_resort.push(candidate),
            Activity::Busy => {}
        }
    }
    if chosen.is_empty() {
        chosen = last_resort;
    }
    chosen.sort_unstable_by_key(|candidate| {
        (candidate.activity == Activity::Waiting, Reverse(candidate.quiet_for), candidate.number)
    });

    // Each is ranked by what its network has left when its turn comes. The sort keeps the order within a rank.
    let mut closed: HashMap<Option<IpAddr>, usize> = HashMap::new();
    let mut ranked = Vec::with_capacity(chosen.len());
    for candidate in chosen {
        let mut left = size_of(candidate.network).all;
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
        let mut connections = Vec::new();
        let mut group_of = Vec::new();
        for (group, &(host, count, activity, seconds)) in groups.iter().enumerate() {
            let network = (host != PROXY).then(|| IpAddr::from([192, 0, 2, host]));
            for _ in 0..count {
                let (number, quiet_for) = (connections.len() as u64, Duration::from_secs(seconds));
                connections.push(Candidate { number, network, activity, quiet_for });
                group_of.push(group);
            }
        }

        let chosen = choose(connections);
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
    fn a_network_that_keeps_many_waiting_loses_them_before_others_lose_anything() {
        let streams = (PROXY, 500, Activity::Streaming, 9);
        let (idle, slow_phone) = ((1, 1, Activity::Idle, 60), (2, 1, Activity::Waiting, 20));
        assert_eq!(order(&[streams, idle, slow_phone, (3, 11, Activity::Waiting, 2)])[..4], [3, 3, 3, 1]);
        assert_eq!(order(&[streams, idle, slow_phone]), [1]);
        assert_eq!(order(&[streams, slow_phone]), [1]);

        // A campus keeps the uploads that move, but a trickle does not keep a large part of the node.
        assert!(order(&[streams, (3, 50, Activity::Waiting, 0)]).is_empty());
        assert_eq!(order(&[streams, (3, 100, Activity::Waiting, 0), (3, 1, Activity::Idle, 0)])[..2], [2, 1]);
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
