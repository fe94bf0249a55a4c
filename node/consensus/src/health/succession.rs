//! The one order of successors, which every hand-over follows.
//!
//! A leader that makes way by itself does so only for a node of a better rank, so the lead cannot go back and forth.

/// How well a node would lead, the best first. A node has the worst rank that applies to it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Rank {
    Fit,
    /// Its process has had a stall.
    Uneven,
    /// The followers commit without the leader's disk, and an election would have to wait for it, so such a leader stays.
    SlowDisk,
    /// It cannot call the present leader, but reaches a majority.
    PartlyLinked,
    /// It has just started. If it has much left to apply, it is unfit.
    Recovering,
    /// Entries get the agreed time on any leader, but certificates and signatures go by its system clock.
    WrongClock,
    /// It is about to be stopped, but it sells.
    Drained,
    /// It takes orders, but only the leader calls the gateway, so all payments would wait.
    CannotCharge,
    /// It may turn out to hang.
    Waiting,
    /// It would hardly sell, or could not win an election.
    Unfit,
}

impl Rank {
    /// Whether a leader of this rank hands over without being asked.
    pub fn makes_way(self) -> bool {
        matches!(self, Rank::WrongClock | Rank::Drained | Rank::CannotCharge | Rank::Unfit)
    }

    /// Whether a node of this rank may take over from a leader that could also stay.
    pub(crate) fn may_succeed(self, leader: Rank) -> bool {
        let would_stay = self < Rank::WrongClock;
        let takes_orders = self <= Rank::CannotCharge;
        would_stay || (takes_orders && self < leader)
    }

    /// Completes "node 3 …".
    pub(crate) fn describe(self) -> &'static str {
        match self {
            Rank::Fit => "is fit",
            Rank::Uneven => "has had a stall",
            Rank::SlowDisk => "has a slow disk",
            Rank::PartlyLinked => "cannot call the leader",
            Rank::Recovering => "is catching up after its start",
            Rank::WrongClock => "has a wrong clock",
            Rank::Drained => "is drained or stopping",
            Rank::CannotCharge => "has no key for the shop's payments",
            Rank::Waiting => "is waiting for its disk or for entries",
            Rank::Unfit => "is unhealthy, behind, or not linked to a majority",
        }
    }
}

/// A voter that responds to the leader and has nearly its whole log. The best one is the least.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Candidate {
    pub rank: Rank,
    /// The entries that it may lack.
    pub lag: u64,
    pub id: u64,
}

/// What becomes of a leader that finds no fit successor.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Departure {
    /// It stays.
    Optional,
    /// It stops or is removed all the same, so any successor saves an election.
    Certain,
}

pub(crate) fn successor(leader: Rank, candidates: &[Candidate], departure: Departure) -> Option<u64> {
    let best = candidates.iter().min()?;
    if departure == Departure::Certain || best.rank.may_succeed(leader) { Some(best.id) } else { None }
}

#[cfg(test)]
mod tests {
    use super::Rank::{
        CannotCharge, Drained, Fit, PartlyLinked, Recovering, SlowDisk, Uneven, Unfit, Waiting, WrongClock,
    };
    use super::*;

    const ALL: [Rank; 10] =
        [Fit, Uneven, SlowDisk, PartlyLinked, Recovering, WrongClock, Drained, CannotCharge, Waiting, Unfit];

    /// Node 2 is the more up to date.
    fn among(second: Rank, third: Rank) -> [Candidate; 2] {
        [Candidate { rank: second, lag: 0, id: 2 }, Candidate { rank: third, lag: 9, id: 3 }]
    }

    #[test]
    fn the_rank_counts_before_the_lag() {
        assert_eq!(successor(Fit, &among(Fit, Fit), Departure::Optional), Some(2));
        for worse in &ALL[1..] {
            assert_eq!(successor(Fit, &among(*worse, Fit), Departure::Optional), Some(3), "{worse:?}");
        }
    }

    #[test]
    fn a_drained_node_leads_only_in_place_of_one_that_cannot_sell() {
        let candidates = among(Drained, Unfit);
        for leader in [CannotCharge, Unfit] {
            assert_eq!(successor(leader, &candidates, Departure::Optional), Some(2), "{leader:?}");
        }
        for leader in [Fit, WrongClock, Drained] {
            assert_eq!(successor(leader, &candidates, Departure::Optional), None, "{leader:?}");
        }
    }

    #[test]
    fn without_a_fit_node_only_a_leader_that_stops_hands_over() {
        let candidates = among(Unfit, Waiting);
        assert_eq!(successor(Unfit, &candidates, Departure::Optional), None);
        assert_eq!(successor(Unfit, &candidates, Departure::Certain), Some(3));
        assert_eq!(successor(Unfit, &[], Departure::Certain), None);
    }

    #[test]
    fn no_two_nodes_pass_the_lead_back_and_forth() {
        let hands_over = |from: Rank, to: Rank| from.makes_way() && to.may_succeed(from);
        for one in ALL {
            for other in ALL {
                assert!(!(hands_over(one, other) && hands_over(other, one)), "{one:?} and {other:?}");
            }
        }
    }
}
