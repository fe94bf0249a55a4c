//! Chooses the owner of a caller's bucket among the responsive nodes by rendezvous hashing. When a node joins or
//! leaves, only the callers move that it gains or loses.

use std::sync::atomic::{AtomicU64, Ordering};

use arc_swap::ArcSwap;

/// How long an unresponsive node is not asked again, in nanoseconds.
const UNRESPONSIVE_NS: u64 = 1_000_000_000;
/// Spreads small node ids over all bits (golden ratio).
const ID_MULTIPLIER: u64 = 0x9e37_79b9_7f4a_7c15;

/// The responsive nodes, as far as this node knows.
pub struct Owners {
    own: u64,
    peers: ArcSwap<PeerSet>,
    /// When the owners last changed, in nanoseconds on the limiter's clock.
    changed_at: AtomicU64,
}

#[derive(Default)]
struct PeerSet {
    members: u32,
    responsive: Vec<Peer>,
}

struct Peer {
    id: u64,
    unresponsive_until: AtomicU64,
}

impl Owners {
    /// Initially a node knows only itself.
    pub fn new(own: u64, now: u64) -> Self {
        let known = PeerSet { members: 1, responsive: vec![Peer::new(own)] };
        Owners { own, peers: ArcSwap::from_pointee(known), changed_at: AtomicU64::new(now) }
    }

    #[cfg(test)]
    pub fn own(&self) -> u64 {
        self.own
    }

    /// Sets the responsive nodes out of `members` owners. `owns` is whether this node is an owner. If no owner
    /// responds, this node owns the buckets of its own callers.
    pub fn set(&self, members: usize, responsive: impl IntoIterator<Item = u64>, owns: bool, now: u64) {
        let mut ids: Vec<u64> = responsive.into_iter().chain(owns.then_some(self.own)).collect();
        ids.sort_unstable();
        ids.dedup();
        let known = self.peers.load();
        if known.responsive.iter().map(|peer| peer.id).eq(ids.iter().copied()) && known.members as usize == members {
            return;
        }
        let members = u32::try_from(members).unwrap_or(u32::MAX).max(1);
        self.peers.store(PeerSet { members, responsive: ids.into_iter().map(Peer::new).collect() }.into());
        self.changed_at.store(now, Ordering::Relaxed);
    }

    /// The owner of a caller if it is another node; `Err` if that node was recently unresponsive.
    pub fn remote_owner(&self, subject: u128, now: u64) -> Result<Option<u64>, OwnerUnresponsive> {
        let known = self.peers.load();
        let folded = (subject >> 64) as u64 ^ (subject as u64).rotate_left(17);
        let first = known.responsive.iter().max_by_key(|peer| mix(mix(folded) ^ peer.id.wrapping_mul(ID_MULTIPLIER)));
        match first {
            Some(peer) if peer.id != self.own => {
                let silent = peer.unresponsive_until.load(Ordering::Relaxed) > now;
                if silent { Err(OwnerUnresponsive) } else { Ok(Some(peer.id)) }
            }
            Some(_) | None => Ok(None),
        }
    }

    /// Marks a node that did not respond, and counts the request.
    pub fn mark_unresponsive(&self, id: u64, now: u64) {
        metrics::counter!("livedrop_limits_unanswered_total").increment(1);
        if let Some(peer) = self.peers.load().responsive.iter().find(|peer| peer.id == id) {
            peer.unresponsive_until.store(now + UNRESPONSIVE_NS, Ordering::Relaxed);
        }
    }

    /// The number of owners, responsive or not.
    pub fn members(&self) -> u32 {
        self.peers.load().members
    }

    /// Whether the owners changed within the last `ns` nanoseconds, so that buckets may be elsewhere.
    pub fn changed_within(&self, ns: u64, now: u64) -> bool {
        now.saturating_sub(self.changed_at.load(Ordering::Relaxed)) < ns
    }
}

/// The owner did not respond recently.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct OwnerUnresponsive;

impl Peer {
    fn new(id: u64) -> Self {
        Peer { id, unresponsive_until: AtomicU64::new(0) }
    }
}

/// Mixes all bits (the finalizer of splitmix64).
fn mix(mut bits: u64) -> u64 {
    bits = (bits ^ bits >> 30).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    bits = (bits ^ bits >> 27).wrapping_mul(0x94d0_49bb_1331_11eb);
    bits ^ bits >> 31
}

#[cfg(test)]
mod tests {
    use super::*;

    fn owners(own: u64, responsive: &[u64]) -> Owners {
        let owners = Owners::new(own, 0);
        owners.set(3, responsive.iter().copied(), true, 0);
        owners
    }

    fn owner(owners: &Owners, subject: u128) -> u64 {
        owners.remote_owner(subject, 0).expect("all owners respond").unwrap_or(owners.own)
    }

    #[test]
    fn all_nodes_agree_on_the_owner_and_ownership_is_even() {
        let nodes = [1, 2, 3].map(|own| owners(own, &[1, 2, 3]));
        let mut callers = [0; 4];
        for subject in 0..3_000 {
            let named = nodes.each_ref().map(|node| owner(node, subject));
            assert!(named.iter().all(|one| *one == named[0]));
            callers[named[0] as usize] += 1;
        }
        assert!(callers[1..].iter().all(|callers| (900..1_100).contains(callers)), "{callers:?}");
    }

    #[test]
    fn removing_a_node_moves_only_its_callers() {
        let (all, fewer) = (owners(1, &[1, 2, 3]), owners(1, &[1, 3]));
        for subject in 0..1_000 {
            let before = owner(&all, subject);
            assert!(before == 2 || owner(&fewer, subject) == before);
        }
    }

    #[test]
    fn a_learner_agrees_on_owners_and_owns_nothing() {
        let (voter, learner) = (owners(1, &[1, 2, 3]), Owners::new(9, 0));
        learner.set(3, [1, 2, 3], false, 0);
        for subject in 0..1_000 {
            assert_eq!(owner(&learner, subject), owner(&voter, subject));
        }
        learner.set(3, [], false, 1);
        assert_eq!(learner.remote_owner(7, 1), Ok(None), "without responsive owners it counts by itself");
    }

    #[test]
    fn an_unresponsive_owner_is_not_asked_for_a_moment() {
        let owners = owners(1, &[1, 2]);
        let subject = (0..).find(|subject| owner(&owners, *subject) == 2).expect("the other node owns some subjects");
        owners.mark_unresponsive(2, 0);
        assert_eq!(owners.remote_owner(subject, UNRESPONSIVE_NS - 1), Err(OwnerUnresponsive));
        assert_eq!(owners.remote_owner(subject, UNRESPONSIVE_NS), Ok(Some(2)));
    }

    #[test]
    fn only_real_membership_changes_are_recorded() {
        let owners = owners(1, &[1, 2, 3]);
        owners.set(3, [3, 2], true, 50);
        assert!(!owners.changed_within(40, 41));
        owners.set(3, [3], true, 60);
        assert!(owners.changed_within(40, 99));
    }
}
