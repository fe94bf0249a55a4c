//! Reads of the log: the newest entries from memory, older ones from the disk.

use std::fmt::Debug;
use std::io;
use std::ops::{Bound, RangeBounds};

use futures_util::{Stream, stream};
use openraft::OptionalSend;
use openraft::storage::RaftLogReader;

use super::{LogReader, LogStore, cache};
use crate::types::{Entry, TypeConfig, Vote};
use crate::{StoreError, mark_log_damaged};

impl RaftLogReader<TypeConfig> for LogStore {
    /// Every entry of the range that the log contains. Entries may be missing only at the beginning (purged) and at the
    /// end (not there yet); any other gap is an error.
    async fn try_get_log_entries<RB>(&mut self, range: RB) -> Result<Vec<Entry>, io::Error>
    where
        RB: RangeBounds<u64> + Clone + Debug + OptionalSend,
    {
        let (from, to) = bounds(&range);
        Ok(self.read(from, to, usize::MAX)?)
    }

    async fn read_vote(&mut self) -> Result<Option<Vote>, io::Error> {
        Ok(self.handle.inner.queue.lock().memory.vote)
    }

    /// The entries of one replication message. They begin with `start` or there are none, because a follower would take
    /// entries after a gap as consecutive. There are none when another node leads by now: this one may have truncated
    /// its log since, or purged it for a snapshot, before openraft closes the stream. A leader never purges entries that
    /// it is sending, so that is an error.
    async fn limited_get_log_entries(&mut self, start: u64, end: u64) -> Result<Vec<Entry>, io::Error> {
        let entries = self.read(start, end, self.handle.inner.max_read_bytes)?;
        let (purged, leader) = {
            let memory = &self.handle.inner.queue.lock().memory;
            (memory.purged.map(|purged| purged.index), memory.vote.map(|vote| vote.leader_id))
        };
        match entries.first().map(|entry| entry.log_id.index) {
            Some(first) if first == start => Ok(entries),
            None if start >= end || purged < Some(start) => Ok(entries),
            _ if self.leader.is_some() && self.leader != leader => Ok(Vec::new()),
            _ => Err(io::Error::other(format!("log entry {start} is purged"))),
        }
    }

    /// The entries to apply: all from the first requested one up to the last requested or existing one, or an error. A
    /// skipped committed entry would make this state diverge.
    async fn entries_stream<RB>(&mut self, range: RB) -> impl Stream<Item = Result<Entry, io::Error>> + OptionalSend
    where
        RB: RangeBounds<u64> + Clone + Debug + OptionalSend,
    {
        let (next, to) = bounds(&range);
        let end = self.handle.inner.queue.lock().memory.last.map_or(0, |last| last.index + 1);
        let to = to.min(end);
        stream::iter(EntryRange { log: self.clone(), next, to, ready: Vec::new().into_iter() })
    }
}

impl LogStore {
    /// The entries of `from..to` that the log contains, at most about `bytes_max` of payload. If that is limited, they
    /// come either from the disk or from the cache: while apply is far behind, each read would copy the whole cache
    /// under the lock and return none of it.
    fn read(&self, from: u64, to: u64, bytes_max: usize) -> Result<Vec<Entry>, StoreError> {
        let shared = &self.handle.inner;
        shared.stop.check()?;
        let waiting = shared.queue.lock();
        let range = waiting.memory.clamp(from, to);
        let tail_start = waiting.memory.cache_start();
        let mut bytes = 0;
        let mut fits = |entry: &&Entry| {
            let fits = bytes == 0 || bytes < bytes_max;
            bytes += cache::entry_size(entry);
            fits
        };
        if range.start >= tail_start || range.is_empty() {
            return Ok(waiting.memory.cache.range(range.start, range.end).take_while(&mut fits).cloned().collect());
        }
        // Disk and cache are read as of one moment: entries that are deleted later can still be read.
        let older = shared.database.range(range.start, range.end.min(tail_start));
        let newer_end = if bytes_max == usize::MAX { range.end } else { tail_start };
        let newer: Vec<Entry> = waiting.memory.cache.range(tail_start, newer_end).cloned().collect();
        drop(waiting);
        let mut entries = Vec::new();
        for entry in older {
            let entry = entry.inspect_err(|error| self.mark_if_corrupt(error))?;
            if !fits(&&entry) {
                return Ok(entries);
            }
            entries.push(entry);
        }
        entries.extend(newer.into_iter().take_while(|entry| fits(&entry)));
        Ok(entries)
    }

    /// A restarted node would read the same files, and fail again each time it needs that entry.
    fn mark_if_corrupt(&self, error: &StoreError) {
        if let StoreError::Corrupt { what, why } = error
            && let Err(error) = mark_log_damaged(self.handle.inner.directory.path(), &format!("reading {what}: {why}"))
        {
            tracing::error!(%error, "the data directory cannot be marked");
        }
    }
}

/// Iterates over the entries with `next <= index < to`, read in chunks; ends with an error at a gap.
struct EntryRange {
    log: LogReader,
    next: u64,
    to: u64,
    ready: std::vec::IntoIter<Entry>,
}

impl Iterator for EntryRange {
    type Item = io::Result<Entry>;

    fn next(&mut self) -> Option<Self::Item> {
        if self.ready.as_slice().is_empty() && self.next < self.to {
            match self.log.read(self.next, self.to, self.log.handle.inner.max_read_bytes) {
                Ok(entries) => self.ready = entries.into_iter(),
                Err(error) => {
                    self.to = self.next;
                    return Some(Err(error.into()));
                }
            }
        }
        match self.ready.next() {
            Some(entry) if entry.log_id.index == self.next => {
                self.next += 1;
                Some(Ok(entry))
            }
            Some(_) | None if self.next < self.to => {
                let missing = std::mem::replace(&mut self.to, self.next);
                self.ready = Vec::new().into_iter();
                Some(Err(io::Error::other(format!(
                    "log entry {} is missing, up to {missing} were requested",
                    self.next
                ))))
            }
            _ => None,
        }
    }
}

fn bounds(range: &impl RangeBounds<u64>) -> (u64, u64) {
    let from = match range.start_bound() {
        Bound::Included(from) => *from,
        Bound::Excluded(before) => before.saturating_add(1),
        Bound::Unbounded => 0,
    };
    let to = match range.end_bound() {
        Bound::Included(last) => last.saturating_add(1),
        Bound::Excluded(to) => *to,
        Bound::Unbounded => u64::MAX,
    };
    (from, to)
}
