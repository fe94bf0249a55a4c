//! Reads the events that a stream missed: from the ring buffer, or from the event log for older ones.

use std::collections::BTreeSet;
use std::sync::Arc;

use bytes::Bytes;
use livedrop_domain::notifying::notifications::Kind;
use livedrop_domain::operating::restore_marker;
use livedrop_domain::selling::shipping;
use livedrop_domain::{AccountId, FatalError};
use livedrop_telemetry::spawn_blocking;

use super::Position;
use super::entry::{Entry, committed_events_from};
use super::follower_filter;
use super::hub::Hub;
use super::subscriber::Topic;
use livedrop_consensus::backend::{Backend, read_event_log, read_state};
use livedrop_serializers::event_schema::{self, Audience};

/// Entries read from the ring at once.
const RING_PAGE_ENTRIES: usize = 256;
/// Entries read from the event log at once. Applying waits while their bytes are copied.
const LOG_PAGE_ENTRIES: usize = 16;

/// One page of missed events.
#[derive(Debug, PartialEq, Eq)]
pub enum BacklogPage {
    /// Frames, and the position up to which events were read.
    Frames(Vec<Bytes>, Position),
    /// The requested events are no longer stored; this is the oldest stored log index.
    TooOld(u64),
}

/// Reads the next page of events after `after`, up to `until`.
pub async fn read_page(
    hub: Arc<Hub>,
    topic: Topic,
    after: Position,
    until: Position,
) -> Result<BacklogPage, FatalError> {
    let from_ring = hub.state().ring.entries_from(after, RING_PAGE_ENTRIES);
    if let Some(entries) = from_ring {
        // The ring buffer spans the gap on a node that has crossed it with a snapshot.
        if let Some(floor) = end_of_gap(&*hub.shared_backend(), after)? {
            return Ok(BacklogPage::TooOld(floor));
        }
        return select(hub, topic, after, until, entries, RING_PAGE_ENTRIES).await;
    }
    // The permit moves into the blocking task, which continues even if the stream is gone.
    let permit = hub.log_readers.clone().acquire_owned().await.expect("the semaphore is never closed");
    let (backend, held_bytes) = (hub.shared_backend(), Arc::default());
    let read = move || {
        let _turn = permit;
        // The last entry may have been read only in part.
        let page = read_event_log(&*backend, after.0.saturating_sub(1), LOG_PAGE_ENTRIES)?.value;
        let floor = end_of_gap(&*backend, after)?.unwrap_or(page.floor);
        if after.0 < floor {
            return Ok(Err(floor));
        }
        let entry = |(index, record)| {
            Arc::new(Entry::new(Arc::new(committed_events_from(index, record)), Arc::clone(&held_bytes)))
        };
        Ok(Ok(page.records.into_iter().map(entry).collect::<Vec<_>>()))
    };
    match run_blocking(read).await? {
        Ok(entries) => select(hub.clone(), topic, after, until, entries, LOG_PAGE_ENTRIES).await,
        Err(floor) => Ok(BacklogPage::TooOld(floor)),
    }
}

/// Where the log continues, if a restore or recovery has lost the event at this position.
fn end_of_gap(backend: &dyn Backend, position: Position) -> Result<Option<u64>, FatalError> {
    let restored = read_state(backend, restore_marker::get)?.value;
    Ok(restored.filter(|gap| gap.from < position.0 && position.0 < gap.to).map(|gap| gap.to))
}

/// The frames of the events in the range that belong to the topic. `requested` is the number of entries asked for.
async fn select(
    hub: Arc<Hub>,
    topic: Topic,
    after: Position,
    until: Position,
    entries: Vec<Arc<Entry>>,
    requested: usize,
) -> Result<BacklogPage, FatalError> {
    let end = match entries.last() {
        Some(last) if entries.len() == requested => last.last_position().min(until),
        _ => until,
    };
    let frames = match topic {
        Topic::Drop(drop) => {
            let about = |audience| matches!(audience, Audience::Drop { drop_id, .. } if drop_id == drop);
            frames(&entries, after, until, |_, audience, _| about(audience))
        }
        Topic::Account(account) => {
            run_blocking(move || select_for_account(&hub, account, after, until, &entries)).await?
        }
    };
    Ok(BacklogPage::Frames(frames, end))
}

fn select_for_account(
    hub: &Hub,
    account: AccountId,
    after: Position,
    until: Position,
    entries: &[Arc<Entry>],
) -> Result<Vec<Bytes>, FatalError> {
    let (mut requested, mut has_delays) = (BTreeSet::new(), false);
    let mut drops = BTreeSet::new();
    for_each_event(entries, after, until, |_, _, audience, kind| match audience {
        Audience::Drop { .. } if kind == Some(Kind::DropDelayed) => has_delays = true,
        Audience::Drop { drop_id, creator_id } => {
            requested.insert((creator_id, kind));
            drops.insert((drop_id, creator_id));
        }
        Audience::Followers(creator_id) => {
            requested.insert((creator_id, kind));
        }
        Audience::Account(_) => {}
    });
    let awaited = match has_delays {
        true => read_state(hub.backend(), |view| shipping::awaited_drops(view, account))?.value,
        false => Vec::new(),
    };
    let since = follower_filter::followed_since(hub.backend(), account, &requested.into_iter().collect::<Vec<_>>())?;

    let mut unlisted = BTreeSet::new();
    for (drop_id, creator_id) in drops {
        let is_followed = since.iter().any(|((creator, _), index)| *creator == creator_id && index.is_some());
        if is_followed && follower_filter::is_unlisted(hub.backend(), drop_id)? {
            unlisted.insert(drop_id);
        }
    }

    Ok(frames(entries, after, until, |position, audience, kind| match audience {
        Audience::Account(recipient) => recipient == account,
        Audience::Drop { drop_id, .. } if kind == Some(Kind::DropDelayed) => {
            awaited.iter().any(|(drop, since)| *drop == drop_id && *since <= position.0)
        }
        Audience::Drop { drop_id, .. } if unlisted.contains(&drop_id) => false,
        Audience::Drop { creator_id, .. } | Audience::Followers(creator_id) => {
            since.get(&(creator_id, kind)).copied().flatten().is_some_and(|since| since <= position.0)
        }
    }))
}

fn frames(
    entries: &[Arc<Entry>],
    after: Position,
    until: Position,
    about: impl Fn(Position, Audience, Option<Kind>) -> bool,
) -> Vec<Bytes> {
    let mut frames = Vec::new();
    for_each_event(entries, after, until, |entry, position, audience, kind| {
        if about(position, audience, kind) {
            frames.push(entry.frame(position));
        }
    });
    frames
}

/// Calls `with` for each public event in the range.
fn for_each_event(
    entries: &[Arc<Entry>],
    after: Position,
    until: Position,
    mut with: impl FnMut(&Entry, Position, Audience, Option<Kind>),
) {
    for entry in entries {
        for (position, event) in entry.events() {
            if position > after
                && position <= until
                && let Some(audience) = event_schema::audience(event)
            {
                with(entry, position, audience, Kind::of(event));
            }
        }
    }
}

/// Runs blocking work on the blocking thread pool.
async fn run_blocking<T: Send + 'static>(
    work: impl FnOnce() -> Result<T, FatalError> + Send + 'static,
) -> Result<T, FatalError> {
    let done = spawn_blocking(work).await;
    done.unwrap_or_else(|error| Err(FatalError::new("reading missed events", error)))
}
