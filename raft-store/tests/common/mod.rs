//! Shared by the tests: directories, stores without ballast, entries.

#![allow(dead_code, reason = "each test file uses a part of it")]

pub mod shop;

use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::atomic::{AtomicU64, Ordering};

use futures_util::stream;
use livedrop_store::types::{Entry, LogId, TypeConfig, Vote};
use livedrop_store::{FailPoint, Hooks, Identity, LogStore, Options, StateMachine, Store};
use openraft::storage::{IOFlushed, RaftLogReader, RaftLogStorage, RaftSnapshotBuilder, RaftStateMachine};
use openraft::type_config::TypeConfigExt;
use openraft::type_config::alias::OneshotReceiverOf;
use tempfile::TempDir;

const DIRECTORY_VARIABLE: &str = "LIVEDROP_CRASH_PLACE";
const FAIL_POINT_VARIABLE: &str = "LIVEDROP_CRASH_STEP";

/// Runs one ignored test of the module `module` (its `module_path!`) in a new process, which uses [`child_directory`]
/// and [`crash_hooks`].
pub fn child_process(module: &str, test: &str, place: &Path, step: u64) -> Command {
    let (_this_crate, module) = module.split_once("::").expect("a module of this crate");
    let mut command = Command::new(std::env::current_exe().expect("it runs"));
    command.args([&format!("{module}::{test}"), "--exact", "--ignored"]);
    command.env(DIRECTORY_VARIABLE, place).env(FAIL_POINT_VARIABLE, step.to_string());
    command
}

/// In the child process: the directory that its parent has chosen.
pub fn child_directory() -> PathBuf {
    std::env::var_os(DIRECTORY_VARIABLE).expect("the parent sets it").into()
}

/// In the child process: aborts at the fail point with the number that its parent has chosen.
pub fn crash_hooks() -> Hooks {
    let at: u64 = std::env::var(FAIL_POINT_VARIABLE).expect("the parent sets it").parse().expect("a number");
    let steps = AtomicU64::new(0);
    Hooks::default().with_fail_points(move |_: FailPoint| match steps.fetch_add(1, Ordering::AcqRel) {
        step if step == at => std::process::abort(),
        _ => Ok(()),
    })
}

pub fn directory() -> TempDir {
    tempfile::tempdir().expect("temporary files can be created")
}

pub fn identity() -> Identity {
    Identity { cluster_id: "test".to_owned(), node_id: 1 }
}

pub fn options() -> Options {
    Options { ballast_bytes: 0, write_buffer_bytes: 4 << 20, log_buffer_bytes: 4 << 20, ..Options::default() }
}

pub fn open(directory: impl AsRef<Path>) -> Store {
    open_with(directory, Hooks::default())
}

pub fn open_with(directory: impl AsRef<Path>, hooks: Hooks) -> Store {
    let options = Options { hooks, ..options() };
    livedrop_store::open(directory.as_ref(), &identity(), options).expect("the directory is fine")
}

/// The error with which the directory is rejected.
pub fn open_error(directory: impl AsRef<Path>) -> String {
    match livedrop_store::open(directory.as_ref(), &identity(), options()) {
        Ok(_) => panic!("the directory was taken"),
        Err(error) => error.to_string(),
    }
}

/// An entry that opens a shop with one drop, then `count` entries of `each` purchases, from log index 0 on.
pub fn entries(count: u64, each: u64) -> Vec<Entry> {
    std::iter::once(shop::open_shop())
        .chain((1..count).map(|n| shop::purchases(n * each..(n + 1) * each)))
        .zip(0..)
        .map(|(payload, index)| shop::entry(index, payload))
        .collect()
}

pub fn vote(term: u64) -> Vote {
    Vote { leader_id: shop::log_id(term, 0).leader_id, committed: true }
}

/// Appends, and waits until the entries are durable.
pub async fn append(log: &mut LogStore, entries: Vec<Entry>) {
    start_append(log, entries).await.await.expect("the writer answers").expect("the disk takes it");
}

/// Completes when an append is durable.
pub type FlushReceiver = OneshotReceiverOf<TypeConfig, Result<(), std::io::Error>>;

/// Appends, and returns the receiver that completes when the entries are durable.
pub async fn start_append(log: &mut LogStore, entries: Vec<Entry>) -> FlushReceiver {
    let (sender, flushed) = TypeConfig::oneshot();
    log.append(entries, IOFlushed::signal(sender)).await.expect("the log takes it");
    flushed
}

pub async fn apply(machine: &mut StateMachine, entries: &[Entry]) {
    let stream = stream::iter(entries.iter().map(|entry| Ok((entry.clone(), None))).collect::<Vec<_>>());
    machine.apply(stream).await.expect("no fault");
}

pub async fn indices(log: &mut LogStore, range: std::ops::Range<u64>) -> Vec<u64> {
    let entries = log.try_get_log_entries(range).await.expect("no fault");
    entries.iter().map(|entry| entry.log_id.index).collect()
}

pub async fn log_ends(log: &mut LogStore) -> (Option<LogId>, Option<LogId>) {
    let state = log.get_log_state().await.expect("no fault");
    (state.last_purged_log_id, state.last_log_id)
}

/// Builds and publishes a snapshot of the current state.
pub async fn snapshot(machine: &mut StateMachine) -> livedrop_store::types::Snapshot {
    let mut builder = machine.try_create_snapshot_builder(true).await.expect("it is always there");
    builder.build_snapshot().await.expect("there is space")
}

/// Transfers a snapshot from one store to another, frame by frame.
pub fn transfer_snapshot(
    snapshot: &livedrop_store::SnapshotHandle,
    to: &Store,
) -> Result<livedrop_store::types::Snapshot, livedrop_store::StoreError> {
    let mut receiver = to.snapshots.receive()?;
    for frame in snapshot.stream() {
        receiver.push(&frame?)?;
    }
    receiver.finish()
}

/// The log index and the rolling hash of the state.
pub fn hash(store: &Store) -> (u64, [u8; 32]) {
    let read = store
        .reader
        .read(|view| (view.index(), livedrop_domain::machine::event_log::meta(view).expect("no fault").hash));
    read.expect("no fault")
}

/// The names in a directory, in order.
pub fn file_names(directory: &Path) -> Vec<String> {
    let mut file_names: Vec<String> = std::fs::read_dir(directory)
        .expect("it is there")
        .map(|entry| entry.expect("it can be listed").file_name().to_string_lossy().into_owned())
        .collect();
    file_names.sort();
    file_names
}
