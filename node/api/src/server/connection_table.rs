//! The open connections of a node, and the search among them for one to close.
//!
//! Requests do not write to the table. A search reads the timers of all connections instead, and finds the candidates for
//! many new connections at once.

use std::collections::{BTreeSet, HashMap};
use std::net::IpAddr;
use std::sync::Arc;
use std::time::Duration;

use tokio::task::AbortHandle;
use tokio::time::Instant;

use super::eviction::{self, Candidate, ORDINARY_CONNECTIONS};
use super::timeouts::{Activity, ConnectionTimer};

/// The least time between two searches.
pub(super) const SEARCH_PAUSE: Duration = Duration::from_millis(10);
/// How long the order of the candidates is trusted.
const SEARCH_LIFETIME: Duration = Duration::from_millis(500);
/// So many of a network's oldest connections are looked at between two searches.
const OWN_SEARCHED: usize = 64;

#[derive(Default)]
pub(super) struct Table {
    /// By their numbers, which count up.
    connections: HashMap<u64, Entry>,
    /// The connections of each network that has any.
    networks: HashMap<IpAddr, BTreeSet<u64>>,
    next_number: u64,
    /// What is left of the last search. The last one is closed first.
    candidates: Vec<Candidate>,
    last_search: Option<Search>,
}

struct Entry {
    timer: Arc<ConnectionTimer>,
    /// `None` for a trusted proxy.
    network: Option<IpAddr>,
    /// `None` before the task has started, and once it was aborted.
    task: Option<AbortHandle>,
}

#[derive(Clone, Copy)]
struct Search {
    at: Instant,
    has_found_any: bool,
}

/// The result of an attempt to make room.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Room {
    Enough,
    Made,
    /// The candidates are used up, and the next search may begin then.
    Later(Instant),
    None,
}

impl Table {
    pub fn open(&self) -> usize {
        self.connections.len()
    }

    /// Adds a connection, and returns its number.
    pub fn insert(&mut self, timer: Arc<ConnectionTimer>, network: Option<IpAddr>) -> u64 {
        let number = self.next_number;
        self.next_number += 1;
        self.connections.insert(number, Entry { timer, network: None, task: None });
        self.set_network(number, network);
        number
    }

    pub fn remove(&mut self, number: u64) {
        self.set_network(number, None);
        self.connections.remove(&number);
    }

    pub fn set_task(&mut self, number: u64, task: AbortHandle) {
        if let Some(entry) = self.connections.get_mut(&number) {
            entry.task = Some(task);
        }
    }

    pub fn set_timer(&mut self, number: u64, timer: Arc<ConnectionTimer>) {
        if let Some(entry) = self.connections.get_mut(&number) {
            entry.timer = timer;
        }
    }

    pub fn set_network(&mut self, number: u64, network: Option<IpAddr>) {
        let Some(entry) = self.connections.get_mut(&number) else { return };

        if let Some(former) = std::mem::replace(&mut entry.network, network)
            && let Some(numbers) = self.networks.get_mut(&former)
        {
            numbers.remove(&number);
            if numbers.is_empty() {
                self.networks.remove(&former);
            }
        }

        if let Some(network) = network {
            self.networks.entry(network).or_default().insert(number);
        }
    }

    /// Begins to close a connection for a new one from `network`, if there are at least `crowded_from`.
    pub fn make_room(&mut self, crowded_from: usize, network: Option<IpAddr>, now: Instant) -> Room {
        if self.open() < crowded_from {
            return Room::Enough;
        }

        if let Some(search) = self.last_search {
            if now < search.at + SEARCH_LIFETIME && self.close_next(network) {
                return Room::Made;
            }
            if now < search.at + SEARCH_PAUSE {
                return if search.has_found_any { Room::Later(search.at + SEARCH_PAUSE) } else { Room::None };
            }
        }

        let staying = self.connections.keys().filter_map(|number| self.candidate(*number));
        self.candidates = eviction::choose(staying.collect());
        let has_found_any = self.close_next(network);
        self.last_search = Some(Search { at: now, has_found_any });
        if has_found_any { Room::Made } else { Room::None }
    }

    fn size_of(&self, network: Option<IpAddr>) -> usize {
        network.and_then(|network| self.networks.get(&network)).map_or(0, BTreeSet::len)
    }

    /// What a connection does now; `None` if it is closed or closing.
    fn candidate(&self, number: u64) -> Option<Candidate> {
        let entry = self.connections.get(&number)?;
        let (activity, quiet_for) = entry.timer.activity();
        let is_closing = entry.task.is_none() || activity == Activity::Idle && entry.timer.is_evicted();

        let mut network = entry.network;
        if network.is_none() && activity == Activity::Waiting {
            network = entry.timer.network();
        }
        (!is_closing).then_some(Candidate { number, network, activity, quiet_for })
    }

    /// Closes the next candidate that has done nothing since the search. Returns whether there was one.
    fn close_next(&mut self, newcomer: Option<IpAddr>) -> bool {
        while let Some(&found) = self.candidates.last() {
            // A network can open connections faster than searches notice, and must not push the others out meanwhile.
            if self.size_of(newcomer) > self.size_of(found.network).max(ORDINARY_CONNECTIONS)
                && let Some(own) = self.oldest_idle(newcomer)
            {
                self.close(own);
                return true;
            }

            self.candidates.pop();
            let is_unchanged = |now: Candidate| now.activity == found.activity && now.quiet_for >= found.quiet_for;
            if self.candidate(found.number).is_some_and(is_unchanged) {
                self.close(found);
                return true;
            }
        }
        false
    }

    fn oldest_idle(&self, network: Option<IpAddr>) -> Option<Candidate> {
        let oldest = self.networks.get(&network?)?.iter().take(OWN_SEARCHED);
        oldest.filter_map(|number| self.candidate(*number)).find(|candidate| candidate.activity == Activity::Idle)
    }

    /// An idle connection is closed by its own task, which can tell the client and sees a request that has just come.
    fn close(&mut self, candidate: Candidate) {
        let Some(entry) = self.connections.get_mut(&candidate.number) else { return };
        if candidate.activity == Activity::Idle {
            entry.timer.evict();
        } else if let Some(task) = entry.task.take() {
            task.abort();
        }

        let state = match candidate.activity {
            Activity::Idle => "idle",
            Activity::Silent => "silent",
            Activity::Waiting | Activity::Busy | Activity::Streaming => "busy",
        };
        metrics::counter!("livedrop_http_connections_evicted_total", "state" => state).increment(1);
    }
}
