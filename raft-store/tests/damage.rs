//! Damaged files: a start either succeeds with all entries, or fails in a way that tells supervisors not to try again.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use livedrop_domain::Timestamp;
use livedrop_store::types::{Entry, EntryPayload, Member, Membership};
use livedrop_store::{Hooks, Options, StoreError, SurvivingNode};
use openraft::storage::{RaftLogReader, RaftLogStorage};
use tempfile::TempDir;

use crate::common::shop::log_id;
use crate::common::{append, apply, directory, entries, identity, open, open_error, options, snapshot};

const ENTRIES: u64 = 40;

/// A directory with table files in both databases, a snapshot, and entries that are only in the write-ahead log.
async fn used_directory() -> TempDir {
    let (used, all) = (directory(), entries(ENTRIES, 3));
    let mut store = open(&used);
    append(&mut store.log, all[..20].to_vec()).await;
    apply(&mut store.state_machine, &all[..20]).await;
    drop((snapshot(&mut store.state_machine).await, store));
    // Opening moves the write-ahead log into table files.
    let mut store = open(&used);
    append(&mut store.log, all[20..].to_vec()).await;
    used
}

fn files_in(folder: &Path) -> Vec<PathBuf> {
    let paths = fs::read_dir(folder).expect("it exists").map(|entry| entry.expect("it can be listed").path());
    paths.flat_map(|path| if path.is_dir() { files_in(&path) } else { vec![path] }).collect()
}

fn copy_of(original: &Path) -> TempDir {
    let copy = directory();
    let status = Command::new("cp").arg("-R").arg(original.join(".")).arg(copy.path()).status().expect("cp exists");
    assert!(status.success());
    copy
}

#[derive(Debug, Clone, Copy)]
enum Damage {
    Overwritten,
    Halved,
    Deleted,
}

fn damage(file: &Path, how: Damage) {
    let mut bytes = fs::read(file).expect("it exists");
    match how {
        Damage::Overwritten => {
            let start = bytes.len() / 3;
            bytes.iter_mut().skip(start).take(16).for_each(|byte| *byte = !*byte);
        }
        Damage::Halved => bytes.truncate(bytes.len() / 2),
        Damage::Deleted => return fs::remove_file(file).expect("it exists"),
    }
    fs::write(file, bytes).expect("the test owns it");
}

/// Starts as under a supervisor. A background thread may find a damaged table before the start does, and end the
/// process; then the next start decides.
async fn start(path: &Path) -> Result<usize, StoreError> {
    let has_stopped = Arc::new(AtomicBool::new(false));
    let flag = has_stopped.clone();
    let first = read_log(path, Hooks::default().with_stop(move |_| flag.store(true, Ordering::Release))).await;
    if !has_stopped.load(Ordering::Acquire) {
        return first;
    }
    Err(read_log(path, Hooks::default()).await.expect_err("a stop for corrupted data marks the directory"))
}

/// Opens the store and reads its whole log, as a start does that has to apply it.
async fn read_log(path: &Path, hooks: Hooks) -> Result<usize, StoreError> {
    let mut store = livedrop_store::open(path, &identity(), Options { hooks, ..options() })?;
    match store.log.try_get_log_entries(0..ENTRIES).await {
        Ok(read) => Ok(read.len()),
        Err(_) => Err(livedrop_store::check_log_damage(path).expect_err("a failed read marks the directory")),
    }
}

#[tokio::test]
async fn a_damaged_file_loses_no_entry_or_is_a_permanent_error() {
    let original = used_directory().await;
    let mut refused = 0;
    for file in files_in(original.path()) {
        let name = file.strip_prefix(original.path()).expect("it is inside");
        let base_name = name.file_name().expect("it is a file").to_string_lossy();
        // RocksDB writes these for people, and never reads them.
        if ["LOG", "LOCK", "OPTIONS"].iter().any(|unread| base_name.starts_with(unread)) {
            continue;
        }
        for how in [Damage::Overwritten, Damage::Halved, Damage::Deleted] {
            let copy = copy_of(original.path());
            damage(&copy.path().join(name), how);
            match start(copy.path()).await {
                Ok(read) => assert_eq!(read as u64, ENTRIES, "{} {how:?}", name.display()),
                Err(error) => {
                    assert!(error.is_permanent(), "{} {how:?}: {error}", name.display());
                    refused += 1;
                }
            }
        }
    }
    assert!(refused >= 20, "only {refused} damaged directories were refused");
}

#[tokio::test]
async fn a_log_that_lost_its_end_is_refused_until_it_is_recovered() {
    let path = directory();
    let mut store = open(&path);
    let member = Member { peer: "127.0.0.1:1".to_owned(), http: "http://127.0.0.1:2".to_owned() };
    let alone =
        Membership::new(vec![[1].into()], std::collections::BTreeMap::from([(1, member)])).expect("it is valid");
    append(&mut store.log, vec![Entry { log_id: log_id(1, 0), payload: EntryPayload::Membership(alone) }]).await;
    drop(store);
    let mut store = open(&path);
    append(&mut store.log, entries(ENTRIES, 3)[1..].to_vec()).await;
    drop(store);
    let is_write_ahead_log = |file: &PathBuf| file.extension().is_some_and(|extension| extension == "log");
    let newest = files_in(&path.path().join("log")).into_iter().filter(is_write_ahead_log).max().expect("there is one");
    damage(&newest, Damage::Halved);
    for _ in 0..2 {
        let refused = open_error(&path);
        assert!(refused.contains("has lost its end") && refused.contains("replace this node"), "{refused}");
    }

    livedrop_store::mark_log_damaged(path.path(), "it lacks entry 7").expect("there is room");
    assert!(open_error(&path).contains("it lacks entry 7"));
    let survivor = SurvivingNode::open(path.path(), &identity(), &options()).expect("it is a member");
    survivor.recover(Timestamp(1)).expect("there is room");
    open(&path);
}

#[tokio::test]
async fn a_state_that_is_older_than_the_log_is_refused() {
    let (path, all) = (directory(), entries(ENTRIES, 3));
    let empty = directory();
    drop(open(&empty));
    let mut store = open(&path);
    append(&mut store.log, all.clone()).await;
    apply(&mut store.state_machine, &all).await;
    store.reader.flush().expect("no fault");
    store.log.purge(all[20].log_id).await.expect("no fault");
    drop(store);
    fs::remove_dir_all(path.path().join("state-1")).expect("it exists");
    fs::rename(empty.path().join("state-1"), path.path().join("state-1")).expect("both are on one disk");
    assert!(open_error(&path).contains("the state is corrupt: it is older than the log"));
}
