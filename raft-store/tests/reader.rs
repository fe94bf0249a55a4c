//! Reads concurrent with apply: consistent views, and every event exactly once in order.

use crate::common;
use crate::common::shop::{DROP, STOCK};
use crate::common::{apply, directory, entries, open};
use livedrop_domain::machine::event_log;
use livedrop_domain::selling::drops;
use livedrop_store::EventGroup;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_read_view_is_consistent_while_entries_are_applied() {
    let directory = directory();
    let mut store = open(&directory);
    let all = entries(400, 5);
    apply(&mut store.state_machine, &all[..1]).await;
    let reader = store.reader.clone();
    let reading = std::thread::spawn(move || {
        let mut before = 0;
        while before < 399 {
            let (index, logged, stock) = reader
                .read(|view| {
                    let stock = drops::stock(view, DROP).expect("no fault");
                    (view.index(), event_log::meta(view).expect("no fault").index, stock.0[0].held)
                })
                .expect("no fault");
            assert_eq!(index, logged);
            assert_eq!(stock, index * 5, "each entry after the first sells five");
            assert!(index >= before, "time does not go back");
            before = index;
        }
    });
    for entry in &all[1..] {
        apply(&mut store.state_machine, std::slice::from_ref(entry)).await;
    }
    reading.join().expect("no panic");
    let stock = store.reader.read(|view| drops::stock(view, DROP).expect("no fault")).expect("no fault");
    assert_eq!(stock.0[0].available, STOCK - 399 * 5);
}

#[tokio::test]
async fn events_arrive_exactly_once_in_log_order() {
    let directory = directory();
    let mut store = open(&directory);
    let mut committed = store.reader.subscribe();
    let all = entries(20, 3);
    apply(&mut store.state_machine, &all[..7]).await;
    apply(&mut store.state_machine, &all[7..]).await;
    for index in 0..20 {
        let received = committed.recv().await.expect("the message arrived");
        let logged = store.reader.read(|view| event_log::get(view, index).expect("no fault")).expect("no fault");
        let logged = logged.expect("it is there");
        assert_eq!(
            (received.index, &received.events, received.proposed_at, received.resync),
            (index, &logged.events, logged.at, false)
        );
    }
    assert!(committed.try_recv().is_err());
}

#[tokio::test]
async fn a_purchase_reaches_only_those_who_subscribe_to_everything() {
    let directory = directory();
    let mut store = open(&directory);
    let groups = [EventGroup::Catalog, EventGroup::Sessions, EventGroup::Payments];
    let mut receivers = groups.map(|group| store.reader.subscribe_to(group));
    apply(&mut store.state_machine, &entries(20, 3)).await;
    assert_eq!((store.reader.published_index(), store.reader.applied_index()), (19, 19));
    let received = receivers.each_mut().map(|events| events.try_recv().ok().map(|events| events.index));
    assert_eq!(received, [Some(0), None, None], "the first entry opens the shop");
    assert!(receivers.iter().all(|events| events.is_empty()));
}

#[tokio::test]
async fn waiting_for_an_index_ends_when_it_is_applied() {
    let directory = directory();
    let mut store = open(&directory);
    let reader = store.reader.clone();
    let waiting = tokio::spawn(async move {
        reader.wait_applied(4).await;
        reader.read(|view| view.index()).expect("no fault")
    });
    for entry in entries(5, 1) {
        assert!(!waiting.is_finished());
        apply(&mut store.state_machine, &[entry]).await;
    }
    assert_eq!(waiting.await.expect("no panic"), 4);
    let hash = store.reader.hash_at(4).expect("no fault");
    assert_eq!(hash, Some(common::hash(&store).1));
    assert_ne!(store.reader.hash_at(3).expect("no fault"), hash);
}

#[tokio::test]
async fn the_batch_size_does_not_change_the_state() {
    let (one, other) = (directory(), directory());
    let (mut whole, mut single) = (open(&one), open(&other));
    let all = entries(60, 7);
    apply(&mut whole.state_machine, &all).await;
    for entry in &all {
        apply(&mut single.state_machine, std::slice::from_ref(entry)).await;
    }
    assert_eq!(common::hash(&whole), common::hash(&single));
}
