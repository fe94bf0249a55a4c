//! Reads the rows of a snapshot.

use livedrop_domain::{FatalError, View};
use rocksdb::DB;

use super::merged_view::DatabaseView;
use crate::snapshot::SnapshotHandle;
use crate::{StoreError, tuning};

impl SnapshotHandle {
    /// Calls `read` with the rows of this snapshot. Blocks.
    pub fn read<T>(&self, read: impl FnOnce(&dyn View) -> Result<T, FatalError>) -> Result<T, StoreError> {
        let opened = DB::open_for_read_only(&tuning::read_only(), self.state_path(), false);
        let db = opened.map_err(StoreError::database("opening a snapshot"))?;
        Ok(read(&DatabaseView { db: &db, stop: None })?)
    }
}
