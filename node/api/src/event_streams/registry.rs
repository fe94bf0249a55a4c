//! The open streams by topic, session and address, and their limits.

use std::collections::{BTreeMap, BTreeSet};
use std::net::IpAddr;
use std::sync::Arc;

use bytes::Bytes;
use livedrop_domain::selling::drops::Stock;
use livedrop_domain::{AccountId, DropId, SessionId};
use tokio::time::Instant;

use super::Settings;
use super::stock_sampler::StockSampler;
use super::subscriber::{Subscriber, Topic};

/// Why a stream was refused.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SubscribeError {
    /// The node is stopping.
    ShuttingDown,
    /// The node cannot reach the leader, but another one can.
    CutOff,
    /// The node has missed events and does not know its current position yet.
    OutOfSync,
    /// The node has reached its maximum number of streams.
    Full,
    /// The account has reached its maximum number of streams.
    AccountLimit,
    /// The address has reached its maximum number of streams.
    AddressLimit,
}

/// The open streams of this node. Each has a number, so that removing one costs the same as adding one.
#[derive(Default)]
pub struct SubscriberRegistry {
    drops: BTreeMap<DropId, WatchedDrop>,
    accounts: BTreeMap<AccountId, BTreeMap<u64, Arc<Subscriber>>>,
    sessions: BTreeMap<SessionId, BTreeSet<(AccountId, u64)>>,
    addresses: BTreeMap<IpAddr, usize>,
    /// Drops with a scheduled stock sample, by time.
    due_samples: BTreeSet<(Instant, DropId)>,
    open: usize,
    next_number: u64,
}

/// A drop with open streams.
#[derive(Default)]
struct WatchedDrop {
    subscribers: BTreeMap<u64, Arc<Subscriber>>,
    sampler: StockSampler,
}

impl SubscriberRegistry {
    /// Checks the limits for one more stream.
    ///
    /// Errors: `Full`, `AccountLimit`, `AddressLimit`, in this order.
    pub fn admit(
        &self,
        settings: &Settings,
        topic: Option<Topic>,
        address: Option<IpAddr>,
    ) -> Result<(), SubscribeError> {
        if self.open >= settings.streams_max {
            return Err(SubscribeError::Full);
        }

        if let Some(Topic::Account(account)) = topic
            && self.accounts.get(&account).is_some_and(|own| own.len() >= settings.per_account_max)
        {
            return Err(SubscribeError::AccountLimit);
        }

        let from_address = address.and_then(|address| self.addresses.get(&address)).copied().unwrap_or_default();
        if from_address >= settings.per_address_max {
            return Err(SubscribeError::AddressLimit);
        }
        Ok(())
    }

    /// Counts a page that receives live updates. It has no subscriber here, but the same limits apply to it.
    pub fn acquire_slot(&mut self, address: IpAddr) {
        self.open += 1;
        *self.addresses.entry(address).or_default() += 1;
    }

    pub fn release_slot(&mut self, address: IpAddr) {
        self.open -= 1;
        self.release_address(address);
    }

    fn release_address(&mut self, address: IpAddr) {
        if let Some(count) = self.addresses.get_mut(&address) {
            *count -= 1;
            if *count == 0 {
                self.addresses.remove(&address);
            }
        }
    }

    /// Adds a stream and returns the number to remove it with.
    pub fn join(&mut self, subscriber: &Arc<Subscriber>) -> u64 {
        let number = self.next_number;
        self.next_number += 1;

        self.open += 1;
        if let Some(address) = subscriber.origin.address {
            *self.addresses.entry(address).or_default() += 1;
        }

        match subscriber.topic {
            Topic::Drop(drop) => {
                self.drops.entry(drop).or_default().subscribers.insert(number, subscriber.clone());
            }
            Topic::Account(account) => {
                self.accounts.entry(account).or_default().insert(number, subscriber.clone());
                if let Some(session) = subscriber.origin.session {
                    self.sessions.entry(session).or_default().insert((account, number));
                }
            }
        }
        number
    }

    /// Removes the stream for which [`Self::join`] returned `number`.
    pub fn leave(&mut self, subscriber: &Subscriber, number: u64) {
        self.open -= 1;
        if let Some(address) = subscriber.origin.address {
            self.release_address(address);
        }

        match subscriber.topic {
            Topic::Drop(drop) => self.remove_from_drop(drop, number),
            Topic::Account(account) => {
                self.remove_from_account(account, number);
                if let Some(session) = subscriber.origin.session {
                    self.remove_from_session(session, account, number);
                }
            }
        }
    }

    fn remove_from_drop(&mut self, drop: DropId, number: u64) {
        let Some(watched) = self.drops.get_mut(&drop) else { return };
        watched.subscribers.remove(&number);
        if !watched.subscribers.is_empty() {
            return;
        }

        if let Some(due) = watched.sampler.due() {
            self.due_samples.remove(&(due, drop));
        }
        self.drops.remove(&drop);
    }

    fn remove_from_account(&mut self, account: AccountId, number: u64) {
        let Some(streams) = self.accounts.get_mut(&account) else { return };
        streams.remove(&number);
        if streams.is_empty() {
            self.accounts.remove(&account);
        }
    }

    fn remove_from_session(&mut self, session: SessionId, account: AccountId, number: u64) {
        let Some(streams) = self.sessions.get_mut(&session) else { return };
        streams.remove(&(account, number));
        if streams.is_empty() {
            self.sessions.remove(&session);
        }
    }

    pub fn open(&self) -> usize {
        self.open
    }

    pub fn all(&self) -> impl Iterator<Item = &Arc<Subscriber>> {
        let watching = self.drops.values().flat_map(|watched| watched.subscribers.values());
        watching.chain(self.accounts.values().flat_map(BTreeMap::values))
    }

    pub fn of_drop(&self, drop: DropId) -> impl Iterator<Item = &Arc<Subscriber>> {
        self.drops.get(&drop).into_iter().flat_map(|watched| watched.subscribers.values())
    }

    pub fn of_account(&self, account: AccountId) -> impl Iterator<Item = &Arc<Subscriber>> {
        self.accounts.get(&account).into_iter().flat_map(BTreeMap::values)
    }

    pub fn of_session(&self, session: SessionId) -> impl Iterator<Item = &Arc<Subscriber>> {
        let of_session = self.sessions.get(&session).into_iter().flatten();
        of_session.filter_map(|(account, number)| self.accounts.get(account)?.get(number))
    }

    /// The accounts with an open stream of their own.
    pub fn accounts(&self) -> Vec<AccountId> {
        self.accounts.keys().copied().collect()
    }

    pub fn is_watched(&self, drop: DropId) -> bool {
        self.drops.contains_key(&drop)
    }

    /// The last stock sample of a drop with open streams.
    pub fn last_sample(&self, drop: DropId) -> Option<Bytes> {
        self.drops.get(&drop)?.sampler.last()
    }

    /// Schedules a stock sample, after a change of the drop or for a new reader.
    pub fn schedule_sample(&mut self, drop: DropId, now: Instant) {
        self.with_sampler(drop, |sampler| sampler.schedule(now));
    }

    /// The frame to send for this stock, if one is due.
    pub fn take_sample(&mut self, drop: DropId, stock: &Stock, now: Instant) -> Option<Bytes> {
        self.with_sampler(drop, |sampler| {
            sampler.schedule(now);
            sampler.take(drop, stock, now)
        })?
    }

    /// Schedules another attempt after a failed read.
    pub fn postpone_sample(&mut self, drop: DropId, now: Instant) {
        self.with_sampler(drop, |sampler| sampler.postpone(now));
    }

    /// The time of the next scheduled sample.
    pub fn next_sample(&self) -> Option<Instant> {
        self.due_samples.first().map(|(at, _)| *at)
    }

    /// The drops whose samples are due.
    pub fn due_samples(&self, now: Instant) -> Vec<DropId> {
        self.due_samples.iter().take_while(|(at, _)| *at <= now).map(|(_, drop)| *drop).collect()
    }

    /// Changes the sampler of a drop and keeps `due_samples` in order.
    fn with_sampler<T>(&mut self, drop: DropId, change: impl FnOnce(&mut StockSampler) -> T) -> Option<T> {
        let sampler = &mut self.drops.get_mut(&drop)?.sampler;
        let due_before = sampler.due();
        let result = change(sampler);
        let due_after = sampler.due();

        if due_after != due_before {
            if let Some(due) = due_before {
                self.due_samples.remove(&(due, drop));
            }
            if let Some(due) = due_after {
                self.due_samples.insert((due, drop));
            }
        }
        Some(result)
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;
    use crate::event_streams::subscriber::Origin;

    const ACCOUNT: AccountId = AccountId::from_u128(7);
    const SESSION: SessionId = SessionId::from_u128(8);
    const ADDRESS: IpAddr = IpAddr::V4(std::net::Ipv4Addr::LOCALHOST);

    fn subscriber(topic: Topic) -> Arc<Subscriber> {
        let session = matches!(topic, Topic::Account(_)).then_some(SESSION);
        Arc::new(Subscriber::new(topic, Origin { session, address: Some(ADDRESS) }, None, (0, 0)))
    }

    #[test]
    fn each_limit_holds_and_leaving_frees_a_slot() {
        let settings = Settings { streams_max: 4, per_account_max: 1, per_address_max: 3, ..Settings::default() };
        let (own, drop) = (Topic::Account(ACCOUNT), Topic::Drop(DropId::from_u128(1)));
        let mut routes = SubscriberRegistry::default();
        let first = subscriber(own);
        let number = routes.join(&first);
        assert_eq!(routes.admit(&settings, Some(own), None), Err(SubscribeError::AccountLimit));
        let others: Vec<_> = (0..2).map(|_| subscriber(drop)).map(|other| (routes.join(&other), other)).collect();
        assert_eq!(routes.admit(&settings, Some(drop), Some(ADDRESS)), Err(SubscribeError::AddressLimit));
        assert_eq!(routes.admit(&settings, Some(drop), None), Ok(()));
        let nowhere = Arc::new(Subscriber::new(drop, Origin::default(), None, (0, 0)));
        routes.join(&nowhere);
        assert_eq!(routes.admit(&settings, Some(drop), None), Err(SubscribeError::Full));
        assert_eq!(routes.admit(&settings, None, None), Err(SubscribeError::Full), "live pages count as streams");
        routes.leave(&first, number);
        routes.acquire_slot(ADDRESS);
        assert_eq!(routes.admit(&settings, Some(own), Some(ADDRESS)), Err(SubscribeError::Full));
        routes.release_slot(ADDRESS);
        assert_eq!(routes.admit(&settings, Some(own), Some(ADDRESS)), Ok(()));
        for (number, other) in others {
            routes.leave(&other, number);
        }
        assert!(routes.accounts.is_empty() && routes.sessions.is_empty() && routes.addresses.is_empty());
    }

    #[test]
    fn samples_are_due_in_order_and_only_for_watched_drops() {
        let (start, mut routes) = (Instant::now(), SubscriberRegistry::default());
        let after = |ms| start + Duration::from_millis(ms);
        let watching = |n, routes: &mut SubscriberRegistry| {
            let watcher = subscriber(Topic::Drop(DropId::from_u128(n)));
            (routes.join(&watcher), watcher)
        };
        let watchers: Vec<_> = (1..=3).map(|n| watching(n, &mut routes)).collect();
        for (n, ms) in [(1, 30), (2, 10), (3, 20), (4, 5)] {
            routes.schedule_sample(DropId::from_u128(n), after(ms));
        }
        assert_eq!(routes.due_samples(after(25)), [2, 3].map(DropId::from_u128));
        routes.schedule_sample(DropId::from_u128(2), after(40));
        assert_eq!(routes.next_sample(), Some(after(10)), "it was scheduled already");
        assert!(routes.take_sample(DropId::from_u128(2), &Stock(vec![]), after(25)).is_some());
        assert_eq!(routes.next_sample(), Some(after(20)));
        routes.postpone_sample(DropId::from_u128(3), after(25));
        assert_eq!(routes.next_sample(), Some(after(30)), "a failed read is not retried at once");
        for (number, watcher) in watchers {
            routes.leave(&watcher, number);
        }
        assert_eq!(routes.next_sample(), None);
    }

    #[test]
    fn streams_are_found_by_topic_and_by_session() {
        let drop = DropId::from_u128(1);
        let mut routes = SubscriberRegistry::default();
        for topic in [Topic::Drop(drop), Topic::Drop(drop), Topic::Account(ACCOUNT)] {
            routes.join(&subscriber(topic));
        }
        assert_eq!((routes.of_drop(drop).count(), routes.of_account(ACCOUNT).count()), (2, 1));
        assert_eq!((routes.of_session(SESSION).count(), routes.all().count(), routes.open()), (1, 3, 3));
    }
}
