//! Runs searches on the current index snapshot.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use arc_swap::ArcSwapOption;
use livedrop_domain::ProductId;
use livedrop_telemetry::spawn_blocking;
use quick_cache::sync::Cache;
use tantivy::query::{EnableScoring, Query};
use tantivy::{Searcher, TantivyError};
use tokio::sync::{Notify, watch};

use super::collector::{Page, PageCollector, SortKey};
use super::columns::{self, Columns};
use super::facets::Facets;
use super::paging::{Bookmark, EarlierSnapshots, Rest};
use super::parser::ParsedQuery;
use super::query::{MatchMode, query, suggestions};
use super::queue::Queue;
use super::schema::Fields;
use super::{Filters, Highlighter, Sort, ignored, metrics};

/// With fewer results than this, typos are allowed.
const FUZZY_BELOW: u64 = 10;

/// The search service of this node. Clones share their state.
#[derive(Clone)]
pub struct Search(Arc<Inner>);

struct Inner {
    snapshot: ArcSwapOption<IndexSnapshot>,
    earlier: Mutex<EarlierSnapshots>,
    /// The log index of the snapshot; 0 without one.
    indexed_index: watch::Sender<u64>,
    /// Wakes the indexer when a reader waits for an index.
    index_requested: Notify,
    /// Set when a reader has found the index to be corrupted.
    damaged: watch::Sender<bool>,
    queue: Queue,
}

/// Why a search failed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SearchError {
    /// The index is being built.
    IndexMissing,
    /// The queue is too long.
    Overloaded,
    /// So many products have moved since the earlier pages that it is no longer known which of them were shown.
    BookmarkExpired,
    /// An internal error that is specific to this query.
    Failed,
}

/// A search request.
#[derive(Debug, Clone)]
pub struct SearchRequest {
    pub text: String,
    pub filters: Filters,
    pub sort: Sort,
    /// The end of the previous page. [Wait](Search::wait_until_indexed) for its log index first.
    pub after: Option<Bookmark>,
    pub limit: usize,
}

/// How far a search departs from what was typed. Later pages follow the first one, even if the products have changed.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Leniency {
    pub allows_typos: bool,
    /// One bit for each word that is ignored.
    pub ignored: u16,
}

/// A page of results.
pub struct SearchResults {
    pub keys: Vec<SortKey>,
    /// Absent on the last page.
    pub next: Option<Bookmark>,
    /// The words that no product has, as they were typed.
    pub ignored_words: Vec<String>,
    /// The number of all results, on any page.
    pub total: u64,
    /// On the first page only.
    pub facets: Option<Facets>,
    /// The log index of the snapshot.
    pub index: u64,
    pub highlighter: Highlighter,
}

impl Default for Search {
    fn default() -> Self {
        let cores = std::thread::available_parallelism().map_or(1, usize::from);
        Search(Arc::new(Inner {
            snapshot: ArcSwapOption::empty(),
            earlier: Mutex::default(),
            indexed_index: watch::Sender::new(0),
            index_requested: Notify::new(),
            damaged: watch::Sender::new(false),
            queue: Queue::new(cores),
        }))
    }
}

impl Search {
    /// Runs a search. The products may have changed since they were indexed, so read their rows.
    pub async fn find(&self, request: SearchRequest) -> Result<SearchResults, SearchError> {
        let search = self.clone();
        let found = self.run_blocking(move |current| {
            let started = std::time::Instant::now();
            let earlier = request.after.as_ref().map(|bookmark| search.earlier().since(bookmark.index));
            let found = find(current, &earlier.unwrap_or_default(), request);
            metrics::answered(started.elapsed());
            found
        });
        found.await?.ok_or(SearchError::BookmarkExpired)
    }

    /// At most `limit` products, best first, whose names contain words with the given prefixes.
    pub async fn suggest(&self, text: String, limit: usize) -> Result<(Vec<ProductId>, u64), SearchError> {
        self.run_blocking(move |shown| suggest(shown, &text, limit)).await
    }

    /// Waits until the snapshot includes `index`, up to a timeout; returns whether it does.
    pub async fn wait_until_indexed(&self, index: u64, timeout: Duration) -> bool {
        let mut indexed = self.0.indexed_index.subscribe();
        self.0.index_requested.notify_one();
        tokio::time::timeout(timeout, indexed.wait_for(|indexed| *indexed >= index))
            .await
            .is_ok_and(|seen| seen.is_ok())
    }

    /// The log index of the snapshot; 0 without one.
    pub fn indexed(&self) -> u64 {
        *self.0.indexed_index.borrow()
    }

    pub(super) fn publish(&self, snapshot: IndexSnapshot) {
        let index = snapshot.index;
        self.0.snapshot.store(Some(Arc::new(snapshot)));
        self.0.indexed_index.send_replace(index);
    }

    /// Advances the log index of the snapshot when no relevant event has happened since.
    pub(super) fn advance_to(&self, index: u64) {
        if let Some(shown) = self.0.snapshot.load_full().filter(|shown| shown.index != index) {
            self.publish(shown.with_index(index));
        }
    }

    /// The current snapshot.
    pub(super) fn snapshot(&self) -> Option<Arc<IndexSnapshot>> {
        self.0.snapshot.load_full()
    }

    pub(super) fn earlier(&self) -> MutexGuard<'_, EarlierSnapshots> {
        self.0.earlier.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Returns when a reader waits for the index.
    pub(super) async fn index_requested(&self) {
        self.0.index_requested.notified().await;
    }

    /// Returns once for each time that a reader found the index to be corrupted.
    pub(super) async fn wait_until_damaged(&self) {
        let mut damaged = self.0.damaged.subscribe();
        // The sender lives as long as `self`.
        let _changed = damaged.wait_for(|damaged| *damaged).await;
        self.0.damaged.send_replace(false);
    }

    async fn run_blocking<T: Send + 'static>(
        &self,
        work: impl FnOnce(&IndexSnapshot) -> tantivy::Result<T> + Send + 'static,
    ) -> Result<T, SearchError> {
        let turn = self.0.queue.acquire().await?;
        let snapshot = self.snapshot().ok_or(SearchError::IndexMissing)?;
        // The permit is held until the work ends, even if the caller is gone.
        let in_turn = move || {
            let done = work(&snapshot);
            drop(turn);
            done
        };
        match spawn_blocking(in_turn).await {
            Ok(Ok(done)) => Ok(done),
            Ok(Err(error)) if is_corruption(&error) => {
                tracing::error!(%error, "the search index is corrupted and will be rebuilt");
                self.0.snapshot.store(None);
                self.0.damaged.send_replace(true);
                Err(SearchError::IndexMissing)
            }
            Ok(Err(error)) => {
                tracing::error!(%error, "a search failed");
                Err(SearchError::Failed)
            }
            Err(error) => {
                tracing::error!(%error, "a search panicked");
                Err(SearchError::Failed)
            }
        }
    }
}

/// Whether the error means that the index files are corrupted, so that it must be rebuilt.
fn is_corruption(error: &TantivyError) -> bool {
    use TantivyError::*;
    matches!(error, IoError(_) | OpenReadError(_) | OpenDirectoryError(_) | DataCorruption(_) | IncompatibleIndex(_))
}

/// `None` if the bookmark has expired.
fn find(
    snapshot: &IndexSnapshot,
    earlier: &[Arc<IndexSnapshot>],
    request: SearchRequest,
) -> tantivy::Result<Option<SearchResults>> {
    let parsed = ParsedQuery::parse(&request.text);
    let page = match &request.after {
        Some(bookmark) => {
            let snapshots = [snapshot].into_iter().chain(earlier.iter().map(Arc::as_ref));
            let Some(page) = later_page(snapshots, &parsed, &request, bookmark)? else { return Ok(None) };
            Arc::new(page)
        }
        None => {
            let SearchRequest { text, filters, sort, limit, .. } = request.clone();
            let page = FirstPageKey { text, filters, sort, limit };
            snapshot.first_pages.get_or_insert_with(&page, || answer(snapshot, &parsed, &request).map(Arc::new))?
        }
    };

    let facets = request.after.is_none().then(|| page.facets.clone());
    let start =
        |newest| Bookmark { leniency: page.leniency, index: snapshot.index, rest: Rest::all(request.sort, newest) };
    let before = request.after.or_else(|| page.newest.map(start));
    let next = before.filter(|_| page.more).map(|before| Bookmark { rest: before.rest.without(&page.keys), ..before });
    Ok(Some(SearchResults {
        keys: page.keys.clone(),
        next,
        ignored_words: parsed.typed_words(page.leniency.ignored),
        total: page.total,
        facets,
        index: snapshot.index,
        highlighter: Highlighter::of(&parsed.without(page.leniency.ignored), page.leniency.allows_typos),
    }))
}

/// The best results that were not shown yet, in the first of these snapshots in which they can be told from the others.
fn later_page<'a>(
    snapshots: impl Iterator<Item = &'a IndexSnapshot>,
    parsed: &ParsedQuery,
    request: &SearchRequest,
    bookmark: &Bookmark,
) -> tantivy::Result<Option<CachedPage>> {
    for snapshot in snapshots {
        let mut page = collect(snapshot, parsed, request, bookmark.leniency)?;
        if let Rest::Except { shown, .. } = &bookmark.rest {
            let Some(were_shown) = shown.find_in(page.keys.iter().map(|key| key.age)) else { continue };
            let unseen = page.keys.iter().zip(were_shown).filter(|(_, was_shown)| !was_shown);
            page.keys = unseen.map(|(key, _)| *key).collect();
        }
        return Ok(Some(CachedPage::new(page, request, bookmark.leniency)));
    }
    Ok(None)
}

/// The first page. If nothing is found, it ignores words that no product has.
fn answer(snapshot: &IndexSnapshot, parsed: &ParsedQuery, request: &SearchRequest) -> tantivy::Result<CachedPage> {
    let page = first_page(snapshot, parsed, request, 0)?;
    if page.total == 0 {
        for ignored in ignored::candidates(&snapshot.searcher, &snapshot.fields, parsed)? {
            let without = first_page(snapshot, parsed, request, ignored)?;
            if without.total > 0 {
                return Ok(without);
            }
        }
    }
    Ok(page)
}

/// Allows typos if there are hardly any results without.
fn first_page(
    snapshot: &IndexSnapshot,
    parsed: &ParsedQuery,
    request: &SearchRequest,
    ignored: ignored::Positions,
) -> tantivy::Result<CachedPage> {
    let page =
        |leniency| collect(snapshot, parsed, request, leniency).map(|page| CachedPage::new(page, request, leniency));
    let exact = page(Leniency { allows_typos: false, ignored })?;
    if exact.total >= FUZZY_BELOW || parsed.words.is_empty() {
        return Ok(exact);
    }
    page(Leniency { allows_typos: true, ignored })
}

/// Collects the results among which those of the requested page are.
fn collect(
    snapshot: &IndexSnapshot,
    parsed: &ParsedQuery,
    request: &SearchRequest,
    leniency: Leniency,
) -> tantivy::Result<Page> {
    let SearchRequest { filters, sort, after, limit, .. } = request;
    let (last_key, newest, reach) = match after.as_ref().map(|bookmark| &bookmark.rest) {
        None => (None, None, 0),
        Some(Rest::After(key)) => (Some(*key), None, 0),
        Some(Rest::Except { shown, newest }) => (None, Some(*newest), shown.reach()),
    };

    let parsed = parsed.without(leniency.ignored);
    let mode = if leniency.allows_typos { MatchMode::Fuzzy } else { MatchMode::Exact };
    let collector = PageCollector {
        columns: snapshot.columns.clone(),
        sort: *sort,
        has_terms: parsed.has_terms(),
        lists_drops: filters.lists_drops_for(&parsed),
        after: last_key,
        newest,
        // One more result shows whether there is another page.
        limit: reach + limit + 1,
        count_facets: after.is_none(),
        mix_creators: filters.mix_creators,
    };
    let query = query(&snapshot.fields, &parsed, filters, mode);
    search(snapshot, &*query, &collector)
}

fn suggest(snapshot: &IndexSnapshot, text: &str, limit: usize) -> tantivy::Result<(Vec<ProductId>, u64)> {
    let parsed = ParsedQuery::parse(text);
    let collector = PageCollector {
        columns: snapshot.columns.clone(),
        sort: Sort::Relevance,
        has_terms: true,
        lists_drops: false,
        after: None,
        newest: None,
        limit,
        count_facets: false,
        mix_creators: false,
    };
    let mut page = Page::default();
    for reading in [MatchMode::Exact, MatchMode::Fuzzy] {
        page = search(snapshot, &*suggestions(&snapshot.fields, &parsed, reading), &collector)?;
        if page.keys.len() == limit {
            break;
        }
    }
    Ok((page.keys.iter().map(SortKey::product_id).collect(), snapshot.index))
}

/// Scores do not depend on other documents, so no index statistics are needed.
fn search(snapshot: &IndexSnapshot, query: &dyn Query, collector: &PageCollector) -> tantivy::Result<Page> {
    use tantivy::collector::Collector;
    let searcher = &snapshot.searcher;
    let scoring = if collector.requires_scoring() {
        EnableScoring::enabled_from_searcher(searcher)
    } else {
        EnableScoring::disabled_from_searcher(searcher)
    };
    searcher.search_with_executor(query, collector, searcher.index().search_executor(), scoring)
}

/// Most cached pages; each takes a few kilobytes.
const FIRST_PAGES_MAX: usize = 256;

/// The index at one log index.
pub(super) struct IndexSnapshot {
    pub searcher: Searcher,
    pub fields: Fields,
    /// The log index of its data.
    pub index: u64,
    pub columns: Arc<Columns>,
    /// Entries never become stale: a snapshot does not change, and the next one starts with an empty cache.
    pub first_pages: Arc<Cache<FirstPageKey, Arc<CachedPage>>>,
}

/// The parameters of a first page. The most frequent one is the page without search terms.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(super) struct FirstPageKey {
    pub text: String,
    pub filters: Filters,
    pub sort: Sort,
    pub limit: usize,
}

/// A cached page of results.
#[derive(Debug)]
pub(super) struct CachedPage {
    pub keys: Vec<SortKey>,
    pub more: bool,
    pub leniency: Leniency,
    pub total: u64,
    pub facets: Facets,
    pub newest: Option<ProductId>,
}

impl CachedPage {
    fn new(page: Page, request: &SearchRequest, leniency: Leniency) -> Self {
        let Page { mut keys, total, counts, newest } = page;
        let more = keys.len() > request.limit && !request.filters.mix_creators;
        keys.truncate(request.limit);
        CachedPage { keys, more, leniency, total, facets: counts.facets(), newest }
    }
}

impl IndexSnapshot {
    /// Columns of segments that `previous` contains as well are reused.
    pub fn new(
        searcher: Searcher,
        fields: Fields,
        index: u64,
        previous: Option<&IndexSnapshot>,
    ) -> tantivy::Result<Self> {
        let columns = Arc::new(columns::columns(&searcher, previous.map(|before| &*before.columns))?);
        Ok(IndexSnapshot { searcher, fields, index, columns, first_pages: Arc::new(Cache::new(FIRST_PAGES_MAX)) })
    }

    /// The same snapshot with a later log index.
    pub fn with_index(&self, index: u64) -> Self {
        let IndexSnapshot { searcher, fields, columns, first_pages, .. } = self;
        let (columns, first_pages) = (columns.clone(), first_pages.clone());
        IndexSnapshot { searcher: searcher.clone(), fields: *fields, index, columns, first_pages }
    }
}
