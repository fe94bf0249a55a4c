//! Counts the requests that HTTP/2 connections have open beside their first, each of which would be a connection in
//! HTTP/1.1.
//!
//! They have the same limit as connections, but a count of their own: when a crowd has taken all connections, those who
//! have one can still buy while their page's stream is open.

use std::collections::HashMap;
use std::net::IpAddr;
use std::sync::{Mutex, PoisonError};

use super::STREAMS_MAX;

#[derive(Debug)]
pub struct Slots {
    max: usize,
    /// A firewall can limit the connections of an address, but cannot see their streams.
    per_address_max: usize,
    taken: Mutex<Taken>,
}

#[derive(Debug, Default)]
struct Taken {
    all: usize,
    /// Of the addresses that have some.
    by_address: HashMap<IpAddr, usize>,
}

/// The slots of one connection, until it is dropped.
pub(super) struct Held<'a> {
    slots: &'a Slots,
    address: Option<IpAddr>,
    count: usize,
}

impl Slots {
    pub fn new(max: usize) -> Self {
        Slots { max, per_address_max: STREAMS_MAX.max(max / 10), taken: Mutex::default() }
    }

    /// For a new connection, which counts towards `address` if it has one.
    pub(super) fn of(&self, address: Option<IpAddr>) -> Held<'_> {
        Held { slots: self, address, count: 0 }
    }
}

impl Held<'_> {
    /// Takes or returns slots to have `count`. Changes nothing and returns `false` if too few are free.
    pub fn hold(&mut self, count: usize) -> bool {
        if count == self.count {
            return true;
        }
        let mut taken = self.slots.taken.lock().unwrap_or_else(PoisonError::into_inner);
        let all = taken.all - self.count + count;
        if all > self.slots.max {
            return false;
        }
        if let Some(address) = self.address {
            match taken.by_address.get(&address).copied().unwrap_or_default() - self.count + count {
                0 => taken.by_address.remove(&address),
                own if own > self.slots.per_address_max => return false,
                own => taken.by_address.insert(address, own),
            };
        }
        (taken.all, self.count) = (all, count);
        true
    }
}

impl Drop for Held<'_> {
    fn drop(&mut self) {
        self.hold(0);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_address_gets_a_tenth_of_the_slots() {
        let slots = Slots::new(2_000);
        let [mut first, mut second, mut other] = [1, 1, 2].map(|host| slots.of(Some([192, 0, 2, host].into())));
        assert!(first.hold(150) && second.hold(50) && !second.hold(51) && other.hold(200));
        let mut proxy = slots.of(None);
        assert!(proxy.hold(1_600) && !proxy.hold(1_601));
        assert!(first.hold(149) && second.hold(51));
        drop((first, second, other, proxy));
        let taken = slots.taken.lock().unwrap();
        assert_eq!((taken.all, taken.by_address.len()), (0, 0));
    }
}
