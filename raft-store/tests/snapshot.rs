//! Snapshots: consistent, complete or rejected, and installed without disturbing readers.

use std::collections::BTreeMap;
use std::fs;
use std::sync::Arc;

use crate::common;
use crate::common::shop::{entry, log_id, open_shop, purchases};
use crate::common::{
    apply, directory, entries, file_names, hash, identity, open, open_error, options, snapshot, transfer_snapshot,
};
use bytes::Bytes;
use livedrop_domain::selling::drops;
use livedrop_store::types::Snapshot;
use livedrop_store::{FailPoint, Hooks, Identity, SnapshotHandle, Store};
use openraft::storage::{RaftSnapshotBuilder, RaftStateMachine};
use tokio::sync::Semaphore;

/// With memtables so small that snapshots have several files.
fn open_small(directory: &tempfile::TempDir) -> Store {
    let options = livedrop_store::Options { write_buffer_bytes: 256 << 10, ..options() };
    livedrop_store::open(directory.path(), &identity(), options).expect("the directory is fine")
}

async fn install(store: &mut Store, snapshot: Snapshot) {
    store.state_machine.install_snapshot(&snapshot.meta, snapshot.snapshot).await.expect("it is whole");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_snapshot_is_consistent_while_entries_are_applied() {
    const BUILDS: usize = 60;
    // More than are applied during a usual build. Without a limit, a slow one lets the state grow, which slows down the
    // next.
    const ENTRIES_PER_BUILD: usize = 1_000;
    let (directory, restored) = (directory(), directory());
    let mut store = open_small(&directory);
    let mut builder = store.state_machine.try_create_snapshot_builder(true).await.expect("it is always there");
    let reader = store.reader.clone();
    let allowed = Arc::new(Semaphore::new(0));
    let limit = allowed.clone();
    let applying = tokio::spawn(async move {
        let mut hashes = BTreeMap::new();
        for index in 0.. {
            let Ok(permit) = limit.acquire().await else { break };
            permit.forget();
            let payload = if index == 0 { open_shop() } else { purchases(5 * index..5 * index + 5) };
            apply(&mut store.state_machine, &[entry(index, payload)]).await;
            hashes.insert(index, hash(&store).1);
        }
        (store, hashes)
    });
    let mut built = Vec::new();
    for _ in 0..BUILDS {
        let before = reader.applied_index();
        allowed.add_permits(ENTRIES_PER_BUILD);
        built.push(builder.build_snapshot().await.expect("there is space"));
        reader.wait_applied(before + 1).await;
    }
    allowed.close();
    let (_store, hashes) = applying.await.expect("no panic");
    let mut moments: Vec<_> = built.iter().filter_map(|built| Some(built.meta.last_log_id?.index)).collect();
    assert!(moments.is_sorted());
    moments.dedup();
    assert!(moments.len() > 10, "apply went on meanwhile: {moments:?}");
    let mut target = open_small(&restored);
    for (number, built) in built.iter().enumerate() {
        let Some(id) = built.meta.last_log_id else { continue };
        assert_eq!(built.snapshot.hash(), hashes[&id.index], "build {number}, entry {}", id.index);
        if number % 10 == 0 {
            let sent = transfer_snapshot(&built.snapshot, &target).expect("it is whole");
            install(&mut target, sent).await;
            assert_eq!(hash(&target), (id.index, hashes[&id.index]));
        }
    }
}

#[tokio::test]
async fn an_installed_snapshot_restores_the_state_it_was_built_from() {
    let (from, to) = (directory(), directory());
    let (mut leader, mut follower) = (open_small(&from), open_small(&to));
    let all = entries(200, 10);
    apply(&mut leader.state_machine, &all[..150]).await;
    apply(&mut follower.state_machine, &all[..3]).await;
    let made = snapshot(&mut leader.state_machine).await;
    let mut events = follower.reader.subscribe();
    let sent = transfer_snapshot(&made.snapshot, &follower).expect("it is whole");
    assert_eq!(sent.meta, made.meta);

    // An older reader keeps its rows unchanged.
    let reader = follower.reader.clone();
    let (begun, may_end) = (std::sync::mpsc::channel(), std::sync::mpsc::channel::<()>());
    let old = std::thread::spawn(move || {
        reader
            .read(|view| {
                begun.0.send(()).expect("someone waits");
                may_end.1.recv().expect("someone says so");
                (view.index(), livedrop_domain::machine::event_log::meta(view).expect("no fault").index)
            })
            .expect("no fault")
    });
    begun.1.recv().expect("it begins");
    install(&mut follower, sent).await;
    assert_eq!(hash(&follower), hash(&leader));
    assert_eq!(follower.reader.applied_index(), 149);
    may_end.0.send(()).expect("it waits");
    assert_eq!(old.join().expect("no panic"), (2, 2));
    assert_eq!(file_names(to.path()), ["CURRENT", "IDENTITY", "LOCK", "SYNCED", "log", "snapshots", "state-2"]);

    let received = events.recv().await.expect("the message arrived");
    assert!(received.resync && received.index == 149);
    assert_eq!(follower.state_machine.applied_state().await.expect("no fault").0, Some(log_id(1, 149)));
    assert_eq!(follower.snapshots.newest().expect("it is published").meta, made.meta);

    // Rows of the old state must not remain in the row cache.
    apply(&mut leader.state_machine, &all[150..]).await;
    apply(&mut follower.state_machine, &all[150..]).await;
    assert_eq!(hash(&follower), hash(&leader));
    let sold = |store: &Store| store.reader.read(|view| drops::stock(view, common::shop::DROP)).expect("no fault");
    assert_eq!(sold(&follower).expect("it is there"), sold(&leader).expect("it is there"));
    drop(follower);
    let follower = open_small(&to);
    assert_eq!(hash(&follower), hash(&leader), "and after a restart");
}

#[tokio::test]
async fn a_receiver_knows_how_much_is_still_to_come() {
    let (from, to) = (directory(), directory());
    let (mut leader, follower) = (open_small(&from), open(&to));
    apply(&mut leader.state_machine, &entries(100, 20)).await;
    let made = snapshot(&mut leader.state_machine).await.snapshot;
    let mut receiver = follower.snapshots.receive().expect("there is space");
    let mut before = 0;
    for frame in made.stream() {
        receiver.push(&frame.expect("the disk reads")).expect("it is whole");
        let (received, all) = receiver.progress();
        assert!(received >= before && [0, made.bytes()].contains(&all), "{before}, then {received} of {all}");
        before = received;
    }
    assert_eq!(receiver.progress(), (made.bytes(), made.bytes()));
}

#[tokio::test]
async fn an_older_snapshot_never_replaces_a_newer_one() {
    let directory = directory();
    let mut store = open(&directory);
    let all = entries(30, 2);
    apply(&mut store.state_machine, &all[..10]).await;
    let older = snapshot(&mut store.state_machine).await;
    apply(&mut store.state_machine, &all[10..]).await;
    let again = transfer_snapshot(&older.snapshot, &store).expect("it is whole");
    let newer = snapshot(&mut store.state_machine).await;
    assert_eq!(snapshot(&mut store.state_machine).await.meta, newer.meta, "nothing was applied since");
    let snapshots = directory.path().join("snapshots");
    assert_eq!(file_names(&snapshots).len(), 3, "the older one is still held, and one is staged");
    drop(again);
    drop(older);
    assert_eq!(file_names(&snapshots), ["T1-N1.00000000000000000029"]);
    drop(store);
    assert_eq!(open(&directory).snapshots.newest().expect("it is found again").meta, newer.meta);
}

#[tokio::test]
async fn a_node_that_crashed_while_it_removed_a_snapshot_starts_again() {
    let directory = directory();
    let snapshots = directory.path().join("snapshots");
    let root = snapshots.clone();
    let hooks = Hooks::default().with_fail_points(move |step| {
        if step != FailPoint::SnapshotRetired {
            return Ok(());
        }
        let retired = file_names(&root).into_iter().find(|name| name.ends_with("009")).expect("it is still there");
        fs::remove_file(root.join(retired).join("MANIFEST"))?;
        Err(std::io::Error::other("the process ends here"))
    });
    let mut store = common::open_with(&directory, hooks);
    let all = entries(30, 2);
    apply(&mut store.state_machine, &all[..10]).await;
    drop(snapshot(&mut store.state_machine).await);
    apply(&mut store.state_machine, &all[10..]).await;
    let newer = snapshot(&mut store.state_machine).await.meta;
    assert_eq!(file_names(&snapshots).len(), 2, "a part of the older one is left");
    drop(store);
    assert_eq!(open(&directory).snapshots.newest().expect("it is found again").meta, newer);
    assert_eq!(file_names(&snapshots), ["T1-N1.00000000000000000029"]);
}

#[tokio::test]
async fn a_stream_that_differs_from_the_snapshot_is_rejected() {
    let (from, to) = (directory(), directory());
    let (mut leader, follower) = (open_small(&from), open(&to));
    apply(&mut leader.state_machine, &entries(100, 20)).await;
    let made = snapshot(&mut leader.state_machine).await;
    let good: Vec<Bytes> = made.snapshot.stream().map(|frame| frame.expect("the disk reads")).collect();
    assert!(good.len() > 5 && good.iter().all(|frame| frame.len() <= 257 << 10));
    let takes = |frames: &[Bytes]| {
        let mut receiver = follower.snapshots.receive()?;
        frames.iter().try_for_each(|frame| receiver.push(frame))?;
        receiver.finish().map(drop)
    };
    takes(&good).expect("it is whole");
    for at in 0..good.len() {
        let mut without = good.clone();
        without.remove(at);
        assert!(takes(&without).is_err(), "without frame {at}");
        assert!(takes(&good[..at]).is_err(), "cut before frame {at}");
        let mut twice = good.clone();
        twice.insert(at, good[at].clone());
        assert!(takes(&twice).is_err(), "frame {at} twice");
        for byte in [0, 4, 5, good[at].len() / 2, good[at].len() - 1] {
            let mut broken = good.clone();
            let mut frame = good[at].to_vec();
            frame[byte] ^= 0x10;
            broken[at] = frame.into();
            assert!(takes(&broken).is_err(), "byte {byte} of frame {at}");
        }
    }
    for at in 1..good.len() {
        let mut swapped = good.clone();
        swapped.swap(at - 1, at);
        assert!(takes(&swapped).is_err(), "frames {} and {at} swapped", at - 1);
    }
    assert_eq!(file_names(&to.path().join("snapshots")), [""; 0], "nothing is left of them");
}

#[tokio::test]
async fn the_snapshot_of_another_cluster_is_rejected() {
    let (from, to) = (directory(), directory());
    let other = Identity { cluster_id: "another".to_owned(), ..identity() };
    let mut other_store = livedrop_store::open(from.path(), &other, options()).expect("it is empty");
    apply(&mut other_store.state_machine, &entries(3, 2)).await;
    let made = snapshot(&mut other_store.state_machine).await;
    let refused = transfer_snapshot(&made.snapshot, &open(&to)).expect_err("it is not ours").to_string();
    assert!(refused.contains("of cluster \"another\""), "{refused}");
}

#[tokio::test]
async fn a_corrupted_file_is_not_sent() {
    let directory = directory();
    let mut store = open(&directory);
    apply(&mut store.state_machine, &entries(20, 5)).await;
    let made = snapshot(&mut store.state_machine).await;
    let table = sst_file_of(&made.snapshot, &directory);
    let mut bytes = fs::read(&table).expect("it is there");
    let middle = bytes.len() / 2;
    bytes[middle] ^= 1;
    fs::write(&table, bytes).expect("the test owns it");
    let error = made.snapshot.stream().find_map(Result::err).expect("it is noticed").to_string();
    assert!(error.contains("does not match the snapshot's manifest"), "{error}");
}

#[tokio::test]
async fn an_incomplete_snapshot_is_rejected_at_start() {
    let directory = directory();
    let mut store = open(&directory);
    apply(&mut store.state_machine, &entries(20, 5)).await;
    let made = snapshot(&mut store.state_machine).await;
    let table = sst_file_of(&made.snapshot, &directory);
    drop((store, made));
    let manifest = table.parent().and_then(|state| state.parent()).expect("it is in a directory").join("MANIFEST");
    for (path, expected) in [(manifest, "does not match its hash"), (table, "bytes")] {
        let good = fs::read(&path).expect("it is there");
        // A new file, because the state may share the old one.
        fs::remove_file(&path).expect("it is there");
        fs::write(&path, &good[..good.len() - 1]).expect("the test owns it");
        let refused = open_error(&directory);
        assert!(refused.contains(expected) && refused.contains("remove this directory"), "{refused}");
        fs::write(&path, good).expect("the test owns it");
    }
    drop(open(&directory));
    fs::remove_dir_all(directory.path().join("snapshots")).expect("it is there");
    fs::create_dir(directory.path().join("snapshots")).expect("the test owns it");
    assert_eq!(hash(&open(&directory)).0, 19, "the state does not need it");
}

#[tokio::test]
async fn a_snapshot_with_wrong_metadata_is_not_installed() {
    let (from, to) = (directory(), directory());
    let mut leader = open(&from);
    apply(&mut leader.state_machine, &entries(20, 5)).await;
    let made = snapshot(&mut leader.state_machine).await;
    let hooks = livedrop_store::Hooks::default().with_stop(|_| {});
    let mut follower = common::open_with(&to, hooks);
    let sent = transfer_snapshot(&made.snapshot, &follower).expect("it is whole");
    let mut meta = sent.meta.clone();
    meta.last_log_id = Some(log_id(1, 20));
    assert!(follower.state_machine.install_snapshot(&meta, sent.snapshot).await.is_err());
    assert_eq!(file_names(to.path()), ["CURRENT", "IDENTITY", "LOCK", "SYNCED", "log", "snapshots", "state-1"]);
}

/// A file of a published snapshot.
fn sst_file_of(snapshot: &SnapshotHandle, directory: &tempfile::TempDir) -> std::path::PathBuf {
    let id = snapshot.meta().last_log_id.expect("something was applied");
    let state = directory.path().join(format!("snapshots/T1-N1.{:020}/state", id.index));
    let name = file_names(&state).into_iter().find(|name| name.ends_with(".sst")).expect("it has a table");
    state.join(name)
}
