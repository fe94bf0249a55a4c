//! Entries that are executed while they are being committed.

use crate::common::{apply, directory, entries, hash, open, open_with, snapshot, transfer_snapshot};
use livedrop_store::types::{Entry, EntryPayload, Payload};
use livedrop_store::{FailPoint, Hooks};
use openraft::storage::RaftStateMachine;

fn payload(entry: &Entry) -> Payload {
    match &entry.payload {
        EntryPayload::Normal(payload) => payload.clone(),
        _ => panic!("it has commands"),
    }
}

#[tokio::test]
async fn what_was_executed_ahead_changes_no_state() {
    let (direct, ahead) = (directory(), directory());
    let (mut direct, mut ahead) = (open(&direct), open(&ahead));
    let all = entries(40, 5);
    for (at, next) in all.iter().enumerate() {
        match at % 5 {
            0 => {}
            1 => ahead.reader.execute_ahead(payload(next)),
            // Another leader's entry takes its place.
            2 => ahead.reader.execute_ahead(payload(&all[(at + 7) % all.len()])),
            3 => {
                ahead.reader.execute_ahead(payload(&all[(at + 7) % all.len()]));
                ahead.reader.execute_ahead(payload(next));
            }
            // Too late: it is applied already.
            _ => ahead.reader.execute_ahead(payload(&all[at - 1])),
        }
        apply(&mut ahead.state_machine, std::slice::from_ref(next)).await;
        apply(&mut direct.state_machine, std::slice::from_ref(next)).await;
        assert_eq!(hash(&ahead), hash(&direct), "after entry {at}");
    }
}

#[tokio::test]
async fn entries_that_are_applied_together_are_all_executed_then() {
    let (direct, ahead) = (directory(), directory());
    let (mut direct, mut ahead) = (open(&direct), open(&ahead));
    let all = entries(10, 5);
    for some in all.chunks(3) {
        ahead.reader.execute_ahead(payload(&some[0]));
        apply(&mut ahead.state_machine, some).await;
        apply(&mut direct.state_machine, some).await;
        assert_eq!(hash(&ahead), hash(&direct));
    }
}

#[tokio::test]
async fn an_installed_snapshot_outdates_what_was_executed() {
    let (source, target) = (directory(), directory());
    let (mut source, mut target) = (open(&source), open(&target));
    let all = entries(10, 5);
    apply(&mut source.state_machine, &all[..9]).await;
    apply(&mut target.state_machine, &all[..1]).await;
    target.reader.execute_ahead(payload(&all[9]));
    let built = snapshot(&mut source.state_machine).await;
    let received = transfer_snapshot(&built.snapshot, &target).expect("it is whole");
    target.state_machine.install_snapshot(&received.meta, received.snapshot).await.expect("no fault");
    for store in [&mut source, &mut target] {
        apply(&mut store.state_machine, &all[9..]).await;
    }
    assert_eq!(hash(&source), hash(&target));
}

#[test]
fn an_entry_is_not_executed_ahead_while_another_one_waits_for_the_disk() {
    let directory = directory();
    let (reached, waits) = std::sync::mpsc::channel();
    let (goes_on, release) = std::sync::mpsc::channel::<()>();
    let release = std::sync::Mutex::new(release);
    let hooks = Hooks::default().with_fail_points(move |step| {
        if step == FailPoint::StateWrite {
            reached.send(()).expect("the test waits");
            release.lock().expect("no panic").recv().expect("the test goes on");
        }
        Ok(())
    });
    let mut store = open_with(&directory, hooks);
    let (all, reader) = (entries(2, 5), store.reader.clone());
    let first = all[..1].to_vec();
    let applying = std::thread::spawn(move || {
        let runtime = tokio::runtime::Builder::new_current_thread().build().expect("there are resources");
        runtime.block_on(apply(&mut store.state_machine, &first));
    });
    waits.recv().expect("it is applied");
    // It would block a thread that also sends heartbeats.
    reader.execute_ahead(payload(&all[1]));
    goes_on.send(()).expect("it waits");
    applying.join().expect("no panic");
}
