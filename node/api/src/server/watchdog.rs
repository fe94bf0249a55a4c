//! Checks the timers of all connections, and bounds the memory of the requests that wait for their clients.
//!
//! With a timer of the runtime for each, thousands of idle connections would wake up all the time, and busy ones would
//! poll it with every request. For the same reason requests do not report that they wait: the watchdog finds them.
//!
//! A request waits for its client while its body arrives or is discarded, and while its response is not read. Nobody is
//! cut off for being slow until all of these together exceed [`WAITING_BYTES`]. Then the network that holds most loses
//! the requests that have stood still for longest.

use std::collections::{BinaryHeap, HashMap};
use std::net::IpAddr;
use std::sync::{Arc, Mutex, PoisonError, Weak};
use std::time::Duration;

use livedrop_consensus::clock;
use tokio_util::sync::CancellationToken;

use super::Timeouts;
use super::timeouts::ConnectionTimer;

/// How often the timers are checked.
const CHECK_INTERVAL: Duration = Duration::from_millis(500);
/// What the waiting requests of a port may hold together.
const WAITING_BYTES: usize = 512 << 20;
/// So many requests use that up with their heads and buffers alone.
const WAITING_MAX: usize = 16_384;
/// So many may wait however few connections a node has, which is more than one HTTP/2 connection can open.
const WAITING_MIN: usize = 128;

pub struct Watchdog(Arc<Mutex<Vec<Weak<ConnectionTimer>>>>);

/// A request that waits for its client.
struct Waiting {
    timer: Arc<ConnectionTimer>,
    quiet_for: Duration,
    bytes: usize,
}

impl Watchdog {
    /// Runs until it is dropped. After `stop` it wakes every connection.
    pub fn start(timeouts: Arc<Timeouts>, stop: CancellationToken) -> Self {
        let watchdog = Watchdog(Arc::default());
        let watched = Arc::downgrade(&watchdog.0);
        tokio::spawn(async move {
            let mut interval = clock::interval(CHECK_INTERVAL);
            loop {
                interval.tick().await;
                let Some(watched) = watched.upgrade() else { return };
                let lock = || watched.lock().unwrap_or_else(PoisonError::into_inner);
                // New connections need not wait meanwhile.
                let mut timers = std::mem::take(&mut *lock());
                check(&mut timers, &timeouts, stop.is_cancelled());
                lock().append(&mut timers);
            }
        });
        watchdog
    }

    pub fn watch(&self, timer: &Arc<ConnectionTimer>) {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).push(Arc::downgrade(timer));
    }
}

/// Wakes the connections that have to act, and forgets those that have closed.
fn check(timers: &mut Vec<Weak<ConnectionTimer>>, timeouts: &Timeouts, is_stopping: bool) {
    // Waiting requests leave at least half of the connections, and of the slots of HTTP/2, to the others.
    let bytes_of_each = WAITING_BYTES / (timeouts.connections.max() / 2).clamp(WAITING_MIN, WAITING_MAX);

    let mut waiting = Vec::new();
    timers.retain(|timer| {
        let Some(timer) = timer.upgrade() else { return false };
        if is_stopping || timer.exceeded(timeouts).is_some() || timer.should_rest() {
            timer.wake();
        }

        timer.forget_waiting_requests();
        if let Some(quiet_for) = timer.waiting_for_client() {
            waiting.push(Waiting { bytes: bytes_of_each + timer.held_bytes(), quiet_for, timer });
        }
        true
    });

    for request in &waiting {
        request.timer.count_as_waiting_request(request.quiet_for);
    }
    for request in excess(waiting, WAITING_BYTES) {
        request.timer.cut_off();
    }
}

/// The requests that have to end, so that the others hold at most `bytes_max`.
fn excess(mut waiting: Vec<Waiting>, bytes_max: usize) -> Vec<Waiting> {
    let mut total: usize = waiting.iter().map(|request| request.bytes).sum();
    if total <= bytes_max {
        return Vec::new();
    }

    waiting.sort_unstable_by_key(|request| request.quiet_for);
    let mut by_network: HashMap<Option<IpAddr>, Vec<Waiting>> = HashMap::new();
    for request in waiting {
        by_network.entry(request.timer.network()).or_default().push(request);
    }

    // Among networks that hold the same, the longest silence decides.
    let rank = |bytes: usize, requests: &[Waiting]| (bytes, requests.last().map(|request| request.quiet_for));
    let mut largest = BinaryHeap::new();
    for (network, requests) in &by_network {
        largest.push((rank(requests.iter().map(|request| request.bytes).sum(), requests), *network));
    }

    let mut ended = Vec::new();
    while total > bytes_max
        && let Some(((bytes, _), network)) = largest.pop()
        && let Some(requests) = by_network.get_mut(&network)
        && let Some(request) = requests.pop()
    {
        total -= request.bytes;
        largest.push((rank(bytes - request.bytes, requests), network));
        ended.push(request);
    }
    ended
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Each request is a host, its bytes and its seconds of silence. Returns the seconds of those that end, in order.
    fn ended(requests: &[(u8, usize, u64)], bytes_max: usize) -> Vec<u64> {
        let mut waiting = Vec::new();
        for &(host, bytes, seconds) in requests {
            let timer = Arc::new(ConnectionTimer::detached());
            timer.set_network([192, 0, 2, host].into());
            waiting.push(Waiting { timer, quiet_for: Duration::from_secs(seconds), bytes });
        }
        excess(waiting, bytes_max).iter().map(|request| request.quiet_for.as_secs()).collect()
    }

    #[test]
    fn the_network_that_holds_most_loses_its_most_silent_requests() {
        let requests = [(1, 10, 29), (2, 10, 0), (2, 10, 5), (2, 10, 3), (3, 15, 1)];
        assert!(ended(&requests, 55).is_empty());
        assert_eq!(ended(&requests, 54), [5]);
        assert_eq!(ended(&requests, 35), [5, 3]);
        assert_eq!(ended(&requests, 10), [5, 3, 1, 29]);
    }
}
