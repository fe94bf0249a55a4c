//! The log: order, concurrent reads, recovery after a restart, and failures.

use std::pin::Pin;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::sync::{Arc, Mutex};

use crate::common;
use crate::common::shop::{blank, entry, log_id, scatter};
use crate::common::{
    append, apply, directory, entries, indices, log_ends, open, open_error, open_with, start_append, vote,
};
use livedrop_store::{FailPoint, Hooks};
use openraft::storage::{RaftLogReader, RaftLogStorage};
use rocksdb::{ColumnFamilyDescriptor, DB, Options};

#[tokio::test]
async fn a_restart_recovers_votes_entries_and_both_ends() {
    let directory = directory();
    let mut store = open(&directory);
    store.log.save_vote(&vote(3)).await.expect("no fault");
    append(&mut store.log, (0..10).map(blank).collect()).await;
    store.log.truncate_after(Some(log_id(1, 6))).await.expect("no fault");
    append(&mut store.log, vec![entry(7, b"another".to_vec())]).await;
    store.log.save_committed(Some(log_id(1, 5))).await.expect("no fault");
    drop(store);

    let mut store = open(&directory);
    assert_eq!(store.log.read_vote().await.expect("no fault"), Some(vote(3)));
    assert_eq!(log_ends(&mut store.log).await, (None, Some(log_id(1, 7))));
    let found = store.log.try_get_log_entries(6..100).await.expect("no fault");
    assert_eq!(found, [blank(6), entry(7, b"another".to_vec())]);
    assert_eq!(store.log.read_committed().await.expect("no fault"), Some(log_id(1, 5)), "written when it closed");
}

#[tokio::test]
async fn callbacks_are_called_in_order() {
    let directory = directory();
    let store = open(&directory);
    let (mut next, mut waiting) = (0, Vec::<Pin<Box<dyn Future<Output = ()>>>>::new());
    for (call, random) in (1..).zip((0..10_000).map(scatter)) {
        let mut log = store.log.clone();
        if random % 8 == 0 {
            // The call enters the queue when it is first polled; on this single thread the next one follows it.
            let mut save = Box::pin(async move { log.save_vote(&vote(call)).await.expect("no fault") });
            assert!(futures_util::poll!(&mut save).is_pending());
            waiting.push(save);
        } else {
            let count = random as u64 % 3 + 1;
            let flushed = start_append(&mut log, (next..next + count).map(blank).collect()).await;
            next += count;
            waiting.push(Box::pin(async move {
                flushed.await.expect("the writer answers").expect("the disk takes it");
            }));
        }
    }
    // When one callback was called, all earlier ones must have been. They are checked fifty at a time because tokio's
    // cooperative budget limits how many are ready at once.
    let mut waiting = waiting.into_iter().peekable();
    while waiting.peek().is_some() {
        let mut earlier: Vec<_> = waiting.by_ref().take(50).collect();
        earlier.pop().expect("one at least is left").await;
        for call in &mut earlier {
            assert!(futures_util::poll!(call).is_ready(), "callbacks are out of order");
        }
        tokio::task::yield_now().await;
    }
}

#[tokio::test]
async fn an_entry_can_be_read_before_it_is_durable() {
    let directory = directory();
    let gate = Arc::new(AtomicBool::new(true));
    let held = gate.clone();
    let hooks = Hooks::default().with_fail_points(move |step| {
        while step == FailPoint::LogWrite && held.load(Ordering::Acquire) {
            std::thread::yield_now();
        }
        Ok(())
    });
    let mut store = open_with(&directory, hooks);
    let mut flushed = start_append(&mut store.log, (0..3).map(blank).collect()).await;
    assert_eq!(indices(&mut store.log, 0..9).await, [0, 1, 2]);
    assert!(futures_util::poll!(&mut flushed).is_pending(), "it is not durable yet");
    gate.store(false, Ordering::Release);
    flushed.await.expect("the writer answers").expect("the disk takes it");
}

#[tokio::test]
async fn one_read_returns_bounded_bytes_and_at_least_one_entry() {
    let directory = directory();
    let options = livedrop_store::Options { log_read_bytes: 10_000, log_cache_bytes: 20_000, ..common::options() };
    let mut store = livedrop_store::open(directory.path(), &common::identity(), options).expect("it is empty");
    let all: Vec<_> = (0..100).map(|index| entry(index, vec![7; 3_000])).collect();
    for part in all.chunks(10) {
        append(&mut store.log, part.to_vec()).await;
    }
    // From the disk, from memory, and from both.
    for start in [0, 50, 90, 95, 99] {
        let found = store.log.limited_get_log_entries(start, 100).await.expect("no fault");
        assert!((1..=4).contains(&found.len()), "{} from {start}", found.len());
        assert_eq!(found, all[start as usize..start as usize + found.len()]);
    }
    assert_eq!(store.log.try_get_log_entries(0..100).await.expect("no fault"), all);
}

#[tokio::test]
async fn a_limited_read_from_the_disk_copies_nothing_from_memory() {
    let directory = directory();
    let options = livedrop_store::Options { log_cache_bytes: 20_000, ..common::options() };
    let mut store = livedrop_store::open(directory.path(), &common::identity(), options).expect("it is empty");
    let all: Vec<_> = (0..100).map(|index| entry(index, vec![7; 3_000])).collect();
    for part in all.chunks(10) {
        append(&mut store.log, part.to_vec()).await;
    }
    let mut found = store.log.limited_get_log_entries(0, 100).await.expect("no fault");
    assert!((1..100).contains(&found.len()), "{} entries, and one read may return all", found.len());
    while found.len() < 100 {
        let next = found.len() as u64;
        found.extend(store.log.limited_get_log_entries(next, 100).await.expect("no fault"));
    }
    assert_eq!(found, all);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_reader_that_races_the_purge_sees_no_gap() {
    let directory = directory();
    // Small, so that whole files are deleted while they are read.
    let options = livedrop_store::Options { log_cache_bytes: 4_000, log_buffer_bytes: 64 << 10, ..common::options() };
    let mut store = livedrop_store::open(directory.path(), &common::identity(), options).expect("it is empty");
    let last = 10_000;
    let all: Vec<_> = (0..=last).map(blank).collect();
    for part in all.chunks(100) {
        append(&mut store.log, part.to_vec()).await;
    }
    apply(&mut store.state_machine, &all).await;
    store.reader.flush().expect("no fault");
    let done = Arc::new(AtomicBool::new(false));
    let readers: Vec<_> = (0..2u64)
        .map(|reader| {
            let (mut log, done) = (store.log.clone(), done.clone());
            tokio::spawn(async move {
                let mut reads = 0u64;
                while !done.load(Ordering::Acquire) {
                    let from = scatter(u128::from(reads * 2 + reader)) as u64 % last;
                    let found = indices(&mut log, from..from + 200).await;
                    let first = found.first().copied().unwrap_or(last + 1);
                    assert!(first >= from);
                    assert_eq!(found, (first..(from + 200).min(last + 1).max(first)).collect::<Vec<_>>());
                    if let Ok(limited) = log.limited_get_log_entries(from, from + 200).await {
                        assert_eq!(limited.first().map(|entry| entry.log_id.index), Some(from));
                    }
                    reads += 1;
                    tokio::task::yield_now().await;
                }
                reads
            })
        })
        .collect();
    for upto in (0..last).step_by(21) {
        store.log.purge(log_id(1, upto)).await.expect("no fault");
        assert_eq!(indices(&mut store.log, 0..upto + 2).await, [upto + 1]);
        if upto % 5 == 0 {
            store.log.save_vote(&vote(upto)).await.expect("no fault");
        }
    }
    done.store(true, Ordering::Release);
    for reader in readers {
        assert!(reader.await.expect("no panic") > 0);
    }
}

#[tokio::test]
async fn only_the_reader_of_a_former_leader_may_miss_purged_entries() {
    let directory = directory();
    let mut store = open(&directory);
    store.log.save_vote(&vote(1)).await.expect("no fault");
    let mut reader = store.log.get_log_reader().await;
    append(&mut store.log, (0..10).map(blank).collect()).await;
    store.log.purge(log_id(1, 5)).await.expect("no fault");
    let error = reader.limited_get_log_entries(3, 8).await.expect_err("it still leads");
    assert_eq!(error.to_string(), "log entry 3 is purged");
    store.log.save_vote(&vote(2)).await.expect("no fault");
    assert_eq!(reader.limited_get_log_entries(3, 8).await.expect("another node leads"), []);
    assert_eq!(reader.limited_get_log_entries(6, 8).await.expect("no fault"), [blank(6), blank(7)]);
}

#[tokio::test]
async fn entries_are_deleted_only_after_the_state_has_flushed_them() {
    let directory = directory();
    // When this vote is saved, a group has been written.
    let mut store = open(&directory);
    let all = entries(20, 2);
    append(&mut store.log, all.clone()).await;
    apply(&mut store.state_machine, &all[..10]).await;
    store.reader.flush().expect("no fault");
    apply(&mut store.state_machine, &all[10..]).await;
    store.log.purge(log_id(1, 4)).await.expect("no fault");
    store.log.save_vote(&vote(1)).await.expect("no fault");
    assert_eq!(store.reader.metrics().log.first_index, Some(5));
    assert_eq!(indices_on_disk(&directory, "flushed").first(), Some(&5), "entry 9 was flushed");

    store.log.purge(log_id(1, 19)).await.expect("no fault");
    assert_eq!(log_ends(&mut store.log).await, (Some(log_id(1, 19)), Some(log_id(1, 19))), "gone for readers");
    // The purge itself requested a flush; until that is done, the entries stay.
    while !indices_on_disk(&directory, "asked").is_empty() {
        store.log.save_vote(&vote(1)).await.expect("no fault");
    }
    drop(store);
    let mut store = open(&directory);
    assert_eq!(log_ends(&mut store.log).await, (Some(log_id(1, 19)), Some(log_id(1, 19))));
    assert_eq!(common::hash(&store).0, 19, "what the entries did is there");
}

#[tokio::test]
async fn an_entry_after_a_gap_stops_the_node() {
    let directory = directory();
    let stopped = Arc::new(AtomicUsize::new(0));
    let count = stopped.clone();
    let hooks = Hooks::default().with_stop(move |_| {
        count.fetch_add(1, Ordering::AcqRel);
    });
    let mut store = open_with(&directory, hooks);
    append(&mut store.log, (0..3).map(blank).collect()).await;
    // The state has applied nothing, so nothing that is purged here can be deleted.
    store.log.purge(log_id(1, 9)).await.expect("no fault");
    let result = start_append(&mut store.log, vec![blank(10)]).await.await.expect("the writer answers");
    assert!(result.is_err());
    assert_eq!(stopped.load(Ordering::Acquire), 1);
    drop(store);
    let mut store = open(&directory);
    assert_eq!(indices(&mut store.log, 0..99).await, [0, 1, 2]);
}

#[tokio::test]
async fn nothing_is_written_after_a_failed_write() {
    let directory = directory();
    let (stopped, failing) = (Arc::new(Mutex::new(Vec::new())), Arc::new(AtomicBool::new(false)));
    let (reasons, fails) = (stopped.clone(), failing.clone());
    let hooks = Hooks::default()
        .with_stop(move |reason| reasons.lock().expect("no panic").push(reason.to_owned()))
        .with_fail_points(move |step| match step == FailPoint::LogWrite && fails.swap(false, Ordering::AcqRel) {
            true => Err(std::io::Error::other("no space left")),
            false => Ok(()),
        });
    let mut store = open_with(&directory, hooks);
    append(&mut store.log, vec![blank(0)]).await;
    failing.store(true, Ordering::Release);
    assert!(start_append(&mut store.log, vec![blank(1)]).await.await.expect("the writer answers").is_err());
    // The disk would work again now, but must not be used.
    assert!(store.log.save_vote(&vote(9)).await.is_err());
    assert!(store.log.try_get_log_entries(0..9).await.is_err());
    let entry = futures_util::stream::iter([Ok((blank(0), None))]);
    assert!(openraft::storage::RaftStateMachine::apply(&mut store.state_machine, entry).await.is_err());
    let reasons = stopped.lock().expect("no panic").clone();
    assert_eq!(reasons.len(), 1, "{reasons:?}");
    assert!(reasons[0].contains("no space left"), "{reasons:?}");
    drop(store);
    let mut store = open(&directory);
    assert_eq!(indices(&mut store.log, 0..9).await, [0]);
    assert_eq!(store.log.read_vote().await.expect("no fault"), None);
}

#[tokio::test]
async fn a_flipped_bit_in_an_entry_is_rejected() {
    let directory = directory();
    let mut store = open(&directory);
    append(&mut store.log, (0..9).map(|index| entry(index, vec![index as u8; 100])).collect()).await;
    drop(store);
    for (index, refused_at_start) in [(8u64, true), (4, false)] {
        let value = edit_database(&directory, |db| {
            let entries = db.cf_handle("entries").expect("it is there");
            let value = db.get_cf(&entries, index.to_be_bytes()).expect("no fault").expect("it is there");
            let mut broken = value.clone();
            broken[60] ^= 1;
            db.put_cf(&entries, index.to_be_bytes(), broken).expect("no fault");
            value
        });
        if refused_at_start {
            assert!(open_error(&directory).contains(&format!("log entry {index} is corrupt")));
        } else {
            let mut store = open(&directory);
            assert!(store.log.try_get_log_entries(0..9).await.is_err());
            assert_eq!(indices(&mut store.log, 5..9).await, [5, 6, 7, 8], "nothing was cut off");
            drop(store);
            assert!(open_error(&directory).contains(&format!("log entry {index}")), "the next start is refused");
        }
        edit_database(&directory, |db| {
            db.put_cf(&db.cf_handle("entries").expect("it is there"), index.to_be_bytes(), value).expect("no fault");
        });
    }
}

#[tokio::test]
async fn an_entry_at_the_wrong_index_or_a_gap_is_rejected() {
    let directory = directory();
    let mut store = open(&directory);
    append(&mut store.log, (0..9).map(blank).collect()).await;
    drop(store);
    edit_database(&directory, |db| {
        let entries = db.cf_handle("entries").expect("it is there");
        let value = db.get_cf(&entries, 3u64.to_be_bytes()).expect("no fault").expect("it is there");
        db.put_cf(&entries, 4u64.to_be_bytes(), value).expect("no fault");
    });
    let mut store = open(&directory);
    assert!(store.log.try_get_log_entries(0..9).await.is_err());
    drop(store);
    let remove_mark = || std::fs::remove_file(directory.path().join("LOG-DAMAGED")).expect("the read has left it");
    remove_mark();
    edit_database(&directory, |db| {
        db.delete_cf(&db.cf_handle("entries").expect("it is there"), 4u64.to_be_bytes()).expect("no fault");
    });
    let mut store = open(&directory);
    assert!(store.log.try_get_log_entries(0..9).await.is_err());
    drop(store);
    remove_mark();
    edit_database(&directory, |db| {
        db.delete_cf(&db.cf_handle("entries").expect("it is there"), 0u64.to_be_bytes()).expect("no fault");
    });
    assert!(open_error(&directory).contains("entry 0 is missing"));
}

fn column_families() -> [ColumnFamilyDescriptor; 3] {
    ["default", "entries", "meta"].map(|name| ColumnFamilyDescriptor::new(name, Options::default()))
}

/// Changes the log database directly.
fn edit_database<T>(directory: &tempfile::TempDir, change: impl FnOnce(&DB) -> T) -> T {
    let db = DB::open_cf_descriptors(&Options::default(), directory.path().join("log"), column_families());
    change(&db.expect("the log opens"))
}

/// The indices on the disk, read by a second database instance while the store is open. `name` is for its own files.
fn indices_on_disk(directory: &tempfile::TempDir, name: &str) -> Vec<u64> {
    let own = directory.path().join(format!("look-{name}.tmp"));
    let mut options = Options::default();
    options.set_max_open_files(-1);
    let db = DB::open_cf_descriptors_as_secondary(&options, &directory.path().join("log"), &own, column_families());
    let db = db.expect("the log opens");
    let entries = db.cf_handle("entries").expect("it is there");
    let rows = db.iterator_cf(&entries, rocksdb::IteratorMode::Start);
    let found =
        rows.map(|row| u64::from_be_bytes((*row.expect("no fault").0).try_into().expect("eight bytes"))).collect();
    drop(db);
    std::fs::remove_dir_all(own).expect("it was made here");
    found
}
