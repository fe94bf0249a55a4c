//! Replaces the state by a snapshot.
//!
//! ```text
//!  link its files into state-(n+1) ── open, check the metadata ── CURRENT ── readers follow ── remove state-n
//!                                                                    ▲
//!                                   before: a restart finds the old state; after: the new one
//! ```

use std::fs::{self, File};
use std::time::Instant;

use livedrop_domain::machine::event_log;

use super::database::StateDatabase;
use super::{SharedState, StateMachine};
use crate::directory::files::{create_directory, remove_directory, sync_directory};
use crate::fail_stop::FailPoint;
use crate::reader::CommittedEvents;
use crate::snapshot::SnapshotHandle;
use crate::types::SnapshotMeta;
use crate::{StoreError, run_blocking};

impl StateMachine {
    pub(super) async fn install(&mut self, meta: &SnapshotMeta, snapshot: SnapshotHandle) -> Result<(), StoreError> {
        self.shared.stop.check()?;
        if *meta != snapshot.meta() {
            return Err(StoreError::Snapshot(format!("its metadata is {:?}, expected {meta:?}", snapshot.meta())));
        }
        let shared = self.shared.clone();
        let replaced = run_blocking(move || shared.replace(snapshot)).await;
        let committed = replaced.map_err(|error| StoreError::Snapshot(format!("installing it failed: {error}")))??;
        self.shared.executor().reset(committed.index + 1);
        self.applied = meta.last_log_id;
        self.membership = meta.last_membership.clone();
        let index = committed.index;
        self.shared.applied.send_replace(index);
        self.shared.events.send(committed);
        self.shared.events.set_published(index);
        Ok(())
    }
}

impl SharedState {
    /// Blocks: it links, copies and opens files.
    fn replace(&self, snapshot: SnapshotHandle) -> Result<CommittedEvents, StoreError> {
        let number = self.current.get().number() + 1;
        let state = self.open_staged(number, &snapshot)?;
        let meta = event_log::meta(&state.rows())?;
        self.fail_point(FailPoint::InstallOpened)?;
        self.directory.set_current_state(number)?;
        self.fail_point(FailPoint::InstallSwapped)?;
        self.current.replace(state);
        let applied = snapshot.meta().last_log_id;
        self.snapshots.publish(snapshot)?;
        self.fail_point(FailPoint::InstallPublished)?;
        let index = applied.map_or(0, |id| id.index);
        Ok(CommittedEvents {
            index,
            proposed_at: meta.clock,
            events: Vec::new(),
            applied_at: Instant::now(),
            resync: true,
        })
    }

    fn open_staged(&self, number: u64, snapshot: &SnapshotHandle) -> Result<StateDatabase, StoreError> {
        let path = self.directory.state(number);
        remove_directory(&path)?;
        create_directory(&path)?;
        for file in &snapshot.manifest().files {
            let (from, to) = (snapshot.state_path().join(&file.name), path.join(&file.name));
            if file.name.ends_with(".sst") {
                // Tables are immutable, so both databases can share them.
                fs::hard_link(&from, &to).map_err(StoreError::file("linking", &to))?;
            } else {
                fs::copy(&from, &to).map_err(StoreError::file("copying to", &to))?;
                File::open(&to).and_then(|file| file.sync_all()).map_err(StoreError::file("syncing", &to))?;
            }
        }
        sync_directory(&path)?;
        sync_directory(self.directory.path())?;
        self.fail_point(FailPoint::InstallStaged)?;
        let state = StateDatabase::open(path, number, &self.options, self.stop.clone())?;
        if state.metadata()? != snapshot.manifest().state {
            state.retire();
            return Err(StoreError::Snapshot("its rows do not match its metadata".to_owned()));
        }
        state.finish_install()?;
        Ok(state)
    }

    fn fail_point(&self, step: FailPoint) -> Result<(), StoreError> {
        self.stop.fail_point(step).map_err(StoreError::file("writing", self.directory.path()))
    }
}
