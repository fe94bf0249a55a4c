//! Changes to the log while no node runs: creating it after a restored state, or emptying it after a recovered one.

use std::path::Path;

use super::database::{LogDatabase, RecoveredLog, create};
use crate::types::{Entry, EntryPayload, LogId, Membership, Vote};
use crate::{Options, StoreError};

/// Entries that are read at a time.
const CHUNK_ENTRIES: u64 = 256;

/// Creates a log that begins after the last entry that a state reflects.
pub(crate) fn create_after(path: &Path, last: &LogId, vote: &Vote) -> Result<(), StoreError> {
    create(path)?;
    let (disk, _) = LogDatabase::open(path, &Options::default())?;
    let mut batch = disk.batch();
    batch.vote(vote);
    batch.committed(Some(last));
    batch.purge(last.index + 1, last);
    disk.write(batch, true).map_err(StoreError::database("creating the log"))
}

pub(crate) fn open_offline(path: &Path, options: &Options) -> Result<OfflineLog, StoreError> {
    let (disk, found) = LogDatabase::open(path, options)?;
    Ok(OfflineLog { database: disk, recovered: found })
}

#[derive(Debug)]
pub(crate) struct OfflineLog {
    database: LogDatabase,
    recovered: RecoveredLog,
}

impl OfflineLog {
    pub(crate) fn recovered(&self) -> &RecoveredLog {
        &self.recovered
    }

    /// The newest membership in the log after the entry at `applied`, if there is one.
    pub(crate) fn last_membership(&self, applied: Option<u64>) -> Result<Option<Membership>, StoreError> {
        let (Some(first), Some(last)) = (self.recovered.first, self.recovered.last) else { return Ok(None) };
        let first = applied.map_or(first, |applied| first.max(applied + 1));
        let mut end = last.index + 1;
        while end > first {
            let from = end.saturating_sub(CHUNK_ENTRIES).max(first);
            let entries = self.database.range(from, end).collect::<Result<Vec<_>, _>>()?;
            let newest = entries.into_iter().rev().find_map(|entry| match entry.payload {
                EntryPayload::Membership(membership) => Some(membership),
                EntryPayload::Blank | EntryPayload::Normal(_) => None,
            });
            if newest.is_some() {
                return Ok(newest);
            }
            end = from;
        }
        Ok(None)
    }

    /// The entries after the one that a state reflects. A missing one is an error.
    pub(crate) fn entries_after(&self, applied: Option<LogId>) -> impl Iterator<Item = Result<Entry, StoreError>> + '_ {
        let from = applied.map_or(0, |id| id.index + 1);
        let end = self.recovered.last.map_or(0, |id| id.index + 1);
        self.database.range(from, end.max(from))
    }

    pub(crate) fn save_vote(&self, vote: &Vote) -> Result<(), StoreError> {
        let mut batch = self.database.batch();
        batch.vote(vote);
        self.database.write(batch, true).map_err(StoreError::database("writing the log"))
    }

    /// Deletes all entries, so that the log begins after the last one that the state reflects.
    pub(crate) fn begin_after(&self, last: &LogId) -> Result<(), StoreError> {
        let mut batch = self.database.batch();
        batch.committed(Some(last));
        batch.purge(self.recovered.first.unwrap_or(last.index + 1), last);
        self.database.write(batch, true).map_err(StoreError::database("writing the log"))
    }
}
