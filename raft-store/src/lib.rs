//! The persistent log and state of one node.
//!
//! In reading order: [`types`] (the types of consensus), [`directory`] (the layout on the disk), [`log`] (entries and
//! votes, synced before they are acknowledged), [`state`] (the applied state), [`snapshot`] (a consistent copy of the
//! state, for nodes that are too far behind), [`reader`] (reads and committed events for the rest of the node).
//!
//! Invariants of this crate:
//! - Nothing is acknowledged before it is durable.
//! - The stored state is always that right after some entry, and the log has every entry after it.
//! - A failed write stops the process. Nothing is retried, repaired or truncated.

mod blocking;
pub mod codec;
mod directory;
mod error;
mod event_group;
mod event_receiver;
mod fail_stop;
mod log;
mod offline;
mod options;
pub mod priority;
mod reader;
mod snapshot;
mod state;
mod tuning;
pub mod types;

use std::path::Path;
use std::sync::Arc;

pub use livedrop_domain as domain;

pub use self::blocking::run_blocking;
use self::directory::DataDirectory;
pub use self::directory::{
    BALLAST, FORMAT, Identity, SET_ASIDE, check_log_damage, create_ballast, mark_diverged, mark_log_damaged,
    read_incarnation,
};
pub use self::error::StoreError;
pub use self::event_group::EventGroup;
pub use self::event_receiver::EventReceiver;
use self::fail_stop::FailStop;
pub use self::fail_stop::{BackgroundTask, FailPoint, Hooks, fail_stop};
pub use self::log::{LogMetrics, LogReader, LogStore, WriteCounts};
pub use self::offline::{INDEX_JUMP, RaftStatus, RestoreRequest, RestoreSummary, SurvivingNode, TERM_JUMP, restore};
pub use self::options::Options;
pub use self::reader::{CommittedEvents, ReadView, Reader, StoreMetrics};
pub use self::snapshot::{SnapshotHandle, SnapshotReader, SnapshotReceiver, Snapshots};
pub use self::state::{ApplyMetrics, ApplyTiming, SnapshotBuilder, StateMachine};
use self::state::{CurrentState, StateDatabase};
pub use self::types::{Member, Payload, Response, TypeConfig};

/// The opened store of one node.
pub struct Store {
    /// For consensus.
    pub log: LogStore,
    /// For consensus.
    pub state_machine: StateMachine,
    /// For the rest of the node.
    pub reader: Reader,
    /// For the network: sends and receives snapshots.
    pub snapshots: Snapshots,
    /// Random, set when the data directory was initialized: distinguishes a node from an earlier one with the same id.
    pub incarnation: [u8; 16],
    /// Whether the directory was initialized just now. Under a node id that the cluster already knows it must not take
    /// part: it may have voted and acknowledged entries before.
    pub is_new: bool,
}

/// The identity in a data directory; none when it is unused. Nothing is locked or changed.
///
/// Errors: it cannot be read, is corrupt, or was written by a newer program.
pub fn read_identity(directory: &Path) -> Result<Option<Identity>, StoreError> {
    directory::read_identity(directory)
}

/// Opens the data directory of a node, or initializes it when it is empty. Blocks: it reads and writes files.
///
/// Fails when the directory is in use, unknown, of another node or cluster, incomplete, or corrupt; the error says what
/// to do.
pub fn open(directory: &Path, identity: &Identity, options: Options) -> Result<Store, StoreError> {
    let stop = FailStop::new(options.hooks.clone());
    let directory = Arc::new(DataDirectory::open(directory, identity, options.ballast_bytes, |log, state| {
        log::create(log)?;
        state::create(state)
    })?);
    let number = directory.current_state()?;
    let current = StateDatabase::open(directory.state(number), number, &options, stop.clone()).map_err(as_corrupt)?;
    let applied = current.metadata().map_err(as_corrupt)?.applied;
    let current = Arc::new(CurrentState::new(current));
    let snapshots = Snapshots::open(directory.clone(), stop.clone())?;
    let log = LogStore::open(directory.clone(), current.clone(), stop.clone(), &options)?;
    // The log is purged only up to what the state has flushed. Consensus would install a newer snapshot first.
    let covered = applied.max(snapshots.newest().and_then(|newest| newest.meta.last_log_id));
    if let Some(purged) = log.purged().filter(|purged| covered < Some(*purged)) {
        return Err(StoreError::corrupt("the state", format!("it is older than the log, which begins after {purged}")));
    }
    let machine = StateMachine::new(directory.clone(), current, snapshots.clone(), stop, &options)?;
    let reader = Reader::new(machine.shared(), log.clone());
    let (incarnation, fresh) = (directory.incarnation, directory.is_new);
    Ok(Store { log, state_machine: machine, reader, snapshots, incarnation, is_new: fresh })
}

/// Rows that every start reads cannot be read or decoded.
fn as_corrupt(error: StoreError) -> StoreError {
    match error {
        StoreError::State(fatal) => StoreError::corrupt("the state", fatal.to_string()),
        other => other,
    }
}
