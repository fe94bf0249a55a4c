//! A bounded cache of what is the same for all visitors: whole pages for strangers, and parts of pages for the others.
//!
//! An entry is valid until the node applies the next log entry, so no change can be overlooked. At an opening that
//! happens hundreds of times a second. A key that has used up its [`BURST`] of renders is therefore rendered once per
//! [`INTERVAL_MS`], and may be that much behind in between.

use std::any::Any;
use std::collections::HashMap;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, MutexGuard};

use jiff::Timestamp;
use livedrop_translations::Language;
use quick_cache::Weighter;
use quick_cache::sync::Cache;
use tokio::sync::watch;

/// How far a page in great demand may be behind the state, in milliseconds.
const INTERVAL_MS: i64 = 100;
/// How many renders of a key may follow each other faster than that.
const BURST: i64 = 8;
/// Pages contain the time, and the search index changes without a log entry.
const AGE_MAX_MS: i64 = 500;
/// Estimated overhead of an entry.
const ENTRY_BYTES: usize = 256;
/// Estimated size of an entry, used to size the table.
const TYPICAL_BYTES: usize = 8 << 10;

/// What is cached.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum Subject {
    /// A whole response, by its path and query.
    Page {
        url: String,
        links_styles: bool,
        gzip: bool,
    },
    Home,
    /// By id.
    Drop(String),
    Creator(String),
    /// What a readable link leads to, by its path.
    Link(String),
    /// The current run of the series of the drop with this id.
    Series(String),
    /// The view of one item of a drop.
    Item {
        drop_id: String,
        index: usize,
    },
    /// By all that it was rendered from.
    Stencil(Vec<u8>),
}

/// A value that can be cached.
pub trait Cacheable: Any + Send + Sync {
    /// An upper estimate of the memory that it holds.
    fn bytes(&self) -> usize;
}

/// When something is asked for.
#[derive(Clone, Copy)]
pub struct Lookup {
    pub now: Timestamp,
    /// The log index that the node has applied.
    pub applied: u64,
    /// The log index of the visitor's last write, which the result must include.
    pub min_index: Option<u64>,
}

/// The figures of the cache, for metrics.
pub struct CacheStats {
    pub bytes: u64,
    pub limit_bytes: u64,
    pub hits: u64,
    pub renders: u64,
}

pub type Key = (Language, Subject);

pub struct PageCache {
    entries: Cache<Key, Arc<Entry>, ByteWeighter>,
    /// The renders in progress. Their channels close when they end.
    rendering: Mutex<HashMap<Key, watch::Receiver<()>>>,
    hits: AtomicU64,
    renders: AtomicU64,
}

struct Entry {
    value: Arc<dyn Any + Send + Sync>,
    bytes: usize,
    /// The value includes at least this log index. A derived value has the number of its source instead.
    index: u64,
    rendered_at_ms: i64,
    /// When the key has its whole burst again. Each render moves this on by one interval.
    rested_at_ms: i64,
}

impl PageCache {
    /// Holds at most `bytes`. With 0, everything is rendered for each request.
    pub fn new(bytes: usize) -> Self {
        PageCache {
            entries: Cache::with_weighter(bytes / TYPICAL_BYTES + 1, bytes as u64, ByteWeighter),
            rendering: Mutex::default(),
            hits: AtomicU64::new(0),
            renders: AtomicU64::new(0),
        }
    }

    pub fn stats(&self) -> CacheStats {
        CacheStats {
            bytes: self.entries.weight(),
            limit_bytes: self.entries.capacity(),
            hits: self.hits.load(Ordering::Relaxed),
            renders: self.renders.load(Ordering::Relaxed),
        }
    }

    pub(crate) fn is_enabled(&self) -> bool {
        self.entries.capacity() > 0
    }

    /// A value that was made of another cached value, and so is as fresh as that. `source` is the number of that value,
    /// which is higher for a newer one.
    pub(crate) fn get_derived<T: Cacheable>(&self, key: &Key, source: u64) -> Option<Arc<T>> {
        self.entries.get(key).filter(|entry| entry.index == source)?.value.clone().downcast().ok()
    }

    /// Keeps a value for [`get_derived`](Self::get_derived), unless there is one of a newer source.
    pub(crate) fn insert_derived<T: Cacheable>(&self, key: Key, source: u64, value: T) -> Arc<T> {
        let value = Arc::new(value);
        if self.entries.get(&key).is_none_or(|former| former.index < source) {
            let entry =
                Entry { bytes: value.bytes(), value: value.clone(), index: source, rendered_at_ms: 0, rested_at_ms: 0 };
            self.entries.insert(key, Arc::new(entry));
        }
        value
    }

    /// The cached value, if it is fresh enough.
    pub(crate) fn get<T: Cacheable>(&self, key: &Key, lookup: Lookup) -> Option<Arc<T>> {
        self.hit(self.entries.get(key).filter(|entry| entry.is_fresh(lookup))?.as_ref())
    }

    /// The cached value, or that of `render`. One task renders while the others wait. An error is not cached.
    pub(crate) async fn get_or_render<T: Cacheable, E>(
        &self,
        key: Key,
        lookup: Lookup,
        render: impl Future<Output = Result<T, E>>,
    ) -> Result<Arc<T>, E> {
        let former = self.entries.get(&key);
        if let Some(value) = former.as_ref().filter(|entry| entry.is_fresh(lookup)).and_then(|entry| self.hit(entry)) {
            return Ok(value);
        }
        let turn = match self.take_turn(&key) {
            Ok(turn) => Some(turn),
            Err(mut other) => {
                let _closed = other.changed().await;
                None
            }
        };
        let is_new = |entry: &Arc<Entry>| former.as_ref().is_none_or(|former| !Arc::ptr_eq(former, entry));
        let newer = self.entries.get(&key).filter(|entry| is_new(entry) && entry.includes(lookup.min_index));
        if let Some(value) = newer.and_then(|entry| self.hit(&entry)) {
            return Ok(value);
        }
        // Those who have waited in vain do not wait again: a render that fails may take seconds each time.
        self.renders.fetch_add(1, Ordering::Relaxed);
        let value = Arc::new(render.await?);
        if let Some(turn) = turn {
            let now_ms = lookup.now.as_millisecond();
            let rested_at_ms = former.map_or(now_ms, |former| former.rested_at_ms);
            let entry = Entry {
                bytes: value.bytes(),
                value: value.clone(),
                index: lookup.applied,
                rendered_at_ms: now_ms,
                rested_at_ms: rested_at_ms.clamp(now_ms, now_ms + (BURST - 1) * INTERVAL_MS) + INTERVAL_MS,
            };
            self.entries.insert(turn.key.clone(), Arc::new(entry));
        }
        Ok(value)
    }

    fn hit<T: Cacheable>(&self, entry: &Entry) -> Option<Arc<T>> {
        self.hits.fetch_add(1, Ordering::Relaxed);
        entry.value.clone().downcast().ok()
    }

    /// The right to render a key, or the channel of the task that has it.
    fn take_turn(&self, key: &Key) -> Result<Turn<'_>, watch::Receiver<()>> {
        let mut rendering = self.rendering();
        if let Some(other) = rendering.get(key) {
            return Err(other.clone());
        }
        let (sender, receiver) = watch::channel(());
        rendering.insert(key.clone(), receiver);
        Ok(Turn { cache: self, key: key.clone(), _sender: sender })
    }

    fn rendering(&self) -> MutexGuard<'_, HashMap<Key, watch::Receiver<()>>> {
        self.rendering.lock().expect("no panic while locked")
    }
}

impl Lookup {
    /// Whether the visitor is ahead of this node. Their render would wait for the log, and others must not wait with it.
    pub fn is_ahead(&self) -> bool {
        self.min_index > Some(self.applied)
    }
}

impl Entry {
    fn includes(&self, min_index: Option<u64>) -> bool {
        min_index <= Some(self.index)
    }

    fn is_fresh(&self, lookup: Lookup) -> bool {
        let now_ms = lookup.now.as_millisecond();
        // The clock may have been set back.
        let is_recent = (now_ms - self.rendered_at_ms).abs() < AGE_MAX_MS;
        let is_in_demand = self.rested_at_ms - now_ms > (BURST - 1) * INTERVAL_MS;
        is_recent && self.includes(lookup.min_index) && (self.index >= lookup.applied || is_in_demand)
    }
}

/// Wakes the waiting tasks when it is dropped, also if the request was cancelled.
struct Turn<'a> {
    cache: &'a PageCache,
    key: Key,
    _sender: watch::Sender<()>,
}

impl Drop for Turn<'_> {
    fn drop(&mut self) {
        self.cache.rendering().remove(&self.key);
    }
}

#[derive(Clone)]
struct ByteWeighter;

impl Weighter<Key, Arc<Entry>> for ByteWeighter {
    fn weight(&self, (_, subject): &Key, entry: &Arc<Entry>) -> u64 {
        let key_bytes = match subject {
            Subject::Home => 0,
            Subject::Item { drop_id, .. } => drop_id.len(),
            Subject::Stencil(key) => key.capacity(),
            Subject::Page { url: text, .. }
            | Subject::Drop(text)
            | Subject::Creator(text)
            | Subject::Link(text)
            | Subject::Series(text) => text.len(),
        };
        (ENTRY_BYTES + key_bytes + entry.bytes) as u64
    }
}

/// The memory of an API value, estimated from its JSON.
pub fn estimate_bytes(value: &impl serde::Serialize) -> usize {
    2 * serde_json::to_vec(value).map_or(0, |json| json.len())
}

#[cfg(test)]
mod tests;
