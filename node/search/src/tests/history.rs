//! Indexes after crashes, losses, and restores of another state.

use std::fs;

use livedrop_domain::catalogue::products;
use livedrop_domain::people::accounts;
use livedrop_telemetry::spawn_blocking;
use tokio_util::sync::CancellationToken;

use super::fixture::{TestShop, found_numbers, request_for, settings};
use crate::index_dir::{IndexDirError, IndexMetadata};
use crate::indexer::{IndexError, PRODUCTS_PER_READ, spawn};
use crate::{IndexIdentity, IndexSource, Search};

const SCHEMA_VERSION_OF_0_4_0: u32 = 4;

async fn some(n: std::ops::Range<u64>) -> TestShop {
    let mut shop = TestShop::empty();
    for n in n {
        shop.add_product(n).await;
    }
    shop
}

#[tokio::test]
async fn uncommitted_changes_are_replayed_from_the_event_log() {
    let directory = tempfile::tempdir().expect("a temporary directory is created");
    let mut shop = some(0..10).await;
    let (_, open_index) = shop.build_index(directory.path());
    let committed = open_index.committed;
    // As after a crash: nothing more is written.
    drop(open_index);
    for n in 10..30 {
        shop.add_product(n).await;
    }
    shop.rename(3, "Zeppelin").await;
    shop.retire(4).await;
    let mut follower = shop.follower(directory.path());
    let mut open_index = follower.open().expect("the index can be opened");
    assert_eq!(open_index.seen, committed);
    follower.refresh(&mut open_index).expect("the event log reaches back far enough");
    let search = &follower.search;
    assert_eq!(found_numbers(search, request_for("zeppelin")).await, [3]);
    assert_eq!(super::fixture::run_search(search, request_for("")).await.total, 29);
    assert_eq!(search.indexed(), livedrop_consensus::backend::Backend::applied(&*shop.backend));
}

#[tokio::test]
async fn entries_without_products_are_not_read_from_the_event_log() {
    let directory = tempfile::tempdir().expect("a temporary directory is created");
    let shop = some(0..3).await;
    let (mut indexer, mut open_index) = shop.build_index(directory.path());
    // The event log does not reach back to the index any more.
    shop.backend.truncate_event_log();
    shop.backend.publish_all();
    indexer.refresh(&mut open_index).expect("no event was missed");
    assert_eq!(open_index.seen, livedrop_consensus::backend::Backend::applied(&*shop.backend));
}

#[tokio::test]
async fn all_products_of_a_creator_are_found_by_a_new_name() {
    let directory = tempfile::tempdir().expect("a temporary directory is created");
    let mut shop = TestShop::empty();
    let account_id = shop.creator("Harbor Press").await;
    // More than are read at a time.
    let count = 2 * PRODUCTS_PER_READ as u64 + 1;
    for n in 1..=count {
        let product = products::Create { creator_id: account_id, ..livedrop_fakes::product(n.into(), 1) };
        shop.execute(products::Command::Create(product)).await;
    }
    let (mut indexer, mut open_index) = shop.build_index(directory.path());
    let display_name = Some("Zeppelin".to_owned());
    shop.execute(accounts::Command::Edit(accounts::Edit { account_id, display_name, language: None })).await;
    indexer.refresh(&mut open_index).expect("the event log reaches back far enough");
    for (name, found) in [("zeppelin", count), ("harbor", 0)] {
        let results = super::fixture::run_search(&indexer.search, request_for(name)).await;
        assert_eq!(results.total, found, "{name}");
    }
}

#[tokio::test]
async fn a_lost_index_is_rebuilt_with_the_same_results() {
    let directory = tempfile::tempdir().expect("a temporary directory is created");
    let shop = TestShop::full().await;
    let (follower, open_index) = shop.build_index(directory.path());
    let before = found_numbers(&follower.search, request_for("poster")).await;
    drop(open_index);
    fs::remove_dir_all(directory.path()).expect("the directory exists");
    // Readers of the old index are not affected.
    assert_eq!(found_numbers(&follower.search, request_for("poster")).await, before);
    let other = shop.follower(directory.path());
    assert!(matches!(other.open(), Err(IndexError::Unusable(IndexDirError::NotUsable("there is no index yet")))));
    let (other, _kept) = shop.build_index(directory.path());
    assert_eq!(found_numbers(&other.search, request_for("poster")).await, before);
}

#[tokio::test]
async fn a_foreign_or_corrupted_index_is_not_used() {
    let directory = tempfile::tempdir().expect("a temporary directory is created");
    let shop = some(0..10).await;
    let (_, open_index) = shop.build_index(directory.path());
    let path = open_index.dir.path().to_owned();
    drop(open_index);
    let mut follower = shop.follower(directory.path());
    follower.open().map(drop).expect("the index belongs to this cluster");
    let store = fs::read_dir(&path).expect("the directory exists").filter_map(Result::ok);
    let store = store.map(|file| file.path()).find(|file| file.extension().is_some_and(|kind| kind == "idx"));
    let store = store.expect("the index has a store file");
    let mut bytes = fs::read(&store).expect("the index can be read");
    bytes[10] ^= 0xff;
    fs::write(&store, bytes).expect("the file can be written");
    assert!(follower.open().is_err());
    let (_, open_index) = shop.build_index(directory.path());
    drop(open_index);
    follower.settings.identity = IndexIdentity { incarnation: "11".into(), ..follower.settings.identity };
    assert!(matches!(follower.open(), Err(IndexError::Unusable(IndexDirError::NotUsable(_)))));
}

#[tokio::test]
async fn an_index_with_an_older_schema_is_rebuilt() {
    let directory = tempfile::tempdir().expect("a temporary directory is created");
    let shop = some(0..10).await;
    let (follower, mut open_index) = shop.build_index(directory.path());
    let older = IndexMetadata {
        form: SCHEMA_VERSION_OF_0_4_0,
        identity: follower.settings.identity,
        index: open_index.committed,
        hash: None,
    };
    open_index.dir.commit(&older).expect("the file can be written");
    open_index.dir.close();
    let (search, stop) = (Search::default(), CancellationToken::new());
    let source = IndexSource { backend: shop.backend.clone(), events: shop.events.subscribe().into() };
    let thread =
        spawn(settings(directory.path()), source, search.clone(), stop.clone()).expect("it starts without an error");
    let index = livedrop_consensus::backend::Backend::applied(&*shop.backend);
    assert!(search.wait_until_indexed(index, std::time::Duration::from_secs(20)).await);
    assert_eq!(super::fixture::run_search(&search, request_for("")).await.total, 10);
    stop.cancel();
    spawn_blocking(|| thread.join()).await.expect("the task ends").expect("the thread does not panic");
    shop.follower(directory.path()).open().map(drop).expect("the index has this version now");
}

#[tokio::test]
async fn an_index_may_be_ahead_of_a_state_that_applies_its_log_again() {
    let directory = tempfile::tempdir().expect("a temporary directory is created");
    let shop = some(0..20).await;
    let (_, open_index) = shop.build_index(directory.path());
    let ahead = open_index.committed;
    drop(open_index);
    // The same entries applied again, but not all of them yet.
    let mut other = some(0..10).await;
    let mut follower = other.follower(directory.path());
    let mut open_index = follower.open().expect("the index can be opened");
    assert!(open_index.seen < ahead);
    follower.refresh(&mut open_index).expect("the event log reaches back far enough");
    for n in 10..20 {
        other.add_product(n).await;
        follower.refresh(&mut open_index).expect("the index has the same history");
    }
    assert_eq!(
        (open_index.seen, super::fixture::run_search(&follower.search, request_for("")).await.total),
        (ahead, 20)
    );
}

#[tokio::test]
async fn an_index_of_another_history_is_rebuilt() {
    let directory = tempfile::tempdir().expect("a temporary directory is created");
    let (_, open_index) = some(0..20).await.build_index(directory.path());
    drop(open_index);
    let other = some(1..30).await;
    let mut follower = other.follower(directory.path());
    let mut open_index = follower.open().expect("the index opens; only the state hash differs");
    assert!(matches!(follower.refresh(&mut open_index), Err(IndexError::OtherHistory)));
}

#[tokio::test]
async fn the_indexer_follows_events_and_the_next_start_reuses_its_index() {
    let directory = tempfile::tempdir().expect("a temporary directory is created");
    let mut shop = some(0..10).await;
    let (search, stop) = (Search::default(), CancellationToken::new());
    let source = IndexSource { backend: shop.backend.clone(), events: shop.events.subscribe().into() };
    let thread =
        spawn(settings(directory.path()), source, search.clone(), stop.clone()).expect("it starts without an error");
    let timeout = std::time::Duration::from_secs(20);
    let index = shop.add_product(10).await;
    assert!(search.wait_until_indexed(index, timeout).await);
    assert_eq!(super::fixture::run_search(&search, request_for("")).await.total, 11);
    let index = shop.retire(0).await;
    assert!(search.wait_until_indexed(index, timeout).await);
    assert_eq!(super::fixture::run_search(&search, request_for("")).await.total, 10);
    stop.cancel();
    spawn_blocking(|| thread.join()).await.expect("the task ends").expect("the thread does not panic");
    let opened = shop.follower(directory.path()).open().expect("the index can be opened");
    assert_eq!(opened.committed, index);
}
