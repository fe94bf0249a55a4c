//! Counts the connections of all ports, and makes room for new ones.
//!
//! Near the limit each new connection closes another, which `eviction` chooses. If none can be closed, the new one is a
//! *spare* connection: it serves only what ends soon, and is then closed. So streams and waiting requests never have the
//! last connections, and probes and purchases get through.

use std::net::IpAddr;
use std::pin::pin;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use metrics::Gauge;
use tokio::sync::{OwnedSemaphorePermit, Semaphore};
use tokio::task::AbortHandle;
use tokio::time::{Instant, sleep_until, timeout};

use super::connection_table::{Room, SEARCH_PAUSE, Table};
use super::http2;
use super::timeouts::ConnectionTimer;
use crate::fullness::Fullness;

/// One in so many connections is kept for spare ones, and for those that have not finished closing.
const HEADROOM_SHARE: usize = 16;
const HEADROOM_MAX: usize = 1_024;

/// The maximum number of connections. Its clones share one count, so it holds for all ports together.
#[derive(Clone)]
pub struct ConnectionLimit(Arc<Shared>);

struct Shared {
    max: usize,
    /// From so many connections on, new ones need room.
    crowded_from: usize,
    permits: Arc<Semaphore>,
    requests: http2::Slots,
    table: Mutex<Table>,
    open: Gauge,
}

/// The right to one connection, until it is dropped.
pub(super) struct Admission {
    limit: ConnectionLimit,
    pub number: u64,
    pub is_spare: bool,
    _permit: OwnedSemaphorePermit,
}

/// A request extension: its connection is a spare one.
#[derive(Clone, Copy)]
pub(super) struct OnSpareConnection;

impl std::fmt::Debug for ConnectionLimit {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("ConnectionLimit").field("max", &self.0.max).finish_non_exhaustive()
    }
}

impl ConnectionLimit {
    pub fn new(max: usize) -> Self {
        ConnectionLimit(Arc::new(Shared {
            max,
            crowded_from: max - (max / HEADROOM_SHARE).min(HEADROOM_MAX),
            permits: Arc::new(Semaphore::new(max)),
            requests: http2::Slots::new(max),
            table: Mutex::default(),
            open: metrics::gauge!("livedrop_http_connections"),
        }))
    }

    pub(super) fn max(&self) -> usize {
        self.0.max
    }

    /// The requests of HTTP/2 connections beside their first.
    pub(super) fn requests(&self) -> &http2::Slots {
        &self.0.requests
    }

    /// Waits until there is room for the connection with this timer. `network` is `None` for a trusted proxy.
    pub(super) async fn admit(
        &self,
        network: Option<IpAddr>,
        fullness: &Fullness,
        timer: &Arc<ConnectionTimer>,
    ) -> Admission {
        let mut permit = pin!(self.0.permits.clone().acquire_owned());
        let mut has_made_room = false;
        let permit = loop {
            let room = self.table().make_room(self.0.crowded_from, network, Instant::now());
            if room != Room::Enough {
                fullness.note();
            }
            has_made_room |= room == Room::Made;

            if let Room::Later(at) = room
                && !has_made_room
            {
                sleep_until(at).await;
            } else if let Ok(permit) = timeout(SEARCH_PAUSE, &mut permit).await {
                break permit.expect("the semaphore is never closed");
            }
        };

        // The client's time begins only now.
        timer.head_begins();
        let mut table = self.table();
        let is_spare = !has_made_room && table.open() >= self.0.crowded_from;
        let number = table.insert(timer.clone(), network);
        self.0.open.increment(1.0);
        Admission { limit: self.clone(), number, is_spare, _permit: permit }
    }

    /// Names the task of a connection, which is aborted if the connection has to be closed before it is idle.
    pub(super) fn set_task(&self, number: u64, task: AbortHandle) {
        self.table().set_task(number, task);
    }

    fn table(&self) -> MutexGuard<'_, Table> {
        self.0.table.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Admission {
    /// The connection is that of a client whom a proxy has named.
    pub(super) fn set_network(&self, network: Option<IpAddr>) {
        self.limit.table().set_network(self.number, network);
    }

    /// From now on, this timer tells whether the connection is idle.
    pub(super) fn set_timer(&self, timer: &Arc<ConnectionTimer>) {
        self.limit.table().set_timer(self.number, timer.clone());
    }
}

impl Drop for Admission {
    fn drop(&mut self) {
        self.limit.table().remove(self.number);
        self.limit.0.open.decrement(1.0);
    }
}
