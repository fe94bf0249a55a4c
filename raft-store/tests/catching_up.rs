//! A node that applies a backlog.

use crate::common::{apply, directory, entries, open};

const ENTRIES: u64 = 40;
const PURCHASES_PER_ENTRY: u64 = 50;
/// The most that other work may have to wait for.
const PURCHASES_AT_ONCE_MAX: u64 = 500;

#[tokio::test]
async fn other_work_gets_its_turn_while_a_backlog_is_applied() {
    let directory = directory();
    let mut store = open(&directory);
    let reader = store.reader.clone();
    let backlog = entries(ENTRIES, PURCHASES_PER_ENTRY);

    let watching = async {
        let mut seen = vec![0];
        while seen.last() != Some(&(ENTRIES - 1)) {
            tokio::task::yield_now().await;
            seen.push(reader.applied_index());
        }
        seen
    };
    let (seen, ()) = tokio::join!(biased; watching, apply(&mut store.state_machine, &backlog));

    let longest_step = seen.windows(2).map(|pair| pair[1] - pair[0]).max().expect("it has looked");
    assert!(longest_step * PURCHASES_PER_ENTRY <= PURCHASES_AT_ONCE_MAX, "the applied index went through {seen:?}");
}
