//! How a search continues on its next page, so that each product that matches throughout appears exactly once.
//!
//! A [`Bookmark`] has all that this takes, so any node can continue, whenever its index was built. Only if very many
//! products have moved at once, as when a large drop ends, does a node need one of its [`EarlierSnapshots`].

use std::collections::VecDeque;
use std::sync::Arc;

use livedrop_domain::ProductId;

use super::searcher::{IndexSnapshot, Leniency};
use super::{Shown, Sort, SortKey};

/// A snapshot is kept when so many documents have been replaced since the last one. [`Shown`] can bridge twice as many.
const REPLACED_MAX: usize = 64;
/// Each keeps the segments that later ones have merged, and may cost a later page one more search.
const SNAPSHOTS_MAX: usize = 8;

/// Where a page of results has ended.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Bookmark {
    pub leniency: Leniency,
    /// The log index of the first page. An index that is older may lack products that have matched since.
    pub index: u64,
    pub rest: Rest,
}

/// The results that are still to come.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Rest {
    /// Those after this key, which is enough in an order that never changes.
    After(SortKey),
    /// Those that were not shown. Products that are newer than any of the first search are left out, so that it ends.
    Except { shown: Shown, newest: ProductId },
}

impl Rest {
    /// All results, before the first page.
    pub(super) fn all(sort: Sort, newest: ProductId) -> Self {
        match sort {
            Sort::Newest => Rest::After(SortKey { rank: 0, age: 0 }),
            _ => Rest::Except { shown: Shown::default(), newest },
        }
    }

    /// What is left after this page.
    pub(super) fn without(mut self, page: &[SortKey]) -> Self {
        for key in page {
            match &mut self {
                Rest::After(last) => *last = *key,
                Rest::Except { shown, .. } => shown.add(key.age),
            }
        }
        self
    }
}

/// The snapshots before the latest large changes.
#[derive(Default)]
pub(super) struct EarlierSnapshots {
    /// The newest first.
    kept: VecDeque<Arc<IndexSnapshot>>,
    replaced: usize,
}

impl EarlierSnapshots {
    /// Notes that the next snapshot has so many other documents than the current one.
    pub fn before_replacing(&mut self, current: Arc<IndexSnapshot>, documents: usize) {
        self.replaced += documents;
        if self.replaced < REPLACED_MAX {
            return;
        }

        self.replaced = 0;
        self.kept.push_front(current);
        self.kept.truncate(SNAPSHOTS_MAX);
    }

    /// Those that include this log index, the newest first.
    pub fn since(&self, index: u64) -> Vec<Arc<IndexSnapshot>> {
        self.kept.iter().filter(|snapshot| snapshot.index >= index).cloned().collect()
    }
}
