//! The log database on the disk.
//!
//! ```text
//!  entries   index (8)      → checksummed entry     (codec.rs)
//!  meta      "vote"         → checksummed vote
//!            "purged"       → checksummed log id: the last purged entry
//!            "committed"    → checksummed optional log id: up to here a restart may apply without asking other nodes
//!            "syncs"        → checksummed number of synced writes (sync_count.rs)
//! ```

use std::path::Path;

use bytes::Bytes;
use rocksdb::{AsColumnFamilyRef, ColumnFamilyDescriptor, DB, DBRawIterator, IteratorMode, ReadOptions, WriteBatch};

use crate::codec::{self, verify_checksum, write_checksummed};
use crate::types::{Entry, LogId, Vote};
use crate::{Options, StoreError, tuning};

const ENTRIES: &str = "entries";
const META: &str = "meta";
const VOTE: &[u8] = b"vote";
const PURGED: &[u8] = b"purged";
const COMMITTED: &[u8] = b"committed";
const SYNCS: &[u8] = b"syncs";

/// What the log contained when it was opened.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct RecoveredLog {
    pub vote: Option<Vote>,
    pub purged: Option<LogId>,
    pub committed: Option<LogId>,
    /// The index of the oldest entry.
    pub first: Option<u64>,
    /// The newest entry.
    pub last: Option<LogId>,
    /// The number of synced writes. Releases before 0.3.0 do not count theirs.
    pub syncs: u64,
}

#[derive(Debug)]
pub(super) struct LogDatabase {
    db: DB,
}

/// Creates an empty log.
pub(crate) fn create(path: &Path) -> Result<(), StoreError> {
    let options = Options::default();
    let mut db = tuning::log(&options);
    db.create_if_missing(true);
    db.create_missing_column_families(true);
    open(path, &db, &options).map(drop)
}

impl LogDatabase {
    pub(super) fn open(path: &Path, options: &Options) -> Result<(Self, RecoveredLog), StoreError> {
        let disk = LogDatabase { db: open(path, &tuning::log(options), options)? };
        let found = disk.recover()?;
        Ok((disk, found))
    }

    /// Iterates over the entries with `from <= index < to`, as of now: entries that are deleted later can still be
    /// read. Nothing is read before the first call of `next`.
    pub(super) fn range(&self, from: u64, to: u64) -> EntryIter<'_> {
        let range = tuning::range(&from.to_be_bytes(), &to.to_be_bytes());
        EntryIter { rows: self.db.raw_iterator_cf_opt(&self.entries(), range), next: from, to, started: false }
    }

    pub(super) fn write(&self, batch: LogBatch<'_>, synced: bool) -> Result<(), rocksdb::Error> {
        let how = if synced { tuning::synced() } else { tuning::unsynced() };
        self.db.write_opt(batch.rows, &how)
    }

    pub(super) fn batch(&self) -> LogBatch<'_> {
        LogBatch { disk: self, rows: WriteBatch::default(), scratch: Vec::new() }
    }

    /// Deletes whole files that contain only entries up to `last`, which must be deleted already.
    pub(super) fn delete_files(&self, last: u64) -> Result<(), rocksdb::Error> {
        self.db.delete_file_in_range_cf(&self.entries(), 0u64.to_be_bytes(), last.to_be_bytes())
    }

    /// Bytes on the disk, including what is not flushed to files yet.
    pub(super) fn bytes(&self) -> u64 {
        ["rocksdb.live-sst-files-size", "rocksdb.cur-size-all-mem-tables"]
            .into_iter()
            .filter_map(|name| self.db.property_int_value_cf(&self.entries(), name).ok()?)
            .sum()
    }

    /// Reads the metadata and both ends of the log, and checks that they are consistent.
    fn recover(&self) -> Result<RecoveredLog, StoreError> {
        let meta = |key| self.db.get_cf(&self.meta(), key).map_err(StoreError::reading("the log"));
        let mut found = RecoveredLog::default();
        if let Some(row) = meta(VOTE)? {
            found.vote = Some(codec::read_checksummed(&row, "the vote", |input| input.vote())?);
        }
        if let Some(row) = meta(PURGED)? {
            found.purged = Some(codec::read_checksummed(&row, "the purge marker", |input| input.log_id())?);
        }
        if let Some(row) = meta(COMMITTED)? {
            found.committed = codec::read_checksummed(&row, "the commit position", |input| input.optional_log_id())?;
        }
        if let Some(row) = meta(SYNCS)? {
            found.syncs = codec::read_checksummed(&row, "the sync count", |input| input.u64())?;
        }
        let first = self.first_or_last_entry(IteratorMode::Start)?.map(|entry| entry.log_id);
        found.first = first.map(|id| id.index);
        found.last = self.first_or_last_entry(IteratorMode::End)?.map(|entry| entry.log_id).or(found.purged);
        let expected = found.purged.map_or(0, |purged| purged.index + 1);
        match found.first {
            Some(first) if first != expected => Err(gap_error(expected, first)),
            _ => Ok(found),
        }
    }

    fn first_or_last_entry(&self, mode: IteratorMode<'_>) -> Result<Option<Entry>, StoreError> {
        match self.db.iterator_cf_opt(&self.entries(), ReadOptions::default(), mode).next() {
            None => Ok(None),
            Some(row) => {
                let (key, value) = row.map_err(StoreError::reading("the log"))?;
                decode(&key, Bytes::from(value)).map(Some)
            }
        }
    }

    fn entries(&self) -> impl AsColumnFamilyRef + '_ {
        self.db.cf_handle(ENTRIES).expect("the column family exists")
    }

    fn meta(&self) -> impl AsColumnFamilyRef + '_ {
        self.db.cf_handle(META).expect("the column family exists")
    }
}

/// Iterates over consecutive entries; ends with an error at a gap.
///
/// It uses one RocksDB iterator throughout, which keeps its files open. A RocksDB snapshot would not:
/// [`LogDatabase::delete_files`] removes files even if an older snapshot needs them.
pub(super) struct EntryIter<'a> {
    rows: DBRawIterator<'a>,
    next: u64,
    to: u64,
    started: bool,
}

impl EntryIter<'_> {
    fn read(&mut self) -> Result<Entry, StoreError> {
        match std::mem::replace(&mut self.started, true) {
            true => self.rows.next(),
            false => self.rows.seek_to_first(),
        }
        let Some((key, value)) = self.rows.item() else {
            self.rows.status().map_err(StoreError::reading("the log"))?;
            return Err(gap_error(self.next, self.to));
        };
        let entry = decode(key, Bytes::copy_from_slice(value))?;
        match entry.log_id.index {
            found if found == self.next => Ok(entry),
            found => Err(gap_error(self.next, found)),
        }
    }
}

impl Iterator for EntryIter<'_> {
    type Item = Result<Entry, StoreError>;

    fn next(&mut self) -> Option<Self::Item> {
        if self.next >= self.to {
            return None;
        }
        let read = self.read();
        self.next = if read.is_ok() { self.next + 1 } else { self.to };
        Some(read)
    }
}

/// Changes that are written atomically, in order.
pub(super) struct LogBatch<'a> {
    disk: &'a LogDatabase,
    rows: WriteBatch,
    scratch: Vec<u8>,
}

impl LogBatch<'_> {
    pub(super) fn vote(&mut self, vote: &Vote) {
        self.put_meta(VOTE, |into| codec::put_vote(into, vote));
    }

    pub(super) fn committed(&mut self, committed: Option<&LogId>) {
        self.put_meta(COMMITTED, |into| codec::put_optional_log_id(into, committed));
    }

    pub(super) fn syncs(&mut self, count: u64) {
        self.put_meta(SYNCS, |into| into.extend_from_slice(&count.to_be_bytes()));
    }

    pub(super) fn append(&mut self, entry: &Entry) {
        write_checksummed(&mut self.scratch, |into| codec::put_entry(into, entry));
        self.rows.put_cf(&self.disk.entries(), entry.log_id.index.to_be_bytes(), &self.scratch);
    }

    /// Deletes every entry from `first` on.
    pub(super) fn truncate(&mut self, first: u64) {
        self.rows.delete_range_cf(&self.disk.entries(), first.to_be_bytes(), u64::MAX.to_be_bytes());
    }

    /// Deletes the entries from the oldest one, `first`, up to `last`, and updates the purge marker. It is one range: a
    /// range that began below the oldest entry would make compaction look at files that were deleted long ago.
    pub(super) fn purge(&mut self, first: u64, last: &LogId) {
        self.put_meta(PURGED, |into| codec::put_log_id(into, last));
        let end = last.index + 1;
        if first < end {
            self.rows.delete_range_cf(&self.disk.entries(), first.to_be_bytes(), end.to_be_bytes());
        }
    }

    pub(super) fn bytes(&self) -> usize {
        self.rows.size_in_bytes()
    }

    fn put_meta(&mut self, key: &[u8], write: impl FnOnce(&mut Vec<u8>)) {
        write_checksummed(&mut self.scratch, write);
        self.rows.put_cf(&self.disk.meta(), key, &self.scratch);
    }
}

fn open(path: &Path, db: &rocksdb::Options, options: &Options) -> Result<DB, StoreError> {
    let families = [
        // RocksDB requires this column family; it is empty.
        ColumnFamilyDescriptor::new("default", tuning::log_meta()),
        ColumnFamilyDescriptor::new(ENTRIES, tuning::log_entries(options)),
        ColumnFamilyDescriptor::new(META, tuning::log_meta()),
    ];
    DB::open_cf_descriptors(db, path, families).map_err(StoreError::reading("the log"))
}

/// Decodes an entry and checks that its index matches its key.
fn decode(key: &[u8], value: Bytes) -> Result<Entry, StoreError> {
    let index = key.try_into().map(u64::from_be_bytes);
    let index = index.map_err(|_| StoreError::corrupt("a key of the log", format!("it has {} bytes", key.len())))?;
    let what = format!("log entry {index}");
    let entry = codec::decode_entry(&value.slice_ref(verify_checksum(&value, &what)?))?;
    match entry.log_id.index {
        found if found == index => Ok(entry),
        found => Err(StoreError::corrupt(what, format!("it contains entry {found}"))),
    }
}

fn gap_error(expected: u64, found: u64) -> StoreError {
    StoreError::corrupt("the log", format!("entry {expected} is missing, the next one is {found}"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::types::{EntryPayload, LeaderId};

    fn id(index: u64) -> LogId {
        LogId { leader_id: LeaderId { term: 1, node_id: 1 }, index }
    }

    #[test]
    fn an_open_iterator_survives_a_purge_that_deletes_its_files() {
        let folder = tempfile::tempdir().expect("temporary files can be created");
        let path = folder.path().join("log");
        create(&path).expect("it is empty");
        let (disk, _) = LogDatabase::open(&path, &Options::default()).expect("it was made a moment ago");
        let all: Vec<Entry> = (0..100).map(|index| Entry { log_id: id(index), payload: EntryPayload::Blank }).collect();
        let mut batch = disk.batch();
        all.iter().for_each(|entry| batch.append(entry));
        disk.write(batch, true).expect("the disk takes it");
        // Only compacted files are deleted as a whole, not those that were just flushed.
        disk.db.flush_cf(&disk.entries()).expect("the disk takes it");
        disk.db.compact_range_cf(&disk.entries(), None::<&[u8]>, None::<&[u8]>);
        let in_files = || disk.db.property_int_value_cf(&disk.entries(), "rocksdb.live-sst-files-size").ok().flatten();
        assert!(in_files() > Some(0));

        let mut reading = disk.range(0, 100);
        let first = reading.next().expect("there are a hundred").expect("the disk is well");
        let begun = disk.range(1, 100);
        let mut batch = disk.batch();
        batch.purge(0, &id(99));
        disk.write(batch, true).expect("the disk takes it");
        disk.delete_files(99).expect("the disk is well");
        assert_eq!(in_files(), Some(0), "new readers find no files");
        assert!(disk.range(0, 100).next().is_some_and(|read| read.is_err()));

        let rest: Result<Vec<Entry>, _> = reading.collect();
        assert_eq!(rest.expect("the disk is well"), all[1..]);
        let never_begun: Result<Vec<Entry>, _> = begun.collect();
        assert_eq!((first, never_begun.expect("the disk is well")), (all[0].clone(), all[1..].to_vec()));
    }
}
