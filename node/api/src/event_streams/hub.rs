//! The hub that connects a node's event streams to its committed events.

use std::collections::BTreeMap;
use std::net::IpAddr;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, MutexGuard};

use livedrop_domain::machine::event_log;
use livedrop_domain::operating::restore_marker;
use livedrop_domain::{FatalError, View};
use tokio::sync::{Notify, Semaphore, oneshot};
use tokio::time::Instant;

use super::metrics::StreamMetrics;
use super::registry::{SubscribeError, SubscriberRegistry};
use super::ring::Ring;
use super::subscriber::{Disconnect, DisconnectReason, Origin, Subscriber, Topic};
use super::{Position, Settings};
use crate::fullness::Fullness;
use livedrop_consensus::backend::{Backend, read_state};

/// Streams that may read the event log from disk at the same time.
const LOG_READERS: usize = 4;

/// All event streams of a node.
pub struct Hub {
    backend: Arc<dyn Backend>,
    pub(super) settings: Settings,
    pub(super) metrics: StreamMetrics,
    pub(super) log_readers: Arc<Semaphore>,
    /// Notified when a stream is opened for a drop without a stock sample.
    pub(super) joined: Notify,
    is_cut_off: AtomicBool,
    fullness: Fullness,
    state: Mutex<State>,
}

pub(super) struct State {
    pub ring: Ring,
    /// The last event that was routed. New streams get the events after it live.
    pub routed_through: Position,
    pub registry: SubscriberRegistry,
    /// The connected pages by their number, each with the signal that ends its stream.
    pages: BTreeMap<u64, oneshot::Sender<()>>,
    next_page: u64,
    /// Events were missed and the current position could not be read yet. New streams are refused until it is.
    pub out_of_sync: bool,
    pub closed: bool,
}

/// Parameters of a new stream.
pub struct SubscribeRequest {
    pub topic: Topic,
    pub origin: Origin,
    /// Events after this position are sent first; without it, only new events.
    pub after: Option<Position>,
    /// The connection to close when the stream is disconnected.
    pub connection: Option<Arc<dyn Disconnect>>,
}

/// An open stream. Dropping it closes the stream.
pub struct Subscription {
    pub(super) hub: Arc<Hub>,
    pub(super) subscriber: Arc<Subscriber>,
    number: u64,
    /// Events to read before the buffered ones: after the first position, up to the second.
    pub(super) missed: Option<(Position, Position)>,
    /// The start position of a stream whose reader did not give one.
    pub(super) starts_after: Option<Position>,
    /// The log index after which events are sent live.
    pub start_index: u64,
}

impl Hub {
    /// A hub that starts at the current position. [`super::run`] feeds it.
    pub fn new(backend: Arc<dyn Backend>, settings: Settings) -> Result<Arc<Self>, FatalError> {
        let through = latest_position(&*backend)?;
        let ring = Ring::new(through.0, settings.buffer_bytes);
        let metrics = StreamMetrics::new(ring.held_bytes());
        let state = State {
            ring,
            routed_through: through,
            registry: SubscriberRegistry::default(),
            pages: BTreeMap::new(),
            next_page: 0,
            out_of_sync: false,
            closed: false,
        };
        Ok(Arc::new(Hub {
            backend,
            settings,
            metrics,
            log_readers: Arc::new(Semaphore::new(LOG_READERS)),
            joined: Notify::new(),
            is_cut_off: AtomicBool::new(false),
            fullness: Fullness::default(),
            state: Mutex::new(state),
        }))
    }

    pub(super) fn backend(&self) -> &dyn Backend {
        &*self.backend
    }

    pub(super) fn shared_backend(&self) -> Arc<dyn Backend> {
        self.backend.clone()
    }

    pub(super) fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().expect("no thread panics while it holds the lock")
    }

    /// Opens a stream. Without a start position it begins after everything that this node has applied, which may be
    /// ahead of what was routed.
    ///
    /// Errors: `ShuttingDown`, `CutOff`, `OutOfSync`, `Full`, `AccountLimit`, `AddressLimit`, in this order.
    pub fn subscribe(self: &Arc<Self>, request: SubscribeRequest) -> Result<Subscription, SubscribeError> {
        let SubscribeRequest { topic, origin, after, connection } = request;
        let applied = self.backend.applied();
        let mut state = self.state();
        if state.closed {
            return Err(SubscribeError::ShuttingDown);
        }
        if self.is_cut_off() && origin.is_client() {
            return Err(SubscribeError::CutOff);
        }
        if state.out_of_sync {
            return Err(SubscribeError::OutOfSync);
        }
        // The node's own streams take no connection, and its pages would have no news without them.
        if origin.is_client() {
            self.admit(&state, Some(topic), origin.address)?;
        }
        // Nothing is routed while the lock is held, so there is no gap between missed and live events.
        let through = state.routed_through;
        let present = if through.0 < applied { (applied, u32::MAX) } else { through };
        let subscriber = Arc::new(Subscriber::new(topic, origin, connection, after.unwrap_or(present).max(through)));
        let number = state.registry.join(&subscriber);
        if let Topic::Drop(drop) = topic {
            match state.registry.last_sample(drop) {
                // The sample that all other readers have. If the stock has changed since, everybody gets the next one.
                Some(sample) => subscriber.set_sample(sample),
                None => {
                    state.registry.schedule_sample(drop, Instant::now());
                    self.joined.notify_one();
                }
            }
        }
        self.metrics.streams(state.registry.open());
        drop(state);
        let behind = after.filter(|after| *after < through).map(|after| (after, through));
        let begins_after = after.is_none().then_some(present);
        Ok(Subscription {
            hub: self.clone(),
            subscriber,
            number,
            missed: behind,
            starts_after: begins_after,
            start_index: present.0,
        })
    }

    fn admit(&self, state: &State, topic: Option<Topic>, address: Option<IpAddr>) -> Result<(), SubscribeError> {
        let admitted = state.registry.admit(&self.settings, topic, address);
        if admitted == Err(SubscribeError::Full) {
            self.fullness.note();
            self.metrics.refused();
        }
        admitted
    }

    /// Whether a stream was refused lately because all are taken.
    pub fn is_full(&self) -> bool {
        self.fullness.is_recent()
    }

    /// Closes every stream gracefully and refuses new ones.
    pub fn close(&self) {
        let mut state = self.state();
        state.closed = true;
        state.registry.all().for_each(|subscriber| subscriber.close());
    }

    /// Whether this node cannot sell while another one can. It then refuses new streams of clients.
    pub fn is_cut_off(&self) -> bool {
        self.is_cut_off.load(Ordering::Relaxed)
    }

    pub fn set_cut_off(&self, is_cut_off: bool) {
        self.is_cut_off.store(is_cut_off, Ordering::Relaxed);
    }

    /// Ends the streams of all pages and other clients gracefully, so that they connect again.
    pub fn end_client_streams(&self) {
        let mut state = self.state();
        while let Some((_, signal)) = state.pages.pop_first() {
            let _gone = signal.send(());
        }
        state
            .registry
            .all()
            .filter(|subscriber| subscriber.origin.is_client())
            .for_each(|subscriber| subscriber.shed());
    }

    /// Ends up to `count` streams gracefully, so that their readers connect again. The oldest pages come first.
    pub fn shed(&self, count: usize) {
        let mut state = self.state();
        let mut shed = 0;
        while shed < count
            && let Some((_, signal)) = state.pages.pop_first()
        {
            let _gone = signal.send(());
            shed += 1;
        }
        // Streams without an address feed this node's pages, or belong to an account.
        let public = state.registry.all().filter(|subscriber| subscriber.origin.address.is_some());
        for subscriber in public.take(count - shed) {
            subscriber.shed();
            shed += 1;
        }
        self.metrics.shed(shed);
    }

    /// Disconnects every stream and continues from `present`, under one lock so that no stream is opened in between.
    /// Readers reconnect and resume. Without `present`, new streams are refused until the position is known.
    pub(super) fn reset(&self, why: DisconnectReason, present: Option<Position>) {
        let mut state = self.state();
        state.registry.all().for_each(|subscriber| subscriber.disconnect(why));
        state.out_of_sync = present.is_none();
        if let Some(present) = present {
            state.ring.reset(present.0);
            state.routed_through = present;
        }
    }

    /// The position up to which events were routed.
    pub fn routed_through(&self) -> Position {
        self.state().routed_through
    }

    /// The number of open streams.
    pub fn open_streams(&self) -> usize {
        self.state().registry.open()
    }
}

impl Drop for Subscription {
    fn drop(&mut self) {
        let mut state = self.hub.state();
        state.registry.leave(&self.subscriber, self.number);
        self.hub.metrics.streams(state.registry.open());
        drop(state);
        if let Some(why) = self.subscriber.disconnect_reason() {
            self.hub.metrics.disconnected(why.name());
        }
    }
}

/// The position of the newest event, or the last possible position of an entry without events.
pub(super) fn latest_position(backend: &dyn Backend) -> Result<Position, FatalError> {
    let newest = |view: &dyn View| {
        let index = event_log::meta(view)?.index;
        // There are no events between the last entry of a backup and the first entry after its restore, although
        // readers may know such positions.
        if let Some(gap) = restore_marker::get(view)?.filter(|gap| index <= gap.from) {
            return Ok((gap.to, 0));
        }
        Ok((index, event_log::get(view, index)?.map_or(0, |entry| entry.events.len().saturating_sub(1))))
    };
    let (index, ordinal) = read_state(backend, newest)?.value;
    Ok((index, u32::try_from(ordinal).unwrap_or(u32::MAX)))
}

/// The slot of a connected page. Dropping it releases the slot.
pub struct ConnectionSlot {
    hub: Arc<Hub>,
    address: IpAddr,
    number: u64,
    shed: oneshot::Receiver<()>,
}

impl ConnectionSlot {
    /// Holds the slot until the node lets this page go.
    pub async fn hold(mut self) {
        let _signalled = (&mut self.shed).await;
    }
}

impl Hub {
    /// Counts a connected page as a stream of this address. Its events are sent by the page itself.
    ///
    /// Errors: `ShuttingDown`, `CutOff`, `Full`, `AddressLimit`, in this order.
    pub fn acquire_slot(self: &Arc<Self>, address: IpAddr) -> Result<ConnectionSlot, SubscribeError> {
        let mut state = self.state();
        if state.closed {
            return Err(SubscribeError::ShuttingDown);
        }
        if self.is_cut_off() {
            return Err(SubscribeError::CutOff);
        }
        self.admit(&state, None, Some(address))?;
        state.registry.acquire_slot(address);
        self.metrics.streams(state.registry.open());
        let number = state.next_page;
        state.next_page += 1;
        let (signal, shed) = oneshot::channel();
        state.pages.insert(number, signal);
        drop(state);
        Ok(ConnectionSlot { hub: self.clone(), address, number, shed })
    }
}

impl Drop for ConnectionSlot {
    fn drop(&mut self) {
        let mut state = self.hub.state();
        state.registry.release_slot(self.address);
        state.pages.remove(&self.number);
        self.hub.metrics.streams(state.registry.open());
    }
}
