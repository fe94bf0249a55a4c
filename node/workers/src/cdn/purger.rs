//! The leader's CDN purger: reads events, purges the caches and commits the cursor.
//!
//! Each cache has its own progress, so a slow or dead one does not delay the others. Only the cursor in the log waits
//! for all of them.

use std::sync::Arc;
use std::time::Duration;

use futures_util::future::{BoxFuture, select_all};
use livedrop_consensus::backend::{Backend, EventLogPage, read_event_log, read_state};
use livedrop_consensus::backoff::Backoff;
use livedrop_consensus::raft::{Leadership, run_leader_term};
use livedrop_domain::notifying::cdn::{self, AdvanceCursor, Command};
use livedrop_domain::{FatalError, Request, Timestamp};
use livedrop_telemetry::spawn_blocking;
use tokio::sync::watch;
use tokio::time::Instant;
use tokio_util::sync::CancellationToken;

use super::cursor::{CacheCursor, LeaderTerm};
use super::{Provider, PurgeError, PurgeSet, metrics};
use crate::ENTRIES_PER_READ;

/// Poll interval: the longest extra delay before a sold-out drop is purged.
const POLL_INTERVAL: Duration = Duration::from_millis(100);
/// The message under which the list of errors has failed purges.
pub const PURGE_FAILED: &str = "the CDN could not be purged, so visitors may see outdated pages";
/// The longest pause between two attempts.
const BACKOFF_MAX: Duration = Duration::from_secs(15);
/// Limits of one round: tags, and reads of the event log.
const TAGS_MAX: usize = 600;
const READS_MAX: usize = 200;

/// Purges the caches while this node leads.
pub struct Purger {
    backend: Arc<dyn Backend>,
    providers: Vec<Provider>,
}

/// Result of one purge round.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum RoundOutcome {
    /// Everything that is due was purged.
    Done,
    /// There is more; continue at once.
    More,
    /// Another leader has moved the cursor.
    Superseded,
    /// The provider failed or did not respond.
    Failed(PurgeError),
}

impl Purger {
    pub fn new(backend: Arc<dyn Backend>, providers: Vec<Provider>) -> Arc<Self> {
        metrics::describe();
        Arc::new(Purger { backend, providers })
    }

    /// Runs whenever this node leads, until stopped.
    pub fn run(
        self: Arc<Self>,
        mut leadership: watch::Receiver<Leadership>,
        stop: CancellationToken,
    ) -> BoxFuture<'static, ()> {
        Box::pin(async move {
            while run_leader_term(&mut leadership, &stop, self.run_as_leader()).await {
                metrics::set_lag(0, 0);
            }
        })
    }

    async fn run_as_leader(&self) {
        let mut backoff = Backoff::new(BACKOFF_MAX);
        loop {
            let began = Instant::now();
            match self.start_term() {
                Ok(term) => {
                    let each = (0..self.providers.len()).map(|cache| Box::pin(self.purge_cache(&term, cache)));
                    select_all(each).await;
                }
                Err(fault) => tracing::error!(%fault, "the purge cursor could not be read"),
            }
            if began.elapsed() > BACKOFF_MAX {
                backoff.reset();
            }
            backoff.wait().await;
        }
    }

    /// The progress that a new leader starts from.
    pub(super) fn start_term(&self) -> Result<LeaderTerm, FatalError> {
        Ok(LeaderTerm::at(read_state(&*self.backend, cdn::cursor)?.value.through, self.providers.len()))
    }

    /// Keeps one cache up to date until another leader has moved the cursor.
    async fn purge_cache(&self, term: &LeaderTerm, cache: usize) {
        let (mut progress, mut backoff) = (CacheCursor::at(term.cursor()), Backoff::new(BACKOFF_MAX));
        let mut interval = livedrop_consensus::clock::interval(POLL_INTERVAL);
        loop {
            interval.tick().await;
            match self.purge_round(term, cache, &mut progress).await {
                Ok(RoundOutcome::Done) => backoff.reset(),
                Ok(RoundOutcome::More) => {
                    backoff.reset();
                    interval.reset_immediately();
                }
                Ok(RoundOutcome::Superseded) => return,
                Ok(RoundOutcome::Failed(error)) => {
                    let cache = self.providers[cache].name();
                    tracing::warn!(%cache, %error, "{PURGE_FAILED}");
                    backoff.wait_at_least(error.retry_after).await;
                }
                Err(fault) => {
                    tracing::error!(%fault, "events could not be read for CDN purges");
                    backoff.wait().await;
                }
            }
        }
    }

    /// One round for one cache.
    pub(super) async fn purge_round(
        &self,
        term: &LeaderTerm,
        cache: usize,
        progress: &mut CacheCursor,
    ) -> Result<RoundOutcome, FatalError> {
        let (page, now) = (self.read_events(progress.purged_through).await?, self.backend.now());
        if page.tags.is_everything() && progress.purged_through > 0 {
            let (seen, head) = (progress.purged_through, page.head);
            tracing::warn!(
                seen,
                head,
                "the event log does not reach back to the cursor of a cache, which is purged completely"
            );
            metrics::count_missed();
        }
        let waited_ms = page.since.map_or(0, |since| now.0.saturating_sub(since.0));
        term.set_lag(cache, page.head.saturating_sub(progress.purged_through), waited_ms);
        // Due repeats are sent together with new tags, in as few requests as possible.
        let repeats = progress.due_repeats(now);
        let mut tags = page.tags.clone();
        progress.repeats(repeats).for_each(|once| tags.merge(once));
        for call in self.providers[cache].requests(&tags) {
            let result = self.providers[cache].send(&call).await;
            metrics::count_request(&call, result.is_ok());
            if let Err(error) = result {
                return Ok(RoundOutcome::Failed(error));
            }
        }
        term.set_lag(cache, page.head.saturating_sub(page.through), 0);
        let more = page.more;
        progress.record_purged(repeats, page, self.backend.now());
        match self.move_cursor(term, cache, progress).await {
            false => Ok(RoundOutcome::Superseded),
            true if more => Ok(RoundOutcome::More),
            true => Ok(RoundOutcome::Done),
        }
    }

    /// Commits the cursor when that is worth a log entry. A failed proposal is retried in the next round. Returns
    /// `false` when another leader has moved the cursor.
    async fn move_cursor(&self, term: &LeaderTerm, cache: usize, progress: &mut CacheCursor) -> bool {
        let Some(to) = term.next_cursor_update(cache, progress) else { return true };
        let command = Command::AdvanceCursor(AdvanceCursor { from: to.from, through: to.through });
        match self.backend.propose(Request::new("cdn", command)).await {
            Ok(outcome) if outcome.result.is_ok() => {
                term.cursor_moved(to);
                true
            }
            Ok(_) => false,
            Err(unanswered) => {
                tracing::debug!(%unanswered, "the purge cursor could not be committed");
                term.cursor_not_moved();
                true
            }
        }
    }

    /// The events after `seen`, up to the limits of one round.
    async fn read_events(&self, seen: u64) -> Result<EventPage, FatalError> {
        let backend = self.backend.clone();
        let read = move || {
            let mut page = read_page(&*backend, seen)?;
            for _ in 1..READS_MAX {
                if !page.more || page.tags.tag_count() >= TAGS_MAX {
                    break;
                }
                let after = read_page(&*backend, page.through)?;
                page = page.append(after);
            }
            Ok(page)
        };
        let done = spawn_blocking(read).await;
        done.unwrap_or_else(|error| Err(FatalError::new("reading events for CDN purges", error)))
    }
}

/// A page of the event log, as tags.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct EventPage {
    pub tags: PurgeSet,
    /// The position after which the next page starts.
    pub through: u64,
    /// Time of the first event that affects a cache.
    pub since: Option<Timestamp>,
    /// The newest log index.
    pub head: u64,
    /// Whether there may be more.
    pub more: bool,
}

/// Reads the events after `seen`. Everything is to be purged when the event log does not reach back that far, or when
/// the caches were never purged before.
fn read_page(backend: &dyn Backend, seen: u64) -> Result<EventPage, FatalError> {
    let EventLogPage { newest, floor, records } = read_event_log(backend, seen, ENTRIES_PER_READ)?.value;
    let head = newest.index;
    if head <= seen {
        return Ok(EventPage { through: seen, head, ..EventPage::default() });
    }
    if seen == 0 || floor > seen + 1 {
        let since = Some(newest.clock);
        return Ok(EventPage { tags: PurgeSet::everything(), through: head, since, head, more: false });
    }
    let mut page = EventPage { through: seen, head, more: records.len() == ENTRIES_PER_READ, ..EventPage::default() };
    for (index, entry) in records {
        entry.events.iter().for_each(|event| page.tags.add_event(event));
        page.since = page.since.or((!page.tags.is_empty()).then_some(entry.at));
        page.through = index;
    }
    Ok(page)
}

impl EventPage {
    /// Appends the page that follows.
    pub fn append(self, next: EventPage) -> EventPage {
        let EventPage { tags: mut news, since, .. } = self;
        news.merge(&next.tags);
        EventPage { tags: news, since: since.or(next.since), ..next }
    }
}
