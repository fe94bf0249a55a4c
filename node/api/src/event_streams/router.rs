//! Routes committed events, entry by entry, to the streams that they concern.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use futures_util::future::BoxFuture;
use livedrop_domain::notifying::notifications::Kind;
use livedrop_domain::people::accounts::Event as AccountEvent;
use livedrop_domain::people::sellers::{Event as SellerEvent, Subject};
use livedrop_domain::{AccountId, DropId, Event, FatalError};
use livedrop_store::{CommittedEvents, EventReceiver};
use livedrop_telemetry::spawn_blocking;
use tokio::sync::broadcast::error::RecvError;
use tokio::time::Instant;
use tokio_util::sync::CancellationToken;

use super::Position;
use super::entry::{Entry, committed_events_from};
use super::follower_filter;
use super::hub::{Hub, latest_position};
use super::subscriber::{DisconnectReason, Subscriber, Topic};
use livedrop_consensus::backend::{EventLogPage, read_event_log};
use livedrop_consensus::clock::sleep_until_due;
use livedrop_serializers::event_schema::{self, Audience};

/// How many records of the event log are read at once after events were missed.
const LOG_PAGE_ENTRIES: usize = 16;
/// The minimum time between two wake-ups, with and without an open stream. Without any, only the ring buffer has to be
/// kept up to date.
const WAKE_INTERVAL: Duration = Duration::from_millis(10);
const WAKE_INTERVAL_WITHOUT_STREAMS: Duration = Duration::from_millis(25);
/// Delay before the current position is read again after a failure.
const RESYNC_DELAY: Duration = Duration::from_secs(1);

/// Routes events until stopped. `committed` must have been subscribed before the hub was created.
pub fn run(hub: Arc<Hub>, mut committed: EventReceiver, stop: CancellationToken) -> BoxFuture<'static, ()> {
    Box::pin(async move {
        let mut resync_at = None;
        loop {
            if !hub.is_out_of_sync() {
                resync_at = None;
            } else if resync_at.is_none() {
                resync_at = Some(Instant::now() + RESYNC_DELAY);
            }
            let sample_due = sleep_until_due(hub.next_sample());
            let resync_due = sleep_until_due(resync_at);

            let is_idle = hub.open_streams() == 0;
            committed.set_wake_interval(if is_idle { WAKE_INTERVAL_WITHOUT_STREAMS } else { WAKE_INTERVAL });

            tokio::select! {
                biased;
                () = stop.cancelled() => return,
                () = sample_due => hub.take_due_samples(),
                () = resync_due => {
                    resync_at = None;
                    hub.reset_to_latest(DisconnectReason::Fault).await;
                }
                () = hub.joined.notified() => {}
                next = committed.recv() => match next {
                    Ok(next) if next.resync => hub.catch_up().await,
                    Ok(next) => hub.route(next).await,
                    Err(RecvError::Lagged(_)) => hub.catch_up().await,
                    Err(RecvError::Closed) => return,
                },
            }
        }
    })
}

impl Hub {
    /// Sends the events of one entry to all streams that they concern. Entries arrive in order; an entry that was
    /// routed before is skipped.
    async fn route(self: &Arc<Self>, committed: Arc<CommittedEvents>) {
        let Some(entry) = self.add_to_ring(committed) else { return };

        let mut changed_drops = BTreeSet::new();
        for (position, event) in entry.events() {
            match event_schema::audience(event) {
                Some(Audience::Drop { drop_id, creator_id }) => {
                    self.send_to_watchers(&entry, position, drop_id);
                    self.send_to_accounts(&entry, position, creator_id, event).await;
                    changed_drops.insert(drop_id);
                }
                Some(Audience::Followers(creator_id)) => {
                    self.send_to_accounts(&entry, position, creator_id, event).await
                }
                Some(Audience::Account(account_id)) => {
                    self.send(&entry, position, self.state().registry.of_account(account_id));
                    changed_drops.extend(event_schema::drop_of(event));
                }
                None => self.close_streams(event),
            }
        }
        self.metrics.delivered(entry.applied_at().elapsed());

        for drop in changed_drops {
            self.sample(drop);
        }
    }

    /// Keeps an entry for the streams that resume later. Returns it if it also has to be sent to open streams.
    fn add_to_ring(&self, committed: Arc<CommittedEvents>) -> Option<Arc<Entry>> {
        let mut state = self.state();
        let (routed_index, _) = state.routed_through;
        if committed.index <= routed_index || state.out_of_sync {
            return None;
        }

        let entry = Arc::new(Entry::new(committed, state.ring.held_bytes()));
        state.ring.push(entry.clone());
        // Streams opened from here on read this entry from the ring.
        state.routed_through = entry.last_position();

        if state.registry.open() == 0 {
            return None;
        }
        Some(entry)
    }

    fn send_to_watchers(&self, entry: &Entry, position: Position, drop: DropId) {
        self.send(entry, position, self.state().registry.of_drop(drop));
    }

    /// Sends an event to those followers of its creator who have an open stream. A delay goes to the buyers who wait
    /// for a parcel instead. Both are read from the state each time, because no node keeps them in memory.
    async fn send_to_accounts(self: &Arc<Self>, entry: &Entry, position: Position, creator: AccountId, event: &Event) {
        let accounts = self.state().registry.accounts();
        if accounts.is_empty() {
            return;
        }

        let backend = self.shared_backend();
        let kind = Kind::of(event);
        let drop = event_schema::drop_of(event);
        let accounts_read = spawn_blocking(move || match drop {
            Some(drop) if kind == Some(Kind::DropDelayed) => {
                follower_filter::buyers_to_notify(&*backend, drop, &accounts)
            }
            Some(drop) if follower_filter::is_unlisted(&*backend, drop)? => Ok(Vec::new()),
            _ => follower_filter::followers_to_notify(&*backend, creator, kind, position.0, &accounts),
        });

        match accounts_read.await {
            Ok(Ok(accounts)) => {
                let state = self.state();
                let streams = accounts.iter().flat_map(|account| state.registry.of_account(*account));
                self.send(entry, position, streams);
            }
            Ok(Err(fault)) => self.reset_after_fault(&fault).await,
            // The task fails only when the node stops.
            Err(_) => {}
        }
    }

    fn send<'a>(&self, entry: &Entry, position: Position, streams: impl Iterator<Item = &'a Arc<Subscriber>>) {
        let mut sent = 0;
        for stream in streams {
            if stream.push(position, || entry.frame(position)) == Ok(true) {
                sent += 1;
            }
        }
        self.metrics.frames(sent);
    }

    /// Closes streams whose session or signing key has ended, or whose drop was taken down.
    fn close_streams(&self, event: &Event) {
        if let Event::Sellers(SellerEvent::VisibilityChanged { subject: Subject::Drop(id), is_hidden: true }) = event {
            self.state().registry.of_drop(*id).for_each(|stream| stream.close());
        }

        let Event::Accounts(event) = event else { return };
        let state = self.state();
        match event {
            AccountEvent::SessionClosed { session_id } => {
                state.registry.of_session(*session_id).for_each(|stream| stream.close());
            }
            AccountEvent::SessionsClosed { account_id, except } => {
                for stream in state.registry.of_account(*account_id) {
                    let is_excepted = except.is_some() && stream.origin.session == *except;
                    if !is_excepted {
                        stream.close();
                    }
                }
            }
            // It is not known which key signed a stream's token, so all account streams are closed. Readers with a
            // valid token reconnect.
            AccountEvent::SigningKeyRevoked { .. } => {
                for stream in state.registry.all() {
                    if matches!(stream.topic, Topic::Account(_)) {
                        stream.close();
                    }
                }
            }
            AccountEvent::Registered { .. }
            | AccountEvent::SigningKeyAdded { .. }
            | AccountEvent::SigningKeyRetired { .. }
            | AccountEvent::EmailChanged { .. }
            | AccountEvent::SignInChanged { .. }
            | AccountEvent::Renamed { .. } => {}
        }
    }

    /// Reads missed events from the event log. If they are no longer stored, every stream is disconnected, and its
    /// reader gets a `reset` when it resumes.
    async fn catch_up(self: &Arc<Self>) {
        // Nothing is routed while the current position is unknown.
        while !self.is_out_of_sync() {
            let (after, _) = self.state().routed_through;
            let backend = self.shared_backend();
            let read = move || read_event_log(&*backend, after, LOG_PAGE_ENTRIES);
            let EventLogPage { floor, records, .. } = match spawn_blocking(read).await {
                Ok(Ok(page)) => page.value,
                Ok(Err(fault)) => return self.reset_after_fault(&fault).await,
                // The task fails only when the node stops.
                Err(_) => return,
            };

            if floor > after + 1 {
                tracing::warn!(after, floor, "missed events are no longer stored");
                return self.reset_to_latest(DisconnectReason::Gap).await;
            }

            let has_more = records.len() == LOG_PAGE_ENTRIES;
            for (index, record) in records {
                self.route(Arc::new(committed_events_from(index, record))).await;
            }
            if !has_more {
                return;
            }
        }
    }

    async fn reset_after_fault(&self, fault: &FatalError) {
        tracing::error!(%fault, "could not read the event log");
        self.reset_to_latest(DisconnectReason::Fault).await;
    }

    /// Disconnects every stream and continues from the current position. The position is read first: streams opened
    /// until then are disconnected too, and later ones miss nothing.
    pub(super) async fn reset_to_latest(&self, why: DisconnectReason) {
        let backend = self.shared_backend();
        let read = spawn_blocking(move || latest_position(&*backend)).await;
        let read = read.unwrap_or_else(|error| Err(FatalError::new("reading the newest event", error)));

        let present = match read {
            Ok(present) => Some(present),
            Err(fault) => {
                tracing::error!(%fault, "could not read the current position; new streams are refused until it is known");
                None
            }
        };
        self.reset(why, present);
    }

    fn is_out_of_sync(&self) -> bool {
        self.state().out_of_sync
    }
}
