//! A search index that tests update explicitly.

use std::sync::Arc;

use livedrop_consensus::backend::Backend;
use tokio::sync::broadcast;

use super::indexer::{Indexer, OpenIndex};
use super::{IndexSource, Search, Settings};

/// An index without its background thread.
pub struct Indexed {
    indexer: Indexer,
    open_index: OpenIndex,
}

impl Indexed {
    /// Builds the index and publishes it to `search`.
    pub fn of(backend: Arc<dyn Backend>, search: Search, settings: Settings) -> Self {
        let source = IndexSource { backend, events: broadcast::Sender::new(1).subscribe().into() };
        let mut indexer = Indexer { settings, source, search };
        let open_index = indexer.rebuild(&Default::default()).expect("the index can be built");
        indexer.publish(&open_index).expect("the index can be read");
        Indexed { indexer, open_index }
    }

    /// Indexes all changes that the backend has applied.
    pub fn catch_up(&mut self) {
        self.indexer.refresh(&mut self.open_index).expect("the backend does not fail");
    }
}
