//! Creates the data directory of a new cluster from the backup of an old one.
//!
//! ```text
//!  RESTORING ── verified files of the state ── metadata: later log id, new members ── log: begins after it ── IDENTITY
//!      ▲                                                                                                      ▲
//!      from here: an incomplete restore, which can be repeated                     from here: a node's directory
//! ```
//!
//! The new log index comes from the clock (`index.rs`), so only one node may choose it: the member with the lowest id. Any
//! other member starts as its learner at an earlier index. It can vote for that member but not be elected, and gets the
//! state and the real membership with a snapshot.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use bytes::Bytes;
use livedrop_domain::machine::event_log;
use livedrop_domain::operating::backup_needs::{self, BackupNeeds};
use livedrop_domain::operating::members::{self, LastRestore, RestoreSource};
use livedrop_domain::operating::restore_marker;
use livedrop_domain::selling::drops::PausedDrops;
use livedrop_domain::{FatalError, Timestamp, View, WriteBuffer};

use super::index::{INDEX_JUMP, continue_after};
use crate::directory::RestoreInProgress;
use crate::directory::files::{rename_directory, sync_directory};
use crate::fail_stop::{FailPoint, FailStop};
use crate::snapshot::Snapshots;
use crate::state::{StateChanges, StateDatabase, StateMetadata};
use crate::types::{LeaderId, LogId, Member, Membership, StoredMembership, Vote};
use crate::{Identity, Options, StoreError, log};

/// How far terms are advanced, since the old cluster may have gone on after the backup.
pub const TERM_JUMP: u64 = 1_000_000;

/// What to restore.
#[derive(Debug, Clone)]
pub struct RestoreRequest {
    /// The node of the new cluster that will own the directory.
    pub identity: Identity,
    /// The voters of the new cluster, including this node.
    pub members: BTreeMap<u64, Member>,
    /// The cluster of the backup.
    pub backup_cluster_id: String,
    /// The log index and the rolling hash of the state, as the backup states them.
    pub index: u64,
    pub hash: [u8; 32],
    pub now: Timestamp,
}

impl RestoreRequest {
    /// The member whose state the new cluster begins with.
    pub fn first_member(&self) -> u64 {
        self.members.keys().next().copied().unwrap_or(self.identity.node_id)
    }
}

/// What was restored.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RestoreSummary {
    /// The last entry of the old cluster that the state reflects.
    pub from: LogId,
    /// The log id that replaces it in the new cluster; the log begins after it.
    pub to: LogId,
    /// The state's rolling hash, as in the backup.
    pub hash: [u8; 32],
    /// Number of removed nodes of the old cluster.
    pub members_removed: usize,
    pub paused: PausedDrops,
    /// What the state refers to and the backup does not contain.
    pub needs: BackupNeeds,
    /// When the last good backup before this one was taken, if one was recorded.
    pub earlier_backup: Option<Timestamp>,
    /// The last entry that the survivor had, if the cluster of the backup was recovered from one node.
    pub recovered_after: Option<u64>,
}

/// Creates the data directory at `path` from the frames of a snapshot. Blocks. If it is interrupted, the directory is
/// either complete, or no node starts in it and the restore can be repeated.
///
/// Errors: `InUse`, `NotEmpty`, `NotADataDirectory`; `Snapshot` when the frames do not match the backup's manifest;
/// errors of `frames`.
pub fn restore(
    path: &Path,
    request: &RestoreRequest,
    options: &Options,
    frames: impl IntoIterator<Item = Result<Bytes, StoreError>>,
) -> Result<RestoreSummary, StoreError> {
    let restoring = RestoreInProgress::begin(path, &request.identity, &request.backup_cluster_id)?;
    let stop = FailStop::new(options.hooks.clone());
    let at = |step| stop.fail_point(step).map_err(StoreError::file("restoring into", path));
    at(FailPoint::RestoreBegun)?;
    let state = restoring.directory().state(1);
    receive_snapshot(&restoring, &stop, request, &state, frames)?;
    at(FailPoint::RestoreReceived)?;
    let made = rewrite_metadata(&state, request, options, &stop)?;
    at(FailPoint::RestoreRewritten)?;
    let RestoreSummary { to, .. } = made;
    let vote = Vote { leader_id: to.leader_id, committed: false };
    log::create_after(&restoring.directory().log(), &to, &vote)?;
    at(FailPoint::RestoreLogged)?;
    restoring.write_identity()?;
    at(FailPoint::RestoreIdentified)?;
    restoring.finish()?;
    Ok(made)
}

/// Receives and verifies the frames, and installs the state.
fn receive_snapshot(
    restoring: &RestoreInProgress,
    stop: &FailStop,
    request: &RestoreRequest,
    state: &Path,
    frames: impl IntoIterator<Item = Result<Bytes, StoreError>>,
) -> Result<(), StoreError> {
    let snapshots = Snapshots::open(restoring.directory().clone(), stop.clone())?;
    let mut receiver = snapshots.receive()?;
    for frame in frames {
        receiver.push(&frame?)?;
    }
    let received = receiver.finish()?.snapshot;
    let index = received.meta().last_log_id.map(|id| id.index);
    if (index, received.hash()) != (Some(request.index), request.hash) {
        let why =
            format!("its state is as of entry {index:?}, but entry {} with another hash was expected", request.index);
        return Err(StoreError::Snapshot(why));
    }
    rename_directory(&received.state_path(), state)?;
    drop(received);
    sync_directory(restoring.directory().path())
}

/// Advances the log id of the state, sets the members of the new cluster, pauses the drops and retires the keys.
fn rewrite_metadata(
    path: &Path,
    request: &RestoreRequest,
    options: &Options,
    stop: &FailStop,
) -> Result<RestoreSummary, StoreError> {
    let state = StateDatabase::open(path.to_owned(), 1, options, stop.clone())?;
    let label = state.metadata()?;
    let Some(from) = label.applied else {
        return Err(StoreError::Snapshot("it reflects no entry at all".to_owned()));
    };
    // No node has the id 0, so this is no leader of the new cluster.
    let leader_id = LeaderId { term: from.leader_id.term + TERM_JUMP, node_id: 0 };
    let first = request.first_member();
    let is_first = request.identity.node_id == first;
    let index = if is_first { continue_after(from.index, request.now) } else { from.index + 1 };
    let to = LogId { leader_id, index };

    let voters = if is_first { request.members.keys().copied().collect() } else { BTreeSet::from([first]) };
    let membership = Membership::new(vec![voters], request.members.clone());
    let membership = membership.map_err(|error| StoreError::CannotRecover(format!("the members: {error}")))?;
    let membership = StoredMembership::new(Some(to), membership);
    let recovered_after = recovered_after(&state.rows())?;

    let mut writes = WriteBuffer::default();
    let moved = restore_marker::RestoreMarker { from: from.index, to: to.index };
    let members_removed = restore_marker::reset_membership(&state.rows(), &mut writes, moved)?;
    let paused = restore_marker::pause_drops(&state.rows(), &mut writes, moved)?;
    restore_marker::retire_keys(&state.rows(), &mut writes)?;
    let record = LastRestore {
        id: to.index,
        source: RestoreSource::Backup,
        at: request.now,
        kept_term: from.leader_id.term,
        kept_index: from.index,
        kept_until: event_log::meta(&state.rows())?.clock,
        is_dismissed: false,
    };
    record.write(&mut writes);

    let needs = backup_needs::read(&state.rows())?;
    let earlier_backup = livedrop_domain::operating::backups::status(&state.rows())?.last_success;
    state.write(StateChanges { writes: &writes, applied: &to, membership: Some(&membership) })?;
    state.flush()?;
    let expected = StateMetadata { applied: Some(to), membership, hash: label.hash };
    match state.metadata()? == expected {
        true => Ok(RestoreSummary {
            from,
            to,
            hash: label.hash,
            members_removed,
            paused,
            needs,
            earlier_backup,
            recovered_after,
        }),
        false => Err(StoreError::corrupt(path.display().to_string(), "it differs from what was written")),
    }
}

/// The last entry that the survivor had, if the state was recovered and not restored since.
fn recovered_after(view: &dyn View) -> Result<Option<u64>, FatalError> {
    let Some(marker) = restore_marker::get(view)? else { return Ok(None) };
    let is_recovery = match members::last_restore(view)? {
        Some(last) if last.id == marker.to => last.source == RestoreSource::Survivor,
        _ => marker.to - marker.from < INDEX_JUMP,
    };
    Ok(is_recovery.then_some(marker.from))
}
