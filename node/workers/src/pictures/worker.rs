//! What a node does about pictures by itself: it fetches those that it lacks, and while it leads it deletes those that
//! nothing shows.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use anyhow::bail;
use livedrop_blob_store::pictures::StoredPicture;
use livedrop_domain::PictureId;
use livedrop_domain::catalogue::pictures::{self, Clean, Picture, PictureFile, PictureState};
use livedrop_domain::machine::scheduler::deletion_time;
use tokio::sync::watch;
use tokio::time::{Instant, sleep};
use tokio_util::sync::CancellationToken;

use super::{PictureError, Pictures, metrics};
use livedrop_consensus::backend::{Backend, read_state};
use livedrop_consensus::raft::{Leadership, run_leader_term};
use livedrop_consensus::{clock, copies};

/// The pause after a sweep that found no other member.
const RETRY_INTERVAL: Duration = Duration::from_secs(10);
/// Poll interval until a starting node has caught up with its leader.
const CATCH_UP_POLL_INTERVAL: Duration = Duration::from_millis(50);
/// Applying waits while rows are read.
const ROWS_PER_READ: usize = 1_000;
/// Purchases should not notice a node that joins.
const BYTES_PER_SECOND: u64 = 8 << 20;
/// How much one sweep reads of the files that have the right size, to find those that are damaged all the same.
const VERIFIED_BYTES_MAX: u64 = 32 << 20;
/// A file may arrive before this node applies the entry with its row.
const UNKNOWN_MS: u64 = 3_600_000;

/// How often the leader looks for pictures to delete.
const CLEAN_INTERVAL: Duration = Duration::from_secs(10);
/// Pictures that are deleted at a time.
const DUE_MAX: usize = 100;

pub struct PictureWorker {
    backend: Arc<dyn Backend>,
    pictures: Pictures,
}

impl PictureWorker {
    pub fn new(backend: Arc<dyn Backend>, pictures: Pictures) -> Self {
        PictureWorker { backend, pictures }
    }

    /// Runs until stopped.
    pub async fn run(self, mut leadership: watch::Receiver<Leadership>, stop: CancellationToken) {
        let cleaning = async { while run_leader_term(&mut leadership, &stop, self.clean()).await {} };
        tokio::join!(stop.run_until_cancelled(self.keep_complete()), cleaning);
    }

    async fn keep_complete(&self) {
        // The state of a node that joins is empty at first, and names no pictures.
        while self.backend.linearizable().await.is_err() {
            sleep(CATCH_UP_POLL_INTERVAL).await;
        }
        loop {
            let began = Instant::now();
            let pause = match self.sweep().await {
                Ok(true) => copies::pause_after(began.elapsed()),
                Ok(false) => RETRY_INTERVAL,
                Err(error) => {
                    tracing::warn!(error = format!("{error:#}"), "the pictures of this node will be checked again");
                    RETRY_INTERVAL
                }
            };
            sleep(pause).await;
        }
    }

    /// Removes what this node need not have, and fetches what it lacks. `false`: no other node responds.
    pub(super) async fn sweep(&self) -> anyhow::Result<bool> {
        let (files, mut rows) = (self.pictures.files(), Vec::<Picture>::new());
        loop {
            let after = rows.last().map(|last| last.id);
            let next = read_state(&*self.backend, |view| pictures::list(view, after, ROWS_PER_READ))?.value;
            if next.is_empty() {
                break;
            }
            rows.extend(next);
        }
        // Only now, since the file of an upload is there before its row is ready.
        let mut stored: BTreeMap<_, _> = files.list().await?.into_iter().map(|stored| (stored.id, stored)).collect();
        let (mut lacking, mut copies) = (Vec::new(), Vec::new());
        let mut readable_bytes = VERIFIED_BYTES_MAX;
        for Picture { id, state, file, .. } in rows {
            let stored = stored.remove(&id);
            let Some(file) = file else { continue };
            if file.in_bucket {
                copies.extend(stored);
            } else if state == PictureState::Ready && !self.seems_intact(stored, &file, &mut readable_bytes).await {
                lacking.push((id, file));
            }
        }

        let now = self.backend.now();
        let unknown = stored.into_values().filter(|stored| now.since_ms(stored.written_at) >= UNKNOWN_MS);
        let mut unneeded: Vec<PictureId> = unknown.map(|stored| stored.id).collect();
        copies.sort_by_key(|copy| Reverse(copy.written_at));
        let mut bytes = 0;
        for copy in copies {
            bytes += copy.bytes;
            if bytes > self.pictures.0.cache_bytes {
                unneeded.push(copy.id);
            }
        }
        for id in unneeded {
            files.remove(id).await?;
        }

        let mut missing = Vec::new();
        for (id, file) in lacking {
            match self.pictures.fetch(id, &file).await {
                Ok(true) => sleep(Duration::from_micros(file.bytes * 1_000_000 / BYTES_PER_SECOND)).await,
                Ok(false) => missing.push(id),
                Err(PictureError::NoQuorum) => return Ok(false),
                Err(error) => return Err(error.into()),
            }
        }
        if !missing.is_empty() && missing != *files.missing() {
            tracing::warn!(missing = missing.len(), "there are pictures that no node has");
        }
        metrics::set_missing(missing.len());
        files.set_missing(missing);
        metrics::set_stored(&files.list().await?);
        self.pictures.0.is_complete.store(true, Ordering::Relaxed);
        Ok(true)
    }

    /// Reads the file only while `readable_bytes` last. Its hash is then known, so the next sweep gets further.
    async fn seems_intact(&self, stored: Option<StoredPicture>, file: &PictureFile, readable_bytes: &mut u64) -> bool {
        let Some(stored) = stored.filter(|stored| stored.bytes == file.bytes) else { return false };
        if let Some(hash) = stored.known_hash {
            return hash == file.hash;
        }
        if *readable_bytes == 0 {
            return true;
        }

        *readable_bytes = readable_bytes.saturating_sub(file.bytes);
        self.pictures.files().is_intact(stored.id, file.hash).await
    }

    /// The leader's part.
    async fn clean(&self) {
        let (mut interval, mut removed) = (clock::interval(CLEAN_INTERVAL), Vec::new());
        loop {
            interval.tick().await;
            if let Err(error) = self.clean_due(&mut removed).await {
                tracing::warn!(error = format!("{error:#}"), "deleting unused pictures will be retried");
            }
        }
    }

    /// Reports the pictures whose bytes are gone, and deletes those of the next ones. What is not reported is due again
    /// later, for whichever node leads then.
    pub(super) async fn clean_due(&self, removed: &mut Vec<PictureId>) -> anyhow::Result<()> {
        let now = self.backend.now();
        let due = read_state(&*self.backend, |view| pictures::due(view, deletion_time(view, now)?, DUE_MAX))?.value;
        if due.is_empty() && removed.is_empty() {
            return Ok(());
        }
        let begin = due.into_iter().map(|picture| picture.id).collect();
        let command = Clean { removed: removed.clone(), begin };
        let begun = match self.backend.propose_typed("pictures", command).await?.result {
            Ok(begun) => begun,
            Err(rejection) => bail!("the command was rejected: {rejection:?}"),
        };
        metrics::count_removed(removed.len());
        removed.clear();
        for picture in begun {
            let deleted = match picture.file {
                // The nodes remove their own files when there is no row.
                Some(file) if !file.in_bucket => Ok(()),
                _ => self.pictures.delete_objects(picture.id).await,
            };
            match deleted {
                Ok(()) => removed.push(picture.id),
                Err(error) => tracing::warn!(%error, id = %picture.id, "a picture will be deleted later"),
            }
        }
        Ok(())
    }
}
