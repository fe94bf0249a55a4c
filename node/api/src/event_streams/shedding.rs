//! Decides how many streams a crowded node lets go, so that a load balancer sends them to emptier nodes.
//!
//! Streams last for hours, so a new node would otherwise get only new visitors. A node cannot know whether a balancer
//! is in front of it, or whether that keeps clients on their node. So it tries a few streams first, and gives up if they
//! keep coming back, until the nodes change.

use std::collections::BTreeMap;
use std::time::Duration;

use tokio::time::Instant;

/// Within this time clients reconnect, and the other nodes report them.
const ROUND: Duration = Duration::from_secs(5);
const TRIAL_STREAMS: u64 = 50;
/// Each one costs another node a TLS handshake.
const STREAMS_PER_ROUND: u64 = 1_000;
/// The pause doubles after each, which gives a balancer five minutes to find a new node.
const FUTILE_ROUNDS_MAX: u32 = 7;

pub struct Shedder {
    node: u64,
    /// With fewer streams a node is not crowded, however empty the others are.
    crowded_from: u64,
    /// The nodes that the following fields are about.
    nodes: Vec<u64>,
    last_round: Option<Round>,
    futile_rounds: u32,
    has_effect: bool,
    paused_until: Option<Instant>,
}

struct Round {
    excess: u64,
    shed: u64,
    at: Instant,
}

impl Shedder {
    pub fn new(node: u64, crowded_from: u64) -> Self {
        Shedder {
            node,
            crowded_from,
            nodes: Vec::new(),
            last_round: None,
            futile_rounds: 0,
            has_effect: false,
            paused_until: None,
        }
    }

    /// How many streams to let go now. `streams` has the open ones of each ready node.
    pub fn decide(&mut self, streams: &BTreeMap<u64, u64>, now: Instant) -> u64 {
        if self.last_round.as_ref().is_some_and(|round| now - round.at < ROUND) {
            return 0;
        }
        if !self.nodes.iter().eq(streams.keys()) {
            *self = Shedder { nodes: streams.keys().copied().collect(), ..Shedder::new(self.node, self.crowded_from) };
        }
        let Some(&own) = streams.get(&self.node) else { return 0 };
        let even = streams.values().sum::<u64>().div_ceil(streams.len() as u64);
        let excess = own.saturating_sub(even);
        if let Some(round) = self.last_round.take() {
            self.judge(&round, excess);
        }
        // Half of the intended fifth, so that the counts do not rest at its edge.
        let is_uneven = streams.values().any(|count| count.abs_diff(even) > (even / 10).max(1));
        let is_paused = self.futile_rounds >= FUTILE_ROUNDS_MAX || self.paused_until.is_some_and(|until| now < until);
        if own < self.crowded_from || excess == 0 || !is_uneven || is_paused {
            return 0;
        }
        let shed = excess.min(if self.has_effect { STREAMS_PER_ROUND } else { TRIAL_STREAMS });
        self.last_round = Some(Round { excess, shed, at: now });
        shed
    }

    fn judge(&mut self, round: &Round, excess: u64) {
        // A balancer that takes turns sends some streams back, and so does a browser with a spare connection.
        self.has_effect = 3 * round.excess.saturating_sub(excess) >= round.shed;
        if self.has_effect {
            // Visitors who leave can look like an effect, so one good round does not undo all the futile ones.
            self.futile_rounds = self.futile_rounds.saturating_sub(1);
        } else {
            self.paused_until = Some(round.at + ROUND * 2_u32.pow(self.futile_rounds));
            self.futile_rounds += 1;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    struct Cluster {
        streams: BTreeMap<u64, u64>,
        shedders: Vec<Shedder>,
        now: Instant,
    }

    impl Cluster {
        fn new(streams: &[u64]) -> Self {
            let streams: BTreeMap<u64, u64> = (1..).zip(streams.iter().copied()).collect();
            let shedders = streams.keys().map(|node| Shedder::new(*node, 1_000)).collect();
            Cluster { streams, shedders, now: Instant::now() }
        }

        /// Returns how many streams were let go. `balance` chooses the next node of a stream, given its former one.
        fn run(&mut self, seconds: u64, mut balance: impl FnMut(&BTreeMap<u64, u64>, u64) -> u64) -> u64 {
            let mut total = 0;
            for _ in 0..seconds {
                self.now += Duration::from_secs(1);
                let reported = self.streams.clone();
                for shedder in &mut self.shedders {
                    for _ in 0..shedder.decide(&reported, self.now) {
                        *self.streams.get_mut(&shedder.node).unwrap() -= 1;
                        let next = balance(&self.streams, shedder.node);
                        *self.streams.get_mut(&next).unwrap() += 1;
                        total += 1;
                    }
                }
            }
            total
        }

        fn is_within_a_fifth(&self) -> bool {
            let even = self.streams.values().sum::<u64>() / self.streams.len() as u64;
            self.streams.values().all(|count| count.abs_diff(even) <= even / 5)
        }
    }

    fn least_connections(streams: &BTreeMap<u64, u64>, _former: u64) -> u64 {
        *streams.iter().min_by_key(|(_, count)| **count).unwrap().0
    }

    #[test]
    fn streams_spread_to_new_nodes_and_then_stay() {
        for streams in [&[15_000, 15_000, 15_000, 0, 0][..], &[2_100, 2_100, 2_100, 1_400], &[8_000, 0]] {
            let mut cluster = Cluster::new(streams);
            cluster.run(60, least_connections);
            assert!(cluster.is_within_a_fifth(), "{:?}", cluster.streams);
            assert_eq!(cluster.run(60, least_connections), 0);
        }
    }

    #[test]
    fn a_balancer_that_takes_turns_spreads_them_too() {
        let mut cluster = Cluster::new(&[15_000, 15_000, 15_000, 0, 0]);
        let mut turns = (1..=5).cycle();
        cluster.run(180, |_, _| turns.next().unwrap());
        assert!(cluster.is_within_a_fifth(), "{:?}", cluster.streams);
    }

    #[test]
    fn a_node_gives_up_when_its_streams_come_back_and_tries_again_with_a_new_node() {
        let mut cluster = Cluster::new(&[9_000, 0, 0]);
        assert_eq!(cluster.run(3_600, |_, former| former), u64::from(FUTILE_ROUNDS_MAX) * TRIAL_STREAMS);
        cluster.streams.insert(4, 0);
        cluster.run(60, least_connections);
        assert!(cluster.is_within_a_fifth(), "{:?}", cluster.streams);
    }

    #[test]
    fn a_node_that_is_alone_or_not_crowded_keeps_its_streams() {
        assert_eq!(Cluster::new(&[20_000]).run(60, least_connections), 0);
        assert_eq!(Cluster::new(&[999, 0, 0]).run(60, least_connections), 0);
    }
}
