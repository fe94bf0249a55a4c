//! What the engine need not read or decode again. Each entry is checked when it is read, so none is ever outdated.

use std::hash::Hash;
use std::sync::Arc;

use livedrop_consensus::backend::Versioned;
use livedrop_domain::selling::drops::{self, Drop};
use livedrop_domain::{DropId, FatalError, View};
use quick_cache::sync::Cache;

const CACHED_READS: usize = 4_096;
const CACHED_DROPS: usize = 32;
/// A drop with fewer items is decoded about as fast as it is compared.
const LARGE_DROP_ITEMS: usize = 8;

/// The results of reads, which are valid until the node applies the next log entry. They serve people who reload a page
/// while they wait.
pub struct RecentReads<K, V>(Cache<K, Arc<Versioned<V>>>);

impl<K: Eq + Hash, V: Clone> RecentReads<K, V> {
    pub fn new() -> Self {
        RecentReads(Cache::new(CACHED_READS))
    }

    /// The result as of the log index `applied`, if that includes `min_index`.
    pub fn get(&self, key: &K, applied: u64, min_index: Option<u64>) -> Option<Versioned<V>> {
        let read = self.0.get(key).filter(|read| read.index == applied && min_index <= Some(applied))?;
        Some(Versioned { value: read.value.clone(), index: read.index })
    }

    pub fn insert(&self, key: K, value: &V, index: u64) {
        self.0.insert(key, Arc::new(Versioned { value: value.clone(), index }));
    }
}

/// Decoded drops with many items. Purchases change another row, so these stay valid during a sale.
pub struct LargeDrops(Cache<DropId, Arc<DecodedDrop>>);

struct DecodedDrop {
    row: Vec<u8>,
    drop: Arc<Drop>,
}

impl LargeDrops {
    pub fn new() -> Self {
        LargeDrops(Cache::new(CACHED_DROPS))
    }

    /// The same as [`drops::get`].
    pub fn get(&self, view: &dyn View, id: DropId) -> Result<Option<Arc<Drop>>, FatalError> {
        if let Some(known) = self.0.get(&id)
            && read_row(view, id, |row| row == known.row)? == Some(true)
        {
            return Ok(Some(known.drop.clone()));
        }
        let Some(drop) = drops::get(view, id)?.map(Arc::new) else { return Ok(None) };
        if drop.item_terms().len() >= LARGE_DROP_ITEMS
            && let Some(row) = read_row(view, id, <[u8]>::to_vec)?
        {
            self.0.insert(id, Arc::new(DecodedDrop { row, drop: drop.clone() }));
        }
        Ok(Some(drop))
    }
}

/// Reads the row of a drop as it is stored.
fn read_row<T>(view: &dyn View, id: DropId, read: impl Fn(&[u8]) -> T) -> Result<Option<T>, FatalError> {
    let mut result = None;
    // The second row is that of the stock.
    drops::visit_encoded(view, id, &mut |row| {
        result.get_or_insert_with(|| read(row));
    })?;
    Ok(result)
}
