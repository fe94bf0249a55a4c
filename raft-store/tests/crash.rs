//! The process crashes at every fail point, one run for each; afterwards everything acknowledged must be there.
//!
//! A run is this test program in a child process, which aborts at the fail point with the given number. After each
//! acknowledgement it records it in a file beside the data directory before it goes on. Losing writes that were not
//! synced, as in a crash of the machine, is not tested here.

use std::fs::{self, File};
use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::Stdio;

use crate::common;
use crate::common::shop::{blank, entry, log_id, purchases};
use crate::common::{
    append, apply, crash_hooks, directory, entries, file_names, hash, indices, log_ends, open, open_with, snapshot,
    transfer_snapshot, vote,
};
use livedrop_store::Store;
use livedrop_store::types::{Entry, EntryPayload};
use openraft::storage::{RaftLogReader, RaftLogStorage, RaftStateMachine};

/// What the child had acknowledged before it crashed.
#[derive(Debug, Default)]
struct Acknowledged {
    vote: u64,
    /// The newest entry.
    entry: u64,
    /// Whether the entries that are replaced once have been replaced.
    replaced: bool,
    installed: bool,
}

struct AcknowledgementLog(File);

impl AcknowledgementLog {
    fn record(&mut self, record_line: impl std::fmt::Display) {
        writeln!(self.0, "{record_line}").expect("there is space");
    }
}

/// Runs `test` in a child process for each fail point until one run completes, and checks what each run leaves.
fn crash_at_every_fail_point(test: &str, mut check: impl FnMut(&Path, Acknowledged, u64)) -> u64 {
    for step in 0.. {
        let place = directory();
        let child = common::child_process(module_path!(), test, place.path(), step)
            .stdout(Stdio::null())
            .stderr(Stdio::null())
            .status()
            .expect("it starts");
        let records = fs::read_to_string(place.path().join("notes")).unwrap_or_default();
        let mut acknowledged = Acknowledged::default();
        for record_line in records.lines() {
            match record_line.split_once(' ') {
                Some(("vote", term)) => acknowledged.vote = term.parse().expect("a number"),
                Some(("entry", index)) => acknowledged.entry = index.parse().expect("a number"),
                _ if record_line == "replaced" => acknowledged.replaced = true,
                _ if record_line == "installed" => acknowledged.installed = true,
                _ => assert_eq!(record_line, "end"),
            }
        }
        check(place.path(), acknowledged, step);
        if records.ends_with("end\n") {
            assert!(child.success());
            return step;
        }
        assert!(!child.success(), "step {step} was not reached, and the run did not end");
    }
    unreachable!("a run has an end")
}

fn child_directory() -> (PathBuf, AcknowledgementLog) {
    let place = common::child_directory();
    let records = File::create(place.join("notes")).expect("it is there");
    (place, AcknowledgementLog(records))
}

/// The entries that open the shop and buy; entries 8 and 9 are replaced by others once.
fn history(replaced: bool) -> Vec<Entry> {
    let mut all = entries(24, 2);
    if replaced {
        all[8] = entry(8, purchases(500..503));
        all[9] = blank(9);
    }
    all
}

#[tokio::test]
#[ignore = "run by nothing_acknowledged_is_lost_wherever_the_process_crashes"]
async fn child_that_writes() {
    let (place, mut records) = child_directory();
    let mut store = open_with(place.join("data"), crash_hooks());
    let first = history(false);
    for (term, range) in (1..).zip([0..4, 4..8, 8..10]) {
        store.log.save_vote(&vote(term)).await.expect("no fault");
        records.record(format_args!("vote {term}"));
        append(&mut store.log, first[range.clone()].to_vec()).await;
        records.record(format_args!("entry {}", range.end - 1));
    }
    // A new leader truncates what was not committed.
    records.record("entry 7");
    store.log.truncate_after(Some(log_id(1, 7))).await.expect("no fault");
    let all = history(true);
    append(&mut store.log, all[8..10].to_vec()).await;
    records.record("replaced");
    records.record("entry 9");
    let mut applied = 0;
    for range in [10..12, 12..16, 16..20, 20..24] {
        let last = range.end as u64 - 1;
        append(&mut store.log, all[range.clone()].to_vec()).await;
        records.record(format_args!("entry {last}"));
        store.log.save_committed(Some(log_id(1, last))).await.expect("no fault");
        apply(&mut store.state_machine, &all[applied..range.end]).await;
        applied = range.end;
        if last % 8 == 7 {
            snapshot(&mut store.state_machine).await;
            store.log.purge(log_id(1, last - 2)).await.expect("no fault");
            store.log.save_vote(&vote(last)).await.expect("no fault");
            records.record(format_args!("vote {last}"));
        }
    }
    records.record("end");
}

#[tokio::test]
async fn nothing_acknowledged_is_lost_wherever_the_process_crashes() {
    let runtime = tokio::runtime::Handle::current();
    let steps = tokio::task::spawn_blocking(move || {
        crash_at_every_fail_point("child_that_writes", |place, acknowledged, step| {
            runtime.block_on(check_log(&mut open(place.join("data")), &acknowledged, step));
        })
    });
    assert!(steps.await.expect("no panic") > 30);
}

async fn check_log(store: &mut Store, acknowledged: &Acknowledged, step: u64) {
    let found = store.log.read_vote().await.expect("no fault").map_or(0, |vote| vote.leader_id.term);
    assert!(found >= acknowledged.vote, "step {step}: vote {found}, {acknowledged:?}");
    let (purged, last) = log_ends(&mut store.log).await;
    assert!(last.map_or(0, |last| last.index) >= acknowledged.entry, "step {step}: {last:?}, {acknowledged:?}");
    let (applied, _) = store.state_machine.applied_state().await.expect("no fault");
    let next = applied.map_or(0, |applied| applied.index + 1);
    assert!(purged.is_none_or(|purged| purged.index < next), "step {step}: purged to {purged:?}, applied {applied:?}");

    let first = purged.map_or(0, |purged| purged.index + 1);
    let end = last.map_or(0, |last| last.index + 1);
    let entries = store.log.try_get_log_entries(0..99).await.expect("no fault");
    assert_eq!(indices(&mut store.log, 0..99).await, (first..end).collect::<Vec<_>>(), "step {step}");
    let replaced = acknowledged.replaced || entries.iter().any(|entry| matches!(entry.payload, EntryPayload::Blank));
    let all = history(replaced);
    assert_eq!(entries, all[first as usize..end as usize], "step {step}");

    // Committed entries are applied again, and the state is that of a node that never crashed.
    apply(&mut store.state_machine, &all[next as usize..end as usize]).await;
    if end > 0 {
        let unharmed = directory();
        let mut unharmed = open(&unharmed);
        apply(&mut unharmed.state_machine, &all[..end as usize]).await;
        assert_eq!(hash(store), hash(&unharmed), "step {step}");
    }
}

#[tokio::test]
#[ignore = "run by a_crash_while_installing_leaves_the_old_state_or_the_new"]
async fn child_that_installs() {
    let (place, mut records) = child_directory();
    let mut leader = open(place.join("leader"));
    apply(&mut leader.state_machine, &history(false)).await;
    let made = snapshot(&mut leader.state_machine).await;
    // Fail points before the installation are not tested here.
    let mut follower = open(place.join("data"));
    append(&mut follower.log, history(false)[..5].to_vec()).await;
    apply(&mut follower.state_machine, &history(false)[..5]).await;
    drop(follower);
    let mut follower = open_with(place.join("data"), crash_hooks());
    let sent = transfer_snapshot(&made.snapshot, &follower).expect("it is whole");
    follower.state_machine.install_snapshot(&sent.meta, sent.snapshot).await.expect("it is whole");
    records.record("installed");
    follower.log.purge(log_id(1, 23)).await.expect("no fault");
    follower.log.save_vote(&vote(7)).await.expect("no fault");
    records.record("vote 7");
    append(&mut follower.log, vec![blank(24)]).await;
    records.record("entry 24");
    records.record("end");
}

#[tokio::test]
async fn a_crash_while_installing_leaves_the_old_state_or_the_new() {
    let runtime = tokio::runtime::Handle::current();
    let (mut old, mut new) = (0, 0);
    let steps = tokio::task::spawn_blocking(move || {
        let steps = crash_at_every_fail_point("child_that_installs", |place, acknowledged, step| {
            runtime.block_on(async {
                let mut leader = open(place.join("leader"));
                let mut follower = open(place.join("data"));
                match hash(&follower) {
                    found if found == hash(&leader) => new += 1,
                    (4, _) if !acknowledged.installed => old += 1,
                    (other, _) => panic!("step {step}: the state is that of entry {other}, {acknowledged:?}"),
                }
                let (purged, last) = log_ends(&mut follower.log).await;
                assert!(purged.is_none() || purged == Some(log_id(1, 23)), "step {step}");
                assert!(
                    last.map_or(0, |last| last.index) >= acknowledged.entry,
                    "step {step}: {last:?}, {acknowledged:?}"
                );
                let left = file_names(&place.join("data"));
                assert_eq!(left.iter().filter(|name| name.starts_with("state-")).count(), 1, "step {step}: {left:?}");
                let left = file_names(&place.join("data/snapshots"));
                assert!(left.iter().all(|name| name.starts_with("T1-N1")), "step {step}: {left:?}");
                // The leader sends it again.
                let made = snapshot(&mut leader.state_machine).await;
                let sent = transfer_snapshot(&made.snapshot, &follower).expect("it is whole");
                follower.state_machine.install_snapshot(&sent.meta, sent.snapshot).await.expect("it is whole");
                assert_eq!(hash(&follower), hash(&leader), "step {step}");
            });
        });
        (steps, old, new)
    });
    let (steps, old, new) = steps.await.expect("no panic");
    assert!(steps > 10 && old > 3 && new > 3, "{steps} steps: the old state {old} times, the new one {new} times");
}
