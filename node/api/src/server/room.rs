//! Something scarce that requests hold while they wait for their clients, such as the memory of uploads.
//!
//! While there is room, a client may be as slow as the timeouts allow. When there is none, a new request takes that of
//! requests which have stood still, and then that of a network which has more than a third of it.

use std::cmp::Reverse;
use std::collections::{BTreeMap, HashMap};
use std::net::IpAddr;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use super::eviction::PATIENCE;
use super::timeouts::ConnectionTimer;
use crate::auth::Overloaded;

/// A network keeps one of so many parts of the room, as long as its requests move.
const NETWORK_PARTS: usize = 3;

/// Its holders belong to owners of the type `O`.
pub(crate) struct Room<O>(Arc<Mutex<Holders<O>>>);

struct Holders<O> {
    by_number: BTreeMap<u64, Holder<O>>,
    next_number: u64,
}

struct Holder<O> {
    owner: O,
    amount: usize,
    timer: Arc<ConnectionTimer>,
}

/// A part of the room, until it is dropped or its request is cut off.
pub(crate) struct Taken<O> {
    room: Room<O>,
    number: u64,
}

impl<O> Room<O> {
    pub fn new() -> Self {
        Room(Arc::new(Mutex::new(Holders { by_number: BTreeMap::new(), next_number: 0 })))
    }

    fn holders(&self) -> MutexGuard<'_, Holders<O>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl<O: PartialEq> Room<O> {
    /// Takes `amount` for the request with this timer. `capacity` is told what the owner holds already, and returns what
    /// all may hold afterwards.
    pub fn take(
        &self,
        owner: O,
        amount: usize,
        timer: &Arc<ConnectionTimer>,
        capacity: impl FnOnce(usize) -> Result<usize, Overloaded>,
    ) -> Result<Taken<O>, Overloaded> {
        let mut holders = self.holders();
        let all = || holders.by_number.values();
        let capacity = capacity(all().filter(|holder| holder.owner == owner).map(|holder| holder.amount).sum())?;
        let total = amount + all().map(|holder| holder.amount).sum::<usize>();

        if total > capacity {
            let network = timer.network();
            for number in holders.displaced(total - capacity, network, amount, capacity / NETWORK_PARTS)? {
                if let Some(holder) = holders.by_number.remove(&number) {
                    holder.timer.cut_off();
                }
            }
        }

        let number = holders.next_number;
        holders.next_number += 1;
        holders.by_number.insert(number, Holder { owner, amount, timer: timer.clone() });
        Ok(Taken { room: Room(self.0.clone()), number })
    }
}

impl<O> Holders<O> {
    /// The holders that free `missing` for a request of `newcomer` that wants `amount`. Nobody is displaced in vain.
    fn displaced(
        &self,
        mut missing: usize,
        newcomer: Option<IpAddr>,
        amount: usize,
        network_share: usize,
    ) -> Result<Vec<u64>, Overloaded> {
        let mut by_network: HashMap<Option<IpAddr>, usize> = HashMap::new();
        let mut waiting = Vec::new();
        for (number, holder) in &self.by_number {
            let network = holder.timer.network();
            *by_network.entry(network).or_default() += holder.amount;
            if let Some(quiet_for) = holder.timer.waiting_for_client() {
                waiting.push((quiet_for, *number, network, holder.amount));
            }
        }
        // Among those that move, the newest has least to lose.
        waiting.sort_unstable_by_key(|&(quiet_for, number, ..)| Reverse((quiet_for, number)));

        let kept = network_share.max(amount + by_network.get(&newcomer).copied().unwrap_or_default());
        let mut displaced = Vec::new();
        for (quiet_for, number, network, held) in waiting {
            let of_network = by_network.entry(network).or_default();
            if quiet_for < PATIENCE && *of_network <= kept {
                continue;
            }

            *of_network -= held;
            displaced.push(number);
            missing = missing.saturating_sub(held);
            if missing == 0 {
                return Ok(displaced);
            }
        }
        Err(Overloaded)
    }
}

impl<O> Drop for Taken<O> {
    fn drop(&mut self) {
        self.room.holders().by_number.remove(&self.number);
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;
    use crate::server::timeouts::CoarseClock;
    use crate::server::{TimedOut, Timeouts};

    struct Upload {
        timer: Arc<ConnectionTimer>,
        _taken: Taken<()>,
    }

    /// One of six bodies that can arrive at once.
    fn upload(room: &Room<()>, clock: &CoarseClock, host: u8) -> Option<Upload> {
        let timer = Arc::new(ConnectionTimer::new(clock.clone()));
        timer.set_network([192, 0, 2, host].into());
        let taken = room.take((), 1, &timer, |_| Ok(6)).ok()?;
        timer.body_begins();
        Some(Upload { timer, _taken: taken })
    }

    fn cut_off(uploads: &[Upload]) -> Vec<usize> {
        let is_cut_off = |number: &usize| uploads[*number].timer.check(&Timeouts::default()) == Some(TimedOut::Body);
        (0..uploads.len()).filter(is_cut_off).collect()
    }

    #[test]
    fn only_a_request_that_stands_still_makes_room_among_equals() {
        let (room, clock) = (Room::new(), CoarseClock::default());
        let uploads: Vec<_> = (1..=6).filter_map(|host| upload(&room, &clock, host)).collect();
        assert!(upload(&room, &clock, 7).is_none());

        clock.advance(Duration::from_secs(3));
        for number in [0, 1, 2, 4] {
            uploads[number].timer.body_moves();
        }
        uploads[5].timer.body_ends();
        let newest = upload(&room, &clock, 7);
        assert!(newest.is_some() && upload(&room, &clock, 8).is_none());
        assert_eq!(cut_off(&uploads), [3]);
    }

    #[test]
    fn a_network_may_fill_the_room_but_keeps_only_a_third() {
        let (room, clock) = (Room::new(), CoarseClock::default());
        let hoarded: Vec<_> = (0..9).filter_map(|_| upload(&room, &clock, 1)).collect();
        assert_eq!((hoarded.len(), cut_off(&hoarded)), (6, vec![]));

        let others: Vec<_> = (2..9).filter_map(|host| upload(&room, &clock, host)).collect();
        assert_eq!((others.len(), cut_off(&hoarded)), (4, vec![2, 3, 4, 5]));
    }
}
