//! The directory of a node that was killed during a sale. Its last orders exist only as commands in the log.

use livedrop_domain::OrderId;
use livedrop_domain::checking::invariants;
use livedrop_domain::selling::orders;
use livedrop_store::Store;
use openraft::storage::RaftLogReader;

use super::{KILLED_0_8_0, open, unpack};
use crate::common::{apply, directory};

#[tokio::test]
async fn every_acknowledged_order_is_there_once_the_log_is_applied() {
    let written = directory();
    unpack(&std::path::Path::new("tests/releases").join(KILLED_0_8_0), written.path());
    let listed = std::fs::read_to_string(written.path().join("acknowledged")).expect("the archive lists the orders");
    let acknowledged: Vec<OrderId> = listed.lines().map(|id| id.parse().expect("it is an id")).collect();
    let whose = livedrop_store::read_identity(written.path()).expect("it is readable").expect("it has an owner");
    let mut store = open(written.path(), &whose);

    let count_missing = |store: &Store| {
        let count = store
            .reader
            .read(|view| acknowledged.iter().filter(|id| orders::get(view, **id).expect("no fault").is_none()).count());
        count.expect("no fault")
    };
    assert!(count_missing(&store) > 0, "the kill came too late to leave orders in the log alone");

    let unapplied = store.reader.applied_index() + 1..;
    let entries = store.log.try_get_log_entries(unapplied).await.expect("every entry is readable");
    apply(&mut store.state_machine, &entries).await;

    assert_eq!(count_missing(&store), 0);
    store.reader.read(|view| invariants::check(view).expect("every invariant holds")).expect("no fault");
}
