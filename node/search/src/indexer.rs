//! The indexer: keeps the search index up to date with the applied events, on a low-priority thread.
//!
//! ```text
//!  open ──► usable? ──yes──► catch up from the event log ──► publish ──► follow events, commit periodically ──► stop
//!              │                    │ too old                                │ failed, corrupted
//!              └──no───► rebuild ◄──┴────────────────────────────────────────┘
//! ```
//!
//! Events only name the products that changed; their rows are read when they are indexed. So duplicate or late events
//! are harmless, and a restart that applies entries again below the position of the index needs no special handling.

use std::collections::BTreeSet;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::{Duration, Instant};
use std::{io, thread};

use livedrop_consensus::backend::{Backend, Versioned, read_event_log, read_state};
use livedrop_consensus::backoff::Backoff;
use livedrop_domain::catalogue::products;
use livedrop_domain::machine::event_log;
use livedrop_domain::notifying::notifications::{self, Event::ForCreator};
use livedrop_domain::people::{accounts, sellers};
use livedrop_domain::selling::{draws, drops};
use livedrop_domain::{AccountId, DropId, Event, FatalError, ProductId, Timestamp, View};
use livedrop_store::{CommittedEvents, EventReceiver};
use livedrop_telemetry::{Component, Meter};
use tokio::sync::broadcast::error::{RecvError, TryRecvError};
use tokio_util::sync::CancellationToken;

use super::document::{from_product, read_product};
use super::index_dir::{self, IndexDir, IndexDirError, IndexMetadata};
use super::paging::EarlierSnapshots;
use super::searcher::IndexSnapshot;
use super::stock_watch::{self, StockWatch};
use super::{IndexIdentity, Search, metrics, schema};

/// Rows per read: applying waits meanwhile.
pub(super) const PRODUCTS_PER_READ: usize = 20;
const ENTRIES_PER_READ: usize = 8;
/// Commits the position after this many irrelevant entries, so that a restart finds it in the event log.
const METADATA_INTERVAL_ENTRIES: u64 = 10_000;
/// The longest delay before a failed index is rebuilt.
const BACKOFF_MAX: Duration = Duration::from_secs(60);
/// How long the opening of a drop may wait for its commit. Purchases need the CPU most at that moment.
const OPENING_DELAY: Duration = Duration::from_secs(3);
/// The scheduling priority (`nice`) of this thread and the threads that it starts.
const NICENESS: i32 = 5;

/// Settings of the indexer.
#[derive(Debug, Clone)]
pub struct Settings {
    /// A directory for the search index only.
    pub root: PathBuf,
    pub identity: IndexIdentity,
    /// Memory budget for uncommitted documents.
    pub writer_bytes: usize,
    /// The longest time between a change and its commit.
    pub commit_every: Duration,
}

/// The data that is indexed.
pub struct IndexSource {
    pub backend: Arc<dyn Backend>,
    /// The events of products, drops and draws, and new names of creators; others are ignored.
    pub events: EventReceiver,
}

/// Starts the indexer on its own thread; it runs until stopped.
pub fn spawn(
    settings: Settings,
    source: IndexSource,
    search: Search,
    stop: CancellationToken,
) -> io::Result<IndexerThread> {
    metrics::describe();
    let keep = move || {
        // It works with normal priority as well.
        if let Err(error) = rustix::process::setpriority_process(None, NICENESS) {
            tracing::debug!(%error, "the priority of the search thread could not be lowered");
        }
        let runtime = tokio::runtime::Builder::new_current_thread().enable_time().build();
        match runtime {
            Ok(runtime) => runtime.block_on(Indexer { settings, source, search }.run(&stop).metered(Component::Search)),
            Err(error) => tracing::error!(%error, "search could not be started"),
        }
    };
    thread::Builder::new().name("search".to_owned()).spawn(keep)
}

/// The handle of the indexer thread.
pub type IndexerThread = thread::JoinHandle<()>;

pub(super) struct Indexer {
    pub settings: Settings,
    pub source: IndexSource,
    pub search: Search,
}

/// An open index, and the changes that it does not include yet.
pub(super) struct OpenIndex {
    pub dir: IndexDir,
    /// All events up to this log index were read; their changes are in the index or pending.
    pub seen: u64,
    /// The log index of the last commit.
    pub committed: u64,
    /// Events after `seen` may have been missed and must be read from the event log.
    pub(super) behind: bool,
    pub(super) pending: PendingChanges,
    pub(super) stock_watch: StockWatch,
    /// The metadata of the opened index, until the state has advanced far enough to verify its history.
    pub(super) unverified: Option<IndexMetadata>,
}

/// Why an index cannot be used any longer.
#[derive(Debug, thiserror::Error)]
pub(super) enum IndexError {
    #[error(transparent)]
    Unusable(#[from] IndexDirError),
    #[error("the state could not be read")]
    State(#[from] FatalError),
    #[error("the event log does not reach back to it")]
    TooOld,
    #[error("it belongs to another history of the state")]
    OtherHistory,
    #[error("it is corrupted")]
    Corrupted,
}

impl Indexer {
    pub async fn run(mut self, stop: &CancellationToken) {
        let mut backoff = Backoff::new(BACKOFF_MAX);
        let mut failed_before = false;
        let mut opened = self.open();
        while !stop.is_cancelled() {
            let began = Instant::now();
            let ended = match opened {
                Ok(open_index) => self.follow(open_index, stop).await,
                Err(why) => Err(why),
            };
            let Err(why) = ended else { return };
            tracing::info!(why = format!("{:#}", anyhow::Error::from(why)), "rebuilding the search index");
            if began.elapsed() > BACKOFF_MAX {
                (failed_before, backoff) = (false, Backoff::new(BACKOFF_MAX));
            }
            if failed_before {
                stop.run_until_cancelled(backoff.wait()).await;
            }
            failed_before = true;
            opened = self.rebuild(stop);
        }
    }

    async fn follow(&mut self, mut open_index: OpenIndex, stop: &CancellationToken) -> Result<(), IndexError> {
        if stop.is_cancelled() {
            return Ok(());
        }
        self.refresh(&mut open_index)?;
        self.publish(&open_index)?;
        // They belong to an index that could not be used any longer.
        *self.search.earlier() = EarlierSnapshots::default();
        index_dir::remove_others(&self.settings.root, open_index.dir.path());
        let mut interval = livedrop_consensus::clock::interval(self.settings.commit_every);
        let search = self.search.clone();
        let mut damaged = std::pin::pin!(search.wait_until_damaged());
        loop {
            tokio::select! {
                received = self.source.events.recv(), if !open_index.behind => match received {
                    Ok(events) => open_index.add_events(&events),
                    Err(RecvError::Lagged(_)) => open_index.behind = true,
                    // No more events will come.
                    Err(RecvError::Closed) => stop.cancelled().await,
                },
                _ = interval.tick() => {
                    if open_index.behind || !open_index.pending.can_wait() {
                        self.refresh(&mut open_index)?;
                    }
                }
                () = search.index_requested() => self.advance(&mut open_index)?,
                () = &mut damaged => return Err(IndexError::Corrupted),
                () = stop.cancelled() => break,
            }
        }
        self.refresh(&mut open_index)?;
        if open_index.committed < open_index.seen {
            self.commit(&mut open_index)?;
        }
        open_index.dir.close();
        Ok(())
    }

    /// Brings the index up to date and publishes it.
    pub fn refresh(&mut self, open_index: &mut OpenIndex) -> Result<(), IndexError> {
        self.catch_up(open_index)?;
        self.verify_history(open_index)?;
        self.check_stock(open_index)?;
        if !open_index.pending.is_empty() {
            let since = open_index.pending.since;
            self.index_pending(open_index)?;
            self.commit(open_index)?;
            self.publish(open_index)?;
            if let Some(since) = since {
                metrics::lagged(self.source.backend.now().0.saturating_sub(since.0));
            }
        } else if open_index.committed + METADATA_INTERVAL_ENTRIES <= open_index.seen {
            self.commit(open_index)?;
            self.publish(open_index)?;
        } else {
            self.search.advance_to(open_index.seen);
        }
        metrics::indexed(open_index.seen);
        Ok(())
    }

    /// Advances the published log index for a waiting reader. Pending changes are committed at the regular time.
    fn advance(&mut self, open_index: &mut OpenIndex) -> Result<(), IndexError> {
        self.catch_up(open_index)?;
        open_index.pending.waits_until = None;
        if !open_index.pending.is_empty() || open_index.stock_watch.is_resting(open_index.seen) {
            return Ok(());
        }
        self.check_stock(open_index)?;
        if open_index.pending.is_empty() {
            self.verify_history(open_index)?;
            self.search.advance_to(open_index.seen);
        }
        Ok(())
    }

    /// Marks the products as changed that have sold out or come back without an event.
    fn check_stock(&self, open_index: &mut OpenIndex) -> Result<(), IndexError> {
        let outdated = open_index.stock_watch.outdated_products(&*self.source.backend, open_index.seen)?;
        open_index.pending.products.extend(outdated);
        Ok(())
    }

    /// Takes the events that wait. What was applied without being sent is read from the event log.
    fn catch_up(&mut self, open_index: &mut OpenIndex) -> Result<(), IndexError> {
        if !open_index.behind {
            // First, since entries go on being applied.
            let applied = self.source.backend.applied();
            let is_gapless = self.take_events(open_index, true);
            open_index.behind = !is_gapless || open_index.pending.is_empty() && open_index.seen < applied;
        }
        if open_index.behind { self.read_event_log(open_index) } else { Ok(()) }
    }

    /// Reads the events after `seen` from the event log.
    pub(super) fn read_event_log(&mut self, open_index: &mut OpenIndex) -> Result<(), IndexError> {
        loop {
            let after = open_index.seen;
            let Versioned { value: page, index } = read_event_log(&*self.source.backend, after, ENTRIES_PER_READ)?;
            if page.floor > after.saturating_add(1) && after < index {
                return Err(IndexError::TooOld);
            }
            for (at, record) in &page.records {
                open_index.pending.add_events(record.at, &record.events);
                open_index.seen = *at;
            }
            if page.records.len() < ENTRIES_PER_READ {
                open_index.seen = open_index.seen.max(index);
                open_index.behind = false;
                return Ok(());
            }
        }
    }

    /// Verifies that the opened index belongs to this history of the state, as soon as that is possible.
    fn verify_history(&self, open_index: &mut OpenIndex) -> Result<(), IndexError> {
        let Some(label) = open_index.unverified.take_if(|label| label.index <= open_index.seen) else { return Ok(()) };
        match hash_at(&*self.source.backend, label.index)? == label.hash {
            true => Ok(()),
            false => Err(IndexError::OtherHistory),
        }
    }

    /// Indexes the current rows of everything that has changed.
    pub(super) fn index_pending(&mut self, open_index: &mut OpenIndex) -> Result<(), IndexError> {
        let PendingChanges { mut products, drops, mut creators, .. } = std::mem::take(&mut open_index.pending);
        for some in Vec::from_iter(drops).chunks(PRODUCTS_PER_READ) {
            let of_drops = |view: &dyn View| some.iter().map(|id| drops::get(view, *id)).collect::<Result<Vec<_>, _>>();
            for drop in read_state(&*self.source.backend, of_drops)?.value.into_iter().flatten() {
                products.extend(drop.product_ids());
                // An edit before the opening may have removed products, which the drop no longer names.
                let may_have_many = drop.has_cart() || !drop.item_terms().is_empty();
                creators.extend((may_have_many && drop.phase == drops::Phase::Scheduled).then_some(drop.creator_id));
            }
        }
        for creator in creators {
            let (mut before, mut is_last) = (None, false);
            while !is_last {
                let filter = products::Filter::ByCreator(creator);
                let list = |view: &dyn View| products::list(view, filter, before, PRODUCTS_PER_READ);
                let page = read_state(&*self.source.backend, list)?.value;
                is_last = page.len() < PRODUCTS_PER_READ;
                before = page.last().map(|product| product.id);
                products.extend(page.into_iter().map(|product| product.id));
            }
        }
        if let Some(current) = self.search.snapshot() {
            self.search.earlier().before_replacing(current, products.len());
        }
        for some in Vec::from_iter(products).chunks(PRODUCTS_PER_READ) {
            let subjects =
                |view: &dyn View| some.iter().map(|id| read_product(view, *id)).collect::<Result<Vec<_>, _>>();
            let found = read_state(&*self.source.backend, subjects)?.value;
            for (id, subject) in some.iter().zip(found) {
                open_index.dir.replace(*id, subject.as_ref())?;
                if let Some(subject) = &subject {
                    open_index.stock_watch.add(subject);
                }
            }
        }
        Ok(())
    }

    pub(super) fn commit(&self, open_index: &mut OpenIndex) -> Result<(), IndexError> {
        let label = IndexMetadata {
            form: schema::SCHEMA_VERSION,
            identity: self.settings.identity.clone(),
            index: open_index.seen,
            hash: hash_at(&*self.source.backend, open_index.seen)?,
        };
        open_index.dir.commit(&label)?;
        open_index.committed = open_index.seen;
        Ok(())
    }

    pub fn publish(&self, open_index: &OpenIndex) -> Result<(), IndexError> {
        let searcher = open_index.dir.searcher();
        metrics::shown(searcher.num_docs(), index_dir::bytes(open_index.dir.path()));
        let before = self.search.snapshot();
        let shown = IndexSnapshot::new(searcher, open_index.dir.fields, open_index.seen, before.as_deref())
            .map_err(IndexDirError::from)?;
        self.search.publish(shown);
        Ok(())
    }
}

impl OpenIndex {
    pub(super) fn add_events(&mut self, events: &CommittedEvents) {
        if events.resync {
            self.behind = true;
        } else if events.index > self.seen {
            self.pending.add_events(events.proposed_at, &events.events);
            self.seen = events.index;
        }
    }
}

fn hash_at(backend: &dyn Backend, index: u64) -> Result<Option<String>, FatalError> {
    let hash = read_state(backend, |view| event_log::hash_at(view, index))?.value;
    Ok(hash.map(|hash| blake3::Hash::from_bytes(hash).to_hex().to_string()))
}

/// Products that have changed since the last commit, and drops and creators whose products need an update.
#[derive(Default)]
pub(super) struct PendingChanges {
    pub products: BTreeSet<ProductId>,
    pub drops: BTreeSet<DropId>,
    pub creators: BTreeSet<AccountId>,
    /// Time of the first change.
    pub since: Option<Timestamp>,
    /// Present while the first change is an opening, all others are openings or sell-outs, and no reader waits.
    waits_until: Option<Instant>,
}

impl PendingChanges {
    pub fn is_empty(&self) -> bool {
        self.products.is_empty() && self.drops.is_empty() && self.creators.is_empty()
    }

    pub fn can_wait(&self) -> bool {
        self.waits_until.is_some_and(|until| Instant::now() < until)
    }

    /// Adds the products, drops and creators of these events.
    pub fn add_events(&mut self, at: Timestamp, events: &[Event]) {
        for event in events {
            match event {
                Event::Products(event) => self.products.insert(product_of(event)),
                Event::Drops(event) => match drop_of(event) {
                    Some(drop) => self.drops.insert(drop),
                    None => continue,
                },
                // The drop may be sold out now, without an event of its own.
                Event::Draws(draws::Event::Drawn { drop_id, .. }) => self.drops.insert(*drop_id),
                // The next drop of its product becomes the current one.
                Event::Notifications(ForCreator { kind: notifications::Kind::AllSold, drop_id, .. }) => {
                    self.drops.insert(*drop_id)
                }
                Event::Sellers(sellers::Event::VisibilityChanged { subject, .. }) => match *subject {
                    sellers::Subject::Drop(id) => self.drops.insert(id),
                    sellers::Subject::Product(id) => self.products.insert(id),
                    sellers::Subject::Creator(id) => self.creators.insert(id),
                },
                Event::Accounts(accounts::Event::Renamed { account_id }) => self.creators.insert(*account_id),
                _ => continue,
            };

            match event {
                Event::Drops(drops::Event::Live { .. }) if self.since.is_none() => {
                    self.waits_until = Some(Instant::now() + OPENING_DELAY);
                }
                Event::Drops(drops::Event::Live { .. } | drops::Event::SoldOut { .. }) => {}
                _ => self.waits_until = None,
            }
            self.since.get_or_insert(at);
        }
    }
}

fn product_of(event: &products::Event) -> ProductId {
    use products::Event::*;
    match event {
        Created { product_id } | Edited { product_id } | Retired { product_id } => *product_id,
    }
}

/// The drop, if the event is relevant for the index.
fn drop_of(event: &drops::Event) -> Option<DropId> {
    use drops::Event::*;
    match event {
        LowStock { .. } | Delayed { .. } => None,
        Scheduled { drop_id, .. }
        | Live { drop_id, .. }
        | SoldOut { drop_id, .. }
        | Restocked { drop_id, .. }
        | Paused { drop_id, .. }
        | Ended { drop_id, .. }
        | Cancelled { drop_id, .. }
        | Edited { drop_id, .. } => Some(*drop_id),
    }
}

impl Indexer {
    /// Opens the existing index.
    pub fn open(&self) -> Result<OpenIndex, IndexError> {
        let Settings { root, identity, writer_bytes, .. } = &self.settings;
        let (dir, label) = IndexDir::open(root, identity, *writer_bytes)?;
        // After a crash the state may be older than the index, and entries are applied again.
        let seen = label.index.min(self.source.backend.applied());
        let drops = stock_watch::open_drops(&*self.source.backend)?;
        Ok(OpenIndex {
            dir,
            seen,
            committed: label.index,
            behind: true,
            pending: PendingChanges { drops, ..PendingChanges::default() },
            stock_watch: StockWatch::default(),
            unverified: Some(label),
        })
    }

    /// Builds a new index from the rows, page by page. An old index stays in use meanwhile.
    pub fn rebuild(&mut self, stop: &CancellationToken) -> Result<OpenIndex, IndexError> {
        metrics::rebuilt();
        let Settings { root, writer_bytes, .. } = &self.settings;
        let dir = IndexDir::create(root, *writer_bytes)?;
        let path = dir.path().to_owned();
        let filled = self.fill(dir, stop);
        if filled.is_err() {
            index_dir::remove(&path);
        }
        filled
    }

    fn fill(&mut self, dir: IndexDir, stop: &CancellationToken) -> Result<OpenIndex, IndexError> {
        let seen = read_state(&*self.source.backend, |_| Ok(()))?.index;
        let mut open_index = OpenIndex {
            dir,
            seen,
            committed: 0,
            behind: true,
            pending: PendingChanges::default(),
            stock_watch: StockWatch::default(),
            unverified: None,
        };
        let (mut before, mut gapless) = (None, true);
        loop {
            let page = read_state(&*self.source.backend, |view| {
                let page = products::list(view, products::Filter::All, before, PRODUCTS_PER_READ)?;
                let read = |product: products::Product| Ok((product.id, from_product(view, product)?));
                page.into_iter().map(read).collect::<Result<Vec<_>, FatalError>>()
            })?;
            for subject in page.value.iter().filter_map(|(_, subject)| subject.as_ref()) {
                open_index.dir.add(subject)?;
                open_index.stock_watch.add(subject);
            }
            // As long as none was missed, the event log need not reach back before them.
            gapless = self.take_events(&mut open_index, gapless);
            before = page.value.last().map(|(id, _)| *id);
            if page.value.len() < PRODUCTS_PER_READ || stop.is_cancelled() {
                break;
            }
        }
        if stop.is_cancelled() {
            // An incomplete index has no metadata and is removed at the next start.
            return Ok(open_index);
        }
        self.read_event_log(&mut open_index)?;
        self.index_pending(&mut open_index)?;
        self.commit(&mut open_index)?;
        tracing::info!(
            documents = open_index.dir.searcher().num_docs(),
            index = open_index.seen,
            "the search index was rebuilt"
        );
        Ok(open_index)
    }

    /// Takes the events that are queued already. Returns whether there is no gap before them, given whether there was
    /// none until now.
    fn take_events(&mut self, open_index: &mut OpenIndex, mut gapless: bool) -> bool {
        // First: what was sent up to this index is in the queue, and entries that are not in it concern no product.
        let published = self.source.backend.published();
        loop {
            match self.source.events.try_recv() {
                Ok(events) => {
                    gapless &= !events.resync;
                    if gapless {
                        open_index.add_events(&events);
                    }
                }
                Err(TryRecvError::Lagged(_)) => gapless = false,
                Err(TryRecvError::Empty | TryRecvError::Closed) => break,
            }
        }
        if gapless {
            open_index.seen = open_index.seen.max(published);
        }
        gapless
    }
}
